"""Limits how much of a large cluster a trace reads."""

from typing import Final, NamedTuple

_HOUR_MS: Final = 3_600_000
_MB: Final = 1_000_000


class TraceScope(NamedTuple):
    """How far back a search goes, and how many bytes it may fetch. None means no limit."""

    age_ms: int | None = None
    size_bytes: int | None = None
    pause_s: int = 0
    """The time between two checks for new records; 0 for the default."""


EVERYTHING: Final = TraceScope()
AGES_MS: Final = (_HOUR_MS, 24 * _HOUR_MS, 7 * 24 * _HOUR_MS, None)
SIZES_BYTES: Final = (100 * _MB, 1_000 * _MB, 10_000 * _MB, None)
FIRST_SCOPE: Final = TraceScope(AGES_MS[0], SIZES_BYTES[0], pause_s=10)
"""The scope with which a search of an attached cluster starts."""
