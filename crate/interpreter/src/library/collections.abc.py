# The abstract collections. `_accepts_` tells `isinstance` what else counts as an instance.


def _having(*names):
    def accepts(value):
        if isinstance(value, type):
            return all(hasattr(getattr(value, "_metaclass_", None), name) for name in names)
        return all(getattr(value, name, None) is not None for name in names)

    return accepts


def _refuse(value):
    _unsupported("isinstance with this abstract class")


def _abstract(self, *args):
    raise TypeError(f"{type(self).__name__} does not implement an abstract method")


class _Abstract:
    __slots__ = ()

    def __class_getitem__(cls, parameters):
        return cls


class Callable(_Abstract):
    _accepts_ = callable


class Hashable(_Abstract):
    def _accepts_(value):
        if isinstance(value, (dict, list, set)) and type(value) in (dict, list, set):
            return False
        if isinstance(value, (dict, list, set)):
            return any(_attributes(cls).get("__hash__") for cls in type(value).__mro__)
        return callable(value) or value.__hash__ is not None


class Awaitable(_Abstract):
    _accepts_ = _having("__await__")


class Coroutine(Awaitable):
    _accepts_ = _having("__await__", "send", "throw", "close")


class Container(_Abstract):
    _accepts_ = _having("__contains__")


class Sized(_Abstract):
    _accepts_ = _having("__len__")


class Iterable(_Abstract):
    _accepts_ = _having("__iter__")


class Iterator(Iterable):
    _accepts_ = _having("__iter__", "__next__")

    def __iter__(self):
        return self


class Generator(Iterator):
    _accepts_ = _refuse


class Collection(Sized, Iterable, Container):
    _accepts_ = _having("__len__", "__iter__", "__contains__")


class Sequence(Collection):
    _is_sequence_, __getitem__ = True, _abstract

    def _accepts_(value):
        builtin = isinstance(value, (list, tuple, str, range, bytes, bytearray))
        return builtin or not isinstance(value, type) and hasattr(value, "_is_sequence_")

    def __iter__(self):
        return (self[index] for index in range(len(self)))

    def __contains__(self, value):
        return value in list(self)

    def index(self, value):
        return list(self).index(value)

    def count(self, value):
        return list(self).count(value)


# These have no methods to inherit.
class _OnlyForIsinstance(_Abstract):
    def __new__(cls, /, *args, **keywords):
        _unsupported("a subclass of Set, MutableSet or MutableSequence")


class MutableSequence(_OnlyForIsinstance):
    def _accepts_(value):
        from collections import deque

        return isinstance(value, (list, bytearray, deque))


class Set(_OnlyForIsinstance):
    def _accepts_(value):
        if Collection._accepts_(value) and not isinstance(value, (Sequence, Mapping)):
            return isinstance(value, (set, frozenset)) or _refuse(value)
        return False


class MutableSet(_OnlyForIsinstance):
    def _accepts_(value):
        return isinstance(value, set)


class Mapping(Collection):
    __getitem__ = __iter__ = __len__ = _abstract

    def _accepts_(value):
        return isinstance(value, dict)

    # For `**`, `dict`, `update` and patterns.
    def _as_dict_(self):
        return {key: self[key] for key in self}

    def get(self, key, default=None):
        try:
            return self[key]
        except KeyError:
            return default

    def __contains__(self, key):
        return Mapping.get(self, key, _abstract) is not _abstract

    def keys(self):
        return self._as_dict_().keys()

    def values(self):
        return self._as_dict_().values()

    def items(self):
        return self._as_dict_().items()

    def __eq__(self, other):
        return dict(self) == dict(other) if isinstance(other, Mapping) else NotImplemented


class MutableMapping(Mapping):
    _accepts_, __setitem__, __delitem__ = Mapping._accepts_, _abstract, _abstract

    def pop(self, key, default=_abstract):
        if default is not _abstract and key not in self:
            return default
        value = self[key]
        del self[key]
        return value

    def popitem(self):
        for key in self:
            return key, self.pop(key)
        raise KeyError

    def clear(self):
        for key in list(self):
            del self[key]

    def update(self, other=(), /, **keywords):
        for key, value in [
            *(other.items() if hasattr(other, "keys") else other),
            *keywords.items(),
        ]:
            self[key] = value

    def setdefault(self, key, default=None):
        if key in self:
            return self[key]
        self[key] = default
        return default
