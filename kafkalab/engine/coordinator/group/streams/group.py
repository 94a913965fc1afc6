"""The state of a streams group. Most of it is derived from the group's records. Some data from member heartbeats, such as task offsets, is
kept only in memory.
"""

from collections.abc import Mapping
from typing import Final

from kafkalab.engine.coordinator.group.epochs.group import INITIAL_EPOCH, EpochGroup
from kafkalab.engine.coordinator.group.offset_commit import PartitionOffset
from kafkalab.engine.coordinator.group.streams.assignor import Task, TaskRoles
from kafkalab.engine.coordinator.group.streams.member import NO_TASKS, StreamsMember, roles_of
from kafkalab.engine.coordinator.group.streams.states import StreamsGroupState
from kafkalab.engine.coordinator.group.streams.topology import ConfiguredTopology, StreamsStatus, StreamsStatusCode, sources_of
from kafkalab.engine.protocol.offsets_topic import (
    StreamsGroupCurrentMemberAssignmentKey,
    StreamsGroupCurrentMemberAssignmentValue,
    StreamsGroupMemberMetadataKey,
    StreamsGroupMemberMetadataValue,
    StreamsGroupMetadataKey,
    StreamsGroupMetadataValue,
    StreamsGroupTargetAssignmentMemberKey,
    StreamsGroupTargetAssignmentMemberValue,
    StreamsGroupTargetAssignmentMetadataKey,
    StreamsGroupTopologyKey,
    StreamsGroupTopologyValue,
    Subtopology,
    TargetAssignmentMetadata,
)
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue
from kafkalab.engine.telemetry.streams import ProcessorFacts

StreamsGroupKey = (
    StreamsGroupMetadataKey
    | StreamsGroupTopologyKey
    | StreamsGroupMemberMetadataKey
    | StreamsGroupTargetAssignmentMetadataKey
    | StreamsGroupTargetAssignmentMemberKey
    | StreamsGroupCurrentMemberAssignmentKey
)
"""The key types of streams group records."""
_NO_METADATA: Final = StreamsGroupMetadataValue(epoch=INITIAL_EPOCH, metadata_hash=0)


