"""The rebalance protocol for classic groups: JoinGroup, SyncGroup, Heartbeat, LeaveGroup, and their timeouts.

A rebalance starts when a member joins, leaves or stops sending heartbeats. The other members find out from their heartbeat responses and
rejoin. When all members have joined, or the timeout expires, the next generation starts: the coordinator selects a protocol that all
members support and announces the leader. Only the leader receives the member list. It computes the assignment and sends it in a SyncGroup
request. Once the assignment is committed to the log, each member receives its own assignment.

Pending requests are completed later through their callbacks. When this broker stops being the coordinator, the members find the new
coordinator and rejoin.

The in-memory state can be ahead of the log, because only one record is written per generation. Membership changes take effect in memory
first, and are persisted with the next generation. After the shard has loaded, replaying a record merely confirms that an assignment was
stored or that a group was deleted.
"""

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.holds import HOLD_CHECK_MS
from kafkalab.engine.common.ids import random_uuid
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import UNKNOWN_MEMBER_ID, ClassicGroup, ClassicMember, Protocols
from kafkalab.engine.coordinator.group.states import GroupState
from kafkalab.engine.coordinator.group.telemetry import GroupTelemetry
from kafkalab.engine.coordinator.result import Command, CoordinatorRecord, Result
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.protocol.offsets_topic import GroupMetadataKey, GroupMetadataValue

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import (
        HeartbeatRequest,
        JoinGroupRequest,
        JoinGroupResponse,
        LeaveGroupResponse,
        SyncGroupRequest,
        SyncGroupResponse,
    )

NEW_MEMBER_JOIN_TIMEOUT_MS: Final = 300_000
"""The join timeout for a new member. Such a member cannot send heartbeats while its first JoinGroup request is pending, so this timeout is
needed to remove it if it disconnects.
"""

MEMBER_ID_REQUIRED_FROM: Final = 4
"""From this JoinGroup version on, a new member joins twice. The first request obtains a member id, and the second uses it."""
SKIP_ASSIGNMENT_FROM: Final = 9
"""The first JoinGroup version in which the coordinator can tell the group leader to skip the assignment. This applies when the leader is a
static member and rejoins.
"""


def member_name(member: ClassicMember) -> str:
    """Return a member's display name: its instance id if set, otherwise its member id."""
    return member.instance_id or member.member_id


def _with_reason(cause: str, note: str | None) -> str:
    """Append the client's reason for the rebalance to the rebalance message."""
    return translatable("{cause} ({note})").format(cause=cause, note=note) if note else cause


def milliseconds(ms: int) -> str:
    """Format a duration for messages, with a thousands separator."""
    return f"{ms:,} ms"


