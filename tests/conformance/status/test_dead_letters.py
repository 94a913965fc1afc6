"""Tests that dead letters from real Spring Kafka, Streams and Connect are recognized, and that a resent one is processed."""

import json
from contextlib import contextmanager

import pytest

from kafkalab import Lab
from kafkalab.analysis.dead_letters import Origin, dead_letter_of
from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.client.client import KafkaClient
from kafkalab.records.writing.resending import Resending
from kafkalab.records.writing.sending import CLIENT_ID
from tests.conformance.status.connector import TIMEOUT_S
from tests.conformance.status.service import Program
from tests.support.apache.connect_jars import provide_jars
from tests.support.clients.dead_letters import records_in
from tests.support.clients.sample_records import produce
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.oracle, pytest.mark.needs_java, pytest.mark.timeout(900)]

ERROR = "IllegalArgumentException: negative amount"


@pytest.fixture
def lab():
    with Lab(brokers=1, controllers=1, combined=True, port=0, config={"group.initial.rebalance.delay.ms": 0}) as lab:
        yield lab


@contextmanager
def running(program):
    program.start_instance()
    try:
        yield
    finally:
        program.kill()


def order(number, *, unusual=False):
    """The indentation is lost if a framework serializes the order again."""
    return json.dumps({"id": number, "unusual": unusual, "customer": "c", "note": ""}, indent=1)


def write(lab, topic, *values):
    lab.create_topic(topic, partitions=2)
    produce(lab, topic, ({"key": "k", "value": value, "partition": 1, "headers": {"source": "web"}} for value in values))


def finding(lab, kind, topic):
    return wait_for(lambda: next((each for each in lab.findings(kind=kind) if each.topic == topic), None), kind, TIMEOUT_S)


def members(lab, group):
    return {member.member_id for member in lab.describe().groups[group].members}


def resend(lab, topic, dead_letter_topic):
    """Check the dead letter of the record at offset 1, and resend it. Return what its headers say."""
    reported = finding(lab, "dead-lettered", topic)
    (record,) = records_in(lab, dead_letter_topic)
    letter = dead_letter_of(record.topic, record.headers)
    assert (letter.origin, letter.is_retry) == (Origin(topic, 1, 1), False)
    assert (reported.partition, reported.offset) == (1, 1) and letter.exception_name in reported.text
    with KafkaClient(lab.bootstrap_servers, CLIENT_ID) as client:
        Resending(client, [record]).run(client)
    _, original, _, copy = records_in(lab, topic)
    assert (copy.partition, copy.key, copy.value, copy.headers) == (1, original.key, original.value, original.headers)
    assert records_in(lab, dead_letter_topic) == [record]
    return letter


def test_spring(lab, tmp_path):
    program = Program(lab, "spring-boot", "dead-letters", tmp_path)
    lab.create_topic("parked")
    lab.create_topic(program.orders)
    for first, topic in ((10, "recovered"), (20, "delayed"), (30, "dropped")):
        write(lab, topic, order(first), order(first + 1, unusual=True), order(first + 2))
    write(lab, "healthy", order(40))
    with running(program):
        skipped = finding(lab, "skipped-after-retries", "dropped")
        assert (skipped.partition, skipped.offset) == (1, 1)
        for kind, topic in (("dead-lettered", "recovered"), ("sent-to-retry-topic", "delayed"), ("dead-lettered", "delayed")):
            assert ERROR in finding(lab, kind, topic).text
        assert "send them to a dead-letter topic" not in finding(lab, "skipped-after-retries", "dropped").advice
        (tmp_path / program.name / "fixed").touch()
        for topic, dead_letter_topic, group in (("recovered", "parked", "recovering"), ("delayed", "delayed-dlt", "delaying")):
            letter = resend(lab, topic, dead_letter_topic)
            assert (letter.framework, letter.error) == ("Spring Kafka", ERROR) and letter.group.startswith(group)
        wait_for(lambda: program.processed == {10, 11, 12, 20, 21, 22, 30, 32, 40}, "the resent orders", TIMEOUT_S)
        wait_for(lambda: [each.topic for each in lab.findings() if each.is_warning] == ["dropped"], "no other warning")


def test_streams(lab, tmp_path):
    program = Program(lab, "kafka-streams", "dead-letters", tmp_path)
    for topic in (program.invoices, f"{program.name}-parked"):
        lab.create_topic(topic)
    write(lab, program.orders, order(0), order(1, unusual=True), order(2))
    with running(program):
        finding(lab, "dead-lettered", program.orders)
        (tmp_path / program.name / "fixed").touch()
        letter = resend(lab, program.orders, f"{program.name}-parked")
        assert (letter.framework, letter.error) == ("Kafka Streams", ERROR)
        wait_for(lambda: program.processed == {0, 1, 2}, "the resent order", TIMEOUT_S)


def test_connect(lab, tmp_path):
    file = tmp_path / "orders.txt"
    config = {
        "connector.class": "FileStreamSink",
        "topics": "orders",
        "file": str(file),
        "key.converter": "org.apache.kafka.connect.storage.StringConverter",
        "value.converter": "org.apache.kafka.connect.json.JsonConverter",
        "value.converter.schemas.enable": "false",
        "errors.tolerance": "all",
        "errors.deadletterqueue.topic.name": "parked",
        "errors.deadletterqueue.topic.replication.factor": 1,
        "errors.deadletterqueue.context.headers.enable": "true",
    }
    write(lab, "orders", order(0), "not JSON", order(2))
    provide_jars(JavaKind.CONNECT)
    lab.start_connect({"offset.flush.interval.ms": "1000"}, port=0, timeout=TIMEOUT_S)
    lab.create_connector("archive", config, timeout=TIMEOUT_S)
    finding(lab, "dead-lettered", "orders")
    before = wait_for(lambda: members(lab, "connect-archive") or None, "the task")
    lab.create_connector("archive", {**config, "value.converter": config["key.converter"]}, timeout=TIMEOUT_S)
    wait_for(lambda: bool(members(lab, "connect-archive") - before), "the corrected task", TIMEOUT_S)
    letter = resend(lab, "orders", "parked")
    assert (letter.framework, letter.exception_name) == ("Kafka Connect", "DataException") and letter.message
    wait_for(lambda: "not JSON" in file.read_text(encoding="utf-8"), "the resent record", TIMEOUT_S)
