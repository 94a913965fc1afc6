"""Tests for dead-lettering records that are rejected or reach the delivery limit."""

from typing import TYPE_CHECKING

import pytest

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.metadata_records import FeatureLevelRecord
from kafkalab.engine.record.batch import Record, iter_records
from kafkalab.engine.share.levels import LINGER_MS

if TYPE_CHECKING:
    from tests.unit.engine.share.conftest import ShareWorld

GAP, ACCEPT, RELEASE, REJECT, _ = AcknowledgeType
ENABLED = {"errors.deadletterqueue.group.enable": "true"}
TOPIC = "errors.deadletterqueue.topic.name"


def letters(world: ShareWorld) -> list[Record]:
    world.settle(1_000)
    return list(iter_records(world.brokers[2].partition(("dlq.t", 0)).log.read(0, 1 << 24)))


@pytest.mark.parametrize("copies", [True, False])
def test_rejected_and_exhausted_records_go_to_the_dead_letter_topic(world: ShareWorld, copies: bool) -> None:
    world.create("dlq.t", (2,), configs=ENABLED)
    for name, value in ((TOPIC, "dlq.t"), ("errors.deadletterqueue.copy.record.enable", str(copies)), ("share.delivery.count.limit", "2")):
        world.set(name, value)
    world.add(4)
    a = world.member("a")
    a.take(), a.take((0, 3, RELEASE, REJECT, GAP, ACCEPT)), a.take((0, 0, RELEASE))
    rejected, exhausted = letters(world)
    assert (rejected.value, exhausted.value) == ((b"1", b"0") if copies else (None, None))
    facts = {
        "topic": b"t",
        "partition": b"0",
        "offset": b"1",
        "group": b"g",
        "delivery.count": b"1",
        "message": b"Offset rejected by client.",
    }
    assert dict(rejected.headers) == {f"__dlq.errors.{name}": value for name, value in facts.items()}
    assert [value for _, value in exhausted.headers[-2:]] == [b"2", b"Offset delivery count exceeded the threshold."]
    assert world.states[0].start_offset == 4 and world.level().counts.dead_lettered == 2


def test_dead_letters_are_batched_within_the_topic_size_limit(world: ShareWorld) -> None:
    world.create("dlq.t", (2,), configs={**ENABLED, "max.message.bytes": "1000"})
    world.set(TOPIC, "dlq.t")
    world.add(50)
    a = world.member("a")
    a.take(), a.acknowledge((0, 49, REJECT), share_session_epoch=-1)
    assert [int(letter.headers[2][1]) for letter in letters(world)] == list(range(50))
    assert world.states[0].start_offset == 50 and world.level() is None


def test_a_new_leader_writes_pending_dead_letters(world: ShareWorld) -> None:
    world.create("dlq.t", (2,), configs=ENABLED)
    world.set(TOPIC, "dlq.t")
    world.add(1)
    world.settle(600)
    world.sever(1, 2)
    a = world.member("a")
    a.take()
    assert a.acknowledge((0, 0, REJECT)) is Errors.NONE
    assert not letters(world) and world.level().ranges[0].state == "archiving"
    world.elect("t", 0, 2)
    world.settle()
    assert world.member("a", 2).take() == [] and len(letters(world)) == 1 and world.states[0].start_offset == 1


@pytest.mark.expects_warnings
@pytest.mark.parametrize(("name", "why"), [("dlq.absent", "does not exist"), ("dlq.t", "needs errors.dead"), ("other", "must begin with")])
def test_a_topic_that_cannot_be_used_does_not_hold_up_the_partition(world: ShareWorld, name: str, why: str) -> None:
    world.create("dlq.t", (2,))
    world.create("other", (2,), configs=ENABLED)
    world.set(TOPIC, name)
    world.add(1)
    a = world.member("a")
    a.take()
    assert a.acknowledge((0, 0, REJECT)) is Errors.NONE
    assert why in world.level().dead_letter_error and world.states[0].start_offset == 1 and not letters(world)


@pytest.mark.parametrize("world", [{"errors.deadletterqueue.auto.create.topics.enable": "true"}], indirect=True)
@pytest.mark.parametrize("level", [pytest.param(1, marks=pytest.mark.expects_warnings), 2])
def test_the_topic_is_created_if_the_broker_and_the_feature_level_allow_it(world: ShareWorld, level: int) -> None:
    world.commit(FeatureLevelRecord(name="share.version", feature_level=level))
    world.set(TOPIC, "dlq.t")
    world.add(1)
    a = world.member("a")
    a.take(), a.take((0, 0, REJECT))
    assert len(letters(world)) == 1 if level == 2 else "dlq.t" not in world.topic_ids
    assert ("share.version=2" in world.level().dead_letter_error) == (level == 1)


@pytest.mark.parametrize("has_successor", [False, True])
def test_the_gauge_of_a_last_delivery_outlasts_the_last_member_for_a_moment(world: ShareWorld, has_successor: bool) -> None:
    world.set("share.delivery.count.limit", "2")
    world.add(1)
    a = world.member("a")
    a.take(), a.take((0, 0, RELEASE)), a.disconnect()
    assert world.level().setbacks[-1][3:] == ("closed", 2, "client-a", True)
    if has_successor:
        world.member("b").take()
    world.settle(LINGER_MS)
    assert (world.level() is not None) == has_successor
