"""Tests for the ledger on a live cluster with real clients."""

import logging
import os
import signal
from collections.abc import Iterator
from contextlib import closing, suppress
from typing import Any

import confluent_kafka as confluent
import pytest

from kafkalab import HostError, Lab, TopicLedger
from kafkalab.analysis.requests.sent_records import request_of
from kafkalab.cli.orders import obey
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.lab.remote_host import RemoteClusterHost
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.clients.wire import METADATA, Wire, produce
from tests.support.waiting import wait_for


@pytest.fixture(scope="module")
def shared_lab() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1, config=TEST_SETTINGS, capture_mb=0) as running:
        yield running


@pytest.fixture
def lab(shared_lab: Lab, topic: str) -> Iterator[Lab]:
    shared_lab.create_topic(topic, partitions=1)
    yield shared_lab
    shared_lab.clear_rules()


def summary(counts: TopicLedger) -> tuple[int, ...]:
    return counts.acknowledged, counts.lost, counts.duplicated, counts.reordered, counts.in_doubt


def send(lab: Lab, topic: str, count: int, **config: object) -> None:
    errors: list[Any] = []
    producer = confluent.Producer({"bootstrap.servers": lab.bootstrap_servers, "client.id": "shop", "log_level": 0, **config})
    for number in range(count):
        producer.produce(topic, b"%d" % number, on_delivery=lambda error, _: errors.append(error))
    producer.flush(120)
    assert errors == [None] * count


