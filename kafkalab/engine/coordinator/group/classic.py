"""The state of a classic group, including its members and generation.

The rebalance logic is in :mod:`~kafkalab.engine.coordinator.group.rebalance`. One group metadata record is persisted per generation.
Pending JoinGroup and SyncGroup requests are kept only in memory. If the coordinator fails, those requests are lost and their senders have
to rejoin.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.caller import Respond
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE, subscribed_topics
from kafkalab.engine.coordinator.group.states import VALID_PREVIOUS, GroupState
from kafkalab.engine.protocol.codec import DecodeError
from kafkalab.engine.protocol.offsets_topic import GroupMetadataValue, MemberMetadata

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import JoinGroupResponse, SyncGroupResponse

Protocols = tuple[tuple[str, bytes], ...]
"""A member's assignment protocols as (name, metadata) pairs, in order of preference."""

UNKNOWN_MEMBER_ID: Final = ""
GROUP_TYPE: Final = "classic"


@dataclass(slots=True, eq=False)
class ClassicMember:
    """A classic group member. It has at most one pending JoinGroup or SyncGroup request."""

    member_id: str
    instance_id: str | None
    client_id: str
    client_host: str
    rebalance_timeout_ms: int
    session_timeout_ms: int
    protocol_type: str
    protocols: Protocols
    assignment: bytes = b""
    is_new: bool = False
    """Whether the member's first JoinGroup request is still pending. The member cannot send heartbeats until that request completes."""
    awaiting_join: Respond[JoinGroupResponse.Body] | None = None
    awaiting_sync: Respond[SyncGroupResponse.Body] | None = None

    @property
    def is_static(self) -> bool:
        return self.instance_id is not None

    @property
    def has_satisfied_heartbeat(self) -> bool:
        """Whether the member is exempt from session expiry because it is waiting for a JoinGroup or SyncGroup response. New members are not
        exempt, because they have a separate join timeout.
        """
        return not self.is_new and (self.awaiting_join is not None or self.awaiting_sync is not None)

    def metadata(self, protocol_name: str | None) -> bytes:
        """The member's metadata for a protocol."""
        for name, metadata in self.protocols:
            if name == protocol_name:
                return metadata
        raise AssertionError(f"member {self.member_id} does not support {protocol_name}")

    def vote(self, candidates: frozenset[str]) -> str:
        """Return this member's preferred protocol out of ``candidates``, the protocols that all members support."""
        return next(name for name, _ in self.protocols if name in candidates)

    def answer_join(self, body: JoinGroupResponse.Body) -> None:
        """Complete the member's pending JoinGroup request, if any."""
        respond, self.awaiting_join = self.awaiting_join, None
        if respond is not None:
            respond(body)

    def answer_sync(self, body: SyncGroupResponse.Body) -> bool:
        """Complete the member's pending SyncGroup request, if any. Return whether a request was pending."""
        respond, self.awaiting_sync = self.awaiting_sync, None
        if respond is None:
            return False
        respond(body)
        return True


