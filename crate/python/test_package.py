"""The functions and the widget of the package. Its tables must be those of the command."""

import io
import re
import subprocess
import sys
import unittest
from pathlib import Path
from unittest.mock import patch
from xml.etree import ElementTree

import bivouac
import pandas
from bivouac._command import _executable

README = Path(__file__).parent / "README.md"
SPLIT = "v=1&alg=benor&n=6&adv=split&rounds=40"


def outputs_of(scene):
    with patch("bivouac._scene.display") as display:
        scene._ipython_display_()
    return [call.args[0] for call in display.call_args_list]


class Check(unittest.TestCase):
    def test_a_counterexample_is_a_result_and_replays(self):
        text = "# bivouac: n=3 faults=crash timing=sync\ndef start(me): me.decide('a')"
        scenario = bivouac.program(text)
        found = bivouac.check(scenario, problem="consensus")
        self.assertEqual((found["property"], found["model"]["n"]), ("validity", 3))
        self.assertEqual(bivouac.run(found["scenario"]).report["violation"], found["violation"])
        self.assertEqual(bivouac.check(scenario, 50, problem="agreement")["result"], "not_found")
        found = bivouac.check(scenario, exhaustive=True, memory=10, problem="agreement")
        self.assertEqual(found["result"], "holds")
        with self.assertRaisesRegex(bivouac.BivouacError, "first line"):
            bivouac.check(scenario)


