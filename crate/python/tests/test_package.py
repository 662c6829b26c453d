"""The functions of the package. Its tables must be those of the command."""

import csv
import functools
import io
import json
import os
import re
import runpy
import signal
import subprocess
import sys
import tarfile
import tempfile
import tomllib
import unittest
import urllib.request
import warnings
from concurrent.futures import ProcessPoolExecutor
from datetime import timedelta
from pathlib import Path
from types import MappingProxyType, SimpleNamespace
from unittest.mock import patch

import bivouac
import networkx
import numpy
import pandas
from bivouac._command import call, executable
from IPython.core.interactiveshell import InteractiveShell
from traitlets.config import Config

README = Path(__file__).parents[1] / "README.md"
ELECTION = Path(__file__).parents[3] / "tests/data/program/ordinary/raft-election.py"
SPLIT = "v=2&alg=ben-or&n=6&strategy=split&rounds=40"


def slow(test):
    """Leaves a test out unless `cargo xtask test` has the flag `--all` or `--long`."""
    return None if os.environ.get("TEST_LEVEL", "quick") == "quick" else test


def outputs_of(run, allow_stdin=True):
    """What a notebook gets when this run is the last value of a cell."""
    kernel = SimpleNamespace(get_parent=lambda: {"content": {"allow_stdin": allow_stdin}})
    with patch("bivouac._notebook.display") as display:
        with patch("bivouac._notebook.get_ipython", lambda: SimpleNamespace(kernel=kernel)):
            run._ipython_display_()
    return [one.args[0] for one in display.call_args_list]


class Check(unittest.TestCase):
    def test_a_counterexample_is_a_result_and_replays(self):
        text = "# bivouac: n=3 faults=crash timing=sync\ndef start(me): me.decide('a')"
        scenario = bivouac.program(text)
        found = bivouac.check(scenario, problem="consensus")
        self.assertEqual((found.violation.property, found.report["model"]["n"]), ("validity", 3))
        self.assertEqual(found.counterexample.violations, [found.violation])
        self.assertEqual(bivouac.run(found).scenario, found.scenario)
        self.assertRegex(repr(found), "^A violation of “validity”")
        nothing = bivouac.check(scenario, runs=50, problem="agreement")
        self.assertEqual(nothing.result, "not_found")
        headline = "No violation was found in 50 runs. This is not a proof of correctness."
        self.assertIn(headline, repr(nothing))
        with self.assertRaisesRegex(ValueError, "nothing was found"):
            bivouac.run(nothing, n=3)
        with self.assertRaisesRegex(bivouac.BivouacError, "first line"):
            bivouac.check(scenario)

    def test_files_are_read_as_the_command_reads_them(self):
        program = "# Zählen\n# bivouac: problem=election\ndef start(me): me.send(1, kind='@ä;=1')\n"
        with tempfile.TemporaryDirectory() as folder:
            scenario, py = Path(folder, "a.bivouac"), Path(folder, "a.py.txt")
            for encoding in ["utf-8-sig", "utf-16"]:
                scenario.write_text("alg=program&n=2&title=Zählen\n", encoding)
                py.write_text(program, encoding)
                for run in [bivouac.run(scenario, py=py), bivouac.run(py)]:
                    self.assertIn("py=%23%20bivouac", run.scenario)
                    self.assertEqual(set(run.trace.message_kind.dropna()), {"@ä;=1"})
            py.write_text(program, "cp1252")
            with self.assertRaisesRegex(bivouac.BivouacError, "Line 1 .* Windows-1252"):
                bivouac.run(scenario, py=py)

    def test_the_first_line_counts_after_a_byte_order_mark_a_comment_and_with_a_tab(self):
        rest = "bivouac: n=3 faults=crash timing=sync problem=consensus\ndef start(me): pass"
        for start in ["\ufeff# ", "#\t", "\n# Sheet 2\n\n# "]:
            with self.subTest(start=start):
                self.assertIn("&n=3&", bivouac.run(bivouac.program(start + rest)).scenario)

    def test_a_counterexample_that_ends_with_an_error_can_be_shown(self):
        text = "# bivouac: n=3 faults=crash timing=sync problem=consensus\ndef start(me): 1 // 0"
        found = bivouac.check(bivouac.program(text))
        self.assertIn("line 2", found.counterexample.error)
        self.assertIn("has an error", outputs_of(found.counterexample)[0]["text/html"])
        self.assertIn("kind", found.counterexample.trace)
        self.assertRaises(bivouac.ProgramError, bivouac.run, found)


class SignedMessages(unittest.TestCase):
    def test_two_traitors_among_four_generals_break_sm_1_but_not_sm_2(self):
        army = {"n": 4, "faulty": [0, 3], "strategy": "equivocate"}
        self.assertEqual(bivouac.run("sm", **army).verdict["agreement"], "held")
        table = bivouac.sweep("sm", **army, vary={"m": [1, 2]}, seeds=200)
        self.assertEqual(set(table.m[table.agreement == "violated"]), {1})


class GeneralsWhoAllObserve(unittest.TestCase):
    def test_lists_of_words_and_numbers_give_vectors(self):
        army = {"alg": "om-all", "n": 4, "faulty": [2], "strategy": "silent"}
        plans = bivouac.run(**army, inputs=["attack", "attack", "attack", "retreat"])
        self.assertEqual(plans.vectors[0], ["a", "a", "r", "r"])
        numbers = [1, 2, 3, 4]
        strengths = bivouac.run(**army, values=numbers, default="unknown", inputs=numbers)
        self.assertEqual(strengths.vectors[3], [1, 2, "unknown", 4])

    def test_named_orders_can_be_varied_and_checked(self):
        army = {"alg": "om", "t": 1, "values": ["x", "y", "z"]}
        self.assertEqual(bivouac.run(**army, n=4, order="y").decisions[1:3], ["y", "y"])
        table = bivouac.sweep(**army, vary={"n": [3, 4], "order": ["x", "z"]}, seeds=5)
        self.assertEqual(set(table.n[table.validity == "violated"]), {3})
        self.assertEqual(bivouac.check(**army, n=3, progress=False).result, "violated")


