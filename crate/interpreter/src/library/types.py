# A plain object with attributes, and generators that can be awaited.


class SimpleNamespace:
    def __init__(self, /, **attributes):
        for name, value in attributes.items():
            setattr(self, name, value)

    def __eq__(self, other):
        return isinstance(other, SimpleNamespace) and _attributes(self) == _attributes(other)

    def __repr__(self):
        items = ", ".join(f"{name}={value!r}" for name, value in _attributes(self).items())
        return f"{'namespace' if type(self) is SimpleNamespace else type(self).__name__}({items})"


class _Awaitable(_Coroutine):
    def __iter__(self):
        return self._generator

    __await__ = __iter__

    def __next__(self):
        return self.send(None)


def coroutine(func):
    from functools import wraps

    @wraps(func)
    def call(*args, **keywords):
        result = func(*args, **keywords)
        return _Awaitable(result) if hasattr(result, "__next__") else result

    return call
