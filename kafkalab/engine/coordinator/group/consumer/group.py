"""A consumer group: the state that follows from its records.

:meth:`ConsumerGroup.replay` of a record is the only thing that changes the group, while the log is loaded and when a
command adds a record (:mod:`~kafkalab.engine.coordinator.group.consumer.change`). The group keeps the latest record of
each key, from which a change can be undone and a deletion finds what it has to delete.
"""

from __future__ import annotations

import uuid
from collections import Counter
from typing import Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.consumer.partitions import NO_TARGET, Owned, Target, target_from_record
from kafkalab.engine.coordinator.group.consumer.states import ConsumerGroupState
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit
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
INITIAL_EPOCH: Final = 1
"""The epoch of a group before its first member. The first member gets a higher one."""
CONSUMER_PROTOCOL_FROM: Final = 9
"""The first OffsetCommit version that members with the consumer protocol may use."""

ConsumerGroupKey = (
    ConsumerGroupMetadataKey
    | ConsumerGroupPartitionMetadataKey
    | ConsumerGroupMemberMetadataKey
    | ConsumerGroupTargetAssignmentMetadataKey
    | ConsumerGroupTargetAssignmentMemberKey
    | ConsumerGroupCurrentMemberAssignmentKey
    | ConsumerGroupRegularExpressionKey
)
"""The keys of a consumer group's records."""

_DELETION_ORDER: Final[tuple[type[RecordKey], ...]] = (
    ConsumerGroupCurrentMemberAssignmentKey,
    ConsumerGroupTargetAssignmentMemberKey,
    ConsumerGroupTargetAssignmentMetadataKey,
    ConsumerGroupMemberMetadataKey,
    ConsumerGroupRegularExpressionKey,
    ConsumerGroupPartitionMetadataKey,
    ConsumerGroupMetadataKey,
)
"""Apache Kafka fails to load a group whose records are deleted in another order."""


