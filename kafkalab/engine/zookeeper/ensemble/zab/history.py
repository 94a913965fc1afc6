"""A ZooKeeper server's persistent state: its accepted and current epochs, its snapshots and its transaction log.

The ``zab-1`` directory (1 is the format version) contains ``epochs``, ``snapshot.ZXID`` and the files written by :mod:`.transaction_log`.

Only committed transactions are applied to the state machine, even after a restart. As a result, a snapshot never contains uncommitted
changes, and truncating the log never requires undoing a transaction.
"""

import logging
import re
from collections import deque
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Final

from kafkalab.engine.log.disk.storage import Done, Storage, StorageError
from kafkalab.engine.log.files.damaged_files import damaged_path
from kafkalab.engine.zookeeper.ensemble.zab.interface import COUNTER_BITS, ReplicatedState, ZabConfig
from kafkalab.engine.zookeeper.ensemble.zab.proposals import Proposal, decode_proposals, encode_proposals
from kafkalab.engine.zookeeper.ensemble.zab.transaction_log import NumberedFiles, ZabLog

log = logging.getLogger(__name__)

FOLDER: Final = "zab-1"
RECENT_MAX: Final = 500
RECENT_BYTES_MAX: Final = 4 * 1024 * 1024
"""The size limit of the in-memory cache of applied transactions. A follower that needs older transactions is sent a snapshot."""
BYTES_BETWEEN_SNAPSHOTS_MAX: Final = 64 * 1024 * 1024
"""The maximum amount of log data between snapshots. This limits memory use at startup, when all transactions since the last snapshot are
loaded.
"""
_EPOCHS: Final = re.compile(rb"acceptedEpoch=(\d{1,10})\s+currentEpoch=(\d{1,10})\s*")


def check_data_dir(storage: Storage, data_dir: Path) -> None:
    """Check that this version of KafkaLab can read a ZooKeeper ``dataDir``. Nothing is modified.

    :raises StorageError: if the directory contains data that this version cannot read.
    """
    for name in storage.list_dir(data_dir) if storage.is_dir(data_dir) else ():
        if name == "version-2":
            raise StorageError(f"{data_dir} contains Apache ZooKeeper data, which KafkaLab cannot read. Choose another dataDir.")
        if name != FOLDER and re.fullmatch(r"zab-\d+", name):
            raise StorageError(f"{data_dir / name} was written by a newer version of KafkaLab.")


