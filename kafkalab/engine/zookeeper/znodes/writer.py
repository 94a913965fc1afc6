"""Writes metadata changes to ZooKeeper.

The writer keeps a local copy of the znode tree, which already reflects its pending operations. It compares that copy with the metadata
image and writes the differences.

A large change needs several multi requests, so it can be interrupted partway through. Operations are ordered so that the next controller
can use or repair any partial result:

- When a topic is deleted, the deletion marker is written first.
- Znodes are written in this order: the state znodes for changed partitions, the topic's znode, and the state znodes for new partitions.
- A change notification is written after the znode that it refers to.
"""

import logging
from collections.abc import Callable, Collection, Mapping
from typing import Final

from kafkalab.engine.common.acls import Acl
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.metadata.image import CONFIG_BROKER, MetadataDelta, MetadataImage, TopicImage
from kafkalab.engine.metadata.image_writer import NO_BROKER
from kafkalab.engine.zookeeper.ensemble.client import ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import JUTE_MAXBUFFER, SEQUENTIAL, OpCode, ZkRequest
from kafkalab.engine.zookeeper.znodes import paths, reader, settings, values
from kafkalab.engine.zookeeper.znodes.multis import FencedMultis
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, CopiedZnode
from kafkalab.engine.zookeeper.znodes.values import StoredState, StoredTopic

log = logging.getLogger(__name__)

REQUEST_OVERHEAD_BYTES: Final = 1_024
"""The space reserved for overhead when writing a single znode, in bytes. The overhead consists of the controller epoch check, the chroot
prefix and the request headers.
"""


