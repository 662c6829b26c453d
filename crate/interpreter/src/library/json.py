"""JSON (RFC 8259), with NaN and Infinity as in CPython.

It lacks `dump`, `load`, `JSONEncoder`, `JSONDecoder`, and the rare options of `dumps` and `loads`.
"""

_CHARACTERS, _ESCAPES = '"\\\b\f\n\r\t/', '"\\bfnrt/'
_WORDS = ("null", None), ("true", True), ("false", False)
_FLOATS = ("NaN", "nan"), ("Infinity", "inf"), ("-Infinity", "-inf")


class JSONDecodeError(ValueError):
    pass


def _escape(character):
    code = ord(character)
    if character in _CHARACTERS[:-1]:
        return "\\" + _ESCAPES[_CHARACTERS.find(character)]
    if code > 0xFFFF:
        return f"\\u{0xD7C0 + (code >> 10):04x}\\u{0xDC00 + code % 1024:04x}"
    return character if 32 <= code < 127 else f"\\u{code:04x}"


def _quote(text):
    return '"' + "".join(map(_escape, text)) + '"'


def _scalar(value):
    if isinstance(value, float):
        text = repr(_plain(value))
        return text.replace("nan", "NaN").replace("inf", "Infinity")
    for word, meaning in _WORDS:
        if value is meaning:
            return word
    if isinstance(value, int):
        return repr(_plain(value))
    raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")


def dumps(obj, *, sort_keys=False, separators=None, indent=None, default=None, **others):
    if others:
        _unsupported(f"dumps({min(others)}=…)")
    comma, colon = separators or (", " if indent is None else ",", ": ")
    step = " " * indent if isinstance(indent, int) else indent or ""

    def write(value, outer):
        inner = outer + step
        if isinstance(value, str):
            return _quote(value)
        if isinstance(value, (list, tuple)):
            ends, parts = "[]", [write(item, inner) for item in value]
        elif isinstance(value, dict):
            ends, parts = "{}", []
            for key in sorted(value) if sort_keys else value:
                name = _quote(key if isinstance(key, str) else _scalar(key))
                parts.append(name + colon + write(value[key], inner))
        elif default is None or value is None or isinstance(value, (int, float)):
            return _scalar(value)
        else:
            return write(default(value), outer)
        return ends[0] + inner + (comma + inner).join(parts) + outer + ends[1] if parts else ends

    return write(obj, "" if indent is None else "\n")


class _Reader:
    def __init__(self, text):
        self.rest = text

    def eat(self, word):
        rest = self.rest.lstrip(" \t\n\r")
        self.rest = rest.removeprefix(word)
        return rest.startswith(word)

    def check(self, condition):
        if not condition:
            raise JSONDecodeError(f"Invalid JSON at {self.rest[:20]!r}")

    def take(self, count):
        self.check(len(self.rest) >= count)
        taken, self.rest = self.rest[:count], self.rest[count:]
        return taken

    def items(self, read, end):
        found = []
        while not self.eat(end):
            self.check(not found or self.eat(","))
            found.append(read())
        return found

    def pair(self):
        self.check(self.eat('"'))
        key = self.string()
        self.check(self.eat(":"))
        return key, self.value()

    def code(self):
        digits = self.take(4)
        self.check(not digits.lower().strip("0123456789abcdef"))
        return int(digits, 16)

    def string(self):
        text = ""
        while True:
            plain = self.take(len(self.rest.split('"')[0].split("\\")[0]))
            self.check(min(plain, default=" ") >= " ")
            text += plain
            if self.take(1) == '"':
                return text
            if (escape := self.take(1)) != "u":
                self.check(escape in _ESCAPES)
                text += _CHARACTERS[_ESCAPES.find(escape)]
            elif 0xD800 <= (code := self.code()) < 0xDC00 and self.eat("\\u"):
                text += chr((code - 0xD7C0 << 10) + self.code() - 0xDC00)
            else:
                text += chr(code)

    def digits(self):
        digits = self.take(len(self.rest) - len(self.rest.lstrip("0123456789")))
        self.check(digits)
        return digits

    def number(self):
        sign, whole = "-" * self.eat("-"), self.digits()
        self.check(whole == "0" or whole[0] != "0")
        fraction = self.take(1) + self.digits() if self.rest[:1] == "." else ""
        if self.rest[:1] in ("e", "E"):
            fraction += self.take(2 if self.rest[1:2] in ("+", "-") else 1) + self.digits()
        return (float if fraction else int)(sign + whole + fraction)

    def value(self):
        if self.eat('"'):
            return self.string()
        if self.eat("["):
            return self.items(self.value, "]")
        if self.eat("{"):
            return dict(self.items(self.pair, "}"))
        for word, meaning in _WORDS + _FLOATS:
            if self.eat(word):
                return float(meaning) if isinstance(meaning, str) else meaning
        return self.number()


def loads(s, **others):
    if others:
        _unsupported(f"loads({min(others)}=…)")
    reader = _Reader(s.decode() if isinstance(s, bytes) else s)
    value = reader.value()
    reader.check(not reader.rest.strip(" \t\n\r"))
    return value
