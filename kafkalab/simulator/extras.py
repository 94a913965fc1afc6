"""Additional topics for the simulation. They are allowed to lose records through compaction, retention or unclean leader election. Each run
uses a subset of these topics, and each topic has its own clients.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from random import Random
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.simulator.checks.history import History
from kafkalab.simulator.clients import SimConsumer, SimProducer
from kafkalab.simulator.world.world import SimWorld

COMPACTED: Final = "accounts"
SHORT_LIVED: Final = "clicks"
UNCLEAN: Final = "gauges"
PARTITIONS: Final = 2
RATE: Final = 6.0
"""Records per second produced to each extra topic."""
KEYS: Final = 12
HOUSEKEEPING: Final[Mapping[str, str]] = {"log.cleaner.backoff.ms": "1000", "log.retention.check.interval.ms": "2000"}
"""Broker configs that make log cleaning and retention checks run more often, because simulation runs are short."""


@dataclass(frozen=True, slots=True)
class ExtraTopic:
    """An additional topic in the simulation, for which record loss is not treated as a failure."""

    name: str
    config: Mapping[str, str]

    @property
    def partitions(self) -> list[TopicPartition]:
        """The partitions of the topic."""
        return [TopicPartition(self.name, index) for index in range(PARTITIONS)]


def extra_topics(rng: Random, kinds: tuple[str, ...]) -> list[ExtraTopic]:
    """Choose the additional topics for a simulation. Topics that are needed for the planned faults are always included. The rest are chosen
    at random.
    """
    small = {"internal.segment.bytes": rng.choice(("2000", "8000")), "segment.ms": "4000", "file.delete.delay.ms": "1000"}
    configs: dict[str, dict[str, str]] = {
        COMPACTED: {
            **small,
            "cleanup.policy": "compact",
            "min.cleanable.dirty.ratio": rng.choice(("0.01", "0.5")),
            "delete.retention.ms": rng.choice(("100", "3600000")),
        },
        SHORT_LIVED: {
            **small,
            "retention.bytes": rng.choice(("-1", "8000", "30000")),
            "retention.ms": rng.choice(("-1", "5000", "60000")),
        },
        UNCLEAN: {"unclean.leader.election.enable": "true", "min.insync.replicas": "1"},
    }
    needed = {SHORT_LIVED: "delete_records" in kinds, UNCLEAN: "outlive" in kinds}
    chances = {name: rng.random() < 0.6 for name in configs}
    return [ExtraTopic(name, config) for name, config in configs.items() if chances[name] or needed.get(name, False)]


@dataclass(slots=True)
class ExtraClients:
    """The producer and consumer for one of the simulation's additional topics."""

    topic: ExtraTopic
    producer: SimProducer
    consumer: SimConsumer


def start_clients(world: SimWorld, topic: ExtraTopic, history: History) -> ExtraClients:
    """Start a producer and a consumer for the topic."""
    producer = SimProducer(
        world,
        f"producer-of-{topic.name}",
        history,
        topic.partitions,
        rate=RATE,
        # Disable idempotence when producing to the topic that allows unclean elections, because a log that loses records also loses
        # producer state.
        is_idempotent=topic.name != UNCLEAN,
        keys=KEYS if topic.name == COMPACTED else 0,
    )
    consumer = SimConsumer(world, f"consumer-of-{topic.name}", history, topic.partitions, may_reset=topic.name != COMPACTED)
    producer.start()
    consumer.start()
    return ExtraClients(topic, producer, consumer)