class Programs(unittest.TestCase):
    def test_the_history_has_a_row_for_each_command(self):
        history = bivouac.run("abd", commands=2).history
        self.assertEqual(sorted(history.client), [3, 3, 4, 4, 5, 5])
        self.assertTrue((history.requested_ms < history.answered_ms).all())
        self.assertEqual(set(history.result[history.operation.str.contains("'put'")]), {"'ok'"})
        unanswered = bivouac.run("abd", loss=1).history
        self.assertTrue(unanswered.answered_ms.isna().all() and unanswered.result.isna().all())
        self.assertTrue(bivouac.run("om").history.empty)

    def test_constants_are_settings_and_measures_are_columns(self):
        text = "SIZE = 1\ndef measure_double(nodes): return 2 * SIZE if SIZE < 5 else None"
        scenario = bivouac.program(text, problem="custom")
        for settings in ({"SIZE": 3}, {"constants": {"SIZE": 3}}):
            self.assertEqual(bivouac.run(scenario, **settings).measures, {"measure_double": 6})
        table = bivouac.sweep(scenario, vary={"SIZE": [5, 2]}, seeds=1)
        self.assertEqual(table.SIZE.tolist(), [5, 2])
        self.assertEqual(table.measure_double.fillna(-1).tolist(), [-1, 4])


