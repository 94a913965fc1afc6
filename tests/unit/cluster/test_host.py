"""Tests for the host's commands, node states and telemetry, with fake nodes."""

import errno
import shutil
import sys
import threading
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from kafkalab.cluster.errors import ClusterStartError, DataDirInUse, HostError
from kafkalab.cluster.local.launch import MANY_LOGS
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.ports import REFUSES_AT_HELD_PORTS, is_port_free
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.telemetry.events import NodeCrashed, NodeKilled, NodePaused, NodeResumed, NodeStopped
from kafkalab.engine.telemetry.hub import HubSubscription
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import (
    BrokerKey,
    BrokerLevel,
    PartitionKey,
    PartitionLevel,
    QuorumKey,
    ReplicaKey,
    ReplicaLevel,
    TopicKey,
    TopicLevel,
)
from kafkalab.lab.cluster import ClusterHost
from tests.support.fakes.fake_nodes import FakeCluster, FakeRunner

pytestmark = pytest.mark.integration


@pytest.fixture
def cluster() -> FakeCluster:
    return FakeCluster()


@pytest.fixture
def host(cluster: FakeCluster, tmp_path: Path) -> Iterator[ClusterHost]:
    host = ClusterHost(ClusterOptions(data_dir=tmp_path / "data"), runner_factory=cluster)
    yield host
    host.close()


def test_controllers_start_before_brokers(host: ClusterHost, cluster: FakeCluster) -> None:
    host.start()
    assert [runner.spec.node_id for runner in cluster.lives] == [101, 102, 103, 1, 2, 3]
    assert host.broker_ids == (1, 2, 3)
    assert host.controller_ids == (101, 102, 103)
    assert all(node.state == "running" for node in host.describe().nodes)


