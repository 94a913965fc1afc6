"""Finds the members whose sessions are running out."""

from typing import Final, NamedTuple

from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.listings.failover_outlook import OVERDUE_SHARE

REPORT_DELAY_MS: Final = 250.0
"""A member's departure can be reported this much later than its closed connection, or than the end of its session."""


class SilentMember(NamedTuple):
    member: GroupMemberLevel
    left_ms: float


def silent_members(cluster: ClusterModel, group: Group, now_ms: float) -> list[SilentMember]:
    """List the members that have disconnected or whose heartbeats are overdue, in the order in which their sessions expire."""
    found = []
    for member in group.members:
        session = cluster.member_sessions.of(group, member.member_id)
        if session is None or member.instance in cluster.held_processes:
            continue
        left_ms = session.expires_at_ms - now_ms
        is_overdue = left_ms < OVERDUE_SHARE * session.timeout_ms
        if left_ms > -REPORT_DELAY_MS and (is_overdue or _has_vanished(cluster, member, session.disconnected_at_ms, now_ms)):
            found.append(SilentMember(member, max(left_ms, 0.0)))
    return sorted(found, key=lambda silent: silent.left_ms)


def _has_vanished(cluster: ClusterModel, member: GroupMemberLevel, disconnected_at_ms: float, now_ms: float) -> bool:
    """Whether all of a member's connections have closed. A healthy client closes only the coordinator's, when a commit times out."""
    if now_ms - disconnected_at_ms < REPORT_DELAY_MS:
        return False
    older = (connection.level for connection in cluster.connections.values() if connection.opened_at_ms <= disconnected_at_ms)
    return not any(level.client_id == member.client_id and member.instance in ("", level.instance) for level in older)
