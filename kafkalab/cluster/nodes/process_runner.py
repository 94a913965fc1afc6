"""Runs a node in a separate process, so that the cluster can use all CPU cores. Nodes are killed with SIGKILL and paused with SIGSTOP."""

import logging
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Mapping
from concurrent.futures import Future, wait
from contextlib import suppress
from functools import partial
from typing import Any, Final

from kafkalab.cluster.processes.child_process import ChildEnded, ChildProcess
from kafkalab.common.texts import translatable
from kafkalab.engine.broker.step_gates import Gate
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.faults.network import LinkFault
from kafkalab.engine.faults.rule_book import Referee, Release, RuleVerdict
from kafkalab.engine.server.node import KafkaNode
from kafkalab.engine.server.node_runner import FILES_WAIT_S
from kafkalab.engine.server.node_spec import NodeFailed, NodeSpec
from kafkalab.engine.telemetry import running_clock
from kafkalab.engine.telemetry.hub import BatchSink
from kafkalab.engine.telemetry.ledger_reports import NodeReport
from kafkalab.engine.telemetry.levels import LogsKey
from kafkalab.engine.telemetry.ring import CaptureSettings
from kafkalab.engine.telemetry.rules import RuleState
from kafkalab.engine.telemetry.view import LevelView

_log = logging.getLogger(__name__)

KILL_WAIT_S: Final = 10.0
EXIT_WAIT_S: Final = 2.0
COMMAND_WAIT_S: Final = 5.0
PAUSE_POLL_S: Final = 0.1
LAST_REPORT_WAIT_S: Final = 3.0


