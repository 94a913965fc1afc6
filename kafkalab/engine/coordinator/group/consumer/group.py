"""The state of a consumer group, derived from its records in the coordinator's log.

The group changes only through :meth:`ConsumerGroup.replay`. That method is called while the log is loading, and whenever a request adds a
record (see :mod:`~kafkalab.engine.coordinator.group.epochs.change`). The group keeps the latest record for each key. These records are used
to undo changes, and to generate tombstones when the group is deleted.
"""

import uuid
from collections import Counter
from typing import Final

from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.consumer.partitions import NO_TARGET, Owned, Target, target_from_record
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE
from kafkalab.engine.coordinator.group.epochs.group import INITIAL_EPOCH, EpochGroup
from kafkalab.engine.coordinator.group.epochs.states import ConsumerGroupState
from kafkalab.engine.coordinator.group.offset_commit import PartitionOffset
from kafkalab.engine.protocol.offsets_topic import (
    ConsumerGroupCurrentMemberAssignmentKey,
    ConsumerGroupCurrentMemberAssignmentValue,
    ConsumerGroupMemberMetadataKey,
    ConsumerGroupMemberMetadataValue,
    ConsumerGroupMetadataKey,
    ConsumerGroupPartitionMetadataKey,
    ConsumerGroupRegularExpressionKey,
    ConsumerGroupRegularExpressionValue,
    ConsumerGroupTargetAssignmentMemberKey,
    ConsumerGroupTargetAssignmentMetadataKey,
    GroupMetadata,
    TargetAssignment,
    TargetAssignmentMetadata,
)
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue

GROUP_TYPE: Final = "consumer"

ConsumerGroupKey = (
    ConsumerGroupMetadataKey
    | ConsumerGroupPartitionMetadataKey
    | ConsumerGroupMemberMetadataKey
    | ConsumerGroupTargetAssignmentMetadataKey
    | ConsumerGroupTargetAssignmentMemberKey
    | ConsumerGroupCurrentMemberAssignmentKey
    | ConsumerGroupRegularExpressionKey
)
"""The key types of consumer group records."""

_DELETION_ORDER: Final[tuple[type[RecordKey], ...]] = (
    ConsumerGroupCurrentMemberAssignmentKey,
    ConsumerGroupTargetAssignmentMemberKey,
    ConsumerGroupTargetAssignmentMetadataKey,
    ConsumerGroupMemberMetadataKey,
    ConsumerGroupRegularExpressionKey,
    ConsumerGroupPartitionMetadataKey,
    ConsumerGroupMetadataKey,
)
"""The order in which tombstones must be written. Apache Kafka fails to load a group whose records were deleted in a different order."""