class Settings(unittest.TestCase):
    def test_values_of_python_are_those_of_the_text(self):
        for settings, text in [
            ({"n": numpy.int64(7), "t": numpy.float64(2), "seed": None}, "n=7&t=2"),
            ({"n": 7, "faulty": numpy.array([5, 6])}, "n=7&faulty=5,6"),
            ({"n": 4, "delay": timedelta(seconds=1), "loss": "5%"}, "n=4&delay=1s&loss=0.05"),
            (
                {"n": 2, "title": "A & B", "names": ["A,", "B"]},
                "n=2&title=A%20%26%20B&names=A%2C,B",
            ),
        ]:
            self.assertEqual(bivouac.run(alg="om", **settings).scenario, f"v=2&alg=om&{text}")
        vote = bivouac.run("neighbours", n=3, edges=[(0, 1), (1, 2)], inputs=list("aab"))
        self.assertIn("inputs=a,a,b&edges=0-1,1-2", vote.scenario)
        self.assertIn("signatures=off", bivouac.run("gossip", signatures=False).scenario)
        with self.assertRaisesRegex(TypeError, "n: <object.* is not allowed"):
            bivouac.run(alg="om", n=object())

    def test_a_sweep_varies_shares_and_keys_together(self):
        vary = {("n", "t"): [(4, 1), (7, 2)], "loss": numpy.linspace(0, 0.3, 2)}
        table = bivouac.sweep("om", vary=vary, seeds=1.0)
        cells = [[4, 1, 0], [4, 1, 0.3], [7, 2, 0], [7, 2, 0.3]]
        self.assertEqual(table[["n", "t", "loss"]].to_numpy().tolist(), cells)
        self.assertIn("loss=0.3", bivouac.run(table.scenario.iloc[-1]).scenario)
        self.assertEqual(bivouac.run("om", loss=0.07), bivouac.run("om", loss="7%"))
        for wrong, message in [
            ({"n": [4, 7]}, "vary"),
            ({"seeds": range(5)}, "seeds: range.* is not allowed"),
            ({"tasks": 2}, "only with one"),
            ({"vary": [{"n": 4}]}, "vary: .* is not allowed. Use a dict"),
            ({"strategy": "a b"}, "“a b”"),
        ]:
            with self.assertRaisesRegex((TypeError, ValueError), message):
                bivouac.sweep("om", **wrong)

    def test_a_sweep_takes_a_range_with_a_step_or_the_chart_of_a_link(self):
        vary = {"loss": "0.1..0.3:0.1", "delay": "10ms..1s:990ms", "n": "4..8:3"}
        lists = {"loss": [0.1, 0.2, 0.3], "delay": ["10ms", "1s"], "n": [4, 7]}
        ranged, listed = (bivouac.sweep("om", vary=it, seeds=2) for it in [vary, lists])
        self.assertEqual(ranged.to_dict("list"), listed.to_dict("list"))
        chart = bivouac.sweep("v=2&alg=om&n=4&against=t%3D0..1&runs=3")
        self.assertEqual(chart.t.tolist(), [0, 0, 0, 1, 1, 1])

    def test_counts_noise_and_the_settings_of_a_directed_lottery(self):
        vote = {"n": 9, "graph": "torus", "noise": 0.05, "rounds": 3}
        run = bivouac.run("neighbours", counts=[5, 4], **vote)
        self.assertEqual((run.verdict["convergence"], run.rounds), ("open", 3))
        table = bivouac.sweep("neighbours", vary={"counts": [0, 9]}, seeds=1, **vote)
        self.assertEqual(table.winner.tolist(), ["b", "a"])
        attack = {"t": 1, "strategy": "private", "confirmations": 2, "head_start": 2}
        wins = ["win-0-at-1s", "win-1-at-2s", "win-3-at-3s"]
        run = bivouac.run("lottery", draw="manual", schedule=wins, **attack)
        self.assertEqual((run.measures["shipped_lost"], run.measures["faulty_pm"]), (1, 1000))

    def test_a_list_that_varies_keeps_its_commas_and_a_run_has_its_duration(self):
        table = bivouac.sweep("lottery", n=2, blocks=2, vary={"power": [[90, 10]]}, seeds=1)
        self.assertEqual(table.power.tolist(), ["90,10"])
        run = bivouac.run(table.scenario[0], seed=table.seed[0])
        self.assertAlmostEqual(table.duration_ms[0], run.duration_ms, delta=0.5)
        vary = {("n", "schedule"): [(2, ["request-0-at-1ms('a,]')", "crash-1-at-0.5ms"])]}
        self.assertEqual(bivouac.sweep("raft", vary=vary, seeds=1).refused.tolist(), [False])
        generals = bivouac.sweep("om", n=2, jitter=0, delay="7ms", duration=True, seeds=1)
        self.assertEqual(generals.duration_ms.tolist(), [7])

    def test_edges_may_be_a_graph_of_networkx(self):
        graph = networkx.Graph([(2, 0), (1, 2)])
        scenario = bivouac.run("neighbours", edges=graph).scenario
        self.assertEqual(scenario, "v=2&alg=neighbours&n=3&edges=0-2,1-2")
        pair = networkx.path_graph(2)
        table = bivouac.sweep("neighbours", vary={"edges": [pair, graph]}, seeds=1)
        self.assertEqual(table.n.tolist(), [2, 3])
        with self.assertRaisesRegex(ValueError, "n is 5, but the graph has 3 nodes"):
            bivouac.run("neighbours", n=5, edges=graph)
        for edges in [[], networkx.empty_graph(1)]:
            with self.assertRaisesRegex(ValueError, "no edges"):
                bivouac.run("neighbours", n=1, edges=edges)

    def test_edges_may_be_any_iterable_of_pairs(self):
        path = [(0, 1), (1, 2)]
        # `graph.edges` of networkx is such a mapping from pairs to their attributes.
        view = MappingProxyType(dict.fromkeys(path, {}))
        for edges in [view, view.keys(), set(path), iter(path), map(frozenset, path)]:
            with self.subTest(type(edges).__name__):
                self.assertIn("edges=0-1,1-2", bivouac.run("neighbours", n=3, edges=edges).scenario)
        vary = {"edges": [view, dict.fromkeys([(0, 2), (1, 2)], {})]}
        table = bivouac.sweep("neighbours", n=3, vary=vary, seeds=1)
        self.assertEqual(table.edges.tolist(), ["0-1,1-2", "0-2,1-2"])
        with self.assertRaisesRegex(TypeError, "edges: .* is not allowed"):
            bivouac.run("neighbours", n=3, edges={0: [1], 1: [2]})

    def test_edges_of_a_graph_are_cleaned_and_its_labels_kept(self):
        graph = networkx.MultiDiGraph([("5%", (0, 1)), ((0, 1), "5%"), (7, 7), (7, "5%")])
        graph.add_node("# a b")
        warning = "2 disconnected parts. One self-loop was removed. One duplicate .* removed.$"
        with self.assertWarnsRegex(bivouac.BivouacWarning, warning):
            scenario = bivouac.run("neighbours", edges=graph).scenario
        self.assertIn("n=4&edges=0-1,1-2&names=7,5%25,%280%2C%201%29,%23%20a%20b", scenario)

    def test_edges_of_a_file_give_the_same_run_through_networkx(self):
        """The list of edge-list.spec.js, and the same with words as labels."""
        for prefix in ["", "user"]:
            labels = [f"{prefix}{node * 7919 % 100_003}" for node in range(5000)]
            lines = ["# Undirected graph"]
            for node, own in enumerate(labels):
                for other in (labels[(node + step) % 5000] for step in [1, 17, 290]):
                    lines += [f"{own}\t{other}", f"{other}\t{own}"]
                if node % 100 == 0:
                    lines += ["# A loop", f"{own}\t{own}"]
            with tempfile.TemporaryDirectory() as folder:
                path = Path(folder) / "network.txt"
                path.write_text("\n".join(lines))
                report = json.loads(
                    call("run", "neighbours", "--edges", path, "--format=json").output
                )
                with self.assertWarnsRegex(bivouac.BivouacWarning, "5000 nodes and 15000"):
                    run = bivouac.run("neighbours", edges=networkx.read_edgelist(path))
            self.assertEqual(run.digest, report["digest"])

    def test_edges_and_sides_of_the_karate_club_are_those_of_networkx(self):
        club = networkx.karate_club_graph()
        sides = ["a" if side == "Mr. Hi" else "b" for _, side in club.nodes(data="club")]
        run = bivouac.run("neighbours", edges=club, inputs=sides, tie="own")
        self.assertEqual(run.digest, bivouac.run("karate-club").digest)

    def test_random_turns_on_a_star_are_those_on_the_star_of_networkx(self):
        vote = {"update": "random", "sample": 1, "t": 1, "schedule": "crash-1-at-50ms"}
        run = bivouac.run("neighbours", n=5, graph="star", **vote)
        listed = bivouac.run("neighbours", edges=networkx.star_graph(4), **vote)
        self.assertEqual(run.digest, listed.digest)

    def test_weights_are_rounded(self):
        thirds = [1 / 3, 2 / 3]
        for alg, key in [("lottery", "power"), ("majority", "shares")]:
            run = bivouac.run(alg, n=2, **{key: thirds})
            self.assertIn(f"{key}=0.333333,0.666667", run.scenario)
        table = bivouac.sweep("lottery", t=1, vary={"power": thirds}, seeds=1)
        self.assertEqual(table.power.tolist(), thirds)
        with self.assertRaisesRegex(ValueError, "power: 1e-09.*at least 0.000001"):
            bivouac.run("lottery", n=2, power=[1e-9, 1])

    def test_a_float_keeps_its_meaning_or_is_refused(self):
        with self.assertRaisesRegex(ValueError, "one node or all nodes"):
            bivouac.sweep("om", n=6, vary={"t": numpy.linspace(0, 1, 3)})
        losses = numpy.linspace(0, 0.5, 10)
        table = bivouac.sweep("om", vary={"loss": losses}, seeds=1)
        self.assertEqual(table.loss.tolist(), losses.tolist())
        self.assertIn("loss=0.055556", table.scenario[1])
        with self.assertRaisesRegex(bivouac.BivouacError, "in steps of 0.000001"):
            bivouac.run("om", loss=1e-10)

    def test_a_program_may_be_a_path_and_decides_values_of_python(self):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "n=2.py"
        path.write_text("def start(me): me.decide(me.input)")
        for inputs in ([-3, numpy.int64(7)], [(1.5, "x"), (2, "y")], ["3", "a"]):
            self.assertEqual(bivouac.run(path, n=2, inputs=inputs).decisions, inputs)
        self.assertEqual(bivouac.run(alg="program", n=4, py=path), bivouac.run(path))

    def test_a_scenario_may_be_longer_than_a_command_line(self):
        text = "def start(me): me.decide('a')\n#".ljust(16_000, "\U00020000")
        self.assertEqual(bivouac.run(bivouac.program(text, n=1)).decisions, ["a"])

    def test_the_version_is_that_of_the_project(self):
        project = tomllib.loads((README.parents[2] / "Cargo.toml").read_text())
        self.assertEqual(bivouac.__version__, project["workspace"]["package"]["version"])


