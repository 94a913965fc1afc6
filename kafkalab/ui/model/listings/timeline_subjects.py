"""Decides which timeline rows are about an item."""

from typing import Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.identity import part_name
from kafkalab.engine.telemetry.rules import HeldEnded, RuleHit
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.timeline.rows import TimelineRow

FAULTS: Final = (ev.NodeKilled, ev.NodeCrashed, ev.NodePaused, ev.NodeStopped, ev.LinkCut)
RULE_EFFECTS: Final = (RuleHit, HeldEnded)
ROWS_SEARCHED_MAX: Final = 5_000


def is_about(cluster: ClusterModel, subject: Link, row: TimelineRow) -> bool:
    """Whether a row is about an item or its parts. Applications and groups also get the cluster faults that may have hit them."""
    link = row.link
    if link == subject:
        return True
    match subject.kind:
        case LinkKind.TOPIC:
            return link.name == subject.name and link.topic_partition is not None
        case LinkKind.PARTITION | LinkKind.REPLICA:
            return link.topic_partition == subject.topic_partition or link == Link.topic(subject.name)
        case LinkKind.NODE:
            return subject.node_id in (row.node_id, link.node_id, link.other_id)
        case LinkKind.QUORUM:
            return link.node_id in cluster.nodes and cluster.nodes[link.node_id].is_controller
        case LinkKind.GROUP:
            return isinstance(row.event, FAULTS)
        case LinkKind.APPLICATION if application := cluster.applications.get(subject.name):
            summary = application.summary
            if isinstance(row.event, FAULTS):
                return summary is None or summary.started_ms <= row.at_ms <= (summary.ended_ms or row.at_ms)
            if isinstance(event := row.event, RULE_EFFECTS):
                if application.service:
                    return subject.name == cluster.listed_name(event.application, instance=event.instance)
                # Programs that cannot be told apart are listed by group, but the event names no group.
                parts = [] if summary is None else [part_name(event.application, group) for group in summary.groups]
                return subject.name in (event.application, *parts)
            return link.kind is LinkKind.GROUP and link.name in application.groups
    return subject.kind is LinkKind.CLUSTER


def recent_rows(cluster: ClusterModel, subject: Link | None) -> list[TimelineRow]:
    """Return the latest rows about an item, oldest first."""
    if subject is None:
        return []
    return [row for row in cluster.timeline[-ROWS_SEARCHED_MAX:] if is_about(cluster, subject, row)]
