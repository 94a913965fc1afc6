"""Reconciles a member's current assignment with the target assignment.

These rules ensure that no partition has two owners:

* A member that must revoke partitions stays in its epoch until its heartbeats no longer list those partitions as owned.
* It then moves to the target assignment's epoch and receives each new partition that has no other owner.
* The member can consume the partitions that it already has while it waits for other members to release the rest.
"""

import uuid
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.consumer.member import ConsumerMember
from kafkalab.engine.coordinator.group.consumer.partitions import NOTHING_OWNED, Owned, Target
from kafkalab.engine.coordinator.group.epochs.states import MemberState

Reported = Mapping[uuid.UUID, Collection[int]] | None
"""The partitions that a member claims to own, or None if its heartbeat does not list them."""


def reconcile(
    member: ConsumerMember,
    target: Target,
    target_epoch: int,
    *,
    subscribed: Collection[uuid.UUID],
    has_subscription_changed: bool,
    reported: Reported,
    is_owned: Callable[[uuid.UUID, int], bool],
) -> ConsumerMember:
    """Return the member's state after one reconciliation step, or the unchanged member if no progress is possible yet.

    :param subscribed: the topics that the member currently subscribes to. Partitions in any other topic are revoked without waiting for the
        next target assignment.
    :param is_owned: returns whether any member still owns a partition.
    :raises ApiError: FENCED_MEMBER_EPOCH if the member is in an unknown state written by a newer Kafka version.
    """
    match member.state:
        case MemberState.STABLE:
            if member.epoch != target_epoch:
                return _advance(member, target, target_epoch, subscribed, reported, is_owned)
            return _drop_unsubscribed(member, subscribed, reported) if has_subscription_changed else member
        case MemberState.UNREVOKED_PARTITIONS:
            if _still_owns(member.revoking, reported):
                return _drop_unsubscribed(member, subscribed, reported) if has_subscription_changed else member
            return _advance(member, target, target_epoch, subscribed, reported, is_owned)
        case MemberState.UNRELEASED_PARTITIONS:
            return _advance(member, target, target_epoch, subscribed, reported, is_owned)
        case MemberState.UNKNOWN:
            if reported is None or reported:
                raise ApiError(
                    Errors.FENCED_MEMBER_EPOCH,
                    "The consumer group member is in a unknown state. The member must abandon all its partitions and rejoin.",
                )
            return _advance(replace(member, epoch=target_epoch), target, target_epoch, subscribed, reported, is_owned)


def _still_owns(partitions: Owned, reported: Reported) -> bool:
    if reported is None:
        return True
    return any(partition in partitions.get(topic_id, ()) for topic_id, owned in reported.items() for partition in owned)


def _drop_unsubscribed(member: ConsumerMember, subscribed: Collection[uuid.UUID], reported: Reported) -> ConsumerMember:
    """Revoke the member's partitions in topics that it no longer subscribes to."""
    dropped = {topic_id: partitions for topic_id, partitions in member.assigned.items() if topic_id not in subscribed}
    if not dropped:
        return member
    assigned = {topic_id: partitions for topic_id, partitions in member.assigned.items() if topic_id in subscribed}
    revoking = dict(member.revoking)
    for topic_id, partitions in dropped.items():
        revoking[topic_id] = {**revoking.get(topic_id, {}), **partitions}
    if _still_owns(revoking, reported):
        return replace(member, previous_epoch=member.epoch, state=MemberState.UNREVOKED_PARTITIONS, assigned=assigned, revoking=revoking)
    return replace(member, previous_epoch=member.epoch, assigned=assigned)


def _advance(
    member: ConsumerMember,
    target: Target,
    target_epoch: int,
    subscribed: Collection[uuid.UUID],
    reported: Reported,
    is_owned: Callable[[uuid.UUID, int], bool],
) -> ConsumerMember:
    assigned: dict[uuid.UUID, dict[int, int]] = {}
    revoking: dict[uuid.UUID, dict[int, int]] = {}
    for topic_id, partitions in member.assigned.items():
        wanted = target.get(topic_id, ()) if topic_id in subscribed else ()
        for partition, epoch in partitions.items():
            (assigned if partition in wanted else revoking).setdefault(topic_id, {})[partition] = epoch
    if revoking and _still_owns(revoking, reported):
        return replace(member, previous_epoch=member.epoch, state=MemberState.UNREVOKED_PARTITIONS, assigned=assigned, revoking=revoking)
    waits = False
    for topic_id, targeted in target.items():
        if topic_id not in subscribed:
            continue
        given_up = member.revoking.get(topic_id, ())
        for partition in targeted - member.assigned.get(topic_id, {}).keys():
            # A partition that this member has just revoked can be reassigned to it immediately.
            if partition not in given_up and is_owned(topic_id, partition):
                waits = True
            else:
                assigned.setdefault(topic_id, {})[partition] = target_epoch
    return replace(
        member,
        previous_epoch=member.epoch,
        epoch=target_epoch,
        state=MemberState.UNRELEASED_PARTITIONS if waits else MemberState.STABLE,
        assigned=assigned,
        revoking=NOTHING_OWNED,
    )
