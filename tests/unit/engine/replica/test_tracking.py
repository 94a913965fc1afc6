"""Tests for follower fetch sessions in which most partitions are idle."""

from collections.abc import Callable
from typing import Any

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.replica import reader
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.engine.replica.remote import RemoteReplica
from kafkalab.engine.replica.tracking import FollowerTracker
from tests.unit.engine.replica.world import World

TOPIC = "wide"
LAG_MS = 2_000


@pytest.fixture
def world(make_world: Callable[..., World]) -> World:
    return make_world(config={"replica.lag.time.max.ms": str(LAG_MS)})


def isr(world: World, index: int = 0) -> tuple[int, ...]:
    partition = world.image.partition(TOPIC, index)
    assert partition is not None
    return tuple(sorted(partition.isr))


def test_a_fetch_looks_only_at_changed_partitions(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    world.create(TOPIC, *[(1, 2)] * 50)
    world.settle(2_000)
    looked: list[int] = []
    note = reader.note_follower_fetch

    def counted(partition: HostedPartition, *args: Any) -> int:
        looked.append(partition.topic_partition.partition)
        return note(partition, *args)

    monkeypatch.setattr(reader, "note_follower_fetch", counted)
    world.settle(2_000)
    assert looked == []
    answer = world.produce(1, TOPIC, b"a", index=7)
    world.until(lambda: answer.is_settled)
    world.settle(2_000)
    assert set(looked) == {7}
    assert len(looked) <= 3
    assert world.ends(TOPIC, 7)[2] == (1, 1)
    assert world.ends(TOPIC, 8)[2] == (0, 0)


def test_an_idle_follower_is_caught_up_until_something_is_written(world: World) -> None:
    world.create(TOPIC, (1, 2))
    world.settle(LAG_MS * 10)
    # The follower was caught up as of its last fetch a moment ago, so its lag time is measured from that fetch.
    world.sever(1, 2)
    assert world.produce(1, TOPIC, b"a", acks=1).error == Errors.NONE
    world.settle(LAG_MS * 0.7)
    assert isr(world) == (1, 2)
    world.settle(LAG_MS * 2)
    assert isr(world) == (1,)


@pytest.mark.parametrize(("fetch_offset", "is_caught_up"), [(10, True), (5, False)])
def test_fetches_in_a_session_keep_only_a_follower_at_the_log_end_in_sync(fetch_offset: int, is_caught_up: bool) -> None:
    tracker = FollowerTracker(replica_epoch=1)
    follower = RemoteReplica(2)
    follower.fetched(fetch_offset, log_start_offset=0, broker_epoch=1, leader_end_offset=10, now_ms=0, tracker=tracker)
    tracker.last_fetch_ms = 2 * LAG_MS
    assert follower.is_caught_up(leader_end_offset=11, now_ms=2 * LAG_MS, lag_time_max_ms=LAG_MS) == is_caught_up


def test_an_idle_follower_joins_when_the_change_before_its_own_is_decided(world: World) -> None:
    world.create(TOPIC, (1, 2, 3))
    world.settle()
    for node_id in (2, 3):
        world.kill(node_id)
        world.fence(node_id)
    world.settle()
    carry = world.carry_to_controller
    # Delay the controller, so that both followers are back long before it processes the ISR change for the first follower.
    world.carry_to_controller = lambda *args: world.clock.call_later(1_200, lambda: carry(*args)) and None  # type: ignore[method-assign]
    for node_id in (2, 3):
        world.boot(node_id)
    world.until(lambda: len(isr(world)) == 2, 5_000)
    world.until(lambda: len(isr(world)) == 3, 2_500)


def test_an_idle_follower_receives_high_watermark_updates(world: World) -> None:
    world.create(TOPIC, (1, 2, 3))
    world.settle()
    world.sever(1, 3)
    world.produce(1, TOPIC, b"a", acks=1)
    world.settle(1_200)
    assert world.ends(TOPIC)[2] == (0, 1)
    world.until(lambda: isr(world) == (1, 2), LAG_MS * 3)
    world.until(lambda: world.ends(TOPIC)[2] == (1, 1), 600)


def test_an_idle_follower_receives_the_high_watermark_when_a_slower_one_catches_up(world: World) -> None:
    world.create(TOPIC, (1, 2, 3))
    world.settle()
    world.sever(1, 3)
    world.produce(1, TOPIC, b"a", acks=1)
    world.settle(1_200)
    assert world.ends(TOPIC)[2] == (0, 1)
    world.mend()
    world.until(lambda: world.ends(TOPIC)[1] == (1, 1), 1_500)
    assert isr(world) == (1, 2, 3)
    world.until(lambda: world.ends(TOPIC)[2] == (1, 1), 600)


def test_a_session_that_ends_leaves_nothing_behind(world: World) -> None:
    world.create(TOPIC, *[(1, 2)] * 5)
    world.settle(1_000)
    manager = world.brokers[1].manager
    for _ in range(3):
        world.brokers[2].manager._fetchers.leader_restarted(1)
        world.settle(1_000)
    for session_id in list(manager.sessions._sessions):
        manager.sessions._end(session_id)
    assert all(not partition.fetches.tracked for partition in manager.partitions())
    # The follower opens a new session.
    answer = world.produce(1, TOPIC, b"a", index=3)
    world.until(lambda: answer.is_settled, 2_000)


def test_a_deleted_topic_is_reported_and_leaves_the_session(world: World) -> None:
    world.create(TOPIC, (1, 2))
    world.create("other", (1, 2))
    world.settle(1_000)
    partition = world.brokers[1].partition((TOPIC, 0))
    assert partition.fetches.tracked
    world.delete(TOPIC)
    world.settle(1_000)
    assert not partition.fetches.tracked
    (session,) = [
        candidate
        for candidate in world.brokers[1].manager.sessions._sessions.values()
        if candidate.replica_id == 2 and len(candidate.items) == 1
    ]
    assert session.tracker is not None
    assert not session.tracker.dirty
    answer = world.produce(1, "other", b"a")
    world.until(lambda: answer.is_settled)
    assert answer.error == Errors.NONE


def test_a_session_of_another_broker_cannot_be_used(world: World) -> None:
    world.create(TOPIC, (1, 2, 3))
    world.settle(1_000)
    session = next(candidate for candidate in world.brokers[1].manager.sessions._sessions.values() if candidate.replica_id == 2)
    stranger = world.fetch(
        1,
        TOPIC,
        0,
        session_id=session.session_id,
        session_epoch=session.epoch,
        replica_state={"replica_id": 3, "replica_epoch": world.brokers[3].epoch},
    )
    assert stranger.body.error_code == Errors.FETCH_SESSION_ID_NOT_FOUND


def test_a_follower_gets_all_partitions_of_a_produce_request_in_one_response(world: World) -> None:
    world.create(TOPIC, *[(1, 2)] * 4)
    world.settle(1_100)
    leader = world.brokers[1]
    (session,) = leader.manager.sessions._sessions.values()
    world.until(lambda: session.tracker is not None and session.tracker.waiting is not None)
    epoch = session.epoch
    parts = [{"index": index, "records": world.batch(b"a")} for index in range(4)]
    topics = [{"topic_id": world.topic_ids[TOPIC], "partition_data": parts}]
    answer = leader.handle(ApiKey.PRODUCE, {"acks": -1, "timeout": 30_000, "topic_data": topics})
    world.until(lambda: answer.is_settled)
    assert (answer.error, session.epoch) == (Errors.NONE, epoch + 1)
