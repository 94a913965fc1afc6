"""Tests for Kafka's listener settings and the equivalent options, for brokers on one machine."""

import pytest

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan import listeners
from kafkalab.cluster.plan.listeners import DEFAULT_PORT, default_port, plan_listeners
from kafkalab.common.endpoints import Endpoint
from kafkalab.engine.common.config import ConfigError

NETWORK = "192.168.1.5"
OWN = Endpoint("KAFKALAB", "localhost", 0, ("127.0.0.1", 0))
INSIDE_AND_OUTSIDE = {
    "listeners": "INSIDE://0.0.0.0:29092,OUTSIDE://0.0.0.0:9092,CONTROLLER://0.0.0.0:29093",
    "advertised.listeners": "INSIDE://host.docker.internal:29092,OUTSIDE://localhost:9092",
    "inter.broker.listener.name": "INSIDE",
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
}
OF_KAFKAS_OWN_FILE = {
    "listeners": "PLAINTEXT://:9092,CONTROLLER://:9093",
    "advertised.listeners": "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093",
    "inter.broker.listener.name": "PLAINTEXT",
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
}


@pytest.fixture(autouse=True)
def _one_network(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(listeners, "network_address", lambda: NETWORK)
    monkeypatch.setattr(listeners, "is_own_address", lambda host: host in (NETWORK, "127.0.0.1", "::1", "workstation"))


def test_loopback_is_the_default() -> None:
    plans = plan_listeners({}, port=9092)
    assert plans.brokers == (Endpoint("PLAINTEXT", "localhost", 9092, ("127.0.0.1", 9092)),), "clients may take localhost for ::1"
    assert plans.controller == Endpoint("CONTROLLER", "localhost", 0, ("127.0.0.1", 0))
    assert plans.controller.local_address == ("127.0.0.1", 0), "existing quorums have this address in their voter records"
    assert plans.inter_broker == "PLAINTEXT"


@pytest.mark.parametrize("host", ["::1", "[::1]", "localhost"])
def test_another_loopback_address_needs_nothing_else(host: str) -> None:
    bare = host.strip("[]")
    assert plan_listeners({}, port=9092, host=host).brokers == (Endpoint.at("PLAINTEXT", bare, 9092),)


@pytest.mark.parametrize("host", ["0.0.0.0", "::", "[::]"])
def test_a_wildcard_advertises_the_host_address_and_adds_a_loopback_listener(host: str) -> None:
    plans = plan_listeners({}, port=9092, host=host)
    assert plans.brokers == (Endpoint("PLAINTEXT", host.strip("[]"), 9092, (NETWORK, 9092)), OWN)
    assert plans.inter_broker == "KAFKALAB", "brokers find each other when the machine changes its network"


def test_remote_clients_get_the_advertised_name_and_local_clients_get_loopback() -> None:
    plans = plan_listeners({}, port=9092, host="0.0.0.0", advertised_host="host.docker.internal")
    assert plans.brokers == (OWN, Endpoint("PLAINTEXT", "0.0.0.0", 9092, ("host.docker.internal", 9092)))
    assert plans.main.name == "PLAINTEXT", "--port is for what was asked for"


def test_the_local_hostname_also_serves_local_clients() -> None:
    assert [listener.name for listener in plan_listeners({}, host="0.0.0.0", advertised_host="workstation").brokers] == [
        "PLAINTEXT",
        "KAFKALAB",
    ]


def test_listeners_advertise_their_own_addresses_with_the_local_one_first() -> None:
    plans = plan_listeners(INSIDE_AND_OUTSIDE)
    assert plans.brokers == (
        Endpoint("OUTSIDE", "0.0.0.0", 9092, ("localhost", 9092)),
        Endpoint("INSIDE", "0.0.0.0", 29092, ("host.docker.internal", 29092)),
    )
    assert plans.controller == Endpoint("CONTROLLER", "0.0.0.0", 29093, (NETWORK, 29093))
    assert (plans.inter_broker, plans.step) == ("INSIDE", 1)


def test_the_port_option_sets_the_local_listener_and_0_picks_free_ports_for_all() -> None:
    on_port = plan_listeners(INSIDE_AND_OUTSIDE, port=31992).brokers
    assert [(listener.port, listener.advertised) for listener in on_port] == [
        (31992, ("localhost", 31992)),
        (29092, ("host.docker.internal", 29092)),
    ]
    free = plan_listeners(INSIDE_AND_OUTSIDE, port=0).brokers
    assert [(listener.port, listener.advertised) for listener in free] == [(0, ("localhost", 0)), (0, ("host.docker.internal", 0))]


def test_the_stock_kafka_properties_file_is_accepted() -> None:
    plans = plan_listeners(OF_KAFKAS_OWN_FILE)
    assert plans.brokers == (Endpoint("PLAINTEXT", "", 9092, ("localhost", 9092)),)
    assert (plans.controller.port, plans.inter_broker, plans.step) == (9093, "PLAINTEXT", 1)


def test_options_win_over_the_one_listener_of_a_file() -> None:
    plans = plan_listeners(OF_KAFKAS_OWN_FILE, port=7000, host="127.0.0.1", advertised_host="proxy.test")
    assert plans.main == Endpoint("PLAINTEXT", "127.0.0.1", 7000, ("proxy.test", 7000))


def test_adjacent_listener_ports_increase_the_port_step_between_brokers() -> None:
    protocols = {"listener.security.protocol.map": "A:PLAINTEXT,B:PLAINTEXT,C:PLAINTEXT"}
    assert plan_listeners({"listeners": "A://:9092,B://:9093", **protocols}).step == 2
    assert plan_listeners({"listeners": "A://:9092,B://:9093,C://:9094", **protocols}).step == 3
    assert plan_listeners({"listeners": "A://:9092,B://:19092", **protocols}).step == 1


def test_an_unadvertised_listener_has_no_advertised_address() -> None:
    config = {"listeners": "PLAINTEXT://:9092,SSL://:9093", "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SSL:PLAINTEXT"}
    plans = plan_listeners({**config, "advertised.listeners": "PLAINTEXT://localhost:9092"})
    assert [listener.advertised for listener in plans.brokers] == [("localhost", 9092), None]


def test_a_proxy_port_is_advertised_but_not_bound() -> None:
    plans = plan_listeners({"listeners": "PLAINTEXT://:9092", "advertised.listeners": "PLAINTEXT://localhost:19092"})
    assert plans.brokers == (OWN, Endpoint("PLAINTEXT", "", 9092, ("localhost", 19092)))


def test_only_broker_listener_configs_determine_the_port() -> None:
    assert default_port({}) == default_port({"listeners": "CONTROLLER://:9093"}) == DEFAULT_PORT
    assert default_port({"listeners": "PLAINTEXT://:7000"}) is None


@pytest.mark.parametrize(
    ("config", "said"),
    [
        ({"listeners": "9092"}, r"listeners=9092: '9092' is not of the form NAME://HOST:PORT, such as PLAINTEXT://127\.0\.0\.1:9092"),
        ({"listeners": "PLAINTEXT://:70000"}, "is not of the form"),
        ({"listeners": ""}, "is not of the form"),
        ({"listeners": "OUT://:1"}, "no security protocol is defined for listener OUT: add listener.security.protocol.map=OUT:PLAINTEXT"),
        ({"listeners": "OUT://:1", "listener.security.protocol.map": "OUT=PLAINTEXT"}, "'OUT=PLAINTEXT' is not of the form NAME:PROTOCOL"),
        ({"listeners": "PLAINTEXT://:1,PLAINTEXT://:2"}, "two listeners are named PLAINTEXT"),
        (
            {"listeners": "PLAINTEXT://:1,SSL://[::1]:1", "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SSL:PLAINTEXT"},
            "PLAINTEXT and SSL both use port 1",
        ),
        ({"advertised.listeners": "OUT://kafka.test:9092"}, "OUT is not a listener; listeners defines PLAINTEXT"),
        (
            {"advertised.listeners": "PLAINTEXT://0.0.0.0:9092"},
            r"clients cannot connect to 0\.0\.0\.0: specify an address that they can reach",
        ),
        ({"inter.broker.listener.name": "OUT"}, "the brokers do not advertise this listener: use one of PLAINTEXT"),
        ({"inter.broker.listener.name": "PLAINTEXT", "security.inter.broker.protocol": "PLAINTEXT"}, "cannot be combined with"),
        ({"security.inter.broker.protocol": "SASL_SSL"}, "brokers do not advertise this listener"),
        (
            {"listeners": "KAFKALAB://:1", "listener.security.protocol.map": "KAFKALAB:PLAINTEXT"},
            "the listener name KAFKALAB is reserved by KafkaLab",
        ),
        (
            {"listeners": "A://:1,B://:2", "listener.security.protocol.map": "A:PLAINTEXT,B:PLAINTEXT", "controller.listener.names": "A,B"},
            "A and B are controller listeners",
        ),
    ],
)
def test_an_invalid_listener_config_is_rejected_with_advice(config: dict[str, str], said: str) -> None:
    with pytest.raises(ConfigError, match=said):
        plan_listeners(config)


@pytest.mark.parametrize(
    ("config", "name", "protocol"),
    [
        ({"listeners": "SASL_SSL://:9093"}, "SASL_SSL", "SASL_SSL"),
        ({"listeners": "OUT://:1", "listener.security.protocol.map": "OUT:SSL"}, "OUT", "SSL"),
    ],
)
def test_a_secured_listener_keeps_its_protocol_and_nodes_get_tls(config: dict[str, str], name: str, protocol: str) -> None:
    plans = plan_listeners(config)
    assert [plans.protocols[listener_name] for listener_name in (name, plans.inter_broker, "CONTROLLER")] == [protocol, "SSL", "SSL"]


@pytest.mark.parametrize(
    ("options", "said"),
    [
        ({"host": "127.0.0.1:9092"}, r"Invalid host '127\.0\.0\.1:9092'. Use a host name or an IP address, without a port"),
        ({"advertised_host": "http://kafka.test"}, "Invalid advertised host 'http://kafka.test'"),
        ({"advertised_host": "0.0.0.0"}, "Clients cannot connect to the advertised host"),
        ({"advertised_host": ""}, "Clients cannot connect to the advertised host"),
    ],
)
def test_an_invalid_listener_option_is_rejected(options: dict[str, str], said: str) -> None:
    with pytest.raises(HostError, match=said):
        plan_listeners({}, **options)


def test_options_for_one_listener_are_rejected_where_there_are_two() -> None:
    with pytest.raises(
        HostError, match=r"--advertised-host only work with a single listener, but listeners defines INSIDE and OUTSIDE. Set each"
    ):
        plan_listeners(INSIDE_AND_OUTSIDE, advertised_host="kafka.test")


def test_the_protocol_map_may_end_with_a_comma() -> None:
    assert listeners.protocol_map({"listener.security.protocol.map": "A:SSL, B:PLAINTEXT, "}) == {"A": "SSL", "B": "PLAINTEXT"}


def test_a_listener_that_is_listed_twice_counts_once() -> None:
    brokers, _ = listeners.configured_listeners({"listeners": "PLAINTEXT://localhost:7000, PLAINTEXT://localhost:7000"})
    assert [listener.port for listener in brokers] == [7000]


def test_an_advertised_port_of_zero_stands_for_the_bound_port() -> None:
    endpoint = listeners.planned(listeners.Named("OUT", "localhost", 7000), {"OUT": ("kafka.test", 0)})
    assert endpoint.advertised == ("kafka.test", 7000)