class ClassicGroups:
    """Manages the classic groups in a shard and runs their rebalances."""

    def __init__(
        self,
        context: ShardContext,
        groups: dict[str, ClassicGroup],
        telemetry: GroupTelemetry,
        *,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
    ) -> None:
        self._context = context
        self._timers = context.timers
        self.by_id: Final = groups
        self.telemetry: Final = telemetry
        self._config = config
        self._clock = clock
        self._rng = rng

    def replay(self, group_id: str, value: GroupMetadataValue | None) -> None:
        """Apply a committed group metadata record or group tombstone.

        :raises DecodeError: if the record is inconsistent.
        """
        if self._context.is_active:
            group = self.by_id.get(group_id)
            if group is not None:
                self._catch_up(group, value)
        elif value is not None:
            self.by_id[group_id] = ClassicGroup.from_record(group_id, value)
        else:
            self.by_id.pop(group_id, None)

    def _catch_up(self, group: ClassicGroup, value: GroupMetadataValue | None) -> None:
        if value is None:
            # The tombstone is committed, but the group is still in memory. Either the deletion timed out and the group was restored, or a
            # new group has reused the id and its first record is not committed yet.
            if group.is_unused and GroupMetadataKey(group.group_id) not in self._context.writes.pending_keys():
                del self.by_id[group.group_id]
                self.telemetry.group_deleted(group, "deleted")
        elif group.awaits_assignment_of(value.generation):
            group.assign({member.member_id: member.assignment for member in value.members})
            assert group.leader_id is not None, "a group that waits for an assignment has a leader"
            leader = member_name(group.members[group.leader_id])
            self._change_state(group, GroupState.STABLE, translatable("leader {member} assigned the partitions").format(member=leader))

    # --- groups ------------------------------------------------------------------------------

    def get_or_create(self, group_id: str) -> ClassicGroup:
        """Return the group, creating an empty group if it does not exist. A new group is not persisted yet."""
        group = self.by_id.get(group_id)
        if group is None:
            group = self.by_id[group_id] = ClassicGroup(group_id, now_ms=self._clock.wall_ms())
        return group

    def take_out(self, group_id: str) -> ClassicGroup:
        """Remove an empty group from memory while its tombstone is being written."""
        group = self.by_id.pop(group_id)
        for member_id in group.pending_join:
            self._timers.cancel(("session", group_id, member_id))
        return group

    def put_back(self, group: ClassicGroup) -> None:
        """Restore a group removed by :meth:`take_out`. Called if its tombstone could not be written."""
        self.by_id.setdefault(group.group_id, group)

    def release(self, group: ClassicGroup) -> None:
        """Stop managing a group that is being upgraded to a consumer group. Its rebalance is canceled, and waiting members are told to
        rejoin.
        """
        self.by_id.pop(group.group_id, None)
        for timer in ("join", "sync"):
            self._timers.cancel((timer, group.group_id))
        for member_id in (*group.members, *group.pending_join):
            self._timers.cancel(("session", group.group_id, member_id))
        for member in group.members.values():
            member.answer_join({"error_code": Errors.REBALANCE_IN_PROGRESS, "member_id": member.member_id, "protocol_name": None})
            member.answer_sync({"error_code": Errors.REBALANCE_IN_PROGRESS})

    def adopt(self, group: ClassicGroup, cause: str, *, needs_rebalance: bool) -> Result | None:
        """Take over a group that was downgraded from the consumer protocol, and start its members' session timers."""
        self.by_id[group.group_id] = group
        for member in group.members.values():
            self._await_heartbeat(group, member, member.session_timeout_ms)
        return self._prepare_rebalance(group, cause) if needs_rebalance else None

    def resume(self) -> None:
        """Start the session timers of all members. Called once the shard has loaded its log."""
        for group in self.by_id.values():
            for member in group.members.values():
                self._await_heartbeat(group, member, member.session_timeout_ms)
            if len(group.members) > self._config.get_int("group.max.size"):
                result = self._prepare_rebalance(group, translatable("the group is larger than group.max.size"))
                assert result is None, "the members have not joined again yet"

    def abandon(self) -> None:
        """Fail all pending requests with NOT_COORDINATOR, because this broker is no longer the coordinator."""
        for group in self.by_id.values():
            for member in group.members.values():
                member.answer_join({"error_code": Errors.NOT_COORDINATOR, "member_id": member.member_id, "protocol_name": None})
                member.answer_sync({"error_code": Errors.NOT_COORDINATOR})
        self.by_id.clear()

    def keep_session(self, group: ClassicGroup, member_id: str) -> None:
        """Extend a member's session after an offset commit, as a heartbeat would."""
        member = group.members.get(member_id)
        if member is not None and group.state in (GroupState.STABLE, GroupState.PREPARING_REBALANCE):
            self._await_heartbeat(group, member, member.session_timeout_ms)

    def _change_state(self, group: ClassicGroup, state: GroupState, cause: str) -> None:
        group.transition_to(state, now_ms=self._clock.wall_ms())
        self.telemetry.state_changed(group, cause)

    # --- JoinGroup -----------------------------------------------------------------------------

    def join(self, caller: Caller, request: JoinGroupRequest, respond: Respond[JoinGroupResponse.Body]) -> Result | None:
        """Handle a JoinGroup request; the response may have to wait until all members have joined."""
        group_id, member_id = request.group_id, request.member_id
        is_new_member = member_id == UNKNOWN_MEMBER_ID
        is_new_group = group_id not in self.by_id
        if is_new_group and not is_new_member:
            refuse_join(respond, Errors.UNKNOWN_MEMBER_ID, member_id)
            return None
        protocols = tuple((protocol.name, protocol.metadata) for protocol in request.protocols)
        group = self.get_or_create(group_id)
        result = None
        if not self._accepts(group, member_id):
            group.remove(member_id)
            self._timers.cancel(("session", group_id, member_id))
            refuse_join(respond, Errors.GROUP_MAX_SIZE_REACHED)
        elif not group.supports_protocols(request.protocol_type, (name for name, _ in protocols)):
            refuse_join(respond, Errors.INCONSISTENT_GROUP_PROTOCOL, member_id)
        elif is_new_member:
            result = self._join_new(caller, request, protocols, group, respond)
        elif member_id in group.pending_join:
            if request.group_instance_id is not None:
                # Pending member ids are issued only to dynamic members, so reject a static member that tries to join with one.
                refuse_join(respond, Errors.UNKNOWN_MEMBER_ID, member_id)
            else:
                result = self._add_member(caller, request, protocols, group, member_id, respond)
        else:
            result = self._join_known(caller, request, protocols, group, respond)
        self.telemetry.touch_group(group_id)
        if not is_new_group:
            return result
        assert result is None, "a new group has no generation to write"
        # Write a record for the new group so that it survives a failover. As in Kafka, this happens even if its first member was rejected.
        # The empty group then remains until the next offset expiration check.
        empty = GroupMetadataValue(
            protocol_type="", generation=0, protocol=None, leader=None, current_state_timestamp=group.state_timestamp
        )
        return Result([(GroupMetadataKey(group_id), empty)])

    def _accepts(self, group: ClassicGroup, member_id: str) -> bool:
        """Whether the member can join without exceeding ``group.max.size``."""
        size_max = self._config.get_int("group.max.size")
        member = group.members.get(member_id)
        match group.state:
            case GroupState.EMPTY | GroupState.DEAD:
                return True
            case GroupState.PREPARING_REBALANCE:
                # Only members that have already rejoined count toward ``group.max.size``. If the group is too large, the members that
                # rejoin last are rejected.
                return (member is not None and member.awaiting_join is not None) or group.awaiting_join_count < size_max
            case GroupState.COMPLETING_REBALANCE | GroupState.STABLE:
                return member is not None or len(group.members) < size_max

    def _join_new(
        self, caller: Caller, request: JoinGroupRequest, protocols: Protocols, group: ClassicGroup, respond: Respond[JoinGroupResponse.Body]
    ) -> Result | None:
        instance_id = request.group_instance_id
        new_id = f"{caller.client_id if instance_id is None else instance_id}-{random_uuid(self._rng)}"
        self.telemetry.identify(group.group_id, new_id, caller.identity)
        if instance_id is None:
            if caller.version >= MEMBER_ID_REQUIRED_FROM:
                group.pending_join.add(new_id)
                self._schedule_expiry(group, new_id, request.session_timeout)
                refuse_join(respond, Errors.MEMBER_ID_REQUIRED, new_id)
                return None
        elif (old_id := group.static_member_id(instance_id)) is not None:
            return self._replace_static_member(caller, request, protocols, group, old_id, new_id, respond)
        return self._add_member(caller, request, protocols, group, new_id, respond)

    def _join_known(
        self, caller: Caller, request: JoinGroupRequest, protocols: Protocols, group: ClassicGroup, respond: Respond[JoinGroupResponse.Body]
    ) -> Result | None:
        try:
            group.validate_member(request.member_id, request.group_instance_id)
        except ApiError as error:
            refuse_join(respond, error.error, request.member_id)
            return None
        member = group.members[request.member_id]
        name = member_name(member)
        is_same = member.protocols == protocols
        match group.state:
            case GroupState.PREPARING_REBALANCE:
                cause = translatable("member {member} rejoined").format(member=name)
            case GroupState.STABLE if group.leader_id == member.member_id:
                # The group leader rejoins to trigger a rebalance after a change that affects the assignment, such as new topic metadata.
                cause = translatable("leader {member} requested a rebalance").format(member=name)
            case GroupState.COMPLETING_REBALANCE | GroupState.STABLE if not is_same:
                cause = translatable("member {member} changed its subscription").format(member=name)
            case GroupState.COMPLETING_REBALANCE | GroupState.STABLE:
                # The member missed the response to its earlier JoinGroup request, so resend the response.
                respond(join_response(group, member))
                return None
            case GroupState.EMPTY | GroupState.DEAD:
                refuse_join(respond, Errors.UNKNOWN_MEMBER_ID, member.member_id)
                return None
        return self._update_member(caller, request, protocols, group, member, respond, cause)

    def _add_member(
        self,
        caller: Caller,
        request: JoinGroupRequest,
        protocols: Protocols,
        group: ClassicGroup,
        member_id: str,
        respond: Respond[JoinGroupResponse.Body],
    ) -> Result | None:
        if group.state is GroupState.PREPARING_REBALANCE and group.previous_state is GroupState.EMPTY:
            group.new_member_added = True
        member = ClassicMember(
            member_id,
            request.group_instance_id,
            caller.client_id,
            caller.client_host,
            rebalance_timeout_of(caller, request),
            request.session_timeout,
            request.protocol_type,
            protocols,
            is_new=True,
            awaiting_join=respond,
        )
        group.add(member)
        self.telemetry.member_joining(group, member)
        self._schedule_expiry(group, member_id, NEW_MEMBER_JOIN_TIMEOUT_MS)
        return self._rebalance_or_complete(group, translatable("member {member} joined").format(member=member_name(member)))

    def _update_member(
        self,
        caller: Caller,
        request: JoinGroupRequest,
        protocols: Protocols,
        group: ClassicGroup,
        member: ClassicMember,
        respond: Respond[JoinGroupResponse.Body],
        cause: str,
    ) -> Result | None:
        # This request supersedes any pending JoinGroup request from the same member.
        member.answer_join({"error_code": Errors.REBALANCE_IN_PROGRESS, "member_id": member.member_id, "protocol_name": None})
        member.protocols = protocols
        member.rebalance_timeout_ms = rebalance_timeout_of(caller, request)
        member.session_timeout_ms = request.session_timeout
        member.awaiting_join = respond
        self.telemetry.member_joining(group, member)
        return self._rebalance_or_complete(group, cause)

    def _replace_static_member(
        self,
        caller: Caller,
        request: JoinGroupRequest,
        protocols: Protocols,
        group: ClassicGroup,
        old_id: str,
        new_id: str,
        respond: Respond[JoinGroupResponse.Body],
    ) -> Result | None:
        """Handle a static member that rejoins without its member id. The member gets a new id and keeps its assignment."""
        instance_id = request.group_instance_id
        assert instance_id is not None, "static members have an instance id"
        leader_before = group.leader_id
        self._timers.cancel(("session", group.group_id, old_id))
        member = group.replace_static(instance_id, old_id, new_id)
        before = (member.protocols, member.rebalance_timeout_ms, member.session_timeout_ms)
        member.protocols = protocols
        member.rebalance_timeout_ms = rebalance_timeout_of(caller, request)
        member.session_timeout_ms = request.session_timeout
        member.awaiting_join = respond
        self._await_heartbeat(group, member, member.session_timeout_ms)
        name = member_name(member)
        keeps_assignment = group.state is GroupState.STABLE and group.select_protocol() == group.protocol
        if not keeps_assignment:
            self.telemetry.member_gone(
                group, old_id, translatable("another process joined with the instance id {instance_id}").format(instance_id=name)
            )
            self.telemetry.member_joining(group, member)
        match group.state:
            case GroupState.STABLE if keeps_assignment:
                # The assignment is still valid, so only the new member id needs to be persisted.
                assignments = {m.member_id: m.assignment for m in group.members.values()}

                def answer(error: Errors) -> None:
                    if group.members.get(new_id) is not member:
                        return
                    if error:
                        waiting, member.awaiting_join = member.awaiting_join, None
                        member.protocols, member.rebalance_timeout_ms, member.session_timeout_ms = before
                        self._timers.cancel(("session", group.group_id, new_id))
                        old = group.replace_static(instance_id, new_id, old_id)
                        self._await_heartbeat(group, old, old.session_timeout_ms)
                        if waiting is not None:
                            refuse_join(waiting, error)
                    elif group.state in (GroupState.STABLE, GroupState.COMPLETING_REBALANCE):
                        body = join_response(group, member)
                        if caller.version >= SKIP_ASSIGNMENT_FROM:
                            body["skip_assignment"] = group.leader_id == new_id
                        else:
                            # Report the previous leader id. If the rejoining member saw its own new id here, it would act as the leader and
                            # compute a new assignment.
                            body["leader"] = leader_before or ""
                            body["members"] = ()
                        member.answer_join(body)

                return Result([generation_record(group, assignments)], answer)
            case GroupState.STABLE:
                return self._rebalance_or_complete(
                    group, translatable("static member {member} rejoined with a different protocol").format(member=name)
                )
            case GroupState.COMPLETING_REBALANCE:
                # Restart the rebalance, because the leader may be computing an assignment that contains the old member id.
                return self._prepare_rebalance(group, translatable("static member {member} rejoined").format(member=name))
            case _:
                return self._maybe_complete_join(group)

    # --- the join phase ------------------------------------------------------------------------

    def _rebalance_or_complete(self, group: ClassicGroup, cause: str) -> Result | None:
        return self._prepare_rebalance(group, cause) if group.can_rebalance else self._maybe_complete_join(group)

    def _prepare_rebalance(self, group: ClassicGroup, cause: str) -> Result | None:
        if group.state is GroupState.COMPLETING_REBALANCE:
            self._drop_assignments(group, Errors.REBALANCE_IN_PROGRESS)
        group.pending_sync.clear()
        self._timers.cancel(("sync", group.group_id))
        is_initial = group.is_empty
        self._change_state(group, GroupState.PREPARING_REBALANCE, cause)
        if is_initial:
            # Delay a new group's first rebalance to give other members time to join.
            delay_ms = self._config.get_int("group.initial.rebalance.delay.ms")
            if delay_ms:
                self.telemetry.stepped(group.group_id, group.generation, (), is_delayed=True)
            remaining_ms = max(group.rebalance_timeout_ms - delay_ms, 0)
            self._schedule_join(group, delay_ms, lambda: self._end_initial_delay(group, delay_ms, remaining_ms))
        elif group.has_all_members_joined:
            return self._complete_join(group)
        else:
            self._schedule_join(group, group.rebalance_timeout_ms, lambda: self._expire_join(group))
        return None

    def _schedule_join(self, group: ClassicGroup, delay_ms: float, command: Command) -> None:
        self._timers.schedule(("join", group.group_id), delay_ms, command)

    def _end_initial_delay(self, group: ClassicGroup, delay_ms: int, remaining_ms: int) -> Result | None:
        if group.new_member_added and remaining_ms > 0:
            group.new_member_added = False
            next_delay_ms = min(self._config.get_int("group.initial.rebalance.delay.ms"), remaining_ms)
            next_remaining_ms = max(remaining_ms - delay_ms, 0)
            self._schedule_join(group, next_delay_ms, lambda: self._end_initial_delay(group, next_delay_ms, next_remaining_ms))
            return None
        return self._complete_join(group)

    def _maybe_complete_join(self, group: ClassicGroup) -> Result | None:
        """Complete the join phase if all members have joined. A group's first rebalance always waits until the initial delay has
        elapsed.
        """
        if group.state is GroupState.PREPARING_REBALANCE and group.previous_state is not GroupState.EMPTY and group.has_all_members_joined:
            return self._complete_join(group)
        return None

    def _expire_join(self, group: ClassicGroup) -> Result | None:
        if self._is_any_held(group, (member.member_id for member in group.not_yet_rejoined())):
            self._schedule_join(group, HOLD_CHECK_MS, lambda: self._expire_join(group))
            return None
        return self._complete_join(group)

    def _complete_join(self, group: ClassicGroup) -> Result | None:
        """Start the next generation with the members that have joined. Called when all members have joined or the rebalance timeout
        expires.
        """
        self._timers.cancel(("join", group.group_id))
        missing = [member for member in group.not_yet_rejoined() if not member.is_static]
        for member in missing:
            removal = translatable("the member did not rejoin before the rebalance timeout")
            self.telemetry.member_gone(group, member.member_id, removal, is_late=True)
            group.remove(member.member_id)
            self._timers.cancel(("session", group.group_id, member.member_id))
        if group.members and not group.elect_joined_leader():
            # Only static members remain and none of them has rejoined, so keep waiting until their sessions expire.
            self._schedule_join(group, group.rebalance_timeout_ms, lambda: self._expire_join(group))
            return None
        group.new_member_added = False
        group.begin_next_generation(now_ms=self._clock.wall_ms())
        if group.is_empty:
            self.telemetry.state_changed(group, translatable("no members remain"))
            return Result([generation_record(group, {})])
        names = ", ".join(member_name(member) for member in missing)
        cause = translatable("{members} did not join in time").format(members=names) if missing else translatable("all members joined")
        self.telemetry.state_changed(group, cause)
        for member in list(group.members.values()):
            group.pending_sync.add(member.member_id)
            member.answer_join(join_response(group, member))
            self._await_heartbeat(group, member, member.session_timeout_ms)
            member.is_new = False
        generation = group.generation
        self._timers.schedule(("sync", group.group_id), group.rebalance_timeout_ms, lambda: self._expire_sync(group, generation))
        return None

    # --- SyncGroup -----------------------------------------------------------------------------

    def sync(self, request: SyncGroupRequest, respond: Respond[SyncGroupResponse.Body]) -> Result | None:
        """Handle a SyncGroup request. The response is sent once the leader's assignment is committed.

        :raises ApiError: when the member does not belong to this generation.
        """
        group = self.by_id.get(request.group_id)
        if group is None or group.is_empty:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID)
        group.validate_member(request.member_id, request.group_instance_id)
        if request.generation_id != group.generation:
            raise ApiError(Errors.ILLEGAL_GENERATION)
        for said, known in ((request.protocol_type, group.protocol_type), (request.protocol_name, group.protocol)):
            if said is not None and known is not None and said != known:
                raise ApiError(Errors.INCONSISTENT_GROUP_PROTOCOL)
        member = group.members[request.member_id]
        match group.state:
            case GroupState.PREPARING_REBALANCE:
                raise ApiError(Errors.REBALANCE_IN_PROGRESS)
            case GroupState.COMPLETING_REBALANCE:
                member.answer_sync({"error_code": Errors.REBALANCE_IN_PROGRESS})
                member.awaiting_sync = respond
                self.telemetry.sessions.remove(group.group_id, member.member_id)
                self._synced(group, member.member_id)
                if group.leader_id == member.member_id:
                    return self._store_assignment(group, request)
            case GroupState.STABLE:
                self._synced(group, member.member_id)
                respond(sync_response(group, member))
            case GroupState.EMPTY | GroupState.DEAD:
                raise AssertionError("a group with members must not be in the Empty or Dead state")
        return None

    def _synced(self, group: ClassicGroup, member_id: str) -> None:
        group.pending_sync.discard(member_id)
        if not group.pending_sync:
            self._timers.cancel(("sync", group.group_id))

    def _store_assignment(self, group: ClassicGroup, request: SyncGroupRequest) -> Result:
        given = {item.member_id: item.assignment for item in request.assignments}
        generation = group.generation

        def answer(error: Errors) -> Result | None:
            # Another member may have started a rebalance while the record was being committed.
            if group.generation != generation:
                return None
            if error and group.state is GroupState.COMPLETING_REBALANCE:
                self._drop_assignments(group, error)
                return self._rebalance_or_complete(
                    group, translatable("the assignment could not be stored ({error})").format(error=error.name)
                )
            if not error and group.state is GroupState.STABLE:
                for member in list(group.members.values()):
                    self._respond_to_sync(group, member, sync_response(group, member))
            return None

        return Result([generation_record(group, {member_id: given.get(member_id, b"") for member_id in group.members})], answer)

    def _drop_assignments(self, group: ClassicGroup, error: Errors) -> None:
        for member in list(group.members.values()):
            member.assignment = b""
            self._respond_to_sync(group, member, {"error_code": error})

    def _respond_to_sync(self, group: ClassicGroup, member: ClassicMember, body: SyncGroupResponse.Body) -> None:
        if member.answer_sync(body):
            # The member's session may have expired while it was waiting for the response.
            self._await_heartbeat(group, member, member.session_timeout_ms)

    def _expire_sync(self, group: ClassicGroup, generation: int) -> Result | None:
        late = [member_id for member_id in group.pending_sync if member_id in group.members]
        if generation != group.generation or group.state not in (GroupState.COMPLETING_REBALANCE, GroupState.STABLE) or not late:
            return None
        if self._is_any_held(group, late):
            self._timers.schedule(("sync", group.group_id), HOLD_CHECK_MS, lambda: self._expire_sync(group, generation))
            return None
        names = ", ".join(sorted(member_name(group.members[member_id]) for member_id in late))
        for member_id in late:
            self.telemetry.member_gone(
                group,
                member_id,
                translatable("did not send a SyncGroup request within {span}").format(span=milliseconds(group.rebalance_timeout_ms)),
            )
            group.remove(member_id)
            self._timers.cancel(("session", group.group_id, member_id))
        return self._prepare_rebalance(
            group,
            translatable("{members} did not send a SyncGroup request within {span}").format(
                members=names, span=milliseconds(group.rebalance_timeout_ms)
            ),
        )

    # --- Heartbeat and LeaveGroup ----------------------------------------------------------------

    def heartbeat(self, request: HeartbeatRequest) -> Errors:
        """Handle a Heartbeat request. Return NONE, or REBALANCE_IN_PROGRESS.

        :raises ApiError: when the member does not belong to this generation.
        """
        group = self.by_id.get(request.group_id)
        if group is None:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID)
        group.validate_member(request.member_id, request.group_instance_id)
        if request.generation_id != group.generation:
            raise ApiError(Errors.ILLEGAL_GENERATION)
        member = group.members[request.member_id]
        self._await_heartbeat(group, member, member.session_timeout_ms)
        return Errors.REBALANCE_IN_PROGRESS if group.state is GroupState.PREPARING_REBALANCE else Errors.NONE

    def leave(
        self, group_id: str, members: Iterable[tuple[str, str | None, str | None]], respond: Respond[LeaveGroupResponse.Body]
    ) -> Result | None:
        """Handle a LeaveGroup request. ``members`` contains (member id, instance id, reason) tuples."""
        results: list[LeaveGroupResponse.Member.Body] = []
        group = self.by_id.get(group_id)
        if group is None:
            results += (
                {"member_id": member_id, "group_instance_id": instance_id, "error_code": Errors.UNKNOWN_MEMBER_ID}
                for member_id, instance_id, _ in members
            )
            respond({"error_code": Errors.NONE, "members": results})
            return None
        left = []
        for member_id, instance_id, reason in members:
            error = Errors.NONE
            if member_id == UNKNOWN_MEMBER_ID:
                # Admin clients remove a static member by instance id, without a member id.
                known_id = None if instance_id is None else group.static_member_id(instance_id)
            elif member_id in group.pending_join:
                group.remove(member_id)
                self._timers.cancel(("session", group_id, member_id))
                known_id = None
                left.append(translatable("member {member} left").format(member=member_id))
            else:
                known_id = member_id
                try:
                    group.validate_member(member_id, instance_id)
                except ApiError as refusal:
                    error = refusal.error
            if known_id is not None and not error:
                member = group.members[known_id]
                left.append(_with_reason(translatable("member {member} left").format(member=member_name(member)), reason))
                self._remove_member(group, member, _with_reason(translatable("the member left the group"), reason))
            elif known_id is None and member_id == UNKNOWN_MEMBER_ID:
                error = Errors.UNKNOWN_MEMBER_ID
            results.append({"member_id": member_id, "group_instance_id": instance_id, "error_code": error})
        result = self._after_removal(group, joined(left)) if left else None
        self.telemetry.touch_group(group_id)
        respond({"error_code": Errors.NONE, "members": results})
        return result

    def remove_exited(self, group: ClassicGroup, member_id: str, cause: str) -> int | None:
        """Remove a dynamic member, and return its session timeout. A static member stays, because its successor replaces it at once."""
        if (member := group.members.get(member_id)) is None or member.instance_id is not None:
            return None
        self._remove_member(group, member, cause)
        self.telemetry.touch_group(group.group_id)
        result = self._after_removal(group, translatable("member {member}: {reason}").format(member=member_name(member), reason=cause))
        if result is not None:
            self._context.writes.write(result)
        return member.session_timeout_ms

    def _remove_member(self, group: ClassicGroup, member: ClassicMember, removal: str, silent_ms: int = 0) -> None:
        """Remove a member. If the member has a pending request, fail it with an error that tells the client to rejoin as a new member."""
        self.telemetry.member_gone(group, member.member_id, removal, silent_ms)
        self._timers.cancel(("session", group.group_id, member.member_id))
        group.remove(member.member_id)
        member.answer_join({"error_code": Errors.UNKNOWN_MEMBER_ID, "member_id": UNKNOWN_MEMBER_ID, "protocol_name": None})
        member.answer_sync({"error_code": Errors.UNKNOWN_MEMBER_ID})

    def _after_removal(self, group: ClassicGroup, cause: str) -> Result | None:
        if group.state in (GroupState.STABLE, GroupState.COMPLETING_REBALANCE):
            return self._prepare_rebalance(group, cause)
        return self._maybe_complete_join(group)

    # --- sessions ------------------------------------------------------------------------------

    def _is_any_held(self, group: ClassicGroup, member_ids: Iterable[str]) -> bool:
        return any(self._context.holds.has_member(group.group_id, member_id) for member_id in member_ids)

    def _await_heartbeat(self, group: ClassicGroup, member: ClassicMember, timeout_ms: int) -> None:
        self._schedule_expiry(group, member.member_id, timeout_ms)
        if member.awaiting_join is None and member.awaiting_sync is None:
            self.telemetry.sessions.renew(group.group_id, member.member_id, timeout_ms)

    def _schedule_expiry(self, group: ClassicGroup, member_id: str, timeout_ms: int) -> None:
        self._timers.schedule(("session", group.group_id, member_id), timeout_ms, lambda: self._expire_member(group, member_id))

    def _expire_member(self, group: ClassicGroup, member_id: str) -> Result | None:
        if member_id in group.pending_join:
            group.remove(member_id)
            return self._maybe_complete_join(group)
        member = group.members.get(member_id)
        if member is None or member.has_satisfied_heartbeat:
            return None
        if self._is_any_held(group, [member_id]):
            self._schedule_expiry(group, member_id, HOLD_CHECK_MS)
            return None
        timeout = NEW_MEMBER_JOIN_TIMEOUT_MS if member.is_new else member.session_timeout_ms
        self._remove_member(group, member, translatable("no heartbeat for {span}").format(span=milliseconds(timeout)), silent_ms=timeout)
        self.telemetry.touch_group(group.group_id)
        return self._after_removal(
            group, translatable("member {member}: no heartbeat for {span}").format(member=member_name(member), span=milliseconds(timeout))
        )


