"""Figures and animations. BIVOUAC_BROWSER names the browser that draws them."""

import asyncio
import io
import os
import re
import signal
import subprocess
import sys
import tempfile
import unittest
from contextlib import chdir
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

import bivouac
from bivouac._command import PAGE
from bivouac._figure import _encode_gif
from PIL import Image, ImageChops, ImageSequence
from playwright.sync_api import sync_playwright

GUIDE = Path(__file__).parents[3] / "docs/figures.md"
GENERALS = bivouac.run("om", n=7, t=2)
SMALL = bivouac.run("om", n=4, t=1)


def drawing_of(svg):
    return re.sub("<metadata>.*</metadata>", "", svg)


def error_of(code, **env):
    """What a new Python process prints when this code fails."""
    words = [sys.executable, "-c", f"import bivouac, sys\n{code}"]
    return subprocess.run(words, env=os.environ | env, capture_output=True, text=True).stderr


class InAFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))


class Figures(InAFolder):
    def test_the_same_call_gives_the_same_svg_whatever_was_drawn_between(self):
        calls = [
            lambda: GENERALS.figure("stage", at="first-lie", node=3),
            lambda: GENERALS.figure("tree", answers=False),
            lambda: bivouac.run("lottery", n=4, blocks=6).figure(at=timedelta(seconds=3)),
            lambda: bivouac.run("neighbours", n=9, seed=2).figure("diagram", lang="de"),
        ]
        first = [call().svg for call in calls]
        self.assertEqual(len(set(first)), 4)
        self.assertEqual([call().svg for call in reversed(calls)], first[::-1])
        self.assertIn("Runde 3", first[3])

    def test_figures_of_generals_with_signatures_have_their_chains(self):
        run = bivouac.run("paper-figure-5")
        for view in ("stage", "diagram"):
            self.assertIn(":0:2", drawing_of(run.figure(view).svg), view)

    def test_it_is_the_drawing_that_share_saves(self):
        playwright = self.enterContext(sync_playwright())
        browser = playwright.chromium.launch(executable_path=os.environ["BIVOUAC_BROWSER"])
        self.enterContext(browser)
        for at, answers in [("200ms", True), ("99s", False)]:
            page = browser.new_page(locale="en-US", color_scheme="dark")
            self.compare_with_share(page, at, answers)

    def compare_with_share(self, page, at, answers):
        page.goto(f"{PAGE.as_uri()}#node=2&{GENERALS.scenario}&at={at}")
        page.locator("[data-digest]").wait_for(state="attached")
        page.get_by_role("button", name="Share").click()
        page.get_by_text("Save as a file").click()
        for view in ("stage", "diagram", "tree", "spacetime"):
            page.locator("[data-export-figure]").select_option(view)
            page.get_by_label("Without answers").set_checked(not answers)
            if not answers and view != "tree":
                # Only the tree shows each report of OM(2).
                with self.assertRaisesRegex(bivouac.BivouacError, "question") as refusal:
                    GENERALS.figure(view, answers=False)
                page.get_by_role("alert").get_by_text(str(refusal.exception)).wait_for()
                self.assertEqual(page.get_by_role("button", name="Figure (").count(), 0)
                continue
            with page.expect_download() as download:
                page.get_by_role("button", name="Figure (SVG)").click()
            saved = Path(download.value.path()).read_text("utf-8")
            made = GENERALS.figure(view, at=at, node=2, answers=answers).svg
            self.assertEqual(drawing_of(made), drawing_of(saved), (view, answers))
            self.assertEqual(["alg=om" in svg for svg in (made, saved)], [answers] * 2)

    def test_png_and_pdf_have_the_size_of_the_svg(self):
        figure = GENERALS.figure("tree")
        for name in ("a.svg", "a.PNG", "a.pdf"):
            figure.save(self.folder / name)
        svg = (self.folder / "a.svg").read_text("utf-8")
        width, height = map(int, re.search(r'width="(\d+)" height="(\d+)"', svg).groups())
        with Image.open(self.folder / "a.PNG") as png:
            self.assertEqual(png.size, (3 * width, 3 * height))
        pdf = (self.folder / "a.pdf").read_bytes()
        [box] = re.findall(rb"/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]", pdf)
        for points, px in zip(box, (width, height), strict=True):
            self.assertAlmostEqual(float(points), 0.75 * px, delta=1)

    def test_it_works_inside_a_running_event_loop(self):
        async def cell():
            return SMALL.figure()._repr_png_()[0]

        self.assertEqual(Image.open(io.BytesIO(asyncio.run(cell()))).format, "PNG")

    def exam(self, seed):
        """Runs the script of the guide, and returns the run of each question."""
        script = re.search(r"```python\n(.*?)```", GUIDE.read_text("utf-8"), re.DOTALL)[1]
        names = {}
        with chdir(self.folder):
            exec(script.replace("seed = 1", f"seed = {seed}").replace(".pdf", ".svg"), names)
        return {name: run for name, (_, run) in names["questions"].items()}

    def test_the_script_of_the_guide_makes_another_exam_with_solutions_for_each_seed(self):
        # An unfair question would raise an error. tests/page/exams.test.js solves the fair ones.
        seeds = range(100 if os.environ.get("TEST_LEVEL") == "long" else 6)
        exams = [self.exam(seed) for seed in seeds]
        for name in ("graph", "reports", "vote"):
            self.assertEqual(len({exam[name].decisions[1] for exam in exams}), 2, name)
        for seed in seeds:
            forks, votes = (
                [
                    (self.folder / it / f"{seed}-{name}.svg").read_text("utf-8")
                    for it in ("sheets", "solutions")
                ]
                for name in ("forks", "vote")
            )
            self.assertEqual(['data-kind="stale"' in it for it in forks], [False, True])
            # The solution fills in at least one round of nine nodes.
            asked, solved = (len(re.findall(">[AB]<", it)) for it in votes)
            self.assertGreaterEqual(solved - asked, 9)
        self.assertEqual(len(list(self.folder.glob("*/*.svg"))), 8 * len(seeds))

    def test_wrong_arguments_get_an_error_that_says_what_is_allowed(self):
        gif = self.folder / "a.gif"
        lottery = bivouac.run("lottery", n=4, blocks=6)
        cases = {
            "“map”.* are stage, tree, blocks, space": lambda: lottery.figure("map"),
            "node: 4 is not allowed.*from 0 to 3": lambda: SMALL.figure(node=4),
            "first-lie": lambda: SMALL.figure(at="first-kiss"),
            "at.*-5": lambda: SMALL.figure(at=-5),
            "'en', 'de'": lambda: SMALL.figure(lang="fr"),
            "'.svg', '.png', '.pdf'": lambda: SMALL.figure().save(self.folder / "a.jpg"),
            "messages": lambda: bivouac.run("om", n=14, t=4, m=5).figure(),
            "'.gif'": lambda: SMALL.animation(self.folder / "a.mp4"),
            "earlier than end": lambda: SMALL.animation(gif, start=20, end=10),
            "0.1 to 100": lambda: SMALL.animation(gif, speed=0),
            "300 to 1920": lambda: SMALL.animation(gif, size=500),
        }
        for expected, call in cases.items():
            with self.subTest(expected), self.assertRaisesRegex(bivouac.BivouacError, expected):
                call()
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_without_the_extra_or_a_browser_the_error_says_what_to_install(self):
        figure = "bivouac.run('om').figure()"
        self.assertIn("[figures]", error_of(f"sys.modules['playwright'] = None\n{figure}"))
        missing = str(self.folder / "browser")
        self.assertIn("Chrome, Chromium or Edge", error_of(figure, BIVOUAC_BROWSER=missing))