class ThePackage(unittest.TestCase):
    def test_a_sweep_is_the_commands_table(self):
        words = ["sweep", SPLIT, "--vary", "t=0.1.2", "--seeds", "20", "--format", "csv"]
        printed = subprocess.run([_executable(), *words], capture_output=True, check=True).stdout
        table = bivouac.sweep(SPLIT, vary={"t": range(3)}, seeds=20)
        pandas.testing.assert_frame_equal(table, pandas.read_csv(io.BytesIO(printed)))
        runs = bivouac.sweep(SPLIT, vary={"t": range(3)}, seeds=20, each="run")
        agreed = (runs.agreement == "held").groupby(runs.t).sum()
        self.assertEqual(agreed.tolist(), table.agreed.tolist())

    def test_a_table_of_runs_has_exact_seeds_categories_and_missing_values(self):
        with self.assertWarnsRegex(UserWarning, "2 of 4 runs were refused"):
            runs = bivouac.sweep(SPLIT, vary={"t": [0, 7]}, seeds=2, each="run")
        types = ["int64", "int64", "int64", "category", "uint64", "bool", "category"]
        self.assertEqual(list(map(str, runs.dtypes))[:7], types)
        self.assertEqual(runs.seed.tolist()[0], 16885718550908929278)  # As in docs/sweeps.md.
        self.assertEqual(list(runs.agreement.cat.categories), ["held", "violated", "undecided"])
        for column in (runs.agreement, runs.messages):
            self.assertEqual(column.isna().tolist(), [False, False, True, True])

    def test_a_run_has_its_verdict_and_its_trace(self):
        run = bivouac.run("v=1&alg=om&n=4&t=1")
        self.assertEqual(run.verdict["agreement"], "held")
        self.assertEqual((run.trace.kind == "send").sum(), run.report["messages"]["sent"])

    def test_the_examples_of_the_readme_run(self):
        blocks = re.findall(r"```python\n(.*?)```", README.read_text(), re.DOTALL)
        self.assertEqual(len(blocks), 1)
        exec(blocks[0], {})

    def test_a_program_is_a_text_or_functions(self):
        def start(me):
            me.decide(me.input)

        scenario = bivouac.program(start, settings="n=2&inputs=a.b")
        text = "def start(me):\n    me.decide(me.input)\n"
        self.assertEqual(scenario, bivouac.program(text, settings="n=2&inputs=a.b"))
        self.assertEqual(bivouac.run(scenario).decisions, ["a", "b"])
        self.assertEqual(bivouac.sweep(scenario, seeds=5).disagreed.tolist(), [5])
        model = {"faults": "crash", "timing": "sync", "problem": "consensus"}
        found = bivouac.check(bivouac.program(start, settings="n=2"), **model)
        self.assertEqual(found["property"], "agreement")
        after = bivouac.run(bivouac.program(start, settings="alg=gossip&n=7&produce_count=1"))
        [payment] = after.report["instances"]
        self.assertEqual(payment["decisions"], payment["inputs"])

    def test_without_javascript_a_scene_is_a_picture(self):
        data, _ = outputs_of(bivouac.Scene("v=1&alg=om&n=3&t=1"))
        heading, _, *nodes = ElementTree.fromstring(data["image/svg+xml"]).itertext()
        self.assertIn("validity violated", heading)
        self.assertEqual(nodes, ["–", "0", "R", "1", "A", "2: faulty"])

    def test_every_algorithm_and_the_longest_program_can_be_a_scene(self):
        longest = bivouac.program("def start(me): me.decide('a')\n#".ljust(8215, "\U00020000"))
        names = [algorithm["name"] for algorithm in bivouac.describe()["algorithms"]]
        self.assertIn("raft", names)
        for text in [longest.removeprefix("v=1&"), *(f"alg={name}&n=5" for name in names)]:
            with self.subTest(text[:40]):
                scene = bivouac.Scene(text)
                self.assertEqual(scene.scenario, f"v=1&{text}")
                ElementTree.fromstring(outputs_of(scene)[0]["image/svg+xml"])

    def test_a_program_that_fails_has_no_verdict(self):
        scenario = bivouac.program(
            "def start(me):\n  print(1)\n  me.decide('a')\n  1//0", settings="n=1"
        )
        for function in (lambda text: bivouac.Scene(text).result, bivouac.run):
            with self.assertRaisesRegex(bivouac.BivouacError, "node 0, tick 0.*line 4") as raised:
                function(scenario)
        self.assertEqual(raised.exception.__notes__, ["node 0 printed at tick 0: 1"])
        with self.assertWarnsRegex(UserWarning, "failed in 5 of 5 runs"):
            self.assertEqual(bivouac.sweep(scenario, seeds=5).errors.tolist(), [5])
            self.assertEqual(bivouac.sweep(scenario, seeds=5, each="run").error.sum(), 5)
        self.assertIn("No verdict", outputs_of(bivouac.Scene(scenario))[0]["image/svg+xml"])

    def test_each_value_that_varies_is_one_cell(self):
        for values, cells in [
            (["0.1", "5.6"], ["0.1", "5.6"]),
            ([[0, 1], [0, 10], []], ["0.1", "0.10", ""]),
            ("5.6", ["5.6"]),
            (range(2), [0, 1]),
        ]:
            for each in ("cell", "run"):
                table = bivouac.sweep("alg=om&n=11", vary={"bad": values}, seeds=1, each=each)
                self.assertEqual(table.bad.tolist(), cells)

    def test_no_setting_is_silently_ignored(self):
        for function in (bivouac.run, bivouac.sweep, bivouac.search, bivouac.Scene):
            with self.assertRaisesRegex(bivouac.BivouacError, r"traitors: .* key is t\."):
                function("alg=om&n=3&traitors=1")
        with self.assertWarnsRegex(UserWarning, "part_from: this setting changes nothing"):
            bivouac.run("alg=gossip&n=5&part_from=5")
        with self.assertRaisesRegex(TypeError, "hieght"):
            bivouac.Scene("alg=om&n=3", hieght=300)

    def test_no_repr_contains_the_program(self):
        scenario = bivouac.program("def start(me): me.decide(me.input)", settings="n=2&inputs=a.b")
        run = bivouac.run(scenario)
        model = {"faults": "crash", "timing": "sync", "problem": "consensus"}
        found = bivouac.check(scenario, **model)
        for one in (scenario, run, run.report, found, bivouac.Scene(scenario)):
            self.assertRegex(repr(one), "^[^%]*py=…[^%]*$")
        self.assertEqual(bivouac.run(run.scenario), run)

    def test_a_refusal_says_what_is_allowed(self):
        with self.assertRaisesRegex(bivouac.BivouacError, "from 0 to 4"):
            bivouac.run("v=1&alg=om&n=4&t=9")
        with self.assertRaisesRegex(bivouac.BivouacError, "from 0 to 3"):
            bivouac.Scene("v=1&alg=om&n=4", selection=4)


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
