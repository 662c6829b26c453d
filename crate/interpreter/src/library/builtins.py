"""The built-in names that are written in Python, and the functions that the evaluator calls.

It lacks warnings, exception groups, and the exceptions for files, syntax and Unicode. `MISSING` in
resolver.rs lists the functions that are left out, and `missing_attributes` in
evaluator/attributes.rs the methods.

`_plain(x)` is the built-in value inside an instance of a subclass of dict, int and so on.
"""

__name__ = "program"


class staticmethod:
    def __init__(self, function):
        self.__func__ = function

    def __get__(self, instance, owner):
        return self.__func__

    def __call__(self, /, *args, **keywords):
        return self.__func__(*args, **keywords)


class classmethod:
    def __init__(self, function):
        self.__func__ = function

    def __get__(self, instance, owner):
        return _bind(self.__func__, owner)


class property:
    def __init__(self, fget=None, fset=None):
        self.fget, self.fset = fget, fset

    def __get__(self, instance, owner):
        return self if instance is None else self.fget(instance)

    def setter(self, fset):
        return property(self.fget, fset)

    def deleter(self, fdel):
        _unsupported("property.deleter")

    def __set__(self, instance, value):
        if self.fset is None:
            name, owner = self.fget.__name__, type(instance).__name__
            raise AttributeError(f"property {name!r} of {owner!r} object has no setter")
        self.fset(instance, value)


class BaseException:
    __cause__ = None

    def __new__(cls, /, *args, **keywords):
        self = _new(cls)
        _store(self, "args", args)
        return self

    def __init__(self, *args):
        self.args = args

    def __str__(self):
        return str(self.args[0] if len(self.args) == 1 else self.args or "")

    def __repr__(self):
        return f"{type(self).__name__}({', '.join(map(repr, self.args))})"


class Exception(BaseException):
    pass


class SystemExit(BaseException):
    pass


class GeneratorExit(BaseException):
    pass


class KeyboardInterrupt(BaseException):
    pass


class ArithmeticError(Exception):
    pass


class AssertionError(Exception):
    pass


class AttributeError(Exception):
    pass


class ImportError(Exception):
    pass


class LookupError(Exception):
    pass


class MemoryError(Exception):
    pass


class NameError(Exception):
    pass


class OSError(Exception):
    pass


class RuntimeError(Exception):
    pass


class StopIteration(Exception):
    @property
    def value(self):
        return self.args[0] if self.args else None


class TypeError(Exception):
    pass


class ValueError(Exception):
    pass


class ConnectionError(OSError):
    pass


class IndexError(LookupError):
    pass


class NotImplementedError(RuntimeError):
    pass


class OverflowError(ArithmeticError):
    pass


class PermissionError(OSError):
    pass


class RecursionError(RuntimeError):
    pass


class TimeoutError(OSError):
    pass


class UnboundLocalError(NameError):
    pass


class ZeroDivisionError(ArithmeticError):
    pass


class KeyError(LookupError):
    def __str__(self):
        return repr(self.args[0]) if len(self.args) == 1 else super().__str__()


class slice:
    def __init__(self, *ends):
        self.start, self.stop, self.step = (None, *ends, None)[len(ends) > 1 :][:3]

    def __repr__(self):
        return f"slice{self.start, self.stop, self.step}"

    def indices(self, length):
        _unsupported("slice.indices")


def bin(number):
    return format(number, "#b")


def oct(number):
    return format(number, "#o")


def hex(number):
    return format(number, "#x")


# Objects are numbered in the order of these calls, and kept so that no other gets their handle.
def id(instance):
    if (handle := _identity(instance)) is None:
        _unsupported("id")
    known = _storage().setdefault("id", {})
    return known.setdefault(handle, (len(known) + 1, instance))[0]


def vars(instance):
    if not hasattr(instance, "__dict__"):
        raise TypeError("vars() argument must have __dict__ attribute")
    return instance.__dict__