def read(lab: Lab, topic: str, group: str, *, commit: int | None = None) -> list[bytes]:
    """Read from the group's offset to the end."""
    config = {"group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False, "enable.partition.eof": True}
    values: list[bytes] = []
    with closing(
        confluent.Consumer({"bootstrap.servers": lab.bootstrap_servers, "fetch.wait.max.ms": 10, "log_level": 0, **config})
    ) as reader:
        reader.assign([confluent.TopicPartition(topic, 0)])
        while (message := reader.poll(120)) is not None and message.error() is None:
            values.append(message.value() or b"")
        if commit is not None:
            reader.commit(offsets=[confluent.TopicPartition(topic, 0, commit)], asynchronous=False)
    return values


@pytest.mark.parametrize("is_idempotent", [False, True])
@pytest.mark.parametrize("fault", [{"close": True}, {"error": "REQUEST_TIMED_OUT"}], ids=["no answer", "error"])
def test_duplicates_are_those_in_the_log(lab: Lab, topic: str, fault: dict[str, Any], is_idempotent: bool) -> None:
    lab.add_rule("Produce", topic=topic, after_work=True, times=2, **fault)
    send(lab, topic, 50, **{"enable.idempotence": is_idempotent, "batch.num.messages": 7, "compression.type": "gzip"})
    values = read(lab, topic, topic)
    counts = lab.ledger(topic)
    assert (counts.acknowledged, counts.lost, counts.in_doubt) == (50, 0, 0)
    assert counts.duplicated.offsets == [(0, offset) for offset, value in enumerate(values) if value in values[:offset]]
    assert counts.producers["shop"].duplicated == len(values) - 50 and (counts.duplicated == 0) is is_idempotent


def test_a_rejected_batch_that_comes_again_behind_a_later_one_is_reordered(lab: Lab, topic: str) -> None:
    lab.add_rule("Produce", topic=topic, error="NOT_ENOUGH_REPLICAS", times=1)
    with Wire(lab.bootstrap_servers, "shop") as wire:
        wire.ask(produce(topic, b"first"), produce(topic, b"second"))
        wire.ask(produce(topic, b"first"), produce(topic, b"second"))
    assert summary(lab.ledger(topic)) == (3, 0, 0, 1, 0)
    assert lab.ledger(topic).reordered.offsets == [(0, 1)]


@pytest.mark.parametrize(("error", "expected"), [("REQUEST_TIMED_OUT", (2, 0, 0, 0, 0)), ("UNKNOWN_SERVER_ERROR", (1, 0, 0, 0, 1))])
def test_a_later_acknowledged_sequence_number_counts_as_a_successful_retry(
    lab: Lab, topic: str, error: str, expected: tuple[int, ...]
) -> None:
    lab.add_rule("Produce", topic=topic, error=error, after_work=True, times=1)
    with Wire(lab.bootstrap_servers, "shop") as wire:
        for sequence in range(2):
            batch = build_batch([Record(0, 1_700_000_000_000, None, b"order")], producer_id=7, producer_epoch=0, base_sequence=sequence)
            api_key, version, body = produce(topic, b"")
            wire.ask((api_key, version, {**body, "topic_data": [{"name": topic, "partition_data": [{"index": 0, "records": batch}]}]}))
        assert summary(lab.ledger(topic)) == expected


@pytest.mark.parametrize("fault", [{"close": True, "after_work": True}, {"error": "REQUEST_TIMED_OUT", "after_work": True}])
@pytest.mark.thorough
def test_the_chain_of_a_duplicate_leads_to_the_failed_request_and_to_its_retry(fault: dict[str, Any]) -> None:
    with Lab(brokers=1, controllers=1, config=TEST_SETTINGS) as lab:
        lab.create_topic("orders", partitions=1)
        lab.add_rule("Produce", after=1, times=1, **fault)
        for values in ((b"a", b"b"), (b"b", b"c")):
            with Wire(lab.bootstrap_servers, "shop") as wire, suppress(ConnectionError):
                for value in values:
                    wire.send(produce("orders", value))
                    wire.receive()
        marks = [step.request for step in lab.why(lab.ledger("orders").duplicated.entries[0]).steps if step.request]
        rows = lab.requests("Produce")
        assert [[rows.index(row) for row in request_of(rows, mark)] for mark in marks] == [[1], [2]]


@pytest.mark.thorough
def test_a_retry_cancels_an_acknowledgment_delivered_after_the_client_timeout(lab: Lab, topic: str) -> None:
    with Wire(lab.bootstrap_servers, "shop") as wire:
        wire.ask(METADATA)
        lab.cut(1, "clients")
        wire.send(produce(topic, b"a"))
        wait_for(lambda: lab.ledger(topic).in_doubt == 1, "the doubt")
        lab.heal()
        assert wire.receive()
    with Wire(lab.bootstrap_servers, "shop") as wire:
        wire.ask(produce(topic, b"a"))
    wait_for(lambda: summary(lab.ledger(topic)) == (1, 0, 1, 0, 0), "the duplicate")


@pytest.mark.thorough
def test_a_producer_that_closes_with_a_write_under_way_may_not_have_read_its_last_success(lab: Lab, topic: str) -> None:
    lab.add_rule("Produce", topic=topic, hold=True, after=1, times=1)
    with Wire(lab.bootstrap_servers, "shop") as wire:
        wire.ask(produce(topic, b"a"))
        wire.send(produce(topic, b"b"))
    with Wire(lab.bootstrap_servers, "shop") as wire:
        wire.ask(produce(topic, b"a"))
    wait_for(lambda: lab.ledger(topic).duplicated.offsets == [(0, 1)], "the duplicate")


def test_records_without_a_response_are_reported_as_in_doubt(lab: Lab, topic: str) -> None:
    with Wire(lab.bootstrap_servers, "shop") as wire:
        wire.send(produce(topic, b"a", acks=0))
        wire.ask(produce(topic, b"b"))
        lab.add_rule("Produce", topic=topic, close=True, after_work=True)
        wire.send(produce(topic, b"c"))
        with suppress(ConnectionError):
            assert wire.receive() == b""
    assert lab.ledger(topic).in_doubt.offsets == [(0, 0), (0, 2)]
    answers: list[str] = []
    obey(lab, [f"ledger {topic}", "ledger", "ledger nothing"], answers.append)
    counts = "1 acknowledged, at least 0 lost, 0 duplicated, at least 0 reordered, at least 2 in doubt"
    assert answers == [
        f"OK ledger {topic}: {counts}; producer shop: {counts}",
        "ERROR ledger: Usage: ledger TOPIC",
        "ERROR ledger nothing: Topic 'nothing' does not exist.",
    ]


def test_a_group_fetches_again_after_a_crash_and_skips_by_reset_and_deletion(lab: Lab, topic: str) -> None:
    send(lab, topic, 10)
    assert len(read(lab, topic, topic, commit=6)) == 10
    assert len(read(lab, topic, topic, commit=10)) == 4
    send(lab, topic, 10)
    lab.reset_offsets(topic, topic, offset=13)
    assert lab.ledger(topic).groups[topic].skipped.ranges == {0: (range(10, 13),)}
    lab.delete_records({f"{topic}-0": 15})
    assert len(read(lab, topic, topic)) == 5
    counts = lab.ledger(topic)
    assert (counts.groups[topic].fetched_again.ranges, counts.groups[topic].skipped, counts.lost) == ({0: (range(6, 10),)}, 5, 0)


def test_a_running_consumer_that_resets_to_the_end_skips_at_once(lab: Lab, topic: str) -> None:
    send(lab, topic, 2)
    read(lab, topic, topic, commit=1)
    config = {"bootstrap.servers": lab.bootstrap_servers, "group.id": topic, "auto.offset.reset": "latest", "enable.auto.commit": False}
    with closing(confluent.Consumer(config | {"fetch.wait.max.ms": 10, "log_level": 0})) as consumer:
        consumer.assign([confluent.TopicPartition(topic, 0)])
        assert len(consumer.consume(1, 120)) == 1
        wait_for(lambda: lab.ledger(topic).groups[topic].fetched_again > 0, "the report of its fetch")
        lab.add_rule("Fetch", topic=topic, error="OFFSET_NOT_AVAILABLE")
        wait_for(lambda: lab.rules()[0].hits > 0, "a rejected fetch")
        send(lab, topic, 6)
        lab.delete_records({f"{topic}-0": 4})
        lab.clear_rules()
        wait_for(lambda: consumer.poll(0) is None and lab.ledger(topic).groups[topic].skipped > 2, "the reset")
    assert lab.ledger(topic).groups[topic].skipped.ranges == {0: (range(2, 8),)}


def test_transaction_markers_are_no_records(lab: Lab, topic: str) -> None:
    producer = confluent.Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": topic, "log_level": 0})
    producer.init_transactions(120)
    producer.begin_transaction()
    producer.produce(topic, b"order")
    producer.commit_transaction(120)
    wait_for(lambda: read(lab, topic, "waiting"), "the transaction's marker")
    assert [len(read(lab, topic, topic, commit=1)) for _ in range(2)] == [1, 0]
    assert (summary(lab.ledger(topic)), lab.ledger(topic).groups[topic].fetched_again) == ((1, 0, 0, 0, 0), 0)


@pytest.mark.thorough
def test_aborted_records_and_the_gaps_of_compaction_are_not_fetched_again(lab: Lab, topic: str) -> None:
    producer = confluent.Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": topic, "log_level": 0})
    producer.init_transactions(120)
    for end, keys in ((producer.abort_transaction, "xy"), (producer.commit_transaction, "abaab")):
        producer.begin_transaction()
        for key in keys:
            producer.produce(topic, b"order", key=key)
        producer.flush(120)
        end(120)
    wait_for(lambda: read(lab, topic, "waiting"), "the transaction's marker")
    assert [len(read(lab, topic, topic)) for _ in range(2)] == [5, 5]
    assert str(lab.ledger(topic).groups[topic].fetched_again) == "5"
    lab.alter_topic(topic, {"cleanup.policy": "compact"})
    lab.roll_log(topic)
    lab.clean_log(topic)
    assert len(read(lab, topic, topic)) == 2
    assert str(lab.ledger(topic).groups[topic].fetched_again) == "7"


def test_a_deleted_topic_and_a_cleared_ledger_begin_again(lab: Lab, topic: str) -> None:
    for start_again in (lab.clear_ledger, lambda: (lab.delete_topic(topic), lab.create_topic(topic, partitions=1))):
        with Wire(lab.bootstrap_servers, "shop") as wire:
            wire.ask(produce(topic, b"a"))
        assert lab.ledger(topic).acknowledged == 1
        start_again()
        assert (summary(lab.ledger(topic)), lab.ledger(topic).producers) == ((0, 0, 0, 0, 0), {})
    with pytest.raises(HostError, match="Topic None does not exist"):
        lab.ledger(None)  # type: ignore[arg-type]


@pytest.mark.expects_warnings
@pytest.mark.parametrize("isolation", ["thread", "process"])
@pytest.mark.thorough
def test_a_power_loss_loses_what_was_acknowledged_until_then(isolation: Any, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "kafkalab.engine.events")
    with Lab(brokers=1, controllers=1, isolation=isolation, config=TEST_SETTINGS) as lab:
        lab.create_topic("orders", partitions=1)
        with Wire(lab.bootstrap_servers, "shop") as wire:
            wire.ask(*(produce("orders", b"%d" % number) for number in range(5)))
            lab.power_loss(1)
        lab.restart(1)
        lost = wait_for(lambda: lab.ledger("orders").lost or None, "the broker's next leader epoch")
        assert (str(lost), lost.entries[0].cause) == ("5", "not_on_disk")
    assert "orders-0: 5 acknowledged records lost: broker 1 had not flushed the records to disk" in caplog.text


@pytest.mark.thorough
def test_a_kill_accounts_for_the_in_flight_request_of_a_closed_connection() -> None:
    config = {**TEST_SETTINGS, "broker.session.timeout.ms": 600_000, "replica.lag.time.max.ms": 600_000}
    with Lab(brokers=2, controllers=1, config=config) as lab:
        lab.create_topic("orders", partitions=1, replication_factor=2)
        leader = lab.describe().leader("orders", 0)
        lab.pause(3 - leader)
        with Wire(lab.describe().node(leader).address, "shop") as wire:
            for value, timeout_ms in ((b"a", 300), (b"b", 600_000)):
                api_key, version, body = produce("orders", value, acks=-1)
                wire.send((api_key, version, {**body, "timeout": timeout_ms}))
        wait_for(lambda: lab.describe().partition("orders", 0).log_end_offsets.get(leader) == 2, "the second append")
        lab.kill(leader)
        assert lab.ledger("orders").in_doubt.offsets == [(0, 0), (0, 1)]
        lab.resume(3 - leader)


@pytest.mark.thorough
def test_restarting_the_leader_of_an_idle_producer_keeps_counts_exact() -> None:
    with Lab(brokers=1, controllers=1, config=TEST_SETTINGS) as lab:
        lab.create_topic("orders", partitions=1)
        with Wire(lab.bootstrap_servers, "shop") as wire:
            wire.ask(produce("orders", b"a"))
            lab.stop(1)
        lab.restart(1)
        assert list(map(str, summary(lab.ledger("orders")))) == ["1", "0", "0", "0", "0"]


@pytest.mark.thorough
@pytest.mark.expects_warnings
@pytest.mark.parametrize(("is_ours", "expected"), [(True, "2"), (False, "at least 1")])
def test_only_a_kill_from_outside_leaves_a_gap(is_ours: bool, expected: str) -> None:
    with Lab(brokers=1, controllers=1, isolation="process", config=TEST_SETTINGS) as lab:
        lab.create_topic("orders", partitions=1)
        with Wire(lab.bootstrap_servers, "shop") as wire:
            wire.ask(produce("orders", b"a"))
            assert lab.ledger("orders").acknowledged == 1
            if is_ours:
                wire.ask(produce("orders", b"b"))
                lab.kill(1)
            else:
                pid = lab.describe().node(1).pid
                assert pid is not None and pid != os.getpid()
                os.kill(pid, getattr(signal, "SIGKILL", signal.SIGTERM))
        wait_for(lambda: lab.describe().node(1).state in ("killed", "crashed"), "the end of the process")
        assert str(lab.ledger("orders").acknowledged) == expected


@pytest.mark.thorough
def test_a_cluster_in_another_process_gives_its_ledger() -> None:
    with closing(RemoteClusterHost(ClusterOptions(brokers=1, controllers=1, port=0))) as host:
        host.start()
        host.create_topic("orders", partitions=1)
        with Wire(host.bootstrap_servers, "shop") as wire:
            wire.ask(produce("orders", b"a"))
        assert host.ledger("orders").acknowledged.offsets == [(0, 0)]
        host.clear_ledger()
        assert host.ledger("orders").acknowledged == 0
