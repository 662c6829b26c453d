"""Counter, defaultdict, OrderedDict, deque and namedtuple.

It lacks `ChainMap`, `UserDict`, `UserList` and `UserString`.
"""

import collections.abc as abc


class defaultdict(dict):
    def __init__(self, factory=None, /, *args, **keywords):
        if factory is not None and not callable(factory):
            raise TypeError("first argument must be callable or None")
        self.default_factory = factory
        super().__init__(*args, **keywords)

    def __missing__(self, key):
        if self.default_factory is None:
            raise KeyError(key)
        self[key] = value = self.default_factory()
        return value

    def copy(self):
        return _clone(self)

    def __or__(self, other):
        return type(self)(self.default_factory, _plain(self) | other)

    def __repr__(self):
        factory = self.default_factory
        if factory is not None and not isinstance(factory, type):
            factory = "<function>"
        return f"{type(self).__name__}({factory}, {_plain(self)})"


class OrderedDict(dict):
    def copy(self):
        return _clone(self)

    def __repr__(self):
        return f"{type(self).__name__}({list(self.items()) or ''})"

    def __eq__(self, other):
        in_order = not isinstance(other, OrderedDict) or list(self) == list(other)
        return in_order and _plain(self) == _plain(other)

    def popitem(self, last=True):
        if last or not self:
            return super().popitem()
        key = next(iter(self))
        return key, self.pop(key)

    def move_to_end(self, key, last=True):
        self[key] = self.pop(key)
        if not last:
            for other in list(self)[:-1]:
                self[other] = self.pop(other)


# An operator of counters, and its form that works in place.
def _counter_operators(combine):
    def operator(self, other):
        if not isinstance(other, Counter):
            return NotImplemented
        counts = ((key, combine(self[key], other[key])) for key in {**self, **other})
        return Counter({key: count for key, count in counts if count > 0})

    def in_place(self, other):
        result = operator(self, Counter(other))
        self.clear()
        self.update(result)
        return self

    return operator, in_place


class Counter(dict):
    def _add(self, source, sign):
        if isinstance(source, dict):
            for key, count in source.items():
                self[key] = self.get(key, 0) + sign * count
        elif source is not None:
            for key in source:
                self[key] = self.get(key, 0) + sign

    def update(self, source=None, /, **counts):
        self._add(source, 1)
        self._add(counts, 1)

    def subtract(self, source=None, /, **counts):
        self._add(source, -1)
        self._add(counts, -1)

    def most_common(self, n=None):
        return sorted(self.items(), key=lambda item: item[1], reverse=True)[: n and max(n, 0)]

    def elements(self):
        return (key for key, count in self.items() for _ in range(count))

    def total(self):
        return sum(self.values())

    def copy(self):
        return _clone(self)

    def __missing__(self, key):
        return 0

    def __delitem__(self, key):
        self.pop(key, None)

    def __repr__(self):
        return f"{type(self).__name__}({dict(self.most_common()) or ''})"

    def __pos__(self):
        return self + Counter()

    def __neg__(self):
        return Counter() - self

    def __le__(self, other):
        return not self - other

    def __lt__(self, other):
        return self <= other and self != other

    def __eq__(self, other):
        return self <= other <= self if isinstance(other, Counter) else NotImplemented

    __init__ = update
    __add__, __iadd__ = _counter_operators(lambda a, b: a + b)
    __sub__, __isub__ = _counter_operators(lambda a, b: a - b)
    __or__, __ior__ = _counter_operators(max)
    __and__, __iand__ = _counter_operators(min)


