"""Lets the controller react to znode changes made by other ZooKeeper clients, such as brokers, legacy tools and operators.

When a watch fires, a controller operation is queued. The operation runs once no write is in progress. It reads the changes from ZooKeeper,
and applies them to the metadata image and to the znode writer's cached tree. The image and the tree therefore stay in sync, and nothing
needs to be written back to ZooKeeper. The controller's own writes also trigger the watches, but the resulting operations find nothing to
apply.

As in Kafka 3.9, the controller acts on:

- new topics and added partitions
- deletion markers and change notifications
- reassignment and preferred leader election requests under ``/admin``

Any other change to a topic's znode is reverted. Otherwise, a later controller could lose the topic.
"""

import logging
from collections.abc import Callable, Iterable
from functools import partial
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.apis.alter_partition_reassignments import reassign_one
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.time import Clock
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.controller.partition_change import Election
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.metadata_records import MetadataRecord, RemoveTopicRecord, TopicRecord
from kafkalab.engine.zookeeper.broker import liveness
from kafkalab.engine.zookeeper.ensemble.client import ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import WatchEvent
from kafkalab.engine.zookeeper.znodes import paths, reader, values
from kafkalab.engine.zookeeper.znodes.changes import ChangeFeed
from kafkalab.engine.zookeeper.znodes.tree import TreeReading
from kafkalab.engine.zookeeper.znodes.writer import ZnodeWriter

log = logging.getLogger(__name__)

_WATCHED: Final = (
    paths.BROKER_IDS,
    paths.TOPICS,
    paths.DELETE_TOPICS,
    paths.REASSIGN_PARTITIONS,
    paths.PREFERRED_REPLICA_ELECTION,
    paths.LOG_DIR_EVENTS,
)


