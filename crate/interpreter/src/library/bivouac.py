"""The types of `me`, of a message and of a client's command.

Here the first two are `Any`, so they lack all members. The package for Python defines them.
"""

from collections import _Item, _NamedTuple
from typing import Any as Message
from typing import Any as Node


class ClientCommand(_NamedTuple):
    _fields = __match_args__ = ("client", "number", "operation")
    client, number, operation = _Item(0), _Item(1), _Item(2)

    def __new__(cls, client, number, operation):
        return _new(cls, (client, number, operation))
