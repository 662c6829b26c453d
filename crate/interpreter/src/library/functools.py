"""The common parts of functools.

It lacks `update_wrapper` and `partialmethod`. `total_ordering` needs `__lt__`.
"""


def reduce(function, iterable, *initial):
    items = iter(iterable)
    if (result := initial[0] if initial else next(items, items)) is items:
        raise TypeError("reduce() of empty iterable with no initial value")
    for item in items:
        result = function(result, item)
    return result


class partial:
    def __init__(self, func, /, *args, **keywords):
        self.func, self.args, self.keywords = func, args, keywords

    def __call__(self, /, *args, **keywords):
        return self.func(*self.args, *args, **self.keywords | keywords)


def total_ordering(cls):
    if not hasattr(cls, "__lt__"):
        _unsupported("total_ordering without __lt__")
    cls.__le__ = getattr(cls, "__le__", lambda a, b: a < b or a == b)
    cls.__gt__ = getattr(cls, "__gt__", lambda a, b: not a < b and a != b)
    cls.__ge__ = getattr(cls, "__ge__", lambda a, b: not a < b)
    return cls


def wraps(wrapped):
    def decorate(wrapper):
        wrapper.__name__ = getattr(wrapped, "__name__", "")
        for name, value in _attributes(wrapped).items():
            setattr(wrapper, name, value)
        wrapper.__wrapped__ = wrapped
        return wrapper

    return decorate


def lru_cache(maxsize=128):
    if callable(maxsize):
        return lru_cache()(maxsize)

    def decorate(function):
        results = {}

        @wraps(function)
        def cached(*args, **keywords):
            key = args, tuple(keywords.items())
            results[key] = result = (
                results.pop(key) if key in results else function(*args, **keywords)
            )
            if maxsize is not None and len(results) > maxsize:
                del results[next(iter(results))]
            return result

        cached.cache_clear = results.clear
        return cached

    return decorate


def cache(function):
    return lru_cache(None)(function)


class cached_property:
    def __init__(self, func):
        self.func = func

    def __get__(self, instance, owner):
        if instance is None:
            return self
        _store(instance, self.func.__name__, value := self.func(instance))
        return value


class _Key:
    def __init__(self, compare, obj):
        self.compare, self.obj = compare, obj

    def __lt__(self, other):
        return self.compare(self.obj, other.obj) < 0

    def __gt__(self, other):
        return self.compare(self.obj, other.obj) > 0

    def __eq__(self, other):
        return self.compare(self.obj, other.obj) == 0


def cmp_to_key(compare):
    return partial(_Key, compare)


# A function that chooses an implementation by the class of the argument at an index.
def _dispatcher(default, index):
    registry = {}

    @wraps(default)
    def dispatch(*args, **keywords):
        best = object
        for cls in registry:
            if isinstance(args[index], cls) and _precedes(cls, best, type(args[index])):
                best = cls
        return registry.get(best, default)(*args, **keywords)

    def register(cls, function=None):
        if not isinstance(cls, type):
            return register(_annotated(cls), cls)
        if function is None:
            return partial(register, cls)
        registry[cls] = function
        return function

    dispatch.register = register
    return dispatch


def _precedes(one, other, subclass):
    if issubclass(one, other) or issubclass(other, one):
        return issubclass(one, other)
    return subclass.__mro__.index(one) < subclass.__mro__.index(other)


def singledispatch(function):
    return _dispatcher(function, 0)


def singledispatchmethod(method):
    return _dispatcher(method, 1)
