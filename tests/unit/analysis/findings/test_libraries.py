"""Tests for recognizing client libraries from their requests, and for library-specific advice."""

import inspect

import pytest
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from kafka import KafkaConsumer, KafkaProducer

from kafkalab.analysis.error_catalog import CATALOG
from kafkalab.analysis.findings.advice import adapted
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.framework_settings import FRAMEWORK_SETTINGS
from kafkalab.analysis.findings.libraries import AIOKAFKA, JAVA, KAFKA_GO, KAFKA_PYTHON, KAFKAJS, SARAMA, Libraries
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.settings import SETTINGS
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.frameworks import CONNECT, FASTSTREAM, NESTJS, QUARKUS, SPRING, STREAMS
from tests.support.clients.wire import Request
from tests.unit.analysis.requests.rows import produced, row_of


def candidates(*requests: Request) -> tuple[str, ...]:
    libraries = Libraries()
    for request in requests:
        libraries.learn(seen := Seen(row_of(request)))
    return libraries.candidates(seen.client)


@pytest.mark.parametrize(
    ("api_versions", "metadata", "expected"),
    [(2, 6, (KAFKAJS,)), (0, 8, (KAFKA_GO,)), (0, 5, (AIOKAFKA,)), (0, 0, (AIOKAFKA, KAFKA_PYTHON)), (1, 6, ()), (0, 9, ())],
)
def test_api_versions_narrow_down_the_library(api_versions: int, metadata: int, expected: tuple[str, ...]) -> None:
    assert candidates((ApiKey.API_VERSIONS, api_versions, {}), (ApiKey.METADATA, metadata, {"topics": []})) == expected


@pytest.mark.parametrize(("assignor", "expected"), [("RoundRobinAssigner", (KAFKAJS,)), ("range", ())])
def test_without_version_negotiation_only_the_assignor_identifies_a_library(assignor: str, expected: tuple[str, ...]) -> None:
    join = {"group_id": "billing", "protocol_type": "consumer", "protocols": [{"name": assignor, "metadata": b""}]}
    assert candidates((ApiKey.JOIN_GROUP, 5, join)) == expected


@pytest.mark.parametrize(
    ("setting", "libraries", "expected"),
    [
        ("linger.ms", (AIOKAFKA, KAFKA_PYTHON), "See linger_ms."),
        ("linger.ms", (AIOKAFKA, KAFKA_GO), "See linger_ms (aiokafka) / Writer.BatchTimeout (kafka-go)."),
        ("enable.idempotence", (SARAMA,), "See Producer.Idempotent. This setting requires: Producer.RequiredAcks = WaitForAll"),
        ("enable.idempotence", (KAFKA_GO,), "kafka-go has no idempotent producer."),
        ("enable.idempotence", (), "See enable.idempotence."),
    ],
)
def test_advice_uses_the_settings_of_the_candidate_libraries(setting: str, libraries: tuple[str, ...], expected: str) -> None:
    assert adapted("See {setting}.", setting, libraries)[0].startswith(expected)


def learn(libraries: Libraries, client_id: str, software: str, *, of_process: str = "", header: str = "") -> Client:
    """Let a client of the application "shop" write a record."""
    records = build_batch([Record(0, 0, None, b"x", ((header, b"Order"),))])
    request = {"acks": -1, "timeout": 1, "topic_data": [{"name": "orders", "partition_data": [{"index": 0, "records": records}]}]}
    connection = {"application": "shop", "software_name": software, "framework": of_process}
    libraries.learn(seen := Seen(row_of((ApiKey.PRODUCE, 9, request), produced("orders", 0), client_id=client_id, connection=connection)))
    return seen.client


@pytest.mark.parametrize(
    ("client_id", "software", "evidence", "framework"),
    [
        ("producer-1", "apache-kafka-java", {}, ""),
        ("producer-1", "apache-kafka-java", {"of_process": SPRING}, SPRING),
        ("producer-1", "apache-kafka-java", {"header": "__TypeId__"}, SPRING),
        ("rdkafka", "confluent-kafka-python", {"header": "__TypeId__"}, ""),
        ("shop-StreamThread-1-producer", "apache-kafka-java", {"of_process": SPRING, "header": "__TypeId__"}, STREAMS),
        ("connector-producer-files-0", "apache-kafka-java", {}, CONNECT),
        ("kafka-producer-orders", "apache-kafka-java", {}, QUARKUS),
        ("kafka-producer-1", "apache-kafka-java", {}, ""),
        ("kafka-producer-orders", "sarama", {}, ""),
        ("faststream-0.7.8", "confluent-kafka-python", {}, FASTSTREAM),
        ("nestjs-consumer-client", "kafkajs", {}, NESTJS),
    ],
)
def test_a_framework_is_recognized_only_from_evidence(client_id: str, software: str, evidence: dict[str, str], framework: str) -> None:
    libraries = Libraries()
    client = learn(libraries, client_id, software, **evidence)
    assert libraries.framework("shop") == libraries.framework_of(client) == framework


@pytest.mark.parametrize(("other_id", "framework"), [("kafka-consumer-orders", QUARKUS), ("shop-StreamThread-1-consumer", "")])
def test_an_application_s_clients_share_its_framework_unless_that_is_streams(other_id: str, framework: str) -> None:
    libraries = Libraries()
    learn(libraries, other_id, "apache-kafka-java")
    assert libraries.framework_of(learn(libraries, "producer-1", "apache-kafka-java")) == framework


def test_advice_names_only_the_client_s_own_framework(snapshot) -> None:
    assert adapted("See {setting}.", "isolation.level", [JAVA]) == ("See isolation.level.", "isolation.level")
    libraries = {SPRING: JAVA, QUARKUS: JAVA, STREAMS: JAVA, CONNECT: JAVA, FASTSTREAM: AIOKAFKA, NESTJS: KAFKAJS}
    problems = {"reads-aborted": "isolation.level", "never-commits": "enable.auto.commit"}
    assert {
        f"{framework}, {kind}": adapted("See {setting}.", setting, [library], kind=kind, framework=framework)[0]
        for framework, library in libraries.items()
        for kind, setting in problems.items()
    } == snapshot
    assert {setting for names in FRAMEWORK_SETTINGS.values() for setting in names} <= SETTINGS.keys()


def test_advice_for_an_unlisted_library_says_that_the_name_is_java_s(snapshot) -> None:
    libraries = Libraries()
    assert libraries.unlisted_name(learn(libraries, "known", "sarama")) == ""
    name = libraries.unlisted_name(learn(libraries, "other", "platformatic-kafka"))
    assert adapted("See {setting}.", "auto.offset.reset", (), unlisted_library=name)[0] == snapshot
    assert adapted("See {setting}.", "min.insync.replicas", (), unlisted_library=name)[0] == "See min.insync.replicas."


def test_the_python_libraries_accept_the_suggested_settings() -> None:
    aiokafka = (AIOKafkaConsumer, AIOKafkaProducer, AIOKafkaProducer.send)
    accepted = {
        KAFKA_PYTHON: {*KafkaConsumer.DEFAULT_CONFIG, *KafkaProducer.DEFAULT_CONFIG, *inspect.signature(KafkaProducer.send).parameters},
        AIOKAFKA: {name for function in aiokafka for name in inspect.signature(function).parameters},
    }
    for library, names in accepted.items():
        assert {spellings[library] for spellings in SETTINGS.values() if library in spellings} <= names


def test_each_setting_in_the_error_catalog_has_library_names() -> None:
    assert {entry.setting for entry in CATALOG.values()} <= {"", *SETTINGS}
