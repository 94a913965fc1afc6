"""Tests that apply the same config changes to Apache Kafka and KafkaLab, and compare errors, messages and the resulting configs.

Record deletion is compared in the same way.
"""

import time
from collections.abc import Callable, Mapping
from typing import Any, Final

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache import apache_kafka
from tests.support.clients.raw_client import RawClient

TOPIC, BROKER, LOGGER, METRICS, GROUP = 2, 4, 8, 16, 32
SET, DELETE, APPEND, SUBTRACT = range(4)
STATIC = 4
WAIT_S = 30.0

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
    pytest.mark.expects_warnings,  # Some settings have no effect in KafkaLab.
]

Change = tuple[str, int, str | None]
Resource = tuple[int, str, tuple[Change, ...]]


def single_resource(kind: int, name: str, *changes: Change) -> tuple[Resource, ...]:
    return ((kind, name, changes),)


INCREMENTAL: Final[tuple[tuple[Resource, ...], ...]] = (
    single_resource(TOPIC, "orders", ("retention.ms", SET, "1000")),
    single_resource(TOPIC, "orders", ("retention.ms", SET, "abc")),
    single_resource(TOPIC, "orders", ("retention.ms", SET, "-2")),
    single_resource(TOPIC, "orders", ("retention.ms", SET, None)),
    single_resource(TOPIC, "orders", ("retention.ms", SET, "1"), ("retention.ms", DELETE, None)),
    single_resource(TOPIC, "orders", ("no.such.setting", SET, "1")),
    single_resource(TOPIC, "orders", ("no.such.setting", DELETE, None)),
    single_resource(TOPIC, "orders", ("no.such.setting", APPEND, "1")),
    single_resource(TOPIC, "orders", ("retention.ms", APPEND, "1")),
    single_resource(TOPIC, "orders", ("retention.ms", SUBTRACT, "1")),
    single_resource(TOPIC, "orders", ("cleanup.policy", APPEND, "compact")),
    single_resource(TOPIC, "orders", ("cleanup.policy", APPEND, "compact,nonsense")),
    single_resource(TOPIC, "orders", ("cleanup.policy", SUBTRACT, "delete")),
    single_resource(TOPIC, "orders", ("cleanup.policy", SET, "")),
    single_resource(TOPIC, "orders", ("cleanup.policy", SET, "compact, delete")),
    single_resource(TOPIC, "orders", ("cleanup.policy", SET, "compact,,delete")),
    single_resource(TOPIC, "orders", ("cleanup.policy", SET, "delete,delete")),
    single_resource(TOPIC, "orders", ("cleanup.policy", DELETE, None)),
    single_resource(TOPIC, "orders", ("compression.type", SET, "brotli")),
    single_resource(TOPIC, "orders", ("compression.type", SET, "ZSTD")),
    single_resource(TOPIC, "orders", ("compression.zstd.level", SET, "23")),
    single_resource(TOPIC, "orders", ("compression.gzip.level", SET, "0")),
    single_resource(TOPIC, "orders", ("compression.lz4.level", SET, "18")),
    single_resource(TOPIC, "orders", ("delete.retention.ms", SET, "-1")),
    single_resource(TOPIC, "orders", ("min.cleanable.dirty.ratio", SET, "1.5")),
    single_resource(TOPIC, "orders", ("min.cleanable.dirty.ratio", SET, "0.25")),
    single_resource(TOPIC, "orders", ("min.compaction.lag.ms", SET, "10"), ("max.compaction.lag.ms", SET, "5")),
    single_resource(TOPIC, "orders", ("max.compaction.lag.ms", SET, "5")),
    single_resource(TOPIC, "orders", ("min.compaction.lag.ms", SET, "6")),
    single_resource(TOPIC, "orders", ("segment.bytes", SET, "1000")),
    single_resource(TOPIC, "orders", ("segment.bytes", SET, "99999999999")),
    single_resource(TOPIC, "orders", ("segment.ms", SET, "0")),
    single_resource(TOPIC, "orders", ("segment.index.bytes", SET, "3")),
    single_resource(TOPIC, "orders", ("preallocate", SET, "yes")),
    single_resource(TOPIC, "orders", ("preallocate", SET, "TRUE")),
    single_resource(TOPIC, "orders", ("message.timestamp.type", SET, "Sometime")),
    single_resource(TOPIC, "orders", ("message.timestamp.before.max.ms", SET, "-1")),
    single_resource(TOPIC, "orders", ("flush.messages", SET, "0")),
    single_resource(TOPIC, "orders", ("min.insync.replicas", SET, "0")),
    single_resource(TOPIC, "orders", ("cleanup.policy", SET, "5,")),
    single_resource(TOPIC, "orders", ("retention.ms", SET, " ")),
    single_resource(TOPIC, "orders", ("leader.replication.throttled.replicas", SET, "0:1,x")),
    single_resource(TOPIC, "orders", ("leader.replication.throttled.replicas", SET, "0:1,")),
    single_resource(TOPIC, "orders", ("leader.replication.throttled.replicas", SET, "0:1,1:1")),
    single_resource(TOPIC, "orders", ("leader.replication.throttled.replicas", APPEND, "2:1")),
    single_resource(TOPIC, "orders", ("remote.storage.enable", SET, "true")),
    single_resource(TOPIC, "orders", ("retention.bytes", SET, "5"), ("nonsense", SET, "5")),
    single_resource(TOPIC, "missing", ("retention.ms", SET, "1000")),
    single_resource(TOPIC, "missing", ("retention.ms", SET, "abc")),
    single_resource(TOPIC, "", ("retention.ms", SET, "1000")),
    single_resource(TOPIC, "no/name", ("retention.ms", SET, "1000")),
    single_resource(TOPIC, "orders"),
    (
        (TOPIC, "orders", (("retention.ms", SET, "2000"),)),
        (TOPIC, "missing", (("retention.ms", SET, "2000"),)),
        (BROKER, "1", (("log.cleaner.backoff.ms", SET, "4000"),)),
        (GROUP, "readers", (("nonsense", SET, "1"),)),
    ),
    ((TOPIC, "orders", (("retention.ms", SET, "1"),)), (TOPIC, "orders", (("retention.ms", SET, "2"),))),
    single_resource(BROKER, "1", ("log.retention.ms", SET, "5000")),
    single_resource(BROKER, "", ("log.retention.ms", SET, "6000")),
    single_resource(BROKER, "", ("log.cleanup.policy", APPEND, "compact")),
    single_resource(BROKER, "1", ("log.retention.ms", SET, "abc")),
    single_resource(BROKER, "1", ("log.retention.hours", SET, "5")),
    single_resource(BROKER, "1", ("node.id", SET, "5")),
    single_resource(BROKER, "1", ("message.max.bytes", SET, "-1")),
    single_resource(BROKER, "1", ("num.io.threads", SET, "64")),
    single_resource(BROKER, "1", ("num.io.threads", SET, "1")),
    single_resource(BROKER, "1", ("num.io.threads", SET, "16")),
    single_resource(BROKER, "1", ("num.network.threads", SET, "100")),
    single_resource(BROKER, "1", ("log.cleaner.threads", SET, "50")),
    single_resource(BROKER, "1", ("log.cleaner.threads", SET, "2")),
    single_resource(BROKER, "1", ("log.cleaner.min.compaction.lag.ms", SET, "10"), ("log.cleaner.max.compaction.lag.ms", SET, "5")),
    single_resource(BROKER, "1", ("log.local.retention.ms", SET, "9999999999")),
    single_resource(BROKER, "1", ("log.retention.ms", APPEND, "1")),
    single_resource(BROKER, "1", ("no.such.setting", APPEND, "1")),
    single_resource(BROKER, "1", ("of.a.plugin", SET, "1")),
    single_resource(BROKER, "1", ("ssl.keystore.location", SET, "/x")),
    single_resource(BROKER, "", ("listener.name.external.ssl.keystore.location", SET, "/x")),
    single_resource(BROKER, "", ("cordoned.log.dirs", SET, "/x")),
    single_resource(BROKER, "1", ("cordoned.log.dirs", SET, "/x")),
    single_resource(BROKER, "", ("leader.replication.throttled.rate", SET, "1000")),
    single_resource(BROKER, "", ("leader.replication.throttled.rate", SET, "-1")),
    single_resource(BROKER, "2", ("log.retention.ms", SET, "5000")),
    single_resource(BROKER, "one", ("log.retention.ms", SET, "5000")),
    single_resource(BROKER, "1", ("log.retention.ms", SET, None)),
    single_resource(BROKER, "1", ("log.retention.ms", SET, "0")),
    single_resource(BROKER, "1", ("log.retention.ms", SET, " x ")),
    single_resource(BROKER, "1", ("log.retention.ms", SET, "-2")),
    single_resource(BROKER, "", ("log.roll.ms", SET, "0")),
    single_resource(BROKER, "", ("log.roll.jitter.ms", SET, "-1")),
    single_resource(BROKER, "", ("log.cleanup.policy", SET, "5,")),
    single_resource(BROKER, "", ("log.cleaner.dedupe.buffer.size", SET, "1048576")),
    single_resource(BROKER, "1", ("log.cleaner.threads", SET, "1000")),
    single_resource(BROKER, "1", ("max.connections", SET, "0")),
    single_resource(BROKER, "1", ("max.connections.per.ip", SET, "0")),
    single_resource(BROKER, "1", ("cordoned.log.dirs", SET, "*,/x")),
    single_resource(BROKER, "1", ("log.retention.ms", 9, "1")),
    single_resource(GROUP, "readers", ("consumer.session.timeout.ms", SET, "50000")),
    single_resource(GROUP, "readers", ("consumer.session.timeout.ms", SET, "1000")),
    single_resource(GROUP, "readers", ("consumer.session.timeout.ms", SET, "90000")),
    single_resource(GROUP, "readers", ("consumer.heartbeat.interval.ms", SET, "x")),
    single_resource(GROUP, "readers", ("share.auto.offset.reset", SET, "sometime")),
    single_resource(GROUP, "readers", ("share.auto.offset.reset", SET, "by_duration:PT1H30M")),
    single_resource(GROUP, "readers", ("share.auto.offset.reset", SET, "by_duration:1h")),
    single_resource(GROUP, "readers", ("share.isolation.level", SET, "none")),
    single_resource(GROUP, "readers", ("share.delivery.count.limit", SET, "11")),
    single_resource(GROUP, "readers", ("streams.num.standby.replicas", SET, "3")),
    single_resource(GROUP, "readers", ("no.such.setting", SET, "1")),
    single_resource(GROUP, "", ("consumer.session.timeout.ms", SET, "50000")),
    single_resource(METRICS, "all", ("interval.ms", SET, "1000"), ("metrics", SET, "org.apache.kafka"), ("match", SET, "client_id=a.*")),
    single_resource(METRICS, "all", ("interval.ms", SET, "10")),
    single_resource(METRICS, "all", ("match", SET, "client_id")),
    single_resource(METRICS, "all", ("match", SET, "nobody=x")),
    single_resource(METRICS, "all", ("match", SET, "client_id=[")),
    single_resource(METRICS, "all", ("nonsense", SET, "1")),
    single_resource(METRICS, "all", ("metrics", APPEND, "a")),
    single_resource(METRICS, "all", ("match", SUBTRACT, "a")),
    single_resource(METRICS, "", ("interval.ms", SET, "1000")),
    single_resource(LOGGER, "1", ("root", SET, "loud")),
    single_resource(LOGGER, "1", ("root", SET, "debug")),
    single_resource(LOGGER, "1", ("root", SET, None)),
    single_resource(LOGGER, "1", ("root", DELETE, None)),
    single_resource(LOGGER, "1", ("root", APPEND, "INFO")),
    single_resource(LOGGER, "1", ("root", SUBTRACT, "INFO")),
    single_resource(LOGGER, "1", ("no.such.logger", SET, "INFO")),
    single_resource(LOGGER, "1", ("no.such.logger", DELETE, None)),
    single_resource(LOGGER, "2", ("root", SET, "INFO")),
    single_resource(LOGGER, "x", ("root", SET, "INFO")),
    single_resource(LOGGER, "", ("root", SET, "INFO")),
    single_resource(99, "x", ("a", SET, "b")),
)
REPLACING: Final[tuple[tuple[Resource, ...], ...]] = (
    single_resource(TOPIC, "orders", ("segment.ms", SET, "77777"), ("retention.ms", SET, "3000")),
    single_resource(TOPIC, "orders", ("segment.ms", SET, None)),
    single_resource(TOPIC, "orders", ("nonsense", SET, "1")),
    single_resource(BROKER, "1", ("log.cleaner.backoff.ms", SET, "1234")),
    single_resource(BROKER, "1", ("broker.rack", SET, "r")),
    single_resource(BROKER, "9", ("log.cleaner.backoff.ms", SET, "1234")),
    single_resource(LOGGER, "1", ("root", SET, "INFO")),
    single_resource(METRICS, "all", ("interval.ms", SET, "2000")),
)
DESCRIBED: Final = ((TOPIC, "orders"), (BROKER, "1"), (BROKER, ""), (GROUP, "readers"), (GROUP, "others"), (METRICS, "all"))
NOT_DESCRIBED: Final = (
    (TOPIC, "missing"),
    (TOPIC, ""),
    (TOPIC, "no/name"),
    (BROKER, "2"),
    (BROKER, "x"),
    (LOGGER, ""),
    (LOGGER, "2"),
    (GROUP, ""),
    (METRICS, ""),
)
# Topic, partition, offset; ten records are in each topic.
DELETIONS: Final = (
    ("letters", 0, 5),
    ("letters", 0, 3),
    ("letters", 0, -1),
    ("letters", 0, 11),
    ("letters", 0, -2),
    ("letters", 1, 0),
    ("missing", 0, 0),
    ("states", 0, 5),
)
# These settings differ because of how the two nodes are set up, not how they behave.
OF_THE_SETUP: Final = frozenset({"min.insync.replicas"})


