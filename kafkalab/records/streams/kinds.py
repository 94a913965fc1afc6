"""Infers the kind of a state store, which Kafka Streams does not report, from its changelog."""

import re
from collections.abc import Mapping
from enum import StrEnum
from typing import TYPE_CHECKING, Final

from kafkalab.engine.telemetry.frameworks import is_changelog
from kafkalab.records.formats import streams_layouts as layouts

if TYPE_CHECKING:
    from kafkalab.records.record import ListedRecord

CONFIGS: Final = ("cleanup.policy", "retention.ms", "min.compaction.lag.ms")
EXTRA_RETENTION_MS: Final = 86_400_000
"""The default of ``windowstore.changelog.additional.retention.ms``. A versioned store adds the same to its compaction lag."""


class StoreKind(StrEnum):
    KEY_VALUE = "key-value"
    VERSIONED = "versioned"
    WINDOW = "window"
    SESSION = "session"
    JOIN = "join"
    OUTER_JOIN = "outer-join"
    JOIN_BUFFER = "join-buffer"
    SUPPRESSION = "suppression"

    @property
    def has_windows(self) -> bool:
        return self in (StoreKind.WINDOW, StoreKind.SESSION)

    @property
    def is_buffer(self) -> bool:
        """Whether an entry is output that the application holds back."""
        return self in (StoreKind.SUPPRESSION, StoreKind.OUTER_JOIN, StoreKind.JOIN_BUFFER)


_NAMES: Final = {
    StoreKind.SUPPRESSION: re.compile(r"-KTABLE-SUPPRESS-STATE-STORE-\d+-changelog$"),
    StoreKind.OUTER_JOIN: re.compile(r"-(KSTREAM-OUTERSHARED-\d+|shared-join)-store-changelog$"),
    StoreKind.JOIN: re.compile(r"-(KSTREAM-(JOIN|OUTER)(THIS|OTHER)-\d+|(this|other)-join)-store-changelog$"),
    StoreKind.JOIN_BUFFER: re.compile(r"-Buffer-changelog$"),
}


def store_kind(changelog: str, configs: Mapping[str, str], sample: ListedRecord | None = None) -> StoreKind:
    """Infer a store's kind from its changelog's name, its :data:`CONFIGS` and one of its records that has a value.

    Without a record, a session store is taken for a window store, and a named suppression for a key-value store.
    """
    if not is_changelog(changelog):
        return StoreKind.KEY_VALUE
    for kind, name in _NAMES.items():
        if name.search(changelog):
            return kind
    if sample is not None and ("v", b"\x03") in sample.headers:
        return StoreKind.SUPPRESSION
    policy = configs.get("cleanup.policy", "")
    if sample is None:
        if "delete" in policy and "compact" in policy:
            return StoreKind.WINDOW
    elif policy != "compact":
        # Users can set any policy, so the key must fit too.
        content = sample.key or b""
        session = layouts.session_key(content)
        window = layouts.window_store_key(content)
        if session and (window is None or window.sequence or session.end_ms == sample.timestamp_ms):
            return StoreKind.SESSION
        if window:
            return StoreKind.WINDOW
    if int(configs.get("min.compaction.lag.ms") or 0) > EXTRA_RETENTION_MS:
        return StoreKind.VERSIONED
    return StoreKind.KEY_VALUE


def retention_of_store_ms(configs: Mapping[str, str]) -> int:
    """By default, this is the window size or the inactivity gap, plus the grace period. It is negative if unknown."""
    return int(configs.get("retention.ms") or 0) - EXTRA_RETENTION_MS


def key_layout(kind: StoreKind, sample: ListedRecord | None) -> layouts.KeyLayout | None:
    """Return the function that splits a store's keys, or None if they are the application's own."""
    match kind:
        case StoreKind.WINDOW | StoreKind.JOIN:
            return layouts.window_store_key
        case StoreKind.SESSION:
            return layouts.session_key
        case StoreKind.OUTER_JOIN:
            return layouts.outer_join_key
        case StoreKind.JOIN_BUFFER:
            return layouts.join_buffer_key
        case StoreKind.SUPPRESSION:
            return _suppressed_key_layout(sample)
    return None


def _suppressed_key_layout(sample: ListedRecord | None) -> layouts.KeyLayout | None:
    """Any table can be suppressed. Its keys are windowed if the buffered record's time fits the window."""
    entry = sample and layouts.buffer_entry(sample.value or b"")
    if sample is None or entry is None:
        return layouts.recognize_key
    session = layouts.session_key(sample.key or b"")
    if session and session.key and session.end_ms == entry.timestamp_ms:
        return layouts.session_key
    window = layouts.window_key(sample.key or b"")
    if window is None or not window.key or window.start_ms > entry.timestamp_ms:
        return None
    is_same_era = (window.start_ms in layouts.RECENT_TIMES) == (entry.timestamp_ms in layouts.RECENT_TIMES)
    return layouts.window_key if is_same_era else None
