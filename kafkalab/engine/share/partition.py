"""A share-partition delivers one partition's records to one share group, within one leader epoch.

* A fetch acquires available records, which locks them to one member for a limited time. Acquisitions are not persisted, so a new leader
  redelivers the records.
* All other changes take effect only after the share coordinator has persisted them. This applies to confirming an acknowledgement,
  redelivering a released record and advancing the start offset.
* Only one write to the share coordinator is in flight at a time. Changes made in the meantime are batched into the next write.
* A record is archived if it is rejected, or if it is released after reaching the delivery limit. If the group has a dead-letter topic, the
  record stays in the archiving state until it has been written to that topic.
"""

import logging
from collections import Counter, deque
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final, NamedTuple, Protocol

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.holds import HOLD_CHECK_MS, Holds
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.coordinator.share.state import ShareState
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey, StateBatch
from kafkalab.engine.replica.hosted import DISK_ERRORS
from kafkalab.engine.replica.offsets import EARLIEST, LATEST, find_offset
from kafkalab.engine.share.window import ACQUIRED, AVAILABLE, DONE, NO_HOLDER, DeliveryState, DeliveryWindow, LockHolder, OffsetRun
from kafkalab.engine.telemetry.share import GIVEN_UP_RANGES_MAX, SETBACKS_REPORTED_MAX, Setback, SetbackCause

if TYPE_CHECKING:
    from kafkalab.engine.coordinator.share.client import ShareStateClient
    from kafkalab.engine.replica.delayed_fetch import FetchOperation
    from kafkalab.engine.replica.fetch_item import FetchItem
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.share.settings import DeliverySettings

log = logging.getLogger(__name__)

RETRY_MS: Final = 500.0
_TRANSIENT: Final = frozenset(
    {Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS}
    | {Errors.NETWORK_EXCEPTION, Errors.REQUEST_TIMED_OUT}
)
_CLIENT_ERRORS: Final = {
    Errors.FENCED_LEADER_EPOCH: Errors.NOT_LEADER_OR_FOLLOWER,
    Errors.FENCED_STATE_EPOCH: Errors.NOT_LEADER_OR_FOLLOWER,
    Errors.GROUP_ID_NOT_FOUND: Errors.GROUP_ID_NOT_FOUND,
    Errors.UNKNOWN_TOPIC_OR_PARTITION: Errors.UNKNOWN_TOPIC_OR_PARTITION,
    **dict.fromkeys(_TRANSIENT, Errors.COORDINATOR_NOT_AVAILABLE),
}
"""Maps share coordinator errors to the errors that clients receive, as in Kafka. Errors that are not listed become UNKNOWN_SERVER_ERROR."""

OnAcknowledged = Callable[[ApiError | None], None]


class AcknowledgedRun(NamedTuple):
    first: int
    end: int
    kind: int  # an AcknowledgeType


class DeadLetterSink(Protocol):
    def write(self, share: SharePartition, runs: Sequence[OffsetRun], on_done: Callable[[int, str], None]) -> None: ...


class SharePartitionHost(Protocol):
    """The broker interface that a share-partition needs."""

    clock: Clock
    store: ShareStateClient
    holds: Holds

    @property
    def dead_letters(self) -> DeadLetterSink: ...

    def changed(self, share: SharePartition) -> None:
        """Called when the share-partition's state changes, including when it becomes idle or is closed."""


