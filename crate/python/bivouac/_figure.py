"""Figures and animations of a run. The page draws them in a browser; this module drives it."""

import io
import re
from base64 import b64decode
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cached_property
from numbers import Integral, Real
from pathlib import Path

from ._browser import call, in_browser
from ._command import BivouacError, not_allowed, progress_bar

_LANGUAGES = ("en", "de")
_FRAME_MS = 80
# How long the last frame is shown before the animation repeats.
_END_MS = 3000
# The longest animation. It is limited because Pillow holds all frames in memory.
_SECONDS_MAX = 150
# The number of frames that are sampled to choose an animation's palette.
_PALETTE_FRAMES = 16


def _require_one_of(name, value, allowed):
    if value not in allowed:
        choices = ", ".join(map(repr, allowed))
        raise BivouacError(not_allowed(name, value, f"one of the following: {choices}"))


def _format_moment(at):
    """Formats a moment as a link's `at` value. None, the end of the run, stays None."""
    if isinstance(at, timedelta):
        at /= timedelta(milliseconds=1)
    if isinstance(at, Real):
        return f"{float(at):.3f}ms"
    return at if at is None else str(at)


@dataclass(frozen=True)
class Figure:
    """A printable picture of a run: on white, cropped, and designed for a width of 16 cm.

    As the last value of a notebook cell, it is displayed and saved with the notebook.
    """

    svg: str = field(repr=False)
    """The figure as the text of an SVG file."""

    @cached_property
    def png(self) -> bytes:
        """The figure as a PNG file, at three pixels for each px of the SVG."""

        async def task(browser):
            return await call(await browser.shared_page("en"), "png", self.svg)

        return b64decode(in_browser(task).partition(",")[2])

    @cached_property
    def pdf(self) -> bytes:
        """The figure as a one-page PDF file of its own size, with text and lines as vectors."""
        width, height = self._size()
        style = f"@page {{ size: {width}px {height}px; margin: 0 }} svg {{ position: fixed }}"

        async def task(browser):
            async with await browser.blank_page() as page:
                await page.set_content(f'<style>{style}</style><body style="margin: 0">{self.svg}')
                return await page.pdf(prefer_css_page_size=True)

        return in_browser(task)

    def save(self, path) -> None:
        """Writes the figure to a file whose name ends in .svg, .png or .pdf."""
        path = Path(path)
        ending = path.suffix.lower()
        _require_one_of("file extension", ending, (".svg", ".png", ".pdf"))
        path.write_bytes(self.svg.encode() if ending == ".svg" else getattr(self, ending[1:]))

    def _size(self):
        return tuple(map(int, re.search(r'viewBox="0 0 (\d+) (\d+)"', self.svg).groups()))

    def _repr_svg_(self):
        return self.svg

    def _repr_png_(self):
        # A PNG is offered too, because a notebook that is not trusted shows no SVG.
        return self.png, {"width": self._size()[0]}


def figure(run, view, at, node, answers, lang):
    """See `Run.figure`."""
    _require_one_of("lang", lang, _LANGUAGES)
    n = len(run.decisions)
    if node is not None and not (isinstance(node, Integral) and 0 <= node < n):
        raise BivouacError(not_allowed("node", node, f"a whole number from 0 to {n - 1}"))
    request = {
        "scenario": str(run.scenario),
        "view": str(view),
        "at": _format_moment(at),
        "node": None if node is None else int(node),
        "answers": bool(answers),
    }

    async def task(browser):
        return await call(await browser.shared_page(lang), "figure", request)

    return Figure(in_browser(task))


async def _record(page, request, speed, bar):
    """Plays a run, advancing a fake clock one frame at a time. Returns the frames as PNGs."""
    ticks = await call(page, "prepare", request)
    if ticks["start"] >= ticks["end"]:
        start, end = ticks["start"] / 1000, ticks["end"] / 1000
        raise BivouacError(f"start ({start:g} ms) must be earlier than end ({end:g} ms)")
    bar.total = ticks["end"] - ticks["start"]
    await page.clock.pause_at(await page.evaluate("Date.now() / 1000") + 60)
    await call(page, "play", {"end": ticks["end"], "speed": speed})
    frames = []
    while len(frames) * _FRAME_MS < _SECONDS_MAX * 1000:
        await page.clock.run_for(_FRAME_MS)
        frames.append(await page.screenshot())
        tick = await call(page, "playhead")
        if tick is None:
            return frames
        bar.update(tick - ticks["start"] - bar.n)
    raise BivouacError(
        f"The animation would be longer than {_SECONDS_MAX} seconds, in which it reaches "
        f"{tick / 1000:g} ms. Choose an earlier end or a higher speed."
    )


def _encode_gif(frames):
    """Encodes PNG frames as a GIF. They share one palette, so unchanged pixels are stored once."""
    from PIL import Image

    def decoded(frame):
        return Image.open(io.BytesIO(frame)).convert("RGB")

    sample = [decoded(frame) for frame in frames[:: -(len(frames) // _PALETTE_FRAMES + 1)]]
    width, height = sample[0].size
    sheet = Image.new("RGB", (width, height * len(sample)))
    for i, image in enumerate(sample):
        sheet.paste(image, (0, i * height))
    # One of the 256 colours stays free, to mark the unchanged pixels.
    palette = sheet.quantize(255, Image.Quantize.MAXCOVERAGE)

    def indexed(frame):
        image = decoded(frame).quantize(palette=palette, dither=Image.Dither.NONE)
        # The background keeps its exact colour, because a slide around it may have the same one.
        # It is set afterwards, since Pillow's lookup is approximate and can miss an exact match.
        colours, at = image.getpalette(), 3 * image.getpixel((0, 0))
        colours[at : at + 3] = sheet.getpixel((0, 0))
        image.putpalette(colours)
        return image

    images = map(indexed, frames)
    durations = [_FRAME_MS] * (len(frames) - 1) + [_END_MS]
    file = io.BytesIO()
    next(images).save(file, "GIF", save_all=True, append_images=images, duration=durations, loop=0)
    return file.getvalue()


def animation(run, path, start, end, speed, size, theme, lang, progress):
    """See `Run.animation`."""
    path = Path(path)
    _require_one_of("file extension", path.suffix.lower(), (".gif",))
    _require_one_of("lang", lang, _LANGUAGES)
    _require_one_of("theme", theme, ("light", "dark"))
    if not (isinstance(speed, Real) and 0.1 <= speed <= 100):
        raise BivouacError(not_allowed("speed", speed, "a number from 0.1 to 100"))
    sides = size if isinstance(size, tuple | list) and len(size) == 2 else [None]
    if not all(isinstance(side, Integral) and 300 <= side <= 1920 for side in sides):
        expected = "a pair (width, height) of whole numbers from 300 to 1920"
        raise BivouacError(not_allowed("size", size, expected))
    if not path.absolute().parent.is_dir():
        raise FileNotFoundError(f"the folder {path.parent} does not exist")
    request = {
        "scenario": str(run.scenario),
        "start": _format_moment(start),
        "end": _format_moment(end),
    }

    async def task(browser):
        viewport = {"width": int(size[0]), "height": int(size[1])}
        async with await browser.blank_page(viewport=viewport) as page:
            await page.clock.install()
            await browser.load(page, lang, theme)
            return await _record(page, request, float(speed), bar)

    with progress_bar(progress) as bar:
        path.write_bytes(_encode_gif(in_browser(task)))
    return path
