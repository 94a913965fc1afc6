"""Manages a shard's streams groups. Heartbeats work as in consumer groups, except that members send a topology instead of a subscription:

1. The member and the topology are stored. If a member, topic or config has changed, the group epoch is incremented.
2. If the target assignment is older than the group epoch, it is recomputed. It stays empty until all topics are ready.
3. The member is reconciled towards its target assignment.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.coordinator.group.epochs.groups import EpochGroups
from kafkalab.engine.coordinator.group.epochs.member import STATIC_LEFT
from kafkalab.engine.coordinator.group.epochs.settings import GroupSetting
from kafkalab.engine.coordinator.group.streams.assignor import TaskCandidate, TaskRoles, assign
from kafkalab.engine.coordinator.group.streams.describe import partitions_by_endpoint, task_lists
from kafkalab.engine.coordinator.group.streams.description import processors_of
from kafkalab.engine.coordinator.group.streams.group import StreamsGroup
from kafkalab.engine.coordinator.group.streams.member import NO_TASKS, StreamsMember, by_subtopology, roles_of
from kafkalab.engine.coordinator.group.streams.requests import invalid, key_values
from kafkalab.engine.coordinator.group.streams.topology import ConfiguredTopology, StreamsStatus, StreamsStatusCode, configure
from kafkalab.engine.protocol.offsets_topic import (
    InternalTopic,
    KeyValue,
    StreamsEndpoint,
    StreamsGroupCurrentMemberAssignmentKey,
    StreamsGroupMemberMetadataKey,
    StreamsGroupMetadataKey,
    StreamsGroupTargetAssignmentMemberKey,
    StreamsGroupTargetAssignmentMemberValue,
    StreamsGroupTargetAssignmentMetadataKey,
    StreamsGroupTopologyKey,
    StreamsGroupTopologyValue,
    TargetAssignmentMetadata,
    Tasks,
)

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        StreamsGroupHeartbeatRequest,
        StreamsGroupHeartbeatResponse,
        StreamsGroupTopologyDescriptionUpdateRequest,
    )

TAGS_STATUS_FROM: Final = 1
"""The first heartbeat version that can report missing client tags. Older clients are not sent this status, because they fail on status
codes that they do not recognize.
"""
_LEGACY_RECOVERY_LAG_MAX: Final = 2**31 - 1
"""Version 0 of the heartbeat has only 32 bits for the setting."""
UNCHANGED: Final[StreamsGroupHeartbeatResponse.Body] = {
    "active_tasks": None,
    "standby_tasks": None,
    "warmup_tasks": None,
    "partitions_by_user_endpoint": None,
}
"""The response fields for an unchanged assignment. They must be set to null explicitly. If they were omitted, they would be encoded as
empty lists, which would revoke the member's tasks.
"""
CreateTopics = Callable[[Sequence[InternalTopic]], str]
"""A callback that requests the creation of internal topics on behalf of the client. It returns the failure reason, if any."""


class StreamsGroups(EpochGroups[StreamsGroup, StreamsMember]):
    kind = StreamsGroup
    new_member = StreamsMember
    size_setting = "group.streams.max.size"
    session_timeout = GroupSetting.STREAMS_SESSION_TIMEOUT
    assignment_interval = GroupSetting.STREAMS_ASSIGNMENT_INTERVAL

    def heartbeat(
        self,
        caller: Caller,
        request: StreamsGroupHeartbeatRequest,
        topology: StreamsGroupTopologyValue | None,
        create_topics: CreateTopics,
        respond: Respond[StreamsGroupHeartbeatResponse.Body],
    ) -> None:
        """Handle a valid StreamsGroupHeartbeat request. The response is sent once the member's new state is committed.

        :raises ApiError: when the member has to join again, or cannot join.
        """
        change = self._open(request.group_id, request.member_epoch)
        with self._undone_if_refused(change):
            if request.member_epoch < 0:
                body, cause = self._leave(change, request)
            else:
                body, cause = self._beat(change, caller, request, topology, create_topics)
        self.append(change, lambda error: respond(UNCHANGED | ({"error_code": error} if error else body)), cause)

    def _replace_classic(self, change: Change[StreamsGroup], classic: ClassicGroup) -> None:
        """Convert a classic group to a streams group, keeping its committed offsets. The Streams application must be stopped before it can
        switch protocols.
        """
        if not classic.is_empty:
            raise self.not_of_this_type(classic.group_id)
        super()._replace_classic(change, classic)

    def _beat(
        self,
        change: Change[StreamsGroup],
        caller: Caller,
        request: StreamsGroupHeartbeatRequest,
        topology: StreamsGroupTopologyValue | None,
        create_topics: CreateTopics,
    ) -> tuple[StreamsGroupHeartbeatResponse.Body, str]:
        group, member_id, is_joining = change.group, request.member_id, request.member_epoch == 0
        is_first = group.is_empty
        if is_joining and group.static_member(request.instance_id) is None:
            self.refuse_if_full(group, member_id)
        reported = None
        if request.active_tasks is not None:
            reported = roles_of(request.active_tasks, request.standby_tasks or (), request.warmup_tasks or ())
        before = self.member_before(change, member_id, request.instance_id, is_joining=is_joining)
        self._check_epoch(before, request.member_epoch, owns_only_assigned=before.owns_only_assigned(reported))
        _store_topology(change, topology)
        has_member_changed = _store_member(change, before, _updated(before, caller, request))
        configured = self._update_epoch(change, needs_assignment=has_member_changed)
        if configured.problem is None and reported is not None:
            _check_tasks(reported, configured)

        if is_first:
            group.description, group.wants_description = None, True
            if delay_ms := self._setting(group.group_id, GroupSetting.STREAMS_INITIAL_DELAY):
                self._timers.schedule(("initial delay", group.group_id), delay_ms, lambda: self._end_initial_delay(group))
        self._store_heartbeat_state(group, request, configured, create_topics)
        delay = self._update_target(change)
        member = group.members[member_id]
        after = member.reconciled(
            group.target_of(member_id),
            group.assignment_epoch,
            reported,
            lambda task, is_active: group.is_blocked(member, task, is_active),
        )
        if after != member:
            change.put(StreamsGroupCurrentMemberAssignmentKey(group.group_id, member_id), after.assignment_record())
            self._watch_revocation(group, after)
        self.await_heartbeat(group, after)

        body = self._response(group, after, request, caller.version, delay)
        # Also resend the assignment if the tasks that the member reports do not match it, because the member may have missed an earlier
        # response.
        if is_joining or after.assigned != before.assigned or reported not in (None, after.assigned):
            body |= task_lists(after.assigned)
        if group.problem is not None:
            return body, group.problem.detail
        if is_joining:
            return body, translatable("member {member} joined").format(member=after.name)
        return body, translatable("the topology's topics or the group's configs changed")

    def _response(
        self, group: StreamsGroup, member: StreamsMember, request: StreamsGroupHeartbeatRequest, version: int, delay: str
    ) -> StreamsGroupHeartbeatResponse.Body:
        assert group.topology is not None, "it has been configured"
        statuses = []
        is_stale = member.topology_epoch < group.topology.epoch
        if is_stale:
            detail = f"The member's topology epoch {member.topology_epoch} is behind the group's topology epoch {group.topology.epoch}."
            statuses.append(StreamsStatus(StreamsStatusCode.STALE_TOPOLOGY, detail))
        if delay:
            statuses.append(StreamsStatus(StreamsStatusCode.ASSIGNMENT_DELAYED, f"Assignment delayed due to the configured {delay}."))
        statuses += group.statuses
        keys = {tag.key for tag in member.tags}
        if version >= TAGS_STATUS_FROM and (missing := [key for key in self._tags(group) if key not in keys]):
            detail = (
                f"Missing required client tags for rack-aware standby assignment: [{', '.join(missing)}]. "
                "Configure them via 'client.tag.<tagKey>' in your Streams config."
            )
            statuses.append(StreamsStatus(StreamsStatusCode.MISSING_CLIENT_TAGS, detail))
        knows_endpoints = request.endpoint_information_epoch == group.endpoints_epoch
        recovery_lag = self._setting(group.group_id, GroupSetting.STREAMS_RECOVERY_LAG)
        return {
            "error_code": Errors.NONE,
            "member_id": member.member_id,
            "member_epoch": member.epoch,
            "heartbeat_interval": self._setting(group.group_id, GroupSetting.STREAMS_HEARTBEAT_INTERVAL),
            "task_offset_interval": self._setting(group.group_id, GroupSetting.STREAMS_TASK_OFFSET_INTERVAL),
            "acceptable_recovery_lag": recovery_lag,
            "acceptable_recovery_lag_legacy": min(recovery_lag, _LEGACY_RECOVERY_LAG_MAX),
            "status": [{"status_code": code, "status_detail": detail} for code, detail in statuses],
            # Also ask each joining member for a topology description. A new application instance may use different processors even if its
            # topics are unchanged.
            "topology_description_required": not is_stale and (group.wants_description or request.member_epoch == 0),
            "endpoint_information_epoch": group.endpoints_epoch,
            "partitions_by_user_endpoint": None if knows_endpoints else partitions_by_endpoint(group, self._topics.image),
        }

    def _tags(self, group: StreamsGroup) -> tuple[str, ...]:
        """Return the client tags that members are expected to provide. As in Kafka 4.4, the assignor does not use the tags yet."""
        return GroupSetting.STREAMS_TAGS.list_for(group.group_id, self._config, self._topics.image)

    def _store_heartbeat_state(
        self, group: StreamsGroup, request: StreamsGroupHeartbeatRequest, configured: ConfiguredTopology, create_topics: CreateTopics
    ) -> None:
        """Store the task offsets and shutdown requests from a heartbeat. These are kept only in memory. Also request the creation of any
        missing internal topics.
        """
        problem = configured.problem
        if problem is not None and configured.missing_topics and (failure := create_topics(configured.missing_topics)):
            problem = problem._replace(detail=f"{problem.detail}; {failure}")
        if problem != group.problem or request.shutdown_application:
            self.telemetry.touch(group)
        group.problem = problem
        if request.shutdown_application:
            group.shutdown_requester = group.shutdown_requester or request.member_id
        for kept, sent in ((group.offsets, request.task_offsets), (group.end_offsets, request.task_end_offsets)):
            if sent is not None:
                known = (entry for entry in sent if 0 <= entry.partition < configured.task_counts.get(entry.subtopology_id, 0))
                kept[request.member_id] = {(entry.subtopology_id, entry.partition): entry.offset for entry in known}
                self.telemetry.touch(group)

    def store_description(self, request: StreamsGroupTopologyDescriptionUpdateRequest) -> None:
        """Handle a StreamsGroupTopologyDescriptionUpdate request.

        :raises ApiError: if the sender is not a member running the group's current topology, or the description is invalid or too large.
        """
        group = self.existing(request.group_id)
        group.member(request.member_id)
        epoch = -1 if group.topology is None else group.topology.epoch
        if request.topology_epoch != epoch:
            raise invalid(f"Topology epoch {request.topology_epoch} does not match the group's current topology epoch {epoch}.")
        # Stop asking members for a topology description, even if this description turns out to be invalid. Every other member would send
        # the same description.
        group.wants_description = False
        group.description = processors_of(request.topology_description)
        self.telemetry.touch(group)

    # --- epochs and assignments ------------------------------------------------------------------

    def _update_epoch(self, change: Change[StreamsGroup], *, needs_assignment: bool) -> ConfiguredTopology:
        """Check the topology against the topic metadata, and increment the group epoch if anything that affects the assignment has
        changed.
        """
        group, image = change.group, self._topics.image
        if group.topology is None:
            raise ApiError(Errors.FENCED_MEMBER_EPOCH, "The group has no topology. The member must abandon all its tasks and rejoin.")
        if group.configured is None or not group.is_metadata_current:
            metadata_hash = self._topics.hash_of(group.subscribed_topics)
            if group.configured is None or metadata_hash != group.configured_hash:
                group.configured = configure(
                    group.topology, lambda name: None if (topic := image.topic(name)) is None else len(topic.partitions)
                )
                group.configured_hash = metadata_hash
                self.telemetry.touch(group)
            group.is_metadata_current = True
        standbys = str(self._setting(group.group_id, GroupSetting.STREAMS_STANDBY_REPLICAS))
        configs = {"num.standby.replicas": standbys, "rack.aware.assignment.tags": ",".join(self._tags(group))}
        metadata = replace(
            group.metadata,
            metadata_hash=group.configured_hash,
            validated_topology_epoch=group.topology.epoch if group.configured.problem is None else -1,
            last_assignment_configs=tuple(KeyValue(key=key, value=value) for key, value in configs.items() if value),
        )
        if needs_assignment or metadata != group.metadata:
            change.put(StreamsGroupMetadataKey(group.group_id), replace(metadata, epoch=group.epoch + 1))
        return group.configured

    def _update_target(self, change: Change[StreamsGroup]) -> str:
        """Compute a new target assignment if needed. If the computation has to be delayed, return the reason."""
        group, configured = change.group, change.group.configured
        if self._timers.is_scheduled(("initial delay", group.group_id)):
            return "initial rebalance delay"
        if group.assignment_epoch >= group.epoch or configured is None:
            return ""
        if not self._may_assign(group):
            return "assignment interval"
        targets = dict.fromkeys(group.members, NO_TASKS)
        if configured.problem is None:
            targets = assign(
                {
                    member_id: TaskCandidate(member.process_id, group.target_of(member_id), group.offsets.get(member_id, {}))
                    for member_id, member in group.members.items()
                },
                configured.task_counts,
                {name for name, part in group.subtopologies.items() if part.state_changelog_topics},
                standby_replicas=self._setting(group.group_id, GroupSetting.STREAMS_STANDBY_REPLICAS),
            )
        for member_id, target in targets.items():
            if target != group.targets.get(member_id):
                active, standby, warmup = (
                    tuple(Tasks(subtopology_id=name, partitions=numbers) for name, numbers in by_subtopology(tasks)) for tasks in target
                )
                value = StreamsGroupTargetAssignmentMemberValue(active_tasks=active, standby_tasks=standby, warmup_tasks=warmup)
                change.put(StreamsGroupTargetAssignmentMemberKey(group.group_id, member_id), value)
        metadata = TargetAssignmentMetadata(assignment_epoch=group.epoch, assignment_timestamp=self._clock.wall_ms())
        change.put(StreamsGroupTargetAssignmentMetadataKey(group.group_id), metadata)
        return ""

    def _end_initial_delay(self, group: StreamsGroup) -> None:
        # If the topic metadata has changed, defer the assignment to the next heartbeat, which revalidates the topics.
        if self.by_id.get(group.group_id) is group and group.members and group.is_metadata_current:
            change = Change(group)
            self._update_target(change)
            self.append(change, lambda error: None, "")

    # --- leaving -------------------------------------------------------------------------------

    def _leave(self, change: Change[StreamsGroup], request: StreamsGroupHeartbeatRequest) -> tuple[StreamsGroupHeartbeatResponse.Body, str]:
        group = change.group
        member = self.member_before(change, request.member_id, request.instance_id, is_joining=False)
        cause = translatable("member {member} left").format(member=member.name)
        if request.shutdown_application:
            group.shutdown_requester = group.shutdown_requester or member.member_id
        if request.member_epoch == STATIC_LEFT:
            self._leave_temporarily(change, member)
        else:
            self.remove_members(change, [member], cause)
        return {"error_code": Errors.NONE, "member_id": member.member_id, "member_epoch": request.member_epoch, "status": ()}, cause

    def _leave_temporarily(self, change: Change[StreamsGroup], member: StreamsMember) -> None:
        # A static member keeps its tasks when it leaves, because it may rejoin with a new member id before its session expires. It will
        # rejoin with epoch 0, so reset each task's assignment epoch to 0.
        left = replace(member, epoch=STATIC_LEFT, revoking=NO_TASKS, active_since=dict.fromkeys(member.assigned.active, 0))
        change.put(StreamsGroupCurrentMemberAssignmentKey(change.group.group_id, member.member_id), left.assignment_record())

    def _close_member(self, change: Change[StreamsGroup], member: StreamsMember, cause: str) -> None:
        if member.instance_id is None:
            self.remove_members(change, [member], cause)
        else:
            self._leave_temporarily(change, member)

    def remove_members(self, change: Change[StreamsGroup], members: Sequence[StreamsMember], cause: str) -> None:
        group = change.group
        for member in members:
            self._delete_member(change, member)
        change.put(StreamsGroupMetadataKey(group.group_id), replace(group.metadata, epoch=group.epoch + 1))
        if group.is_empty:
            # Reset the timestamp so that the next member to join gets an assignment without waiting for the assignment interval.
            metadata = TargetAssignmentMetadata(assignment_epoch=group.epoch, assignment_timestamp=0)
            change.put(StreamsGroupTargetAssignmentMetadataKey(group.group_id), metadata)


def _updated(before: StreamsMember, caller: Caller, request: StreamsGroupHeartbeatRequest) -> StreamsMember:
    """Return a copy of the member updated from a heartbeat request. Null request fields leave the current values unchanged."""
    sent = request.user_endpoint
    kept_endpoint = before.endpoint if request.member_epoch else None
    return replace(
        before,
        instance_id=request.instance_id or before.instance_id,
        rack_id=request.rack_id or before.rack_id,
        client_id=caller.client_id,
        client_host=caller.client_host,
        rebalance_timeout_ms=before.rebalance_timeout_ms if request.rebalance_timeout == -1 else request.rebalance_timeout,
        topology_epoch=before.topology_epoch if request.topology is None else request.topology.epoch,
        process_id=before.process_id if request.process_id is None else request.process_id,
        endpoint=kept_endpoint if sent is None else StreamsEndpoint(host=sent.host, port=sent.port),
        tags=before.tags if request.client_tags is None else key_values(sorted(request.client_tags, key=lambda tag: tag.key)),
    )


def _store_member(change: Change[StreamsGroup], before: StreamsMember, member: StreamsMember) -> bool:
    """Store the member and return whether a new assignment is needed. A change to a static member's host or client id does not require a
    new assignment.
    """
    is_new = member.member_id not in change.group.members
    if member == before and not is_new:
        return False
    change.put(StreamsGroupMemberMetadataKey(change.group.group_id, member.member_id), member.metadata_record())
    inputs = [(state.topology_epoch, state.rack_id, state.tags, state.process_id) for state in (before, member)]
    return is_new or member.instance_id is None or inputs[0] != inputs[1]


def _store_topology(change: Change[StreamsGroup], sent: StreamsGroupTopologyValue | None) -> None:
    group = change.group
    if sent is None:
        return
    if group.topology is None:
        change.put(StreamsGroupTopologyKey(group.group_id), sent)
    elif sent.epoch >= group.topology.epoch:
        if sent.epoch > group.topology.epoch or {part.subtopology_id: part for part in sent.subtopologies} != group.subtopologies:
            raise invalid("Topology updates are not supported yet.")


def _check_tasks(reported: TaskRoles, configured: ConfiguredTopology) -> None:
    for name, partition in sorted(frozenset().union(*reported)):
        count = configured.task_counts.get(name)
        if count is None:
            raise invalid(f"Subtopology {name} does not exist in the topology.")
        if not 0 <= partition < count:
            raise invalid(f"Task {partition} for subtopology {name} is invalid. Number of tasks for this subtopology: {count}")
