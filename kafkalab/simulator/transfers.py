"""The transactional workload of a simulation run. Producers write to one topic, and their records are copied to a second topic."""

from dataclasses import dataclass, field
from random import Random
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.simulator.checks.history import History
from kafkalab.simulator.clients import SimConsumer, SimCopier, SimTransactor
from kafkalab.simulator.world.world import SimWorld

TRANSFERS: Final = "transfers"
COPIES: Final = "copies"
PARTITIONS: Final = 4
COPIES_PARTITIONS: Final = 2
PAUSE_MS: Final = 400.0
COPIER_PAUSE_MS: Final = 1_000.0


@dataclass(slots=True)
class TransferClients:
    """The clients of the transactional workload. Transactional producers write to one topic, and another client copies their records to a
    second topic. A consumer reads the committed records from both topics.
    """

    partitions: list[TopicPartition] = field(default_factory=list)
    """The partitions of both the source topic and the destination topic."""
    producers: list[SimTransactor] = field(default_factory=list)
    copiers: list[SimCopier] = field(default_factory=list)
    consumers: list[SimConsumer] = field(default_factory=list)


def start_transfers(world: SimWorld, history: History, rng: Random, *, producers: int, replicas: int) -> TransferClients:
    """Create the topics for the transactional workload, and start its clients."""
    world.create_topic(TRANSFERS, PARTITIONS, replicas)
    world.create_topic(COPIES, COPIES_PARTITIONS, replicas)
    transfers = [TopicPartition(TRANSFERS, index) for index in range(PARTITIONS)]
    copies = [TopicPartition(COPIES, index) for index in range(COPIES_PARTITIONS)]
    clients = TransferClients([*transfers, *copies])
    has_version_2 = world.release is None or world.release.has_feature("transaction.version")
    for number in range(1, producers + 1):
        is_old = rng.random() < 0.3 or not has_version_2
        clients.producers.append(SimTransactor(world, f"transfer-{number}", history, transfers, pause_ms=PAUSE_MS, is_old=is_old))
    if has_version_2:
        clients.copiers.append(SimCopier(world, "copier", history, transfers, copies, pause_ms=COPIER_PAUSE_MS))
    clients.consumers.append(SimConsumer(world, "consumer-of-transfers", history, clients.partitions, is_committed=True))
    for producer in (*clients.producers, *clients.copiers):
        producer.start()
    for consumer in clients.consumers:
        consumer.start()
    return clients
