"""Planted bugs in consumer groups (KIP-848) and streams groups (KIP-1071)."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final

from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.epochs.change import Change as GroupChange
from kafkalab.engine.coordinator.group.epochs.member import LEFT
from kafkalab.engine.coordinator.group.streams.member import StreamsMember
from kafkalab.engine.protocol.offsets_topic import ConsumerGroupTargetAssignmentMemberKey
from kafkalab.simulator.run import RunSettings
from tests.unit.simulator.planted import Change, PlantedBug

REBALANCES: Final = RunSettings(
    minutes=0.4,
    partitions=4,
    producers=1,
    members=3,
    group_protocol="consumer",
    kinds=("stall_member",),
    config={"group.consumer.min.session.timeout.ms": "3000", "group.consumer.session.timeout.ms": "4000"},
)
"""Members are paused for longer than their sessions."""
TASK_MOVES: Final = replace(
    REBALANCES,
    group_protocol="streams",
    config={"group.streams.min.session.timeout.ms": "3000", "group.streams.session.timeout.ms": "6000"},
)


def _given_away_before_revocation() -> Sequence[Change]:
    return [(ConsumerGroup, "is_owned", lambda self, topic_id, partition: False)]


def _epochs_unchecked_at_commits() -> Sequence[Change]:
    return [(ConsumerGroup, "validate_offset_commit", lambda self, commit: None)]


def _expired_member_keeps_partitions() -> Sequence[Change]:
    right = ConsumerGroup._put

    def put(self: ConsumerGroup, member_id: str, member: Any) -> None:
        if member is None:
            self.members.pop(member_id, None)
        elif member.epoch == LEFT:
            self.members[member_id] = member
        else:
            right(self, member_id, member)

    return [(ConsumerGroup, "_put", put)]


def _target_not_persisted() -> Sequence[Change]:
    right = GroupChange.put

    def put(self: GroupChange, key: Any, value: Any) -> None:
        right(self, key, value)
        if isinstance(key, ConsumerGroupTargetAssignmentMemberKey):
            self.records.pop()

    return [(GroupChange, "put", put)]


def _reported_tasks_ignored() -> Sequence[Change]:
    right = StreamsMember.reconciled

    def reconciled(self: StreamsMember, target: Any, target_epoch: int, reported: Any, is_blocked: Any) -> StreamsMember:
        return right(self, target, target_epoch, self.assigned, is_blocked)

    return [(StreamsMember, "reconciled", reconciled)]


def _closing_tasks_counted_as_free() -> Sequence[Change]:
    return [(StreamsMember, "held", property(lambda self: self.assigned))]


GROUP_BUGS: Final = (
    PlantedBug(
        "given away before revocation",
        "a partition gets a new owner before the previous one has given it up",
        _given_away_before_revocation,
        6,
        frozenset({"two owners"}),
        REBALANCES,
    ),
    PlantedBug(
        "member epochs unchecked",
        "the coordinator accepts offset commits from members that were removed from the group",
        _epochs_unchecked_at_commits,
        6,
        frozenset({"commit of the past", "lost commit"}),
        REBALANCES,
    ),
    PlantedBug(
        "expired member keeps its partitions",
        "the partitions of a removed member do not become free",
        _expired_member_keeps_partitions,
        6,
        frozenset({"not in time"}),
        REBALANCES,
    ),
    PlantedBug(
        "target assignment not persisted",
        "a new coordinator does not know the target assignment",
        _target_not_persisted,
        1,
        frozenset({"not in time"}),
        replace(REBALANCES, kinds=("stall_member", "kill")),
    ),
    PlantedBug(
        "reported tasks ignored",
        "any next heartbeat counts as the confirmation that a task is closed",
        _reported_tasks_ignored,
        1,
        frozenset({"two owners"}),
        TASK_MOVES,
    ),
    PlantedBug(
        "closing tasks counted as free",
        "a task is given away as soon as its owner has been told to close it",
        _closing_tasks_counted_as_free,
        1,
        frozenset({"two owners"}),
        TASK_MOVES,
    ),
)
