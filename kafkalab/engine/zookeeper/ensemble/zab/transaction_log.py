"""The transaction log, which stores proposals in files using group commit.

Each file is named ``log.ZXID``, where ZXID is the last zxid before the file's first proposal. This naming makes it possible to detect a
missing or truncated file.

Only one group of proposals is written and synced at a time, so a torn write can occur only at the end of the last file. Proposals that
arrive during a write form the next group.
"""

import logging
import re
from collections.abc import Sequence
from functools import partial
from itertools import pairwise
from pathlib import Path

from kafkalab.engine.log.disk.storage import Done, Storage, StorageError
from kafkalab.engine.log.files.damaged_files import damaged_path
from kafkalab.engine.zookeeper.ensemble.zab.proposals import OVERHEAD_BYTES, Proposal, decode_proposals, encode_proposals, is_unfinished

log = logging.getLogger(__name__)


class NumberedFiles:
    """Manages a directory of numbered files. Each file name consists of a prefix and a zxid."""

    def __init__(self, storage: Storage, directory: Path, prefix: str) -> None:
        self._storage = storage
        self._directory = directory
        self._prefix = prefix

    def path(self, zxid: int) -> Path:
        return self._directory / f"{self._prefix}.{zxid:016x}"

    def zxids(self) -> list[int]:
        """The zxids of the existing files, in ascending order."""
        found = (re.fullmatch(rf"{self._prefix}\.([0-9a-f]{{16}})", name) for name in self._storage.list_dir(self._directory))
        return sorted(int(match[1], 16) for match in found if match)


class ZabLog:
    """The transaction log of one server. Methods that do synchronous I/O may raise OSError.

    :param on_synced: called after each group commit, with the error if the write or sync failed.
    """

    def __init__(self, storage: Storage, directory: Path, on_synced: Done) -> None:
        self._storage = storage
        self._directory = directory
        self._files = NumberedFiles(storage, directory, "log")
        self._on_synced = on_synced
        self._file = storage.open(str(self._files.path(0)))
        self._waiting: list[Proposal] = []
        self._rolls = False
        self.is_syncing = False
        self.durable_zxid = 0
        """All transactions up to this zxid are on disk, either in the log or in a snapshot."""

    def load(self, snapshot_zxid: int) -> list[Proposal]:
        """Read the proposals after ``snapshot_zxid``, and truncate any partial write at the end of the log.

        :raises StorageError: if transactions are missing anywhere before the last log file.
        """
        starts = self._files.zxids()
        proposals: list[Proposal] = []
        last_zxid = snapshot_zxid
        for start in starts[len(self._files_before(starts, snapshot_zxid)) :]:
            path = self._files.path(start)
            if start > last_zxid:
                raise StorageError(
                    f"{path} follows transaction {start:#x}, but the snapshots and log files before it end at {last_zxid:#x}. "
                    f"If the other servers of the ensemble are intact, delete {self._directory}: this server then copies their state."
                )
            data = self._storage.read(path)
            intact, size_bytes = decode_proposals(data)
            proposals += [proposal for proposal in intact if proposal.zxid > last_zxid]
            end_zxid = intact[-1].zxid if intact else start
            last_zxid = max(last_zxid, end_zxid)
            if start == starts[-1] and size_bytes < len(data):
                self._log_truncation(path, end_zxid, data[size_bytes:])
            if start == starts[-1] and end_zxid == last_zxid:
                self._continue(start, size_bytes, last_zxid)
                return proposals
        # Start a new log file. Either the server is new, or its snapshot contains transactions that never reached the log.
        self._continue(last_zxid, 0, last_zxid)
        return proposals

    def _log_truncation(self, path: Path, end_zxid: int, tail: bytes) -> None:
        if is_unfinished(tail):
            log.info("%s has an incomplete write after transaction %#x: truncating %d bytes", path, end_zxid, len(tail))
            return
        # Save a copy of the damaged data and continue starting up. Damage at the end of the log is not fatal, because a power loss can
        # corrupt transactions that were never acknowledged.
        kept = damaged_path(self._storage, self._files.path(end_zxid))
        self._storage.replace(kept, tail)
        log.warning(
            "%s is damaged after transaction %#x. Moving the remaining %d bytes to %s; their transactions are lost unless "
            "another server has them.",
            path,
            end_zxid,
            len(tail),
            kept.name,
        )

    def append(self, proposals: Sequence[Proposal]) -> None:
        """Append proposals. They are written and synced in the background."""
        self._waiting += proposals
        if self._waiting and not self.is_syncing:
            self._write_group()

    def _write_group(self) -> None:
        group, self._waiting = self._waiting, []
        self.is_syncing = True
        rolls, self._rolls = self._rolls, False
        if rolls:
            self._switch(self.durable_zxid)
        try:
            self._file.append(b"", encode_proposals(group))
        except OSError as error:
            self._on_synced(error)
        else:
            self._storage.sync_later((self._file,), (self._directory,) if rolls else (), partial(self._synced, group[-1].zxid))

    def _synced(self, zxid: int, error: OSError | None) -> None:
        if error is None:
            self.durable_zxid = zxid
            self.is_syncing = False
            self.append(())
        self._on_synced(error)

    def roll(self) -> None:
        """Start a new log file at the next group commit."""
        self._rolls = True

    def truncate(self, zxid: int) -> None:
        """Remove all proposals after ``zxid``."""
        assert not self.is_syncing
        self._file.close()
        starts = self._files.zxids()
        while starts[-1] > zxid:
            self._storage.remove(self._files.path(starts.pop()))
        intact, _ = decode_proposals(self._storage.read(self._files.path(starts[-1])))
        self._continue(starts[-1], sum(OVERHEAD_BYTES + len(proposal.payload) for proposal in intact if proposal.zxid <= zxid), zxid)

    def restart_after(self, zxid: int) -> None:
        """Delete all log files, because the snapshot at ``zxid`` supersedes them."""
        assert not self.is_syncing
        self._file.close()
        for start in reversed(self._files.zxids()):
            self._storage.remove(self._files.path(start))
        self._continue(zxid, 0, zxid)

    def purge(self, zxid: int) -> None:
        """Delete the log files that contain no proposals after ``zxid``."""
        for start in self._files_before(self._files.zxids(), zxid):
            self._storage.remove(self._files.path(start))

    def close(self) -> None:
        """Close the log and drop pending writes, which were never acknowledged."""
        self._waiting.clear()
        self._file.close()

    @staticmethod
    def _files_before(starts: list[int], zxid: int) -> list[int]:
        return [start for start, end in pairwise(starts) if end <= zxid]

    def _continue(self, start: int, size_bytes: int, last_zxid: int) -> None:
        self._switch(start)
        self._file.truncate(size_bytes)
        # Sync even if nothing was truncated. A killed process may have left unsynced data in the page cache, and this server is about to
        # acknowledge that data.
        self._file.sync()
        self._storage.sync_dir(self._directory)
        self.durable_zxid = last_zxid

    def _switch(self, start: int) -> None:
        self._file.close()
        self._file = self._storage.open(str(self._files.path(start)))
