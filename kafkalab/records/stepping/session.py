"""The state of one application that is stepping: what waits for it, what it has received, and where it should break."""

import time
from collections import Counter
from collections.abc import Callable, Container, Iterable, Sequence
from itertools import islice
from typing import Final, NamedTuple

from kafkalab.analysis.stepping.first_failure import first_failure, with_earlier_steps
from kafkalab.analysis.stepping.history import OpenStep, StepHistory
from kafkalab.analysis.stepping.lulls import LullWatch
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.telemetry.stepping import StepFailure, SteppingLevel, Steps
from kafkalab.common.texts import translatable
from kafkalab.engine.broker.step_gates import Delivery, Gate, GatedReader
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.replica.partition import NO_EPOCH
from kafkalab.engine.telemetry.events import Event, LogCompacted
from kafkalab.engine.telemetry.identity import applications_named, is_being_looked_up, is_named
from kafkalab.engine.telemetry.levels import PartitionKey
from kafkalab.engine.telemetry.view import LevelView
from kafkalab.records.record import ListedRecord
from kafkalab.records.stepping.facts import FactCollector
from kafkalab.records.stepping.pacing import PASS_S, Pacing
from kafkalab.records.stepping.positions import LogVersion, Positions, Unread
from kafkalab.records.stepping.scope import SteppingScope, scope_of
from kafkalab.records.stepping.unfetched import UnfetchedSteps
from kafkalab.records.stepping.waiting import Waiting, WaitingReader

SEARCH_S: Final = 0.15
"""How long one round may look for the next match while continuing. Commands wait meanwhile."""
STALLED_MS: Final = 500
"""A step that is not fetched for this long does not keep back the steps in the partitions that are being fetched."""
TRACE_WAIT_MS: Final = 1_000
"""An error line is read at once, but a stack trace below it only after a silence. That trace can widen the range of records."""


def position_of(record: ListedRecord) -> RecordPosition:
    return RecordPosition(record.topic, record.partition, record.offset)


def _partition_of(record: ListedRecord | RecordPosition) -> TopicPartition:
    return TopicPartition(record.topic, record.partition)


class _Break(NamedTuple):
    """Where continuing has stopped. Like a debugger, the next continuation passes that place, if the same processes still stand there."""

    record: RecordPosition
    instances: frozenset[str]


