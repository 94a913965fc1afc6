"""Randomized tests for consumer groups with slow writes, rejected writes and failovers. Invariants are checked after every step."""

from random import Random

import pytest

from kafkalab.engine.common.errors import Errors
from tests.support.thorough import thorough
from tests.unit.engine.coordinator.consumers import Consumer, described
from tests.unit.engine.coordinator.lab import Answer, Lab

STEPS = 200
REJOIN = (Errors.UNKNOWN_MEMBER_ID, Errors.FENCED_MEMBER_EPOCH, Errors.GROUP_ID_NOT_FOUND)


def facts(lab: Lab) -> tuple[object, ...]:
    """Return the group's state, ignoring member order."""
    group = described(lab)
    return group.group_state, group.group_epoch, group.assignment_epoch, sorted(map(repr, group.members))


class World:
    def __init__(self, seed: int) -> None:
        self.rng = Random(seed)
        self.lab = Lab(group_consumer_assignment_interval_ms=str(self.rng.choice((0, 1_000))))
        self.lab.create_topic("more", 3)
        self.members: list[Consumer] = []
        self.count = 0

    def step(self) -> None:
        lab, rng = self.lab, self.rng
        match rng.randrange(14):
            case 0 if len(self.members) < 6:
                self.count += 1
                topics = rng.choice((("orders",), ("orders", "more"), ("more",)))
                regex = rng.choice((None, None, "ord.*"))
                member = Consumer(
                    lab, f"m{self.count}", *(() if regex else topics), regex=regex, rebalance_timeout=rng.choice((5_000, 60_000))
                )
                self.members.append(member)
                member.join()
            case 1 if self.members:
                gone = self.members.pop(rng.randrange(len(self.members)))
                if rng.random() < 0.6:
                    gone.leave()
            case 2 if self.members:
                member = rng.choice(self.members)
                if member.regex is None:
                    member.beat(subscribed_topic_names=rng.choice((["orders"], ["orders", "more"], [])))
            case 3:
                lab.clock.advance(rng.choice((0, 100, 1_000, 4_000, 11_000)))
            case 4:
                # Like the real log, reject writes before anything depends on them.
                lab.log.error = rng.choice((None, None, Errors.NOT_ENOUGH_REPLICAS))
            case 5 if rng.random() < 0.3:
                before = facts(lab)
                lab.restart()
                assert facts(lab) == before, "the next coordinator knows the same"
            case _ if self.members:
                member = rng.choice(self.members)
                member.keeps = set(member.owned) if rng.random() < 0.2 else set()
                self._beat(member)
            case _:
                pass

    def _beat(self, member: Consumer) -> Answer:
        answer = member.beat() if member.epoch else member.join()
        return member.join() if answer.error_code in REJOIN else answer

    def check(self) -> None:
        owners: dict[tuple[str, int], str] = {}
        known = {member.member_id: member for member in described(self.lab).members}
        for member in self.members:
            if member.name in known and member.epoch == known[member.name].member_epoch:
                for partition in member.assigned | member.owned & member.keeps:
                    assert owners.setdefault(partition, member.name) == member.name, f"{partition} has two owners"


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", [*range(4), *map(thorough, range(4, 20))])
def test_a_partition_never_has_two_owners(seed: int) -> None:
    world = World(seed)
    for _ in range(STEPS):
        world.step()
        world.check()
    lab = world.lab
    lab.log.error = None
    for member in world.members:
        member.keeps = set()
        world._beat(member)
    if world.members:
        for _ in range(70):
            lab.clock.advance(1_000)
            for member in world.members:
                world._beat(member)
        group = described(lab)
        assert group.group_state == "Stable"
        assert {m.member_id for m in group.members} >= {m.name for m in world.members}
    lab.clock.advance(600_000)
    assert described(lab).members == ()
    lab.coordinator.shutdown()
    assert lab.clock.next_due_ms() is None
