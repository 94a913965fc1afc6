"""Runs the platform-dependent unit tests (files, sockets, processes) under Wine, with the installed bundle's Python."""

from __future__ import annotations

import os
import re
import shutil
import sys
import tomllib
from pathlib import Path
from typing import Final

import bundle
from trial import done, require
from windows import wine
from windows.wine import Program

TESTS: Final = (
    "tests/unit/engine/log",
    "tests/unit/engine/server",
    "tests/unit/lab/java/test_workspace.py",
    "tests/unit/runner/test_every_system.py",
)
LEFT_OUT: Final = "tests/unit/engine/log/test_crash.py"
"""This test module is skipped because it opens thousands of logs, which takes minutes under Wine."""
NEEDS_SOCKET_OWNERS: Final = "tests/unit/engine/server/applications/test_identification.py::test_the_owner_of_a_socket_is_found"
TOOLS: Final = frozenset({"hypothesis", "kazoo", "pytest", "pytest-asyncio", "pytest-timeout", "pytest-xdist", "syrupy"})
"""The development dependencies that these tests need."""
PACKAGES: Final = wine.FOLDER / "test-packages"
WITHOUT_GAPS: Final = """
import _winapi, sys
del _winapi.CopyFile2
sys.modules["_wmi"] = None
"""
"""Code that disables ``_winapi.CopyFile2`` and ``_wmi``. Both call functions that are missing in Wine 8, and Python works without them."""
TIMEOUT_S: Final = 900.0


def fetch_packages() -> None:
    """Get pytest and its plugins for Windows."""
    project = tomllib.loads((bundle.ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    wanted = [line for line in project["optional-dependencies"]["dev"] if re.match(r"[\w-]+", line)[0] in TOOLS]
    where = ("--python-version", bundle.WINDOWS.python_version, "--python-platform", bundle.WINDOWS.platform, "--target", PACKAGES)
    options = ("-q", "--only-binary", ":all:", *bundle.TESTED_VERSIONS)
    bundle.fetch(sys.executable, "-m", "uv", "pip", "install", *options, *where, *wanted, refusal=1)
    bundle.compile_modules(PACKAGES, bundle.WINDOWS)


def run(program: Path) -> None:
    """Run the tests against the installed KafkaLab."""
    folder = wine.DRIVE_C / "checkout"
    shutil.copytree(bundle.ROOT / "tests", folder / "tests", ignore=shutil.ignore_patterns("__pycache__"))
    settings = (bundle.ROOT / "pyproject.toml").read_text(encoding="utf-8").splitlines(keepends=True)
    # These options are for pytest-qt, which needs Qt modules that are not bundled.
    (folder / "pyproject.toml").write_text("".join(line for line in settings if not line.startswith("qt_")), encoding="utf-8")
    (PACKAGES / "sitecustomize.py").write_text(WITHOUT_GAPS, encoding="utf-8")
    # Disable bytecode caching. Otherwise, pytest would cache its rewritten copy of our plugin in the install directory, and the uninstaller
    # would leave that unknown file behind.
    variables = {"PYTHONPATH": f"Z:{PACKAGES}", "PYTHONDONTWRITEBYTECODE": "1"}
    options = ("-q", "-n", str(os.cpu_count()), "--dist", "worksteal", f"--ignore={LEFT_OUT}", f"--deselect={NEEDS_SOCKET_OWNERS}")
    done("NOT TRIED: finding the process that owns a socket, because Wine 8 reports pid 0 for every connection")
    tests = Program(program / "python" / "python.exe", "-m", "pytest", *options, *TESTS, variables=variables, folder=folder)
    status = tests.end(TIMEOUT_S)
    # Wine exits with 0 when the process crashes.
    require(status == 0 and " passed" in tests.said[-1], "\n".join(["unit tests failed on Windows:", *tests.said[-200:]]))
    done(f"unit tests passed on Windows: {tests.said[-1]}")
