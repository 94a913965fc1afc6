"""Resets a cluster between tests. A new cluster's metadata is saved as a *baseline*, and is later restored by writing metadata records.

These records go through the controller's queue and the quorum like any other metadata records. Admin requests are not used, because they
could be rejected due to an ACL, quota or config left behind by a test.

Functions that take a node argument are run on that node's thread by ``Runner.visit``.
"""

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple

from kafkalab.engine.common.ids import ZERO_UUID, TopicPartition, random_uuid
from kafkalab.engine.common.random_source import Random
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.metadata.image_writer import image_records
from kafkalab.engine.protocol.metadata_records import (
    CONFIG_TOPIC,
    AccessControlEntryRecord,
    ClientQuotaRecord,
    ConfigRecord,
    DelegationTokenRecord,
    MetadataRecord,
    PartitionRecord,
    RemoveAccessControlEntryRecord,
    RemoveDelegationTokenRecord,
    RemoveTopicRecord,
    RemoveUserScramCredentialRecord,
    TopicRecord,
    UserScramCredentialRecord,
)
from kafkalab.engine.server.node import KafkaNode

CAUSE: Final = "reset between tests"


class Baseline(NamedTuple):
    """A saved copy of a cluster's metadata, to which the cluster can later be reset."""

    structure: object
    """The cluster's features, voters and brokers. Resetting the cluster cannot restore these, so they are saved only to detect changes."""
    topics: dict[str, list[MetadataRecord]]
    """Each topic's TopicRecord, followed by its partition and config records."""
    entries: dict[MetadataRecord, MetadataRecord]
    """The metadata records for quotas, ACLs, credentials, tokens and non-topic configs. Each one maps to the record that undoes it."""


class Usage(NamedTuple):
    """Describes what clients have left behind on a node: which topics contain records, and whether any group has members."""

    written: frozenset[str]
    """The topics that contain records."""
    has_members: bool
    """Whether any group still has members."""


def read_baseline(node: KafkaNode) -> Baseline | None:
    """Return a copy of the committed metadata. Return None if the node is not the active controller or has an operation in progress."""
    if idle_offset(node) is None:
        return None
    assert node.raft is not None
    brokers = {
        broker.broker_id: (broker.is_active, broker.rack, broker.log_dirs, broker.cordoned_log_dirs or ())
        for broker in node.image.brokers.values()
    }
    return _content(node.image, (dict(node.image.features), node.raft.voter_ids, brokers))


def idle_offset(node: KafkaNode) -> int | None:
    """Return the current metadata offset. Return None if the node is not the active controller or has an operation in progress."""
    controller = node.controller
    return node.image.offset if controller is not None and controller.is_active and not controller.queue_length else None


def read_usage(topics: Collection[str], node: KafkaNode) -> Usage:
    """Determine which of the given topics contain records on this node, and whether any groups are in use."""
    replicas, groups = node.replica_manager, node.group_coordinator
    if replicas is None or groups is None:
        return Usage(frozenset(), False)
    written = frozenset(
        name
        for name in topics
        if (topic := node.image.topic(name)) is not None
        for number in topic.partitions
        if (partition := replicas.partition(TopicPartition(name, number))) is not None and partition.log.log_end_offset
    )
    known = [(shard.context.topic_partition.topic, group) for shard in groups.runtime.shards.values() for group in shard.all_groups]
    # Treat the offsets topic as used if any group exists, even if the topic is empty. A group writes nothing to that topic until its first
    # rebalance completes.
    return Usage(written | {topic for topic, _ in known}, any(group.members for _, group in known))


def restore(baseline: Baseline, written: Collection[str], node: KafkaNode) -> None:
    """Tell the active controller to restore the metadata saved in ``baseline``. If a topic in the baseline now contains records, it is
    deleted and recreated.
    """
    if (controller := node.controller) is None:
        return
    for records in (lambda: _removals(baseline, written, node.image), lambda: _additions(baseline, node.image, controller.rng)):
        controller.submit(CAUSE, partial(_plan, records), lambda _response: None, lambda _refusal: None)


def has_applied(offset: int, node: KafkaNode) -> bool:
    """Whether a node has applied the metadata up to this offset and is serving its partitions and groups."""
    if node.image.offset < offset:
        return False
    replicas, groups = node.replica_manager, node.group_coordinator
    if replicas is None or groups is None:
        return True
    return not replicas.is_opening and all(shard.context.is_active for shard in groups.runtime.shards.values())


def _plan(records: Callable[[], Iterator[MetadataRecord]]) -> Plan:
    return Plan(records=list(records()), cause=CAUSE)


def _removals(baseline: Baseline, written: Collection[str], image: MetadataImage) -> Iterator[MetadataRecord]:
    now = _content(image)
    for name, records in now.topics.items():
        if name in written or records != baseline.topics.get(name):
            yield RemoveTopicRecord(topic_id=image.topics_by_name[name].topic_id)
    yield from (removal for entry, removal in now.entries.items() if entry not in baseline.entries)
    # Restore the original values in the same batch as the removals, so that a changed password or config is never temporarily missing.
    yield from (entry for entry in baseline.entries if entry not in now.entries)


def _additions(baseline: Baseline, image: MetadataImage, rng: Random) -> Iterator[MetadataRecord]:
    for name, records in baseline.topics.items():
        if name not in image.topics_by_name:
            topic_id = random_uuid(rng)
            yield from (
                replace(record, topic_id=topic_id) if isinstance(record, TopicRecord | PartitionRecord) else record for record in records
            )


def _content(image: MetadataImage, structure: object = None) -> Baseline:
    content = Baseline(structure, {}, {})
    for record in image_records(image):
        match record:
            case TopicRecord() | PartitionRecord():
                # Drop the topic id, so that a recreated topic compares equal to the original.
                content.topics.setdefault(image.topics_by_id[record.topic_id].name, []).append(replace(record, topic_id=ZERO_UUID))
            case ConfigRecord() if record.resource_type == CONFIG_TOPIC:
                content.topics[record.resource_name].append(record)
            case ConfigRecord():
                content.entries[record] = replace(record, value=None)
            case ClientQuotaRecord():
                content.entries[record] = replace(record, remove=True)
            case AccessControlEntryRecord():
                content.entries[record] = RemoveAccessControlEntryRecord(id=record.id)
            case UserScramCredentialRecord():
                content.entries[record] = RemoveUserScramCredentialRecord(name=record.name, mechanism=record.mechanism)
            case DelegationTokenRecord():
                content.entries[record] = RemoveDelegationTokenRecord(token_id=record.token_id)
    return content
