"""Tests for accepting, delaying and rejecting connections according to Kafka's connection quotas."""

import asyncio
import logging
from collections.abc import Iterator, Mapping
from itertools import pairwise

import pytest

from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.server.connection_quotas import ConnectionQuotas, ConnectionRate, Gate
from tests.support.fakes.manual_clock import ManualClock

from .conftest import serving
from .test_connection import answer, metadata, until

CLIENT = "10.0.0.7"


class Guest:
    """A stub connection that records its outcome."""

    def __init__(self, gate: Gate, host: str = CLIENT, last_active_ms: float = 0.0) -> None:
        self.info = ConnectionInfo(1, gate.listener_name, host, 1)
        self.last_active_ms = last_active_ms
        self.state = "new"
        self.detail = ""
        gate.arrive(self)

    def hold(self) -> None:
        self.state = "waits"

    def admit(self) -> None:
        self.state = "in"

    def close(self, reason: str, detail: str) -> None:
        self.state, self.detail = reason, detail

    def drop(self) -> None:
        self.state = "dropped"


class Broker:
    """A broker's connection quotas and their dependencies."""

    def __init__(self, config: Mapping[str, str], loop: asyncio.AbstractEventLoop) -> None:
        self.config = BrokerConfig(config)
        self.clock = ManualClock()
        self.image = MetadataImage()
        self.quotas = ConnectionQuotas(1, self.config, self.clock, loop, self.image, "REPLICATION")


@pytest.fixture
def loop() -> Iterator[asyncio.AbstractEventLoop]:
    loop = asyncio.new_event_loop()
    yield loop
    loop.close()


def states(guests: list[Guest]) -> list[str]:
    return [guest.state for guest in guests]


# --- max.connections -----------------------------------------------------------------------------


def test_a_connection_over_the_limit_waits_until_another_closes(loop: asyncio.AbstractEventLoop, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO)
    gate = Broker({"max.connections": "2"}, loop).quotas.gate("PLAINTEXT")
    guests = [Guest(gate) for _ in range(5)]
    assert states(guests) == ["in", "in", "waits", "waits", "waits"]
    assert [record.message for record in caplog.records] == [
        "node 1: delaying new connections to PLAINTEXT: 2 connections are open (max.connections)"
    ]
    gate.leave(guests[2])
    gate.leave(guests[0])
    assert states(guests[1:]) == ["in", "waits", "in", "waits"]


def test_waiting_connections_are_limited_by_the_backlog(loop: asyncio.AbstractEventLoop) -> None:
    gate = Broker({"max.connections": "1", "socket.listen.backlog.size": "2"}, loop).quotas.gate("PLAINTEXT")
    guests = [Guest(gate) for _ in range(4)]
    assert states(guests) == ["in", "waits", "waits", "too_many_connections"]
    assert "socket.listen.backlog.size" in guests[3].detail


def test_brokers_are_let_in_and_the_least_recently_used_client_goes(loop: asyncio.AbstractEventLoop) -> None:
    quotas = Broker({"max.connections": "3"}, loop).quotas
    clients, brokers = quotas.gate("PLAINTEXT"), quotas.gate("REPLICATION")
    guests = [Guest(clients, last_active_ms=at_ms) for at_ms in (5.0, 3.0, 4.0)]
    peers = [Guest(brokers) for _ in range(2)]
    assert states(peers) == ["in", "in"]
    assert states(guests) == ["in", "too_many_connections", "too_many_connections"]
    assert "max.connections" in guests[1].detail
    assert Guest(clients).state == "waits"


def test_a_listener_has_a_limit_of_its_own(loop: asyncio.AbstractEventLoop) -> None:
    quotas = Broker({"listener.name.external.max.connections": "1", "max.connections": "3"}, loop).quotas
    external, internal = quotas.gate("EXTERNAL"), quotas.gate("INTERNAL")
    assert states([Guest(external) for _ in range(2)]) == ["in", "waits"]
    assert states([Guest(internal) for _ in range(3)]) == ["in", "in", "waits"]


def test_client_connection_limits_do_not_affect_the_quorum(loop: asyncio.AbstractEventLoop) -> None:
    quotas = Broker({"max.connections": "1", "max.connections.per.ip": "1", "max.connection.creation.rate": "1"}, loop).quotas
    quorum, clients = quotas.gate("CONTROLLER"), quotas.gate("PLAINTEXT")
    assert states([Guest(quorum) for _ in range(30)]) == ["in"] * 30
    assert states([Guest(clients) for _ in range(2)]) == ["in", "waits"]
    quotas = Broker({"listener.name.controller.max.connections": "2"}, loop).quotas
    quorum = quotas.gate("CONTROLLER")
    assert states([Guest(quorum) for _ in range(3)]) == ["in", "in", "waits"]


def test_limits_change_while_the_broker_runs(loop: asyncio.AbstractEventLoop) -> None:
    broker = Broker({}, loop)
    gate = broker.quotas.gate("PLAINTEXT")
    guests = [Guest(gate, last_active_ms=float(number)) for number in range(4)]
    broker.config.apply_dynamic({"max.connections": "2"}, {})
    assert states(guests) == ["too_many_connections", "too_many_connections", "in", "in"]
    late = Guest(gate)
    broker.config.apply_dynamic({"listener.name.plaintext.max.connections": "3"}, {})
    assert late.state == "in"
    last = Guest(gate)
    assert last.state == "waits"
    broker.config.apply_dynamic({"max.connections.per.ip": "3"}, {})
    assert last.state == "too_many_connections"


