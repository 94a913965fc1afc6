"""The interface between a scenario script and its cluster. Scripts can run ``Lab`` commands, send requests to any node using any API
version, and log their steps.

The same script can run in the simulator on virtual time, or on a live cluster in real time.
"""

import uuid
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final, Protocol

from kafkalab.analysis.telemetry.recorded import Sight
from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import ForwardedCommands, setting_text
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT
from kafkalab.engine.telemetry.events import Event

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor, CreateTopicsRequest

WITHIN_S: Final = 30.0
REQUEST_WITHIN_S: Final = 10.0
RETRY_S: Final = 0.05
CLIENT_ID: Final = "scenario"
QUICK: Final[Mapping[str, object]] = {
    "broker.session.timeout.ms": 2_000,
    "broker.heartbeat.interval.ms": 250,
    "replica.lag.time.max.ms": 1_500,
    "offsets.topic.num.partitions": 1,
}
"""The broker configs for all scenario scripts. They shorten the session timeouts, so that the scripts finish quickly."""
NO_RESPONSE: Final = translatable("no response")


class Violated(AssertionError):
    """A guarantee was violated, or the script timed out waiting for a required state."""


@dataclass(frozen=True, slots=True)
class Setup:
    """The cluster configuration that a scenario needs."""

    brokers: int = 3
    controllers: int = 3
    config: Mapping[str, object] = field(default_factory=dict)
    """Broker configs in addition to the shared defaults."""
    log_dirs: int = 1
    may_lose: bool = False
    """Whether the scenario deliberately loses committed records. If so, the simulator does not report the loss as an invariant
    violation.
    """


@dataclass(frozen=True, slots=True)
class Step:
    """One step in a scenario script, as shown to the user."""

    at_s: float
    text: str
    sight: Sight


@dataclass(frozen=True, slots=True)
class PartitionState:
    """A partition's state according to the latest committed metadata."""

    leader: int | None
    leader_epoch: int
    partition_epoch: int
    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    elr: tuple[int, ...]
    last_known_elr: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class ReplicaState:
    """A replica's state, as reported by its broker."""

    is_leader: bool
    leader_epoch: int
    log_start_offset: int
    log_end_offset: int
    high_watermark: int


class Pending:
    """A request that a scenario script has sent. If no response has arrived, ``response`` is None and the request's outcome is unknown."""

    def __init__(self) -> None:
        self.is_done = False
        self.response: Any | None = None

    def finish(self, response: Any | None) -> None:
        """Complete the request with its response, or with None if no response will arrive."""
        if not self.is_done:
            self.response = response
            self.is_done = True


class NodeFiles(ABC):
    """Access to a node's first log directory, for modifying files while the node is down. File names are relative and use ``/`` as the
    separator.
    """

    @abstractmethod
    def names(self, folder: str) -> list[str]:
        """Return the sorted file names in a directory, each prefixed with the directory name. Empty if the directory does not exist."""

    @abstractmethod
    def read(self, name: str) -> bytes:
        """The content of a file."""

    @abstractmethod
    def write(self, name: str, content: bytes) -> None:
        """Replace a file."""

    @abstractmethod
    def remove(self, name: str) -> None:
        """Delete a file."""


class Cluster(Protocol):
    """A live or simulated cluster. Both accept the commands in :mod:`kafkalab.cluster.commands.cluster`."""

    @property
    def broker_ids(self) -> tuple[int, ...]: ...

    @property
    def controller_ids(self) -> tuple[int, ...]: ...


