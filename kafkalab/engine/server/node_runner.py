"""Runs a node in a dedicated thread, and starts, stops, kills and pauses it."""

import asyncio
import logging
import sys
import threading
from collections.abc import Callable
from concurrent.futures import Future
from typing import Any, Final

from kafkalab.engine.broker.step_gates import Gate
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.faults.network import LinkFault
from kafkalab.engine.faults.rule_book import Referee, Release, RuleVerdict
from kafkalab.engine.server.node import KafkaNode
from kafkalab.engine.server.node_factory import AnyNode, new_node
from kafkalab.engine.server.node_spec import NodeFailed, NodeSpec
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.ring import CaptureSettings
from kafkalab.engine.telemetry.rules import RuleState

log = logging.getLogger(__name__)

HANDOVER_FRACTION: Final = 0.7
"""The fraction of the shutdown timeout that a node may spend transferring leadership."""
KILL_WAIT_S: Final = 10.0
FILES_WAIT_S: Final = 300.0
FAULT_POLL_S: Final = 0.1


def new_event_loop() -> asyncio.AbstractEventLoop:
    """Create the fastest available event loop: uvloop, winloop or the default asyncio loop."""
    try:
        if sys.platform == "win32":
            import winloop as fast
        else:
            import uvloop as fast
    except ImportError:
        return asyncio.new_event_loop()
    loop: asyncio.AbstractEventLoop = fast.new_event_loop()
    return loop


