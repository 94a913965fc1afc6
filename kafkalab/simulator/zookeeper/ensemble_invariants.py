"""Checks the ZooKeeper ensemble's invariants. Each epoch has at most one leader, all servers apply transactions in the same order, and no
committed transaction is lost.
"""

from collections.abc import Callable
from typing import Final

from kafkalab.engine.telemetry.events import Event, LinkHealed, NodeCrashed, NodeKilled, NodeResumed, NodeStarted, NodeStopped
from kafkalab.engine.telemetry.zookeeper import EnsembleLeaderElected, EnsembleStateChanged
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.ensemble.server.transactions import TRANSACTION_HEADER
from kafkalab.engine.zookeeper.ensemble.zab.interface import COUNTER_BITS
from kafkalab.simulator.world.node import SimNode
from kafkalab.simulator.zookeeper.world import ZooKeeperWorld

_TROUBLE: Final = (LinkHealed, NodeResumed, NodeKilled, NodeStopped, NodeCrashed, NodeStarted, EnsembleStateChanged)

OnCommit = Callable[[ZkServerState, list[str], int], None]
"""A callback for a committed ZooKeeper transaction. It receives the server that has just applied the transaction, the paths of the changed
znodes, and the id of the requesting node (or -1).
"""


class EnsembleInvariants:
    """Checks the invariants of a ZooKeeper ensemble. The checker records each committed transaction the first time that any server applies
    it. It then verifies that the other servers apply the same transaction.
    """

    def __init__(self, world: ZooKeeperWorld) -> None:
        self._world = world
        self._fail = world.fail
        self._leaders: dict[int, int] = {}
        self._committed: dict[int, tuple[bytes, int]] = {}
        """Maps each zxid to its transaction and a checksum of the resulting state."""
        self.last_zxid = 0
        self.on_commit: list[OnCommit] = []
        self._troubled_ms = 0.0
        world.sink.watchers.append(self._on_event)
        for sim in world.ensemble:
            sim.on_applied = self._applied

    def is_stable_for(self, duration_ms: float) -> bool:
        """Whether the ZooKeeper ensemble has been stable for ``duration_ms``. Stable means that all servers are serving requests, there are
        no network faults, and no node has been paused, stopped or started.
        """
        world = self._world
        return (
            world.now_ms - self._troubled_ms > duration_ms
            and not world.network.faults
            and all(sim.is_running == sim.is_alive for sim in world.nodes.values())
            and all(sim.server is not None and sim.server.is_serving for sim in world.ensemble)
        )

    def _on_event(self, event: Event) -> None:
        if isinstance(event, _TROUBLE):
            self._troubled_ms = self._world.now_ms
        if not isinstance(event, EnsembleLeaderElected):
            return
        if event.epoch in self._leaders:
            self._fail("two zookeeper leaders", f"servers {self._leaders[event.epoch]} and {event.node_id} lead epoch {event.epoch}")
        self._leaders[event.epoch] = event.node_id
        # Skip this check for a leader whose epoch is outdated. If responses from its followers were delayed, a newer leader may have taken
        # over in the meantime.
        if event.epoch > self.last_zxid >> COUNTER_BITS and event.last_zxid < self.last_zxid:
            what = f"server {event.node_id} leads epoch {event.epoch} with a history up to {event.last_zxid:#x}"
            self._fail("zookeeper write lost", f"{what}; the last committed zxid is {self.last_zxid:#x}")

    def _applied(self, sim: SimNode, zxid: int, payload: bytes) -> None:
        server = sim.server
        assert server is not None, "it applies a transaction"
        nodes = server.tree.nodes
        outcome = (payload, sum(node.mzxid + node.pzxid for node in nodes.values()) + sum(server.sessions))
        if zxid <= self.last_zxid:
            if self._committed.get(zxid) != outcome:
                what = "with a history that differs from the other servers" if zxid in self._committed else "which the others have skipped"
                self._fail("zookeeper orders differ", f"server {sim.node_id} has applied {zxid:#x}, {what}")
            return
        self._committed[zxid], self.last_zxid = outcome, zxid
        for owner in server.tree.ephemerals.keys() - server.sessions.keys():
            self._fail("ephemeral outlives session", f"{min(server.tree.ephemerals[owner])} belongs to the ended session {owner:#x}")
        changed = [path for path, node in nodes.items() if zxid in (node.mzxid, node.pzxid)]
        session = server.sessions.get(TRANSACTION_HEADER.unpack_from(payload)[1])
        for tell in self.on_commit:
            tell(server, changed, -1 if session is None else session.node_id)

    def check_trees(self) -> None:
        """At the end of a run, check that all servers are serving and have the same znode tree and sessions.

        :raises SimulationFailed: if the check fails.
        """
        ensemble = self._world.ensemble
        self._world.run_until(
            lambda: all(sim.server is not None and sim.server.is_serving and sim.applied_zxid == self.last_zxid for sim in ensemble),
            what="all of ZooKeeper's servers at the last transaction",
        )
        states = [(sim.server.tree.nodes, sim.server.sessions) for sim in ensemble if sim.server is not None]
        for sim, state in zip(ensemble, states, strict=True):
            if state != states[0]:
                self._fail("trees differ", f"servers {ensemble[0].node_id} and {sim.node_id} at {self.last_zxid:#x}")
        self._world.raise_failure()