def generation_record(group: ClassicGroup, assignments: Mapping[str, bytes]) -> CoordinatorRecord:
    """Build the group metadata record for the current generation, including each member's assignment."""
    return GroupMetadataKey(group.group_id), group.to_record(assignments)


# --- bodies of responses -------------------------------------------------------------------------


def rebalance_timeout_of(caller: Caller, request: JoinGroupRequest) -> int:
    """Return the member's rebalance timeout. JoinGroup version 0 has no rebalance timeout, so the session timeout is used instead."""
    timeout: int = request.session_timeout if caller.version == 0 else request.rebalance_timeout
    return timeout


def refuse_join(respond: Respond[JoinGroupResponse.Body], error: Errors, member_id: str = UNKNOWN_MEMBER_ID) -> None:
    """Respond to a JoinGroup request with an error."""
    respond({"error_code": error, "member_id": member_id, "protocol_name": None})


def join_response(group: ClassicGroup, member: ClassicMember) -> JoinGroupResponse.Body:
    """Build a member's JoinGroup response. Only the leader receives the member list."""
    members: tuple[JoinGroupResponse.Member.Body, ...] = ()
    if group.leader_id == member.member_id:
        members = tuple(
            {"member_id": m.member_id, "group_instance_id": m.instance_id, "metadata": m.metadata(group.protocol)}
            for m in group.members.values()
        )
    return {
        "error_code": Errors.NONE,
        "generation_id": group.generation,
        "protocol_type": group.protocol_type,
        "protocol_name": group.protocol,
        "leader": group.leader_id or "",
        "skip_assignment": False,
        "member_id": member.member_id,
        "members": members,
    }


def sync_response(group: ClassicGroup, member: ClassicMember) -> SyncGroupResponse.Body:
    """The SyncGroup response, with the member's assignment."""
    return {
        "error_code": Errors.NONE,
        "protocol_type": group.protocol_type,
        "protocol_name": group.protocol,
        "assignment": member.assignment,
    }
