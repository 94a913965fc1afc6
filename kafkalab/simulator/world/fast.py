"""Fast mode in a simulation: the controller is told which brokers are down, as in :mod:`kafkalab.cluster.watchers.dead_brokers`."""

from dataclasses import replace
from functools import partial
from typing import Final

from kafkalab.simulator.world.cluster import SimCluster

REPEAT_MS: Final = 50.0


def turn_on_fast_mode(world: SimCluster) -> None:
    """Call this before the nodes start."""
    for node in world.nodes.values():
        node.spec = replace(node.spec, repeats_assignments=True)
    _keep_fencing_dead_brokers(world)


def _keep_fencing_dead_brokers(world: SimCluster) -> None:
    dead_ids = [broker_id for broker_id in world.broker_ids if not world.nodes[broker_id].is_alive]
    for controller_id in world.controller_ids:
        host = world.nodes[controller_id]
        if host.loop is None or host.node is None or host.node.controller is None or not host.is_running:
            continue
        sessions = host.node.controller.sessions
        for broker_id in dead_ids:
            if (session := sessions.get(broker_id)) is not None:
                host.loop.call_soon(sessions.end, broker_id, session.broker_epoch)
    world.at(world.now_ms + REPEAT_MS, partial(_keep_fencing_dead_brokers, world))
