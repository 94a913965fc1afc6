"""Tests that client libraries using removed API versions can produce, consume and commit."""

import os
import shutil
import subprocess
from contextlib import closing
from functools import cache
from itertools import islice
from pathlib import Path

import confluent_kafka as confluent
import kafka
import pytest

from kafkalab import Lab
from tests.support.apache.apache_kafka import java_client
from tests.support.apache.maven import resolve
from tests.support.clients.old_requests import committed
from tests.support.clients.raw_client import RawClient
from tests.support.thorough import thorough

HERE = Path(__file__).parent
CODECS = ("none", "gzip", "snappy", "lz4")


def check_totals(lab: Lab, topic: str, count: int) -> None:
    with RawClient(lab.bootstrap_servers) as client:
        assert committed(client, topic, topic) == (0, count)
    ledger = lab.ledger(topic)
    assert (ledger.acknowledged, ledger.lost, ledger.duplicated) == (count, 0, 0)
    assert not lab.findings(kind="removed-version")


def check_program(lab: Lab, topic: str, command: list[str]) -> None:
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, done.stderr
    values = [f"{codec}-{number}" for codec in CODECS for number in range(5)]
    assert done.stdout.splitlines() == [f"{offset} {value}" for offset, value in enumerate(values)]
    check_totals(lab, topic, len(values))


@pytest.mark.parametrize("version", ["0.10.1", *map(thorough, ("0.8.2", "0.9", "0.10.0", "0.10.2", "0.11", "1.0", "2.0"))])
def test_kafka_python(lab: Lab, topic: str, version: str) -> None:
    config = {"bootstrap_servers": lab.bootstrap_servers, "api_version": tuple(map(int, version.split(".")))}
    for codec in (None, "gzip"):
        with closing(kafka.KafkaProducer(compression_type=codec, **config)) as producer:
            for future in [producer.send(topic, value) for value in (b"a", b"b")]:
                future.get(60)
    with closing(
        kafka.KafkaConsumer(topic, group_id=topic, auto_offset_reset="earliest", consumer_timeout_ms=60_000, **config)
    ) as consumer:
        assert [(record.offset, record.value) for record in islice(consumer, 4)] == list(enumerate([b"a", b"b"] * 2))
        consumer.commit()
    check_totals(lab, topic, 4)


def test_librdkafka_without_version_negotiation(lab: Lab, topic: str) -> None:
    config = {"bootstrap.servers": lab.bootstrap_servers, "api.version.request": False, "broker.version.fallback": "0.9.0", "log_level": 0}
    values = [codec.encode() * 100 for codec in CODECS]
    for codec, value in zip(CODECS, values, strict=True):
        producer = confluent.Producer({**config, "compression.type": codec})
        producer.produce(topic, value)
        assert producer.flush(60) == 0
    with closing(confluent.Consumer({**config, "group.id": topic, "auto.offset.reset": "earliest", "check.crcs": True})) as consumer:
        consumer.subscribe([topic])
        assert [message.value() for message in consumer.consume(len(values), 60)] == values
        consumer.commit(asynchronous=False)
    check_totals(lab, topic, len(values))
    assert {row.version for row in lab.requests("Produce", topic=topic)} == {1}


@pytest.fixture(scope="module")
def sarama(tmp_path_factory: pytest.TempPathFactory) -> Path:
    if shutil.which("go") is None:
        pytest.skip("go not found")
    directory = shutil.copytree(HERE / "sarama", tmp_path_factory.mktemp("go") / "sarama")
    subprocess.run(["go", "build", "-mod=mod", "-o", "client.exe", "."], cwd=directory, check=True)
    return directory / "client.exe"


@pytest.mark.thorough
@pytest.mark.parametrize("version", ["0.10.2.0", "0.11.0.0", "1.0.0", "2.1.0", "2.8.0"])
def test_sarama(lab: Lab, topic: str, sarama: Path, version: str) -> None:
    check_program(lab, topic, [str(sarama), lab.bootstrap_servers, topic, version])


@cache
def client_jars(version: str) -> str:
    # The snappy-java version used by these releases has no native library for current ARM machines.
    return os.pathsep.join(map(str, resolve([f"org.apache.kafka:kafka-clients:{version}", "org.xerial.snappy:snappy-java:1.1.10.5"])))


@pytest.mark.thorough
@pytest.mark.needs_java
@pytest.mark.parametrize("version", ["0.9.0.1", "0.10.0.1", "0.10.2.2"])
def test_java(lab: Lab, topic: str, version: str) -> None:
    check_program(lab, topic, java_client(str(HERE / "OldClient.java"), lab.bootstrap_servers, topic, jars=client_jars(version)))
