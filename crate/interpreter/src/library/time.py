"""The clock of the simulation: `me.now`, in seconds.

It lacks calendars, time zones and processor time. `sleep` is refused.
"""


def time():
    return getattr(_node(), "now", 0) / 1000


def time_ns():
    return round(time() * 1e9)


monotonic = perf_counter = time
monotonic_ns = perf_counter_ns = time_ns


def sleep(seconds):
    _unsupported("sleep")
