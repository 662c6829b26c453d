"""Converts Python values to the `key=value` settings of a scenario."""

import os
import re
from collections.abc import Mapping
from datetime import timedelta
from functools import cache
from numbers import Real
from pathlib import Path
from urllib.parse import quote

import numpy

from ._command import describe, not_allowed, read_text
from ._network import Network
from ._source import is_program_file, with_settings_line_first
from ._values import is_list, to_builtin

# The decimal places of a share or a weight in a scenario.
SHARE_DIGITS = 6


class ScenarioText(str):
    """The text of a scenario. Its repr leaves out the program."""

    def __repr__(self):
        return repr(re.sub(r"(^|&)py=[^&]+", r"\1py=…", str(self)))


def is_edge_map(key, value):
    """Whether this is a mapping from edges to their attributes, as `graph.edges` of networkx is."""
    return "edges" in _types(key) and isinstance(value, Mapping) and all(map(is_list, value))


@cache
def _types(key):
    """The set of parameter types that `key` has across all algorithms."""
    return {param["kind"]["type"] for param in describe()["params"] if param["key"] == key}


def _format_float(key, value):
    """Formats a float without an exponent. Shares and weights are rounded, but never to 0."""
    if "count" in _types(key) and value == 1:
        raise ValueError(f"{key}: 1.0 could mean one node or all nodes. Use 1 or '100%'.")
    if "weights" in _types(key) and value and not round(value, SHARE_DIGITS):
        raise ValueError(f"{key}: {value} would be rounded to 0. Use 0, or at least 0.000001.")
    if _types(key) & {"count", "share", "weights"}:
        value = round(value, SHARE_DIGITS) or value
    return numpy.format_float_positional(value, precision=15, trim="-")


def _format_item(key, value):
    match value:
        case bool():
            return "on" if value else "off"
        case float():
            return _format_float(key, value)
        case timedelta():
            return f"{value // timedelta(microseconds=1)}us"
        case list() | tuple():
            return ("-" if "edges" in _types(key) else ",").join(
                _format_item(key, it) for it in value
            )
        case str() if re.fullmatch(r"[\d.]+%", value) and key != "names":
            return value
        case str() | int():
            return quote(str(value), safe="")
    expected = "a string, a number, a bool, a timedelta, or a list of these"
    raise TypeError(not_allowed(key, value, expected))


def is_graph(key, value):
    return "edges" in _types(key) and hasattr(value, "edges")


def text(key, value):
    """Formats `value` as the text that follows `key=` in a scenario."""
    types = _types(key)
    is_path = isinstance(value, os.PathLike) or is_program_file(value)
    if "program" in types and is_path:
        value = with_settings_line_first(read_text(value))
    if is_edge_map(key, value):
        value = list(value)
    value = to_builtin(value)
    if "edges" in types and is_list(value) and not value:
        raise ValueError(f"{key}: this graph has no edges. Use graph='random', p=0 instead.")
    if isinstance(value, dict) and key == "constants":
        return ",".join(f"{name}:{_format_item(name, number)}" for name, number in value.items())
    if isinstance(value, dict) and "text" in types:
        return quote(repr(value), safe="")
    if not is_list(value):
        return _format_item(key, value).replace("%2C", ",")
    if types & {"literals", "count_or_literals"}:
        if not all(isinstance(item, str) and re.fullmatch("[a-h]", item) for item in value):
            return quote(repr(list(value)), safe="")
    elif types & {"int", "count", "choice", "share", "time"}:
        raise TypeError(not_allowed(key, value, "a single value, or pass several to sweep in vary"))
    return ",".join(_format_item(key, item) for item in value)


def pairs(settings):
    """`key=value` for each setting that is not None."""
    if is_graph("edges", settings.get("edges")):
        settings = Network(settings["edges"]).replace_in(settings)
    return [f"{key}={text(key, value)}" for key, value in settings.items() if value is not None]


def options(**counts):
    """Formats CLI options such as `--runs=100`, skipping counts that are None."""
    for name, count in counts.items():
        if count is not None and not (isinstance(count, Real) and count % 1 == 0):
            raise ValueError(not_allowed(name, count, "a whole number"))
    return [f"--{name}={int(count)}" for name, count in counts.items() if count is not None]


def words(scenario, settings):
    """The CLI arguments for `scenario`, which may be None, followed by `settings`."""
    if hasattr(scenario, "scenario") and (scenario := scenario.scenario) is None:
        raise ValueError("this result has no run, because nothing was found")
    if isinstance(scenario, os.PathLike):
        path = Path(scenario)
        scenario = str(path.absolute()) if is_program_file(path) else read_text(path).strip()
    if not isinstance(scenario, str | None):
        raise TypeError(not_allowed("scenario", scenario, "a string, a path or an earlier result"))
    arguments = [scenario] * bool(scenario) + pairs(settings)
    if not arguments:
        raise TypeError("Pass a scenario, or settings such as alg='om', n=4.")
    return arguments
