"""Random graphs, written by every text writer of networkx and by pandas, as the CLI reads them.

Each file must give the edges of its graph, or an error. A failure prints the file.
"""

import contextlib
import csv
import itertools
import json
import os
import random
import re
import subprocess
import tempfile
import unittest
from functools import partial
from pathlib import Path
from urllib.parse import unquote

import networkx
import numpy
import pandas
import scipy
from bivouac._command import executable

FIRST_SEED = int(os.environ.get("FIRST_SEED", 0))
GRAPHS = {"quick": 1, "all": 5, "long": 100}[os.environ.get("TEST_LEVEL", "quick")]
PLAIN_LABELS = {
    "ids": range(12),
    "sparse ids": range(7, 1000, 53),
    "words": "ant bee cat dog eel fox gnu hen ibis jay koi lynx".split(),
}
LABELS = PLAIN_LABELS | {
    "tuples": list(itertools.product(range(4), range(3))),
    "awkward": [
        *["New York", "Doe, J", "a;b", "p|q", "#tag", "%off", '12"', "O'Neil", "(open", "Zoë"],
        *["source", "node_1", "w?v=1", "-3", "2.5", "N/A", "علی\u200cرضا", "*star", "graph"],
    ],
}
SEPARATORS = [",", ";", "\t", " ", "|"]


def random_graphs():
    """Yields each graph, and whether its labels are plain. No node is isolated."""
    for seed in range(FIRST_SEED, FIRST_SEED + GRAPHS):
        draws = random.Random(seed)
        kind = list(LABELS)[seed % len(LABELS)]
        pairs = list(itertools.combinations(draws.sample(LABELS[kind], draws.randint(3, 12)), 2))
        graph = networkx.Graph(draws.sample(pairs, draws.randint(2, min(20, len(pairs)))))
        for *_, attributes in graph.edges(data=True):
            if seed % 2:
                attributes["weight"] = draws.randint(1, 9) * (0.25 if seed % 4 == 3 else 1)
        yield graph, kind in PLAIN_LABELS


def labelled(edges):
    return {frozenset(map(str, edge)) for edge in edges}


def write_json(to_data, graph, path):
    Path(path).write_text(json.dumps(to_data(graph)))


def write_matrix_market(graph, path):
    with open(path, "wb") as file:
        scipy.io.mmwrite(file, networkx.to_numpy_array(graph))


def write_matrix(graph, path, **options):
    networkx.to_pandas_adjacency(graph).to_csv(path, **options)


def other_writers():
    """All writers of formats other than edge lists, including any that networkx adds."""
    names = [name for name in dir(networkx) if name.startswith("write_") and "edgelist" not in name]
    yield from (getattr(networkx, name) for name in names if name != "write_network_text")
    yield lambda graph, path: Path(path).write_text(
        "\n".join(networkx.generate_network_text(graph)), "utf-8"
    )
    yield lambda graph, path: Path(path).write_text(
        "\n".join(networkx.generate_adjlist(graph)), "utf-8"
    )
    yield partial(networkx.write_adjlist, delimiter=",")
    yield networkx.nx_pydot.write_dot
    for to_data in (networkx.node_link_data, networkx.adjacency_data, networkx.cytoscape_data):
        yield partial(write_json, to_data)
    yield write_matrix_market
    yield lambda graph, path: numpy.savetxt(path, networkx.to_numpy_array(graph))
    for sep, header, index in itertools.product(", ", [True, False], [True, False]):
        yield partial(write_matrix, sep=sep, header=header, index=index)
    for method in ("to_json", "to_html"):
        yield lambda graph, path, name=method: getattr(networkx.to_pandas_edgelist(graph), name)(
            path
        )


