"""Which replicas have to move when a broker leaves the cluster, and whether they can."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from kafkalab.engine.client.placement import Plan, Spread
from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.telemetry.levels import BrokerKey, BrokerLevel, Level, LevelKey, PartitionKey, PartitionLevel

Levels = Mapping[LevelKey, Level]


def partitions_on(broker_id: int, levels: Levels) -> dict[PartitionKey, PartitionLevel]:
    """The partitions of which a broker has a replica."""
    return {
        key: level
        for key, level in levels.items()
        if isinstance(key, PartitionKey) and isinstance(level, PartitionLevel) and broker_id in level.replicas
    }


def plan_evacuation(broker_id: int, levels: Levels, running: Collection[int]) -> Plan:
    """Replace a broker in each of its partitions: by one in a rack that the partition lacks, then by the one with the fewest replicas.

    Reassignments in progress keep their targets, so an interrupted removal continues where it was.

    :param running: the nodes whose processes run. The controller notices a kill only later.
    :raises HostError: when a partition would lose a replica or records.
    """
    brokers = {key.broker_id: level for key, level in levels.items() if isinstance(key, BrokerKey) and isinstance(level, BrokerLevel)}
    usable = {one for one, level in brokers.items() if one != broker_id and one in running and not level.fenced}
    targets = {
        key: [one for one in level.replicas if one not in level.removing]
        for key, level in levels.items()
        if isinstance(level, PartitionLevel)
    }
    spread = Spread(list(targets.values()), {one: level.rack for one, level in brokers.items()}, usable)
    moves = {}
    # Topics of the user come first, so that a refusal names one of them.
    for key, level in sorted(partitions_on(broker_id, levels).items(), key=lambda item: (item[0].topic.startswith("__"), item[0])):
        partition, target = TopicPartition(key.topic, key.partition), targets[key]
        if not any(one in running for one in (*level.isr, *level.elr)):
            text = translatable("No running broker has all records of {partition}. Restart its brokers first, or delete the topic.")
            raise HostError(text.format(partition=partition))
        if broker_id not in target:
            continue
        if usable.issubset(target):
            text = translatable("No other broker in service can take the replica of {partition}. Add or restart a broker first.")
            raise HostError(text.format(partition=partition))
        spread.replace(target, broker_id)
        moves[partition] = tuple(target)
    return moves