class OutsideChanges:
    """Watches for znode changes made by external tools while this broker is the controller. This class is also one of the controller's
    metadata publishers.

    :param on_log_dir_event: called with the id of a broker that has reported a log directory failure.
    """

    def __init__(
        self, client: ZooKeeperClient, clock: Clock, controller: QuorumController, on_log_dir_event: Callable[[int], None]
    ) -> None:
        self._client = client
        self._controller = controller
        self._image = controller.image
        self._on_log_dir_event = on_log_dir_event
        self._feed = ChangeFeed(client, clock, self._enqueue_paths, purges=True)
        self._writer: ZnodeWriter | None = None
        self._queued: dict[str, None] = {}
        self._watched_topics: set[str] = set()
        self._reassignment_zxid = 0

    def listen(self) -> None:
        """Start queuing change notifications, so that none are missed while the znode tree is being loaded."""
        self._queued = dict.fromkeys(_WATCHED)
        self._watched_topics.clear()
        self._feed.start()

    def start(self, writer: ZnodeWriter) -> None:
        """Start handling changes that other clients make directly in ZooKeeper. Called when the controller becomes active."""
        queued, self._queued, self._writer = self._queued, {}, writer
        self._enqueue_paths(queued)

    def stop(self) -> None:
        self._feed.stop()
        self._writer = None

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """After a metadata change, check whether the znode that requested a reassignment can be deleted. The znode is kept until all the
        partitions listed in it have been reassigned.
        """
        is_requested = self._writer is not None and paths.REASSIGN_PARTITIONS in self._writer.tree.znodes
        if is_requested and (delta.deleted_topics or any(old and old.is_reassigning for old in delta.changed_partitions.values())):
            self._enqueue_paths([paths.REASSIGN_PARTITIONS])

    def _on_watch_event(self, event: WatchEvent) -> None:
        folder, _, name = event.path.rpartition("/")
        if folder == paths.TOPICS:
            self._watched_topics.discard(name)
        self._enqueue_paths([folder if folder in (paths.TOPICS, paths.BROKER_IDS) else event.path])

    def _enqueue_paths(self, changed: Iterable[str]) -> None:
        for path in changed:
            if path not in self._queued:
                self._queued[path] = None
                if (writer := self._writer) is not None:
                    # The topics whose znodes differ from the metadata image. Topics are added as their znodes are read. The list is then
                    # used to plan the metadata changes.
                    names: list[str] = []
                    read, plan = partial(self._read, writer, path, names), partial(self._plan, writer, path, names)
                    self._controller.submit_internal(f"read {path}", plan, partial(_after_writes, writer, read))

    # --- reading -------------------------------------------------------------------------------

    def _read(self, writer: ZnodeWriter, path: str, names: list[str], done: Callable[[], None]) -> None:
        del self._queued[path]
        if path in _WATCHED:
            self._client.exists(path, None, self._on_watch_event)
        if path == paths.TOPICS:
            self._read_topics(writer, names, done)
            return
        reading = TreeReading(self._client, writer.tree, done)
        if path not in _WATCHED:
            reading.znode(path)
            return

        def read_children(children: list[str]) -> None:
            for name in children:
                if path == paths.BROKER_IDS:
                    reading.znode(f"{path}/{name}", self._on_watch_event)
                else:
                    reading.subtree(f"{path}/{name}")

        writer.tree.remove(path)
        reading.znode(path)
        reading.folder(path, read_children, self._on_watch_event)

    def _read_topics(self, writer: ZnodeWriter, names: list[str], done: Callable[[], None]) -> None:
        tree = writer.tree

        def read_unwatched(children: list[str]) -> None:
            names.extend(sorted({*children, *tree.children(paths.TOPICS)} - self._watched_topics))
            self._watched_topics.update(children)
            for name in names:
                first.znode(paths.topic(name), self._on_watch_event)

        def read_differing() -> None:
            self._watched_topics -= {name for name in names if paths.topic(name) not in tree.znodes}
            names[:] = [name for name in names if self._differs(writer, name)]
            second = TreeReading(self._client, tree, done)
            second.znode(paths.TOPICS)
            for name in names:
                tree.remove(paths.topic(name))
                second.subtree(paths.topic(name))
                second.znode(paths.topic_config(name))

        first = TreeReading(self._client, tree, read_differing)
        first.folder(paths.TOPICS, read_unwatched, self._on_watch_event)

    def _differs(self, writer: ZnodeWriter, name: str) -> bool:
        topic = self._image.topic(name)
        if topic is None:
            return paths.topic(name) in writer.tree.znodes
        return reader.stored_topic(writer.tree, name) != values.StoredTopic.of(topic)

    # --- plans ---------------------------------------------------------------------------------

    def _plan(self, writer: ZnodeWriter, path: str, names: list[str]) -> Plan:
        tree = writer.tree
        match path:
            case paths.BROKER_IDS:
                liveness.follow(self._controller, reader.registered_brokers(tree))
            case paths.TOPICS:
                return self._plan_topics(writer, names)
            case paths.DELETE_TOPICS:
                return self._plan_deletions(writer)
            case paths.REASSIGN_PARTITIONS:
                return self._plan_reassignments(writer)
            case paths.PREFERRED_REPLICA_ELECTION:
                return self._plan_preferred(writer)
            case paths.LOG_DIR_EVENTS:
                for event in (f"{path}/{name}" for name in tree.children(path)):
                    if (broker_id := values.log_dir_event_of(tree.data(event))) is not None:
                        self._on_log_dir_event(broker_id)
                    writer.remove(event)
            case _ if reader.topic_configured_by(path) in (None, *self._image.topics_by_name):
                return Plan(records=reader.settings_records(self._image, path, tree.data(path)))
        return Plan()

    def _plan_topics(self, writer: ZnodeWriter, names: list[str]) -> Plan:
        image, tree = self._image, writer.tree
        live = set(filter(self._controller.elections.is_active, image.brokers))
        taken = set(image.topics_by_id)
        records: list[MetadataRecord] = []
        for name in names:
            if (topic := image.topic(name)) is None:
                found = reader.topic_records(tree, name, live, taken) if paths.topic(name) in tree.znodes else []
                taken.update(record.topic_id for record in found if isinstance(record, TopicRecord))
                records += found
                continue
            if (data := tree.data(paths.topic_config(name))) is not None:
                records += reader.settings_records(image, paths.topic_config(name), data)
            if (stored := reader.stored_topic(tree, name)) is not None and stored.topic_id in (None, topic.topic_id):
                records += reader.partition_records(tree, name, stored._replace(topic_id=topic.topic_id), live, first=len(topic.partitions))

        def restore(_offset: int) -> None:
            if spoilt := [name for name in names if name in image.topics_by_name and self._differs(writer, name)]:
                log.warning("Restoring the znodes of these topics, which were modified externally: %s", ", ".join(spoilt))
                writer.sync(image)

        return Plan(records=records, on_committed=restore)

    def _plan_deletions(self, writer: ZnodeWriter) -> Plan:
        records = []
        for name in writer.tree.children(paths.DELETE_TOPICS):
            if not self._controller.config.get_boolean("delete.topic.enable"):
                writer.remove(paths.deletion_marker(name))
            elif (topic_id := self._image.topic_id(name)) is None:
                writer.remove_topic(name)
            else:
                records.append(RemoveTopicRecord(topic_id=topic_id))
        return Plan(records=records)

    def _plan_reassignments(self, writer: ZnodeWriter) -> Plan:
        if (request := writer.tree.znodes.get(paths.REASSIGN_PARTITIONS)) is None:
            return Plan()
        listed = values.listed_partitions_of(request.data) or {}
        records: list[MetadataRecord] = []
        for (name, partition_id), replicas in listed.items() if request.mzxid != self._reassignment_zxid else ():
            try:
                records += reassign_one(self._controller, name, partition_id, replicas, may_change_count=True)
            except ApiError as refusal:
                log.warning("Skipping the reassignment of %s-%d in %s: %s", name, partition_id, paths.REASSIGN_PARTITIONS, refusal.message)

        def finish(_offset: int) -> None:
            self._reassignment_zxid = request.mzxid
            if not any(partition.is_reassigning for key in listed if (partition := self._image.partition(*key))):
                writer.remove(paths.REASSIGN_PARTITIONS)

        return Plan(records=records, cause=translatable("the partition's replicas were reassigned"), on_committed=finish)

    def _plan_preferred(self, writer: ZnodeWriter) -> Plan:
        changes = [
            self._controller.elections.change(topic, partition_id, election=Election.PREFERRED)
            for name, partition_id in values.listed_partitions_of(writer.tree.data(paths.PREFERRED_REPLICA_ELECTION)) or ()
            if (topic := self._image.topic(name)) is not None and partition_id in topic.partitions
        ]
        return Plan(
            records=list(filter(None, changes)),
            cause=translatable("a preferred leader election was requested"),
            on_committed=lambda _offset: writer.remove(paths.PREFERRED_REPLICA_ELECTION),
        )


def _after_writes(writer: ZnodeWriter, read: Callable[[Callable[[], None]], None], done: Callable[[], None]) -> None:
    writer.when_written(partial(read, done))
