"""The sticky task assignor for streams groups.

Active tasks are balanced so that the members' task counts differ by at most one. Where the balance allows, a task stays with its previous
owner. If a task has to move, the assignor prefers a member that already has the task's state, either in a standby task or on disk.

A process is never assigned two copies of the same task, because its threads share one state directory.
"""

import heapq
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

Task = tuple[str, int]
"""Subtopology id and partition."""


class TaskRoles(NamedTuple):
    """A member's tasks, grouped by role: active, standby and warm-up."""

    active: frozenset[Task] = frozenset()
    standby: frozenset[Task] = frozenset()
    warmup: frozenset[Task] = frozenset()


class TaskCandidate(NamedTuple):
    """The assignor's input for one member. Each member is a stream thread."""

    process_id: str
    previous: TaskRoles
    """The member's tasks in the previous target assignment."""
    on_disk: Collection[Task] = ()
    """The tasks for which the member has state on disk, according to the task offsets that it reported. The assignor uses this so that a
    restarted instance can reuse its local state stores.
    """


class _Placement:
    """The tasks assigned so far."""

    def __init__(self, members: Mapping[str, TaskCandidate]) -> None:
        self.process_of = {member_id: members[member_id].process_id for member_id in sorted(members)}
        self.load = dict.fromkeys(self.process_of, 0)
        self.processes_with: dict[Task, set[str]] = {}
        self.active: dict[str, set[Task]] = {member_id: set() for member_id in members}
        self.standby: dict[str, set[Task]] = {member_id: set() for member_id in members}

    def give(self, member_id: str, task: Task) -> None:
        """Assign a task to a member. The first member to receive a task runs it as the active task, and later members run standbys."""
        (self.standby if task in self.processes_with else self.active)[member_id].add(task)
        self.processes_with.setdefault(task, set()).add(self.process_of[member_id])
        self.load[member_id] += 1

    def give_to_least_loaded(self, tasks: Iterable[Task]) -> None:
        """Assign tasks to the least loaded members. Ties go to the process with the fewest tasks per thread."""
        threads: dict[str, list[tuple[int, str]]] = {}
        totals: Counter[str] = Counter()
        for member_id, load in self.load.items():
            heapq.heappush(threads.setdefault(self.process_of[member_id], []), (load, member_id))
            totals[self.process_of[member_id]] += load

        def rank(process: str) -> tuple[int, float, str]:
            return threads[process][0][0], totals[process] / len(threads[process]), process

        processes = sorted(map(rank, threads))
        for task in tasks:
            passed = []
            while processes[0][2] in self.processes_with.get(task, ()):
                passed.append(heapq.heappop(processes))
            process = processes[0][2]
            load, member_id = threads[process][0]
            self.give(member_id, task)
            totals[process] += 1
            heapq.heapreplace(threads[process], (load + 1, member_id))
            heapq.heapreplace(processes, rank(process))
            for entry in passed:
                heapq.heappush(processes, entry)


def assign(
    members: Mapping[str, TaskCandidate], task_counts: Mapping[str, int], stateful: Collection[str], *, standby_replicas: int
) -> dict[str, TaskRoles]:
    """Compute the target assignment, keyed by member id.

    :param task_counts: the number of tasks, keyed by subtopology id.
    :param stateful: the ids of the subtopologies that have changelog topics. Standby tasks are assigned only for these subtopologies.
    """
    if not members:
        return {}
    placement = _Placement(members)
    was_active: dict[Task, list[str]] = {}
    was_standby: dict[Task, list[str]] = {}
    for member_id in placement.process_of:
        for holders, held in ((was_active, members[member_id].previous.active), (was_standby, members[member_id].previous.standby)):
            for task in held:
                holders.setdefault(task, []).append(member_id)
    with_copy = {task: list(holders) for task, holders in was_standby.items()}
    for member_id in placement.process_of:
        for task in members[member_id].on_disk:
            with_copy.setdefault(task, []).append(member_id)
    # Sorting by partition number interleaves the subtopologies. As a result, a member that loses some of its tasks still keeps tasks from
    # each subtopology.
    tasks = sorted(((name, partition) for name, count in task_counts.items() for partition in range(count)), key=lambda task: task[::-1])

    share, spare = divmod(len(tasks), len(members))
    for holders in (was_active, was_standby, with_copy):
        for task in tasks:
            holder = min(holders.get(task, ()), key=placement.load.__getitem__, default=None)
            if holder is not None and task not in placement.processes_with and placement.load[holder] < share + bool(spare):
                spare -= placement.load[holder] == share
                placement.give(holder, task)
    placement.give_to_least_loaded(sorted(task for task in tasks if task not in placement.processes_with))

    copies = min(1 + standby_replicas, len(set(placement.process_of.values())))
    with_state = [task for task in tasks if task[0] in stateful]
    share = -(-(len(tasks) + len(with_state) * (copies - 1)) // len(members))
    for task in with_state:
        processes = placement.processes_with[task]
        for member_id in (*was_active.get(task, ()), *with_copy.get(task, ())):
            if len(processes) < copies and placement.process_of[member_id] not in processes and placement.load[member_id] < share:
                placement.give(member_id, task)
    placement.give_to_least_loaded([task for task in sorted(with_state) for _ in range(copies - len(placement.processes_with[task]))])
    return {member_id: TaskRoles(frozenset(placement.active[member_id]), frozenset(placement.standby[member_id])) for member_id in members}
