# The checksums of zlib (RFC 1950 and 1952).


def _remainder(bits):
    for _ in range(8):
        bits = bits >> 1 ^ 0xEDB88320 * (bits & 1)
    return bits


_TABLE = tuple(map(_remainder, range(256)))


def crc32(data, value=0, /):
    value = ~value & 0xFFFFFFFF
    for code in data:
        value = _TABLE[(value ^ code) & 255] ^ value >> 8
    return value ^ 0xFFFFFFFF


def adler32(data, value=1, /):
    low, high = value & 0xFFFF, value >> 16 & 0xFFFF
    for code in data:
        low += code
        high += low
    return high % 65521 << 16 | low % 65521