def pow(base, exp, mod=None):
    if mod is None:
        return base**exp
    if exp < 0:
        base, exp = _inverse(base, mod), -exp
    result = 1
    for bit in format(exp, "b"):
        result = result * result * (base if bit == "1" else 1) % mod
    return result


# The extended Euclidean algorithm.
def _inverse(number, mod):
    a, b, x, y = number % abs(mod), abs(mod), 1, 0
    while b:
        a, b, x, y = b, a % b, y, x - a // b * y
    if a != 1:
        raise ValueError("base is not invertible for the given modulus")
    return x


# What `bytes` and `bytearray` share. `_text` has one character for each byte.
class _Bytes:
    def __init__(self, source=(), encoding=None):
        if encoding:
            source = source.encode(encoding)
        codes = [0] * source if isinstance(source, int) else list(source)
        if not all(0 <= code < 256 for code in codes):
            raise ValueError("bytes must be in range(0, 256)")
        self._text = "".join(map(chr, codes))

    def _like(self, text):
        return _bytes(text, type(self))

    @classmethod
    def fromhex(cls, text):
        # White space may stand between two bytes, but not within one.
        words = text.split()
        if any(len(word) % 2 or word.strip("0123456789abcdefABCDEF") for word in words):
            raise ValueError("non-hexadecimal number found in fromhex() arg")
        digits = "".join(words)
        return cls(int(digits[i : i + 2], 16) for i in range(0, len(digits), 2))

    def hex(self):
        return "".join([format(code, "02x") for code in self])

    def join(self, parts):
        return self._like(self._text.join(map(_text_of, parts)))

    def split(self, sep, maxsplit=-1):
        return [self._like(part) for part in self._text.split(_text_of(sep), maxsplit)]

    def rstrip(self, chars=None):
        return self._like(self._text.rstrip(" \t\n\r\f\v" if chars is None else _text_of(chars)))

    def startswith(self, prefix):
        return self._text.startswith(_text_of(prefix))

    def __len__(self):
        return len(self._text)

    def __iter__(self):
        return map(ord, self._text)

    def __eq__(self, other):
        return isinstance(other, _Bytes) and self._text == other._text

    def __lt__(self, other):
        return self._text < _text_of(other)

    def __le__(self, other):
        return self._text <= _text_of(other)

    def __add__(self, other):
        return self._like(self._text + _text_of(other))

    def __mul__(self, times):
        return self._like(self._text * times)

    def __contains__(self, x):
        return (x._text if isinstance(x, _Bytes) else chr(x)) in self._text

    def __getitem__(self, index):
        return (self._like if isinstance(index, slice) else ord)(self._text[index])

    def __repr__(self):
        return "b" + "".join(c if c < "\x80" else "\\x%x" % ord(c) for c in repr(self._text))

    def decode(self, encoding="utf-8"):
        return self._text if self._text.encode(encoding) == self else _unsupported("bytes.decode")


class bytes(_Bytes):
    def __hash__(self):
        return hash(self._text)


# A method of `list` that changes a `bytearray`.
def _on_codes(name):
    def method(self, *args):
        codes = list(self)
        result = getattr(codes, name)(*args)
        self._text = bytes(codes)._text
        return result

    return method


class bytearray(_Bytes):
    __setitem__, __delitem__ = _on_codes("__setitem__"), _on_codes("__delitem__")
    insert, pop, reverse = _on_codes("insert"), _on_codes("pop"), _on_codes("reverse")

    def __iadd__(self, other):
        self._text += _text_of(other)
        return self

    def append(self, code):
        self.extend([code])

    def extend(self, codes):
        self += bytes(list(codes))

    def clear(self):
        self._text = ""

    def copy(self):
        return self[:]

    def __repr__(self):
        return f"bytearray({super().__repr__()})"


