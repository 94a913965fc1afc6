"""Runs an ensemble of real ZAB implementations in virtual time, using a list as the state machine. Includes a checker that injects random
faults.

``python -m tests.support.fakes.zab_ensemble --seed 0 --count 1000`` runs 1,000 schedules.
"""

import argparse
import json
import sys
from collections import Counter, deque
from collections.abc import Callable, Iterable
from functools import partial
from itertools import combinations
from pathlib import Path
from random import Random
from typing import Any, Final
from unittest.mock import patch

from kafkalab.engine.common.time import Alarm
from kafkalab.engine.faults.disk import DiskFault, DiskFaultKind
from kafkalab.engine.telemetry.zookeeper import EnsembleLeaderElected, FollowerSynchronized
from kafkalab.engine.zookeeper.ensemble.zab import history
from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabConfig, ZabState
from kafkalab.engine.zookeeper.ensemble.zab.node import ZabNode
from kafkalab.simulator.world.storage import MemoryStorage
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink

DATA_DIR: Final = Path("/zookeeper")
CONFIG: Final = ZabConfig(tick_ms=100, init_limit=10, sync_limit=4, snap_count=25, snap_retain_count=2)
REDIAL_MS: Final = 20.0


class ListServer:
    """One incarnation of a server: its ZAB core, and a state machine that validates its input."""

    def __init__(self, ensemble: ZabEnsemble, node_id: int) -> None:
        self._ensemble = ensemble
        self.node_id = node_id
        self.applied: list[tuple[int, int, str]] = []
        self.heartbeats: list[bytes] = []
        self.failure = ""
        self.is_alive = True
        self._pending: deque[str] = deque()
        self.storage = ensemble.storages[node_id]
        self.storage.background = self._in_background
        self.zab = ZabNode(
            node_id=node_id,
            voters=ensemble.storages,
            directory=DATA_DIR,
            storage=self.storage,
            clock=ensemble.clock,
            transport=self,
            sink=ensemble.sink,
            config=ensemble.config,
            on_fatal=self._fail,
        )

    @property
    def values(self) -> list[str]:
        return [value for *_, value in self.applied]

    def write(self, value: str) -> None:
        self._pending.append(value)
        self.zab.submit(value.encode(), value)

    def check_sync(self) -> None:
        """Check that a sync sees every write previously acknowledged in this epoch."""
        epoch = self.zab.epoch
        known = max((zxid for zxid in self._ensemble.acknowledged if zxid >> 32 <= epoch), default=0)
        own = set(self._pending)

        def done() -> None:
            assert self.zab.applied_zxid >= known, "a sync has returned too early"
            assert not own & set(self._pending), "a sync has overtaken a write"

        self.zab.sync(done)

    def _in_background(self, work: Callable[[], None], done: Callable[[OSError | None], None]) -> None:
        def run() -> None:
            if self.is_alive:
                work()
                done(None)

        self._ensemble.clock.call_later(self._ensemble.disk_ms(self.node_id), run)

    def _fail(self, why: str) -> None:
        self.failure = why
        self._ensemble.clock.call_later(0, lambda: self.is_alive and self._ensemble.kill(self.node_id))

    # --- the state machine ---

    def apply(self, zxid: int, time_ms: int, payload: bytes, origin: Any) -> None:
        committed, entry = self._ensemble.committed, (zxid, time_ms, payload.decode())
        if len(self.applied) == len(committed):
            assert not committed or zxid > committed[-1][0], "zxids rise"
            committed.append(entry)
        assert committed[len(self.applied)] == entry, f"server {self.node_id} applies {entry}, others {committed[len(self.applied)]}"
        self.applied.append(entry)
        if origin is not None or entry[2] in self._pending:
            assert origin == entry[2] == self._pending.popleft(), "a server's writes come back in order, with their origins"
            self._ensemble.acknowledged[zxid] = origin

    def snapshot(self) -> bytes:
        return json.dumps(self.applied).encode()

    def restore(self, zxid: int, snapshot: bytes) -> None:
        assert not self.zab.is_serving
        self.applied = [tuple(entry) for entry in json.loads(snapshot)]
        assert self.applied == self._ensemble.committed[: len(self.applied)]
        assert zxid == (self.applied[-1][0] if self.applied else 0)

    def start_serving(self, *, is_leader: bool) -> None:
        epoch = self.zab.epoch
        assert self._ensemble.leaders.setdefault(epoch, self.zab.leader_id) == self.zab.leader_id, f"two leaders in epoch {epoch}"
        earlier = [zxid for zxid, *_ in self._ensemble.committed if zxid >> 32 < epoch]
        assert len(self.applied) >= len(earlier), f"server {self.node_id} serves without a committed transaction"

    def stop_serving(self) -> None:
        self._pending.clear()

    def heartbeat(self) -> bytes:
        return b"%d" % self.node_id

    def handle_heartbeat(self, payload: bytes) -> None:
        self.heartbeats.append(payload)

    # --- the transport ---

    def send(self, peer_id: int, frame: bytes) -> None:
        if (end := self._ensemble.ends.get((self.node_id, peer_id))) is not None:
            end.send(frame)

    def disconnect(self, peer_id: int) -> None:
        if (end := self._ensemble.ends.pop((self.node_id, peer_id), None)) is not None:
            end.abort()


