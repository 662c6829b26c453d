"""Calls the command that the package carries, and reads its tables."""

import io
import json
import os
import re
import shutil
import subprocess
import sysconfig
import warnings
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import pandas
import pyarrow.json


class BivouacError(ValueError):
    """A scenario, or a setting of a sweep, that is refused. The text says what would be allowed."""


class ProgramError(BivouacError):
    """The program of a scenario failed.

    `report` is that of the run: its `scenario` repeats the run.
    """

    report: dict


class ScenarioText(str):
    """The text of a scenario. Its repr leaves out the program."""

    def __repr__(self):
        return repr(re.sub(r"(^|&)py=[^&]+", r"\1py=…", str(self)))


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


def _call(*words, warn=True):
    """What the command prints on standard output, as bytes. What else it says becomes warnings."""
    done = subprocess.run([_executable(), *words], capture_output=True, check=False)
    lines = [
        line.removeprefix("bivouac: ") for line in done.stderr.decode(errors="replace").splitlines()
    ]
    program_failed = done.returncode == 1 and done.stdout
    # A sweep has a column for failed runs, so they are only a warning.
    # For a check, a violation is a result.
    if program_failed and words[0] not in ("sweep", "check"):
        error = ProgramError("\n".join(lines))
        error.report = _report(done.stdout)
        for printed in error.report.get("output", {}).get("printed", []):
            error.add_note("node {node} printed at tick {t}: {text}".format(**printed))
        raise error
    if done.returncode and not program_failed:
        raise BivouacError("\n".join(lines))
    if warn:
        for line in lines:
            warnings.warn(line, stacklevel=3)
    return done.stdout


def _report(printed):
    report = json.loads(printed)
    return {**report, "scenario": report["scenario"] and ScenarioText(report["scenario"])}


@dataclass(frozen=True)
class Run:
    """One run: what it came to, and every event."""

    report: dict
    """The command's report: verdict, decisions, messages, measures, digest."""

    def __repr__(self):
        return f"Run({self.scenario!r}, verdict={self.verdict})"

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
        return pandas.read_csv(
            io.BytesIO(_call("run", self.scenario, "--format", "csv", warn=False))
        )


def run(scenario):
    """Runs one scenario."""
    return Run(_report(_call("run", scenario, "--format", "json")))


def _items(values):
    """The items of a list. A text or a number is a single item."""
    return (
        list(values) if isinstance(values, Iterable) and not isinstance(values, str) else [values]
    )


def _text(value):
    """A value as a scenario has it. Commas are escaped: they separate the values of a key."""
    return ".".join(map(str, _items(value))).replace(",", "%2C")


def _read_runs(lines):
    """JSON lines as a DataFrame, with the types that `describe` names. Texts are categorical."""
    described = {column["name"]: column for column in describe()["columns"]["run"]}
    types, categories = {}, {}
    for name, value in json.loads(io.BytesIO(lines).readline()).items():
        # A key that varies has numbers in all rows, or texts in all rows.
        column = described.get(name, {"type": "int64" if isinstance(value, int) else "string"})
        types[name] = column["type"].replace("dictionary of strings", "string")
        if types[name] == "string":
            categories[name] = column.get("words")
    options = pyarrow.json.ParseOptions(explicit_schema=pyarrow.schema(types))
    table = pyarrow.json.read_json(io.BytesIO(lines), parse_options=options)
    frame = table.to_pandas(strings_to_categorical=True)
    fixed = {
        name: frame[name].cat.set_categories(words) for name, words in categories.items() if words
    }
    return frame.assign(**fixed)


def sweep(scenario, vary=None, seeds=100, each="cell"):
    """Runs a grid of scenarios with many seeds and returns a DataFrame.

    `vary` names keys and their values: {"n": range(4, 17), "adv": ["flip", "split"]}. There is a
    row for each cell of the grid, or with each="run" one for each run. For polars, give the result
    to polars.from_pandas.
    """
    grid = {key: list(map(_text, _items(values))) for key, values in (vary or {}).items()}
    options = [
        f"--vary={key}=" + "".join(f"{text}," for text in texts) for key, texts in grid.items()
    ]
    words = ["sweep", scenario, *options, "--seeds", str(seeds), "--each", each]
    if each == "run":
        return _read_runs(_call(*words, "--format", "json"))
    # The ids 0.1 and 0.10 are different texts, not the same number.
    as_text = {key: str for keys in grid for key in keys.split("-")}
    table = pandas.read_csv(io.BytesIO(_call(*words, "--format", "csv")), dtype=as_text)
    table = table.fillna(dict.fromkeys(as_text, ""))
    numbers = [key for key in as_text if table[key].str.isdecimal().all()]
    return table.assign(**{key: pandas.to_numeric(table[key]) for key in numbers})


def check(scenario, runs=20_000, *, exhaustive=False, **settings):
    """Searches for a run that violates a property, and returns the result as a dict.

    `scenario` may be the path of a program. Settings such as n=5, faults="crash" or seed=2 win over
    its own. `result` is "violated" or "not_found", `text` tells it in sentences, and `scenario` is
    the counterexample, for `run` and `Scene`.

    With exhaustive=True it tries every run in place of `runs` random ones, and `result` may be
    "holds". The settings `timers`, `repeats` and `memory` are then its bounds.
    """
    options = ["--exhaustive"] if exhaustive else ["--runs", str(runs)]
    for key in ("timers", "repeats", "memory"):
        if key in settings:
            options += [f"--{key}", str(settings.pop(key))]
    pairs = [f"{key}={_text(value)}" for key, value in settings.items()]
    return _report(_call("check", scenario, *pairs, *options, "--format", "json"))


def search(scenario, budget=10_000_000):
    """Finds the lies that do the most harm to OM(m), and returns the result as a dict."""
    return _report(_call("search", scenario, "--budget", str(budget), "--format", "json"))


def describe():
    """Every key of a scenario, every measure and every column, as a dict."""
    return json.loads(_call("describe"))
