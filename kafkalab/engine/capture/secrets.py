"""Redacts secrets from a frame before it is stored. This covers login credentials, tokens, SCRAM credentials, sensitive configs and
metadata log records.

If a message type can contain secrets, any bytes that are not described by its schema are also redacted.
"""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.capture.frames import Gap, KeptFrame
from kafkalab.engine.capture.spans import UNKNOWN_TAG, FieldSpan, all_spans, layout_of, read_spans
from kafkalab.engine.common.config.secrets import is_secret_config
from kafkalab.engine.protocol.apis import ApiKey

_SETS_CONFIGS: Final = frozenset({ApiKey.ALTER_CONFIGS, ApiKey.INCREMENTAL_ALTER_CONFIGS, ApiKey.CREATE_TOPICS})
WITH_SECRETS: Final = _SETS_CONFIGS | {
    ApiKey.SASL_HANDSHAKE,
    ApiKey.SASL_AUTHENTICATE,
    ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
    ApiKey.CREATE_DELEGATION_TOKEN,
    ApiKey.RENEW_DELEGATION_TOKEN,
    ApiKey.EXPIRE_DELEGATION_TOKEN,
    ApiKey.DESCRIBE_DELEGATION_TOKEN,
    ApiKey.ENVELOPE,
    ApiKey.FETCH_SNAPSHOT,
}
"""The APIs whose messages can contain secrets. A controller's Fetch responses also contain secrets, because the metadata log holds
credentials and configs.
"""
_SECRET_FIELDS: Final = frozenset({"auth_bytes", "salt", "salted_password", "hmac", "records", "unaligned_records"})


def without_secrets(api_key: int, version: int, frame: bytes, body_at: int, message: Any, *, answers: KeptFrame | None = None) -> KeptFrame:
    """Remove the secrets from a frame, and mark the removed byte ranges as redacted.

    :param message: the decoded body.
    :param answers: if the frame is a response, the corresponding captured request.
    """
    spans, end = read_spans(layout_of(api_key, version, is_response=answers is not None), message, frame, body_at)
    secret = [span for span in all_spans(spans) if span.field.name in _SECRET_FIELDS or span.field.kafka_type == UNKNOWN_TAG]
    if answers is None:
        secret += _request_secrets(api_key, spans)
    elif answers.gaps and api_key in _SETS_CONFIGS | {ApiKey.ENVELOPE}:
        # An error message may include a secret config value from the request.
        secret += [span for span in all_spans(spans) if span.field.name in ("error_message", "response_data")]
    return _redact(frame, [*sorted((span.content, span.end) for span in secret), (end, len(frame))])


def _redact(frame: bytes, ranges: Sequence[tuple[int, int]]) -> KeptFrame:
    """Redact the given byte ranges of a frame. The ranges must be sorted."""
    gaps: list[Gap] = [(start, end - start, True) for start, end in ranges if end > start]
    starts, ends = [0, *(end for _, end in ranges)], [*(start for start, _ in ranges), len(frame)]
    return KeptFrame(b"".join(frame[start:end] for start, end in zip(starts, ends, strict=True)), tuple(gaps))


def _request_secrets(api_key: int, spans: Sequence[FieldSpan]) -> Iterator[FieldSpan]:
    if api_key == ApiKey.ENVELOPE and int.from_bytes(spans[0].value[:2]) in WITH_SECRETS:
        yield spans[0]
    elif api_key in _SETS_CONFIGS:
        for resource in spans[0].children:
            of_broker = getattr(resource.value, "resource_type", None) == ConfigResourceType.BROKER
            for entry in next(span for span in resource.children if span.field.name == "configs").children:
                if is_secret_config(entry.value.name, of_broker=of_broker):
                    yield next(span for span in entry.children if span.field.name == "value")
