"""Tests that the scheduler runs events in order and removes cancelled events."""

import asyncio
from random import Random

from kafkalab.simulator.world.loop import SimLoop
from kafkalab.simulator.world.scheduler import CANCELLED_MAX, Scheduler


def test_cancelled_timers_are_removed_and_the_others_keep_their_order() -> None:
    scheduler = Scheduler(Random(1))
    loops = [SimLoop(scheduler, None, party, "10.0.0.1", lambda context: None) for party in range(3)]
    rng = Random(2)
    done: list[tuple[float, float, int]] = []
    due: list[tuple[float, float, int]] = []
    kept_max = 0
    for number in range(20 * CANCELLED_MAX):
        loop = rng.choice(loops)
        when_ms = float(rng.randrange(50))
        entry = (when_ms, loop.tie, number)
        handle = scheduler.at(when_ms, loop, done.append, (entry,))
        if number % 10:
            handle.cancel()
            handle.cancel()
        else:
            due.append(entry)
        kept_max = max(kept_max, len(scheduler._heap) - len(due))
    assert kept_max <= 2 * CANCELLED_MAX
    while scheduler.step(100.0):
        pass
    assert done == sorted(due)
    assert scheduler.steps == len(due)


async def test_a_simulated_task_runs_inside_a_real_one() -> None:
    errors: list[object] = []
    scheduler = Scheduler(Random(1))
    loop = SimLoop(scheduler, None, 1, "10.0.0.1", errors.append)
    outer = asyncio.current_task()

    async def own_task() -> object:
        return asyncio.current_task()

    inner = loop.create_task(own_task())
    assert scheduler.step(1.0)
    assert (errors, inner.result(), asyncio.current_task()) == ([], inner, outer)


def test_completed_events_do_not_count_as_cancelled() -> None:
    scheduler = Scheduler(Random(1))
    loop = SimLoop(scheduler, None, 1, "10.0.0.1", lambda context: None)
    handles = [scheduler.at(1.0, loop, int) for _ in range(3)]
    assert scheduler.step(2.0)
    for handle in handles:
        handle.cancel()
    assert scheduler.cancelled == 2
    assert not scheduler.step(2.0)
