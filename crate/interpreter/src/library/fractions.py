# Rational numbers.

from math import _exact
from math import gcd as _gcd


def _ratio(x):
    if isinstance(x, Fraction):
        return x.numerator, x.denominator
    if isinstance(x, float):
        (numerator,), denominator = _exact([x])
        return numerator, denominator
    if not isinstance(x, int):
        raise TypeError("argument should be a string or a Rational instance")
    return int(x), 1


def _parse(text):
    if "e" in text.lower():
        _unsupported(f"Fraction({text!r})")
    if "/" in text:
        return map(int, text.split("/"))
    whole, _, decimals = text.strip().partition(".")
    return int(whole + decimals), 10 ** len(decimals)


# An operator and its reflected form. `exact` gets a / b and c / d.
def _operators(exact, inexact):
    def apply(x, y):
        if isinstance(x, float) or isinstance(y, float):
            return inexact(float(x), float(y))
        if isinstance(x, (int, Fraction)) and isinstance(y, (int, Fraction)):
            return exact(*_ratio(x), *_ratio(y))
        return NotImplemented

    return apply, lambda y, x: apply(x, y)


def _comparison(compare):
    def method(self, other):
        if not isinstance(other, (int, float, Fraction)):
            return NotImplemented
        if isinstance(other, float) and other - other != 0:
            return compare(0, other)
        numerator, denominator = _ratio(other)
        return compare(self.numerator * denominator, numerator * self.denominator)

    return method


class Fraction:
    def __init__(self, numerator=0, denominator=1):
        a, b = _parse(numerator) if isinstance(numerator, str) else _ratio(numerator)
        c, d = _ratio(denominator)
        a, b = a * d, b * c
        if b == 0:
            raise ZeroDivisionError(f"Fraction({a}, 0)")
        divisor = _gcd(a, b) if b > 0 else -_gcd(a, b)
        self.numerator, self.denominator = a // divisor, b // divisor

    __add__, __radd__ = _operators(
        lambda a, b, c, d: Fraction(a * d + c * b, b * d), lambda x, y: x + y
    )
    __sub__, __rsub__ = _operators(
        lambda a, b, c, d: Fraction(a * d - c * b, b * d), lambda x, y: x - y
    )
    __mul__, __rmul__ = _operators(lambda a, b, c, d: Fraction(a * c, b * d), lambda x, y: x * y)
    __truediv__, __rtruediv__ = _operators(
        lambda a, b, c, d: Fraction(a * d, b * c), lambda x, y: x / y
    )
    __floordiv__, __rfloordiv__ = _operators(
        lambda a, b, c, d: a * d // (b * c), lambda x, y: x // y
    )
    __mod__, __rmod__ = _operators(
        lambda a, b, c, d: Fraction(a * d % (b * c), b * d), lambda x, y: x % y
    )
    __eq__ = _comparison(lambda x, y: x == y)
    __lt__, __le__ = _comparison(lambda x, y: x < y), _comparison(lambda x, y: x <= y)
    __gt__, __ge__ = _comparison(lambda x, y: x > y), _comparison(lambda x, y: x >= y)

    def __pow__(self, exponent):
        if isinstance(exponent, float) or exponent % 1:
            return float(self) ** float(exponent)
        a, b = _ratio(self if exponent >= 0 else 1 / self)
        return Fraction(a ** abs(int(exponent)), b ** abs(int(exponent)))

    def __rpow__(self, base):
        return base ** (self.numerator if self.denominator == 1 else float(self))

    def __pos__(self):
        return self

    def __neg__(self):
        return Fraction(-self.numerator, self.denominator)

    def __abs__(self):
        return Fraction(abs(self.numerator), self.denominator)

    def __bool__(self):
        return self.numerator != 0

    def __int__(self):
        return self // 1 if self >= 0 else -(-self // 1)

    def __float__(self):
        return self.numerator / self.denominator

    # The number modulo a prime, as for all numbers.
    def __hash__(self):
        return hash(self.numerator * pow(self.denominator, -1, 2**61 - 1))

    def __repr__(self):
        return f"Fraction({self.numerator}, {self.denominator})"

    def __str__(self):
        return f"{self.numerator}/{self.denominator}".removesuffix("/1")

    def as_integer_ratio(self):
        return _ratio(self)

    def limit_denominator(self, max_denominator=1000000):
        _unsupported("Fraction.limit_denominator")

    def __round__(self, digits=None):
        if digits is not None:
            return round(self * Fraction(10) ** digits) / Fraction(10) ** digits
        whole = (2 * self + 1) // 2
        return whole - whole % 2 if self.denominator == 2 else whole
