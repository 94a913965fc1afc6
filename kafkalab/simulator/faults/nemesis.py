"""Plans a simulation's faults from its seed. Any fault can be removed from the plan without changing the other faults.

An *episode* is a fault with a duration, such as killing and restarting a node, or cutting and healing a link. Its effect depends only on
its own parameters and on safety checks. These checks keep the combined faults within what Kafka can tolerate.

No records are lost as long as fewer than min.insync.replicas brokers shut down uncleanly. Killing a broker loses no written data, but Kafka
still treats it as an unclean shutdown (KIP-966). For that reason, no broker is killed while another broker is recovering from a power loss.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from random import Random
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.configs import Operation
from kafkalab.engine.metadata.image import CONFIG_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.simulator.world.world import SimWorld

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        Api,
        BodyFor,
        CreateTopicsRequest,
        DeleteTopicsRequest,
        ElectLeadersRequest,
        IncrementalAlterConfigsRequest,
    )

CLOCK_JUMP_MAX_S: Final = 1_200.0
"""The largest clock jump. Two jumps must total less than an hour, because brokers reject timestamps that are an hour in the future."""
DISK_FREE_MAX: Final = 20_000
VOTERS_MIN: Final = 2
ASK_WITHIN_MS: Final = 20_000.0
ALTERATIONS: Final[Mapping[str, Sequence[str]]] = {
    "segment.ms": ("300", "1000", "5000"),
    "flush.messages": ("1", "10"),
    "index.interval.bytes": ("0", "100"),
    "compression.type": ("gzip", "zstd"),
}
"""The topic configs that fault injection may change. Each has an effect even on the small logs in a simulation, and none changes the
guarantees given to clients. segment.bytes is omitted, because the logs never grow to the smallest allowed segment size.
"""


@dataclass(frozen=True, slots=True)
class Episode:
    """A planned fault, with its start time and duration.

    :ivar kind: the kind of fault.
    :ivar at_ms: when the fault starts, relative to the start of the workload.
    :ivar for_ms: how long it lasts.
    :ivar nodes: the affected nodes; -1 means all clients.
    :ivar amount: the size of the fault, if applicable. Depending on the kind, this is a number of milliseconds, a number of bytes or a
        probability.
    """

    kind: str
    at_ms: float
    for_ms: float
    nodes: tuple[int, ...] = ()
    amount: float = 0.0

    def __str__(self) -> str:
        affected = ",".join("clients" if node == -1 else str(node) for node in self.nodes)
        amount = f" {self.amount:g}" if self.amount else ""
        return f"{self.at_ms:.0f} ms: {self.kind} {affected}{amount} for {self.for_ms:.0f} ms"

    def as_json(self) -> dict[str, Any]:
        """Serialize the fault for the simulation's timeline file."""
        return {"kind": self.kind, "at_ms": self.at_ms, "for_ms": self.for_ms, "nodes": list(self.nodes), "amount": self.amount}


KINDS: Final[Mapping[str, float]] = {
    "kill": 4.0,
    "kill_controller": 2.0,
    "stop": 1.0,
    "pause": 2.0,
    "power_loss": 1.5,
    "power_loss_controller": 1.0,
    "isolate": 2.0,
    "cut": 1.5,
    "cut_pair": 1.5,
    "cut_clients": 0.7,
    "delay": 1.0,
    "lose": 0.7,
    "slow": 0.4,
    "jump_clock": 0.7,
    "fill_disk": 0.4,
    "reassign": 1.0,
    "elect": 0.5,
    "alter_topic": 0.5,
    "create_topic": 0.4,
    "voters": 1.5,
}
"""The kinds of faults, with their relative frequencies."""


