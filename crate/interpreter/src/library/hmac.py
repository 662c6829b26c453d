# HMAC with SHA-256 (RFC 2104).

from hashlib import sha256 as _sha


class HMAC:
    def __init__(self, key, msg=None, digestmod=""):
        if digestmod is not _sha and digestmod != "sha256":
            _unsupported(f"digestmod={digestmod!r}")
        key = _sha(key).digest() if len(key) > 64 else key
        self._inner, self._outer = _sha(_padded(key, 0x36)), _padded(key, 0x5C)
        self.update(msg or b"")

    def update(self, msg):
        self._inner.update(msg)

    def hexdigest(self):
        return _sha(self._outer + self._inner.digest()).hexdigest()

    def digest(self):
        return bytes.fromhex(self.hexdigest())


def _padded(key, mask):
    return bytes(code ^ mask for code in key) + bytes([mask]) * (64 - len(key))


def digest(key, msg, digest):
    return HMAC(key, msg, digest).digest()


def compare_digest(a, b):
    return a == b


new = HMAC
