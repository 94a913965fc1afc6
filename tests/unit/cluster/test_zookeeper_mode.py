"""Tests for a lab in ZooKeeper mode: startup, snapshots and node commands."""

import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import pytest
from confluent_kafka import Producer

from kafkalab import HostError, Lab
from kafkalab.cluster.attached.host import AttachedCluster
from kafkalab.cluster.commands.cluster import parse_order
from kafkalab.cluster.saved.folders import copy_cluster, delete_cluster
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.clients.consuming import read_to_end
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.thorough import thorough
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.expects_warnings

QUICK = {"zookeeper.session.timeout.ms": 2_000, "tickTime": 125, "initLimit": 80, "replica.lag.time.max.ms": 3_000}
PACKAGES = tuple(f"kafkalab.engine.{name}" for name in ("zookeeper", "server.zookeeper"))


def write(lab: Lab, value: str) -> None:
    errors = []
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "enable.idempotence": True, "log_level": 0})
    producer.produce("orders", value, partition=0, on_delivery=lambda error, _: errors.append(error))
    producer.flush(WAIT_S)
    assert errors == [None]


def children(lab: Lab, path: str) -> list[str] | None:
    said = run_tool("zookeeper-shell", "--json", lab.zookeeper_connect, "ls", path)
    return None if said.code else json_lines(said)[0]["children"]


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(zookeeper=3, config=QUICK) as lab:
        lab.create_topic("orders", partitions=1)
        write(lab, "before")
        yield lab


@pytest.mark.integration
def test_a_kraft_cluster_loads_nothing_of_zookeeper_mode() -> None:
    code = (
        "import sys, kafkalab, kafkalab.cli, kafkalab.cli.serve\n"
        "with kafkalab.Lab(brokers=1, controllers=1) as lab: lab.create_topic('orders')\n"
        f"print([name for name in sys.modules if name.startswith({PACKAGES})])"
    )
    assert subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=WAIT_S, check=True).stdout == "[]\n"


@pytest.mark.real_timeouts
def test_the_snapshot_names_the_leader_and_the_controller_and_senseless_commands_are_rejected(lab: Lab) -> None:
    lab.wait_until_healthy()
    cluster = lab.describe()
    assert (lab.broker_ids, lab.controller_ids, lab.zookeeper_ids) == ((1, 2, 3), (), (201, 202, 203))
    assert sorted(str(cluster.node(node_id).quorum_state) for node_id in lab.zookeeper_ids) == ["following", "following", "leading"]
    assert cluster.zookeeper_leader in lab.zookeeper_ids and children(lab, "/brokers/ids") == ["1", "2", "3"]
    assert f'"brokerid":{cluster.controller},' in run_tool("zookeeper-shell", lab.zookeeper_connect, "get", "/controller").out
    for order, said in {
        "add-controller": "while the cluster uses ZooKeeper",
        "remove-controller 201": "only a dedicated controller",
        "remove-broker 201": "which cannot be resized",
        "set-rack 201 a": "only brokers have a rack",
        "fill-disk 201 2": "no log directory 2",
        "cut 201 201": "two different endpoints",
    }.items():
        with pytest.raises(HostError, match=said):
            parse_order(order).execute(lab)
    with pytest.raises(HostError, match="201"):
        lab.read_records(201, "orders", 0, 0, 1)
    with closing(AttachedCluster(lab.bootstrap_servers, TelemetryHub(), is_read_only=False)) as attached:
        attached.create_topic("from-outside", 2)
        assert attached.describe().controller == cluster.controller


@pytest.mark.thorough
def test_a_controller_that_is_isolated_from_zookeeper_alone_is_replaced_and_returns(lab: Lab) -> None:
    old = lab.describe().controller
    parse_order(f"isolate {old} zookeeper").execute(lab)
    wait_for(lambda: lab.describe().controller not in (old, -1) and lab.describe().node(old).fenced, "another controller")
    assert str(old) not in (children(lab, "/brokers/ids") or [str(old)])
    lab.heal(old, "zookeeper")
    lab.wait_until_healthy()
    write(lab, "after")
    assert read_to_end(lab.bootstrap_servers, "orders") == [b"before", b"after"]


