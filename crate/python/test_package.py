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
from xml.etree import ElementTree

import bivouac
import nbformat
import pandas
from nbclient import NotebookClient
from playwright.sync_api import sync_playwright

ROOT = Path(__file__).parents[2]
README = Path(__file__).parent / "README.md"
NOTEBOOK = ROOT / "docs" / "notebooks" / "agreement.ipynb"
SPLIT = "v=1&alg=benor&n=6&adv=split&rounds=40"
SCRIPTS = Path(sysconfig.get_path("scripts"))
PORT = 8920
ADDRESS = f"http://127.0.0.1:{PORT}"
SERVER = ["lab", "--no-browser", "--allow-root", "--ip=127.0.0.1", "--IdentityProvider.token="]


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
        data, _ = bivouac.Scene("v=1&alg=om&n=3&t=1")._repr_mimebundle_()
        heading, _, *nodes = ElementTree.fromstring(data["image/svg+xml"]).itertext()
        self.assertIn("validity violated", heading)
        self.assertEqual(nodes, ["–", "0", "R", "1", "A", "2: faulty"])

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
        nbformat.write(notebook, Path(folder.name) / "scene.ipynb")
        options = [*SERVER, f"--port={PORT}", "--ServerApp.port_retries=0"]
        env = {**os.environ, "PATH": f"{SCRIPTS}{os.pathsep}{os.environ['PATH']}"}
        server = subprocess.Popen([SCRIPTS / "jupyter", *options], cwd=folder.name, env=env,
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

    def test_a_scene_plays_and_python_knows_where_it_stands(self):
        with sync_playwright() as playwright:
            program = os.environ.get("CHROMIUM") or shutil.which("chromium")
            flags = ["--disable-background-networking", "--disable-component-update"]
            browser = playwright.chromium.launch(executable_path=program, args=flags)
            page = browser.new_page()
            page.set_default_timeout(60_000)
            page.goto(f"{ADDRESS}/lab/tree/scene.ipynb")
            page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
            first, second = (page.locator(".jp-Notebook .jp-Cell").nth(place) for place in (0, 1))
            first.locator(".cm-content").click()
            page.keyboard.press("Shift+Enter")
            scene = page.frame_locator("bivouac-scene iframe")
            scene.get_by_role("button", name="To the end").click()
            scene.get_by_text("Agreement").first.wait_for()
            second.locator(".cm-content").click()
            page.keyboard.press("Shift+Enter")
            second.locator(".jp-OutputArea-output").wait_for()
            self.assertEqual(second.locator(".jp-OutputArea-output").inner_text().strip(), "held True 3")
            browser.close()


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
