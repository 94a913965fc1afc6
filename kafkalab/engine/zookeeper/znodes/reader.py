"""Converts znodes into metadata records.

A legacy tool or an interrupted controller can leave incomplete data in ZooKeeper. This module repairs the data by assigning missing topic
ids and by electing an initial leader for any partition that has no state znode. ``ZnodeWriter`` later writes these repairs back to
ZooKeeper. Topics with an unreadable znode are skipped.
"""

import logging
import uuid
from collections.abc import Container

from kafkalab.engine.common.ids import METADATA_TOPIC, METADATA_TOPIC_ID, ZERO_UUID
from kafkalab.engine.common.topic_names import invalid_topic_name
from kafkalab.engine.metadata.image import CONFIG_TOPIC, ConfigResource, MetadataImage, PartitionRegistration, TopicImage
from kafkalab.engine.metadata.image_writer import NO_BROKER
from kafkalab.engine.protocol.metadata_records import (
    NO_LEADER,
    MetadataRecord,
    PartitionRecord,
    ProducerIdsRecord,
    RegisterBrokerRecord,
    TopicRecord,
)
from kafkalab.engine.zookeeper.znodes import paths, settings, values
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, CopiedZnode
from kafkalab.engine.zookeeper.znodes.values import StoredState, StoredTopic

log = logging.getLogger(__name__)


def registered_brokers(tree: CopiedTree) -> dict[int, RegisterBrokerRecord]:
    """Return the brokers registered under ``/brokers/ids``, keyed by broker id."""
    znodes = ((name, tree.znodes[f"{paths.BROKER_IDS}/{name}"]) for name in tree.children(paths.BROKER_IDS))
    records = filter(None, (values.broker_of(name, znode.data, znode.czxid) for name, znode in znodes))
    return {record.broker_id: record for record in records}


def metadata_records(tree: CopiedTree, known: MetadataImage | None = None) -> list[MetadataRecord]:
    """Return the records needed to build a metadata image from scratch, excluding brokers and features. Topics are in creation order.

    :param known: the most recent metadata, used as a fallback for unreadable topic and partition znodes.
    """
    records: list[MetadataRecord] = []
    live = registered_brokers(tree)
    taken: set[uuid.UUID] = set()
    for name in sorted(tree.children(paths.TOPICS), key=lambda name: tree.znodes[paths.topic(name)].czxid):
        found = topic_records(tree, name, live, taken, known=None if known is None else known.topic(name))
        taken.update(record.topic_id for record in found if isinstance(record, TopicRecord))
        records += found
    empty = MetadataImage()
    for path in settings_paths(tree):
        if topic_configured_by(path) is None:
            records += settings_records(empty, path, tree.data(path))
    if (block := tree.znodes.get(paths.PRODUCER_ID_BLOCK)) is not None:
        # If the znode's data was overwritten, derive the next producer id from the znode's version. This works because each allocation of a
        # producer id block increments the version.
        next_id = values.next_producer_id_of(block.data) or block.version * values.PRODUCER_ID_BLOCK_LENGTH
        if next_id > 0:
            records.append(ProducerIdsRecord(broker_id=NO_BROKER, broker_epoch=NO_BROKER, next_producer_id=next_id))
    return records


def settings_paths(tree: CopiedTree) -> list[str]:
    """The znodes that :func:`settings_records` reads."""
    return [path for root in paths.SETTINGS_ROOTS for path in tree.walk(root) if settings.holds_settings(path)]


def topic_configured_by(path: str) -> str | None:
    """The topic that a config znode belongs to, if any."""
    owner = settings.owner_of(path)
    return owner.name if isinstance(owner, ConfigResource) and owner.type == CONFIG_TOPIC else None


def settings_records(image: MetadataImage, path: str, data: bytes | None) -> list[MetadataRecord]:
    """Return the metadata records needed to bring ``image`` up to date with a znode. The znode may hold configs, quotas, credentials, ACLs
    or a token.

    :param data: the znode's data, or None if the znode is empty or does not exist.
    """
    records = settings.differences(image, path, data)
    if records is None:
        log.warning("Ignoring znode %s because its value is not in Kafka's format.", path)
    return records or []


