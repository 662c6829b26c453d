# Hash functions.


class _Hash:
    def __init__(self, data=b"", *, usedforsecurity=True):
        self._text = ""
        self.update(data)

    def update(self, data):
        if not isinstance(data, (bytes, bytearray)):
            raise TypeError("Strings must be encoded before hashing")
        self._text += data._text

    def digest(self):
        return _bytes(_digest(self.name, self._text, self.digest_size))

    def hexdigest(self):
        return self.digest().hex()

    def copy(self):
        return _clone(self)


class md5(_Hash):
    name, digest_size, block_size = "md5", 16, 64


class sha1(_Hash):
    name, digest_size, block_size = "sha1", 20, 64


class sha256(_Hash):
    name, digest_size, block_size = "sha256", 32, 64


class sha512(_Hash):
    name, digest_size, block_size = "sha512", 64, 128


class _Blake2(_Hash):
    def __init__(self, data=b"", *, digest_size=None, usedforsecurity=True, **others):
        for name in others:
            _unsupported(f"{self.name}({name}=…)")
        if digest_size is not None:
            if not 1 <= digest_size <= self.digest_size:
                raise ValueError(f"digest_size must be between 1 and {self.digest_size} bytes")
            self.digest_size = digest_size
        super().__init__(data)


class blake2b(_Blake2):
    name, digest_size, block_size = "blake2b", 64, 128


class blake2s(_Blake2):
    name, digest_size, block_size = "blake2s", 32, 64


def new(name, data=b"", **options):
    for cls in sha256, md5, sha1, sha512, blake2b, blake2s:
        if cls.name == name.lower():
            return cls(data, **options)
    _unsupported(f"hashlib.new({name!r})")
