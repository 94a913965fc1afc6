"""Tests for how a connection handles valid and invalid input."""

import asyncio
import gc
import socket
import struct
import sys
import weakref
from collections.abc import Callable
from contextlib import nullcontext
from typing import Any

import pytest

from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.connection import TURN_REQUESTS_MAX, WAITING_BYTES_MAX, ServerConnection
from kafkalab.engine.server.listener import IDLE_CHECK_MIN_MS, Listener
from kafkalab.engine.telemetry.events import BadInput, HandshakeFailed, RequestFailed
from tests.support.fakes.manual_clock import ManualClock

from .conftest import MAX_IDLE_MS, MAX_REQUEST_BYTES, Served, serving

pytestmark = pytest.mark.integration

WAIT_S = 10


def metadata(correlation_id: int, *names: str) -> bytes:
    return b"".join(codec.encode_request(ApiKey.METADATA, 9, correlation_id, "me", {"topics": [{"name": name} for name in names]}))


async def answer(reader: asyncio.StreamReader) -> tuple[int, Any]:
    async with asyncio.timeout(WAIT_S):
        (size,) = struct.unpack(">i", await reader.readexactly(4))
        frame = await reader.readexactly(size)
    correlation_id, at = codec.read_response_header(ApiKey.METADATA, 9, frame)
    return correlation_id, codec.decode_response(ApiKey.METADATA, 9, frame, at)


async def test_requests_are_parsed_regardless_of_chunk_size(served: Served) -> None:
    reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    stream = b"".join(metadata(i, f"t{i}", "x" * (i * 40)) for i in range(1, 6))
    for i in range(0, len(stream), 7):
        writer.write(stream[i : i + 7])
        await writer.drain()
        await asyncio.sleep(0)
    for i in range(1, 6):
        correlation_id, response = await answer(reader)
        assert (correlation_id, response.cluster_id) == (i, f"t{i}," + "x" * (i * 40))
    writer.close()


def kept(served: Served) -> list[int]:
    """Return the requests that have started and are awaiting a response."""
    return [ctx.correlation_id for ctx in served.kept]


async def until(condition: Callable[[], object]) -> None:
    async with asyncio.timeout(WAIT_S):
        while not condition():
            await asyncio.sleep(0.001)


async def test_a_request_is_begun_when_the_one_before_it_is_answered(served: Served) -> None:
    reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(metadata(1, "wait") + metadata(2, "a") + metadata(3, "wait") + metadata(4, "b"))
    await until(lambda: served.kept)
    (connection,) = served.listener.connections
    assert (kept(served), connection.in_flight) == ([1], 4)
    writer.write(metadata(5, "wait"))
    await until(lambda: connection.in_flight == 5)
    assert kept(served) == [1]
    served.kept[0].respond({"cluster_id": "first", "brokers": [], "topics": []})
    got = [await answer(reader) for _ in range(2)]
    assert [(correlation_id, response.cluster_id) for correlation_id, response in got] == [(1, "first"), (2, "a")]
    assert kept(served) == [1, 3]
    served.kept[1].respond({"cluster_id": "third", "brokers": [], "topics": []})
    got = [await answer(reader) for _ in range(2)]
    assert [(correlation_id, response.cluster_id) for correlation_id, response in got] == [(3, "third"), (4, "b")]
    await until(lambda: kept(served) == [1, 3, 5])
    writer.close()


async def test_read_ahead_is_bounded_behind_a_pending_request_and_all_get_responses(served: Served) -> None:
    reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    count = 5_000
    flood = metadata(0, "wait") + b"".join(metadata(i, "a" * 1_000) for i in range(1, count))
    writer.write(flood)
    await until(lambda: served.kept)
    (connection,) = served.listener.connections
    await until(lambda: connection._reading_paused)
    # The limit can be exceeded by one read, which is at most 256 KB on any event loop.
    assert WAITING_BYTES_MAX <= connection._have <= WAITING_BYTES_MAX + 262_144 < len(flood) / 10
    served.kept[0].respond({"cluster_id": "first", "brokers": [], "topics": []})
    assert [(await answer(reader))[0] for _ in range(count)] == list(range(count))
    writer.close()


@pytest.mark.parametrize("ending", [Listener.end, Listener.reset])
async def test_a_stopped_node_handles_no_requests_of_a_disconnected_client(served: Served, ending: Callable[[Listener], None]) -> None:
    connection = ServerConnection(served.listener, 1)
    connection.connection_made(_Nowhere())
    connection.data_received(metadata(1, "wait") + metadata(2, "wait"))
    connection.connection_lost(None)
    served.kept[0].respond({"cluster_id": "first", "brokers": [], "topics": []})
    ending(served.listener)
    await asyncio.sleep(0)
    assert kept(served) == [1]