def stored_topic(tree: CopiedTree, name: str) -> StoredTopic | None:
    """Parse a topic's znode. Return None if the znode is missing or does not describe a valid topic."""
    return None if invalid_topic_name(name) or name == METADATA_TOPIC else values.topic_of(tree.data(paths.topic(name)))


def topic_records(
    tree: CopiedTree, name: str, live: Container[int], taken_ids: Container[uuid.UUID], *, known: TopicImage | None = None
) -> list[MetadataRecord]:
    """Return the records for a topic, its configs and its partitions, or an empty list if the topic's znode is unreadable.

    :param live: the brokers that can lead a new partition.
    :param taken_ids: the ids that other topics already use. A duplicate id can occur if the znode was copied from another topic.
    """
    stored = stored_topic(tree, name) or (known and StoredTopic.of(known))
    if not stored:
        log.warning("Ignoring znode %s because it does not describe a valid Kafka topic.", paths.topic(name))
        return []
    topic_id = stored.topic_id or (None if known is None else known.topic_id)
    if topic_id is None or topic_id in taken_ids or topic_id in (ZERO_UUID, METADATA_TOPIC_ID):
        topic_id = settings.id_from(name, tree.znodes[paths.topic(name)].czxid)
    config = paths.topic_config(name)
    return [
        TopicRecord(name=name, topic_id=topic_id),
        *settings_records(MetadataImage(), config, tree.data(config)),
        *partition_records(
            tree, name, stored._replace(topic_id=topic_id), live, known=known if known and known.topic_id == topic_id else None
        ),
    ]


def partition_records(
    tree: CopiedTree, name: str, stored: StoredTopic, live: Container[int], *, first: int = 0, known: TopicImage | None = None
) -> list[PartitionRecord]:
    """Return the records for a topic's partitions, starting at partition ``first``."""
    assert stored.topic_id is not None, "the caller has given the topic an id"
    records = []
    for partition_id, (replicas, adding, removing) in enumerate(stored.partitions[first:], first):
        path = paths.partition_state(name, partition_id)
        state, epoch = _state(path, tree.znodes.get(path), replicas, live, None if known is None else known.partitions.get(partition_id))
        records.append(
            PartitionRecord(
                partition_id=partition_id,
                topic_id=stored.topic_id,
                replicas=replicas,
                adding_replicas=adding,
                removing_replicas=removing,
                isr=state.isr,
                leader=state.leader,
                leader_epoch=state.leader_epoch,
                leader_recovery_state=state.recovery_state,
                partition_epoch=epoch,
            )
        )
    return records


def _state(
    path: str, znode: CopiedZnode | None, replicas: tuple[int, ...], live: Container[int], known: PartitionRegistration | None
) -> tuple[StoredState, int]:
    """Return a partition's state and partition epoch.

    The partition epoch is the version of the state znode. If the state needs to be repaired, the returned epoch is one higher, because
    writing the repaired state will increment the version.
    """
    state, epoch = (None, -1) if znode is None else (values.state_of(znode.data), znode.version)
    if state is not None and {*state.isr} <= {*replicas} and state.leader in (NO_LEADER, *state.isr):
        return state, epoch
    if state is None and known is not None:
        state, epoch = StoredState.of(known), max(epoch, known.partition_epoch)
    if state is not None:
        isr = tuple(member for member in state.isr if member in replicas)
        return state._replace(
            leader=state.leader if state.leader in isr else NO_LEADER, leader_epoch=state.leader_epoch + 1, isr=isr
        ), epoch + 1
    if znode is None:
        isr = tuple(replica for replica in replicas if replica in live)
        # The partition is new and all of its replicas are empty, so any replica can become leader when its broker comes online.
        return StoredState(isr[0] if isr else NO_LEADER, 0, isr or replicas), 0
    log.warning(
        "The znode %s does not contain a valid partition state. The ISR is unknown, so only an unclean election can choose a leader.", path
    )
    # The leader epoch is unknown, so use the partition epoch instead. The partition epoch is an upper bound, because it is bumped whenever
    # the leader epoch is.
    return StoredState(NO_LEADER, epoch + 1, ()), epoch + 1
