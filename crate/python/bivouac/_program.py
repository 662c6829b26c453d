"""Builds a scenario from an algorithm that is written in Python."""

import re

from ._settings import ScenarioText, pairs
from ._source import build_source


def program(*parts, **settings) -> str:
    """The scenario in which every node runs a program, for `run`, `sweep` and `check`.

    Each part is a text, or a function that was defined with `def`, such as `start` or `receive`.
    The program is the source code of the parts, in their order. So the helper functions, imports
    and constants that a function uses must be parts, too:

        program("import random", "TIMEOUT = 200", start, wake, n=5)

    By default there are four nodes, or as many as the program's first line states.

    Raises `BivouacError` if the source of a function would behave differently from the function:
    if it is a wrapper, uses a name that no part defines, or its file has changed since it was
    loaded. Classes and lambdas are refused, too. A text can contain all of these.
    """
    if not parts:
        raise TypeError("A program needs at least one function or string of source code.")
    source = build_source(parts)
    declared_n = re.match(r"\s*#[ \t]*bivouac:.*\bn=(\d+)", source)
    defaults = {"v": 2, "alg": "program", "n": declared_n[1] if declared_n else 4}
    return ScenarioText("&".join(pairs({**defaults, **settings, "py": source})))
