"""DescribeProducers, version 0: returns the producer state for each requested partition (KIP-664).

Leaders and followers each return the state from their own log. A producer's state expires once the producer has been inactive for
``producer.id.expiration.ms``.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import MESSAGES, on_topics
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.names import validate_topic_name

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeProducersRequest, DescribeProducersResponse

authorize = on_topics(AclOperation.READ, message=MESSAGES[ResourceType.TOPIC])


def handle(services: BrokerServices, ctx: RequestContext, request: DescribeProducersRequest) -> DescribeProducersResponse.Body:
    """Handle the request. Each partition succeeds or fails independently."""
    return {
        "topics": [
            {"name": topic.name, "partitions": [_describe(services, topic.name, index) for index in topic.partition_indexes]}
            for topic in request.topics
        ]
    }


def _describe(services: BrokerServices, topic: str, index: int) -> DescribeProducersResponse.Partition.Body:
    try:
        validate_topic_name(topic)
        if topic not in services.image.topics_by_name:
            raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "This server does not host this topic-partition.")
        partition = services.replica_manager.partition_or_raise((topic, index))
    except ApiError as refusal:
        return {"partition_index": index, "error_code": refusal.error, "error_message": refusal.message, "active_producers": ()}
    producers: list[DescribeProducersResponse.ActiveProducer.Body] = [
        {
            "producer_id": producer.producer_id,
            "producer_epoch": producer.epoch,
            "last_sequence": producer.last_sequence,
            "last_timestamp": producer.last_timestamp,
            "coordinator_epoch": producer.coordinator_epoch,
            "current_txn_start_offset": producer.transaction_first_offset,
        }
        for producer in partition.log.producer_state.entries.values()
    ]
    return {"partition_index": index, "error_code": Errors.NONE, "active_producers": producers}


def error_response(request: DescribeProducersRequest, error: Errors, message: str | None, version: int) -> DescribeProducersResponse.Body:
    """Build a response with the same error for every partition."""
    return {
        "topics": [
            {
                "name": topic.name,
                "partitions": [
                    {"partition_index": index, "error_code": error, "error_message": message} for index in topic.partition_indexes
                ],
            }
            for topic in request.topics
        ]
    }
