# Base64 (RFC 4648).

from binascii import Error as _Error

_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"


def _encode(data, alphabet):
    text, result = (b"" + data)._text, ""
    for start in range(0, len(text), 3):
        part = text[start : start + 3]
        a, b, c = map(ord, part.ljust(3, "\x00"))
        digits = a >> 2, (a << 4 | b >> 4) & 63, (b << 2 | c >> 6) & 63, c & 63
        result += "".join(alphabet[digit] for digit in digits[: len(part) + 1]).ljust(4, "=")
    return _bytes(result)


def _decode(data, alphabet):
    text = data if isinstance(data, str) else data._text
    digits, codes, bits = text.rstrip("="), [], 0
    if digits.strip(alphabet):
        _unsupported("base64 with other characters")
    if len(digits) % 4 == 1 or len(text) < len(digits) + -len(digits) % 4:
        raise _Error("Incorrect padding")
    for index, digit in enumerate(digits):
        bits = bits % 64 << 6 | alphabet.find(digit)
        if index % 4:
            codes.append(bits >> 6 - index % 4 * 2 & 255)
    return bytes(codes)


def b64encode(s):
    return _encode(s, _LETTERS + "+/")


def b64decode(s):
    return _decode(s, _LETTERS + "+/")


def urlsafe_b64encode(s):
    return _encode(s, _LETTERS + "-_")


def urlsafe_b64decode(s):
    return _decode(s, _LETTERS + "-_")
