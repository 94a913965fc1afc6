"""The parts of a simulation run that are specific to ZooKeeper mode: extra configs, ZooKeeper clients and the migration to KRaft."""

from collections.abc import Callable, Mapping
from random import Random
from typing import Final

from kafkalab.simulator.zookeeper.client import RegisterHistory, SimZooKeeperUser
from kafkalab.simulator.zookeeper.faults import ZooKeeperNemesis
from kafkalab.simulator.zookeeper.invariants import ZooKeeperInvariants
from kafkalab.simulator.zookeeper.migration import LOOK_MS, SimMigration
from kafkalab.simulator.zookeeper.world import SESSION_TIMEOUT

MIGRATIONS: Final = ("forwards", "back")
USERS: Final = 2
MOVE_WITHIN_MS: Final = 60_000.0


def zookeeper_settings(rng: Random, config: Mapping[str, str]) -> dict[str, str]:
    """Choose ensemble and broker configs based on the seed. The broker session timeout is the same as in KRaft mode."""
    return {
        SESSION_TIMEOUT: config.get("broker.session.timeout.ms", "9000"),
        "syncLimit": rng.choice(("3", "8")),
        # A low snapCount causes frequent snapshots, which exercises snapshot transfer. If a leader started from a snapshot, it must send a
        # full snapshot to any follower that is behind that snapshot.
        "snapCount": rng.choice(("10", "100", "100000")),
        # A low limit forces the controller to split its changes across several ZooKeeper multi() requests.
        "jute.maxbuffer": rng.choice(("2048", "1048575")),
    }


class ZooKeeperLoad:
    """The simulation's ZooKeeper workload. It starts as soon as this object is created.

    :param migration: one of :data:`MIGRATIONS`, or empty.
    """

    def __init__(
        self,
        invariants: ZooKeeperInvariants,
        nemesis: ZooKeeperNemesis,
        tell: Callable[[str], None],
        *,
        migration: str,
        for_ms: float,
    ) -> None:
        world = self._world = invariants.world
        history = RegisterHistory(world, invariants.ensemble)
        self._users = [SimZooKeeperUser(world, f"user-{number}", history, invariants.ensemble) for number in range(1, USERS + 1)]
        self._migration = SimMigration(invariants, nemesis, tell, rolls_back=migration == "back", for_ms=for_ms) if migration else None

    def finish(self) -> int:
        """After the last fault, wait for the migration and all requests to complete. Returns the number of acknowledged writes.

        :raises SimulationFailed: on timeout.
        """
        world, migration = self._world, self._migration
        calm_ms = world.now_ms
        while migration is not None and migration.awaited:
            if world.now_ms > max(calm_ms, migration.moved_ms) + MOVE_WITHIN_MS:
                world.fail("not in time", f"the migration still waits for {migration.awaited}")
            world.run(LOOK_MS)
        for user in self._users:
            user.stop()
        world.run_until(lambda: all(user.is_done for user in self._users), what="responses to all ZooKeeper clients")
        return sum(user.acknowledged for user in self._users)
