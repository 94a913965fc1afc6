"""``meta.properties``: stores the cluster id, node id and directory id of a log directory."""

import uuid
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Final, Self

from kafkalab.engine.common.ids import uuid_from_text, uuid_to_text
from kafkalab.engine.log.disk.storage import FileStorage, Storage, StorageError

META_PROPERTIES_FILE: Final = "meta.properties"
ZOOKEEPER_VERSION: Final = 0
KRAFT_VERSION: Final = 1
_ID_KEYS: Final = {ZOOKEEPER_VERSION: "broker.id", KRAFT_VERSION: "node.id"}


def log_directories(folder: Path, count: int) -> tuple[Path, ...]:
    """Return a node's log directories. If ``count`` is 1, the node's own directory is used. Otherwise each log directory is a numbered
    subdirectory.
    """
    if count == 1:
        return (folder,)
    return tuple(folder / f"dir-{number}" for number in range(1, count + 1))


@dataclass(frozen=True, slots=True)
class MetaProperties:
    """The contents of ``meta.properties``."""

    cluster_id: str
    node_id: int
    directory_id: uuid.UUID
    version: int = KRAFT_VERSION
    """The file format version. Brokers in ZooKeeper mode use version 0."""

    @classmethod
    def read(
        cls, path: Path, storage: Storage | None = None, *, make_id: Callable[[], uuid.UUID] | None = None, any_version: bool = False
    ) -> Self:
        """Read a ``meta.properties`` file.

        :param make_id: generates a directory id if the file does not contain one, which is the case for files written before Kafka 3.7. If
            this argument is omitted, the file must contain a directory id.
        :param any_version: also accept version 0 files.
        :raises StorageError: if the file is unreadable or invalid. The message includes the file name and the cause.
        """
        try:
            text = (storage or FileStorage()).read(path).decode()
        except OSError as error:
            raise StorageError(f"{path}: {error.strerror or error}") from error
        except UnicodeDecodeError:
            raise StorageError(f"{path}: not a text file") from None
        fields: dict[str, str] = {}
        for number, line in enumerate(text.splitlines(), 1):
            stripped = line.strip()
            if not stripped or stripped[0] in "#!":
                continue
            key, separator, value = stripped.partition("=")
            if not separator:
                raise StorageError(f"{path}, line {number}: expected KEY=VALUE, found {line!r}")
            fields[key.strip()] = value.strip()
        version = ZOOKEEPER_VERSION if any_version and fields.get("version") == str(ZOOKEEPER_VERSION) else KRAFT_VERSION
        if fields.get("version") != str(version):
            raise StorageError(f"{path}: expected version={version}, found version={fields.get('version')}")
        id_key = _ID_KEYS[version]
        if make_id is not None and not fields.get("directory.id"):
            fields["directory.id"] = uuid_to_text(make_id())
        missing = [name for name in ("cluster.id", id_key, "directory.id") if not fields.get(name)]
        if missing:
            raise StorageError(f"{path}: {', '.join(missing)} is missing")
        node_text = fields[id_key]
        if not (node_text.isascii() and node_text.isdecimal()):
            raise StorageError(f"{path}: {id_key} must be a non-negative integer, not {node_text!r}")
        try:
            directory_id = uuid_from_text(fields["directory.id"])
        except ValueError:
            raise StorageError(f"{path}: directory.id {fields['directory.id']!r} is not a valid 22-character id") from None
        return cls(cluster_id=fields["cluster.id"], node_id=int(node_text), directory_id=directory_id, version=version)

    def write(self, path: Path, storage: Storage | None = None) -> None:
        """Write the properties, replacing any existing file.

        :raises StorageError: if the write fails. The message includes the file name and the cause.
        """
        lines = (
            "#",
            f"cluster.id={self.cluster_id}",
            f"directory.id={uuid_to_text(self.directory_id)}",
            f"{_ID_KEYS[self.version]}={self.node_id}",
            f"version={self.version}",
            "",
        )
        try:
            (storage or FileStorage()).replace(path, "\n".join(lines).encode())
        except OSError as error:
            raise StorageError(f"{path}: {error.strerror or error}") from error