def plan(rng: Random, *, for_ms: float, brokers: Sequence[int], controllers: Sequence[int], kinds: Sequence[str] = ()) -> list[Episode]:
    """Choose the faults to inject in a simulation, ordered by start time.

    Most simulations use only some kinds of fault, so that each of those kinds occurs more often.

    :param kinds: the kinds of fault to use. Defaults to a random subset.
    """
    chosen = list(kinds) or [kind for kind in KINDS if rng.random() < 0.6] or ["kill"]
    weights = [KINDS[kind] * rng.uniform(0.3, 1.0) for kind in chosen]
    mean_gap_ms = rng.choice((1_000.0, 3_000.0, 6_000.0))
    nodes = [*brokers, *(node_id for node_id in controllers if node_id not in brokers)]
    return [
        _episode(rng, kind, at_ms, list(brokers), list(controllers), nodes)
        for at_ms, kind in beginnings(rng, chosen, weights, mean_gap_ms=mean_gap_ms, for_ms=for_ms)
    ]


def beginnings(
    rng: Random, kinds: Sequence[str], weights: Sequence[float], *, mean_gap_ms: float, for_ms: float
) -> Iterator[tuple[float, str]]:
    """Yield the start time and kind of each fault. Random numbers are drawn lazily."""
    at_ms = rng.expovariate(1.0 / mean_gap_ms)
    while at_ms < for_ms:
        yield at_ms, rng.choices(kinds, weights)[0]
        at_ms += rng.expovariate(1.0 / mean_gap_ms)


def _episode(rng: Random, kind: str, at_ms: float, brokers: list[int], controllers: list[int], nodes: list[int]) -> Episode:
    for_ms = rng.choice((rng.uniform(50.0, 1_000.0), rng.uniform(1_000.0, 6_000.0), rng.uniform(6_000.0, 25_000.0)))
    amount = 0.0
    affected: tuple[int, ...]
    if kind in ("kill", "power_loss", "stop"):
        affected = (rng.choice(brokers),)
    elif kind in ("kill_controller", "power_loss_controller"):
        affected = (rng.choice(controllers),)
    elif kind in ("cut", "cut_pair"):
        affected = tuple(rng.sample(nodes, 2))
    elif kind == "cut_clients":
        affected = (rng.choice(brokers), -1)
    elif kind in ("delay", "lose", "slow"):
        affected = tuple(rng.sample(nodes, 2)) if rng.random() < 0.7 else (rng.choice(brokers), -1)
        amount = {"delay": rng.uniform(5.0, 400.0), "lose": rng.uniform(0.02, 0.4), "slow": rng.uniform(2_000.0, 50_000.0)}[kind]
    elif kind == "jump_clock":
        affected, amount = (rng.choice(nodes),), rng.choice((-1, 1)) * rng.uniform(0.05, CLOCK_JUMP_MAX_S)
    elif kind == "fill_disk":
        affected, amount = (rng.choice(nodes),), float(rng.randrange(DISK_FREE_MAX))
    elif kind in ("reassign", "elect", "alter_topic", "create_topic", "voters"):
        affected, amount = (), float(rng.randrange(1 << 30))
    else:
        affected = (rng.choice(nodes),)
    return Episode(kind, round(at_ms, 3), round(for_ms, 3), affected, round(amount, 4))


