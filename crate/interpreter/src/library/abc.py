# Abstract base classes.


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
        return super().__new__(cls, *args, **keywords)


ABCMeta = ABC
