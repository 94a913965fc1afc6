"""DeleteRecords, versions 0 to 2: deletes the records before a given offset from all replicas of a partition.

v1 sends the response before throttling the client. v2 is flexible. The partition's leader responds when every live replica has deleted the
records. Offset -1 stands for the high watermark.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_topics
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.replica.delayed_delete import INVALID_LOW_WATERMARK, DeletionResult

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DeleteRecordsRequest, DeleteRecordsResponse

authorize = on_topics(AclOperation.DELETE)


def handle(services: BrokerServices, ctx: RequestContext[DeleteRecordsResponse.Body], request: DeleteRecordsRequest) -> None:
    """Delete the records, and respond once all live replicas have deleted them."""
    # As in Kafka, the last offset wins if a partition is listed twice.
    asked = {(topic.name, partition.partition_index): partition.offset for topic in request.topics for partition in topic.partitions}

    def respond(results: list[DeletionResult]) -> None:
        topics: dict[str, list[DeleteRecordsResponse.Partition.Body]] = {}
        for (name, index), result in zip(asked, results, strict=True):
            topics.setdefault(name, []).append(_row(index, result.error, result.low_watermark))
        ctx.respond({"throttle_time": 0, "topics": [{"name": name, "partitions": rows} for name, rows in topics.items()]})

    services.replica_manager.delete_records(asked.items(), request.timeout, respond)


def error_response(request: DeleteRecordsRequest, error: Errors, message: str | None, version: int) -> DeleteRecordsResponse.Body:
    """Build a response with the same error for every partition."""
    topics: list[DeleteRecordsResponse.Topic.Body] = [
        {
            "name": topic.name,
            "partitions": [_row(partition.partition_index, error, INVALID_LOW_WATERMARK) for partition in topic.partitions],
        }
        for topic in request.topics
    ]
    return {"throttle_time": 0, "topics": topics}


def _row(index: int, error: int, low_watermark: int) -> DeleteRecordsResponse.Partition.Body:
    return {"partition_index": index, "error_code": error, "low_watermark": low_watermark}