class WireEnd:
    """One end of a connection. Unless the link is cut, the peer receives the frames in order, followed by None on close."""

    def __init__(self, ensemble: ZabEnsemble, sender: int, receiver: int) -> None:
        self._ensemble = ensemble
        self._way = (sender, receiver)
        self._queue: deque[bytes | None] = deque()
        self._alarm = Alarm(ensemble.clock)
        self.other = self

    def send(self, frame: bytes | None) -> None:
        self._queue.append(frame)
        self._deliver_later(self._ensemble.latency_ms())

    def abort(self, *, is_silent: bool = False) -> None:
        """Abort the connection. Only some of the in-flight frames arrive."""
        for _ in range(self._ensemble.rng.randint(0, len(self._queue))):
            self._queue.pop()
        if not is_silent:
            self.send(None)

    def _deliver_later(self, delay_ms: float) -> None:
        if self._queue and not self._alarm.is_set:
            self._alarm.set(delay_ms, self._deliver)

    def _deliver(self) -> None:
        ensemble, (sender, receiver) = self._ensemble, self._way
        if not self._queue:
            return
        if ensemble.ends.get((receiver, sender)) is not self.other:
            self._queue.clear()
            if ensemble.ends.get(self._way) is self and receiver in ensemble.servers and not ensemble.is_cut(sender, receiver):
                ensemble.lose(sender, receiver)
        elif self._way in ensemble.cuts:
            self._deliver_later(REDIAL_MS)
        else:
            frame = self._queue.popleft()
            self._deliver_later(ensemble.latency_ms())
            if frame is None:
                ensemble.lose(receiver, sender)
            else:
                ensemble.servers[receiver].zab.handle_frame(sender, frame)


class ZabEnsemble:
    """An ensemble of running servers, with ids starting at 1."""

    def __init__(self, size: int, seed: int = 0, config: ZabConfig = CONFIG) -> None:
        self.rng = Random(seed)
        self.config = config
        self.clock = ManualClock()
        self.sink = RecordingSink()
        self.storages = {node_id: MemoryStorage(self.rng, self.clock.wall_ms) for node_id in range(1, size + 1)}
        self.servers: dict[int, ListServer] = {}
        self.ends: dict[tuple[int, int], WireEnd] = {}
        self.cuts: set[tuple[int, int]] = set()
        self.slowness = 1.0
        self.slow_disks: dict[int, float] = {}
        self.committed: list[tuple[int, int, str]] = []
        self.acknowledged: dict[int, str] = {}
        self.leaders: dict[int, int | None] = {}
        for node_id, storage in self.storages.items():
            storage.make_dirs(DATA_DIR)
            storage.sync_everything()
            self.start(node_id)
        self._dial()

    def latency_ms(self) -> float:
        return self.rng.expovariate(1.0) * self.slowness * 0.3

    def disk_ms(self, node_id: int) -> float:
        return self.slow_disks.get(node_id) or self.rng.expovariate(1.0) * self.slowness * 2

    def is_cut(self, node_id: int, other: int) -> bool:
        return (node_id, other) in self.cuts or (other, node_id) in self.cuts

    def _dial(self) -> None:
        self.clock.call_later(REDIAL_MS, self._dial)
        for low, high in combinations(sorted(self.servers), 2):
            if (high, low) not in self.ends and not self.is_cut(low, high):
                self.lose(low, high)
                up, down = self.ends[low, high], self.ends[high, low] = WireEnd(self, low, high), WireEnd(self, high, low)
                up.other, down.other = down, up
                self.servers[low].zab.handle_connected(high)
                self.servers[high].zab.handle_connected(low)

    def lose(self, node_id: int, peer_id: int) -> None:
        """A server loses its connection to a peer."""
        if (end := self.ends.pop((node_id, peer_id), None)) is not None:
            end.abort()
            self.servers[node_id].zab.handle_disconnected(peer_id)

    def start(self, node_id: int) -> ListServer:
        self.storages[node_id].set_faults(())
        server = ListServer(self, node_id)
        server.zab.start(server)
        self.servers[node_id] = server
        return server

    def kill(self, node_id: int, *, loses_power: bool = False) -> None:
        """Kill a server. If ``loses_power`` is set, some unsynced data is also lost, and the server's connections are not closed."""
        server = self.servers.pop(node_id)
        server.is_alive = False
        for peer_id in self.storages:
            if (end := self.ends.pop((node_id, peer_id), None)) is not None:
                end.abort(is_silent=loses_power)
        server.zab.stop()
        if loses_power:
            server.storage.lose_unsynced(None)

    def isolate(self, node_ids: Iterable[int]) -> None:
        inside = set(node_ids)
        self.cuts |= {(a, b) for a in self.storages for b in self.storages if (a in inside) != (b in inside)}

    def run_until(self, condition: Callable[[], object], limit_ms: float = 5_000) -> None:
        end_ms = self.clock.now_ms() + limit_ms
        while not condition():
            assert self.clock.now_ms() < end_ms, f"not within {limit_ms} ms: {[(n, s.zab.state) for n, s in self.servers.items()]}"
            self.clock.advance(1)

    def settle(self, *node_ids: int) -> ListServer:
        """Wait until the given servers (default: all running) are serving in the same epoch and have applied their logs. Return the
        leader.
        """

        def is_settled() -> bool:
            cores = [self.servers[node_id].zab for node_id in node_ids or self.servers]
            seen = {(core.is_serving, core.epoch, core.applied_zxid, core.history.last_zxid) for core in cores}
            has_leader = any(core.state is ZabState.LEADING for core in cores)
            return has_leader and seen == {(True, cores[0].epoch, cores[0].applied_zxid, cores[0].applied_zxid)}

        self.clock.advance(5)
        self.run_until(is_settled)
        return self.servers[self.servers[(node_ids or tuple(self.servers))[0]].zab.leader_id]


