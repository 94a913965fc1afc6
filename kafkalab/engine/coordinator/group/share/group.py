"""The state of a share group, derived from its records. Partitions are not owned exclusively, so there is no revocation."""

import uuid
from dataclasses import dataclass, field, replace
from typing import Final, Literal

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.consumer.partitions import NO_TARGET, Target, target_from_record, target_to_record
from kafkalab.engine.coordinator.group.epochs.group import INITIAL_EPOCH, EpochGroup
from kafkalab.engine.coordinator.group.epochs.member import LEFT, EpochMember
from kafkalab.engine.coordinator.group.epochs.states import ConsumerGroupState
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit, PartitionOffset
from kafkalab.engine.protocol.offsets_topic import (
    ShareGroupCurrentMemberAssignmentKey,
    ShareGroupCurrentMemberAssignmentValue,
    ShareGroupMemberMetadataKey,
    ShareGroupMemberMetadataValue,
    ShareGroupMetadataKey,
    ShareGroupMetadataValue,
    ShareGroupStatePartitionMetadataKey,
    ShareGroupStatePartitionMetadataValue,
    ShareGroupTargetAssignmentMemberKey,
    ShareGroupTargetAssignmentMetadataKey,
    TargetAssignment,
    TargetAssignmentMetadata,
)
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue

SHARE_GROUP_KEYS: Final = (
    ShareGroupCurrentMemberAssignmentKey,
    ShareGroupTargetAssignmentMemberKey,
    ShareGroupTargetAssignmentMetadataKey,
    ShareGroupMemberMetadataKey,
    ShareGroupStatePartitionMetadataKey,
    ShareGroupMetadataKey,
)
"""The record key types, in the order in which Apache Kafka expects their tombstones."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareMember(EpochMember):
    topic_names: frozenset[str] = frozenset()
    assigned: Target = field(default_factory=dict)

    def metadata_record(self) -> ShareGroupMemberMetadataValue:
        names = tuple(sorted(self.topic_names))
        return ShareGroupMemberMetadataValue(
            rack_id=self.rack_id, client_id=self.client_id, client_host=self.client_host, subscribed_topic_names=names
        )

    def assignment_record(self) -> ShareGroupCurrentMemberAssignmentValue:
        partitions = target_to_record(self.assigned)
        return ShareGroupCurrentMemberAssignmentValue(
            member_epoch=self.epoch, previous_member_epoch=self.previous_epoch, state=self.state, assigned_partitions=partitions
        )


class ShareGroup(EpochGroup[ShareMember]):
    group_type = protocol_type = "share"
    metadata_key = ShareGroupMetadataKey
    member_keys = (ShareGroupCurrentMemberAssignmentKey, ShareGroupTargetAssignmentMemberKey, ShareGroupMemberMetadataKey)

    def __init__(self, group_id: str) -> None:
        super().__init__(group_id)
        self.targets: dict[str, Target] = {}
        self.initializing: Target = {}
        """Partitions whose share state is still being initialized. The share coordinator has not confirmed the initialization yet, but may
        already have stored the state.
        """
        self.initialized: Target = {}
        """Partitions whose share state is initialized. Only these partitions can be assigned to members."""
        self.deleting: frozenset[uuid.UUID] = frozenset()
        self.awaits: Literal["initialization", "administration"] | None = None
        """The type of request that the group has in flight to the share coordinator, if any. A group sends one request at a time, so that
        its requests cannot be reordered.
        """

    def replay(self, key: RecordKey, value: RecordValue | None) -> RecordValue | None:
        match key:
            case ShareGroupMetadataKey():
                assert value is None or isinstance(value, ShareGroupMetadataValue)
                self.epoch, self.metadata_hash = (INITIAL_EPOCH, 0) if value is None else (value.epoch, value.metadata_hash)
            case ShareGroupMemberMetadataKey() if value is None:
                self._put(key.member_id, None)
            case ShareGroupMemberMetadataKey():
                assert isinstance(value, ShareGroupMemberMetadataValue)
                names = frozenset(value.subscribed_topic_names)
                member = replace(self._member_or_new(key.member_id), rack_id=value.rack_id, topic_names=names)
                self._put(key.member_id, replace(member, client_id=value.client_id, client_host=value.client_host))
            case ShareGroupCurrentMemberAssignmentKey() if value is not None:
                assert isinstance(value, ShareGroupCurrentMemberAssignmentValue)
                member = replace(self._member_or_new(key.member_id), epoch=value.member_epoch, previous_epoch=value.previous_member_epoch)
                self._put(key.member_id, replace(member, assigned=target_from_record(value.assigned_partitions)))
            case ShareGroupCurrentMemberAssignmentKey() if key.member_id in self.members:
                self._put(key.member_id, replace(self.members[key.member_id], epoch=LEFT, previous_epoch=LEFT, assigned=NO_TARGET))
            case ShareGroupTargetAssignmentMetadataKey():
                assert value is None or isinstance(value, TargetAssignmentMetadata)
                self.assignment_epoch = INITIAL_EPOCH if value is None else value.assignment_epoch
                self.assignment_timestamp = 0 if value is None else value.assignment_timestamp
            case ShareGroupTargetAssignmentMemberKey() if value is None:
                self.targets.pop(key.member_id, None)
            case ShareGroupTargetAssignmentMemberKey():
                assert isinstance(value, TargetAssignment)
                self.targets[key.member_id] = target_from_record(value.topic_partitions)
            case ShareGroupStatePartitionMetadataKey():
                topics = value or ShareGroupStatePartitionMetadataValue()
                assert isinstance(topics, ShareGroupStatePartitionMetadataValue)
                self.initializing = {
                    topic.topic_id: frozenset(topic.partitions) for topic in topics.initializing_topics if topic.partitions
                }
                self.initialized = {topic.topic_id: frozenset(topic.partitions) for topic in topics.initialized_topics if topic.partitions}
                self.deleting = frozenset(topic.topic_id for topic in topics.deleting_topics)
        return super().replay(key, value)

    def _member_or_new(self, member_id: str) -> ShareMember:
        return self.members.get(member_id) or ShareMember(member_id=member_id)

    @property
    def state(self) -> ConsumerGroupState:
        return ConsumerGroupState.STABLE if self.members else ConsumerGroupState.EMPTY

    @property
    def subscribed_topics(self) -> frozenset[str]:
        return frozenset().union(*(member.topic_names for member in self.members.values()))

    @property
    def is_unused(self) -> bool:
        """Always False, because share groups never expire."""
        return False

    def target_of(self, member_id: str) -> Target:
        return self.targets.get(member_id, NO_TARGET)

    def tombstone_keys(self) -> list[RecordKey]:
        keys: list[RecordKey] = [key for kind in SHARE_GROUP_KEYS[:-1] for key in self.records if type(key) is kind]
        return [*keys, ShareGroupMetadataKey(self.group_id)]

    # --- a share group has no committed offsets --------------------------------------------------

    def is_subscribed_to(self, topic: str) -> bool:
        return topic in self.subscribed_topics

    def owned_since(self, member: ShareMember, partition: PartitionOffset) -> int | None:
        return None

    def validate_offset_commit(self, commit: OffsetCommit) -> None:
        self.validate_offset_delete()

    def validate_offset_fetch(self, member_id: str | None, epoch: int) -> None:
        """Accept every OffsetFetch request. As in Kafka, a share group returns no offsets rather than an error."""

    def validate_offset_delete(self) -> None:
        raise ApiError(Errors.GROUP_ID_NOT_FOUND, f"Group {self.group_id} is not a consumer group.")
