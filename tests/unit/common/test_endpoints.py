"""Tests for a node's bound, advertised and local client addresses."""

import pytest

from kafkalab.common.endpoints import Endpoint, address_text, is_loopback, is_wildcard


def test_ipv6_addresses_are_put_in_brackets() -> None:
    assert [address_text(host, 9092) for host in ("127.0.0.1", "::1", "kafka.test")] == ["127.0.0.1:9092", "[::1]:9092", "kafka.test:9092"]


@pytest.mark.parametrize("host", ["", "0.0.0.0", "::", "0:0:0:0:0:0:0:0"])
def test_wildcard_addresses_are_recognised(host: str) -> None:
    assert is_wildcard(host) and not is_loopback(host)


@pytest.mark.parametrize(
    ("host", "loops"), [("localhost", True), ("127.0.0.2", True), ("::1", True), ("192.168.1.5", False), ("localhost.example", False)]
)
def test_loopback_addresses_are_recognised_without_resolving(host: str, loops: bool) -> None:
    assert is_loopback(host) is loops and not is_wildcard(host)


@pytest.mark.parametrize(
    ("host", "advertised", "serves"),
    [
        ("127.0.0.1", ("127.0.0.1", 9092), True),
        ("0.0.0.0", ("localhost", 9092), True),
        ("0.0.0.0", ("localhost", 19092), False),  # A machine that forwards the port, such as a container host.
        ("0.0.0.0", ("192.168.1.5", 9092), False),  # Valid only until the machine changes networks.
        ("192.168.1.5", ("localhost", 9092), False),
        ("127.0.0.1", None, False),
    ],
)
def test_which_listeners_local_clients_can_use(host: str, advertised: tuple[str, int] | None, serves: bool) -> None:
    assert Endpoint("PLAINTEXT", host, 9092, advertised).serves_this_machine is serves


@pytest.mark.parametrize(("host", "local"), [("0.0.0.0", "127.0.0.1"), ("::", "::1"), ("192.168.1.5", "192.168.1.5")])
def test_local_clients_use_the_bound_address(host: str, local: str) -> None:
    assert Endpoint("PLAINTEXT", host, 9092, ("kafka.test", 9092)).local_address == (local, 9092)


def test_the_advertised_port_follows_the_bound_one_if_they_were_equal() -> None:
    assert Endpoint.at("PLAINTEXT", "::1", 1).moved_to(2) == Endpoint.at("PLAINTEXT", "::1", 2)
    assert Endpoint("PLAINTEXT", "::1", 1, ("proxy.test", 7)).moved_to(2).advertised == ("proxy.test", 7)
