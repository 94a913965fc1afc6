"""Tests for building ZooKeeper server and ZooKeeper-mode broker specs from properties files."""

from pathlib import Path

import pytest

from kafkalab.cluster.standalone.node import single_node_spec
from kafkalab.cluster.standalone.zookeeper import single_zookeeper_spec
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.metadata_mode import MetadataMode

SERVERS = {"server.1": "localhost:2888:3888", "server.2": "[::1]:2889:3889;2182", "server.3": "localhost:2890:3890:participant"}
BROKER = {"broker.id": "0", "log.dirs": "logs", "zookeeper.connect": "localhost:2181/kafka"}


def test_the_file_of_the_quick_start_is_a_standalone_server_on_loopback(tmp_path: Path) -> None:
    spec = single_zookeeper_spec({"dataDir": str(tmp_path), "clientPort": "2181", "maxClientCnxns": "0", "admin.enableServer": "false"})
    assert [(endpoint.host, endpoint.port) for endpoint in spec.endpoints] == [("localhost", 2181)] and not spec.ensemble


def test_myid_chooses_the_line_of_an_ensemble(tmp_path: Path) -> None:
    settings = {"dataDir": str(tmp_path), **SERVERS}
    with pytest.raises(ConfigError, match="myid file is missing"):
        single_zookeeper_spec(settings)
    (tmp_path / "myid").write_text("4\n", encoding="utf-8")
    with pytest.raises(ConfigError, match="not in the peer list"):
        single_zookeeper_spec(settings)
    (tmp_path / "myid").write_text("2\n", encoding="utf-8")
    spec = single_zookeeper_spec(settings)
    assert (spec.node_id, [endpoint.port for endpoint in spec.endpoints]) == (2, [2182, 2889])
    assert spec.ensemble == {1: ("localhost", 2888), 2: ("::1", 2889), 3: ("localhost", 2890)}


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"dataDir": ""}, "dataDir is not set"),
        ({"clientPort": ""}, "clientPort is not set"),
        ({"clientPort": "70000"}, "not a port"),
        ({"tickTime": "soon"}, "tickTime"),
        ({"server.x": "localhost:1:2"}, "the server id"),
        ({"server.1": "localhost:2888"}, "HOST:PORT:PORT"),
        ({"server.1": "localhost:2888:3888:observer"}, "does not support observers"),
        ({"secureClientPort": "2281"}, "does not support TLS or SASL"),
    ],
)
def test_a_wrong_setting_is_named(changes: dict[str, str], said: str) -> None:
    with pytest.raises(ConfigError, match=said):
        single_zookeeper_spec({"dataDir": "data", "clientPort": "2181", **changes})


def test_a_broker_with_zookeeper_connect_needs_neither_quorum_nor_formatting() -> None:
    spec = single_node_spec(BROKER)
    assert (spec.mode, spec.roles, spec.zookeeper_connect) == (MetadataMode.ZOOKEEPER, {"broker"}, "localhost:2181/kafka")
    assert (spec.node_id, spec.cluster_id, spec.voters) == (0, "", {})


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"broker.id": "-1"}, '"broker.id"'),
        ({"zookeeper.connect": "localhost:port"}, "is not host:port"),
        ({"zookeeper.metadata.migration.enable": "true"}, "controller.quorum"),
    ],
)
def test_a_wrong_setting_of_a_broker_is_named(changes: dict[str, str], said: str) -> None:
    with pytest.raises(ConfigError, match=said):
        single_node_spec({**BROKER, **changes})
