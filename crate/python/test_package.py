"""The files of a release: the installed package, whose tables are the command's, the notebook of docs/ in
it, a scene in JupyterLab, and the zip of the site."""

import io
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
import time
import unittest
import urllib.request
import zipfile
from pathlib import Path
from unittest.mock import patch
from xml.etree import ElementTree

import bivouac
import nbformat
import pandas
from nbclient import NotebookClient
from playwright.sync_api import expect, sync_playwright

ROOT = Path(__file__).parents[2]
README = Path(__file__).parent / "README.md"
NOTEBOOK = ROOT / "docs" / "notebooks" / "agreement.ipynb"
SPLIT = "v=1&alg=benor&n=6&adv=split&rounds=40"
SCRIPTS = Path(sysconfig.get_path("scripts"))
PORT = 8920
ADDRESS = f"http://127.0.0.1:{PORT}"
SERVER = ["lab", "--no-browser", "--allow-root", "--ip=127.0.0.1", "--IdentityProvider.token="]


def outputs_of(scene):
    with patch("bivouac._scene.display") as display:
        scene._ipython_display_()
    return [call.args[0] for call in display.call_args_list]


class ThePackage(unittest.TestCase):
    def test_a_sweep_is_the_commands_table(self):
        words = ["sweep", SPLIT, "--vary", "t=0.1.2", "--seeds", "20", "--format", "csv"]
        printed = subprocess.run([SCRIPTS / "bivouac", *words], capture_output=True, check=True).stdout
        table = bivouac.sweep(SPLIT, vary={"t": range(3)}, seeds=20)
        pandas.testing.assert_frame_equal(table, pandas.read_csv(io.BytesIO(printed)))
        runs = bivouac.sweep(SPLIT, vary={"t": range(3)}, seeds=20, each="run")
        agreed = (runs.agreement == "held").groupby(runs.t).sum()
        self.assertEqual(agreed.tolist(), table.agreed.tolist())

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
        self.assertIsNotNone(bivouac.search(scenario)["scenario"])
        after = bivouac.run(bivouac.program(start, settings="alg=gossip&n=7&produce_count=1"))
        [payment] = after.report["instances"]
        self.assertEqual(payment["decisions"], payment["inputs"])

    def test_without_javascript_a_scene_is_a_picture(self):
        data, _ = outputs_of(bivouac.Scene("v=1&alg=om&n=3&t=1"))
        heading, _, *nodes = ElementTree.fromstring(data["image/svg+xml"]).itertext()
        self.assertIn("validity violated", heading)
        self.assertEqual(nodes, ["–", "0", "R", "1", "A", "2: faulty"])

    def test_every_algorithm_and_the_longest_program_can_be_a_scene(self):
        longest = bivouac.program("def start(me): me.decide('a')\n#".ljust(8192, "\U00020000"))
        names = [algorithm["name"] for algorithm in bivouac.describe()["algorithms"]]
        self.assertIn("raft", names)
        for text in [longest.removeprefix("v=1&"), *(f"alg={name}&n=5" for name in names)]:
            with self.subTest(text[:40]):
                scene = bivouac.Scene(text)
                self.assertEqual(scene.scenario, f"v=1&{text}")
                ElementTree.fromstring(outputs_of(scene)[0]["image/svg+xml"])

    def test_a_program_that_fails_has_no_verdict(self):
        scenario = bivouac.program("def start(me):\n  print(1)\n  me.decide('a')\n  1//0", settings="n=1")
        for function in (bivouac.search, lambda text: bivouac.Scene(text).result, bivouac.run):
            with self.assertRaisesRegex(bivouac.BivouacError, "node 0, tick 0.*line 4") as raised:
                function(scenario)
        self.assertEqual(raised.exception.__notes__, ["node 0 printed at tick 0: 1"])
        with self.assertWarnsRegex(UserWarning, "failed in 5 of 5 runs"):
            self.assertEqual(bivouac.sweep(scenario, seeds=5).errors.tolist(), [5])
        self.assertIn("No verdict", outputs_of(bivouac.Scene(scenario))[0]["image/svg+xml"])

    def test_each_value_that_varies_is_one_cell(self):
        for values, cells in [(["0.1", "5.6"], ["0.1", "5.6"]), ([[0, 1], [0, 10], []], ["0.1", "0.10", ""]),
                              ("5.6", ["5.6"]), (range(2), [0, 1])]:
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
        for one in (scenario, run, run.report, bivouac.search(scenario), bivouac.Scene(scenario)):
            self.assertRegex(repr(one), "^[^%]*py=…[^%]*$")
        self.assertEqual(bivouac.run(run.scenario), run)

    def test_a_refusal_says_what_is_allowed(self):
        with self.assertRaisesRegex(bivouac.BivouacError, "from 0 to 4"):
            bivouac.run("v=1&alg=om&n=4&t=9")
        with self.assertRaisesRegex(bivouac.BivouacError, "from 0 to 3"):
            bivouac.Scene("v=1&alg=om&n=4", selection=4)


