"""HMAC (RFC 2104).

It lacks the hash functions that `hashlib` lacks.
"""

from hashlib import new as _named


class HMAC:
    def __init__(self, key, msg=None, digestmod=""):
        if not digestmod:
            raise TypeError("Missing required parameter 'digestmod'.")
        new = digestmod if callable(digestmod) else lambda data: _named(digestmod, data)
        size = new(b"").block_size
        key = new(key).digest() if len(key) > size else key
        self._inner, self._outer = new(_padded(key, 0x36, size)), new(_padded(key, 0x5C, size))
        self.update(msg or b"")

    def update(self, msg):
        self._inner.update(msg)

    def digest(self):
        outer = self._outer.copy()
        outer.update(self._inner.digest())
        return outer.digest()

    def hexdigest(self):
        return self.digest().hex()


def _padded(key, mask, size):
    return bytes(code ^ mask for code in key) + bytes([mask]) * (size - len(key))


def digest(key, msg, digest):
    return HMAC(key, msg, digest).digest()


def compare_digest(a, b):
    return a == b


new = HMAC
