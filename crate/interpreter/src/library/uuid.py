"""Random identifiers (RFC 4122, version 4).

It lacks `uuid1`, `uuid3`, `uuid5` and the namespaces.
"""

from functools import total_ordering as _total_ordering
from secrets import randbits as _randbits


@_total_ordering
class UUID:
    def __init__(self, hex):
        self.hex = format(int(hex.replace("-", ""), 16), "032x")

    @property
    def int(self):
        return int(self.hex, 16)

    def __eq__(self, other):
        return isinstance(other, UUID) and self.hex == other.hex

    def __lt__(self, other):
        return self.hex < other.hex

    def __hash__(self):
        return hash(self.int)

    def __str__(self):
        return "-".join(self.hex[a:b] for a, b in ((0, 8), (8, 12), (12, 16), (16, 20), (20, 32)))

    def __repr__(self):
        return f"UUID('{self}')"


def uuid4():
    result = _new(UUID)
    result.hex = format(_randbits(128) & ~(0xF000C << 60) | 0x40008 << 60, "032x")
    return result
