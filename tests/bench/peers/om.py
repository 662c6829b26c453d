"""The same as om.js: python om.py N M RUNS."""

import sys

n, m, runs = map(int, sys.argv[1:])


def oral(relays, sender, value, others):
    """What each of the others takes for the sender's value."""
    heard = [value] * len(others) if sender < n - m else [1 - to % 2 for to in others]
    if relays == 0:
        return heard
    rows = []
    for place, relay in enumerate(others):
        told = oral(relays - 1, relay, heard[place], others[:place] + others[place + 1 :])
        told.insert(place, heard[place])
        rows.append(told)
    return [int(2 * sum(votes) > len(others)) for votes in zip(*rows, strict=True)]


results = [oral(m, 0, 1, list(range(1, n))) for _ in range(runs)]
print(*results[-1], sep="")
