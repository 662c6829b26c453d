"""Queues for one thread.

They lack waiting, because nothing else could fill or empty them.
"""

from heapq import heappop as _heappop
from heapq import heappush as _heappush


class Empty(Exception):
    pass


class Full(Exception):
    pass


class Queue:
    def __init__(self, maxsize=0):
        self.maxsize, self._items = maxsize, []

    def qsize(self):
        return len(self._items)

    def empty(self):
        return not self._items

    def full(self):
        return 0 < self.maxsize <= len(self._items)

    def put(self, item, block=True):
        if self.full():
            raise _unsupported("put into a full queue") if block else Full
        self._put(item)

    def get(self, block=True):
        if self.empty():
            raise _unsupported("get from an empty queue") if block else Empty
        return self._get()

    def put_nowait(self, item):
        self.put(item, False)

    def get_nowait(self):
        return self.get(False)

    def _put(self, item):
        self._items.append(item)

    def _get(self):
        return self._items.pop(0)


class SimpleQueue(Queue):
    pass


class LifoQueue(Queue):
    def _get(self):
        return self._items.pop()


class PriorityQueue(Queue):
    def _put(self, item):
        _heappush(self._items, item)

    def _get(self):
        return _heappop(self._items)
