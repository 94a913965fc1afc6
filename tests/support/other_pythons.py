"""Finds other versions of Python that are installed."""

import os
import subprocess
from functools import cache

import pytest

from kafkalab.runner.python_hook.injected.sitecustomize import OLDEST_PYTHON

OLDEST_USER_PYTHON = ".".join(map(str, OLDEST_PYTHON))
_DESCRIBE = "import sys; print('%d.%d' % sys.version_info[:2]); print(sys.executable)"


def require_python(version: str) -> str:
    """Return the interpreter of a version such as ``3.8``, or skip the test."""
    return _find_python(version) or pytest.skip(f"needs Python {version}, on the PATH or from pyenv or the py launcher")


@cache
def _find_python(version: str) -> str | None:
    # A shim of pyenv fails unless its version is selected. So each command is tried, and names the real interpreter.
    for command in ([f"python{version}"], ["py", f"-{version}"]):
        for selection in ({}, {"PYENV_VERSION": version}):
            try:
                done = subprocess.run(
                    [*command, "-I", "-X", "utf8", "-c", _DESCRIBE],
                    env=os.environ | selection,
                    stdin=subprocess.DEVNULL,
                    capture_output=True,
                    encoding="utf-8",
                    errors="replace",
                    check=False,
                )
            except OSError:
                continue
            found_version, _, executable = done.stdout.strip().partition("\n")
            if done.returncode == 0 and found_version == version:
                return executable
    return None
