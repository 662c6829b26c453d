"""Converts Python values to the `key=value` settings of a scenario."""

import json
import os
import re
from collections.abc import Iterable, Mapping
from datetime import timedelta
from functools import cache
from numbers import Real
from pathlib import Path
from urllib.parse import quote, unquote

import numpy

from ._command import call, describe, warn

# The decimal places of a share or a weight in a scenario.
SHARE_DIGITS = 6


class ScenarioText(str):
    """The text of a scenario. Its repr leaves out the program."""

    def __repr__(self):
        return repr(re.sub(r"(^|&)py=[^&]+", r"\1py=…", str(self)))


def is_list(value):
    return isinstance(value, Iterable) and not isinstance(value, str | Mapping)


def is_edge_map(key, value):
    """Whether this is a mapping from edges to their attributes, as `graph.edges` of networkx is."""
    return "edges" in _types(key) and isinstance(value, Mapping) and all(map(is_list, value))


def _plain(value):
    """Converts numpy values in `value` to built-in types, so that their reprs are literals."""
    if isinstance(value, numpy.generic | numpy.ndarray):
        return value.tolist()
    if isinstance(value, Mapping):
        return {_plain(key): _plain(item) for key, item in value.items()}
    if is_list(value):
        return (tuple if isinstance(value, tuple) else list)(map(_plain, value))
    return value


@cache
def _types(key):
    """The set of parameter types that `key` has across all algorithms."""
    return {param["kind"]["type"] for param in describe()["params"] if param["key"] == key}


def _float(key, value):
    """Formats a float without an exponent. Shares and weights are rounded, but never to 0."""
    if "count" in _types(key) and value == 1:
        raise ValueError(f"{key}: 1.0 may mean one node or all nodes; write 1 or '100%'")
    if "weights" in _types(key) and value and not round(value, SHARE_DIGITS):
        raise ValueError(f"{key}: got {value}, which rounds to 0; write 0, or at least 0.000001")
    if _types(key) & {"count", "share", "weights"}:
        value = round(value, SHARE_DIGITS) or value
    return numpy.format_float_positional(value, precision=15, trim="-")


def _item(key, value):
    match value:
        case bool():
            return "on" if value else "off"
        case float():
            return _float(key, value)
        case timedelta():
            return f"{value // timedelta(microseconds=1)}us"
        case list() | tuple():
            return ("-" if "edges" in _types(key) else ",").join(_item(key, it) for it in value)
        case str() if re.fullmatch(r"[\d.]+%", value) and key != "names":
            return value
        case str() | int():
            return quote(str(value), safe="")
    allowed = "a text, a number, a bool, a timedelta, or a list of these"
    raise TypeError(f"{key}: got {value!r}; allowed is {allowed}")


def is_graph(key, value):
    return "edges" in _types(key) and hasattr(value, "edges")


def graph_settings(graph):
    """The settings `n`, `edges` and `names` of a networkx graph, as for a file with its edges.

    Warns if the graph was changed, or is not connected.
    """
    index = {node: at for at, node in enumerate(graph.nodes)}
    labels = [str(_plain(node)) for node in index]
    ends = [(index[one], index[other]) for one, other in graph.edges()]
    settings, notice = json.loads(call("networkx", json.dumps([labels, ends])).output)
    if len(notice) > 1 or graph.is_directed():
        warn([" ".join(["edges:", *notice])])
    given = dict(pair.split("=") for pair in settings.split("&"))
    return {**given, "n": int(given["n"]), "names": list(map(unquote, given["names"].split(",")))}


def _with_graph(settings):
    """If `edges` is a networkx graph, replaces it with its settings. Given `names` are kept."""
    if not is_graph("edges", settings.get("edges")):
        return settings
    graph = graph_settings(settings["edges"])
    if settings.get("n", graph["n"]) != graph["n"]:
        raise ValueError(
            f"n: got {settings['n']}, but the graph has {graph['n']} nodes; leave n out"
        )
    return {**graph, **settings, "edges": graph["edges"]}


def text(key, value):
    """Formats `value` as the text that follows `key=` in a scenario."""
    types = _types(key)
    is_path = isinstance(value, os.PathLike) or re.fullmatch(r".*\.py", str(value))
    if "program" in types and is_path:
        value = Path(value).read_text(encoding="utf-8")
    if is_edge_map(key, value):
        value = list(value)
    value = _plain(value)
    if "edges" in types and is_list(value) and not value:
        raise ValueError(f"{key}: this graph has no edges; write graph='random', p=0")
    if isinstance(value, dict) and key == "constants":
        return ",".join(f"{name}:{_item(name, number)}" for name, number in value.items())
    if isinstance(value, dict) and "text" in types:
        return quote(repr(value), safe="")
    if not is_list(value):
        return _item(key, value).replace("%2C", ",")
    if types & {"literals", "count_or_literals"}:
        if not all(isinstance(item, str) and re.fullmatch("[a-h]", item) for item in value):
            return quote(repr(list(value)), safe="")
    elif types & {"int", "count", "choice", "share", "time"}:
        raise TypeError(f"{key}: got {value}; allowed is one value. A sweep takes several in vary")
    return ",".join(_item(key, item) for item in value)


def pairs(settings):
    """`key=value` for each setting that is not None."""
    given = _with_graph({key: value for key, value in settings.items() if value is not None})
    return [f"{key}={text(key, value)}" for key, value in given.items()]


def options(**counts):
    """Formats CLI options such as `--runs=100`, skipping counts that are None."""
    for name, count in counts.items():
        if count is not None and not (isinstance(count, Real) and count % 1 == 0):
            raise ValueError(f"{name}: got {count!r}; allowed is a whole number")
    return [f"--{name}={int(count)}" for name, count in counts.items() if count is not None]


def words(scenario, settings):
    """The CLI arguments for `scenario`, which may be None, followed by `settings`."""
    if hasattr(scenario, "scenario") and (scenario := scenario.scenario) is None:
        raise ValueError("this result has no run, because nothing was found")
    if isinstance(scenario, os.PathLike):
        path = Path(scenario)
        is_program = path.suffix == ".py"
        scenario = str(path.absolute()) if is_program else path.read_text(encoding="utf-8").strip()
    if not isinstance(scenario, str | None):
        raise TypeError(
            f"scenario: got {scenario!r}; allowed is a text, a name, a path or a result"
        )
    given = [scenario] * bool(scenario) + pairs(settings)
    if not given:
        raise TypeError("a scenario or settings are needed, such as alg='om', n=4")
    return given
