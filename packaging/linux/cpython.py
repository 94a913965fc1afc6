"""Installs conda-forge's CPython for Linux into a directory: ``cpython.py VERSION FOLDER [--to-run-in FINAL_FOLDER]``.

That build uses profile-guided and link-time optimization (PGO and LTO). Each download must match the channel's SHA-256 hash.
``get-python.sh`` runs this script with the system's Python, so it must work on Python 3.10.
"""

import argparse
import asyncio
import os
import sys
from collections.abc import Coroutine, Sequence
from pathlib import Path
from typing import Any, Final, NoReturn

from rattler import BuildString, GenericVirtualPackage, PackageName, RepoDataRecord, Subdir, Version, VirtualPackage, install, solve
from rattler.exceptions import GatewayError, SolverError

BUNDLE_PLATFORM: Final = "linux-64"
BUNDLE_GLIBC: Final = "2.35"
BUNDLE_PREFIX: Final = "/usr/lib/kafkalab/python"
"""The install prefix embedded in the binaries. OpenSSL reads its config from this directory, so only root may have write access to the
directory.
"""
SYSTEM_CERTIFICATES: Final = Path("/etc/ssl/certs/ca-certificates.crt")
NO_ANSWER: Final = 75
"""The exit status if the channel's index cannot be read. Any other failure, such as a missing version, has status 1."""


def virtual_package(name: str, version: str) -> GenericVirtualPackage:
    """A property of the target system, such as the version of ``__glibc``."""
    return GenericVirtualPackage(PackageName(name), Version(version), BuildString("0"))


async def find_python(version: str, platform: Subdir, system: Sequence[GenericVirtualPackage | VirtualPackage]) -> list[RepoDataRecord]:
    """Return the packages of the latest patch release of a Python version (such as 3.15) that runs on a system, and of its libraries."""
    # Free-threaded builds have the suffix "t".
    wanted = f"python {version}.* *_cp{version.replace('.', '')}"
    return await solve(["conda-forge"], [wanted], platforms=[platform, Subdir("noarch")], virtual_packages=system)


async def install_for_bundle(version: str, folder: Path) -> None:
    """Install the Python of the Linux packages."""
    platform = Subdir(BUNDLE_PLATFORM)
    packages = await find_python(version, platform, [virtual_package("__glibc", BUNDLE_GLIBC)])
    await _install(packages, platform, folder, BUNDLE_PREFIX)


async def install_for_this_machine(version: str, folder: Path, final_folder: Path) -> None:
    """Install a Python that works once its directory is renamed to ``final_folder``."""
    platform = Subdir.current()
    await _install(await find_python(version, platform, VirtualPackage.detect()), platform, folder, str(final_folder))
    # conda-forge's list lacks the authorities that an administrator has added, such as a company's proxy.
    if SYSTEM_CERTIFICATES.exists():
        certificates = folder / "ssl" / "cert.pem"
        certificates.unlink(missing_ok=True)
        certificates.symlink_to(SYSTEM_CERTIFICATES)


async def _install(packages: list[RepoDataRecord], platform: Subdir, folder: Path, prefix: str) -> None:
    await install(packages, folder, platform=platform, alternative_target_prefix=prefix, execute_link_scripts=False, show_progress=False)


def run_and_exit(download: Coroutine[Any, Any, None]) -> NoReturn:
    """Run a download, and end the process with a status that tells an outage from other failures."""
    status = 0
    try:
        asyncio.run(download)
    except GatewayError as error:
        print(f"conda-forge does not answer: {error}", file=sys.stderr, flush=True)
        status = NO_ANSWER
    except SolverError as error:
        print(f"conda-forge does not have this Python: {error}", file=sys.stderr, flush=True)
        status = 1
    except Exception as error:
        print(f"Python could not be installed: {type(error).__name__}: {error}", file=sys.stderr, flush=True)
        status = 1
    # One of rattler's threads may still be returning from the last await, and would crash an interpreter that is finalizing.
    os._exit(status)


def main() -> None:
    """Install the Python that the arguments describe."""
    parser = argparse.ArgumentParser()
    parser.add_argument("version")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--to-run-in", type=Path, help="install for this machine instead of the Linux packages")
    given = parser.parse_args()
    if given.to_run_in is None:
        run_and_exit(install_for_bundle(given.version, given.folder))
    run_and_exit(install_for_this_machine(given.version, given.folder, given.to_run_in))


if __name__ == "__main__":
    main()
