"""Handles offset commits, fetches, deletion and expiry for groups."""

import uuid
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.group.all_groups import AllGroups, Group
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.committed import CommittedOffsets
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit
from kafkalab.engine.coordinator.group.resets import Resets
from kafkalab.engine.coordinator.group.telemetry import GroupTelemetry
from kafkalab.engine.coordinator.result import CoordinatorRecord, Result
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.protocol.offsets_topic import OffsetCommitKey, OffsetCommitValue
from kafkalab.engine.protocol.record_parts import RecordKey
from kafkalab.engine.telemetry.events import OffsetMove

LONG_MAX: Final = 2**63 - 1

CommitAnswer = Callable[[Mapping[TopicPartition, Errors]], None]
FetchAnswer = Callable[[Errors, Mapping[TopicPartition, OffsetCommitValue], Container[TopicPartition]], None]
"""The callback for an offset fetch. It receives an error code, the committed offsets, and the partitions that have offsets in open
transactions.
"""
DeleteAnswer = Callable[[Errors, Mapping[TopicPartition, Errors]], None]


class GroupOffsets:
    """Handles offset requests for one shard's groups."""

    def __init__(
        self,
        context: ShardContext,
        offsets: CommittedOffsets,
        groups: AllGroups,
        telemetry: GroupTelemetry,
        *,
        config: BrokerConfig,
        clock: Clock,
    ) -> None:
        self._context = context
        self._committed = offsets
        self._groups = groups
        self._telemetry = telemetry
        self._config = config
        self._clock = clock
        self._resets = Resets()
        self._held = context.writes.held
        self._held.on_held = self._on_record_held

    def replay(self, key: OffsetCommitKey, value: OffsetCommitValue | None) -> None:
        """Apply a committed record."""
        tp = TopicPartition(key.topic, key.partition)
        if value is None:
            self._committed.remove(key.group, tp)
        else:
            self._groups.ensure_exists(key.group)
            self._committed.put(key.group, tp, value)
        self._telemetry.touch_offset(key.group, tp)

    def _on_record_held(self, key: RecordKey) -> None:
        # Create the group, as a non-transactional commit would. Otherwise clients could not delete the pending offset, because offset
        # deletion requires an existing group.
        if isinstance(key, OffsetCommitKey):
            self._groups.ensure_exists(key.group)

    # --- OffsetCommit --------------------------------------------------------------------------

    def commit(self, commit: OffsetCommit, answer: CommitAnswer) -> Result:
        """Commit a member's offsets.

        :raises ApiError: if the member is not allowed to commit.
        """
        self._groups.validate_commit(commit)
        now_ms = self._clock.wall_ms()
        metadata_max = self._config.get_int("offset.metadata.max.bytes")
        errors: dict[TopicPartition, Errors] = {}
        records: list[CoordinatorRecord] = []
        for partition in commit.partitions:
            tp = partition.topic_partition
            metadata = partition.metadata or ""
            if len(metadata) > metadata_max:
                errors[tp] = Errors.OFFSET_METADATA_TOO_LARGE
                continue
            errors[tp] = Errors.NONE
            value = OffsetCommitValue(
                offset=partition.offset,
                leader_epoch=partition.leader_epoch,
                metadata=metadata,
                commit_timestamp=now_ms if partition.commit_timestamp == -1 else partition.commit_timestamp,
                expire_timestamp=-1 if commit.retention_ms < 0 else min(now_ms + commit.retention_ms, LONG_MAX),
                topic_id=partition.topic_id,
            )
            records.append((OffsetCommitKey(commit.group_id, tp.topic, tp.partition), value))
        moves = self._external_resets(commit)

        def done(error: Errors) -> None:
            if error:
                for tp, own in errors.items():
                    errors[tp] = own or error
            elif moves:
                self._telemetry.offsets_reset(
                    commit.group_id, (move for move in moves if not errors[TopicPartition(move.topic, move.partition)]), commit.client_id
                )
            answer(errors)

        return Result(records, done, commit.producer)

    def _external_resets(self, commit: OffsetCommit) -> list[OffsetMove]:
        if commit.generation >= 0 or commit.is_transactional:
            self._resets.end_series(commit.group_id)
            return []
        group = self._groups.get(commit.group_id)
        had_members = group is not None and (not isinstance(group, ClassicGroup) or group.generation > 0)
        return self._resets.moves(commit, self._committed.of_group(commit.group_id), had_members=had_members, now_ms=self._clock.now_ms())

    # --- OffsetFetch ---------------------------------------------------------------------------

    def fetch(self, group_id: str, partitions: Sequence[TopicPartition] | None, *, require_stable: bool, answer: FetchAnswer) -> None:
        """Fetch a group's committed offsets. If ``partitions`` is None, fetch the offsets of all partitions.

        If ``require_stable`` is set, wait for pending commits first, and report which partitions have offsets in open transactions.
        """

        def settled(error: Errors) -> None:
            found: Mapping[TopicPartition, OffsetCommitValue] = {}
            unstable: Container[TopicPartition] = ()
            if not error and self._groups.get(group_id) is not None:
                offsets = self._committed.of_group(group_id)
                found = dict(offsets) if partitions is None else {tp: offsets[tp] for tp in partitions if tp in offsets}
            if require_stable and self._held.by_key:
                unstable = self._unstable(group_id, found if partitions is None else partitions)
            answer(error, found, unstable)

        if require_stable:
            self._context.writes.when_settled(settled)
        else:
            settled(Errors.NONE)

    def _unstable(self, group_id: str, partitions: Iterable[TopicPartition]) -> Container[TopicPartition]:
        return {tp for tp in partitions if OffsetCommitKey(group_id, tp.topic, tp.partition) in self._held.by_key}

    # --- OffsetDelete --------------------------------------------------------------------------

    def delete(self, group_id: str, partitions: Sequence[TopicPartition], answer: DeleteAnswer, client_id: str = "") -> Result:
        """Delete a group's committed and pending offsets for the given partitions. Partitions without an offset are ignored.

        :raises ApiError: if the group does not exist, or if it has members and does not allow offset deletion in that state.
        """
        group = self._groups.get(group_id)
        if group is None:
            raise ApiError(Errors.GROUP_ID_NOT_FOUND)
        group.validate_offset_delete()
        known = self._committed.of_group(group_id)
        pending = self._pending_keys(group_id)
        results: dict[TopicPartition, Errors] = {}
        records: list[CoordinatorRecord] = []
        for tp in dict.fromkeys(partitions):
            if group.is_subscribed_to(tp.topic):
                results[tp] = Errors.GROUP_SUBSCRIBED_TO_TOPIC
                continue
            results[tp] = Errors.NONE
            key = OffsetCommitKey(group_id, tp.topic, tp.partition)
            if tp in known or key in pending:
                records.append((key, None))
        moves = [OffsetMove(*tp, known[tp].offset, -1) for tp, error in results.items() if not error and tp in known]

        def done(error: Errors) -> None:
            if not error:
                self._telemetry.offsets_reset(group_id, moves, client_id)
            answer(error, results)

        return Result(records, done)

    # --- expiry --------------------------------------------------------------------------------

    def tombstones(self, group_id: str) -> list[CoordinatorRecord]:
        """Build tombstones for all of a group's committed and pending offsets."""
        keys = [OffsetCommitKey(group_id, tp.topic, tp.partition) for tp in self._committed.of_group(group_id)]
        return [(key, None) for key in dict.fromkeys([*keys, *self._pending_keys(group_id)])]

    def expired(self, group: Group) -> tuple[list[CoordinatorRecord], bool]:
        """Return the tombstones for a group's expired offsets, and whether deleting them would leave the group with no offsets."""
        offsets = self._committed.of_group(group.group_id)
        pending = self._pending_keys(group.group_id)
        age_from_ms = group.retention_start_ms
        if age_from_ms is None:
            return [], not offsets and not pending
        now_ms = self._clock.wall_ms()
        retention_ms = self._config.get_int("offsets.retention.minutes") * 60_000
        records: list[CoordinatorRecord] = []
        for tp, value in offsets.items():
            expires_ms = value.expire_timestamp
            if expires_ms < 0:
                expires_ms = (value.commit_timestamp if age_from_ms < 0 else age_from_ms) + retention_ms
            if now_ms >= expires_ms and not group.is_subscribed_to(tp.topic):
                key = OffsetCommitKey(group.group_id, tp.topic, tp.partition)
                if key not in pending:
                    records.append((key, None))
        return records, len(records) == len(offsets) and not pending

    def _pending_keys(self, group_id: str) -> list[OffsetCommitKey]:
        return [key for key in self._context.writes.pending_keys() if isinstance(key, OffsetCommitKey) and key.group == group_id]

    def of_deleted_topics(self, topics: Mapping[str, uuid.UUID]) -> list[CoordinatorRecord]:
        """Build tombstones for the offsets that were committed for deleted topics. ``topics`` maps topic names to ids."""
        keys = [
            OffsetCommitKey(group_id, tp.topic, tp.partition)
            for group_id, tp, value in self._committed.of_topics(topics)
            if value.topic_id in (None, topics[tp.topic])
        ]
        for key, value in self._held.records():
            if isinstance(key, OffsetCommitKey) and key.topic in topics:
                assert isinstance(value, OffsetCommitValue), "transactions only commit offsets"
                if value.topic_id in (None, topics[key.topic]):
                    keys.append(key)
        return [(key, None) for key in dict.fromkeys(keys)]