def _text_of(data):
    if not isinstance(data, _Bytes):
        raise TypeError("a bytes-like object is required")
    return data._text


def _bytes(text, cls=bytes):
    result = _new(cls)
    result._text = text
    return result


# The methods of built-in types that Rust does not implement, or only in their usual form.


class _object:
    def __new__(cls, /, *args, **keywords):
        return _new(cls)

    def __init__(self, /, *args, **keywords):
        pass

    def __init_subclass__(cls):
        pass

    def __setattr__(self, name, value):
        _store(self, name, value)

    def __eq__(self, other):
        return self is other or NotImplemented

    def __hash__(self):
        return 0

    def __str__(self):
        return repr(self)

    def __repr__(self):
        return f"<{type(self).__name__} object>"


class _iterator(_object):
    def __iter__(self):
        return self

    def __next__(self):
        return next(self)

    def send(self, value):
        return _send(self, value)

    def throw(self, exception):
        if isinstance(exception, type):
            exception = exception()
        if not isinstance(exception, BaseException):
            raise TypeError("exceptions must derive from BaseException")
        return _throw(self, exception)

    def close(self):
        _close(self)


class _value(_object):
    def __eq__(self, other):
        return _plain(self) == _plain(other)

    def __lt__(self, other):
        return _plain(self) < _plain(other)

    def __hash__(self):
        return hash(_plain(self))

    def __repr__(self):
        return repr(_plain(self))


class _float(_value):
    def __new__(cls, *args):
        return _new(cls, float(*args))

    def is_integer(self):
        return self % 1 == 0


class _int(_value):
    def __new__(cls, *args):
        return _new(cls, int(*args))

    def bit_length(self):
        return len(format(abs(self), "b").lstrip("0"))

    def bit_count(self):
        return bin(self).count("1")

    def to_bytes(self, length=1, byteorder="big"):
        if self >> 8 * length:
            raise OverflowError("int too big to convert")
        return bytes(self >> 8 * i & 255 for i in range(length))[:: -1 if byteorder == "big" else 1]

    @staticmethod
    def from_bytes(codes, byteorder="big"):
        codes = list(codes)[:: -1 if byteorder == "big" else 1]
        return sum(code << 8 * i for i, code in enumerate(codes))


class _collection(_value):
    def __len__(self):
        return len(_plain(self))

    def __iter__(self):
        return iter(_plain(self))

    def __contains__(self, item):
        return item in _plain(self)


class _sequence(_collection):
    def __getitem__(self, index):
        return _plain(self)[index]

    def index(self, x, start=0, end=None):
        return self[start:end].index(x) + len(self[:start])


class _tuple(_sequence):
    def __new__(cls, items=()):
        return _new(cls, tuple(items))


class _list(_sequence):
    def __new__(cls, /, *args, **keywords):
        return _new(cls, [])

    def __init__(self, items=()):
        _plain(self)[:] = items

    def __setitem__(self, index, value):
        _plain(self)[index] = value

    def __delitem__(self, index):
        del _plain(self)[index]


class _dict(_collection):
    def __new__(cls, /, *args, **keywords):
        return _new(cls, {})

    def __setitem__(self, key, value):
        _plain(self)[key] = value

    def __delitem__(self, key):
        del _plain(self)[key]

    def __getitem__(self, key):
        if key not in _plain(self) and hasattr(self, "__missing__"):
            return self.__missing__(key)
        return _plain(self)[key]

    def update(self, other=(), /, **keywords):
        _plain(self).update(other)
        _plain(self).update(keywords)

    __init__ = update

    @classmethod
    def fromkeys(cls, keys, value=None):
        result = cls()
        for key in keys:
            result[key] = value
        return result


def _for_each_operand(name, in_place=False):
    def method(self, *others):
        result = self if in_place else set(self)
        for other in others:
            getattr(result, name)(other)
        return None if in_place else type(self)(result)

    return method


