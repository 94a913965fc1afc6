"""A simulated machine that hosts one node. The node can be restarted any number of times."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from random import Random
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.faults.rule_book import RuleBook
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.raft.quorum_state_store import ElectionState
from kafkalab.engine.server.machine import Machine
from kafkalab.engine.server.node import KafkaNode
from kafkalab.engine.server.node_factory import AnyNode, new_node
from kafkalab.engine.server.node_runner import HANDOVER_FRACTION
from kafkalab.engine.server.node_spec import NodeFailed, NodeSpec
from kafkalab.engine.telemetry.events import NodeCrashed, NodeKilled, NodePaused, NodeResumed, NodeStopped
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.simulator.world.loop import SimLoop
from kafkalab.simulator.world.machine import WALL_START_MS, sim_machine
from kafkalab.simulator.world.network import SimNetwork
from kafkalab.simulator.world.scheduler import Scheduler
from kafkalab.simulator.world.storage import MemoryStorage

if TYPE_CHECKING:
    from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState

CAUSE: Final = "simulation"


class SimNode:
    """A simulated machine that hosts one node.

    :param broken: called if the node fails or raises an exception while no disk fault is injected.
    """

    def __init__(
        self,
        spec: NodeSpec,
        *,
        scheduler: Scheduler,
        network: SimNetwork,
        rng: Random,
        sink: TelemetrySink,
        rules: RuleBook,
        broken: Callable[[SimNode, str, BaseException | None], None],
    ) -> None:
        self.spec = spec
        self.node_id = spec.node_id
        self.is_broker = "broker" in spec.roles
        self.is_controller = "controller" in spec.roles
        self._scheduler = scheduler
        self._network = network
        self._rng = rng
        self._sink = sink
        self._rules = rules
        self._broken = broken
        self.offset_ms = 0
        self.storage = MemoryStorage(Random(rng.getrandbits(64)), self._wall_ms)
        self.lives = 0
        self.is_member = True
        """Whether the node is currently part of the cluster. A migration to KRaft adds and removes nodes. A node that is not part of the
        cluster is not started.
        """
        self._process: AnyNode | None = None
        self.node: KafkaNode | None = None
        """The running broker or controller; None while it is down."""
        self.server: ZkServerState | None = None
        """The running ZooKeeper server; None while it is down."""
        self.loop: SimLoop | None = None
        self.failure: str | None = None
        """Why the node last crashed."""
        self.on_step: Callable[[SimNode], None] | None = None
        self.on_vote: Callable[[SimNode, ElectionState], None] | None = None
        """Called each time the quorum member persists its election state. The argument is the new state."""
        self.on_applied: Callable[[SimNode, int, bytes], None] | None = None
        """Called with the zxid and the bytes of each transaction that the ZooKeeper server applies."""
        self.is_dark = False
        self.power_losses = 0
        self.is_stopping = False
        """Whether a controlled shutdown is in progress."""
        network.add_host(spec.host, spec.node_id)

    def _wall_ms(self) -> int:
        # File timestamps come from the machine's clock, which is independent of the node process.
        return WALL_START_MS + int(self._scheduler.now_ms) + self.offset_ms

    @property
    def is_alive(self) -> bool:
        """Whether the node is up. A paused node counts as up."""
        return self.loop is not None

    @property
    def is_running(self) -> bool:
        """Whether the node is up and not paused."""
        return self.loop is not None and not self.loop.is_paused

    @property
    def metadata_log(self) -> Log | None:
        """The metadata log of the running node."""
        return None if self.node is None else self.node.metadata_log

    @property
    def applied_zxid(self) -> int:
        """The zxid of the last transaction that the ZooKeeper server applied, or -1 while the server is down."""
        return -1 if self.server is None else self.server.zab.applied_zxid

    def flush_telemetry(self) -> None:
        """Make a running node report its current telemetry values now, instead of at the next reporting interval."""
        if self._process is not None and self.loop is not None and self.is_running:
            self.loop.run(self._process.flush_telemetry)

    # --- lives -----------------------------------------------------------------------------------------

    def start(self) -> None:
        """Start the node on its existing disks."""
        assert self.loop is None, f"node {self.node_id} is already running"
        if not self.is_member:
            return
        self.lives += 1
        self.is_stopping = False
        self.failure = None
        if self.is_dark:
            self.is_dark = False
            self._network.power_on(self.node_id)
        loop = self.loop = SimLoop(self._scheduler, self._network, self.node_id, self.spec.host, self._handle_loop_exception)
        if self.on_step is not None:
            loop.on_step = partial(self.on_step, self)
        machine = sim_machine(loop, Random(self._rng.getrandbits(64)), self.storage, self.offset_ms, self.lives, self._notify_vote)
        loop.run(self._boot, (loop, machine))

    def _boot(self, loop: SimLoop, machine: Machine) -> None:
        node = self._process = new_node(self.spec, self._sink, loop.as_asyncio, self._give_up, machine)
        if isinstance(node, KafkaNode):
            self.node = node
        else:
            self.server = node.server.state
            node.server.on_applied = None if self.on_applied is None else partial(self.on_applied, self)
        node.rules.referee = lambda rule_ids, take: take(self._rules.decide(rule_ids))
        node.rules.set(self._rules.states)
        task = loop.create_task(self._start(node))
        task.set_name(f"start of node {self.node_id}")

    async def _start(self, node: AnyNode) -> None:
        try:
            await node.start()
        except NodeFailed as e:
            self._give_up(str(e))

    def _notify_vote(self, state: ElectionState) -> None:
        if self.on_vote is not None:
            self.on_vote(self, state)

    def _end(self) -> None:
        loop, self.loop = self.loop, None
        self._process = self.node = self.server = None
        self.storage.background = None
        if loop is not None:
            loop.kill()
            self._network.drop(loop)

    def kill(self) -> None:
        """Kill the node as SIGKILL would: nothing is flushed, and its connections are reset."""
        if self.loop is None:
            return
        self._abandon()
        self._sink.emit(NodeKilled(at_ms=self._wall_ms(), node_id=self.node_id, cause=CAUSE))

    def power_loss(self, torn_tail_bytes: int | None = 0) -> None:
        """Power off the machine until the node is next started. Unsynced data is lost.

        :param torn_tail_bytes: the number of unsynced bytes to keep at the end of each file. If None, the number is chosen at random.
        """
        self._network.power_off(self.node_id)
        self.is_dark = True
        if self.loop is not None:
            self._abandon()
        self.storage.lose_unsynced(torn_tail_bytes)
        self.power_losses += 1
        self._sink.emit(NodeKilled(at_ms=self._wall_ms(), node_id=self.node_id, cause="power loss"))

    def _abandon(self) -> None:
        node, loop = self._process, self.loop
        assert loop is not None
        loop.is_paused = False
        if node is not None:
            loop.run(node.abandon)
        self._end()

    def stop(self, timeout_ms: float, on_stopped: Callable[[], None] | None = None) -> None:
        """Start a controlled shutdown. If the shutdown times out, the node is killed."""
        loop, node = self.loop, self._process
        if loop is None or node is None:
            return
        self.resume()
        self.is_stopping = True
        life = self.lives

        def stopped() -> None:
            # Schedule the callback as a separate event, so that it does not run while the node's code is executing.
            self._scheduler.at(self._scheduler.now_ms, self._network.wire, ended)

        def ended() -> None:
            if self.lives == life and self.loop is loop:
                self._end()
                self._sink.emit(NodeStopped(at_ms=self._wall_ms(), node_id=self.node_id, cause=CAUSE))
                if on_stopped is not None:
                    on_stopped()

        def overdue() -> None:
            if self.lives == life and self.loop is loop:
                self.kill()
                if on_stopped is not None:
                    on_stopped()

        self._scheduler.at(self._scheduler.now_ms + timeout_ms, self._network.wire, overdue)
        loop.run(lambda: node.stop(stopped, handover_ms=timeout_ms * HANDOVER_FRACTION))

    def pause(self) -> None:
        """Pause the node, leaving its sockets open."""
        if self.loop is not None and not self.loop.is_paused:
            self.loop.pause()
            self._sink.emit(NodePaused(at_ms=self._wall_ms(), node_id=self.node_id, cause=CAUSE))

    def resume(self) -> None:
        """Resume a paused node."""
        if self.loop is not None and self.loop.is_paused:
            self._sink.emit(NodeResumed(at_ms=self._wall_ms(), node_id=self.node_id, cause=CAUSE))
            self.loop.resume()

    # --- faults ----------------------------------------------------------------------------------------

    def jump_clock(self, seconds: float) -> None:
        """Move the node's wall clock forward. A negative value moves it back."""
        self.offset_ms += int(seconds * 1000)
        if self._process is not None:
            self._process.set_clock_offset(self.offset_ms)

    def set_disk_faults(self, faults: tuple[DiskFault, ...]) -> None:
        """Set the disk faults, replacing any existing ones."""
        self.storage.set_faults(faults)

    def replace_disks(self) -> None:
        """Replace a stopped node's disks with empty disks."""
        assert self.loop is None, f"node {self.node_id} is still running"
        self.storage = MemoryStorage(Random(self._rng.getrandbits(64)), self._wall_ms)

    def apply_rules(self) -> None:
        """Apply the cluster's fault injection rules to the node. This runs as a separate simulation step, so the invariants are checked
        afterwards. A paused node receives the rules when it resumes.
        """
        if self.loop is not None and (node := self.node) is not None:
            self.loop.call_soon(lambda: node.rules.set(self._rules.states))

    def close_silenced(self, rule_id: int) -> None:
        """Close the connections that a rule has silenced, in a separate simulation step."""
        if self.loop is not None and (node := self.node) is not None:
            self.loop.call_soon(lambda: node.rules.close_silenced(rule_id))

    # --- failures --------------------------------------------------------------------------------------

    def _give_up(self, why: str) -> None:
        if self.failure is None and self.loop is not None:
            self.failure = why
            self._sink.emit(NodeCrashed(at_ms=self._wall_ms(), node_id=self.node_id, cause=why))
            if not self.storage.faults.active:
                self._broken(self, why, None)
            self._scheduler.at(self._scheduler.now_ms, self._network.wire, self._die, (self.lives,))

    def _die(self, life: int) -> None:
        if self.lives == life and self.loop is not None:
            self._abandon()

    def _handle_loop_exception(self, context: dict[str, Any]) -> None:
        error = context.get("exception")
        if isinstance(error, ApiError) and error.error is Errors.KAFKA_STORAGE_ERROR and self.storage.faults.active:
            # Ignore the error. It results from an injected disk fault, which is handled elsewhere.
            return
        self._broken(self, str(context.get("message")), error)


def node_directory(node_id: int) -> Path:
    """Return a node's data directory on its simulated machine."""
    return Path(f"/data/node-{node_id}")
