"""Separates the user's environment variables from KafkaLab's own."""

import os
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

SHELL_VARIABLE: Final = "KAFKALAB_LOGIN_SHELL"
"""Tells the app's child processes that it was started from the desktop, and which shell to ask."""
_OWN_PREFIXES: Final = ("QT_", "PYSIDE")
_OWN_NAMES: Final = frozenset({"__PYVENV_LAUNCHER__", "PYTHONEXECUTABLE", "APPIMAGE", "APPDIR", "ARGV0", "OWD", SHELL_VARIABLE})


def without_own_variables(inherited: Mapping[str, str]) -> dict[str, str]:
    """Remove what belongs to KafkaLab. A virtual environment that the user has activated stays, even if KafkaLab is installed in it."""
    environment = {name: value for name, value in inherited.items() if name not in _OWN_NAMES and not name.startswith(_OWN_PREFIXES)}
    is_activated = Path(environment.get("VIRTUAL_ENV", "")) == Path(sys.prefix)
    has_private_python = bool(sys.flags.isolated) or sys.prefix != sys.base_prefix
    if has_private_python and not is_activated:
        set_path_entries(
            environment, "PATH", [entry for entry in path_entries(environment, "PATH") if not Path(entry).is_relative_to(sys.prefix)]
        )
    own_packages = Path(__file__).parents[3]
    set_path_entries(environment, "PYTHONPATH", [entry for entry in path_entries(environment, "PYTHONPATH") if Path(entry) != own_packages])
    if Path(environment.get("PYTHONHOME", "")) == Path(sys.base_prefix):
        del environment["PYTHONHOME"]
    return environment


def path_entries(environment: Mapping[str, str], name: str) -> list[str]:
    """Split a variable such as ``PATH``."""
    return list(filter(None, environment.get(name, "").split(os.pathsep)))


def set_path_entries(environment: dict[str, str], name: str, entries: Sequence[str]) -> None:
    """Set a variable such as ``PATH``, or remove it if there are no entries."""
    if entries:
        environment[name] = os.pathsep.join(entries)
    else:
        environment.pop(name, None)