class _frozenset(_collection):
    union = _for_each_operand("update")
    intersection = _for_each_operand("intersection_update")
    difference = _for_each_operand("difference_update")

    def issuperset(self, other):
        return all(item in self for item in other)


class _set(_frozenset):
    update = _for_each_operand("update", True)
    intersection_update = _for_each_operand("intersection_update", True)
    difference_update = _for_each_operand("difference_update", True)

    def __new__(cls, /, *args, **keywords):
        return _new(cls, set())

    def __init__(self, items=()):
        _plain(self).update(items)

    def symmetric_difference_update(self, other):
        self ^= set(other)


class _str(_sequence):
    def __new__(cls, value=""):
        return _new(cls, str(value))

    def __str__(self):
        return _plain(self)

    def format(self, /, *args, **keywords):
        return _format(self, args, iter(args), keywords)

    def format_map(self, mapping):
        return _format(self, (), iter(()), mapping)

    def capitalize(self):
        return self[:1].upper() + self[1:].lower()

    def islower(self):
        return self == self.lower() != self.upper()

    def isupper(self):
        return self == self.upper() != self.lower()

    def isnumeric(self):
        return self.isdigit()

    def isspace(self):
        return self != "" == self.strip()

    def removeprefix(self, part):
        return self[len(part) * self.startswith(part) :]

    def removesuffix(self, part):
        return self[: len(self) - len(part) * self.endswith(part)]

    def count(self, part, start, end=None):
        return self[start:end].count(part)

    def startswith(self, parts, start=0, end=None):
        return any(self[start:end].startswith("" + part) for part in _as_tuple(parts))

    def endswith(self, parts, start=0, end=None):
        return any(self[start:end].endswith("" + part) for part in _as_tuple(parts))

    def find(self, part, start, end=None):
        index = self[start:end].find(part)
        return index if index < 0 else index + len(self[: start or 0])

    def rfind(self, part, start=0, end=None):
        index = self[start:end][::-1].find(part[::-1])
        return index if index < 0 else len(self[:end]) - len(part) - index

    def index(self, *args):
        if (index := self.find(*args)) < 0:
            raise ValueError("substring not found")
        return index

    def replace(self, old, new, count):
        return new.join(self.split(old or _unsupported("replace('', …, count)"), count))

    def split(self, sep=None, maxsplit=-1):
        parts = self.split(sep)
        if not 0 <= maxsplit < len(parts):
            return parts
        if sep:
            return [*parts[:maxsplit], sep.join(parts[maxsplit:])]
        for part in parts[:maxsplit]:
            self = self.lstrip()[len(part) :]
        return [*parts[:maxsplit], self.lstrip()]

    def rsplit(self, sep=None, maxsplit=-1):
        return [part[::-1] for part in self[::-1].split(sep and sep[::-1], maxsplit)][::-1]

    def partition(self, sep):
        first, *rest = self.split(sep)
        return first, sep if rest else "", sep.join(rest)

    def rpartition(self, sep):
        return tuple(part[::-1] for part in self[::-1].partition(sep[::-1]))[::-1]

    def splitlines(self):
        for end in "\r\n", *"\r\x0b\x0c\x1c\x1d\x1e\x85\u2028\u2029":
            self = self.replace(end, "\n")
        return self.removesuffix("\n").split("\n") if self else []

    def title(self):
        pairs = zip(" " + self, self)
        return "".join(c.upper() if b.lower() == b.upper() else c.lower() for b, c in pairs)

    def encode(self, encoding="utf-8"):
        text = _utf8(_plain(self))
        if encoding.lower() in ("utf-8", "utf8") or encoding == "ascii" and text == self:
            return _bytes(text)
        _unsupported(f"encode({encoding!r})")


def _as_tuple(value):
    return value if isinstance(value, tuple) else (value,)


# Formatting.