def run_schedule(seed: int, steps: int = 150) -> Counter[str]:
    """Run random writes and faults, and then clear all faults. Safety invariants are checked at every step, and every server must end up
    with every write.
    """
    ensemble = ZabEnsemble((3, 5, 3, 1, 3, 5, 3)[seed % 7], seed)
    rng, ids = ensemble.rng, list(ensemble.storages)
    written = iter(range(1_000_000))

    def write(server: ListServer) -> None:
        if server.zab.is_serving:
            server.write(f"v{next(written)}")
            if rng.random() < 0.1:
                server.check_sync()

    def break_something() -> None:
        running, roll = list(ensemble.servers), rng.random()
        leading = [node_id for node_id in running if ensemble.servers[node_id].zab.state is ZabState.LEADING]
        victim = rng.choice(leading if leading and rng.random() < 0.5 else ids)
        if roll < 0.30 and victim in running:
            ensemble.kill(victim, loses_power=rng.random() < 0.7)
        elif roll < 0.36:
            for node_id in running:
                ensemble.kill(node_id, loses_power=True)
        elif roll < 0.55:
            ensemble.isolate({victim, *rng.sample(ids, rng.randrange(len(ids) // 2 + 1))})
        elif roll < 0.65:
            ensemble.cuts.add((victim, rng.choice(ids)))
        elif roll < 0.80:
            ensemble.lose(victim, rng.choice(ids))
        elif roll < 0.88:
            ensemble.slow_disks = {node_id: rng.choice((0, 20, 200)) for node_id in ids}
        elif roll < 0.92:
            ensemble.storages[victim].set_faults([DiskFault(DiskFaultKind.FULL, str(DATA_DIR), rng.randrange(200))])
        else:
            ensemble.slowness = rng.choice((1, 1, 5, 30))

    with patch.object(history, "RECENT_MAX", rng.choice((0, 10, 500))):
        for _ in range(steps):
            for server in ensemble.servers.values():
                for _ in range(rng.randrange(3)):
                    ensemble.clock.call_later(rng.random() * 5 * ensemble.slowness, partial(write, server))
            # Inject faults right after a write or a role change, because these short phases are the most error-prone.
            if rng.random() < 0.5:
                events, end_ms = len(ensemble.sink.events) + rng.randrange(4), ensemble.clock.now_ms() + 500
                while len(ensemble.sink.events) <= events and ensemble.clock.now_ms() < end_ms:
                    ensemble.clock.advance(ensemble.clock.next_due_ms() - ensemble.clock.now_ms())
            ensemble.clock.advance(rng.random() * 5 * ensemble.slowness)
            if rng.random() < 0.3:
                break_something()
            if rng.random() < 0.15:
                ensemble.cuts.clear()
            for node_id in ids:
                if node_id not in ensemble.servers and rng.random() < 0.25:
                    ensemble.start(node_id)
        ensemble.cuts.clear()
        ensemble.slowness, ensemble.slow_disks = 1, {}
        for storage in ensemble.storages.values():
            storage.set_faults(())
        ensemble.clock.advance(1)
        for node_id in ids:
            if node_id not in ensemble.servers:
                ensemble.start(node_id)
        ensemble.clock.advance(2_000)
        ensemble.settle().write("last")
        ensemble.settle()
    for server in ensemble.servers.values():
        assert server.applied == ensemble.committed and server.values[-1] == "last"
        assert len(set(server.values)) == len(server.values), "a write is applied once"
    counts = Counter(event.method for event in ensemble.sink.of(FollowerSynchronized))
    return counts + Counter(leaders=len(ensemble.sink.of(EnsembleLeaderElected)), writes=len(ensemble.acknowledged))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--count", type=int, default=1000)
    options = parser.parse_args()
    total: Counter[str] = Counter()
    for seed in range(options.seed, options.seed + options.count):
        try:
            total += run_schedule(seed)
        except Exception as error:
            error.add_note(f"seed {seed}")
            raise
    sys.stdout.write(f"{options.count} schedules passed: {', '.join(f'{count} {name}' for name, count in sorted(total.items()))}\n")


if __name__ == "__main__":
    main()
