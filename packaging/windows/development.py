"""Sets up Windows' Python in the Wine prefix as a developer would: with all packages of the tests, and KafkaLab from the checkout."""

import hashlib
import shutil
import sys
from pathlib import Path
from typing import Final

import bundle
from trial import done, require
from windows import wine
from windows.wine import Program

TARGET: Final = bundle.WINDOWS
EXTRACT_PYTHON: Final = bundle.ROOT / "packaging" / "extract_cpython.py"
HOME: Final = wine.DRIVE_C / "python"
PYTHON: Final = HOME / "python.exe"
PACKAGES: Final = HOME / "Lib" / "site-packages"
STAMP: Final = HOME / "inputs.sha256"
INPUTS: Final = (
    bundle.ROOT / "pyproject.toml",
    bundle.ROOT / "packaging" / "constraints.txt",
    Path(bundle.__file__),
    Path(wine.__file__),
    Path(__file__),
)
"""The prefix is reused until one of these files changes."""
BUILD_TOOLS: Final = ("hatchling", "editables")
WITHOUT_GAPS: Final = """
import _winapi, sys
del _winapi.CopyFile2
sys.modules["_wmi"] = None
"""
"""Code that disables ``_winapi.CopyFile2`` and ``_wmi``. Both call functions that are missing in Wine 8, and Python works without them."""


def set_up() -> None:
    """Create the prefix and install everything, unless an earlier run has done so."""
    digest = hashlib.sha256(b"".join(path.read_bytes() for path in INPUTS)).hexdigest()
    if STAMP.exists() and STAMP.read_text(encoding="utf-8") == digest:
        return
    shutil.rmtree(wine.PREFIX, ignore_errors=True)
    wine.begin()
    # On a drive other than Z, paths such as /proc do not exist, as on Windows.
    (wine.PREFIX / "dosdevices" / "d:").symlink_to(bundle.ROOT.parent)
    _install_python()
    _install_dependencies()
    wine.make_stand_ins(HOME)
    wine.adapt_numpy(HOME)
    (PACKAGES / "sitecustomize.py").write_text(WITHOUT_GAPS, encoding="utf-8")
    _install_checkout()
    STAMP.write_text(digest, encoding="utf-8")
    done(f"installed Python and the packages of the tests in {HOME}")


def _install_python() -> None:
    """Install the same Python as the installer does, but complete, because tests also need modules such as ``venv``."""
    bundle.fetch(sys.executable, EXTRACT_PYTHON, TARGET.python_version, TARGET.conda_platform, bundle.OLDEST_WINDOWS, HOME)
    # Windows itself has the Universal C Runtime, and so does Wine.
    for library in (*HOME.rglob("ucrtbase.dll"), *HOME.rglob("api-ms-*.dll")):
        library.unlink()
    # conda finds these libraries only in an activated environment.
    for library in (HOME / "Library" / "bin").glob("*.dll"):
        library.rename(HOME / "DLLs" / library.name)


def _install_dependencies() -> None:
    where = ("--python-version", TARGET.python_version, "--python-platform", TARGET.platform, "--target", PACKAGES)
    # Copy instead of linking, so that patching NumPy does not modify uv's cache.
    options = ("-q", "--link-mode", "copy", "--only-binary", ":all:", *bundle.TESTED_VERSIONS)
    wanted = ("--requirements", bundle.ROOT / "pyproject.toml", "--extra", "dev", "pip", *BUILD_TOOLS)
    bundle.fetch(sys.executable, "-m", "uv", "pip", "install", *options, *where, *wanted)


def _install_checkout() -> None:
    """Install KafkaLab with Windows' own pip, because uv would write its commands as scripts for Linux."""
    options = ("--quiet", "--no-index", "--no-deps", "--no-build-isolation", "--no-warn-script-location")
    pip = Program(PYTHON, "-m", "pip", "--isolated", "install", *options, "--editable", ".", folder=bundle.ROOT)
    require(pip.end() == 0, "\n".join(["pip did not install KafkaLab:", *pip.said]))
