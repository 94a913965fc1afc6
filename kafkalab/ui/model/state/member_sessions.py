"""Tracks the sessions that keep members in their groups."""

from collections.abc import Mapping
from math import inf
from typing import NamedTuple

from kafkalab.engine.telemetry.levels import ConnectionKey, MemberSessionKey
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.entities import Connection, Group, Node


class MemberSession(NamedTuple):
    expires_at_ms: float
    timeout_ms: float
    disconnected_at_ms: float = inf  # when its connection closed, unless it has been heard since


class MemberSessions:
    """Mirrors the coordinators' gauges. Attached clusters, and recordings from version 1.2 or earlier, have none."""

    def __init__(self) -> None:
        self._sessions: dict[MemberSessionKey, MemberSession] = {}

    def of(self, group: Group, member_id: str) -> MemberSession | None:
        return self._sessions.get(MemberSessionKey(group.coordinator_id, group.group_id, member_id))

    def apply_levels(
        self, levels: LevelChanges, nodes: Mapping[int, Node], connections: Mapping[ConnectionKey, Connection], now_ms: float
    ) -> None:
        """Apply a batch. ``connections`` must still have those that the batch closes."""
        for key, level in levels.of(MemberSessionKey):
            if level is None or key.node_id not in nodes:
                self._sessions.pop(key, None)
            else:
                renewed_at_ms = level.renewed_at_ms - nodes[key.node_id].clock_offset_s * 1000
                self._sessions[key] = MemberSession(renewed_at_ms + level.timeout_ms, level.timeout_ms)
        for connection_key, report in levels.of(ConnectionKey):
            if report is None and (closed := connections.get(connection_key)) is not None:
                key = MemberSessionKey(closed.node_id, closed.level.group_id, closed.level.member_id)
                if key in self._sessions:
                    self._sessions[key] = self._sessions[key]._replace(disconnected_at_ms=now_ms)
