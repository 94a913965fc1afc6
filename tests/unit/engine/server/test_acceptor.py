"""Tests that a connection waits for a free file descriptor instead of being closed."""

import asyncio
import sys

import pytest

from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.acceptor import ACCEPTS_PER_TURN_MAX

from .conftest import serving

REQUEST = b"".join(codec.encode_request(ApiKey.METADATA, 9, 1, "me", {"topics": []}))
WAIT_S = 10

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="on Windows, the event loop accepts connections")


@pytest.mark.integration
async def test_connections_wait_for_room_and_are_served_in_the_end() -> None:
    is_full = True
    refusals = asyncio.Event()

    def has_room() -> bool:
        if is_full:
            refusals.set()
        return not is_full

    async with asyncio.timeout(WAIT_S), serving(has_room=has_room) as served:
        streams = [await asyncio.open_connection("127.0.0.1", served.port) for _ in range(3 * ACCEPTS_PER_TURN_MAX)]
        for _, writer in streams:
            writer.write(REQUEST)
        await refusals.wait()
        assert not served.listener.connections
        is_full = False
        await asyncio.gather(*(reader.readexactly(4) for reader, _ in streams))
        assert len(served.listener.connections) == len(streams)
        for _, writer in streams:
            writer.close()
            await writer.wait_closed()