class ProcessRunner:
    """A :class:`~kafkalab.cluster.nodes.runner.Runner` whose node is a child process.

    The process runs :mod:`kafkalab.cluster.nodes.node_process` and exposes the methods of
    :class:`~kafkalab.engine.server.node_runner.NodeRunner`.
    """

    def __init__(self, spec: NodeSpec, sink: BatchSink) -> None:
        self.spec = spec
        self.on_exit: Callable[[str | None], None] | None = None
        self.referee: Referee | None = None
        self.exit_signal: int | None = None
        """The signal that terminated the process, unless this runner sent the signal."""
        self.failure: str | None = None
        self._sink = sink
        self._child: ChildProcess | None = None
        self._started: Future[None] = Future()
        self._gone = threading.Event()
        self._is_exit_requested = False
        self._is_paused = False
        self._is_closing_logs = False
        self._has_reported_all = False

    @property
    def pid(self) -> int | None:
        """The child's process id, or None if it has not been started."""
        return self._child.pid if self._child is not None else None

    @property
    def is_alive(self) -> bool:
        """Whether the process is still running."""
        return self._child is not None and not self._gone.is_set()

    @property
    def is_paused(self) -> bool:
        """Whether the node has been paused."""
        return self._is_paused

    def start(self) -> None:
        """Start the process without waiting for the node to be ready."""
        assert self._child is None, "a runner lives once"
        clock = running_clock.share()
        self._child = ChildProcess("kafkalab.cluster.nodes.node_process", clock.descriptors)
        self._child.listen(self._on_message, self._ended)
        self._started = self._child.call("start", self.spec, clock)

    def wait_ready(self, timeout: float) -> None:
        """Wait until the node is listening.

        :raises NodeFailed: if startup fails or times out.
        """
        try:
            self._started.result(timeout)
        except TimeoutError as e:
            raise NodeFailed(
                translatable("node {node_id} did not start within {seconds:g} s").format(node_id=self.spec.node_id, seconds=timeout)
            ) from e
        except ChildEnded:
            pass
        if self._gone.is_set():
            raise NodeFailed(self.failure or translatable("the process for node {node_id} exited").format(node_id=self.spec.node_id))

    def stop(self, timeout: float, *, hands_over: bool = True) -> None:
        """Perform a controlled shutdown. The process is killed on timeout, unless it is already closing its logs."""
        self._is_exit_requested = True
        self._call("stop", timeout, hands_over=hands_over)
        # The node enforces the shutdown timeout itself. Wait a little longer here, to give the process time to exit.
        if not self._gone.wait(timeout + EXIT_WAIT_S) and not (self._is_closing_logs and self._gone.wait(FILES_WAIT_S)):
            self.kill()

    def kill(self) -> None:
        """Send SIGKILL and wait for the process to exit.

        The node is paused first, so that all of its telemetry can be collected before the process dies.
        """
        self._is_exit_requested = True
        if self._child is not None and not self._gone.is_set():
            if not self._is_paused and wait([self._call("pause", is_permanent=True)], LAST_REPORT_WAIT_S).done:
                self._has_reported_all = True
            self._child.kill()
            if not self._gone.wait(KILL_WAIT_S):
                _log.error("process %s of node %s is still running after SIGKILL", self._child.pid, self.spec.node_id)

    def power_loss(self, torn_tail_bytes: int = 0) -> None:
        """Make the process discard its unsynced data, and then kill it. Only the node process knows which data is unsynced."""
        self._is_exit_requested = True
        lost = self._call("power_loss", torn_tail_bytes)
        self.resume()
        if not wait([lost], KILL_WAIT_S).done:
            _log.error("node %s did not respond to the simulated power loss, so its unsynced data was not discarded", self.spec.node_id)
        self.kill()

    def set_disk_faults(self, faults: tuple[DiskFault, ...]) -> None:
        """Replace the node's disk faults. If the process is paused, return without waiting."""
        self._call_and_wait("set_disk_faults", faults)

    def set_link_faults(self, faults: tuple[LinkFault, ...]) -> None:
        """Replace the network faults injected on this node. If the process is paused, return without waiting."""
        self._call_and_wait("set_link_faults", faults)

    def set_rules(self, states: tuple[RuleState, ...]) -> None:
        """Replace the node's fault injection rules. If the process is paused, return without waiting."""
        self._call_and_wait("set_rules", states)

    def set_gates(self, gates: tuple[Gate, ...]) -> None:
        """Replace the gates of the applications that are stepping. If the process is paused, return without waiting."""
        self._call_and_wait("set_gates", gates)

    def release(self, release: Release) -> None:
        """Release a request that is held by a fault rule. If the process is paused, return without waiting."""
        self._call_and_wait("release", release)

    def close_silenced(self, rule_id: int) -> None:
        """Close the connections that a rule has silenced. If the process is paused, return without waiting."""
        self._call_and_wait("close_silenced", rule_id)

    def set_clock_offset(self, offset_ms: int) -> None:
        """Set the node's wall clock offset. If the process is paused, return without waiting."""
        self._call_and_wait("set_clock_offset", offset_ms)

    def set_capture(self, settings: CaptureSettings) -> None:
        """Configure which requests the node captures. If the process is paused, return without waiting."""
        self._call_and_wait("set_capture", settings)

    def request_telemetry(self) -> Future[None]:
        """Ask the node to report its current state and captured requests now. The future completes when the report has arrived."""
        return self._call("flush_telemetry")

    def visit(self, function: Callable[[KafkaNode], Any], timeout: float) -> Any:
        """Call ``function`` in the node's process, with the running node as its argument, and return the result."""
        return self._call("visit", function, timeout).result(timeout)

    def _call_and_wait(self, method: str, *values: Any) -> None:
        answer = self._call(method, *values)
        deadline = time.monotonic() + COMMAND_WAIT_S
        while self.is_alive and not self._is_paused and time.monotonic() < deadline:
            if wait([answer], PAUSE_POLL_S).done:
                return

    def pause(self) -> None:
        """Suspend the node's event loop and, except on Windows, its process. The node sends no responses after this method returns."""
        if self.is_alive and not self._is_paused:
            # The event loop stops first, so that the node acknowledges nothing after its last report.
            wait([self._call("pause")], COMMAND_WAIT_S if sys.platform == "win32" else LAST_REPORT_WAIT_S)
        self._is_paused = True
        if sys.platform == "win32":
            return
        self._signal(signal.SIGSTOP)
        # Signals are delivered asynchronously, so wait until the process has actually stopped.
        if self._child is not None and not self._gone.is_set() and hasattr(os, "waitid"):
            with suppress(ChildProcessError):
                os.waitid(os.P_PID, self._child.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def resume(self) -> None:
        """Resume a paused process."""
        self._is_paused = False
        if sys.platform != "win32":
            self._signal(signal.SIGCONT)
        self._call("resume")

    def _signal(self, number: int) -> None:
        if self._child is not None and not self._gone.is_set():
            self._child.send_signal(number)

    def _call(self, method: str, *args: Any, **named: Any) -> Future[Any]:
        assert self._child is not None, "a command before the start"
        return self._child.call(method, *args, **named)

    # --- in the thread that reads from the child -----------------------------------------------------

    def _on_message(self, kind: str, value: Any) -> None:
        if kind == "telemetry":
            self._forward_telemetry(*value)
        elif kind == "capture":
            self._sink.capture(value)
        elif kind == "tally":
            self._sink.tally(value)
        elif kind == "matched":
            self._on_verdict_request(*value)
        else:
            assert kind == "exit", kind
            self.failure, self.exit_signal = value
            self._has_reported_all = True

    def _on_verdict_request(self, question: int, rule_ids: tuple[int, ...]) -> None:
        assert self.referee is not None, "a node with rules has a host"
        self.referee(rule_ids, partial(self._send_verdict, question))

    def _send_verdict(self, question: int, verdict: RuleVerdict) -> None:
        self._call("verdict", question, verdict)

    def _forward_telemetry(self, events: list[Any], levels: Mapping[Any, Any], dropped: int) -> None:
        logs = LevelView(levels).get(LogsKey(self.spec.node_id))
        self._is_closing_logs = self._is_closing_logs or (logs is not None and logs.work == "closing")
        self._sink.take_in(events, levels, dropped)
        if dropped:
            _log.warning("node %s dropped %s telemetry events before it could report them", self.spec.node_id, dropped)

    def _ended(self, status: int) -> None:
        if not self._is_exit_requested:
            if status < 0:
                self.exit_signal = -status
            elif status > 0:
                self.failure = self.failure or translatable("the node's process exited with status {status}").format(status=status)
        if not self._has_reported_all and "broker" in self.spec.roles:
            self._sink.tally(NodeReport(self.spec.node_id, running_clock.running_ms(), has_gap=True))
        self._gone.set()
        if self.on_exit is not None:
            self.on_exit(self.failure)
