"""Randomized tests for groups with slow writes, rejected writes and failovers. Invariants are checked after every step."""

from random import Random
from typing import Any

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group import GroupState
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.thorough import thorough
from tests.unit.engine.coordinator.lab import Answer, Lab, subscription

STEPS = 300
GROUPS = ("g", "h")
INSTANCES = (None, None, None, "i1", "i2")
REFUSALS = (Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, Errors.NOT_LEADER_OR_FOLLOWER)


def settled_groups(lab: Lab) -> dict[str, Any]:
    """Return each group's generation, leader and assignments. Groups that are rebalancing or waiting for a member are skipped."""
    return {
        group_id: (str(group.state), group.generation, group.leader_id, {m.member_id: m.assignment for m in group.members.values()})
        for shard in lab.coordinator.runtime.shards.values()
        for group_id, group in shard.groups.by_id.items()
        if group.state in (GroupState.EMPTY, GroupState.STABLE) and not group.pending_join
    }


class World:
    """Simulated clients. They usually, but not always, use the member ids and generations that the coordinator returned."""

    def __init__(self, seed: int) -> None:
        self.rng = Random(seed)
        self.lab = Lab(group_initial_rebalance_delay_ms=str(self.rng.choice((0, 3_000))), group_max_size=str(self.rng.choice((2, 100))))
        self.answers: list[tuple[str, str | None, Answer]] = []
        self.acknowledged: dict[tuple[str, int], int] = {}
        self.commits: list[tuple[tuple[str, int], int, Answer]] = []
        self.next_offset = 0
        self.has_log_refused = False

    def step(self) -> None:
        lab, rng = self.lab, self.rng
        group = rng.choice(GROUPS)
        known = [
            (a.member_id, a.generation_id, i) for g, i, a in self.answers if g == group and a.is_there and hasattr(a.body, "member_id")
        ]
        member, generation, instance = rng.choice(known[-5:]) if known and rng.random() < 0.9 else ("", 1, rng.choice(INSTANCES))
        match rng.randrange(12):
            case 0 | 1 | 2:
                topics = rng.choice((("orders",), ("orders", "more")))
                more = {"session_ms": rng.choice((6_000, 30_000)), "rebalance_ms": rng.choice((5_000, 60_000))}
                protocols = {"range": subscription(*topics)} | ({"sticky": b""} if rng.random() < 0.5 else {})
                rejoined = member if rng.random() < 0.8 else ""
                answer = lab.join(group, rejoined, instance=instance, protocols=protocols, version=rng.choice((2, 5, 9)), **more)
                self.answers.append((group, instance, answer))
            case 3 | 4 | 5:
                members = [m for m, _, _ in known]
                answer = lab.sync(group, generation, member, dict.fromkeys(members, b"part"), instance=instance)
                self.answers.append((group, instance, answer))
            case 6:
                lab.beat(group, generation, member, instance=instance)
            case 7 if rng.random() < 0.4:
                lab.leave(group, (member, instance))
            case 8:
                self.next_offset += 1
                place = (group, rng.randrange(4))
                answer = lab.commit(group, {("orders", place[1]): self.next_offset}, generation=generation, member=member)
                self.commits.append((place, self.next_offset, answer))
            case 9:
                if lab.log.is_held and rng.random() < 0.3:
                    self.has_log_refused |= lab.log.waiting > 0
                    lab.log.refuse(rng.choice(REFUSALS))
                lab.log.is_held = rng.random() < 0.5
                lab.log.commit()
            case 10:
                lab.clock.advance(rng.choice((0, 10, 1_000, 4_000, 7_000)))
            case 11 if rng.random() < 0.3:
                if rng.random() < 0.5:
                    lab.log.commit()
                    before = settled_groups(lab)
                    lab.restart()
                    if not self.has_log_refused:
                        loaded = settled_groups(lab)
                        assert {group_id: loaded.get(group_id) for group_id in before} == before, "the next coordinator knows the same"
                else:
                    lab.call(ApiKey.DELETE_GROUPS, 2, {"groups_names": [group]})
            case _:
                lab.call(ApiKey.DESCRIBE_GROUPS, 6, {"groups": list(GROUPS)})

    def check(self) -> None:
        for shard in self.lab.coordinator.runtime.shards.values():
            for group in shard.groups.by_id.values():
                members = group.members
                assert group.state is not GroupState.DEAD
                if members:
                    assert group.leader_id in members
                else:
                    assert group.leader_id is None
                assert group.pending_sync <= set(members)
                assert not group.pending_join & set(members)
                assert group._static == {m.instance_id: m.member_id for m in members.values() if m.instance_id is not None}
                assert (group.state is GroupState.EMPTY) <= (not members)
                if group.state is not GroupState.PREPARING_REBALANCE:
                    assert all(m.awaiting_join is None for m in members.values() if not m.is_static)
                if group.state is not GroupState.COMPLETING_REBALANCE:
                    assert all(m.awaiting_sync is None for m in members.values())


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", [*range(10), *map(thorough, range(10, 60))])
def test_group_invariants_hold_in_simulation(seed: int) -> None:
    world = World(seed)
    for _ in range(STEPS):
        world.step()
        world.check()
    lab = world.lab
    lab.log.is_held = False
    lab.log.commit()
    lab.clock.advance(600_000)
    world.check()
    unanswered = [answer for _, _, answer in world.answers if not answer.is_there]
    assert not unanswered, "every request is answered"
    assert all(answer.is_there for _, _, answer in world.commits)
    before = {group: lab.committed(group) for group in GROUPS}
    lab.restart()
    assert {group: lab.committed(group) for group in GROUPS} == before, "memory is what the log says"
    lab.coordinator.shutdown()
    assert lab.clock.next_due_ms() is None
