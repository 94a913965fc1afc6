"""Online migration between classic groups and consumer groups (KIP-848).

A classic consumer group is upgraded as soon as a member joins with the consumer protocol, and is downgraded when the last such member
leaves. Members that use the classic protocol can stay in an upgraded group (see
:mod:`~kafkalab.engine.coordinator.group.consumer.classic_members`).
"""

from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.classic import ClassicGroup, ClassicMember
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.consumer.partitions import Target, target_to_record
from kafkalab.engine.coordinator.group.embedded import (
    CONSUMER_PROTOCOL_TYPE,
    Subscription,
    decode_assignment,
    decode_subscription,
    encode_assignment,
)
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.coordinator.group.epochs.topics import GroupTopics
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.offsets_topic import (
    ClassicMemberMetadata,
    ClassicProtocol,
    ConsumerGroupCurrentMemberAssignmentKey,
    ConsumerGroupMemberMetadataKey,
    ConsumerGroupMetadataKey,
    ConsumerGroupTargetAssignmentMemberKey,
    ConsumerGroupTargetAssignmentMetadataKey,
    GroupMetadata,
    GroupMetadataKey,
    TargetAssignment,
    TargetAssignmentMetadata,
)

_UPGRADES: Final = frozenset({"upgrade", "bidirectional"})
_DOWNGRADES: Final = frozenset({"downgrade", "bidirectional"})


def migration_policy(config: BrokerConfig) -> str:
    """Return the group migration policy: ``disabled``, ``upgrade``, ``downgrade`` or ``bidirectional``."""
    return config.get_string("group.consumer.migration.policy").lower()


# --- classic to consumer -------------------------------------------------------------------------


def refuse_upgrade(group: ClassicGroup, config: BrokerConfig) -> None:
    """Check that a non-empty classic group can be upgraded to a consumer group.

    :raises ApiError: GROUP_ID_NOT_FOUND if the upgrade is not possible.
    """
    if migration_policy(config) not in _UPGRADES:
        why = "online upgrade is disabled"
    elif group.protocol_type != CONSUMER_PROTOCOL_TYPE:
        why = "the group does not use the consumer embedded protocol"
    elif len(group.members) > config.get_int("group.consumer.max.size"):
        why = "the group size exceeds the consumer group maximum size"
    else:
        return
    raise ApiError(Errors.GROUP_ID_NOT_FOUND, f"Cannot upgrade classic group {group.group_id} to consumer group because {why}.")


def upgrade(change: Change[ConsumerGroup], classic: ClassicGroup, topics: GroupTopics) -> None:
    """Add the members of a classic group to an empty consumer group, preserving their assignments.

    :raises ApiError: GROUP_ID_NOT_FOUND if the member metadata cannot be decoded or would be lost in the conversion.
    """
    group, epoch = change.group, classic.generation
    members = [(_upgraded(classic, member), _owned(classic, member, topics.image)) for member in classic.members.values()]
    for member, _ in members:
        change.put(ConsumerGroupMemberMetadataKey(group.group_id, member.member_id), member.metadata_record())
    metadata = GroupMetadata(epoch=epoch, metadata_hash=topics.hash_of(group.subscribed_topics))
    change.put(ConsumerGroupMetadataKey(group.group_id), metadata)
    for member, owned in members:
        key = ConsumerGroupTargetAssignmentMemberKey(group.group_id, member.member_id)
        change.put(key, TargetAssignment(topic_partitions=target_to_record(owned)))
    change.put(ConsumerGroupTargetAssignmentMetadataKey(group.group_id), TargetAssignmentMetadata(assignment_epoch=epoch))
    for member, owned in members:
        assigned = {topic_id: dict.fromkeys(partitions, epoch) for topic_id, partitions in owned.items()}
        current = ConsumerMember(member_id=member.member_id, epoch=epoch, previous_epoch=epoch, assigned=assigned)
        change.put(ConsumerGroupCurrentMemberAssignmentKey(group.group_id, member.member_id), current.assignment_record())


def _malformed(classic: ClassicGroup) -> ApiError:
    return ApiError(
        Errors.GROUP_ID_NOT_FOUND,
        f"Cannot upgrade classic group {classic.group_id} to consumer group because the embedded consumer protocol is malformed.",
    )


