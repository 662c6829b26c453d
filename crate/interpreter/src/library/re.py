# Regular expressions over strings, by backtracking.
#
# A pattern becomes a list of instructions `(operation, a, b)` with relative jumps. A set of
# characters is `(characters, ranges beyond ASCII, negated)`.

_A, _I, _U, _M, _S, _X = 256, 2, 32, 8, 16, 64


class _Flag(int):
    @property
    def value(self):
        return int(self)

    @property
    def name(self):
        parts = [(name, flag.value) for name, flag in _FLAGS if self.value & flag.value]
        if sum(value for _, value in parts) != self.value:
            _unsupported(f"re: the flag {self.value}")
        return "|".join(name for name, _ in parts) or "NOFLAG"

    def __repr__(self):
        return "re." + self.name.replace("|", "|re.")

    def __contains__(self, other):
        return self & other == other

    def __invert__(self):
        _unsupported("re: ~ before a flag")

    def __or__(self, other):
        return _flag(self.value | _plain(other))

    def __and__(self, other):
        return _flag(self.value & _plain(other))

    def __xor__(self, other):
        return _flag(self.value ^ _plain(other))

    __str__, __ror__, __rand__, __rxor__ = __repr__, __or__, __and__, __xor__


NOFLAG = _Flag(0)
A = ASCII = _Flag(_A)
I = IGNORECASE = _Flag(_I)  # noqa: E741
U = UNICODE = _Flag(_U)
M = MULTILINE = _Flag(_M)
S = DOTALL = _Flag(_S)
X = VERBOSE = _Flag(_X)
_NAMES = "NOFLAG ASCII IGNORECASE UNICODE MULTILINE DOTALL VERBOSE"
_FLAGS = tuple(zip(_NAMES.split(), (NOFLAG, A, I, U, M, S, X)))


# There is one flag for each value, as in an enumeration.
def _flag(value):
    known = _storage().setdefault("flags", {flag.value: flag for _, flag in _FLAGS})
    return known.setdefault(value, _Flag(value))


_ALL = "".join(map(chr, range(128)))
_DIGITS, _SPACE = _ALL[48:58], " \t\n\r\f\v"
_WORD = _DIGITS + _ALL[65:91] + "_" + _ALL[97:123]
_CONTROLS = "afnrtv\\", "\a\f\n\r\t\v\\"


class error(Exception):
    pass


