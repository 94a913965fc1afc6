"""Tests for the sticky task assignor of streams groups."""

from collections import Counter
from collections.abc import Mapping
from random import Random

from kafkalab.engine.coordinator.group.streams.assignor import TaskCandidate, TaskRoles, assign


def assigned(names: list[str], previous: Mapping[str, TaskRoles], counts: Mapping[str, int], standbys: int = 0) -> dict[str, TaskRoles]:
    """The first letter of a member's name identifies the member's process. Subtopology 1 is stateful."""
    members = {name: TaskCandidate(name[0], previous.get(name, TaskRoles())) for name in names}
    return assign(members, counts, {"1"}, standby_replicas=standbys)


def test_assignments_are_whole_balanced_and_move_no_more_than_needed() -> None:
    rng = Random(1)
    targets: dict[str, TaskRoles] = {}
    for _ in range(300):
        names = rng.sample([process + thread for process in "abcd" for thread in "123"], rng.randint(1, 12))
        counts, standbys, previous = {"0": rng.randint(1, 12), "1": rng.randint(1, 12)}, rng.randrange(3), targets
        targets = assigned(names, previous, counts, standbys)
        tasks = [(name, index) for name, count in counts.items() for index in range(count)]
        assert sorted(task for roles in targets.values() for task in roles.active) == tasks
        loads = [len(roles.active) for roles in targets.values()]
        assert max(loads) - min(loads) <= 1
        assert max(Counter((name[0], task) for name, roles in targets.items() for own in roles for task in own).values()) == 1
        copies = min(standbys, len({name[0] for name in names}) - 1)
        assert Counter(task for roles in targets.values() for task in roles.standby) == Counter([t for t in tasks if t[0] == "1"] * copies)
        for name in set(names) & set(previous):
            could_keep = previous[name].active & set(tasks)
            assert len(could_keep & targets[name].active) >= min(len(could_keep), min(loads))
        assert [roles.active for roles in assigned(names, targets, counts, standbys).values()] == [
            target.active for target in targets.values()
        ]


def test_tasks_spread_over_processes_and_subtopologies() -> None:
    assert {name[0] for name, roles in assigned(["a1", "a2", "b1", "b2"], {}, {"0": 2}).items() if roles.active} == {"a", "b"}
    counts = {"0": 4, "1": 4}
    for previous in ({}, assigned(["a"], {}, counts)):
        assert [Counter(name for name, _ in roles.active) for roles in assigned(["a", "b"], previous, counts).values()] == [
            {"0": 2, "1": 2}
        ] * 2


def test_a_standby_takes_over() -> None:
    before = assigned(["a", "b", "c", "d"], {}, {"1": 4}, 1)
    after = assigned(["a", "b", "c"], before, {"1": 4}, 1)
    assert all(after[name].active <= before[name].active | before[name].standby for name in after)


def test_new_members_take_their_share_of_the_standby_tasks() -> None:
    before = assigned(["a", "b"], {}, {"1": 4}, 1)
    after = assigned(["a", "b", "c", "d"], before, {"1": 4}, 1)
    assert max(len(after[name].active | after[name].standby) for name in before) == 2
