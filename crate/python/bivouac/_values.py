"""Treats lists and numbers alike, whether they are built in or come from numpy or pandas."""

from collections.abc import Iterable, Mapping

import numpy


def is_list(value):
    return isinstance(value, Iterable) and not isinstance(value, str | Mapping)


def to_builtin(value):
    """Converts numpy values in `value` to built-in types, so that their reprs are literals."""
    if isinstance(value, numpy.generic | numpy.ndarray):
        return value.tolist()
    if isinstance(value, Mapping):
        return {to_builtin(key): to_builtin(item) for key, item in value.items()}
    if is_list(value):
        return (tuple if isinstance(value, tuple) else list)(map(to_builtin, value))
    return value
