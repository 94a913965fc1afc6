"""Telemetry shared by consumer groups, share groups and streams groups."""

import uuid
from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Mapping
from enum import StrEnum
from typing import Any

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.coordinator.group.epochs.group import EpochGroup
from kafkalab.engine.coordinator.group.epochs.member import EpochMember
from kafkalab.engine.coordinator.group.epochs.states import ConsumerGroupState
from kafkalab.engine.coordinator.group.epochs.topics import GroupTopics
from kafkalab.engine.coordinator.group.telemetry import GroupTelemetry
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel
from kafkalab.engine.telemetry.rebalances import MemberStep
from kafkalab.engine.telemetry.streams import StreamsFacts

Places = tuple[tuple[str, int], ...]
"""Sorted (topic, partition) pairs."""


class EpochGroupTelemetry[GroupT: EpochGroup[Any], MemberT: EpochMember](ABC):
    """Emits events and state snapshots for all groups of one type in a shard."""

    def __init__(
        self,
        context: ShardContext,
        groups: Mapping[str, GroupT],
        topics: GroupTopics,
        shared: GroupTelemetry,
        *,
        config: BrokerConfig,
        node_id: int,
    ) -> None:
        self._context = context
        self._groups = groups
        self._topics = topics
        self._shared = shared
        self._config = config
        self._node_id = node_id
        shared.others.append(self)

    def touch(self, group: GroupT) -> None:
        """Schedule a telemetry snapshot of the group. Call this when the group changes but no record is written."""
        self._shared.touch_group(group.group_id)

    def changed(self, group: GroupT, before: StrEnum, cause: str) -> None:
        """Schedule a telemetry snapshot of the group. Also emit an event if the group's state differs from ``before``."""
        self._shared.touch_group(group.group_id)
        if group.state == before or self._groups.get(group.group_id) is not group:
            return
        if group.state == ConsumerGroupState.STABLE:
            cause = translatable("all members received their assignments")
        elif before == ConsumerGroupState.ASSIGNING and group.state == ConsumerGroupState.RECONCILING:
            cause = translatable("the target assignment for epoch {epoch} was computed").format(epoch=group.assignment_epoch)
        self._emit(group, before, group.state, cause)

    def stepped(self, change: Change[GroupT], cause: str, silent_ms: int, *, is_late: bool) -> None:
        """Report the rebalance progress of each member affected by a change to the group."""
        group = change.group
        if self._groups.get(group.group_id) is not group:
            return
        is_settled = group.state in (ConsumerGroupState.STABLE, ConsumerGroupState.EMPTY)
        concerned = [member_id for key, _ in change.records if (member_id := getattr(key, "member_id", None)) is not None]
        steps = []
        for member_id in dict.fromkeys([*concerned, *(group.members if is_settled else ())]):
            if (member := group.members.get(member_id)) is None:
                steps.append(MemberStep(member_id, "gone", silent_ms=silent_ms, is_late=is_late))
            else:
                owned, target = self._owned(group, member), self._target(group, member)
                steps.append(MemberStep(member_id, "active", member.instance_id or member.client_id, owned, target))
        removal = cause if any(step.phase == "gone" for step in steps) else ""
        self._shared.stepped(group.group_id, group.epoch, steps, cause, removal=removal, is_settled=is_settled)

    def deleted(self, group: GroupT, cause: str) -> None:
        """Report the deletion of a group."""
        self._emit(group, ConsumerGroupState.EMPTY, ConsumerGroupState.DEAD, cause)

    def _emit(self, group: GroupT, old: StrEnum, new: StrEnum, cause: str) -> None:
        self._shared.emit(
            group.group_id, str(old), str(new), generation=group.epoch, members=len(group.members), cause=cause, group_type=group.group_type
        )

    # --- levels --------------------------------------------------------------------------------

    def ids(self) -> Iterable[str]:
        return self._groups

    def level_of(self, group_id: str) -> GroupLevel | None:
        group = self._groups.get(group_id)
        if group is None:
            return None
        return GroupLevel(
            coordinator_id=self._node_id,
            state=str(group.state),
            generation=group.epoch,
            protocol_type=group.protocol_type,
            protocol=self._assignor(group),
            leader_id="",
            members=tuple(
                GroupMemberLevel(
                    member_id=member.member_id,
                    instance_id=member.instance_id,
                    client_id=member.client_id,
                    **self._shared.identities.of(group_id, member.member_id).source._asdict(),
                    client_host=member.client_host.removeprefix("/"),
                    assignment=self._owned(group, member),
                    epoch=member.epoch,
                    target=self._target(group, member),
                )
                for member in group.members.values()
            ),
            coordinator_epoch=self._context.leader_epoch,
            group_type=group.group_type,
            assignment_epoch=group.assignment_epoch,
            streams=self._streams(group),
        )

    def _places(self, *owned: Mapping[uuid.UUID, Collection[int]]) -> Places:
        pairs = []
        for topics in owned:
            for topic_id, partitions in topics.items():
                name = self._topics.image.topic_name(topic_id)
                if name is not None:
                    pairs += [(name, partition) for partition in partitions]
        return tuple(sorted(pairs))

    @abstractmethod
    def _owned(self, group: GroupT, member: MemberT) -> Places:
        """The member's partitions, including partitions pending revocation."""

    @abstractmethod
    def _target(self, group: GroupT, member: MemberT) -> Places: ...

    @abstractmethod
    def _assignor(self, group: GroupT) -> str: ...

    def _streams(self, group: GroupT) -> StreamsFacts | None:
        return None