class GraphsOfNeighbours(unittest.TestCase):
    """Bivouac's graphs are those of networkx, or come from the same distribution."""

    def graph(self, **settings):
        trace = bivouac.run("neighbours", rounds=1, update="sync", **settings).trace
        sent = trace[trace.kind == "send"]
        return networkx.Graph(zip(sent.node, sent.peer, strict=True))

    def test_a_torus_is_a_periodic_grid(self):
        grid = networkx.grid_2d_graph(4, 5, periodic=True)
        numbered = networkx.convert_node_labels_to_integers(grid, ordering="sorted")
        self.assertTrue(networkx.utils.graphs_equal(self.graph(n=20, graph="torus"), numbered))

    @slow
    def test_random_graphs_have_the_same_degrees_and_clustering(self):
        def features(graph):
            degrees = [degree for _, degree in graph.degree]
            low = degrees.count(3)
            return sum(degrees), numpy.std(degrees), low, networkx.average_clustering(graph)

        count = 300 if os.environ["TEST_LEVEL"] == "long" else 12
        for settings, generate, arguments in [
            ({"graph": "scale_free"}, networkx.barabasi_albert_graph, (120, 3)),
            ({"graph": "small_world"}, networkx.watts_strogatz_graph, (120, 6, 0.1)),
            ({"graph": "small_world", "p": 0.7}, networkx.watts_strogatz_graph, (120, 6, 0.7)),
        ]:
            graphs = [self.graph(n=120, degree=6, seed=it, **settings) for it in range(count)]
            ours = numpy.array([features(graph) for graph in graphs])
            theirs = numpy.array([features(generate(*arguments, it)) for it in range(4 * count)])
            error = numpy.sqrt(ours.var(0, ddof=1) / count + theirs.var(0, ddof=1) / (4 * count))
            means = ours.mean(0), theirs.mean(0)
            self.assertTrue(all(abs(means[0] - means[1]) <= 4 * error), (settings, means))


class LongWork(unittest.TestCase):
    def test_an_executor_gives_the_same_table(self):
        executor = self.enterContext(ProcessPoolExecutor(2))
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "first.py"
        path.write_text("def start(me): me.decide(me.input)")
        for scenario in (SPLIT, path):
            grid = {"vary": {"loss": ["0%", "2.5%"]}, "seeds": 150, "t": 1}
            spread = bivouac.sweep(scenario, **grid, executor=executor, tasks=4)
            pandas.testing.assert_frame_equal(spread, bivouac.sweep(scenario, **grid))
        with self.assertWarnsRegex(UserWarning, "^100 of 200 runs were refused$"):
            bivouac.sweep(SPLIT, vary={"t": [0, 7]}, executor=executor, tasks=4)
        with self.assertRaisesRegex(bivouac.BivouacError, "traitors"):
            bivouac.sweep(SPLIT, traitors=1, executor=executor)

    @slow
    @unittest.skipUnless(sys.platform == "linux", "it needs /proc. Run it on Linux.")
    def test_it_shows_progress_and_ctrl_c_ends_the_command(self):
        # A process that a shell has started in the background ignores the signal.
        listen = "import signal; signal.signal(signal.SIGINT, signal.default_int_handler)"
        for work in ("sweep('om', n=7, t=2, loss='1%', seeds=10**9)", "check('paxos', runs=10**9)"):
            script = [sys.executable, "-c", f"{listen}; import bivouac; bivouac.{work}"]
            with subprocess.Popen(script, stderr=subprocess.PIPE) as python:
                self.addCleanup(python.kill)
                self.assertIn(b"0%|", python.stderr.read(8))
                command = Path(f"/proc/{python.pid}/task/{python.pid}/children").read_text()
                python.send_signal(signal.SIGINT)
                self.assertIn(b"KeyboardInterrupt", python.stderr.read())
            self.assertRaises(ProcessLookupError, os.kill, int(command), 0)


class SameAsTheCli(unittest.TestCase):
    """Compares reprs, because 1, 1.0 and True are equal, but differ in type."""

    SETTINGS = {
        "om": "n=4&t=1",
        "om-all": "n=4&t=1",
        "sm": "n=4&faulty=0&strategy=split",
        "majority": "n=5&t=1",
        "neighbours": "n=9&seed=2",
        "ben-or": "n=6&t=1",
        "gossip": "n=5&client=conflicting",
        "lottery": "n=3&t=1&strategy=private&blocks=8",
    }

    def scenarios(self):
        library = {path.name for path in (README.parents[1] / "programs/library").iterdir()}
        names = {it["name"] for it in bivouac.describe()["algorithms"]} - library - {"program"}
        self.assertEqual(names, set(self.SETTINGS))
        return [f"v=2&alg={name}&{settings}" for name, settings in self.SETTINGS.items()]

    def printed(self, *words):
        return subprocess.run(
            [executable(), *words], capture_output=True, check=True
        ).stdout.decode()

    def assert_rows(self, table, rows):
        records = table.astype(object).where(table.notna(), None).to_dict("records")
        self.assertTrue(rows)
        for record, row in zip(records, rows, strict=True):
            self.assertEqual(repr(record), repr(row))

    def test_a_run_of_every_algorithm(self):
        types = dict.fromkeys(["row", "node", "peer", "message", "cause", "round"], int)
        types["ms"] = float
        for scenario in self.scenarios():
            with self.subTest(scenario):
                run = bivouac.run(scenario)
                report = json.loads(self.printed("run", scenario, "--format=json"))
                self.assertEqual(run.messages, report["messages"]["sent"])
                for key in ("verdict", "decisions", "rounds", "duration_ms", "digest", "measures"):
                    self.assertEqual(repr(getattr(run, key)), repr(report[key]))
                events = csv.DictReader(io.StringIO(self.printed("run", scenario, "--format=csv")))
                rows = [
                    {name: types.get(name, str)(it) if it else None for name, it in event.items()}
                    for event in events
                ]
                self.assert_rows(run.trace.iloc[:, : len(events.fieldnames)], rows)

    def test_a_sweep_of_every_algorithm_and_the_runs_of_its_rows(self):
        grid = ["--vary=n=4,9", "--seeds=4", "--each=run", "--format=json"]
        for scenario in self.scenarios():
            with self.subTest(scenario):
                rows = [
                    json.loads(it) for it in self.printed("sweep", scenario, *grid).splitlines()
                ]
                self.assert_rows(bivouac.sweep(scenario, vary={"n": [4, 9]}, seeds=4), rows)
                for row in rows:
                    run = bivouac.run(row["scenario"], seed=row["seed"])
                    results = dict(
                        run.verdict | run.measures, rounds=run.rounds, messages=run.messages
                    )
                    self.assertEqual(repr(results), repr({name: row[name] for name in results}))


