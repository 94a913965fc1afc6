"""Tests that when several small Produce requests arrive together, their responses are sent in a single write."""

import struct
from typing import Any
from unittest.mock import Mock

import pytest

from kafkalab.engine.broker.router import Router
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.server.connection import GATHERED_REQUEST_BYTES_MAX, ServerConnection
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.fakes.manual_clock import ManualClock


def request(number: int, client_id: str = "", api_key: ApiKey = ApiKey.PRODUCE) -> bytes:
    return b"".join(codec.encode_request(api_key, 9, number, client_id, {}))


def correlation_ids(data: bytes) -> list[int]:
    size, number = struct.unpack_from(">ii", data)
    return [number, *(correlation_ids(data[4 + size :]) if len(data) > 4 + size else ())]


@pytest.mark.parametrize(
    ("rest", "expected"),
    [
        pytest.param(request(3), [1, 2, 3, [1, 2, 3]], id="small"),
        pytest.param(request(3)[:-1], [1, 2, [1, 2]], id="incomplete"),
        pytest.param(request(3, "waits") + request(4), [1, 2, 3, [1, 2]], id="waiting"),
        pytest.param(request(3, "x" * GATHERED_REQUEST_BYTES_MAX), [1, 2, [1, 2], 3, [3]], id="large"),
        pytest.param(request(3, api_key=ApiKey.METADATA), [1, 2, [1, 2], 3, [3]], id="another API"),
        pytest.param(b"GET / HTTP/1.1", [1, 2, [1, 2], "closed"], id="rubbish"),
    ],
)
def test_response_batching_depends_on_the_following_request(rest: bytes, expected: list[Any]) -> None:
    """In the expected sequence, a number represents a handled request, and a list represents a single socket write."""
    seen: list[Any] = []

    def handle(_services: None, ctx: Any, _request: Any) -> dict[str, Any] | None:
        seen.append(ctx.correlation_id)
        return None if ctx.client_id == "waits" else {}

    clock = ManualClock()
    handlers = dict.fromkeys((ApiKey.PRODUCE, ApiKey.METADATA), (handle, Mock()))
    router = Router(None, handlers, [API_SPECS[key] for key in handlers], node_id=1, clock=clock, sink=TelemetryHub())
    connection = ServerConnection(Mock(router=router, clock=clock, max_request_bytes=1_000_000), 1)
    connection.connection_made(
        Mock(
            get_extra_info=lambda _name: None,
            is_closing=lambda: False,
            get_write_buffer_size=lambda: 0,
            write=lambda data: seen.append(correlation_ids(data)),
            close=lambda: seen.append("closed"),
        )
    )
    connection.data_received(request(1) + request(2) + rest)
    assert seen == expected
