"""SHA-256 and SHA-512.

It lacks all other hash functions, `pbkdf2_hmac` and `file_digest`.
"""


class _Hash:
    def __init__(self, data=b"", *, usedforsecurity=True):
        self._text = ""
        self.update(data)

    def update(self, data):
        if not isinstance(data, (bytes, bytearray)):
            raise TypeError("Strings must be encoded before hashing")
        self._text += data._text

    def digest(self):
        return _bytes(_digest(self.name, self._text))

    def hexdigest(self):
        return self.digest().hex()

    def copy(self):
        return _clone(self)


class sha256(_Hash):
    name, digest_size, block_size = "sha256", 32, 64


class sha512(_Hash):
    name, digest_size, block_size = "sha512", 64, 128


def new(name, data=b"", **options):
    for cls in sha256, sha512:
        if cls.name == name.lower():
            return cls(data, **options)
    _unsupported(f"hashlib.new({name!r})")
