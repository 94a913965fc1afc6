"""Removes group members whose process has exited, so that a restarted consumer does not wait for its predecessor's session to expire."""

import threading
import time
from concurrent.futures import CancelledError
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.analysis.telemetry.exited_members import ExitedMemberRemoved, MemberRemovalKey, MemberRemovalLevel
from kafkalab.analysis.telemetry.runs import RunKey
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState, wall_ms
from kafkalab.cluster.processes.child_process import ChildEnded
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel, GroupMemberLevel

if TYPE_CHECKING:
    from kafkalab.engine.server.node import KafkaNode

ROUND_S: Final = 0.25
ANSWER_WAIT_S: Final = 20.0
INHERITED_AFTER_S: Final = 2.0
"""If a connection outlives the process that opened it by this long, another process has inherited it."""


class _Answer(NamedTuple):
    is_connected: bool = False
    session_timeout_ms: int | None = None
    """Set if the member was removed."""


def _remove_on_node(group_id: str, member_id: str, instance: str, node: KafkaNode) -> _Answer:
    """Check and remove in one step on the coordinator's thread, because telemetry may be out of date."""
    if node.is_connected(instance):
        return _Answer(is_connected=True)
    if node.group_coordinator is not None:
        with suppress(ApiError):
            return _Answer(session_timeout_ms=node.group_coordinator.remove_exited_member(group_id, member_id, instance))
    return _Answer()


class ExitedMembers:
    """Removes a member only if its process is known to have exited, and that process's connections to the coordinator have closed."""

    def __init__(self, hub: TelemetryHub, supervisor: NodeSupervisor, *, identifies_processes: bool) -> None:
        self._hub = hub
        self._supervisor = supervisor
        self._identifies_processes = identifies_processes
        self._switching = threading.Lock()
        self._thread: threading.Thread | None = None
        self._stopping = threading.Event()
        self._is_closed = False
        self._removing = threading.Lock()
        self._outlived_s: dict[str, float] = {}
        """When each exited process was first seen to have an open connection."""
        self._inherited: set[str] = set()
        """The exited processes whose connections another process uses. Their members stay, even while they are reconnecting."""

    def switch(self, *, is_on: bool) -> None:
        """Turn automatic removal on or off."""
        if is_on:
            self._check_identifies()
        with self._switching:
            if self._thread is not None and not is_on:
                self._stopping.set()
                self._thread.join()
                self._thread = None
                self._hub.level(MemberRemovalKey(), None)
            elif self._thread is None and is_on and not self._is_closed:
                self._stopping.clear()
                self._thread = threading.Thread(target=self._run, name="kafkalab-exited-members", daemon=True)
                self._thread.start()
                self._hub.level(MemberRemovalKey(), MemberRemovalLevel())

    def close(self) -> None:
        """Turn automatic removal off for good."""
        self._is_closed = True
        self.switch(is_on=False)

    def remove(self, group_id: str | None = None) -> list[str]:
        """Remove the exited members of one group or of all groups, and return their member ids."""
        from kafkalab.engine.server.applications.owners import has_exited

        self._check_identifies()
        with self._removing:
            groups = self._hub.view().of(GroupKey)
            exited = set(filter(has_exited, {member.instance for group in groups.values() for member in group.members}))
            exited |= {run.container_instance for run in self._hub.view().of(RunKey).values() if run.container and not run.is_running}
            self._outlived_s = {instance: since_s for instance, since_s in self._outlived_s.items() if instance in exited}
            self._inherited &= exited
            exited -= self._inherited
            return [
                member.member_id
                for key, group in groups.items()
                if group_id in (None, key.group_id)
                for member in group.members
                if member.instance in exited and self._remove(key.group_id, group, member)
            ]

    def _check_identifies(self) -> None:
        if not self._identifies_processes:
            raise HostError(translatable("Exited members cannot be removed while process identification is off."))

    def _run(self) -> None:
        while not self._stopping.wait(ROUND_S):
            self.remove()

    def _remove(self, group_id: str, group: GroupLevel, member: GroupMemberLevel) -> bool:
        node = self._supervisor.nodes.get(group.coordinator_id)
        if node is None or node.state is not RunState.RUNNING or (runner := self._supervisor.live_runner(node)) is None:
            return False
        asked_s = time.monotonic()
        try:
            answer: _Answer = runner.visit(partial(_remove_on_node, group_id, member.member_id, member.instance), ANSWER_WAIT_S)
        except TimeoutError, CancelledError, ChildEnded:
            # The coordinator was paused or killed in the meantime.
            return False
        if answer.is_connected and asked_s - self._outlived_s.setdefault(member.instance, time.monotonic()) >= INHERITED_AFTER_S:
            self._inherited.add(member.instance)
        if answer.session_timeout_ms is None:
            return False
        self._hub.emit(
            ExitedMemberRemoved(
                at_ms=wall_ms(),
                node_id=group.coordinator_id,
                group_id=group_id,
                protocol=group.group_type,
                member_id=member.member_id,
                client_id=member.client_id,
                application=member.application,
                instance=member.instance,
                session_timeout_ms=answer.session_timeout_ms,
            )
        )
        return True