class ZnodeWriter:
    """A :class:`~kafkalab.engine.metadata.loader.MetadataPublisher` that writes to ZooKeeper. Each instance is valid for a single
    controller epoch and ZooKeeper session.

    :param tree: the contents of ``paths.METADATA_ROOTS``, read after the election. The writer modifies this object.
    :param epoch_version: the version of ``/controller_epoch``, which every multi request checks.
    :param on_failed: see :class:`FencedMultis`. To recover, reread the tree and create a new writer.
    :param marks: additional znodes to write after each metadata change, with their values.
    """

    def __init__(
        self,
        client: ZooKeeperClient,
        tree: CopiedTree,
        *,
        controller_epoch: int,
        epoch_version: int,
        on_failed: Callable[[str], None],
        marks: Callable[[MetadataImage], Mapping[str, bytes]] = lambda image: {},
    ) -> None:
        self.tree = tree
        self.block_owner_id = NO_BROKER
        """The broker that receives the next block of producer ids. The metadata image does not store this broker id, so the caller sets it
        when known.
        """
        self._controller_epoch = controller_epoch
        self._marks = marks
        self._multis = FencedMultis(client, [ZkRequest(OpCode.CHECK, paths.CONTROLLER_EPOCH, version=epoch_version)], on_failed)
        self._operations: list[ZkRequest] = []

    def when_written(self, callback: Callable[[], None]) -> None:
        """Invoke ``callback`` once all changes published so far are stored in ZooKeeper, which may be immediately.

        The callback is never invoked after a failure.
        """
        self._multis.when_written(callback)

    def close(self) -> None:
        """Stop writing to ZooKeeper and invoking callbacks."""
        self._multis.close()

    def check(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Reject a change if :meth:`publish` would be unable to write all of it, or if it would overwrite a topic znode that cannot be
        parsed.

        :raises ApiError: if the change is rejected.
        """
        for name in (topic.name for topic in delta.created_topics.values()):
            if paths.topic(name) in self.tree.znodes and reader.stored_topic(self.tree, name) is None:
                raise ApiError(
                    Errors.TOPIC_ALREADY_EXISTS, f"The znode {paths.topic(name)} exists, but its value is not in Kafka's format."
                )
        for record in filter(None, map(image.acls.get, sorted(delta.changed_acls))):
            if settings.acl_path(Acl.of(record, record, record.pattern_type)) is None:
                raise ApiError(Errors.INVALID_REQUEST, f"ZooKeeper cannot store ACLs of a resource named {record.resource_name!r}.")
        acls = settings.acls_by_path(image) if delta.changed_acls else {}
        wanted = {path: settings.settings_value(image, path, acls) for path in self._settings_paths(delta, acls)}
        for topic, partition_ids in _changed_topics(delta, image).items():
            if _is_reassigned(topic, partition_ids, delta):
                wanted[paths.topic(topic.name)] = values.topic_value(StoredTopic.of(topic))
        for path, data in wanted.items():
            if not _fits(path, data):
                raise ApiError(Errors.POLICY_VIOLATION, f"The znode {path[:300]} would be larger than ZooKeeper allows (jute.maxbuffer).")

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Write a metadata change to ZooKeeper. Changes to brokers, controllers and features are not written."""
        # Notify brokers even if the config values are unchanged, so that they reload any files that the configs refer to.
        repeated = [settings.resource_path(resource) for resource in delta.changed_configs if resource.type == CONFIG_BROKER]
        self._write(delta, image, [topic.name for topic in delta.deleted_topics.values()], repeated=repeated)

    def sync(self, image: MetadataImage) -> None:
        """Update ZooKeeper to match the entire metadata image. An unreadable znode is overwritten only if the image has data for
        its path.
        """
        gone = [name for name in self.tree.children(paths.TOPICS) if image.topic(name) is None and reader.stored_topic(self.tree, name)]
        if paths.FEATURE not in self.tree.znodes:
            self._put(paths.FEATURE, values.FEATURE_VALUE)
        self._write(image.as_delta(), image, gone, stored=reader.settings_paths(self.tree))

    def remove(self, path: str) -> None:
        """Delete a subtree, such as a completed request under ``/admin``."""
        self._delete(path)
        self._flush()

    def remove_topic(self, name: str) -> None:
        """Delete the znodes for a topic that is not in the metadata image."""
        self._delete_topic(name)
        self._flush()

    def _write(
        self,
        delta: MetadataDelta,
        image: MetadataImage,
        gone: Collection[str],
        *,
        stored: Collection[str] = (),
        repeated: Collection[str] = (),
    ) -> None:
        for name in gone:
            self._delete_topic(name)
        acls = settings.acls_by_path(image) if delta.changed_acls else {}
        for topic in delta.created_topics.values():
            self._prepare_topic(topic, image)
        for topic, partition_ids in _changed_topics(delta, image).items():
            self._write_topic(topic, partition_ids, _is_reassigned(topic, partition_ids, delta))
        for path in dict.fromkeys((*self._settings_paths(delta, acls), *stored)):
            configured = reader.topic_configured_by(path)
            if configured is None or configured in image.topics_by_name:
                self._write_settings(path, image, acls, is_repeated=path in repeated)
        if delta.producer_ids_changed and image.next_producer_id != values.next_producer_id_of(self.tree.data(paths.PRODUCER_ID_BLOCK)):
            self._put(paths.PRODUCER_ID_BLOCK, values.producer_id_block_value(self.block_owner_id, image.next_producer_id))
        for path, data in self._marks(image).items():
            if data != self.tree.data(path):
                self._put(path, data)
        self._flush()

    # --- topics --------------------------------------------------------------------------------

    def _delete_topic(self, name: str) -> None:
        marker = paths.deletion_marker(name)
        if marker not in self.tree.znodes:
            self._put(marker, None)
        for path in (paths.topic(name), paths.topic_config(name), marker):
            self._delete(path)

    def _prepare_topic(self, topic: TopicImage, image: MetadataImage) -> None:
        """Prepare the znodes for a new topic.

        As in Kafka, the config znode is written first. No change notification is needed, because brokers read that znode when they learn
        about the topic.
        """
        stored = reader.stored_topic(self.tree, topic.name)
        if stored is not None and stored.topic_id not in (None, topic.topic_id):
            self._delete_topic(topic.name)
        if paths.topic(topic.name) not in self.tree.znodes:
            # Remove any stale deletion marker, which would otherwise cause the new topic to be deleted.
            self._delete(paths.deletion_marker(topic.name))
            config = paths.topic_config(topic.name)
            self._put(config, settings.settings_value(image, config, {}))

    def _write_topic(self, topic: TopicImage, partition_ids: list[int], is_reassigned: bool) -> None:
        new = []
        for partition_id in partition_ids:
            if paths.partition_state(topic.name, partition_id) in self.tree.znodes:
                self._write_state(topic, partition_id)
            else:
                new.append(partition_id)
        if is_reassigned and (wanted := StoredTopic.of(topic)) != reader.stored_topic(self.tree, topic.name):
            self._put(paths.topic(topic.name), values.topic_value(wanted))
        for partition_id in new:
            self._write_state(topic, partition_id)

    def _write_state(self, topic: TopicImage, partition_id: int) -> None:
        """Write a partition's state znode.

        The znode is written once for each increment of the partition epoch, because the znode's version serves as that epoch.
        """
        path, partition = paths.partition_state(topic.name, partition_id), topic.partitions[partition_id]
        znode, state = self.tree.znodes.get(path, CopiedZnode()), StoredState.of(partition)
        if znode.version < partition.partition_epoch or values.state_of(znode.data) != state:
            data = values.state_value(state, self._controller_epoch)
            for _ in range(max(1, partition.partition_epoch - znode.version)):
                self._put(path, data)

    # --- settings ------------------------------------------------------------------------------

    def _settings_paths(self, delta: MetadataDelta, acls: settings.AclsByPath) -> list[str]:
        changed = {
            *map(settings.resource_path, delta.changed_configs),
            *map(settings.entity_path, delta.changed_quotas),
            *(settings.entity_path((("user", user),)) for _, user in delta.changed_scram_credentials),
            *map(settings.token_path, delta.changed_tokens),
            *acls,
        }
        if delta.changed_acls:
            # The delta does not record which resource a removed ACL belonged to, so check all ACL znodes.
            changed.update(f"{folder}/{name}" for folder in paths.ACL_FOLDERS for name in self.tree.children(folder))
        return sorted(filter(settings.holds_settings, changed))

    def _write_settings(self, path: str, image: MetadataImage, acls: settings.AclsByPath, *, is_repeated: bool) -> None:
        missing = settings.differences(image, path, self.tree.data(path), acls)
        if missing is None:
            missing = settings.differences(image, path, None, acls)
        if missing:
            data = settings.settings_value(image, path, acls)
            if data is None:
                self._delete(path)
            else:
                self._put(path, data)
        if missing or is_repeated:
            folder, data = settings.change_node(path)
            change = f"{folder}/{paths.CHANGE_FOLDERS[folder]}"
            self._create_ancestors(change)
            self._operations.append(ZkRequest(OpCode.CREATE, change, data, flags=SEQUENTIAL))

    # --- operations ----------------------------------------------------------------------------

    def _create_ancestors(self, path: str) -> None:
        for ancestor in self.tree.missing_ancestors(path):
            self._put(ancestor, None)

    def _put(self, path: str, data: bytes | None) -> None:
        if not _fits(path, data):
            log.error("Cannot write the znode %s: it would be larger than ZooKeeper allows (jute.maxbuffer).", path[:300])
        elif (old := self.tree.znodes.get(path)) is None:
            self._create_ancestors(path)
            self._operations.append(ZkRequest(OpCode.CREATE, path, data))
            self.tree.put(path, CopiedZnode(data, 0))
        else:
            self._operations.append(ZkRequest(OpCode.SET_DATA, path, data, old.version))
            self.tree.znodes[path] = old._replace(data=data, version=old.version + 1)

    def _delete(self, path: str) -> None:
        self._operations += [
            ZkRequest(OpCode.DELETE, node_path, version=self.tree.znodes[node_path].version) for node_path in reversed(self.tree.walk(path))
        ]
        self.tree.remove(path)

    def _flush(self) -> None:
        operations, self._operations = self._operations, []
        self._multis.add(operations)


def _fits(path: str, data: bytes | None) -> bool:
    return len(path.encode()) + len(data or b"") + REQUEST_OVERHEAD_BYTES <= JUTE_MAXBUFFER


def _changed_topics(delta: MetadataDelta, image: MetadataImage) -> dict[TopicImage, list[int]]:
    changed: dict[TopicImage, list[int]] = {}
    for topic_id, partition_id in delta.changed_partitions:
        changed.setdefault(image.topics_by_id[topic_id], []).append(partition_id)
    return changed


def _is_reassigned(topic: TopicImage, partition_ids: list[int], delta: MetadataDelta) -> bool:
    """Whether the replica assignment changed, which means that the topic znode has to be rewritten."""
    for partition_id in partition_ids:
        old, new = delta.changed_partitions[topic.topic_id, partition_id], topic.partitions[partition_id]
        if old is None or values.StoredReplicas.of(old) != values.StoredReplicas.of(new):
            return True
    return False