class NodeRunner:
    """Runs one node from startup to shutdown. The methods may be called from any thread except the node's own."""

    def __init__(self, spec: NodeSpec, sink: TelemetrySink) -> None:
        self.spec = spec
        self.on_exit: Callable[[str | None], None] | None = None
        self.referee: Referee | None = None
        self.failure: str | None = None
        self._sink = sink
        self._loop = new_event_loop()
        self._node: AnyNode | None = None
        self._ready: Future[None] = Future()
        self._awake = threading.Event()
        self._awake.set()
        self._dying = False
        self._early_commands: list[Callable[[AnyNode], None]] = []
        """Commands that arrived before the node was created."""
        self._torn_tail_bytes: int | None = None
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._run, name=f"kafkalab-node-{spec.node_id}", daemon=True)

    @property
    def is_alive(self) -> bool:
        """Whether the node is still running. A paused node is alive."""
        return self._thread.is_alive() and not self._ended.is_set()

    @property
    def is_paused(self) -> bool:
        """Whether the node has been paused."""
        return not self._awake.is_set()

    def start(self) -> None:
        """Start the thread and return immediately."""
        self._thread.start()

    def wait_ready(self, timeout: float) -> None:
        """Wait until the node has opened its files and ports.

        :raises NodeFailed: if startup fails or times out.
        """
        try:
            self._ready.result(timeout)
        except TimeoutError as e:
            raise NodeFailed(f"node {self.spec.node_id} did not start within {timeout:g} s") from e

    def stop(self, timeout: float, *, hands_over: bool = True) -> None:
        """Perform a controlled shutdown. Kill the node if it has not stopped within the timeout.

        :param hands_over: whether to transfer leadership to other nodes first. This is unnecessary when all nodes are stopping together.
        """
        self.resume()
        self._post(lambda: self._start_shutdown(timeout * 1000 * HANDOVER_FRACTION if hands_over else 0.0))
        if not self._ended.wait(timeout) and not self._wait_for_files_closed():
            log.warning("node %d did not stop within %g s; killing it", self.spec.node_id, timeout)
            self.kill()
        self._thread.join(KILL_WAIT_S)

    def _wait_for_files_closed(self) -> bool:
        """If the node is already closing its logs, wait for it to finish. Killing the node at that point would not stop it any sooner."""
        if self._node is None or not self._node.is_disconnected:
            return False
        log.info("node %d is still writing its logs to disk", self.spec.node_id)
        return self._ended.wait(FILES_WAIT_S)

    def kill(self) -> None:
        """Simulate SIGKILL: no file is flushed, no other node is notified, and sockets are reset."""
        self._dying = True
        self._post(self._report_and_die)
        self._awake.set()
        self._ended.wait(KILL_WAIT_S)
        self._thread.join(KILL_WAIT_S)

    def power_loss(self, torn_tail_bytes: int = 0) -> None:
        """Simulate a power loss: like :meth:`kill`, but unsynced data is also lost."""
        self._torn_tail_bytes = torn_tail_bytes
        self.kill()

    def set_disk_faults(self, faults: tuple[DiskFault, ...]) -> None:
        """Replace the node's disk faults, and wait for the change to take effect."""
        self._execute(lambda node: node.set_disk_faults(faults))

    def set_link_faults(self, faults: tuple[LinkFault, ...]) -> None:
        """Replace the node's injected network faults, and wait for the change to take effect."""
        self._execute(lambda node: node.set_link_faults(faults))

    def set_rules(self, states: tuple[RuleState, ...]) -> None:
        """Replace the node's fault injection rules, and wait until they are in effect."""
        self._execute(lambda node: node.rules.set(states))

    def set_gates(self, gates: tuple[Gate, ...]) -> None:
        """Replace the gates of the applications that are stepping, and wait until they are in effect."""
        self._execute(lambda node: node.set_gates(gates) if isinstance(node, KafkaNode) else None)

    def release(self, release: Release) -> None:
        """Release a request held by a fault rule, and wait for the node to process the release."""
        self._execute(lambda node: node.rules.release(release))

    def close_silenced(self, rule_id: int) -> None:
        """Close the connections that a rule has silenced, and wait until that is done."""
        self._execute(lambda node: node.rules.close_silenced(rule_id))

    def set_clock_offset(self, offset_ms: int) -> None:
        """Set the node's wall clock offset relative to the system clock, and wait for the change to take effect."""
        self._execute(lambda node: node.set_clock_offset(offset_ms))

    def set_capture(self, settings: CaptureSettings) -> None:
        """Set which requests the node captures. Does not wait for a paused node."""
        self._execute(lambda node: node.capture.configure(settings))

    def flush_telemetry(self) -> None:
        """Make the node report its current state and captured requests immediately. Does not wait for a paused node."""
        self._execute(lambda node: node.flush_telemetry())

    def request_telemetry(self) -> Future[None]:
        """Ask the node to report its current state and captured requests now. The future completes when the report has arrived."""
        return self._submit(lambda node: node.flush_telemetry())

    def visit(self, function: Callable[[Any], Any], timeout: float) -> Any:
        """Call ``function(node)`` on the node's thread and return the result.

        :raises TimeoutError: if the node is paused or has stopped.
        """
        done: Future[Any] = Future()

        def call() -> None:
            assert self._node is not None, "the node has started"
            done.set_result(function(self._node))

        self._post(call)
        return done.result(timeout)

    def _execute(self, command: Callable[[AnyNode], None]) -> None:
        """Run a command on the node's thread and wait for it to finish.

        If the node is paused, return without waiting. The command then runs when the node resumes.
        """
        done = self._submit(command)
        while not self._ended.is_set() and self._awake.is_set():
            try:
                done.result(FAULT_POLL_S)
            except TimeoutError:
                continue
            return

    def _submit(self, command: Callable[[AnyNode], None]) -> Future[None]:
        done: Future[None] = Future()

        def apply() -> None:
            if self._node is not None:
                command(self._node)
            else:
                self._early_commands.append(command)
            done.set_result(None)

        self._post(apply)
        return done

    def pause(self, *, is_permanent: bool = False) -> None:
        """Suspend the event loop, but leave the sockets open. No more responses are sent after this method returns.

        :param is_permanent: whether the process is about to be killed, in which case requests in progress will never get a response.
        """
        if self.is_paused:
            return
        asleep = threading.Event()
        # Each pause has its own event. Otherwise, the node could miss a resume that is immediately followed by another pause.
        awake = threading.Event()

        def sleep() -> None:
            if self._node is not None:
                self._node.flush_telemetry()
                if is_permanent and isinstance(self._node, KafkaNode):
                    self._node.ledger.stop()
            asleep.set()
            awake.wait()
            if self._dying:
                self._kill_now()

        self._awake = awake
        self._post(sleep)
        while self.is_alive and not awake.is_set() and not asleep.wait(FAULT_POLL_S):
            pass

    def resume(self) -> None:
        """Resume a paused node."""
        self._awake.set()

    # --- in the node's thread ------------------------------------------------------------------

    def _post(self, callback: Callable[[], None]) -> None:
        try:
            self._loop.call_soon_threadsafe(callback)
        except RuntimeError:
            pass  # the event loop is closed, so the node has already stopped

    def _run(self) -> None:
        asyncio.set_event_loop(self._loop)
        self._loop.set_exception_handler(self._handle_loop_exception)
        self._loop.create_task(self._boot())
        try:
            self._loop.run_forever()
        finally:
            try:
                # Closed or aborted transports close their sockets one loop iteration later.
                self._run_due_callbacks()
                for task in asyncio.all_tasks(self._loop):
                    task.cancel()
                self._run_due_callbacks()
                # The previous loop iteration may have opened more connections, which need another iteration to close.
                self._run_due_callbacks()
            finally:
                self._loop.close()
                if not self._ready.done():
                    self._ready.set_exception(NodeFailed(self.failure or "the node was stopped while it was starting"))
                self._ended.set()
        if self.on_exit is not None:
            self.on_exit(self.failure)

    def _run_due_callbacks(self) -> None:
        """Run the callbacks that are due."""
        while True:
            turn = self._loop.create_task(asyncio.sleep(0))
            try:
                self._loop.run_until_complete(turn)
            except RuntimeError:
                if not turn.done():
                    continue  # Retry. The loop was stopped again because the node was killed while closing its files.
            return

    async def _boot(self) -> None:
        try:
            self._node = new_node(self.spec, self._sink, self._loop, self._give_up)
            self._node.rules.referee = self._request_verdict
            for command in self._early_commands:
                command(self._node)
            await self._node.start()
        except NodeFailed as e:
            self._give_up(str(e))
        except Exception as e:
            log.exception("node %d could not start", self.spec.node_id)
            self._give_up(f"{type(e).__name__}: {e}")
        else:
            self._ready.set_result(None)

    def _request_verdict(self, rule_ids: tuple[int, ...], take: Callable[[RuleVerdict], None]) -> None:
        assert self.referee is not None, "a node with rules has a host"
        self.referee(rule_ids, lambda verdict: self._post(lambda: take(verdict)))

    def _give_up(self, why: str) -> None:
        """Terminate the node after a fatal error, leaving its files in the same state as after a crash."""
        if self.failure is None and not self._dying:
            self.failure = why
            self._kill_now()

    def _handle_loop_exception(self, loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        """Handle an exception in a callback. A failed assertion terminates the node; anything else is logged."""
        error = context.get("exception")
        if isinstance(error, ApiError) and error.error is Errors.KAFKA_STORAGE_ERROR:
            # Only log the error, because the disk failure was already reported and handled where it occurred.
            log.error("node %d: %s", self.spec.node_id, error)
            return
        log.error("node %d: %s", self.spec.node_id, context.get("message"), exc_info=error)
        if isinstance(error, AssertionError):
            self._give_up(f"invariant violated: {error}")

    def _start_shutdown(self, handover_ms: float) -> None:
        if self._node is None:
            self._loop.stop()
        else:
            self._node.stop(self._loop.stop, handover_ms=handover_ms)

    def _report_and_die(self) -> None:
        try:
            if self._node is not None and not self._node.is_disconnected:
                self._node.flush_telemetry()
        finally:
            self._kill_now()

    def _kill_now(self) -> None:
        self._dying = True
        if self._node is not None:
            self._node.abandon(torn_tail_bytes=self._torn_tail_bytes)
        self._loop.stop()
