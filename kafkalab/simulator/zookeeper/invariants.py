"""Invariants for ZooKeeper mode, covering the ensemble, controller election and replication.

The committed metadata is read from the znode tree after each transaction that changes it. Once a migration has copied the metadata to
KRaft, the quorum's log becomes the source instead. If a rollback deletes ``/migration``, ZooKeeper becomes the source again. The two stores
must agree whenever the source changes.
"""

from collections import deque
from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage, changed_keys
from kafkalab.engine.metadata.image_writer import image_records
from kafkalab.engine.protocol.metadata_records import IN_MIGRATION, POST_MIGRATION, MetadataRecord
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.reader import metadata_records, registered_brokers
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree
from kafkalab.simulator.checks.invariants import Invariants
from kafkalab.simulator.checks.quorum import QuorumInvariants
from kafkalab.simulator.checks.silence import MARGIN_MS
from kafkalab.simulator.world.node import SimNode
from kafkalab.simulator.zookeeper.ensemble_invariants import EnsembleInvariants
from kafkalab.simulator.zookeeper.world import SESSION_TIMEOUT, ZooKeeperWorld, shared_metadata

LOOK_EVERY_MS: Final = 1_000.0


class ZooKeeperInvariants(Invariants):
    """Checks the invariants of a :class:`ZooKeeperWorld`."""

    def __init__(self, world: ZooKeeperWorld) -> None:
        super().__init__(world)
        self.world = world
        self.ensemble = EnsembleInvariants(world)
        self.ensemble.on_commit.append(self._tree_changed)
        self.registrations.is_on_zookeeper = True
        self._replicas.has_used_zookeeper = True
        self._of_tree = MetadataImage()
        self._controllers: dict[int, int] = {}
        self._elected = -1
        """The node that last wrote ``/controller_epoch``."""
        self._has_marker = False
        """Whether the ``/migration`` znode exists."""
        self._check_leaders()

    def _watch_quorum(self) -> None:
        self._quorum = QuorumInvariants(self._cluster, MetadataImage())
        self._quorum.loader.add_publisher(self)
        self._revision = -1
        self._is_handed_back = False

    def forget_quorum(self) -> None:
        """Clear the tracked KRaft quorum state after a rollback has removed the controllers. The next migration starts with an empty
        metadata log.
        """
        self._watch_quorum()

    def check(self, sim: SimNode) -> None:
        controller = None if sim.node is None or not sim.is_broker else sim.node.controller
        if controller is not None and controller.is_active and self._controllers.setdefault(controller.epoch, sim.node_id) != sim.node_id:
            self.world.fail(
                "two controllers", f"brokers {self._controllers[controller.epoch]} and {sim.node_id} in epoch {controller.epoch}"
            )
        super().check(sim)

    def check_images(self) -> None:
        self.ensemble.check_trees()
        super().check_images()

    def _check_leaders(self) -> None:
        world = self.world
        world.at(world.now_ms + LOOK_EVERY_MS, self._check_leaders)
        dead = {sim.node_id for sim in world.kafka_nodes if sim.is_broker and not sim.is_alive}
        timeout_ms = float(world.nodes[1].spec.config[SESSION_TIMEOUT])
        if dead and len(dead) < len(world.broker_ids) and not self._has_marker and self.ensemble.is_stable_for(timeout_ms + MARGIN_MS):
            for tp, registration in self.image.partitions():
                if registration.leader in dead:
                    world.fail("fenced too late", f"the dead broker {registration.leader} still leads {tp}")

    # --- the committed metadata ------------------------------------------------------------------------

    def _tree_changed(self, server: ZkServerState, changed: list[str], node_id: int) -> None:
        if paths.CONTROLLER_EPOCH in changed:
            self._elected = node_id
        written = next((path for path in changed if path.startswith(f"{paths.TOPICS}/")), None)
        if written is not None and node_id != self._elected:
            self.world.fail("deposed controller wrote", f"node {node_id} has changed {written} after node {self._elected} was elected")
        had_marker, self._has_marker = self._has_marker, paths.MIGRATION in server.tree.nodes
        if not any(path.startswith(paths.METADATA_ROOTS) for path in changed) and had_marker == self._has_marker:
            return
        tree = CopiedTree(
            {path: (node.data, node.stat) for path, node in server.tree.nodes.items() if path.startswith(paths.METADATA_ROOTS)}
        )
        records = [*(replace(broker, fenced=False) for broker in registered_brokers(tree).values()), *metadata_records(tree)]
        self._of_tree = _image_of(records)
        if had_marker and not self._has_marker:
            self._is_handed_back = True
            self._switch_metadata_store(to_zookeeper=True)
        if self.registrations.is_on_zookeeper:
            self._commit(_image_of(records))

    def publish(self, _delta: MetadataDelta, image: MetadataImage) -> None:
        """Called when the quorum has committed a batch."""
        if not self._is_handed_back and image.zk_migration_state in (IN_MIGRATION, POST_MIGRATION):
            self._switch_metadata_store(to_zookeeper=False)
            if image.revision != self._revision:
                self._revision = image.revision
                self._commit(_image_of(image_records(image)))
        self.image.offset = image.offset

    def _switch_metadata_store(self, *, to_zookeeper: bool) -> None:
        if self.registrations.is_on_zookeeper != to_zookeeper:
            self.registrations.is_on_zookeeper = to_zookeeper
            # Do not compare partition states right after the metadata is copied to KRaft. They may legitimately differ, because the copy
            # step also completes any leader elections that the last ZooKeeper controller left pending.
            if difference := self.difference_of_stores(with_states=to_zookeeper):
                self.world.fail("stores differ", f"{'after the rollback' if to_zookeeper else 'after the copy'}: {difference}")

    def difference_of_stores(self, *, with_states: bool = True) -> str:
        """Compare the metadata in ZooKeeper with the metadata in the KRaft log, and describe one difference. Returns an empty string if
        they match.
        """
        tree, log = (
            {**shared_metadata(image, with_states=with_states), "the next producer id": image.next_producer_id}
            for image in (self._of_tree, self._quorum.loader.image)
        )
        return next((f"{key} is {tree.get(key)} in ZooKeeper and {log.get(key)} in the quorum" for key in changed_keys(tree, log)), "")

    def _commit(self, image: MetadataImage) -> None:
        image.offset, delta = self.image.offset, MetadataDelta()
        deque(self.image.replace_with(image, delta), maxlen=0)
        self.registrations.publish(delta, self.image)


def _image_of(records: Iterable[MetadataRecord]) -> MetadataImage:
    image = MetadataImage()
    for record in records:
        image.replay(record)
    return image
