"""The build backend (PEP 517) that pip uses when it installs the package from its git repository.

maturin alone would make a wheel without the page, so this calls `cargo xtask wheel`.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).absolute().parents[2]
NODE_MIN = 26
# The commands that the build needs, and what provides each of them.
TOOLS = {"cargo": "Rust (with rustup)", "node": f"Node {NODE_MIN} or newer", "npm": "npm"}


def build_wheel(
    wheel_directory: str,
    config_settings: dict[str, str] | None = None,
    metadata_directory: str | None = None,
) -> str:
    """Builds the page and the wheel, and returns the wheel's file name in `wheel_directory`.

    Exits with a message if a tool is missing or the build fails.
    """
    missing = [name for command, name in TOOLS.items() if not shutil.which(command)]
    if missing:
        sys.exit(f"To build Bivouac from its sources, first install: {', '.join(missing)}.")

    node = subprocess.check_output(["node", "--version"], text=True).strip()
    if int(node.removeprefix("v").partition(".")[0]) < NODE_MIN:
        sys.exit(f"To build Bivouac from its sources, first update Node {node} to {NODE_MIN}.")

    environment = dict(os.environ)
    # pip isolates this process with PYTHONPATH, which would hide the tools that the build installs.
    environment.pop("PYTHONPATH", None)
    environment["PATH"] += os.pathsep + str(Path(sys.executable).parent)
    build = subprocess.run(["cargo", "xtask", "wheel"], cwd=ROOT, env=environment, check=False)
    if build.returncode != 0:
        sys.exit("Bivouac could not be built. The lines above say why.")

    [wheel] = (ROOT / environment.get("CARGO_TARGET_DIR", "target") / "wheel").glob("*.whl")
    shutil.copy(wheel, wheel_directory)
    return wheel.name
