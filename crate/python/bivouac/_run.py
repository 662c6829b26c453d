"""`run` and `check`, and the types of their results."""

import json
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Literal
from urllib.parse import quote

import pandas

from ._command import PAGE, BivouacError, call
from ._figure import Figure, animation, figure
from ._settings import ScenarioText, options, words
from ._tables import history, parse_value, states, trace


class ProgramError(BivouacError):
    """Raised if a program or property has an error. `report["scenario"]` repeats the run."""

    report: dict


@dataclass(frozen=True)
class Violation:
    """The violation of a property."""

    property: str
    """The name of the property, such as 'agreement' or 'invariant_one_leader'."""
    reason: str
    """The kind of violation, such as 'disagreement'."""
    ms: float
    """The simulated time of the violation, in milliseconds."""
    nodes: list[int]
    """The ids of the nodes that are involved."""


@dataclass(frozen=True)
class Run:
    """The result of one run. All times are milliseconds of simulated time.

    As the last value of a notebook cell, the run is shown as a playable animation.
    """

    scenario: str
    verdict: dict[str, Literal["held", "violated", "vacuous", "open"]]
    """The verdict on each property, by its name."""
    decisions: list
    """Each node's decision by node id, or None if it has not decided."""
    rounds: int
    messages: int
    """The number of messages that were sent."""
    duration_ms: float = field(repr=False)
    digest: str = field(repr=False)
    measures: dict[str, int | str] = field(repr=False)
    """Measures by name; see `describe()["measures"]`. A program's own start with `measure_`."""
    violations: list[Violation] = field(repr=False)
    """The violations of properties, the earliest first."""
    error: str | None = field(repr=False)
    """The error of a program or property. It is only set for the counterexample of a check."""
    report: dict = field(repr=False)
    """The full JSON report of the CLI."""

    @property
    def link(self) -> str:
        """A `file:` URL that opens this run on the packaged page, in a browser on this machine."""
        return f"{PAGE.as_uri()}#{quote(self.scenario, safe='%&=,')}&d={self.digest}"

    @property
    def vectors(self) -> list[list | None]:
        """With alg="om-all", each general's vector by id. It is None for a node without one."""
        vectors = (node.get("vector") for node in self.report["nodes"])
        return [vector and [parse_value(name) for name in vector] for vector in vectors]

    @cached_property
    def trace(self) -> pandas.DataFrame:
        """A DataFrame with one row per event: the columns of the CSV, and each message field."""
        return trace(self.scenario)

    @cached_property
    def states(self) -> pandas.DataFrame:
        """A DataFrame with one row per change of a node's state, and a column for each field."""
        return states(self.scenario)

    @cached_property
    def history(self) -> pandas.DataFrame:
        """A DataFrame with one row per client command. `answered_ms` is missing if unanswered."""
        return history(self.report.get("history", []))

    def figure(self, view="stage", *, at=None, node=None, answers=True, lang="en") -> Figure:
        """Draws a figure of this run, as in `run.figure("tree", node=2).save("tree.pdf")`.

        The figure is the one that Share saves on the page. `view` is "stage", "diagram" (the
        execution graph, or the values by round), "tree" (the reports of a general, or the block
        tree), "blocks" (the newest blocks of a lottery, with their hashes) or "spacetime".

        `at` is the moment to draw: milliseconds, a timedelta, a text such as "2s", or a name such
        as "first-lie". By default it is the end of the run. `node` is selected in the picture, and
        is the general whose tree is drawn. With answers=False, the figure is an exam question: it
        has the task and its rules, but no results or marks on lies. `lang` is "en" or "de".

        Needs the extra `figures`, and Chrome, Chromium or Edge. Raises `BivouacError` if one of
        them is missing, if an argument is invalid, if the run is too large for the page, or if a
        question could not be solved from its figure, as when nodes toss coins.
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
        """Saves an animated GIF of this run to `path`, and returns the path.

        The animation shows the stage and its headline from `start` to `end`, which are moments like
        the argument `at` of `figure`. At speed=1 it plays as fast as on the page. `size` is (width,
        height) in pixels, and `theme` is "light" or "dark". Ctrl+C stops the recording, and no file
        is written then.

        Has the same requirements and errors as `figure`. It also raises `BivouacError` if the
        animation would be longer than 150 seconds.
        """
        return animation(self, path, start, end, speed, size, theme, lang, progress)

    def _ipython_display_(self):
        # Import lazily, because only notebooks need IPython and it is slow to import.
        from ._notebook import show

        show(self)


@dataclass(frozen=True)
class CheckResult:
    """The result of `check`. Printing it gives the same explanation as the CLI."""

    result: Literal["violated", "not_found", "property_error"]
    runs: int
    violation: Violation | None
    scenario: str | None
    """The scenario of the counterexample, or None if none was found."""
    schedule: list[str]
    """The entries of the counterexample's fault schedule."""
    report: dict
    """The full JSON report of the CLI."""

    @cached_property
    def counterexample(self) -> Run | None:
        """The run of the counterexample, even if it ends with an error, or None."""
        return self.scenario and _run([self.scenario])

    def __repr__(self):
        return self.report["text"]

    def __bool__(self):
        raise TypeError("a check is neither true nor false; look at its result or its violation")


def _report(answer):
    report = json.loads(answer.output)
    return {**report, "scenario": report["scenario"] and ScenarioText(report["scenario"])}


def _violation(violation):
    return violation and Violation(
        violation["property"], violation["reason"], violation["ms"], violation["nodes"]
    )


def _run(arguments):
    answer = call("run", *arguments, "--format", "json")
    report = _report(answer if answer.code else answer.warn())
    copied_keys = ("scenario", "verdict", "rounds", "duration_ms", "digest", "measures")
    return Run(
        **{key: report[key] for key in copied_keys},
        decisions=[parse_value(name) for name in report["decisions"]],
        messages=report["messages"]["sent"],
        violations=[_violation(violation) for violation in report["violations"]],
        error="\n".join(answer.notes) if answer.code else None,
        report=report,
    )


def run(scenario=None, /, **settings) -> Run:
    """Runs one scenario and returns a `Run`, as in `run(alg="om", n=7, t=2)`.

    `scenario` is the text of a scenario, a name such as "raft", the path of a program, or an
    earlier result. Keyword arguments override its settings. Raises `BivouacError` if the settings
    are invalid, and `ProgramError` if the program or a property has an error.
    """
    result = _run(words(scenario, settings))
    if result.error is not None:
        error = ProgramError(result.error)
        error.report = result.report
        for printed in result.report["output"]["printed"]:
            error.add_note("node {node} printed at {ms:.12g} ms: {text}".format(**printed))
        raise error
    return result


def check(scenario=None, /, *, runs=None, threads=None, progress=True, **settings) -> CheckResult:
    """Searches for a run that violates a property, as in `check("minimum.py", n=5)`.

    The check tries up to `runs` random runs, by default 20,000. If none fails, that is no proof.

    Returns a `CheckResult`. Pass it to `run` to repeat its counterexample. Raises `BivouacError` if
    the settings are invalid.
    """
    arguments = [
        *words(scenario, settings),
        "--format",
        "json",
        *options(runs=runs, threads=threads),
    ]
    report = _report(call("check", *arguments, progress=progress).warn())
    fields = {key: report[key] for key in ("result", "runs", "scenario", "schedule")}
    return CheckResult(**fields, violation=_violation(report["violation"]), report=report)
