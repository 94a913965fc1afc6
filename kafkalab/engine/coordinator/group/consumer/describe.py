"""Builds a consumer group's entry in a ConsumerGroupDescribe response."""

import uuid
from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.consumer.partitions import Target
from kafkalab.engine.metadata.image import MetadataImage

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ConsumerGroupDescribeResponse

CLASSIC_MEMBER: Final = 0
CONSUMER_MEMBER: Final = 1


def describe(group: ConsumerGroup, image: MetadataImage, *, default_assignor: str) -> ConsumerGroupDescribeResponse.Group.Body:
    """Describe the group, including its epochs and each member's current and target assignment."""
    return {
        "error_code": Errors.NONE,
        "group_id": group.group_id,
        "group_state": str(group.state),
        "group_epoch": group.epoch,
        "assignment_epoch": group.assignment_epoch,
        "assignor_name": group.preferred_assignor(default_assignor),
        "members": [_member(member, group.target_of(member.member_id), image) for member in group.members.values()],
    }


def _member(member: ConsumerMember, target: Target, image: MetadataImage) -> ConsumerGroupDescribeResponse.Member.Body:
    # Include the partitions that are pending revocation, because the member still owns them.
    current = {topic_id: set(partitions) for topic_id, partitions in member.assigned.items()}
    for topic_id, partitions in member.revoking.items():
        current.setdefault(topic_id, set()).update(partitions)
    return {
        "member_id": member.member_id,
        "instance_id": member.instance_id,
        "rack_id": member.rack_id,
        "member_epoch": member.epoch,
        "client_id": member.client_id,
        "client_host": member.client_host,
        "subscribed_topic_names": sorted(member.topic_names),
        "subscribed_topic_regex": member.topic_regex,
        "assignment": named_partitions(current, image),
        "target_assignment": named_partitions(target, image),
        "member_type": CONSUMER_MEMBER if member.classic is None else CLASSIC_MEMBER,
    }


def named_partitions(topics: Mapping[uuid.UUID, Collection[int]], image: MetadataImage) -> Any:
    """Format an assignment for a ConsumerGroupDescribe or ShareGroupDescribe response."""
    named = ((topic_id, image.topic_name(topic_id), partitions) for topic_id, partitions in topics.items())
    return {
        "topic_partitions": [
            {"topic_id": topic_id, "topic_name": name, "partitions": sorted(partitions)}
            for topic_id, name, partitions in named
            if name is not None
        ]
    }
