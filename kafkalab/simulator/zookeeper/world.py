"""A simulated cluster whose brokers keep their metadata in a ZooKeeper ensemble."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from kafkalab.cluster.plan.ensemble import DEFAULT_ZOOKEEPER_PORT, FIRST_ZOOKEEPER_ID, SERVER_KEYS
from kafkalab.cluster.plan.settings import ensemble_settings
from kafkalab.common.endpoints import ZOOKEEPER_LISTENER, ZOOKEEPER_PEER_LISTENER, Endpoint
from kafkalab.engine.common.metadata_mode import ZOOKEEPER, MetadataMode
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.releases import release_named
from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabState
from kafkalab.simulator.world.cluster import ip_of
from kafkalab.simulator.world.environment import READY_WITHIN_MS
from kafkalab.simulator.world.node import SimNode, node_directory
from kafkalab.simulator.world.world import SimWorld

PEER_PORT: Final = 2888
SESSION_TIMEOUT: Final = "zookeeper.session.timeout.ms"


class ZooKeeperWorld(SimWorld):
    """A simulated cluster of brokers and a ZooKeeper ensemble.

    :param controllers: the number of KRaft controllers to use for a migration. They do not join the cluster until the migration adds them.
    :param config: broker and ZooKeeper server configs.
    """

    def __init__(
        self, seed: int, brokers: int = 3, zookeeper: int = 3, controllers: int = 0, config: Mapping[str, str] | None = None
    ) -> None:
        config = {SESSION_TIMEOUT: "9000", **(config or {})}
        super().__init__(seed, brokers, controllers, {key: value for key, value in config.items() if key not in SERVER_KEYS})
        self.release = release_named("3.9")
        ids = range(FIRST_ZOOKEEPER_ID, FIRST_ZOOKEEPER_ID + zookeeper)
        self.servers = {node_id: (ip_of(node_id), DEFAULT_ZOOKEEPER_PORT) for node_id in ids}
        self.zookeeper_connect = ",".join(f"{host}:{port}" for host, port in self.servers.values())
        model = self.nodes[1].spec
        self.voters = model.voters
        for node in self.nodes.values():
            node.is_member = node.is_broker
            node.spec = replace(
                node.spec, mode=MetadataMode.ZOOKEEPER, voters={}, zookeeper_connect=self.zookeeper_connect, zookeeper_servers=self.servers
            )
        ensemble = {node_id: (ip_of(node_id), PEER_PORT) for node_id in ids}
        for node_id in ids:
            spec = replace(
                model,
                node_id=node_id,
                roles=frozenset({ZOOKEEPER}),
                data_dir=node_directory(node_id),
                host=ip_of(node_id),
                broker_port=None,
                voters={},
                config=ensemble_settings(config),
                listeners=(
                    Endpoint.at(ZOOKEEPER_LISTENER, *self.servers[node_id]),
                    Endpoint.at(ZOOKEEPER_PEER_LISTENER, *ensemble[node_id]),
                ),
                ensemble=ensemble,
            )
            self._add_node(spec)

    @property
    def ensemble(self) -> list[SimNode]:
        """The ZooKeeper servers; empty after a migration has decommissioned them."""
        return [self.nodes[node_id] for node_id in self.servers if self.nodes[node_id].is_member]

    def start(self, within_ms: float = READY_WITHIN_MS) -> None:
        """Start all nodes that currently belong to the cluster, and wait until the controller has sent the full broker list to every
        broker.
        """
        super().start(within_ms)
        self.run_until(self.is_healthy, within_ms, "a controller")

    def zookeeper_leader(self) -> int | None:
        """Return the ZooKeeper leader. If several servers are acting as leader, return the server with the latest epoch."""
        zabs = {sim.node_id: sim.server.zab for sim in self.ensemble if sim.server is not None}
        leaders = [(zab.epoch, node_id) for node_id, zab in zabs.items() if zab.is_serving and zab.state is ZabState.LEADING]
        return max(leaders)[1] if leaders else None

    def active_controller(self) -> int | None:
        """Return the active KRaft controller. If there is none, return the broker that was elected controller with the latest controller
        epoch.
        """
        if (in_quorum := super().active_controller()) is not None:
            return in_quorum
        controllers = {node_id: node.controller for node_id in self.broker_ids if (node := self.nodes[node_id].node) is not None}
        elected = [(controller.epoch, node_id) for node_id, controller in controllers.items() if controller and controller.is_active]
        return max(elected)[1] if elected else None

    def has_metadata(self, sim: SimNode, image: MetadataImage) -> bool:
        """Whether a node's metadata is up to date. A broker in ZooKeeper mode has no metadata offset, so the metadata itself is compared
        instead.
        """
        node = sim.node
        if node is None or sim.spec.mode is MetadataMode.KRAFT or sim.is_controller:
            return super().has_metadata(sim, image)
        return _live_brokers(node.image) == _live_brokers(image) and shared_metadata(node.image) == shared_metadata(image)


def shared_metadata(image: MetadataImage, *, with_states: bool = True) -> dict[object, object]:
    """Return the metadata that ZooKeeper, the quorum and every broker must agree on: topics, partitions and configs."""
    shared: dict[object, object] = {resource: values for resource, values in image.configs.items() if values}
    shared.update({name: topic.topic_id for name, topic in image.topics_by_name.items()})
    shared.update(
        {
            tp: (partition.replicas, partition.leader, partition.leader_epoch, sorted(partition.isr)) if with_states else ()
            for tp, partition in image.partitions()
        }
    )
    return shared


def _live_brokers(image: MetadataImage) -> list[int]:
    return [broker.broker_id for broker in image.alive_brokers()]
