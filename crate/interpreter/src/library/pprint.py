# Collections on several lines.

from collections import Counter as _Counter
from collections import OrderedDict as _OrderedDict
from collections import defaultdict as _defaultdict
from collections import deque as _deque
from dataclasses import fields as _fields
from dataclasses import is_dataclass as _is_dataclass
from types import SimpleNamespace as _Namespace


# The built-in collection as which a value is written, if there is one.
def _kind(value):
    if not isinstance(value, (dict, list, tuple, set, frozenset)):
        return None
    for kind in dict, list, tuple, set, frozenset:
        if isinstance(value, kind):
            classes = () if type(value) is kind else type(value).__mro__
            return None if any("__repr__" in _attributes(one) for one in classes) else kind


def _sorted(items, key=lambda item: item):
    try:
        return sorted(items, key=key)
    except TypeError:
        return sorted(items, key=lambda item: (str(type(key(item))), key(item)))


def _split_after(text, end):
    *parts, last = text.split(end)
    return [part + end for part in parts] + [last] * bool(last)


# The words of a line, each with the spaces after it.
def _words(line):
    words = []
    for word in (word for part in _split_after(line, " ") for word in _split_after(part, "\t")):
        words.append(words.pop() + word if words and not word.strip() else word)
    return words


class PrettyPrinter:
    def __init__(self, indent=1, width=80, depth=None, stream=None, *, sort_dicts=True, **others):
        for name, value in {"depth": depth, **others}.items():
            if value:
                _unsupported(f"pprint({name}=…)")
        self._indent, self._width, self._stream, self._sorts = indent, width, stream, sort_dicts

    def pformat(self, object):
        return self._lines(object, 0, 0)

    def pprint(self, object):
        print(self.pformat(object), file=self._stream)

    def _entries(self, value):
        return _sorted(value.items(), lambda item: item[0]) if self._sorts else list(value.items())

    def _line(self, value):
        kind = _kind(value)
        if kind is dict:
            entries = [f"{self._line(k)}: {self._line(v)}" for k, v in self._entries(value)]
            return "{" + ", ".join(entries) + "}"
        if kind not in (list, tuple):
            return repr(value)
        inside = ", ".join(map(self._line, value))
        return f"[{inside}]" if kind is list else f"({inside}{',' * (len(value) == 1)})"

    # The value begins at `column`, and `after` characters follow it.
    def _lines(self, value, column, after):
        line, kind = self._line(value), _kind(value)
        if len(line) <= self._width - column - after:
            return line
        if isinstance(value, str) and line == repr(_plain(value)):
            return self._string(value, column, after)
        if kind is dict:
            return self._dict(self._entries(value), column, after)
        if kind in (list, tuple):
            start, end = "[]" if kind is list else ("(", "," * (len(value) == 1) + ")")
            return self._items(start, [("", item) for item in value], end, column, after)
        if kind and value:
            start, end = "{}" if type(value) is set else (type(value).__name__ + "({", "})")
            return self._items(start, [("", item) for item in _sorted(value)], end, column, after)
        if _is_dataclass(value) or isinstance(value, _Namespace):
            return self._fields(value, line, column, after)
        if isinstance(value, (_Counter, _OrderedDict, _defaultdict, _deque, bytes, bytearray)):
            return self._collection(value, column, after) if value else line
        return line

    def _collection(self, value, column, after):
        start = type(value).__name__ + "("
        inner = column + len(start)
        if isinstance(value, _Counter):
            return start + self._dict(value.most_common(), inner, after + 1) + ")"
        if isinstance(value, _OrderedDict):
            return start + self._lines(list(value.items()), inner, after + 1) + ")"
        if isinstance(value, _defaultdict):
            entries = self._dict(self._entries(value), inner, after + 1)
            return f"{start}{value.default_factory!r},\n{' ' * inner}{entries})"
        _unsupported(f"pprint of a long {type(value).__name__}")

    def _dict(self, entries, column, after):
        entries = [(self._line(key) + ": ", item) for key, item in entries]
        return self._items("{", entries, "}", column, after)

    def _items(self, start, entries, end, column, after):
        start += " " * (self._indent - 1)
        return start + self._joined(entries, column + len(start), after + len(end)) + end

    def _joined(self, entries, column, after):
        return (",\n" + " " * column).join(
            label + self._lines(item, column + len(label), 1 if left else after)
            for left, (label, item) in zip(reversed(range(len(entries))), entries)
        )

    def _fields(self, value, line, column, after):
        names = _attributes(value)
        if _is_dataclass(value):
            names = [field.name for field in _fields(value) if field.repr]
        start = line.partition("(")[0] + "("
        entries = [(name + "=", getattr(value, name)) for name in names]
        # A class with its own `__repr__` stays on one line.
        if line != start + ", ".join(label + repr(item) for label, item in entries) + ")":
            return line
        return start + self._joined(entries, column + len(start), after) + ")"

    def _string(self, text, column, after):
        is_top = column == 0
        column, after, chunks = column + is_top, after + is_top, []
        lines = _split_after(text, "\n")
        if len(lines) != len(text.splitlines()):
            _unsupported("pprint of a long string with other line ends")
        for number, line in enumerate(lines, 1):
            words, current = _words(line), ""
            for index, word in enumerate(words, 1):
                room = self._width - column - after * (number == len(lines) and index == len(words))
                if current and len(repr(current + word)) > room:
                    chunks, current = [*chunks, current], ""
                current += word
            chunks.append(current)
        result = ("\n" + " " * column).join(map(repr, chunks or [text]))
        return f"({result})" if is_top and len(chunks) > 1 else result


def pformat(object, *args, **options):
    return PrettyPrinter(*args, **options).pformat(object)


def pprint(object, stream=None, *args, **options):
    print(pformat(object, *args, **options), file=stream)


def pp(object, *args, sort_dicts=False, **options):
    pprint(object, *args, sort_dicts=sort_dicts, **options)