class ZabHistory:
    """Stores a server's transactions on disk and applies them to its state machine. Methods that do synchronous I/O may raise OSError.

    :param on_stored: called when a background write finishes, with the error if the write failed.
    """

    def __init__(self, storage: Storage, data_dir: Path, config: ZabConfig, on_stored: Done) -> None:
        self._storage = storage
        self._directory = data_dir / FOLDER
        self._config = config
        self._on_stored = on_stored
        self._log = ZabLog(storage, self._directory, on_stored)
        self._snapshots = NumberedFiles(storage, self._directory, "snapshot")
        self.accepted_epoch = 0
        """The highest epoch that this server has accepted. The server will not follow a leader with a lower epoch."""
        self.current_epoch = 0
        """The most recent epoch in which this server finished synchronizing with the leader and wrote the leader's transaction history to
        disk.
        """
        self.applied_zxid = 0
        self.origins: dict[int, Any] = {}
        """Maps zxids to the ``origin`` values passed to ``submit``, for transactions that this server has not applied yet."""
        self._unapplied: deque[Proposal] = deque()
        self._recent: deque[Proposal] = deque()
        self._recent_bytes = 0
        self._before_recent_zxid = 0
        self._count_since_snapshot = 0
        self._bytes_since_snapshot = 0
        self._is_saving = False
        self._is_closed = False

    @property
    def last_zxid(self) -> int:
        """The zxid of the latest transaction, whether or not it is committed."""
        return self._unapplied[-1].zxid if self._unapplied else self.applied_zxid

    @property
    def durable_zxid(self) -> int:
        """The zxid of the latest transaction that would survive a power loss."""
        return self._log.durable_zxid

    @property
    def is_idle(self) -> bool:
        """Whether all writes have finished, which makes it safe to truncate or delete files."""
        return not self._log.is_syncing and not self._is_saving

    def load(self, machine: ReplicatedState) -> None:
        """Restore the newest intact snapshot, and read the transactions that were logged after it.

        :raises StorageError: if the files were written by other software or are corrupt. A partial write at the end of the log is
            tolerated.
        """
        self._machine = machine
        storage, directory = self._storage, self._directory
        check_data_dir(storage, directory.parent)
        storage.make_dirs(directory)
        storage.sync_dir(directory.parent)
        for name in storage.list_dir(directory):
            if re.fullmatch(r"snapshot\.[0-9a-f]{16}\.tmp", name):
                storage.remove(directory / name)
        damaged = []
        for zxid in reversed(self._snapshots.zxids()):
            intact, _ = decode_proposals(storage.read(self._snapshots.path(zxid)))
            if intact and intact[0].zxid == zxid:
                self._restore(zxid, intact[0].payload)
                break
            log.warning("skipping damaged file %s", self._snapshots.path(zxid))
            damaged.append(self._snapshots.path(zxid))
        self._unapplied.extend(self._log.load(self.applied_zxid))
        for snapshot in damaged:
            # Rename the corrupt snapshot so that it is ignored when old snapshots are purged. Otherwise, it would count toward the number
            # of retained snapshots, and would eventually be deleted.
            storage.rename(snapshot, damaged_path(storage, snapshot))
        path = directory / "epochs"
        if not storage.exists(path):
            self.accepted_epoch = self.current_epoch = self.last_zxid >> COUNTER_BITS
        elif epochs := _EPOCHS.fullmatch(storage.read(path)):
            self.accepted_epoch, self.current_epoch = int(epochs[1]), int(epochs[2])
        else:
            raise StorageError(f"{path} is damaged. Delete it to recover the epochs from the last transaction.")

    def accept_epoch(self, epoch: int) -> None:
        """Persist the accepted epoch. From then on, the server will not follow a leader with a lower epoch."""
        self._store_epochs(epoch, self.current_epoch)

    def enter_epoch(self) -> None:
        """Make the accepted epoch the current epoch, and persist the change. The leader's transaction history must already be on disk."""
        self._store_epochs(self.accepted_epoch, self.accepted_epoch)

    def _store_epochs(self, accepted: int, current: int) -> None:
        if (accepted, current) != (self.accepted_epoch, self.current_epoch):
            self._storage.replace(self._directory / "epochs", f"acceptedEpoch={accepted}\ncurrentEpoch={current}\n".encode())
            self.accepted_epoch, self.current_epoch = accepted, current

    def append(self, proposals: Sequence[Proposal]) -> None:
        """Append proposals to the transaction log. They are synced to disk in the background."""
        self._unapplied.extend(proposals)
        self._log.append(proposals)

    def commit(self, zxid: int) -> None:
        """Apply all transactions up to and including ``zxid``."""
        unapplied, recent = self._unapplied, self._recent
        while unapplied and unapplied[0].zxid <= zxid and not self._is_closed:
            proposal = unapplied.popleft()
            self.applied_zxid = proposal.zxid
            recent.append(proposal)
            self._recent_bytes += len(proposal.payload)
            self._bytes_since_snapshot += len(proposal.payload)
            self._count_since_snapshot += 1
            self._machine.apply(proposal.zxid, proposal.time_ms, proposal.payload, self.origins.pop(proposal.zxid, None))
        while len(recent) > RECENT_MAX or self._recent_bytes > RECENT_BYTES_MAX:
            oldest = recent.popleft()
            self._before_recent_zxid = oldest.zxid
            self._recent_bytes -= len(oldest.payload)
        is_due = self._count_since_snapshot >= self._config.snap_count or self._bytes_since_snapshot >= BYTES_BETWEEN_SNAPSHOTS_MAX
        if is_due and not self._is_saving and not self._is_closed:
            self._save_snapshot()

    def close(self) -> None:
        self._is_closed = True
        self._log.close()

    # --- synchronisation -------------------------------------------------------------------------

    def newest_up_to(self, zxid: int) -> int | None:
        """Return the highest zxid in this server's transaction history that does not exceed ``zxid``. Return None if that part of the
        history is no longer cached in memory.
        """
        if zxid < self._before_recent_zxid:
            return None
        return max(
            (proposal.zxid for proposal in (*self._recent, *self._unapplied) if proposal.zxid <= zxid), default=self._before_recent_zxid
        )

    def after(self, zxid: int) -> list[Proposal]:
        """Return the proposals after ``zxid``. They must all still be cached in memory."""
        return [proposal for proposal in (*self._recent, *self._unapplied) if proposal.zxid > zxid]

    def truncate(self, zxid: int) -> None:
        """Remove the proposals after ``zxid``, all of which must be uncommitted."""
        assert self.applied_zxid <= zxid
        while self.last_zxid > zxid:
            self._unapplied.pop()
        self._log.truncate(zxid)

    def install(self, zxid: int, snapshot: bytes) -> None:
        """Replace this server's entire transaction history with a snapshot from the leader."""
        self._storage.replace(self._snapshots.path(zxid), _snapshot_file(zxid, snapshot))
        for other in self._snapshots.zxids():
            if other != zxid:
                self._storage.remove(self._snapshots.path(other))
        self._log.restart_after(zxid)
        self._restore(zxid, snapshot)

    # --- snapshots -------------------------------------------------------------------------------

    def _restore(self, zxid: int, snapshot: bytes) -> None:
        self._unapplied.clear()
        self._recent.clear()
        self._recent_bytes = self._count_since_snapshot = self._bytes_since_snapshot = 0
        self.applied_zxid = self._before_recent_zxid = zxid
        self._machine.restore(zxid, snapshot)

    def _save_snapshot(self) -> None:
        self._is_saving = True
        self._count_since_snapshot = self._bytes_since_snapshot = 0
        self._log.roll()
        content = _snapshot_file(self.applied_zxid, self._machine.snapshot())
        self._storage.replace_later(self._snapshots.path(self.applied_zxid), content, self._saved)

    def _saved(self, error: OSError | None) -> None:
        self._is_saving = False
        if error is None and not self._is_closed:
            try:
                self._purge()
            except OSError as refusal:
                # Deletion can fail if, for example, a backup tool has the file open. Try again after the next snapshot.
                log.info("could not remove old files in %s: %s", self._directory, refusal)
        self._on_stored(error)

    def _purge(self) -> None:
        zxids = self._snapshots.zxids()
        surplus = len(zxids) - max(1, self._config.snap_retain_count)
        if surplus > 0:
            for zxid in zxids[:surplus]:
                self._storage.remove(self._snapshots.path(zxid))
            self._log.purge(zxids[surplus])


def _snapshot_file(zxid: int, snapshot: bytes) -> bytes:
    return encode_proposals([Proposal(zxid, 0, 0, snapshot)])
