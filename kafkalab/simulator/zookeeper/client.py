"""Simulated ZooKeeper clients that read and write a few shared znodes, and verify every response against the committed transactions."""

from functools import partial
from typing import Final

from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.zookeeper.client_link import ZooKeeperDialler
from kafkalab.engine.zookeeper.ensemble.client import SessionChange, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.ensemble.wire import ANY_VERSION, WatchEvent, ZkCode, ZkReply
from kafkalab.engine.zookeeper.ensemble.zab.interface import COUNTER_BITS
from kafkalab.simulator.world.loop import SimLoop
from kafkalab.simulator.world.machine import SimClock
from kafkalab.simulator.zookeeper.ensemble_invariants import EnsembleInvariants
from kafkalab.simulator.zookeeper.world import ZooKeeperWorld

REGISTERS: Final = ("/register-1", "/register-2")
PAUSE_MS: Final = 250.0
"""The average interval between a client's requests."""
PENDING_MAX: Final = 4
SESSION_TIMEOUTS_MS: Final = (1_500, 4_000)
RESENT_WITHIN_MS: Final = 4_000.0
"""After a network link is restored, any data that was blocked arrives within this time."""


def sim_zookeeper_client(world: ZooKeeperWorld, name: str, *, session_timeout_ms: int) -> tuple[ZooKeeperClient, SimLoop]:
    """Create a client on a separate machine. It connects immediately and closes when the simulation ends."""
    loop, rng = world.client_loop(), world.rng(f"client {name}")
    clock = SimClock(loop, 0)
    dialler = ZooKeeperDialler(NodeLinks(CLIENTS, loop.as_asyncio, clock, rng, tuple), {})
    client = ZooKeeperClient(
        connect=world.zookeeper_connect, session_timeout_ms=session_timeout_ms, clock=clock, rng=rng, dial=dialler.dial
    )
    world.closers += [client.abort, loop.kill]
    loop.run(client.start)
    return client, loop


class RegisterHistory:
    """The committed values of the shared znodes. Each value consists of a client name and a request number."""

    def __init__(self, world: ZooKeeperWorld, ensemble: EnsembleInvariants) -> None:
        self._fail = world.fail
        self.values: dict[str, list[bytes | None]] = {path: [] for path in REGISTERS}
        """Maps each znode's path to the list of values that it has held, indexed by znode version."""
        self._last_numbers: dict[bytes, int] = {}
        ensemble.on_commit.append(self._committed)

    def _committed(self, server: ZkServerState, changed: list[str], _node_id: int) -> None:
        for path in filter(self.values.__contains__, changed):
            node, values = server.tree.nodes[path], self.values[path]
            if node.version != len(values):
                self._fail("zookeeper write lost", f"{path} gets version {node.version}; {len(values) - 1} was committed")
            values.append(node.data)
            if node.data is not None:
                name, number = node.data.split()
                if int(number) <= self._last_numbers.get(name, 0):
                    self._fail("zookeeper orders differ", f"{node.data!r} is written after {self._last_numbers[name]} of that client")
                self._last_numbers[name] = int(number)


