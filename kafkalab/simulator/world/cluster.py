"""The nodes of a simulated cluster, and a global view of their state."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from random import Random
from typing import Final

from kafkalab.cluster.commands.cluster import setting_text
from kafkalab.cluster.data_dir.formatter import Formatter
from kafkalab.common.endpoints import CONTROLLER_LISTENER
from kafkalab.engine.common.ids import OFFSETS_TOPIC, random_uuid, uuid_to_text
from kafkalab.engine.coordinator.partitioning import partition_of
from kafkalab.engine.faults.rule_book import RuleBook
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.raft.voters import KRAFT_VERSION_MAX, Voter, VoterKey, VoterSet
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.simulator.world.environment import READY_WITHIN_MS, SimEnvironment
from kafkalab.simulator.world.loop import Address
from kafkalab.simulator.world.node import SimNode, node_directory

BROKER_PORT: Final = 9092
CONTROLLER_PORT: Final = 9093
FIRST_CONTROLLER_ID: Final = 101

DEFAULTS: Final[Mapping[str, str]] = {
    "offsets.topic.num.partitions": "3",
    "transaction.state.log.num.partitions": "3",
    "group.initial.rebalance.delay.ms": "0",
}
"""The broker configs for which the simulator overrides Kafka's defaults. Replication factors are set separately. Internal topics get fewer
partitions to speed up simulations.
"""


class SimCluster(SimEnvironment):
    """The set of all simulated nodes, including nodes that are down.

    :param seed: the random seed, which fully determines the run.
    :param config: broker configs for all nodes.
    :param combined: whether every node is both broker and controller.
    :param dynamic: whether the voter set is stored in the metadata log (kraft.version 1) and can change.
    :param spare_controllers: the number of additional controllers that are not initially voters; requires ``dynamic``.
    :param racks: rack names, assigned to brokers round-robin in id order.
    """

    def __init__(
        self,
        seed: int,
        brokers: int = 3,
        controllers: int = 3,
        config: Mapping[str, object] | None = None,
        *,
        combined: bool = False,
        racks: tuple[str, ...] = (),
        log_dirs: int = 1,
        dynamic: bool = False,
        spare_controllers: int = 0,
        checks_keys: bool = True,
    ) -> None:
        super().__init__(seed, checks_keys=checks_keys)
        self.is_dynamic = dynamic
        self._rules = RuleBook()
        self.checks: list[Callable[[SimNode], None]] = []
        """Callbacks that run after each simulation step. They receive the node that ran the step."""
        self.watched_image: MetadataImage | None = None
        """The committed metadata, as tracked by the invariant checker. A separate copy is needed, because at times no running node has the
        latest committed metadata.
        """
        self.cluster_id = uuid_to_text(random_uuid(self.rng("cluster")))
        self.nodes: dict[int, SimNode] = {}
        self._away: dict[int, SimNode] = {}
        """Brokers that were removed from the cluster and may rejoin it."""
        roles: dict[int, set[str]] = {node_id: {"broker"} for node_id in range(1, brokers + 1)}
        first = 1 if combined else FIRST_CONTROLLER_ID
        assert dynamic or not spare_controllers, "spare controllers need dynamic voters"
        for node_id in range(first, first + controllers + spare_controllers):
            roles.setdefault(node_id, set()).add("controller")
        voters = {node_id: (ip_of(node_id), CONTROLLER_PORT) for node_id in range(first, first + controllers)}
        all_controllers = tuple((ip_of(node_id), CONTROLLER_PORT) for node_id in range(first, first + controllers + spare_controllers))
        replication_factor = str(min(3, brokers))
        settings = {
            **DEFAULTS,
            "default.replication.factor": replication_factor,
            "offsets.topic.replication.factor": replication_factor,
            "transaction.state.log.replication.factor": replication_factor,
            "share.coordinator.state.topic.replication.factor": replication_factor,
            **{key: setting_text(value) for key, value in (config or {}).items()},
        }
        for node_id, names in sorted(roles.items()):
            own = dict(settings)
            if racks and "broker" in names:
                own["broker.rack"] = racks[(node_id - 1) % len(racks)]
            spec = NodeSpec(
                node_id=node_id,
                roles=frozenset(names),
                data_dir=node_directory(node_id),
                cluster_id=self.cluster_id,
                host=ip_of(node_id),
                broker_port=BROKER_PORT if "broker" in names else None,
                controller_port=CONTROLLER_PORT if "controller" in names else None,
                voters={} if dynamic else voters,
                config=own,
                log_dirs=log_dirs,
                bootstrap_servers=all_controllers if dynamic else (),
            )
            self._add_node(spec)
        if dynamic:
            self._format(voters)

    def _add_node(self, spec: NodeSpec) -> SimNode:
        node = SimNode(
            spec,
            scheduler=self.scheduler,
            network=self.network,
            rng=self.rng(f"node {spec.node_id}"),
            sink=self.sink,
            rules=self._rules,
            broken=self._on_node_failure,
        )
        node.on_step = self._run_checks
        self.nodes[spec.node_id] = node
        return node

    def _format(self, addresses: Mapping[int, tuple[str, int]]) -> None:
        """Format each node's storage, specifying the initial set of voters (KIP-853)."""
        rng = self.rng("format")
        first = VoterSet(
            Voter(key=VoterKey(node_id, random_uuid(rng)), endpoints={CONTROLLER_LISTENER: address}, max_version=KRAFT_VERSION_MAX)
            for node_id, address in addresses.items()
        )
        for node in self.nodes.values():
            self._format_node(node, first, rng)

    def _format_node(self, node: SimNode, first: VoterSet | None, rng: Random) -> None:
        paths = node.spec.directories
        for path in paths:
            node.storage.make_dirs(path)
        Formatter(
            cluster_id=self.cluster_id,
            node_id=node.node_id,
            directories=paths,
            metadata_directory=paths[0],
            has_dynamic_quorum=True,
            initial_voters=first,
        ).run(node.storage, rng=rng, wall_ms=node.storage.wall_ms(), tell=lambda _line: None)
        node.storage.sync_everything()

    # --- state -----------------------------------------------------------------------------------------

    @property
    def broker_ids(self) -> tuple[int, ...]:
        """The ids of all brokers."""
        return tuple(node_id for node_id, node in self.nodes.items() if node.is_broker)

    @property
    def controller_ids(self) -> tuple[int, ...]:
        """The ids of all controllers."""
        return tuple(node_id for node_id, node in self.nodes.items() if node.is_controller)

    @property
    def ensemble_ids(self) -> tuple[int, ...]:
        """The ids of all ZooKeeper servers."""
        return tuple(node_id for node_id, node in self.nodes.items() if node.spec.is_zookeeper)

    @property
    def kafka_nodes(self) -> list[SimNode]:
        """The brokers and controllers that belong to the cluster now."""
        return [node for node in self.nodes.values() if node.is_member and not node.spec.is_zookeeper]

    @property
    def bootstrap(self) -> list[Address]:
        """The brokers' addresses."""
        return [(ip_of(node_id), BROKER_PORT) for node_id in self.broker_ids]

    def active_controller(self) -> int | None:
        """Return the node that considers itself the active controller. If several nodes do, return the node with the latest epoch."""
        best: tuple[int, int] | None = None
        for node_id in self.controller_ids:
            node = self.nodes[node_id].node
            if node is not None and node.controller is not None and node.controller.is_active:
                assert node.raft is not None
                best = max(best or (-1, -1), (node.raft.epoch, node_id))
        return None if best is None else best[1]

    def image(self) -> MetadataImage | None:
        """Return the committed metadata tracked by the invariant checker. Without a checker, return the latest metadata image on any
        running node.
        """
        if self.watched_image is not None:
            return self.watched_image
        nodes = [node.node for node in self.nodes.values() if node.node is not None]
        return max((node.image for node in nodes), key=lambda image: image.offset, default=None)

    def leader(self, topic: str, partition: int) -> int | None:
        """The leader according to the latest metadata; None if there is none."""
        image = self.image()
        found = None if image is None else image.topics_by_name.get(topic)
        registration = None if found is None else found.partitions.get(partition)
        return None if registration is None or registration.leader < 0 else registration.leader

    def coordinator(self, group: str) -> int | None:
        """The group's coordinator according to the latest metadata; None if there is none."""
        image = self.image()
        offsets = None if image is None else image.topic(OFFSETS_TOPIC)
        return None if offsets is None else self.leader(OFFSETS_TOPIC, partition_of(group, len(offsets.partitions)))

    def isr(self, topic: str, partition: int) -> tuple[int, ...]:
        """The ISR according to the latest metadata."""
        image = self.image()
        found = None if image is None else image.topics_by_name.get(topic)
        registration = None if found is None else found.partitions.get(partition)
        return () if registration is None else tuple(registration.isr)

    def voter_ids(self) -> frozenset[int]:
        """Return the voters according to the active controller, or an empty set if there is no active controller."""
        active = self.active_controller()
        node = None if active is None else self.nodes[active].node
        return frozenset() if node is None or node.raft is None else node.raft.voter_ids

    def is_ready(self) -> bool:
        """Whether every broker is registered and unfenced."""
        image = self.image()
        return image is not None and all(
            (broker := image.brokers.get(node_id)) is not None and not broker.fenced for node_id in self.broker_ids
        )

    def is_healthy(self) -> bool:
        """Whether the cluster is fully healthy. All nodes must be running and have the same metadata. All brokers must be unfenced. Every
        partition must have an active leader and a full ISR.
        """
        image = self.image()
        if image is None or not self.is_ready() or self.active_controller() is None:
            return False
        if not all(node.is_running and self.has_metadata(node, image) for node in self.kafka_nodes):
            return False
        for topic in image.topics_by_id.values():
            for index, registration in topic.partitions.items():
                if registration.leader < 0 or set(registration.isr) != set(registration.replicas):
                    return False
                leader = self.nodes[registration.leader].node
                assert leader is not None
                partition = None if leader.replica_manager is None else leader.replica_manager.partition((topic.name, index))
                if partition is None or not partition.is_leader or partition.leader_epoch != registration.leader_epoch:
                    return False
        return True

    def has_metadata(self, sim: SimNode, image: MetadataImage) -> bool:
        """Whether a node has caught up with the committed metadata."""
        return sim.node is not None and sim.node.image.offset == image.offset

    def high_watermark(self, topic: str, partition: int) -> int:
        """The leader's high watermark; -1 if there is no leader."""
        leader = self.leader(topic, partition)
        node = None if leader is None else self.nodes[leader].node
        mark = None if node is None or node.replica_manager is None else node.replica_manager.high_watermark((topic, partition))
        return -1 if mark is None else mark

    def log_start_offset(self, topic: str, partition: int) -> int:
        """The leader's log start offset; -1 if there is no leader."""
        leader = self.leader(topic, partition)
        node = None if leader is None else self.nodes[leader].node
        replica = None if node is None or node.replica_manager is None else node.replica_manager.partition((topic, partition))
        return -1 if replica is None else replica.log.log_start_offset

    def is_led(self, topic: str, index: int) -> bool:
        """Whether the metadata names a leader for the partition and that broker has assumed leadership."""
        leader = self.leader(topic, index)
        node = None if leader is None else self.nodes[leader].node
        partition = None if node is None or node.replica_manager is None else node.replica_manager.partition((topic, index))
        return partition is not None and partition.is_leader

    def check_ends(self) -> None:
        """Once the cluster is idle, check that every replica catches up with its leader's log end offset.

        :raises SimulationFailed: if a replica does not catch up.
        """
        self.run_until(self._are_ends_equal, READY_WITHIN_MS, "all replicas with the same ends and high watermarks")

    def _are_ends_equal(self) -> bool:
        ends: dict[tuple[str, int], tuple[int, int]] = {}
        for node in self.nodes.values():
            manager = None if node.node is None else node.node.replica_manager
            for partition in () if manager is None else manager.partitions():
                end = (partition.log.log_end_offset, partition.high_watermark)
                if ends.setdefault(partition.topic_partition, end) != end or end[0] != end[1]:
                    return False
        return True

    def close(self) -> None:
        """Stop all clients and nodes."""
        for close in self.closers:
            close()
        for node in (*self.nodes.values(), *self._away.values()):
            node.kill()
        self.checks.clear()

    def _run_checks(self, node: SimNode) -> None:
        for check in self.checks:
            check(node)

    def _on_node_failure(self, node: SimNode, what: str, error: BaseException | None) -> None:
        kind = "broken invariant" if isinstance(error, AssertionError) else "error" if error is not None else "node gave up"
        detail = f"node {node.node_id}: {what}" if error is None else f"node {node.node_id}: {type(error).__name__}: {error} {what}"
        self.fail(kind, detail)
        if self.failure is not None and self.failure.__cause__ is None:
            self.failure.__cause__ = error

    # --- nodes -----------------------------------------------------------------------------------------

    def start(self, within_ms: float = READY_WITHIN_MS) -> None:
        """Start all nodes, and wait until every broker is unfenced."""
        for node in self.nodes.values():
            node.start()
        self.run_until(self.is_ready, within_ms, "an online cluster")

    def admit_broker(self, node_id: int) -> None:
        """Add a broker with empty disks, configured like the first broker. The new broker is not added to the clients' bootstrap list.

        If the broker was in the cluster before, it keeps its old disks.
        """
        node = self._away.pop(node_id, None)
        if node is None:
            model = self.nodes[self.broker_ids[0]].spec
            node = self._add_node(
                replace(
                    model,
                    node_id=node_id,
                    roles=frozenset({"broker"}),
                    data_dir=node_directory(node_id),
                    host=ip_of(node_id),
                    controller_port=None,
                )
            )
            node.on_vote = self.nodes[self.broker_ids[0]].on_vote
            if self.is_dynamic:
                self._format_node(node, None, self.rng(f"format {node_id}"))
        self.nodes[node_id] = node
        node.start()

    def dismiss_broker(self, node_id: int) -> None:
        """Remove a stopped broker from the cluster, so that the simulator's checks do not wait for it."""
        node = self.nodes.pop(node_id)
        assert not node.is_alive, f"node {node_id} is still running"
        self._away[node_id] = node


def ip_of(node_id: int) -> str:
    """Return the IP address of a node's machine."""
    return f"10.0.0.{node_id}"
