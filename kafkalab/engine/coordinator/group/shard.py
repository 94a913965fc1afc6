"""The groups stored in one ``__consumer_offsets`` partition. The shard runs on the partition's leader."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.group.all_groups import AllGroups, Group
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.committed import CommittedOffsets
from kafkalab.engine.coordinator.group.consumer.classic_members import ClassicMembers
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup, ConsumerGroupKey
from kafkalab.engine.coordinator.group.consumer.groups import ConsumerGroups
from kafkalab.engine.coordinator.group.consumer.telemetry import ConsumerGroupTelemetry
from kafkalab.engine.coordinator.group.epochs.topics import GroupTopics
from kafkalab.engine.coordinator.group.offsets import GroupOffsets
from kafkalab.engine.coordinator.group.rebalance import ClassicGroups
from kafkalab.engine.coordinator.group.share.group import SHARE_GROUP_KEYS, ShareGroup
from kafkalab.engine.coordinator.group.share.groups import ShareGroups
from kafkalab.engine.coordinator.group.share.telemetry import ShareGroupTelemetry
from kafkalab.engine.coordinator.group.streams.group import StreamsGroup, StreamsGroupKey
from kafkalab.engine.coordinator.group.streams.groups import StreamsGroups
from kafkalab.engine.coordinator.group.streams.telemetry import StreamsGroupTelemetry
from kafkalab.engine.coordinator.group.telemetry import GroupTelemetry
from kafkalab.engine.coordinator.result import CoordinatorRecord, Result
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.protocol.offsets_topic import GroupMetadataKey, GroupMetadataValue, OffsetCommitKey, OffsetCommitValue
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue
from kafkalab.engine.telemetry.hub import TelemetrySink

if TYPE_CHECKING:
    import uuid

    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import (
        HeartbeatRequest,
        JoinGroupRequest,
        JoinGroupResponse,
        LeaveGroupResponse,
        SyncGroupRequest,
        SyncGroupResponse,
    )

EXPIRY_CHECKS_PER_TURN_MAX: Final = 5_000
"""How many offsets are checked for expiry before yielding to the event loop."""


class GroupShard:
    """Holds the groups of one ``__consumer_offsets`` partition. It also handles operations that affect both groups and their offsets, such
    as deletion and expiry.
    """

    def __init__(
        self,
        context: ShardContext,
        *,
        node_id: int,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
        sink: TelemetrySink,
        topics: GroupTopics,
        on_closed: Callable[[GroupShard], None],
    ) -> None:
        self.context: Final = context
        self._config = config
        self._on_closed = on_closed
        groups: dict[str, ClassicGroup] = {}
        self.committed: Final = CommittedOffsets()
        self.telemetry: Final = GroupTelemetry(context, groups, self.committed, node_id=node_id, clock=clock, sink=sink)
        self.groups: Final = ClassicGroups(context, groups, self.telemetry, config=config, clock=clock, rng=rng)
        consumers: dict[str, ConsumerGroup] = {}
        reported = ConsumerGroupTelemetry(context, consumers, topics, self.telemetry, config=config, node_id=node_id)
        self.consumers: Final = ConsumerGroups(context, consumers, self.groups, topics, reported, config=config, clock=clock, rng=rng)
        self._classic_members = ClassicMembers(self.consumers, topics, config=config, rng=rng)
        streams: dict[str, StreamsGroup] = {}
        shown = StreamsGroupTelemetry(context, streams, topics, self.telemetry, config=config, node_id=node_id)
        self.streams: Final = StreamsGroups(context, streams, self.groups, topics, shown, config=config, clock=clock, rng=rng)
        shares: dict[str, ShareGroup] = {}
        told = ShareGroupTelemetry(context, shares, topics, self.telemetry, config=config, node_id=node_id)
        self.shares: Final = ShareGroups(context, shares, self.groups, topics, told, config=config, clock=clock, rng=rng)
        self.all_groups: Final = AllGroups(self.groups, self.consumers, self.streams, self.shares)
        self.offsets: Final = GroupOffsets(context, self.committed, self.all_groups, self.telemetry, config=config, clock=clock)

    # --- for the runtime -------------------------------------------------------------------------

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        """Apply a committed record.

        :raises DecodeError: if the record is inconsistent.
        """
        if isinstance(key, OffsetCommitKey):
            assert value is None or isinstance(value, OffsetCommitValue), "the type of the value depends on the key"
            self.offsets.replay(key, value)
        elif isinstance(key, GroupMetadataKey):
            assert value is None or isinstance(value, GroupMetadataValue), "the type of the value depends on the key"
            self.groups.replay(key.group, value)
        elif isinstance(key, ConsumerGroupKey):
            self.consumers.replay(key.group_id, key, value)
        elif isinstance(key, StreamsGroupKey):
            self.streams.replay(key.group_id, key, value)
        elif isinstance(key, SHARE_GROUP_KEYS):
            self.shares.replay(key.group_id, key, value)

    def begin(self, load_ms: float) -> None:
        """Called when the log has been loaded. Starts the members' session timers and the periodic check for expired offsets."""
        self.groups.resume()
        for home in self.all_groups.with_epochs:
            home.resume()
        self.telemetry.loaded(load_ms)
        self._schedule_expiry()

    def close(self) -> None:
        """Complete all pending member requests. Called when this broker loses leadership of the partition."""
        self.telemetry.close()
        self.groups.abandon()
        self._on_closed(self)

    # --- members with the classic protocol -------------------------------------------------------

    def join(self, caller: Caller, request: JoinGroupRequest, respond: Respond[JoinGroupResponse.Body]) -> Result | None:
        """Handle a JoinGroup request.

        :raises ApiError: when the member cannot join.
        """
        group = self.consumers.by_id.get(request.group_id)
        if group is not None and not group.is_empty:
            self._classic_members.join(group, caller, request, respond)
            return None
        if group is not None:
            self.consumers.delete_empty(group)
        if (application := self.streams.by_id.get(request.group_id)) is not None:
            if not application.is_empty:
                raise ApiError(Errors.INCONSISTENT_GROUP_PROTOCOL)
            self.streams.delete_empty(application)
        if request.group_id in self.shares.by_id:
            raise ApiError(Errors.INCONSISTENT_GROUP_PROTOCOL)
        return self.groups.join(caller, request, respond)

    def sync(self, request: SyncGroupRequest, respond: Respond[SyncGroupResponse.Body]) -> Result | None:
        """Handle a SyncGroup request.

        :raises ApiError: when the member does not belong to this generation.
        """
        group = self.consumers.by_id.get(request.group_id)
        if group is None:
            return self.groups.sync(request, respond)
        self._classic_members.sync(group, request, respond)
        return None

    def heartbeat(self, request: HeartbeatRequest) -> Errors:
        """Handle a Heartbeat request. Return NONE, or REBALANCE_IN_PROGRESS.

        :raises ApiError: when the member does not belong to this generation.
        """
        group = self.consumers.by_id.get(request.group_id)
        return self.groups.heartbeat(request) if group is None else self._classic_members.heartbeat(group, request)

    def leave(
        self, group_id: str, members: Sequence[tuple[str, str | None, str | None]], respond: Respond[LeaveGroupResponse.Body]
    ) -> Result | None:
        """Handle a LeaveGroup request. ``members`` contains (member id, instance id, reason) tuples."""
        group = self.consumers.by_id.get(group_id)
        if group is None:
            return self.groups.leave(group_id, members, respond)
        self._classic_members.leave(group, members, respond)
        return None

    # --- deleting groups and offsets ------------------------------------------------------------

    def delete_groups(self, group_ids: Sequence[str], answer: Callable[[Mapping[str, Errors]], None]) -> Result:
        """Delete empty groups and their offsets."""
        errors: dict[str, Errors] = {}
        records: list[CoordinatorRecord] = []
        taken: list[tuple[Group, str]] = []
        for group_id in dict.fromkeys(group_ids):
            group = self.all_groups.get(group_id)
            if group is None:
                errors[group_id] = Errors.GROUP_ID_NOT_FOUND
            elif not group.is_empty:
                errors[group_id] = Errors.NON_EMPTY_GROUP
            else:
                errors[group_id] = Errors.NONE
                records += self.offsets.tombstones(group_id)
                taken.append((group, "deleted"))

        def done(error: Errors) -> None:
            if error:
                for group, _ in taken:
                    errors[group.group_id] = error
            answer(errors)

        return self._delete(taken, records, done)

    def _delete(self, groups: Sequence[tuple[Group, str]], records: list[CoordinatorRecord], answer: Callable[[Errors], None]) -> Result:
        """Delete groups by appending their tombstones to ``records``.

        The groups are removed from memory immediately, before their tombstones are committed. If a member joins in the meantime, a new
        group is created.

        :param groups: (group, reason for deletion) pairs.
        :param records: the offset tombstones to write along with the group tombstones.
        """
        for group, _ in groups:
            records += self.all_groups.take_out(group)

        def done(error: Errors) -> None:
            for group, cause in groups:
                if error:
                    self.all_groups.put_back(group)
                else:
                    self.all_groups.report_deletion(group, cause)
            answer(error)

        return Result(records, done)

    def _schedule_expiry(self) -> None:
        delay_ms = self._config.get_int("offsets.retention.check.interval.ms")
        self.context.timers.schedule(("expiry",), delay_ms, lambda: self._expire(iter([group.group_id for group in self.all_groups])))

    def _expire(self, group_ids: Iterator[str]) -> Result | None:
        """Delete expired offsets, and groups that have neither offsets nor members."""
        checked = 0
        records: list[CoordinatorRecord] = []
        emptied = []
        for group_id in group_ids:
            group = self.all_groups.get(group_id)
            if group is None:
                continue
            expired, has_no_offsets = self.offsets.expired(group)
            records += expired
            if has_no_offsets and group.is_unused:
                emptied.append(
                    (
                        group,
                        translatable("the group's offsets expired")
                        if expired
                        else translatable("the group has no members and no committed offsets"),
                    )
                )
            checked += 1 + len(self.committed.of_group(group_id))
            if checked >= EXPIRY_CHECKS_PER_TURN_MAX:
                self.context.timers.schedule(("expiry",), 0, lambda: self._expire(group_ids))
                break
        else:
            self._schedule_expiry()
        return self._delete(emptied, records, lambda error: None) if records or emptied else None

    def topics_deleted(self, topics: Mapping[str, uuid.UUID]) -> Result:
        """Remove the committed offsets for topics that have been deleted. ``topics`` maps topic names to ids."""
        return Result(self.offsets.of_deleted_topics(topics))
