"""Tests for findings about producers that waste requests, duplicate records or misplace records. Well-behaved producers must not trigger
any findings.
"""

import asyncio
from contextlib import closing
from typing import Any

import pytest
from aiokafka import AIOKafkaProducer
from confluent_kafka import Producer
from kafka import KafkaProducer
from syrupy.assertion import SnapshotAssertion

from kafkalab import Lab
from kafkalab.analysis.findings.diagnoses.producers import ProducerPerRecord, TinyBatches
from kafkalab.analysis.findings.diagnoses.typos import TopicByTypo
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.server.ledger_account import FIRST_BATCHES
from tests.support.clients.consuming import take
from tests.support.clients.patients import TIMEOUTS_MS, Patients
from tests.support.clients.wire import Request, Wire, produce
from tests.support.thorough import thorough
from tests.support.waiting import WAIT_S, wait_for

KEYS = [b"user-%d" % number for number in range(24)]


def send(producer: Producer, topic: str, keys: list[bytes] | list[None], **more: int) -> None:
    for number, key in enumerate(keys):
        producer.produce(topic, b"%d" % number, key, **more)
    assert producer.flush(WAIT_S) == 0


@pytest.fixture
def wide(lab: Lab, topic: str) -> str:
    """A topic of six partitions."""
    return lab.create_topic(f"wide-{topic}", 6).name


@pytest.mark.parametrize("records", [1, 3])
def test_a_producer_for_each_record_is_recognised_under_its_numbered_ids(
    lab: Lab, patients: Patients, topic: str, records: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ProducerPerRecord, "HINT_FROM", 12)

    async def write() -> None:
        for _ in range(12):
            async with AIOKafkaProducer(bootstrap_servers=lab.bootstrap_servers) as producer:
                for _ in range(records):
                    await producer.send_and_wait(topic, b"order")

    asyncio.run(write())
    if records == 1:
        finding = patients.found("producer-per-record")
        assert not finding.is_warning
        assert finding.text.startswith("aiokafka closed 12 connections") and finding.topic == topic
    assert len(lab.findings()) == (records == 1)


