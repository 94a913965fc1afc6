"""The ``partition.metadata`` file, which stores the topic id of a partition directory. The file is synced before the first append."""

import uuid
from pathlib import Path
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import uuid_from_text, uuid_to_text
from kafkalab.engine.log.disk.storage import Done, Storage, StorageError, UnreadableLog
from kafkalab.engine.log.segments.segment import LOG_SUFFIX

PARTITION_METADATA_FILE: Final = "partition.metadata"


def read_topic_id(storage: Storage, path: Path) -> uuid.UUID | None:
    """Return the topic id, or None if the file is missing.

    :raises StorageError: when the file is corrupt.
    """
    try:
        text = storage.read(path).decode("utf-8", "replace")
    except FileNotFoundError:
        return None
    fields = dict(line.split(": ", 1) for line in text.splitlines() if ": " in line)
    if fields.get("version") != "0":
        raise StorageError(f"{path}: expected 'version: 0', found {text.splitlines()[:1]}")
    try:
        return uuid_from_text(fields.get("topic_id", ""))
    except ValueError as error:
        raise StorageError(f"{path}: the topic id is malformed: {error}") from None


def write_topic_id(storage: Storage, path: Path, topic_id: uuid.UUID, *, sync: bool = True) -> None:
    """Write the topic id file. Unless ``sync`` is set, the file may be lost in a power failure."""
    storage.replace(path, f"version: 0\ntopic_id: {uuid_to_text(topic_id)}".encode(), sync=sync)


class TopicIdFile:
    """A log's ``partition.metadata`` file. It is synced before the first record is written, so that a log with records always has a topic
    id.

    :param topic_id: the expected topic id, which is written if the log has no id yet. If None, any stored id is accepted.
    :raises StorageError: if the log belongs to another topic. Also raised if the file is corrupt, unless the log is empty.
    :raises OSError: if the disk fails.
    """

    def __init__(self, storage: Storage, directory: Path, topic_id: uuid.UUID | None) -> None:
        self._storage = storage
        self._directory = directory
        stored = self._stored()
        if stored is None and topic_id is not None:
            write_topic_id(storage, self._path, topic_id, sync=False)
        elif stored is not None and topic_id is not None and stored != topic_id:
            raise self._topic_id_mismatch(stored, topic_id)
        self.topic_id = topic_id or stored
        self.was_there = stored is not None
        self.is_unsynced = False
        """Whether the file is still unsynced and could be lost in a power failure."""

    @property
    def _path(self) -> Path:
        return self._directory / PARTITION_METADATA_FILE

    def assign_topic_id(self, topic_id: uuid.UUID) -> None:
        """Set the topic id if there is none yet. The file is not synced.

        :raises StorageError: when the log belongs to another topic.
        """
        if self.topic_id == topic_id:
            return
        if self.topic_id is not None:
            raise self._topic_id_mismatch(self.topic_id, topic_id)
        try:
            write_topic_id(self._storage, self._path, topic_id, sync=False)
        except OSError as error:
            raise StorageError(f"{self._path}: {error.strerror or error}") from error
        self.topic_id = topic_id
        self.is_unsynced = True

    def sync(self) -> None:
        """Sync the file now.

        :raises OSError: when the disk fails.
        """
        assert self.topic_id is not None, "only an existing file is synced"
        write_topic_id(self._storage, self._path, self.topic_id)
        self.is_unsynced = False

    def sync_later(self, done: Done) -> None:
        """Sync the file without blocking the event loop."""

        def synced(error: OSError | None) -> None:
            if error is None:
                self.is_unsynced = False
            done(error)

        file = self._storage.open(str(self._path))
        self._storage.sync_later((file,), (self._directory,), synced)
        file.close()

    def moved(self, directory: Path) -> None:
        """Update the path after the log's directory has been renamed."""
        self._directory = directory

    def _stored(self) -> uuid.UUID | None:
        """Return the stored topic id, or None if the file is missing or was left incomplete by a power failure."""
        try:
            return read_topic_id(self._storage, self._path)
        except StorageError as error:
            # A power failure can leave the file incomplete only if the log is empty, because the file is synced before the first record is
            # written. If the log has records, the file is corrupt.
            names = self._storage.list_dir(self._directory)
            if any(name.endswith(LOG_SUFFIX) and self._storage.size(self._directory / name) for name in names):
                text = translatable(
                    "{error}. This replica will remain offline. Copy the file from another replica or a backup, then restart the broker."
                )
                raise UnreadableLog(text.format(error=error)) from error
            return None

    def _topic_id_mismatch(self, found: uuid.UUID, wanted: uuid.UUID) -> StorageError:
        return StorageError(f"{self._path}: the directory belongs to topic id {uuid_to_text(found)}, not to {uuid_to_text(wanted)}")
