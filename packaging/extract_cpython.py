"""Extracts conda-forge's CPython for macOS or Windows: ``extract_cpython.py VERSION PLATFORM SYSTEM_VERSION DIRECTORY``.

The packages are not installed, because an installation rewrites paths inside the binaries, which invalidates their signatures.
"""

import asyncio
import os
import shutil
import sys
import tempfile
from pathlib import Path

from rattler import BuildString, Client, GenericVirtualPackage, PackageName, Subdir, Version, solve
from rattler.package_streaming import download_and_extract


async def extract_python(version: str, platform: str, system_version: str, directory: Path) -> None:
    """Extract a Python version (such as 3.13) along with its required libraries.

    Uses the latest patch release that runs on the given version of the system. Each download must match the channel's SHA-256 hash.
    """
    names = ("__win",) if platform.startswith("win-") else ("__osx", "__unix")
    system = [GenericVirtualPackage(PackageName(name), Version(system_version), BuildString("0")) for name in names]
    wanted = f"python {version}.* *_cp{version.replace('.', '')}"
    for package in await solve(["conda-forge"], [wanted], platforms=[Subdir(platform), Subdir("noarch")], virtual_packages=system):
        with tempfile.TemporaryDirectory() as extracted:
            await download_and_extract(Client(), package.url, Path(extracted), package.sha256)
            shutil.copytree(extracted, directory, ignore=shutil.ignore_patterns("info", "share", "terminfo"), dirs_exist_ok=True)


if __name__ == "__main__":
    asyncio.run(extract_python(sys.argv[1], sys.argv[2], sys.argv[3], Path(sys.argv[4])))
    # One of rattler's threads may still be returning from the last await, and would crash an interpreter that is finalizing.
    os._exit(0)
