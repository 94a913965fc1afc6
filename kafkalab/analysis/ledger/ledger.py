"""The ledger, which tracks what happened to the records in a cluster.

The ledger processes reports from the brokers. It has no clock, and takes the current time from the reports' timestamps.
"""

from collections import Counter, deque
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from kafkalab.analysis.ledger.lineage import Lineage
from kafkalab.analysis.ledger.passages import Passage
from kafkalab.analysis.ledger.readers import PartitionReaders
from kafkalab.analysis.ledger.resent_requests import ResentRequests
from kafkalab.analysis.ledger.retries import Retries
from kafkalab.analysis.ledger.sent import DecodingAllowance
from kafkalab.analysis.ledger.statement import TopicLedger
from kafkalab.analysis.ledger.totals import TopicTotals, Writer
from kafkalab.analysis.ledger.writes import PartitionWrites
from kafkalab.analysis.telemetry.applications import FinalTotals
from kafkalab.analysis.telemetry.ledger import LedgerEntriesKey, LedgerEntriesLevel, LedgerEntry, LedgerKey, LedgerLevel, RecordsLost
from kafkalab.engine.telemetry.ledger_reports import Attempt, ConnectionId, Given, GroupOffset, LogPlace, NodeReport, Rejection, WrittenRuns
from kafkalab.engine.telemetry.ring import FetchMatch

SPANS_MAX: Final = 400_000
"""The maximum number of offset ranges to store across all producers and partitions. Each range takes 32 bytes."""
STREAM_SPANS_MIN: Final = 64
STREAM_SPANS_MAX: Final = 16_384
VISITS_MAX: Final = 400_000
"""The number of fetches and commits whose times are kept. It is divided among the partitions that groups read."""
PARTITION_VISITS_MIN: Final = 32
PARTITION_VISITS_MAX: Final = 50_000
ATTEMPTS_BYTES_MAX: Final = 60_000_000
"""The memory limit for stored produce attempts. It is large enough for a full librdkafka queue of 100,000 records, plus their retries."""
RETRY_WITHIN_MS: Final = 600_000.0
"""The maximum expected time between a send and its retry. The value is twice the default ``message.timeout.ms`` in librdkafka, the client
with the longest default timeout.
"""
CLIENT_IDS_MAX: Final = 1_000
OTHER_CLIENTS: Final = "(other clients)"
"""Once a topic has :data:`CLIENT_IDS_MAX` distinct client ids, any additional producers are grouped under this placeholder id."""
ENTRIES_REPORTED_MAX: Final = 100
"""The maximum number of ledger entries of each kind that are published for one partition."""
DELETED_TOPICS_MAX: Final = 10_000

LedgerLevels = dict[LedgerKey | LedgerEntriesKey, LedgerLevel | LedgerEntriesLevel | None]


class _PartitionLedger:
    """Per-partition ledger state.

    There can be thousands of partitions, so the fields start as empty tuples and dicts, which the garbage collector does not track.
    """

    __slots__ = ("entries", "lineage", "lost_by_epoch", "node_id", "place", "readers", "writes")

    def __init__(self, place: LogPlace, totals: TopicTotals) -> None:
        self.place = place
        self.lineage = Lineage()
        self.writes = PartitionWrites(place, self.lineage, totals)
        self.readers = PartitionReaders(place, self.lineage, totals)
        self.node_id = -1
        """The leader's node id. It is also set for the first leader epoch, even though brokers do not report the start of that epoch."""
        self.entries: tuple[LedgerEntry, ...] = ()
        self.lost_by_epoch: dict[int, int] = {}


class _Topic:
    def __init__(self, name: str) -> None:
        self.name = name
        self.partitions: dict[int, _PartitionLedger] = {}
        self.writers: set[Writer] = set()
        self.totals = TopicTotals()
        self.level = LedgerLevel()


