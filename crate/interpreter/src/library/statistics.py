"""The common parts of statistics.

It lacks `NormalDist`, `quantiles`, `median_grouped`, the geometric and harmonic means, and the
functions of two samples.
"""

from collections import Counter as _Counter
from math import _exact
from math import fsum as _fsum
from math import isqrt as _isqrt


class StatisticsError(ValueError):
    pass


def _points(data, least=1):
    if len(data := list(data)) < least:
        raise StatisticsError(f"at least {least} data points are required")
    return data


# The result is an integer if it can be and all data are.
def _divide(a, b, data):
    return a // b if a % b == 0 and all(isinstance(x, int) for x in data) else a / b


# The variance as a numerator and a denominator.
def _spread(data, lost):
    integers, scale = _exact(data)
    n = len(data)
    return n * sum(x * x for x in integers) - sum(integers) ** 2, n * (n - lost) * scale * scale


def _variance(data, lost):
    return _divide(*_spread(data := _points(data, 1 + lost), lost), data)


# The square root of a / b. The last bit says whether it is inexact, so it is rounded only once.
def _root(a, b):
    shift = 64 + b.bit_length()
    root = _isqrt((a << 2 * shift) // b)
    return (root | (root * root * b != a << 2 * shift)) / (1 << shift)


def mean(data):
    integers, scale = _exact(data := _points(data))
    return _divide(sum(integers), scale * len(data), data)


def median(data):
    data = sorted(_points(data))
    middle = len(data) // 2
    return data[middle] if len(data) % 2 else (data[middle - 1] + data[middle]) / 2


def multimode(data):
    counts = _Counter(iter(data)).most_common()
    return [value for value, count in counts if count == counts[0][1]]


def fmean(data):
    return _fsum(data := _points(data)) / len(data)


def median_low(data):
    return sorted(data := _points(data))[(len(data) - 1) // 2]


def median_high(data):
    return sorted(data := _points(data))[len(data) // 2]


def mode(data):
    return multimode(_points(data))[0]


def variance(data):
    return _variance(data, 1)


def pvariance(data):
    return _variance(data, 0)


def stdev(data):
    return _root(*_spread(_points(data, 2), 1))


def pstdev(data):
    return _root(*_spread(_points(data), 0))
