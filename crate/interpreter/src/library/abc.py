"""Abstract base classes.

It lacks `abstractproperty`, `abstractclassmethod` and `abstractstaticmethod`, which Python has
deprecated, and `update_abstractmethods`. `ABCMeta` is only another name of `ABC`.
"""


class abstractmethod:
    def __init__(self, function):
        self.function = function

    def __call__(self, /, *args, **keywords):
        return self.function(*args, **keywords)

    def __get__(self, instance, owner):
        return self if instance is None else _bind(self, instance)


def _is_abstract(value):
    if isinstance(value, (property, staticmethod, classmethod)):
        value = value.fget if isinstance(value, property) else value.__func__
    return isinstance(value, abstractmethod)


class ABC:
    __abstractmethods__ = ()

    def __init_subclass__(cls, **keywords):
        super().__init_subclass__(**keywords)
        members = {}
        for base in reversed(cls.__mro__):
            members |= _attributes(base)
        cls.__abstractmethods__ = frozenset(name for name in members if _is_abstract(members[name]))

    def __new__(cls, /, *args, **keywords):
        if names := ", ".join(cls.__abstractmethods__):
            raise TypeError(f"Can't instantiate abstract class {cls.__name__} without {names}")
        instance = super().__new__(cls, *args, **keywords)
        if (args or keywords) and _plain(instance) is instance and cls.__new__ is ABC.__new__:
            if not any("__init__" in _attributes(base) for base in cls.__mro__):
                raise TypeError(f"{cls.__name__}() takes no arguments")
        return instance


ABCMeta = ABC
