# SHA-256.


class sha256:
    name, digest_size = "sha256", 32

    def __init__(self, data=b""):
        self._text = ""
        self.update(data)

    def update(self, data):
        if not isinstance(data, bytes):
            raise TypeError("Strings must be encoded before hashing")
        self._text += data._text

    def hexdigest(self):
        return _sha256(self._text)

    def digest(self):
        return bytes.fromhex(self.hexdigest())

    def copy(self):
        return _clone(self)
