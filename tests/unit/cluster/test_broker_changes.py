"""Tests for adding and removing brokers in a running cluster."""

import socket
from pathlib import Path
from random import Random

import pytest

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.evacuation import plan_evacuation
from kafkalab.cluster.local import resizing
from kafkalab.cluster.plan.layout import ClusterPlan, plan, with_broker, without_node
from kafkalab.cluster.plan.listeners import plan_listeners
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import BrokerKey, BrokerLevel, PartitionKey, PartitionLevel
from kafkalab.lab.api import Lab
from tests.support.clients.steady_load import Load, check
from tests.support.ports import free_port

QUICK = {"broker.heartbeat.interval.ms": 100, "offsets.topic.num.partitions": 1}


@pytest.mark.integration
def test_a_broker_replaces_another_under_load_and_the_directory_remembers(tmp_path: Path) -> None:
    with Lab(brokers=2, controllers=1, data_dir=tmp_path, config=QUICK) as lab:
        with pytest.raises(HostError, match=r"default\.replication\.factor is 2"):
            lab.remove_broker(1)
        lab.create_topic("orders", 3, 2)
        for node_id, reason in ((1, "can host the replica of orders-0"), (101, "is a controller"), (7, "Node 7 does not exist")):
            with pytest.raises(HostError, match=reason):
                lab.remove_broker(node_id)
        with Load(lab.bootstrap_servers, "orders") as load:
            load.wait_for(30)
            assert lab.add_broker("east") == 3
            lab.delay(1, 3, 1)
            lab.remove_broker(1)
            load.wait_for(30)
        lab.heal()
        assert {frozenset(partition.replicas) for partition in lab.describe().topics["orders"].partitions} == {frozenset({2, 3})}
        assert BrokerKey(1) not in lab.hub.levels() and not (tmp_path / "broker-1").exists()
    with Lab(brokers=2, controllers=1, data_dir=tmp_path, config=QUICK) as lab:
        assert lab.broker_ids == (2, 3)
        added = lab.hub.levels()[BrokerKey(3)]
        assert isinstance(added, BrokerLevel) and added.rack == "east"
        check(lab.bootstrap_servers, "orders", load)


@pytest.mark.expects_warnings  # killed brokers wait for their old sessions
@pytest.mark.parametrize("moment", ["moving", "unregistered"])
@pytest.mark.thorough
def test_a_removal_that_a_kill_interrupts_can_be_repeated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, moment: str) -> None:
    def die(*_: object) -> None:
        raise HostError("killed")

    with Lab(brokers=1, controllers=1, data_dir=tmp_path, config=QUICK) as lab, monkeypatch.context() as patch:
        lab.create_topic("orders", 2, 1)
        with Load(lab.bootstrap_servers, "orders") as load:
            load.wait_for(30)
        lab.add_broker()
        if moment == "moving":
            lab.isolate(1, 2)
            with pytest.raises(HostError, match="still being moved"):
                lab.remove_broker(1, timeout=0.1)
        else:
            patch.setattr(resizing, "without_node", die)
            with pytest.raises(HostError, match="killed"):
                lab.remove_broker(1)
        lab.kill_all()
    with Lab(brokers=1, controllers=1, data_dir=tmp_path, config=QUICK) as lab:
        assert lab.broker_ids == (1, 2)
        lab.remove_broker(1)
        check(lab.bootstrap_servers, "orders", load)
        with pytest.raises(HostError, match="only broker"):
            lab.remove_broker(2)


@pytest.mark.thorough
def test_a_dead_broker_is_replaced_after_the_quorum_has_changed() -> None:
    with Lab(brokers=2, controllers=1, config=QUICK, isolation="process") as lab:
        lab.create_topic("orders", 2, 2)
        lab.add_controller()
        with Load(lab.bootstrap_servers, "orders") as load:
            load.wait_for(30)
            lab.kill(1)
            lab.add_broker()
            lab.remove_broker(1)
        lab.wait_until_healthy()
        check(lab.bootstrap_servers, "orders", load)


def _levels(racks: str, *replicas: tuple[int, ...]) -> dict[LevelKey, Level]:
    levels: dict[LevelKey, Level] = {PartitionKey("t", i): PartitionLevel(ids[0], 0, 0, ids, ids) for i, ids in enumerate(replicas)}
    for node_id, rack in enumerate(racks, 1):
        levels[BrokerKey(node_id)] = BrokerLevel(broker_epoch=1, fenced=False, in_controlled_shutdown=False, address="", rack=rack)
    return levels


def test_replicas_go_to_another_rack_and_then_to_the_emptiest_broker() -> None:
    moves = plan_evacuation(1, _levels("abbaa", (1, 2), (2, 1), (2,)), running={1, 2, 3, 4, 5})
    assert list(moves.values()) == [(4, 2), (2, 5)]


def test_a_dead_broker_with_the_only_copy_stays() -> None:
    with pytest.raises(HostError, match="No running broker has a complete copy of t-1"):
        plan_evacuation(1, _levels("aaa", (1, 2), (1,)), running={2, 3})


@pytest.mark.integration
def test_an_added_broker_takes_the_next_port_or_a_free_one(tmp_path: Path) -> None:
    port = free_port(3)
    listeners, rng = plan_listeners({}, port=port), Random()

    def planned() -> ClusterPlan:
        return plan(tmp_path, brokers=1, controllers=1, combined=False, listeners=listeners, rng=rng)

    with socket.create_server(("127.0.0.1", port + 2)):
        grown = with_broker(tmp_path, with_broker(tmp_path, planned(), listeners, ()), listeners, ())
        assert grown.brokers[1].port == port + 1 and grown.brokers[2].port != port + 2
        without_node(tmp_path, grown, 1)
        with socket.create_server(("127.0.0.1", port)):
            assert [(node.node_id, node.port == port + 1) for node in planned().brokers] == [(2, True), (3, False)]
