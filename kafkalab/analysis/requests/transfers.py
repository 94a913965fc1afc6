"""Models a topic's produced batches, fetched batches and committed offsets, and selects those that concern one record.

Whether a group has finished with the record is decided by :mod:`~kafkalab.analysis.trace.outcome`. All timestamps are wall-clock times.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from kafkalab.analysis.telemetry.findings import RequestId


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
    request: RequestId | None = None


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
    asked_offset: int = -1  # the fetch offset; -1 for a share consumer
    markers: tuple[int, ...] = ()  # the offsets of the transaction markers
    is_cut: bool = False  # whether the response had more batches than were captured
    is_by_follower: bool = False
    request: RequestId | None = None


class Transaction(NamedTuple):
    """The producer whose transaction contains a commit."""

    producer_id: int
    producer_epoch: int


class Commit(NamedTuple):
    """One attempt to commit an offset, or to acknowledge records in a share group."""

    at_ms: float  # when its outcome was decided, which for a transaction is when it ended
    group_id: str
    partition: int
    offset: int
    is_effective: bool = True  # whether it set the group's offset, or accepted the records
    request: RequestId | None = None
    transaction: Transaction | None = None
    end_request: RequestId | None = None  # the EndTxn request that committed or aborted the transaction
    acknowledged: range | None = None  # only in a share group

    def covers(self, offset: int) -> bool:
        """Whether the group has finished with a record if this commit takes effect."""
        return offset < self.offset if self.acknowledged is None else offset in self.acknowledged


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

    def since(self, at_ms: float) -> Transfers:
        """Return the writes, reads and offset commits that started after the given time."""
        return Transfers(
            tuple(write for write in self.writes if write.at_ms > at_ms),
            tuple(read for read in self.reads if read.at_ms > at_ms),
            tuple(commit for commit in self.commits if commit.at_ms > at_ms),
        )

    def of_record(self, partition: int, offset: int) -> Transfers:
        """Return the history of one record.

        It has every attempt to produce the record's batch, and every fetch that returned the record. It also has each follower's next
        fetch, which confirms the replication, and the commits that changed, or tried to change, whether a group has finished with it.
        """
        reads = [read for read in self.reads if read.partition == partition]
        attempts = _attempts([write for write in self.writes if write.partition == partition and not write.is_pending], reads, offset)
        sent_ms = attempts[0].at_ms if attempts else 0.0
        later = (commit for commit in dict.fromkeys(self.commits) if commit.partition == partition and commit.at_ms >= sent_ms)
        commits = _crossings(sorted(later, key=lambda commit: commit.at_ms), offset)
        deliveries = {(read.request, read.at_ms): read for read in _deliveries(reads, offset) if read.at_ms >= sent_ms}
        return Transfers(tuple(attempts), tuple(sorted(deliveries.values(), key=lambda read: read.at_ms)), tuple(commits))

    def milestones(self, offset: int) -> Transfers:
        """Shorten a record's history to the writes that may have put it at this offset, and its first delivery on each connection."""
        first: dict[tuple[int, int], Read] = {}
        for read in self.reads:
            first.setdefault((read.node_id, read.connection_id), read)
        writes = (write for write in self.writes if offset in write.offsets or not write.offsets)
        return Transfers(tuple(writes), tuple(first.values()), self.commits)

    def committed_ms(self, group_id: str, offset: int) -> float | None:
        """Return the time of the commit that is in effect for a record, given the record's history. None if it was not captured."""
        last = next((commit for commit in reversed(self.commits) if commit.group_id == group_id and commit.is_effective), None)
        return last.at_ms if last is not None and last.covers(offset) else None

    def followed_by(self, later: Transfers) -> Transfers:
        return Transfers(self.writes + later.writes, self.reads + later.reads, self.commits + later.commits)


def _attempts(writes: list[Write], reads: list[Read], offset: int) -> list[Write]:
    """Return the attempts to produce the batch that holds an offset."""
    # The offset of an acks=0 write is unknown, so match the write to the fetched batch by checksum. If the offset was reused after a
    # truncation, use the newest write.
    seen = [(write.at_ms, write.checksum) for write in writes if offset in write.offsets]
    seen = seen or [(read.at_ms, checksum) for read in reads for offsets, checksum in read.checksums if offset in offsets]
    checksum = max(seen)[1] if seen else None
    equal = {(write.at_ms, write.request): write for write in writes if write.checksum == checksum}
    # An acknowledgment ends a series of attempts. An equal batch after that is a new one, unless the leader gave it the same offset.
    series: list[list[Write]] = [[]]
    for write in sorted(equal.values(), key=lambda write: write.at_ms):
        series[-1].append(write)
        if write.acknowledged_ms is not None:
            series.append([])
    own = [write for attempts in series if any(offset in write.offsets for write in attempts) for write in attempts]
    return own or [write for attempts in series for write in attempts if not write.offsets]


def _crossings(commits: Iterable[Commit], offset: int) -> Iterator[Commit]:
    """Yield each group's attempts to commit a record until one takes effect, and start over if a commit moves the group back."""
    done: set[str] = set()
    for commit in commits:
        if commit.covers(offset):
            if commit.group_id not in done:
                yield commit
            if commit.is_effective:
                done.add(commit.group_id)
        elif commit.is_effective and commit.acknowledged is None and commit.group_id in done:
            done.remove(commit.group_id)
            yield commit


def _deliveries(reads: list[Read], offset: int) -> Iterator[Read]:
    """Yield the fetches that returned an offset, and the fetches with which followers confirmed it."""
    undecided: dict[tuple[int, int], Read] = {}  # the last fetch on each connection, if it may have returned the record
    for read in reads:
        connection = read.node_id, read.connection_id
        earlier = undecided.pop(connection, None)
        if earlier is not None and read.asked_offset > offset:
            # If some batch headers were not captured, this fetch's offset shows which records the previous fetch returned.
            yield earlier if offset in earlier.offsets else earlier._replace(offsets=range(earlier.asked_offset, read.asked_offset))
            if read.is_by_follower:
                yield read
        if has_record := offset in read.offsets or offset in read.markers:
            yield read
        if (has_record or read.is_cut) and 0 <= read.asked_offset <= offset:
            undecided[connection] = read
