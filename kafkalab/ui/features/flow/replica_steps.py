"""Plans the reassignment that raises or lowers a topic's replication factor by one, and moves nothing else. Does not use Qt."""

from collections import Counter

from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.states import NodeState


def why_no_step(cluster: ClusterModel, name: str, step: int, *, is_busy: bool = False) -> str:
    """Explain why the replication factor cannot change by ``step`` now, or return an empty string if it can.

    :param is_busy: whether a reassignment has been requested that the model may not show yet.
    """
    if (topic := cluster.topics.get(name)) is None:
        return tr("The topic no longer exists.")
    if not topic.has_known_replicas:
        return tr("The cluster does not report its replicas.")
    partitions, factor = topic.partitions.values(), topic.replication_factor + step
    if is_busy or any(each.adding or each.removing for each in partitions):
        return tr("Wait until the current reassignment has finished.")
    if factor < 1:
        return tr("A partition needs at least one replica.")
    if any(each.is_leaderless for each in partitions):
        return tr("Wait until every partition has a leader.")
    if any(len({*each.replica_ids, *_online(cluster)}) < factor for each in partitions):
        return tr("Each replica of a partition needs a broker of its own. Add or restart a broker first.")
    return ""


def step_replicas(cluster: ClusterModel, name: str, step: int) -> dict[str, list[int]]:
    """Return the plan for ``move_replicas``. Leaders stay, and replicas that are out of sync are removed first."""
    topic = cluster.topics[name]
    factor, racks = topic.replication_factor + step, {node.node_id: node.rack for node in cluster.brokers}
    load = Counter(node_id for each in topic.partitions.values() for node_id in each.replica_ids)

    def cost(node_id: int, replicas: list[int]) -> tuple[int, int]:
        rack = racks.get(node_id)
        return sum(rack is not None and racks.get(other) == rack for other in replicas if other != node_id), load[node_id]

    def resized(partition: Partition) -> list[int]:
        replicas, healthy = list(partition.replica_ids), _online(cluster).intersection(partition.isr)
        while len(replicas) > factor:
            followers = (node_id for node_id in reversed(replicas) if node_id != partition.leader)
            replicas.remove(removed := max(followers, key=lambda node_id: (node_id not in healthy, cost(node_id, replicas))))
            load[removed] -= 1
        while len(replicas) < factor:
            replicas.append(min(sorted(_online(cluster).difference(replicas)), key=lambda node_id: cost(node_id, replicas)))
            load[replicas[-1]] += 1
        return replicas

    return {str(partition.topic_partition): resized(partition) for partition in topic.sorted_partitions}


def _online(cluster: ClusterModel) -> set[int]:
    return {node.node_id for node in cluster.brokers if node.state is NodeState.IN_SERVICE}
