"""Converts a graph of networkx, and the settings that refer to its nodes, to node ids."""

import json
from collections.abc import Mapping
from urllib.parse import unquote

from ._command import call, not_allowed, warn
from ._values import is_list, to_builtin

# The settings that choose some nodes, and those that have an item for each node.
NODE_SETS = ("faulty", "trusted")
PER_NODE = ("inputs", "power", "regions", "names", "positions")


def _label(node):
    return str(to_builtin(node))


class Network:
    """A graph of networkx, whose nodes get the ids that a file with its edges would give them."""

    def __init__(self, graph):
        """Warns if the graph was changed, or is not connected."""
        index = {node: at for at, node in enumerate(graph.nodes)}
        labels = [_label(node) for node in index]
        ends = [(index[one], index[other]) for one, other in graph.edges()]
        text, notice, ids = json.loads(call("networkx", json.dumps([labels, ends])).output)
        if len(notice) > 1 or graph.is_directed():
            warn([" ".join(["edges:", *notice])])
        pairs = dict(pair.split("=") for pair in text.split("&"))
        names = [unquote(name) for name in pairs["names"].split(",")]
        self.settings = {"n": len(ids), "edges": pairs["edges"], "names": names}
        self._keeps_order = ids == sorted(ids)
        self._nodes_by_id = [node for _, node in sorted(zip(ids, index, strict=True))]
        # A node can also be named by its label as a text.
        self._ids = dict(zip(labels, ids, strict=True)) | dict(zip(index, ids, strict=True))

    def replace_in(self, settings):
        """Returns `settings` with ids in place of the graph and its nodes. Given `names` stay."""
        n = self.settings["n"]
        if settings.get("n") not in (None, n):
            raise ValueError(f"n is {settings['n']}, but the graph has {n} nodes. Leave n out.")
        converted = {key: self.by_id(key, it) for key, it in settings.items() if it is not None}
        return {**self.settings, **converted, "edges": self.settings["edges"]}

    def by_id(self, key, value):
        """Converts a list of nodes to their ids, and a dict by node to a list in the order of ids.

        Raises `ValueError` for an unknown or a missing node. Warns if a list means other nodes than
        the graph suggests.
        """
        if key in NODE_SETS and value is not None and not isinstance(value, str):
            return self._node_set_ids(key, to_builtin(value if is_list(value) else [value]))
        if key in PER_NODE and isinstance(value, Mapping):
            items = {self._id(key, node): item for node, item in value.items()}
            for id, node in enumerate(self._nodes_by_id):
                if id not in items:
                    raise ValueError(
                        f"{key}: the node {node!r} is missing. Give a value for every node."
                    )
            return [items[id] for id in sorted(items)]
        if key in PER_NODE and is_list(value) and not self._keeps_order:
            start = ", ".join(map(repr, self._nodes_by_id[:3]))
            order = f"the ids ({start}, …), not in that of graph.nodes"
            warn([f"{key}: a list is in the order of {order}. To be sure, pass a dict by node."])
        return value

    def _node_set_ids(self, key, items):
        """Integers that can all be ids are ids, as in a scenario. Other items are nodes."""
        if not all(item in range(self.settings["n"]) for item in items):
            return [self._id(key, node) for node in items]
        if any(self._ids.get(id, id) != id for id in items):
            nodes = [self._nodes_by_id[int(id)] for id in items]
            advice = f"To choose by label, write {[str(id) for id in items]}."
            warn([f"{key}: {items} are read as ids, which select the nodes {nodes}. {advice}"])
        return items

    def _id(self, key, node):
        if node not in self._ids:
            expected = f"a node of the graph, such as {self._nodes_by_id[0]!r}"
            raise ValueError(not_allowed(key, node, expected))
        return self._ids[node]