def eventually(holds: Callable[[], bool]) -> None:
    deadline = time.monotonic() + WAIT_S
    while not holds():
        assert time.monotonic() < deadline
        time.sleep(0.02)


class Told:
    """Collects a node's responses to the changes above."""

    def __init__(self, address: str) -> None:
        with RawClient(address) as self._client:
            self._create()
            self.incremental = [self._alter(ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, resources) for resources in INCREMENTAL]
            self.validated = self._alter(
                ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, single_resource(TOPIC, "orders", ("segment.jitter.ms", SET, "5")), validate_only=True
            )
            self._settle()
            self.described = self._describe(DESCRIBED)
            self.listed = self._list()
            self.replaced = [self._alter(ApiKey.ALTER_CONFIGS, 2, resources) for resources in REPLACING]
            self._settle("1234")
            self.described_after = self._describe(DESCRIBED)
            self.not_described = self._describe(NOT_DESCRIBED)
            self.deleted = self._delete(address)
            self.not_even_read = self._describe(((TOPIC, "orders"), (99, "x")))

    def _create(self, name: str = "orders", settings: Mapping[str, str] | None = None) -> None:
        configs = [{"name": key, "value": value} for key, value in (settings or {}).items()]
        topic = {"name": name, "num_partitions": 1, "replication_factor": 1, "configs": configs, "assignments": []}
        body = {"topics": [topic], "timeout": 10_000, "validate_only": False}
        assert self._client.ask(ApiKey.CREATE_TOPICS, 7, body).topics[0].error_code in (0, 36)
        eventually(lambda: self._describe(((TOPIC, name),))[0][0] == 0)

    def _delete(self, address: str) -> list[tuple[int, int]]:
        producer = Producer({"bootstrap.servers": address, "acks": "all"})
        told = []
        for name, policy in (("letters", "delete"), ("states", "compact")):
            self._create(name, {"cleanup.policy": policy})
            for number in range(10):
                producer.produce(name, str(number).encode(), key=b"k", partition=0)
        assert producer.flush(WAIT_S) == 0
        for name, partition, offset in DELETIONS:
            topic = {"name": name, "partitions": [{"partition_index": partition, "offset": offset}]}
            answer = self._client.ask(ApiKey.DELETE_RECORDS, 2, {"topics": [topic], "timeout": 10_000})
            (row,) = answer.topics[0].partitions
            told.append((row.error_code, row.low_watermark))
        return told

    def _settle(self, backoff_ms: str = "4000") -> None:
        """Wait until the broker has applied the last change."""

        def arrived() -> bool:
            (_, _, configs), (_, _, of_metrics) = self._describe(((BROKER, "1"), (METRICS, "all")))
            return configs["log.cleaner.backoff.ms"][0] == backoff_ms and of_metrics["interval.ms"][0] in ("1000", "2000")

        eventually(arrived)

    def _alter(self, api_key: ApiKey, version: int, resources: tuple[Resource, ...], *, validate_only: bool = False) -> Any:
        rows = []
        for kind, name, changes in resources:
            configs = [{"name": setting, "config_operation": operation, "value": value} for setting, operation, value in changes]
            rows.append({"resource_type": kind, "resource_name": name, "configs": configs})
        answer = self._client.ask(api_key, version, {"resources": rows, "validate_only": validate_only})
        return [(row.resource_type, row.resource_name, row.error_code, row.error_message) for row in answer.responses]

    def _describe(self, resources: tuple[tuple[int, str], ...]) -> list[tuple[int, str | None, dict[str, Any]]]:
        rows = [{"resource_type": kind, "resource_name": name, "configuration_keys": None} for kind, name in resources]
        body = {"resources": rows, "include_synonyms": True, "include_documentation": True}
        told = []
        for result in self._client.ask(ApiKey.DESCRIBE_CONFIGS, 4, body).results:
            configs = {}
            for config in result.configs:
                synonyms = tuple((synonym.name, synonym.value, synonym.source) for synonym in config.synonyms)
                configs[config.name] = (
                    config.value,
                    config.config_source,
                    config.config_type,
                    config.read_only,
                    config.is_sensitive,
                    synonyms,
                    config.documentation is None,
                )
            told.append((result.error_code, result.error_message, configs))
        return told

    def _list(self) -> set[tuple[int, str]]:
        answer = self._client.ask(ApiKey.LIST_CONFIG_RESOURCES, 1, {"resource_types": []})
        return {(row.resource_type, row.resource_name) for row in answer.config_resources}


