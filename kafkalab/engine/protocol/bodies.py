"""Builds message bodies, the dicts that the codec encodes."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any
from uuid import UUID

from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.protocol.schemas import request_schema, response_schema

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ProduceRequest


def produce_body(
    topic: str | UUID, batches: Mapping[int, bytes], timeout_ms: int, *, acks: int = -1, transactional_id: str | None = None
) -> ProduceRequest.Body:
    """Build a Produce request body for a single topic.

    :param topic: the topic name for versions up to 12, or the topic id for version 13 and later.
    :param batches: the encoded record batch for each partition.
    """
    data: ProduceRequest.TopicData.Body = {"name": topic} if isinstance(topic, str) else {"topic_id": topic}
    data["partition_data"] = [{"index": partition, "records": batch} for partition, batch in batches.items()]
    return {"transactional_id": transactional_id, "acks": acks, "timeout": timeout_ms, "topic_data": [data]}


def request_body(api_key: int, version: int, request: Any) -> dict[str, Any]:
    """Convert a decoded request to a body dict that contains the fields of the given version."""
    return _body(layout_of_schema(request_schema(api_key, version)), request)


def response_body(api_key: int, version: int, response: Any) -> dict[str, Any]:
    """Convert a decoded response to a body dict that contains the fields of the given version."""
    return _body(layout_of_schema(response_schema(api_key, version)), response)


def _body(layout: Layout, message: Any) -> dict[str, Any]:
    body = {}
    for field in layout.fields:
        value, inner = getattr(message, field.name), field.message
        if value is not None and field.is_array:
            value = list(value) if inner is None else [_body(inner, element) for element in value]
        elif value is not None and inner is not None:
            value = _body(inner, value)
        body[field.name] = value
    return body
