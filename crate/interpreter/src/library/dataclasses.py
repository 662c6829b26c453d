"""Data classes.

It lacks `InitVar`, `KW_ONLY`, `make_dataclass`, and the `type` and `metadata` of a field.

`_select(x, names)` is the tuple of these attributes of x.
"""

from collections import _NamedTuple

MISSING = object()


class FrozenInstanceError(AttributeError):
    pass


class Field:
    default = default_factory = kw_only = MISSING
    init = repr = compare = True
    hash = None

    @property
    def type(self):
        _unsupported("Field.type")


def field(**options):
    result = Field()
    for name, value in options.items():
        if not hasattr(Field, name):
            _unsupported(f"field({name}=…)")
        setattr(result, name, value)
    return result


def _collect_fields(cls, kw_only):
    found = {}
    for base in reversed(cls.__mro__):
        found |= getattr(base, "__dataclass_fields__", {})
    for name, annotation in _attributes(cls).get("_annotations_", {}).items():
        if "ClassVar" in annotation:
            continue
        one = getattr(cls, name, MISSING)
        if not isinstance(one, Field):
            one = field(default=one)
        elif one.default is MISSING:
            delattr(cls, name)
        else:
            setattr(cls, name, one.default)
        if isinstance(one.default, (list, dict, set)) or one.default.__hash__ is None:
            raise ValueError(f"mutable default for field {name}: use default_factory")
        one.name = name
        one.kw_only = kw_only if one.kw_only is MISSING else one.kw_only
        found[name] = one
    return found


# The plan is described in evaluator/dataclasses.rs.
def _init(cls, own, frozen):
    positional = [one for one in own if one.init and not one.kw_only]
    optional = [not (one.default is MISSING is one.default_factory) for one in positional]
    if optional != sorted(optional):
        raise TypeError("non-default argument follows default argument")
    names = tuple(one.name for one in positional)
    cls.__match_args__ = _attributes(cls).get("__match_args__", names)
    plans = tuple(_field_plan(one, names) for one in own)
    return _initializer((cls, plans, len(names), bool(frozen), hasattr(cls, "__post_init__")))


def _field_plan(one, positional):
    position = positional.index(one.name) if one.name in positional else None
    is_factory = one.default is MISSING
    default = one.default_factory if is_factory else one.default
    plan = one.name, bool(one.init), position, is_factory
    return plan if default is MISSING else (*plan, default)


def _comparison(compare):
    def method(self, other):
        if not isinstance(other, type(self)) or type(other) is not type(self):
            return NotImplemented
        return compare(_select(self, self._compared_), _select(other, self._compared_))

    return method


_eq = _comparison(lambda a, b: a == b)
_lt, _le = _comparison(lambda a, b: a < b), _comparison(lambda a, b: a <= b)
_gt, _ge = _comparison(lambda a, b: a > b), _comparison(lambda a, b: a >= b)


def _hash(self):
    return hash(_select(self, self._hashed_))


def _refuse(self, name, value):
    raise FrozenInstanceError(f"cannot assign to field {name!r}")


def _repr(self):
    items = [f"{one.name}={getattr(self, one.name)!r}" for one in fields(self) if one.repr]
    return f"{type(self).__name__}({', '.join(items)})"


def dataclass(
    cls=None,
    /,
    *,
    init=True,
    repr=True,
    eq=True,
    order=False,
    unsafe_hash=False,
    frozen=False,
    kw_only=False,
    slots=False,
):
    def decorate(cls):
        cls.__dataclass_fields__ = _collect_fields(cls, kw_only)
        own, defined = fields(cls), _attributes(cls)
        if slots:
            cls.__slots__ = tuple(one.name for one in own)
        if eq or unsafe_hash:
            cls._compared_ = tuple(one.name for one in own if one.compare)
            cls._hashed_ = tuple(
                one.name for one in own if one.hash or one.hash is None and one.compare
            )
            if defined.get("__hash__") is None:
                cls.__hash__ = _hash if frozen or unsafe_hash else None
        for wanted, name, method in (
            (init, "__init__", _init(cls, own, frozen)),
            (frozen, "__setattr__", _refuse),
            (repr, "__repr__", _repr),
            (eq, "__eq__", _eq),
            (order, "__lt__", _lt),
            (order, "__le__", _le),
            (order, "__gt__", _gt),
            (order, "__ge__", _ge),
        ):
            if wanted and name not in defined:
                setattr(cls, name, method)
        return cls

    return decorate if cls is None else decorate(cls)


def is_dataclass(obj):
    return hasattr(obj, "__dataclass_fields__")


def fields(obj):
    if not is_dataclass(obj):
        raise TypeError("must be called with a dataclass type or instance")
    return tuple(obj.__dataclass_fields__.values())


def replace(obj, /, **changes):
    old = {one.name: getattr(obj, one.name) for one in fields(obj) if one.init}
    return type(obj)(**old | changes)


def _convert(x, convert):
    from copy import deepcopy

    if is_dataclass(x):
        return convert(x)
    if isinstance(x, (list, tuple, dict)):
        items = [_convert(item, convert) for item in (x.items() if isinstance(x, dict) else x)]
        return x._make(items) if isinstance(x, _NamedTuple) else type(x)(items)
    return deepcopy(x)


def asdict(obj):
    return {one.name: _convert(getattr(obj, one.name), asdict) for one in fields(obj)}


def astuple(obj):
    return tuple(_convert(getattr(obj, one.name), astuple) for one in fields(obj))
