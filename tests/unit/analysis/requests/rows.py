"""Builds captured request rows without running a node."""

import itertools
from collections.abc import Mapping
from typing import Any

from kafkalab.analysis.requests.row import Row, RowOrigin
from kafkalab.engine.capture.cutting import Cutter
from kafkalab.engine.capture.frames import KeptFrame
from kafkalab.engine.capture.keeping import keep_request, keep_response
from kafkalab.engine.capture.packing import CapturedConnection, PackedRow, Rare, pack
from kafkalab.engine.capture.subjects import subjects_of
from kafkalab.engine.protocol import codec
from kafkalab.engine.telemetry.ring import IDLE_KIND, ClosingCause, Delivery, RowChunk
from tests.support.clients.wire import Request

_numbers = itertools.count(1)


def row_of(*args: Any, **named: Any) -> Row:
    """A row with the arguments of :func:`_packed`."""
    return Row(*_packed(*args, **named))


def chunk_of(*args: Any, **named: Any) -> RowChunk:
    """A chunk of one such row."""
    origin, packed = _packed(*args, **named)
    return next(pack(origin.connection, origin.kind, origin.delivery, origin.cause, [packed]))


def _packed(
    request: Request,
    response: Mapping[str, Any] | None = None,
    *,
    client_id: str = "pay-api",
    error_code: int = 0,
    latency_ms: float = 0.5,
    delivery: Delivery = Delivery.DELIVERED,
    follower: int = -1,
    is_idle: bool = False,
    connection: Mapping[str, Any] | None = None,
) -> tuple[RowOrigin, PackedRow]:
    """Each row arrives a millisecond after the one before it."""
    (api_key, version, body), number = request, next(_numbers)
    data = b"".join(codec.encode_request(api_key, version, number, client_id, body))
    body_at = codec.read_request_header(data, 4).body_at
    decoded = codec.decode_request(api_key, version, data, body_at)
    kept, answer = keep_request(api_key, version, data, 4, body_at, decoded, Cutter(), 0), KeptFrame(b"")
    if response is not None:
        chunks = codec.encode_response(api_key, version, number, response)
        answer = keep_response(api_key, version, chunks, response, kept, Cutter(), 0, on_controller=False)
    topics, groups, transactional_id = subjects_of(api_key, version, decoded, lambda topic_id: None)
    rare = tuple(Rare(groups, transactional_id, kept.gaps, answer.gaps))
    described = CapturedConnection(
        1, len(client_id), client_id, "127.0.0.1:5", "127.0.0.1:9", "L", "", "User:alice", "", "", follower, 0, 0
    )._replace(**connection or {})
    origin = RowOrigin(
        described, IDLE_KIND if is_idle else api_key, delivery, ClosingCause.CLIENT if delivery is Delivery.LOST else ClosingCause.NONE, {}
    )
    times = (number, number, number, number + latency_ms)
    return (origin, (0, number, int(api_key), version, *times, kept.kept, answer.kept, error_code, topics, rare))


def produced(topic: str, offset: int, error_code: int = 0) -> dict[str, Any]:
    return {"responses": [{"name": topic, "partition_responses": [{"index": 0, "base_offset": offset, "error_code": error_code}]}]}


def fetched(topic: str, records: bytes) -> dict[str, Any]:
    return {"responses": [{"topic": topic, "partitions": [{"partition_index": 0, "high_watermark": 9, "records": records}]}]}
