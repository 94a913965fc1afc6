"""Tests for planning the relays of a Compose project, and for the relay endpoints of a running cluster."""

import asyncio
import itertools
import socket
import ssl
from contextlib import closing
from dataclasses import replace
from ipaddress import ip_address
from pathlib import Path
from typing import Any

import pytest
import yaml

from kafkalab.cluster.containers import relay_program
from kafkalab.cluster.containers.compose.cluster import ComposeCluster, read_compose
from kafkalab.cluster.containers.compose.relays import RelayRequest
from kafkalab.cluster.containers.relay_program import End, proxy_header
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.relay import RelaySetup
from kafkalab.common.endpoints import RelayEndpoint
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.lab.cluster import ClusterHost
from tests.support.clusters.secured_listeners import AUTHORITY, HOST
from tests.support.namespaces.network import running
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S, wait_for

BRIDGE = "172.17.0.1"
TWO_LISTENERS = "IN://kafka:29092,OUT://localhost:9092"


@pytest.fixture(autouse=True)
def in_own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def broker(*ports: str, **variables: object) -> dict[str, Any]:
    environment = {f"KAFKA_{name.upper()}": value for name, value in variables.items()}
    return {"image": "apache/kafka", "ports": list(ports), "environment": environment}


def planned(request: RelayRequest | None = None, **services: object) -> ComposeCluster:
    Path("compose.yaml").write_text(yaml.safe_dump({"services": services}, sort_keys=False), encoding="utf-8")
    ports = itertools.count(41_001)
    return read_compose([Path()], environment={}, relay=request or RelayRequest(BRIDGE, lambda service, port: next(ports)))


def test_each_replaced_service_has_a_relay() -> None:
    quorum = {"controller_quorum_voters": "9@quorum:9093"}
    cluster = planned(
        kafka=broker("9092:9092", node_id=1, process_roles="broker", advertised_listeners=TWO_LISTENERS, **quorum),
        quorum=broker(node_id=9, process_roles="controller", listeners="CONTROLLER://:9093", **quorum),
        registry={"image": "confluentinc/cp-schema-registry"},
        billing={"build": "."},
    )
    start = "serve --host host.docker.internal --clients=billing"
    assert {relay.service: " ".join(relay.arguments()) for relay in cluster.relays} == {
        "kafka": f"{start} 29092=41001 9092=41002",
        "quorum": f"{start} 9093=41003",
        "registry": f"{start} 8081=41004/http",
    }


def test_listener_for_containers_does_not_take_its_port_on_the_host() -> None:
    assert planned(kafka=broker("9092:9092", advertised_listeners=TWO_LISTENERS)).options.nodes[0].ports == {"OUT": 9092, "IN": 0}


@pytest.mark.parametrize(
    ("host", "advertised"), [("kafka", "kafka"), ("broker", "broker"), ("localhost", "localhost"), ("192.168.1.7", "kafka"), ("", "kafka")]
)
def test_containers_are_given_the_original_name_if_it_leads_to_the_relay(host: str, advertised: str) -> None:
    cluster = planned(kafka={**broker("9092:9092", advertised_listeners=f"PLAINTEXT://{host}:9092"), "hostname": "broker"})
    assert cluster.options.relay.relay_endpoints == {1: (RelayEndpoint("PLAINTEXT", BRIDGE, 41_001, (advertised, 9092)),)}


def test_listener_at_the_docker_host_is_bound_where_containers_reach_it() -> None:
    listeners = "OUT://localhost:9092,DOCKER://host.docker.internal:29092"
    config = planned(kafka=broker("9092:9092", "29092:29092", advertised_listeners=listeners)).options.config
    assert (config["listeners"], config["advertised.listeners"]) == (f"OUT://localhost:9092,DOCKER://{BRIDGE}:29092", listeners)


def test_only_listener_stays_with_the_host() -> None:
    config = planned(kafka=broker("9092:9092", advertised_listeners="PLAINTEXT://host.docker.internal:9092")).options.config
    assert config["advertised.listeners"] == "PLAINTEXT://localhost:9092"


def test_relay_on_the_hosts_network_listens_on_nothing() -> None:
    (relay,) = planned(kafka={**broker(), "network_mode": "host"}).relays
    assert relay.arguments("127.0.0.1") == ["serve", "--host", "127.0.0.1", "--clients="]


