"""Extracts conda-forge's CPython for macOS or Windows: ``extract_cpython.py VERSION PLATFORM SYSTEM_VERSION DIRECTORY``.

The packages are not installed, because an installation rewrites paths inside the binaries, which invalidates their signatures.
"""

import shutil
import sys
import tempfile
from pathlib import Path

from linux.cpython import find_python, run_and_exit, virtual_package
from rattler import Client, Subdir
from rattler.package_streaming import download_and_extract


async def extract_python(version: str, platform: str, system_version: str, directory: Path) -> None:
    """Extract a Python version (such as 3.14) along with its required libraries.

    Uses the latest patch release that runs on the given version of the system. Each download must match the channel's SHA-256 hash.
    """
    names = ("__win",) if platform.startswith("win-") else ("__osx", "__unix")
    for package in await find_python(version, Subdir(platform), [virtual_package(name, system_version) for name in names]):
        with tempfile.TemporaryDirectory() as extracted:
            await download_and_extract(Client(), package.url, Path(extracted), package.sha256)
            shutil.copytree(extracted, directory, ignore=shutil.ignore_patterns("info", "share", "terminfo"), dirs_exist_ok=True)


if __name__ == "__main__":
    run_and_exit(extract_python(sys.argv[1], sys.argv[2], sys.argv[3], Path(sys.argv[4])))
