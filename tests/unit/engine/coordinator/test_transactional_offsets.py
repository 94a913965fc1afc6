"""Tests for transactional offset commits. They stay pending until the transaction marker is written, and are then applied in log order."""

from typing import Any

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.engine.coordinator.lab import Answer, Lab

DAY_MS = 86_400_000
FIRST, SECOND = ("orders", 0), ("orders", 1)


def add(lab: Lab, offsets: dict[tuple[str, int], int], *, producer_id: int = 7, group: str = "g", version: int = 5, **more: Any) -> Answer:
    """Send a TxnOffsetCommit."""
    topics: dict[str, list[dict[str, Any]]] = {}
    for (topic, index), offset in offsets.items():
        row = {"partition_index": index, "committed_offset": offset, "committed_leader_epoch": 1, "committed_metadata": ""}
        topics.setdefault(topic, []).append(row)
    body = {
        "transactional_id": f"t{producer_id}",
        "group_id": group,
        "producer_id": producer_id,
        "producer_epoch": 0,
        "generation_id_or_member_epoch": -1,
        "member_id": "",
        "group_instance_id": None,
        "topics": [{"name": name, "partitions": rows} for name, rows in topics.items()],
    }
    return lab.call(ApiKey.TXN_OFFSET_COMMIT, version, body | more)


def errors(answer: Answer) -> list[Errors]:
    return [Errors(partition.error_code) for topic in answer.topics for partition in topic.partitions]


def end(lab: Lab, *, producer_id: int = 7, is_commit: bool = True, group: str = "g") -> list[Errors]:
    """Write a marker. The response is added to the returned list."""
    answers: list[Errors] = []
    lab.coordinator.complete_transaction(
        lab.coordinator.partition_for(group), producer_id, 1, 3, is_commit=is_commit, version=2, answer=answers.append
    )
    return answers


def stable(lab: Lab, *indexes: int) -> list[tuple[int, Errors]]:
    """Fetch with ``require_stable``."""
    answer = lab.fetch("g", {"orders": list(indexes)}, require_stable=True)
    return [(partition.committed_offset, Errors(partition.error_code)) for partition in answer.groups[0].topics[0].partitions]


@pytest.mark.parametrize("version", range(6))
def test_offsets_count_when_the_transaction_is_committed(version: int) -> None:
    lab = Lab()
    assert errors(add(lab, {FIRST: 5, ("orders", 9): 1, ("none", 0): 1}, version=version)) == [
        Errors.NONE,
        Errors.UNKNOWN_TOPIC_OR_PARTITION,
        Errors.UNKNOWN_TOPIC_OR_PARTITION,
    ]
    assert lab.committed("g") == {}
    assert end(lab) == [Errors.NONE]
    assert lab.committed("g") == {FIRST: 5}
    lab.restart()
    assert lab.committed("g") == {FIRST: 5}


def test_offsets_of_an_aborted_transaction_are_dropped() -> None:
    lab = Lab()
    lab.commit("g", {FIRST: 1})
    add(lab, {FIRST: 5, SECOND: 6})
    end(lab, is_commit=False)
    assert lab.committed("g") == {FIRST: 1}
    end(lab)
    assert lab.committed("g") == {FIRST: 1}


@pytest.mark.parametrize("restarts", [False, True])
def test_a_stable_fetch_is_told_of_open_transactions(restarts: bool) -> None:
    lab = Lab()
    lab.commit("g", {FIRST: 1, SECOND: 2})
    add(lab, {FIRST: 5})
    if restarts:
        lab.restart()
    assert stable(lab, 0, 1, 2) == [(-1, Errors.UNSTABLE_OFFSET_COMMIT), (2, Errors.NONE), (-1, Errors.NONE)]
    of_all = lab.fetch("g", require_stable=True).groups[0].topics[0].partitions
    assert [Errors(result.error_code) for result in of_all] == [Errors.UNSTABLE_OFFSET_COMMIT, Errors.NONE]
    assert lab.committed("g") == {FIRST: 1, SECOND: 2}, "others get the last stable offset"
    end(lab)
    assert stable(lab, 0) == [(5, Errors.NONE)]


def test_the_marker_counts_when_it_is_committed() -> None:
    lab = Lab()
    add(lab, {FIRST: 5})
    lab.log.is_held = True
    answers = end(lab)
    assert (answers, lab.committed("g")) == ([], {})
    fetch = lab.fetch("g", {"orders": [0]}, require_stable=True)
    assert not fetch.is_there
    lab.log.commit()
    assert answers == [Errors.NONE]
    assert fetch.groups[0].topics[0].partitions[0].committed_offset == 5


