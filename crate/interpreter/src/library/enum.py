"""Enumerations.

It lacks `EnumType`, `ReprEnum`, `verify`, `member`, `nonmember`, the boundaries of flags, and a
`__new__` of the program.
"""


class auto:
    def __or__(self, other):
        _unsupported("auto() | …")

    __ror__ = __or__


# The special methods of the classes themselves.
class _EnumType:
    def __iter__(cls):
        return (one for name, one in _members(cls).items() if one.name == name)

    def __len__(cls):
        return len(list(cls))

    def __getitem__(cls, name):
        return _members(cls)[name]

    def __contains__(cls, x):
        return any(x is one or x == one.value for one in cls)

    def __repr__(cls):
        return f"<enum {cls.__name__!r}>"

    def __call__(cls, value, names=None):
        if isinstance(names, str):
            names = names.replace(",", " ").split()
        if names is not None:
            if not isinstance(names, dict):
                names = dict((one, auto()) if isinstance(one, str) else one for one in names)
            return type(value, (cls,), names)
        for member in cls:
            if member is value or member.value == value:
                return member
        if (member := cls._missing_(value)) is None:
            raise ValueError(f"{value!r} is not a valid {cls.__name__}")
        return member


def _members(cls):
    return getattr(cls, "__members__", {})


def _member(cls, name, value):
    for other in cls.__members__.values():
        if other.value == value:
            return other
    member = cls.__new__(cls, value)
    value = value if _plain(member) is member else _plain(member)
    _store(member, "_name_", name)
    _store(member, "_value_", value)
    member.__init__(*_as_tuple(value))
    return member


class Enum:
    _metaclass_ = _EnumType

    def __init_subclass__(cls):
        if hasattr(cls, "__members__"):
            raise TypeError("cannot extend an enumeration that has members")
        values, members = [], {}
        for name, value in _attributes(cls).items():
            if name == "__new__":
                _unsupported("Enum.__new__")
            is_method = callable(value) and not isinstance(value, type) or hasattr(value, "__get__")
            if is_method or name[0] == "_" == name[-1]:
                continue
            if isinstance(value, auto):
                value = cls._generate_next_value_(name, 1, len(values), values)
            cls.__members__ = members
            members[name] = _member(cls, name, value)
            values.append(value)
            setattr(cls, name, members[name])

    @property
    def name(self):
        return self._name_

    @property
    def value(self):
        return self._value_

    @classmethod
    def _missing_(cls, value):
        return None

    def _generate_next_value_(name, start, count, values):
        return max(map(int, values or [0])) + 1

    def __repr__(self):
        return f"<{type(self).__name__}.{self._name_}: {self._value_!r}>"

    def __str__(self):
        return f"{type(self).__name__}.{self._name_}"

    def __format__(self, spec):
        return format(str(self), spec)

    def __copy__(self):
        return self

    def __deepcopy__(self, memo):
        return self


class IntEnum(int, Enum):
    def __str__(self):
        return str(self._value_)

    def __format__(self, spec):
        return format(self._value_ if spec else str(self), spec)


class StrEnum(str, Enum):
    def _generate_next_value_(name, start, count, values):
        return name.lower()

    def __str__(self):
        return self._value_


class _FlagType(_EnumType):
    def __iter__(cls):
        return (one for one in _EnumType.__iter__(cls) if one.value.bit_count() == 1)

    # A message names a combination, which its receiver may not have made yet.
    def __getattr__(cls, name):
        if name != "0" and "|" not in name:
            raise AttributeError(name)
        return cls(sum(cls[part].value for part in name.split("|") if part != "0"))


def _flag_operator(combine):
    def method(self, other):
        if isinstance(other, type(self)):
            return type(self)(combine(self.value, other.value))
        if isinstance(self, int) and isinstance(other, int):
            return type(self)(combine(self.value, other))
        return NotImplemented

    return method


class Flag(Enum):
    _metaclass_ = _FlagType

    def _generate_next_value_(name, start, count, values):
        return 1 << max(values, default=0).bit_length()

    @classmethod
    def _missing_(cls, value):
        for member in _members(cls).values():
            if member.value == value:
                return member
        parts = [one for one in cls if isinstance(value, int) and one.value & value]
        if sum(one.value for one in parts) != value:
            if isinstance(value, int) and (value < 0 or issubclass(cls, int)):
                _unsupported(f"{cls.__name__}({value})")
            return None
        name = "|".join(one.name for one in parts) or "0"
        if name not in _attributes(cls):
            setattr(cls, name, _member(cls, name, value))
        return getattr(cls, name)

    @property
    def name(self):
        return None if self._name_ == "0" else self._name_

    def __iter__(self):
        return (one for one in type(self) if one.value & self.value)

    def __len__(self):
        return self.value.bit_count()

    def __contains__(self, other):
        return other & self is other

    def __invert__(self):
        return type(self)(sum(one.value for one in type(self)) & ~self.value)

    def __repr__(self):
        return super().__repr__() if self.name else f"<{type(self).__name__}: 0>"

    def __str__(self):
        return super().__str__() if self.name else f"{type(self).__name__}(0)"

    __or__ = __ror__ = _flag_operator(lambda a, b: a | b)
    __and__ = __rand__ = _flag_operator(lambda a, b: a & b)
    __xor__ = __rxor__ = _flag_operator(lambda a, b: a ^ b)


class IntFlag(IntEnum, Flag):
    pass


def unique(cls):
    if any(one.name != name for name, one in _members(cls).items()):
        raise ValueError(f"duplicate values found in {cls!r}")
    return cls
