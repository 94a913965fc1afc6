"""What can be set of a producer or consumer. Names with a label are the program's own; the others are librdkafka's."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final, Literal

from kafkalab.engine.common.texts import translatable

Kind = Literal["producer", "consumer"]

INT_MAX: Final = 2**31 - 1
_FLAG: Final = ("true", "false")


@dataclass(frozen=True, slots=True)
class ProgramSetting:
    """A choice, a whole number within ``bounds``, or else a text."""

    name: str
    default: str
    meaning: str
    choices: tuple[str, ...] = ()
    bounds: tuple[int, int] | None = None
    label: str = ""
    protocol: str = ""  # the only ``group.protocol`` with which it applies


_RECORDS: Final = (
    ProgramSetting(
        "rate",
        "20",
        translatable("While the buffer is full, the program waits."),
        bounds=(1, 50_000),
        label=translatable("Records per second"),
    ),
    ProgramSetting(
        "value_bytes",
        "100",
        translatable("Each value is JSON with the record's number, padded to this size."),
        bounds=(40, 10_000_000),
        label=translatable("Bytes per value"),
    ),
    ProgramSetting(
        "keys",
        "6",
        translatable("The keys are used in turn. With 0, records have no key."),
        bounds=(0, 1_000_000),
        label=translatable("Different keys"),
    ),
)
_PARTITIONING: Final = (
    ProgramSetting(
        "partition",
        "-1",
        translatable("All records go to this partition. With -1, the partitioner chooses."),
        bounds=(-1, INT_MAX),
        label=translatable("Fixed partition"),
    ),
    ProgramSetting(
        "partitioner",
        "murmur2_random",
        translatable(
            "The hash of the key: murmur2 as in Java, consistent (CRC32) as in librdkafka, fnv1a as in Sarama. random ignores keys."
        ),
        ("murmur2_random", "consistent_random", "fnv1a_random", "random"),
    ),
    ProgramSetting(
        "sticky.partitioning.linger.ms",
        "10",
        translatable("How long records without a key stay with one partition. With 0, each goes to a random one."),
        bounds=(0, 900_000),
    ),
)
_BATCHING: Final = (
    ProgramSetting("batch.size", "16384", translatable("A batch is sent when it has this many bytes."), bounds=(1, INT_MAX)),
    ProgramSetting("linger.ms", "5", translatable("A batch that is not full is sent after this time."), bounds=(0, 900_000)),
    ProgramSetting(
        "compression.type", "none", translatable("Each batch is compressed as a whole."), ("none", "gzip", "snappy", "lz4", "zstd")
    ),
    ProgramSetting(
        "queue.buffering.max.kbytes",
        "32768",
        translatable("The buffer for records that are not acknowledged yet, in KiB. Java calls it buffer.memory."),
        bounds=(1, 1_048_576),
    ),
)
_DELIVERY: Final = (
    ProgramSetting(
        "acks",
        "all",
        translatable("A write waits for all in-sync replicas, for the leader alone (1), or for nothing (0)."),
        ("all", "1", "0"),
    ),
    ProgramSetting(
        "enable.idempotence", "true", translatable("Batches are numbered, so that a retry neither repeats nor reorders records."), _FLAG
    ),
    ProgramSetting(
        "retries", str(INT_MAX), translatable("How many times a batch is sent again after a temporary error."), bounds=(0, INT_MAX)
    ),
    ProgramSetting("max.in.flight", "5", translatable("How many requests may be unanswered on one connection."), bounds=(1, 1_000_000)),
    ProgramSetting(
        "delivery.timeout.ms", "120000", translatable("A record fails if it is not acknowledged within this time."), bounds=(1, INT_MAX)
    ),
)
_GROUP: Final = (
    ProgramSetting("group.id", "readers", translatable("Consumers with the same group id share the partitions.")),
    ProgramSetting(
        "group.protocol",
        "classic",
        translatable("With classic a member assigns the partitions; with consumer the coordinator does (KIP-848)."),
        ("classic", "consumer"),
    ),
    ProgramSetting(
        "partition.assignment.strategy",
        "range",
        translatable("With cooperative-sticky, members keep their other partitions during a rebalance."),
        ("range", "roundrobin", "cooperative-sticky"),
        protocol="classic",
    ),
    ProgramSetting(
        "group.remote.assignor",
        "uniform",
        translatable("The assignor that the coordinator uses."),
        ("uniform", "range"),
        protocol="consumer",
    ),
    ProgramSetting(
        "session.timeout.ms",
        "10000",
        translatable("A crashed member keeps its partitions for this long."),
        bounds=(1, 300_000),
        protocol="classic",
    ),
    ProgramSetting(
        "heartbeat.interval.ms",
        "1000",
        translatable("A member learns of a rebalance with its next heartbeat."),
        bounds=(1, 300_000),
        protocol="classic",
    ),
)
_HANDLING: Final = (
    ProgramSetting(
        "work_ms",
        "0",
        translatable("The time that the program spends on each record. A slow consumer builds up lag."),
        bounds=(0, 2_000),
        label=translatable("Work per record (ms)"),
    ),
    ProgramSetting(
        "isolation.level",
        "read_committed",
        translatable("read_committed skips aborted transactions and waits for open ones."),
        ("read_committed", "read_uncommitted"),
    ),
)
_FETCHING: Final = (
    ProgramSetting(
        "fetch.min.bytes", "1", translatable("The broker holds back its response until it has this many bytes."), bounds=(1, 100_000_000)
    ),
    ProgramSetting(
        "fetch.wait.max.ms",
        "500",
        translatable("The longest wait for fetch.min.bytes. Java calls it fetch.max.wait.ms."),
        bounds=(0, 59_000),
    ),
    ProgramSetting(
        "fetch.max.bytes",
        "52428800",
        translatable("The maximum size of one response in bytes. The first batch is returned even if it is larger."),
        bounds=(1_000, 1_000_000_000),
    ),
    ProgramSetting(
        "max.partition.fetch.bytes",
        "1048576",
        translatable("The maximum number of bytes from one partition in one response."),
        bounds=(1, 1_000_000_000),
    ),
    ProgramSetting(
        "queued.max.messages.kbytes",
        "65536",
        translatable("Fetching pauses while this many KiB wait for the program."),
        bounds=(1, 1_048_576),
    ),
)
_OFFSETS: Final = (
    ProgramSetting(
        "enable.auto.commit", "true", translatable("With false, the program commits each time it has handled the records of a poll."), _FLAG
    ),
    ProgramSetting(
        "auto.commit.interval.ms",
        "5000",
        translatable("After a crash, the records since the last commit are read again."),
        bounds=(1, 86_400_000),
    ),
    ProgramSetting(
        "auto.offset.reset", "earliest", translatable("Where reading begins if the group has no valid offset."), ("earliest", "latest")
    ),
)

SECTIONS: Final[Mapping[Kind, Mapping[str, tuple[ProgramSetting, ...]]]] = {
    "producer": {
        translatable("Records"): _RECORDS,
        translatable("Batches and buffer"): _BATCHING,
        translatable("Choice of partition"): _PARTITIONING,
        translatable("Delivery"): _DELIVERY,
    },
    "consumer": {
        translatable("Group"): _GROUP,
        translatable("Fetching"): _FETCHING,
        translatable("Handling"): _HANDLING,
        translatable("Offsets"): _OFFSETS,
    },
}
SETTINGS: Final[Mapping[Kind, Mapping[str, ProgramSetting]]] = {
    kind: {setting.name: setting for section in sections.values() for setting in section} for kind, sections in SECTIONS.items()
}
