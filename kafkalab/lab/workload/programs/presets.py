"""Presets for built-in clients. Each preset demonstrates one Kafka client behavior."""

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.lab.workload.programs.spec import ProgramSpec

PARTITIONS: Final = 3
"""The number of partitions to use when creating a topic for a built-in client."""


@dataclass(frozen=True, slots=True)
class ProgramPreset:
    """A predefined set of built-in clients that use the same topic."""

    title: str
    lesson: str  # tells the user what to watch and what to try
    programs: tuple[ProgramSpec, ...]

    def avoiding(self, topics: Collection[str], groups: Collection[str], listed: Collection[ProgramSpec]) -> list[ProgramSpec]:
        """Return the preset's client specs, with an unused topic name and group id. If ``listed`` already contains clients from this
        preset, reuse their topic and group instead.
        """
        earlier = [
            spec
            for spec in listed
            if any((spec.name, spec.kind) == (own.name, own.kind) and spec.topic.startswith(own.topic) for own in self.programs)
        ]
        topic = earlier[0].topic if earlier else free_name(self.programs[0].topic, topics.__contains__)
        group = _group_of(earlier) or free_name(_group_of(self.programs), groups.__contains__)
        return [placed(spec, topic, group) for spec in self.programs]

    def includes(self, spec: ProgramSpec) -> bool:
        """Whether ``spec`` is one of the preset's clients, ignoring topic and group."""
        return placed(spec, self.programs[0].topic, _group_of(self.programs)) in self.programs


def free_name(stem: str, is_taken: Callable[[str], bool]) -> str:
    """Return the first unused name in the sequence ``stem``, ``stem-2``, ``stem-3`` and so on."""
    name, number = stem, 1
    while is_taken(name):
        number += 1
        name = f"{stem}-{number}"
    return name


def placed(spec: ProgramSpec, topic: str, group: str) -> ProgramSpec:
    """Return a copy of the spec with the given topic and, for a consumer, the given group."""
    return replace(spec, topic=topic, values={**spec.values, "group.id": group} if spec.kind == "consumer" else spec.values)


def _group_of(specs: Collection[ProgramSpec]) -> str:
    return next((spec.text("group.id") for spec in specs if spec.kind == "consumer"), "")


_SAMPLE_WRITING: Final = {
    # The producer flushes after each burst instead of waiting for linger.ms to expire, because librdkafka busy-waits during the last
    # millisecond of the linger time.
    "linger.ms": "50",
    "batch.size": "1000000",
    "queue.buffering.max.kbytes": "10240",
    "delivery.timeout.ms": "300000",
}
_SAMPLE_READING: Final = {
    "group.id": "demo-billing",
    "auto.commit.interval.ms": "1000",
    "heartbeat.interval.ms": "2500",
    # A killed broker stays in the ISR until its session expires. During that time, offset commits are blocked, and the consumer's
    # heartbeats queue up behind them. The consumer's session timeout must therefore exceed the broker session timeout plus one heartbeat
    # interval.
    "session.timeout.ms": "20000",
    "max.poll.records": "1000",
}
SAMPLE_PRODUCER: Final = ProgramSpec("demo-producer", "producer", "demo-orders", _SAMPLE_WRITING)
SAMPLE_CONSUMERS: Final = tuple(
    ProgramSpec(f"demo-consumer-{number}", "consumer", "demo-orders", _SAMPLE_READING) for number in (1, 2, 3, 4)
)
"""The consumers in the first demo group. The group has one more consumer than it has partitions, so one consumer is idle."""
SAMPLE_ANALYTICS: Final = ProgramSpec(
    "demo-reader", "consumer", "demo-orders", {**_SAMPLE_READING, "group.id": "demo-analytics", "auto.commit.interval.ms": "3000"}
)
"""The only consumer in the second demo group. It commits less often than the first group, so the two groups show different lag."""


_KEYLESS: Final = {"keys": "0", "rate": "30", "linger.ms": "500"}
_SHARING: Final = {"group.id": "demo-cooks", "group.protocol": "share", "work_ms": "900", "max.poll.records": "2"}

PRESETS: Final = {
    "keys": ProgramPreset(
        translatable("Partitioning by key"),
        translatable(
            "A producer always sends records with the same key to the same partition. These two producers use different hash "
            "functions, so they pick different partitions for the same key."
        ),
        (
            ProgramSpec("keys-murmur2", "producer", "demo-keys", {"rate": "6"}),
            ProgramSpec("keys-crc32", "producer", "demo-keys", {"rate": "6", "partitioner": "consistent_random"}),
        ),
    ),
    "sticky": ProgramPreset(
        translatable("Sticky partitioning"),
        translatable(
            "Two producers send records without keys. The “sticky” producer fills a batch for one partition before moving to another."
            " The “scattered” producer spreads its records across partitions in many smaller batches."
        ),
        (
            ProgramSpec("sticky", "producer", "demo-sticky", {**_KEYLESS, "sticky.partitioning.linger.ms": "500"}),
            ProgramSpec("scattered", "producer", "demo-sticky", {**_KEYLESS, "sticky.partitioning.linger.ms": "0"}),
        ),
    ),
    "idle": ProgramPreset(
        translatable("An idle consumer"),
        translatable(
            "Four members share three partitions, so one is idle. The idle member takes over when another member stops, or 10 s after a "
            "member crashes."
        ),
        (
            *(
                ProgramSpec(f"worker-{number}", "consumer", "demo-idle", {"group.id": "demo-workers"})
                for number in range(1, PARTITIONS + 2)
            ),
            ProgramSpec("feeder", "producer", "demo-idle", {"keys": "26"}),
        ),
    ),
    "queue": ProgramPreset(
        translatable("Work queue"),
        translatable(
            "Six members of a share group consume from three partitions. The group's page shows which member holds which record. If a "
            "member crashes, its records are redelivered to the other members."
        ),
        (
            *(ProgramSpec(f"cook-{number}", "consumer", "demo-queue", _SHARING) for number in range(1, 2 * PARTITIONS + 1)),
            ProgramSpec("waiter", "producer", "demo-queue", {"rate": "5", "keys": "-1"}),
        ),
    ),
    "buffer": ProgramPreset(
        translatable("Losing buffered records"),
        translatable(
            "Records linger in the producer's buffer for 5 s. They are sent if you click Stop, but lost if you click Crash. "
            "Pause a broker to see the buffer fill up."
        ),
        (ProgramSpec("lingering", "producer", "demo-buffer", {"linger.ms": "5000", "rate": "40", "queue.buffering.max.kbytes": "32"}),),
    ),
}
