"""Plans and validates the replica moves needed to remove a broker."""

from collections.abc import Collection, Mapping

from kafkalab.client.placement import Plan, Spread
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import BrokerKey, PartitionKey, PartitionLevel
from kafkalab.engine.telemetry.view import LevelView

Levels = Mapping[LevelKey, Level]


def partitions_on(broker_id: int, levels: Levels) -> dict[PartitionKey, PartitionLevel]:
    """The partitions that have a replica on the broker."""
    return {key: level for key, level in LevelView(levels).of(PartitionKey).items() if broker_id in level.replicas}


def plan_evacuation(broker_id: int, levels: Levels, running: Collection[int]) -> Plan:
    """Choose a replacement broker for each replica on the broker that is being removed.

    Prefer a broker in a rack that the partition does not use yet. Break ties by choosing the broker with the fewest replicas. Reassignments
    in progress keep their target replicas, so an interrupted broker removal resumes where it stopped.

    :param running: the running nodes. The controller's metadata is not enough, because it lists a killed broker as alive for a while.
    :raises HostError: if the removal would leave a partition with fewer replicas or cause data loss.
    """
    view = LevelView(levels)
    brokers = {key.broker_id: level for key, level in view.of(BrokerKey).items()}
    usable = {node_id for node_id, level in brokers.items() if node_id != broker_id and node_id in running and not level.fenced}
    targets = {
        key: [replica for replica in level.replicas if replica not in level.removing] for key, level in view.of(PartitionKey).items()
    }
    spread = Spread(list(targets.values()), {node_id: level.rack for node_id, level in brokers.items()}, usable)
    moves = {}
    # Check user topics first, so that an error message mentions a user topic rather than an internal topic.
    for key, level in sorted(partitions_on(broker_id, levels).items(), key=lambda item: (item[0].topic.startswith("__"), item[0])):
        partition, target = TopicPartition(key.topic, key.partition), targets[key]
        if not any(replica in running for replica in (*level.isr, *level.elr)):
            text = translatable(
                "No running broker has a complete copy of {partition}. Restart the brokers that host it first, or delete the topic."
            )
            raise HostError(text.format(partition=partition))
        if broker_id not in target:
            continue
        if usable.issubset(target):
            text = translatable("No other online broker can host the replica of {partition}. Add or restart a broker first.")
            raise HostError(text.format(partition=partition))
        spread.replace(target, broker_id)
        moves[partition] = tuple(target)
    return moves
