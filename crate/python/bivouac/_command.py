"""Calls the command that the package carries, and reads its tables."""

import io
import json
import os
import shutil
import subprocess
import sysconfig
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import pandas
import pyarrow.ipc


class BivouacError(ValueError):
    """A scenario, or a setting of a sweep, that is refused. The text says what would be allowed."""


def _executable():
    """The command beside this package, or the one on the path."""
    name = "bivouac.exe" if os.name == "nt" else "bivouac"
    schemes = [sysconfig.get_default_scheme(), sysconfig.get_preferred_scheme("user")]
    folders = [sysconfig.get_path("scripts", scheme) for scheme in schemes]
    found = [path for path in (Path(folder) / name for folder in folders) if path.is_file()]
    program = found[0] if found else shutil.which(name)
    if program is None:
        raise FileNotFoundError(f"the command {name} is neither in {' nor in '.join(folders)}")
    return program


def _call(*words):
    """What the command prints on standard output, as bytes."""
    done = subprocess.run([_executable(), *words], capture_output=True, check=False)
    if done.returncode:
        reason = done.stderr.decode(errors="replace").strip()
        raise BivouacError(reason.removeprefix("bivouac: "))
    return done.stdout


@dataclass(frozen=True)
class Run:
    """One run: what it came to, and every event."""

    report: dict
    """Everything that the command says of the run: verdict, decisions, messages, measures, digest."""

    @property
    def scenario(self):
        return self.report["scenario"]

    @property
    def verdict(self):
        """Agreement, validity and termination, each in a word such as 'held'."""
        return self.report["verdict"]

    @property
    def decisions(self):
        """What each node decided, in the order of their numbers."""
        return self.report["decisions"]

    @cached_property
    def trace(self):
        """A DataFrame with a row for each event."""
        return pandas.read_csv(io.BytesIO(_call("run", self.scenario, "--format", "csv")))


def run(scenario):
    """Runs one scenario."""
    return Run(json.loads(_call("run", scenario, "--format", "json")))


def sweep(scenario, vary=None, seeds=100, each="cell"):
    """Runs a grid of scenarios with many seeds and returns a DataFrame.

    `vary` names keys and their values: {"n": range(4, 17), "adv": ["flip", "split"]}. There is a row for
    each cell of the grid, or with each="run" one for each run. For polars, give the result to
    polars.from_pandas.
    """
    grid = [f"{key}={'.'.join(map(str, values))}" for key, values in (vary or {}).items()]
    options = [word for text in grid for word in ("--vary", text)]
    words = ["sweep", scenario, *options, "--seeds", str(seeds), "--each", each]
    if each == "run":
        with pyarrow.ipc.open_file(_call(*words, "--format", "arrow")) as table:
            return table.read_pandas()
    return pandas.read_csv(io.BytesIO(_call(*words, "--format", "csv")))


def search(scenario, budget=10_000_000):
    """Looks for the worst that the traitors can say, and returns what was found as a dict."""
    return json.loads(_call("search", scenario, "--budget", str(budget), "--format", "json"))


def describe():
    """Every key of a scenario, every measure and every column, as a dict."""
    return json.loads(_call("describe"))
