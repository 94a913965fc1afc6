"""Tests for configuring a node from ``server.properties``."""

import uuid
from pathlib import Path

import pytest

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.standalone.node import single_node_spec
from kafkalab.common.endpoints import Endpoint
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, MetaProperties
from kafkalab.engine.server.node_spec import NodeSpec

QUICK_START = {
    "process.roles": "broker,controller",
    "node.id": "1",
    "controller.quorum.bootstrap.servers": "localhost:9093",
    "listeners": "PLAINTEXT://:9092,CONTROLLER://:9093",
    "advertised.listeners": "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093",
    "controller.listener.names": "CONTROLLER",
    "log.dirs": "logs",
}


@pytest.fixture(autouse=True)
def formatted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("logs").mkdir()
    MetaProperties("abc", 1, uuid.uuid4()).write(Path("logs", META_PROPERTIES_FILE))


def spec_with(changes: dict[str, str | None]) -> NodeSpec:
    return single_node_spec({key: value for key, value in (QUICK_START | changes).items() if value is not None})


def test_the_quickstart_has_kafkas_listeners_and_defaults() -> None:
    spec = spec_with({})
    assert (spec.cluster_id, spec.directories, spec.bootstrap_servers) == ("abc", (Path("logs").absolute(),), (("localhost", 9093),))
    assert spec.endpoints == (Endpoint("PLAINTEXT", "", 9092, ("localhost", 9092)), Endpoint("CONTROLLER", "", 9093, ("localhost", 9093)))
    assert spec.config.keys() == {"listener.security.protocol.map"}


def test_without_listeners_a_broker_stays_on_loopback() -> None:
    spec = spec_with({"process.roles": "broker", "listeners": None, "advertised.listeners": None})
    assert spec.endpoints == (Endpoint.at("PLAINTEXT", "localhost", 9092),)


def test_a_static_voter_is_reached_where_the_others_expect_it() -> None:
    spec = spec_with({"controller.quorum.voters": "1@[::1]:9093,2@b.test:1", "advertised.listeners": "PLAINTEXT://localhost:9092"})
    assert spec.voters == {1: ("::1", 9093), 2: ("b.test", 1)} and spec.quorum_address == ("::1", 9093)


def test_a_broker_has_the_security_of_the_controllers_listener_under_any_name() -> None:
    changes = {"process.roles": "broker", "listeners": "PLAINTEXT://localhost:9092", "advertised.listeners": None}
    security = {"listener.security.protocol.map": "RAFT:SSL,PLAINTEXT:PLAINTEXT", "listener.name.raft.ssl.truststore.type": "PEM"}
    assert spec_with({**changes, **security, "controller.listener.names": "RAFT"}).config == {
        "listener.security.protocol.map": "RAFT:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:SSL",
        "listener.name.controller.ssl.truststore.type": "PEM",
    }


def test_variables_are_filled_in(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LOGS", "logs")
    provider = {"config.providers": "env", "config.providers.env.class": "org.apache.kafka.common.config.provider.EnvVarConfigProvider"}
    assert spec_with({**provider, "log.dirs": "${env:LOGS}"}).cluster_id == "abc"


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"log.dirs": "new"}, "No readable meta.properties files found."),
        ({"log.dirs": "logs,new"}, "No `meta.properties` found in new (have you run `kafka-storage.sh` to format the directory?)"),
        ({"metadata.log.dir": "new"}, "No `meta.properties` found in new"),
        ({"log.dirs": "", "log.dir": "new"}, "No readable meta.properties files found."),
        ({"node.id": "2"}, "Stored node id 1 doesn't match previous node id 2"),
        ({"node.id": None}, '"node.id"'),
        ({"broker.id": "2"}, "same value as `broker.id`"),
        ({"process.roles": None}, "or set zookeeper.connect"),
        ({"process.roles": "boss"}, "process.roles"),
        ({"process.roles": "broker"}, "must have no listener whose name is in controller.listener.names"),
        ({"process.roles": "controller"}, "must have no listener whose name is outside"),
        ({"listeners": "PLAINTEXT://:9092"}, "must have a listener whose name is in"),
        ({"controller.listener.names": None}, '"controller.listener.names"'),
        ({"controller.quorum.bootstrap.servers": None}, "controller.quorum.voters"),
        ({"controller.quorum.bootstrap.servers": "localhost"}, "HOST:PORT"),
        ({"controller.quorum.voters": "1@localhost:99999"}, "ID@HOST:PORT"),
        ({"controller.quorum.voters": "2@localhost:9093"}, "the node id 1 must be in controller.quorum.voters"),
        ({"advertised.listeners": "CONTROLLER://localhost:9093"}, "at least one broker advertised listener"),
        ({"listeners": "SSL://:9092,CONTROLLER://:9093", "advertised.listeners": None}, "Set inter.broker.listener.name to SSL"),
        ({"authorizer.class.name": "com.example.Mine"}, "would not be enforced"),
    ],
)
def test_an_error_is_named(changes: dict[str, str | None], expected: str) -> None:
    with pytest.raises((ConfigError, HostError)) as raised:
        spec_with(changes)
    assert expected in str(raised.value)
