"""A streams group member, which is one stream thread. This module also reconciles the member's tasks with the target assignment."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Final, Protocol

from kafkalab.engine.coordinator.group.epochs.member import LEFT, EpochMember
from kafkalab.engine.coordinator.group.epochs.states import MemberState
from kafkalab.engine.coordinator.group.streams.assignor import Task, TaskRoles
from kafkalab.engine.protocol.offsets_topic import (
    EpochedTasks,
    KeyValue,
    StreamsEndpoint,
    StreamsGroupCurrentMemberAssignmentValue,
    StreamsGroupMemberMetadataValue,
)

NO_TASKS: Final = TaskRoles()
_STORED_STATES: Final = {MemberState.STABLE: 1, MemberState.UNREVOKED_PARTITIONS: 2, MemberState.UNRELEASED_PARTITIONS: 3}
_STATES: Final = {number: state for state, number in _STORED_STATES.items()}


class _TaskIds(Protocol):
    @property
    def subtopology_id(self) -> str: ...
    @property
    def partitions(self) -> Iterable[int]: ...


def roles_of(*lists: Iterable[_TaskIds]) -> TaskRoles:
    """Extract the active, standby and warm-up tasks from a record or message."""
    return TaskRoles(*(frozenset((ids.subtopology_id, partition) for ids in listed for partition in ids.partitions) for listed in lists))


def by_subtopology(tasks: Iterable[Task]) -> list[tuple[str, tuple[int, ...]]]:
    """Sort tasks and group them by subtopology, which is the layout used in records and messages."""
    grouped: dict[str, list[int]] = {}
    for subtopology_id, partition in sorted(tasks):
        grouped.setdefault(subtopology_id, []).append(partition)
    return [(subtopology_id, tuple(partitions)) for subtopology_id, partitions in grouped.items()]


def _each_role(operation: Callable[[frozenset[Task], frozenset[Task]], frozenset[Task]], left: TaskRoles, right: TaskRoles) -> TaskRoles:
    return TaskRoles(*map(operation, left, right, strict=True))


@dataclass(frozen=True, slots=True, kw_only=True)
class StreamsMember(EpochMember):
    topology_epoch: int = -1
    process_id: str = ""
    endpoint: StreamsEndpoint | None = None
    tags: tuple[KeyValue, ...] = ()

    assigned: TaskRoles = NO_TASKS
    revoking: TaskRoles = NO_TASKS
    """Tasks that the member has been told to revoke. The member may still be running them."""
    active_since: Mapping[Task, int] = field(default_factory=dict)
    """The member epoch in which each active task was assigned."""

    @property
    def held(self) -> TaskRoles:
        """The tasks that the member may be running."""
        return _each_role(frozenset.union, self.assigned, self.revoking)

    def owns_only_assigned(self, reported: TaskRoles | None) -> bool:
        return reported is not None and all(map(frozenset.issubset, reported, self.assigned, strict=True))

    def reconciled(
        self, target: TaskRoles, target_epoch: int, reported: TaskRoles | None, is_blocked: Callable[[Task, bool], bool]
    ) -> StreamsMember:
        """Return the member's state after one reconciliation step.

        The member revokes tasks before it moves to the target epoch. It receives new tasks as other members release them.

        :param reported: the tasks listed in the member's heartbeat, or None if they are unchanged.
        :param is_blocked: returns whether this member must wait for another member to release a task. Its arguments are the task and
            whether the task would be active.
        """

        def may_run(tasks: TaskRoles) -> bool:
            return any(tasks) and (reported is None or any(_each_role(frozenset.intersection, tasks, reported)))

        if self.has_reached(target_epoch) or may_run(self.revoking):
            return self
        kept = _each_role(frozenset.intersection, self.assigned, target)
        lost = _each_role(frozenset.difference, self.assigned, target)
        if may_run(lost):
            # If the member has just finished revoking tasks and now has to revoke more, increment its epoch so that the two revocations can
            # be told apart.
            epoch = self.epoch + (self.state is MemberState.UNREVOKED_PARTITIONS)
            return self._with_state(MemberState.UNREVOKED_PARTITIONS, epoch, kept, lost)
        free = (
            frozenset(task for task in wanted if task in own or not is_blocked(task, is_active))
            for wanted, own, is_active in zip(target, kept, (True, False, False), strict=True)
        )
        assigned = TaskRoles(*free)
        return self._with_state(MemberState.STABLE if assigned == target else MemberState.UNRELEASED_PARTITIONS, target_epoch, assigned)

    def _with_state(self, state: MemberState, epoch: int, assigned: TaskRoles, revoking: TaskRoles = NO_TASKS) -> StreamsMember:
        before = self.assigned.active
        return replace(
            self,
            state=state,
            epoch=epoch,
            previous_epoch=self.previous_epoch if epoch == self.epoch else self.epoch,
            assigned=assigned,
            revoking=revoking,
            active_since={task: self.active_since[task] if task in before else epoch for task in assigned.active | revoking.active},
        )

    # --- records -------------------------------------------------------------------------------

    def with_metadata(self, value: StreamsGroupMemberMetadataValue) -> StreamsMember:
        return replace(
            self,
            instance_id=value.instance_id,
            rack_id=value.rack_id,
            client_id=value.client_id,
            client_host=value.client_host,
            rebalance_timeout_ms=value.rebalance_timeout_ms,
            topology_epoch=value.topology_epoch,
            process_id=value.process_id,
            endpoint=value.user_endpoint,
            tags=value.client_tags,
        )

    def with_assignment(self, value: StreamsGroupCurrentMemberAssignmentValue | None) -> StreamsMember:
        """Return a copy of the member with the epoch and tasks from an assignment record. If ``value`` is None, the epoch and tasks are
        reset.
        """
        if value is None:
            return replace(self, epoch=LEFT, previous_epoch=LEFT, assigned=NO_TASKS, revoking=NO_TASKS, active_since={})
        since: dict[Task, int] = {}
        for ids in (*value.active_tasks, *value.active_tasks_pending_revocation):
            # Fall back to the member epoch, because Kafka 4.1 did not store per-task epochs.
            epochs = dict(zip(ids.partitions, ids.assignment_epochs or (), strict=False))
            since |= {(ids.subtopology_id, partition): epochs.get(partition, max(value.member_epoch, 0)) for partition in ids.partitions}
        return replace(
            self,
            epoch=value.member_epoch,
            previous_epoch=value.previous_member_epoch,
            state=_STATES.get(value.state, MemberState.UNKNOWN),
            assigned=roles_of(value.active_tasks, value.standby_tasks, value.warmup_tasks),
            revoking=roles_of(
                value.active_tasks_pending_revocation, value.standby_tasks_pending_revocation, value.warmup_tasks_pending_revocation
            ),
            active_since=since,
        )

    def metadata_record(self) -> StreamsGroupMemberMetadataValue:
        return StreamsGroupMemberMetadataValue(
            instance_id=self.instance_id,
            rack_id=self.rack_id,
            client_id=self.client_id,
            client_host=self.client_host,
            rebalance_timeout_ms=self.rebalance_timeout_ms,
            topology_epoch=self.topology_epoch,
            process_id=self.process_id,
            user_endpoint=self.endpoint,
            client_tags=self.tags,
        )

    def assignment_record(self) -> StreamsGroupCurrentMemberAssignmentValue:
        def listed(tasks: frozenset[Task], since: Mapping[Task, int] | None = None) -> tuple[EpochedTasks, ...]:
            return tuple(
                EpochedTasks(
                    subtopology_id=name,
                    partitions=numbers,
                    assignment_epochs=tuple(since[name, partition] for partition in numbers) if since else (),
                )
                for name, numbers in by_subtopology(tasks)
            )

        return StreamsGroupCurrentMemberAssignmentValue(
            member_epoch=self.epoch,
            previous_member_epoch=self.previous_epoch,
            state=_STORED_STATES.get(self.state, self.state),
            active_tasks=listed(self.assigned.active, self.active_since),
            standby_tasks=listed(self.assigned.standby),
            warmup_tasks=listed(self.assigned.warmup),
            active_tasks_pending_revocation=listed(self.revoking.active, self.active_since),
            standby_tasks_pending_revocation=listed(self.revoking.standby),
            warmup_tasks_pending_revocation=listed(self.revoking.warmup),
        )
