"""Tracks which of a broker's log directories are online, and chooses a directory for each new replica.

A failed directory and its logs stay offline until the next restart. The other directories are unaffected. The cluster metadata refers to
directories by id (KIP-858).
"""

import uuid
from collections import Counter
from collections.abc import Iterable, Mapping
from pathlib import Path

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.protocol.metadata_records import DIRECTORY_MIGRATING, DIRECTORY_UNASSIGNED


class LogDirectories:
    """A broker's log directories, in ``log.dirs`` order."""

    def __init__(self, paths: Iterable[Path], ids: Mapping[Path, uuid.UUID], failures: Mapping[Path, str]) -> None:
        self._paths = list(paths)
        self._ids = dict(ids)
        self.failures = dict(failures)
        """Maps each offline directory to the reason for its failure."""
        self.preferred: dict[TopicPartition, Path] = {}
        """The directories requested through AlterReplicaLogDirs for replicas that do not exist yet."""
        self.cordoned: frozenset[Path] = frozenset()
        """Directories that are excluded from new replica placement (KIP-1066)."""

    @property
    def paths(self) -> list[Path]:
        """All directories, in the order of ``log.dirs``."""
        return self._paths

    @property
    def live(self) -> list[Path]:
        """The online directories."""
        return [path for path in self._paths if path not in self.failures]

    @property
    def live_ids(self) -> list[uuid.UUID]:
        """The ids of the online directories. Directories with an unknown id are omitted."""
        return [self._ids[path] for path in self.live if path in self._ids]

    @property
    def offline_ids(self) -> list[uuid.UUID]:
        """The ids of the failed directories. A directory that was unreadable at startup has no id."""
        return [self._ids[path] for path in self.failures if path in self._ids]

    def id_of(self, path: Path) -> uuid.UUID | None:
        """Return a log directory's id, or None if it is unknown."""
        return self._ids.get(path)

    def named(self, texts: Iterable[str]) -> list[Path]:
        """Return the directories listed in a ``cordoned.log.dirs`` value, which contains either directory paths or ``*`` for all
        directories.
        """
        names = set(texts)
        absolute = {str(Path(text).absolute()) for text in names}
        return [path for path in self._paths if "*" in names or str(path.absolute()) in absolute]

    def ids_of(self, texts: Iterable[str]) -> list[uuid.UUID]:
        """The ids of the directories that :meth:`named` returns."""
        return [self._ids[path] for path in self.named(texts) if path in self._ids]

    def live_path(self, directory_id: uuid.UUID) -> Path | None:
        """The directory with this id, if it is online."""
        return next((path for path in self.live if self._ids.get(path) == directory_id), None)

    def find(self, text: str) -> Path | None:
        """The directory with this absolute path."""
        return next((path for path in self._paths if str(path.absolute()) == text), None)

    def may_hold(self, directory_id: uuid.UUID | None) -> bool:
        """Whether a replica might be stored in a failed directory, given its directory id from the cluster metadata."""
        if directory_id is None or directory_id in (DIRECTORY_UNASSIGNED, DIRECTORY_MIGRATING):
            return False
        return bool(self.failures) and self.live_path(directory_id) is None

    def fail(self, path: Path, why: str) -> bool:
        """Take a directory offline. Return False if it was already offline."""
        if path in self.failures or path not in self._paths:
            return False
        self.failures[path] = why
        return True

    def least_used(self, log_dirs: Iterable[Path]) -> Path:
        """Return the directory with the fewest logs, where the next replica should be placed.

        :param log_dirs: the directory of each existing log.
        :raises StorageError: if all directories have failed.
        """
        live = self.live
        if not live:
            raise StorageError("All log directories are offline")
        # All online directories are cordoned, so use one of them anyway. The controller may have assigned the replica to this broker before
        # it learned that the directories were cordoned.
        candidates = [path for path in live if path not in self.cordoned] or live[:1]
        counts = Counter(log_dirs)
        return min(candidates, key=counts.__getitem__)
