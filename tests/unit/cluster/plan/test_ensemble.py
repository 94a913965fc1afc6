"""Tests for planning a ZooKeeper-mode cluster: nodes, ports, settings, and which directories it opens."""

import json
import socket
from dataclasses import replace
from pathlib import Path
from random import Random

import pytest

from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.cluster.errors import HostError, ZooKeeperPortInUse
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.ensemble import EnsembleOptions
from kafkalab.cluster.plan.layout import ClusterPlan, roles_in_folder, with_broker, with_changed_nodes, with_controller, with_quorum
from kafkalab.cluster.plan.listeners import plan_listeners
from kafkalab.cluster.plan.reach import warning_of_reach
from kafkalab.cluster.plan.settings import ensemble_settings, node_settings
from kafkalab.cluster.saved.folders import fitted
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.metadata_mode import MetadataMode
from tests.support.ports import free_port
from tests.unit.cluster.plan.test_layout import planned

THREE = EnsembleOptions(3)
LISTENERS = plan_listeners({}, port=0)
OLD_FILE = "broker.id=0\nzookeeper.connect=elsewhere:2181\nzookeeper.session.timeout.ms=7000\nnum.partitions=2\n"


def modes(cluster: ClusterPlan) -> dict[int, str]:
    return {node.node_id: node.mode for node in (*cluster.brokers, *cluster.controllers)}


@pytest.mark.integration
def test_an_ensemble_takes_the_place_of_the_controllers_and_keeps_its_ports(tmp_path: Path) -> None:
    cluster = planned(tmp_path, brokers=2, ensemble=THREE)
    assert [node.directory_name for node in cluster.nodes] == ["broker-1", "broker-2", "zookeeper-201", "zookeeper-202", "zookeeper-203"]
    assert modes(cluster) == {1: "zookeeper", 2: "zookeeper"} and not cluster.voters
    assert len({listener.port for node in cluster.nodes for listener in node.listeners}) == 8
    assert planned(tmp_path, brokers=2, ensemble=THREE, rng=Random(8)) == cluster
    assert not warning_of_reach(cluster)


@pytest.mark.integration
def test_only_a_directory_with_an_ensemble_has_the_new_format(tmp_path: Path) -> None:
    for version, ensemble in ((1, EnsembleOptions()), (2, THREE)):
        (folder := tmp_path / str(version)).mkdir()
        planned(folder, ensemble=ensemble)
        assert json.loads((folder / "cluster.json").read_text(encoding="utf-8"))["version"] == version


@pytest.mark.integration
def test_servers_follow_the_first_port_and_a_busy_one_is_rejected_with_a_free_one(tmp_path: Path) -> None:
    port = free_port(3)
    connect = planned(tmp_path, ensemble=EnsembleOptions(3, port)).zookeeper_connect
    assert connect == ",".join(f"127.0.0.1:{port + step}" for step in range(3))
    with pytest.raises(HostError, match="assigned to both a broker and ZooKeeper"):
        planned(tmp_path, port=port, ensemble=EnsembleOptions(3, port))
    with socket.create_server(("127.0.0.1", port + 1)), pytest.raises(ZooKeeperPortInUse, match="--zookeeper-port") as refused:
        planned(tmp_path, ensemble=EnsembleOptions(3, port))
    assert refused.value.proposed_zookeeper_port > port and refused.value.proposed_port is None


@pytest.mark.integration
@pytest.mark.parametrize(
    ("first", "second", "way_out"),
    [(3, 0, "with --zookeeper 3, .*migrate_to_kraft"), (0, 3, "without --zookeeper"), (1, 3, "Use --zookeeper 1")],
)
def test_a_directory_keeps_its_mode_and_its_ensemble(tmp_path: Path, first: int, second: int, way_out: str) -> None:
    planned(tmp_path, ensemble=EnsembleOptions(first))
    before = (tmp_path / "cluster.json").read_bytes()
    with pytest.raises(HostError, match=way_out):
        planned(tmp_path, ensemble=EnsembleOptions(second))
    assert (tmp_path / "cluster.json").read_bytes() == before
    assert fitted(ClusterOptions(), tmp_path).zookeeper == first


