"""Activates a project's Python virtual environment."""

import os
import sys
from collections.abc import Mapping
from typing import Final

from kafkalab.common.processes.variables import path_entries, set_path_entries

VENV_NAMES: Final = (".venv", "venv")
_SCRIPTS: Final = "Scripts" if sys.platform == "win32" else "bin"


def in_project(inherited: Mapping[str, str], directory: str) -> dict[str, str]:
    """Activate the directory's virtual environment, if it has one."""
    environment = dict(inherited)
    candidates = (os.path.join(directory, name) for name in VENV_NAMES)
    if venv := next((path for path in candidates if os.path.isfile(os.path.join(path, "pyvenv.cfg"))), ""):
        environment["VIRTUAL_ENV"] = venv
        environment.pop("PYTHONHOME", None)
        set_path_entries(environment, "PATH", [os.path.join(venv, _SCRIPTS), *path_entries(environment, "PATH")])
    return environment
