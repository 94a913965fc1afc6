"""Tests for a node's traffic telemetry."""

import asyncio
from typing import Any

import pytest

from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.connection_levels import CONNECTION_INTERVAL_MS, LevelSampler
from kafkalab.engine.server.node_network import NodeNetwork
from kafkalab.engine.telemetry.levels import NodeKey, NodeLevel
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink

from .conftest import Served


@pytest.mark.integration
async def test_outgoing_connections_count_as_node_traffic(served: Served) -> None:
    """A broker that leads no partitions receives no requests. All the data that it fetches arrives on its outgoing connections."""
    clock, sink = ManualClock(), RecordingSink()
    networks: list[NodeNetwork] = []
    sampler = LevelSampler(2, clock, sink, lambda: (0, 0), networks)
    network = NodeNetwork(asyncio.get_running_loop(), "broker-2-fetcher-0", lambda node_id: ("127.0.0.1", served.port))
    network.on_traffic = sampler.on_outbound_activity
    networks.append(network)
    answered: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
    network.send(1, ApiKey.METADATA, {"topics": [{"name": "orders"}]}, answered.set_result, timeout_ms=5_000)
    async with asyncio.timeout(10):
        assert (await answered).cluster_id == "orders"

    clock.advance(CONNECTION_INTERVAL_MS)
    level = sink.levels[NodeKey(2)]
    assert isinstance(level, NodeLevel)
    (accepted,) = served.listener.connections
    assert (level.peer_bytes_out, level.peer_bytes_in) == (accepted.info.stats.bytes_in, accepted.info.stats.bytes_out)
    assert level.peer_bytes_in > 0
    assert (level.client_bytes_in, level.connections) == (0, 0)
    network.close()