@pytest.mark.integration
def test_a_directory_starts_as_its_migration_has_left_it(tmp_path: Path) -> None:
    cluster = with_quorum(tmp_path, planned(tmp_path, brokers=2, ensemble=THREE), LISTENERS, 1)
    cluster = with_changed_nodes(tmp_path, cluster, {1}, lambda node: replace(node, mode=MetadataMode.MIGRATING))
    assert modes(planned(tmp_path, brokers=2, ensemble=THREE)) == {1: "migrating", 2: "zookeeper", 101: "migrating"}
    cluster = with_broker(tmp_path, cluster, LISTENERS, ())
    assert modes(cluster)[3] == "migrating"

    cluster = with_changed_nodes(tmp_path, cluster, {1, 2, 3, 101}, lambda node: replace(node, mode=MetadataMode.KRAFT))
    cluster = with_changed_nodes(tmp_path, cluster, {201, 202, 203}, lambda node: replace(node, has_left=True))
    for again in (planned(tmp_path, brokers=2, ensemble=THREE), planned(tmp_path, brokers=2, controllers=1)):
        assert modes(again) == dict.fromkeys((1, 2, 3, 101), "kraft") and not again.zookeeper_connect
    assert roles_in_folder(tmp_path, 2, 3, combined=False, zookeeper=3).keys() == {1, 2, 3, 101}
    assert with_controller(tmp_path, cluster).nodes[-1].node_id == 102


@pytest.mark.parametrize(
    ("options", "said"),
    [
        (ClusterOptions(zookeeper=2), "1, 3 or 5"),
        (ClusterOptions(zookeeper=-1), "1, 3 or 5"),
        (ClusterOptions(zookeeper=1, combined=True), "require KRaft mode"),
        (ClusterOptions(zookeeper=3, zookeeper_port=65_534), "to 65533"),
        (ClusterOptions(zookeeper_port=2181), "can only be set in ZooKeeper mode"),
        (ClusterOptions(zookeeper=1, config={"clientPortAddress": "a b"}), "a host name or an IP address"),
    ],
)
def test_options_that_make_no_ensemble_are_rejected(options: ClusterOptions, said: str) -> None:
    with pytest.raises(HostError, match=said):
        options.check()


@pytest.mark.integration
def test_the_ensemble_is_open_to_other_machines_only_if_its_own_setting_says_so(tmp_path: Path) -> None:
    assert ClusterOptions(zookeeper=1, host="0.0.0.0").ensemble.host == "localhost"
    cluster = planned(tmp_path, ensemble=EnsembleOptions(1))
    wide = replace(cluster.zookeepers[0], listeners=(EnsembleOptions(host="0.0.0.0").client_listener(2181),))
    assert "ZooKeeper listens on all addresses" in warning_of_reach(replace(cluster, nodes=(wide,)))
    assert wide.address == "127.0.0.1:2181"


def test_each_setting_goes_to_the_brokers_or_to_the_ensemble() -> None:
    config = {"tickTime": "100", "broker.session.timeout.ms": "4500"}
    of_brokers = node_settings(config, 3, on_zookeeper=True)
    assert of_brokers["zookeeper.session.timeout.ms"] == "4500" and "tickTime" not in of_brokers
    assert ensemble_settings(config)["tickTime"] == "100" and "broker.session.timeout.ms" not in ensemble_settings(config)
    with pytest.raises(ConfigError, match="only applies in ZooKeeper mode"):
        node_settings(config, 3)
    with pytest.raises(ConfigError, match="cannot be set"):
        node_settings({"zookeeper.connect": "elsewhere:2181"}, 3, on_zookeeper=True)


@pytest.mark.expects_warnings
def test_the_option_chooses_the_mode_and_a_file_does_not(tmp_path: Path) -> None:
    (file := tmp_path / "server.properties").write_text(OLD_FILE, encoding="utf-8")
    kraft = read_options("serve", {**NOTHING_GIVEN, "config_file": file})
    assert (kraft.zookeeper, kraft.config) == (0, {"num.partitions": "2"})
    chosen = read_options("serve", {**NOTHING_GIVEN, "config_file": file, "zookeeper": 3})
    assert (chosen.zookeeper_port, chosen.config) == (2181, {"num.partitions": "2", "zookeeper.session.timeout.ms": "7000"})
    assert read_options("serve", {**NOTHING_GIVEN, "zookeeper": 3, "port": 0}).zookeeper_port == 0
