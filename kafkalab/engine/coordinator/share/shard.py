"""The share state stored in one ``__share_group_state`` partition. The shard runs on the partition's leader.

A share partition's state consists of its latest snapshot and the updates that follow it. Operations on the same share partition run one at
a time. Each starts only after the previous operation's records are committed. As a result, an operation sees all earlier writes, and never
sees state that could be lost in a failover.
"""

import logging
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Final, Protocol

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.gather import gather
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.coordinator.loading import decoder_of
from kafkalab.engine.coordinator.result import CoordinatorRecord, Result
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.coordinator.share.state import UNSET, ShareState, StateAnswer, combine
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue, decode_key
from kafkalab.engine.protocol.share_state_topic import (
    SHARE_STATE_TOPIC_RECORDS,
    SharePartitionKey,
    ShareSnapshotKey,
    ShareSnapshotValue,
    ShareUpdateKey,
    ShareUpdateValue,
)
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import GroupOffsetKey, GroupOffsetLevel, until_sample_ms

log = logging.getLogger(__name__)

_decode: Final = decoder_of(SHARE_STATE_TOPIC_RECORDS)
_UNREADABLE: Final = RecordValue()

Answer = Callable[[StateAnswer], None]
StateCommand = Callable[["ShareShard", SharePartitionKey, ShareState], tuple[CoordinatorRecord | None, ShareState]]
"""An operation on one share partition. It takes the share state from a request. It returns the record to write and the state to include in
the response.
"""


class PrunableLog(Protocol):
    """The interface for deleting the oldest records from a partition led by this broker."""

    def committed_records_deleter(self, tp: TopicPartition) -> Callable[[], None]:
        """Return a function that deletes all records committed so far. Records committed after this call are kept."""


def decode_state(key: bytes | None, value: bytes | None) -> CoordinatorRecord:
    """Decode a share state record. An invalid value affects only the share partition that it belongs to.

    :raises DecodeError: if the key is invalid.
    """
    try:
        return _decode(key, value)
    except DecodeError as error:
        decoded = decode_key(SHARE_STATE_TOPIC_RECORDS, key)
        log.error("could not read the share state for %s: %s", decoded, error)
        return decoded, _UNREADABLE


@dataclass(slots=True)
class _StoredState:
    state: ShareState
    snapshot_epoch: int = 0
    updates: int = 0
    """The number of updates since the last snapshot."""
    fencing_epoch: int = 0
    """The highest leader epoch seen so far, used to fence old leaders. An offset reset sets the leader epoch in the share state back to 0,
    but does not change this value.
    """
    is_unreadable: bool = False


