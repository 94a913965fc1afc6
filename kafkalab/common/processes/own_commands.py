"""Finds the directory that holds this installation's ``kafkalab`` command and Kafka's tools."""

import sys
import sysconfig
from collections.abc import Iterator
from pathlib import Path
from typing import Final

_PROGRAM: Final = "kafkalab.exe" if sys.platform == "win32" else "kafkalab"


def commands_directory() -> Path | None:
    """Return the directory, or None if KafkaLab runs from its source without being installed."""
    return next((directory for directory in _candidates() if (directory / _PROGRAM).is_file()), None)


def app_commands_directory() -> Path | None:
    """Return the directory if it is part of the macOS application."""
    prefix = Path(sys.prefix)
    directory = prefix / "Resources" / "bin"
    return directory if prefix.name == "Contents" and directory.is_dir() else None


def _candidates() -> Iterator[Path]:
    if (in_app := app_commands_directory()) is not None:
        yield in_app
    if sys.flags.isolated and sys.prefix == sys.base_prefix:
        # The packages for Windows and Linux have bin next to python.
        yield Path(sys.prefix).parent / "bin"
    packages = Path(__file__).parents[3]
    user_scheme = sysconfig.get_preferred_scheme("user")
    if packages == Path(sysconfig.get_path("purelib", user_scheme)):
        yield Path(sysconfig.get_path("scripts", user_scheme))
    # This is where pip install --target puts them.
    yield packages / "bin"
    yield Path(sysconfig.get_path("scripts"))
    # An editable installation has its packages elsewhere.
    yield Path(sysconfig.get_path("scripts", user_scheme))
