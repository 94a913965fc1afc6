"""Tests that queries include what the cluster has acknowledged, and that no node can make them hang."""

import os
import signal
import sys
import threading
from concurrent.futures import Future
from contextlib import closing, suppress

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from kafkalab import Lab
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes import telemetry_flush
from kafkalab.engine.server.node_runner import NodeRunner
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

ROUNDS = range(1, 21)
"""A periodic report can make a single round pass by chance."""
in_threads = pytest.mark.parametrize("isolation", ["thread"])


@pytest.fixture(params=["thread", "process"])
def isolation(request):
    return request.param


@pytest.fixture
def lab(isolation):
    with Lab(brokers=1, controllers=1, isolation=isolation, fast=True) as lab:
        lab.create_topic("orders", partitions=1)
        yield lab


def config_of(lab):
    return {"bootstrap.servers": lab.bootstrap_servers, "log_level": 0}


def commit(lab, group):
    with closing(Consumer({**config_of(lab), "group.id": group})) as consumer:
        consumer.commit(offsets=[TopicPartition("orders", 0, 7)], asynchronous=False)


def high_watermark(lab):
    return lab.describe().partition("orders", 0).high_watermark


def test_a_snapshot_includes_acknowledged_writes_and_commits(lab):
    for number in ROUNDS:
        lab.produce("orders", "tea")
        assert high_watermark(lab) == number
        commit(lab, f"readers-{number}")
        assert lab.describe().groups[f"readers-{number}"].committed == {("orders", 0): 7}


@pytest.mark.parametrize("fault", ["kill", "pause", "power_loss"])
def test_a_snapshot_includes_the_last_commit_before_a_fault(lab, fault):
    with closing(Consumer({**config_of(lab), "group.id": "readers"})) as consumer:
        for offset in ROUNDS:
            consumer.commit(offsets=[TopicPartition("orders", 0, offset)], asynchronous=False)
        getattr(lab, fault)(1)
    assert lab.describe().groups["readers"].committed == {("orders", 0): ROUNDS[-1]}


def test_a_snapshot_includes_what_a_busy_broker_acknowledged_before_its_pause(lab):
    acknowledged = []
    config = {**config_of(lab), "linger.ms": 0, "batch.num.messages": 1, "max.in.flight": 1}
    producer = Producer(config, on_delivery=lambda error, record: acknowledged.append(record))
    for _ in ROUNDS:
        for _ in range(100):
            producer.produce("orders", b"tea")
        producer.poll(WAIT_S)
        lab.pause(1)
        producer.poll(0)
        assert high_watermark(lab) >= len(acknowledged)
        lab.resume(1)
        assert producer.flush(WAIT_S) == 0


def test_a_command_knows_a_topic_that_a_client_has_just_created(lab):
    admin = AdminClient(config_of(lab))
    for number in ROUNDS:
        topic = f"new-{number}"
        admin.create_topics([NewTopic(topic, 1)])[topic].result(WAIT_S)
        if number % 2:
            lab.elect_leaders(topic)
        else:
            with pytest.raises(HostError, match="no partition 5"):
                lab.roll_log(topic, 5)


def test_a_request_is_held_as_soon_as_its_rule_has_fired(lab):
    producer = Producer(config_of(lab))
    rule = lab.add_rule("Produce", hold=True)
    for number in ROUNDS:
        producer.produce("orders", b"tea")
        lab.wait_for_hits(rule.id, number)
        (held,) = lab.held()
        lab.release(held.id)
        assert producer.flush(WAIT_S) == 0


@in_threads
def test_a_blocked_node_delays_one_query_and_is_asked_again_when_it_responds(lab, monkeypatch):
    runner = lab._supervisor.node(1).runner
    unblocked = threading.Event()
    with suppress(TimeoutError):
        runner.visit(lambda node: unblocked.wait(), timeout=0)
    try:
        monkeypatch.setattr(telemetry_flush, "REPORT_WAIT_S", 0)
        assert lab.ledger("orders").acknowledged == 0
        monkeypatch.setattr(telemetry_flush, "REPORT_WAIT_S", 3600)
        assert lab.describe().node(1).is_running
    finally:
        unblocked.set()
    for number in ROUNDS:
        lab.produce("orders", "tea")
        assert high_watermark(lab) == number


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no SIGSTOP")
@pytest.mark.parametrize("isolation", ["process"])
def test_queries_do_not_fill_the_pipe_of_a_frozen_process(lab, monkeypatch):
    pid = lab.describe().node(1).pid
    monkeypatch.setattr(telemetry_flush, "REPORT_WAIT_S", 0)
    os.kill(pid, signal.SIGSTOP)
    try:
        for _ in range(1_000):
            assert lab.held() == []
    finally:
        os.kill(pid, signal.SIGCONT)


@in_threads
@pytest.mark.parametrize("fault", ["kill", "pause"])
def test_a_fault_ends_the_wait_for_a_node(lab, monkeypatch, fault):
    def strike():
        getattr(lab, fault)(1)
        return Future()

    with monkeypatch.context() as patch:
        patch.setattr(telemetry_flush, "REPORT_WAIT_S", 3600)
        patch.setattr(lab._supervisor.node(1).runner, "request_telemetry", strike)
        assert not lab.describe().node(1).is_running


@in_threads
def test_polling_does_not_interrupt_the_nodes(lab, monkeypatch):
    asked = []
    request_telemetry = NodeRunner.request_telemetry

    def note(runner):
        asked.append(runner.spec.node_id)
        return request_telemetry(runner)

    monkeypatch.setattr(NodeRunner, "request_telemetry", note)
    lab.produce("orders", "tea")
    wait_for(lambda: lab.describe(sync=False).partition("orders", 0).high_watermark == 1, "the periodic report")
    assert asked == []
    with pytest.raises(HostError):
        lab.wait_for_group("absent", timeout=0.2)
    assert sorted(asked) == sorted(lab.node_ids)