@pytest.fixture(scope="module")
def theirs(tmp_path_factory: pytest.TempPathFactory) -> Told:
    with apache_kafka.combined_node(tmp_path_factory.mktemp("apache") / "logs") as address:
        return Told(address)


@pytest.fixture(scope="module")
def ours() -> Told:
    with Lab(brokers=1, controllers=1, combined=True) as lab:
        return Told(lab.bootstrap_servers)


def test_config_change_results_and_messages_match_apache_kafka(ours: Told, theirs: Told) -> None:
    asked = (*INCREMENTAL, *REPLACING)
    answers = zip(asked, (*ours.incremental, *ours.replaced), (*theirs.incremental, *theirs.replaced), strict=True)
    different = [(resources, mine, kafkas) for resources, mine, kafkas in answers if _compared(mine) != _compared(kafkas)]
    assert not different, "\n".join(f"{str(resources)[:200]}\n  ours   {mine}\n  theirs {kafkas}" for resources, mine, kafkas in different)
    assert ours.validated == theirs.validated


def _compared(rows: list[tuple[int, str, int, str | None]]) -> list[tuple[int, str, int, str | None]]:
    """Invalid metrics subscriptions get the same error codes, but different messages."""
    return [(kind, name, error, "words" if message and kind == METRICS else message) for kind, name, error, message in rows]


