"""Reports the state of share group members to the UI."""

from kafkalab.engine.coordinator.group.epochs.telemetry import EpochGroupTelemetry, Places
from kafkalab.engine.coordinator.group.share.assignor import ASSIGNOR
from kafkalab.engine.coordinator.group.share.group import ShareGroup, ShareMember


class ShareGroupTelemetry(EpochGroupTelemetry[ShareGroup, ShareMember]):
    def _owned(self, group: ShareGroup, member: ShareMember) -> Places:
        return self._places(member.assigned)

    def _target(self, group: ShareGroup, member: ShareMember) -> Places:
        return self._places(group.target_of(member.member_id))

    def _assignor(self, group: ShareGroup) -> str:
        return ASSIGNOR
