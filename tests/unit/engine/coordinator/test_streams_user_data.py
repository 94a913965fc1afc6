"""Tests for decoding tasks and subtopologies from classic protocol user data."""

import struct
import uuid

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from kafkalab.engine.coordinator.group.embedded import encode_assignment
from kafkalab.engine.coordinator.group.streams_user_data import classic_facts
from kafkalab.engine.telemetry.streams import InstanceTasks, SubtopologyFacts

PROCESS = uuid.UUID(int=7)
PARTITIONS = {"orders": [0, 2], "app-by-key-repartition": [1], "refunds": [2]}


def _subscription(user_data: bytes) -> bytes:
    return struct.pack(">hih6si", 3, 1, 6, b"orders", len(user_data)) + user_data


def _assignment(user_data: bytes) -> bytes:
    return encode_assignment(3, PARTITIONS)[:-4] + struct.pack(">i", len(user_data)) + user_data


def _tasks(version: int) -> bytes:
    """Encode one task for each of the sorted partitions, plus a standby task."""
    active, standby = (
        b"".join(struct.pack(">ii", *task) + bytes(4 * (version >= 10)) for task in tasks)
        for tasks in ([(1, 1), (0, 0), (0, 2), (0, 2)], [(1, 0)])
    )
    return struct.pack(">iii", version, 11, 4) + active + struct.pack(">i", 1) + standby + struct.pack(">ih3si", 1, 3, b"app", 0)


@pytest.mark.parametrize("version", [3, 9, 11])
def test_assignments_reveal_the_topics_of_each_subtopology(version: int) -> None:
    facts = classic_facts("app", [("m", _subscription(struct.pack(">ii", version, 11) + PROCESS.bytes), _assignment(_tasks(version)))])
    assert facts.members == (InstanceTasks("m", str(PROCESS), active=(("0", 0), ("0", 2), ("1", 1)), standby=(("1", 0),)),)
    assert facts.subtopologies == (
        SubtopologyFacts("0", ("orders", "refunds"), tasks=3),
        SubtopologyFacts("1", (), ("app-by-key-repartition",), tasks=2),
    )


def test_a_subscription_from_before_kafka_2_0_has_no_known_process() -> None:
    subscription = _subscription(struct.pack(">i", 2) + PROCESS.bytes + bytes(8))
    (member,) = classic_facts("app", [("m", subscription, b"")]).members
    assert member == InstanceTasks("m", "m")


def test_data_that_is_cut_short_gives_no_tasks() -> None:
    for size in range(len(_tasks(11)) - 9):
        assert classic_facts("app", [("m", b"", _assignment(_tasks(11)[:size]))]).members == (InstanceTasks("m", "m"),)


def test_a_task_with_a_huge_number_gives_no_topology() -> None:
    facts = classic_facts("app", [("m", b"", _assignment(struct.pack(">iiiiii", 9, 11, 1, 0, 2**31 - 1, 0)))])
    assert facts.members[0].active == (("0", 2**31 - 1),) and not facts.subtopologies


@settings(max_examples=50)
@given(st.binary(max_size=80))
def test_garbage_leaves_the_members(data: bytes) -> None:
    members = [("bare", data, data), ("wrapped", _subscription(data), _assignment(struct.pack(">ii", 11, 11) + data))]
    assert [member.member_id for member in classic_facts("app", members).members] == ["bare", "wrapped"]