@pytest.mark.parametrize("when", ["described", "described_after"])
def test_changed_configs_are_described_as_in_apache_kafka(ours: Told, theirs: Told, when: str) -> None:
    different = []
    for resource, mine, kafkas in zip(DESCRIBED, getattr(ours, when), getattr(theirs, when), strict=True):
        assert mine[:2] == kafkas[:2], resource
        for name in sorted({*mine[2], *kafkas[2]}):
            a, b = mine[2].get(name), kafkas[2].get(name)
            if a != b and name not in OF_THE_SETUP and not any(value and _is_of_the_setup(value) for value in (a, b)):
                different.append(f"{resource} {name}\n  ours   {a}\n  theirs {b}")
    assert not different, "\n".join(different)


def _is_of_the_setup(told: Any) -> bool:
    return any(source == STATIC for _, _, source in told[5])


def test_describe_configs_errors_match_apache_kafka(ours: Told, theirs: Told) -> None:
    assert ours.not_described == theirs.not_described
    assert ours.not_even_read == theirs.not_even_read


def test_record_deletion_matches_apache_kafka(ours: Told, theirs: Told) -> None:
    assert ours.deleted == theirs.deleted == [(0, 5), (0, 5), (0, 10), (1, -1), (1, -1), (3, -1), (3, -1), (44, -1)]


def test_config_resources_match_apache_kafka(ours: Told, theirs: Told) -> None:
    assert ours.listed == theirs.listed
