"""``leader-epoch-checkpoint``: the leader epochs of a log on the disk.

The file is written a little later than the epochs in memory change. Otherwise a broker that becomes the leader of a thousand
partitions would write a thousand files while their clients wait. After a kill the epochs are found in the batches; a flush writes
the file, for a power failure.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Final

from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.disk.storage import DataFile, Storage
from kafkalab.engine.log.files.checkpoint import LEADER_EPOCH_FILE, write_leader_epochs
from kafkalab.engine.log.partition.epochs import LeaderEpochs
from kafkalab.engine.log.partition.spread_timer import SpreadTimer

EPOCHS_DELAY_MS: Final = 100
"""The delay of a write; see :class:`SpreadTimer`."""
EPOCHS_SPREAD_MS: Final = 1_000


class LeaderEpochFile:
    """The file of one log.

    :param unsynced: the present file may not be on the disk.
    """

    __slots__ = ("_directory", "_epochs", "_storage", "_timer", "is_unsynced", "revision")

    def __init__(self, storage: Storage, clock: Clock, directory: Path, epochs: LeaderEpochs, *, unsynced: bool) -> None:
        self._storage = storage
        self._directory = directory
        self._epochs = epochs
        self.is_unsynced = unsynced
        """A power failure may lose the last write."""
        self.revision = 0
        """Counts the changes of the entries and of the file."""
        self._timer = SpreadTimer(clock, delay_ms=EPOCHS_DELAY_MS, spread_ms=EPOCHS_SPREAD_MS)

    def write_soon(self, write: Callable[[], None]) -> None:
        """Call ``write`` later, unless the file was written until then."""
        self.is_unsynced = True
        self.revision += 1

        def write_if_dirty() -> None:
            if self._epochs.dirty:
                write()

        self._timer.start(self._directory.name, write_if_dirty)

    def write(self) -> None:
        """Write the present entries without a sync.

        :raises OSError: when the disk fails.
        """
        write_leader_epochs(self._storage, self._directory / LEADER_EPOCH_FILE, self._epochs.entries)
        self._epochs.dirty = False
        self.is_unsynced = True
        self.revision += 1

    def written(self) -> DataFile:
        """Write the present entries, unless that is done, and return the file. The caller syncs and closes it.

        :raises OSError: when the disk fails.
        """
        if self._epochs.dirty:
            self.write()
        return self._storage.open(str(self._directory / LEADER_EPOCH_FILE))

    def note_synced(self, revision: int) -> None:
        """The file was synced with the content of this revision."""
        if self.revision == revision:
            self.is_unsynced = False

    def abandon(self) -> None:
        """Do not write it any more."""
        self._timer.cancel()

    def moved(self, directory: Path) -> None:
        """The log's directory was renamed."""
        self._directory = directory