class ShareShard:
    def __init__(
        self, context: ShardContext, pruner: PrunableLog, *, config: BrokerConfig, clock: Clock, sink: TelemetrySink, image: MetadataImage
    ) -> None:
        self.context: Final = context
        self._pruner = pruner
        self._config = config
        self._clock = clock
        self._sink = sink
        self._image = image
        self._stored: dict[SharePartitionKey, _StoredState] = {}
        self._records = 0
        """The number of records replayed since the log was last pruned."""
        self._unreported: dict[SharePartitionKey, None] = {}
        self._reported: dict[SharePartitionKey, GroupOffsetKey] = {}
        self._report_timer = Alarm(clock)

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        self._records += 1
        key = _to_share_partition_key(key)
        self._unreported[key] = None
        if self.context.is_active and not self._report_timer.is_set:
            self._report_timer.set(until_sample_ms(self._clock.now_ms()), self._report)
        if value is None:
            self._stored.pop(key, None)
            return
        # Start from an empty state if the key is unknown. A pruned log may start with update records that precede the key's first snapshot.
        stored = self._stored.get(key) or self._stored.setdefault(key, _StoredState(ShareState()))
        if isinstance(value, ShareSnapshotValue):
            batches = combine(value.state_batches, value.start_offset)
            stored.state = ShareState(value.state_epoch, value.start_offset, batches, value.delivery_complete_count, value.leader_epoch)
            stored.snapshot_epoch, stored.updates, stored.is_unreadable = value.snapshot_epoch, 0, False
        elif isinstance(value, ShareUpdateValue):
            stored.state = _updated(stored.state, value)
            stored.updates += 1
        else:
            stored.is_unreadable = True
        stored.fencing_epoch = max(stored.fencing_epoch, stored.state.leader_epoch)

    def begin(self, load_ms: float) -> None:
        self._report()
        self.forget_deleted_topics()
        self._schedule_prune()

    def close(self) -> None:
        self._report_timer.cancel()

    def _report(self) -> None:
        """Report each share partition's start offset to the UI, which displays it like a committed offset."""
        keys, self._unreported = self._unreported, {}
        for key in keys:
            topic, stored = self._image.topic_name(key.topic_id), self._stored.get(key)
            place = self._reported.pop(key, None)
            level = None
            if topic is not None:
                place = GroupOffsetKey(key.group_id, topic, key.partition)
                if stored is not None and stored.state.start_offset != UNSET:
                    self._reported[key] = place
                    level = GroupOffsetLevel(
                        offset=stored.state.start_offset,
                        leader_epoch=stored.state.leader_epoch,
                        metadata="",
                        commit_ms=self._clock.wall_ms(),
                        coordinator_epoch=self.context.leader_epoch,
                    )
            if place is not None:
                self._sink.level(place, level)

    def run(self, command: StateCommand, asked: ShareState, key: SharePartitionKey, answer: Answer) -> None:
        """Queue an operation behind earlier operations on the same share partition. Call ``answer`` once the operation's record is
        committed.
        """
        writes = self.context.writes
        if key in map(_to_share_partition_key, writes.pending_keys()):
            writes.when_settled(lambda error: answer(StateAnswer(error)) if error else self.run(command, asked, key, answer))
            return
        try:
            record, state = command(self, key, asked)
        except ApiError as error:
            answer(StateAnswer(error.error, message=error.message))
            return
        writes.write(
            Result(() if record is None else (record,), lambda error: answer(StateAnswer(error, ShareState() if error else state)))
        )

    # --- commands ------------------------------------------------------------------------------

    def initialize(self, key: SharePartitionKey, asked: ShareState) -> tuple[CoordinatorRecord | None, ShareState]:
        """Initialize a share partition's state at the given start offset, with no records in flight."""
        if (stored := self._stored.get(key)) is not None:
            _fence(stored, asked._replace(leader_epoch=stored.fencing_epoch))
            if (asked.state_epoch, asked.start_offset) == (stored.state.state_epoch, UNSET) and not stored.is_unreadable:
                # This is a retried request. Keep the existing state, because consumers may already have made progress.
                return None, asked
        complete = UNSET if asked.start_offset == UNSET else 0
        return self._snapshot(key, asked._replace(delivery_complete_count=complete, leader_epoch=0)), asked

    def read(self, key: SharePartitionKey, asked: ShareState) -> tuple[CoordinatorRecord | None, ShareState]:
        """Read the share state on behalf of a partition leader, and fence previous leaders."""
        stored = self._existing(key, "Read")
        state = stored.state._replace(leader_epoch=asked.leader_epoch)
        _fence(stored, state)
        return None if asked.leader_epoch == stored.fencing_epoch else self.write(key, state._replace(batches=()))[0], state

    def write(self, key: SharePartitionKey, asked: ShareState) -> tuple[CoordinatorRecord | None, ShareState]:
        """Add state batches to a share partition and advance its start offset. A request that arrives out of order never overwrites newer
        state.
        """
        stored = self._existing(key, "Write")
        _fence(stored, asked)
        newer = max(stored.state, asked, key=lambda state: (state.start_offset, state.delivery_complete_count))
        update = ShareUpdateValue(
            snapshot_epoch=stored.snapshot_epoch,
            leader_epoch=asked.leader_epoch,
            start_offset=newer.start_offset,
            delivery_complete_count=newer.delivery_complete_count,
            state_batches=combine(asked.batches, newer.start_offset),
        )
        if stored.updates < self._config.get_int("share.coordinator.snapshot.update.records.per.snapshot"):
            return (ShareUpdateKey(key.group_id, key.topic_id, key.partition), update), asked
        return self._snapshot(key, _updated(stored.state, update)), asked

    def delete(self, key: SharePartitionKey, asked: ShareState) -> tuple[CoordinatorRecord | None, ShareState]:
        return (ShareSnapshotKey(key.group_id, key.topic_id, key.partition), None) if key in self._stored else None, asked

    def summarize(self, key: SharePartitionKey, asked: ShareState) -> tuple[CoordinatorRecord | None, ShareState]:
        """Read a share partition's state for an admin request."""
        return None, self._existing(key, "Read").state if key in self._stored else ShareState(leader_epoch=0)

    def _renew(self, key: SharePartitionKey, asked: ShareState) -> tuple[CoordinatorRecord | None, ShareState]:
        return self._snapshot(key, self._existing(key, "Read").state) if key in self._stored else None, asked

    def _existing(self, key: SharePartitionKey, operation: str) -> _StoredState:
        stored = self._stored.get(key)
        if stored is None:
            raise ApiError(Errors.INVALID_REQUEST, f"{operation} operation on uninitialized share partition not allowed.")
        if stored.is_unreadable:
            raise ApiError(
                Errors.UNKNOWN_SERVER_ERROR, "The stored state of this partition is invalid. Reset or delete the group's offsets."
            )
        return stored

    def _snapshot(self, key: SharePartitionKey, state: ShareState) -> CoordinatorRecord:
        stored, now_ms = self._stored.get(key), self._clock.wall_ms()
        return ShareSnapshotKey(key.group_id, key.topic_id, key.partition), ShareSnapshotValue(
            snapshot_epoch=0 if stored is None else stored.snapshot_epoch + 1,
            state_epoch=state.state_epoch,
            leader_epoch=state.leader_epoch,
            start_offset=state.start_offset,
            delivery_complete_count=state.delivery_complete_count,
            create_timestamp=now_ms,
            write_timestamp=now_ms,
            state_batches=state.batches,
        )

    # --- keeping the log short -------------------------------------------------------------------

    def forget_deleted_topics(self) -> None:
        """Delete the share state of topics that no longer exist."""
        for key in [key for key in self._stored if key.topic_id not in self._image.topics_by_id]:
            self.run(ShareShard.delete, ShareState(), key, lambda answer: None)

    def _schedule_prune(self) -> None:
        self.context.timers.schedule(("prune",), self._config.get_int("share.coordinator.state.topic.prune.interval.ms"), self._prune)

    def _prune(self) -> None:
        """Write a snapshot for every share partition, then delete all earlier records. ``__share_group_state`` is not compacted, so its log
        would otherwise grow without limit.
        """
        self._schedule_prune()
        if self._records <= 2 * len(self._stored):
            return
        delete = self._pruner.committed_records_deleter(self.context.topic_partition)

        def renewed(answers: dict[SharePartitionKey, StateAnswer]) -> None:
            if not any(answer.error for answer in answers.values()):
                self._records = len(self._stored)
                delete()

        keys = [*self._stored, *map(_to_share_partition_key, self.context.writes.pending_keys())]
        gather(keys, partial(self.run, ShareShard._renew, ShareState()), renewed)


def _to_share_partition_key(key: RecordKey) -> SharePartitionKey:
    """Convert a record key to a plain ``SharePartitionKey``, which does not depend on the record type."""
    assert isinstance(key, SharePartitionKey), "the topic has no other keys"
    return SharePartitionKey(key.group_id, key.topic_id, key.partition)


def _updated(state: ShareState, update: ShareUpdateValue) -> ShareState:
    start_offset = state.start_offset if update.start_offset == UNSET else update.start_offset
    batches = combine((*state.batches, *update.state_batches), start_offset)
    leader_epoch = state.leader_epoch if update.leader_epoch == UNSET else update.leader_epoch
    return ShareState(state.state_epoch, start_offset, batches, update.delivery_complete_count, leader_epoch)


def _fence(stored: _StoredState, asked: ShareState) -> None:
    if min(asked.leader_epoch, asked.state_epoch) < 0:
        raise ApiError(Errors.INVALID_REQUEST, "An epoch cannot be a negative number.")
    if asked.leader_epoch < stored.fencing_epoch:
        raise ApiError(Errors.FENCED_LEADER_EPOCH)
    if asked.state_epoch < stored.state.state_epoch:
        raise ApiError(Errors.FENCED_STATE_EPOCH)
