"""Notices about partition states that make a correct result look wrong."""

from typing import Final

from kafkalab.cluster.snapshot import ClusterSnapshot

PARTITIONS_NAMED_MAX: Final = 3
_DOWN_STATES: Final = ("killed", "crashed", "stopped")


def unreadable_notice(cluster: ClusterSnapshot, topic: str) -> str:
    """Name the offsets that a topic's leaders have stored, but do not serve to consumers yet."""
    places = []
    for state in cluster.topics[topic].partitions if topic in cluster.topics else ():
        first = state.high_watermark
        last = state.log_end_offsets.get(state.leader, 0) - 1
        if 0 <= first <= last:
            offsets = f"offset {first}" if first == last else f"offsets {first}-{last}"
            places.append(f"{topic}-{state.partition} {offsets}")
    if not places:
        return ""
    if (omitted := len(places) - PARTITIONS_NAMED_MAX) > 0:
        places[PARTITIONS_NAMED_MAX:] = [f"and {omitted} more"]
    return (
        f"Not searched: {', '.join(places)}. The leader has stored these records, but the high watermark has not passed them. "
        "Consumers can read them once all in-sync replicas have them, and at least min.insync.replicas are in sync."
    )


def dead_leader_notice(cluster: ClusterSnapshot) -> str:
    """Explain why a broker that is down is listed as a leader."""
    leaders = {state.leader for topic in cluster.topics.values() if not topic.internal for state in topic.partitions}
    down = [str(node.node_id) for node in cluster.nodes if node.node_id in leaders and node.state in _DOWN_STATES]
    if not down:
        return ""
    subject = f"Broker {down[0]} is" if len(down) == 1 else f"Brokers {', '.join(down)} are"
    return f"{subject} down, but a broker stays leader until the controller sees its session expire. A high watermark of -1 means unknown."
