"""Tests for third-party transactional producers. Only committed records are read, each exactly once."""

import subprocess
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import KafkaError, KafkaException, Producer

from kafkalab import Lab
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import TransactionKey
from tests.support.apache import apache_kafka
from tests.support.apache.apache_tools import Tools
from tests.support.clients.consuming import read_to_end
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

WAIT_S = 60
SAFE_DOWNGRADE = 2


def producer(lab: Lab, name: str, **settings: Any) -> Producer:
    """Return a producer that has fenced all earlier producers with the same transactional id."""
    made = Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": name, "log_level": 0, **settings})
    made.init_transactions(WAIT_S)
    return made


def test_only_committed_transactions_are_read(lab: Lab, topic: str) -> None:
    writer = producer(lab, topic)
    for number in range(6):
        writer.begin_transaction()
        for _ in range(10):
            writer.produce(topic, str(number), partition=0)
        assert writer.flush(WAIT_S) == 0
        if number % 3:
            writer.abort_transaction(WAIT_S)
        else:
            writer.commit_transaction(WAIT_S)
    assert read_to_end(lab.bootstrap_servers, topic) == [b"0"] * 10 + [b"3"] * 10
    assert len(read_to_end(lab.bootstrap_servers, topic, isolation="read_uncommitted")) == 60


def test_a_second_producer_fences_the_first(lab: Lab, topic: str) -> None:
    first = producer(lab, topic)
    first.begin_transaction()
    first.produce(topic, "left open", partition=0)
    assert first.flush(WAIT_S) == 0
    second = producer(lab, topic)
    with pytest.raises(KafkaException) as refused:
        first.commit_transaction(WAIT_S)
    assert refused.value.args[0].code() in (KafkaError._FENCED, KafkaError.INVALID_PRODUCER_EPOCH)
    second.begin_transaction()
    second.produce(topic, "committed", partition=0)
    second.commit_transaction(WAIT_S)
    assert read_to_end(lab.bootstrap_servers, topic) == [b"committed"]


def test_transactional_ids_leave_the_telemetry_with_their_topic() -> None:
    with Lab(brokers=1, controllers=1, config={"transaction.state.log.num.partitions": 1}) as lab:
        producer(lab, "t")
        wait_for(lambda: TransactionKey("t") in lab.hub.levels(), "the transactional id")
        lab.delete_topic("__transaction_state")
        wait_for(lambda: TransactionKey("t") not in lab.hub.levels(), "the transactional id to be forgotten")


# --- the Java client -----------------------------------------------------------------------------


def run_java(lab: Lab, topic: str) -> None:
    """Run Java client transactions that span three partitions. A second producer runs the last transaction."""
    lab.create_topic(topic, partitions=3, replication_factor=3)
    source = Path(__file__).parents[1] / "java" / "Transactions.java"
    command = ["java", "-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", apache_kafka.classpath(), str(source)]
    done = subprocess.run([*command, lab.bootstrap_servers, topic, "40"], capture_output=True, text=True, timeout=240, check=False)
    assert done.stdout.splitlines()[-2:] == ["fenced", "read 201 [committed]"], done.stdout + done.stderr[-3_000:]


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.timeout(300)
@pytest.mark.leaves_sessions
def test_a_hanging_transaction_is_found_and_aborted(lab: Lab, topic: str) -> None:
    writer = producer(lab, topic)
    writer.begin_transaction()
    writer.produce(topic, "left open", partition=0)
    assert writer.flush(WAIT_S) == 0
    assert read_to_end(lab.bootstrap_servers, topic) == []
    at = ("transactions", "--bootstrap-server", lab.bootstrap_servers)
    partition = ("--topic", topic, "--partition", "0")
    with Tools() as tools:
        assert f"{topic}-0" in tools.succeed(*at, "describe", "--transactional-id", topic)
        assert "Ongoing" in tools.succeed(*at, "list", "--transactional-id-pattern", topic)
        assert topic not in tools.succeed(*at, "list", "--duration-filter", "9000000")
        tools.succeed(*at, "abort", *partition, "--start-offset", "0")
        assert "None" in tools.succeed(*at, "describe-producers", *partition)


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.timeout(300)
def test_java_client(lab: Lab, topic: str) -> None:
    run_java(lab, topic)


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.timeout(300)
def test_java_client_with_an_older_directory() -> None:
    """If the transaction.version feature is not set, clients add partitions to a transaction explicitly and their epoch is not bumped."""
    with Lab() as lab:
        update = {"feature": "transaction.version", "max_version_level": 0, "upgrade_type": SAFE_DOWNGRADE}
        with RawClient(lab.bootstrap_servers.partition(",")[0]) as client:
            answer = client.ask(ApiKey.UPDATE_FEATURES, 2, {"timeout": 30_000, "feature_updates": [update], "validate_only": False})
        assert answer.error_code == Errors.NONE, answer.error_message
        run_java(lab, "orders")
