"""Tests for online migration between the classic and consumer group protocols."""

import struct
from collections.abc import Iterable
from typing import Any

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.embedded import (
    Assignment,
    assigned_partitions,
    decode_assignment,
    decode_subscription,
    encode_assignment,
)
from tests.unit.engine.coordinator.consumers import Consumer, Partitions, described, partitions, settle, sizes
from tests.unit.engine.coordinator.lab import Answer, Lab, assignment, subscription


def owning(owned: Iterable[tuple[str, int]], *topics: str) -> bytes:
    """Build a version 1 subscription that lists the consumer's owned partitions."""
    by_topic: dict[str, list[int]] = {}
    for topic, partition in sorted(owned):
        by_topic.setdefault(topic, []).append(partition)
    listed = assignment(*by_topic.items())[2:-4]
    return struct.pack(">h", 1) + subscription(*topics)[2:] + listed


class ClassicConsumer:
    """A classic protocol member that behaves like a cooperative consumer."""

    def __init__(self, lab: Lab, group: str = "g", instance: str | None = None) -> None:
        self.lab = lab
        self.group = group
        self.instance = instance
        self.name = ""
        self.generation = -1
        self.owned: Partitions = set()
        self.joining: Answer | None = None

    def join(self) -> Answer:
        more: dict[str, Any] = {"instance": self.instance, "protocols": {"cooperative-sticky": owning(self.owned, "orders")}}
        answer = self.lab.join(self.group, self.name, **more)
        if answer.is_there and answer.error_code == Errors.MEMBER_ID_REQUIRED:
            self.name = answer.member_id
            answer = self.lab.join(self.group, self.name, **more)
        self.joining = answer
        return answer

    def step(self) -> Errors:
        """Perform the next protocol step: join, sync or heartbeat."""
        if self.joining is None:
            error = self.lab.beat(self.group, self.generation, self.name, instance=self.instance)
            if error is Errors.REBALANCE_IN_PROGRESS:
                self.join()
            elif error:
                self._forget()
            return error
        answer = self.joining
        if not answer.is_there:
            return Errors.NONE
        self.joining = None
        if answer.error_code:
            error = Errors(answer.error_code)
            if error is not Errors.REBALANCE_IN_PROGRESS:
                self._forget()
            self.join()
            return error
        self.name, self.generation = answer.member_id, answer.generation_id
        plan = {}
        if answer.leader == self.name:
            # Classic groups only: assign the partitions round-robin.
            members = [member.member_id for member in answer.members]
            plan = {member: assignment(("orders", list(range(4))[i :: len(members)])) for i, member in enumerate(members)}
        synced = self.lab.sync(self.group, self.generation, self.name, plan, protocol="cooperative-sticky", instance=self.instance)
        if synced.is_there and synced.error_code:
            self.join()
        elif synced.is_there:
            before, self.owned = self.owned, set(assigned_partitions(synced.assignment))
            if before - self.owned:
                # The member signals that it has revoked partitions by rejoining.
                self.join()
        else:
            self.joining = None
        return Errors.NONE

    def _forget(self) -> None:
        self.name, self.owned = "", set()
        self.join()


def with_user_data(assigned: bytes) -> bytes:
    return assigned[:-4] + struct.pack(">i", 1) + b"x"


def go_on(*members: Consumer | ClassicConsumer, rounds: int = 12) -> None:
    for _ in range(rounds):
        members[0].lab.clock.advance(1_000)
        for member in members:
            if isinstance(member, Consumer):
                assert member.beat().error_code == Errors.NONE
            else:
                member.step()


def classic_member_of(lab: Lab, group: str = "g") -> ClassicConsumer:
    """Create a classic group with a single member that owns all partitions, and return that member."""
    member = ClassicConsumer(lab, group)
    member.join()
    lab.clock.advance(0)
    member.step()
    member.step()
    assert (lab.state(group), member.owned) == ("Stable", partitions(0, 1, 2, 3))
    return member