class NetworkFiles(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def about_file(self):
        return self.subTest(file=Path("FILE").read_text("utf-8", "replace"))

    def read(self, name="FILE"):
        """The edges that the CLI reads, or None, and its notice or error."""
        words = [executable(), "run", "neighbours", "rounds=1", "--edges", name, "--format=json"]
        answer = subprocess.run(words, capture_output=True, encoding="utf-8")
        self.assertIn(answer.returncode, (0, 2), answer.stderr)
        if answer.returncode:
            return None, answer.stderr
        settings = dict(it.split("=") for it in json.loads(answer.stdout)["scenario"].split("&"))
        names = dict(enumerate(map(unquote, re.findall("[^,]+", settings.get("names", "")))))
        pairs = [map(int, edge.split("-")) for edge in settings["edges"].split(",")]
        return labelled([names.get(id, id) for id in pair] for pair in pairs), answer.stderr

    def assert_read(self, graph, *, is_clear):
        """A file that `is_clear` must give the graph. Another may be refused, or have a second
        valid reading: then its edges are the first two columns, and the notice says so."""
        with self.about_file():
            edges, said = self.read()
            if is_clear or edges == labelled(graph.edges):
                self.assertEqual(edges, labelled(graph.edges), said)
            elif edges is not None:
                quoted = re.search("the first two columns.* joins “(.*?)” and “(.*?)”", said)
                self.assertIn((quoted and quoted.groups(), edges), list(self.readings()), said)

    def readings(self, separators=SEPARATORS):
        """The first edge and all edges, for each separator that gives every line two columns."""
        for separator in separators:
            lines = Path("FILE").read_text("utf-8").splitlines()
            lines = [line for line in lines if separator in line or not line.startswith(("#", "%"))]
            rows = csv.reader(lines, delimiter=separator)
            pairs = [tuple(field.strip() for field in row[:2]) for row in rows]
            if all(len(pair) == 2 for pair in pairs):
                yield pairs[0], labelled(pair for pair in pairs if pair[0] != pair[1])

    def test_edge_lists_of_networkx(self):
        writers = [networkx.write_edgelist, networkx.write_weighted_edgelist]
        writers.append(partial(networkx.write_edgelist, data=False))
        for graph, is_plain in random_graphs():
            for write, separator in itertools.product(writers, SEPARATORS):
                write(graph, "FILE", delimiter=separator)
                is_clear = is_plain and networkx.is_connected(graph)
                self.assert_read(graph, is_clear=is_clear)

    def test_edge_lists_of_pandas_with_named_columns_are_always_read(self):
        dialects = [{"sep": sep} for sep in SEPARATORS] + [
            {"sep": ";", "decimal": ",", "encoding": "utf-8-sig", "lineterminator": "\r\n"},
            {"quoting": csv.QUOTE_ALL},
            {"quoting": csv.QUOTE_NONNUMERIC, "index_label": "id"},
        ]
        for graph, is_plain in random_graphs():
            table = networkx.to_pandas_edgelist(graph)
            for dialect, index in itertools.product(dialects, [True, False]):
                table.to_csv("FILE", index=index, **dialect)
                # Between spaces, a first label with `#` cannot be told from a comment.
                self.assert_read(graph, is_clear=is_plain or dialect != {"sep": " "})
            table.iloc[:, ::-1].to_csv("FILE")
            self.assert_read(graph, is_clear=True)
            table.to_string("FILE")
            self.assert_read(graph, is_clear=is_plain)

    def test_edge_lists_of_pandas_with_other_headers_or_none(self):
        for graph, _ in random_graphs():
            tables = [
                (networkx.to_pandas_edgelist(graph), False),
                (networkx.to_pandas_edgelist(graph, source="who", target="whom"), True),
                (pandas.DataFrame(list(graph.edges)), True),
            ]
            for (table, header), sep, index in itertools.product(tables, ",\t", [True, False]):
                table.to_csv("FILE", header=header, sep=sep, index=index)
                self.assert_read(graph, is_clear=False)

    def test_other_formats_are_refused(self):
        for (graph, _), write in itertools.product(random_graphs(), other_writers()):
            write(networkx.relabel_nodes(graph, str), "FILE")
            with self.about_file():
                edges, said = self.read()
                # With the label `a;b` in every line, an adjacency list is a valid CSV file too.
                if edges is not None:
                    self.assertIn(edges, [reading for _, reading in self.readings(";|")], said)
                else:
                    self.assertRegex(said, r"Line \d+ ")
