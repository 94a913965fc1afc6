"""Manages all groups of one type in a shard. It writes their changes to the log, and handles member joins, rejoins and expiry.

Changes are applied in memory before they are committed, so a request can see uncommitted changes from earlier requests. The response is
delayed until those changes are committed. This applies even to a heartbeat that changes nothing.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.holds import HOLD_CHECK_MS
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.coordinator.group.epochs.group import EpochGroup
from kafkalab.engine.coordinator.group.epochs.member import STATIC_LEFT, EpochMember
from kafkalab.engine.coordinator.group.epochs.settings import GroupSetting
from kafkalab.engine.coordinator.group.epochs.states import MemberState
from kafkalab.engine.coordinator.group.epochs.telemetry import EpochGroupTelemetry
from kafkalab.engine.coordinator.group.epochs.topics import GroupTopics
from kafkalab.engine.coordinator.group.rebalance import ClassicGroups, milliseconds
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.protocol.offsets_topic import (
    GroupMetadataKey,
)
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random

EXPIRY_RETRY_MS: Final = 500
"""How long to wait before trying again to remove a member, if writing the records for the removal failed."""


class EpochGroups[GroupT: EpochGroup[Any], MemberT: EpochMember](ABC):
    kind: type[GroupT]
    new_member: type[MemberT]
    size_setting: str
    session_timeout: GroupSetting
    assignment_interval: GroupSetting

    def __init__(
        self,
        context: ShardContext,
        groups: dict[str, GroupT],
        classic: ClassicGroups,
        topics: GroupTopics,
        telemetry: EpochGroupTelemetry[GroupT, MemberT],
        *,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
    ) -> None:
        self._context = context
        self._timers = context.timers
        self.by_id: Final = groups
        self._classic = classic
        self.is_other_type: Callable[[str], bool] = lambda group_id: False
        """Returns whether a group id is already in use by another type of epoch-based group (consumer, share or streams)."""
        self._topics = topics
        self.telemetry: Final = telemetry
        self._config = config
        self._clock = clock
        self._rng = rng
        self._appended: Change[GroupT] | None = None

    # --- records -------------------------------------------------------------------------------

    def replay(self, group_id: str, key: RecordKey, value: RecordValue | None) -> None:
        """Apply a record while the log is loading. Once loading has finished, this method is no longer used: new records are applied in
        memory first and then written to the log.

        :raises DecodeError: if the group id belongs to a classic group.
        """
        if self._context.is_active:
            if self._appended is not None and self._appended.records[-1][0] is key:
                self._appended.is_in_log = True
            elif value is None and isinstance(key, self.kind.metadata_key):
                self._apply_late_tombstone(group_id, key)
            return
        group = self.by_id.get(group_id)
        if group is None:
            if value is None:
                return
            classic = self._classic.by_id.get(group_id)
            if classic is not None:
                if classic.protocol_type is not None:
                    raise DecodeError(f"group {group_id} is a classic group")
                # The classic group was only a placeholder, created to hold committed offsets.
                del self._classic.by_id[group_id]
            group = self.by_id[group_id] = self.kind(group_id)
        group.replay(key, value)
        if value is None and isinstance(key, self.kind.metadata_key):
            del self.by_id[group_id]

    def _apply_late_tombstone(self, group_id: str, key: RecordKey) -> None:
        """Apply a group tombstone that was committed after the delete request timed out. The timeout caused the group to be restored in
        memory, so the group must be removed again.
        """
        group = self.by_id.get(group_id)
        if group is not None and group.is_empty and key not in self._context.writes.pending_keys():
            del self.by_id[group_id]
            self.telemetry.deleted(group, "deleted")

    def append(
        self, change: Change[GroupT], answer: Callable[[Errors], None], cause: str, *, silent_ms: int = 0, is_late: bool = False
    ) -> None:
        """Write a group change to the log. Call ``answer`` once this change and all earlier changes are committed.

        :param cause: the reason for the group's state change, if any.
        :param silent_ms: the session timeout that expired. Set only when a member is removed because it stopped sending heartbeats.
        :param is_late: whether the change removes a member that exceeded the rebalance timeout.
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

    def delete_empty(self, group: GroupT) -> None:
        """Delete an empty group so that a classic group can reuse its id.

        :raises ApiError: if the deletion cannot be written.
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
        """Start the session timers of all members. Called once the shard has loaded its log."""
        for group in self.by_id.values():
            for member in group.members.values():
                self.await_heartbeat(group, member)
                self._watch_revocation(group, member)

    def topics_changed(self, names: Iterable[str]) -> None:
        """Handle created, changed or deleted topics. Groups that subscribe to them may need a new assignment."""
        changed = frozenset(names)
        for group in self.by_id.values():
            if not changed.isdisjoint(group.subscribed_topics):
                group.is_metadata_current = False

    # --- heartbeats ----------------------------------------------------------------------------

    def _open(self, group_id: str, member_epoch: int) -> Change[GroupT]:
        """Start a change to a group. If the group does not exist and the member is joining, the group is created."""
        group = self.by_id.get(group_id)
        if group is not None:
            return Change(group)
        classic = self._classic.by_id.get(group_id)
        if self.is_other_type(group_id) or (member_epoch and classic is not None):
            raise self.not_of_this_type(group_id)
        if member_epoch:
            name = f"{self.kind.group_type.title()} group" if member_epoch > 0 else "Group"
            raise ApiError(Errors.GROUP_ID_NOT_FOUND, f"{name} {group_id} not found.")
        change = Change(self.kind(group_id))
        if classic is not None:
            self._replace_classic(change, classic)
        self.by_id[group_id] = change.group
        change.on_undo.append(lambda: self.by_id.pop(group_id, None))
        return change

    def existing(self, group_id: str) -> GroupT:
        """The group with this id.

        :raises ApiError: GROUP_ID_NOT_FOUND.
        """
        group = self.by_id.get(group_id)
        if group is not None:
            return group
        if group_id in self._classic.by_id or self.is_other_type(group_id):
            raise self.not_of_this_type(group_id)
        raise ApiError(Errors.GROUP_ID_NOT_FOUND, f"Group {group_id} not found.")

    def not_of_this_type(self, group_id: str) -> ApiError:
        """Build the error to return when the group id refers to a group of a different type."""
        return ApiError(Errors.GROUP_ID_NOT_FOUND, f"Group {group_id} is not a {self.kind.group_type} group.")

    def _replace_classic(self, change: Change[GroupT], classic: ClassicGroup) -> None:
        """Handle a join request whose group id currently belongs to a classic group."""
        change.records.append((GroupMetadataKey(classic.group_id), None))
        change.on_appended.append(lambda: self._classic.release(classic))

    @staticmethod
    @contextmanager
    def _undone_if_refused(change: Change[GroupT]) -> Iterator[None]:
        try:
            yield
        except ApiError:
            change.undo()
            raise

    def refuse_if_full(self, group: GroupT, member_id: str) -> None:
        """Reject a new member if the group is full.

        :raises ApiError: GROUP_MAX_SIZE_REACHED.
        """
        kind = group.group_type
        size_max = self._config.get_int(self.size_setting)
        if len(group.members) >= size_max and member_id not in group.members:
            raise ApiError(Errors.GROUP_MAX_SIZE_REACHED, f"The {kind} group has reached its maximum capacity of {size_max} members.")

    def member_before(
        self, change: Change[GroupT], member_id: str, instance_id: str | None, *, is_joining: bool, is_classic: bool = False
    ) -> MemberT:
        """Return the member's state before the current request. If a static member is rejoining, its old member id is replaced with the new
        id.

        :raises ApiError: if the member is unknown, or its instance id belongs to another member.
        """
        group: EpochGroup[MemberT] = change.group
        if not is_joining:
            return group.member(member_id) if instance_id is None else group.static_member_or_raise(instance_id, member_id)
        previous = group.static_member(instance_id)
        if previous is None:
            return group.members.get(member_id) or self.new_member(member_id=member_id)
        if not previous.is_classic and not is_classic and previous.epoch != STATIC_LEFT:
            raise ApiError(
                Errors.UNRELEASED_INSTANCE_ID,
                f"Static member {member_id} with instance id {instance_id} cannot join the group because the instance id is owned by "
                f"{previous.member_id} member.",
            )
        return self._replace_static(change, previous, member_id)

    def _replace_static(self, change: Change[GroupT], previous: MemberT, member_id: str) -> MemberT:
        """Give a static member a new id. The member keeps its partitions."""
        group_id = change.group.group_id
        current_key, target_key, metadata_key = self.kind.member_keys
        target = change.group.records.get(target_key(group_id, previous.member_id))
        member = replace(previous, member_id=member_id, epoch=0, previous_epoch=0)
        self._delete_member(change, previous)
        change.put(metadata_key(group_id, member_id), member.metadata_record())
        if target is not None:
            change.put(target_key(group_id, member_id), target)
        change.put(current_key(group_id, member_id), member.assignment_record())
        return member

    def _check_epoch(self, member: MemberT, epoch: int, *, owns_only_assigned: bool) -> None:
        """Reject a request with the wrong member epoch.

        :raises ApiError: FENCED_MEMBER_EPOCH, which makes the member give up its partitions and rejoin.
        """
        # Also accept the previous epoch, because the response that carried the new epoch may have been lost.
        if epoch in (0, member.epoch) or (epoch == member.previous_epoch and epoch < member.epoch and owns_only_assigned):
            return
        relation = "greater" if epoch > member.epoch else "smaller"
        raise ApiError(
            Errors.FENCED_MEMBER_EPOCH,
            f"The {self.kind.group_type} group member has a {relation} member epoch ({epoch}) than the one known by the group "
            f"coordinator ({member.epoch}). The member must abandon all its partitions and rejoin.",
        )

    def _may_assign(self, group: GroupT) -> bool:
        """Whether enough time has passed since the last target assignment to compute a new one."""
        # The assignment's timestamp can be in the future if the previous coordinator's clock was ahead of this broker's clock.
        age_ms = self._clock.wall_ms() - group.assignment_timestamp
        return not 0 <= age_ms < self._setting(group.group_id, self.assignment_interval)

    @abstractmethod
    def remove_members(self, change: Change[GroupT], members: Sequence[MemberT], cause: str) -> None:
        """Remove members from the group. Their timers are left running in case the change is undone. A timer that fires for a removed
        member has no effect.
        """

    def _delete_member(self, change: Change[GroupT], member: MemberT) -> None:
        for key in self.kind.member_keys:
            change.put(key(change.group.group_id, member.member_id), None)

    # --- timeouts ------------------------------------------------------------------------------

    def _setting(self, group_id: str, setting: GroupSetting) -> int:
        return setting.value_for(group_id, self._config, self._topics.image)

    def _session_timeout_ms(self, group: GroupT, member: MemberT) -> int:
        return self._setting(group.group_id, self.session_timeout)

    def await_heartbeat(self, group: GroupT, member: MemberT) -> None:
        """Restart the member's session timer."""
        timeout_ms = self._session_timeout_ms(group, member)
        cause = translatable("no heartbeat for {span}").format(span=milliseconds(timeout_ms))
        self.expire_later("member", group, member, timeout_ms, cause)
        self._classic.telemetry.sessions.renew(group.group_id, member.member_id, timeout_ms)

    def _watch_revocation(self, group: GroupT, member: MemberT) -> None:
        """Start or cancel the timer that limits how long the member may take to revoke its partitions."""
        if member.state is not MemberState.UNREVOKED_PARTITIONS:
            self.cancel_expiry("revocation", group, member.member_id)
            return
        timeout_ms = member.rebalance_timeout_ms
        cause = translatable("did not revoke its partitions within {span}").format(span=milliseconds(timeout_ms))
        self.expire_later("revocation", group, member, timeout_ms, cause, epoch=member.epoch)

    def expire(self, group_id: str, member_id: str, answer: Callable[[Errors], None]) -> None:
        """Force a member's session to expire. Fault injection needs this method to remove members from streams groups and share groups,
        which do not support LeaveGroup.
        """
        change = Change(self.existing(group_id))
        member = change.group.member(member_id)
        cause = translatable("member {member}: {reason}").format(
            member=member.name, reason=translatable("a rule forced the session to expire")
        )
        self.remove_members(change, [member], cause)
        self.append(change, answer, cause)

    def remove_exited(self, group: GroupT, member_id: str, cause: str) -> int | None:
        """Make a member leave as it would have if its client had been closed. Return its session timeout, or None if nothing changed."""
        if (member := group.members.get(member_id)) is None or member.epoch == STATIC_LEFT:
            return None
        timeout_ms = self._session_timeout_ms(group, member)
        change = Change(group)
        self._close_member(change, member, cause)
        errors: list[Errors] = []
        self.append(change, errors.append, cause)
        return timeout_ms if change.records and not any(errors) else None

    def _close_member(self, change: Change[GroupT], member: MemberT, cause: str) -> None:
        """Apply the change that a member's client requests when it closes."""
        self.remove_members(change, [member], cause)

    def expire_later(self, timer: str, group: GroupT, member: MemberT, timeout_ms: int, cause: str, *, epoch: int | None = None) -> None:
        """Remove a member after a timeout. If ``epoch`` is given, the member is removed only if it is still in that epoch."""
        group_id, member_id = group.group_id, member.member_id

        def expire() -> None:
            current = self.by_id.get(group_id)
            late = None if current is None else current.members.get(member_id)
            if current is None or late is None or (epoch is not None and late.epoch != epoch):
                return
            if self._context.holds.has_member(group_id, member_id):
                self._timers.schedule((timer, group_id, member_id), HOLD_CHECK_MS, expire)
                return
            change = Change(current)
            why = translatable("member {member}: {reason}").format(member=late.name, reason=cause)
            self.remove_members(change, [late], why)
            self.append(change, retry, why, silent_ms=timeout_ms if timer == "member" else 0, is_late=timer in ("revocation", "rejoin"))

        def retry(error: Errors) -> None:
            if error:
                self._timers.schedule((timer, group_id, member_id), EXPIRY_RETRY_MS, expire)

        self._timers.schedule((timer, group_id, member_id), timeout_ms, expire)

    def is_expiring(self, timer: str, group: GroupT, member_id: str) -> bool:
        """Whether a timeout set by :meth:`expire_later` is pending."""
        return self._timers.is_scheduled((timer, group.group_id, member_id))

    def cancel_expiry(self, timer: str, group: GroupT, member_id: str) -> None:
        """Cancel a timeout set by :meth:`expire_later`."""
        self._timers.cancel((timer, group.group_id, member_id))
