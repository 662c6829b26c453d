"""Makes a scenario of an algorithm that is written in Python."""

import inspect
import re
import textwrap
from urllib.parse import quote

from ._command import ScenarioText


def program(*parts, settings=None):
    """The scenario in which every peer runs a program, for `run`, `sweep`, `check` and `Scene`.

    Each part is a text, or a function such as `start` or `receive`. Only the source of a function
    is used: what it calls must be a part, too. If `settings` name an algorithm, the program runs
    after it. By default there are four peers, or as many as the program's first line states.
    """
    if not parts:
        raise TypeError("a program needs a text or at least one function")
    sources = [
        textwrap.dedent(part if isinstance(part, str) else inspect.getsource(part))
        for part in parts
    ]
    if settings is None:
        stated = re.match(r"\s*# *bivouac:.*\b(n=\d+)", sources[0])
        settings = stated[1] if stated else "n=4"
    given = {pair.partition("=")[0] for pair in settings.split("&")}
    defaults = {"v": 1, "then" if "alg" in given else "alg": "program"}
    start = "".join(f"{key}={value}&" for key, value in defaults.items() if key not in given)
    return ScenarioText(f"{start}{settings}&py=" + quote("\n".join(sources), safe=""))