class StreamsGroup(EpochGroup[StreamsMember]):
    group_type = protocol_type = "streams"
    metadata_key = StreamsGroupMetadataKey
    member_keys = (StreamsGroupCurrentMemberAssignmentKey, StreamsGroupTargetAssignmentMemberKey, StreamsGroupMemberMetadataKey)

    def __init__(self, group_id: str) -> None:
        super().__init__(group_id)
        self.metadata = _NO_METADATA
        self.topology: StreamsGroupTopologyValue | None = None
        self.subtopologies: Mapping[str, Subtopology] = {}
        self.targets: dict[str, TaskRoles] = {}
        self._readers: Mapping[str, str] = {}  # source topic -> id of the subtopology that reads it
        self._topics: frozenset[str] = frozenset()
        self._holders: dict[Task, dict[str, bool]] = {}  # task -> member id -> whether the task is active on that member
        self._state: StreamsGroupState | None = None

        # The remaining fields are not persisted. As in Kafka, heartbeats rebuild them after a failover.
        self.configured: ConfiguredTopology | None = None
        self.configured_hash = 0
        """The hash of the topic metadata that ``configured`` was derived from."""
        self.problem: StreamsStatus | None = None
        """The reason why the group is not ready, as last reported to its members."""
        self.description: tuple[ProcessorFacts, ...] | None = None
        self.wants_description = True
        self.shutdown_requester: str | None = None
        self.endpoints_epoch = 0
        """The epoch of the group's endpoint information. It is updated whenever a member with an endpoint changes."""
        self.offsets: dict[str, Mapping[Task, int]] = {}
        self.end_offsets: dict[str, Mapping[Task, int]] = {}

    def replay(self, key: RecordKey, value: RecordValue | None) -> RecordValue | None:
        self._state = None
        match key:
            case StreamsGroupMetadataKey():
                assert value is None or isinstance(value, StreamsGroupMetadataValue)
                self.metadata = value or _NO_METADATA
                self.epoch, self.metadata_hash = self.metadata.epoch, self.metadata.metadata_hash
            case StreamsGroupTopologyKey():
                assert value is None or isinstance(value, StreamsGroupTopologyValue)
                self._set_topology(value)
            case StreamsGroupMemberMetadataKey():
                assert value is None or isinstance(value, StreamsGroupMemberMetadataValue)
                member = self.members.get(key.member_id) or StreamsMember(member_id=key.member_id)
                self._put(key.member_id, None if value is None else member.with_metadata(value))
            case StreamsGroupCurrentMemberAssignmentKey():
                assert value is None or isinstance(value, StreamsGroupCurrentMemberAssignmentValue)
                if value is not None or key.member_id in self.members:
                    member = self.members.get(key.member_id) or StreamsMember(member_id=key.member_id)
                    self._put(key.member_id, member.with_assignment(value))
            case StreamsGroupTargetAssignmentMetadataKey():
                assert value is None or isinstance(value, TargetAssignmentMetadata)
                self.assignment_epoch = INITIAL_EPOCH if value is None else value.assignment_epoch
                self.assignment_timestamp = 0 if value is None else value.assignment_timestamp
            case StreamsGroupTargetAssignmentMemberKey():
                assert value is None or isinstance(value, StreamsGroupTargetAssignmentMemberValue)
                if value is None:
                    self.targets.pop(key.member_id, None)
                else:
                    self.targets[key.member_id] = roles_of(value.active_tasks, value.standby_tasks, value.warmup_tasks)
        return super().replay(key, value)

    def _set_topology(self, topology: StreamsGroupTopologyValue | None) -> None:
        parts = () if topology is None else topology.subtopologies
        self.topology, self.configured = topology, None
        self.subtopologies = {part.subtopology_id: part for part in sorted(parts, key=lambda part: part.subtopology_id)}
        self._readers = {topic: part.subtopology_id for part in parts for topic in sources_of(part)}
        self._topics = frozenset(self._readers).union(topic.name for part in parts for topic in part.state_changelog_topics)

    def _put(self, member_id: str, member: StreamsMember | None) -> None:
        old = self.members.get(member_id)
        for task in () if old is None else frozenset().union(*old.held):
            del self._holders[task][member_id]
        super()._put(member_id, member)
        if member is None:
            self.offsets.pop(member_id, None)
            self.end_offsets.pop(member_id, None)
            if not self.members:
                self.shutdown_requester = None
        else:
            held = member.held
            for task in frozenset().union(*held):
                self._holders.setdefault(task, {})[member_id] = task in held.active
        served = [None if state is None or state.endpoint is None else (state.endpoint, state.assigned) for state in (old, member)]
        self.endpoints_epoch += served[0] != served[1]

    # --- queries -------------------------------------------------------------------------------

    @property
    def state(self) -> StreamsGroupState:
        if self._state is None:
            self._state = self._current_state()
        return self._state

    def _current_state(self) -> StreamsGroupState:
        if not self.members:
            return StreamsGroupState.EMPTY
        if self.topology is None or self.topology.epoch != self.metadata.validated_topology_epoch:
            return StreamsGroupState.NOT_READY
        if self.epoch > self.assignment_epoch:
            return StreamsGroupState.ASSIGNING
        if all(member.has_reached(self.assignment_epoch) for member in self.members.values()):
            return StreamsGroupState.STABLE
        return StreamsGroupState.RECONCILING

    @property
    def subscribed_topics(self) -> frozenset[str]:
        return self._topics

    @property
    def statuses(self) -> list[StreamsStatus]:
        """The group statuses to include in every member's heartbeat response."""
        statuses = [] if self.problem is None else [self.problem]
        if member := self.shutdown_requester:
            detail = f"Streams group member {member} encountered a fatal error and requested a shutdown for the entire application."
            statuses.append(StreamsStatus(StreamsStatusCode.SHUTDOWN_APPLICATION, detail))
        return statuses

    def target_of(self, member_id: str) -> TaskRoles:
        return self.targets.get(member_id, NO_TASKS)

    def is_blocked(self, member: StreamsMember, task: Task, is_active: bool) -> bool:
        """Whether a member must wait for another member to release a task. A task can have only one active owner. Each process can also
        hold only one copy of a task, because its threads share a state directory.
        """
        return any(
            (is_active and is_active_there) or self.members[holder].process_id == member.process_id
            for holder, is_active_there in self._holders.get(task, {}).items()
            if holder != member.member_id
        )

    def tombstone_keys(self) -> list[RecordKey]:
        # Always write a tombstone for the target assignment, even if the group never had a target assignment. Otherwise, Kafka fails when
        # it replays the tombstone for the group itself.
        members = [key for kind in self.member_keys for key in self.records if type(key) is kind]
        last = (StreamsGroupTargetAssignmentMetadataKey, StreamsGroupMetadataKey, StreamsGroupTopologyKey)
        return [*members, *(key(self.group_id) for key in last)]

    def is_subscribed_to(self, topic: str) -> bool:
        return bool(self.members) and topic in self._readers

    def owned_since(self, member: StreamsMember, partition: PartitionOffset) -> int | None:
        topic, number = partition.topic_partition
        return member.active_since.get((self._readers[topic], number)) if topic in self._readers else None
