# Topological order (Kahn, 1962).


class CycleError(ValueError):
    pass


class TopologicalSorter:
    def __init__(self, graph=None):
        self._waiting, self._successors = {}, {}
        for node, predecessors in (graph or {}).items():
            self.add(node, *predecessors)

    def add(self, node, *predecessors):
        self._waiting[node] = self._waiting.get(node, 0) + len(predecessors)
        for one in predecessors:
            self._waiting.setdefault(one, 0)
            self._successors.setdefault(one, []).append(node)

    def static_order(self):
        waiting = dict(self._waiting)
        order = [node for node in waiting if not waiting[node]]
        for node in order:
            for successor in self._successors.get(node, ()):
                waiting[successor] -= 1
                if not waiting[successor]:
                    order.append(successor)
        if len(order) < len(waiting):
            raise CycleError("nodes are in a cycle")
        yield from order

    def prepare(self):
        _unsupported("TopologicalSorter.prepare")
