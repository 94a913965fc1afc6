"""The settings of built-in producers and consumers. Settings that have a display label are specific to KafkaLab. All other settings are
librdkafka configs.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Final, Literal

from kafkalab.common.texts import translatable

Kind = Literal["producer", "consumer"]
TextOf = Callable[[str], str]
"""A function that returns the value of a setting, given its name."""

INT_MAX: Final = 2**31 - 1
METADATA_REFRESH_MS: Final = 5_000
_FLAG: Final = ("true", "false")


@dataclass(frozen=True, slots=True)
class ProgramSetting:
    """The definition of a client setting. Its value is one of a fixed set of choices, an integer within ``bounds``, or free text."""

    name: str
    default: str
    meaning: str
    choices: tuple[str, ...] = ()
    bounds: tuple[int, int] | None = None
    label: str = ""
    when: Callable[[TextOf], bool] = lambda text: True  # whether this setting applies, given the other settings
    is_optional: bool = False  # whether a free-text value may be empty


def _with(name: str, value: str) -> Callable[[TextOf], bool]:
    return lambda text: text(name) == value


def _unless(name: str, value: str) -> Callable[[TextOf], bool]:
    return lambda text: text(name) != value


def _can_retry(text: TextOf) -> bool:
    is_automatic = text("group.protocol") != "share" and text("polling") == "automatic"
    return is_automatic and text("enable.auto.commit") == "false" and text("transactional") == "false"


def _seeks_back(text: TextOf) -> bool:
    return _can_retry(text) and text("seeks_back") == "true"


def _retries(text: TextOf) -> bool:
    return _seeks_back(text) and bool(text("fails_on"))


def _not_shared(*settings: ProgramSetting) -> tuple[ProgramSetting, ...]:
    """Mark settings as not applicable to share consumers."""

    def narrowed(setting: ProgramSetting) -> ProgramSetting:
        return replace(setting, when=lambda text: text("group.protocol") != "share" and setting.when(text))

    return tuple(map(narrowed, settings))


_COUNT: Final = ProgramSetting(
    "count",
    "0",
    translatable("Stop after this many records (0 = no limit)."),
    bounds=(0, INT_MAX),
    label=translatable("Record limit"),
)
_BOOTSTRAP: Final = ProgramSetting(
    "bootstrap_addresses",
    "0",
    translatable("Number of brokers to list in bootstrap.servers, starting with the first broker (0 = all)."),
    bounds=(0, 1_000),
    label=translatable("Bootstrap servers"),
)
_LOGIN: Final = (
    ProgramSetting(
        "user",
        "default",
        translatable("On a secure cluster, alice and bob have only the permissions that ACLs grant them."),
        ("default", "alice", "bob"),
        label=translatable("Log in as"),
    ),
    ProgramSetting(
        "credentials",
        "right",
        translatable("With “wrong”, the login fails."),
        ("right", "wrong"),
        label=translatable("Password"),
        when=_unless("user", "default"),
    ),
)
_RECORDS: Final = (
    ProgramSetting(
        "rate",
        "20",
        translatable("The target send rate. The producer blocks while its buffer is full."),
        bounds=(1, 50_000),
        label=translatable("Records per second"),
    ),
    ProgramSetting(
        "content",
        "json",
        translatable("With “orders”, the keys are up to nine customer names, and the values are short texts such as “2 teas”."),
        ("json", "orders"),
        label=translatable("Record content"),
    ),
    ProgramSetting(
        "value_bytes",
        "100",
        translatable("Each value is padded to this size. Values are JSON objects that contain the record's sequence number."),
        bounds=(40, 10_000_000),
        label=translatable("Bytes per value"),
        when=_with("content", "json"),
    ),
    ProgramSetting(
        "keys",
        "6",
        translatable("Number of keys to cycle through (0 = no keys, -1 = a unique key for each record)."),
        bounds=(-1, 1_000_000),
        label=translatable("Distinct keys"),
    ),
    _COUNT,
)
_PARTITIONING: Final = (
    ProgramSetting(
        "partition",
        "-1",
        translatable("The partition to send all records to (-1 = let the partitioner choose)."),
        bounds=(-1, INT_MAX),
        label=translatable("Fixed partition"),
    ),
    ProgramSetting(
        "partitioner",
        "murmur2_random",
        translatable(
            "The hash function for keys: murmur2 (Java), consistent (CRC32, librdkafka) or fnv1a (Sarama). The random "
            "partitioner ignores keys."
        ),
        ("murmur2_random", "consistent_random", "fnv1a_random", "random"),
    ),
    ProgramSetting(
        "sticky.partitioning.linger.ms",
        "10",
        translatable(
            "How long the producer sticks to one partition for records that have no key (0 = pick a random partition for each record)."
        ),
        bounds=(0, 900_000),
    ),
)
_BATCHING: Final = (
    ProgramSetting("batch.size", "16384", translatable("A batch is sent when it reaches this size in bytes."), bounds=(1, INT_MAX)),
    ProgramSetting("linger.ms", "5", translatable("How long to wait for a batch to fill up before sending it."), bounds=(0, 900_000)),
    ProgramSetting(
        "compression.type",
        "none",
        translatable("The compression codec, which is applied to whole batches."),
        ("none", "gzip", "snappy", "lz4", "zstd"),
    ),
    ProgramSetting(
        "queue.buffering.max.kbytes",
        "32768",
        translatable("The size of the buffer for unacknowledged records, in KiB. The Java equivalent is buffer.memory."),
        bounds=(1, 1_048_576),
    ),
    ProgramSetting(
        "max.block.ms",
        "60000",
        translatable("A send fails if the buffer stays full for this long. The built-in client emulates this Java config."),
        bounds=(0, INT_MAX),
        label="max.block.ms",
    ),
)
_DELIVERY: Final = (
    ProgramSetting(
        "acks",
        "all",
        translatable("Wait for acknowledgment from all in-sync replicas (all) or only the leader (1), or do not wait (0)."),
        ("all", "1", "0"),
    ),
    ProgramSetting(
        "enable.idempotence",
        "true",
        translatable("Adds sequence numbers to batches so that retries do not duplicate or reorder records."),
        _FLAG,
    ),
    ProgramSetting(
        "retries", str(INT_MAX), translatable("Maximum number of times to retry a batch after a transient error."), bounds=(0, INT_MAX)
    ),
    ProgramSetting("max.in.flight", "5", translatable("Maximum number of in-flight requests per connection."), bounds=(1, 1_000_000)),
    ProgramSetting(
        "delivery.timeout.ms",
        "120000",
        translatable("A send fails if the record is not acknowledged within this time."),
        bounds=(1, INT_MAX),
    ),
)
_CONNECTING: Final = (
    _BOOTSTRAP,
    ProgramSetting(
        "socket.timeout.ms",
        "60000",
        translatable("How long to wait for a response before a request times out. The Java equivalent is request.timeout.ms."),
        bounds=(10, 300_000),
    ),
    ProgramSetting(
        "topic.metadata.refresh.interval.ms",
        str(METADATA_REFRESH_MS),
        translatable("How often the client refreshes metadata when there are no errors. The Java equivalent is metadata.max.age.ms."),
        bounds=(100, 300_000),
    ),
)
_TRANSACTIONS: Final = (
    ProgramSetting(
        "transaction_records",
        "0",
        translatable("Use 0 to disable transactions. The client's name is used as its transactional.id."),
        bounds=(0, 1_000_000),
        label=translatable("Records per transaction"),
    ),
    ProgramSetting(
        "transaction_end",
        "commit",
        translatable("If set to “never”, the first transaction stays open even after the client stops."),
        ("commit", "abort", "never"),
        label=translatable("Transaction outcome"),
        when=_unless("transaction_records", "0"),
    ),
    ProgramSetting(
        "transaction.timeout.ms",
        "60000",
        translatable("The coordinator aborts transactions that stay open longer than this."),
        bounds=(1_000, INT_MAX),
        when=_unless("transaction_records", "0"),
    ),
)
_GROUP: Final = (
    ProgramSetting("group.id", "readers", translatable("Consumers with the same group id divide the partitions among themselves.")),
    ProgramSetting(
        "group.instance.id",
        "",
        translatable(
            "Optional. Enables static membership, so the consumer keeps its partitions if it restarts within the session timeout."
        ),
        when=_unless("group.protocol", "share"),
        is_optional=True,
    ),
    ProgramSetting(
        "group.protocol",
        "classic",
        translatable(
            "With “classic”, the group leader assigns the partitions. With “consumer”, the coordinator assigns them (KIP-848). With "
            "“share”, members consume individual records, as in a queue (KIP-932)."
        ),
        ("classic", "consumer", "share"),
    ),
    ProgramSetting(
        "partition.assignment.strategy",
        "range",
        translatable("With cooperative-sticky, a rebalance revokes only the partitions that move to another member."),
        ("range", "roundrobin", "cooperative-sticky"),
        when=_with("group.protocol", "classic"),
    ),
    ProgramSetting(
        "group.remote.assignor",
        "uniform",
        translatable("The assignor that the coordinator uses."),
        ("uniform", "range"),
        when=_with("group.protocol", "consumer"),
    ),
    ProgramSetting(
        "session.timeout.ms",
        "10000",
        translatable("How long a crashed member keeps its partitions before they are reassigned."),
        bounds=(1, 300_000),
        when=_with("group.protocol", "classic"),
    ),
    ProgramSetting(
        "heartbeat.interval.ms",
        "1000",
        translatable("How often the consumer sends heartbeats. It learns about a rebalance from the heartbeat response."),
        bounds=(1, 300_000),
        when=_with("group.protocol", "classic"),
    ),
)
_HANDLING: Final = (
    ProgramSetting(
        "polling",
        "automatic",
        translatable("With “manual”, the consumer polls, commits and seeks only when you click its buttons in Flow."),
        ("automatic", "manual"),
        label=translatable("Polling"),
        when=_unless("group.protocol", "share"),
    ),
    ProgramSetting(
        "work_ms",
        "0",
        translatable("Processing time per record. A slow consumer builds up lag."),
        bounds=(0, 30_000),
        label=translatable("Processing time (ms)"),
    ),
    ProgramSetting(
        "isolation.level",
        "read_committed",
        translatable("read_committed skips aborted transactions and waits for open transactions to complete."),
        ("read_committed", "read_uncommitted"),
        when=_unless("group.protocol", "share"),
    ),
    _COUNT,
    ProgramSetting(
        "max.poll.records",
        "500",
        translatable("Maximum number of records returned by one poll. The built-in client emulates this Java config."),
        bounds=(1, 1_000_000),
        label="max.poll.records",
    ),
    ProgramSetting(
        "max.poll.interval.ms",
        "300000",
        translatable("A member that does not poll for this long leaves its group."),
        bounds=(1, 86_400_000),
        when=_unless("group.protocol", "share"),
    ),
)
_ACKNOWLEDGING: Final = (
    ProgramSetting(
        "seeks_back",
        "false",
        translatable("Lets the consumer fail on some records, and seek back to try them again."),
        _FLAG,
        label=translatable("Retry failures"),
        when=_can_retry,
    ),
    ProgramSetting(
        "fails_on",
        "",
        translatable("Optional. Simulates a processing failure for each record whose key or value contains this text."),
        label=translatable("Fail records containing"),
        when=lambda text: text("group.protocol") == "share" or _seeks_back(text),
        is_optional=True,
    ),
    ProgramSetting(
        "attempts",
        "0",
        translatable("How often a failing record is tried before the consumer moves on (0 = no limit)."),
        bounds=(0, 1_000),
        label=translatable("Attempts"),
        when=_retries,
    ),
    ProgramSetting(
        "failed_to",
        "",
        translatable("Optional. After its last attempt, a record is written to this topic. Without one, it is skipped."),
        label=translatable("Send failures to"),
        when=_retries,
        is_optional=True,
    ),
    ProgramSetting(
        "on_failure",
        "release",
        translatable(
            "A released record is redelivered until it reaches the group's delivery count limit. A rejected record is not redelivered."
        ),
        ("release", "reject"),
        label=translatable("On failure"),
        when=_with("group.protocol", "share"),
    ),
    ProgramSetting(
        "renews_locks",
        "false",
        translatable("When about half of the lock duration has passed, the consumer renews its locks before processing the next record."),
        _FLAG,
        label=translatable("Renew locks"),
        when=_with("group.protocol", "share"),
    ),
)
_FETCHING: Final = _not_shared(
    ProgramSetting(
        "fetch.min.bytes",
        "1",
        translatable("The broker waits until this many bytes are available before it responds to a fetch."),
        bounds=(1, 100_000_000),
    ),
    ProgramSetting(
        "fetch.wait.max.ms",
        "500",
        translatable("The maximum time that the broker waits for fetch.min.bytes of data. The Java equivalent is fetch.max.wait.ms."),
        bounds=(0, 59_000),
    ),
    ProgramSetting(
        "fetch.max.bytes",
        "52428800",
        translatable("The maximum size of a fetch response in bytes. The first batch is returned even if it exceeds this limit."),
        bounds=(1_000, 1_000_000_000),
    ),
    ProgramSetting(
        "max.partition.fetch.bytes",
        "1048576",
        translatable("The maximum number of bytes per partition in a fetch response."),
        bounds=(1, 1_000_000_000),
    ),
    ProgramSetting(
        "queued.max.messages.kbytes",
        "65536",
        translatable("Fetching pauses when the amount of unprocessed data reaches this size, in KiB."),
        bounds=(1, 1_048_576),
    ),
)
_OFFSETS: Final = _not_shared(
    ProgramSetting(
        "enable.auto.commit", "true", translatable("If false, the consumer commits offsets after processing the records."), _FLAG
    ),
    ProgramSetting(
        "auto.commit.interval.ms",
        "5000",
        translatable(
            "How often offsets are committed automatically. After a crash, records consumed since the last commit are read again."
        ),
        bounds=(1, 86_400_000),
        when=_with("enable.auto.commit", "true"),
    ),
    ProgramSetting(
        "commit_records",
        "0",
        translatable(
            "The number of records between commits (0 = commit after each poll). The consumer also commits when its partitions are revoked."
        ),
        bounds=(0, INT_MAX),
        label=translatable("Records per commit"),
        when=_with("enable.auto.commit", "false"),
    ),
    ProgramSetting(
        "auto.offset.reset", "earliest", translatable("Where to start reading if the group has no valid offset."), ("earliest", "latest")
    ),
    ProgramSetting(
        "copy_to",
        "",
        translatable("Optional. Each record is written to this topic before its offset is committed (at-least-once)."),
        label=translatable("Output topic"),
        is_optional=True,
    ),
    ProgramSetting(
        "transactional",
        "false",
        translatable(
            "Output records and offsets are committed in one transaction (exactly-once). The client's name is used as its transactional.id."
        ),
        _FLAG,
        label=translatable("Transactional copy"),
        when=_unless("copy_to", ""),
    ),
)

SECTIONS: Final[Mapping[Kind, Mapping[str, tuple[ProgramSetting, ...]]]] = {
    "producer": {
        translatable("Records"): _RECORDS,
        translatable("Batches and buffer"): _BATCHING,
        translatable("Partitioning"): _PARTITIONING,
        translatable("Delivery"): _DELIVERY,
        translatable("Connections"): (*_CONNECTING, *_LOGIN),
        translatable("Transactions"): _TRANSACTIONS,
    },
    "consumer": {
        translatable("Group"): _GROUP,
        translatable("Fetching"): (_BOOTSTRAP, *_FETCHING, *_LOGIN),
        translatable("Processing"): _HANDLING,
        translatable("Offsets and acknowledgments"): (*_OFFSETS, *_ACKNOWLEDGING),
    },
}
SETTINGS: Final[Mapping[Kind, Mapping[str, ProgramSetting]]] = {
    kind: {setting.name: setting for section in sections.values() for setting in section} for kind, sections in SECTIONS.items()
}
