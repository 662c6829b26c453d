"""The build backend (PEP 517) that pip uses when it installs the package from its git repository.

maturin alone would make a wheel without the page, so this calls `cargo xtask wheel`.
"""

import io
import os
import shutil
import subprocess
import sys
import tarfile
import tomllib
from pathlib import Path

ROOT = Path(__file__).absolute().parents[2]
NODE_MIN = 26
# The commands that the build needs, and what provides each of them.
TOOLS = {"cargo": "Rust (with rustup)", "node": f"Node {NODE_MIN} or newer", "npm": "npm"}
# A source distribution has the whole repository, so its pyproject.toml only points to this folder.
SDIST_PYPROJECT = """[build-system]
requires = []
build-backend = "build_backend"
backend-path = ["crate/python"]
"""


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


def build_sdist(sdist_directory: str, config_settings: dict[str, str] | None = None) -> str:
    """Packs the files that git tracks, and returns the archive's name in `sdist_directory`.

    Exits with a message outside a clone of the repository.
    """
    if not ((ROOT / ".git").exists() and shutil.which("git")):
        sys.exit("A source distribution of Bivouac can only be made with git, in a clone.")

    paths = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, encoding="utf-8")
    manifest = tomllib.loads((ROOT / "Cargo.toml").read_text("utf-8"))
    version = manifest["workspace"]["package"]["version"]
    metadata = f"Metadata-Version: 2.2\nName: bivouac\nVersion: {version}\n"
    # The wheel has further fields, which installers must not take to be empty.
    metadata += "Dynamic: Requires-Python\nDynamic: Requires-Dist\nDynamic: Provides-Extra\n"

    folder = f"bivouac-{version}"
    with tarfile.open(Path(sdist_directory) / f"{folder}.tar.gz", "w:gz") as archive:
        for path in paths.rstrip("\0").split("\0"):
            archive.add(ROOT / path, f"{folder}/{path}")
        for name, text in [("pyproject.toml", SDIST_PYPROJECT), ("PKG-INFO", metadata)]:
            entry = tarfile.TarInfo(f"{folder}/{name}")
            entry.size = len(text)
            archive.addfile(entry, io.BytesIO(text.encode("ascii")))
    return f"{folder}.tar.gz"