class NodesOfAGraph(unittest.TestCase):
    """Numbers get the first ids, so the nodes 1, 2 and "x" have the ids 0, 1 and 2."""

    GRAPH = networkx.Graph([("x", 2), (2, 1)])

    def setUp(self):
        self.warned = self.enterContext(warnings.catch_warnings(record=True, action="always"))

    def run_with(self, **settings):
        """The scenario, and the warnings apart from the one about the graph."""
        self.warned.clear()
        scenario = bivouac.run("neighbours", edges=self.GRAPH, **settings).scenario
        return scenario, " ".join(str(it.message) for it in self.warned[1:])

    def test_settings_name_nodes_and_a_doubtful_list_gets_a_warning(self):
        for settings, text, warning in [
            ({"faulty": ["x"]}, "faulty=2&", "^$"),
            ({"faulty": {"x", 1}}, "faulty=0,2&", "^$"),
            ({"faulty": ["1"]}, "faulty=0&", "^$"),
            ({"faulty": [1]}, "faulty=1&", r"select the nodes \[2\].*write \['1'\]"),
            ({"inputs": {"x": "b", 2: "a", 1: "a"}}, "inputs=a,a,b", "^$"),
            ({"positions": {"x": (5, 6), 2: (3, 4), 1: (1, 2)}}, "positions=1,2,3,4,5,6", "^$"),
            ({"inputs": ["b", "a", "a"]}, "inputs=b,a,a", r"order of the ids \(1, 2, 'x'"),
        ]:
            with self.subTest(settings):
                scenario, warned = self.run_with(**settings)
                self.assertIn(text, scenario)
                self.assertRegex(warned, warning)

    def test_a_sweep_varies_nodes(self):
        vary = {"faulty": [["x"], ["1"]]}
        table = bivouac.sweep("neighbours", edges=self.GRAPH, vary=vary, seeds=1)
        self.assertEqual(table.faulty.tolist(), [2, 0])

    def test_an_unknown_or_missing_node_is_named(self):
        self.assertRaisesRegex(
            ValueError, "'y' is not allowed. Use a node", self.run_with, faulty=["y"]
        )
        self.assertRaisesRegex(ValueError, "node 1 is missing", self.run_with, inputs={"x": "a"})