class ScenarioStage(ForwardedCommands, ABC):
    """Runs a script on a cluster. Broker ids start at 1 and controller ids at 101.

    Commands such as ``kill`` and ``isolate`` are the same as in ``Lab``. The simulator supports only some of them.
    """

    name: str

    def __init__(self, cluster: Cluster, tell: Callable[[Step], None] | None = None) -> None:
        self._cluster = cluster
        self.steps: list[Step] = []
        self._tell = tell
        self._sight = Sight()

    # --- steps and checks -------------------------------------------------------------------------------

    def look_at(self, topic: str = "", partition: int = -1, *, group: str = "") -> None:
        """Select the resource that the UI displays during the scenario's subsequent steps. Without arguments, the UI displays the whole
        cluster.
        """
        self._sight = Sight(topic, partition, group)

    def tell(self, text: str) -> None:
        """Add a step to the scenario's log. The text describes what has just happened."""
        step = Step(self.now_s, text, self._sight)
        self.steps.append(step)
        if self._tell is not None:
            self._tell(step)

    def check(self, holds: object, promise: str) -> None:
        """Assert that a guarantee holds.

        :raises Violated: if it does not hold.
        """
        if not holds:
            raise Violated(promise)

    # --- time ------------------------------------------------------------------------------------------

    @property
    @abstractmethod
    def now_s(self) -> float:
        """The seconds elapsed since the cluster became ready. In the simulator, this is virtual time."""

    @abstractmethod
    def wall_ms(self) -> int:
        """The current wall clock time, for use as a record timestamp."""

    @abstractmethod
    def sleep(self, seconds: float) -> None:
        """Let the cluster run for the given number of seconds."""

    @abstractmethod
    def holds_within(self, condition: Callable[[], bool], within_s: float) -> bool:
        """Wait until a condition is met. Returns False on timeout."""

    def wait(self, condition: Callable[[], bool], what: str, within_s: float = WITHIN_S) -> float:
        """Wait until a condition is met, and return the elapsed time.

        :raises Violated: on timeout.
        """
        began_s = self.now_s
        if not self.holds_within(condition, within_s):
            raise Violated(f"{what}: timed out after {within_s:g} s")
        return self.now_s - began_s

    # --- the cluster -----------------------------------------------------------------------------------

    @property
    def broker_ids(self) -> tuple[int, ...]:
        """The ids of all brokers."""
        return self._cluster.broker_ids

    @property
    def controller_ids(self) -> tuple[int, ...]:
        """The ids of all controllers."""
        return self._cluster.controller_ids

    @abstractmethod
    def start(self) -> None:
        """Start all nodes, and wait until they are ready."""

    @abstractmethod
    def close(self) -> None:
        """Stop all nodes."""

    @abstractmethod
    def note_verdict(self, scenario_id: str, violation: str | None) -> None:
        """If the scenario is being recorded, add its result to the recording. If a guarantee was violated, the recording will open at the
        moment of the violation.
        """

    def execute(self, call: Call) -> Any:
        return call.execute(self._cluster)

    @abstractmethod
    def is_alive(self, node_id: int) -> bool:
        """Whether a node is up. A paused node counts as up."""

    @abstractmethod
    def files(self, node_id: int) -> NodeFiles:
        """A node's first log directory."""

    @abstractmethod
    def keep(self) -> str:
        """Keep the nodes' data directories after the cluster shuts down, and return their location."""

    # --- state -----------------------------------------------------------------------------------------

    @abstractmethod
    def active_controller(self) -> int | None:
        """Return the active controller. If several nodes claim the role, return the node with the latest epoch."""

    @abstractmethod
    def partition(self, topic: str, index: int) -> PartitionState | None:
        """Return a partition's state according to the latest committed metadata."""

    @abstractmethod
    def replica(self, node_id: int, topic: str, index: int) -> ReplicaState | None:
        """A replica's state as reported by its broker; None if the broker is down or has no replica."""

    @abstractmethod
    def topic_id(self, topic: str) -> uuid.UUID | None:
        """A topic's id in the latest committed metadata."""

    @abstractmethod
    def broker_epoch(self, node_id: int) -> int:
        """Return the epoch of a broker's latest registration, or -1 if it is not registered."""

    @abstractmethod
    def is_fenced(self, node_id: int) -> bool:
        """Whether a broker is fenced."""

    @abstractmethod
    def events[E: Event](self, kind: type[E]) -> Sequence[E]:
        """Return all events of the given type since the cluster started."""

    def is_settled(self) -> bool:
        """Whether every broker is up and unfenced."""
        return all(self.is_alive(node_id) and not self.is_fenced(node_id) for node_id in self.broker_ids)

    # --- requests --------------------------------------------------------------------------------------

    @abstractmethod
    def send(self, node_id: int, api_key: Api[BodyT], version: int, body: BodyFor[BodyT], within_s: float = REQUEST_WITHIN_S) -> Pending:
        """Send one request on a new connection, without waiting for the response."""

    def ask(self, node_id: int, api_key: Api[BodyT], version: int, body: BodyFor[BodyT], within_s: float = REQUEST_WITHIN_S) -> Any | None:
        """Send one request and wait for the response. Returns None if no response arrives."""
        pending = self.send(node_id, api_key, version, body, within_s)
        self.holds_within(lambda: pending.is_done, within_s + 1.0)
        return pending.response

    def ask_until(self, ask: Callable[[], Any | None], what: str, within_s: float = WITHIN_S) -> Any:
        """Call ``ask`` repeatedly until it returns something other than None.

        :raises Violated: on timeout.
        """
        deadline_s = self.now_s + within_s
        while True:
            answer = ask()
            if answer is not None:
                return answer
            if self.now_s >= deadline_s:
                raise Violated(f"{what}: timed out after {within_s:g} s")
            self.sleep(RETRY_S)

    def create_assigned_topic(self, name: str, replicas: Sequence[Sequence[int]] = ((1, 2, 3),), **config: object) -> None:
        """Create a topic with an explicit replica assignment, and wait until every partition has an active leader.

        :param config: topic configs, with ``_`` instead of dots in their names.
        """
        body: CreateTopicsRequest.Body = {
            "topics": [
                {
                    "name": name,
                    "num_partitions": -1,
                    "replication_factor": -1,
                    "assignments": [{"partition_index": index, "broker_ids": list(ids)} for index, ids in enumerate(replicas)],
                    "configs": [{"name": key.replace("_", "."), "value": setting_text(value)} for key, value in config.items()],
                }
            ],
            "timeout": 10_000,
            "validate_only": False,
        }
        brokers = [node_id for node_id in self.broker_ids if self.is_alive(node_id)]

        def attempt() -> bool | None:
            response = self.ask(brokers[0], ApiKey.CREATE_TOPICS, 7, body)
            error = None if response is None else Errors(response.topics[0].error_code)
            if error in (None, Errors.NOT_CONTROLLER, Errors.REQUEST_TIMED_OUT):
                brokers.append(brokers.pop(0))
                return None
            if error not in (Errors.NONE, Errors.TOPIC_ALREADY_EXISTS):
                raise Violated(f"topic {name} was rejected: {error.name}")
            return True

        self.ask_until(attempt, f"topic {name} is created")

        def is_led() -> bool:
            for index, ids in enumerate(replicas):
                state = self.partition(name, index)
                alive = [node_id for node_id in ids if self.is_alive(node_id)]
                if state is None or state.leader is None or set(state.isr) < set(alive):
                    return False
                if any((replica := self.replica(node_id, name, index)) is None or replica.log_end_offset for node_id in alive):
                    return False
                leader = self.replica(state.leader, name, index)
                if leader is None or not leader.is_leader:
                    return False
            return True

        self.wait(is_led, f"all partitions of {name} have leaders")
