"""Drives the packaged page in a headless browser, which draws all figures and animations.

Playwright runs in a thread with its own event loop, so callers may be inside another loop, as they
are in Jupyter. The browser stays open for later calls, and ends with this process.
"""

import asyncio
import concurrent.futures
import os
import shutil
import threading
from functools import cache
from importlib.util import find_spec

from ._command import PAGE, BivouacError

_MISSING_EXTRA = (
    "Figures and animations need Playwright and Pillow. "
    'Install the wheel with its extra: pip install "bivouac-….whl[figures]"'
)
_MISSING_BROWSER = (
    "Figures and animations need Chrome, Chromium or Edge, and none could be started. Install one "
    "of them, or run `playwright install chromium`, or set BIVOUAC_BROWSER to the path of one."
)
# Requests for this address are answered from the file. A browser in a sandbox, such as a snap,
# might not be allowed to read the file itself.
_ADDRESS = "http://bivouac.localhost/"
# The page opens with a small run, because without one it would begin a lesson.
_FIRST_RUN = "v=2&alg=om&n=4"
_CALL_SCRIPT = """async ([name, argument]) => {
    const functions = await automate();
    try { return { value: await functions[name](argument) }; }
    catch (error) { return { error: error.message }; }
}"""


def _launch_options():
    """The Playwright launch options to try in order, each for one way of finding a browser."""
    if path := os.environ.get("BIVOUAC_BROWSER"):
        return [{"executable_path": path}]
    names = ["chromium-headless-shell", "chromium", "chromium-browser"]
    on_path = [{"executable_path": path} for path in map(shutil.which, names) if path]
    return [{"channel": "chrome"}, *on_path, {"channel": "msedge"}, {}]


async def call(page, name, argument=None):
    """Calls a function of www/app/automation.js. Raises `BivouacError` if the page refuses."""
    answer = await page.evaluate(_CALL_SCRIPT, [name, argument])
    if "error" in answer:
        raise BivouacError(answer["error"])
    return answer.get("value")


class Browser:
    """A browser that is started on first use, and runs one task at a time."""

    def __init__(self):
        # On Windows, Jupyter's default loop cannot start processes.
        self._loop = asyncio.ProactorEventLoop() if os.name == "nt" else asyncio.new_event_loop()
        self._lock = asyncio.Lock()
        self._playwright = self._browser = None
        self._pages = {}
        threading.Thread(target=self._loop.run_forever, daemon=True, name="bivouac").start()

    def do(self, task):
        """Waits for the coroutine `task(self)`, and returns its result. Ctrl+C cancels it."""
        future = asyncio.run_coroutine_threadsafe(self._run_exclusively(task), self._loop)
        try:
            # On Windows, Ctrl+C does not end a wait that has no timeout.
            while not concurrent.futures.wait([future], timeout=0.2).done:
                pass
            return future.result()
        finally:
            future.cancel()

    async def _run_exclusively(self, task):
        from playwright.async_api import Error as PlaywrightError

        async with self._lock:
            if not (self._browser and self._browser.is_connected()):
                self._pages = {}
                self._browser = await self._launch()
            try:
                return await task(self)
            except (asyncio.CancelledError, PlaywrightError):
                # The page may have crashed, or may still be computing.
                await self._browser.close()
                raise

    async def _launch(self):
        from playwright.async_api import Error as PlaywrightError
        from playwright.async_api import async_playwright

        self._playwright = self._playwright or await async_playwright().start()
        reasons = []
        for options in _launch_options():
            try:
                return await self._playwright.chromium.launch(
                    args=["--disable-gpu"], handle_sigint=False, **options
                )
            except PlaywrightError as error:
                reasons.append(error.message.splitlines()[0])
        error = BivouacError(_MISSING_BROWSER)
        error.add_note("\n".join(reasons))
        raise error

    async def blank_page(self, **options):
        """Opens an empty page with Playwright's `options`. The caller must close it."""
        return await self._browser.new_page(**options)

    async def load(self, page, lang, theme="light"):
        """Loads Bivouac into `page` without its controls, so only the stage and headline show."""
        await page.route("**/*", lambda route: route.fulfill(path=PAGE))
        await page.goto(f"{_ADDRESS}?controls=none&lang={lang}&theme={theme}#{_FIRST_RUN}")
        await page.wait_for_selector("[data-fonts]", state="attached")

    async def shared_page(self, lang):
        """A cached page with Bivouac loaded in the language `lang`, which makes figures fast."""
        if lang not in self._pages:
            page = await self.blank_page()
            await self.load(page, lang)
            self._pages[lang] = page
        return self._pages[lang]


@cache
def _browser_for_process(process):
    return Browser()


def in_browser(task):
    """Runs the coroutine `task(browser)`. Raises `BivouacError` if something must be installed."""
    if not (find_spec("playwright") and find_spec("PIL")):
        raise BivouacError(_MISSING_EXTRA)
    # A forked process does not have the thread of its parent.
    return _browser_for_process(os.getpid()).do(task)