class SharePartition:
    """The delivery state of one partition for one share group. The constructor starts loading this state from the share coordinator."""

    def __init__(self, group_id: str, partition: HostedPartition, settings: DeliverySettings, host: SharePartitionHost) -> None:
        self.key = SharePartitionKey(group_id, partition.topic_id, partition.topic_partition.partition)
        self.partition = partition
        self.leader_epoch = partition.leader_epoch
        self.settings = settings
        self.window = DeliveryWindow(0)
        self.is_loaded = False
        self.error: ApiError | None = None
        """The error that caused this share-partition to be closed. A closed instance is never reused; the next fetch loads a new one."""
        self.waiters: dict[FetchOperation, FetchItem] = {}
        """The fetches that are waiting for records."""
        self.counts: Counter[str] = Counter()
        """Counters keyed by the field names of DeliveryCounts."""
        self.setbacks: deque[Setback] = deque(maxlen=SETBACKS_REPORTED_MAX)
        self.given_up: deque[Setback] = deque()
        self.outcomes_from = -1
        """``given_up`` lists every permanently failed delivery from this offset onward. Failures at lower offsets may be missing from the
        list.
        """
        self.has_complete_counts = False
        self.dead_letter_error = ""
        self._host = host
        self._clock = host.clock
        self._state_epoch = -1
        self._unwritten: list[OffsetRun] = []
        self._unconfirmed: list[OnAcknowledged] = []
        """The callbacks for acknowledgements that the share coordinator has not persisted yet, oldest first."""
        self._is_writing = False
        self._is_archiving = False
        self._store_alarm = Alarm(host.clock)
        self._lock_alarm = Alarm(host.clock)
        self._lock_alarm_ms = 0.0
        self._load()

    @property
    def is_idle(self) -> bool:
        """Whether the share-partition can be closed without losing state."""
        return not self.is_loaded or not (self._is_writing or self._is_archiving or self._store_alarm.is_set)

    def close(self, error: ApiError) -> None:
        """Fail all pending requests with ``error``."""
        if self.error is None:
            self.error = error
            self._store_alarm.cancel()
            self._lock_alarm.cancel()
            self._host.changed(self)
            self._fail_unconfirmed(error)
            self._wake()

    def _wake(self) -> None:
        for fetch in list(self.waiters):
            fetch.wake()

    # --- loading ---------------------------------------------------------------------------------

    def _load(self) -> None:
        self._host.store.read(self.key, self.leader_epoch, self._loaded)

    def _loaded(self, error: Errors, state: ShareState | None) -> None:
        if self.error is not None:
            return
        if error in _TRANSIENT:
            # Retry loading the state, and keep the pending fetches waiting. The Java client treats a coordinator error in a fetch response
            # as fatal.
            self._store_alarm.set(RETRY_MS, self._load)
            return
        try:
            if error or state is None:
                raise _refusal(error)
            self._state_epoch = state.state_epoch
            is_new = state.start_offset < 0
            self.window = DeliveryWindow(self._first_start_offset()) if is_new else DeliveryWindow(state.start_offset, state.batches)
        except ApiError as refusal:
            self.close(refusal)
            return
        archived_ends = [run.end for run in self.window.runs if run.state in (DeliveryState.ARCHIVING, DeliveryState.ARCHIVED)]
        self.outcomes_from = max([self.window.start_offset, *archived_ends])
        self.has_complete_counts = is_new
        if is_new:
            # Persist the start offset before the first delivery. Otherwise the next leader would start at its own latest offset and skip
            # records.
            self._write()
        else:
            self._resume()

    def _first_start_offset(self) -> int:
        timestamp = {"earliest": EARLIEST, "latest": LATEST}.get(self.settings.offset_reset)
        if timestamp is None:
            timestamp = max(0, self._clock.wall_ms() - self.settings.reset_duration_ms)
        try:
            offset = find_offset(self.partition, timestamp, is_consumer=True).offset
        except DISK_ERRORS as error:
            raise ApiError(Errors.KAFKA_STORAGE_ERROR) from error
        return offset if offset >= 0 else self.partition.high_watermark

    def _resume(self) -> None:
        """Resume delivering records now that the share coordinator has stored the share-partition's state."""
        self.is_loaded = True
        self._archive()
        self._wake()
        self._host.changed(self)

    # --- deliveries ------------------------------------------------------------------------------

    def acquire(self, holder: LockHolder, first: int, end: int) -> list[OffsetRun]:
        """Acquire the available records in the offset range on behalf of ``holder``, so that no other member receives them."""
        runs = self.window.cut(first, end, AVAILABLE)
        for run in runs:
            run.state, run.holder = ACQUIRED, holder
            run.delivery_count += 1
            run.width = run.width or run.end - run.first
            self.counts["acquired"] += run.end - run.first
        self._lock(runs)
        return runs

    def _lock(self, runs: Iterable[OffsetRun]) -> None:
        ends_ms = self._clock.now_ms() + self.settings.lock_duration_ms
        for run in runs:
            run.lock_ends_ms = ends_ms
        self._watch_lock(ends_ms)
        self._host.changed(self)

    def _watch_lock(self, ends_ms: float) -> None:
        if not self._lock_alarm.is_set or ends_ms < self._lock_alarm_ms:
            self._lock_alarm_ms = ends_ms
            self._lock_alarm.set(ends_ms - self._clock.now_ms(), self._expire_locks)

    def _expire_locks(self) -> None:
        # A timer may fire a fraction of a millisecond early.
        now_ms = max(self._clock.now_ms(), self._lock_alarm_ms)
        for run in self.window.runs:
            if run.state is not ACQUIRED:
                continue
            if run.lock_ends_ms > now_ms:
                self._watch_lock(run.lock_ends_ms)
            elif self._host.holds.has_member(self.key.group_id, run.holder.member_id):
                self._watch_lock(now_ms + HOLD_CHECK_MS)
            else:
                self._take_back(run, "expired")

    def acknowledge(self, member_id: str, acknowledged: Sequence[AcknowledgedRun], on_done: OnAcknowledged) -> None:
        """Apply a member's acknowledgements, which must be sorted, and call ``on_done`` once they are persisted.

        :raises ApiError: if any acknowledgement is invalid. No acknowledgements are applied in that case.
        """
        self._check(member_id, acknowledged)
        unwritten = len(self._unwritten)
        for first, end, kind in acknowledged:
            runs = self.window.cut(first, end, ACQUIRED)
            if kind == AcknowledgeType.RENEW:
                self._lock(runs)
                continue
            for run in runs:
                if kind == AcknowledgeType.ACCEPT:
                    self.counts["accepted"] += run.end - run.first
                    self._move(run, DeliveryState.ACKNOWLEDGED)
                elif kind == AcknowledgeType.GAP:
                    self._move(run, DeliveryState.ARCHIVED)
                else:
                    self._take_back(run, "released" if kind == AcknowledgeType.RELEASE else "rejected")
        if len(self._unwritten) > unwritten:
            self._unconfirmed.append(on_done)
        else:
            on_done(None)

    def _check(self, member_id: str, acknowledged: Sequence[AcknowledgedRun]) -> None:
        """Validate a member's acknowledgements.

        As in Kafka, offsets below the start offset are ignored, because those records were already completed or deleted.
        """
        window = self.window
        for first, end, kind in acknowledged:
            if end > window.end_offset:
                error = Errors.INVALID_REQUEST if window.runs else Errors.INVALID_RECORD_STATE
                raise ApiError(error, f"Offset {end - 1} was not delivered: all in-flight records are below offset {window.end_offset}.")
            if kind == AcknowledgeType.RENEW and not self.settings.may_renew:
                raise ApiError(
                    Errors.INVALID_RECORD_STATE, "Lock renewal is disabled for this group (share.renew.acknowledge.enable=false)."
                )
            for run in window.between(first, end):
                if run.holder.member_id != member_id:
                    self.counts["late"] += sum(ack.end - ack.first for ack in acknowledged if ack.end <= window.end_offset)
                    self._host.changed(self)
                    fate = "acquired by another member" if run.state is ACQUIRED else run.state.name.lower()
                    raise ApiError(
                        Errors.INVALID_RECORD_STATE, f"The member has not acquired offset {max(first, run.first)}: the record is {fate}."
                    )

    def release(self, member_id: str) -> None:
        """Release all records held by a member whose session has closed."""
        for run in self.window.runs:
            if run.holder.member_id == member_id:
                self._take_back(run, "closed")

    def _take_back(self, run: OffsetRun, cause: SetbackCause) -> None:
        run.is_rejected = cause == "rejected"
        run.is_exhausted = not run.is_rejected and run.delivery_count >= self.settings.delivery_limit
        is_final = run.is_rejected or run.is_exhausted
        self.counts["released" if cause == "closed" else cause] += run.end - run.first
        if run.is_exhausted:
            self.counts["exhausted"] += run.end - run.first
        at_ms = self._clock.wall_ms()
        self.setbacks.append(Setback(at_ms, run.first, run.end - 1, cause, run.delivery_count, run.holder.client_id, is_final))
        if is_final:
            self.given_up.append(self.setbacks[-1])
            if len(self.given_up) > GIVEN_UP_RANGES_MAX:
                self.outcomes_from = max(self.outcomes_from, self.given_up.popleft().last_offset + 1)
            self._move(run, DeliveryState.ARCHIVING if self.settings.dead_letter_topic else DeliveryState.ARCHIVED)
            if self.settings.ignored_dead_letter_topic:
                self._record_dead_letter_error(
                    "Dead-letter topics require share.version=2. Run kafka-features.sh upgrade --release-version 4.4."
                )
        else:
            self._move(run, AVAILABLE)

    def skip(self, first: int, end: int) -> None:
        """Move the records in a range from the Available state to the Archived state. Used for records that were aborted or removed by
        compaction.
        """
        for run in self.window.cut(first, end, AVAILABLE):
            self._move(run, DeliveryState.ARCHIVED)
        self.window.may_have_available = True

    def follow_log_start(self) -> None:
        """Drop the offsets that retention or DeleteRecords has removed from the log."""
        if (log_start_offset := self.partition.log.log_start_offset) > self.window.start_offset:
            self.window.advance(log_start_offset)
            self._write_soon()

    # --- the share coordinator -------------------------------------------------------------------

    def _move(self, run: OffsetRun, state: DeliveryState) -> None:
        run.state, run.holder, run.is_pending = state, NO_HOLDER, True
        self._unwritten.append(run)
        self._write_soon()

    def _write_soon(self) -> None:
        """Schedule a write to the share coordinator.

        The write is not started immediately, because the caller may be about to change more offset ranges or may be in the middle of a log
        append.
        """
        if not self._is_writing and not self._store_alarm.is_set:
            self._store_alarm.set(0, self._write)
        self._host.changed(self)

    def _write(self) -> None:
        runs, self._unwritten = sorted(self._unwritten, key=lambda run: run.first), []
        start_offset = self.window.first_unfinished()
        state = ShareState(
            state_epoch=self._state_epoch,
            start_offset=start_offset,
            batches=tuple(
                StateBatch(first_offset=run.first, last_offset=run.end - 1, delivery_state=run.state, delivery_count=run.delivery_count)
                for run in runs
                if run.end > start_offset
            ),
            delivery_complete_count=sum(run.end - run.first for run in self.window.runs if run.state in DONE and run.end > start_offset),
        )
        self._is_writing = True
        self._host.store.write(self.key, state, self.leader_epoch, partial(self._written, runs, start_offset, len(self._unconfirmed)))

    def _written(self, runs: list[OffsetRun], start_offset: int, acknowledgements: int, error: Errors) -> None:
        self._is_writing = False
        if self.error is not None:
            return
        if error in _TRANSIENT:
            # The coordinator may have applied the write despite the error, so retry it instead of rolling it back. Members that are waiting
            # for their acknowledgements to be confirmed get an error.
            self._unwritten += runs
            self._store_alarm.set(RETRY_MS, self._write)
            self._fail_unconfirmed(_refusal(error))
        elif error:
            self.close(_refusal(error))
        else:
            for run in runs:
                run.is_pending = False
                self.window.may_have_available |= run.state is AVAILABLE
            self.window.advance(start_offset)
            if self._unwritten or self.window.start_offset > start_offset:
                self._write_soon()
            # Serve waiting fetches before confirming the acknowledgements. Otherwise, the acknowledging member would immediately refill the
            # in-flight window and starve the other members.
            confirmed, self._unconfirmed = self._unconfirmed[:acknowledgements], self._unconfirmed[acknowledgements:]
            self._resume()
            for on_done in confirmed:
                on_done(None)

    def _fail_unconfirmed(self, error: ApiError) -> None:
        waiting, self._unconfirmed = self._unconfirmed, []
        for on_done in waiting:
            on_done(error)

    # --- dead letters ----------------------------------------------------------------------------

    def _archive(self) -> None:
        if not self._is_archiving:
            runs = [run for run in self.window.runs if run.state is DeliveryState.ARCHIVING and not run.is_pending]
            if runs:
                self._is_archiving = True
                self._host.dead_letters.write(self, runs, partial(self._archived, runs))

    def _archived(self, runs: list[OffsetRun], written: int, failure: str) -> None:
        """Finish archiving records after the attempt to write them to the dead-letter topic.

        As in Kafka, a record is archived even if it could not be written to the dead-letter topic. Otherwise, the record would block the
        whole partition.
        """
        self._is_archiving = False
        self._record_dead_letter_error(failure)
        self.counts["dead_lettered"] += written
        for run in runs:
            self._move(run, DeliveryState.ARCHIVED)

    def _record_dead_letter_error(self, failure: str) -> None:
        if failure and failure != self.dead_letter_error:
            where = self.partition.topic_partition
            log.warning(
                "share group %s is archiving records from %s without writing them to the dead-letter topic: %s",
                self.key.group_id,
                where,
                failure,
            )
        self.dead_letter_error = failure


def _refusal(error: Errors) -> ApiError:
    return ApiError(_CLIENT_ERRORS.get(error, Errors.UNKNOWN_SERVER_ERROR), f"The share coordinator returned {error.name}.")
