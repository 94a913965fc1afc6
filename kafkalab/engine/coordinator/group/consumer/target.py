"""Computes a group's target assignment."""

import uuid

from kafkalab.engine.coordinator.group.consumer.assignors import ASSIGNORS, Subscriber
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.consumer.partitions import target_to_record
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.offsets_topic import (
    ConsumerGroupTargetAssignmentMemberKey,
    ConsumerGroupTargetAssignmentMetadataKey,
    TargetAssignment,
    TargetAssignmentMetadata,
)


def update_target(change: Change[ConsumerGroup], image: MetadataImage, *, default_assignor: str, now_ms: int) -> None:
    """Compute the target assignment for the current group epoch, and add its records to ``change``. Members whose target is unchanged do
    not get a new record.
    """
    group = change.group
    ids_by_names: dict[frozenset[str], frozenset[uuid.UUID]] = {}
    subscribers: dict[str, Subscriber] = {}
    for member_id, member in group.members.items():
        names = group.topics_of(member)
        topic_ids = ids_by_names.get(names)
        if topic_ids is None:
            topic_ids = ids_by_names[names] = topic_ids_of(names, image)
        subscribers[member_id] = Subscriber(topic_ids, group.target_of(member_id), member.instance_id)
    counts = {topic_id: len(image.topics_by_id[topic_id].partitions) for topic_id in frozenset().union(*ids_by_names.values())}
    # Fall back to the default assignor. A previous coordinator may have accepted an assignor that this broker does not support.
    assign = ASSIGNORS.get(group.preferred_assignor(default_assignor), ASSIGNORS[default_assignor])
    for member_id, target in assign(subscribers, counts).items():
        if member_id not in group.targets or target != group.targets[member_id]:
            key = ConsumerGroupTargetAssignmentMemberKey(group.group_id, member_id)
            change.put(key, TargetAssignment(topic_partitions=target_to_record(target)))
    metadata = TargetAssignmentMetadata(assignment_epoch=group.epoch, assignment_timestamp=now_ms)
    change.put(ConsumerGroupTargetAssignmentMetadataKey(group.group_id), metadata)


def topic_ids_of(names: frozenset[str], image: MetadataImage) -> frozenset[uuid.UUID]:
    """The ids of the named topics, skipping unknown names."""
    return frozenset(topic.topic_id for topic in map(image.topic, names) if topic is not None)