class Ledger:
    """Collects reports from the brokers. Reports from different brokers may arrive in any order. :meth:`settle` evaluates the reports
    received so far.
    """

    def __init__(self) -> None:
        self._topics: dict[int, _Topic] = {}
        self._ids: dict[str, int] = {}
        self._deleted: deque[int] = deque(maxlen=DELETED_TOPICS_MAX)
        self._final_totals: deque[FinalTotals] = deque(maxlen=DELETED_TOPICS_MAX)
        self._changed: dict[_PartitionLedger, None] = {}
        self._unmatched: dict[tuple[_PartitionLedger, Writer], None] = {}
        self._retries: dict[tuple[_PartitionLedger, Writer], Retries] = {}
        self._resent = ResentRequests()
        self._readings: list[Given | GroupOffset] = []
        self._group_reports: list[NodeReport] = []
        self._asked: dict[_PartitionLedger, None] = {}
        self._fetched_by: dict[ConnectionId, dict[_PartitionLedger, None]] = {}
        """The partitions that each open connection has fetched from."""
        self._matches: dict[ConnectionId, set[FetchMatch]] = {}
        self._levels: LedgerLevels = {}
        self._allowance = DecodingAllowance()
        self._stream_count = 0
        self._now_ms = 0.0
        self._since_ms = -1.0

    def take(self, report: NodeReport) -> None:
        """Add a broker's report."""
        self._now_ms = max(self._now_ms, report.order_ms)
        for topic_id in report.deleted_topics:
            self._delete(topic_id)
        for log in report.leaders:
            if (partition := self._partition(log.place)) is None:
                continue
            if partition.node_id < 0:
                partition.lineage.unobserved_end = log.end_offset
            if partition.lineage.begin(report.node_id, log):
                partition.node_id = report.node_id
                partition.writes.new_leader()
                partition.readers.truncate(partition.lineage.leader.offset, log.end_offset)
        self._apply_writes(report)
        for log in report.leaders:
            if (partition := self._partition(log.place)) is not None:
                partition.lineage.delete(log)
        self._readings += (*report.group_offsets, *report.given, *report.started)
        if report.left or report.deleted_groups or report.stopped or report.has_gap:
            self._group_reports.append(report)
        if report.has_gap:
            self._mark_gap(report.node_id)

    def settle(self, wall_ms: float) -> tuple[list[RecordsLost], LedgerLevels]:
        """Evaluate the broker reports received so far.

        Return the ledger counts that changed, and events for any newly lost records. The events use ``wall_ms`` as their timestamp.
        """
        self._match_retries()
        self._update_groups()
        changed, self._changed = self._changed, {}
        losses: list[RecordsLost] = []
        for partition in changed:
            if partition.place.topic_id in self._topics:
                losses += self._refresh_partition(partition, wall_ms)
        for topic_id in dict.fromkeys(partition.place.topic_id for partition in changed):
            if (topic := self._topics.get(topic_id)) is not None and (level := topic.totals.level(len(topic.partitions))) != topic.level:
                topic.level = level
                if self._ids[topic.name] == topic_id:
                    self._levels[LedgerKey(topic.name)] = level if level.producers or level.groups else None
        levels, self._levels = self._levels, {}
        return losses, levels

    def take_matches(self) -> dict[ConnectionId, set[FetchMatch]]:
        """Return the matches between connections and consumer groups that were found since the last call."""
        matches, self._matches = self._matches, {}
        return matches

    def take_final_totals(self) -> list[FinalTotals]:
        """Return the last counts of the topics that were deleted or replaced since the last call."""
        totals = list(self._final_totals)
        self._final_totals.clear()
        return totals

    def is_open(self, connection: ConnectionId) -> bool:
        """Whether a connection that has fetched is still open."""
        return connection in self._fetched_by

    def statement(self, name: str) -> TopicLedger:
        """Return a topic's record counts as of the last call to :meth:`settle`."""
        topic = self._topics.get(self._ids.get(name, -1)) or _Topic(name)
        partitions = sorted(topic.partitions.items())
        entries = [entry for _, partition in partitions for entry in partition.entries]
        acknowledged = [(index, *acknowledged) for index, partition in partitions for acknowledged in partition.writes.acknowledged()]
        return TopicLedger.of(name, topic.level, entries, acknowledged)

    def passages(self, name: str, index: int, records: Sequence[tuple[int, int]]) -> list[Passage]:
        """Return who wrote and who has read some records of a partition. Each record is given by its offset and leader epoch."""
        topic = self._topics.get(self._ids.get(name, -1))
        if topic is None or (partition := topic.partitions.get(index)) is None:
            return [Passage()] * len(records)
        writes, readers, passages = partition.writes, partition.readers, []
        visits = readers.visits(sorted({offset for offset, _ in records}))
        for offset, epoch in records:
            is_lost = writes.is_lost(offset, epoch)
            # A lost record shares its offset with the record that replaced it.
            own = [visit for visit in visits[offset] if (offset >= partition.lineage.common_end(visit.leader_epoch)) == is_lost]
            write = writes.write_of(offset, epoch, is_lost=is_lost)
            passages.append(Passage(write, is_lost, readers.is_observed(offset), readers.passages(offset), own))
        return passages

    def losses(self) -> tuple[LedgerEntry, ...]:
        """Return the entries for the lost records of all topics."""
        partitions = (partition for topic in self._topics.values() for partition in topic.partitions.values())
        return tuple(entry for partition in partitions for entry in partition.entries if entry.kind == "lost")

    def clear(self) -> None:
        """Clear all recorded client activity."""
        self._update_groups()
        self._since_ms, self._stream_count = self._now_ms, 0
        self._retries, self._unmatched, self._resent = {}, {}, ResentRequests()
        for topic in self._topics.values():
            topic.writers.clear()
            topic.totals.written.clear()
            topic.totals.limits.clear()
            for partition in topic.partitions.values():
                partition.writes = PartitionWrites(partition.place, partition.lineage, topic.totals)
                partition.readers.clear()
                self._changed[partition] = None

    # --- facts -----------------------------------------------------------------------------------

    def _partition(self, place: LogPlace) -> _PartitionLedger | None:
        """Return a partition's state and mark it as changed. Return None if the topic was deleted."""
        topic = self._topics.get(place.topic_id)
        if topic is None:
            if place.topic_id in self._deleted:
                return None
            # The ledger has not seen this topic id before, so assume that it belongs to the current topic with this name. An isolated
            # broker could still report the id of a deleted topic with the same name. The check above drops such reports once the ledger
            # knows about the deletion.
            if place.topic in self._ids:
                self._close_totals(self._topics[self._ids[place.topic]])
            topic = self._topics[place.topic_id] = _Topic(place.topic)
            self._ids[place.topic] = place.topic_id
        partition = topic.partitions.get(place.partition)
        if partition is None:
            partition = topic.partitions[place.partition] = _PartitionLedger(place, topic.totals)
        self._changed[partition] = None
        return partition

    def _delete(self, topic_id: int) -> None:
        if topic_id not in self._deleted:
            self._deleted.append(topic_id)
        topic = self._topics.pop(topic_id, None)
        if topic is None:
            return
        for index, partition in topic.partitions.items():
            self._stream_count -= partition.writes.stream_count
            for partitions in (self._asked, *self._fetched_by.values()):
                partitions.pop(partition, None)
            for writer in partition.writes.retries:
                del self._retries[partition, writer]
                self._unmatched.pop((partition, writer), None)
            if partition.entries:
                self._levels[LedgerEntriesKey(topic.name, index)] = None
        if self._ids[topic.name] == topic_id:
            self._close_totals(topic)
            self._levels[LedgerKey(topic.name)] = None
            del self._ids[topic.name]
            self._ids.update({other.name: other_id for other_id, other in self._topics.items() if other.name == topic.name})

    def _close_totals(self, topic: _Topic) -> None:
        for partition in topic.partitions.values():
            partition.writes.settle()
        self._final_totals.append(FinalTotals(topic.name, topic.totals.level(len(topic.partitions))))

    def _register_writer[Fact: (WrittenRuns, Attempt, Rejection)](self, fact: Fact) -> Fact:
        writers = self._topics[fact.place.topic_id].writers
        if Writer.of(fact) not in writers and len(writers) >= CLIENT_IDS_MAX:
            return fact._replace(client_id=OTHER_CLIENTS, application=OTHER_CLIENTS)
        writers.add(Writer.of(fact))
        return fact

    def _apply_writes(self, report: NodeReport) -> None:
        spans_max = max(STREAM_SPANS_MIN, min(STREAM_SPANS_MAX, SPANS_MAX // (self._stream_count + 1)))
        for rejection in report.rejections:
            if (partition := self._partition(rejection.place)) is not None:
                partition.writes.reject(self._register_writer(rejection))
        for written in report.written:
            if (partition := self._partition(written.place)) is not None:
                self._stream_count -= partition.writes.stream_count
                partition.writes.add(report.node_id, self._register_writer(written), spans_max)
                self._stream_count += partition.writes.stream_count
                if written.leader_epoch == partition.lineage.leader.leader_epoch:
                    partition.node_id = report.node_id
                    partition.readers.log_end = max(partition.readers.log_end, written.runs[-2])
        for attempt in report.attempts:
            if attempt.order_ms > self._since_ms and (partition := self._partition(attempt.place)) is not None:
                named = self._register_writer(attempt)
                key = (partition, Writer.of(named))
                if key not in self._retries:
                    self._retries[key] = partition.writes.retries[Writer.of(named)] = Retries()
                self._resent.add(self._retries[key].add(named, partition.lineage.leader.at_ms), self._retries[key])
                self._unmatched[key] = None
        for place, offset in report.markers:
            if (partition := self._partition(place)) is not None:
                partition.readers.markers.add(offset)

    def _mark_gap(self, node_id: int) -> None:
        for topic in self._topics.values():
            for partition in topic.partitions.values():
                if partition.node_id == node_id:
                    topic.totals.limits.update((writer, "unreported") for writer in topic.writers)
                    partition.readers.mark_gap()
                    self._changed[partition] = None

    # --- conclusions -----------------------------------------------------------------------------

    def _match_retries(self) -> None:
        self._allowance.refill(self._now_ms)
        unmatched, self._unmatched = self._unmatched, {}
        for partition, writer in unmatched:
            self._match(partition, self._retries[partition, writer])
        changed = self._resent.review({self._retries[key] for key in unmatched}, self._allowance, self._now_ms) if unmatched else ()
        for (partition, writer), retries in self._retries.items() if changed else ():
            if retries in changed:
                self._match(partition, retries)
                partition.writes.is_dirty = True
                unmatched[partition, writer] = None
        for partition, writer in unmatched:
            retries = self._retries[partition, writer]
            retries.expire(self._now_ms - RETRY_WITHIN_MS)
            partition.writes.close(retries.close_settled())
            self._record_limits(partition, writer, retries)
        size_bytes = sum(retries.size_bytes for retries in self._retries.values()) if unmatched else 0
        # When the memory limit is reached, first evict batches from producers that have had no failures. Batches that are awaiting a retry
        # are evicted last.
        is_full = size_bytes > ATTEMPTS_BYTES_MAX
        old = [item for item in self._retries.items() if is_full or item[1].last_ms < self._now_ms - RETRY_WITHIN_MS] if unmatched else []
        for (partition, writer), retries in sorted(old, key=_eviction_key):
            if retries.last_ms < self._now_ms - RETRY_WITHIN_MS:
                size_bytes -= retries.size_bytes
                partition.writes.close(retries.cases)
            else:
                while size_bytes > ATTEMPTS_BYTES_MAX and retries:
                    size_bytes -= retries.size_bytes
                    partition.writes.close(retries.close_older_half())
                    size_bytes += retries.size_bytes
                    self._record_limits(partition, writer, retries)
                if retries:
                    continue
            del self._retries[partition, writer]
            partition.writes.end_retries(writer)
            self._changed[partition] = None

    def _match(self, partition: _PartitionLedger, retries: Retries) -> None:
        before = retries.cases
        retries.match(self._allowance)
        partition.writes.is_dirty |= retries.cases != before

    def _record_limits(self, partition: _PartitionLedger, writer: Writer, retries: Retries) -> None:
        self._changed[partition] = None
        if retries.is_incomplete:
            partition.writes.limits.add((writer, "bounds"))
        if retries.has_broken:
            partition.writes.limits.add((writer, "broken_connection"))

    def _update_groups(self) -> None:
        readings, self._readings = self._readings, []
        reports, self._group_reports = self._group_reports, []
        for report in reports:
            for partition in self._asked if report.deleted_groups else ():
                for group in report.deleted_groups:
                    if partition.readers.remove(group):
                        self._changed[partition] = None
        left = {connection: order_ms for report in reports for connection, order_ms in report.left}
        for partition in self._asked if left else ():
            partition.readers.matcher.clients_left(left)
        for fact in sorted(readings, key=lambda fact: fact.order_ms):
            if (found := self._partition(fact.place)) is not None:
                found.readers.take(fact, left)
                if isinstance(fact, GroupOffset) or fact.share_group:
                    self._asked[found] = None
                else:
                    self._fetched_by.setdefault(fact.connection, {})[found] = None
        for report in reports:
            unreported = [(connection, True) for connection in self._fetched_by if report.has_gap and connection[0] == report.node_id]
            for connection, is_closed in (*report.stopped, *unreported):
                for partition in self._fetched_by.pop(connection, ()) if is_closed else self._fetched_by.get(connection, ()):
                    partition.readers.matcher.stopped(connection, is_closed=is_closed)
                    self._changed[partition] = None

    def _refresh_partition(self, partition: _PartitionLedger, wall_ms: float) -> Iterator[RecordsLost]:
        partition.writes.settle()
        for connection, match in partition.readers.matcher.settle():
            self._matches.setdefault(connection, set()).add(match)
        partition.readers.visit_log.trim(max(PARTITION_VISITS_MIN, min(PARTITION_VISITS_MAX, VISITS_MAX // (len(self._asked) + 1))))
        partition.readers.visit_log.expire(wall_ms)
        entries = (*partition.writes.entries, *partition.readers.settle())
        if entries == partition.entries:
            return
        partition.entries = entries
        told = _newest(entries)
        self._levels[LedgerEntriesKey(*partition.place[1:])] = LedgerEntriesLevel(entries=told) if told else None
        lost: dict[int, list[LedgerEntry]] = {}
        for entry in entries:
            if entry.kind == "lost":
                lost.setdefault(entry.step.leader_epoch, []).append(entry)
        before = partition.lost_by_epoch
        partition.lost_by_epoch = {epoch: sum(entry.records for entry in ones) for epoch, ones in lost.items()}
        for epoch, records in partition.lost_by_epoch.items():
            if records > before.get(epoch, 0):
                yield _loss_event(lost[epoch], records - before.get(epoch, 0), wall_ms)


def _eviction_key(item: tuple[object, Retries]) -> tuple[bool, float]:
    return bool(item[1].cases), item[1].last_ms


def _newest(entries: Iterable[LedgerEntry]) -> tuple[LedgerEntry, ...]:
    seen: Counter[str] = Counter()
    kept = []
    for entry in sorted(entries, key=lambda entry: (entry.step.at_ms, entry.start_offset), reverse=True):
        seen[entry.kind] += 1
        if seen[entry.kind] <= ENTRIES_REPORTED_MAX:
            kept.append(entry)
    return tuple(reversed(kept))


def _loss_event(entries: list[LedgerEntry], records: int, wall_ms: float) -> RecordsLost:
    first = min(entries, key=lambda entry: entry.start_offset)
    return RecordsLost(
        at_ms=wall_ms,
        node_id=-1,
        topic=first.topic,
        partition=first.partition,
        records=records,
        start_offset=first.start_offset,
        end_offset=max(entry.end_offset for entry in entries),
        leader_epoch=first.step.leader_epoch,
        old_leader=first.step.node_id,
        new_leader=first.other.node_id,
        new_leader_epoch=first.other.leader_epoch,
        cause=first.cause,
        applications=tuple(sorted({entry.application for entry in entries})),
        client_ids=tuple(sorted({entry.client_id for entry in entries})),
    )
