"""Random faults for a simulated quorum: kills, power failures, network partitions and lost messages."""

from random import Random

from tests.unit.engine.raft.simulation import World

STEPS = 60


def run_chaos(seed: int) -> World:
    """Run the fault schedule for the given seed. At the end, all faults are cleared, and every member must have all acknowledged
    records.
    """
    rng = Random(seed)
    world = World(rng.choice((1, 3, 3, 3, 5)), rng.choice((0, 0, 1, 2)), seed=seed)
    world.delay_ms = rng.choice(((0.1, 1.0), (0.1, 20.0), (1.0, 300.0)))
    sync_ms = rng.choice((0.0, 5.0, 300.0))
    if sync_ms:
        for log in world.logs.values():
            log.later = lambda flushed: world.clock.call_later(world.rng.uniform(0.1, sync_ms), flushed)
    counter = 0
    started = rng.sample(world.ids, rng.randint(1, len(world.ids)))
    world.start(*started)
    for _ in range(STEPS):
        world.run(rng.choice((1.0, 10.0, 100.0, 700.0, 3_000.0)))
        fault = rng.random()
        dead = [node_id for node_id in world.ids if node_id not in world.nodes]
        if fault < 0.45:
            for _ in range(rng.randint(1, 4)):
                counter += 1
                world.append(b"%d" % counter)
        elif fault < 0.56 and world.nodes:
            world.kill(rng.choice(sorted(world.nodes)), power_cut=rng.random() < 0.5)
        elif fault < 0.74 and dead:
            world.restart(rng.choice(dead))
        elif fault < 0.8:
            world.isolate(*rng.sample(world.ids, rng.randint(1, len(world.ids))))
        elif fault < 0.83:
            world.loss = rng.choice((0.0, 0.05, 0.3))
        elif fault < 0.87 and world.nodes and (leader := world.leader()) is not None and leader.is_serving:
            gone = leader.node_id
            leader.shutdown(lambda: None)
            world.run(rng.choice((0.0, 5.0, 2_000.0)))
            if gone in world.nodes:
                world.kill(gone)
        else:
            world.heal()
    settle(world)
    return world


def settle(world: World) -> None:
    """End all faults, and check that the quorum works again."""
    world.heal()
    world.delay_ms = (0.1, 2.0)
    for node_id in world.ids:
        if node_id not in world.nodes:
            world.restart(node_id)
    world.run_until(lambda: world.leader() is not None, 30_000)
    world.run(500)
    last = b""
    deadline = world.clock.now_ms() + 30_000
    appended_in = -1
    while last not in world.acknowledged:
        assert world.clock.now_ms() < deadline, f"no commit after healing (seed {world.seed}): {world.describe()}"
        leader = world.leader()
        if leader is not None and leader.epoch > appended_in:
            # A leader that was isolated until now may still resign before its records are committed.
            appended_in = leader.epoch
            last = b"last in epoch %d" % leader.epoch
            world.append(last)
        world.run(200)
    world.run_until(lambda: all(last in recorder.values for recorder in world.recorders.values()), 30_000)
    world.check_converged()