def test_only_the_replaced_services_topics_and_users_are_created() -> None:
    script = "kafka-topics.sh --create --topic theirs; kafka-configs.sh --alter --user bob --add-config 'SCRAM-SHA-256=[password=b]'"
    formatting = "kafka-storage.sh format --add-scram 'SCRAM-SHA-256=[name=ann,password=a]'"
    options = planned(
        kafka={**broker(create_topics="ours:1:1"), "post_start": [{"command": "kafka-topics.sh --create --topic hooked"}]},
        setup={"image": "apache/kafka", "command": ["sh", "-c", script]},
        format={"image": "apache/kafka", "command": ["sh", "-c", formatting]},
    ).options
    assert [each.name for each in (*options.topics, *options.access.passwords)] == ["ours", "hooked", "ann"]


@pytest.mark.parametrize("host", ["0.0.0.0", "::", "", "example.com"])
def test_relay_endpoints_need_one_address(host: str) -> None:
    with pytest.raises(ConfigError, match="one IP address"):
        planned(RelayRequest(host, lambda service, port: 41_001), kafka=broker())


@pytest.mark.parametrize("chosen", [0, 41_001])
def test_relay_endpoints_need_their_own_ports(chosen: int) -> None:
    with pytest.raises(ConfigError, match="different ports"):
        planned(RelayRequest(BRIDGE, lambda service, port: chosen), kafka=broker("9092:9092", advertised_listeners=TWO_LISTENERS))


def one_broker(port: int, config: dict[str, str]) -> ClusterOptions:
    relay = RelaySetup(HOST, {1: (RelayEndpoint("IN", HOST, port, ("kafka", 9092)),)})
    listeners = {"listeners": f"IN://{HOST}:0", "listener.security.protocol.map": "IN:PLAINTEXT"}
    return ClusterOptions(brokers=1, controllers=1, combined=True, control=None, config=listeners | config, relay=relay)


@pytest.mark.integration
def test_busy_relay_endpoint_is_reported() -> None:
    port = free_port()
    with (
        socket.create_server((HOST, port)),
        closing(ClusterHost(one_broker(port, {}))) as host,
        pytest.raises(HostError, match="for a relay"),
    ):
        host.start()


@pytest.mark.integration
@pytest.mark.parametrize("isolation", ["thread", "process"])
def test_header_comes_before_tls_and_does_not_change_the_clients_address(isolation: str) -> None:
    port = free_port()
    config = {"listener.security.protocol.map": "IN:SSL", **AUTHORITY.issue("node", ["kafka"]).settings()}
    context = ssl.create_default_context(cadata=AUTHORITY.trust_settings()["ssl.truststore.certificates"])
    claimed = End(ip_address("172.18.0.5"), 5_000)
    with running(replace(one_broker(port, config), isolation=isolation)) as host, socket.create_connection((HOST, port), WAIT_S) as plain:
        plain.sendall(proxy_header(claimed, claimed, "billing", "shop-billing-1"))
        with context.wrap_socket(plain, server_hostname="kafka") as secured:
            secured.sendall(b"".join(codec.encode_request(ApiKey.METADATA, 1, 1, "rdkafka", {"topics": []})))
            row = wait_for(lambda: next(iter(host.requests(app="billing")), None), "the request")
            assert row.connection.address == "{}:{}".format(*secured.getsockname())


def test_a_project_that_publishes_no_port_takes_none() -> None:
    cluster = planned(kafka=broker(advertised_listeners="PLAINTEXT://kafka:9092"))
    assert [node.ports for node in cluster.options.nodes if node.ports] == [{"PLAINTEXT": 0}]


@pytest.mark.integration
@pytest.mark.parametrize(("container", "service"), [("shop-mailer-1", "mailer"), ("other-mailer-1", ""), ("shop-two-mailer-1", "")])
def test_a_service_from_another_file_of_the_project_is_named(monkeypatch: pytest.MonkeyPatch, container: str, service: str) -> None:
    monkeypatch.setattr(relay_program, "LOOKUP_TIMEOUT_S", None)
    monkeypatch.setattr(relay_program, "_addresses_of", lambda name, _: ["172.18.0.5"] if name == "mailer" else [])
    assert asyncio.run(relay_program.Names([], "shop").service_at(ip_address("172.18.0.5"), container)) == service
