"""Models a topic's produced batches, fetched batches and committed offsets. All timestamps are wall-clock times."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple


class Content(NamedTuple):
    """The first few bytes of a record's key and value."""

    key: bytes | None
    value: bytes | None


class Write(NamedTuple):
    """One attempt to produce a batch."""

    at_ms: float
    application: str
    node_id: int
    partition: int
    offsets: range  # The offsets assigned to the batch, or an empty range if no response reported them
    record_count: int
    checksum: int
    contents: Mapping[int, Content]  # keyed by position in the batch; empty if the records were not captured
    acks: int
    appended_ms: float | None
    completed_ms: float | None  # when the broker stopped waiting for replication
    acknowledged_ms: float | None
    error: str = ""
    producer_id: int = -1
    is_pending: bool = False


class Read(NamedTuple):
    """The records that a fetch response returned for one partition."""

    at_ms: float
    application: str
    client_id: str
    node_id: int
    connection_id: int
    partition: int
    offsets: range
    checksums: tuple[tuple[range, int], ...] = ()  # the offsets and the checksum of each batch


class Commit(NamedTuple):
    at_ms: float
    group_id: str
    partition: int
    offset: int


class Transfers(NamedTuple):
    """A topic's writes, reads and offset commits, each ordered from oldest to newest."""

    writes: tuple[Write, ...] = ()
    reads: tuple[Read, ...] = ()
    commits: tuple[Commit, ...] = ()

    def until(self, at_ms: float) -> Transfers:
        """Return the writes, reads and offset commits that had started by the given time."""
        return Transfers(
            tuple(write for write in self.writes if write.at_ms <= at_ms),
            tuple(read for read in self.reads if read.at_ms <= at_ms),
            tuple(commit for commit in self.commits if commit.at_ms <= at_ms),
        )

    def of_record(self, partition: int, offset: int) -> Transfers:
        """Return the history of one record.

        This includes every attempt to produce the record, and its first delivery on each connection. It also includes each group's first
        commit past the record.
        """
        writes = [write for write in self.writes if write.partition == partition and not write.is_pending]
        reads = [read for read in self.reads if read.partition == partition and offset in read.offsets]
        # The offset of an acks=0 write is unknown, so match the write to the fetched batch by checksum. If the offset was reused after a
        # truncation, use the newest write.
        seen = [(write.at_ms, write.checksum) for write in writes if offset in write.offsets]
        seen = seen or [(read.at_ms, checksum) for read in reads for offsets, checksum in read.checksums if offset in offsets]
        checksum = max(seen)[1] if seen else None
        attempts = {write.at_ms: write for write in writes if write.checksum == checksum and (offset in write.offsets or not write.offsets)}
        sent_ms = min(attempts, default=0.0)
        deliveries: dict[tuple[int, int], Read] = {}
        for read in reads:
            if read.at_ms >= sent_ms:
                deliveries.setdefault((read.node_id, read.connection_id), read)
        commits: dict[str, Commit] = {}
        for commit in self.commits:
            if commit.partition == partition and commit.offset > offset and commit.at_ms >= sent_ms:
                commits.setdefault(commit.group_id, commit)
        return Transfers(tuple(attempts.values()), tuple(deliveries.values()), tuple(commits.values()))

    def followed_by(self, later: Transfers) -> Transfers:
        return Transfers(self.writes + later.writes, self.reads + later.reads, self.commits + later.commits)
