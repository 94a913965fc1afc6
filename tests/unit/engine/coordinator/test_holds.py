"""Tests that a group's timeouts wait for a member that is held, and only for as long as it is held."""

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.holds import HOLD_CHECK_MS, HeldClients, HeldMember
from tests.unit.engine.coordinator.consumers import Consumer, partitions
from tests.unit.engine.coordinator.lab import Lab

PAUSE_MS = 120_000


def hold(lab: Lab, *member_ids: str, group: str = "g") -> None:
    lab.holds.clients = HeldClients(frozenset(HeldMember(group, member_id) for member_id in member_ids))


def test_a_classic_member_keeps_its_session_and_generation() -> None:
    lab = Lab()
    (member,), generation = lab.stable_group(count=1)
    hold(lab, member)
    lab.clock.advance(PAUSE_MS)
    assert lab.beat("g", generation, member) is Errors.NONE


def test_a_heartbeat_starts_a_whole_session_again() -> None:
    lab = Lab()
    (member,), generation = lab.stable_group(count=1)
    hold(lab, member)
    lab.clock.advance(PAUSE_MS)
    lab.beat("g", generation, member)
    hold(lab)
    lab.clock.advance(9_000)
    assert lab.beat("g", generation, member) is Errors.NONE


def test_an_overdue_session_expires_when_its_hold_ends() -> None:
    lab = Lab()
    (member,), _ = lab.stable_group(count=1)
    hold(lab, member)
    lab.clock.advance(PAUSE_MS)
    hold(lab, member, group="another")
    lab.clock.advance(HOLD_CHECK_MS)
    assert lab.state("g") == "Empty"


def test_the_other_members_of_the_group_still_expire() -> None:
    lab = Lab()
    (held, other), generation = lab.stable_group(count=2)
    hold(lab, held)
    lab.clock.advance(PAUSE_MS)
    assert lab.beat("g", generation, other) is Errors.UNKNOWN_MEMBER_ID
    assert lab.beat("g", generation, held) is Errors.REBALANCE_IN_PROGRESS


def test_a_hold_outlasts_a_coordinator_failover() -> None:
    lab = Lab()
    (member,), generation = lab.stable_group(count=1)
    hold(lab, member)
    lab.restart()
    lab.clock.advance(PAUSE_MS)
    assert lab.beat("g", generation, member) is Errors.NONE


def test_a_rebalance_waits_for_a_held_member_to_join() -> None:
    lab = Lab()
    (leader, held), generation = lab.stable_group(count=2)
    hold(lab, held)
    waiting = lab.join(member=leader)
    lab.clock.advance(PAUSE_MS)
    assert lab.join(member=held).generation_id == generation + 1
    assert len(waiting.members) == 2


def test_a_rebalance_waits_for_a_held_member_to_sync() -> None:
    lab = Lab()
    member, joined = lab.join_twice()
    lab.clock.advance(0)
    hold(lab, member)
    lab.clock.advance(PAUSE_MS)
    assert lab.sync("g", joined.generation_id, member, {member: b""}).error_code == Errors.NONE


def test_a_consumer_group_member_keeps_its_session_until_its_hold_ends() -> None:
    lab = Lab()
    member = Consumer(lab, "one")
    member.join()
    hold(lab, "one")
    lab.clock.advance(PAUSE_MS)
    assert member.beat().error_code == Errors.NONE
    lab.clock.advance(PAUSE_MS)
    hold(lab)
    lab.clock.advance(HOLD_CHECK_MS)
    assert member.beat().error_code == Errors.UNKNOWN_MEMBER_ID


def test_a_held_member_may_revoke_its_partitions_late() -> None:
    lab = Lab()
    held = Consumer(lab, "one", rebalance_timeout=10_000)
    held.join()
    lab.clock.advance(1_000)
    Consumer(lab, "two").join()
    held.keeps = partitions(0, 1, 2, 3)
    held.beat()
    hold(lab, "one")
    lab.clock.advance(20_000)
    assert held.beat().error_code == Errors.NONE