def test_a_classic_group_is_upgraded_and_downgraded_while_its_members_work() -> None:
    lab = Lab()
    old = classic_member_of(lab)
    new = Consumer(lab, "new")
    assert new.join().error_code == Errors.NONE
    group = described(lab)
    assert {(member.member_id, member.member_type) for member in group.members} == {(old.name, 0), ("new", 1)}
    assert new.owned == set(), "the classic member has to give them up first"
    go_on(old, new)
    assert sizes([new]) == [2]
    assert (len(old.owned), old.owned | new.owned) == (2, partitions(0, 1, 2, 3))
    assert described(lab).group_state == "Stable"
    lab.restart()
    go_on(old, new)
    assert described(lab).group_state == "Stable"
    assert new.leave().error_code == Errors.NONE
    assert described(lab).error_code == Errors.GROUP_ID_NOT_FOUND
    assert lab.state("g") == "PreparingRebalance"
    go_on(old)
    assert (lab.state("g"), old.owned) == ("Stable", partitions(0, 1, 2, 3))
    lab.restart()
    assert lab.state("g") == "Stable"


def test_classic_members_join_and_leave_a_consumer_group() -> None:
    lab = Lab()
    new = Consumer(lab, "new")
    new.join()
    old = ClassicConsumer(lab)
    old.join()
    go_on(new, old)
    assert (len(new.owned), len(old.owned)) == (2, 2)
    left = lab.leave("g", (old.name, None), ("nobody", None))
    assert [member.error_code for member in left.members] == [0, Errors.UNKNOWN_MEMBER_ID]
    settle(new)
    assert len(new.owned) == 4
    assert lab.beat("g", old.generation, old.name) is Errors.UNKNOWN_MEMBER_ID
    assert lab.beat("g", new.epoch, "new") is Errors.UNKNOWN_MEMBER_ID, "it does not use the classic protocol"


def test_silent_classic_members_are_removed() -> None:
    lab = Lab()
    new, old = Consumer(lab, "new"), ClassicConsumer(lab)
    new.join()
    old.join()
    go_on(new, old)
    for _ in range(11):
        lab.clock.advance(1_000)
        new.beat()
    new.beat()
    assert len(new.owned) == 4
    assert any("no heartbeat for 10,000 ms" in cause for _, cause in lab.sink.states())


def test_a_static_member_changes_its_protocol() -> None:
    lab = Lab()
    new = Consumer(lab, "new", instance="i")
    new.join()
    old = ClassicConsumer(lab, instance="i")
    old.join()
    assert lab.state("g") == "Stable", "the member takes over the assignment without a rebalance"
    go_on(old)
    assert (lab.state("g"), old.owned) == ("Stable", partitions(0, 1, 2, 3))
    assert new.beat().error_code == Errors.GROUP_ID_NOT_FOUND


def test_a_static_member_that_changes_its_protocol_and_its_topics_starts_a_rebalance() -> None:
    lab = Lab()
    Consumer(lab, "new", instance="i").join()
    lab.join("g", instance="i", protocols={"cooperative-sticky": owning(set(), "payments")})
    assert lab.state("g") == "PreparingRebalance"


@pytest.mark.parametrize("policy", ["disabled", "downgrade"])
def test_without_upgrades_a_classic_group_rejects_the_consumer_protocol(policy: str) -> None:
    lab = Lab(group_consumer_migration_policy=policy)
    classic_member_of(lab)
    refused = Consumer(lab, "new").join()
    assert (refused.error_code, refused.error_message) == (
        Errors.GROUP_ID_NOT_FOUND,
        "Cannot upgrade classic group g to consumer group because online upgrade is disabled.",
    )
    assert lab.state("g") == "Stable"


