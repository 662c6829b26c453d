"""Makes the animation and the pictures of single views in README.md, with the package for Python.

Each shows the run of the link around it. pictures.js takes those that show the whole page.
"""

import io
import re
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import bivouac
from PIL import Image

GIF_BYTES_MAX = 2_000_000

readme = Path("README.md").read_text(encoding="utf-8")
for path, link in re.findall(r"\((docs/\w+\.(?:png|gif))\)\]\[(\w+)\]", readme):
    address = urlsplit(re.search(rf"^\[{link}\]: (.*)", readme, re.MULTILINE)[1])
    [view] = parse_qs(address.query).get("view", ["stage"])
    if view == "code":
        continue
    scenario, _, at = address.fragment.partition("&at=")
    run = bivouac.run(scenario)
    if path.endswith(".gif"):
        size = run.animation(path, size=(820, 600)).stat().st_size
        assert size <= GIF_BYTES_MAX, f"{path} has {size} bytes"
    else:
        image = Image.open(io.BytesIO(run.figure(view, at=at).png)).convert("RGB")
        image.quantize(method=Image.Quantize.MAXCOVERAGE).save(path, optimize=True)
    print(path)
