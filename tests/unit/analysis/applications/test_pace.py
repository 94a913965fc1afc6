"""Tests for judging a consumer by its own rhythm, on simulated consumers with each library's way of committing."""

import math
import random
from collections import deque
from itertools import product

import pytest

from kafkalab.analysis.applications.pace import Clock, LagSample, Pace

STEP_S = 0.5


def status_of(pace):
    if any(wait.is_stalled for wait in pace.waits()):
        return "stuck"
    return "ok" if pace.topics["orders"].trend.growth is None else "falling-behind"


def judged(arrived, speed, *, timer_s=None, batch_max=math.inf, seconds=600):
    """Simulate a consumer, and return each change of its status with the time.

    :param arrived: the total number of records that have arrived at a time.
    :param speed: the records that the consumer can process per second at a time.
    :param timer_s: the commit interval. If None, the consumer commits after each batch, and a batch is everything that has arrived.
    """
    pace, changes = Pace(0), [(0, "ok")]
    pace.observe([LagSample("orders", 0, 0, 0)], 0)
    processed = committed = batch_end = 0
    for step in range(1, int(seconds / STEP_S)):
        now_s = step * STEP_S
        end = int(arrived(now_s))
        if timer_s is None and committed == batch_end:
            batch_end = min(end, committed + batch_max)
        processed = min(processed + speed(now_s) * STEP_S, end if timer_s else batch_end)
        if (now_s % timer_s == 0) if timer_s else processed == batch_end:
            committed = int(processed)
        pace.observe([LagSample("orders", 0, committed, end - committed)], now_s * 1000)
        status = status_of(pace)
        if status != changes[-1][1]:
            changes.append((now_s, status))
    return changes[1:]


def statuses(changes):
    return [status for _, status in changes]


STYLES = pytest.mark.parametrize(
    "style", [{"timer_s": 5}, {"batch_max": 1}, {"batch_max": 500}, {}], ids=["timer", "each record", "polls of 500", "whole fetches"]
)


@pytest.mark.exhaustive
@STYLES
@pytest.mark.parametrize("seed", range(5))
def test_a_consumer_that_keeps_up_with_random_arrivals_is_always_ok(style, seed):
    chance, totals = random.Random(seed), [0]
    for _ in range(1_200):
        totals.append(totals[-1] + (chance.random() < 0.4))
    assert judged(lambda now_s: totals[int(now_s / STEP_S)], lambda _: 20, **style) == []


@STYLES
def test_a_hang_is_stuck_within_three_commit_intervals(style):
    ((at_s, status),) = judged(lambda now_s: now_s, lambda now_s: 20 if now_s < 60 else 0, **style)
    assert status == "stuck" and 70 <= at_s <= 80


@pytest.mark.exhaustive
@STYLES
@pytest.mark.parametrize("speed", [0.25, 0.5, 0.8])
def test_a_slow_consumer_falls_behind_and_never_seems_stuck(style, speed):
    ((at_s, status),) = judged(lambda now_s: now_s, lambda _: speed, **style)
    assert status == "falling-behind" and at_s <= 120


@pytest.mark.parametrize("style", [{"timer_s": 5}, {"batch_max": 50}])
def test_catching_up_is_ok(style):
    assert judged(lambda now_s: 20_000 + 10 * now_s, lambda _: 50, **style) == []


def test_a_burst_is_not_falling_behind():
    assert judged(lambda now_s: now_s + min(5_000, max(0, now_s - 60) * 1_000), lambda _: 20, timer_s=5) == []


@pytest.mark.parametrize(("offset", "status"), [(0, "ok"), (120, "falling-behind")], ids=["back", "forward"])
def test_the_lag_that_a_rewind_adds_is_not_falling_behind(offset, status):
    pace = Pace(0)
    for now_ms, position, end in [(0, 90, 90), (1_000, 100, 100), (6_000, 110, 150), (18_000, offset, 200)]:
        pace.observe([LagSample("orders", 0, position, end - position, is_commit=False)], now_ms)
    assert status_of(pace) == status


