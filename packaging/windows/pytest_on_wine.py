"""Runs pytest on Windows' Python under Wine, on the checkout's source: ``pytest_on_wine.py PYTEST_ARGUMENT...``.

Run this script with ``make windows-tests``. ``wine_failures.py`` lists the tests that fail because of Wine.
"""

import re
import sys
from pathlib import Path
from typing import Final

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

import bundle  # requires the sys.path entry added above
import make_installers
from trial import require
from windows import build, development, wine
from windows.wine import Program

TOOLS: Final = {"wine": wine.TOOLS["wine"], build.GCC: make_installers.TOOLS[build.GCC]}
VARIABLES: Final = {
    # The tests choose their own ports, and some check what happens without any option.
    "KAFKALAB_PORT": None,
    # Wine derives the code page 1252 from this locale, and can store any file name.
    "LC_ALL": "C.UTF-8",
    # Bytecode contains the path of its source, so it cannot be shared with a Python on Linux.
    "PYTHONPYCACHEPREFIX": r"C:\bytecode",
    "WINEPATH": wine.windows_path(development.HOME) + ";" + wine.windows_path(development.HOME / "Scripts"),
}
OPTIONS: Final = ("-p", "windows.wine_failures", "-o", r"cache_dir=C:\pytest-cache")
SUMMARY: Final = re.compile(r" in \d+\.\d+s")


def run_pytest(arguments: list[str]) -> int:
    """Run pytest with its output visible, and return its status."""
    tests = Program(development.PYTHON, "-m", "pytest", *OPTIONS, *arguments, variables=VARIABLES, folder=bundle.ROOT)
    status = tests.relay()
    # Wine exits with 0 when the process crashes.
    require(status != 0 or any(map(SUMMARY.search, tests.said)), "pytest ended without a summary")
    return status


def main(arguments: list[str]) -> int:
    """Set up Python if necessary, and run the tests."""
    make_installers.install_tools(TOOLS)
    try:
        development.set_up()
        return run_pytest(arguments)
    finally:
        wine.kill_all()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
