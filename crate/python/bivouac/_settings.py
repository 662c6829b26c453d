"""Writes values of Python as the settings of a scenario."""

import os
import re
from collections.abc import Iterable, Mapping
from datetime import timedelta
from functools import cache
from numbers import Real
from pathlib import Path
from urllib.parse import quote

import numpy

from ._command import describe

# The keys whose value may be a literal of Python, and those whose value may be in a file.
_LITERALS = ("inputs", "domain", "disk")
_PROGRAMS = ("py", "properties")


class ScenarioText(str):
    """The text of a scenario. Its repr leaves out the program."""

    def __repr__(self):
        return repr(re.sub(r"(^|&)py=[^&]+", r"\1py=…", str(self)))


def is_list(value):
    return isinstance(value, Iterable) and not isinstance(value, str | Mapping)


def _plain(value):
    """The same without the types of numpy, whose reprs are no literals."""
    if isinstance(value, numpy.generic | numpy.ndarray):
        return value.tolist()
    if isinstance(value, Mapping):
        return {_plain(key): _plain(item) for key, item in value.items()}
    if is_list(value):
        return (tuple if isinstance(value, tuple) else list)(map(_plain, value))
    return value


@cache
def _types():
    """The type of each key. A key such as `loss`, which stands for `loss_pm`, is a share."""
    types = {param["key"]: param["kind"]["type"] for param in describe()["params"]}
    return {key.removesuffix("_pm"): "share" for key in types} | types


def _item(key, value):
    match value:
        case int() | float() if _types().get(key) == "share":
            return f"{round(100 * value, 9):g}%"
        case bool():
            return "on" if value else "off"
        case float() if round(value, 9).is_integer():
            return str(round(value))
        case timedelta():
            return str(value // timedelta(microseconds=1))
        case list() | tuple():
            return "-".join(_item(key, part) for part in value)
        case str() if re.fullmatch(r"[\d.]+%", value):
            return value
        case str() | int() | float():
            return quote(str(value), safe="")
    allowed = "a text, a number, a bool, a timedelta, or a list of these"
    raise TypeError(f"{key}: got {value!r}; allowed is {allowed}")


def text(key, value):
    """A value as it stands after `key=`."""
    is_path = isinstance(value, os.PathLike) or re.fullmatch(r".*\.py", str(value))
    if key in _PROGRAMS and is_path:
        value = Path(value).read_text(encoding="utf-8")
    value = _plain(value)
    if key in _LITERALS and isinstance(value, list | tuple | dict):
        is_letters = all(isinstance(item, str) and re.fullmatch("[a-h]", item) for item in value)
        if not is_letters:
            return quote(repr(value if isinstance(value, dict) else list(value)), safe="")
    if is_list(value) and _types().get(key) in ("int", "int_or", "choice", "share"):
        raise TypeError(f"{key}: got {value}; allowed is one value. A sweep takes several in vary")
    if is_list(value):
        return ".".join(_item(key, item).replace(".", "%2E") for item in value)
    return _item(key, value)


def pairs(settings):
    """`key=value` for each setting that is not None."""
    return [f"{key}={text(key, value)}" for key, value in settings.items() if value is not None]


def options(**counts):
    """The options of the command for whole numbers that are not None."""
    for name, count in counts.items():
        if count is not None and not (isinstance(count, Real) and count % 1 == 0):
            raise ValueError(f"{name}: got {count!r}; allowed is a whole number")
    return [f"--{name}={int(count)}" for name, count in counts.items() if count is not None]


def words(scenario, settings):
    """The arguments of the command for a scenario, if there is one, and settings."""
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
