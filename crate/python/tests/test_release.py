"""The files of a release as people use them: the wheel, the command in it, and the zips."""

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

ROOT = Path(__file__).parents[3]
RELEASE = Path(os.environ["RELEASE"])
JUPYTERLAB = "jupyterlab==4.7.0"
NOTEBOOK = ROOT / "docs" / "notebooks" / "agreement.ipynb"
SCRIPTS = Path(sysconfig.get_path("scripts"))
PORT = 8920
ADDRESS = f"http://127.0.0.1:{PORT}"
SERVER = ["--no-browser", "--allow-root", "--ip=127.0.0.1", "--IdentityProvider.token="]
needs_shell = unittest.skipIf(os.name == "nt", "it needs a Unix shell. Run it in WSL.")


def new_page(test):
    playwright = test.enterContext(sync_playwright())
    flags = ["--disable-background-networking", "--disable-component-update"]
    browser = playwright.chromium.launch(executable_path=os.environ["CHROMIUM"], args=flags)
    test.addCleanup(browser.close)
    page = browser.new_page()
    page.set_default_timeout(60_000)
    return page


def notebook_of(*cells):
    notebook = nbformat.v4.new_notebook(cells=list(map(nbformat.v4.new_code_cell, cells)))
    notebook.metadata.kernelspec = {"name": "python3", "display_name": "Python 3"}
    return notebook


def see_the_end(page, verdict):
    """Plays a run to its end, and waits for this verdict on agreement."""
    page.locator("#timeline [role=slider][aria-disabled=false]").press("End", timeout=60_000)
    # A narrow bar has the single verdicts in a closed list.
    badge = page.locator(f"[data-verdict-name=agreement][data-verdict={verdict}]").first
    badge.wait_for(state="attached")


class WithoutRustAndNode(unittest.TestCase):
    """The wheel and JupyterLab in a new environment. Nothing else is on the path."""

    @classmethod
    def setUpClass(cls):
        # On Windows, a kernel that is still ending locks its files.
        folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        cls.folder = Path(cls.enterClassContext(folder))
        venv.create(cls.folder / "venv", with_pip=True)
        cls.scripts = cls.folder / "venv" / SCRIPTS.name
        own = dict.fromkeys(["JUPYTER_DATA_DIR", "JUPYTER_CONFIG_DIR"], str(cls.folder))
        cls.env = {**os.environ, **own, "PATH": str(cls.scripts)}
        cls.env["BIVOUAC_BROWSER"] = os.environ["CHROMIUM"]
        [wheel] = RELEASE.glob("*.whl")
        cls.printed("pip", "install", "--no-compile", f"{wheel}[figures]", JUPYTERLAB)
        shutil.copy(
            ROOT / "tests/data/corpus/wrong-floodset-f-rounds.py", cls.folder / "floodset.py"
        )
        cls.start_jupyterlab()

    @classmethod
    def printed(cls, program, *arguments, code=0):
        """The output of a program of the environment, which must end with this code."""
        # Windows does not look for a program on the path of `env`.
        words = [cls.scripts / program, *arguments]
        done = subprocess.run(words, cwd=cls.folder, env=cls.env, capture_output=True)
        assert done.returncode == code, done.stderr
        return done.stdout.decode(errors="replace")

    @classmethod
    def start_jupyterlab(cls):
        words = [cls.scripts / "jupyter-lab", *SERVER, f"--port={PORT}", "--port-retries=0"]
        server = subprocess.Popen(words, cwd=cls.folder, env=cls.env, stderr=subprocess.DEVNULL)
        cls.addClassCleanup(server.wait)
        cls.addClassCleanup(server.terminate)
        while server.poll() is None:
            try:
                return urllib.request.urlopen(f"{ADDRESS}/api").close()
            except OSError:
                time.sleep(0.2)
        raise AssertionError("JupyterLab ended before it answered")

    def open_notebook(self, name):
        """Opens it alone, in a workspace of its own."""
        page = new_page(self)
        page.goto(f"{ADDRESS}/lab/workspaces/{Path(name).stem}/tree/{name}")
        page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
        return page

    def run_cell(self, name, code):
        nbformat.write(notebook_of(f"import bivouac\n{code}"), self.folder / name)
        page = self.open_notebook(name)
        cell = page.locator(".jp-Notebook .jp-Cell").first
        cell.locator(".cm-content").click()
        page.keyboard.press("Shift+Enter")
        return cell

    def test_neither_rust_nor_node_is_found(self):
        for tool in ("cargo", "rustc", "node", "npm"):
            self.assertIsNone(shutil.which(tool, path=self.env["PATH"]))

    def test_a_run_that_is_the_last_value_of_a_cell_plays(self):
        cell = self.run_cell("run.ipynb", "bivouac.run(alg='om', n=7, t=2)")
        frame = cell.frame_locator("iframe")
        expect(frame.locator("#stage [role=option]")).to_have_count(7, timeout=60_000)
        see_the_end(frame, "held")
        expect(cell.locator("p", has_text="agreement held")).to_have_css("display", "none")

    def test_a_notebook_checks_a_wrong_program_and_plays_its_counterexample(self):
        code = "found = bivouac.check('floodset.py')\nprint(found)\nfound.counterexample"
        cell = self.run_cell("check.ipynb", code)
        cell.get_by_text("A violation of “agreement”").wait_for()
        see_the_end(cell.frame_locator("iframe"), "violated")

    def test_the_link_of_a_counterexample_opens(self):
        script = "import bivouac; print(bivouac.check('floodset.py').counterexample.link)"
        page = new_page(self)
        page.goto(self.printed("python", "-c", script).strip())
        see_the_end(page, "violated")

    @needs_shell
    def test_the_command_checks_a_wrong_program_and_opens_its_counterexample(self):
        # This browser writes down which address it gets.
        browser, address = self.folder / "browser", self.folder / "address"
        browser.write_text('#!/bin/sh\necho "$1" > address.tmp && /bin/mv address.tmp address\n')
        browser.chmod(0o755)
        checked = self.printed("bivouac", "check", "floodset.py", code=1)
        command = shlex.split(re.search("To watch this run: (.*)", checked)[1])
        env = {**self.env, "BROWSER": str(browser)}
        server = self.enterContext(subprocess.Popen(command, cwd=self.folder, env=env))
        self.addCleanup(server.terminate)
        while server.poll() is None and not address.exists():
            time.sleep(0.05)
        page = new_page(self)
        page.goto(address.read_text().strip())
        see_the_end(page, "violated")

    def execute(self, name, *formats):
        """Runs a notebook with a run and its figure under nbconvert."""
        cells = ["import bivouac\nrun = bivouac.run(alg='om', n=7, t=2)\nrun", "run.figure()"]
        nbformat.write(notebook_of(*cells), self.folder / name)
        self.printed("jupyter-nbconvert", "--execute", *formats, name)

    def test_nbconvert_writes_html_with_the_summary_and_the_figure(self):
        self.execute("figure.ipynb", "--to=html")
        page = new_page(self)
        page.route(re.compile("^https?:"), lambda route: route.abort())
        page.goto((self.folder / "figure.html").as_uri())
        expect(page.get_by_text("agreement held")).to_be_visible()
        picture = page.locator(".jp-OutputArea-output img")
        self.assertGreater(picture.evaluate("image => image.naturalWidth"), 500)

    def test_a_saved_notebook_shows_the_summary_and_the_figure_without_its_kernel(self):
        self.execute("saved.ipynb", "--to=notebook", "--inplace")
        saved = nbformat.read(self.folder / "saved.ipynb", as_version=4)
        for name in ("untrusted.ipynb", "trusted.ipynb"):
            with self.subTest(name):
                nbformat.write(saved, self.folder / name)
                if name == "trusted.ipynb":
                    self.printed("jupyter-trust", name)
                page = self.open_notebook(name)
                expect(page.get_by_text("agreement held")).to_be_visible(timeout=60_000)
                expect(page.locator(".jp-OutputArea-output img")).to_be_visible()
                self.doCleanups()


