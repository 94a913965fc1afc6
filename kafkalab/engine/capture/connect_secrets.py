"""Removes from records what Kafka Connect writes in clear: settings of connectors, its session key, and traces, which quote settings.

A node knows neither Connect's topics nor which settings a plug-in calls passwords. So it goes by the key and the beginning of the
value, whichever client writes or reads the record, and hides the whole rest of the value.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from kafkalab.engine.capture.frames import Gap, KeptFrame
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import encode_varint, read_varint

STORE_CLIENT_SUFFIXES: Final = ("-configs", "-statuses")
"""Of the ids of a worker's clients for these two topics, since Kafka 3.4. Nothing is kept of their compressed records."""
_KEY: Final = re.compile(rb"connector-|task-|session-key|status-")
_BEFORE_SECRET: Final = re.compile(rb'\{"properties":|\{"key":(?="[^"]*(?:","algorithm"|$))|\{"state":"[A-Z]+","trace":(?=")')
_KEY_BYTES_MAX: Final = 8_191
"""Its length is a varint of one or two bytes."""


def may_have_connect_secrets(frame: bytes) -> bool:
    """One quick pass, which nearly all frames fail."""
    return _BEFORE_SECRET.search(frame) is not None


def without_connect_secrets(frame: KeptFrame, position: int = 0) -> KeptFrame:
    """A Produce request or Fetch response with further gaps.

    :param position: what the first kept byte counts as in the gaps.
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
    """A record has the length of its key, the key, the length of its value and the value. The piece may end within the value."""
    for key in _KEY.finditer(piece):
        for length_at in range(max(key.start() - 2, 0), key.start()):
            with suppress(ApiError, IndexError):
                key_bytes, _ = read_varint(piece, length_at)
                if 0 < key_bytes <= _KEY_BYTES_MAX and encode_varint(key_bytes) == piece[length_at : key.start()]:
                    value_bytes, value_at = read_varint(piece, key.start() + key_bytes)
                    if value_bytes > 0 and (shown := _BEFORE_SECRET.match(piece, value_at)):
                        yield shown.end(), min(value_at + value_bytes, len(piece))
