"""Makes the animation and the figures of README.md and docs/figures.md, with the Python package.

The picture docs/pictures/NAME shows the run of the README's link [NAME]. pictures.js takes the screenshots.
"""

import io
import re
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import bivouac
from PIL import Image

GIF_BYTES_MAX = 2_000_000
# These links of the README have a screenshot, or no picture.
WITHOUT_FIGURE = ["check", "conflict", "lottery", "observers", "raft", "seven"]


def save_png(figure, path, shrink=1):
    """Writes a figure with a palette, which keeps the file small, at 1/shrink of its size."""
    image = Image.open(io.BytesIO(figure.png)).convert("RGB").reduce(shrink)
    image.quantize(method=Image.Quantize.MAXCOVERAGE).save(path, optimize=True)


readme = Path("README.md").read_text(encoding="utf-8")
for name, link in re.findall(r"^\[(\w+)\]: (.*)", readme, re.MULTILINE):
    if name in WITHOUT_FIGURE:
        continue
    path = f"docs/pictures/{name}.{'gif' if name == 'generals' else 'png'}"
    address = urlsplit(link)
    [view] = parse_qs(address.query).get("view", ["stage"])
    scenario, _, at = address.fragment.partition("&at=")
    run = bivouac.run(scenario)
    if path.endswith(".gif"):
        size = run.animation(path, size=(820, 600)).stat().st_size
        assert size <= GIF_BYTES_MAX, f"{path} has {size} bytes"
    else:
        save_png(run.figure(view, at=at), path)
    print(path)

for name, answers in [("question", False), ("solution", True)]:
    path = f"docs/pictures/exam-{name}.png"
    save_png(bivouac.run("om", n=4, t=1).figure("diagram", answers=answers), path, shrink=2)
    print(path)
