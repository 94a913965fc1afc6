"""Tests for a node's identity settings in DescribeConfigs."""

from dataclasses import replace
from pathlib import Path

import pytest

from kafkalab.common.endpoints import Endpoint
from kafkalab.engine.common.config import BrokerConfig, ConfigSource, broker_config_view
from kafkalab.engine.server.identity import identity_settings
from kafkalab.engine.server.node_spec import NodeSpec


def spec(*roles: str) -> NodeSpec:
    return NodeSpec(
        node_id=1,
        roles=frozenset(roles),
        data_dir=Path("/data/node-1"),
        cluster_id="c",
        host="127.0.0.1",
        broker_port=9092,
        controller_port=19093,
        voters={102: ("127.0.0.1", 2), 101: ("127.0.0.1", 1)},
    )


@pytest.mark.parametrize(
    ("roles", "process_roles", "listeners"),
    [
        (("broker",), "broker", "PLAINTEXT://127.0.0.1:9092"),
        (("controller",), "controller", "CONTROLLER://127.0.0.1:19093"),
        (("controller", "broker"), "broker,controller", "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:19093"),
    ],
)
def test_identity_configs_are_reported_as_static_node_properties(roles: tuple[str, ...], process_roles: str, listeners: str) -> None:
    entries = {entry.name: entry for entry in broker_config_view(BrokerConfig(identity_settings(spec(*roles))))}
    for name, value in (
        ("process.roles", process_roles),
        ("node.id", "1"),
        ("broker.id", "1"),
        ("listeners", listeners),
        ("advertised.listeners", listeners),
        ("controller.quorum.voters", "101@127.0.0.1:1,102@127.0.0.1:2"),
        ("log.dirs", str(Path("/data/node-1"))),
    ):
        assert (entries[name].value, entries[name].source) == (value, ConfigSource.STATIC_BROKER_CONFIG), name


def test_listeners_are_reported_as_configured() -> None:
    listeners = (
        Endpoint("OUTSIDE", "0.0.0.0", 9092, ("localhost", 9092)),
        Endpoint("INSIDE", "::1", 29092, ("host.docker.internal", 29092)),
        Endpoint("CONTROLLER", "127.0.0.1", 19093, None),
    )
    told = identity_settings(replace(spec("broker", "controller"), listeners=listeners, inter_broker_listener="INSIDE"))
    assert told["listeners"] == "OUTSIDE://0.0.0.0:9092,INSIDE://[::1]:29092,CONTROLLER://127.0.0.1:19093"
    assert told["advertised.listeners"] == "OUTSIDE://localhost:9092,INSIDE://host.docker.internal:29092"
    assert told["listener.security.protocol.map"] == "CONTROLLER:PLAINTEXT,OUTSIDE:PLAINTEXT,INSIDE:PLAINTEXT"
    assert told["inter.broker.listener.name"] == "INSIDE"


def test_the_protocol_map_is_described_as_it_was_configured() -> None:
    configured = "PLAINTEXT:PLAINTEXT,OUTSIDE:SSL,CONTROLLER:PLAINTEXT"
    node = replace(spec("broker"), config={"listener.security.protocol.map": configured})
    assert identity_settings(node)["listener.security.protocol.map"] == configured
