"""Tells who wrote and who has read a record in a recording, which has captured requests and the ledger's gauges, but not the ledger.

Requests can be missing, so the absence of a fetch is no proof. It takes the gauges to show that a group has not received a record.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.ledger.passages import GroupPassage, Passage, Visit, Write
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.sent_records import appends_of
from kafkalab.analysis.requests.topic_capture import transfers_in
from kafkalab.analysis.requests.transfers import Commit, Read, Transfers
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.analysis.telemetry.ledger import LedgerEntriesKey, LedgerEntry, LedgerKey, LedgerLevel
from kafkalab.analysis.trace.resets import Resets
from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.view import LevelView


class CapturedTopic:
    """One topic's captured writes, fetches and commits. Creating it decodes them, which can be slow.

    :param rows: the requests since the topic was created.
    :param is_complete: whether the capture has kept all of its requests.
    """

    def __init__(self, topic: str, rows: Sequence[Row], view: LevelView, resets: Resets, *, is_complete: bool) -> None:
        self._topic = topic
        self._view = view
        self._is_complete = is_complete
        own = [row for row in rows if row.connection.peer_node_id < 0]
        self._rows: Mapping[RequestId | None, Row] = {row.id: row for row in own if topic in row.topics}
        self._transfers = transfers_in(own, topic)
        self._first_commit_ms = {commit.group_id: commit.at_ms for commit in reversed(self._transfers.commits)}
        self._transfers = self._transfers.followed_by(Transfers(commits=tuple(_uncaptured_commits(topic, resets))))
        self._first_read_ms = {read.application: read.at_ms for read in reversed(self._transfers.reads)}
        self._cut_partitions = {read.partition for read in self._transfers.reads if read.is_cut}
        self._lost_checksums: defaultdict[int, set[tuple[int, int]]] = defaultdict(set)
        """The first offset and the checksum of each lost batch, keyed by partition."""
        for entry in losses_in(view):
            if entry.topic == topic:
                self._lost_checksums[entry.partition].update(lost_batches(own, entry))

    def passage(self, record: TracedRecord) -> Passage:
        """Return what the recording knows about a record of this topic."""
        history = self._of_batch(record).of_record(record.partition, record.offset)
        write = self._write(history, record.offset)
        is_complete = self._is_complete and bool(history.writes)
        fetches = list(self._fetches(history, record.offset, is_complete=is_complete))
        commits = list(self._commits(history, record.offset, is_complete=is_complete))
        knows_all_readers = is_complete and record.partition not in self._cut_partitions and all(visit.group for visit in fetches)
        groups = self._groups(record, fetches, knows_all_readers=knows_all_readers)
        return Passage(write, record.is_lost, groups=groups, visits=[*fetches, *commits])

    def _of_batch(self, record: TracedRecord) -> Transfers:
        """Leave out the other record at an offset that was used twice."""
        if not (lost := self._lost_checksums.get(record.partition)):
            return self._transfers

        def is_lost(read: Read) -> bool:
            return any((offsets.start, checksum) in lost for offsets, checksum in read.checksums if record.offset in offsets)

        writes = (write for write in self._transfers.writes if ((write.offsets.start, write.checksum) in lost) == record.is_lost)
        reads = (read for read in self._transfers.reads if is_lost(read) == record.is_lost)
        return Transfers(tuple(writes), tuple(reads), self._transfers.commits)

    def _write(self, history: Transfers, offset: int) -> Write:
        if not (attempts := history.milestones(offset).writes):
            return Write()
        # It is unknown which of several attempts appended the batch.
        at_ms = attempts[0].appended_ms if len(attempts) == 1 else None
        return Write(attempts[0].application, at_ms, at_ms or 0.0)

    def _fetches(self, history: Transfers, offset: int, *, is_complete: bool) -> Iterator[Visit]:
        for read in history.reads:
            if offset in read.offsets:
                # The capture drops a client's oldest requests first, so its oldest remaining fetch may be a repetition.
                is_timed = is_complete or self._first_read_ms[read.application] < read.at_ms
                yield Visit(_group_of(self._rows[read.request]), read.application, False, -1, read.at_ms if is_timed else None)

    def _commits(self, history: Transfers, offset: int, *, is_complete: bool) -> Iterator[Visit]:
        latest = {commit.group_id: commit for commit in history.commits if commit.is_effective}
        for group, commit in latest.items():
            row = self._rows.get(commit.request)
            if row is not None and commit.covers(offset) and (is_complete or self._first_commit_ms[group] < commit.at_ms):
                yield Visit(group, row.application, True, -1, commit.at_ms)

    def _groups(self, record: TracedRecord, fetches: Sequence[Visit], *, knows_all_readers: bool) -> dict[str, GroupPassage]:
        offset = record.offset
        has_fetched: dict[str, bool] = {}
        skipping = {entry.group for entry in self._entries(record.partition) if _certainly_skips(entry, offset)}
        # A range of offsets says nothing about a record that consumers may not have been given.
        if not record.is_lost and record.transaction != "aborted":
            for group, received in self._latest_ranges(record.partition):
                if received.start <= offset:
                    has_fetched[group] = offset in received
                elif knows_all_readers:
                    skipping.add(group)
        has_fetched |= dict.fromkeys(skipping, False)
        has_fetched |= {visit.group: True for visit in fetches if visit.group}
        return {group: GroupPassage("", known, group in skipping, -1) for group, known in has_fetched.items()}

    def _latest_ranges(self, partition: int) -> Iterator[tuple[str, range]]:
        """Yield the consecutive offsets that each group has received up to its latest fetch."""
        level = self._view.get(LedgerKey(self._topic)) or LedgerLevel()
        for progress in level.fetches:
            for number, start, end in progress.ranges:
                if number == partition:
                    yield progress.group, range(start, end)

    def _entries(self, partition: int) -> Sequence[LedgerEntry]:
        level = self._view.get(LedgerEntriesKey(self._topic, partition))
        return () if level is None else level.entries


def losses_in(view: LevelView) -> list[LedgerEntry]:
    """Return the ledger's entries for lost records."""
    return [entry for level in view.of(LedgerEntriesKey).values() for entry in level.entries if entry.kind == "lost"]


def lost_batches(rows: Sequence[Row], entry: LedgerEntry) -> set[tuple[int, int]]:
    """Return the first offset and the checksum of each captured batch in a ledger entry."""
    return {(facts.offset, facts.batches[0].header.crc) for _, facts in appends_of(rows, entry) if facts.batches}


def _uncaptured_commits(topic: str, resets: Resets) -> Iterator[Commit]:
    """Yield the resets that were made in KafkaLab, whose own requests are not captured."""
    for key, moves in resets.items():
        if key.topic == topic:
            yield from (Commit(reset.at_ms, key.group_id, key.partition, reset.new) for reset in moves if reset.is_by_kafkalab)


def _certainly_skips(entry: LedgerEntry, offset: int) -> bool:
    # The ledger merges old entries even if there are gaps between them.
    is_contiguous = entry.records == entry.end_offset - entry.start_offset
    return entry.kind == "skipped" and is_contiguous and entry.start_offset <= offset < entry.end_offset


def _group_of(fetch: Row) -> str:
    if fetch.api_key == ApiKey.SHARE_FETCH:
        return next(iter(fetch.groups), NO_GROUP)
    groups = () if fetch.origin.groups_of is None else fetch.origin.groups_of(fetch)
    return groups[0] if len(groups) == 1 else NO_GROUP