class Session:
    """Not thread-safe. The owner sends :attr:`gate` to the brokers after each change.

    :param applications: those that are known when it begins.
    :param wall_ms: returns this machine's time.
    """

    def __init__(
        self,
        name: str,
        reader: WaitingReader,
        clock_offset_ms: Callable[[int], int],
        applications: Iterable[str] = (),
        wall_ms: Callable[[], float] = lambda: time.time() * 1000,
    ) -> None:
        self.name = name
        self.is_on = True
        self.history = StepHistory()
        self.facts = FactCollector(self.history, clock_offset_ms)
        self.scope = SteppingScope(frozenset(applications_named(name, applications)))
        self.waiting = Waiting()
        self._reader = reader
        self._wall_ms = wall_ms
        self._positions = Positions()
        self._unfetched = UnfetchedSteps(self.history, self._positions, reader)
        self._compactions: Counter[TopicPartition] = Counter()
        self._unread: dict[TopicPartition, Unread] = {}
        self._listed: dict[TopicPartition, Unread] | None = None
        """What ``waiting`` was read from."""
        self._is_all_readable = True
        self._changes = 0
        self._break_before = ""
        self._is_break: Callable[[ListedRecord], bool] | None = None
        """Set while it is continuing."""
        self._running_step: OpenStep | None = None
        self._break: _Break | None = None
        self._hides_backlog = False
        self._latest_step: OpenStep | None = None
        """The backlog is hidden once this has been delivered."""
        self.pacing: Pacing | None = None
        """Set while it is stepping until it fails."""
        self.lulls = LullWatch(self.history)
        self.stepped_count = 0
        self.failure: StepFailure | None = None

    @property
    def gate(self) -> Gate:
        return Gate(self.name, dict(self._positions.ranges), self._hides_backlog, self.scope.applications, self.scope.co_partitioning)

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
    def unfetched_steps(self) -> list[OpenStep]:
        """The steps that the application can still fetch."""
        return self._unfetched.steps

    @property
    def is_stalled(self) -> bool:
        return bool(self.unfetched_steps) and self._wall_ms() - self._unfetched.released_ms >= STALLED_MS

    @property
    def notes(self) -> tuple[str, ...]:
        readers = (reader for readers in self._positions.readers.values() for reader in readers)
        if not any(reader.waits_for_backlog and reader.instance in self.scope.co_partitioning for reader in readers):
            return self.scope.notes
        text = translatable("It reads like Quix Streams, so after a step it is told that each partition ends there.")
        return (*self.scope.notes, text)

    @property
    def level(self) -> SteppingLevel:
        return SteppingLevel(
            applications=tuple(sorted(self.scope.applications)),
            waiting_count=self.waiting.total,
            is_count_exact=self.waiting.is_total_exact and self._is_all_readable,
            is_continuing=self.is_continuing,
            revision=self.history.revision + self._changes,
        )

    def has_delivered_within(self, duration_ms: float) -> bool:
        now_ms = self._wall_ms()
        return self.history.has_delivery_between(now_ms - duration_ms, now_ms)

    def has_passed(self, record: RecordPosition) -> bool:
        unread = self._unread.get(_partition_of(record))
        return unread is not None and record.offset < unread.offsets.start

    def is_named(self, name: str, others: Callable[[], Iterable[str]]) -> bool:
        """Whether a name means this session's application, and not one of the ``others``."""
        names = {self.name, *self.scope.applications, *self.scope.aliases}
        return any(is_named(name, each, others) for each in names) or is_named(self.name, name, lambda: self.scope.applications)

    def follow(
        self,
        readers: Sequence[GatedReader],
        deliveries: Iterable[Delivery],
        events: Iterable[Event],
        view: LevelView,
        brokers: Container[int],
    ) -> list[OpenStep]:
        """Update what the application has received and what it has yet to receive. Return the steps that it has begun to fetch.

        :param brokers: those that respond.
        """
        before = (self.notes, self.has_readers)
        known = self.scope.applications | {reader.application for reader in readers if not is_being_looked_up(reader.instance)}
        self.scope = scope_of(self.name, known, view)
        self._positions.take(readers, self.scope.instances, self.scope.given_away)
        self.facts.follow(self.scope, self._positions.readers)
        self._changes += before != (self.notes, self.has_readers)
        compacted = (TopicPartition(event.topic, event.partition) for event in events if isinstance(event, LogCompacted))
        self._compactions.update(partition for partition in compacted if partition in self._positions.ranges or partition in self._unread)
        self._find_unread(view, brokers)
        begun = self._take_deliveries(deliveries)
        begun += self._take_deliveries(self._unfetched.unreported_deliveries(self._unread, brokers))
        deleted = {partition for partition in self._unfetched.offsets if view.get(PartitionKey(*partition)) is None}
        self._unfetched.review(self._unread, self.scope, deleted)
        self._find_unread(view, brokers)
        if self._break is not None:
            instances = self._positions.instances(_partition_of(self._break.record))
            if self._unfetched.is_withdrawing or instances.isdisjoint(self._break.instances):
                self._break = None
        return begun

    def _take_deliveries(self, deliveries: Iterable[Delivery]) -> list[OpenStep]:
        begun = []
        for delivery in deliveries:
            begun += self.history.take_delivery(delivery.partition, range(delivery.start_offset, delivery.end_offset), delivery.at_ms)
        return begun

    def _find_unread(self, view: LevelView, brokers: Container[int]) -> None:
        self._unread = {}
        self._is_all_readable = True
        for partition, readers in self._positions.readers.items():
            state = view.get(PartitionKey(*partition))
            replica = view.leader_replica(*partition)
            if state is None:
                continue
            if replica is None or state.leader not in brokers:
                self._is_all_readable = False
                continue
            self._positions.follow_leader(partition, state.leader_epoch)
            reads_committed = self._positions.reads_committed(partition)
            start = max(self._positions.first_unread(partition), replica.log_start_offset)
            end = replica.last_stable_offset if reads_committed else replica.high_watermark
            compactions = self._compactions[partition]
            version = LogVersion(readers[-1].topic_id, state.leader, state.leader_epoch, replica.log_start_offset, compactions)
            self._unread[partition] = Unread(range(start, max(start, end)), reads_committed, version, end)

    def list_waiting(self) -> None:
        if self.is_continuing or self._listed == self._unread:
            return
        waiting = self._reader.first(self._unread)
        self._listed = None if self._reader.has_failed else dict(self._unread)
        self._changes += waiting != self.waiting
        self.waiting = waiting

    def next_step(self, last: RecordPosition | None) -> Sequence[ListedRecord]:
        """Return the oldest waiting record, or all up to ``last``. Leave out those that would arrive together with an earlier step."""
        records: Sequence[ListedRecord] = self.waiting.records
        if last is not None:
            positions = [position_of(record) for record in records]
            records = records[: positions.index(last) + 1] if last in positions else ()
        if not self.unfetched_steps:
            return records[:1] if last is None else records
        if self._unfetched.is_withdrawing or not self.is_stalled:
            return ()
        free = self._positions.fetching - self._unfetched.offsets.keys()
        if last is not None:
            return records if free.issuperset(map(_partition_of, records)) else ()
        unread = {partition: each for partition, each in self._unread.items() if partition in free}
        return list(islice(self._reader.records(unread), 1))

    def step(self, records: Sequence[ListedRecord]) -> OpenStep:
        """Open the gate for the result of :meth:`next_step`."""
        step = self.history.open(self._reader.shown(records[-1]), len(records), self._open(records, len(records)))
        self._watch(step)
        return step

    def hide_backlog_if_delivered(self) -> None:
        """Let a stream processor process what it has received without waiting for its other inputs."""
        if self._latest_step is not None and self._latest_step.is_delivered:
            self._hides_backlog = True

    def show_backlog(self) -> None:
        """Report the true end of each partition, until a later step has been delivered."""
        self._hides_backlog = False
        self._latest_step = None

    def step_until_failure(self, pause_s: float | None, pause_from: tuple[RecordPosition, ...] = ()) -> None:
        """Begin, or go on. After a failure, that includes the steps which were delivered before it became known."""
        if self.pacing is not None:
            if pause_s is not None:
                self.pacing.fixed_pause_s = pause_s
                self.pacing.pause_from = pause_from
            return
        self.pause()
        steps = self.history.open_steps
        latest_number = steps[-1].number if steps else 0
        self.pacing = Pacing(latest_number if self.failure is None else self.failure.step.number, pause_s, pause_from)
        self.stepped_count = 0
        self.failure = None
        self._changes += 1

    @property
    def is_step_due(self) -> bool:
        if self.pacing is None or not self.pacing.is_due(self._wall_ms(), knows_all_partitions=self.knows_all_partitions):
            return False
        if self.pacing.awaits_trace:
            return False
        latest = self.pacing.latest
        return latest is None or latest.is_withdrawn or not self.lulls.awaits(latest)

    def step_if_due(self) -> None:
        if self.pacing is not None and self.is_step_due and (records := self.next_step(None)):
            if self.pacing.latest is not None:
                self.lulls.judge(self.pacing.latest, self._wall_ms())
            self.pacing.take_step(self.step(records), self.stepped_count + self.waiting.total)
            self.stepped_count += 1

    def stop_at_failure(self) -> StepFailure | None:
        """Return the failure if it has only now been found."""
        if self.pacing is None:
            return None
        self.pacing.note_waiting(self._wall_ms(), position_of(self.waiting.records[0]) if self.waiting.records else None)
        if self.pacing.latest is not None:
            before = self.lulls.found
            self.lulls.follow(self.pacing.latest, self._wall_ms())
            self._changes += before != self.lulls.found
        if not self.pacing.stops_at_failure:
            return None
        failure = first_failure(self.history, self.pacing.after_step)
        self.pacing.awaits_trace = failure is not None and failure.kind == "line" and self._wall_ms() < failure.fact.at_ms + TRACE_WAIT_MS
        if self.pacing.awaits_trace:
            return None
        if failure is not None:
            pause_s = self.pacing.slower_pause_s
            if pause_s is not None and failure.has_several_records and failure.fact.exit_status != 0:
                records = with_earlier_steps(self.history, failure, int(PASS_S / pause_s))
                failure = failure._replace(slower_pause=pause_s, slower_records=records)
            self.failure = failure
            self.pause()
        return failure

    def resume(self, break_before: str) -> None:
        is_break = self._reader.matcher(break_before)
        self.take_over()
        self._is_break = is_break
        self._break_before = break_before
        # A step that is not fetched yet will arrive together with the records after it.
        self._running_step = next((step for step in self.unfetched_steps[-1:] if step.delivered_ms is None), None)
        self.waiting = Waiting()
        self._listed = None
        self._changes += 1

    def pause(self) -> None:
        self._changes += self.pacing is not None
        self.lulls.pause()
        self._is_break = None
        self.pacing = None

    def take_over(self) -> None:
        """Pause, and forget the failure, because the user delivers further records."""
        self.pause()
        self._changes += self.failure is not None
        self.failure = None

    def end(self) -> None:
        self.pause()
        self.is_on = False
        self.history.drop_unfetched()
        self.waiting = Waiting()
        self._positions = Positions()
        self._unfetched = UnfetchedSteps(self.history, self._positions, self._reader)

    def run_to_break(self) -> bool:
        """While continuing, open the gate for the records before the next match. Return whether there were any."""
        if self._is_break is None or self._unfetched.is_withdrawing:
            return False
        deadline = time.monotonic() + SEARCH_S
        ends: dict[TopicPartition, list[ListedRecord]] = {}
        last = None
        count = 0
        match = None
        for record in self._reader.records(self._unread):
            if self._is_break(record) and not self._has_stopped_at(record, ends):
                match = record
                break
            # Only a partition's first and last record are kept, because there may be millions.
            ends.setdefault(_partition_of(record), [record])[1:] = [record]
            last = record
            count += 1
            if time.monotonic() >= deadline:
                break
        if last is not None:
            self._run_on(last, count, self._open((record for pair in ends.values() for record in pair), count))
        if match is not None:
            self._break = _Break(position_of(match), self._positions.instances(_partition_of(match)))
            self.pause()
        return last is not None

    def _run_on(self, last: ListedRecord, count: int, offsets: dict[TopicPartition, range]) -> None:
        step = self._running_step
        # After a restart, the same records come again.
        if step is None or step.is_withdrawn or any(each.start < step.offsets.get(key, range(0)).stop for key, each in offsets.items()):
            step = self._running_step = self.history.open(self._reader.shown(last), count, offsets)
        else:
            self.history.extend(step, self._reader.shown(last), count, offsets)
        self._watch(step)

    def _watch(self, step: OpenStep) -> None:
        self._latest_step = step
        self._unfetched.add(step, self._unread, self.scope.instances, self._wall_ms())

    def _has_stopped_at(self, record: ListedRecord, advanced: Container[TopicPartition]) -> bool:
        """:param advanced: the partitions of the waiting records before this one."""
        return self._break is not None and self._break.record == position_of(record) and _partition_of(record) not in advanced

    def _next_break(self, is_break: Callable[[ListedRecord], bool]) -> RecordPosition | None:
        advanced: set[TopicPartition] = set()
        for record in self.waiting.records:
            if is_break(record) and not self._has_stopped_at(record, advanced):
                return position_of(record)
            advanced.add(_partition_of(record))
        return None

    def result(self, break_before: str | None) -> Steps:
        break_before = self._break_before if break_before is None else break_before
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
            next_break=self._next_break(self._reader.matcher(break_before)),
            has_readers=self.has_readers,
            notes=self.notes if self.is_on else (),
            is_stepping_until_failure=self.pacing is not None,
            stepped_count=self.stepped_count,
            failure=self.failure,
            lulls=self.lulls.found,
        )

    def _open(self, records: Iterable[ListedRecord], count: int) -> dict[TopicPartition, range]:
        """:param count: the number of records, of which ``records`` has at least each partition's first and last."""
        offsets: dict[TopicPartition, range] = {}
        for record in records:
            partition = _partition_of(record)
            first = offsets[partition].start if partition in offsets else record.offset
            offsets[partition] = range(first, record.offset + 1)
        if self._break is not None and _partition_of(self._break.record) in offsets:
            self._break = None
        has_gaps = count < sum(opened.stop - self._unread[partition].offsets.start for partition, opened in offsets.items())
        for partition, opened in offsets.items():
            unread = self._unread[partition]
            self._positions.open(partition, opened.stop, unread.version.leader_epoch if has_gaps else NO_EPOCH)
            self._unread[partition] = unread._replace(offsets=range(opened.stop, max(opened.stop, unread.offsets.stop)))
        return offsets