class ConsumerGroup(EpochGroup[ConsumerMember]):
    group_type = GROUP_TYPE
    protocol_type = CONSUMER_PROTOCOL_TYPE
    metadata_key = ConsumerGroupMetadataKey
    member_keys = (ConsumerGroupCurrentMemberAssignmentKey, ConsumerGroupTargetAssignmentMemberKey, ConsumerGroupMemberMetadataKey)

    def __init__(self, group_id: str) -> None:
        super().__init__(group_id)
        self.targets: dict[str, Target] = {}
        self.resolved: dict[str, ConsumerGroupRegularExpressionValue] = {}
        """Maps each subscription regex to the topics that it matched when it was last evaluated."""
        self._owner_epochs: dict[uuid.UUID, dict[int, int]] = {}
        # Every heartbeat needs these values, so they are cached until the next record is replayed.
        self._state: ConsumerGroupState | None = None
        self._regexes: frozenset[str] | None = None
        self._subscribed_topics: frozenset[str] | None = None

    # --- replay --------------------------------------------------------------------------------

    def replay(self, key: RecordKey, value: RecordValue | None) -> RecordValue | None:
        """Apply a record, and return the previous value for its key."""
        self._state = self._regexes = self._subscribed_topics = None
        previous = super().replay(key, value)
        match key:
            case ConsumerGroupMetadataKey():
                assert value is None or isinstance(value, GroupMetadata)
                self.epoch = INITIAL_EPOCH if value is None else value.epoch
                self.metadata_hash = 0 if value is None else value.metadata_hash
            case ConsumerGroupMemberMetadataKey():
                assert value is None or isinstance(value, ConsumerGroupMemberMetadataValue)
                member = self.members.get(key.member_id)
                self._put(
                    key.member_id, None if value is None else (member or ConsumerMember(member_id=key.member_id)).with_metadata(value)
                )
            case ConsumerGroupCurrentMemberAssignmentKey():
                assert value is None or isinstance(value, ConsumerGroupCurrentMemberAssignmentValue)
                if value is not None or key.member_id in self.members:
                    member = self.members.get(key.member_id) or ConsumerMember(member_id=key.member_id)
                    self._put(key.member_id, member.with_assignment(value))
            case ConsumerGroupTargetAssignmentMetadataKey():
                assert value is None or isinstance(value, TargetAssignmentMetadata)
                self.assignment_epoch = INITIAL_EPOCH if value is None else value.assignment_epoch
                self.assignment_timestamp = 0 if value is None else value.assignment_timestamp
            case ConsumerGroupTargetAssignmentMemberKey():
                assert value is None or isinstance(value, TargetAssignment)
                if value is None:
                    self.targets.pop(key.member_id, None)
                else:
                    self.targets[key.member_id] = target_from_record(value.topic_partitions)
            case ConsumerGroupRegularExpressionKey():
                assert value is None or isinstance(value, ConsumerGroupRegularExpressionValue)
                if value is None:
                    self.resolved.pop(key.regular_expression, None)
                else:
                    self.resolved[key.regular_expression] = value
        return previous

    def _put(self, member_id: str, member: ConsumerMember | None) -> None:
        old = self.members.get(member_id)
        if old is not None:
            self._release(old.assigned, old.epoch)
            self._release(old.revoking, old.epoch)
        super()._put(member_id, member)
        if member is not None:
            self._claim(member.assigned, member.epoch)
            self._claim(member.revoking, member.epoch)

    def _claim(self, owned: Owned, epoch: int) -> None:
        for topic_id, partitions in owned.items():
            epochs = self._owner_epochs.setdefault(topic_id, {})
            for partition in partitions:
                epochs[partition] = max(epoch, epochs.get(partition, epoch))

    def _release(self, owned: Owned, epoch: int) -> None:
        for topic_id, partitions in owned.items():
            epochs = self._owner_epochs.get(topic_id, {})
            for partition in partitions:
                # Clear the partition's owner only if the epoch matches. After log compaction, the new owner's record may be replayed before
                # the previous owner's record.
                if epochs.get(partition) == epoch:
                    del epochs[partition]
            if not epochs:
                self._owner_epochs.pop(topic_id, None)

    # --- queries -------------------------------------------------------------------------------

    @property
    def state(self) -> ConsumerGroupState:
        if self._state is None:
            self._state = self._current_state()
        return self._state

    def _current_state(self) -> ConsumerGroupState:
        if not self.members:
            return ConsumerGroupState.EMPTY
        if self.epoch > self.assignment_epoch:
            return ConsumerGroupState.ASSIGNING
        if all(member.has_reached(self.assignment_epoch) for member in self.members.values()):
            return ConsumerGroupState.STABLE
        return ConsumerGroupState.RECONCILING

    @property
    def regexes(self) -> frozenset[str]:
        """The regular expressions that members subscribe to."""
        if self._regexes is None:
            self._regexes = frozenset(member.topic_regex for member in self.members.values() if member.topic_regex)
        return self._regexes

    @property
    def subscribed_topics(self) -> frozenset[str]:
        """The names of all topics that members subscribe to, including topics that do not exist."""
        if self._subscribed_topics is None:
            names = {member.topic_names for member in self.members.values()}
            self._subscribed_topics = frozenset().union(*names, *(self.resolved_topics(regex) for regex in self.regexes))
        return self._subscribed_topics

    def resolved_topics(self, regex: str) -> frozenset[str]:
        """Return the topics that match a regular expression, or an empty set if it has not been resolved yet."""
        value = self.resolved.get(regex)
        return frozenset() if value is None else frozenset(value.topics)

    def topics_of(self, member: ConsumerMember) -> frozenset[str]:
        """The names of all topics that a member subscribes to."""
        return member.topic_names | self.resolved_topics(member.topic_regex) if member.topic_regex else member.topic_names

    def target_of(self, member_id: str) -> Target:
        """Return the member's target assignment."""
        return self.targets.get(member_id, NO_TARGET)

    def is_owned(self, topic_id: uuid.UUID, partition: int) -> bool:
        """Whether any member owns the partition or is still revoking it."""
        return partition in self._owner_epochs.get(topic_id, ())

    def preferred_assignor(self, default: str) -> str:
        """Return the assignor requested by the most members. The name decides a tie, which must not depend on the members' order."""
        votes = Counter(member.server_assignor for member in self.members.values() if member.server_assignor is not None)
        return max(votes, key=lambda name: (votes[name], name), default=default)

    def tombstone_keys(self) -> list[RecordKey]:
        """Return the keys of all the group's records, in the order in which their tombstones must be written."""
        keys = [key for kind in _DELETION_ORDER for key in self.records if type(key) is kind]
        last = ConsumerGroupMetadataKey(self.group_id)
        return keys if last in self.records else [*keys, last]

    # --- offsets -------------------------------------------------------------------------------

    def is_subscribed_to(self, topic: str) -> bool:
        """Whether any member subscribes to the topic."""
        return topic in self.subscribed_topics

    def owned_since(self, member: ConsumerMember, partition: PartitionOffset) -> int | None:
        return None if partition.topic_id is None else member.assignment_epoch(partition.topic_id, partition.topic_partition.partition)
