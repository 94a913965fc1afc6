"""Tests for which broker operations wait for a slow disk."""

from collections.abc import Callable
from itertools import pairwise

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.replica.hosted import OPENED_PER_TURN_MAX
from tests.unit.engine.replica.world import World

SYNC_MS = 40.0


def test_the_first_records_of_a_topic_wait_until_its_id_is_on_the_disk(make_world: Callable[..., World]) -> None:
    world = make_world(sync_ms=SYNC_MS)
    world.create("orders", (1, 2, 3))
    world.until(lambda: all(broker.manager.partition(("orders", 0)) is not None for broker in world.brokers.values()))
    first, second = world.produce(1, "orders", b"a"), world.produce(1, "orders", b"b", acks=1)
    assert not (first.is_settled or second.is_settled)
    log = world.brokers[1].partition(("orders", 0)).log
    took = world.until(lambda: second.is_settled)
    assert 0 < took <= SYNC_MS + 1 and not log.is_new
    world.until(lambda: first.is_settled)
    assert (first.error, first.first.base_offset, second.first.base_offset) == (Errors.NONE, 0, 1)
    assert world.values(2, "orders") == world.values(3, "orders") == [b"a", b"b"]
    third = world.produce(1, "orders", b"c", acks=1)
    assert third.is_settled, "the others wait for no disk"


def test_deleting_a_topic_answers_the_requests_that_wait_for_its_disk(make_world: Callable[..., World]) -> None:
    world = make_world(sync_ms=SYNC_MS)
    world.create("orders", (1, 2, 3))
    world.until(lambda: world.brokers[1].manager.partition(("orders", 0)) is not None)
    answer = world.produce(1, "orders", b"a")
    world.delete("orders")
    world.until(lambda: answer.is_settled)
    assert answer.error == Errors.UNKNOWN_TOPIC_OR_PARTITION


def test_many_new_replicas_are_opened_in_turns(make_world: Callable[..., World], monkeypatch: pytest.MonkeyPatch) -> None:
    """Heartbeats, fetches and client requests can run between turns."""
    world = make_world(brokers=1)
    world.create("orders", (1,))
    world.settle()
    count = 5 * OPENED_PER_TURN_MAX
    broker = world.brokers[1]
    is_opened: list[bool] = []
    broker.manager.when_opened(lambda: is_opened.append(True))
    # Make each event loop iteration take a little time, so that interleaved work is observable.
    call_later = world.clock.call_later
    monkeypatch.setattr(world.clock, "call_later", lambda delay_ms, callback: call_later(max(delay_ms, 0.1), callback))
    seen = [1]

    def others_turn() -> None:
        seen.append(len(list(broker.manager.partitions())))
        if not is_opened:
            call_later(0.05, others_turn)

    others_turn()
    world.create("many", *[(1,)] * count)
    world.settle()
    assert is_opened == [True] and seen[-1] == 1 + count
    assert max(later - sooner for sooner, later in pairwise(seen)) == OPENED_PER_TURN_MAX
    assert world.produce(1, "many", b"x", index=count - 1).error == Errors.NONE


def test_topics_that_are_deleted_before_their_turn_leave_nothing(make_world: Callable[..., World]) -> None:
    world = make_world(brokers=1, sync_ms=SYNC_MS)
    world.metadata_delay_ms = lambda: 1.0
    for _ in range(3):
        world.create("many", *[(1,)] * 100)
        world.delete("many")
    world.create("many", (1,))
    world.settle()
    assert [partition.topic_partition for partition in world.brokers[1].manager.partitions()] == [("many", 0)]
    assert [log.topic_id for log in world.brokers[1].logs.logs()] == [world.topic_ids["many"]]


def test_with_flush_messages_responses_wait_until_all_disks_have_synced(make_world: Callable[..., World]) -> None:
    world = make_world(sync_ms=SYNC_MS)
    world.create("safe", (1, 2, 3), configs={"flush.messages": "1"})
    world.create("usual", (1, 2, 3))
    world.settle(500)
    began = world.clock.now_ms()
    safe = world.produce(1, "safe", b"a")
    usual = world.produce(1, "usual", b"a")
    assert world.until(lambda: usual.is_settled) < SYNC_MS
    assert not safe.is_settled and world.brokers[1].partition(("safe", 0)).log.recovery_point == 0
    alone = world.produce(1, "safe", b"b", acks=1)
    world.until(lambda: safe.is_settled)
    # The leader waits for its own disk and for its followers' disks.
    assert world.clock.now_ms() - began > 2 * SYNC_MS
    assert min(world.brokers[broker_id].partition(("safe", 0)).log.recovery_point for broker_id in (1, 2, 3)) >= 1
    world.until(lambda: alone.is_settled)
    assert world.brokers[1].partition(("safe", 0)).log.recovery_point == 2
    assert (safe.error, safe.first.base_offset, alone.first.base_offset) == (Errors.NONE, 0, 1)
