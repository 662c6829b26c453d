# Bytes as hexadecimal digits.

from zlib import crc32


class Error(ValueError):
    pass


def hexlify(data):
    return (b"" + data).hex().encode()


def unhexlify(hexstr):
    text = hexstr if isinstance(hexstr, str) else hexstr._text
    if len(text) % 2 or text.strip("0123456789abcdefABCDEF"):
        raise Error("Odd-length string, or non-hexadecimal digit found")
    return bytes.fromhex(text)