class ClassicGroup:
    group_type: Final = GROUP_TYPE

    def __init__(self, group_id: str, *, now_ms: int) -> None:
        self.group_id: Final = group_id
        self.state = GroupState.EMPTY
        self.previous_state = GroupState.DEAD
        self.state_timestamp: int = now_ms
        """The wall-clock time at which the group entered its current state. The value is -1 if the group was loaded from an old record that
        has no timestamp.
        """
        self.generation = 0
        self.protocol_type: str | None = None
        self.protocol: str | None = None
        self.leader_id: str | None = None
        self.members: dict[str, ClassicMember] = {}
        """The members in join order. The first member is the leader."""
        self.pending_join: set[str] = set()
        """Member ids that were issued in MEMBER_ID_REQUIRED responses and have not been used in a JoinGroup request yet."""
        self.pending_sync: set[str] = set()
        """Members of this generation that have not sent a SyncGroup request yet."""
        self.new_member_added = False
        """Whether a member joined during the initial rebalance delay. If so, the delay is extended."""
        self.subscribed_topics: frozenset[str] | None = None
        """The topics that members subscribe to. The value is None if the group has no generation yet or the subscriptions cannot be
        decoded.
        """
        self._static: dict[str, str] = {}

    @classmethod
    def from_record(cls, group_id: str, value: GroupMetadataValue) -> ClassicGroup:
        """Restore the group from its last persisted generation.

        :raises DecodeError: when the record is inconsistent.
        """
        group = cls(group_id, now_ms=value.current_state_timestamp)
        group.state = GroupState.STABLE if value.members else GroupState.EMPTY
        group.generation = value.generation
        group.protocol_type = value.protocol_type or None
        group.protocol = (value.protocol or "") if value.members else value.protocol
        for member in value.members:
            if member.member_id in group.members or member.group_instance_id in group._static:
                raise DecodeError(f"group {group_id} contains member {member.member_id} twice")
            group.add(
                ClassicMember(
                    member.member_id,
                    member.group_instance_id,
                    member.client_id,
                    member.client_host,
                    member.session_timeout if member.rebalance_timeout == -1 else member.rebalance_timeout,
                    member.session_timeout,
                    value.protocol_type,
                    ((value.protocol or "", member.subscription),),
                    member.assignment,
                )
            )
        if value.leader in group.members:
            group.leader_id = value.leader
        group.subscribed_topics = group._subscribed_topics()
        return group

    @classmethod
    def of_consumers(cls, group_id: str, generation: int, members: Iterable[ClassicMember], *, now_ms: int) -> ClassicGroup:
        """Create a stable group from members that already have their assignments for this generation."""
        group = cls(group_id, now_ms=now_ms)
        for member in members:
            group.add(member)
        group.state = GroupState.STABLE
        group.generation = generation
        group.protocol = group.select_protocol()
        group.subscribed_topics = group._subscribed_topics()
        return group

    def to_record(self, assignments: Mapping[str, bytes]) -> GroupMetadataValue:
        """Build the group metadata record for the current generation."""
        return GroupMetadataValue(
            protocol_type=self.protocol_type or "",
            generation=self.generation,
            protocol=self.protocol,
            leader=self.leader_id,
            current_state_timestamp=self.state_timestamp,
            members=tuple(
                MemberMetadata(
                    member_id=member.member_id,
                    group_instance_id=member.instance_id,
                    client_id=member.client_id,
                    client_host=member.client_host,
                    rebalance_timeout=member.rebalance_timeout_ms,
                    session_timeout=member.session_timeout_ms,
                    subscription=member.metadata(self.protocol),
                    assignment=assignments[member.member_id],
                )
                for member in self.members.values()
            ),
        )

    # --- queries -------------------------------------------------------------------------------

    @property
    def is_empty(self) -> bool:
        return self.state is GroupState.EMPTY

    @property
    def is_unused(self) -> bool:
        """Whether the group has no members and no pending members."""
        return self.is_empty and not self.pending_join

    @property
    def can_rebalance(self) -> bool:
        return self.state in VALID_PREVIOUS[GroupState.PREPARING_REBALANCE]

    @property
    def awaiting_join_count(self) -> int:
        return sum(1 for member in self.members.values() if member.awaiting_join is not None)

    @property
    def has_all_members_joined(self) -> bool:
        return not self.pending_join and all(member.awaiting_join is not None for member in self.members.values())

    @property
    def rebalance_timeout_ms(self) -> int:
        """The longest rebalance timeout of all members."""
        return max((member.rebalance_timeout_ms for member in self.members.values()), default=0)

    @property
    def retention_start_ms(self) -> int | None:
        """The time from which the group's offset retention period is measured.

        -1 means that retention is measured from each offset's commit time. None means that offsets cannot expire in the group's current
        state.
        """
        if self.protocol_type is None:
            # A simple consumer group, which only stores offsets.
            return -1
        if self.is_empty:
            return self.state_timestamp
        if self.state is GroupState.STABLE and self.protocol_type == CONSUMER_PROTOCOL_TYPE and self.subscribed_topics is not None:
            # In a stable consumer group, offsets can still expire, but only for topics that the group no longer subscribes to.
            return -1
        return None

    def static_member_id(self, instance_id: str) -> str | None:
        """The id of the member with this instance id; None if there is none."""
        return self._static.get(instance_id)

    def not_yet_rejoined(self) -> Iterator[ClassicMember]:
        """Yield the members that have not rejoined yet."""
        return (member for member in self.members.values() if member.awaiting_join is None)

    def supports_protocols(self, protocol_type: str, names: Iterable[str]) -> bool:
        """Whether a member with these protocols could join."""
        names = set(names)
        if self.is_empty:
            return bool(protocol_type) and bool(names)
        return protocol_type == self.protocol_type and ((not self.members and bool(names)) or bool(names & self._common_protocols()))

    def is_subscribed_to(self, topic: str) -> bool:
        """Whether any member subscribes to a topic. If a consumer group's subscriptions are unknown, the result is True."""
        if self.subscribed_topics is not None:
            return topic in self.subscribed_topics
        return self.protocol_type == CONSUMER_PROTOCOL_TYPE

    def validate_member(self, member_id: str, instance_id: str | None) -> None:
        """Check that a request comes from a current member.

        :raises ApiError: UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID when another member has taken over the instance id.
        """
        if instance_id is not None:
            current = self._static.get(instance_id)
            if current is None:
                raise ApiError(Errors.UNKNOWN_MEMBER_ID)
            if current != member_id:
                raise ApiError(Errors.FENCED_INSTANCE_ID)
        if member_id not in self.members:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID)

    def validate_offset_commit(self, member_id: str, instance_id: str | None, generation: int, is_transactional: bool = False) -> None:
        """Check that an offset commit comes from the current owner of the partitions.

        Transactional producers may omit the member id, and may commit at any time.

        :raises ApiError: if the commit is not allowed.
        """
        if generation < 0 and self.is_empty:
            # The commit comes from an admin client, or from a consumer that uses manual partition assignment.
            return
        if generation >= 0 or member_id != UNKNOWN_MEMBER_ID or instance_id is not None:
            self.validate_member(member_id, instance_id)
            if generation != self.generation:
                raise ApiError(Errors.ILLEGAL_GENERATION)
        elif not is_transactional and not self.is_empty:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID)
        if not is_transactional and self.state is GroupState.COMPLETING_REBALANCE:
            # The member belongs to the new generation but has no assignment yet, so it does not own any partitions.
            raise ApiError(Errors.REBALANCE_IN_PROGRESS)

    def validate_offset_delete(self) -> None:
        """Check that the group's offsets can be deleted.

        :raises ApiError: NON_EMPTY_GROUP if the group has members and their subscribed topics are unknown.
        """
        if not self.is_empty and self.protocol_type != CONSUMER_PROTOCOL_TYPE:
            raise ApiError(Errors.NON_EMPTY_GROUP)

    def awaits_assignment_of(self, generation: int) -> bool:
        """Whether the group is waiting for this generation's assignment."""
        return self.state is GroupState.COMPLETING_REBALANCE and self.generation == generation

    # --- changes -------------------------------------------------------------------------------

    def transition_to(self, state: GroupState, *, now_ms: int) -> None:
        assert self.state in VALID_PREVIOUS[state], f"group {self.group_id} cannot go from {self.state} to {state}"
        self.previous_state = self.state
        self.state = state
        self.state_timestamp = now_ms

    def add(self, member: ClassicMember) -> None:
        """Add a member. The first member becomes the group leader."""
        assert member.member_id not in self.members, "member ids are unique"
        if member.instance_id is not None:
            assert member.instance_id not in self._static, "instance ids are unique"
            self._static[member.instance_id] = member.member_id
        if not self.members:
            self.protocol_type = member.protocol_type or None
        self.members[member.member_id] = member
        if self.leader_id is None:
            self.leader_id = member.member_id
        self.pending_join.discard(member.member_id)

    def remove(self, member_id: str) -> None:
        """Remove a member or a pending member id, if it exists."""
        member = self.members.pop(member_id, None)
        if member is not None and member.instance_id is not None:
            self._static.pop(member.instance_id, None)
        if self.leader_id == member_id:
            self.leader_id = next(iter(self.members), None)
        self.pending_join.discard(member_id)
        self.pending_sync.discard(member_id)

    def replace_static(self, instance_id: str, old_id: str, new_id: str) -> ClassicMember:
        """Give a static member a new id. Requests with the old id are fenced."""
        old = self.members.pop(old_id)
        fenced: JoinGroupResponse.Body = {"error_code": Errors.FENCED_INSTANCE_ID, "member_id": old_id, "protocol_name": None}
        old.answer_join(fenced)
        old.answer_sync({"error_code": Errors.FENCED_INSTANCE_ID})
        member = ClassicMember(
            new_id,
            instance_id,
            old.client_id,
            old.client_host,
            old.rebalance_timeout_ms,
            old.session_timeout_ms,
            old.protocol_type,
            old.protocols,
            old.assignment,
        )
        self.members[new_id] = member
        self._static[instance_id] = new_id
        if self.leader_id == old_id:
            self.leader_id = new_id
        self.pending_sync.discard(old_id)
        return member

    def elect_joined_leader(self) -> bool:
        """Choose a leader from the members that have joined. Return False if no member has joined."""
        if self.leader_id is None:
            return False
        if self.members[self.leader_id].awaiting_join is not None:
            return True
        for member in self.members.values():
            if member.awaiting_join is not None:
                self.leader_id = member.member_id
                return True
        return False

    def begin_next_generation(self, *, now_ms: int) -> None:
        """Complete the join phase and increment the generation. A group with members then selects a protocol and waits for the assignment.
        A group without members transitions to Empty.
        """
        self.generation += 1
        self.pending_sync.clear()
        self.protocol = self.select_protocol() if self.members else None
        self.subscribed_topics = self._subscribed_topics()
        self.transition_to(GroupState.COMPLETING_REBALANCE if self.members else GroupState.EMPTY, now_ms=now_ms)

    def assign(self, assignments: Mapping[str, bytes]) -> None:
        """Store each member's assignment."""
        for member in self.members.values():
            member.assignment = assignments.get(member.member_id, b"")

    def select_protocol(self) -> str:
        """Select the group's protocol by vote. Each member votes for one of the protocols that all members support. If there is a tie, the
        protocol that was voted for first wins.
        """
        candidates = self._common_protocols()
        votes = Counter(member.vote(candidates) for member in self.members.values())
        return votes.most_common(1)[0][0]

    def _common_protocols(self) -> frozenset[str]:
        names = [frozenset(name for name, _ in member.protocols) for member in self.members.values()]
        return names[0].intersection(*names[1:]) if names else frozenset()

    def _subscribed_topics(self) -> frozenset[str] | None:
        if self.protocol_type != CONSUMER_PROTOCOL_TYPE:
            return None
        topics: set[str] = set()
        for member in self.members.values():
            found = subscribed_topics(member.metadata(self.protocol))
            if found is None:
                return None
            topics |= found
        return frozenset(topics)
