"""Shallow and deep copies.

It lacks `Error`, and the protocol of `pickle`, such as `__reduce__` and `__getstate__`.

`_identity` is None for a value that cannot change.
"""


def copy(x):
    return x.__copy__() if _identity(x) is not None and hasattr(x, "__copy__") else _clone(x)


def deepcopy(x, memo=None):
    memo, identity = {} if memo is None else memo, _identity(x)
    if identity is None:
        return tuple([deepcopy(item, memo) for item in x]) if isinstance(x, tuple) else x
    if identity in memo:
        return memo[identity]
    if hasattr(x, "__deepcopy__"):
        return memo.setdefault(identity, x.__deepcopy__(memo))
    if isinstance(x, frozenset):
        return frozenset([deepcopy(item, memo) for item in x])
    result = _new(type(x), deepcopy(_plain(x), memo)) if isinstance(x, tuple) else _clone(x)
    memo[identity], plain = result, _plain(result)
    if isinstance(x, list):
        plain[:] = [deepcopy(item, memo) for item in plain]
    elif isinstance(x, (dict, set)):
        items = [deepcopy(item, memo) for item in (plain if isinstance(x, set) else plain.items())]
        plain.clear()
        plain.update(items)
    for name, value in _attributes(x).items():
        _store(result, name, deepcopy(value, memo))
    return result