def _format(rest, args, unnumbered, keywords):
    result = ""
    while True:
        literal, brace, rest = rest.partition("{")
        if "}" in literal.replace("}}", ""):
            raise ValueError("Single '}' encountered in format string")
        result += literal.replace("}}", "}")
        if not brace:
            return result
        if rest.startswith("{"):
            result, rest = result + "{", rest[1:]
            continue
        end = rest.index("}")
        while rest[:end].count("{") > rest[:end].count("}"):
            end = rest.index("}", end + 1)
        field, _, spec = rest[:end].partition(":")
        field, _, conversion = field.partition("!")
        value = _field_value(field, args, unnumbered, keywords)
        if conversion:
            value = ({"r": repr, "s": str}.get(conversion) or _unsupported("!" + conversion))(value)
        result += format(value, spec and _format(spec, args, unnumbered, keywords))
        rest = rest[end + 1 :]


def _field_value(field, args, unnumbered, keywords):
    name, *path = field.replace("[", ".[").split(".")
    if name:
        value = args[int(name)] if name.isdigit() else keywords[name]
    elif (value := next(unnumbered, unnumbered)) is unnumbered:
        raise IndexError(f"Replacement index {len(args)} out of range for positional args tuple")
    for part in path:
        key = int(part[1:-1]) if part[1:-1].isdigit() else part[1:-1]
        value = value[key] if part.startswith("[") else getattr(value, part)
    return value


def _percent_format(rest, operand):
    result, values = "", list(_as_tuple(operand))
    while "%" in rest:
        literal, _, rest = rest.partition("%")
        if rest.startswith("("):
            key, _, rest = rest[1:].partition(")")
            values = [operand[key]]
        end = len(rest) - len(rest.lstrip("-+ #.0123456789"))
        spec, kind, rest = rest[:end], rest[end : end + 1], rest[end + 1 :]
        if not kind:
            raise ValueError("incomplete format")
        if kind != "%" and not values:
            raise TypeError("not enough arguments for format string")
        result += literal + ("%" if kind == "%" else _percent_field(values.pop(0), spec, kind))
    if values and (isinstance(operand, (tuple, str)) or not hasattr(operand, "__getitem__")):
        raise TypeError("not all arguments converted during string formatting")
    return result + rest


def _percent_field(value, spec, kind):
    size = spec.lstrip("-+ #0")
    flags = spec[: len(spec) - len(size)]
    if kind in "sr":
        return format((str if kind == "s" else repr)(value), ("<" if "-" in flags else ">") + size)
    if kind not in ("efg" if "." in size else "dioxXefg"):
        _unsupported("%" + spec + kind)
    if not isinstance(value, int if kind in "oxX" else (int, float)):
        raise TypeError(f"%{kind} format: a real number is required, not {type(value).__name__}")
    sign = ("+" if "+" in flags else " " * (" " in flags)) + "#" * ("#" in flags)
    start = "<" + sign if "-" in flags else sign + "0" * ("0" in flags)
    return format(int(value) if kind in "di" else value, start + size + kind.replace("i", "d"))


# The rarer forms of built-in functions and operators.


def _dict_with_keywords(other=(), /, **keywords):
    return dict(other) | keywords


def _print_to(*args, file, sep=" ", end="\n", flush=False):
    if file is None:
        print(*args, sep=sep, end=end)
    else:
        file.write((" " if sep is None else sep).join(map(str, args)))
        file.write("\n" if end is None else end)


def _check_slot(instance, name):
    for cls in type(instance).__mro__:
        slots = _attributes(cls).get("__slots__", ())
        if {name, "__dict__"} & ({slots} if isinstance(slots, str) else set(slots)):
            return
    raise AttributeError(f"{type(instance).__name__!r} object has no attribute {name!r}")


def _map_several(function, *sources):
    return map(lambda args: function(*args), zip(*sources))


def _union(*types):
    return _Union(type(None) if one is None else one for one in types)


