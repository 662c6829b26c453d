# Enumerations.


class auto:
    pass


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


def unique(cls):
    if len(cls) < len(_members(cls)):
        raise ValueError(f"duplicate values found in {cls!r}")
    return cls
