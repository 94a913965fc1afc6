"""Tests the status of a client whose partition has no running leader."""

import pytest

from kafkalab.engine.capture.packing import CLOSED
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.ring import ClosingCause, Delivery
from tests.unit.analysis.applications.world import WHO
from tests.unit.analysis.requests.rows import row_of


def kill_broker(world):
    world.event(ev.NodeKilled, node_id=1, cause="")
    world.cluster.applications.by_name["billing.py"].latest.connections.clear()


def look_up_topic(world):
    level = lv.TopicLevel(topic_id="id", partitions=1, replication_factor=1, internal=False, min_insync_replicas=1, order=0)
    world.cluster.take_levels({lv.TopicKey("orders"): level})
    world.send(row_of((ApiKey.METADATA, 4, {"topics": [{"name": "orders"}]}), {}))


def test_a_producer_waits_for_as_long_as_its_only_broker_is_dead(world):
    world.run(5, world.produce)
    kill_broker(world)
    assert world.run(200) == ["waiting"]
    assert world.summary.is_certain
    world.event(ev.NodeResumed, node_id=1, cause="")
    assert world.run(5, world.produce) == ["ok"]


def test_a_producer_that_seldom_writes_may_be_waiting(world, snapshot):
    world.produce()
    world.run(30)
    kill_broker(world)
    assert world.run(100) == ["waiting"]
    assert not world.summary.is_certain
    assert f"{world.summary.status_reason}" == snapshot


def test_a_producer_that_had_closed_its_connections_may_have_finished(world):
    world.run(5, world.produce)
    look_up_topic(world)
    closing = row_of((ApiKey.METADATA, 4, {"topics": []}), delivery=Delivery.LOST)
    closing.api_key = CLOSED
    world.send(closing)
    world.event(ev.NodeKilled, node_id=1, cause="")
    assert world.run(100) == ["waiting"]
    assert not world.summary.is_certain


def test_a_producer_that_starts_during_the_outage_may_be_waiting(world):
    world.event(ev.NodeKilled, node_id=1, cause="")
    look_up_topic(world)
    assert world.run(20) == ["waiting"]
    assert not world.summary.is_certain


def test_a_reader_without_a_group_is_not_ok_either(world):
    world.run(5, world.receive)
    kill_broker(world)
    assert world.run(200) == ["waiting"]


@pytest.mark.parametrize("idle_s", [0, 30])
def test_the_failure_of_another_broker_leaves_a_producer_ok(world, idle_s):
    world.run(5, world.produce)
    world.run(idle_s)
    world.event(ev.NodeKilled, node_id=2, cause="")
    assert world.run(100) == ["ok"]


def test_a_producer_that_exits_during_the_outage_has_exited(world):
    world.run(5, world.produce)
    kill_broker(world)
    world.exit(1)
    assert world.run(5) == ["exited"]


def test_the_exit_of_a_producer_mentions_its_outage(world, snapshot):
    world.run(3, world.produce)
    kill_broker(world)
    world.exit(0)
    world.run(1)
    assert str.__str__(world.summary.status_reason) == snapshot


def lose_connection(world):
    """Close the connection as the death of its broker does."""
    closing = row_of((ApiKey.METADATA, 4, {"topics": []}), delivery=Delivery.LOST)
    closing.api_key = CLOSED
    closing.origin = closing.origin._replace(cause=ClosingCause.BROKER)
    world.event(ev.NodeKilled, node_id=1, cause="")
    world.send(closing)


def test_a_producer_without_a_known_process_has_not_exited_while_its_broker_is_dead(world, monkeypatch):
    monkeypatch.setitem(WHO, "instance", "10.0.0.5")
    look_up_topic(world)
    world.run(5, world.produce)
    lose_connection(world)
    assert world.run(200) == ["waiting"]
    world.event(ev.NodeResumed, node_id=1, cause="")
    assert world.run(100)[-1] == "exited"