@pytest.mark.parametrize("reset", [False, True], ids=["closed", "reset"])
async def test_what_a_client_sent_before_it_left_is_executed_in_order(served: Served, reset: bool) -> None:
    _reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(b"".join(metadata(number, "wait") for number in (1, 2, 3)) + metadata(4, "wait")[:-1])
    await until(lambda: served.listener.connections)
    (connection,) = served.listener.connections
    await until(lambda: connection.in_flight == 3)
    if reset:
        writer.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    writer.close()
    await until(lambda: not served.listener.connections)
    for number in (1, 2, 3):
        await until(lambda number=number: len(served.kept) == number)  # type: ignore[misc]
        served.kept[-1].respond({"cluster_id": "", "brokers": [], "topics": []})
    for _ in range(5):
        await asyncio.sleep(0)
    assert kept(served) == [1, 2, 3]


async def test_nothing_is_written_to_a_client_that_has_left(served: Served, caplog: pytest.LogCaptureFixture) -> None:
    _reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(metadata(0, "wait") + b"".join(metadata(number, "a" * 200) for number in range(1, 1_000)))
    await until(lambda: served.listener.connections)
    (connection,) = served.listener.connections
    # Reading is paused, so the event loop does not notice the disconnect by itself.
    await until(lambda: connection._reading_paused)
    read = connection.in_flight
    assert read > TURN_REQUESTS_MAX
    writer.transport.abort()
    served.kept[0].respond({"cluster_id": "", "brokers": [], "topics": []})
    await until(lambda: not served.listener.connections)
    await until(lambda: connection.info.stats.requests >= read)
    assert "socket.send() raised exception." not in caplog.messages


async def test_a_stopping_node_starts_no_new_requests(served: Served) -> None:
    _reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(metadata(1, "wait") + metadata(2, "wait"))
    await until(lambda: served.kept)
    served.listener.end()
    served.kept[0].respond({"cluster_id": "", "brokers": [], "topics": []})
    await until(lambda: not served.listener.connections)
    assert kept(served) == [1]
    writer.close()


# --- clients that stand still --------------------------------------------------------------------


async def test_a_partial_request_waits_until_the_idle_timeout() -> None:
    clock = ManualClock()
    async with serving(clock) as served:
        reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
        request = metadata(1, "a topic with a name")
        writer.write(request[:20])
        await until(lambda: [connection._have for connection in served.listener.connections] == [20])
        clock.advance(MAX_IDLE_MS - 1)
        writer.write(request[20:30])
        await until(lambda: [connection._have for connection in served.listener.connections] == [30])
        clock.advance(MAX_IDLE_MS - 1)
        writer.write(request[30:])
        assert (await answer(reader))[0] == 1
        writer.write(request[:20])
        await until(lambda: [connection._have for connection in served.listener.connections] == [20])
        clock.advance(MAX_IDLE_MS)
        async with asyncio.timeout(WAIT_S):
            assert await reader.read() == b""
        writer.close()


async def test_a_request_that_takes_longer_than_a_connection_may_be_idle_is_answered() -> None:
    clock = ManualClock()
    async with serving(clock) as served:
        reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
        writer.write(metadata(1, "wait"))
        await until(lambda: served.kept)
        clock.advance(2.5 * MAX_IDLE_MS)
        served.kept[0].respond({"cluster_id": "first", "brokers": [], "topics": []})
        assert (await answer(reader))[0] == 1
        clock.advance(MAX_IDLE_MS - 1)
        assert served.listener.connections
        clock.advance(IDLE_CHECK_MIN_MS)
        async with asyncio.timeout(WAIT_S):
            assert await reader.read() == b""
        writer.close()


async def test_a_connection_that_is_gone_leaves_nothing_behind(served: Served) -> None:
    gone = []
    for _ in range(5):
        reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
        writer.write(metadata(1, "a"))
        await answer(reader)
        gone += map(weakref.ref, served.listener.connections)
        writer.close()
        await until(lambda: not served.listener.connections)
    assert len(gone) == 5
    # The event loop releases the transport in a later iteration.
    await until(lambda: gc.collect() is not None and not any(connection() for connection in gone))


async def test_a_frame_in_single_bytes_costs_little_more_than_its_bytes(served: Served) -> None:
    transport = _Nowhere()
    connection = ServerConnection(served.listener, 1)
    connection.connection_made(transport)
    frame = metadata(1, "a" * 100_000)
    for at in range(len(frame) - 1):
        connection.data_received(frame[at : at + 1])
    assert connection._have == len(frame) - 1
    assert sum(map(sys.getsizeof, connection._pieces)) < 1.2 * len(frame)
    connection.data_received(frame[-1:])
    assert len(transport.written) == 1
    connection.connection_lost(None)


async def test_many_requests_at_once_let_others_have_their_turn(served: Served) -> None:
    transport = _Nowhere()
    connection = ServerConnection(served.listener, 1)
    connection.connection_made(transport)
    connection.data_received(b"".join(metadata(number, "a") for number in range(10 * TURN_REQUESTS_MAX)))
    assert len(transport.written) == TURN_REQUESTS_MAX
    await asyncio.sleep(0)
    assert len(transport.written) == 2 * TURN_REQUESTS_MAX
    await until(lambda: len(transport.written) == 10 * TURN_REQUESTS_MAX)
    connection.connection_lost(None)


