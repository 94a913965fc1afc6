"""The file that lists the configs which a command has changed temporarily. It exists only while there are such configs."""

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Final, Literal

import msgspec

FILE_NAME: Final = "kafkalab-temporary-configs.json"

Owner = str | int
"""A topic name or a broker id."""


class Override(msgspec.Struct, frozen=True):
    """One temporarily changed config. A value of None means that the owner inherits the config."""

    owner: Owner
    topic_id: str
    """Empty for a broker, and for a topic whose id is unknown."""
    name: str
    original: str | None
    temporary: tuple[str | None, ...]
    """The values that were set most recently. The last one may not have reached the cluster."""


class _Contents(msgspec.Struct):
    version: Literal[1]
    configs: Sequence[Override]


def read_overrides(path: Path) -> Sequence[Override] | None:
    """Read the file. Return None if it is missing, unreadable or in an unknown format."""
    try:
        return msgspec.json.decode(path.read_bytes(), type=_Contents).configs
    except OSError, ValueError, RecursionError, msgspec.DecodeError:
        return None


def write_overrides(path: Path, overrides: Sequence[Override]) -> None:
    """Replace the file, or delete it if there are no overrides.

    :raises OSError: if the file cannot be written, or if the existing file has an unknown format.
    """
    if not overrides:
        delete_overrides(path)
        return
    if path.exists() and read_overrides(path) is None:
        raise FileExistsError(f"{path} has an unknown format and was left unchanged. Move or delete it.")
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{path.name}.tmp")
    with temporary.open("wb") as file:
        file.write(msgspec.json.format(msgspec.json.encode(_Contents(1, overrides))) + b"\n")
        file.flush()
        os.fsync(file.fileno())
    temporary.replace(path)


def copy_overrides(source: Path, target: Path) -> None:
    """Copy the file from a cluster's data directory to that of its clone, which has the same configs."""
    write_overrides(target / FILE_NAME, read_overrides(source / FILE_NAME) or ())


def delete_overrides(path: Path) -> None:
    """Delete the file, but only if KafkaLab wrote it."""
    if read_overrides(path) is not None:
        path.unlink()