class Nemesis:
    """Injects the planned faults into a simulated cluster.

    :param topics: the topics that can be chosen for random reassignments and leader elections.
    :param tell: called with a description of each fault, for the simulation's timeline.
    """

    def __init__(self, world: SimWorld, episodes: Sequence[Episode], topics: Sequence[str], tell: Callable[[str], None]) -> None:
        self._world = world
        self._episodes = episodes
        self._topics = topics
        self._tell = tell
        self._is_over = False
        self._lost_power: set[int] = set()
        self._held: dict[int, int] = {}
        """For each node, the number of active faults that are keeping it down."""
        self.counts: dict[str, int] = {}

    def start(self) -> None:
        """Schedule all planned faults, relative to the current time."""
        start_ms = self._world.now_ms
        for episode in self._episodes:
            self._world.at(start_ms + episode.at_ms, lambda episode=episode: self._begin(episode))  # type: ignore[misc]

    def finish(self) -> None:
        """Clear all faults, so that every node is running and all network links and disks are healthy."""
        self._is_over = True
        world = self._world
        world.heal()
        for node_id, node in world.nodes.items():
            world.heal_disk(node_id)
            world.resume(node_id)
            if not node.is_alive or node.is_stopping or node.failure is not None:
                world.restart(node_id)

    def _begin(self, episode: Episode) -> None:
        if self._is_over:
            return
        undo = self._act(episode)
        if undo is None:
            return
        self.counts[episode.kind] = self.counts.get(episode.kind, 0) + 1
        self._tell(str(episode))

        def end() -> None:
            if not self._is_over:
                undo()

        self._world.at(self._world.now_ms + episode.for_ms, end)

    def _act(self, episode: Episode) -> Callable[[], None] | None:
        """Start a fault. Returns a function that ends it, or None if the fault cannot be injected right now."""
        undo: Callable[[], None] | None = getattr(self, f"_{episode.kind}")(episode)
        return undo

    # --- nodes -----------------------------------------------------------------------------------------

    def _down(self, node_id: int) -> Callable[[], None]:
        """Keep a node down until every fault that stopped it has ended."""
        self._held[node_id] = self._held.get(node_id, 0) + 1

        def up() -> None:
            self._held[node_id] -= 1
            if not self._held[node_id] and not self._world.nodes[node_id].is_alive:
                self._world.restart(node_id)

        return up

    def is_protected(self, node_id: int) -> bool:
        """Whether the simulator must currently avoid shutting this broker down uncleanly. This is the case while another broker is still
        recovering.
        """
        self._lost_power = {node_id for node_id in self._lost_power if not self._has_recovered(node_id)}
        return node_id in self._world.broker_ids and bool(self._lost_power - {node_id})

    def _kill(self, episode: Episode) -> Callable[[], None] | None:
        if self.is_protected(episode.nodes[0]):
            return None
        self._world.kill(episode.nodes[0])
        return self._down(episode.nodes[0])

    _kill_controller = _kill

    def _stop(self, episode: Episode) -> Callable[[], None] | None:
        node_id = episode.nodes[0]
        if not self._world.nodes[node_id].is_running or self.is_protected(node_id):
            return None
        self._world.stop(node_id, wait=False)
        return self._down(node_id)

    def _power_loss(self, episode: Episode) -> Callable[[], None] | None:
        node_id = episode.nodes[0]
        world = self._world
        if self.is_protected(node_id) or not self._is_dispensable(node_id):
            return None
        self._lost_power.add(node_id)
        world.power_loss(node_id, torn_tail=None)
        return self._down(node_id)

    def _power_loss_controller(self, episode: Episode) -> Callable[[], None] | None:
        node_id = episode.nodes[0]
        if node_id in self._world.broker_ids:
            return self._power_loss(episode)
        # Controllers sync all data to disk before acknowledging it, so any number of controllers may lose power.
        self._world.power_loss(node_id, torn_tail=None)
        return self._down(node_id)

    def _is_dispensable(self, broker_id: int) -> bool:
        """Whether every partition on the broker has another in-sync replica on a running broker."""
        image = self._world.image()
        if image is None:
            return False
        return all(
            any(other != broker_id and self.is_in_service(other) for other in registration.isr)
            for topic in image.topics_by_id.values()
            for registration in topic.partitions.values()
            if broker_id in registration.replicas
        )

    def is_in_service(self, broker_id: int) -> bool:
        """Whether a broker is running and its current incarnation is registered and unfenced."""
        image, node = self._world.image(), self._world.nodes.get(broker_id)
        if image is None or node is None or node.node is None or not node.is_running:
            return False
        broker = image.brokers.get(broker_id)
        return broker is not None and not broker.fenced and broker.broker_epoch == node.node.broker_epoch

    def _has_recovered(self, broker_id: int) -> bool:
        """Whether a broker has rejoined the ISR for all of its partitions."""
        image = self._world.image()
        if image is None or not self.is_in_service(broker_id):
            return False
        return all(
            broker_id in registration.isr
            for topic in image.topics_by_id.values()
            for registration in topic.partitions.values()
            if broker_id in registration.replicas
        )

    def _pause(self, episode: Episode) -> Callable[[], None] | None:
        node_id = episode.nodes[0]
        if not self._world.nodes[node_id].is_running:
            return None
        self._world.pause(node_id)
        return lambda: self._world.resume(node_id)

    # --- links -----------------------------------------------------------------------------------------

    def _isolate(self, episode: Episode) -> Callable[[], None]:
        node_id = episode.nodes[0]
        self._world.isolate(node_id)
        return lambda: self._world.heal(node_id)

    def _cut(self, episode: Episode) -> Callable[[], None]:
        source, target = episode.nodes
        self._world.cut(source, target)
        return lambda: self._world.heal(source, target)

    def _cut_pair(self, episode: Episode) -> Callable[[], None]:
        source, target = episode.nodes
        self._world.isolate(source, target)
        return lambda: self._world.heal(source, target)

    _cut_clients = _cut_pair

    def _delay(self, episode: Episode) -> Callable[[], None]:
        source, target = episode.nodes
        self._world.delay(source, target, episode.amount, episode.amount / 2)
        return lambda: self._world.heal(source, target)

    def _lose(self, episode: Episode) -> Callable[[], None]:
        source, target = episode.nodes
        self._world.lose(source, target, episode.amount)
        return lambda: self._world.heal(source, target)

    def _slow(self, episode: Episode) -> Callable[[], None]:
        source, target = episode.nodes
        self._world.slow(source, target, episode.amount)
        return lambda: self._world.heal(source, target)

    # --- machines --------------------------------------------------------------------------------------

    def _jump_clock(self, episode: Episode) -> Callable[[], None]:
        node_id = episode.nodes[0]
        self._world.jump_clock(node_id, episode.amount)
        return lambda: self._world.jump_clock(node_id, -episode.amount)

    def _fill_disk(self, episode: Episode) -> Callable[[], None] | None:
        node_id = episode.nodes[0]
        if self.is_protected(node_id):
            return None
        world = self._world
        world.fill_disk(node_id, free_bytes=int(episode.amount))
        up = self._down(node_id)

        def undo() -> None:
            # A node whose disk was full must be restarted after space is freed.
            world.heal_disk(node_id)
            world.kill(node_id)
            up()

        return undo

    # --- administration --------------------------------------------------------------------------------

    def _ask(
        self, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], code: Callable[[DecodedT], int], expected: frozenset[Errors]
    ) -> None:
        """Send a request, and fail the simulation if it returns an unexpected error."""

        def answered(response: DecodedT) -> bool:
            return self._is_final(api_key.name, Errors(code(response)), expected)

        self._world.admin.request(api_key, body, answered, within_ms=ASK_WITHIN_MS)

    def _is_final(self, asked: str, error: Errors, expected: frozenset[Errors]) -> bool:
        if error not in expected and error not in TRY_AGAIN:
            self._world.fail("unexpected refusal", f"{asked}: {error.name}")
        return error not in TRY_AGAIN

    def _reassign(self, episode: Episode) -> Callable[[], None] | None:
        rng = Random(int(episode.amount))
        image = self._world.image()
        topic = None if image is None else image.topics_by_name.get(rng.choice(self._topics))
        if topic is None:
            return None
        index = rng.choice(sorted(topic.partitions))
        size = len(topic.partitions[index].replicas)
        target = rng.sample(self._world.broker_ids, min(size, len(self._world.broker_ids)))

        def answered(error: Errors) -> bool:
            return self._is_final("ALTER_PARTITION_REASSIGNMENTS", error, REASSIGN_EXPECTED)

        def ask(replicas: list[int] | None) -> None:
            self._world.admin.reassign(topic.name, index, replicas, answered, within_ms=ASK_WITHIN_MS)

        ask(target)
        is_cancelled = rng.random() < 0.3
        return (lambda: ask(None)) if is_cancelled else _nothing

    def _elect(self, episode: Episode) -> Callable[[], None] | None:
        body: ElectLeadersRequest.Body = {"election_type": 0, "topic_partitions": None, "timeout": 10_000}
        self._ask(ApiKey.ELECT_LEADERS, body, lambda response: response.error_code, frozenset({Errors.NONE}))
        return _nothing

    def _voters(self, episode: Episode) -> Callable[[], None] | None:
        """Add a controller to the voter set, or remove one. The change is reverted when the fault ends."""
        world, rng = self._world, Random(int(episode.amount))
        voters = world.voter_ids()
        others = sorted(set(world.controller_ids) - voters)
        if not world.is_dynamic or not voters:
            return None

        def answered(error: Errors) -> None:
            if error not in _VOTERS_EXPECTED:
                world.fail("unexpected refusal", f"changing voters: {error.name}")

        def change(is_joining: bool, node_id: int) -> None:
            if is_joining:
                world.add_voter(node_id, answered)
            elif len(world.voter_ids()) > VOTERS_MIN:
                world.remove_voter(node_id, answered)

        is_joining = bool(others) and (len(voters) <= VOTERS_MIN or rng.random() < 0.5)
        node_id = rng.choice(others if is_joining else sorted(voters))
        change(is_joining, node_id)
        return lambda: change(not is_joining, node_id)

    def _alter_topic(self, episode: Episode) -> Callable[[], None]:
        rng = Random(int(episode.amount))
        topic = rng.choice(self._topics)
        setting = rng.choice(list(ALTERATIONS))
        value = rng.choice(ALTERATIONS[setting])

        def alter(operation: int, value: str | None) -> None:
            configs: list[IncrementalAlterConfigsRequest.Config.Body] = [{"name": setting, "config_operation": operation, "value": value}]
            body: IncrementalAlterConfigsRequest.Body = {
                "resources": [{"resource_type": CONFIG_TOPIC, "resource_name": topic, "configs": configs}],
                "validate_only": False,
            }
            self._ask(ApiKey.INCREMENTAL_ALTER_CONFIGS, body, lambda response: response.responses[0].error_code, frozenset({Errors.NONE}))

        alter(Operation.SET, value)
        return lambda: alter(Operation.DELETE, None)

    def _create_topic(self, episode: Episode) -> Callable[[], None]:
        rng = Random(int(episode.amount))
        name = f"made-{int(episode.at_ms)}"
        topic: CreateTopicsRequest.Topic.Body = {
            "name": name,
            "num_partitions": rng.randint(1, 4),
            "replication_factor": -1,
            "assignments": [],
            "configs": [],
        }
        body: CreateTopicsRequest.Body = {"topics": [topic], "timeout": 10_000, "validate_only": False}
        self._ask(
            ApiKey.CREATE_TOPICS,
            body,
            lambda response: response.topics[0].error_code,
            frozenset({Errors.NONE, Errors.TOPIC_ALREADY_EXISTS, Errors.INVALID_REPLICATION_FACTOR}),
        )

        def undo() -> None:
            away: DeleteTopicsRequest.Body = {"topics": [{"name": name, "topic_id": None}], "topic_names": [name], "timeout": 10_000}
            self._ask(
                ApiKey.DELETE_TOPICS,
                away,
                lambda response: response.responses[0].error_code,
                frozenset({Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION}),
            )

        return undo


def _nothing() -> None:
    pass


TRY_AGAIN: Final = frozenset(
    # Also retry on KAFKA_STORAGE_ERROR, which a controller returns when its disk is full.
    {Errors.NOT_CONTROLLER, Errors.REQUEST_TIMED_OUT, Errors.COORDINATOR_NOT_AVAILABLE, Errors.KAFKA_STORAGE_ERROR}
)
_VOTERS_EXPECTED: Final = frozenset(
    {
        Errors.NONE,
        Errors.REQUEST_TIMED_OUT,
        Errors.DUPLICATE_VOTER,
        Errors.VOTER_NOT_FOUND,
        Errors.NOT_LEADER_OR_FOLLOWER,
        Errors.UNKNOWN_SERVER_ERROR,
    }
)
REASSIGN_EXPECTED: Final = frozenset(
    {
        Errors.NONE,
        Errors.INVALID_REPLICA_ASSIGNMENT,
        Errors.NO_REASSIGNMENT_IN_PROGRESS,
        Errors.UNKNOWN_TOPIC_OR_PARTITION,
        Errors.INELIGIBLE_REPLICA,
    }
)
