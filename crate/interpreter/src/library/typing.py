"""Names for imports, aliases and base classes. Annotations are never evaluated.

It lacks what inspects types, such as `get_type_hints` and `runtime_checkable`, the asynchronous
types, and rare ones such as `Unpack` and `SupportsInt`.
"""

from collections import Counter, OrderedDict, _name_items, _NamedTuple
from collections import defaultdict as DefaultDict
from collections import deque as Deque
from collections import namedtuple as _namedtuple
from collections.abc import (
    Callable,
    Collection,
    Container,
    Generator,
    Hashable,
    Iterable,
    Iterator,
    Mapping,
    MutableMapping,
    MutableSequence,
    MutableSet,
    Sequence,
    Sized,
)
from collections.abc import Set as AbstractSet

TYPE_CHECKING = False
Dict, FrozenSet, List, Set, Tuple, Type = dict, frozenset, list, set, tuple, type
Text = str


class _Hint:
    def __getitem__(self, parameters):
        return self

    __or__ = __ror__ = __getitem__


Annotated = Any = ClassVar = Final = Literal = NoReturn = Optional = Self = _Hint()
TypeAlias = Union = Never = NotRequired = Required = TypeGuard = Any


def assert_never(value):
    raise AssertionError(f"Expected code to be unreachable, but got: {value!r}")


def TypeVar(name, *constraints, **options):
    return Any


ParamSpec = TypeVar


def NewType(name, base):
    return lambda value: value


def cast(hint, value):
    return value


def final(definition):
    return definition


overload = final


class Generic:
    def __class_getitem__(cls, parameters):
        return cls


class Protocol(Generic):
    pass


class TypedDict:
    def __init_subclass__(cls, total=True):
        pass

    def __new__(cls, /, *args, **keywords):
        return dict(*args, **keywords)


class NamedTuple(_NamedTuple):
    def __init_subclass__(cls):
        if not hasattr(cls, "_fields"):
            own = _attributes(cls)
            names = list(own.get("_annotations_", ()))
            _name_items(cls, names, {name: own[name] for name in names if name in own})

    def __new__(cls, /, *args, **keywords):
        if cls is NamedTuple:
            return _namedtuple(args[0], dict(args[1]))
        return super().__new__(cls, *args, **keywords)
