"""Stops the programs in some groups for a change that needs the groups to be empty, and starts them again."""

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from functools import partial

from PySide6.QtCore import QObject

from kafkalab.analysis.telemetry.runs import Run
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.run_controls import can_start, can_stop, has_crashed, instances_of
from kafkalab.ui.shell.changes.member_removal import MemberRemoval, send_unrecorded
from kafkalab.ui.shell.context import WindowContext


@dataclass(frozen=True, slots=True, kw_only=True)
class InterruptionPlan:
    """What KafkaLab can do by itself to empty some groups."""

    group_ids: tuple[str, ...] = ()
    running: tuple[str, ...] = ()
    """The applications to stop, and to start again in any case."""
    crashed: tuple[str, ...] = ()
    """The applications to start if the change succeeds."""
    runs: tuple[Run, ...] = ()
    """The runs to stop."""
    instances: frozenset[str] = frozenset()
    """The processes whose members will be gone."""

    @property
    def is_empty(self) -> bool:
        return not (self.running or self.crashed)

    def remaining(self, members: Iterable[GroupMemberLevel]) -> list[GroupMemberLevel]:
        """Return the members that would still be in the way."""
        return [member for member in members if member.instance not in self.instances]


def plan_interruption(cluster: ClusterModel, group_ids: Collection[str], *, starts_ended: bool = False) -> InterruptionPlan:
    """Find the groups' programs. One that was evicted counts too, because it would not notice the change.

    :param starts_ended: treat a program that has ended without a failure like one that has crashed.
    """
    applications = [each for each in cluster.applications.values() if each.tracked_runs and not set(each.groups).isdisjoint(group_ids)]
    runs = {run.id: run for application in applications for run in application.tracked_runs}
    return InterruptionPlan(
        group_ids=tuple(group_id for group_id in group_ids if any(group_id in each.groups for each in applications)),
        running=tuple(each.name for each in applications if any(map(can_stop, each.tracked_runs))),
        crashed=tuple(each.name for each in applications if has_crashed(each) or (starts_ended and _has_ended(each))),
        runs=tuple(filter(can_stop, runs.values())),
        instances=instances_of(run for run in runs.values() if can_stop(run) or not run.is_running),
    )


def _has_ended(application: Application) -> bool:
    return not application.is_running and application.run is not None and can_start(application.run)


class Interruption(QObject):
    """Executes a plan. Its owner makes the change in ``on_ready``, and must always call :meth:`end`, which it may do at any time.

    :param on_failure: called instead of ``on_ready`` if a program cannot be stopped.
    """

    def __init__(
        self, context: WindowContext, plan: InterruptionPlan, on_ready: Callable[[], object], on_failure: Callable[[str], object]
    ) -> None:
        super().__init__(context)
        self.plan = plan
        self.is_ready = False
        """Whether the programs have stopped, and their members are gone."""
        self._context = context
        self._on_ready = on_ready
        self._on_failure = on_failure
        self._stopping = {run.id for run in plan.runs}
        self._failure = ""
        self._is_changed: bool | None = None
        self._has_restarted = False
        context.changed.connect(self._restart_if_due)
        for run in plan.runs:
            send_unrecorded(context, call("stop_application", run.id), partial(self._note_stop, run))
        if not plan.runs:
            self._remove_members()

    def end(self, *, is_changed: bool) -> None:
        """Start the programs again, as soon as they have stopped. Only the first call has an effect."""
        if self._is_changed is None:
            self._is_changed = is_changed
            self._restart_if_due()

    def _note_stop(self, run: Run, result: CommandResult) -> None:
        self._stopping.remove(run.id)
        if result.failure is not None:
            self._failure = result.failure.answer
        if not self._stopping:
            self._remove_members()

    def _remove_members(self) -> None:
        MemberRemoval(self._context, self.plan.group_ids, frozenset() if self._failure else self.plan.instances, self._report)

    def _report(self) -> None:
        self.is_ready = True
        if self._is_changed is not None:
            self._restart_if_due()
        elif self._failure:
            self._on_failure(self._failure)
        else:
            self._on_ready()

    def _restart_if_due(self) -> None:
        context = self._context
        # Commands are refused while the user views an earlier time.
        if self._is_changed is None or not self.is_ready or self._has_restarted or context.is_past:
            return
        self._has_restarted = True
        self.deleteLater()
        for run in self.plan.runs:
            send_unrecorded(context, call("start_application", run.id), partial(_tell_if_failed, context))
        if self._is_changed:
            for name in self.plan.crashed:
                context.services.start_application(name)


def _tell_if_failed(context: WindowContext, result: CommandResult) -> None:
    if result.failure is not None:
        context.tell(result.failure.answer, error=True)
