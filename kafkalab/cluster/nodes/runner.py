"""The interface that :class:`LocalCluster` uses to control a node. The node may run in a thread or in a separate process."""

from collections.abc import Callable
from concurrent.futures import Future
from typing import TYPE_CHECKING, Any, Protocol

from kafkalab.engine.broker.step_gates import Gate
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.faults.network import LinkFault
from kafkalab.engine.faults.rule_book import Referee, Release
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.hub import BatchSink
from kafkalab.engine.telemetry.ring import CaptureSettings
from kafkalab.engine.telemetry.rules import RuleState

if TYPE_CHECKING:
    from kafkalab.engine.server.node import KafkaNode


class Runner(Protocol):
    """Runs a node from startup to exit. Restarting the node requires a new runner."""

    spec: NodeSpec
    on_exit: Callable[[str | None], None] | None
    """Called once when the node exits, possibly from another thread.

    The callback receives the reason for the failure, or None if the node was stopped or killed.
    """
    referee: Referee | None
    """The callback that decides which fault rule fires for a matching request. It must be set before the node starts, and may be called
    from any thread.
    """

    @property
    def failure(self) -> str | None:
        """The reason the node failed to start or crashed, if any."""

    @property
    def is_alive(self) -> bool:
        """Whether the node is running or paused."""

    @property
    def is_paused(self) -> bool:
        """Whether the node has been paused."""

    def start(self) -> None:
        """Start the node and return immediately."""

    def wait_ready(self, timeout: float) -> None:
        """Wait until the node is listening.

        :raises NodeFailed: if the node fails to start.
        """

    def stop(self, timeout: float, *, hands_over: bool = True) -> None:
        """Perform a controlled shutdown, and kill the node on timeout.

        :param hands_over: whether to transfer leadership first. This is unnecessary when all nodes are stopped together.
        """

    def kill(self) -> None:
        """Kill the node immediately: nothing is flushed, no other node is notified, and sockets are reset."""

    def power_loss(self, torn_tail_bytes: int = 0) -> None:
        """Simulate a power loss. Unsynced data is discarded, except for ``torn_tail_bytes`` bytes in each file."""

    def set_disk_faults(self, faults: tuple[DiskFault, ...]) -> None:
        """Replace the node's disk faults. Blocks until the change takes effect, unless the node is paused."""

    def set_link_faults(self, faults: tuple[LinkFault, ...]) -> None:
        """Replace the network faults injected on this node. Blocks until the change takes effect, unless the node is paused."""

    def set_rules(self, states: tuple[RuleState, ...]) -> None:
        """Replace the node's fault injection rules. Blocks until the change takes effect, unless the node is paused."""

    def set_gates(self, gates: tuple[Gate, ...]) -> None:
        """Replace the gates of the applications that are stepping. Blocks until the change takes effect, unless the node is paused."""

    def release(self, release: Release) -> None:
        """Release a request that a fault rule is holding. Blocks until the request is released, unless the node is paused."""

    def close_silenced(self, rule_id: int) -> None:
        """Close the connections that a rule has silenced. Blocks until that is done, unless the node is paused."""

    def set_clock_offset(self, offset_ms: int) -> None:
        """Set the node's wall clock offset. Blocks until the change takes effect, unless the node is paused."""

    def set_capture(self, settings: CaptureSettings) -> None:
        """Configure which requests the node captures. If the node is paused, return without waiting."""

    def request_telemetry(self) -> Future[None]:
        """Ask the node to report its current state and captured requests now. The future completes when the report has arrived."""

    def visit(self, function: Callable[[KafkaNode], Any], timeout: float) -> Any:
        """Call ``function`` on the node's thread, with the running node as its argument. The function and its result must be picklable."""

    def pause(self) -> None:
        """Make the node unresponsive while keeping its sockets open. The node sends no responses after this method returns."""

    def resume(self) -> None:
        """Resume a paused node."""


RunnerFactory = Callable[[NodeSpec, BatchSink], Runner]
