"""The common parts of operator.

It lacks the operators in place, those for items and identity, shifts, and `abs`, `invert`, `pos`,
`pow` and `truth`.
"""


def add(a, b):
    return a + b


def sub(a, b):
    return a - b


def mul(a, b):
    return a * b


def and_(a, b):
    return a & b


def or_(a, b):
    return a | b


def xor(a, b):
    return a ^ b


def floordiv(a, b):
    return a // b


def truediv(a, b):
    return a / b


def mod(a, b):
    return a % b


def eq(a, b):
    return a == b


def ne(a, b):
    return a != b


def lt(a, b):
    return a < b


def le(a, b):
    return a <= b


def gt(a, b):
    return a > b


def ge(a, b):
    return a >= b


def neg(a):
    return -a


def not_(a):
    return not a


def _getter(get, keys):
    return lambda x: get(x, keys[0]) if len(keys) == 1 else tuple(get(x, key) for key in keys)


def _follow(x, path):
    for name in path.split("."):
        x = getattr(x, name)
    return x


def itemgetter(*keys):
    return _getter(lambda x, key: x[key], keys)


def attrgetter(*paths):
    return _getter(_follow, paths)


def methodcaller(name, /, *args, **keywords):
    return lambda x: getattr(x, name)(*args, **keywords)
