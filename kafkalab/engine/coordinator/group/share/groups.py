"""Manages a shard's share groups. It handles heartbeats, and asks the share coordinator to initialize or delete share state.

A partition is assigned only after its share state is initialized. Each initialization or deletion is recorded in the group coordinator's
log before the share coordinator is called. After a failover, these records tell the new group coordinator which share state may exist.
"""

import uuid
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.gather import gather
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.consumer.assignors import Subscriber
from kafkalab.engine.coordinator.group.consumer.partitions import target_to_record
from kafkalab.engine.coordinator.group.consumer.target import topic_ids_of
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.coordinator.group.epochs.groups import EpochGroups
from kafkalab.engine.coordinator.group.epochs.settings import GroupSetting
from kafkalab.engine.coordinator.group.share.assignor import Place, assign_simple, by_topic, places_of
from kafkalab.engine.coordinator.group.share.group import ShareGroup, ShareMember
from kafkalab.engine.coordinator.share.state import UNSET, ShareState, StateAnswer
from kafkalab.engine.protocol import offsets_topic as records
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey

if TYPE_CHECKING:
    from kafkalab.engine.coordinator.share.client import ShareStateClient
    from kafkalab.engine.protocol.messages import ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse

Outcome = Callable[[Errors, Mapping[Place, Errors]], None]
"""A callback that receives the group-level error and the per-partition errors."""


