"""Redacts Kafka Connect's plaintext secrets from captured records. This covers connector configs and the session key. It also covers stack
traces, because they can include config values.

A node does not know which topics Connect uses. It therefore recognizes Connect records by their key and value prefixes, no matter which
client sends or fetches them. It does not know which configs are passwords either, so it redacts the entire value after the prefix.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from kafkalab.engine.capture.frames import Gap, KeptFrame
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import encode_varint, read_varint

STORE_CLIENT_SUFFIXES: Final = ("-configs", "-statuses")
"""The client id suffixes that a Connect worker uses when it accesses its config and status topics (Kafka 3.4+).

Compressed records from these clients are not captured, because the secrets in them cannot be redacted.
"""
_KEY: Final = re.compile(rb"connector-|task-|session-key|status-")
_BEFORE_SECRET: Final = re.compile(rb'\{"properties":|\{"key":(?="[^"]*(?:","algorithm"|$))|\{"state":"[A-Z]+","trace":(?=")')
_KEY_BYTES_MAX: Final = 8_191
"""The longest key whose length fits in a two-byte varint."""


def may_have_connect_secrets(frame: bytes) -> bool:
    """Quickly check whether a captured message might contain Kafka Connect secrets. This rules out nearly all messages."""
    return _BEFORE_SECRET.search(frame) is not None


def without_connect_secrets(frame: KeptFrame, position: int = 0) -> KeptFrame:
    """Remove Kafka Connect's secrets from a captured Produce request or Fetch response, and mark the removed byte ranges as redacted.

    :param position: where the captured bytes start in the original frame. Redacted ranges are expressed relative to the original frame.
    """
    if not may_have_connect_secrets(frame.kept):
        return frame
    parts: list[bytes] = []
    gaps: list[Gap] = []
    at = 0
    for gap in (*frame.gaps, None):
        piece, shown_from = frame.kept[at : None if gap is None else at + gap[0] - position], 0
        for start, end in _secrets(piece):
            if shown_from <= start < end:
                parts.append(piece[shown_from:start])
                gaps.append((position + start, end - start, True))
                shown_from = end
        parts.append(piece[shown_from:])
        if gap is not None:
            gaps.append(gap)
            at, position = at + len(piece), gap[0] + gap[1]
    return KeptFrame(b"".join(parts), tuple(gaps))


def _secrets(piece: bytes) -> Iterator[tuple[int, int]]:
    """Yield the byte ranges of the Kafka Connect secrets in ``piece``, a fragment of a captured frame.

    The search relies on the record layout: key length, key, value length, value. The fragment may end in the middle of a value.
    """
    for key in _KEY.finditer(piece):
        for length_at in range(max(key.start() - 2, 0), key.start()):
            with suppress(ApiError, IndexError):
                key_bytes, _ = read_varint(piece, length_at)
                if 0 < key_bytes <= _KEY_BYTES_MAX and encode_varint(key_bytes) == piece[length_at : key.start()]:
                    value_bytes, value_at = read_varint(piece, key.start() + key_bytes)
                    if value_bytes > 0 and (shown := _BEFORE_SECRET.match(piece, value_at)):
                        yield shown.end(), min(value_at + value_bytes, len(piece))
