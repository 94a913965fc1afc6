"""Tests for which commits are reported as offset resets, and for the reason that is reported when a group is removed."""

from kafkalab.analysis.wording import words_of
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.resets import SERIES_GAP_MS, SERIES_REPORTED_MAX
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import OffsetsReset
from kafkalab.engine.telemetry.voice import Voice
from tests.unit.engine.coordinator.lab import Lab

WITHOUT_EPOCH = 5
"""The last version of OffsetCommit without a leader epoch."""


def reported(lab: Lab) -> list[list[tuple[str, int, int, int]]]:
    return [list(event.moves) for event in lab.sink.events if isinstance(event, OffsetsReset)]


def test_resets_in_both_directions_are_reported_and_commits_of_members_are_not() -> None:
    lab = Lab()
    (member,), generation = lab.stable_group(count=1)
    for offset in (50, 40):
        lab.commit("g", {("orders", 0): offset, ("orders", 1): 9}, generation=generation, member=member)
    lab.commit("g", {("orders", 0): 1})
    lab.leave("g", (member, None))
    assert reported(lab) == [], "the reset of a group with members was refused"
    lab.commit("g", {("orders", 0): 3, ("orders", 1): 9})
    lab.commit("g", {("orders", 0): 70})
    lab.commit("g", {("orders", 0): 70})
    topics = [{"name": "orders", "partitions": [{"partition_index": 1}]}]
    lab.call(ApiKey.OFFSET_DELETE, 0, {"group_id": "g", "topics": topics})
    assert reported(lab) == [[("orders", 0, 40, 3)], [("orders", 0, 3, 70)], [("orders", 1, 9, -1)]]


def test_a_reset_that_fails_is_not_reported() -> None:
    lab = Lab()
    lab.commit("g", {("orders", 0): 50})
    lab.commit("g", {("orders", 0): 2}, metadata="x" * 5_000)
    lab.log.is_held = True
    lab.commit("g", {("orders", 0): 3})
    lab.log.refuse(Errors.NOT_ENOUGH_REPLICAS)
    assert reported(lab) == []


def test_a_consumer_that_assigns_partitions_to_itself_does_not_fill_the_timeline() -> None:
    lab = Lab()
    for offset in range(20):
        lab.commit("with-epoch", {("orders", 0): offset})
    assert reported(lab) == []
    for offset in range(20):
        lab.commit("g", {("orders", 0): offset}, version=WITHOUT_EPOCH)
        lab.clock.advance(5_000)
    assert len(reported(lab)) == SERIES_REPORTED_MAX
    lab.commit("g", {("orders", 0): 2}, version=WITHOUT_EPOCH)
    lab.clock.advance(SERIES_GAP_MS)
    lab.commit("g", {("orders", 0): 30}, version=WITHOUT_EPOCH)
    assert reported(lab)[SERIES_REPORTED_MAX:] == [[("orders", 0, 19, 2)], [("orders", 0, 2, 30)]]


def test_a_group_that_never_committed_has_no_offsets_to_expire() -> None:
    lab = Lab(offsets_retention_check_interval_ms="1000")
    (member,), _ = lab.stable_group(count=1)
    lab.leave("g", (member, None))
    lab.clock.advance(2_000)
    assert lab.sink.states()[-1] == ("Dead", "the group has no members and no committed offsets")


def test_a_reset_names_the_client_that_made_it() -> None:
    lab = Lab()
    lab.commit("g", {("orders", 0): 50})
    lab.commit("g", {("orders", 0): 3})
    topics = [{"name": "orders", "partitions": [{"partition_index": 0}]}]
    lab.call(ApiKey.OFFSET_DELETE, 0, {"group_id": "g", "topics": topics}, client_id="kafkalab-host")
    authors = [words_of(event, Voice()).details[0] for event in lab.sink.events if isinstance(event, OffsetsReset)]
    assert authors[-2:] == ["by client c", "by a KafkaLab command"]


def test_every_reset_in_kafkalab_is_reported() -> None:
    lab = Lab()
    for offset in range(SERIES_REPORTED_MAX + 1):
        topics = [{"name": "orders", "partitions": [{"partition_index": 0, "committed_offset": offset}]}]
        lab.call(ApiKey.OFFSET_COMMIT, WITHOUT_EPOCH, {"group_id": "g", "topics": topics}, client_id="kafkalab-host")
    assert len(reported(lab)) == SERIES_REPORTED_MAX + 1


def test_resets_between_the_commits_of_members_are_all_reported() -> None:
    lab = Lab()
    for number in range(SERIES_REPORTED_MAX + 1):
        (member,), generation = lab.stable_group(count=1)
        lab.commit("g", {("orders", 0): 10 * number}, generation=generation, member=member)
        lab.leave("g", (member, None))
        lab.commit("g", {("orders", 0): 10 * number + 1})
    assert len(reported(lab)) == SERIES_REPORTED_MAX + 1
