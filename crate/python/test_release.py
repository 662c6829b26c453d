"""The files of a release: the notebook of docs/, a scene in JupyterLab, and the zip of the site."""

import os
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

import nbformat
from nbclient import NotebookClient
from playwright.sync_api import expect, sync_playwright

ROOT = Path(__file__).parents[2]
NOTEBOOK = ROOT / "docs" / "notebooks" / "agreement.ipynb"
SCRIPTS = Path(sysconfig.get_path("scripts"))
PORT = 8920
ADDRESS = f"http://127.0.0.1:{PORT}"
SERVER = ["lab", "--no-browser", "--allow-root", "--ip=127.0.0.1", "--IdentityProvider.token="]


class TheZipOfTheSite(unittest.TestCase):
    def test_it_contains_the_site_that_the_tests_in_browsers_open(self):
        site = ROOT / "dist"
        files = {
            str(path.relative_to(site)): path.read_bytes()
            for path in site.rglob("*")
            if path.is_file()
        }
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
        cells = [
            "import bivouac\nscene = bivouac.Scene('v=1&alg=om&n=7&t=2', selection=3)\nscene",
            "print(scene.result.verdict['agreement'], scene.t > 0, scene.selection)",
        ]
        notebook = nbformat.v4.new_notebook(
            cells=[nbformat.v4.new_code_cell(cell) for cell in cells]
        )
        notebook.metadata.kernelspec = {"name": "python3", "display_name": "Python 3"}
        self.notebook, self.folder = notebook, Path(folder.name)
        nbformat.write(notebook, self.folder / "scene.ipynb")
        options = [*SERVER, f"--port={PORT}", "--ServerApp.port_retries=0"]
        self.env = {
            **os.environ,
            "PATH": f"{SCRIPTS}{os.pathsep}{os.environ['PATH']}",
            "JUPYTER_DATA_DIR": folder.name,
            "JUPYTER_CONFIG_DIR": folder.name,
        }
        server = subprocess.Popen(
            [SCRIPTS / "jupyter", *options],
            cwd=folder.name,
            env=self.env,
            stderr=subprocess.DEVNULL,
        )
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
                subprocess.run(
                    [SCRIPTS / "jupyter-trust", self.folder / "saved.ipynb"],
                    check=True,
                    capture_output=True,
                    env=self.env,
                )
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
        self.assertEqual(
            second.locator(".jp-OutputArea-output").inner_text().strip(), "held True 3"
        )


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
