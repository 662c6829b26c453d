"""One run, and the check that looks for one."""

import ast
import io
import json
from dataclasses import dataclass, field
from functools import cached_property
from typing import Literal

import pandas

from ._command import BivouacError, call
from ._settings import ScenarioText, options, words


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
    """`describe()["measures"]` explains them."""
    violations: list[Violation] = field(repr=False)
    """The earliest first."""
    report: dict = field(repr=False)
    """All that the command reports."""

    @cached_property
    def trace(self) -> pandas.DataFrame:
        """A row for each event. Each field of a message has a column.

        If the name of a field is taken, its column begins with `message_`.
        """
        csv = io.BytesIO(call("run", self.scenario, "--format", "csv").output)
        ids = dict.fromkeys(["node", "peer", "message", "cause"], "Int64")
        texts = {"kind": "category", "message_kind": "category", "value": object, "fields": object}
        trace = pandas.read_csv(csv, dtype=ids | texts, keep_default_na=False, na_values=[""])
        trace["value"] = pandas.Series([_value(name) for name in trace.value], dtype=object)
        fields = [_fields(text) for text in trace.pop("fields")]
        for name in dict.fromkeys(name for row in fields for name in row):
            values = pandas.Series([row.get(name) for row in fields], dtype=object)
            column = f"message_{name}" if name in trace else name
            if column not in trace:
                trace[column] = values.convert_dtypes()
        return trace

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
        """Its run. Raises `ProgramError` if the program or a property has an error in it."""
        return self.scenario and run(self.scenario)

    def __repr__(self):
        return self.report["text"]

    def __bool__(self):
        raise TypeError("a check is neither true nor false; look at its result or its violation")


def _value(name):
    """The value with a name, which is a letter or a literal."""
    if not isinstance(name, str):
        return None
    try:
        return ast.literal_eval(name)
    except (ValueError, SyntaxError):
        return name


def _data(value):
    """The value of a field from its JSON, in which `{"tuple": [1, 2]}` is a tuple."""
    match value:
        case list():
            return [_data(item) for item in value]
        case {"tuple": items}:
            return tuple(_data(items))
        case {"set": items}:
            return set(_data(items))
        case {"dict": entries} | {"record": entries}:
            return dict(_data(entries))
        case {"repr": text}:
            return _value(text)
    return value


def _fields(text):
    fields = json.loads(text) if isinstance(text, str) else {}
    return {name: _data(value) for name, value in fields.items()}


def _report(answer):
    report = json.loads(answer.output)
    return {**report, "scenario": report["scenario"] and ScenarioText(report["scenario"])}


def _violation(found):
    return found and Violation(found["property"], found["reason"], found["ms"], found["nodes"])


def run(scenario=None, /, **settings) -> Run:
    """Runs one scenario, as in `run(alg="om", n=7, t=2)`.

    `scenario` is a text, a name such as "raft", the path of a program, or an earlier result.
    Settings replace its own. Raises `BivouacError` if they are wrong, and `ProgramError` if the
    program or a property has an error.
    """
    answer = call("run", *words(scenario, settings), "--format", "json")
    report = _report(answer)
    if answer.code:
        error = ProgramError("\n".join(answer.notes))
        error.report = report
        for printed in report["output"]["printed"]:
            error.add_note("node {node} printed at {ms:.12g} ms: {text}".format(**printed))
        raise error
    answer.warn()
    same = ("scenario", "verdict", "rounds", "duration_ms", "digest", "measures")
    return Run(
        **{key: report[key] for key in same},
        decisions=[_value(name) for name in report["decisions"]],
        messages=report["messages"]["sent"],
        violations=[_violation(found) for found in report["violations"]],
        report=report,
    )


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

    It tries 20,000 random `runs`. With exhaustive=True it tries every run instead, within the bounds
    `timers`, `repeats` and `memory` (in MB). `run` takes the result, and repeats its
    counterexample.
    """
    given = [*words(scenario, settings), "--format", "json", *["--exhaustive"] * exhaustive]
    given += options(runs=runs, threads=threads, timers=timers, repeats=repeats, memory=memory)
    report = _report(call("check", *given, progress=progress).warn())
    known = {key: report[key] for key in ("result", "runs", "scenario", "schedule")}
    return CheckResult(**known, violation=_violation(report["violation"]), report=report)
