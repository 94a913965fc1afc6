"""Decides which bytes of a request or response are captured."""

from collections.abc import Mapping, Sequence
from typing import Any, Final

from kafkalab.engine.capture.connect_secrets import without_connect_secrets
from kafkalab.engine.capture.cutting import WHOLE_BYTES_MAX, Cutter
from kafkalab.engine.capture.frames import SIZE_BYTES, KeptFrame
from kafkalab.engine.capture.secrets import WITH_SECRETS, without_secrets
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey, ApiRole, apis_with

FRAME_BYTES_MAX: Final = 1 << 20
"""If a frame exceeds this size even without its records, only its header is captured."""
FETCHES: Final = apis_with(ApiRole.READ)
"""The APIs whose responses contain records."""


def decode(api_key: int, version: int, frame: bytes, body_at: int) -> Any:
    """Decode a request body. Return None if it is malformed."""
    if version > API_SPECS[api_key].max_version:
        return None
    try:
        return codec.decode_request(api_key, version, frame, body_at)
    except codec.DecodeError:
        return None


def keep_request(api_key: int, version: int, data: bytes, at: int, body_at: int, request: Any, cutter: Cutter, now_ms: float) -> KeptFrame:
    """Return the bytes to store for the request in ``data[at:]``, with secrets redacted and large record sets truncated.

    The stored bytes exclude the size prefix. However, removed byte ranges are given as positions in the original frame, which includes the
    prefix.

    :param request: the decoded request body. If None, only the header is stored, because an undecoded body might contain secrets.
    """
    if request is None:
        return _header_only(data, at, body_at, is_secret=True)
    if api_key in WITH_SECRETS:
        sized = without_secrets(api_key, version, bytes(SIZE_BYTES) + data[at:], SIZE_BYTES + body_at - at, request)
        kept = KeptFrame(sized.kept[SIZE_BYTES:], sized.gaps)
    elif api_key == ApiKey.PRODUCE and (len(data) - at > WHOLE_BYTES_MAX or cutter.hides_compressed):
        record_sets = [part.records for topic in request.topic_data for part in topic.partition_data if part.records]
        kept = KeptFrame(*cutter.cut((data,), record_sets, now_ms, at, SIZE_BYTES))
    else:
        kept = KeptFrame(data[at:])
    if api_key == ApiKey.PRODUCE:
        kept = without_connect_secrets(kept, SIZE_BYTES)
    return kept if len(kept.kept) <= FRAME_BYTES_MAX else _header_only(data, at, body_at, is_secret=False)


def _header_only(data: bytes, at: int, body_at: int, *, is_secret: bool) -> KeptFrame:
    return KeptFrame(data[at:body_at], ((SIZE_BYTES + body_at - at, len(data) - body_at, is_secret),) if len(data) > body_at else ())


def keep_response(
    api_key: int, version: int, chunks: Sequence[Any], body: Any, request: KeptFrame, cutter: Cutter, now_ms: float, *, on_controller: bool
) -> KeptFrame:
    """Capture a response.

    :param body: the message that the chunks were encoded from.
    :param request: the captured request.
    """
    size = codec.frame_size(chunks)
    if api_key in WITH_SECRETS or (on_controller and api_key == ApiKey.FETCH):
        frame = b"".join(bytes(len(chunk)) if type(chunk) is FileRegion else chunk for chunk in chunks)
        body_at = codec.read_response_header(api_key, version, frame, SIZE_BYTES)[1]
        kept = without_secrets(api_key, version, frame, body_at, codec.decode_response(api_key, version, frame, body_at), answers=request)
    elif api_key in FETCHES and (size > WHOLE_BYTES_MAX or cutter.hides_compressed):
        kept = KeptFrame(*cutter.cut(chunks, record_sets_of(body), now_ms))
    else:
        kept = KeptFrame(b"".join(chunks))
    if api_key in FETCHES:
        kept = without_connect_secrets(kept)
    header_bytes = 2 * SIZE_BYTES
    return kept if len(kept.kept) <= FRAME_BYTES_MAX else KeptFrame(kept.kept[:header_bytes], ((header_bytes, size - header_bytes, False),))


def record_sets_of(body: Mapping[str, Any]) -> list[Any]:
    """Return the record sets of a Fetch or ShareFetch response that has not been encoded yet."""
    return [records for topic in body.get("responses", ()) for part in topic["partitions"] if (records := part.get("records"))]
