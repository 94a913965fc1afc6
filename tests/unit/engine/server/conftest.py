"""Fixtures for a listener that serves a few APIs on a free local port."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any

import pytest
import pytest_asyncio

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.router import Router
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.disk.storage import DataFile
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.server.connection_levels import LevelSampler
from kafkalab.engine.server.connection_quotas import ConnectionQuotas
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.listener import Listener
from kafkalab.engine.server.loop_clock import LoopClock
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.clusters.quorum_nodes import Controllers

MAX_REQUEST_BYTES = 1_000_000
MAX_IDLE_MS = 600_000


@dataclass
class Served:
    """A running listener. Requests for the topic "wait" are held until the test responds."""

    port: int
    hub: TelemetryHub
    sampler: LevelSampler
    listener: Listener
    links: NodeLinks
    kept: list[RequestContext] = field(default_factory=list)
    arrived: asyncio.Event = field(default_factory=asyncio.Event)
    file: DataFile | None = None
    """The file that fetches are served from. Fetch offsets are file positions."""


def _fetch(served: Served, ctx: RequestContext, request: Any) -> Mapping[str, Any]:
    assert served.file is not None
    part = request.topics[0].partitions[0]
    records: Any = served.file.region(part.fetch_offset, part.partition_max_bytes)
    if not ctx.connection.sends_files:
        records = records.read()
    return {"responses": [{"topic": "t", "partitions": [{"partition_index": 0, "high_watermark": 1, "records": records}]}]}


def _api_versions(served: Served, ctx: RequestContext, request: Any) -> Mapping[str, Any]:
    return {"api_keys": [{"api_key": 3, "min_version": 0, "max_version": 13}]}


def _metadata(served: Served, ctx: RequestContext, request: Any) -> Mapping[str, Any] | None:
    names = [topic.name for topic in request.topics or ()]
    if "wait" in names:
        served.kept.append(ctx)
        served.arrived.set()
        return None
    if "break" in names:
        raise RuntimeError("a mistake of ours")
    return {"brokers": [], "cluster_id": ",".join(names), "controller_id": len(names), "topics": []}


def _list_offsets(served: Served, ctx: RequestContext, request: Any) -> Mapping[str, Any] | None:
    names = [topic.name for topic in request.topics]
    if "wait" in names:
        served.kept.append(ctx)
        served.arrived.set()
        return None
    return {"topics": [{"name": name, "partitions": []} for name in names]}


def _error(request: Any, error: Errors, message: str | None, version: int) -> Mapping[str, Any]:
    return {"brokers": [], "topics": [], "error_code": error, "cluster_id": error.name}


@asynccontextmanager
async def serving(
    clock: Clock | None = None, config: Mapping[str, str] | None = None, has_room: Callable[[], bool] | None = None
) -> AsyncIterator[Served]:
    """Run the listener on the current event loop, with an idle timeout of :data:`MAX_IDLE_MS` on its clock."""
    loop = asyncio.get_running_loop()
    clock = clock or LoopClock(loop)
    hub = TelemetryHub()
    sampler = LevelSampler(1, clock, hub, lambda: (0, 0))
    handlers = {
        ApiKey.API_VERSIONS: (_api_versions, _error),
        ApiKey.METADATA: (_metadata, _error),
        ApiKey.FETCH: (_fetch, _error),
        ApiKey.LIST_OFFSETS: (_list_offsets, _error),
    }
    specs = [API_SPECS[key] for key in handlers]
    links = NodeLinks(1, loop, clock, Random(1), lambda: listener.connections)
    services = Served(0, hub, sampler, None, links)  # type: ignore[arg-type]
    router = Router(services, handlers, specs, node_id=1, clock=clock, sink=hub)
    listener = Listener(
        name="PLAINTEXT",
        node_id=1,
        router=router,
        loop=loop,
        clock=clock,
        sink=hub,
        sampler=sampler,
        max_request_bytes=MAX_REQUEST_BYTES,
        max_idle_ms=MAX_IDLE_MS,
        gate=ConnectionQuotas(1, BrokerConfig(config), clock, loop, MetadataImage(), "PLAINTEXT").gate("PLAINTEXT"),
        links=links,
        has_room=has_room,
    )
    services.listener = listener
    await listener.bind("127.0.0.1", 0)
    services.port = listener.port
    yield services
    sampler.stop()
    listener.reset()
    links.close()
    await asyncio.sleep(0)


@pytest_asyncio.fixture
async def served() -> AsyncIterator[Served]:
    """A listener that runs for the duration of a test."""
    async with serving() as running:
        yield running


@pytest.fixture
def controllers(tmp_path: Path) -> Iterator[Controllers]:
    """Three running controllers."""
    controllers = Controllers(tmp_path / "ours")
    with controllers.nodes:
        controllers.nodes.start()
        yield controllers
