"""The base class for epoch-based groups (consumer, share and streams groups). It tracks epochs and members, and validates offset
requests.
"""

from abc import ABC, abstractmethod
from enum import StrEnum
from typing import ClassVar, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.epochs.member import EpochMember
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit, PartitionOffset
from kafkalab.engine.protocol.offsets_topic import GroupMemberRecordKey, GroupRecordKey
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue

INITIAL_EPOCH: Final = 1
"""A group's epoch before any member has joined. The first member receives a higher epoch."""
CONSUMER_PROTOCOL_FROM: Final = 9
"""The minimum OffsetCommit version for members that use the consumer protocol."""


class EpochGroup[MemberT: EpochMember](ABC):
    group_type: ClassVar[str]
    protocol_type: ClassVar[str]
    """The protocol type that ListGroups returns."""
    metadata_key: ClassVar[type[GroupRecordKey]]
    """The key type of the group's metadata record. A tombstone for this key deletes the group."""
    member_keys: ClassVar[tuple[type[GroupMemberRecordKey], ...]]
    """The key types for a member's records, in the order in which they must be deleted: current assignment, target assignment, metadata."""

    def __init__(self, group_id: str) -> None:
        self.group_id: Final = group_id
        self.epoch = INITIAL_EPOCH
        """The group epoch, incremented when a subscription or a subscribed topic changes."""
        self.metadata_hash = 0
        self.assignment_epoch = INITIAL_EPOCH
        """The group epoch for which the target assignment was computed."""
        self.assignment_timestamp = 0
        """The wall-clock time in ms when the target assignment was computed; 0 if unknown."""
        self.members: dict[str, MemberT] = {}
        self.is_metadata_current = False
        """Whether ``metadata_hash`` has been checked since the topic metadata last changed."""
        self.records: dict[RecordKey, RecordValue] = {}
        """The latest record value for each key."""
        self._static: dict[str, str] = {}

    def replay(self, key: RecordKey, value: RecordValue | None) -> RecordValue | None:
        """Apply a record, and return the previous value for its key."""
        previous = self.records.pop(key, None)
        if value is not None:
            self.records[key] = value
        return previous

    def _put(self, member_id: str, member: MemberT | None) -> None:
        old = self.members.get(member_id)
        if old is not None and old.instance_id is not None and self._static.get(old.instance_id) == member_id:
            del self._static[old.instance_id]
        if member is None:
            self.members.pop(member_id, None)
        else:
            self.members[member_id] = member
            if member.instance_id is not None:
                self._static[member.instance_id] = member_id

    @property
    @abstractmethod
    def state(self) -> StrEnum: ...

    @property
    @abstractmethod
    def subscribed_topics(self) -> frozenset[str]:
        """The names of the topics on which the assignment depends."""

    @abstractmethod
    def tombstone_keys(self) -> list[RecordKey]:
        """Return the keys of all the group's records, in the order in which their tombstones must be written."""

    @property
    def is_empty(self) -> bool:
        return not self.members

    @property
    def is_unused(self) -> bool:
        """Whether the group has no members. There is no need to check for pending members, because only classic groups have them."""
        return not self.members

    def static_member(self, instance_id: str | None) -> MemberT | None:
        """The member with this instance id; None if there is none."""
        member_id = None if instance_id is None else self._static.get(instance_id)
        return None if member_id is None else self.members[member_id]

    def member(self, member_id: str) -> MemberT:
        """The member with this id.

        :raises ApiError: UNKNOWN_MEMBER_ID.
        """
        member = self.members.get(member_id)
        if member is None:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID, f"Member {member_id} is not a member of group {self.group_id}.")
        return member

    def static_member_or_raise(self, instance_id: str, member_id: str) -> MemberT:
        """Return the static member with this instance id.

        :raises ApiError: UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID if the instance id belongs to a different member id.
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

    # --- offsets -------------------------------------------------------------------------------

    @abstractmethod
    def is_subscribed_to(self, topic: str) -> bool:
        """Whether any member consumes the topic."""

    @abstractmethod
    def owned_since(self, member: MemberT, partition: PartitionOffset) -> int | None:
        """Return the epoch in which a partition was assigned to the member, or None if the member does not own the partition."""

    @property
    def retention_start_ms(self) -> int:
        """Always -1, which means that retention is measured from each offset's commit time."""
        return -1

    def validate_offset_commit(self, commit: OffsetCommit) -> None:
        """Check that an offset commit comes from a member that owned the partitions in the given member epoch.

        :raises ApiError: if the commit is not allowed.
        """
        if commit.generation < 0 and not self.members:
            # The commit comes from an admin client, or from a consumer that uses manual partition assignment.
            return
        if commit.is_transactional and commit.generation == -1 and not commit.member_id and commit.group_instance_id is None:
            # Transactional producers may omit the member id.
            return
        member = self.member(commit.member_id)
        if not commit.is_transactional and not member.is_classic and commit.version < CONSUMER_PROTOCOL_FROM:
            raise ApiError(
                Errors.UNSUPPORTED_VERSION,
                f"OffsetCommit version {CONSUMER_PROTOCOL_FROM} or above must be used by members using the "
                f"{self.group_type} group protocol",
            )
        if commit.generation == member.epoch:
            return
        stale = Errors.ILLEGAL_GENERATION if member.is_classic else Errors.STALE_MEMBER_EPOCH
        if commit.generation > member.epoch:
            raise ApiError(stale)
        for partition in commit.partitions:
            # The member may not have received its new epoch yet. Accept a commit with an older epoch if the member already owned the
            # partition in that epoch.
            since = self.owned_since(member, partition)
            if since is None or commit.generation < since:
                raise ApiError(stale)

    def validate_offset_fetch(self, member_id: str | None, epoch: int) -> None:
        """Validate the member epoch in an OffsetFetch request. Admin clients do not send an epoch.

        :raises ApiError: UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH, or (for a classic member) ILLEGAL_GENERATION.
        """
        if member_id is None and epoch < 0:
            return
        member = self.member(member_id or "")
        if epoch != member.epoch:
            raise ApiError(Errors.ILLEGAL_GENERATION if member.is_classic else Errors.STALE_MEMBER_EPOCH)

    def validate_offset_delete(self) -> None:
        """Allow offsets to be deleted in any group state. A separate check prevents deleting the offsets for subscribed topics."""
