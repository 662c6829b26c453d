"""Makes a scenario of an algorithm that is written in Python."""

import inspect
import re
import textwrap

from ._settings import ScenarioText, pairs


def program(*parts, **settings) -> str:
    """The scenario in which every node runs a program, for `run`, `sweep` and `check`.

    Each part is a text, or a function such as `start` or `receive`. Only the source of a function
    is used: what it calls must be a part, too. By default there are four nodes, or as many as the
    program's first line states.
    """
    if not parts:
        raise TypeError("a program needs a text or at least one function")
    sources = [
        textwrap.dedent(part if isinstance(part, str) else inspect.getsource(part))
        for part in parts
    ]
    stated = re.match(r"\ufeff?\s*#[ \t]*bivouac:.*\bn=(\d+)", sources[0])
    defaults = {"v": 2, "alg": "program", "n": stated[1] if stated else 4}
    return ScenarioText("&".join(pairs({**defaults, **settings, "py": "\n".join(sources)})))
