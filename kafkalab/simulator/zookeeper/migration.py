"""A simulated operator that migrates the cluster to KRaft, or rolls the migration back partway through. The steps are defined in
:mod:`kafkalab.cluster.migration_steps`.

Unlike ``migrate_to_kraft``, the operator does not wait for all partitions to be in sync, because they rarely are while faults are being
injected. The migration cannot rely on that wait for safety anyway, since a fault could occur right after it.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.membership import NodeRemoved
from kafkalab.cluster.migration_steps import MigrationMove, awaited_state, has_reached, next_move, next_move_back
from kafkalab.engine.telemetry.migration import ClusterModes, MigrationKey, MigrationLevel, MigrationStep
from kafkalab.simulator.world.machine import WALL_START_MS
from kafkalab.simulator.zookeeper.faults import ZooKeeperNemesis
from kafkalab.simulator.zookeeper.invariants import ZooKeeperInvariants

LOOK_MS: Final = 100.0
PAUSES: Final = 40
"""The workload duration is divided by this number to get the average pause between migration steps."""


class SimMigration:
    """A migration that starts immediately and runs concurrently with the faults.

    :param rolls_back: whether to roll back after some steps. In half of the simulations, the rollback is followed by a full migration.
    """

    def __init__(
        self,
        invariants: ZooKeeperInvariants,
        nemesis: ZooKeeperNemesis,
        tell: Callable[[str], None],
        *,
        rolls_back: bool,
        for_ms: float,
    ) -> None:
        world = self._world = invariants.world
        self._invariants = invariants
        self._nemesis = nemesis
        self._tell = tell
        self._rng = world.rng("migration")
        self._pause_ms = for_ms / PAUSES
        self._script = self._run(rolls_back)
        self.moved_ms = 0.0
        """When the latest migration step started."""
        self.awaited = ""
        """A description of what the migration is waiting for. Empty once the migration has finished."""
        self._poll()

    def _poll(self) -> None:
        self.awaited = next(self._script, "")
        if self.awaited:
            self._world.at(self._world.now_ms + LOOK_MS, self._poll)

    def _run(self, rolls_back: bool) -> Iterator[str]:
        if rolls_back:
            # Count the migration steps that can be rolled back: one step to add the controllers, plus two restarts per broker. The next
            # step is irreversible.
            reversible = 1 + 2 * len(self._world.broker_ids)
            for _, move in zip(range(max(self._rng.randint(1, reversible) for _ in range(2))), self._moves(next_move), strict=False):
                yield from self._make(move)
            for move in self._moves(next_move_back):
                yield from self._make(move)
        if not rolls_back or self._rng.random() < 0.5:
            for move in self._moves(next_move):
                yield from self._make(move)

    def _moves(self, choose: Callable[[ClusterModes], MigrationMove | None]) -> Iterator[MigrationMove]:
        return iter(lambda: choose(self._modes()), None)

    def _modes(self) -> ClusterModes:
        nodes = self._world.kafka_nodes
        return ClusterModes(
            {sim.node_id: sim.spec.mode for sim in nodes if sim.is_broker},
            {sim.node_id: sim.spec.mode for sim in nodes if sim.is_controller},
            tuple(sim.node_id for sim in self._world.ensemble),
        )

    def _blocking_reason(self, move: MigrationMove) -> str:
        awaited = awaited_state(self._modes())
        drivers = filter(None, (sim.node.migration_driver for sim in self._world.kafka_nodes if sim.node is not None))
        if awaited is not None and not any(has_reached(driver.state, awaited) for driver in drivers):
            return f"the driver's state {awaited}"
        if any(map(self._nemesis.is_protected, move.node_ids)):
            return "a broker's recovery from a power loss"
        is_last_chance = move.step is MigrationStep.FINALIZE_CONTROLLER and awaited is not None
        return self._invariants.difference_of_stores() if is_last_chance else ""

    def _make(self, move: MigrationMove) -> Iterator[str]:
        world = self._world
        due_ms = world.now_ms + self._rng.uniform(0.0, 2 * self._pause_ms)
        while obstacle := "its next move" if world.now_ms < due_ms else self._blocking_reason(move):
            yield obstacle
        moved = [world.nodes[node_id] for node_id in move.node_ids or world.controller_ids]
        self.moved_ms = world.now_ms
        self._tell(f"migration: {move.step} {','.join(str(sim.node_id) for sim in moved)}")
        for sim in moved:
            sim.is_member = False
            world.stop(sim.node_id, wait=False)
        while any(sim.is_alive for sim in moved):
            yield "nodes to stop"
        for sim in (sim for sim in world.nodes.values() if not sim.spec.is_zookeeper):
            if move.step in (MigrationStep.ADD_CONTROLLERS, MigrationStep.REMOVE_CONTROLLERS):
                sim.spec = replace(sim.spec, voters={} if move.mode is None else world.voters)
            elif move.step is MigrationStep.STOP_ZOOKEEPER:
                sim.spec = replace(sim.spec, zookeeper_connect="", zookeeper_servers={})
        for sim in moved:
            if move.mode is not None:
                sim.spec, sim.is_member = replace(sim.spec, mode=move.mode), True
                sim.start()
            else:
                sim.replace_disks()
                world.sink.emit(NodeRemoved(at_ms=WALL_START_MS + world.now_ms, node_id=sim.node_id))
        world.sink.level(MigrationKey(), MigrationLevel(modes=self._modes()))
        if move.step is MigrationStep.REMOVE_CONTROLLERS:
            self._invariants.forget_quorum()
        while move.mode is not None and not all(self._nemesis.is_in_service(sim.node_id) for sim in moved if sim.is_broker):
            yield f"broker {moved[0].node_id} online"