# `int | None`, for aliases and isinstance.
class _Union(tuple):
    def _refuse(self, *args):
        _unsupported("types.UnionType")

    __or__ = __ror__ = _union
    __add__ = __contains__ = __getitem__ = __iter__ = __len__ = __mul__ = __repr__ = _refuse


def _int_with_base(text, base):
    if not isinstance(text, str):
        raise TypeError("int() can't convert non-string with explicit base")
    if not 2 <= base <= 36:
        _unsupported(f"int(…, {base})")
    signed = text.strip().lower()
    digits = signed[signed.startswith(("+", "-")) :]
    digits = digits.removeprefix({2: "0b", 8: "0o", 16: "0x"}.get(base, ""))
    alphabet, result = "0123456789abcdefghijklmnopqrstuvwxyz"[:base], 0
    if digits.strip(alphabet + "_") or "" in digits.split("_"):
        raise ValueError(f"invalid literal for int() with base {base}: {text!r}")
    for digit in digits.replace("_", ""):
        result = result * base + alphabet.find(digit)
    return -result if signed[0] == "-" else result


def _zip_strict(*sources, strict):
    def advance():
        items = tuple(item for source in sources if (item := next(source, source)) is not source)
        if 0 < len(items) < len(sources):
            raise ValueError("zip() arguments have different lengths")
        return items

    sources = [iter(source) for source in sources]
    return iter(advance, ()) if strict else zip(*sources)


def _reversed_instance(items):
    if isinstance(items, type):
        return reversed(list(items))
    if hasattr(items, "__reversed__"):
        return items.__reversed__()
    return (items[index] for index in reversed(range(len(items))))


def _subscript_class(cls, index):
    if hasattr(cls, "__class_getitem__"):
        return cls.__class_getitem__(index)
    if not issubclass(cls, (dict, frozenset, list, set, tuple, type)):
        raise TypeError(f"type {cls.__name__!r} is not subscriptable")
    return cls


def _unbound(cls, name):
    def method(self, /, *args, **keywords):
        if not isinstance(self, cls):
            raise TypeError(f"descriptor {name!r} needs a {cls.__name__!r} object")
        return getattr(_plain(self), name)(*args, **keywords)

    return method


class _CallIterator:
    def __init__(self, function, sentinel):
        self.function, self.sentinel = function, sentinel

    def __iter__(self):
        return self

    def __next__(self):
        if self.function is None or (item := self.function()) == self.sentinel:
            self.function = None
            raise StopIteration
        return item


def _close(generator):
    try:
        _throw(generator, GeneratorExit())
    except (GeneratorExit, StopIteration):
        return
    raise RuntimeError("generator ignored GeneratorExit")


# A step of `yield from` over an instance: whether it has ended, and its value.
def _delegate(iterator, value, is_exception):
    try:
        if not is_exception:
            return False, iterator.__next__() if value is None else iterator.send(value)
        if isinstance(value, GeneratorExit):
            getattr(iterator, "close", tuple)()
        elif hasattr(iterator, "throw"):
            return False, iterator.throw(value)
    except StopIteration as stop:
        return True, stop.value
    raise value


class _IndexIterator:
    def __init__(self, items):
        self.items, self.index = items, -1

    def __next__(self):
        self.index += 1
        try:
            return self.items[self.index]
        except IndexError:
            raise StopIteration


# What `keys`, `values` and `items` give for a subclass of `Mapping`, and for `__dict__`.
class _View:
    def __init__(self, mapping):
        self._mapping = mapping

    def __len__(self):
        return len(self._mapping)

    def __iter__(self):
        if isinstance(self._mapping, _Namespace):
            return iter(self._of_dict())
        return self._elements()

    def __reversed__(self):
        if isinstance(self._mapping, _Namespace):
            return reversed(self._of_dict())
        raise TypeError("the view of a mapping is not reversible")

    def __repr__(self):
        if isinstance(self._mapping, _Namespace):
            return repr(self._of_dict())
        return f"{type(self).__name__[1:]}({self._mapping!r})"

    def _of_dict(self):
        return getattr(self._mapping._refresh(), type(self).__name__[1:-4].lower())()


