"""Tests that the built-in traffic's methods never block on the cluster, and that its records reach the group."""

import threading
import time
from collections.abc import Callable
from contextlib import closing
from functools import partial
from typing import ClassVar

import pytest
from confluent_kafka import KafkaError, KafkaException

from kafkalab import Lab
from kafkalab.engine.telemetry.hub import HubSubscription
from kafkalab.engine.telemetry.levels import ConnectionLevel, TopicKey
from kafkalab.lab.workload import traffic
from kafkalab.lab.workload.ownership import TopicIds
from kafkalab.lab.workload.status import WorkloadStatus
from kafkalab.lab.workload.traffic import PRODUCER_CLIENT_ID, Workload
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

NOWHERE = "127.0.0.1:1"


def test_start_stop_and_changes_return_at_once_without_a_cluster() -> None:
    workload = Workload(NOWHERE)
    started_at = time.monotonic()
    workload.start()
    workload.start()
    workload.set_rate(500)
    workload.set_acks("1")
    assert workload.is_running
    workload.stop()
    # Waiting for the cluster would take much longer.
    assert time.monotonic() - started_at < traffic.ADMIN_TIMEOUT_S
    assert not workload.is_running
    assert workload.close(timeout=30)
    status = workload.status()
    assert (status.running, status.rate_per_s, status.acks, status.sent) == (False, 500.0, "1", 0)


def test_invalid_rates_and_acks_are_rejected() -> None:
    workload = Workload(NOWHERE)
    with pytest.raises(ValueError, match="the rate must be between 0 and 50000 records per second, not -1"):
        workload.set_rate(-1)
    with pytest.raises(ValueError, match="acks must be 0, 1 or all, not '7'"):
        workload.set_acks("7")


class _LosingProducer:
    """A fake producer. The first instance fails with a fatal error, as a real producer would after acknowledged records are lost. Later
    instances work normally.
    """

    made: ClassVar[list[_LosingProducer]] = []
    replaced: ClassVar[threading.Event] = threading.Event()

    def __init__(self, settings: object) -> None:
        self.made.append(self)
        if len(self.made) == 2:
            self.replaced.set()
        self.is_closed = False
        self.sent = threading.Event()

    def produce(self, *record: object, **_: object) -> None:
        self.sent.set()

    def _fail(self) -> int:
        if self is self.made[0]:
            raise KafkaException(KafkaError(KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER, "sequence desynchronization", fatal=True))
        return 0

    def poll(self, timeout: float) -> int:
        return self._fail()

    def flush(self, timeout: float) -> int:
        return self._fail()

    def purge(self) -> None:
        pass

    def __len__(self) -> int:
        return 0

    def close(self) -> None:
        self.is_closed = True


def test_a_producer_with_a_fatal_error_is_replaced(monkeypatch: pytest.MonkeyPatch) -> None:
    _LosingProducer.made.clear()
    monkeypatch.setattr("kafkalab.lab.workload.programs.producer.Producer", _LosingProducer)
    monkeypatch.setattr(TopicIds, "current", lambda self: {"given": "its-id"})
    monkeypatch.setattr(traffic, "SAMPLE_CONSUMERS", ())
    workload = Workload(NOWHERE, topic="given", group_id="given", rate_per_s=500)
    workload.start()
    assert _LosingProducer.replaced.wait(30)
    assert _LosingProducer.made[1].sent.wait(30)
    assert _LosingProducer.made[0].is_closed and "OUT_OF_ORDER_SEQUENCE_NUMBER" in workload.status().last_error
    assert workload.close(timeout=30)
    assert _LosingProducer.made[1].is_closed


def until(workload: Workload, reader: HubSubscription, settled: Callable[[WorkloadStatus], bool]) -> None:
    """Wait for a status, rechecking after each telemetry update that the traffic causes."""
    while not settled(workload.status()):
        assert not workload.status().stop_reason
        assert reader.wait_changed(30), workload.status()
        reader.drain()


def test_a_stopped_consumer_leaves_its_group_and_a_crashed_one_does_not() -> None:
    config = {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}
    with Lab(brokers=1, controllers=1, port=0, config=config) as lab, closing(Workload(lab.bootstrap_servers)) as workload:

        def readers() -> list[str]:
            group = lab.describe().groups.get(traffic.ANALYTICS_GROUP_ID)
            return [member.member_id for member in group.members if member.assignment] if group else []

        def is_connected(client_id: str) -> bool:
            return any(isinstance(level, ConnectionLevel) and level.client_id == client_id for level in lab.hub.levels().values())

        with pytest.raises(ValueError, match="no client 'demo-reader'"):
            workload.set_client_state("demo-reader", "stopped")
        workload.start()
        wait_for(lambda: readers() or None, "the reader to join")
        workload.set_client_state("demo-reader", "stopped")
        wait_for(lambda: not readers(), "the reader to leave")
        workload.set_client_state("demo-reader", "running")
        members = wait_for(lambda: readers() or None, "the reader to join again")
        for client_id in ("demo-reader", PRODUCER_CLIENT_ID):
            wait_for(partial(is_connected, client_id), "a connection")
            workload.set_client_state(client_id, "crashed")
            wait_for(lambda client_id=client_id: not is_connected(client_id), "the connections to close")
        assert readers() == members
        sent = workload.status().sent
        workload.set_client_state(PRODUCER_CLIENT_ID, "running")
        wait_for(lambda: workload.status().acknowledged > sent, "new records")
        assert [client.client_id for client in workload.status().clients if client.state != "running"] == ["demo-reader"]


def test_records_flow_through_a_real_cluster_and_to_a_group_of_four() -> None:
    with Lab() as lab:
        reader = lab.hub.open_reader()
        workload = Workload(lab.bootstrap_servers, rate_per_s=500)
        workload.start()
        until(workload, reader, lambda status: status.consumed >= 200)
        assert len(lab.describe().topics["demo-orders"].partitions) == 3
        while len(lab.describe().groups["demo-billing"].members) < 4:
            assert reader.wait_changed(30)
            reader.drain()
        for acks in ("1", "0"):
            workload.set_acks(acks)
            while not any(isinstance(level, ConnectionLevel) and level.acks == int(acks) for level in lab.hub.levels().values()):
                assert reader.wait_changed(30)
                reader.drain()
            reached = workload.status().acknowledged + 100
            until(workload, reader, lambda status, reached=reached: status.acknowledged >= reached)  # type: ignore[misc]
        workload.stop()
        workload.start()
        reached = workload.status().consumed + 100
        until(workload, reader, lambda status: status.consumed >= reached)
        assert workload.close(30)
        status = workload.status()
        assert status.failed == 0 and not status.running
        assert not [str(finding) for finding in lab.findings() if finding.is_warning or finding.kind == "acks-all-one-replica"]
        assert lab.hub.levels()[TopicKey("demo-orders")].min_insync_replicas == 2
        # The connections are closed immediately, without waiting for the garbage collector.
        while any(isinstance(level, ConnectionLevel) and level.client_id == PRODUCER_CLIENT_ID for level in lab.hub.levels().values()):
            assert reader.wait_changed(30), "the producer's connections stay open"
            reader.drain()
