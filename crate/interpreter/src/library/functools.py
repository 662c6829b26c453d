# The common parts of functools.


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
