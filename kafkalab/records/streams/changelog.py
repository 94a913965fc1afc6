"""Follows the end of a changelog, and keeps the latest committed record of each key."""

from collections import OrderedDict
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from statistics import mode
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.frameworks import has_subscriptions
from kafkalab.records.formats.streams_layouts import TIMES, SubscriptionKey, TimedKey, subscription, subscription_key
from kafkalab.records.reading.logs import NO_LEADER, FetchedLogs
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.streams.kinds import StoreKind, key_layout, store_kind

TIMES_KEPT: Final = 32


class Budget(NamedTuple):
    records: int
    size_bytes: int

    def shared_by(self, count: int) -> Budget:
        return Budget(max(1, self.records // count), max(1, self.size_bytes // count))

    def is_exceeded_by(self, records: int, size_bytes: int) -> bool:
        return records > 1 and (records > self.records or size_bytes > self.size_bytes)


KEPT: Final = Budget(50_000, 32 << 20)
"""How much of a changelog's end is read and kept. The partitions that have records share it."""
SEARCHED: Final = Budget(1_000_000, 256 << 20)
"""How much of its end is searched for a key."""
SAMPLED: Final = Budget(500, 1 << 20)
"""How much of its end is read to tell the kind of store."""


class Update(NamedTuple):
    """The latest record of a key."""

    record: ListedRecord
    timed_key: TimedKey | None
    times_ms: tuple[int, ...]

    @property
    def own_key(self) -> bytes:
        return (self.record.key or b"") if self.timed_key is None else self.timed_key.key


@dataclass(slots=True)
class ChangelogPartition:
    updates: OrderedDict[bytes, Update] = field(default_factory=OrderedDict)
    """Includes tombstones. The latest update comes last."""
    offsets: range = range(0)
    """The offsets that the partition had when it was last read."""
    size_bytes: int = 0
    is_complete: bool = True
    problem: str = ""


class Changelog:
    """A store's changelog. Its methods block, and may raise ``ClientError``.

    :param is_wanted: selects entries by the application's own key.
    """

    def __init__(self, logs: FetchedLogs, configs: Mapping[str, str], is_wanted: Callable[[bytes], bool] | None = None) -> None:
        self.topic = logs.topic
        self.configs = configs
        self.sample: ListedRecord | None = None
        self.kind = store_kind(self.topic, configs)
        self.layout = key_layout(self.kind, None)
        self.partitions: dict[int, ChangelogPartition] = {}
        self._logs = logs
        self._is_wanted = is_wanted
        self._sampled: dict[int, range | None] = {}

    @property
    def has_subscriptions(self) -> bool:
        """Whether the store belongs to a foreign-key join. A store of the user's can have such a name, so its records must fit too."""
        if not has_subscriptions(self.topic):
            return False
        if self.sample is None:
            return "-KTABLE-FK-JOIN-" in self.topic
        key = subscription_key(self.sample.key or b"")
        value = subscription(self.sample.value or b"")
        return key is not None and value is not None and key.primary_key == value.primary_key

    def subscription_of(self, update: Update) -> SubscriptionKey | None:
        return subscription_key(update.own_key) if self.has_subscriptions else None

    def identify(self) -> None:
        """Find out the store's kind, as soon as it has a record with a value."""
        if self.sample is not None:
            return
        for number, offsets in self._committed_offsets().items():
            if not offsets or offsets == self._sampled.get(number):
                continue
            probe = ChangelogPartition()
            records = [record for record in self._newest_first(number, offsets, SAMPLED, probe) if record.value is not None]
            if records:
                # The majority decides, so that one damaged record does not hide the others.
                kinds = [store_kind(self.topic, self.configs, record) for record in records]
                self.kind = mode(kinds)
                self.sample = records[kinds.index(self.kind)]
                self.layout = key_layout(self.kind, self.sample)
                self.partitions.clear()
                return
            if not probe.problem:
                self._sampled[number] = offsets

    def catch_up(self) -> None:
        ranges = self._committed_offsets()
        filled = max(1, sum(map(bool, ranges.values())))
        for number, offsets in sorted(ranges.items()):
            known = self.partitions.setdefault(number, ChangelogPartition())
            if offsets is None:
                known.problem = NO_LEADER
                continue
            if offsets.stop < known.offsets.stop or offsets.start != known.offsets.start:
                # Records were deleted, or lost in an unclean election.
                known = ChangelogPartition()
            self.partitions[number] = self._extended(known, number, offsets, filled)

    def updates(self) -> Iterator[Update]:
        """Yield the entries that have not been deleted, the latest of each partition first."""
        for partition in self.partitions.values():
            for update in reversed(partition.updates.values()):
                if update.record.value is not None:
                    yield update

    def _committed_offsets(self) -> dict[int, range | None]:
        ranges = self._logs.ranges(None)
        filled = {number: offsets for number, offsets in ranges.items() if offsets}
        for number, stable_offset in self._logs.last_stable_offsets(filled).items():
            ranges[number] = range(filled[number].start, stable_offset)
        return ranges

    def _extended(self, known: ChangelogPartition, number: int, offsets: range, filled: int) -> ChangelogPartition:
        fresh = ChangelogPartition()
        unread = range(max(offsets.start, known.offsets.stop), offsets.stop)
        kept = KEPT.shared_by(filled)
        records = self._newest_first(number, unread, SEARCHED.shared_by(filled), fresh)
        updates: list[Update] = []
        size_bytes = 0
        for record in records:
            timed_key = self.layout(record.key or b"") if self.layout else None
            update = Update(record, timed_key, (record.timestamp_ms,) if record.timestamp_ms in TIMES else ())
            if self._is_wanted is None or any(map(self._is_wanted, self.subscription_of(update) or (update.own_key,))):
                size_bytes += record.size_bytes
                if kept.is_exceeded_by(len(updates) + 1, size_bytes):
                    fresh.is_complete = False
                    break
                updates.append(update)
        known.problem = fresh.problem
        if fresh.problem:
            return known
        # After a gap, the older entries may be out of date.
        partition = known if fresh.is_complete else fresh
        partition.offsets = offsets
        for update in reversed(updates):
            self._apply(partition, update, kept)
        return partition

    def _apply(self, partition: ChangelogPartition, update: Update, kept: Budget) -> None:
        key = update.record.key or b""
        earlier = partition.updates.pop(key, None)
        if earlier is not None:
            partition.size_bytes -= earlier.record.size_bytes
            if self.kind is StoreKind.VERSIONED and earlier.record.timestamp_ms > update.record.timestamp_ms:
                update = earlier
            elif earlier.record.value is not None:
                update = update._replace(times_ms=(*earlier.times_ms, *update.times_ms)[-TIMES_KEPT:])
        partition.updates[key] = update
        partition.size_bytes += update.record.size_bytes
        while kept.is_exceeded_by(len(partition.updates), partition.size_bytes):
            _, oldest = partition.updates.popitem(last=False)
            partition.size_bytes -= oldest.record.size_bytes
            partition.is_complete = False

    def _newest_first(self, number: int, offsets: range, budget: Budget, outcome: ChangelogPartition) -> Iterator[ListedRecord]:
        """Yield the committed records that have a key, and note in ``outcome`` if some could not be read."""
        scan = Scan(self._logs, {number: offsets}, None, backwards=True)
        size_bytes = 0
        for count, record in enumerate(filter(None, scan), 1):
            size_bytes += len(record.key or b"") + len(record.value or b"")
            if budget.is_exceeded_by(count, size_bytes) or record.transaction_status is TransactionStatus.UNREADABLE:
                outcome.is_complete = False
                return
            if record.key is not None and record.transaction_status in (TransactionStatus.PLAIN, TransactionStatus.COMMITTED):
                yield record
        outcome.problem = scan.problems.get(number, "")
