"""Implements the fault rules that evict a group member or fence a transactional producer. The errors that the client then sees come from
the real coordinator.
"""

from collections.abc import Callable, Mapping
from typing import Any, Final

from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.errors import ApiError, Errors

REASON: Final = "session expired by a rule"
FENCE_RETRY_MS: Final = 10.0
FENCE_ATTEMPTS_MAX: Final = 500


def expire_member(services: BrokerServices, heartbeat: Mapping[str, Any], then: Callable[[], None]) -> None:
    """Remove the member that sent this heartbeat from its group."""
    member = (heartbeat["member_id"], heartbeat.get("group_instance_id") or heartbeat.get("instance_id"), REASON)
    try:
        if "topology" in heartbeat:
            services.group_coordinator.expire_streams_member(heartbeat["group_id"], heartbeat["member_id"], lambda _: _soon(services, then))
        elif "member_epoch" in heartbeat and "topic_partitions" not in heartbeat:
            groups = services.group_coordinator.share_groups(heartbeat["group_id"])
            groups.expire(heartbeat["group_id"], heartbeat["member_id"], lambda _: _soon(services, then))
        else:
            services.group_coordinator.leave_group(heartbeat["group_id"], [member], lambda _response: _soon(services, then))
    except ApiError:
        then()  # This broker is not the coordinator; the heartbeat response will report that.


def fence_producer(services: BrokerServices, transactional_id: str, then: Callable[[], None], attempt: int = 1) -> None:
    """Fence a producer by initializing its transactional id, as a second producer would.

    Retries are needed because, if a transaction is open, the first attempt only aborts that transaction.
    """

    def answered(error: Errors, _producer: object) -> None:
        if error is Errors.CONCURRENT_TRANSACTIONS and attempt < FENCE_ATTEMPTS_MAX:
            services.clock.call_later(FENCE_RETRY_MS, lambda: fence_producer(services, transactional_id, then, attempt + 1))
        else:
            _soon(services, then)

    timeout_ms = services.transactions.describe(transactional_id).get("transaction_timeout", 0)
    try:
        services.transactions.init_producer(transactional_id, timeout_ms=timeout_ms, expected=None, answer=answered)
    except ApiError as refusal:
        answered(refusal.error, None)


def _soon(services: BrokerServices, then: Callable[[], None]) -> None:
    # Defer the call: the coordinator cannot accept another request from within its response callback.
    services.clock.call_later(0, then)
