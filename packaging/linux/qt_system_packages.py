"""Installs and reports the system packages that Qt needs on Debian and Ubuntu.

The script does nothing if none is missing. Without apt-get, it lists what to install.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from kafkalab.cli.qt_libraries import PACKAGE_BY_LIBRARY, missing_libraries

FONT_PACKAGE = "fonts-dejavu-core"
FONT_FOLDERS = ("/usr/share/fonts", "/usr/local/share/fonts", "~/.fonts", "~/.local/share/fonts")


def has_font() -> bool:
    """Whether any scalable font is installed. The UI cannot render text without one."""
    return any(
        next(folder.rglob(pattern), None) is not None
        for folder in (Path(name).expanduser() for name in FONT_FOLDERS)
        for pattern in ("*.ttf", "*.otf", "*.ttc")
    )


def available(packages: tuple[str, ...]) -> str:
    """Given alternative names for a package, return the first name that exists in this distribution release."""
    for package in packages[:-1]:
        shown = subprocess.run(["apt-cache", "show", package], capture_output=True, check=False)
        if shown.returncode == 0:
            return package
    return packages[-1]


def apt_get(*words: str) -> bool:
    """Run apt-get and return whether it succeeded. Uses sudo unless running as root. Errors go to stderr."""
    command = [*([] if os.geteuid() == 0 else ["sudo"]), "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-y", "-qq", *words]
    return shutil.which(command[0]) is not None and subprocess.run(command, check=False, stdout=subprocess.DEVNULL).returncode == 0


def line_for_root(packages: list[str]) -> str:
    """The message to show if packages could not be installed."""
    return f"Could not install the packages. Run as root: apt-get update && apt-get install {' '.join(packages)}"


def main() -> None:
    """Report and install missing packages, then check again."""
    if not sys.platform.startswith("linux"):
        return
    libraries = missing_libraries()
    fonts = has_font()
    if not libraries and fonts:
        return
    lacking = sorted(libraries) + ([] if fonts else ["any font"])
    print(f"Missing Qt dependencies: {', '.join(lacking)}", flush=True)
    if shutil.which("apt-get") is None:
        sys.exit("apt-get was not found. Install these dependencies with your package manager, then run make again.")
    is_updated = apt_get("update")
    known = set(libraries & PACKAGE_BY_LIBRARY.keys())
    # A library that is missing from the table is usually installed as a dependency of the listed packages.
    candidates = [PACKAGE_BY_LIBRARY[name] for name in (known if known == libraries else PACKAGE_BY_LIBRARY)]
    packages = sorted({available(names) for names in candidates} | (set() if fonts else {FONT_PACKAGE}))
    print(f"Installing system packages: {' '.join(packages)}", flush=True)
    if not (is_updated and apt_get("install", "--no-install-recommends", *packages)):
        sys.exit(line_for_root(packages))
    if still := missing_libraries():
        sys.exit(f"Qt dependencies are still missing: {', '.join(sorted(still))}. Install them, then run make again.")


if __name__ == "__main__":
    main()