class TheZipOfTheSite(unittest.TestCase):
    def test_it_contains_the_site_that_the_tests_in_browsers_open(self):
        site = ROOT / "dist"
        files = {str(path.relative_to(site)): path.read_bytes() for path in site.rglob("*") if path.is_file()}
        [path] = Path(os.environ["RELEASE"]).glob("bivouac-site-*.zip")
        with zipfile.ZipFile(path) as release:
            self.assertEqual({name: release.read(name) for name in release.namelist()}, files)


def texts(notebook):
    """What each cell of a notebook shows as text."""
    outputs = [output for cell in notebook.cells for output in cell.get("outputs", [])]
    return [output.get("text") or output.data["text/plain"] for output in outputs]


class TheNotebook(unittest.TestCase):
    def test_it_gives_what_it_shows(self):
        notebook = nbformat.read(NOTEBOOK, as_version=4)
        shown = texts(notebook)
        self.assertGreater(len(shown), 5)
        self.assertEqual(texts(NotebookClient(notebook, kernel_name="python3").execute()), shown)


class InJupyterLab(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        cells = ["import bivouac\nscene = bivouac.Scene('v=1&alg=om&n=7&t=2', selection=3)\nscene",
                 "print(scene.result.verdict['agreement'], scene.t > 0, scene.selection)"]
        notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(cell) for cell in cells])
        notebook.metadata.kernelspec = {"name": "python3", "display_name": "Python 3"}
        self.notebook, self.folder = notebook, Path(folder.name)
        nbformat.write(notebook, self.folder / "scene.ipynb")
        options = [*SERVER, f"--port={PORT}", "--ServerApp.port_retries=0"]
        self.env = {**os.environ, "PATH": f"{SCRIPTS}{os.pathsep}{os.environ['PATH']}",
                    "JUPYTER_DATA_DIR": folder.name, "JUPYTER_CONFIG_DIR": folder.name}
        server = subprocess.Popen([SCRIPTS / "jupyter", *options], cwd=folder.name, env=self.env,
                                  stderr=subprocess.DEVNULL)
        self.addCleanup(server.wait)
        self.addCleanup(server.terminate)
        while server.poll() is None:
            try:
                urllib.request.urlopen(f"{ADDRESS}/api").close()
                return
            except OSError:
                time.sleep(0.2)
        self.fail("JupyterLab ended before it answered")

    def new_page(self):
        playwright = self.enterContext(sync_playwright())
        program = os.environ.get("CHROMIUM") or shutil.which("chromium")
        flags = ["--disable-background-networking", "--disable-component-update"]
        browser = playwright.chromium.launch(executable_path=program, args=flags)
        self.addCleanup(browser.close)
        page = browser.new_page()
        page.set_default_timeout(60_000)
        return page

    def test_a_saved_notebook_shows_the_picture_without_its_kernel(self):
        nbformat.write(NotebookClient(self.notebook).execute(), self.folder / "saved.ipynb")
        page = self.new_page()
        for is_trusted in (False, True):
            if is_trusted:
                subprocess.run([SCRIPTS / "jupyter-trust", self.folder / "saved.ipynb"], check=True,
                               capture_output=True, env=self.env)
            page.goto(f"{ADDRESS}/lab/tree/saved.ipynb")
            page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
            picture = page.locator(".jp-OutputArea-output img")
            expect(picture).to_be_visible(timeout=60_000)
            expect(picture).to_have_js_property("naturalWidth", 720)

    def test_a_scene_plays_and_python_knows_where_it_stands(self):
        page = self.new_page()
        page.goto(f"{ADDRESS}/lab/tree/scene.ipynb")
        page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
        first, second = (page.locator(".jp-Notebook .jp-Cell").nth(place) for place in (0, 1))
        first.locator(".cm-content").click()
        page.keyboard.press("Shift+Enter")
        scene = page.frame_locator("bivouac-scene iframe")
        scene.get_by_role("button", name="To the end").click()
        scene.get_by_text("Agreement").first.wait_for()
        expect(first.get_by_alt_text("Agreement held")).to_have_css("display", "none")
        second.locator(".cm-content").click()
        page.keyboard.press("Shift+Enter")
        second.locator(".jp-OutputArea-output").wait_for()
        self.assertEqual(second.locator(".jp-OutputArea-output").inner_text().strip(), "held True 3")


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
