"""Locates the `bivouac` CLI and the page that this package ships, and calls the CLI."""

import json
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
import warnings
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from urllib.parse import unquote

from tqdm import TqdmWarning

with warnings.catch_warnings(action="ignore", category=TqdmWarning):
    from tqdm.auto import tqdm

# The whole page, bundled as a single HTML file.
PAGE = Path(__file__).absolute().parent / "pkg/embed.html"


class BivouacError(ValueError):
    """Raised for an invalid scenario or setting. The message says what would be allowed."""


class BivouacWarning(UserWarning):
    """Warns that a setting has no effect, or that runs of a sweep were refused or failed."""


@dataclass(frozen=True)
class Answer:
    """The result of a CLI call: standard output, the lines of standard error, and exit code."""

    output: bytes
    notes: list[str]
    code: int

    def warn(self):
        """Issues each of the `notes` as a `BivouacWarning`, and returns this answer."""
        warn(self.notes)
        return self


def not_allowed(name, value, expected):
    """Returns an error message, worded like the CLI's, that asks for `expected` instead."""
    return f"{name}: {value!r} is not allowed. Use {expected}."


def warn(notes):
    """Issues each note as a `BivouacWarning` that points to the caller outside this package."""
    frame, level = sys._getframe(), 1
    while frame.f_back and frame.f_globals.get("__package__") == __package__:
        frame, level = frame.f_back, level + 1
    for note in notes:
        warnings.warn(note, BivouacWarning, stacklevel=level)


def executable():
    """The path of the CLI: the one installed with this package, or else the one on PATH."""
    name = "bivouac.exe" if os.name == "nt" else "bivouac"
    schemes = [sysconfig.get_default_scheme(), sysconfig.get_preferred_scheme("user")]
    folders = [sysconfig.get_path("scripts", scheme) for scheme in schemes]
    installed = [path for path in (Path(folder) / name for folder in folders) if path.is_file()]
    program = installed[0] if installed else shutil.which(name)
    if program is None:
        raise FileNotFoundError(f"the command {name} is neither in {' nor in '.join(folders)}")
    return program


def progress_bar(is_shown, total=None):
    """A progress bar that only appears if the work takes more than a second."""
    bar_format = "{percentage:3.0f}%|{bar}| {remaining} left"
    return tqdm(total=total, disable=not is_shown, delay=1, leave=False, bar_format=bar_format)


def call(*words, progress=False):
    """Runs the CLI with the arguments `words`, and returns an `Answer`. Ctrl+C stops it.

    Exit code 1 with output counts as a result: a violation, or a program that failed. Any other
    failure raises `BivouacError`.
    """
    pipes = {"stdin": subprocess.PIPE, "stderr": subprocess.PIPE}
    notes = []
    with (
        tempfile.TemporaryFile() as output,
        subprocess.Popen([executable(), "--from-python"], stdout=output, **pipes) as process,
        progress_bar(progress) as bar,
    ):
        try:
            with process.stdin:
                process.stdin.write(json.dumps(list(map(str, words))).encode())
            for line in process.stderr:
                if counts := re.fullmatch(rb"progress (\d+) (\d+)\s*", line):
                    bar.total = int(counts[2])
                    bar.update(int(counts[1]) - bar.n)
                else:
                    notes.append(line.decode(errors="replace").rstrip().removeprefix("bivouac: "))
            process.wait()
        finally:
            process.kill()
        output.seek(0)
        answer = Answer(output.read(), notes, process.returncode)
    if answer.code and not (answer.code == 1 and answer.output):
        # Undo the percent-encoding in quoted values, because this package added it, not the caller.
        message = re.sub("“.*?”", lambda got: unquote(got[0]), "\n".join(notes))
        raise BivouacError(message or f"the command ended with code {answer.code}")
    return answer


def read_text(path):
    """Reads a text file as the CLI does. Raises `BivouacError` for an unsupported encoding."""
    return call("text", Path(path).resolve(strict=True)).output.decode()


@cache
def _description():
    return call("describe").output


def describe() -> dict:
    """Describes everything that a scenario or a result can contain.

    Returns a dict with the entries "algorithms", "params" (the keys of a scenario), "measures" and
    "columns" (those of a sweep's table), among others.
    """
    return json.loads(_description())
