"""The state of one application that is stepping: what waits for it, what it has received, and where it should break."""

import time
from collections.abc import Callable, Container, Iterable, Sequence
from typing import Final

from kafkalab.analysis.stepping.history import OpenStep, StepHistory
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.telemetry.stepping import SteppingLevel, Steps
from kafkalab.engine.broker.step_gates import Gate, GatedReader
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import PartitionKey
from kafkalab.engine.telemetry.view import LevelView
from kafkalab.records.record import ListedRecord
from kafkalab.records.stepping.facts import FactCollector
from kafkalab.records.stepping.positions import Positions, Unread
from kafkalab.records.stepping.scope import SteppingScope, scope_of
from kafkalab.records.stepping.waiting import Waiting, WaitingReader

SEARCH_S: Final = 0.15
"""How long one round may look for the next match while continuing. Commands wait meanwhile."""


def position_of(record: ListedRecord) -> RecordPosition:
    return RecordPosition(record.topic, record.partition, record.offset)


class Session:
    """Not thread-safe. The owner sends :attr:`gate` to the brokers after each change."""

    def __init__(self, name: str, reader: WaitingReader, clock_offset_ms: Callable[[int], int]) -> None:
        self.name = name
        self.is_on = True
        self.history = StepHistory()
        self.facts = FactCollector(self.history, clock_offset_ms)
        self.scope = SteppingScope()
        self.waiting = Waiting()
        self._reader = reader
        self._positions = Positions()
        self._unread: dict[TopicPartition, Unread] = {}
        self._listed: dict[TopicPartition, Unread] | None = None
        """What ``waiting`` was read from."""
        self._is_all_readable = True
        self._changes = 0
        self._break_before = ""
        self._is_break: Callable[[ListedRecord], bool] | None = None
        """Set while it is continuing."""
        self._running_step: OpenStep | None = None
        self._broke_before: RecordPosition | None = None
        """Like a debugger, the next continuation passes the place at which the last one stopped."""
        self._hides_backlog = False
        self._latest_step: OpenStep | None = None
        """The backlog is hidden once this has been delivered."""

    @property
    def gate(self) -> Gate:
        return Gate(self.name, dict(self._positions.ranges), self._hides_backlog)

    @property
    def is_continuing(self) -> bool:
        return self._is_break is not None

    @property
    def has_readers(self) -> bool:
        return bool(self._positions.readers)

    @property
    def knows_all_partitions(self) -> bool:
        """Whether it has fetched from all that are assigned to it, so that the oldest waiting record is known."""
        return self.scope.assigned <= self._positions.readers.keys() and self._is_all_readable

    @property
    def overlooks_backlog(self) -> bool:
        return any(reader.overlooks_backlog for readers in self._positions.readers.values() for reader in readers)

    @property
    def level(self) -> SteppingLevel:
        return SteppingLevel(
            applications=tuple(sorted(self.scope.applications)),
            waiting_count=self.waiting.total,
            is_count_exact=self.waiting.is_total_exact and self._is_all_readable,
            is_continuing=self.is_continuing,
            revision=self.history.revision + self._changes,
        )

    def has_passed(self, record: RecordPosition) -> bool:
        unread = self._unread.get(TopicPartition(record.topic, record.partition))
        return unread is not None and record.offset < unread.offsets.start

    def follow(self, readers: Sequence[GatedReader], view: LevelView, brokers: Container[int]) -> None:
        """Update what the application has yet to receive.

        :param brokers: those that respond.
        """
        before = (self.scope.notes, self.has_readers)
        known = self.scope.applications | {reader.application for reader in readers}
        self.scope = scope_of(self.name, known, view)
        self._positions.take(readers, self.scope.instances, self.scope.given_away)
        self.facts.follow(self.scope, self._positions.readers)
        self._changes += before != (self.scope.notes, self.has_readers)
        self._unread = {}
        self._is_all_readable = True
        for partition in self._positions.readers:
            state = view.get(PartitionKey(*partition))
            replica = view.leader_replica(*partition)
            if state is None:
                continue
            if replica is None or state.leader not in brokers:
                self._is_all_readable = False
                continue
            reads_committed = self._positions.reads_committed(partition)
            start = max(self._positions.first_unread(partition), replica.log_start_offset)
            end = replica.last_stable_offset if reads_committed else replica.high_watermark
            self._unread[partition] = Unread(range(start, max(start, end)), reads_committed)

    def list_waiting(self) -> None:
        if self.is_continuing or self._listed == self._unread:
            return
        waiting = self._reader.first(self._unread)
        self._listed = None if self._reader.has_failed else dict(self._unread)
        self._changes += waiting != self.waiting
        self.waiting = waiting

    def step(self, count: int) -> OpenStep:
        """Open the gate for the first waiting records."""
        offsets = self._open(self.waiting.records[:count])
        self._latest_step = self.history.open(self.waiting.shown[count - 1], count, offsets)
        return self._latest_step

    def hide_backlog_if_delivered(self) -> bool:
        """Let Kafka Streams process what it has received without waiting for its other inputs. Return whether the gate has changed."""
        if self._hides_backlog or self._latest_step is None or not self._latest_step.is_delivered:
            return False
        self._hides_backlog = True
        return True

    def show_backlog(self) -> None:
        """Report the true end of each partition, until a later step has been delivered."""
        self._hides_backlog = False
        self._latest_step = None

    def resume(self, break_before: str) -> None:
        self._is_break = self._reader.matcher(break_before)
        self._break_before = break_before
        self._running_step = None
        self.waiting = Waiting()
        self._listed = None
        self._changes += 1

    def pause(self) -> None:
        self._is_break = None

    def end(self) -> None:
        self.pause()
        self.is_on = False
        self.history.drop_unfetched()
        self.waiting = Waiting()
        self._positions = Positions()

    def run_to_break(self) -> bool:
        """While continuing, open the gate for the records before the next match. Return whether there were any."""
        if self._is_break is None:
            return False
        deadline = time.monotonic() + SEARCH_S
        ends: dict[tuple[str, int], list[ListedRecord]] = {}
        last = None
        count = 0
        for record in self._reader.records(self._unread):
            if self._is_break(record) and position_of(record) != self._broke_before:
                self._broke_before = position_of(record)
                self.pause()
                break
            # Only a partition's first and last record are kept, because there may be millions.
            ends.setdefault((record.topic, record.partition), [record])[1:] = [record]
            last = record
            count += 1
            if time.monotonic() >= deadline:
                break
        if last is None:
            return False
        offsets = self._open(record for pair in ends.values() for record in pair)
        if self._running_step is None:
            self._running_step = self.history.open(self._reader.shown(last), count, offsets)
        else:
            self.history.extend(self._running_step, self._reader.shown(last), count, offsets)
        self._latest_step = self._running_step
        return True

    def result(self, break_before: str | None) -> Steps:
        break_before = self._break_before if break_before is None else break_before
        matches = map(position_of, filter(self._reader.matcher(break_before), self.waiting.records))
        level = self.level
        return Steps(
            name=self.name,
            is_stepping=self.is_on,
            is_continuing=self.is_continuing,
            break_before=self._break_before,
            steps=self.history.steps,
            waiting=self.waiting.shown,
            waiting_count=level.waiting_count,
            is_count_exact=level.is_count_exact,
            next_break=next((position for position in matches if position != self._broke_before), None),
            has_readers=self.has_readers,
            notes=self.scope.notes if self.is_on else (),
        )

    def _open(self, records: Iterable[ListedRecord]) -> dict[TopicPartition, range]:
        offsets: dict[TopicPartition, range] = {}
        for record in records:
            partition = TopicPartition(record.topic, record.partition)
            first = offsets[partition].start if partition in offsets else record.offset
            offsets[partition] = range(first, record.offset + 1)
        for partition, opened in offsets.items():
            self._positions.open(partition, opened.stop)
            unread = self._unread[partition]
            self._unread[partition] = unread._replace(offsets=range(opened.stop, max(opened.stop, unread.offsets.stop)))
        return offsets
