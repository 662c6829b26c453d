"""Iterators. Like Python's, they compute an item only when it is asked for.

It lacks `tee`.
"""

_FOREVER = range(2**62)  # No run has as many steps.
_END = object()


def repeat(item, times=None):
    return (item for _ in (_FOREVER if times is None else range(times)))


def count(start=0, step=1):
    return accumulate(repeat(step), initial=start)


def starmap(function, items):
    return (function(*args) for args in items)


def compress(data, selectors):
    return (item for item, keep in zip(data, selectors) if keep)


def filterfalse(test, items):
    return (item for item in items if not (test or bool)(item))


class chain:
    def __new__(cls, *sources):
        return cls.from_iterable(sources)

    @staticmethod
    def from_iterable(sources):
        return (item for source in sources for item in source)


def cycle(items):
    seen = []
    first = (seen.append(item) or item for item in items)
    return chain(first, chain.from_iterable(takewhile(len, repeat(seen))))


def accumulate(iterable, func=None, *, initial=None):
    func, total = func or (lambda a, b: a + b), _END
    items = iterable if initial is None else chain([initial], iterable)
    return ((total := item if total is _END else func(total, item)) for item in items)


def islice(items, *ends):
    ends = slice(*ends)
    start, step = ends.start or 0, 1 if ends.step is None else ends.step
    if min(start, ends.stop or 0, step - 1) < 0:
        raise ValueError("indices for islice() must not be negative")
    indices = _FOREVER if ends.stop is None else range(max(start, ends.stop))
    return (item for i, item in zip(indices, items) if i >= start and (i - start) % step == 0)


def takewhile(test, items):
    items = iter(items)
    boxes = iter(lambda: [item] if test(item := next(items)) else None, None)
    return (box[0] for box in boxes)


def dropwhile(test, items):
    begun = False
    return (item for item in items if begun or (begun := not test(item)))


def pairwise(items):
    pair = _END, _END
    return (pair for item in items if (pair := (pair[1], item))[0] is not _END)


def zip_longest(*sources, fillvalue=None):
    rows = zip(*[chain(source, repeat(_END)) for source in sources])
    rows = takewhile(lambda row: any(item is not _END for item in row), rows)
    return (tuple(fillvalue if item is _END else item for item in row) for row in rows)


def product(*sources, repeat=1):
    def extend(rows, pool):
        return ((*row, item) for row in rows for item in pool)

    rows = iter([()])
    for pool in [tuple(source) for source in sources] * repeat:
        rows = extend(rows, pool)
    return rows


# Selections of r items. `choices` gives the indices that may follow those in a row.
def _selections(pool, r, choices):
    if r < 0:
        raise ValueError("r must be non-negative")
    rows = [()]
    for _ in range(r):
        rows = ((*row, i) for row in rows for i in choices(row, len(pool)))
    return (tuple([pool[i] for i in row]) for row in rows)


def combinations(iterable, r):
    def choices(row, n):
        return range(row[-1] + 1 if row else 0, n - r + len(row) + 1)

    return _selections(tuple(iterable), r, choices)


def combinations_with_replacement(iterable, r):
    return _selections(tuple(iterable), r, lambda row, n: range(row[-1] if row else 0, n))


def permutations(iterable, r=None):
    def choices(row, n):
        return [i for i in range(n) if i not in row]

    pool = tuple(iterable)
    return _selections(pool, len(pool) if r is None else r, choices)


class groupby:
    def __init__(self, iterable, key=None):
        self._pairs = ((key(item) if key else item, item) for item in iterable)
        self._ahead = self._group = None

    def _peek(self):
        self._ahead = self._ahead or next(self._pairs)
        return self._ahead[0]

    def _take(self, group):
        if group is self._group and self._peek() == group[0]:
            pair, self._ahead = self._ahead, None
            return pair

    def __iter__(self):
        return self

    def __next__(self):
        while self._group and self._take(self._group):
            pass
        self._group = group = [self._peek()]
        return group[0], (pair[1] for pair in iter(lambda: self._take(group), None))
