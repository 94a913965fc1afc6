"""Tests for connections between ZooKeeper servers, on real sockets."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import suppress
from random import Random

import pytest
import pytest_asyncio

from kafkalab.engine.faults.network import LinkFault
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.loop_clock import LoopClock
from kafkalab.engine.server.zookeeper import peers as peers_module
from kafkalab.engine.server.zookeeper.peers import EnsemblePeers
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.integration


class Server:
    """The transport of one server, and what it has reported."""

    def __init__(self, node_id: int, ensemble: dict[int, tuple[str, int]], cluster_id: str) -> None:
        loop = asyncio.get_running_loop()
        self.address = ensemble[node_id]
        self.links = NodeLinks(node_id, loop, LoopClock(loop), Random(0), lambda: self.peers.connections)
        self.peers = EnsemblePeers(node_id=node_id, cluster_id=cluster_id, ensemble=ensemble, loop=loop, links=self.links)
        self.heard: asyncio.Queue[tuple[int, str | bytes]] = asyncio.Queue()

    async def start(self) -> Server:
        await self.peers.start(self, *self.address)
        return self

    async def next(self) -> tuple[int, str | bytes]:
        return await asyncio.wait_for(self.heard.get(), WAIT_S)

    def handle_connected(self, peer_id: int) -> None:
        self.heard.put_nowait((peer_id, "connected"))

    def handle_frame(self, peer_id: int, frame: bytes) -> None:
        self.heard.put_nowait((peer_id, frame))

    def handle_disconnected(self, peer_id: int) -> None:
        self.heard.put_nowait((peer_id, "lost"))


@pytest_asyncio.fixture
async def make() -> AsyncIterator[Callable[..., Server]]:
    ensemble = {node_id: ("127.0.0.1", free_port()) for node_id in (1, 2, 3)}
    made: list[Server] = []

    def one(node_id: int, cluster_id: str = "ours") -> Server:
        made.append(Server(node_id, ensemble, cluster_id))
        return made[-1]

    yield one
    for server in made:
        server.peers.close()
        server.links.close()
    await asyncio.gather(*asyncio.all_tasks() - {asyncio.current_task()}, return_exceptions=True)


async def pair(make: Callable[..., Server]) -> tuple[Server, Server]:
    high, low = await make(2).start(), await make(1).start()
    assert (await low.next(), await high.next()) == ((2, "connected"), (1, "connected"))
    return low, high


async def test_frames_arrive_whole_and_in_order(make: Callable[..., Server]) -> None:
    low, high = await pair(make)
    frames = [b"a", Random(0).randbytes(3_000_000), b"", b"b"]
    for frame in frames:
        high.peers.send(1, frame)
    low.peers.send(3, b"dropped: that server is not there")
    assert [await low.next() for _ in frames] == [(2, frame) for frame in frames]


async def test_a_disconnect_notifies_only_the_peer_and_both_reconnect(make: Callable[..., Server]) -> None:
    low, high = await pair(make)
    high.peers.send(1, b"too late")
    low.peers.disconnect(2)
    assert [await high.next(), await high.next(), await low.next()] == [(1, "lost"), (1, "connected"), (2, "connected")]


async def test_a_cut_holds_back_the_frames_of_its_link_alone(make: Callable[..., Server]) -> None:
    low, high = await pair(make)
    low.links.set([LinkFault(2, 1, is_cut=True)])
    high.peers.send(1, b"held")
    third = await make(3).start()
    assert {await third.next(), await third.next(), await low.next()} == {(1, "connected"), (2, "connected"), (3, "connected")}
    third.peers.send(1, b"free")
    assert await low.next() == (3, b"free")
    low.links.set([])
    assert await low.next() == (2, b"held")


async def test_a_second_connection_of_a_peer_replaces_the_first(make: Callable[..., Server]) -> None:
    low = await make(1).start()
    writers = []
    for _ in range(2):
        writers.append((await asyncio.open_connection(*low.address))[1])
        writers[-1].write(make(2).peers.greeting_for(1))
    assert [await low.next() for _ in range(3)] == [(2, "connected"), (2, "lost"), (2, "connected")]
    for writer in writers:
        writer.close()


@pytest.mark.parametrize("stranger", ["silent", "rubbish", "other cluster", "other receiver"])
async def test_an_unknown_peer_is_disconnected(make: Callable[..., Server], monkeypatch: pytest.MonkeyPatch, stranger: str) -> None:
    if stranger == "silent":
        monkeypatch.setattr(peers_module, "CONNECT_TIMEOUT_MS", 10.0)
    low = await make(1).start()
    greetings = {"other cluster": make(2, "theirs").peers.greeting_for(1), "other receiver": make(2).peers.greeting_for(3)}
    reader, writer = await asyncio.open_connection(*low.address)
    writer.write({"silent": b"", "rubbish": b"GET / HTTP/1.1\r\n\r\n", **greetings}[stranger])
    with suppress(ConnectionError):
        assert await reader.read() == b""
    writer.close()
    assert low.heard.empty()