class ThePackage(unittest.TestCase):
    def test_a_table_of_runs_has_exact_seeds_categories_and_missing_values(self):
        with self.assertWarnsRegex(UserWarning, "2 of 4 runs were refused"):
            runs = bivouac.sweep(SPLIT, vary={"t": [0, 7]}, seeds=2)
        types = ["int64", "int64", "int64", "category", "uint64", "bool", "category"]
        self.assertEqual(list(map(str, runs.dtypes))[:7], types)
        self.assertEqual(runs.seed.tolist()[0], 16885718550908929278)  # It needs all 64 bits.
        verdicts = ["held", "violated", "vacuous", "open"]
        self.assertEqual(list(runs.agreement.cat.categories), verdicts)
        for column in (runs.agreement, runs.messages):
            self.assertEqual(column.isna().tolist(), [False, False, True, True])

    def test_a_run_has_its_verdict_and_its_trace(self):
        run = bivouac.run("v=2&alg=om&n=4&t=1")
        self.assertEqual(run.verdict, dict(agreement="held", validity="held", termination="held"))
        self.assertEqual(((run.trace.kind == "send").sum(), run.messages), (9, 9))
        self.assertRegex(repr(run), r"^Run\(scenario='v=2&.*, rounds=2, messages=9\)$")

    def test_a_trace_has_integer_ids_and_the_fields_of_messages(self):
        def start(me):
            if me.id == 1:
                me.send(0, 7, kind="ask", term=2, tip=(1, {"x"}), ms="late")

        trace = bivouac.run(bivouac.program(start, n=2, inputs=[1, 2])).trace
        [sent] = trace[trace.kind == "send"].itertuples()
        self.assertEqual((sent.node, sent.peer, sent.value, sent.message_kind), (1, 0, 7, "ask"))
        self.assertEqual((sent.term, sent.tip, sent.message_ms), (2, "(1, ['x'])", "late"))
        self.assertEqual({str(trace[name].dtype) for name in ("node", "peer", "term")}, {"Int64"})

    def test_states_have_a_row_for_each_change_and_a_column_for_each_field(self):
        def start(me):
            me.state = {"term": 1, "role": "candidate", "node": 9}
            me.wake_in(2 + me.id)

        def wake(me, name):
            me.state = {"term": 2, "role": "candidate", "log": [(2, "x")]}

        def show(me):
            return me.state

        states = bivouac.run(bivouac.program(start, wake, show, n=2)).states
        self.assertEqual(
            states.to_csv(index=False, sep=";").splitlines(),
            [
                "ms;node;term;role;state_node;log",
                "0.0;0;1;candidate;9;",
                "0.0;1;1;candidate;9;",
                "2.0;0;2;candidate;;[(2, 'x')]",
                "3.0;1;2;candidate;;[(2, 'x')]",
            ],
        )
        self.assertEqual(states.term.dtype, "Int64")

    def test_states_are_complete_even_if_they_are_large_or_change_at_one_time(self):
        def start(me):
            me.log = ["x" * 20_000, me.now]
            if me.now < 500:
                me.wake_in(1)

        run = bivouac.run(bivouac.program(start, "def wake(me, name): start(me)", n=1))
        self.assertEqual(run.states.ms.tolist(), list(range(501)))
        count = "def start(me): me.term = 0; me.wake_in(1, 'a'); me.wake_in(1, 'b')"
        run = bivouac.run(bivouac.program(count, "def wake(me, name): me.term += 1", n=1))
        self.assertEqual(run.states.term.tolist(), [0, 1, 2])

    def test_a_trace_drops_no_field_because_of_its_name(self):
        start = "def start(me): me.send(1 - me.id, kind=7, message_row=1, row=2)"
        trace = bivouac.run(bivouac.program(start, n=2)).trace
        sent = trace[trace.kind == "send"].iloc[0]
        self.assertEqual(
            (sent.message_kind, sent.message_row, sent.message_message_row), ("7", 1, 2)
        )

    def test_only_a_vote_beyond_the_limit_omits_its_messages_and_it_warns(self):
        run = bivouac.run("neighbours", n=257, rounds=1)
        with warnings.catch_warnings(action="error"):
            self.assertEqual((run.trace.kind == "send").sum(), run.messages)
        run = bivouac.run("neighbours", n=2000, graph="complete", sample=1, rounds=1)
        with self.assertWarnsRegex(bivouac.BivouacWarning, "omits the messages"):
            self.assertGreaterEqual((run.trace.kind == "hold").sum(), 2000)
        with self.assertWarnsRegex(bivouac.BivouacWarning, "omits all states"):
            self.assertTrue(run.states.empty)

    def test_a_sweep_transfers_the_scenario_of_a_cell_only_once(self):
        arguments = ["om", "--vary=strategy=flip,split", "t=1", "--seeds=70", "--each=run"]
        self.assertEqual(call("sweep", *arguments, "--format=json").output.count(b"alg=om"), 2)
        runs = bivouac.sweep("om", t=1, vary={"strategy": ["flip", "split"]}, seeds=70)
        self.assertEqual(runs.strategy.tolist(), ["flip"] * 70 + ["split"] * 70)
        self.assertTrue(all(row.strategy in row.scenario for row in runs.itertuples()))

    def test_a_link_names_the_page_the_scenario_and_the_digest(self):
        run = bivouac.run("om", n=4, t=1)
        page, fragment = run.link.split("#")
        self.assertIn(b"<title>Bivouac", urllib.request.urlopen(page).read())
        self.assertEqual(fragment, "v=2&alg=om&n=4&t=1&d=85f17a052067e5a1")
        self.assertEqual(bivouac.run(run.link).digest, run.digest)

    def test_a_sweep_has_no_columns_of_other_algorithms(self):
        own = {"om": "heard_attack", "ben-or": "tosses", "lottery": "forks", "raft": "error"}
        for name in [*own, "gossip"]:
            columns = set(bivouac.sweep(name, seeds=1)) & set(own.values())
            self.assertEqual(columns, {own[name]} if name in own else set())

    @slow
    def test_the_examples_of_the_readme_run(self):
        blocks = re.findall(r"```python\n(.*?)```", README.read_text("utf-8"), re.DOTALL)
        self.assertEqual(len(blocks), 1)
        exec(blocks[0], {})

    def test_a_program_is_a_text_or_functions(self):
        def start(me):
            me.decide(me.input)

        scenario = bivouac.program(start, n=2, inputs=["a", "b"])
        text = "def start(me):\n    me.decide(me.input)\n"
        self.assertEqual(scenario, bivouac.program(text, n=2, inputs=["a", "b"]))
        self.assertEqual(bivouac.run(scenario).decisions, ["a", "b"])
        self.assertEqual(list(bivouac.sweep(scenario, seeds=5).agreement), ["violated"] * 5)
        model = {"faults": "crash", "timing": "sync", "problem": "consensus"}
        found = bivouac.check(bivouac.program(start, n=2), **model)
        self.assertEqual(found.violation.property, "agreement")
        [payment] = bivouac.run("gossip", n=7, client="conflicting").report["payments"]
        after = bivouac.run(payment["decide"]["program"], py=text)
        self.assertEqual(after.decisions, payment["inputs"][:7])

    def test_a_notebook_saves_a_summary_of_a_run_and_not_the_page(self):
        data, widget = outputs_of(bivouac.run("v=2&alg=om&n=3&t=1"))
        self.assertLess(len(json.dumps([data, widget])), 10_000)
        scenario, verdicts, counts = data["text/plain"].splitlines()
        self.assertEqual(scenario, "v=2 alg=om n=3 t=1")
        self.assertIn("validity violated", verdicts)
        # The commander sends two orders, and each lieutenant passes its order on.
        self.assertRegex(counts, r"^Messages sent: 4\. ")

    def test_the_summary_of_a_vote_without_decisions_has_its_verdicts(self):
        run = bivouac.run("neighbours", n=16, tie="own")
        [data] = outputs_of(run, allow_stdin=False)
        self.assertIn(f"convergence {run.verdict['convergence']}", data["text/html"])

    def test_a_batch_tool_gets_no_widget_because_it_would_save_the_page(self):
        with patch("bivouac._notebook.HTML") as widget:
            self.assertEqual(len(outputs_of(bivouac.run("om"), allow_stdin=False)), 1)
        widget.assert_not_called()

    def test_every_algorithm_and_the_longest_program_can_be_shown_in_a_notebook(self):
        longest = bivouac.program("def start(me): me.decide('a')\n#".ljust(8215, "\U00020000"))
        names = [algorithm["name"] for algorithm in bivouac.describe()["algorithms"]]
        self.assertIn("raft", names)
        for text in [longest.removeprefix("v=2&"), *(f"alg={name}&n=5" for name in names)]:
            with self.subTest(text[:40]):
                run = bivouac.run(text)
                self.assertEqual(run.scenario, f"v=2&{text}")
                self.assertLess(len(outputs_of(run)[0]["text/html"]), 1000)

    def test_a_program_that_fails_raises_an_error(self):
        scenario = bivouac.program("def start(me):\n  print(1)\n  me.decide('a')\n  1//0", n=1)
        with self.assertRaisesRegex(bivouac.BivouacError, "At 0 ms.* node 0.*line 4") as raised:
            bivouac.run(scenario)
        self.assertEqual(raised.exception.__notes__, ["node 0 printed at 0 ms: 1"])
        with self.assertWarnsRegex(UserWarning, "5 of 5 runs raised an error"):
            self.assertEqual(bivouac.sweep(scenario, seeds=5).error.sum(), 5)

    def test_a_property_in_python_has_a_verdict_and_a_column(self):
        text = "def start(me): me.x = 0\ndef invariant_x(nodes): return nodes[0].x == 1"
        scenario = bivouac.program(text, n=1, problem="custom")
        self.assertEqual(bivouac.run(scenario).verdict, {"invariant_x": "violated"})
        column = bivouac.sweep(scenario, seeds=2).invariant_x
        self.assertEqual((list(column), len(column.cat.categories)), (["violated"] * 2, 4))
        with self.assertRaisesRegex(bivouac.ProgramError, "property “x” raises an error.*line 2"):
            bivouac.run(bivouac.program(text.replace("[0]", "[1]"), n=1))

    def test_each_value_that_varies_is_one_cell(self):
        for values, cells in [
            (["0,1", "5,6"], ["0,1", "5,6"]),
            ([[0, 1], [0, 10], []], ["0,1", "0,10", ""]),
            ("5,6", ["5,6"]),
            (range(2), [0, 1]),
        ]:
            table = bivouac.sweep("alg=om&n=11", vary={"faulty": values}, seeds=1)
            self.assertEqual(table.faulty.tolist(), cells)

    def test_no_setting_is_silently_ignored(self):
        for function in (bivouac.run, bivouac.sweep):
            with self.assertRaisesRegex(bivouac.BivouacError, r"traitors: .* Did you mean t\?"):
                function("alg=om&n=3&traitors=1")
        with self.assertWarnsRegex(bivouac.BivouacWarning, "ttl: .* has no effect") as said:
            bivouac.run("alg=gossip&n=5&ttl=5")
        self.assertEqual(said.filename, __file__)

    def test_no_repr_contains_the_program(self):
        scenario = bivouac.program("def start(me): me.decide(me.input)", n=2, inputs=["a", "b"])
        run = bivouac.run(scenario)
        model = {"faults": "crash", "timing": "sync", "problem": "consensus"}
        found = bivouac.check(scenario, **model)
        for one in (scenario, run, run.report, found.report):
            self.assertRegex(repr(one), "^[^%]*py=…[^%]*$")
        self.assertEqual(bivouac.run(run.scenario), run)

    def test_a_refusal_says_what_is_allowed(self):
        with self.assertRaisesRegex(bivouac.BivouacError, "from 0 to 4"):
            bivouac.run("v=2&alg=om&n=4&t=9")