@pytest.mark.parametrize("restarts", [False, True])
@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        # A plain commit that follows the transactional commit wins.
        (["add 7 5", "commit 8", "end 7"], 8),
        (["commit 8", "add 7 5", "end 7"], 5),
        # The transaction whose record is later in the log wins, regardless of which one ends first.
        (["add 7 5", "add 9 6", "end 7", "end 9"], 6),
        (["add 7 5", "add 9 6", "end 9", "end 7"], 6),
        (["add 9 6", "add 7 5", "add 9 7", "end 9", "end 7"], 7),
        # A deletion also removes pending offsets.
        (["add 7 5", "delete", "end 7"], None),
        (["commit 8", "add 7 5", "delete", "add 7 6", "end 7"], 6),
    ],
)
def test_the_last_record_in_the_log_counts(steps: list[str], expected: int | None, restarts: bool) -> None:
    lab = Lab()
    for step in steps:
        name, *numbers = step.split()
        if name == "add":
            add(lab, {FIRST: int(numbers[1])}, producer_id=int(numbers[0]))
        elif name == "commit":
            lab.commit("g", {FIRST: int(numbers[0])})
        elif name == "end":
            end(lab, producer_id=int(numbers[0]))
        else:
            body = {"group_id": "g", "topics": [{"name": "orders", "partitions": [{"partition_index": 0}]}]}
            assert errors(lab.call(ApiKey.OFFSET_DELETE, 0, body)) == [Errors.NONE]
        if restarts:
            lab.restart()
    assert lab.committed("g") == ({} if expected is None else {FIRST: expected})


def test_a_group_and_its_offsets_remain_while_a_transaction_is_open() -> None:
    lab = Lab()
    lab.commit("g", {FIRST: 1, SECOND: 2})
    add(lab, {FIRST: 5})
    lab.clock.advance(8 * DAY_MS)
    assert lab.committed("g") == {FIRST: 1}
    end(lab, is_commit=False)
    lab.clock.advance(DAY_MS)
    assert lab.state("g") == "Dead"


def test_deleting_a_group_or_a_topic_includes_held_offsets() -> None:
    lab = Lab()
    add(lab, {FIRST: 5})
    assert lab.state("g") == "Empty"
    (deleted,) = lab.call(ApiKey.DELETE_GROUPS, 2, {"groups_names": ["g"]}).results
    assert deleted.error_code == Errors.NONE
    end(lab)
    assert lab.committed("g") == {}
    add(lab, {FIRST: 6})
    lab.delete_topic("orders")
    end(lab)
    lab.add_topic("orders", 4)
    assert lab.committed("g") == {}


@pytest.mark.parametrize(
    ("error", "version", "expected"),
    [
        (Errors.INVALID_PRODUCER_EPOCH, 5, Errors.INVALID_PRODUCER_EPOCH),
        (Errors.NETWORK_EXCEPTION, 5, Errors.COORDINATOR_LOAD_IN_PROGRESS),
        (Errors.NETWORK_EXCEPTION, 1, Errors.COORDINATOR_NOT_AVAILABLE),
        (Errors.INVALID_TXN_STATE, 3, Errors.INVALID_TXN_STATE),
    ],
)
def test_offsets_are_not_committed_without_transaction_verification(error: Errors, version: int, expected: Errors) -> None:
    lab = Lab()
    lab.unverified = error
    assert errors(add(lab, {FIRST: 5, SECOND: 6}, version=version)) == [expected] * 2
    assert lab.committed("g") == {}


def test_only_current_members_may_commit() -> None:
    lab = Lab()
    (member, _), generation = lab.stable_group()
    assert errors(add(lab, {FIRST: 5}, generation_id_or_member_epoch=generation, member_id=member)) == [Errors.NONE]
    assert errors(add(lab, {FIRST: 5}, generation_id_or_member_epoch=generation - 1, member_id=member)) == [Errors.ILLEGAL_GENERATION]
    assert errors(add(lab, {FIRST: 5}, generation_id_or_member_epoch=generation, member_id="other")) == [Errors.UNKNOWN_MEMBER_ID]
    assert errors(add(lab, {FIRST: 5}, group="")) == [Errors.INVALID_GROUP_ID]


def test_markers_for_partitions_of_other_brokers_are_rejected() -> None:
    lab = Lab()
    lab.coordinator.on_resigned(lab.coordinator.partition_for("g"))
    with pytest.raises(ApiError) as refusal:
        end(lab)
    assert refusal.value.error == Errors.NOT_COORDINATOR
