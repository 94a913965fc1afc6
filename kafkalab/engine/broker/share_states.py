"""The shared handler for the five share coordinator APIs, which differ only in their per-partition fields.

Each partition succeeds or fails separately. The logic is in :mod:`~kafkalab.engine.coordinator.share.shard`.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.peers import note_peer
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.gather import gather
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.coordinator.share.state import REQUEST_FIELDS, RESPONSE_FIELDS, StateAnswer, from_fields, to_fields
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices


def handle(services: BrokerServices, ctx: RequestContext, request: Any) -> None:
    """Pass each partition to the share coordinator."""
    note_peer(ctx)
    api = ctx.api_key
    asked = [(topic.topic_id or ZERO_UUID, partition) for topic in request.topics for partition in topic.partitions]

    def start(index: int, answer: Callable[[StateAnswer], None]) -> None:
        topic_id, partition = asked[index]
        key = SharePartitionKey(request.group_id, topic_id, partition.partition)
        services.share_coordinator.handle(api, key, from_fields(partition, REQUEST_FIELDS[api]), answer)

    def respond(answers: dict[int, StateAnswer]) -> None:
        rows = (_row(result.error, result.message) | to_fields(result.state, RESPONSE_FIELDS[api]) for result in answers.values())
        ctx.respond(_response(request, lambda: next(rows)))

    gather(range(len(asked)), start, respond)


def error_response(request: Any, error: Errors, message: str | None, version: int) -> dict[str, Any]:
    """Build a response with the same error for every partition."""
    return _response(request, lambda: _row(error, message))


def _row(error: Errors, message: str | None) -> dict[str, Any]:
    return {"error_code": error, "error_message": message}


def _response(request: Any, next_row: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    return {
        "results": [
            {"topic_id": topic.topic_id, "partitions": [{"partition": partition.partition, **next_row()} for partition in topic.partitions]}
            for topic in request.topics
        ]
    }