# --- max.connections.per.ip ----------------------------------------------------------------------


def test_an_address_at_its_connection_limit_is_rejected(loop: asyncio.AbstractEventLoop) -> None:
    gate = Broker({"max.connections.per.ip": "1", "max.connections.per.ip.overrides": f"{CLIENT}:2, 0:0:0:0:0:0:0:9:0"}, loop).quotas.gate(
        "PLAINTEXT"
    )
    guests = [Guest(gate) for _ in range(3)]
    others = [Guest(gate, "10.0.0.8") for _ in range(2)]
    assert states(guests) == ["in", "in", "too_many_connections"]
    assert states(others) == ["in", "too_many_connections"]
    assert guests[2].detail == f"{CLIENT} already has 2 connections (max.connections.per.ip.overrides)"
    assert others[1].detail == "10.0.0.8 already has 1 connection (max.connections.per.ip)"
    assert Guest(gate, "::9").state == "too_many_connections"
    gate.leave(guests[0])
    assert Guest(gate).state == "in"


@pytest.mark.integration
def test_names_among_the_overrides_are_looked_up(loop: asyncio.AbstractEventLoop) -> None:
    broker = Broker({"max.connections.per.ip.overrides": "localhost:1"}, loop)
    assert broker.quotas._looking_up is not None
    loop.run_until_complete(broker.quotas._looking_up)
    gate = broker.quotas.gate("PLAINTEXT")
    assert states([Guest(gate, "127.0.0.1") for _ in range(2)]) == ["in", "too_many_connections"]


@pytest.mark.parametrize("text", ["10.0.0.7", "10.0.0.7:x", "10.0.0.7:-1", ":5", "a b:5"])
def test_invalid_overrides_are_rejected(text: str) -> None:
    with pytest.raises(ConfigError, match="must be a list of address:count"):
        BrokerConfig({"max.connections.per.ip.overrides": text})


# --- max.connection.creation.rate ----------------------------------------------------------------


def test_connections_come_in_as_fast_as_the_rate_allows(loop: asyncio.AbstractEventLoop) -> None:
    broker = Broker({"max.connection.creation.rate": "5"}, loop)
    gate = broker.quotas.gate("PLAINTEXT")
    guests = [Guest(gate) for _ in range(80)]
    let_in = []
    for _ in range(13):
        let_in.append(states(guests).count("in"))
        broker.clock.advance(1_000)
    # This matches Apache Kafka 4.3.1, which accepts a burst worth ten seconds of quota, and then one connection per second until the first
    # samples expire.
    assert let_in[0] == 50
    assert {later - earlier for earlier, later in pairwise(let_in[2:11])} == {1}
    assert let_in[12] == 80


def test_the_rate_of_a_listener_is_its_own(loop: asyncio.AbstractEventLoop) -> None:
    quotas = Broker({"listener.name.external.max.connection.creation.rate": "1"}, loop).quotas
    external, internal = quotas.gate("EXTERNAL"), quotas.gate("INTERNAL")
    assert states([Guest(external) for _ in range(12)]).count("waits") == 2
    assert states([Guest(internal) for _ in range(12)]).count("waits") == 0


def test_a_rate_is_forgotten_with_its_samples() -> None:
    rate = ConnectionRate(11, 1_000.0)
    for _ in range(30):
        rate.record(0.0)
    assert rate.delay_ms(2, 0.0) == 1_000.0
    assert rate.delay_ms(2, 10_999.0) > 0.0
    assert rate.delay_ms(2, 11_000.0) == 0.0


@pytest.mark.parametrize("name", [CLIENT, None])
def test_an_address_that_connects_too_often_is_rejected_after_a_while(loop: asyncio.AbstractEventLoop, name: str | None) -> None:
    broker = Broker({}, loop)
    broker.image.client_quotas[(("ip", name),)] = {"connection_creation_rate": 1.0}
    gate = broker.quotas.gate("PLAINTEXT")
    guests = [Guest(gate) for _ in range(11)]
    assert states(guests) == ["in"] * 10 + ["waits"]
    broker.clock.advance(1_000)
    assert guests[10].state == "dropped"
    assert Guest(gate, "10.0.0.8").state == "in"


# --- with a listener -----------------------------------------------------------------------------


@pytest.mark.integration
async def test_a_client_that_waits_is_answered_when_there_is_room() -> None:
    async with serving(config={"max.connections": "1"}) as served:
        _, first = await asyncio.open_connection("127.0.0.1", served.port)
        await until(lambda: served.listener.connections)
        reader, second = await asyncio.open_connection("127.0.0.1", served.port)
        second.write(metadata(1, "a"))
        await until(lambda: [connection._have for connection in served.listener.connections if connection._awaited] not in ([], [0]))
        assert sum(connection.info.stats.requests for connection in served.listener.connections) == 0
        first.close()
        assert (await answer(reader))[0] == 1
        second.close()


@pytest.mark.integration
async def test_a_client_that_is_rejected_is_told_so_immediately() -> None:
    async with serving(config={"max.connections.per.ip": "1"}) as served:
        _, first = await asyncio.open_connection("127.0.0.1", served.port)
        await until(lambda: served.listener.connections)
        reader, second = await asyncio.open_connection("127.0.0.1", served.port)
        async with asyncio.timeout(10):
            assert await reader.read() == b""
        assert served.sampler.bad_input == {"too_many_connections": 1}
        first.close()
        second.close()
