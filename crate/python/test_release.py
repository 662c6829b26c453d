"""The files of a release: the wheel by itself, on Dask and in JupyterLab, and the zip of the site."""

import io
import logging
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import sysconfig
import tempfile
import time
import unittest
import urllib.request
import venv
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import bivouac
import nbformat
import pandas
from bivouac._command import executable
from distributed import Client
from nbclient import NotebookClient
from playwright.sync_api import expect, sync_playwright

ROOT = Path(__file__).parents[2]
NOTEBOOK = ROOT / "docs" / "notebooks" / "agreement.ipynb"
SCRIPTS = Path(sysconfig.get_path("scripts"))
PORT = 8920
ADDRESS = f"http://127.0.0.1:{PORT}"
SERVER = ["lab", "--no-browser", "--allow-root", "--ip=127.0.0.1", "--IdentityProvider.token="]


def new_page(test):
    playwright = test.enterContext(sync_playwright())
    program = os.environ.get("CHROMIUM") or shutil.which("chromium")
    flags = ["--disable-background-networking", "--disable-component-update"]
    browser = playwright.chromium.launch(executable_path=program, args=flags)
    test.addCleanup(browser.close)
    page = browser.new_page()
    page.set_default_timeout(60_000)
    return page


class TheWheelAlone(unittest.TestCase):
    def test_it_checks_a_wrong_program_and_opens_the_counterexample(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        venv.create(folder, with_pip=True)
        [wheel] = Path(os.environ["RELEASE"]).glob("*.whl")
        subprocess.run([folder / "bin/pip", "install", "-q", "--no-compile", wheel], check=True)
        shutil.copy(ROOT / "tests/data/corpus/wrong-paxos-own-value.py", folder / "paxos.py")
        # Neither Rust nor Node is on this path. The browser writes down which address it gets.
        browser = folder / "browser"
        browser.write_text('#!/bin/sh\necho "$1" > address.tmp && /bin/mv address.tmp address\n')
        browser.chmod(0o755)
        env = {"PATH": str(folder / "bin"), "BROWSER": str(browser)}
        within = {"cwd": folder, "env": env, "stdout": subprocess.PIPE, "text": True}
        script = "import bivouac; print(bivouac.check('paxos.py').violation.property)"
        self.assertEqual(subprocess.run(["python", "-c", script], **within).stdout, "agreement\n")
        checked = subprocess.run(["bivouac", "check", "paxos.py"], **within)
        command = shlex.split(re.search("To watch it: (.*)", checked.stdout)[1])
        server = self.enterContext(subprocess.Popen(command, **within))
        self.addCleanup(server.terminate)
        while server.poll() is None and not (folder / "address").exists():
            time.sleep(0.05)
        page = new_page(self)
        page.goto((folder / "address").read_text().strip())
        page.get_by_role("button", name="To the end").click()
        page.locator("[data-verdict-name=agreement][data-verdict=violated]").first.wait_for()


class OnDask(unittest.TestCase):
    def setUp(self):
        options = {"dashboard_address": None, "silence_logs": logging.CRITICAL}
        self.client = self.enterContext(Client(n_workers=2, threads_per_worker=1, **options))

    def sweep(self):
        grid = {"n": 9, "strategy": "split", "vary": {"t": [0, 1]}, "seeds": 2_000}
        return bivouac.sweep("ben-or", **grid, executor=self.client.get_executor(), progress=False)

    def assert_has_the_commands_rows(self, table):
        words = shlex.split("sweep ben-or n=9 strategy=split --vary t=0..1 --seeds 2000 --each run")
        csv = subprocess.run([executable(), *words], capture_output=True, check=True).stdout
        rows = pandas.read_csv(io.BytesIO(csv), dtype=table.dtypes.to_dict())
        self.assertEqual(len(rows), 4_000)
        pandas.testing.assert_frame_equal(table, rows)

    def test_two_workers_give_the_rows_of_the_command(self):
        self.assert_has_the_commands_rows(self.sweep())

    def test_they_do_so_if_one_is_killed_at_work(self):
        workers = self.client.run(os.getpid)
        table = self.enterContext(ThreadPoolExecutor()).submit(self.sweep)
        while not (busy := [name for name, tasks in self.client.processing().items() if tasks]):
            self.assertFalse(table.done(), "no worker was seen at work")
        os.kill(workers[busy[0]], signal.SIGKILL)
        self.assertFalse(table.done(), "the sweep was over before the worker was killed")
        self.assert_has_the_commands_rows(table.result())
        self.assertNotIn(workers[busy[0]], self.client.run(os.getpid).values())


class TheGuideToSweeps(unittest.TestCase):
    def test_its_python_reads_what_its_commands_wrote(self):
        guide = (ROOT / "docs/sweeps.md").read_text()
        blocks = re.findall(r"```(sh|python)\n(.*?)```", guide, re.DOTALL)
        self.assertGreaterEqual([language for language, _ in blocks].count("python"), 3)
        folder = self.enterContext(tempfile.TemporaryDirectory())
        env = {**os.environ, "PATH": f"{SCRIPTS}{os.pathsep}{os.environ['PATH']}"}
        for language, block in blocks:
            program = ["sh", "-ec"] if language == "sh" else [sys.executable, "-c"]
            subprocess.run([*program, block], cwd=folder, env=env, check=True, capture_output=True)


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
    """What each cell of a notebook shows as text, without progress bars: they depend on speed."""
    outputs = [output for cell in notebook.cells for output in cell.get("outputs", [])]
    outputs = [it for it in outputs if "%|" not in it.get("data", {}).get("text/plain", "")]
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
        cell = nbformat.v4.new_code_cell("import bivouac\nbivouac.run(alg='om', n=7, t=2)")
        notebook = nbformat.v4.new_notebook(cells=[cell])
        notebook.metadata.kernelspec = {"name": "python3", "display_name": "Python 3"}
        self.notebook, self.folder = notebook, Path(folder.name)
        nbformat.write(notebook, self.folder / "run.ipynb")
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

    def test_a_saved_notebook_shows_the_picture_without_its_kernel(self):
        saved = NotebookClient(self.notebook, store_widget_state=False).execute()
        nbformat.write(saved, self.folder / "saved.ipynb")
        page = new_page(self)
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

    def test_a_run_that_is_the_last_value_of_a_cell_plays(self):
        page = new_page(self)
        page.goto(f"{ADDRESS}/lab/tree/run.ipynb")
        page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
        cell = page.locator(".jp-Notebook .jp-Cell").first
        cell.locator(".cm-content").click()
        page.keyboard.press("Shift+Enter")
        frame = cell.frame_locator("iframe")
        expect(frame.get_by_role("heading", level=1)).to_contain_text("7 generals", timeout=60_000)
        frame.get_by_role("button", name="To the end").click()
        frame.locator("[data-verdict-name=agreement][data-verdict=held]").wait_for()
        expect(cell.get_by_alt_text("Agreement held")).to_have_css("display", "none")


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
