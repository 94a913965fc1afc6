"""Tests for findings about stuck clients. A stuck client either receives no data or keeps receiving the same data."""

import socket
import time

import pytest
from confluent_kafka import TopicPartition

from kafkalab import HostError, Lab
from kafkalab.analysis.findings.diagnoses import reading
from kafkalab.analysis.findings.diagnoses.reading import OpenTransaction
from kafkalab.analysis.findings.diagnoses.waiting import AddressNotReached
from kafkalab.analysis.telemetry.findings import Finding
from tests.support.clients.consuming import take
from tests.support.clients.patients import HOUR_MS, Patients
from tests.support.waiting import WAIT_S, wait_for

NEXT_CONSUMER_S = 3


def test_the_finding_action_unblocks_a_consumer_behind_an_open_transaction(
    lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(OpenTransaction, "warns_after_ms", 1_200)
    producer = patients.producer(transactional_id="invoice-tx", transaction_timeout_ms=600_000)
    producer.init_transactions(WAIT_S)
    producer.begin_transaction()
    producer.produce(topic, b"open")
    producer.flush(WAIT_S)
    patients.write(3)
    mailer = patients.consumer("mailer", isolation_level="read_committed")
    patients.consumer("hasty", group_id="other", isolation_level="read_uncommitted")
    finding = patients.found("open-transaction", lambda candidate: candidate.is_warning and bool(candidate.group))
    assert (finding.client_id, finding.group, finding.topic, finding.setting) == ("mailer", topic, topic, "isolation.level")
    assert f"offset 0 of {topic}-0 (end offset 4)" in finding.text and "invoice-tx" in finding.text
    assert {row.api for row in lab.requests_of(finding)} == {"Fetch"}
    assert not lab.findings(client="hasty")
    patients.found("open-transaction", lambda candidate: "writer" in candidate.text)

    assert finding.action is not None
    getattr(lab, finding.action.command)(**dict(finding.action.arguments))
    assert [message.value() for message in take(mailer, 3)] == [b"0", b"1", b"2"]
    ended = patients.found("open-transaction", lambda candidate: candidate.is_resolved)
    assert ended.text.endswith("This problem has been resolved.") and ended.action is None
    for name in ("invoice-tx", "no-such-id"):
        with pytest.raises(HostError, match="no open transaction"):
            lab.abort_transaction(name)


def test_a_long_transaction_whose_producer_keeps_writing_is_only_a_hint(
    patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(OpenTransaction, "warns_after_ms", 0)
    monkeypatch.setattr(reading, "WRITING_MS", HOUR_MS)
    producer = patients.producer(transactional_id="checkpoint-tx", transaction_timeout_ms=600_000)
    producer.init_transactions(WAIT_S)
    producer.begin_transaction()
    producer.produce(topic, b"open")
    producer.flush(WAIT_S)
    patients.lab.applications()
    patients.consumer("mailer", isolation_level="read_committed")
    assert patients.found("open-transaction").severity == "hint"


@pytest.mark.parametrize("protocol", ["classic", "consumer"])
def test_an_idle_member_has_a_finding_until_it_gets_a_partition(lab: Lab, patients: Patients, topic: str, protocol: str) -> None:
    members = {name: patients.consumer(name, group_protocol=protocol) for name in ("one", "two")}
    finding = patients.found("no-partitions")
    assert f"2 members share {topic} (partition count: 1)" in finding.text and finding.group == topic
    spare = members.pop(finding.client_id)
    patients.leave(*members.values())
    wait_for(lambda: spare.poll(0) is None and not lab.findings(kind="no-partitions"), "the end of the finding")


def test_a_mistyped_topic_finding_suggests_the_closest_name(lab: Lab, patients: Patients) -> None:
    lab.create_topic("payments")
    patients.consumer("reader", "paymnets")
    finding = patients.found("unknown-topic")
    assert "requested topic paymnets, which does not exist. Did you mean payments?" in finding.text
    lab.create_topic("paymnets")
    wait_for(lambda: all(candidate.is_resolved for candidate in lab.findings(kind="unknown-topic")), "the end of the finding")


def test_a_topic_lookup_by_a_client_without_a_group_is_not_a_finding(lab: Lab, patients: Patients) -> None:
    producer = patients.producer(allow_auto_create_topics=False)
    assert producer.list_topics("absent", WAIT_S).topics["absent"].error
    assert not lab.findings()


def test_starting_at_latest_is_reported_only_if_records_were_skipped(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(7)
    early = patients.consumer("early", group_id="other")
    take(early, 7)
    early.get_watermark_offsets(TopicPartition(topic, 0), WAIT_S)
    patients.consumer("late", auto_offset_reset="latest")
    finding = patients.found("began-at-end")
    assert (finding.client_id, finding.is_warning) == ("late", False)
    assert "auto.offset.reset. Number of earlier offsets: 7." in finding.text
    assert [row.api for row in lab.requests_of(finding)] == ["OffsetFetch", "ListOffsets", "Fetch"]
    assert not lab.findings(client="early")


def test_a_consumer_that_seeks_back_to_a_record_fetches_the_same_offset(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(5)
    consumer = patients.consumer("retrier")
    take(consumer, 3)
    for _ in range(5):
        consumer.seek(TopicPartition(topic, 0, 2))
        take(consumer, 1)
    (finding,) = lab.findings(kind="same-offset")
    assert f"retrier fetched offset 2 of {topic}-0 at least 5 times" in finding.text and finding.group == topic


def test_an_advertised_address_that_rejects_connections(topic: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(AddressNotReached, "CONNECTS_WITHIN_MS", 300)
    with socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        wrong = f"127.0.0.1:{deaf.getsockname()[1]}"
        config = {
            "listeners": "PLAINTEXT://127.0.0.1:0,OUTSIDE://127.0.0.1:0",
            "advertised.listeners": f"OUTSIDE://{wrong}",
            "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT",
            "offsets.topic.num.partitions": 1,
        }
        with Lab(brokers=1, controllers=1, config=config) as lab, Patients(lab, topic) as patients:
            (real,) = (f"{listener.host}:{listener.port}" for listener in lab._planned().brokers[0].listeners if listener.name == "OUTSIDE")
            lab.create_topic(topic)
            started_s = time.monotonic()

            def look() -> Finding | None:
                # librdkafka sometimes stops bootstrapping again, and then looks like a closed consumer. So others keep arriving.
                if len(patients.consumers) <= (time.monotonic() - started_s) / NEXT_CONSUMER_S:
                    patients.consumer("outside", bootstrap_servers=real)
                patients.poll()
                return next(iter(lab.findings(kind="address-not-reached")), None)

            finding = wait_for(look, "the finding")
    assert (
        f"{finding.application} (outside) bootstrapped from {real} " in finding.text
        and f"{wrong}, the advertised address of broker 1" in finding.text
    )
