"""Finds the size and the grace period of a store's windows, which its keys do not contain."""

from collections.abc import Iterator

from kafkalab.analysis.telemetry.drops import ExpiredWindow
from kafkalab.records.formats.streams_layouts import TimedKey, buffer_entry
from kafkalab.records.streams.changelog import Changelog
from kafkalab.records.streams.kinds import StoreKind, retention_of_store_ms
from kafkalab.records.streams.results import Windows


def windows_of(store: Changelog, buffer: Changelog | None, logged: ExpiredWindow | None, entered_size_ms: int | None) -> Windows:
    """Use the best evidence: a log line, then the buffer, and then what the user has entered."""
    if logged is not None:
        size_ms = None if store.kind is StoreKind.SESSION else logged.end_ms - logged.start_ms
        return Windows(size_ms, logged.stream_time_ms - logged.expiration_ms, "log")
    if store.kind is StoreKind.SESSION:
        return _with_estimated_grace(Windows(), store, buffer)
    if size_ms := buffered_size_ms(buffer):
        return _with_estimated_grace(Windows(size_ms, source="buffer"), store, buffer)
    if entered_size_ms and store.kind in (StoreKind.WINDOW, StoreKind.SUPPRESSION):
        return Windows(entered_size_ms, source="user")
    return Windows()


def buffered_size_ms(buffer: Changelog | None) -> int | None:
    """Return the window size if the buffer holds results until their windows close.

    The buffer time is then the window's end. With a time limit, it is never later than the result's own time.
    """
    if buffer is None or buffer.kind is not StoreKind.SUPPRESSION:
        return None
    for update in buffer.updates():
        key = update.timed_key
        if key is None or key.end_ms is not None:
            return None
        entry = buffer_entry(update.record.value or b"")
        if entry is not None and entry.buffer_time_ms > entry.timestamp_ms:
            return entry.buffer_time_ms - key.start_ms
    return None


def _with_estimated_grace(windows: Windows, store: Changelog, buffer: Changelog | None) -> Windows:
    retention_ms = retention_of_store_ms(store.configs)
    grace_ms = retention_ms - (windows.size_ms or 0)
    if not store.kind.has_windows or grace_ms < 0:
        return windows
    # Sliding windows start at any millisecond, and their retention follows another formula.
    if store.kind is StoreKind.WINDOW and any(update.timed_key and update.timed_key.start_ms % 10 for update in store.updates()):
        return windows
    latest_ms = max((update.record.timestamp_ms for update in store.updates()), default=0)
    if buffer is not None and any((key.end_ms or key.start_ms) + retention_ms > latest_ms for key in _released(buffer)):
        return windows  # A result was released earlier than the estimate allows.
    return windows._replace(grace_ms=grace_ms, is_grace_estimated=True)


def _released(buffer: Changelog) -> Iterator[TimedKey]:
    for partition in buffer.partitions.values():
        for update in partition.updates.values():
            if update.record.value is None and update.timed_key is not None:
                yield update.timed_key
