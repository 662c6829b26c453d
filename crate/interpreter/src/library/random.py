"""Random numbers.

It lacks `getstate`, `setstate`, `randbytes`, and the triangular, beta, gamma, log-normal, Pareto,
von Mises and Weibull distributions.

`_random()` is 53 bits from the host, or from the state that `_seed` has set. `_random(state)` is 53
bits that depend only on the state. `_random(None)` always asks the host.
"""

import math as _math


def _state(seed):
    return None if seed is None else _random(hash(seed))


class Random:
    def __init__(self, x=None):
        self.seed(x)

    def seed(self, a=None):
        self._state = _state(a)

    def random(self):
        return self._bits() / 9007199254740992

    def uniform(self, a, b):
        return a + (b - a) * self.random()

    def randint(self, a, b):
        return self.randrange(a, b + 1)

    def expovariate(self, lambd=1.0):
        return -_math.log(1 - self.random()) / lambd

    def _bits(self):
        if self._state is None:
            return _random()
        self._state += 1
        return _random(self._state)

    def _below(self, n):
        length = (n - 1).bit_length()
        while (result := self.getrandbits(length)) >= n:
            pass
        return result

    def getrandbits(self, k):
        if k < 0:
            raise ValueError("number of bits must be non-negative")
        result = self._bits() >> 53 - k % 53
        for _ in range(k // 53):
            result = result << 53 | self._bits()
        return result

    def randrange(self, start, stop=None, step=1):
        if stop is None:
            start, stop = 0, start
        count = -((start - stop) // step)
        if not isinstance(count, int):
            raise TypeError("randrange() needs integers")
        if count <= 0:
            raise ValueError("empty range for randrange()")
        return start + step * self._below(count)

    def choice(self, seq):
        if not len(seq):
            raise IndexError("Cannot choose from an empty sequence")
        return seq[self._below(len(seq))]

    def choices(self, population, weights=None, *, k=1):
        from itertools import accumulate

        if weights is None:
            return [self.choice(population) for _ in range(k)]
        sums = list(accumulate(weights))
        if len(sums) != len(population) or sums[-1] <= 0:
            raise ValueError("each item needs a weight, and their total must be positive")
        points = [self.random() * sums[-1] for _ in range(k)]
        return [population[sum(end <= point for end in sums[:-1])] for point in points]

    # A Fisher-Yates shuffle that stops after k items, and stores only the indices that have moved.
    def sample(self, population, k):
        if isinstance(population, (set, frozenset, dict)):
            raise TypeError("Population must be a sequence. For dicts or sets, use sorted(d).")
        if not 0 <= k <= len(population):
            raise ValueError("Sample larger than population or is negative")
        moved, result = {}, []
        for i in range(k):
            j = i + self._below(len(population) - i)
            result.append(population[moved.get(j, j)])
            moved[j] = moved.get(i, i)
        return result

    def shuffle(self, x):
        for i, item in enumerate(self.sample(x, len(x))):
            x[i] = item

    def gauss(self, mu=0.0, sigma=1.0):
        radius = _math.sqrt(2 * self.expovariate())
        return mu + sigma * radius * _math.cos(_math.tau * self.random())

    normalvariate = gauss


class SystemRandom(Random):
    def _bits(self):
        return _random(None)


def seed(a=None):
    _seed(_state(a))


_shared = Random()
random, uniform, getrandbits = _shared.random, _shared.uniform, _shared.getrandbits
randint, randrange = _shared.randint, _shared.randrange
choice, choices, sample, shuffle = _shared.choice, _shared.choices, _shared.sample, _shared.shuffle
expovariate, gauss, normalvariate = _shared.expovariate, _shared.gauss, _shared.gauss
