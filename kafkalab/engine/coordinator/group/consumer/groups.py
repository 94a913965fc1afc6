"""The consumer groups of a shard: heartbeats, sessions, and what follows from them.

A heartbeat is handled in three steps, each of which adds records to the same change:

1. The member's subscription is updated. If that, or a topic, has changed, the group epoch is incremented.
2. If the target assignment is older than the group epoch, the assignor computes a new one.
3. The member moves towards its part of the target assignment.

The group is ahead of its log: a command sees the records of the commands before it, even if they are not committed yet. The
response waits until they are. Therefore a heartbeat that changes nothing waits as well.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import random_uuid, uuid_to_text
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.consumer.assignors import configured_assignors
from kafkalab.engine.coordinator.group.consumer.change import Change
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup, ConsumerGroupKey
from kafkalab.engine.coordinator.group.consumer.member import STATIC_LEFT, ConsumerMember
from kafkalab.engine.coordinator.group.consumer.migration import can_downgrade, downgrade, refuse_upgrade, upgrade
from kafkalab.engine.coordinator.group.consumer.partitions import NOTHING_OWNED, target_to_record
from kafkalab.engine.coordinator.group.consumer.reconciliation import Reported, reconcile
from kafkalab.engine.coordinator.group.consumer.regular_expressions import RegexRefresh, Resolution, compile_regex
from kafkalab.engine.coordinator.group.consumer.settings import GroupSetting
from kafkalab.engine.coordinator.group.consumer.states import MemberState
from kafkalab.engine.coordinator.group.consumer.target import topic_ids_of, update_target
from kafkalab.engine.coordinator.group.consumer.telemetry import ConsumerGroupTelemetry
from kafkalab.engine.coordinator.group.consumer.topics import GroupTopics
from kafkalab.engine.coordinator.group.rebalance import ClassicGroups, milliseconds
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.protocol.offsets_topic import (
    ConsumerGroupCurrentMemberAssignmentKey,
    ConsumerGroupMemberMetadataKey,
    ConsumerGroupMetadataKey,
    ConsumerGroupPartitionMetadataKey,
    ConsumerGroupRegularExpressionKey,
    ConsumerGroupTargetAssignmentMemberKey,
    GroupMetadata,
    GroupMetadataKey,
    TargetAssignment,
)
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import RecordValue

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse

EXPIRY_RETRY_MS: Final = 500
"""When the removal of a member is tried again after it could not be written."""


class ConsumerGroups:
    def __init__(
        self,
        context: ShardContext,
        groups: dict[str, ConsumerGroup],
        classic: ClassicGroups,
        topics: GroupTopics,
        telemetry: ConsumerGroupTelemetry,
        *,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
    ) -> None:
        self._context = context
        self._timers = context.timers
        self.by_id: Final = groups
        self._classic = classic
        self._topics = topics
        self.telemetry: Final = telemetry
        self._config = config
        self._clock = clock
        self._rng = rng
        self._appended: Change | None = None
        self._regexes = RegexRefresh(topics, context.timers, config, clock, on_resolved=self._store_resolution)

    # --- records -------------------------------------------------------------------------------

    def replay(self, key: ConsumerGroupKey, value: RecordValue | None) -> None:
        """Apply a record while the log is loaded. Later, the group has it already.

        :raises DecodeError: when the group is a classic one.
        """
        if self._context.is_active:
            if self._appended is not None and self._appended.records[-1][0] is key:
                self._appended.is_in_log = True
            elif value is None and isinstance(key, ConsumerGroupMetadataKey):
                self._delete_late(key)
            return
        group = self.by_id.get(key.group_id)
        if group is None:
            if value is None:
                return
            classic = self._classic.by_id.get(key.group_id)
            if classic is not None:
                if classic.protocol_type is not None:
                    raise DecodeError(f"group {key.group_id} is a classic group")
                # It was only assumed, because of its offsets.
                del self._classic.by_id[key.group_id]
            group = self.by_id[key.group_id] = ConsumerGroup(key.group_id)
        group.replay(key, value)
        if value is None and isinstance(key, ConsumerGroupMetadataKey):
            del self.by_id[key.group_id]

    def _delete_late(self, key: ConsumerGroupMetadataKey) -> None:
        """The deletion of a group is committed. If that took so long that it was answered with an error, the group was put
        back."""
        group = self.by_id.get(key.group_id)
        if group is not None and group.is_empty and key not in self._context.writes.pending_keys():
            del self.by_id[key.group_id]
            self.telemetry.deleted(group, "deleted")

    def append(self, change: Change, answer: Callable[[Errors], None], cause: str, *, silent_ms: int = 0, is_late: bool = False) -> None:
        """Write a change, and answer when it is committed, along with everything before it.

        :param cause: why the group's state has changed, if it has.
        :param silent_ms: the session timeout, if the change removes a member that sent no heartbeat.
        :param is_late: the change removes a member that did not follow a rebalance in time.
        """
        if not change.records:
            self._context.writes.when_settled(answer)
            return
        at_once: list[Errors] = []

        def done(error: Errors) -> None:
            if self._appended is change:
                at_once.append(error)
            else:
                answer(error)

        self._appended = change
        self._context.writes.write(Result(change.records, done))
        self._appended = None
        if at_once and at_once[0] and not change.is_in_log:
            change.undo()
        else:
            self.telemetry.stepped(change, cause, silent_ms, is_late=is_late)
            self.telemetry.changed(change.group, change.state_before, cause)
            for follow_up in change.on_appended:
                follow_up()
        if at_once:
            answer(at_once[0])

    def delete_empty(self, group: ConsumerGroup) -> None:
        """Delete a group without members, because a classic group with the same id is about to begin.

        :raises ApiError: when that cannot be written.
        """
        change = Change(group)
        for key in group.tombstone_keys():
            change.put(key, None)
        del self.by_id[group.group_id]
        change.on_undo.append(lambda: self.by_id.setdefault(group.group_id, group))
        errors: list[Errors] = []
        self.append(change, errors.append, translatable("replaced by a classic group"))
        if group.group_id in self.by_id:
            raise ApiError(errors[0])

    # --- the life of the shard -------------------------------------------------------------------

    def resume(self) -> None:
        """After loading: start the sessions of all members."""
        for group in self.by_id.values():
            for member in group.members.values():
                self.await_heartbeat(group, member)
                if member.state is MemberState.UNREVOKED_PARTITIONS:
                    self._await_revocation(group, member)

    def topics_changed(self, names: Iterable[str]) -> None:
        """These topics were created, changed or deleted: their groups may need a new assignment."""
        changed = frozenset(names)
        for group in self.by_id.values():
            if not changed.isdisjoint(group.subscribed_topics):
                group.is_metadata_current = False

    # --- ConsumerGroupHeartbeat ------------------------------------------------------------------

    def heartbeat(
        self, caller: Caller, request: ConsumerGroupHeartbeatRequest, respond: Respond[ConsumerGroupHeartbeatResponse.Body]
    ) -> None:
        """Handle a valid ConsumerGroupHeartbeat; the response follows when the member's new state is committed.

        :raises ApiError: when the member has to join again, or cannot join.
        """
        change = self._open(request.group_id, request.member_epoch)
        try:
            if request.member_epoch < 0:
                body, cause = self._leave(change, request)
            else:
                body, cause = self._beat(change, caller, request)
        except ApiError:
            change.undo()
            raise

        def answer(error: Errors) -> None:
            respond({"error_code": error} if error else body)

        self.append(change, answer, cause)

    def _open(self, group_id: str, member_epoch: int) -> Change:
        """Begin a change of a group. A new member creates the group if it does not exist."""
        group = self.by_id.get(group_id)
        if group is not None:
            return Change(group)
        classic = self._classic.by_id.get(group_id)
        if member_epoch:
            name = f"Consumer group {group_id}" if member_epoch > 0 else f"Group {group_id}"
            found = f"{name} not found." if classic is None else f"Group {group_id} is not a consumer group."
            raise ApiError(Errors.GROUP_ID_NOT_FOUND, found)
        change = Change(ConsumerGroup(group_id))
        if classic is not None:
            self._replace_classic(change, classic)
        self.by_id[group_id] = change.group
        change.on_undo.append(lambda: self.by_id.pop(group_id, None))
        return change

    def _replace_classic(self, change: Change, classic: ClassicGroup) -> None:
        """A member with the consumer protocol joins a classic group.

        :raises ApiError: GROUP_ID_NOT_FOUND when the group has members and must remain a classic one.
        """
        change.records.append((GroupMetadataKey(classic.group_id), None))
        if not classic.is_empty:
            refuse_upgrade(classic, self._config)
            upgrade(change, classic, self._topics)

        def follow_up() -> None:
            self._classic.release(classic)
            for member in change.group.members.values():
                if member.classic is not None:
                    self.await_heartbeat(change.group, member)

        change.on_appended.append(follow_up)

    def _beat(
        self, change: Change, caller: Caller, request: ConsumerGroupHeartbeatRequest
    ) -> tuple[ConsumerGroupHeartbeatResponse.Body, str]:
        group = change.group
        member_id = request.member_id or uuid_to_text(random_uuid(self._rng))
        self.refuse_if_full(group, member_id)
        reported: Reported = None
        if request.topic_partitions is not None:
            reported = {topic.topic_id: topic.partitions for topic in request.topic_partitions if topic.topic_id is not None}
        is_joining = request.member_epoch == 0
        before = self.member_before(change, member_id, request.instance_id, is_joining=is_joining)
        _check_epoch(before, request.member_epoch, reported)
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
        # A member sends all fields when it joins and after errors, and then needs the whole assignment.
        is_full = (
            request.rebalance_timeout != -1
            and (request.subscribed_topic_names is not None or request.subscribed_topic_regex is not None)
            and reported is not None
        )
        if is_joining or is_full or after.assigned != before.assigned:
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

    def refuse_if_full(self, group: ConsumerGroup, member_id: str) -> None:
        """Refuse a new member of a full group.

        :raises ApiError: GROUP_MAX_SIZE_REACHED.
        """
        size_max = self._config.get_int("group.consumer.max.size")
        if len(group.members) >= size_max and member_id not in group.members:
            raise ApiError(Errors.GROUP_MAX_SIZE_REACHED, f"The consumer group has reached its maximum capacity of {size_max} members.")

    def member_before(
        self, change: Change, member_id: str, instance_id: str | None, *, is_joining: bool, is_classic: bool = False
    ) -> ConsumerMember:
        """The member that sends a request, as it was before. A static member that returns takes over from its previous id.

        :raises ApiError: when the member is unknown, or its instance id belongs to another member.
        """
        group = change.group
        if not is_joining:
            return group.member(member_id) if instance_id is None else group.static_member_or_raise(instance_id, member_id)
        previous = group.static_member(instance_id)
        if previous is None:
            return group.members.get(member_id) or ConsumerMember(member_id=member_id)
        if previous.classic is None and not is_classic and previous.epoch != STATIC_LEFT:
            raise ApiError(
                Errors.UNRELEASED_INSTANCE_ID,
                f"Static member {member_id} with instance id {instance_id} cannot join the group because the instance id is owned by "
                f"{previous.member_id} member.",
            )
        return self._replace_static(change, previous, member_id)

    def _replace_static(self, change: Change, previous: ConsumerMember, member_id: str) -> ConsumerMember:
        """Give a static member a new id. It keeps its partitions."""
        group = change.group
        target = group.target_of(previous.member_id)
        member = replace(previous, member_id=member_id, epoch=0, previous_epoch=0)
        self._delete_member(change, previous)
        change.put(ConsumerGroupMemberMetadataKey(group.group_id, member_id), member.metadata_record())
        key = ConsumerGroupTargetAssignmentMemberKey(group.group_id, member_id)
        change.put(key, TargetAssignment(topic_partitions=target_to_record(target)))
        change.put(ConsumerGroupCurrentMemberAssignmentKey(group.group_id, member_id), member.assignment_record())
        return member

    # --- subscriptions -------------------------------------------------------------------------

    def update_member(self, caller: Caller, change: Change, before: ConsumerMember, member: ConsumerMember) -> bool:
        """Store what a member asks for, and increment the group epoch if that matters for the assignment. Returns whether the
        member's subscription has changed.

        :raises ApiError: INVALID_REGULAR_EXPRESSION.
        """
        group = change.group
        if member != before or member.member_id not in group.members:
            change.put(ConsumerGroupMemberMetadataKey(group.group_id, member.member_id), member.metadata_record())
        needs_assignment = member.topic_names != before.topic_names
        has_regex_changed = member.topic_regex != before.topic_regex
        if has_regex_changed:
            users = [other.topic_regex for other in group.members.values()]
            if before.topic_regex and before.topic_regex not in users:
                self._delete_regex(change, before.topic_regex)
            if member.topic_regex and users.count(member.topic_regex) == 1:
                compile_regex(member.topic_regex)
            # An expression that is not resolved yet increments the epoch when it is.
            needs_assignment |= not member.topic_regex or member.topic_regex in group.resolved
        self._regexes.refresh_if_due(group, caller.sees_topic)
        if needs_assignment or not group.is_metadata_current:
            self.update_epoch(change, needs_assignment=needs_assignment)
        return member.topic_names != before.topic_names or has_regex_changed

    def update_epoch(self, change: Change, *, needs_assignment: bool) -> None:
        """Increment the group epoch if an assignment is needed, or the topics have changed since the last one."""
        group = change.group
        metadata_hash = self._topics.hash_of(group.subscribed_topics)
        if needs_assignment or metadata_hash != group.metadata_hash:
            change.put(ConsumerGroupMetadataKey(group.group_id), GroupMetadata(epoch=group.epoch + 1, metadata_hash=metadata_hash))
        old_key = ConsumerGroupPartitionMetadataKey(group.group_id)
        if old_key in group.records:
            # Kafka 4.0 stored the topics themselves.
            change.put(old_key, None)
        group.is_metadata_current = True

    def _delete_regex(self, change: Change, regex: str) -> None:
        if regex in change.group.resolved:
            change.put(ConsumerGroupRegularExpressionKey(change.group.group_id, regex), None)

    def _store_resolution(self, group: ConsumerGroup, resolution: Resolution) -> None:
        """The topics that match the group's regular expressions have been looked up."""
        if self.by_id.get(group.group_id) is not group:
            return
        change = Change(group)
        has_changed = False
        for regex, topics in resolution.matches.items():
            if regex in group.regexes:
                has_changed |= topics != group.resolved_topics(regex)
                change.put(ConsumerGroupRegularExpressionKey(group.group_id, regex), resolution.record_of(regex))
        self.update_epoch(change, needs_assignment=has_changed)
        self.append(change, lambda error: None, translatable("the topics that match a regular expression changed"))

    # --- assignments ---------------------------------------------------------------------------

    def update_assignment(self, change: Change, member_id: str, reported: Reported, *, has_subscription_changed: bool) -> ConsumerMember:
        """Compute a new target assignment if one is due, and let a member take its next step towards it."""
        group, image = change.group, self._topics.image
        now_ms = self._clock.wall_ms()
        if group.assignment_epoch < group.epoch:
            interval_ms = self._setting(group.group_id, GroupSetting.ASSIGNMENT_INTERVAL)
            # The clock of an earlier coordinator may have been ahead.
            if not 0 <= now_ms - group.assignment_timestamp < interval_ms:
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
                if after.state is MemberState.UNREVOKED_PARTITIONS:
                    self._await_revocation(group, after)
                else:
                    self._timers.cancel(("revocation", group.group_id, member_id))
        return after

    # --- leaving -------------------------------------------------------------------------------

    def _leave(self, change: Change, request: ConsumerGroupHeartbeatRequest) -> tuple[ConsumerGroupHeartbeatResponse.Body, str]:
        group, instance_id = change.group, request.instance_id
        member = group.member(request.member_id) if instance_id is None else group.static_member_or_raise(instance_id, request.member_id)
        if instance_id is not None and request.member_epoch == STATIC_LEFT:
            # It may come back with another id until its session ends. Its partitions then count as assigned from epoch 0 on.
            assigned = {topic_id: dict.fromkeys(partitions, 0) for topic_id, partitions in member.assigned.items()}
            left = replace(member, epoch=STATIC_LEFT, assigned=assigned, revoking=NOTHING_OWNED)
            change.put(ConsumerGroupCurrentMemberAssignmentKey(group.group_id, member.member_id), left.assignment_record())
        else:
            self.remove_members(change, [member], translatable("member {member} left").format(member=member.name))
        body: ConsumerGroupHeartbeatResponse.Body = {
            "error_code": Errors.NONE,
            "member_id": member.member_id,
            "member_epoch": request.member_epoch,
        }
        return body, translatable("member {member} left").format(member=member.name)

    def remove_members(self, change: Change, members: Sequence[ConsumerMember], cause: str) -> None:
        """Remove members; the others get their partitions with the next target assignment."""
        group = change.group
        for member in members:
            # Its timers stay, in case the change is undone. Otherwise they find no member.
            self._delete_member(change, member)
        for regex in {member.topic_regex for member in members} - group.regexes:
            self._delete_regex(change, regex)
        if not self.downgrade_if_possible(change, cause):
            self.update_epoch(change, needs_assignment=True)

    def downgrade_if_possible(self, change: Change, cause: str) -> bool:
        """If only members with the classic protocol are left, the group goes on as a classic one, with a rebalance."""
        group = change.group
        if not can_downgrade(group, self._config):
            return False
        classic = downgrade(change, self._topics.image, now_ms=self._clock.wall_ms())
        del self.by_id[group.group_id]
        change.on_undo.append(lambda: self.by_id.setdefault(group.group_id, group))

        def follow_up() -> None:
            result = self._classic.adopt(classic, cause)
            if result is not None:
                self._context.writes.write(result)

        change.on_appended.append(follow_up)
        return True

    @staticmethod
    def _delete_member(change: Change, member: ConsumerMember) -> None:
        group_id = change.group.group_id
        change.put(ConsumerGroupCurrentMemberAssignmentKey(group_id, member.member_id), None)
        change.put(ConsumerGroupTargetAssignmentMemberKey(group_id, member.member_id), None)
        change.put(ConsumerGroupMemberMetadataKey(group_id, member.member_id), None)

    # --- timeouts ------------------------------------------------------------------------------

    def _setting(self, group_id: str, setting: GroupSetting) -> int:
        return setting.value_for(group_id, self._config, self._topics.image)

    def await_heartbeat(self, group: ConsumerGroup, member: ConsumerMember) -> None:
        """Start the member's session anew."""
        if member.classic is None:
            timeout_ms = self._setting(group.group_id, GroupSetting.SESSION_TIMEOUT)
        else:
            timeout_ms = member.classic.session_timeout_ms
        cause = translatable("no heartbeat for {span}").format(span=milliseconds(timeout_ms))
        self.expire_later("member", group, member, timeout_ms, cause)

    def _await_revocation(self, group: ConsumerGroup, member: ConsumerMember) -> None:
        timeout_ms = member.rebalance_timeout_ms
        cause = translatable("did not give up its partitions within {span}").format(span=milliseconds(timeout_ms))
        self.expire_later("revocation", group, member, timeout_ms, cause, epoch=member.epoch)

    def expire_later(
        self, timer: str, group: ConsumerGroup, member: ConsumerMember, timeout_ms: int, cause: str, *, epoch: int | None = None
    ) -> None:
        """Remove a member after a timeout; with ``epoch``, only if it is still in that epoch then."""
        group_id, member_id = group.group_id, member.member_id

        def expire() -> None:
            current = self.by_id.get(group_id)
            late = None if current is None else current.members.get(member_id)
            if current is None or late is None or (epoch is not None and late.epoch != epoch):
                return
            change = Change(current)
            why = translatable("member {member}: {reason}").format(member=late.name, reason=cause)
            self.remove_members(change, [late], why)
            self.append(change, retry, why, silent_ms=timeout_ms if timer == "member" else 0, is_late=timer in ("revocation", "rejoin"))

        def retry(error: Errors) -> None:
            if error:
                self._timers.schedule((timer, group_id, member_id), EXPIRY_RETRY_MS, expire)

        self._timers.schedule((timer, group_id, member_id), timeout_ms, expire)

    def is_expiring(self, timer: str, group: ConsumerGroup, member_id: str) -> bool:
        """Whether a timeout of :meth:`expire_later` runs."""
        return self._timers.is_scheduled((timer, group.group_id, member_id))

    def cancel_expiry(self, timer: str, group: ConsumerGroup, member_id: str) -> None:
        """Cancel a timeout of :meth:`expire_later`."""
        self._timers.cancel((timer, group.group_id, member_id))


def _check_epoch(member: ConsumerMember, epoch: int, reported: Reported) -> None:
    """Refuse requests of members that are not up to date.

    :raises ApiError: FENCED_MEMBER_EPOCH; the member then gives up its partitions and joins again.
    """
    if epoch in (0, member.epoch):
        return
    if epoch == member.previous_epoch and epoch < member.epoch and reported is not None:
        # The response with the new epoch may have been lost.
        if all(partition in member.assigned.get(topic_id, ()) for topic_id, owned in reported.items() for partition in owned):
            return
    relation = "greater" if epoch > member.epoch else "smaller"
    raise ApiError(
        Errors.FENCED_MEMBER_EPOCH,
        f"The consumer group member has a {relation} member epoch ({epoch}) than the one known by the group coordinator "
        f"({member.epoch}). The member must abandon all its partitions and rejoin.",
    )