class deque:
    _is_sequence_ = True  # for `match`

    def __init__(self, iterable=(), maxlen=None):
        if maxlen is not None and maxlen < 0:
            raise ValueError("maxlen must be non-negative")
        self._items, self.maxlen = [], maxlen
        self.extend(iterable)

    def append(self, item):
        self._items.append(item)
        if len(self._items) - 1 == self.maxlen:
            del self._items[0]

    def appendleft(self, item):
        self._items.insert(0, item)
        if len(self._items) - 1 == self.maxlen:
            del self._items[-1]

    def extend(self, items):
        for item in list(items):
            self.append(item)

    def extendleft(self, items):
        for item in list(items):
            self.appendleft(item)

    def insert(self, index, item):
        if len(self) == self.maxlen:
            raise IndexError("deque already at its maximum size")
        self._items.insert(index, item)

    def rotate(self, n=1):
        cut = -n % (len(self) or 1)
        self._items[:] = self._items[cut:] + self._items[:cut]

    def _pop(self, index):
        if not self._items:
            raise IndexError("pop from an empty deque")
        return self._items.pop(index)

    def __iter__(self):
        def checked(index):
            if len(self._items) != length:
                raise RuntimeError("deque mutated during iteration")
            return self._items[index]

        length = len(self._items)
        return map(checked, range(length))

    def __iadd__(self, items):
        self.extend(items)
        return self

    def __repr__(self):
        limit = "" if self.maxlen is None else f", maxlen={self.maxlen}"
        return f"{type(self).__name__}({self._items}{limit})"

    def pop(self):
        return self._pop(-1)

    def popleft(self):
        return self._pop(0)

    def clear(self):
        self._items.clear()

    def copy(self):
        return type(self)(self._items, self.maxlen)

    def count(self, item):
        return self._items.count(item)

    def index(self, *args):
        return self._items.index(*args)

    def remove(self, item):
        self._items.remove(item)

    def reverse(self):
        self._items.reverse()

    def __len__(self):
        return len(self._items)

    def __contains__(self, item):
        return item in self._items

    def __getitem__(self, index):
        return self._items[+index]

    def __setitem__(self, index, item):
        self._items[+index] = item

    def __delitem__(self, index):
        del self._items[+index]

    def __add__(self, other):
        return deque(self._items + other._items, self.maxlen)

    def __eq__(self, other):
        return isinstance(other, deque) and self._items == other._items

    def __class_getitem__(cls, item):
        return cls

    __copy__ = copy


# The arguments of a generated constructor by name.
def _by_name(cls, positional, names, args, keywords):
    if len(args) > len(positional):
        raise TypeError(f"{cls.__name__}() takes at most {len(positional)} positional arguments")
    given = dict(zip(positional, args))
    for name in keywords:
        if name in given or name not in names:
            raise TypeError(f"{cls.__name__}() got an unexpected keyword argument {name!r}")
        given[name] = keywords[name]
    return given


def _missing(cls, name):
    raise TypeError(f"{cls.__name__}() missing required argument: {name!r}")


class _Item:
    def __init__(self, index):
        self.index = index

    def __get__(self, instance, owner):
        return self if instance is None else instance[self.index]

    def __set__(self, instance, value):
        raise AttributeError("can't set attribute")


class _NamedTuple(tuple):
    def __new__(cls, /, *args, **keywords):
        names = cls._fields
        if keywords or len(args) != len(names):
            given = cls._field_defaults | _by_name(cls, names, names, args, keywords)
            args = tuple(given[name] if name in given else _missing(cls, name) for name in names)
        return _new(cls, args)

    @classmethod
    def _make(cls, items):
        return cls(*items)

    def _asdict(self):
        return dict(zip(self._fields, self))

    def _replace(self, /, **changes):
        return type(self)(**self._asdict() | changes)

    def __repr__(self):
        items = ", ".join(f"{name}={item!r}" for name, item in zip(self._fields, self))
        return f"{type(self).__name__}({items})"


def _name_items(cls, names, defaults):
    cls._fields = cls.__match_args__ = tuple(names)
    cls._field_defaults = defaults
    for index, name in enumerate(names):
        setattr(cls, name, _Item(index))
    return cls


def namedtuple(typename, field_names, *, defaults=None):
    if isinstance(field_names, str):
        field_names = field_names.replace(",", " ").split()
    names, defaults = list(field_names), list(defaults or ())
    if len(set(names)) < len(names):
        raise ValueError("Encountered duplicate field name")
    defaults = dict(zip(names[-len(defaults) :], defaults))
    return _name_items(type(typename, (_NamedTuple,), {}), names, defaults)
