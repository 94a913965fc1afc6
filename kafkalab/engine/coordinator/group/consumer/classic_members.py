"""Serves consumer group members that use the classic protocol.

The coordinator also computes the assignments for these members. They use JoinGroup where other members would use a heartbeat to change
their state. The JoinGroup request carries the subscription and the owned partitions, and the response returns the member epoch as the
generation id. The SyncGroup response contains the assignment. When a member must revoke partitions or can receive new ones, a Heartbeat
response tells it to rejoin.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import random_uuid
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import UNKNOWN_MEMBER_ID
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.consumer.groups import ConsumerGroups
from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.consumer.migration import assignment_of, classic_metadata, migration_policy
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE, decode_subscription
from kafkalab.engine.coordinator.group.epochs.change import Change
from kafkalab.engine.coordinator.group.epochs.states import MemberState
from kafkalab.engine.coordinator.group.epochs.topics import GroupTopics
from kafkalab.engine.coordinator.group.rebalance import MEMBER_ID_REQUIRED_FROM, rebalance_timeout_of, refuse_join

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


class ClassicMembers:
    """Handles requests from members that use the classic protocol in a KIP-848 consumer group."""

    def __init__(self, groups: ConsumerGroups, topics: GroupTopics, *, config: BrokerConfig, rng: Random) -> None:
        self._groups = groups
        self._topics = topics
        self._config = config
        self._rng = rng

    def join(self, group: ConsumerGroup, caller: Caller, request: JoinGroupRequest, respond: Respond[JoinGroupResponse.Body]) -> None:
        """Handle a JoinGroup request."""
        try:
            self._join(group, caller, request, respond)
        except ApiError as refusal:
            refuse_join(respond, refusal.error)

    def _join(self, group: ConsumerGroup, caller: Caller, request: JoinGroupRequest, respond: Respond[JoinGroupResponse.Body]) -> None:
        member_id, instance_id = request.member_id, request.group_instance_id
        protocols = tuple((protocol.name, protocol.metadata) for protocol in request.protocols)
        if migration_policy(self._config) == "disabled" or not _supports(group, request.protocol_type, [name for name, _ in protocols]):
            raise ApiError(Errors.INCONSISTENT_GROUP_PROTOCOL)
        is_new = member_id == UNKNOWN_MEMBER_ID
        if is_new:
            member_id = f"{caller.client_id if instance_id is None else instance_id}-{random_uuid(self._rng)}"
        self._groups.refuse_if_full(group, member_id)
        if is_new and instance_id is None and caller.version >= MEMBER_ID_REQUIRED_FROM:
            refuse_join(respond, Errors.MEMBER_ID_REQUIRED, member_id)
            return
        subscription = decode_subscription(protocols[0][1])
        if subscription is None:
            raise ApiError(Errors.INCONSISTENT_GROUP_PROTOCOL)
        change = Change(group)
        try:
            before = self._groups.member_before(change, member_id, instance_id, is_joining=is_new or instance_id is None, is_classic=True)
            member = replace(
                before,
                instance_id=before.instance_id if instance_id is None else instance_id,
                rack_id=subscription.rack_id or before.rack_id,
                rebalance_timeout_ms=rebalance_timeout_of(caller, request),
                topic_names=subscription.topics,
                topic_regex="",
                client_id=caller.client_id,
                client_host=caller.client_host,
                classic=classic_metadata(request.session_timeout, protocols),
            )
            has_changed = self._groups.update_member(caller, change, before, member)
            has_stale_assignment = group.assignment_epoch < group.epoch
            owned = ((self._topics.image.topic_id(name), partitions) for name, partitions in subscription.owned.items())
            reported = {topic_id: partitions for topic_id, partitions in owned if topic_id is not None}
            after = self._groups.update_assignment(change, member_id, reported, has_subscription_changed=has_changed)
            generation = group.epoch
            # A static member can switch to the classic protocol when it rejoins. If no other member uses the consumer protocol, the group
            # can now be downgraded.
            cause = translatable("member {member} rejoined with the classic protocol").format(member=after.name)
            is_downgraded = self._groups.downgrade_if_possible(change, cause, needs_rebalance=has_stale_assignment)
        except ApiError:
            change.undo()
            raise

        def answer(error: Errors) -> None:
            if error:
                refuse_join(respond, error, member_id)
                return
            if self._groups.by_id.get(group.group_id) is group:
                self._groups.cancel_expiry("rejoin", group, member_id)
                self._groups.await_heartbeat(group, after)
                timeout_ms = after.rebalance_timeout_ms
                self._groups.expire_later(
                    "resync",
                    group,
                    after,
                    timeout_ms,
                    translatable("did not send a SyncGroup request within {ms} ms").format(ms=timeout_ms),
                )
            respond(
                {
                    "error_code": Errors.NONE,
                    "generation_id": generation if is_downgraded else after.epoch,
                    "protocol_type": CONSUMER_PROTOCOL_TYPE,
                    "protocol_name": protocols[0][0],
                    "leader": "",
                    "skip_assignment": False,
                    "member_id": member_id,
                    "members": (),
                }
            )

        self._groups.append(change, answer, translatable("member {member} joined").format(member=after.name))

    def sync(self, group: ConsumerGroup, request: SyncGroupRequest, respond: Respond[SyncGroupResponse.Body]) -> None:
        """Handle a SyncGroup request.

        :raises ApiError: if the member must rejoin.
        """
        member = self._member(group, request)
        assert member.classic is not None, "it has been checked"
        protocol_name = member.classic.supported_protocols[0].name
        for said, known in ((request.protocol_type, CONSUMER_PROTOCOL_TYPE), (request.protocol_name, protocol_name)):
            if said is not None and said != known:
                raise ApiError(Errors.INCONSISTENT_GROUP_PROTOCOL)
        if group.assignment_epoch > member.epoch and member.state is not MemberState.UNREVOKED_PARTITIONS:
            self._await_rejoin(group, member)
            raise ApiError(Errors.REBALANCE_IN_PROGRESS)
        partitions = {topic_id: frozenset(epochs) for topic_id, epochs in member.assigned.items()}
        body: SyncGroupResponse.Body = {
            "error_code": Errors.NONE,
            "protocol_type": request.protocol_type,
            "protocol_name": request.protocol_name,
            "assignment": assignment_of(member, partitions, self._topics.image),
        }

        def answer(error: Errors) -> None:
            if not error:
                self._groups.cancel_expiry("resync", group, member.member_id)
                self._groups.await_heartbeat(group, member)
            respond({"error_code": error} if error else body)

        self._groups.append(Change(group), answer, "")

    def heartbeat(self, group: ConsumerGroup, request: HeartbeatRequest) -> Errors:
        """Handle a Heartbeat request. Return NONE, or REBALANCE_IN_PROGRESS when the member should join again.

        :raises ApiError: when the member does not belong to this generation.
        """
        member = self._member(group, request)
        self._groups.await_heartbeat(group, member)
        if (
            member.epoch < group.assignment_epoch
            or member.state is MemberState.UNREVOKED_PARTITIONS
            or (member.state is MemberState.UNRELEASED_PARTITIONS and not _has_unreleased_partitions(group, member))
            # Tell this member to rejoin. Once all members use the classic protocol, only a JoinGroup request triggers a new assignment.
            # Apache Kafka omits this step, so partitions stay unassigned after the last consumer-protocol member leaves.
            or (group.epoch > group.assignment_epoch and all(other.classic is not None for other in group.members.values()))
        ):
            self._await_rejoin(group, member)
            return Errors.REBALANCE_IN_PROGRESS
        return Errors.NONE

    def leave(
        self, group: ConsumerGroup, members: Iterable[tuple[str, str | None, str | None]], respond: Respond[LeaveGroupResponse.Body]
    ) -> None:
        """Handle a LeaveGroup request. ``members`` contains (member id, instance id, reason) tuples, and may include members that use the
        consumer protocol.
        """
        results: list[LeaveGroupResponse.Member.Body] = []
        leaving: dict[str, ConsumerMember] = {}
        for member_id, instance_id, _ in members:
            error = Errors.NONE
            try:
                if instance_id is None:
                    member = group.member(member_id)
                else:
                    known = group.static_member(instance_id)
                    # Admin clients remove a static member by instance id, without a member id.
                    is_admin = member_id == UNKNOWN_MEMBER_ID and known is not None
                    member = known if is_admin and known is not None else group.static_member_or_raise(instance_id, member_id)
                leaving[member.member_id] = member
            except ApiError as refusal:
                error = refusal.error
            results.append({"member_id": member_id, "group_instance_id": instance_id, "error_code": error})
        change = Change(group)
        cause = translatable("member {member} left").format(member=", ".join(member.name for member in leaving.values()))
        if leaving:
            self._groups.remove_members(change, list(leaving.values()), cause)
        self._groups.append(change, lambda error: respond({"error_code": error, "members": () if error else results}), cause)

    def _member(self, group: ConsumerGroup, request: SyncGroupRequest | HeartbeatRequest) -> ConsumerMember:
        instance_id = request.group_instance_id
        member = group.member(request.member_id) if instance_id is None else group.static_member_or_raise(instance_id, request.member_id)
        if member.classic is None:
            raise ApiError(Errors.UNKNOWN_MEMBER_ID)
        if request.generation_id != member.epoch:
            raise ApiError(Errors.ILLEGAL_GENERATION)
        return member

    def _await_rejoin(self, group: ConsumerGroup, member: ConsumerMember) -> None:
        timeout_ms = member.rebalance_timeout_ms
        cause = translatable("did not rejoin within {ms} ms").format(ms=timeout_ms)
        if not self._groups.is_expiring("rejoin", group, member.member_id):
            self._groups.expire_later("rejoin", group, member, timeout_ms, cause, epoch=member.epoch)


def _supports(group: ConsumerGroup, protocol_type: str, names: Iterable[str]) -> bool:
    """Whether a joining member supports a client-side assignor that all the classic members also support. This is only a compatibility
    check. The assignor is never run, because the coordinator computes the assignment.
    """
    common = set(names)
    for member in group.members.values():
        if member.classic is not None:
            common &= {protocol.name for protocol in member.classic.supported_protocols}
    return protocol_type == CONSUMER_PROTOCOL_TYPE and bool(common)


def _has_unreleased_partitions(group: ConsumerGroup, member: ConsumerMember) -> bool:
    """Whether any partition in the member's target assignment is still owned by another member."""
    return any(
        partition not in member.assigned.get(topic_id, ()) and group.is_owned(topic_id, partition)
        for topic_id, partitions in group.target_of(member.member_id).items()
        for partition in partitions
    )