class Parquet(unittest.TestCase):
    def assert_is_read_as_written(self, table):
        pandas.testing.assert_frame_equal(
            pandas.read_parquet(io.BytesIO(table.to_parquet())), table
        )

    @slow
    def test_the_tables_of_every_algorithm(self):
        for name in [algorithm["name"] for algorithm in bivouac.describe()["algorithms"]]:
            with self.subTest(name):
                run = bivouac.run(name, n=5)
                for table in (run.trace, run.states, bivouac.sweep(run, seeds=2)):
                    self.assert_is_read_as_written(table)

    def test_values_of_different_types_become_texts(self):
        def start(me):
            me.value = me.input
            me.send(1 - me.id, me.input, large=2**70, half=me.id / 2, first=me.id == 0)

        run = bivouac.run(bivouac.program(start, n=2, inputs=[3, (1, "x")]))
        sent = run.trace.loc[run.trace.kind == "send", ["value", "large", "half", "first"]]
        rows = [["3", str(2**70), 0, True], ["(1, 'x')", str(2**70), 0.5, False]]
        self.assertEqual(sent.to_numpy().tolist(), rows)
        self.assertEqual(run.states.value.tolist(), ["3", "(1, 'x')"])
        self.assert_is_read_as_written(run.trace)
        self.assert_is_read_as_written(run.states)

    def test_a_sweep_with_refused_runs_and_with_values_of_different_types(self):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "first.py"
        path.write_text("def start(me): me.decide(me.input)")
        vary = {"t": [0, 9], "loss": [0, "5%"], "faulty": [0, [0, 1], []], "py": [path]}
        with self.assertWarnsRegex(UserWarning, "were refused"):
            self.assert_is_read_as_written(bivouac.sweep(alg="program", n=4, vary=vary, seeds=1))


class ChangedDecision(Exception):
    """A node has decided a second, different value."""


class NodeInCPython:
    """The part of `me` that the election uses. It records what it sends."""

    def __init__(self, id, inputs):
        self.id, self.n, self.input = id, len(inputs), inputs[id]
        self.decision, self.sent, self.to_itself = None, [], []

    def send(self, to, value, **fields):
        message = SimpleNamespace(sender=self.id, to=to, value=value, fields=fields, **fields)
        (self.to_itself if to == self.id else self.sent).append(message)

    def broadcast(self, value, **fields):
        for to in range(self.n):
            self.send(to, value, **fields)

    def decide(self, value):
        if self.decision not in (None, value):
            raise ChangedDecision
        self.decision = value

    def wake_in(self, ms, name):
        """The run in Bivouac says when timers fire."""


def replay_in_cpython(source, inputs, events, states):
    """Calls a program's handlers in the order of a run. Returns its nodes, and the node that has
    changed its decision, if one has."""
    program, nodes = {}, [NodeInCPython(id, inputs) for id in range(len(inputs))]
    exec(source, program)
    sends = events[events.kind == "send"]
    nth = dict(zip(sends.message, sends.groupby("node").cumcount(), strict=True))
    calls = pandas.concat([states[states.kind == "timer_fired"], events[events.kind == "arrive"]])
    for me in nodes:
        program["start"](me)
    for row in calls.sort_values("ms", kind="stable").itertuples():
        me = nodes[row.node]
        try:
            if row.kind == "arrive":
                program["receive"](me, nodes[int(row.peer)].sent[nth[row.message]])
            else:
                program["wake"](me, row.name)
            while me.to_itself:
                program["receive"](me, me.to_itself.pop(0))
        except ChangedDecision:
            return nodes, me.id
    return nodes, None


def decision_of(*parts):
    """What the only node decides in a program of these parts."""
    return bivouac.run(bivouac.program(*parts, n=1, problem="agreement")).decisions[0]


def names_of_cell(cell):
    """The variables of a new notebook after this cell has run."""
    config = Config({"HistoryManager": {"enabled": False}})
    with tempfile.TemporaryDirectory() as folder, patch.dict(sys.modules):
        shell = InteractiveShell(ipython_dir=folder, config=config)
        shell.run_cell(cell).raise_error()
    return SimpleNamespace(**shell.user_ns)