def _restart(lab: Lab, node_id: int) -> None:
    lab.heal_disk(node_id)
    lab.restart(node_id)


@pytest.mark.parametrize(
    ("order", "undo"),
    [
        ("kill {}", _restart),
        thorough("stop {}", _restart),
        thorough("power-loss {} 7", _restart),
        thorough("break-disk {}", _restart),
        thorough("fill-disk {}", _restart),
        thorough("pause {}", Lab.resume),
        thorough("isolate {}", Lab.heal),
    ],
)
@pytest.mark.real_timeouts
def test_another_server_leads_after_each_fault_of_the_leader(lab: Lab, order: str, undo: Callable[[Lab, int], None]) -> None:
    old = lab.describe().zookeeper_leader
    parse_order(order.format(old)).execute(lab)
    lab.create_topic("during")
    wait_for(lambda: lab.describe().zookeeper_leader not in (old, -1), "another leader")
    undo(lab, old)
    lab.wait_until_healthy()
    assert "during" in run_tool("zookeeper-shell", lab.describe().node(old).address, "ls", "/brokers/topics").out


@pytest.mark.thorough
def test_a_jump_of_the_leaders_clock_expires_no_session(lab: Lab) -> None:
    before = lab.describe()
    lab.jump_clock(before.zookeeper_leader, 3_600)
    lab.create_topic("later")
    assert [node.broker_epoch for node in lab.describe().nodes] == [node.broker_epoch for node in before.nodes]


@pytest.mark.thorough
def test_a_broker_is_replaced_by_a_new_one(lab: Lab) -> None:
    old = lab.describe().controller
    assert lab.add_broker() == 4
    lab.remove_broker(old)
    left = sorted({1, 2, 3, 4} - {old})
    assert children(lab, "/brokers/ids") == list(map(str, left))
    assert all(sorted(partition.replicas) == left for partition in lab.create_topic("new", 4).partitions)
    assert read_to_end(lab.bootstrap_servers, "orders") == [b"before"]


@pytest.mark.real_timeouts
def test_without_a_majority_the_cluster_says_that_it_cannot_become_ready() -> None:
    with Lab(brokers=1, zookeeper=1, config=QUICK) as lab:
        lab.kill(201)
        lab.kill(1)
        lab.restart(1)
        with pytest.raises(HostError, match="0 of 1 ZooKeeper nodes are still available"):
            lab.wait_until_ready()


@pytest.mark.parametrize("options", [{}, thorough({"isolation": "process"}), thorough({"log_dirs": 2})], ids=str)
@pytest.mark.real_timeouts
def test_a_directory_and_its_copy_keep_their_records_and_are_deleted_whole(tmp_path: Path, options: dict[str, object]) -> None:
    first, copy = tmp_path / "first", tmp_path / "copy"
    with Lab(brokers=1, zookeeper=1, data_dir=first, config=QUICK, **options) as lab:
        lab.create_topic("orders")
        write(lab, "kept")
    copy_cluster(first, copy, lambda done, total: None)
    assert not delete_cluster(first) and not first.exists()
    with Lab(brokers=1, zookeeper=1, data_dir=copy, config=QUICK, **options) as lab:
        assert read_to_end(lab.bootstrap_servers, "orders") == [b"kept"]


@pytest.mark.thorough
def test_exec_tells_its_command_where_zookeeper_is() -> None:
    kafkalab = [sys.executable, "-m", "kafkalab"]
    command = [*kafkalab, "exec", "--zookeeper", "1", "--", *kafkalab, "zookeeper-shell", "{zookeeper}", "ls", "/brokers/ids"]
    assert subprocess.run(command, capture_output=True, text=True, timeout=WAIT_S, check=True).stdout.endswith("\n[1]\n")


@pytest.mark.thorough
@pytest.mark.kafkalab(zookeeper=1, topics="orders")
@pytest.mark.parametrize("turn", [1, 2])
def test_the_fixture_has_no_znodes_of_another_test(kafkalab: Lab, turn: int) -> None:
    assert run_tool("zookeeper-shell", kafkalab.zookeeper_connect, "create", "/mine").code == 0
    assert "orders" in (children(kafkalab, "/brokers/topics") or [])
