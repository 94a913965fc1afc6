"""Installs conda-forge's CPython for Linux into a directory: ``cpython.py VERSION FOLDER``.

That build uses profile-guided and link-time optimization (PGO and LTO).
"""

import asyncio
import os
import sys
from pathlib import Path
from typing import Final

from rattler import BuildString, GenericVirtualPackage, PackageName, Subdir, Version, install, solve

PLATFORM: Final = "linux-64"
OLDEST_GLIBC: Final = "2.35"
PREFIX: Final = "/usr/lib/kafkalab/python"
"""The install prefix embedded in the binaries. OpenSSL reads its config from this directory, so only root may have write access to the
directory.
"""


async def install_python(version: str, folder: Path) -> None:
    """Install the latest patch release of a Python version (such as 3.13), along with its required libraries."""
    glibc = GenericVirtualPackage(PackageName("__glibc"), Version(OLDEST_GLIBC), BuildString("0"))
    # Free-threaded builds have the suffix "t".
    wanted = f"python {version}.* *_cp{version.replace('.', '')}"
    packages = await solve(["conda-forge"], [wanted], platforms=[Subdir(PLATFORM), Subdir("noarch")], virtual_packages=[glibc])
    await install(
        packages, folder, platform=Subdir(PLATFORM), alternative_target_prefix=PREFIX, execute_link_scripts=False, show_progress=False
    )


if __name__ == "__main__":
    asyncio.run(install_python(sys.argv[1], Path(sys.argv[2])))
    # One of rattler's threads may still be returning from the last await, and would crash an interpreter that is finalizing.
    os._exit(0)
