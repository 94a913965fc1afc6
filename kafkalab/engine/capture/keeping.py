"""Decides what is kept of a request and of a response."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from kafkalab.engine.capture.cutting import WHOLE_BYTES_MAX, Cutter
from kafkalab.engine.capture.frames import SIZE_BYTES, Frame
from kafkalab.engine.capture.secrets import WITH_SECRETS, hiding, without_secrets
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey

FRAME_BYTES_MAX: Final = 1 << 20
"""A frame that is larger even without its records keeps only its header."""


def decode(api_key: int, version: int, frame: bytes, body_at: int) -> Any:
    """The body of a request; None if it is malformed, or a step of a login without a header."""
    if not body_at or version > API_SPECS[api_key].max_version:
        return None
    try:
        return codec.decode_request(api_key, version, frame, body_at)
    except codec.DecodeError:
        return None


def keep_request(api_key: int, version: int, frame: bytes, body_at: int, request: Any, cutter: Cutter, now_ms: float) -> Frame:
    """What is kept of a request. The frame and the result lack the size in front; the gaps count it.

    :param request: the decoded body. Without one the body is not kept, since anything may be in it.
    """
    if request is None or api_key in WITH_SECRETS:
        sized, sized_at = bytes(SIZE_BYTES) + frame, SIZE_BYTES + body_at
        kept = hiding(sized, [(sized_at, len(sized))]) if request is None else without_secrets(api_key, version, sized, sized_at, request)
        kept = Frame(kept.kept[SIZE_BYTES:], kept.gaps)
    elif api_key == ApiKey.PRODUCE and len(frame) > WHOLE_BYTES_MAX:
        record_sets = [part.records for topic in request.topic_data for part in topic.partition_data if part.records]
        kept = cutter.cut((frame,), record_sets, now_ms, SIZE_BYTES)
    else:
        kept = Frame(frame)
    return kept if len(kept.kept) <= FRAME_BYTES_MAX else Frame(frame[:body_at], ((SIZE_BYTES + body_at, len(frame) - body_at, False),))


def keep_response(
    api_key: int, version: int, chunks: Sequence[Any], body: Any, request: Frame, cutter: Cutter, now_ms: float, *, on_controller: bool
) -> Frame:
    """What is kept of a response.

    :param body: what the chunks were encoded from.
    :param request: what was kept of its request.
    """
    size = codec.frame_size(chunks)
    if api_key in WITH_SECRETS or (on_controller and api_key == ApiKey.FETCH):
        frame = b"".join(bytes(len(chunk)) if type(chunk) is FileRegion else chunk for chunk in chunks)
        body_at = codec.read_response_header(api_key, version, frame, SIZE_BYTES)[1]
        kept = without_secrets(api_key, version, frame, body_at, codec.decode_response(api_key, version, frame, body_at), answers=request)
    elif api_key == ApiKey.FETCH and size > WHOLE_BYTES_MAX:
        kept = cutter.cut(chunks, record_sets_of(body), now_ms)
    else:
        kept = Frame(b"".join(chunks))
    header_bytes = 2 * SIZE_BYTES
    return kept if len(kept.kept) <= FRAME_BYTES_MAX else Frame(kept.kept[:header_bytes], ((header_bytes, size - header_bytes, False),))


def record_sets_of(body: Mapping[str, Any]) -> list[Any]:
    """The records in a Fetch response that is still to be encoded."""
    return [records for topic in body.get("responses", ()) for part in topic["partitions"] if (records := part.get("records"))]
