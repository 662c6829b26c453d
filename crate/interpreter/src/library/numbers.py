# The abstract numbers, for `isinstance`.

from fractions import Fraction as _Fraction


class Number:
    def _accepts_(value):
        return isinstance(value, (int, float, _Fraction))


class Real(Number):
    _accepts_ = Number._accepts_


class Rational(Real):
    def _accepts_(value):
        return isinstance(value, (int, _Fraction))


class Integral(Rational):
    def _accepts_(value):
        return isinstance(value, int)
