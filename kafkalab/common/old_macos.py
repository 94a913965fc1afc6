"""Says what to do on a Mac that is too old for an installed package, before loading that package can crash the process.

The binaries themselves are asked, because PySide6's wheels install on systems on which they do not run.
"""

import platform
import struct
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from typing import Final

from kafkalab.common.mach_o import minimum_macos

OLDEST_FOR_WINDOW: Final = 15
"""The oldest macOS on which Qt runs with Python 3.14. ``make check-wheels`` checks both versions."""
OLDEST_WITHOUT_WINDOW: Final = 13
"""The oldest macOS on which all other dependencies run with Python 3.14."""
_USE_OLDER_PYTHON: Final = (
    "The packages for Python 3.14 run on this Mac. In the KafkaLab source directory, run:\n"
    "  uv run --python 3.14 kafkalab\n"
    "Or, to have the commands on your PATH:\n"
    "  uv tool install --reinstall --python 3.14 ."
)
_FIRST_DARWIN_OF_YEAR_NAMES: Final = 25
"""Darwin 24 is macOS 15, and Darwin 25 is macOS 26."""


def too_old_for_engine() -> str | None:
    """If this is a Mac that is too old for the installed RE2, which every cluster loads, return instructions for the user."""
    problem = _problem("google-re2", "re2", "_re2.*.so")
    if problem is None:
        return None
    if _this_macos() < OLDEST_WITHOUT_WINDOW:
        return f"{problem} KafkaLab requires macOS {OLDEST_WITHOUT_WINDOW} or newer."
    return f"{problem} {_USE_OLDER_PYTHON}"


def too_old_for_window(headless_command: str) -> str | None:
    """If this is a Mac that is too old for the installed Qt, return instructions for the user."""
    problem = _problem("Qt", "PySide6", "QtCore.*.so")
    if problem is None:
        return None
    if _this_macos() < OLDEST_FOR_WINDOW:
        return f"{problem} The app requires macOS {OLDEST_FOR_WINDOW} or newer. Run a headless cluster instead: kafkalab {headless_command}"
    return f"{problem} {_USE_OLDER_PYTHON}"


def _problem(name: str, package: str, binaries: str) -> str | None:
    if platform.system() != "Darwin":
        return None
    required, present = _required_macos(package, binaries), _this_macos()
    return f"The installed {name} requires macOS {required}, but this Mac has macOS {present}." if required > present else None


def _required_macos(package: str, binaries: str) -> int:
    """Return the major version that a package's binaries declare, without importing the package."""
    spec = find_spec(package)
    if spec is None or spec.origin is None:
        return 0
    # The import will report a damaged file.
    with suppress(OSError, struct.error):
        return max((minimum_macos(path, platform.machine())[0] for path in Path(spec.origin).parent.glob(binaries)), default=0)
    return 0


def _this_macos() -> int:
    """Derive the major version from the kernel's. ``platform.mac_ver`` is 10.16 or 16.0 in a Python that was built with an older SDK."""
    darwin = int(platform.release().partition(".")[0])
    return darwin + 1 if darwin >= _FIRST_DARWIN_OF_YEAR_NAMES else darwin - 9