class _Parser:
    def __init__(self, text, flags):
        self.text, self.at, self.flags = text, 0, flags
        self.groups, self.names, self.loops, self.needs_ascii = 0, {}, 0, False
        letters = text[2:].partition(")")[0]
        if text.startswith("(?") and letters and not letters.strip("imsuxa"):
            self.at = len(letters) + 3
            for letter in letters:
                self.flags |= (_I, _M, _S, _U, _X, _A)["imsuxa".index(letter)]
        if self.flags & _I and max(text, default="") > "\x7f":
            _unsupported("re.IGNORECASE beyond ASCII")

    def eat(self, wanted):
        found = self.text[self.at : self.at + len(wanted)] == wanted
        self.at += found * len(wanted)
        return found

    def take(self, count=1):
        self.at += count
        if self.at > len(self.text):
            raise error("unexpected end of pattern")
        return self.text[self.at - count : self.at]

    def until(self, end):
        text = self.text[self.at :].partition(end)[0]
        return self.take(len(text) + 1)[:-1]

    def peek(self):
        while self.flags & _X and (c := self.text[self.at : self.at + 1]) and c in _SPACE + "#":
            self.at += len(self.text[self.at :].partition("\n")[0]) if c == "#" else 1
        return self.text[self.at : self.at + 1]

    def alternatives(self):
        options = [[]]
        while self.peek() not in ")":
            if self.eat("|"):
                options.append([])
            else:
                is_group, atom = self.peek() == "(", self.atom()
                options[-1] += atom if not is_group and atom[0][0] == "at" else self.repeated(atom)
        code = options.pop()
        for one in reversed(options):
            code = [("split", 1, len(one) + 2), *one, ("jump", len(code) + 1, 0), *code]
        return code

    # The least and the most repetitions, if a quantifier comes next.
    def bounds(self):
        c = self.peek()
        if c and c in "*+?":
            return int(self.take() == "+"), 1 if c == "?" else None
        if c == "{":
            inside, closed, _ = self.text[self.at + 1 :].partition("}")
            low, comma, high = inside.partition(",")
            if closed and inside and not (low + high).strip(_DIGITS):
                self.take(len(inside) + 2)
                return int(low or 0), int(high) if high else None if comma else int(low)

    def repeated(self, code):
        if not (bounds := self.bounds()):
            return code
        (low, high), lazy = bounds, self.eat("?")
        if high is not None and high < low:
            raise error("min repeat greater than max repeat")
        if not lazy and self.eat("+"):
            _unsupported("re: a possessive quantifier")
        if len(code) == 1 and code[0][0] == "chars" and code[0][2] == (1, 1, False):
            return [("chars", code[0][1], (low, high, lazy))]
        # An optional repetition that matches nothing is the last one.
        self.loops -= 1
        size = len(code) + 3
        ends = [size + 1] if high is None else range(size * (high - low), 0, -size)
        result = code * low
        for end in ends:
            split = ("split", end, 1) if lazy else ("split", 1, end)
            result += [split, ("mark", self.loops, 0), *code, ("moved", self.loops, end - size + 1)]
        return result + [("jump", -size, 0)] * (high is None)

    def one_of(self, chars, ranges=(), negated=False):
        if self.flags & _I:
            chars, self.needs_ascii = chars.lower() + chars.upper(), True
        return [("chars", (chars, ranges, negated), (1, 1, False))]

    def atom(self):
        if self.bounds():
            raise error("nothing to repeat")
        c = self.take()
        if c == "(":
            return self.group()
        if c == "[":
            return self.char_class()
        if c == ".":
            return self.one_of("" if self.flags & _S else "\n", (), True)
        if c in "^$":
            return [("at", c, self.flags & _M)]
        if c != "\\":
            return self.one_of(c)
        c = self.take()
        if c in "AZbB":
            self.needs_ascii |= c in "bB"
            return [("at", c, 0)]
        if c in _DIGITS[1:] and not self.text[self.at : self.at + 1].isdigit():
            return self.reference(int(c))
        return self.one_of(*self.escape(c))

    def reference(self, number):
        if not 0 < number <= self.groups:
            raise error("invalid group reference")
        if self.flags & _I:
            _unsupported("re: a backreference with IGNORECASE")
        return [("again", number, 0)]

    # The characters and ranges of `\c`.
    def escape(self, c):
        if c in "dswDSW":
            self.needs_ascii = True
            spaces = _SPACE if self.flags & _A else _SPACE + "\x1c\x1d\x1e\x1f"
            chars = (_DIGITS, spaces, _WORD)["dsw".index(c.lower())]
            if c in "dsw":
                return chars, ()
            return "".join(one for one in _ALL if one not in chars), (("\x80", chr(0x10FFFF)),)
        if c in "xu":
            return chr(int(self.take(2 if c == "x" else 4), 16)), ()
        if c in _DIGITS + "NUb":
            _unsupported(f"re: \\{c} here")
        return _escaped(c) or c, ()

    def member(self):
        return self.escape(self.take()) if self.eat("\\") else (self.take(), ())

    def char_class(self):
        negated, chars, ranges = self.eat("^"), "", ()
        while not (chars or ranges) or not self.eat("]"):
            first, more = self.member()
            if self.text[self.at : self.at + 2] != "-]" and self.eat("-"):
                last = self.member()[0]
                if len(first + last) != 2 or last < first:
                    raise error("bad character range")
                more = ((first, last),) if last > "\x7f" else ()
                first = _ALL[ord(first) : ord(last) + 1]
            chars, ranges = chars + first, ranges + more
        return self.one_of(chars, ranges, negated)

    def rest_of_group(self):
        code = self.alternatives()
        if not self.eat(")"):
            raise error("missing ), unterminated subpattern")
        return code

    def group(self):
        if self.eat("?P<"):
            if (name := self.until(">")) in self.names:
                raise error(f"redefinition of group name {name!r}")
            self.names[name] = self.groups + 1
        elif self.eat("?P="):
            return self.reference(self.names.get(self.until(")"), 0))
        elif self.eat("?:"):
            return self.rest_of_group()
        elif self.eat("?"):
            behind, sign = self.eat("<"), self.take()
            if sign not in "=!":
                _unsupported(f"re: (?{'<' * behind}{sign}")
            code = self.rest_of_group()
            if behind and any(kind != "chars" or b[0] != b[1] for kind, _, b in code):
                _unsupported("re: a lookbehind with more than characters")
            width = sum(b[0] for _, _, b in code) if behind else 0
            return [("look", code, (width, sign == "="))]
        self.groups = number = self.groups + 1
        return [("mark", 2 * number, 0), *self.rest_of_group(), ("close", number, 0)]


