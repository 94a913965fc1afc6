"""Tests for determining how much data a client's OS received before it reset the connection."""

import select
import socket
import sys
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.server.receipt import Receipt


@pytest.mark.parametrize(
    ("error", "is_late", "accepted_bytes"),
    [(BrokenPipeError(), True, 100), (BrokenPipeError(), False, 0), (ConnectionResetError(), False, 199)],
)
def test_delivery_accounting_for_two_responses_before_a_reset(error: OSError, is_late: bool, accepted_bytes: int) -> None:
    info = ConnectionInfo(1, "PLAINTEXT", "127.0.0.1", 1)
    connection: Any = SimpleNamespace(info=info, transport=None, taken_bytes=lambda: info.stats.bytes_out)
    receipt = Receipt()
    for is_second in (False, True):
        if is_second and is_late:
            receipt.answering_late(connection)
        info.stats.bytes_out += 100
        receipt.write_ends = (*receipt.write_ends[1:], info.stats.bytes_out)
    receipt.closed(connection, None, error)
    assert (receipt.accepted_bytes, receipt.delivered_bytes(connection)) == (accepted_bytes, 0)


@pytest.mark.integration
@pytest.mark.skipif(sys.platform != "linux", reason="other systems do not report acknowledged bytes")
@pytest.mark.parametrize(("has_read_one", "accepted_bytes"), [(True, 199), (False, 0)])
def test_two_responses_in_one_write_to_a_client_that_shuts_down_before_it_closes(has_read_one: bool, accepted_bytes: int) -> None:
    with (
        socket.create_server(("127.0.0.1", 0)) as listener,
        socket.create_connection(listener.getsockname()) as client,
        listener.accept()[0] as server,
    ):
        if has_read_one:
            server.sendall(bytes(200))
            client.recv(100)
        client.shutdown(socket.SHUT_WR)
        assert server.recv(1) == b""
        client.close()
        if not has_read_one:
            server.sendall(bytes(200))
        poll = select.poll()
        poll.register(server, select.POLLERR)
        assert poll.poll(120_000)
        transport: Any = SimpleNamespace(get_extra_info={"socket": server}.get)
        connection: Any = SimpleNamespace(info=ConnectionInfo(1, "PLAINTEXT", "127.0.0.1", 1), taken_bytes=lambda: 200)
        receipt = Receipt()
        receipt.closed(connection, transport, None)
    assert (receipt.is_reset, receipt.accepted_bytes) == (True, accepted_bytes)
