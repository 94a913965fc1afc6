"""Reports when the sessions of a shard's group members expire."""

from kafkalab.engine.common.time import Clock
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import GroupLevel, MemberSessionKey, MemberSessionLevel


class SessionGauges:
    """Keeps one gauge for each current member."""

    def __init__(self, node_id: int, clock: Clock, sink: TelemetrySink) -> None:
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._member_ids: dict[str, set[str]] = {}  # by group id

    def renew(self, group_id: str, member_id: str, timeout_ms: int) -> None:
        self._member_ids.setdefault(group_id, set()).add(member_id)
        level = MemberSessionLevel(renewed_at_ms=self._clock.wall_ms(), timeout_ms=timeout_ms)
        self._sink.level(MemberSessionKey(self._node_id, group_id, member_id), level)

    def remove(self, group_id: str, member_id: str) -> None:
        if member_id in (reported := self._member_ids.get(group_id, set())):
            reported.remove(member_id)
            self._sink.level(MemberSessionKey(self._node_id, group_id, member_id), None)
            if not reported:
                del self._member_ids[group_id]

    def follow(self, group_id: str, level: GroupLevel | None) -> None:
        """Remove the gauges of the members that a group no longer has."""
        current = set() if level is None else {member.member_id for member in level.members}
        for member_id in sorted(self._member_ids.get(group_id, set()) - current):
            self.remove(group_id, member_id)

    def clear(self) -> None:
        for group_id in list(self._member_ids):
            self.follow(group_id, None)