class ProgramOfFunctions(unittest.TestCase):
    """`program` sends the code that Python would run, or refuses it."""

    def assert_refused(self, pattern, *parts):
        with self.assertRaisesRegex(bivouac.BivouacError, pattern):
            bivouac.program(*parts)

    def test_a_wrapper_is_refused(self):
        def start(me):
            me.decide("a")

        @functools.wraps(start)
        def wrapper(me):
            me.decide("b")

        def plain_wrapper(me):
            start(me)

        plain_wrapper.__name__ = "start"
        for part in [wrapper, functools.cache(start), plain_wrapper]:
            self.assert_refused("start .*wrapper.*as a string", part)

    def test_only_a_def_is_a_function(self):
        class Node:
            def start(self, me):
                me.decide("a")

        for part in [lambda me: None, Node, Node().start, functools.partial(Node.start, 0), max]:
            self.assert_refused("def.*as a string", part)

    def test_a_variable_that_hides_a_built_in_is_refused(self):
        cell = names_of_cell(
            "max = min\ndef start(me):\n    me.decide([max(x) for x in ['ab']][0])"
        )
        self.assert_refused("start uses max.*as a part", cell.start)
        self.assertEqual(decision_of("max = min", cell.start), "a")

        def closure(max):
            def start(me):
                me.decide(max("ab"))

            return start

        def default(max):
            def start(me, choose=max):
                me.decide(choose("ab"))

            return start

        for make in (closure, default):
            self.assert_refused("start uses max", make(min))
            self.assertEqual(decision_of(make(max)), "b")

    def test_a_name_must_be_defined_by_a_part(self):
        def choose():
            return json.loads('"b"')

        def start(me: bivouac.Node):
            me.decide(choose())

        self.assert_refused("start uses choose", start)
        self.assert_refused("choose uses json.*import json", start, choose)
        self.assertEqual(decision_of("import json", start, choose), "b")
        other = names_of_cell("def choose(): return 'a'").choose
        self.assert_refused("start uses choose", start, other)

    def test_a_global_variable_may_not_have_a_value_outside_the_program(self):
        cell = "def start(me):\n    global seen\n    seen = 'b'\n    me.decide(seen)\n"
        self.assertEqual(decision_of(names_of_cell(cell).start), "b")
        self.assert_refused("start uses seen", names_of_cell(cell + "seen = 'a'").start)

    def test_a_function_whose_file_has_changed_is_refused(self):
        source = "import math\ndef start(me):\n    me.decide('ab'[math.floor(1 - 1)])\n"
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "algorithm.py"
            path.write_text(source)
            start = runpy.run_path(str(path))["start"]
            self.assertEqual(decision_of("import math", start), "a")
            path.write_text(source.replace("1 - 1", "1"))
            self.assert_refused("start .*Reload", "import math", start)
        self.assert_refused("start .*as a string", "import math", start)

    def test_a_cell_may_import_what_its_functions_use(self):
        cell = names_of_cell("import math\ndef start(me):\n    me.decide('ab'[math.floor(1.5)])")
        self.assertEqual(decision_of("import math", cell.start), "b")

    def test_a_string_of_several_lines_keeps_its_spaces(self):
        def start(me):
            text = """a
            b
"""
            me.decide("b" if text == "a\n" + 12 * " " + "b\n" else "a")

        def indented(me):
            text = f"""{me.id}
            b"""
            me.decide("b" if text == "0\n" + 12 * " " + "b" else "a")

        self.assertEqual(decision_of(indented, "start = indented"), "b")
        self.assertEqual(decision_of(start), "b")
        blank = "def start(me):\n  me.decide('b' if '''\n  \n''' == '\\n  \\n' else 'a')"
        self.assertEqual(decision_of(blank), "b")


class OrdinaryProgram(unittest.TestCase):
    def test_a_wrong_election_decides_or_fails_as_in_cpython(self):
        source, inputs, ends = ELECTION.read_text(), list("aabab"), set()
        # With some seeds a node is a candidate for ever, so all nodes crash after a second.
        crashes = [f"crash-{node}-at-1s" for node in range(5)]
        for seed in range(1, 21):
            scenario = bivouac.program(
                source, n=5, f=1, t=0, inputs=inputs, seed=seed, schedule=crashes
            )
            report, events, states = (
                io.BytesIO(call("run", scenario, "--format", format).output)
                for format in ("json", "csv", "states")
            )
            report, events, states = json.load(report), *map(pandas.read_csv, (events, states))
            error = report["output"]["error"]
            nodes, failed = replay_in_cpython(source, inputs, events, states)
            with self.subTest(scenario=str(scenario)):
                self.assertEqual(error and error["node"], failed)
                self.assertEqual(report["decisions"], [me.decision for me in nodes])
                for me in nodes:
                    sends = events[(events.kind == "send") & (events.node == me.id)]
                    sent = list(zip(sends.peer, map(json.loads, sends.fields), strict=True))
                    self.assertEqual(sent, [(one.to, one.fields) for one in me.sent])
            ends.add("error" if error else frozenset(report["decisions"]))
        self.assertLessEqual({"error", frozenset("a"), frozenset("b")}, ends)


class FromSources(unittest.TestCase):
    def test_the_build_names_exactly_the_missing_tools(self):
        backend = runpy.run_path(README.with_name("build_backend.py"))
        for command, name in [("cargo", "Rust"), ("node", "Node"), ("npm", "npm")]:
            with (
                patch("shutil.which", command.__ne__),
                self.assertRaisesRegex(SystemExit, f"install: {name}[^,]*$"),
            ):
                backend["build_wheel"]("nowhere")

    @unittest.skipUnless((README.parents[2] / ".git").exists(), "needs a clone")
    def test_a_source_distribution_has_the_page_the_core_and_its_backend(self):
        backend = runpy.run_path(README.with_name("build_backend.py"))
        with tempfile.TemporaryDirectory() as folder:
            name = backend["build_sdist"](folder)
            with tarfile.open(Path(folder) / name) as archive:
                files = {path.partition("/")[2]: path for path in archive.getnames()}
                project = tomllib.load(archive.extractfile(files["pyproject.toml"]))["build-system"]
        self.assertEqual(name, f"bivouac-{bivouac.__version__}.tar.gz")
        module = f"{project['backend-path'][0]}/{project['build-backend']}.py"
        self.assertLessEqual({module, "PKG-INFO", "Cargo.lock", "www/index.html"}, files.keys())


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