class SimZooKeeperUser:
    """A simulated ZooKeeper client that sends a random mix of requests: plain and conditional writes, reads that set a watch, and reads
    preceded by a sync. Several requests can be in flight at a time.
    """

    def __init__(self, world: ZooKeeperWorld, name: str, history: RegisterHistory, ensemble: EnsembleInvariants) -> None:
        self._world = world
        self._name = name
        self._values = history.values
        self._ensemble = ensemble
        self._rng = world.rng(f"user {name}")
        self._client, self._loop = sim_zookeeper_client(world, name, session_timeout_ms=self._rng.choice(SESSION_TIMEOUTS_MS))
        self._client.add_listener(self._session_changed)
        self._number = 0
        self._pending = 0
        self._is_stopped = False
        self._seen = dict.fromkeys(REGISTERS, -1)
        """The highest znode version seen in any response, keyed by path."""
        self._watched: dict[str, int] = {}
        """The znode version at which each pending watch was set."""
        self.acknowledged = 0
        """The number of successful writes."""
        self._pause()

    def stop(self) -> None:
        """Stop sending requests."""
        self._is_stopped = True

    @property
    def is_done(self) -> bool:
        """Whether all requests have completed, or the ensemble no longer exists."""
        return not self._pending or not self._world.ensemble

    def _pause(self) -> None:
        pause_ms = self._rng.expovariate(1.0 / PAUSE_MS) if self._rng.random() < 0.8 else 0.0
        self._loop.call_later(pause_ms / 1000.0, self._ask)

    def _ask(self) -> None:
        if self._is_stopped or not self._world.ensemble:
            return
        self._pause()
        if self._pending >= PENDING_MAX:
            return
        self._pending += 1
        client, path, chance = self._client, self._rng.choice(REGISTERS), self._rng.random()
        if self._seen[path] < 0:
            client.create(path, None, lambda _reply: client.get(path, partial(self._read, path, -1, is_watching=False)))
        elif chance < 0.5:
            self._number += 1
            value, version = f"{self._name} {self._number}".encode(), self._seen[path] if chance < 0.15 else ANY_VERSION
            client.set(path, value, partial(self._on_write_reply, path, value, version), version=version)
        elif chance < 0.85:
            client.get(path, partial(self._read, path, -1, is_watching=True), self._on_watch_event)
        else:
            client.sync(path, partial(self._synced, path, len(self._values[path]) - 1, self._ensemble.last_zxid >> COUNTER_BITS))

    def _synced(self, path: str, committed: int, epoch: int, reply: ZkReply) -> None:
        node_id = next(node_id for node_id, address in self._world.servers.items() if address == self._client.server)
        server = self._world.nodes[node_id].server
        # Require an up-to-date read only if the server is still serving in the same epoch. As in ZooKeeper, sync is not a quorum operation,
        # so a deposed leader may still return stale data.
        is_binding = not reply.error and server is not None and server.is_serving and server.zab.epoch == epoch
        self._client.get(path, partial(self._read, path, committed if is_binding else -1, is_watching=False))

    def _on_write_reply(self, path: str, value: bytes, version: int, reply: ZkReply) -> None:
        self._pending -= 1
        if reply.stat is not None:
            self.acknowledged += 1
            self._check(path, reply.stat.version, value)
            if version not in (ANY_VERSION, reply.stat.version - 1):
                self._wrong("wrong zookeeper answer", f"has replaced version {reply.stat.version - 1} of {path} instead of {version}")
        elif reply.error not in (ZkCode.CONNECTION_LOSS, ZkCode.SESSION_EXPIRED):
            if reply.error != ZkCode.BAD_VERSION or version in (ANY_VERSION, len(self._values[path]) - 1) or value in self._values[path]:
                self._wrong("wrong zookeeper answer", f"got error {reply.error} for version {version} of {path}")

    def _read(self, path: str, least: int, reply: ZkReply, *, is_watching: bool) -> None:
        self._pending -= 1
        if reply.stat is None:
            if reply.error != ZkCode.SESSION_EXPIRED and (reply.error != ZkCode.NO_NODE or max(least, self._seen[path]) >= 0):
                self._wrong("wrong zookeeper answer", f"got error {reply.error} for reading {path}")
            return
        if reply.stat.version < least:
            self._wrong("stale zookeeper read", f"got version {reply.stat.version} of {path} after a sync; {least} was committed before")
        self._check(path, reply.stat.version, reply.data)
        if is_watching:
            self._watched[path] = reply.stat.version

    def _check(self, path: str, version: int, value: bytes | None) -> None:
        if self._values[path][version : version + 1] != [value]:
            self._wrong("zookeeper write lost", f"was told that version {version} of {path} is {value!r}, which was not committed")
        if version < self._seen[path]:
            self._wrong("stale zookeeper read", f"got version {version} of {path} after version {self._seen[path]}")
        if version > self._watched.get(path, version):
            self._wrong("missed watch", f"got version {version} of {path}, and its watch at version {self._watched[path]} has not fired")
        self._seen[path] = version

    def _on_watch_event(self, event: WatchEvent) -> None:
        self._watched.pop(event.path, None)

    def _session_changed(self, change: SessionChange) -> None:
        if change is SessionChange.EXPIRED:
            self._watched.clear()
            if self._ensemble.is_stable_for(self._client.session_timeout_ms + RESENT_WITHIN_MS):
                self._wrong("expired too early", "has lost its session without any fault")

    def _wrong(self, kind: str, what: str) -> None:
        self._world.fail(kind, f"{self._name} {what}")