def _escaped(c):
    if c in _CONTROLS[0]:
        return _CONTROLS[1][_CONTROLS[0].index(c)]
    if c in _WORD and c != "_":
        raise error(f"bad escape \\{c}")


def _is_at(kind, lines, text, at):
    before, after = text[at - 1] if at else "", text[at : at + 1]
    if kind in "^A":
        return not before or lines and before == "\n"
    if kind in "$Z":
        return not after or kind == "$" and after == "\n" and (lines or at + 1 == len(text))
    return text and ((before or " ") in _WORD) ^ ((after or " ") in _WORD) == (kind == "b")


# The first way in which the code matches and ends at `least` or later: its end, and its marks.
# They have the span of group i at 2i + 1, the group that ended last at 0, and the starts of loops.
def _run(code, text, at, marks, least=0):
    ways = [(0, at, marks)]
    while ways:
        index, at, marks = ways.pop()
        while index < len(code):
            operation, a, b = code[index]
            if operation == "chars":
                (chars, ranges, negated), (low, high, lazy), end = a, b, at
                stop = len(text) if high is None else min(len(text), at + high)
                while end < stop:
                    c = text[end]
                    if (
                        bool(c in chars or ranges and any(x <= c <= y for x, y in ranges))
                        == negated
                    ):
                        break
                    end += 1
                if end != at + low or low != high:
                    ends = range(end, at + low - 1, -1) if lazy else range(at + low, end + 1)
                    ways += [(index + 1, one, marks) for one in ends]
                    break
                at = end
            elif operation == "split":
                ways.append((index + b, at, marks))
                index += a - 1
            elif operation == "jump":
                index += a - 1
            elif operation == "mark":
                marks = {**marks, a: at}
            elif operation == "close":
                marks = {**marks, 0: a, 2 * a + 1: (marks[2 * a], at)}
            elif operation == "moved":
                index += b - 1 if marks[a] == at else 0
            elif operation == "again":
                span = marks.get(2 * a + 1)
                if not span or not text.startswith(text[span[0] : span[1]], at):
                    break
                at += span[1] - span[0]
            elif operation == "look":
                found = at >= b[0] and _run(a, text, at - b[0], marks)
                if bool(found) != b[1]:
                    break
                marks = found[1] if found else marks
            elif not _is_at(a, b, text, at):
                break
            index += 1
        else:
            if at >= least:
                return at, marks


class Match:
    def __init__(self, pattern, string, start, end, marks):
        self.re, self.string, self._marks = pattern, string, {**marks, 1: (start, end)}
        self.lastindex = marks.get(0)
        self.lastgroup = {i: name for name, i in pattern.groupindex.items()}.get(self.lastindex)

    def __class_getitem__(cls, parameters):
        return cls

    def span(self, group=0):
        number = self.re.groupindex.get(group, group)
        if not isinstance(number, int) or not 0 <= number <= self.re.groups:
            raise IndexError("no such group")
        return self._marks.get(2 * number + 1, (-1, -1))

    def start(self, group=0):
        return self.span(group)[0]

    def end(self, group=0):
        return self.span(group)[1]

    def __getitem__(self, group, default=None):
        start, end = self.span(group)
        return default if start < 0 else self.string[start:end]

    def group(self, first=0, *others):
        return tuple(self[one] for one in (first, *others)) if others else self[first]

    def groups(self, default=None):
        return tuple(self.__getitem__(i + 1, default) for i in range(self.re.groups))

    def groupdict(self, default=None):
        return {name: self.__getitem__(name, default) for name in self.re.groupindex}

    def expand(self, template):
        result = ""
        while "\\" in template:
            literal, _, template = template.partition("\\")
            if template.startswith("g<"):
                name, _, template = template[2:].partition(">")
                result += literal + (self[int(name) if name.isdigit() else name] or "")
                continue
            c, template = template[:1], template[1:]
            if c in ("", "0", "b") or c in _DIGITS and template[:1].isdigit():
                _unsupported(f"re: \\{c}{template[:1]} in a replacement")
            part = self[int(c)] or "" if c in _DIGITS else _escaped(c) or "\\" + c
            result += literal + part
        return result + template

    def __repr__(self):
        return f"<re.Match object; span={self.span()}, match={repr(self[0])[:50]}>"


