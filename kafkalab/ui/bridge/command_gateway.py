"""Sends commands from the UI to the cluster.

Commands run in worker threads. Results are delivered as signals in the Qt thread, and the resulting cluster changes reach the UI through
normal telemetry.
"""

import logging
import sys
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, Final, NamedTuple, Protocol, cast

from PySide6.QtCore import QObject, Qt, Signal

from kafkalab.analysis.error_catalog import entry_for
from kafkalab.client.security import PLAINTEXT, ClusterAccess
from kafkalab.cluster.errors import ClusterStartError, DataDirInUse, HostError, PortInUse, RequestRejected, TaskFailed
from kafkalab.cluster.plan.own_addresses import network_address
from kafkalab.common.endpoints import ListenerReach
from kafkalab.ui.bridge.calls import Call, Several, link_of
from kafkalab.ui.bridge.expectations.expectation import Expectation
from kafkalab.ui.bridge.expectations.subjects import Observed
from kafkalab.ui.bridge.repeats import Repeats
from kafkalab.ui.language import ENGLISH, current_language, tr, tr_message
from kafkalab.ui.model.connecting import ConnectionInstructions, ways_in
from kafkalab.ui.model.core.links import Link

if TYPE_CHECKING:
    from kafkalab.cluster.interface import ClusterInterface
    from kafkalab.lab.workload.remote import RemoteWorkload
    from kafkalab.lab.workload.status import WorkloadStatus
    from kafkalab.ui.model.core.entities import Topic

_log = logging.getLogger(__name__)


WORKERS: Final = 8
"""The maximum number of commands that can run at the same time. Commands run concurrently so that a slow controlled shutdown does not block
the others.
"""


class Host(Protocol):
    """The cluster interface that the gateway uses. Implementations also expose every command in :mod:`kafkalab.cluster.commands` as a
    method.
    """

    def start(self) -> None:
        """Start every node."""

    def wait_until_ready(self, timeout: float) -> object:
        """Wait until the cluster is ready to accept writes."""

    @property
    def bootstrap_servers(self) -> str:
        """The bootstrap address."""

    @property
    def access(self) -> ClusterAccess:
        """The connection settings for the app's clients."""

    @property
    def reach(self) -> tuple[ListenerReach, ...]:
        """Return each listener's advertised address, along with the machines that can connect to it."""


class Reversal(NamedTuple):
    """Submits the commands that undo and redo a change to the demo traffic."""

    undo: Callable[[], SubmittedCommand]
    redo: Callable[[], SubmittedCommand]
    expectation: Expectation


@dataclass(frozen=True, slots=True)
class SubmittedCommand:
    """A command that was submitted for execution. The command's result holds a reference to this object."""

    number: int
    name: str  # the name of a cluster command or demo workload command, or "start_cluster"
    link: Link
    text: str  # display text, such as "Kill broker 2"
    asked: Call | Several | None = None
    on_result: Callable[[CommandResult], object] | None = None  # if set, this callback is responsible for showing errors
    reversal: Reversal | None = None


@dataclass(frozen=True, slots=True)
class CommandFailure:
    """Why a command failed, and what to do about it."""

    tried: str
    answer: str  # the error message
    error_name: str  # the Kafka error name, or empty
    error_code: int | None
    advice: str
    is_declined: bool = False  # the user did not consent, so there is nothing to report

    def __str__(self) -> str:
        # Lowercase the first letter only in English. In other languages, the text may start with a name whose case must be preserved.
        action = self.tried[:1].lower() + self.tried[1:] if current_language() == ENGLISH else self.tried
        return "\n".join(filter(None, (tr("Could not {action}.").format(action=action), self.answer, self.advice)))


@dataclass(frozen=True, slots=True)
class CommandResult:
    """The outcome of a command."""

    command: SubmittedCommand
    failure: CommandFailure | None = None
    value: Any = None  # the command's return value

    @property
    def ok(self) -> bool:
        """Whether the command succeeded."""
        return self.failure is None