def test_without_migration_a_consumer_group_rejects_the_classic_protocol() -> None:
    lab = Lab(group_consumer_migration_policy="DISABLED")
    Consumer(lab, "new").join()
    assert lab.join("g").error_code == Errors.INCONSISTENT_GROUP_PROTOCOL


def test_without_downgrades_the_group_stays_a_consumer_group() -> None:
    lab = Lab(group_consumer_migration_policy="upgrade")
    old = classic_member_of(lab)
    new = Consumer(lab, "new")
    new.join()
    go_on(old, new)
    new.leave()
    go_on(old)
    assert described(lab).group_state == "Stable"
    assert old.owned == partitions(0, 1, 2, 3)


def test_groups_that_cannot_be_upgraded() -> None:
    lab = Lab()
    other = lab.join_twice("connect", protocol_type="connect", protocols={"range": b""})[1]
    lab.clock.advance(0)
    assert other.error_code == Errors.NONE
    message = "Cannot upgrade classic group connect to consumer group because the group does not use the consumer embedded protocol."
    assert Consumer(lab, "new", group="connect").join().error_message == message
    lab.join_twice("odd", protocols={"range": b"?"})
    lab.clock.advance(0)
    refused = Consumer(lab, "new", group="odd").join()
    assert (
        refused.error_message == "Cannot upgrade classic group odd to consumer group because the embedded consumer protocol is malformed."
    )
    assert lab.state("odd") == "CompletingRebalance"


def test_an_upgrade_that_cannot_be_written_changes_nothing() -> None:
    lab = Lab()
    old = classic_member_of(lab)
    lab.log.error = Errors.NOT_ENOUGH_REPLICAS
    assert Consumer(lab, "new").join().error_code == Errors.COORDINATOR_NOT_AVAILABLE
    assert lab.state("g") == "Stable"
    assert old.step() is Errors.NONE
    lab.log.error = None
    new = Consumer(lab, "new")
    new.join()
    go_on(old, new)
    lab.log.error = Errors.NOT_ENOUGH_REPLICAS
    assert new.leave().error_code == Errors.COORDINATOR_NOT_AVAILABLE
    assert described(lab).group_state == "Stable"


def test_subscriptions_and_assignments_are_decoded() -> None:
    found = decode_subscription(owning(partitions(1, 3), "orders", "more"))
    assert found is not None
    assert (found.version, found.topics, found.owned, found.rack_id) == (1, {"orders", "more"}, {"orders": (1, 3)}, None)
    newest = struct.pack(">h", 3) + owning((), "orders")[2:] + struct.pack(">ih", 7, 2) + b"r1"
    found = decode_subscription(newest)
    assert found is not None and found.rack_id == "r1"
    assert all(decode_subscription(newest[:cut]) is None for cut in range(len(newest)))
    encoded = encode_assignment(1, {"orders": {2, 0}})
    assert decode_assignment(encoded) == Assignment(partitions={"orders": (0, 2)}, has_user_data=False)
    assert assigned_partitions(encoded) == (("orders", 0), ("orders", 2))
    assert decode_assignment(with_user_data(encoded)) == Assignment(partitions={"orders": (0, 2)}, has_user_data=True)
    assert all(decode_assignment(encoded[:cut]) is None for cut in range(len(encoded)))


def test_a_group_stays_classic_if_data_of_its_assignor_would_be_lost() -> None:
    lab = Lab()
    member = lab.join("g").member_id
    joined = lab.join("g", member)
    lab.clock.advance(3_000)
    assert lab.sync("g", joined.generation_id, member, {member: with_user_data(assignment(("orders", [0, 1])))}).error_code == Errors.NONE
    refused = Consumer(lab, "new").join()
    assert refused.error_code == Errors.GROUP_ID_NOT_FOUND
    assert "the data that its assignor (range) has stored in the assignments would be lost" in refused.error_message
    assert lab.state("g") == "Stable"
    assert lab.beat("g", joined.generation_id, member) is Errors.NONE