class _ValuesView(_View):
    def _elements(self):
        return (self._mapping[key] for key in self._mapping)


def _is_set(value):
    try:
        return set() <= value
    except TypeError:
        return False


def _set_comparison(holds):
    return lambda self, other: holds(self, other) if _is_set(other) else NotImplemented


def _is_subset(one, other):
    return len(one) <= len(other) and all(element in other for element in one)


class _SetView(_View):
    __le__ = _set_comparison(_is_subset)
    __ge__ = _set_comparison(lambda a, b: _is_subset(b, a))
    __lt__ = _set_comparison(lambda a, b: len(a) < len(b) and _is_subset(a, b))
    __gt__ = _set_comparison(lambda a, b: len(a) > len(b) and _is_subset(b, a))
    __eq__ = _set_comparison(lambda a, b: len(a) == len(b) and _is_subset(a, b))

    def isdisjoint(self, other):
        return not any(element in self for element in other)

    def __and__(self, other):
        return {element for element in other if element in self}

    def __or__(self, other):
        return {*self, *other}

    def __sub__(self, other):
        other = other if _is_set(other) else set(other)
        return {element for element in self if element not in other}

    def __rsub__(self, other):
        return {element for element in other if element not in self}

    def __xor__(self, other):
        other = other if _is_set(other) else set(other)
        return (self - other) | self.__rsub__(other)

    __rand__, __ror__, __rxor__ = __and__, __or__, __xor__


class _KeysView(_SetView):
    def _elements(self):
        return (key for key in self._mapping)

    def __contains__(self, key):
        return key in self._mapping


class _ItemsView(_SetView):
    def _elements(self):
        return ((key, self._mapping[key]) for key in self._mapping)

    def __contains__(self, item):
        key, value = item
        try:
            return value in [self._mapping[key]]
        except KeyError:
            return False


# What a property finds in place of a class attribute that a handler has changed.
class _Withheld:
    def __init__(self, name):
        self.name = name

    def __get__(self, *args):
        _changed_by_handler(self.name)

    __call__ = __get__


# A method of `__dict__` that reads the attributes as they are now.
def _current(read):
    def method(self, *args):
        plain, attributes = _plain(self), _attributes(self._owner_)
        if list(plain) != list(attributes):
            plain.clear()
        plain.update(attributes)
        return read(plain, *args)

    return method


# `__dict__`: a copy of the attributes that follows their owner, and passes changes on to it.
class _Namespace(dict):
    def __init__(self, owner):
        super().__init__(_attributes(owner))
        self._owner_ = owner

    __iter__, __len__, __repr__ = _current(iter), _current(len), _current(repr)
    __reversed__, __eq__ = _current(reversed), _current(lambda plain, other: plain == other)
    __contains__, __getitem__ = _current(lambda a, b: b in a), _current(lambda a, b: a[b])
    __or__, __ror__ = _current(lambda a, b: a | b), _current(lambda a, b: b | a)
    _refresh, get = _current(lambda a: a), _current(lambda a, *args: a.get(*args))
    copy = __copy__ = _current(dict)

    def keys(self):
        return _KeysView(self)

    def values(self):
        return _ValuesView(self)

    def items(self):
        return _ItemsView(self)

    def __setitem__(self, name, value):
        _store(self._owner_, name, value)
        _plain(self)[name] = value

    def update(self, /, *args, **keywords):
        for name, value in dict(*args, **keywords).items():
            self[name] = value

    def setdefault(self, name, default=None):
        self[name] = self.get(name, default)
        return self[name]

    def pop(self, *args):
        _unsupported("del __dict__[…]")

    __delitem__ = __ior__ = clear = popitem = pop
