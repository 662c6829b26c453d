# Durations. A simulation has no date.

_SECOND = 1_000_000
_DAY = 86_400 * _SECOND


# The quotient of an integer and a number, rounded half to even.
def _divide(dividend, divisor):
    from fractions import Fraction

    exact = Fraction(dividend) / Fraction(divisor)
    quotient, rest = divmod(2 * exact.numerator + exact.denominator, 2 * exact.denominator)
    return quotient - (rest == 0 and quotient % 2)


def _of(microseconds):
    return timedelta(0, 0, microseconds)


def _operator(function):
    return lambda a, b: function(a._total, b._total) if isinstance(b, timedelta) else NotImplemented


class timedelta:
    def __init__(
        self, days=0, seconds=0, microseconds=0, milliseconds=0, minutes=0, hours=0, weeks=0
    ):
        amounts = microseconds, milliseconds, seconds, minutes, hours, days, weeks
        units = 1, 1000, _SECOND, 60 * _SECOND, 3600 * _SECOND, _DAY, 7 * _DAY
        total = rest = 0
        for amount, unit in zip(amounts, units):
            if amount != 0:
                part = (amount - int(amount)) * unit
                total, rest = total + int(amount) * unit + int(part), rest + (part - int(part))
        self._total = total + round(rest + total % 2) - total % 2

    days = property(lambda self: self._total // _DAY)
    seconds = property(lambda self: self._total % _DAY // _SECOND)
    microseconds = property(lambda self: self._total % _SECOND)

    __eq__, __lt__ = _operator(lambda a, b: a == b), _operator(lambda a, b: a < b)
    __le__, __mod__ = _operator(lambda a, b: a <= b), _operator(lambda a, b: _of(a % b))
    __add__, __sub__ = _operator(lambda a, b: _of(a + b)), _operator(lambda a, b: _of(a - b))

    def total_seconds(self):
        return self._total / _SECOND

    def __mul__(self, factor):
        from fractions import Fraction

        if not isinstance(factor, (int, float)):
            return NotImplemented
        return _of(_divide(self._total * Fraction(factor), 1))

    __rmul__ = __mul__

    def __truediv__(self, other):
        if isinstance(other, timedelta):
            return self._total / other._total
        return _of(_divide(self._total, other))

    def __floordiv__(self, other):
        if isinstance(other, timedelta):
            return self._total // other._total
        return _of(self._total // other) if isinstance(other, int) else NotImplemented

    def __neg__(self):
        return _of(-self._total)

    def __abs__(self):
        return _of(abs(self._total))

    def __bool__(self):
        return self._total != 0

    def __hash__(self):
        return hash((self.days, self.seconds, self.microseconds))

    def __repr__(self):
        names = [name for name in ("days", "seconds", "microseconds") if getattr(self, name)]
        return f"datetime.timedelta({', '.join(f'{n}={getattr(self, n)}' for n in names) or 0})"

    def __str__(self):
        days = f"{self.days} day{'s' * (abs(self.days) != 1)}, " if self.days else ""
        time = f"{self.seconds // 3600}:{self.seconds // 60 % 60:02}:{self.seconds % 60:02}"
        return days + time + (f".{self.microseconds:06}" if self.microseconds else "")