class TheCommand(unittest.TestCase):
    def test_it_gives_the_stored_digests_although_it_is_optimised_more(self):
        lines = (ROOT / "tests/data/golden/digests.tsv").read_text("utf-8").splitlines()
        self.assertGreater(len(lines), 20)
        for name, digest, scenario in (line.split("\t") for line in lines):
            if digest != "-":
                self.assertEqual(bivouac.run(scenario).digest, digest, name)

    def test_its_zip_has_the_same_file_as_the_wheel(self):
        [path] = RELEASE.glob(f"bivouac-{bivouac.__version__}-*.zip")
        with zipfile.ZipFile(path) as release:
            command = Path(executable())
            self.assertTrue(release.read(command.name) == command.read_bytes())
            self.assertRegex(release.read("LICENSES.txt").decode(), r"\n  clap \d")

    @unittest.skipUnless(sys.platform == "linux", "only Linux has glibc")
    def test_it_needs_no_newer_glibc_than_2_28(self):
        [wheel] = RELEASE.glob("*manylinux_2_28*.whl")
        shown = subprocess.check_output([SCRIPTS / "auditwheel", "show", wheel], text=True)
        self.assertLessEqual(int(re.search(r'tag:\s+"manylinux_2_(\d+)', shown)[1]), 28, shown)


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
        os.kill(workers[busy[0]], signal.SIGTERM if os.name == "nt" else signal.SIGKILL)
        self.assertFalse(table.done(), "the sweep was over before the worker was killed")
        self.assert_has_the_commands_rows(table.result())
        self.assertNotIn(workers[busy[0]], self.client.run(os.getpid).values())


class TheGuideToSweeps(unittest.TestCase):
    @needs_shell
    def test_its_python_reads_what_its_commands_wrote(self):
        guide = (ROOT / "docs/sweeps.md").read_text()
        blocks = re.findall(r"```(sh|python)\n(.*?)```", guide, re.DOTALL)
        self.assertIn("python", [language for language, _ in blocks])
        folder = self.enterContext(tempfile.TemporaryDirectory())
        env = {**os.environ, "PATH": f"{SCRIPTS}{os.pathsep}{os.environ['PATH']}"}
        for language, block in blocks:
            if language == "python":
                # The commands of the guide call its last block of Python by this name.
                Path(folder, "election.py").write_text(block, encoding="utf-8")
            program = ["sh", "-ec"] if language == "sh" else [sys.executable, "-c"]
            subprocess.run([*program, block], cwd=folder, env=env, check=True, capture_output=True)


class TheZipOfTheSite(unittest.TestCase):
    def test_it_contains_the_site_that_the_tests_in_browsers_open(self):
        site = ROOT / "dist"
        files = {
            path.relative_to(site).as_posix(): path.read_bytes()
            for path in site.rglob("*")
            if path.is_file()
        }
        [path] = RELEASE.glob("bivouac-site-*.zip")
        with zipfile.ZipFile(path) as release:
            self.assertEqual({name: release.read(name) for name in release.namelist()}, files)
        self.assertTrue((RELEASE / "embed.html").read_bytes() == files["embed.html"])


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


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