class ConsumerGroup:
    group_type: Final = GROUP_TYPE

    def __init__(self, group_id: str) -> None:
        self.group_id: Final = group_id
        self.epoch = INITIAL_EPOCH
        """Incremented when a subscription or a topic changes."""
        self.metadata_hash = 0
        self.assignment_epoch = INITIAL_EPOCH
        """The group epoch for which the target assignment was computed."""
        self.assignment_timestamp = 0
        """When it was computed, by the wall clock in ms; 0 if that is unknown."""
        self.members: dict[str, ConsumerMember] = {}
        self.targets: dict[str, Target] = {}
        self.resolved: dict[str, ConsumerGroupRegularExpressionValue] = {}
        """The topics that match each regular expression, as of the last time that it was matched."""
        self.is_metadata_current = False
        """Whether ``metadata_hash`` has been compared with the topics since they last changed."""
        self.records: dict[RecordKey, RecordValue] = {}
        """The latest record of each key."""
        self._static: dict[str, str] = {}
        self._owner_epochs: dict[uuid.UUID, dict[int, int]] = {}
        # Each heartbeat needs these, so they are kept until the next record.
        self._state: ConsumerGroupState | None = None
        self._regexes: frozenset[str] | None = None
        self._subscribed_topics: frozenset[str] | None = None

    # --- replay --------------------------------------------------------------------------------

    def replay(self, key: RecordKey, value: RecordValue | None) -> RecordValue | None:
        """Apply a record, and return the previous one with the same key."""
        self._state = self._regexes = self._subscribed_topics = None
        previous = self.records.pop(key, None)
        if value is not None:
            self.records[key] = value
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
            if old.instance_id is not None and self._static.get(old.instance_id) == member_id:
                del self._static[old.instance_id]
        if member is None:
            self.members.pop(member_id, None)
        else:
            self.members[member_id] = member
            self._claim(member.assigned, member.epoch)
            self._claim(member.revoking, member.epoch)
            if member.instance_id is not None:
                self._static[member.instance_id] = member_id

    def _claim(self, owned: Owned, epoch: int) -> None:
        for topic_id, partitions in owned.items():
            epochs = self._owner_epochs.setdefault(topic_id, {})
            for partition in partitions:
                epochs[partition] = max(epoch, epochs.get(partition, epoch))

    def _release(self, owned: Owned, epoch: int) -> None:
        for topic_id, partitions in owned.items():
            epochs = self._owner_epochs.get(topic_id, {})
            for partition in partitions:
                # In a compacted log, the new owner's record can come before that of the previous owner.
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
    def is_empty(self) -> bool:
        return not self.members

    @property
    def is_unused(self) -> bool:
        """Whether there are no members. None can be about to join, as in a classic group."""
        return not self.members

    @property
    def protocol_type(self) -> str:
        """The protocol type that ListGroups returns."""
        return CONSUMER_PROTOCOL_TYPE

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
        """The topics that match a regular expression; none while it is not resolved."""
        value = self.resolved.get(regex)
        return frozenset() if value is None else frozenset(value.topics)

    def topics_of(self, member: ConsumerMember) -> frozenset[str]:
        """The names of all topics that a member subscribes to."""
        return member.topic_names | self.resolved_topics(member.topic_regex) if member.topic_regex else member.topic_names

    def static_member(self, instance_id: str | None) -> ConsumerMember | None:
        """The member with this instance id; None if there is none."""
        member_id = None if instance_id is None else self._static.get(instance_id)
        return None if member_id is None else self.members[member_id]

    def target_of(self, member_id: str) -> Target:
        """The member's part of the target assignment."""
        return self.targets.get(member_id, NO_TARGET)

    def is_owned(self, topic_id: uuid.UUID, partition: int) -> bool:
        """Whether a member owns the partition, or has not given it up yet."""
        return partition in self._owner_epochs.get(topic_id, ())

    def preferred_assignor(self, default: str) -> str:
        """The assignor that most members ask for."""
        votes = Counter(member.server_assignor for member in self.members.values() if member.server_assignor is not None)
        return votes.most_common(1)[0][0] if votes else default

    def member(self, member_id: str) -> ConsumerMember:
        """The member with this id.

        :raises ApiError: UNKNOWN_MEMBER_ID.
        """
        member = self.members.get(member_id)
        if member is None:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID, f"Member {member_id} is not a member of group {self.group_id}.")
        return member

    def static_member_or_raise(self, instance_id: str, member_id: str) -> ConsumerMember:
        """The static member with this instance id.

        :raises ApiError: UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID when it has another member id.
        """
        member = self.static_member(instance_id)
        if member is None:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID, f"Instance id {instance_id} is unknown.")
        if member.member_id != member_id:
            raise ApiError(
                Errors.FENCED_INSTANCE_ID,
                f"Static member {member_id} with instance id {instance_id} was fenced by member {member.member_id}.",
            )
        return member

    def tombstone_keys(self) -> list[RecordKey]:
        """The keys of all records, in the order in which they can be deleted."""
        keys = [key for kind in _DELETION_ORDER for key in self.records if type(key) is kind]
        last = ConsumerGroupMetadataKey(self.group_id)
        return keys if last in self.records else [*keys, last]

    # --- offsets -------------------------------------------------------------------------------

    def is_subscribed_to(self, topic: str) -> bool:
        """Whether members subscribe to a topic."""
        return topic in self.subscribed_topics

    @property
    def offsets_age_from_ms(self) -> int:
        """-1: the time from which an offset ages is that of its commit."""
        return -1

    def validate_offset_commit(self, commit: OffsetCommit) -> None:
        """Check that an offset commit comes from a member with an epoch in which it owns the partitions.

        :raises ApiError: when it does not.
        """
        if commit.generation < 0 and not self.members:
            # A commit by the admin client, or by a consumer with manual assignment.
            return
        if commit.is_transactional and commit.generation == -1 and not commit.member_id and commit.group_instance_id is None:
            # Transactional producers need not name the member.
            return
        member = self.member(commit.member_id)
        is_classic = member.classic is not None
        if not commit.is_transactional and not is_classic and commit.version < CONSUMER_PROTOCOL_FROM:
            raise ApiError(
                Errors.UNSUPPORTED_VERSION,
                f"OffsetCommit version {CONSUMER_PROTOCOL_FROM} or above must be used by members using the consumer group protocol",
            )
        if commit.generation == member.epoch:
            return
        stale = Errors.ILLEGAL_GENERATION if is_classic else Errors.STALE_MEMBER_EPOCH
        if commit.generation > member.epoch:
            raise ApiError(stale)
        for partition in commit.partitions:
            # The member may not have received its new epoch yet. That does not matter for partitions that it owned before.
            owned = partition.topic_partition.partition
            since = None if partition.topic_id is None else member.assignment_epoch(partition.topic_id, owned)
            if since is None or commit.generation < since:
                raise ApiError(stale)

    def validate_offset_fetch(self, member_id: str | None, epoch: int) -> None:
        """Check the epoch of a member that fetches offsets; administrators send none.

        :raises ApiError: UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH, or ILLEGAL_GENERATION for a member with the classic protocol.
        """
        if member_id is None and epoch < 0:
            return
        member = self.member(member_id or "")
        if epoch != member.epoch:
            raise ApiError(Errors.STALE_MEMBER_EPOCH if member.classic is None else Errors.ILLEGAL_GENERATION)

    def validate_offset_delete(self) -> None:
        """Offsets can always be deleted, but for topics that members subscribe to."""
