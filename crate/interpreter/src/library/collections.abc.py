"""The abstract collections.

It lacks the asynchronous classes, the views, `Reversible` and `ByteString`. A program cannot
inherit from `Set`, `MutableSet` or `MutableSequence`.

`_accepts_` tells `isinstance` what else counts as an instance, and `_required_` names the abstract
methods.
"""

from abc import _is_abstract

_MISSING = object()


def _having(*names):
    def accepts(value):
        if isinstance(value, type):
            return all(hasattr(getattr(value, "_metaclass_", None), name) for name in names)
        return all(getattr(value, name, None) is not None for name in names)

    return accepts


def _refuse(value):
    _unsupported("isinstance with this abstract class")


class _Abstract:
    __slots__ = ()

    def __new__(cls, /, *args, **keywords):
        instance, members, required = super().__new__(cls, *args, **keywords), {}, []
        if _plain(instance) is not instance:
            return instance
        for base in reversed(cls.__mro__):
            members |= _attributes(base)
            required += _attributes(base).get("_required_", ())
        lacking = [name for name in required if name not in members]
        if names := ", ".join(lacking + [name for name in members if _is_abstract(members[name])]):
            raise TypeError(f"Can't instantiate abstract class {cls.__name__} without {names}")
        if (args or keywords) and "__init__" not in members and cls.__new__ is _Abstract.__new__:
            raise TypeError(f"{cls.__name__}() takes no arguments")
        return instance

    def __class_getitem__(cls, parameters):
        return cls


class Callable(_Abstract):
    _accepts_, _required_ = callable, ("__call__",)


class Hashable(_Abstract):
    _required_ = ("__hash__",)

    def _accepts_(value):
        if isinstance(value, (dict, list, set)) and type(value) in (dict, list, set):
            return False
        if isinstance(value, (dict, list, set)):
            return any(_attributes(cls).get("__hash__") for cls in type(value).__mro__)
        return callable(value) or value.__hash__ is not None


class Container(_Abstract):
    _accepts_, _required_ = _having("__contains__"), ("__contains__",)


class Sized(_Abstract):
    _accepts_, _required_ = _having("__len__"), ("__len__",)


class Iterable(_Abstract):
    _accepts_, _required_ = _having("__iter__"), ("__iter__",)


class Iterator(Iterable):
    _accepts_, _required_ = _having("__iter__", "__next__"), ("__next__",)

    def __iter__(self):
        return self


class Generator(Iterator):
    _accepts_, _required_ = _refuse, ("send", "throw")

    def __next__(self):
        return self.send(None)


class Collection(Sized, Iterable, Container):
    _accepts_ = _having("__len__", "__iter__", "__contains__")


class Sequence(Collection):
    _is_sequence_, _required_ = True, ("__getitem__",)

    def _accepts_(value):
        builtin = isinstance(value, (list, tuple, str, range, bytes, bytearray))
        return builtin or not isinstance(value, type) and hasattr(value, "_is_sequence_")

    def __iter__(self):
        index = 0
        while True:
            try:
                item = self[index]
            except IndexError:
                return
            yield item
            index += 1

    def __contains__(self, value):
        return any(value in [item] for item in self)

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
    _required_ = ("__getitem__",)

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
        return Mapping.get(self, key, _MISSING) is not _MISSING

    def keys(self):
        return _KeysView(self)

    def values(self):
        return _ValuesView(self)

    def items(self):
        return _ItemsView(self)

    def __eq__(self, other):
        return dict(self) == dict(other) if isinstance(other, Mapping) else NotImplemented


class MutableMapping(Mapping):
    _accepts_, _required_ = Mapping._accepts_, ("__setitem__", "__delitem__")

    def pop(self, key, default=_MISSING):
        if default is not _MISSING and key not in self:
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