class _Nowhere(asyncio.Transport):
    """A stub transport with no client."""

    def __init__(self) -> None:
        super().__init__()
        self.written: list[object] = []

    def write(self, data: object) -> None:
        self.written.append(data)

    def get_write_buffer_size(self) -> int:
        return 0

    def is_closing(self) -> bool:
        return False


REQUEST = metadata(7, "a")
BAD = {
    "frame_negative": struct.pack(">i", -1),
    "frame_too_long": struct.pack(">i", MAX_REQUEST_BYTES + 1),
    "http": b"GET / HTTP/1.1\r\nHost: x\r\n\r\n",
    "tls": bytes.fromhex("16030100c8010000c40303") + bytes(32),
    "malformed_header": struct.pack(">i", 3) + b"\x00\x03\x00",
    "unknown_api": struct.pack(">ihhih", 10, 9999, 0, 1, -1),
    "unsupported_version": struct.pack(">ihhih", 10, 3, 99, 1, -1),
    "malformed_request": struct.pack(">ihhihi", 14, 3, 1, 1, -1, 0x7FFFFFFF),
}


@pytest.mark.parametrize("reason", BAD)
async def test_bad_input_closes_only_its_own_connection_with_a_reason(served: Served, reason: str) -> None:
    other_reader, other_writer = await asyncio.open_connection("127.0.0.1", served.port)
    events = served.hub.open_reader()
    reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(BAD[reason])
    async with asyncio.timeout(WAIT_S):
        assert await reader.read() == b""
    writer.close()
    happened = [event for event in events.drain()[0] if isinstance(event, BadInput | HandshakeFailed)]
    assert [event.reason for event in happened] == ["tls_to_plaintext" if reason == "tls" else reason]
    assert served.sampler.bad_input == {reason: 1}
    other_writer.write(REQUEST)
    assert (await answer(other_reader))[0] == 7
    other_writer.close()


async def test_an_empty_frame_is_a_malformed_header(served: Served) -> None:
    reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(bytes(4))
    async with asyncio.timeout(WAIT_S):
        assert await reader.read() == b""
    assert served.sampler.bad_input == {"malformed_header": 1}
    writer.close()


async def test_a_too_new_api_versions_request_gets_the_supported_versions(served: Served) -> None:
    reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(struct.pack(">ihhih", 10, 18, 99, 5, -1))
    async with asyncio.timeout(WAIT_S):
        (size,) = struct.unpack(">i", await reader.readexactly(4))
        frame = await reader.readexactly(size)
    response = codec.decode_response(ApiKey.API_VERSIONS, 0, frame, 4)
    assert struct.unpack_from(">i", frame) == (5,)
    assert (response.error_code, [(key.api_key, key.max_version) for key in response.api_keys]) == (35, [(18, 5)])
    writer.close()


@pytest.mark.expects_warnings
async def test_a_handler_that_breaks_answers_with_unknown_server_error(served: Served) -> None:
    events = served.hub.open_reader()
    reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(metadata(1, "break") + metadata(2, "a"))
    _, response = await answer(reader)
    assert response.cluster_id == "UNKNOWN_SERVER_ERROR"
    assert (await answer(reader))[0] == 2
    assert [event.api for event in events.drain()[0] if isinstance(event, RequestFailed)] == ["Metadata"]
    writer.close()


async def test_a_declared_length_costs_no_memory(served: Served) -> None:
    _reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
    writer.write(struct.pack(">i", MAX_REQUEST_BYTES) + b"x" * 10)
    probe_reader, probe_writer = await asyncio.open_connection("127.0.0.1", served.port)
    probe_writer.write(REQUEST)
    await answer(probe_reader)
    held = {sum(map(len, connection._pieces)) for connection in served.listener._connections}
    assert held == {0, 14}
    writer.close()
    probe_writer.close()


async def test_a_connection_that_comes_while_the_listener_closes_is_dropped(monkeypatch: pytest.MonkeyPatch) -> None:
    made = ServerConnection.connection_made

    def made_late(connection: ServerConnection, transport: asyncio.BaseTransport) -> None:
        # The connection was accepted before the reset, but is set up after it.
        connection._listener.reset()
        made(connection, transport)

    monkeypatch.setattr(ServerConnection, "connection_made", made_late)
    async with serving() as served, asyncio.timeout(WAIT_S):
        reader, writer = await asyncio.open_connection("127.0.0.1", served.port)
        # On Windows, asyncio's event loop signals EOF before it resets the connection.
        with nullcontext() if sys.platform == "win32" else pytest.raises(ConnectionResetError):
            assert not await reader.read(1)
        writer.close()
        assert served.listener is not None and not served.listener.connections