@pytest.mark.parametrize("records", [1, 5])
def test_a_flush_for_each_record_makes_tiny_batches(lab: Lab, topic: str, records: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(TinyBatches, "REQUESTS_MIN", 40)
    with closing(KafkaProducer(bootstrap_servers=lab.bootstrap_servers, client_id="eager", linger_ms=60_000)) as producer:
        for _ in range(40):
            for _ in range(records):
                producer.send(topic, b"order")
            producer.flush(WAIT_S)
    if records == 1:
        (finding,) = lab.findings()
        assert (finding.kind, finding.setting, finding.is_warning) == ("tiny-batches", "linger_ms", False)
        assert "sent 40 Produce requests" in finding.text and "1.0 records" in finding.text
    else:
        assert not lab.findings()


@pytest.mark.parametrize(
    ("rule", "values"),
    [
        ({"close": True, "after_work": True}, [b"a", b"b", b"c"]),
        ({"error": "REQUEST_TIMED_OUT", "after_work": True}, [bytes(100_000)]),
        ({"drop": "response"}, [b"a", b"a", b"a"]),
    ],
    ids=["closed", "large", "lost"],
)
def test_reported_duplicates_match_the_log(lab: Lab, patients: Patients, topic: str, rule: dict[str, object], values: list[bytes]) -> None:
    for timeout_ms in TIMEOUTS_MS if "drop" in rule else [60_000]:
        name = lab.create_topic(f"{topic}-{timeout_ms}").name
        producer = patients.producer("payer", socket_timeout_ms=timeout_ms)
        with lab.add_rule("Produce", topic=name, times=1, **rule):
            for value in values:
                producer.produce(name, value)
            assert producer.flush(WAIT_S) == 0
        # If the retry also timed out, the broker cannot know which response was too late.
        if len({row.connection.id for row in lab.requests("Produce", topic=name)}) <= 2:
            break
    doubled = lab.describe().partition(name, 0).high_watermark - len(values)
    finding = patients.found(
        "retries-without-idempotence", lambda candidate: candidate.topic == name and f"written twice: {doubled}." in candidate.text
    )
    assert (finding.is_warning, finding.setting) == (True, "enable.idempotence")
    assert {row.api for row in lab.requests_of(finding)} == {"Produce"}


@pytest.mark.parametrize("is_appended", [False, True], ids=["not-appended", "idempotent"])
def test_a_retry_without_duplicates_is_not_a_finding(lab: Lab, patients: Patients, topic: str, is_appended: bool) -> None:
    with lab.add_rule("Produce", topic=topic, times=1, error="REQUEST_TIMED_OUT", after_work=is_appended):
        send(patients.producer(enable_idempotence=is_appended), topic, [None])
    assert len(lab.requests("Produce", topic=topic)) == 2 and not lab.findings()


def test_the_same_record_sent_twice_on_purpose_is_no_retry(lab: Lab, patients: Patients, topic: str) -> None:
    producer = patients.producer()
    for _ in range(2):
        send(producer, topic, [None], timestamp=1_700_000_000_000)
    assert not lab.findings()


def test_a_request_that_is_resent_as_a_whole_duplicates_its_successful_batches(lab: Lab, wide: str, snapshot: SnapshotAssertion) -> None:
    def request(timestamp: int) -> Request:
        api_key, version, body = produce(wide, b"")
        parts = [{"index": index, "records": build_batch([Record(0, timestamp, None, b"%d" % index)])} for index in range(2)]
        return api_key, version, {**body, "topic_data": [{"name": wide, "partition_data": parts}]}

    with Wire(lab.bootstrap_servers, "shop") as wire:
        # The brokers report a connection's first batches in any case, so get past those.
        wire.ask(*(produce(wide, b"earlier-%d" % number) for number in range(FIRST_BATCHES)))
        with lab.add_rule("Produce", topic=wide, partition=1, error="NOT_LEADER_OR_FOLLOWER", times=1):
            wire.ask(request(1_700_000_000_000))
        wire.ask(request(1_700_000_000_300))
        counts = wait_for(lambda: (counts := lab.ledger(wide)).duplicated and counts, "the duplicate")
    assert (counts.acknowledged, counts.duplicated.offsets) == (FIRST_BATCHES + 2, [(0, FIRST_BATCHES + 1)])
    (finding,) = lab.findings()
    assert (finding.kind, finding.is_warning) == ("retries-without-idempotence", True)
    assert finding.text.replace(wide, "orders") == snapshot
    lab.clear_findings()
    assert not lab.findings()


@pytest.mark.parametrize("is_open", [True, False], ids=["in-a-transaction", "between"])
def test_fencing_is_reported_for_a_duplicate_producer_but_not_for_a_restart(
    lab: Lab, patients: Patients, topic: str, is_open: bool
) -> None:
    patients.producer("earlier", transactional_id=topic).init_transactions(WAIT_S)
    # Do not close this producer: it would try to abort its transaction, and fail.
    first = Producer({"bootstrap.servers": lab.bootstrap_servers, "client.id": "first", "transactional.id": topic, "log_level": 0})
    first.init_transactions(WAIT_S)
    first.begin_transaction()
    if is_open:
        send(first, topic, [None])
    patients.producer("second", transactional_id=topic).init_transactions(WAIT_S)
    assert not lab.findings()
    first.produce(topic, b"late")
    finding = patients.found("fenced-by-twin")
    assert finding.client_id == "first" and f"(second) started with the same transactional id, {topic}." in finding.text
    assert [row.api for row in lab.requests_of(finding)][:2] == ["InitProducerId", "Produce" if is_open else "AddPartitionsToTxn"]


def test_one_key_makes_a_hot_partition(lab: Lab, patients: Patients, wide: str) -> None:
    send(patients.producer(batch_num_messages=100), wide, [b"big-customer"] * 1_176 + KEYS)
    finding = patients.found("hot-partition", lambda candidate: "1,200 records" in candidate.text)
    assert "6 partitions" in finding.text and finding.text.endswith("is 'big-customer'.")
    assert (finding.setting, finding.is_warning) == ("partitioner", False)


def test_a_sticky_burst_without_keys_is_no_hot_partition(lab: Lab, patients: Patients, wide: str) -> None:
    send(patients.producer(sticky_partitioning_linger_ms=60_000), wide, [None] * 1_200)
    assert not lab.findings()


@pytest.mark.parametrize("partitioner", ["consistent_random", thorough("fnv1a_random"), "murmur2_random"])
def test_two_libraries_disagree_on_the_partition_of_a_key(lab: Lab, patients: Patients, wide: str, partitioner: str) -> None:
    with closing(KafkaProducer(bootstrap_servers=lab.bootstrap_servers, client_id="shop")) as python:
        for key in KEYS:
            python.send(wide, b"", key)
        python.flush(WAIT_S)
    send(patients.producer("mobile", partitioner=partitioner), wide, KEYS)
    if partitioner == "murmur2_random":
        assert not lab.findings()
        return
    (finding,) = lab.findings()
    assert (finding.kind, finding.client_id, finding.setting) == ("key-in-two-partitions", "mobile", "partitioner")
    name = "CRC32" if partitioner == "consistent_random" else "FNV-1a"
    assert finding.text.endswith(f"hash functions ({name} and murmur2).") and ", but shop wrote it to partition" in finding.text


def test_manual_partitioning_and_added_partitions_cause_no_split_key_finding(lab: Lab, patients: Patients, topic: str, wide: str) -> None:
    producer = patients.producer()
    for partition in range(6):
        send(producer, wide, KEYS, partition=partition)
    for total in (2, 5):
        lab.add_partitions(topic, total)
        send(patients.producer(), topic, KEYS)
        assert not lab.findings()


@pytest.mark.parametrize(("partitioner", "kinds"), [("consistent_random", {"keys-not-copartitioned"}), ("murmur2_random", set())])
def test_a_group_that_reads_two_topics_with_the_same_keys(
    lab: Lab, patients: Patients, wide: str, partitioner: str, kinds: set[str]
) -> None:
    other = lab.create_topic(f"other-{wide}", 6).name
    send(patients.producer("shop", partitioner="murmur2_random"), wide, KEYS)
    send(patients.producer("bank", partitioner=partitioner), other, KEYS)
    assert not lab.findings()
    take(patients.consumer("matcher", wide, other), 2 * len(KEYS))
    assert patients.kinds() == kinds


def test_a_topic_that_a_typing_error_has_created(lab: Lab, patients: Patients) -> None:
    lab.create_topic("invoices")
    producer = patients.producer("clerk")
    send(producer, "invoices", [None])
    take(patients.consumer("reader", "invoices"), 1)
    for name in ("invoices-2", "invoices.dlq", "invocies"):
        producer.list_topics(name, WAIT_S)
    finding = patients.found("topic-by-typo")
    assert (finding.client_id, finding.topic, finding.is_warning) == ("clerk", "invocies", True)
    assert "similar name, invoices, already existed" in finding.text and len(lab.findings(kind="topic-by-typo")) == 1


def test_a_producer_writes_to_a_misspelled_topic_that_nobody_reads(lab: Lab, patients: Patients, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(TopicByTypo, "READER_JOINS_WITHIN_MS", 0)
    lab.create_topic("saga.replies")
    producer = patients.producer("hotels")
    send(producer, "saga.replies", [None])
    take(patients.consumer("saga", "saga.replies"), 1)
    for name in ("saga.replies-v2", "saga.replies-dlq", "saga.audit", "saga.replys"):
        send(producer, name, [None])
    finding = patients.found("topic-by-typo", lambda candidate: "Did you mean saga.replies?" in candidate.text)
    assert (finding.client_id, finding.topic, finding.severity) == ("hotels", "saga.replys", "warning")
    assert len(lab.findings(kind="topic-by-typo")) == 1


def test_timestamps_in_seconds(lab: Lab, topic: str) -> None:
    with closing(KafkaProducer(bootstrap_servers=lab.bootstrap_servers, client_id="meter")) as producer:
        for timestamp in (1_000, 1_700_000_000_000):
            producer.send(topic, b"reading", timestamp_ms=timestamp).get(WAIT_S)
        assert not lab.findings()
        producer.send(topic, b"reading", timestamp_ms=1_700_000_000).get(WAIT_S)
    (finding,) = lab.findings()
    assert (
        "interprets as 1970-01-20. The timestamp is probably in seconds and was meant to be 2023-11-14" in finding.text
        and finding.setting == "timestamp_ms"
    )


@pytest.mark.parametrize(("partitions", "kinds"), [((0, 1), {"keys-ignored"}), ((1, 1), set())])
def test_a_kafka_go_producer_must_keep_a_key_in_one_partition(
    lab: Lab, patients: Patients, wide: str, partitions: tuple[int, int], kinds: set[str]
) -> None:
    with Wire(lab.bootstrap_servers, "shop@host (github.com/segmentio/kafka-go)") as wire:
        wire.ask(*(produce(wide, b"order", partition=partition) for partition in partitions))
    assert patients.kinds() == kinds


def test_a_transaction_timeout_is_reported_instead_of_the_resulting_error(lab: Lab, patients: Patients, topic: str) -> None:
    def initialize() -> Any:
        wire.ask((ApiKey.FIND_COORDINATOR, 2, {"key": topic, "key_type": 1}))
        wire.ask((ApiKey.INIT_PRODUCER_ID, 1, {"transactional_id": topic, "transaction_timeout": 100}))
        row = lab.requests("InitProducerId", "slow")[-1]
        return None if row.error_code else row.decoded_response

    with Wire(lab.bootstrap_servers, "slow") as wire:
        response = wait_for(initialize, "a producer id")
        producer = {"transactional_id": topic, "producer_id": response.producer_id, "producer_epoch": response.producer_epoch}
        assert not lab.findings(client="slow")
        wire.ask((ApiKey.ADD_OFFSETS_TO_TXN, 2, {**producer, "group_id": topic}))
        assert "longer than transaction.timeout.ms (0.1 s)" in patients.found("transaction-timeout").text
        wire.ask((ApiKey.END_TXN, 2, {**producer, "committed": True}))
        assert lab.requests("EndTxn", "slow")[-1].error and patients.kinds() == {"transaction-timeout"}