class ShareGroups(EpochGroups[ShareGroup, ShareMember]):
    kind = ShareGroup
    new_member = ShareMember
    size_setting = "group.share.max.size"
    session_timeout = GroupSetting.SHARE_SESSION_TIMEOUT
    assignment_interval = GroupSetting.SHARE_ASSIGNMENT_INTERVAL

    def heartbeat(
        self,
        states: ShareStateClient,
        caller: Caller,
        request: ShareGroupHeartbeatRequest,
        respond: Respond[ShareGroupHeartbeatResponse.Body],
    ) -> None:
        """Handle a valid ShareGroupHeartbeat request. The response is sent once the member's new state is committed.

        :raises ApiError: when the member has to join again, or cannot join.
        """
        change = self._open(request.group_id, request.member_epoch)
        group, member_id = change.group, request.member_id
        body: ShareGroupHeartbeatResponse.Body = {"error_code": Errors.NONE, "member_id": member_id, "member_epoch": request.member_epoch}
        with self._undone_if_refused(change):
            if request.member_epoch < 0:
                cause = translatable("member {member} left").format(member=member_id)
                self.remove_members(change, [group.member(member_id)], cause)
                needs_states = False
            else:
                before = self._subscribe(change, caller, request)
                needs_states = not group.is_metadata_current
                after = self._assign(change, before)
                self.await_heartbeat(group, after)
                body["member_epoch"] = after.epoch
                body["heartbeat_interval"] = self._setting(group.group_id, GroupSetting.SHARE_HEARTBEAT_INTERVAL)
                # A member sends its subscription when it joins or recovers from an error. In both cases it needs its full assignment.
                if request.subscribed_topic_names is not None or after.assigned != before.assigned or request.member_epoch != before.epoch:
                    topics = after.assigned.items()
                    body["assignment"] = {
                        "topic_partitions": [{"topic_id": topic_id, "partitions": sorted(partitions)} for topic_id, partitions in topics]
                    }
                cause = translatable("the subscribed topics changed") if request.member_epoch else translatable("member {member} joined")
                cause = cause.format(member=member_id)
        self.append(change, lambda error: respond({"error_code": error} if error else body), cause)
        if needs_states and group.is_metadata_current and group.awaits is None:
            self._initialize_missing(states, group)

    def _replace_classic(self, change: Change[ShareGroup], classic: ClassicGroup) -> None:
        raise self.not_of_this_type(classic.group_id)

    def _subscribe(self, change: Change[ShareGroup], caller: Caller, request: ShareGroupHeartbeatRequest) -> ShareMember:
        """Store a member's metadata, and increment the group epoch if the assignment is outdated. Return the member's previous state."""
        group = change.group
        if group.awaits == "administration":
            raise ApiError(Errors.COORDINATOR_LOAD_IN_PROGRESS)
        self.refuse_if_full(group, request.member_id)
        before = self.member_before(change, request.member_id, None, is_joining=request.member_epoch == 0)
        self._check_epoch(before, request.member_epoch, owns_only_assigned=True)
        names = before.topic_names if request.subscribed_topic_names is None else frozenset(request.subscribed_topic_names)
        rack_id = before.rack_id if request.rack_id is None else request.rack_id
        member = replace(before, rack_id=rack_id, topic_names=names, client_id=caller.client_id, client_host=caller.client_host)
        if member != before:
            change.put(records.ShareGroupMemberMetadataKey(group.group_id, member.member_id), member.metadata_record())
        if names != before.topic_names or (not group.is_metadata_current and self._is_outdated(group)):
            self._next_epoch(change)
        return before

    def _is_outdated(self, group: ShareGroup) -> bool:
        """Whether topics have changed or partitions have been initialized since the last assignment."""
        names = group.subscribed_topics
        if self._topics.hash_of(names) != group.metadata_hash:
            return True
        topic_ids = topic_ids_of(names, self._topics.image)
        assigned = {place for target in group.targets.values() for place in places_of(target)}
        is_complete = all(place in assigned for place in places_of(group.initialized) if place[0] in topic_ids)
        return not is_complete and group.assignment_epoch >= group.epoch

    def _next_epoch(self, change: Change[ShareGroup]) -> None:
        group = change.group
        value = records.ShareGroupMetadataValue(epoch=group.epoch + 1, metadata_hash=self._topics.hash_of(group.subscribed_topics))
        change.put(records.ShareGroupMetadataKey(group.group_id), value)
        group.is_metadata_current = False

    def _assign(self, change: Change[ShareGroup], before: ShareMember) -> ShareMember:
        """Compute a new target assignment if one is due, and update the member's assignment from it."""
        group, image = change.group, self._topics.image
        group.is_metadata_current = True
        if group.assignment_epoch < group.epoch and self._may_assign(group):
            members = {
                name: Subscriber(topic_ids_of(subscriber.topic_names, image), group.target_of(name))
                for name, subscriber in group.members.items()
            }
            for member_id, target in assign_simple(members, group.initialized).items():
                if target != group.targets.get(member_id):
                    key = records.ShareGroupTargetAssignmentMemberKey(group.group_id, member_id)
                    change.put(key, records.TargetAssignment(topic_partitions=target_to_record(target)))
            metadata = records.TargetAssignmentMetadata(assignment_epoch=group.epoch, assignment_timestamp=self._clock.wall_ms())
            change.put(records.ShareGroupTargetAssignmentMetadataKey(group.group_id), metadata)
        member = after = group.members[before.member_id]
        if member.epoch != group.assignment_epoch:
            after = replace(member, epoch=group.assignment_epoch, previous_epoch=member.epoch)
        if after is not member or change.records:
            subscribed = topic_ids_of(member.topic_names, image)
            after = replace(
                after, assigned={key: partitions for key, partitions in group.target_of(member.member_id).items() if key in subscribed}
            )
        if after != member:
            change.put(records.ShareGroupCurrentMemberAssignmentKey(group.group_id, member.member_id), after.assignment_record())
        return after

    def remove_members(self, change: Change[ShareGroup], members: Sequence[ShareMember], cause: str) -> None:
        for member in members:
            self._delete_member(change, member)
        self._next_epoch(change)
        if (group := change.group).is_empty:
            # Reset the timestamp so that the next member to join gets an assignment without waiting for the assignment interval.
            metadata = records.TargetAssignmentMetadata(assignment_epoch=group.epoch, assignment_timestamp=0)
            change.put(records.ShareGroupTargetAssignmentMetadataKey(group.group_id), metadata)

    # --- states at the share coordinator ---------------------------------------------------------

    def _initialize_missing(self, states: ShareStateClient, group: ShareGroup) -> None:
        image = self._topics.image
        wanted = self._partitions_of(sorted(topic_ids_of(group.subscribed_topics, image)))
        missing = {(topic_id, partition): UNSET for topic_id, partition in wanted if partition not in group.initialized.get(topic_id, ())}
        if missing or not group.initialized.keys() <= image.topics_by_id.keys():
            group.awaits = "initialization"
            # Ignore the result. A failed initialization is retried on the next heartbeat.
            self._initialize(states, Change(group), missing, lambda error, errors: None)

    def alter_offsets(self, states: ShareStateClient, group_id: str, offsets: Mapping[Place, int], outcome: Outcome) -> None:
        """Reset an empty group to these start offsets, creating the group if necessary.

        :raises ApiError: if the group has members or is not a share group.
        """
        is_new = group_id not in self.by_id
        change = self._open(group_id, 0)
        if is_new and not offsets:
            change.undo()
            outcome(Errors.NONE, {})
            return
        _reserve(change.group)
        if UNSET in offsets.values():
            # Increment the group epoch. Otherwise the share coordinator would treat the offset reset as a retry of the original
            # initialization.
            self._next_epoch(change)
        self._initialize(states, change, offsets, outcome)

    def _initialize(self, states: ShareStateClient, change: Change[ShareGroup], offsets: Mapping[Place, int], outcome: Outcome) -> None:
        group = change.group
        initializing = {*places_of(group.initializing), *offsets}
        self._put_states(change, initializing, places_of(group.initialized), group.deleting - {topic_id for topic_id, _ in offsets})

        def finish(last: Change[ShareGroup], done: Collection[Place]) -> None:
            self._put_states(last, initializing.difference(done), {*places_of(group.initialized), *done}, group.deleting)

        asked = {place: ShareState(group.epoch, offset) for place, offset in offsets.items()}
        self._ask(states, ApiKey.INITIALIZE_SHARE_GROUP_STATE, change, asked, finish, outcome)

    def delete_offsets(self, states: ShareStateClient, group_id: str, topic_ids: Collection[uuid.UUID] | None, outcome: Outcome) -> None:
        """Delete an empty group's share state for some or all topics. Topics that have no share state are omitted from the result.

        :raises ApiError: if the group has members or is not a share group.
        """
        group = self.existing(group_id)
        _reserve(group)
        known = {*group.initializing, *group.initialized, *group.deleting}
        doomed = known if topic_ids is None else known.intersection(topic_ids)
        asked = dict.fromkeys(self._partitions_of(sorted(doomed)), ShareState())
        initializing, initialized = (
            [place for place in places_of(kind) if place[0] not in doomed] for kind in (group.initializing, group.initialized)
        )
        change = Change(group)
        self._put_states(change, initializing, initialized, group.deleting | doomed)

        def finish(last: Change[ShareGroup], done: Collection[Place]) -> None:
            failed = {topic_id for topic_id, _ in asked.keys() - done}
            self._put_states(last, initializing, initialized, group.deleting - doomed | failed)

        self._ask(states, ApiKey.DELETE_SHARE_GROUP_STATE, change, asked, finish, outcome)

    def _ask(
        self,
        states: ShareStateClient,
        api: ApiKey,
        change: Change[ShareGroup],
        asked: Mapping[Place, ShareState],
        finish: Callable[[Change[ShareGroup], Collection[Place]], None],
        outcome: Outcome,
    ) -> None:
        """Write the pending operation to the log, send the request to the share coordinators, and then write the result to the log."""
        group = change.group

        def call(place: Place, answer: Callable[[StateAnswer], None]) -> None:
            states.call(api, SharePartitionKey(group.group_id, *place), asked[place], answer, lambda: self._context.is_active)

        def answered(answers: Mapping[Place, StateAnswer]) -> None:
            if not self._context.is_active:
                end({}, Errors.NOT_COORDINATOR)
                return
            last = Change(group)
            finish(last, [place for place, answer in answers.items() if not answer.error])
            self.append(last, partial(end, {place: answer.error for place, answer in answers.items()}), "")

        def end(errors: Mapping[Place, Errors], error: Errors) -> None:
            group.awaits, group.is_metadata_current = None, False
            outcome(error, errors)

        self.append(change, lambda error: end({}, error) if error else gather(asked, call, answered), "")

    def _partitions_of(self, topic_ids: Iterable[uuid.UUID]) -> list[Place]:
        topics = filter(None, map(self._topics.image.topic_by_id, topic_ids))
        return [(topic.topic_id, partition) for topic in topics for partition in topic.partitions]

    def _put_states(
        self, change: Change[ShareGroup], initializing: Iterable[Place], initialized: Iterable[Place], deleting: Iterable[uuid.UUID]
    ) -> None:
        """Record which share partitions are initializing or initialized, and which topics are having their share state deleted. Topics that
        no longer exist are omitted, because the share coordinator cleans up their state automatically.
        """
        name_of = self._topics.image.topic_name

        def named(places: Iterable[Place]) -> tuple[records.NamedPartitions, ...]:
            return tuple(
                records.NamedPartitions(topic_id=topic_id, topic_name=name, partitions=tuple(sorted(partitions)))
                for topic_id, partitions in by_topic(sorted(places)).items()
                if (name := name_of(topic_id))
            )

        value = records.ShareGroupStatePartitionMetadataValue(
            initializing_topics=named(initializing),
            initialized_topics=named(initialized),
            deleting_topics=tuple(
                records.TopicName(topic_id=topic_id, topic_name=name) for topic_id in sorted(deleting) if (name := name_of(topic_id))
            ),
        )
        key = records.ShareGroupStatePartitionMetadataKey(change.group.group_id)
        if value != change.group.records.get(key):
            change.put(key, value)


def _reserve(group: ShareGroup) -> None:
    """Prevent members from joining while an admin operation changes the group's share state."""
    if group.members:
        raise ApiError(Errors.NON_EMPTY_GROUP, "The group is not empty.")
    if group.awaits is not None:
        raise ApiError(Errors.COORDINATOR_LOAD_IN_PROGRESS)
    group.awaits = "administration"
