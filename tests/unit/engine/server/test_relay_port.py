"""Tests for the relay's header, and for the relay endpoint that reads it."""

from ipaddress import ip_address
from unittest.mock import Mock

import pytest

from kafkalab.cluster.containers.relay_program import HEALTH_CHECK, End, proxy_header
from kafkalab.common.endpoints import RelayEndpoint
from kafkalab.engine.server.applications.identification import Identification
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.server.relay_header import SIGNATURE, BadHeader, Header, Origin, parse_header
from kafkalab.engine.server.relay_port import HEADER_TIMEOUT_MS, HEALTHY, WAITING_MAX, RelayPort
from tests.support.fakes.manual_clock import ManualClock

BILLING = Origin("172.18.0.5", "billing", "shop-billing-1")


def header_of(origin: Origin) -> bytes:
    end = End(ip_address(origin.address), 5_000)
    return proxy_header(end, end, origin.service, origin.container)


def connect(port: RelayPort, *pieces: bytes) -> Mock:
    transport = Mock(**{"is_closing.return_value": False})
    protocol = port.new_protocol()
    protocol.connection_made(transport)
    for piece in pieces:
        protocol.data_received(piece)
    return transport


@pytest.fixture
def clock() -> ManualClock:
    return ManualClock()


@pytest.fixture
def port(clock: ManualClock) -> RelayPort:
    return RelayPort(RelayEndpoint("PLAINTEXT", "127.0.0.1", 1, ("kafka", 9092)), Mock(), clock, Mock(), None)


@pytest.mark.parametrize("origin", [BILLING, Origin("fd00::5", "a.b_c"), Origin("172.18.0.5")])
def test_relays_header_is_parsed(origin: Origin) -> None:
    assert parse_header(header_of(origin) + b"request") == Header(len(header_of(origin)), origin)


def test_incomplete_header_needs_more_bytes() -> None:
    header = header_of(BILLING)
    assert {parse_header(header[:size]) for size in range(len(header))} == {None}


@pytest.mark.parametrize(
    "data",
    [
        b"\0",
        b"PROXY TCP4",
        SIGNATURE + b"\x11\x11\0\0",
        SIGNATURE + b"\x21\x11\xff\xff",
        SIGNATURE + b"\x21\x31\0\x0c" + bytes(12),
        SIGNATURE + b"\x21\x21\0\x0c" + bytes(12),
        SIGNATURE + b"\x21\x11\0\x10" + bytes(12) + b"\xe0\0\x02a",
    ],
)
def test_malformed_header_is_rejected(data: bytes) -> None:
    with pytest.raises(BadHeader):
        parse_header(data)


@pytest.mark.parametrize("name", ["<b>", "two words", "line\n", "결제"])
def test_name_that_compose_forbids_is_dropped(name: str) -> None:
    assert parse_header(header_of(Origin("172.18.0.5", name, name))).origin == Origin("172.18.0.5")


@pytest.mark.parametrize("container", ["", "4242", "127.0.0.1", "localhost"])
def test_container_cannot_pass_for_a_local_process(container: str) -> None:
    assert BILLING._replace(container=container).instance == "billing@172.18.0.5"


def test_split_header_names_the_connection(port: RelayPort) -> None:
    connect(port, header_of(BILLING)[:20], header_of(BILLING)[20:])
    port.accept.assert_called_once_with(BILLING)


def test_bytes_after_the_header_reach_the_listener(port: RelayPort) -> None:
    connect(port, header_of(BILLING) + b"hello").get_protocol().data_received.assert_called_once_with(b"hello")


def test_health_check_is_answered(port: RelayPort) -> None:
    connect(port, HEALTH_CHECK).write.assert_called_once_with(HEALTHY)


@pytest.mark.expects_warnings
def test_client_without_a_header_is_dropped(port: RelayPort) -> None:
    assert connect(port, b"\0\0\0\x0a").abort.called


def test_only_an_incomplete_header_times_out(port: RelayPort, clock: ManualClock) -> None:
    transports = [connect(port, SIGNATURE), connect(port, header_of(BILLING))]
    clock.advance(HEADER_TIMEOUT_MS)
    assert [transport.abort.called for transport in transports] == [True, False]


def test_oldest_waiting_connection_makes_room(port: RelayPort) -> None:
    transports = [connect(port) for _ in range(WAITING_MAX + 1)]
    assert [transport.abort.called for transport in transports] == [True] + [False] * WAITING_MAX


def test_closing_drops_waiting_connections(port: RelayPort) -> None:
    transport = connect(port)
    port.close()
    assert transport.abort.called


def relayed(origin: Origin) -> Identification:
    proxy = ClientSocket.between(("127.0.0.1", 5_000), ("127.0.0.1", 9_092))
    return Identification(Mock(), proxy, Mock(), Mock(), expects_nodes=False, origin=origin)


@pytest.mark.parametrize(
    ("origin", "client_id", "expected"),
    [
        (BILLING, "rdkafka", ("billing", "shop-billing-1", "container", "")),
        (BILLING, "shipping", ("billing", "shop-billing-1", "container", "")),
        (BILLING, "connector-producer-orders-0", ("orders", "shop-billing-1", "container", "billing")),
        (Origin("172.18.0.5"), "rdkafka", ("rdkafka@172.18.0.5", "172.18.0.5", "address", "")),
    ],
)
def test_relayed_client_is_named_after_its_service(origin: Origin, client_id: str, expected: tuple[str, ...]) -> None:
    identity = relayed(origin).identity(client_id)
    assert (identity.application, identity.instance, identity.known_by, identity.alias) == expected


def test_process_of_the_proxy_is_not_looked_up() -> None:
    assert not relayed(BILLING).look_up(Mock())
