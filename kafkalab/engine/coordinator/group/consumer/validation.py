"""Heartbeat validation that every broker runs, whether or not it is the group's coordinator."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.epochs.member import LEFT, STATIC_LEFT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ConsumerGroupHeartbeatRequest

MEMBER_ID_FROM: Final = 1
"""The first request version in which clients generate their own member ids."""


def validate_heartbeat(request: ConsumerGroupHeartbeatRequest, version: int, assignors: Sequence[str]) -> None:
    """Validate the fields of a ConsumerGroupHeartbeat request.

    :raises ApiError: INVALID_REQUEST or UNSUPPORTED_ASSIGNOR.
    """
    epoch = request.member_epoch
    if (version >= MEMBER_ID_FROM or epoch > 0 or epoch == LEFT) and not request.member_id.strip():
        raise _invalid("MemberId can't be empty.")
    for name, value in (("GroupId", request.group_id), ("InstanceId", request.instance_id), ("RackId", request.rack_id)):
        if value is not None and not value.strip():
            raise _invalid(f"{name} can't be empty.")
    if epoch == 0:
        if request.rebalance_timeout == -1:
            raise _invalid("RebalanceTimeoutMs must be provided in first request.")
        if request.topic_partitions is None or request.topic_partitions:
            raise _invalid("TopicPartitions must be empty when (re-)joining.")
        if request.subscribed_topic_names is None and request.subscribed_topic_regex is None:
            raise _invalid("Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.")
    elif epoch == STATIC_LEFT and request.instance_id is None:
        raise _invalid("InstanceId can't be null.")
    elif epoch < STATIC_LEFT:
        raise _invalid("MemberEpoch is invalid.")
    if request.server_assignor is not None and request.server_assignor not in assignors:
        raise ApiError(
            Errors.UNSUPPORTED_ASSIGNOR,
            f"ServerAssignor {request.server_assignor} is not supported. Supported assignors: {', '.join(assignors)}.",
        )


def _invalid(message: str) -> ApiError:
    return ApiError(Errors.INVALID_REQUEST, message)
