"""The common parts of math.

Of trigonometry it has only `sin` and `cos`. It also lacks the hyperbolic and special functions,
`hypot`, `dist`, `cbrt`, `exp2`, `expm1`, `log1p`, and those for the parts of a float, such as
`frexp`, `fmod` and `copysign`.
"""

pi, e, tau = 3.141592653589793, 2.718281828459045, 6.283185307179586
inf, nan = float("inf"), float("nan")


def _apply(name, x):
    result = _libm(name, float(+x))
    if isfinite(x) and result == inf:
        raise OverflowError("math range error")
    if not isnan(x) and not result > -inf:
        raise ValueError("math domain error")
    return result


def _natural(n):
    if n | 0 < 0:
        raise ValueError("argument must be a non-negative integer")
    return n


def trunc(x):
    return int(+x)


def floor(x):
    return int(x) - (x < int(x))


def ceil(x):
    return int(x) + (x > int(x))


def fabs(x):
    return float(abs(x))


def isnan(x):
    return +x != x


def isinf(x):
    return abs(x) == inf


def isfinite(x):
    return abs(x) < inf


def pow(x, y):
    return float(+x) ** y


def sqrt(x):
    return _apply("sqrt", x)


def exp(x):
    return _apply("exp", x)


def sin(x):
    return _apply("sin", x)


def cos(x):
    return _apply("cos", x)


def log(x, base=None):
    return _apply("log", x) if base is None else log(x) / log(base)


def log2(x):
    return _apply("log2", x)


def log10(x):
    return _apply("log10", x)


def factorial(n):
    return perm(n)


def perm(n, k=None):
    return prod(range(_natural(n), n - _natural(n if k is None else k), -1))


def comb(n, k):
    return perm(n, k) // perm(k)


def isclose(a, b, *, rel_tol=1e-9, abs_tol=0.0):
    return a == b or inf > abs(a - b) <= max(rel_tol * max(abs(a), abs(b)), abs_tol)


def prod(items, *, start=1):
    for item in items:
        start = start * item
    return start


def gcd(*integers):
    a = 0
    for b in integers:
        while b | 0:
            a, b = b, a % b
    return abs(a)


def lcm(*integers):
    a = 1
    for b in integers:
        a = a and b and abs(a * b) // gcd(a, b)
    return a


def isqrt(n):
    root = 1 << (_natural(n).bit_length() + 1) // 2
    while root * root > n:
        root = (root + n // root) // 2
    return root


# The numbers as integers over a common denominator, for sums without rounding.
def _exact(numbers):
    numbers, scale = list(numbers), 1
    for x in numbers:
        if not isfinite(x) or not isinstance(x, (int, float)):
            _unsupported(f"fsum([{x}])")
        while x * scale % 1:
            scale <<= 16
    return [int(x * scale) for x in numbers], scale


def fsum(numbers):
    integers, scale = _exact(numbers)
    return sum(integers) / scale
