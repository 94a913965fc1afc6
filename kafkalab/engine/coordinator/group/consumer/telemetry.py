"""Consumer group telemetry for the UI."""

from enum import StrEnum

from kafkalab.engine.coordinator.group.consumer.assignors import configured_assignors
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.epochs.states import VALID_PREVIOUS, ConsumerGroupState
from kafkalab.engine.coordinator.group.epochs.telemetry import EpochGroupTelemetry, Places


class ConsumerGroupTelemetry(EpochGroupTelemetry[ConsumerGroup, ConsumerMember]):
    def _emit(self, group: ConsumerGroup, old: StrEnum, new: StrEnum, cause: str) -> None:
        assert old in VALID_PREVIOUS[ConsumerGroupState(new)], f"group {group.group_id} cannot go from {old} to {new}"
        super()._emit(group, old, new, cause)

    def _owned(self, group: ConsumerGroup, member: ConsumerMember) -> Places:
        return self._places(member.assigned, member.revoking)

    def _target(self, group: ConsumerGroup, member: ConsumerMember) -> Places:
        return self._places(group.target_of(member.member_id))

    def _assignor(self, group: ConsumerGroup) -> str:
        return group.preferred_assignor(configured_assignors(self._config)[0])
