"""What the window learns of consumer groups."""

from __future__ import annotations

import uuid
from collections.abc import Collection, Iterable, Mapping

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.coordinator.group.consumer.assignors import configured_assignors
from kafkalab.engine.coordinator.group.consumer.change import Change
from kafkalab.engine.coordinator.group.consumer.group import GROUP_TYPE, ConsumerGroup
from kafkalab.engine.coordinator.group.consumer.states import VALID_PREVIOUS, ConsumerGroupState
from kafkalab.engine.coordinator.group.consumer.topics import GroupTopics
from kafkalab.engine.coordinator.group.telemetry import GroupTelemetry
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel
from kafkalab.engine.telemetry.rebalances import MemberStep


class ConsumerGroupTelemetry:
    """Makes the events and levels of one shard's consumer groups."""

    def __init__(
        self,
        context: ShardContext,
        groups: Mapping[str, ConsumerGroup],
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
        shared.others = self

    def changed(self, group: ConsumerGroup, before: ConsumerGroupState, cause: str) -> None:
        """Report the group's level soon, and its state if it is another one than before."""
        self._shared.touch_group(group.group_id)
        if group.state is before or self._groups.get(group.group_id) is not group:
            return
        assert before in VALID_PREVIOUS[group.state], f"group {group.group_id} cannot go from {before} to {group.state}"
        if group.state is ConsumerGroupState.STABLE:
            cause = translatable("every member has its partitions")
        elif before is ConsumerGroupState.ASSIGNING:
            cause = translatable("the target assignment of epoch {epoch} was computed").format(epoch=group.assignment_epoch)
        self._emit(group, before, group.state, cause)

    def stepped(self, change: Change, cause: str, silent_ms: int, *, is_late: bool) -> None:
        """Report the members that a change concerns."""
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
                owned, target = self._partitions(member.assigned, member.revoking), self._partitions(group.target_of(member_id))
                steps.append(MemberStep(member_id, "active", member.instance_id or member.client_id, owned, target))
        removal = cause if any(step.phase == "gone" for step in steps) else ""
        self._shared.stepped(group.group_id, group.epoch, steps, cause, removal=removal, is_settled=is_settled)

    def deleted(self, group: ConsumerGroup, cause: str) -> None:
        """Report the deletion of a group."""
        self._emit(group, ConsumerGroupState.EMPTY, ConsumerGroupState.DEAD, cause)

    def _emit(self, group: ConsumerGroup, old: ConsumerGroupState, new: ConsumerGroupState, cause: str) -> None:
        self._shared.emit(
            group.group_id, str(old), str(new), generation=group.epoch, members=len(group.members), cause=cause, group_type=GROUP_TYPE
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
            protocol=group.preferred_assignor(configured_assignors(self._config)[0]),
            leader_id="",
            members=tuple(
                GroupMemberLevel(
                    member_id=member.member_id,
                    instance_id=member.instance_id,
                    client_id=member.client_id,
                    client_host=member.client_host.removeprefix("/"),
                    assignment=self._partitions(member.assigned, member.revoking),
                    epoch=member.epoch,
                    target=self._partitions(group.target_of(member.member_id)),
                )
                for member in group.members.values()
            ),
            coordinator_epoch=self._context.leader_epoch,
            group_type=GROUP_TYPE,
            assignment_epoch=group.assignment_epoch,
        )

    def _partitions(self, *owned: Mapping[uuid.UUID, Collection[int]]) -> tuple[tuple[str, int], ...]:
        pairs = []
        for topics in owned:
            for topic_id, partitions in topics.items():
                name = self._topics.image.topic_name(topic_id)
                if name is not None:
                    pairs += [(name, partition) for partition in partitions]
        return tuple(sorted(pairs))
