"""Tests for the real relay between real clients and a cluster, in imitations of Docker's networks."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any, Final, NamedTuple

import psutil
import pytest
import yaml
from confluent_kafka.admin import AdminClient

from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.containers.compose.relays import Relay, Route
from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.cluster import ClusterHost
from tests.support.namespaces.isolation import isolated
from tests.support.namespaces.network import ENGINE_HOST, LAYOUTS, Container, Layout, ProjectNetwork, running
from tests.support.timeouts import expire_session
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

JAAS: Final = 'org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="secret";'
LOGIN: Final = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": "ann", "sasl.password": "secret"}
SERVICES: Final = {
    "zookeeper": {"image": "zookeeper"},
    "kafka": {
        "image": "confluentinc/cp-kafka:7.9.0",
        "ports": ["9092:9092"],
        "environment": {
            "KAFKA_BROKER_ID": 1,
            "KAFKA_ZOOKEEPER_CONNECT": "zookeeper:2181",
            "KAFKA_ADVERTISED_LISTENERS": "SHARED://kafka:9092,LOGIN://kafka:29092",
            "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP": "SHARED:PLAINTEXT,LOGIN:SASL_PLAINTEXT",
            "KAFKA_SASL_ENABLED_MECHANISMS": "PLAIN",
            "KAFKA_LISTENER_NAME_LOGIN_PLAIN_SASL_JAAS_CONFIG": JAAS,
            "KAFKA_CREATE_TOPICS": "orders:1:1",
        },
    },
    "registry": {"image": "confluentinc/cp-schema-registry", "hostname": "registry.shop"},
    **{name: {"build": "."} for name in ("api", "order-api", "worker", "migrate")},
}
WRITE: Final = """
import json, sys
from confluent_kafka import Producer
producer = Producer(json.loads(sys.argv[1]))
errors = []
producer.produce("orders", b"order", on_delivery=lambda error, _: errors.append(error))
producer.flush(60)
assert errors == [None], errors
print(*(f"{broker.host}:{broker.port}" for broker in producer.list_topics(timeout=60).brokers.values()))
"""
ASK_ZOOKEEPER: Final = "import socket; c = socket.create_connection(('zookeeper', 2181)); c.sendall(b'srvr'); print(c.makefile().read())"
ASK_REGISTRY: Final = """
import http.client
connection = http.client.HTTPConnection("registry.shop", 8081)
connection.request("GET", "/subjects")
print(connection.getresponse().read().decode())
"""
STAY_CONNECTED: Final = """
import socket
connection = socket.create_connection(("kafka", 9092))
connection.sendall(bytes.fromhex("0000000a 0012 0000 00000001 0000"))
connection.recv(1)
print("connected", flush=True)
try:
    while connection.recv(65536):
        pass
except ConnectionResetError:
    print("reset")
