"""Manages a shard's consumer groups: heartbeats, sessions and assignments.

A heartbeat is handled in three steps. The records from all steps are written to the log together.

1. The member's subscription is updated. If the subscription or a topic has changed, the group epoch is incremented.
2. If the target assignment is older than the group epoch, the assignor computes a new one.
3. The member is reconciled towards its target assignment.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import random_uuid, uuid_to_text
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.consumer.assignors import configured_assignors
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.consumer.migration import can_downgrade, downgrade, refuse_upgrade, upgrade
from kafkalab.engine.coordinator.group.consumer.partitions import NOTHING_OWNED
from kafkalab.engine.coordinator.group.consumer.reconciliation import Reported, reconcile
from kafkalab.engine.coordinator.group.consumer.regular_expressions import RegexRefresh, Resolution, check_regex
from kafkalab.engine.coordinator.group.consumer.target import topic_ids_of, update_target
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.coordinator.group.epochs.groups import EpochGroups
from kafkalab.engine.coordinator.group.epochs.member import STATIC_LEFT
from kafkalab.engine.coordinator.group.epochs.settings import GroupSetting
from kafkalab.engine.protocol.offsets_topic import (
    ConsumerGroupCurrentMemberAssignmentKey,
    ConsumerGroupMemberMetadataKey,
    ConsumerGroupMetadataKey,
    ConsumerGroupPartitionMetadataKey,
    ConsumerGroupRegularExpressionKey,
    ConsumerGroupTargetAssignmentMetadataKey,
    GroupMetadata,
    TargetAssignmentMetadata,
)

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse


class ConsumerGroups(EpochGroups[ConsumerGroup, ConsumerMember]):
    kind = ConsumerGroup
    new_member = ConsumerMember
    size_setting = "group.consumer.max.size"
    session_timeout = GroupSetting.SESSION_TIMEOUT
    assignment_interval = GroupSetting.ASSIGNMENT_INTERVAL
    repeats_assignments = False
    """See ``NodeSpec.repeats_assignments``."""

    @cached_property
    def _regexes(self) -> RegexRefresh:
        return RegexRefresh(self._topics, self._timers, self._config, self._clock, on_resolved=self._store_resolution)

    # --- ConsumerGroupHeartbeat ------------------------------------------------------------------

    def heartbeat(
        self, caller: Caller, request: ConsumerGroupHeartbeatRequest, respond: Respond[ConsumerGroupHeartbeatResponse.Body]
    ) -> None:
        """Handle a valid ConsumerGroupHeartbeat request. The response is sent once the member's new state is committed.

        :raises ApiError: when the member has to join again, or cannot join.
        """
        change = self._open(request.group_id, request.member_epoch)
        with self._undone_if_refused(change):
            body, cause = self._leave(change, request) if request.member_epoch < 0 else self._beat(change, caller, request)
        self.append(change, lambda error: respond({"error_code": error} if error else body), cause)

    def _replace_classic(self, change: Change[ConsumerGroup], classic: ClassicGroup) -> None:
        """Convert a classic group to a consumer group when a member joins using the consumer protocol.

        :raises ApiError: GROUP_ID_NOT_FOUND if the group has members and cannot be upgraded.
        """
        super()._replace_classic(change, classic)
        if not classic.is_empty:
            refuse_upgrade(classic, self._config)
            upgrade(change, classic, self._topics)

        def follow_up() -> None:
            for member in change.group.members.values():
                if member.classic is not None:
                    self.await_heartbeat(change.group, member)

        change.on_appended.append(follow_up)

    def _beat(
        self, change: Change[ConsumerGroup], caller: Caller, request: ConsumerGroupHeartbeatRequest
    ) -> tuple[ConsumerGroupHeartbeatResponse.Body, str]:
        group = change.group
        member_id = request.member_id or uuid_to_text(random_uuid(self._rng))
        self.refuse_if_full(group, member_id)
        reported: Reported = None
        if request.topic_partitions is not None:
            reported = {topic.topic_id: topic.partitions for topic in request.topic_partitions if topic.topic_id is not None}
        is_joining = request.member_epoch == 0
        before = self.member_before(change, member_id, request.instance_id, is_joining=is_joining)
        self._check_epoch(before, request.member_epoch, owns_only_assigned=_is_subset_of_assignment(reported, before))
        member = replace(
            before,
            instance_id=before.instance_id if request.instance_id is None else request.instance_id,
            rack_id=before.rack_id if request.rack_id is None else request.rack_id,
            rebalance_timeout_ms=before.rebalance_timeout_ms if request.rebalance_timeout == -1 else request.rebalance_timeout,
            server_assignor=before.server_assignor if request.server_assignor is None else request.server_assignor,
            topic_names=before.topic_names if request.subscribed_topic_names is None else frozenset(request.subscribed_topic_names),
            topic_regex=before.topic_regex if request.subscribed_topic_regex is None else request.subscribed_topic_regex,
            client_id=caller.client_id,
            client_host=caller.client_host,
            classic=None,
        )
        has_subscription_changed = self.update_member(caller, change, before, member)
        after = self.update_assignment(change, member_id, reported, has_subscription_changed=has_subscription_changed)
        self.await_heartbeat(group, after)
        body: ConsumerGroupHeartbeatResponse.Body = {
            "error_code": Errors.NONE,
            "member_id": member_id,
            "member_epoch": after.epoch,
            "heartbeat_interval": self._setting(group.group_id, GroupSetting.HEARTBEAT_INTERVAL),
        }
        # A member sets all heartbeat fields when it joins or recovers from an error. In both cases, the response must include its full
        # assignment.
        is_full = (
            request.rebalance_timeout != -1
            and (request.subscribed_topic_names is not None or request.subscribed_topic_regex is not None)
            and reported is not None
        )
        if is_joining or is_full or after.assigned != before.assigned or self.repeats_assignments:
            body["assignment"] = {
                "topic_partitions": [
                    {"topic_id": topic_id, "partitions": sorted(partitions)} for topic_id, partitions in after.assigned.items()
                ]
            }
        if is_joining:
            return body, translatable("member {member} joined").format(member=after.name)
        return body, translatable("member {member} changed its subscription").format(
            member=after.name
        ) if has_subscription_changed else translatable("the subscribed topics changed")

    # --- subscriptions -------------------------------------------------------------------------

    def update_member(self, caller: Caller, change: Change[ConsumerGroup], before: ConsumerMember, member: ConsumerMember) -> bool:
        """Store a member's metadata, and increment the group epoch if the update affects the assignment. Return whether the member's
        subscription changed.

        :raises ApiError: INVALID_REGULAR_EXPRESSION.
        """
        group = change.group
        needs_assignment = member.topic_names != before.topic_names
        if member != before or member.member_id not in group.members:
            default_assignor = configured_assignors(self._config)[0]
            assignor_before = group.preferred_assignor(default_assignor)
            change.put(ConsumerGroupMemberMetadataKey(group.group_id, member.member_id), member.metadata_record())
            needs_assignment |= group.preferred_assignor(default_assignor) != assignor_before
        has_regex_changed = member.topic_regex != before.topic_regex
        if has_regex_changed:
            users = [other.topic_regex for other in group.members.values()]
            if before.topic_regex and before.topic_regex not in users:
                self._delete_regex(change, before.topic_regex)
            if member.topic_regex and users.count(member.topic_regex) == 1:
                check_regex(member.topic_regex)
            # If the regex is not resolved yet, the group epoch is incremented later, when resolution completes.
            needs_assignment |= not member.topic_regex or member.topic_regex in group.resolved
        self._regexes.refresh_if_due(group, caller.sees_topic)
        if needs_assignment or not group.is_metadata_current:
            self.update_epoch(change, needs_assignment=needs_assignment)
        return member.topic_names != before.topic_names or has_regex_changed

    def update_epoch(self, change: Change[ConsumerGroup], *, needs_assignment: bool) -> None:
        """Increment the group epoch if a new assignment is needed or the topic metadata has changed since the last assignment."""
        group = change.group
        metadata_hash = self._topics.hash_of(group.subscribed_topics)
        if needs_assignment or metadata_hash != group.metadata_hash:
            change.put(ConsumerGroupMetadataKey(group.group_id), GroupMetadata(epoch=group.epoch + 1, metadata_hash=metadata_hash))
        old_key = ConsumerGroupPartitionMetadataKey(group.group_id)
        if old_key in group.records:
            # Delete the legacy record in which Kafka 4.0 stored the full topic metadata instead of a hash.
            change.put(old_key, None)
        group.is_metadata_current = True

    def _delete_regex(self, change: Change[ConsumerGroup], regex: str) -> None:
        if regex in change.group.resolved:
            change.put(ConsumerGroupRegularExpressionKey(change.group.group_id, regex), None)

    def _store_resolution(self, group: ConsumerGroup, resolution: Resolution) -> None:
        """Store the topics that matched the group's regular expressions."""
        if self.by_id.get(group.group_id) is not group:
            return
        change = Change(group)
        has_changed = False
        for regex, topics in resolution.matches.items():
            if regex in group.regexes:
                has_changed |= topics != group.resolved_topics(regex)
                change.put(ConsumerGroupRegularExpressionKey(group.group_id, regex), resolution.record_of(regex))
        self.update_epoch(change, needs_assignment=has_changed)
        self.append(change, lambda error: None, translatable("the regex subscription now matches different topics"))

    # --- assignments ---------------------------------------------------------------------------

    def update_assignment(
        self, change: Change[ConsumerGroup], member_id: str, reported: Reported, *, has_subscription_changed: bool
    ) -> ConsumerMember:
        """Compute a new target assignment if needed, then move the member's current assignment towards that target."""
        group, image = change.group, self._topics.image
        now_ms = self._clock.wall_ms()
        if group.assignment_epoch < group.epoch and self._may_assign(group):
            update_target(change, image, default_assignor=configured_assignors(self._config)[0], now_ms=now_ms)
        member = group.members[member_id]
        if member.has_reached(group.assignment_epoch) and not has_subscription_changed:
            return member
        after = reconcile(
            member,
            group.target_of(member_id),
            group.assignment_epoch,
            subscribed=topic_ids_of(group.topics_of(member), image),
            has_subscription_changed=has_subscription_changed,
            reported=reported,
            is_owned=group.is_owned,
        )
        if after != member:
            change.put(ConsumerGroupCurrentMemberAssignmentKey(group.group_id, member_id), after.assignment_record())
            if after.classic is None:
                self._watch_revocation(group, after)
        return after

    # --- leaving -------------------------------------------------------------------------------

    def _leave(
        self, change: Change[ConsumerGroup], request: ConsumerGroupHeartbeatRequest
    ) -> tuple[ConsumerGroupHeartbeatResponse.Body, str]:
        group, instance_id = change.group, request.instance_id
        member = group.member(request.member_id) if instance_id is None else group.static_member_or_raise(instance_id, request.member_id)
        if instance_id is not None and request.member_epoch == STATIC_LEFT:
            self._leave_temporarily(change, member)
        else:
            self.remove_members(change, [member], translatable("member {member} left").format(member=member.name))
        body: ConsumerGroupHeartbeatResponse.Body = {
            "error_code": Errors.NONE,
            "member_id": member.member_id,
            "member_epoch": request.member_epoch,
        }
        return body, translatable("member {member} left").format(member=member.name)

    def _leave_temporarily(self, change: Change[ConsumerGroup], member: ConsumerMember) -> None:
        # A static member keeps its partitions when it leaves, because it may rejoin with a new member id before its session expires. It
        # will rejoin with epoch 0, so reset each partition's assignment epoch to 0.
        assigned = {topic_id: dict.fromkeys(partitions, 0) for topic_id, partitions in member.assigned.items()}
        left = replace(member, epoch=STATIC_LEFT, assigned=assigned, revoking=NOTHING_OWNED)
        change.put(ConsumerGroupCurrentMemberAssignmentKey(change.group.group_id, member.member_id), left.assignment_record())

    def _close_member(self, change: Change[ConsumerGroup], member: ConsumerMember, cause: str) -> None:
        if member.instance_id is None:
            self.remove_members(change, [member], cause)
        elif member.classic is None:
            self._leave_temporarily(change, member)

    def remove_members(self, change: Change[ConsumerGroup], members: Sequence[ConsumerMember], cause: str) -> None:
        """Remove members. Their partitions are redistributed in the next target assignment."""
        group = change.group
        for member in members:
            self._delete_member(change, member)
        for regex in {member.topic_regex for member in members} - group.regexes:
            self._delete_regex(change, regex)
        if not self.downgrade_if_possible(change, cause, needs_rebalance=True):
            self.update_epoch(change, needs_assignment=True)
            if group.is_empty:
                # Reset the timestamp so that the next member to join gets an assignment without waiting for the assignment interval.
                metadata = TargetAssignmentMetadata(assignment_epoch=group.epoch, assignment_timestamp=0)
                change.put(ConsumerGroupTargetAssignmentMetadataKey(group.group_id), metadata)

    def downgrade_if_possible(self, change: Change[ConsumerGroup], cause: str, *, needs_rebalance: bool) -> bool:
        """If only classic members remain, downgrade the group to a classic group."""
        group = change.group
        if not can_downgrade(group, self._config):
            return False
        classic = downgrade(change, self._topics.image, now_ms=self._clock.wall_ms())
        del self.by_id[group.group_id]
        change.on_undo.append(lambda: self.by_id.setdefault(group.group_id, group))

        def follow_up() -> None:
            result = self._classic.adopt(classic, cause, needs_rebalance=needs_rebalance)
            if result is not None:
                self._context.writes.write(result)

        change.on_appended.append(follow_up)
        return True

    def _session_timeout_ms(self, group: ConsumerGroup, member: ConsumerMember) -> int:
        return super()._session_timeout_ms(group, member) if member.classic is None else member.classic.session_timeout_ms


def _is_subset_of_assignment(reported: Reported, member: ConsumerMember) -> bool:
    """Whether every partition that the member claims to own is assigned to it."""
    return reported is not None and all(
        partition in member.assigned.get(topic_id, ()) for topic_id, owned in reported.items() for partition in owned
    )