def _upgraded(classic: ClassicGroup, member: ClassicMember) -> ConsumerMember:
    subscription = decode_subscription(member.metadata(classic.protocol or member.protocols[0][0]))
    if subscription is None:
        raise _malformed(classic)
    return ConsumerMember(
        member_id=member.member_id,
        instance_id=member.instance_id,
        rack_id=subscription.rack_id,
        client_id=member.client_id,
        client_host=member.client_host,
        rebalance_timeout_ms=member.rebalance_timeout_ms,
        topic_names=subscription.topics,
        classic=classic_metadata(member.session_timeout_ms, member.protocols),
    )


def classic_metadata(session_timeout_ms: int, protocols: tuple[tuple[str, bytes], ...]) -> ClassicMemberMetadata:
    """Build the stored metadata for a member that uses the classic protocol."""
    supported = tuple(ClassicProtocol(name=name, metadata=metadata) for name, metadata in protocols)
    return ClassicMemberMetadata(session_timeout_ms=session_timeout_ms, supported_protocols=supported)


def _owned(classic: ClassicGroup, member: ClassicMember, image: MetadataImage) -> Target:
    if not member.assignment:
        # The member has not received its first assignment yet.
        return {}
    assignment = decode_assignment(member.assignment)
    if assignment is None:
        raise _malformed(classic)
    if assignment.has_user_data:
        raise ApiError(
            Errors.GROUP_ID_NOT_FOUND,
            f"Cannot upgrade classic group {classic.group_id} to consumer group because the data that its assignor "
            f"({classic.protocol}) has stored in the assignments would be lost. Switch to another assignor first, or stop all members.",
        )
    topics = ((image.topic_id(name), numbers) for name, numbers in assignment.partitions.items())
    return {topic_id: frozenset(numbers) for topic_id, numbers in topics if topic_id is not None}


# --- consumer to classic -------------------------------------------------------------------------


def can_downgrade(group: ConsumerGroup, config: BrokerConfig) -> bool:
    """Whether all remaining members use the classic protocol and a downgrade to a classic group is allowed."""
    return (
        bool(group.members)
        and all(member.classic is not None for member in group.members.values())
        and migration_policy(config) in _DOWNGRADES
        and len(group.members) <= config.get_int("group.max.size")
    )


def downgrade(change: Change[ConsumerGroup], image: MetadataImage, *, now_ms: int) -> ClassicGroup:
    """Convert a consumer group to a classic group, preserving its assignments. All members must use the classic protocol."""
    group = change.group
    members = []
    for member in group.members.values():
        assert member.classic is not None, "the group has been checked"
        protocols = tuple((protocol.name, protocol.metadata) for protocol in member.classic.supported_protocols)
        members.append(
            ClassicMember(
                member.member_id,
                member.instance_id,
                member.client_id,
                member.client_host,
                member.rebalance_timeout_ms,
                member.classic.session_timeout_ms,
                CONSUMER_PROTOCOL_TYPE,
                protocols,
                assignment_of(member, group.target_of(member.member_id), image),
            )
        )
    classic = ClassicGroup.of_consumers(group.group_id, group.epoch, members, now_ms=now_ms)
    for key in group.tombstone_keys():
        change.put(key, None)
    record = classic.to_record({member.member_id: member.assignment for member in classic.members.values()})
    change.records.append((GroupMetadataKey(group.group_id), record))
    return classic


def subscription_of(member: ConsumerMember) -> Subscription | None:
    """Decode a classic member's subscription from the metadata that the member sent for its preferred assignor."""
    assert member.classic is not None, "the member uses the classic protocol"
    return decode_subscription(member.classic.supported_protocols[0].metadata)


def assignment_of(member: ConsumerMember, partitions: Target, image: MetadataImage) -> bytes:
    """Encode a classic member's assignment, using a format version that the member supports."""
    subscription = subscription_of(member)
    names = ((image.topic_name(topic_id), numbers) for topic_id, numbers in partitions.items())
    named = {name: numbers for name, numbers in names if name is not None}
    return encode_assignment(0 if subscription is None else subscription.version, named)