"""


class Observed(NamedTuple):
    layout: Layout
    is_healthy_without_cluster: bool
    advertised: dict[str, str]
    instances: dict[str, list[str]]
    labels: dict[str, str]
    zookeeper_answer: str
    registry_answer: str
    bound: set[str]
    relay_exit_status: int


def write_from(container: Container, address: str, **config: Any) -> str:
    """Write a record, and return the advertised addresses."""
    done = container.run(sys.executable, "-c", WRITE, json.dumps({"bootstrap.servers": address, **config}))
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


def use_project(layout: Layout, directory: Path) -> Observed:
    network = ProjectNetwork(layout, directory)
    (directory / "compose.yaml").write_text(yaml.safe_dump({"services": SERVICES}), encoding="utf-8")
    config = {"zookeeper.session.timeout.ms": "600000"}
    cluster = read_compose([directory], ClusterOptions(control=None, config=config), environment={}, relay=network.relay_request)
    relays = {relay.service: relay for relay in cluster.relays}
    containers = {name: network.start_relay(relay, ["registry.shop"] if name == "registry" else []) for name, relay in relays.items()}

    def is_healthy(name: str) -> bool:
        return network.is_healthy(containers[name], relays[name])

    wait_for(lambda: containers["kafka"].log.count("Forwarding") == 2, "the relay's start")
    is_healthy_without_cluster = is_healthy("kafka")
    with running(cluster.options) as host:
        wait_for(lambda: all(map(is_healthy, relays)), "healthy relays")
        api = network.add("api")
        local = AdminClient({"bootstrap.servers": "localhost:9092"}).list_topics(timeout=WAIT_S).brokers[1]
        advertised = {
            "host": f"{local.host}:{local.port}",
            "shared": write_from(api, "kafka:9092"),
            "login": write_from(network.add("order-api"), "kafka:29092", **LOGIN, **{"client.id": "writer"}),
        }
        write_from(network.add("api", name="my-shop-api-2"), "kafka:9092")
        write_from(network.add("worker", has_reverse_name=False), "kafka:9092")
        write_from(network.add("", name="my-shop-migrate-run-0a1b2c"), "kafka:9092")
        write_from(network.add("", name="visitor"), "kafka:9092")
        wait_for(
            lambda: len({instance.id for each in host.applications() if each.writes for instance in each.instances}) >= 6, "the summaries"
        )
        writers = [summary for summary in host.applications() if summary.writes]
        answers = [api.run(sys.executable, "-c", script).stdout.strip() for script in (ASK_ZOOKEEPER, ASK_REGISTRY)]
        bound = {each.laddr.ip for each in psutil.Process().net_connections("tcp") if each.status == psutil.CONN_LISTEN}
    containers["kafka"].main_process.terminate()
    return Observed(
        layout,
        is_healthy_without_cluster,
        advertised,
        {summary.name: sorted({instance.id for instance in summary.instances}) for summary in writers},
        {summary.name: summary.label for summary in writers},
        *answers,
        bound,
        containers["kafka"].process.wait(WAIT_S),
    )


@pytest.fixture(scope="module", params=LAYOUTS)
def observed(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Observed:
    return isolated(use_project, request.param, tmp_path_factory.mktemp("project"))


def test_each_client_is_given_an_address_that_it_can_reach(observed: Observed) -> None:
    assert observed.advertised == {"host": "localhost:9092", "shared": "kafka:9092", "login": "kafka:29092"}


def test_services_are_applications_and_containers_are_instances(observed: Observed) -> None:
    assert observed.instances == {
        "api": ["my-shop-api-1", "my-shop-api-2"],
        "order-api": ["my-shop-order-api-1"],
        "worker": ["worker@172.18.0.8"],
        "migrate": ["my-shop-migrate-run-0a1b2c"],
        "visitor": ["visitor"],
    }


def test_client_id_does_not_relabel_a_service(observed: Observed) -> None:
    assert observed.labels["order-api"] == "order-api"


def test_containers_reach_zookeeper(observed: Observed) -> None:
    assert "Mode: standalone" in observed.zookeeper_answer


def test_containers_reach_the_registry_by_its_host_name(observed: Observed) -> None:
    assert observed.registry_answer == "[]"


def test_only_loopback_and_the_bridge_are_bound(observed: Observed) -> None:
    assert observed.bound - {"::1"} == {"engine": {"127.0.0.1", ENGINE_HOST}, "desktop": {"127.0.0.1"}}[observed.layout]


def test_relay_is_unhealthy_before_the_cluster_starts(observed: Observed) -> None:
    assert not observed.is_healthy_without_cluster


def test_relay_exits_on_sigterm_as_process_1(observed: Observed) -> None:
    assert observed.relay_exit_status == 0


class AroundKill(NamedTuple):
    layout: Layout
    client_log: str
    is_healthy: bool
    advertised_after_restart: str
    known_by: dict[str, set[str]]


def known_by_of(host: ClusterHost, name: str) -> set[str]:
    return {instance.known_by for each in host.applications() if each.name == name for instance in each.instances}


def kill_broker(layout: Layout, directory: Path) -> AroundKill:
    """Use a broker whose only listener is for containers, from a container and from the host."""
    network = ProjectNetwork(layout, directory)
    voters = {"KAFKA_CONTROLLER_QUORUM_VOTERS": "9@quorum:9093"}
    of_broker = {
        "KAFKA_PROCESS_ROLES": "broker",
        "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092",
        "KAFKA_CREATE_TOPICS": "orders:1:1",
    }
    of_controller = {"KAFKA_NODE_ID": 9, "KAFKA_PROCESS_ROLES": "controller", "KAFKA_LISTENERS": "CONTROLLER://:9093"}
    services = {
        "kafka": {"image": "apache/kafka", "environment": voters | of_broker},
        "quorum": {"image": "apache/kafka", "environment": voters | of_controller},
        "order-api": {"build": "."},
    }
    (directory / "compose.yaml").write_text(yaml.safe_dump({"services": services}), encoding="utf-8")
    options = ClusterOptions(control=None, config={"broker.session.timeout.ms": "600000"})
    cluster = read_compose([directory], options, environment={}, relay=network.relay_request)
    relay, quorum_relay = cluster.relays
    quorum = network.start_relay(quorum_relay)
    kafka = network.start_relay(relay)
    api = network.add("order-api")
    with running(cluster.options) as host:
        wait_for(lambda: network.is_healthy(kafka, relay) and network.is_healthy(quorum, quorum_relay), "healthy relays")
        write_from(api, "kafka:9092")
        script = directory / "order_api.py"
        script.write_text(WRITE + "input()", encoding="utf-8")
        config = json.dumps({"bootstrap.servers": host.bootstrap_servers})
        with subprocess.Popen([sys.executable, str(script), config], stdin=subprocess.PIPE) as in_ide:
            wait_for(lambda: known_by_of(host, "order-api") >= {"container", "process"}, "the service's instance on the host")
            known_by = {each.name: known_by_of(host, each.name) for each in host.applications()}
            in_ide.communicate(b"\n", WAIT_S)
        api.start(sys.executable, "-c", STAY_CONNECTED)
        wait_for(lambda: "connected" in api.log, "the client's connection")
        host.kill(1)
        api.process.wait(WAIT_S)
        is_healthy = network.is_healthy(kafka, relay)
        expire_session(host, 1)
        host.restart(1)
        wait_for(lambda: network.is_healthy(kafka, relay), "a healthy relay after the restart")
        return AroundKill(layout, api.log, is_healthy, write_from(api, "kafka:9092"), known_by)


@pytest.fixture(scope="module", params=LAYOUTS)
def killed(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> AroundKill:
    return isolated(kill_broker, request.param, tmp_path_factory.mktemp("project"))


def test_service_on_the_host_is_an_instance_of_the_same_application(killed: AroundKill) -> None:
    assert killed.known_by["order-api"] >= {"container", "process"}


def test_killing_a_broker_disconnects_its_clients(killed: AroundKill) -> None:
    # The stand-in for Docker Desktop turns a reset into an ordinary close.
    assert killed.client_log.split() == {"engine": ["connected", "reset"], "desktop": ["connected"]}[killed.layout]


def test_relay_is_unhealthy_while_its_broker_is_down(killed: AroundKill) -> None:
    assert not killed.is_healthy


def test_relay_endpoint_comes_back_with_its_broker(killed: AroundKill) -> None:
    assert killed.advertised_after_restart == "kafka:9092"


def log_behind_firewall(directory: Path) -> str:
    network = ProjectNetwork("engine", directory)
    relay = Relay("kafka", (Route(9092, 15_000, has_header=True),), uses_host_network=False, clients=())
    kafka = network.start_relay(relay)
    # The host's answers are dropped.
    subprocess.run(["ip", "route", "add", "blackhole", kafka.address], check=True)
    wait_for(lambda: not network.is_healthy(kafka, relay) and "Cannot reach" in kafka.log, "the relay's complaint")
    return kafka.log


def test_relay_says_what_to_do_about_a_firewall(tmp_path: Path) -> None:
    assert "ufw allow from 172.16.0.0/12 to any port 15000" in isolated(log_behind_firewall, tmp_path)
