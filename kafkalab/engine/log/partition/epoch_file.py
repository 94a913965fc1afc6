"""Persists a log's leader epochs in ``leader-epoch-checkpoint``.

The file is written after a short delay. Otherwise a broker that becomes the leader for a thousand partitions would write a thousand files
while clients wait. The delay is safe, because recovery rebuilds the epochs from the batches after a crash. The file is also written
whenever the log is flushed, so that the epochs of flushed records survive a power failure.
"""

from collections.abc import Callable
from pathlib import Path
from typing import Final

from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.disk.storage import DataFile, Storage
from kafkalab.engine.log.files.checkpoint import LEADER_EPOCH_FILE, write_leader_epochs
from kafkalab.engine.log.partition.epochs import LeaderEpochs
from kafkalab.engine.log.partition.spread_timer import SpreadTimer

EPOCHS_DELAY_MS: Final = 100
"""The minimum delay before the leader epoch checkpoint is written. See :class:`SpreadTimer`."""
EPOCHS_SPREAD_MS: Final = 1_000


class LeaderEpochFile:
    """The leader epoch checkpoint of one log.

    :param unsynced: whether the existing file might contain data that has not been synced to disk.
    """

    __slots__ = ("_directory", "_epochs", "_storage", "_timer", "is_unsynced", "revision")

    def __init__(self, storage: Storage, clock: Clock, directory: Path, epochs: LeaderEpochs, *, unsynced: bool) -> None:
        self._storage = storage
        self._directory = directory
        self._epochs = epochs
        self.is_unsynced = unsynced
        """Whether the last write is still unsynced and could be lost in a power failure."""
        self.revision = 0
        """A counter that is incremented on every change to the leader epochs or their checkpoint file."""
        self._timer = SpreadTimer(clock, delay_ms=EPOCHS_DELAY_MS, spread_ms=EPOCHS_SPREAD_MS)

    def write_soon(self, write: Callable[[], None]) -> None:
        """Schedule a delayed call to ``write``. The call is canceled if the file is written in the meantime."""
        self.is_unsynced = True
        self.revision += 1

        def write_if_dirty() -> None:
            if self._epochs.dirty:
                write()

        self._timer.start(self._directory.name, write_if_dirty)

    def write(self) -> None:
        """Write the current entries without syncing.

        :raises OSError: when the disk fails.
        """
        write_leader_epochs(self._storage, self._directory / LEADER_EPOCH_FILE, self._epochs.entries)
        self._epochs.dirty = False
        self.is_unsynced = True
        self.revision += 1

    def written(self) -> DataFile:
        """Bring the checkpoint file up to date and return it. The caller must sync and close the file.

        :raises OSError: when the disk fails.
        """
        if self._epochs.dirty:
            self.write()
        return self._storage.open(str(self._directory / LEADER_EPOCH_FILE))

    def note_synced(self, revision: int) -> None:
        """Record that the given revision of the file has been synced."""
        if self.revision == revision:
            self.is_unsynced = False

    def abandon(self) -> None:
        """Stop writing the file."""
        self._timer.cancel()

    def moved(self, directory: Path) -> None:
        """Update the path after the log's directory has been renamed."""
        self._directory = directory
