"""One run, and the check that looks for one."""

import json
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Literal

import pandas

from ._command import PAGE, BivouacError, call
from ._figure import Figure, animation, figure
from ._settings import ScenarioText, options, words
from ._tables import history, states, trace, value_of


class ProgramError(BivouacError):
    """A program or a property has an error. The `scenario` of `report` repeats the run."""

    report: dict


@dataclass(frozen=True)
class Violation:
    """The violation of a property."""

    property: str
    """Its name, such as 'agreement' or 'invariant_one_leader'."""
    reason: str
    """What is wrong, such as 'disagreement'."""
    ms: float
    """When it is violated."""
    nodes: list[int]
    """The nodes that show it."""


@dataclass(frozen=True)
class Run:
    """One run. Times are milliseconds of simulated time.

    As the last value of a cell, it plays in a notebook.
    """

    scenario: str
    verdict: dict[str, Literal["held", "violated", "vacuous", "open"]]
    """The verdict on each property, by its name."""
    decisions: list
    """What each node decided, or None."""
    rounds: int
    messages: int
    """How many were sent."""
    duration_ms: float = field(repr=False)
    digest: str = field(repr=False)
    measures: dict[str, int] = field(repr=False)
    """`describe()["measures"]` explains them. Those of a program begin with `measure_`."""
    violations: list[Violation] = field(repr=False)
    """The earliest first."""
    error: str | None = field(repr=False)
    """The error of a program or a property. Only a counterexample can have one."""
    report: dict = field(repr=False)
    """All that the command reports."""

    @property
    def link(self) -> str:
        """Its address on the page that this package has. It opens in a browser on this machine."""
        return f"{PAGE.as_uri()}#{self.scenario}&d={self.digest}"

    @cached_property
    def trace(self) -> pandas.DataFrame:
        """A row for each event. Each field of a message has a column."""
        return trace(self.scenario)

    @cached_property
    def states(self) -> pandas.DataFrame:
        """A row for each node and each time at which its state changed, with all its fields."""
        return states(self.scenario)

    @cached_property
    def history(self) -> pandas.DataFrame:
        """A row for each command of a client. An open one has no `answered_ms`."""
        return history(self.report.get("history", []))

    def figure(self, view="stage", *, at=None, node=None, answers=True, lang="en") -> Figure:
        """The figure that Share saves, as in `run.figure("tree", node=2).save("tree.pdf")`.

        `view` is "stage", "diagram" (the execution graph, or the values by round), "tree" (the
        reports of a general) or "spacetime". `at` is the moment: milliseconds, a timedelta, a text
        such as "2s", or a name such as "first-lie". By default it is the end of the run. `node` is
        selected in the picture, and is the general whose tree is drawn. With answers=False, the
        figure has no decisions, vote results or verdicts, and does not mark lies or stale blocks.

        Needs the extra `figures`, and Chrome, Chromium or Edge. Raises `BivouacError` if one of
        them is missing, if an argument is wrong, or if the run is too large for the page.
        """
        return figure(self, view, at, node, answers, lang)

    def animation(
        self,
        path,
        *,
        start=0,
        end=None,
        speed=1,
        size=(960, 540),
        theme="light",
        lang="en",
        progress=True,
    ) -> Path:
        """Saves a GIF of the stage and its headline, and returns its path.

        It plays from `start` to `end`, which are moments like `at` of `figure`. At speed=1 it has
        the pace of the page. `size` is in pixels, and `theme` is "light" or "dark". Ctrl+C stops
        the recording, and then no file is written.

        Needs the same as `figure`, and raises the same errors. It also raises `BivouacError` if
        the animation would be longer than 150 seconds.
        """
        return animation(self, path, start, end, speed, size, theme, lang, progress)

    def _ipython_display_(self):
        # Only notebooks need IPython, which takes long to import.
        from ._notebook import show

        show(self)


@dataclass(frozen=True)
class CheckResult:
    """The result of `check`. It prints as sentences."""

    result: Literal["violated", "holds", "not_found", "property_error"]
    runs: int
    violation: Violation | None
    scenario: str | None
    """The counterexample."""
    schedule: list[str]
    """The entries of its schedule."""
    report: dict
    """All that the command reports."""

    @cached_property
    def counterexample(self) -> Run | None:
        """Its run, even if that ends with an error."""
        return self.scenario and _run([self.scenario])

    def __repr__(self):
        return self.report["text"]

    def __bool__(self):
        raise TypeError("a check is neither true nor false; look at its result or its violation")


def _report(answer):
    report = json.loads(answer.output)
    return {**report, "scenario": report["scenario"] and ScenarioText(report["scenario"])}


def _violation(found):
    return found and Violation(found["property"], found["reason"], found["ms"], found["nodes"])


def _run(arguments):
    answer = call("run", *arguments, "--format", "json")
    report = _report(answer if answer.code else answer.warn())
    same = ("scenario", "verdict", "rounds", "duration_ms", "digest", "measures")
    return Run(
        **{key: report[key] for key in same},
        decisions=[value_of(name) for name in report["decisions"]],
        messages=report["messages"]["sent"],
        violations=[_violation(found) for found in report["violations"]],
        error="\n".join(answer.notes) if answer.code else None,
        report=report,
    )


def run(scenario=None, /, **settings) -> Run:
    """Runs one scenario, as in `run(alg="om", n=7, t=2)`.

    `scenario` is a text, a name such as "raft", the path of a program, or an earlier result.
    Settings replace its own. Raises `BivouacError` if they are wrong, and `ProgramError` if the
    program or a property has an error.
    """
    result = _run(words(scenario, settings))
    if result.error is not None:
        error = ProgramError(result.error)
        error.report = result.report
        for printed in result.report["output"]["printed"]:
            error.add_note("node {node} printed at {ms:.12g} ms: {text}".format(**printed))
        raise error
    return result


def check(
    scenario=None,
    /,
    *,
    runs=None,
    threads=None,
    exhaustive=False,
    timers=None,
    repeats=None,
    memory=None,
    progress=True,
    **settings,
) -> CheckResult:
    """Searches for a run that violates a property, as in `check("minimum.py", n=5)`.

    It tries up to 20,000 random runs, and then every run within bounds. With `runs` it tries only
    random ones, unless exhaustive=True. That also allows the bounds `timers`, `repeats` and
    `memory` (in MB). `run` takes the result, and repeats its counterexample.
    """
    given = [*words(scenario, settings), "--format", "json", *["--exhaustive"] * exhaustive]
    given += options(runs=runs, threads=threads, timers=timers, repeats=repeats, memory=memory)
    report = _report(call("check", *given, progress=progress).warn())
    known = {key: report[key] for key in ("result", "runs", "scenario", "schedule")}
    return CheckResult(**known, violation=_violation(report["violation"]), report=report)