def test_bursts_that_pile_up_do_not_flap():
    assert statuses(judged(lambda now_s: 1_000 * (1 + now_s // 60), lambda _: 10, timer_s=5)) == ["falling-behind"]


@pytest.mark.parametrize("speed", [0, 2])
def test_a_consumer_that_speeds_up_is_ok_before_it_has_caught_up(speed):
    _, (at_s, status) = judged(lambda now_s: 5 * now_s, lambda now_s: speed if 30 < now_s < 200 else 7, timer_s=5)
    assert status == "ok" and 200 <= at_s <= 225


def test_a_slow_consumer_is_ok_once_its_input_has_ended():
    changes = judged(lambda now_s: 2 * min(now_s, 400), lambda _: 1, timer_s=5)
    assert statuses(changes) == ["falling-behind", "ok"]
    assert changes[-1][0] == 415


def test_a_long_commit_interval_is_learned():
    assert statuses(judged(lambda now_s: now_s, lambda _: 20, timer_s=120, seconds=3_600)) == ["stuck", "ok"]


def test_a_slow_record_is_remembered_for_five_minutes():
    changes = judged(lambda now_s: now_s, lambda now_s: 0 if now_s % 290 >= 274 else 20, batch_max=500, seconds=1_200)
    assert statuses(changes) == ["stuck", "ok"]


@pytest.mark.parametrize("seed", range(5))
def test_the_jitter_of_a_fast_consumer_is_no_growth(seed):
    chance = random.Random(seed)
    pace = Pace(0)
    seen = set()
    for second in range(600):
        pace.observe([LagSample("orders", 0, 1_000 * second, chance.randrange(100, 900))], second * 1000)
        seen.add(status_of(pace))
    assert seen == {"ok"}


def test_time_held_up_or_suspended_is_not_a_stall():
    pace = Pace(0)
    for now_ms in range(0, 100_000, 500):
        pace.observe([LagSample("orders", 0, 0, 10, clock=Clock.HELD)], now_ms)
    pace.observe([LagSample("orders", 0, 0, 10)], 3_600_000)
    (wait,) = pace.waits()
    assert wait.is_delayed
    assert not wait.is_late


def judged_in_turns(seed, speed, *, timer_s, backlog=0, input_s=600, hang_s=math.inf):
    """Simulate one thread that fetches three partitions and processes them one after the other. Return its statuses.

    One record per second arrives in a random partition. From ``hang_s`` on, the last partition is fetched but no longer processed.
    """
    chance = random.Random(seed)
    pace = Pace(0)
    ends = [backlog] * 3
    fetched = [0] * 3
    processed = [0] * 3
    committed = [0] * 3
    queue = deque()
    budget = 0
    seen = ["ok"]
    for step in range(1_200):
        now_s = step * STEP_S
        if now_s < input_s and chance.random() < STEP_S:
            ends[chance.randrange(3)] += 1
        if not queue:
            budget = 0
            for partition in range(2 if now_s >= hang_s else 3):
                queue += [partition] * (ends[partition] - fetched[partition])
                fetched[partition] = ends[partition]
        budget += speed * STEP_S
        while queue and budget >= 1:
            processed[queue.popleft()] += 1
            budget -= 1
        if now_s % timer_s == 0:
            committed = list(processed)
        pace.observe([LagSample("orders", at, committed[at], ends[at] - committed[at]) for at in range(3)], now_s * 1000)
        if status_of(pace) != seen[-1]:
            seen.append(status_of(pace))
    return seen[1:]


IN_TURNS = pytest.mark.parametrize(("seed", "timer_s"), list(product(range(10), (STEP_S, 5))))


@pytest.mark.exhaustive
@IN_TURNS
def test_a_partition_that_waits_for_its_turn_is_not_stalled(seed, timer_s):
    assert judged_in_turns(seed, 4, timer_s=timer_s, backlog=400) == []


@pytest.mark.exhaustive
@IN_TURNS
@pytest.mark.parametrize("input_s", [100, 600])
def test_a_slow_consumer_of_several_partitions_never_seems_stuck(seed, timer_s, input_s):
    assert set(judged_in_turns(seed, 0.5, timer_s=timer_s, input_s=input_s)) <= {"falling-behind", "ok"}


@pytest.mark.exhaustive
@IN_TURNS
def test_a_hang_on_one_partition_is_stuck_and_never_slow(seed, timer_s):
    assert judged_in_turns(seed, 20, timer_s=timer_s, hang_s=60) == ["stuck"]