class Pattern:
    def __init__(self, pattern, flags):
        if not isinstance(pattern, str):
            _unsupported("re: a pattern that is no string")
        parser = _Parser(pattern, _plain(flags))
        self._code = parser.alternatives()
        if parser.peek():
            raise error("unbalanced parenthesis")
        self.pattern, self.groups, self.groupindex = pattern, parser.groups, parser.names
        self.flags = parser.flags if parser.flags & _A else parser.flags | _U
        self._needs_ascii = parser.needs_ascii and not parser.flags & _A

    def __class_getitem__(cls, parameters):
        return cls

    def __repr__(self):
        if self.flags != _U:
            _unsupported("re: repr of a pattern with flags")
        return f"re.compile({self.pattern!r})"

    def _check(self, string):
        if not isinstance(string, str):
            raise TypeError("expected string or bytes-like object")
        if self._needs_ascii and _utf8(_plain(string)) != string:
            _unsupported("re: \\w, \\d, \\s, \\b or IGNORECASE beyond ASCII, without re.ASCII")

    def _first(self, string, starts, least=0):
        for start in starts:
            if found := _run(self._code, string, start, {}, least):
                return Match(self, string, start, *found)

    def match(self, string, pos=0):
        self._check(string)
        return self._first(string, [min(max(pos, 0), len(string))])

    def fullmatch(self, string):
        self._check(string)
        return self._first(string, [0], len(string))

    def search(self, string, pos=0):
        return next(self.finditer(string, pos), None)

    def finditer(self, string, pos=0):
        self._check(string)
        pos, least = min(max(pos, 0), len(string)), 0
        while found := self._first(string, range(pos, len(string) + 1), least):
            yield found
            pos = found.end()
            least = pos + (pos == found.start())

    def findall(self, string):
        matches = self.finditer(string)
        return [one.groups("") if self.groups > 1 else one[self.groups] or "" for one in matches]

    # The texts between at most `count` matches, with what `insert` gives for each match.
    def _pieces(self, string, count, insert):
        pieces, at = [], 0
        for _, found in zip(range(count or 2 * len(string) + 1), self.finditer(string)):
            pieces += [string[at : found.start()], *insert(found)]
            at = found.end()
        return [*pieces, string[at:]]

    def split(self, string, maxsplit=0):
        return self._pieces(string, maxsplit, Match.groups)

    def subn(self, repl, string, count=0):
        replace = repl if callable(repl) else lambda found: found.expand(repl)
        pieces = self._pieces(string, count, lambda found: [replace(found)])
        return "".join(one for one in pieces if one is not None), len(pieces) // 2

    def sub(self, repl, string, count=0):
        return self.subn(repl, string, count)[0]


def compile(pattern, flags=0):
    if isinstance(pattern, Pattern):
        if flags:
            raise ValueError("cannot process flags argument with a compiled pattern")
        return pattern
    cache = _storage().setdefault("re", {})
    if (pattern, flags) not in cache:
        if len(cache) == 32:
            cache.clear()
        cache[pattern, flags] = Pattern(pattern, flags)
    return cache[pattern, flags]


def _function(method):
    return lambda pattern, string, flags=0: method(compile(pattern, flags), string)


match, fullmatch = _function(Pattern.match), _function(Pattern.fullmatch)
search, findall = _function(Pattern.search), _function(Pattern.findall)
finditer = _function(Pattern.finditer)


def split(pattern, string, maxsplit=0, flags=0):
    return compile(pattern, flags).split(string, maxsplit)


def subn(pattern, repl, string, count=0, flags=0):
    return compile(pattern, flags).subn(repl, string, count)


def sub(pattern, repl, string, count=0, flags=0):
    return subn(pattern, repl, string, count, flags)[0]


def escape(pattern):
    return "".join("\\" + c if c in "()[]{}?*+-|^$\\.&~#" + _SPACE else c for c in pattern)