class CommandGateway(QObject):
    """Runs cluster commands asynchronously. Each command method returns immediately, and the ``finished`` signal delivers the result.

    A command is not sent again while it runs, or by the second click of a double click. Its method then returns the first command.
    """

    started = Signal(object)  # emits a SubmittedCommand
    finished = Signal(object)  # CommandResult
    busy_changed = Signal(int)  # the number of commands in progress

    _settled = Signal(object)

    def __init__(
        self,
        host: Host,
        traffic_factory: Callable[[str], RemoteWorkload] | None = None,
        parent: QObject | None = None,
        *,
        node_name: Callable[[int], str] = lambda node_id: f"node {node_id}",
    ) -> None:
        super().__init__(parent)
        self._host = host
        self._traffic_factory = traffic_factory
        self._node_name = node_name
        self._traffic: RemoteWorkload | None = None
        self.earlier_demo_topic_id = ""
        """The id of the topic that the demo traffic created before this session, if any."""
        self._workers = ThreadPoolExecutor(WORKERS, thread_name_prefix="kafkalab-command")
        self._number = 0
        self._under_way: dict[int, SubmittedCommand] = {}
        self._repeats = Repeats[SubmittedCommand]()
        self._allows_repeats = False
        self._listeners: dict[int, list[Callable[[CommandResult], object]]] = {}  # the callbacks of repeats, keyed by command number
        self._closed = False
        self.why_not: Callable[[], str] = str
        """A callback that explains why the app is currently rejecting all commands. It returns an empty string if commands are allowed."""
        self.ask_for_consent: Callable[[Call | Several, Callable[[bool], object]], object] = lambda asked, decide: decide(True)
        """A callback that every cluster command passes. It says, now or later, whether the command may run."""
        # Use a queued connection, because the signal is emitted by worker threads and handled in the Qt thread.
        self._settled.connect(self._complete, Qt.ConnectionType.QueuedConnection)

    # --- the cluster ---------------------------------------------------------------------------

    def start_cluster(self, ready_timeout_s: float = 60.0) -> SubmittedCommand:
        """Start all nodes and wait until the cluster is ready to accept writes."""

        def act() -> None:
            self._host.start()
            self._host.wait_until_ready(ready_timeout_s)

        return self._run("start_cluster", Link.cluster(), tr("Start the cluster"), act)

    def clear_findings(self) -> SubmittedCommand:
        """Clear the list of detected client problems (findings). External clusters have no such list."""
        return self._run("clear_findings", Link.cluster(), tr("Clear findings"), cast("ClusterInterface", self._host).clear_findings)

    def bootstrap_servers(self) -> str:
        """The bootstrap address; empty before the cluster has started."""
        try:
            return self._host.bootstrap_servers
        except HostError:
            return ""

    def access(self) -> ClusterAccess:
        """The connection settings for the app's own clients. The address is empty until the cluster has started."""
        try:
            return self._host.access
        except HostError:
            return ClusterAccess()

    def why_no_address(self) -> str:
        """Explain why the app's own clients have nowhere to connect, or return an empty string. Topics can be displayed before they do."""
        return "" if self.access().bootstrap_servers else tr("The cluster is not running.")

    def ways_in(self) -> tuple[ConnectionInstructions, ...]:
        """The addresses for local and remote clients. Empty until the cluster has started."""
        try:
            return ways_in(self._host.reach, network_address=network_address(), platform=sys.platform)
        except HostError:
            return ()

    def is_open(self) -> bool:
        """Whether the cluster has a PLAINTEXT listener that other machines can connect to."""
        try:
            return any(listener.is_wide and listener.protocol == PLAINTEXT.protocol for listener in self._host.reach)
        except HostError:
            return False

    def do(self, asked: Call | Several, on_result: Callable[[CommandResult], object] | None = None) -> SubmittedCommand:
        """Run a cluster command. ``on_result`` is called in the Qt thread. If no callback is given, any failure is shown in the UI."""
        return self._run(
            asked.name, link_of(asked), tr_message(asked.text(self._node_name)), lambda: asked.execute(self._host), asked, on_result
        )

    @property
    def host(self) -> Host:
        """The cluster host, for use by other bridge modules. Its command methods are blocking."""
        return self._host

    # --- traffic -------------------------------------------------------------------------------

    def change_traffic(
        self, name: str, text: str, change: Callable[[RemoteWorkload], object], reversal: Reversal | None = None
    ) -> SubmittedCommand:
        """Run ``change`` on the demo traffic, as a command with this name and display text."""
        return self._run(name, Link.cluster(), text, lambda: change(self._ensure_traffic()), reversal=reversal)

    def start_workload(self) -> SubmittedCommand:
        """Start the demo traffic: a producer and two consumer groups."""
        reversal = self._switch_reversal(True)
        return self.change_traffic("start_workload", tr("Start the demo traffic"), lambda traffic: traffic.start(), reversal)

    def stop_workload(self) -> SubmittedCommand:
        """Stop the demo traffic."""
        reversal = self._switch_reversal(False)
        return self.change_traffic("stop_workload", tr("Stop the demo traffic"), lambda traffic: traffic.stop(), reversal)

    def set_workload_rate(self, records_per_s: float) -> SubmittedCommand:
        """Set the target rate, in records per second."""
        reversal = self._setting_reversal(self.set_workload_rate, "rate_per_s", tr("Demo traffic rate"), records_per_s)
        text = tr("Change the demo traffic rate")
        with self.allowing_repeats():
            return self.change_traffic("set_workload_rate", text, lambda traffic: traffic.set_rate(records_per_s), reversal)

    def set_workload_acks(self, acks: str) -> SubmittedCommand:
        """Set ``acks``: ``0``, ``1`` or ``all``."""
        reversal = self._setting_reversal(self.set_workload_acks, "acks", "acks", acks)
        text = tr("Change acks for the demo traffic")
        with self.allowing_repeats():
            return self.change_traffic("set_workload_acks", text, lambda traffic: traffic.set_acks(acks), reversal)

    def is_demo_topic(self, topic: Topic | None) -> bool:
        """Whether the demo traffic created this topic."""
        status = self.workload_status()
        return status is not None and topic is not None and bool(status.topic_id) and status.topic_id == topic.topic_id

    def find_demo_topic(self, topics: Mapping[str, Topic]) -> str:
        """Return the name of the topic that the demo traffic created, or an empty string."""
        return next((name for name, topic in topics.items() if self.is_demo_topic(topic)), "")

    @property
    def workload_running(self) -> bool:
        """Whether the demo traffic is running."""
        return self._traffic is not None and self._traffic.is_running

    def workload_status(self) -> WorkloadStatus | None:
        """The status of the demo workload, or None if it has never been started."""
        return None if self._traffic is None else self._traffic.status()

    def _switch_reversal(self, is_on: bool) -> Reversal:
        submit = {True: self.start_workload, False: self.stop_workload}
        was_on = self.workload_running
        subject = Observed("demo traffic", tr("Demo traffic"), lambda: self.workload_running)
        return Reversal(submit[was_on], submit[is_on], Expectation.of_value(subject, was_on, is_on))

    def _setting_reversal[Value](self, submit: Callable[[Value], SubmittedCommand], field: str, name: str, new: Value) -> Reversal | None:
        if (status := self.workload_status()) is None:
            return None
        old = getattr(status, field)
        subject = Observed(("demo traffic", field), name, lambda: getattr(self.workload_status(), field, None))
        return Reversal(partial(submit, old), partial(submit, new), Expectation.of_value(subject, old, new))

    def _ensure_traffic(self) -> RemoteWorkload:
        if self._traffic is None:
            if self._traffic_factory is None:
                raise HostError(tr("Demo traffic is not available in this window."))
            self._traffic = self._traffic_factory(self._host.bootstrap_servers)
        return self._traffic

    # --- running -------------------------------------------------------------------------------

    @property
    def under_way(self) -> list[SubmittedCommand]:
        """Commands in progress, oldest first."""
        return list(self._under_way.values())

    @contextmanager
    def allowing_repeats(self) -> Iterator[None]:
        """Send the commands within the block even if they look like repeats, as those of a slider or of Undo can."""
        allowed = self._allows_repeats
        self._allows_repeats = True
        try:
            yield
        finally:
            self._allows_repeats = allowed

    def close(self) -> None:
        """Stop accepting commands, wait for running commands to finish, and shut down the demo traffic."""
        if self._closed:
            return
        self._closed = True
        self._workers.shutdown(wait=True, cancel_futures=True)
        if self._traffic is not None:
            self._traffic.close()

    def _run(
        self,
        name: str,
        link: Link,
        text: str,
        act: Callable[[], object],
        asked: Call | Several | None = None,
        on_result: Callable[[CommandResult], object] | None = None,
        reversal: Reversal | None = None,
    ) -> SubmittedCommand:
        request = asked or (name, text)
        # A caller that waits for a result can share only one that is still to come.
        first = self._repeats.repeated(request) if on_result is None else self._repeats.running(request)
        if first is not None and not self._allows_repeats:
            if on_result is not None:
                self._listeners.setdefault(first.number, []).append(on_result)
            return first
        self._number += 1
        command = SubmittedCommand(self._number, name, link, text, asked, on_result, reversal)
        self._under_way[command.number] = command
        self._repeats.begin(request, command)
        self.started.emit(command)
        self.busy_changed.emit(len(self._under_way))
        if asked is None or self._refusal():
            self._submit(command, act, True)
        else:
            self.ask_for_consent(asked, partial(self._submit, command, act))
        return command

    def _refusal(self) -> str:
        return tr("The window is closing.") if self._closed else self.why_not()

    def _submit(self, command: SubmittedCommand, act: Callable[[], object], has_consent: bool) -> None:
        if refusal := self._refusal() if has_consent else tr("The cluster was not changed."):
            failure = CommandFailure(command.text, refusal, "", None, "", is_declined=not has_consent)
            self._settled.emit(CommandResult(command, failure))
        else:
            self._workers.submit(self._execute, command, act)

    def _execute(self, command: SubmittedCommand, act: Callable[[], object]) -> None:
        failure: CommandFailure | None = None
        value = None
        try:
            value = act()
        except (HostError, ValueError, OSError) as e:
            failure = describe_failure(command.text, e, has_steps=isinstance(command.asked, Several))
        except Exception as e:  # This indicates a bug. Log it, and show it like any other failure.
            _log.exception("%s", command.text)
            failure = CommandFailure(
                command.text, f"{type(e).__name__}: {e}", "", None, tr("This is a bug in KafkaLab. See the log file for details.")
            )
        self._settled.emit(CommandResult(command, failure, value))

    def _complete(self, result: CommandResult) -> None:
        self._under_way.pop(result.command.number, None)
        self._repeats.end(result.command, has_failed=not result.ok)
        listeners = self._listeners.pop(result.command.number, [])
        self.finished.emit(result)
        self.busy_changed.emit(len(self._under_way))
        for on_result in (result.command.on_result, *listeners):
            if on_result is not None and not self._closed:
                on_result(result)


def describe_failure(tried: str, error: Exception, *, has_steps: bool = False) -> CommandFailure:
    """Build a user-facing description of a failed command, with advice if available. If ``has_steps`` is set and the cluster rejected a
    request, the description also names the step that failed.
    """
    answer, name, code = str(error), "", None
    advice = ""
    match error:
        case RequestRejected():
            name, code = error.error.name, error.error.value
            answer = answer if has_steps else error.answer
            advice = tr(entry_for(error.error).command_advice)
        case TaskFailed():
            answer = answer if has_steps else error.answer
        case PortInUse():
            advice = (
                ""
                if error.proposed_port is None or error.is_forbidden
                else tr("Use port {port} instead, or stop the other process.").format(port=error.proposed_port)
            )
        case DataDirInUse() | ClusterStartError():
            advice = tr("The rest of the cluster keeps running.") if isinstance(error, ClusterStartError) else ""
        case OSError():
            advice = tr("Check that the directory is writable and that the disk has free space.")
        case _:
            pass
    return CommandFailure(tried, tr_message(answer), name, code, advice)