class Animations(InAFolder):
    def frames_of(self, **options):
        """The frames of an animation, and how long they last before the last one, in ms."""
        path = SMALL.animation(self.folder / "a.gif", size=(480, 360), progress=False, **options)
        with Image.open(path) as gif:
            frames = [frame.convert("RGB") for frame in ImageSequence.Iterator(gif)]
        return frames, sum(frame.info["duration"] for frame in frames) - 3000

    def test_it_moves_and_a_higher_speed_ends_sooner_at_the_same_picture(self):
        slow, slow_ms = self.frames_of(start=10, end=30, speed=4)
        fast, fast_ms = self.frames_of(start=10, end=30, speed=12)
        self.assertEqual(slow[0].size, (480, 360))
        self.assertEqual(slow[0].getpixel((0, 0)), (0xFA, 0xF7, 0xF1), "the page's paper")
        self.assertLess(2 * fast_ms, slow_ms)

        def difference(one, other):
            return ImageChops.difference(one, other).convert("L").getextrema()[1]

        # The two files have different palettes.
        self.assertLess(difference(slow[-1], fast[-1]), 40)
        self.assertGreater(difference(slow[-1], slow[0]), 100)

    def test_the_background_keeps_its_colour_among_similar_ones(self):
        for level in range(256):
            background = (level, level, level)
            frame, png = Image.linear_gradient("L").resize((1, 256)).convert("RGB"), io.BytesIO()
            frame.putpixel((0, 0), background)
            frame.save(png, "PNG")
            gif = Image.open(io.BytesIO(_encode_gif([png.getvalue()])))
            self.assertEqual(gif.convert("RGB").getpixel((0, 0)), background)

    def test_one_that_is_too_long_is_refused(self):
        with patch("bivouac._figure._SECONDS_MAX", 0.3):
            with self.assertRaisesRegex(bivouac.BivouacError, "earlier end or a higher speed"):
                self.frames_of()

    @unittest.skipIf(os.name == "nt", "it needs the process groups of Unix. Run it in WSL.")
    def test_it_shows_progress_and_ctrl_c_stops_it(self):
        script = (
            "import bivouac, signal\n"
            "signal.signal(signal.SIGINT, signal.default_int_handler)\n"
            "run = bivouac.run('om', n=7, t=2)\n"
            "try: run.animation('a.gif', speed=0.1)\n"
            "except KeyboardInterrupt: print(run.figure().svg[:4])"
        )
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        words = [sys.executable, "-c", script]
        with subprocess.Popen(words, cwd=self.folder, start_new_session=True, **pipes) as process:
            while process.stderr.read(1) not in (b"%", b""):
                pass
            # A terminal and Jupyter send the signal to the whole group, Playwright included.
            os.killpg(process.pid, signal.SIGINT)
            output, errors = process.communicate()
        self.assertEqual(output.strip(), b"<svg", errors)
        self.assertEqual(list(self.folder.iterdir()), [])


if __name__ == "__main__":
    unittest.main(testRunner=unittest.TextTestRunner(stream=sys.stdout, verbosity=2))
