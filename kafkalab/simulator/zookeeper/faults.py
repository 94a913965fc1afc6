"""Faults specific to ZooKeeper mode. The standard faults (process pauses and network, clock and disk faults) apply to ZooKeeper servers
just as they do to other nodes.

Any number of servers can safely be killed or lose power, because a server syncs all data to disk before acknowledging it.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from random import Random
from typing import Any, Final

from kafkalab.cluster.command import Party
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkReply, ZkRequest
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.simulator.faults.nemesis import Episode, beginnings
from kafkalab.simulator.faults.wide import WideNemesis
from kafkalab.simulator.world.node import SimNode
from kafkalab.simulator.zookeeper.client import sim_zookeeper_client
from kafkalab.simulator.zookeeper.world import ZooKeeperWorld

ZOOKEEPER_KINDS: Final[Mapping[str, float]] = {
    "kill_zookeeper": 2.0,
    "stop_zookeeper": 0.5,
    "power_loss_zookeeper": 1.5,
    "blackout": 1.0,
    "split_zookeeper": 1.5,
    "cut_zookeeper_clients": 1.0,
    "cut_zookeeper": 2.0,
    "depose": 1.5,
}
"""The kinds of faults, with their relative frequencies."""
NOTIFICATION_DELAY_MAX_MS: Final = 600.0
"""The maximum delay to inject before a controller is notified that it has lost its role. This value is less than a third of the shortest
session timeout.
"""


def plan_zookeeper_faults(rng: Random, *, for_ms: float, kinds: Sequence[str] = ()) -> list[Episode]:
    """Schedule the ZooKeeper faults for a simulation, and return them ordered by start time.

    :param kinds: the kinds of fault to inject. Defaults to a random subset.
    """
    chosen = list(kinds) or [kind for kind in ZOOKEEPER_KINDS if rng.random() < 0.6] or ["kill_zookeeper"]
    weights = [ZOOKEEPER_KINDS[kind] * rng.uniform(0.3, 1.0) for kind in chosen]
    return [
        Episode(kind, round(at_ms, 3), round(rng.uniform(50.0, rng.choice((1_000.0, 4_000.0, 14_000.0))), 3), (), rng.randrange(1 << 30))
        for at_ms, kind in beginnings(rng, chosen, weights, mean_gap_ms=rng.choice((3_000.0, 6_000.0, 12_000.0)), for_ms=for_ms)
    ]


class ZooKeeperNemesis(WideNemesis):
    """A fault injector that adds this module's ZooKeeper faults to the standard faults."""

    _world: ZooKeeperWorld

    def __init__(self, world: ZooKeeperWorld, *more: Any, **named: Any) -> None:
        super().__init__(world, *more, **named)
        self._operator = sim_zookeeper_client(world, "operator", session_timeout_ms=10_000)[0]

    def _act(self, episode: Episode) -> Callable[[], None] | None:
        world = self._world
        if episode.kind in ZOOKEEPER_KINDS and not world.ensemble:
            return None
        if episode.kind == "newcomer" and world.controller_ids:
            # Do not add a broker during a migration, because the migration covers only the brokers that existed when it started.
            return None
        if episode.kind in ("kill_controller", "power_loss_controller") and not self._is_in_quorum(episode.nodes[0]):
            if (active := world.active_controller()) is None:
                return None
            episode = replace(episode, nodes=(active,))
        return super()._act(episode)

    def _is_in_quorum(self, node_id: int) -> bool:
        node = self._world.nodes[node_id]
        return node.is_controller and node.is_member

    # --- the ensemble ----------------------------------------------------------------------------------

    def _take_down_server(self, episode: Episode, hit: Callable[[int], None]) -> Callable[[], None]:
        """Take down a ZooKeeper server: the leader half of the time, and a random server otherwise."""
        world, rng = self._world, Random(int(episode.amount))
        node_id = (rng.random() < 0.5 and world.zookeeper_leader()) or rng.choice(world.ensemble_ids)
        hit(node_id)
        return self._down(node_id)

    def _kill_zookeeper(self, episode: Episode) -> Callable[[], None]:
        return self._take_down_server(episode, self._world.kill)

    def _stop_zookeeper(self, episode: Episode) -> Callable[[], None]:
        return self._take_down_server(episode, partial(self._world.stop, wait=False))

    def _power_loss_zookeeper(self, episode: Episode) -> Callable[[], None]:
        return self._take_down_server(episode, partial(self._world.power_loss, torn_tail=None))

    def _blackout(self, episode: Episode) -> Callable[[], None] | None:
        """Cut power to all ZooKeeper servers right after the leader commits its next transaction. The leader is restarted last."""
        world = self._world
        leader = world.zookeeper_leader()
        if leader is None:
            return None
        before = world.nodes[leader].applied_zxid

        def look(sim: SimNode) -> None:
            if sim.node_id == leader and sim.applied_zxid > before:
                world.checks.remove(look)
                world.at(world.now_ms, strike)

        def strike() -> None:
            for node_id in () if self._is_over else world.ensemble_ids:
                world.power_loss(node_id, torn_tail=None)
                back_ms = episode.for_ms if node_id == leader else episode.for_ms / 4
                world.at(world.now_ms + back_ms, self._down(node_id))

        world.checks.append(look)
        return lambda: world.checks.remove(look) if look in world.checks else None

    def _split_zookeeper(self, episode: Episode) -> Callable[[], None] | None:
        """Cut the links between the leader and its followers, in one or both directions. Clients can still reach the leader."""
        world, rng = self._world, Random(int(episode.amount))
        leader = world.zookeeper_leader()
        if leader is None:
            return None
        directions: list[tuple[Party, Party]] = [(leader, ZOOKEEPER), (ZOOKEEPER, leader)]
        for source, target in rng.sample(directions, rng.randint(1, 2)):
            world.cut(source, target)
        return lambda: world.heal(leader, ZOOKEEPER)

    def _cut_zookeeper_clients(self, episode: Episode) -> Callable[[], None]:
        """Force the clients of one server to reconnect to another server. The clients miss any changes that are made while they are
        disconnected.
        """
        world = self._world
        node_id = Random(int(episode.amount)).choice(world.ensemble_ids)
        world.isolate(node_id, "clients")
        return lambda: world.heal(node_id, "clients")

    # --- brokers ---------------------------------------------------------------------------------------

    def _cut_zookeeper(self, episode: Episode) -> Callable[[], None]:
        """Block traffic between ZooKeeper and a broker or the controller. Clients and other brokers can still reach the node."""
        world, rng = self._world, Random(int(episode.amount))
        node_id = (rng.random() < 0.5 and world.active_controller()) or rng.choice(world.broker_ids)
        world.isolate(node_id, ZOOKEEPER)
        return lambda: world.heal(node_id, ZOOKEEPER)

    def _depose(self, episode: Episode) -> Callable[[], None] | None:
        """Force a new controller election by deleting ``/controller``, but delay ZooKeeper's notification of the deletion. Request a
        reassignment during the delay, so that the old controller tries to execute it after losing its role.
        """
        world, rng = self._world, Random(int(episode.amount))
        controller = world.active_controller()
        if controller is None or controller not in world.broker_ids:
            return None
        world.delay(ZOOKEEPER, controller, rng.uniform(0.0, NOTIFICATION_DELAY_MAX_MS), one_way=True)

        def delete(epoch: ZkReply, owner: ZkReply) -> None:
            # Delete /controller only if it is ephemeral. During a migration, it is persistent and is owned by the KRaft quorum.
            if epoch.stat is not None and owner.stat is not None and owner.stat.ephemeral_owner and not self._is_over:
                check = ZkRequest(OpCode.CHECK, paths.CONTROLLER_EPOCH, version=epoch.stat.version)
                self._operator.multi([check, ZkRequest(OpCode.DELETE, paths.CONTROLLER)], lambda _reply: self._reassign(episode) and None)

        self._operator.get(paths.CONTROLLER_EPOCH, lambda epoch: self._operator.get(paths.CONTROLLER, partial(delete, epoch)))
        return lambda: world.heal(controller, ZOOKEEPER)
