"""Uses a file in the cluster's data directory to remember whether the schema registry is enabled. The schemas themselves are stored in a
topic.
"""

import json
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.cluster.secure.folder import write_file

FILE_NAME: Final = "kafkalab-registry.json"
FILE_VERSION: Final = 1


class RegistryState(NamedTuple):
    """The contents of the schema registry's state file. The bind host is not saved, so that a later run cannot expose the registry to the
    network by accident.
    """

    enabled: bool = False
    port: int | None = None
    """The port that the user chose, or None for the default port."""


def read_registry_state(folder: Path) -> RegistryState | None:
    """Read the saved state. Return None if the file is missing, unreadable or in an unknown format."""
    try:
        data = json.loads((folder / FILE_NAME).read_bytes())
    except OSError, ValueError, RecursionError:
        return None
    match data:
        case {"version": version, "enabled": bool(enabled), "port": int() | None as port}:
            if version == FILE_VERSION and 0 <= (port or 0) <= PORT_MAX:
                return RegistryState(enabled, port)
    return None


def write_registry_state(folder: Path, state: RegistryState) -> None:
    """Save the state if it has changed.

    :raises OSError: if the file cannot be written, or if the existing file has an unknown format.
    """
    path, saved = folder / FILE_NAME, read_registry_state(folder)
    if state == (saved or RegistryState()):
        return
    if saved is None and path.exists():
        raise FileExistsError(f"{path} has an unknown format and was left unchanged. Move or delete it.")
    write_file(path, json.dumps({"version": FILE_VERSION, **state._asdict()}, indent=2).encode() + b"\n")


def copy_registry_state(source: Path, target: Path) -> None:
    """Copy the schema registry's state file when a cluster is cloned."""
    write_registry_state(target, read_registry_state(source) or RegistryState())


def delete_registry_state(folder: Path) -> None:
    """Delete the schema registry's state file, but only if KafkaLab wrote it."""
    if read_registry_state(folder) is not None:
        (folder / FILE_NAME).unlink()