@pytest.mark.parametrize("logs", [MANY_LOGS - 1, MANY_LOGS])
def test_brokers_with_many_logs_wait_for_an_active_controller(
    logs: int, host: ClusterHost, cluster: FakeCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for number in range(logs):
        (tmp_path / "data" / "broker-2" / f"t-{number}").mkdir(parents=True)
    waited: list[list[int]] = []
    open_reader = host.hub.open_reader

    def opened(**options: int) -> HubSubscription:
        waited.append([runner.spec.node_id for runner in cluster.lives])
        # A new active controller reports the brokers that it knows.
        level = BrokerLevel(broker_epoch=7, fenced=False, in_controlled_shutdown=False, address="127.0.0.1:1", rack=None)
        cluster.runners[101].sink.level(BrokerKey(2), level)
        return open_reader(**options)

    monkeypatch.setattr(host.hub, "open_reader", opened)
    # Its reader is not a wait.
    monkeypatch.setattr(host._breakpoints, "start", lambda: None)
    host.start()
    assert waited == ([[101, 102, 103]] if logs == MANY_LOGS else [])
    assert [runner.spec.node_id for runner in cluster.lives] == [101, 102, 103, 1, 2, 3]


@pytest.mark.skipif(sys.platform != "linux", reason="this system does not allow listening on a reserved port")
def test_no_other_program_gets_a_port_once_it_is_planned(host: ClusterHost, cluster: FakeCluster, monkeypatch: pytest.MonkeyPatch) -> None:
    """Clusters that start concurrently must not choose the same port. Seconds can pass between choosing a port and binding it."""
    free: list[tuple[bool, bool]] = []
    start = FakeRunner.start

    def look(runner: FakeRunner) -> None:
        port = runner.spec.broker_port or runner.spec.controller_port
        assert port is not None
        free.append((is_port_free(runner.spec.host, port), is_port_free(runner.spec.host, port, unused=True)))
        start(runner)

    monkeypatch.setattr(FakeRunner, "start", look)
    host.start()
    assert free == [(True, not REFUSES_AT_HELD_PORTS)] * 6, "its node can listen there, and others look elsewhere"
    ports = [runner.spec.broker_port or runner.spec.controller_port or 0 for runner in cluster.lives]
    assert all(is_port_free("127.0.0.1", port, unused=True) for port in ports), "a port with a listener is not held"


def test_brokers_stop_before_controllers(host: ClusterHost, cluster: FakeCluster) -> None:
    host.start()
    host.close()
    assert sorted(cluster.order_of_ends[:3]) == [1, 2, 3]
    assert all("stop" in cluster.runners[node_id].steps for node_id in (1, 2, 3, 101))
    assert all("end" in cluster.runners[node_id].steps for node_id in (102, 103)), "no controller is left to take over from them"


def test_all_nodes_get_the_same_quorum_and_lab_configs(cluster: FakeCluster, tmp_path: Path) -> None:
    host = ClusterHost(
        ClusterOptions(brokers=2, controllers=1, data_dir=tmp_path, config={"min.insync.replicas": "2"}), runner_factory=cluster
    )
    host.start()
    specs = [runner.spec for runner in cluster.lives]
    assert {tuple(spec.voters) for spec in specs} == {(101,)}
    assert specs[0].config["default.replication.factor"] == "2"
    assert specs[0].config["min.insync.replicas"] == "2"
    assert host.bootstrap_servers == ",".join(f"127.0.0.1:{spec.broker_port}" for spec in specs if spec.broker_port)
    host.close()


def test_a_wrong_setting_is_rejected_before_anything_is_made(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match=r"num\.partitons"):
        ClusterHost(ClusterOptions(data_dir=tmp_path / "data", config={"num.partitons": "3"}))
    with pytest.raises(ConfigError, match=r"node\.id cannot be set"):
        ClusterHost(ClusterOptions(data_dir=tmp_path / "data", config={"node.id": "3"}))
    assert not (tmp_path / "data").exists()


@pytest.mark.expects_warnings
def test_a_node_that_does_not_start_leaves_the_others_running(host: ClusterHost, cluster: FakeCluster) -> None:
    cluster.start_failures[2] = "meta.properties, line 3: no directory.id"
    reader = host.hub.open_reader()
    with pytest.raises(ClusterStartError) as caught:
        host.start()
    assert caught.value.failures == {2: "meta.properties, line 3: no directory.id"}
    states = {node.node_id: node.state for node in host.describe().nodes}
    assert states == {1: "running", 2: "crashed", 3: "running", 101: "running", 102: "running", 103: "running"}
    assert [type(event) for event in reader.drain()[0]] == [NodeCrashed]


def test_a_kill_is_reported_with_its_cause_and_clears_the_nodes_gauges(host: ClusterHost, cluster: FakeCluster) -> None:
    host.start()
    sink = cluster.runners[2].sink
    replica = ReplicaLevel(is_leader=True, leader_epoch=0, log_start_offset=0, log_end_offset=5, high_watermark=5, size_bytes=9, segments=1)
    sink.level(ReplicaKey(2, "orders", 0), replica)
    sink.level(PartitionKey("orders", 0), PartitionLevel(leader=2, leader_epoch=0, partition_epoch=0, replicas=(2,), isr=(2,)))
    reader = host.hub.open_reader()
    reader.drain()
    host.kill(2)
    events, levels, _ = reader.drain()
    assert [(type(event), event.node_id) for event in events] == [(NodeKilled, 2)]
    assert isinstance(events[0], NodeKilled) and events[0].cause == "you"
    assert levels == {ReplicaKey(2, "orders", 0): None}
    assert PartitionKey("orders", 0) in host.hub.levels(), "the controller's word stays"
    # Late telemetry from a dying node is ignored.
    sink.level(ReplicaKey(2, "orders", 0), replica)
    assert ReplicaKey(2, "orders", 0) not in host.hub.levels()
    assert cluster.runners[2].steps == ["start", "kill"]


def test_stopping_a_controller_removes_its_quorum_gauge(host: ClusterHost) -> None:
    host.start()
    host.stop(101)
    assert QuorumKey(101) not in host.hub.levels()
    assert host.describe().controller == -1


def test_restart_creates_a_new_incarnation_on_the_same_address(host: ClusterHost, cluster: FakeCluster) -> None:
    host.start()
    old = cluster.runners[1]
    host.kill(1)
    host.restart(1)
    assert cluster.runners[1] is not old
    assert cluster.runners[1].spec == old.spec
    host.restart(1)
    assert [runner.steps for runner in cluster.lives if runner.spec.node_id == 1] == [["start", "kill"], ["start", "stop"], ["start"]]


def test_pause_resume_and_stop_tell_what_they_did(host: ClusterHost, cluster: FakeCluster) -> None:
    host.start()
    reader = host.hub.open_reader()
    host.pause(3)
    assert host.describe().node(3).state == "paused"
    host.resume(3)
    host.pause(3)
    host.stop(3)
    assert [type(event) for event in reader.drain()[0]] == [NodePaused, NodeResumed, NodePaused, NodeResumed, NodeStopped]
    assert cluster.runners[3].steps == ["start", "pause", "resume", "pause", "resume", "stop"]


@pytest.mark.expects_warnings
def test_a_node_that_ends_itself_is_reported_as_crashed(host: ClusterHost, cluster: FakeCluster) -> None:
    host.start()
    reader = host.hub.open_reader()
    cluster.runners[3].crash("invariant violated: offsets run backwards")
    events = reader.drain()[0]
    assert [type(event) for event in events] == [NodeCrashed]
    assert host.describe().node(3).failure == "invariant violated: offsets run backwards"
    host.restart(3)
    assert host.describe().node(3).failure is None


def test_text_commands_that_make_no_sense_are_rejected_with_the_reason(host: ClusterHost) -> None:
    with pytest.raises(HostError, match="has not been started"):
        host.describe()
    host.start()
    host.kill(1)
    for order in (host.kill, host.stop, host.pause, host.resume):
        with pytest.raises(HostError, match=r"Node 1 cannot be .* because it is killed"):
            order(1)
    with pytest.raises(HostError, match="Node 2 cannot be started because it is running"):
        host._supervisor.start(2)
    with pytest.raises(HostError, match=r"Node 9 does not exist\. Available nodes: 1, 2, 3, 101, 102, 103"):
        host.kill(9)
    with pytest.raises(HostError, match="already been started"):
        host.start()


def test_a_directory_open_in_the_app_is_rejected_with_advice(cluster: FakeCluster, tmp_path: Path) -> None:
    first, second = (ClusterHost(ClusterOptions(data_dir=tmp_path), has_window=shown, runner_factory=cluster) for shown in (True, False))
    first.start()
    with pytest.raises(DataDirInUse, match=r"open in the KafkaLab app .* kafkalab app --data-dir"):
        second.start()
    second.close()
    first.close()


def test_a_directory_that_cannot_be_written_to_is_rejected_with_a_suggested_fix(
    cluster: FakeCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "closed" / ".lock").mkdir(parents=True)
    (tmp_path / "file").touch()
    for name, advice in {"closed": "cannot be used: .* or choose another directory", "file": "is a file"}.items():
        host = ClusterHost(ClusterOptions(data_dir=tmp_path / name), runner_factory=cluster)
        with pytest.raises(HostError, match=f"{name} {advice}"):
            host.start()
        host.close()
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=300_000))
    host = ClusterHost(ClusterOptions(data_dir=tmp_path / "full"), runner_factory=cluster)
    with pytest.raises(HostError, match=r"full is full \(300 kB free\)\. Free some space"):
        host.start()
    host.close()


