# Integers and bytes in the standard sizes. A format must state its byte order.

_SIZES = (("x", 1), ("?", 1), ("s", 1), ("b", 1), ("h", 2), ("i", 4), ("l", 4), ("q", 8))


class error(Exception):
    pass


# The byte order, and the code and the size of each field.
def _fields(format):
    if format[:1] not in ("<", ">", "!"):
        _unsupported("struct without <, > or !")
    fields, count = [], ""
    for code in format[1:].replace(" ", ""):
        if code.isdigit():
            count += code
            continue
        if code not in "x?sbBhHiIlLqQ":
            _unsupported(f"struct with {code!r}")
        size, times, count = dict(_SIZES)[code.lower()], int(count or 1), ""
        fields += [(code, times)] if code == "s" else [(code, size)] * times
    if count:
        raise error("repeat count given without format specifier")
    return "little" if format[0] == "<" else "big", fields


def calcsize(format):
    return sum(size for _, size in _fields(format)[1])


def pack(format, *values):
    order, fields = _fields(format)
    if len(values) != (count := sum(code != "x" for code, _ in fields)):
        raise error(f"pack expected {count} items for packing (got {len(values)})")
    values = iter(values)
    return b"".join(
        b"\x00" if code == "x" else _packed(code, size, order, next(values))
        for code, size in fields
    )


def _packed(code, size, order, value):
    if code == "?":
        return bytes([1 if value else 0])
    if not isinstance(value, bytes if code == "s" else int):
        raise error(f"the argument for {code!r} has the wrong type")
    if code == "s":
        return (value + bytes(size))[:size]
    count = 1 << 8 * size
    least = -count // 2 if code in "bhilq" else 0
    if not least <= value < least + count:
        raise error(f"{code!r} format requires {least} <= number <= {least + count - 1}")
    return (value % count).to_bytes(size, order)


def unpack(format, buffer):
    if len(buffer) != calcsize(format):
        raise error(f"unpack requires a buffer of {calcsize(format)} bytes")
    order, fields = _fields(format)
    values = []
    for code, size in fields:
        part, buffer = buffer[:size], buffer[size:]
        number = int.from_bytes(part, order)
        if code in "bhilq" and number >> 8 * size - 1:
            number -= 1 << 8 * size
        if code != "x":
            values.append(part if code == "s" else number != 0 if code == "?" else number)
    return tuple(values)


class Struct:
    def __init__(self, format):
        self.format, self.size = format, calcsize(format)

    def pack(self, *values):
        return pack(self.format, *values)

    def unpack(self, buffer):
        return unpack(self.format, buffer)
