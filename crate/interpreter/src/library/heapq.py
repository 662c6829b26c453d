"""Binary heaps.

It lacks `merge`.

Items move as in bottom-up heapsort, so a list has the same order as in CPython.
"""


def _rise(heap, index, top):
    while index > top and heap[index] < heap[parent := (index - 1) // 2]:
        heap[index], heap[parent], index = heap[parent], heap[index], parent


def _sink(heap, top):
    index = top
    while (child := 2 * index + 1) < len(heap):
        if child + 1 < len(heap) and not heap[child] < heap[child + 1]:
            child += 1
        heap[index], heap[child], index = heap[child], heap[index], child
    _rise(heap, index, top)


def heapify(heap):
    for index in reversed(range(len(heap) // 2)):
        _sink(heap, index)


def heappush(heap, item):
    heap.append(item)
    _rise(heap, len(heap) - 1, 0)


def heapreplace(heap, item):
    least, heap[0] = heap[0], item
    _sink(heap, 0)
    return least


def heappop(heap):
    last = heap.pop()
    return heapreplace(heap, last) if heap else last


def heappushpop(heap, item):
    return heapreplace(heap, item) if heap and heap[0] < item else item


def nsmallest(n, iterable, key=None):
    return sorted(iterable, key=key)[: max(n, 0)]


def nlargest(n, iterable, key=None):
    return sorted(iterable, key=key, reverse=True)[: max(n, 0)]