def test_a_disk_without_room_for_the_lock_is_called_full(cluster: FakeCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_arguments: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("kafkalab.cluster.local.directories.DirLock", refuse)
    host = ClusterHost(ClusterOptions(data_dir=tmp_path), runner_factory=cluster)
    with pytest.raises(HostError, match=r"is full \(0 kB free\)\. Free some space"):
        host.start()
    host.close()


def test_a_directory_in_use_is_rejected_with_the_holders_id(cluster: FakeCluster, tmp_path: Path) -> None:
    first = ClusterHost(ClusterOptions(data_dir=tmp_path), runner_factory=cluster)
    first.start()
    second = ClusterHost(ClusterOptions(data_dir=tmp_path), runner_factory=cluster)
    with pytest.raises(DataDirInUse, match="in use by process"):
        second.start()
    second.close()
    first.close()
    third = ClusterHost(ClusterOptions(data_dir=tmp_path), runner_factory=cluster)
    third.start()
    third.close()


def test_a_temporary_directory_goes_with_the_host(cluster: FakeCluster) -> None:
    host = ClusterHost(runner_factory=cluster)
    host.start()
    folder = host.data_dir
    assert folder.is_dir()
    host.close()
    assert not folder.exists()


def test_health_waits_for_the_current_incarnation_to_register(host: ClusterHost, cluster: FakeCluster) -> None:
    host.start()
    host.wait_until_healthy(timeout=5)
    host.kill(2)
    with pytest.raises(HostError, match="node 2 is killed"):
        host.wait_until_healthy(timeout=0)
    cluster.brokers_register = False
    host.restart(2)
    with pytest.raises(HostError, match="broker 2 is not registered"):
        host.wait_until_healthy(timeout=0)
    cluster.register(2, fenced=True)
    with pytest.raises(HostError, match="broker 2 is fenced"):
        host.wait_until_healthy(timeout=0)
    waiting = threading.Thread(target=host.wait_until_healthy, args=(30,), name="kafkalab-test")
    waiting.start()
    cluster.register(2, fenced=False)
    waiting.join(5)
    assert not waiting.is_alive()


def test_health_wants_every_partition_led_and_in_sync(host: ClusterHost) -> None:
    host.start()
    topic = TopicLevel(topic_id="x", partitions=2, replication_factor=2, internal=False, min_insync_replicas=1, order=1)
    host.hub.level(TopicKey("orders"), topic)
    well = PartitionLevel(leader=1, leader_epoch=0, partition_epoch=0, replicas=(1, 2), isr=(2, 1))
    host.hub.level(PartitionKey("orders", 0), well)
    with pytest.raises(HostError, match="found 1 of 2 partitions"):
        host.wait_until_healthy(timeout=0)
    host.hub.level(PartitionKey("orders", 1), PartitionLevel(leader=1, leader_epoch=0, partition_epoch=1, replicas=(1, 2), isr=(1,)))
    with pytest.raises(HostError, match=r"orders-1 has \[1\] of \[1, 2\] replicas in sync"):
        host.wait_until_healthy(timeout=0)
    host.hub.level(PartitionKey("orders", 1), PartitionLevel(leader=-1, leader_epoch=1, partition_epoch=2, replicas=(1, 2), isr=(1,)))
    with pytest.raises(HostError, match="orders-1 has no leader"):
        host.wait_until_healthy(timeout=0)
    host.hub.level(PartitionKey("orders", 1), well)
    host.wait_until_healthy(timeout=5)


def test_waiting_for_brokers_does_not_scan_partitions(host: ClusterHost, monkeypatch: pytest.MonkeyPatch) -> None:
    host.start()
    for number in range(100):
        level = PartitionLevel(leader=-1, leader_epoch=0, partition_epoch=0, replicas=(1, 2), isr=())
        host.hub.level(PartitionKey("orders", number), level)
    looked_at: set[type] = set()

    def looked(_nodes: object, levels: Mapping[LevelKey, Level], **_options: bool) -> str:
        looked_at.update(map(type, levels))
        return "broker 1 is fenced"

    monkeypatch.setattr("kafkalab.cluster.local.readiness.why_unhealthy", looked)
    with pytest.raises(HostError, match="broker 1 is fenced"):
        host.wait_until_ready(timeout=0)
    assert looked_at == {BrokerKey, QuorumKey}


def test_a_gauge_that_was_taken_away_is_not_waited_on(host: ClusterHost) -> None:
    host.start()
    key = TopicKey("orders")
    host.hub.level(key, TopicLevel(topic_id="x", partitions=1, replication_factor=1, internal=False, min_insync_replicas=1, order=1))
    looks = 0

    def is_gone(levels: Mapping[LevelKey, Level]) -> bool:
        nonlocal looks
        looks += 1
        if looks == 1:
            assert key in levels
            host.hub.level(key, None)
        return key not in levels

    assert host._wait_for_levels(is_gone, timeout=30)
    assert looks == 2


def test_a_wait_ends_with_the_host(host: ClusterHost, cluster: FakeCluster) -> None:
    cluster.brokers_register = False
    host.start()
    said: list[str] = []

    def wait() -> None:
        try:
            host.wait_until_healthy(60)
        except HostError as e:
            said.append(str(e))

    waiting = threading.Thread(target=wait, name="kafkalab-test")
    waiting.start()
    host.close()
    waiting.join(10)
    assert said


@pytest.mark.expects_warnings
def test_settings_that_change_nothing_are_named_in_one_line(cluster: FakeCluster, tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    given = {"num.io.threads": "16", "num.partitions": "2", "num.network.threads": "4"}
    host = ClusterHost(ClusterOptions(data_dir=tmp_path, config=given), runner_factory=cluster)
    try:
        host.start()
    finally:
        host.close()
    warnings = [record.message for record in caplog.records if record.levelname == "WARNING"]
    assert warnings == ["these configs have no effect in KafkaLab: num.io.threads, num.network.threads"]


def test_an_unsupported_authorizer_prevents_startup(cluster: FakeCluster) -> None:
    with pytest.raises(ConfigError, match=r"authorizer\.class\.name \(all clients have full access\)"):
        ClusterHost(ClusterOptions(config={"authorizer.class.name": "org.acme.Authorizer"}), runner_factory=cluster)


def racks(host: ClusterHost, cluster: FakeCluster) -> dict[int, str | None]:
    """Return the rack configured for each broker's current incarnation."""
    return {node_id: cluster.runners[node_id].spec.config.get("broker.rack") for node_id in host.broker_ids}


def test_broker_racks_are_assigned_and_persisted(cluster: FakeCluster, tmp_path: Path) -> None:
    options = ClusterOptions(data_dir=tmp_path, controllers=1, port=0, racks=("north", "south"))
    host = ClusterHost(options, runner_factory=cluster)
    host.start()
    assert racks(host, cluster) == {1: "north", 2: "south", 3: "north"}
    host.set_rack(3, "east")
    assert racks(host, cluster)[3] == "east" and host.describe().node(3).is_running
    host.stop(2)
    host.set_rack(2)
    assert not host.describe().node(2).is_running
    with pytest.raises(HostError, match="Node 101 is a controller; only brokers have a rack"):
        host.set_rack(101, "east")
    host.close()
    for given, found in (((), ("north", None, "east")), (("", "west"), (None, "west", None))):
        again = ClusterHost(replace(options, racks=given), runner_factory=cluster)
        again.start()
        assert tuple(racks(again, cluster).values()) == found
        again.close()
