"""The sentences about a store, for the app and the terminal."""

import re
import time
from collections.abc import Iterator, Sequence
from typing import Final

from kafkalab.analysis.telemetry.drops import DroppedRecord
from kafkalab.common.texts import joined, one_line, translatable
from kafkalab.records.formats.streams_layouts import TimedKey
from kafkalab.records.streams.kinds import StoreKind
from kafkalab.records.streams.results import Store, StoreEntry, StorePartition, Windows
from kafkalab.records.times import format_time

EMPTY: Final = translatable(
    "The changelog has no entries. Kafka Streams writes cached updates when it commits, by default every 30 s (commit.interval.ms)."
)
NOT_COMPARED: Final = translatable("A foreign-key join is not compared, because the application computes its keys from the values.")
_NO_WAITING: Final = translatable("Waiting does not advance stream time.")
_RIGHT_STORE: Final = re.compile(r"(OTHER-\d+|-other-join)-store$")
_OLD_DEFAULT_MS: Final = 86_400_000
_KINDS: Final = {
    StoreKind.KEY_VALUE: translatable("the latest value of each key"),
    StoreKind.VERSIONED: translatable("the latest version of each key"),
    StoreKind.WINDOW: translatable("windows of unknown size"),
    StoreKind.SESSION: translatable("session windows"),
    StoreKind.JOIN: translatable("the records of a join's left input"),
    StoreKind.OUTER_JOIN: translatable("the records that have no partner yet"),
    StoreKind.JOIN_BUFFER: translatable("the records that wait for the join's grace period"),
    StoreKind.SUPPRESSION: translatable("suppressed results"),
}
_UNITS: Final = (
    (3_600_000, translatable("{count:,} h")),
    (60_000, translatable("{count:,} min")),
    (1_000, translatable("{count:,} s")),
)


def event_time(time_ms: int, beside_ms: int | None = None) -> str:
    """Format a local time. The date is left out if it is that of ``beside_ms``, which defaults to now."""
    day, _, _ = format_time(time.time_ns() // 1_000_000 if beside_ms is None else beside_ms).partition(" ")
    return format_time(time_ms).removeprefix(f"{day} ").removesuffix(".000")


def exact_span(span_ms: int) -> str:
    hours, rest_ms = divmod(span_ms, 3_600_000)
    if hours > 1 and rest_ms:
        return joined((exact_span(span_ms - rest_ms), exact_span(rest_ms)), " ")
    for unit_ms, text in _UNITS:
        if span_ms % unit_ms == 0 and (span_ms > unit_ms or unit_ms == 1_000):
            return text.format(count=span_ms // unit_ms)
    return f"{span_ms:,} ms"


def description(store: Store) -> str:
    """Say what a store contains, and how that is known."""
    windows = store.windows
    size = exact_span(windows.size_ms or 0)
    grace = exact_span(windows.grace_ms or 0)
    if windows.source == "log" and windows.size_ms is None:
        return translatable("sessions that close {grace} after their last record, according to its log").format(grace=grace)
    if windows.source == "log":
        return translatable("windows of {size} with {grace} of grace, according to its log").format(size=size, grace=grace)
    if windows.source == "buffer":
        return translatable("windows of {size}, according to the suppression buffer").format(size=size)
    if windows.source == "user":
        return translatable("windows of {size}, as you entered").format(size=size)
    if store.has_subscriptions:
        return translatable("the foreign key that each left row refers to")
    if store.kind is StoreKind.JOIN and _RIGHT_STORE.search(store.name):
        return translatable("the records of a join's right input")
    return _KINDS[store.kind]


def held_sentence(kind: StoreKind, count: int, *, is_complete: bool) -> str:
    """Describe a buffer whose deadline is not known."""
    if kind is StoreKind.OUTER_JOIN:
        text = translatable(
            "The join holds {records} without a partner. It looks for closed join windows only when a record arrives, "
            "and at most once a second."
        )
    elif kind is StoreKind.JOIN_BUFFER:
        text = translatable("The join holds {records} until a record arrives that is later by the grace period.")
    else:
        text = translatable("The suppression holds {results} until a late enough record reaches it in this partition.")
    records = translatable("1 record") if count == 1 else translatable("{count:,} records").format(count=count)
    return joined((text.format(records=_bounded(records, is_complete), results=_bounded(_results(count), is_complete)), _NO_WAITING), " ")


def held_window_sentence(keys: Sequence[TimedKey], windows: Windows, stream_time_ms: int | None, *, is_complete: bool) -> str:
    """Say what releases the oldest of the windows that are held until they close."""
    start_ms = min(key.start_ms for key in keys)
    end_ms = start_ms + (windows.size_ms or 0)
    close_ms = end_ms + (windows.grace_ms or 0)
    remark = _NO_WAITING
    if windows.grace_ms is None:
        text = translatable("Holding {results} for {start} to {end} until a record dated {end} plus the grace period reaches this step.")
    elif windows.is_grace_estimated:
        text = translatable(
            "Holding {results} for {start} to {end} until a record dated {end} plus the grace period reaches this step. "
            "The grace period was probably {grace} when the changelog was created, which gives {close}."
        )
    else:
        text = translatable("Holding {results} for {start} to {end} until a record dated {close} or later reaches this step.")
    if windows.grace_ms is not None and stream_time_ms is not None and stream_time_ms > close_ms:
        remark = translatable("The task has read a later record, but one that is filtered out or comes from another input does not count.")
    count = sum(key.start_ms == start_ms for key in keys)
    sentences = [
        text.format(
            results=_bounded(_results(count), is_complete),
            start=event_time(start_ms),
            end=event_time(end_ms, start_ms),
            close=event_time(close_ms, start_ms),
            grace=exact_span(windows.grace_ms or 0),
        )
    ]
    if windows.grace_ms and close_ms - start_ms == _OLD_DEFAULT_MS:
        sentences.append(translatable("The deprecated TimeWindows.of() keeps each window open for 24 h."))
    if count < len(keys):
        sentences.append(translatable("Later windows hold {count:,} more.").format(count=len(keys) - count))
    return joined((*sentences, remark), " ")


def held_session_sentence(keys: Sequence[TimedKey], windows: Windows, *, is_complete: bool) -> str:
    """Say when the oldest held session closes. The buffer does not show whether it waits for that or for a time limit."""
    end_ms = min(key.end_ms or 0 for key in keys)
    if windows.grace_ms is None:
        text = translatable("The oldest session closes at {end} plus the inactivity gap and the grace period.")
    elif windows.is_grace_estimated:
        text = translatable("The oldest session probably closes at stream time {close}, judging by the changelog's retention.")
    else:
        text = translatable("The oldest session closes at stream time {close}.")
    closing = text.format(end=event_time(end_ms), close=event_time(end_ms + (windows.grace_ms or 0)))
    return joined((held_sentence(StoreKind.SUPPRESSION, len(keys), is_complete=is_complete), closing), " ")


def emit_on_close_sentence(emitted_until_ms: int | None) -> str:
    rule = translatable(
        "This step emits a window only after it has closed. It looks for closed windows only when a record arrives, and at most once a "
        "second, so those that a burst has closed wait for one more record."
    )
    state = ""
    if emitted_until_ms is not None:
        text = translatable("At the last commit, it had emitted no window that ends after {time}.")
        state = text.format(time=event_time(emitted_until_ms))
    return joined((state, rule, _NO_WAITING), " ")


def join_deadline(time_ms: int) -> str:
    return translatable("A record dated after {time} probably releases them all.").format(time=event_time(time_ms))


def lateness(record: DroppedRecord) -> str:
    """Explain a record whose window had closed, with the times from its log line."""
    window = record.window
    assert window is not None
    close_ms = window.end_ms + window.stream_time_ms - window.expiration_ms
    dated = "" if record.timestamp_ms is None else translatable("It is dated {time}.").format(time=event_time(record.timestamp_ms))
    text = translatable("The window from {start} had closed at {close}, and stream time was already {now}.")
    return joined(
        (
            dated,
            text.format(
                start=event_time(window.start_ms),
                close=event_time(close_ms, window.start_ms),
                now=event_time(window.stream_time_ms, window.start_ms),
            ),
        ),
        " ",
    )


def store_notes(store: Store) -> Iterator[str]:
    if store.has_subscriptions:
        yield NOT_COMPARED
    if store.has_uncommitted_input:
        yield translatable("Some input is not committed yet, so the next commit may change this (commit.interval.ms, 30 s by default).")


def coverage(partition: StorePartition) -> str:
    """Say which entries are left out, if any."""
    shown = len(partition.entries)
    if not partition.is_complete:
        text = translatable("Only the end of the changelog was read. Showing the latest {shown:,} of at least {total:,} entries.")
    elif shown < partition.total:
        text = translatable("Showing the latest {shown:,} of {total:,} entries.")
    elif partition.deleted:
        return translatable(
            "Older entries were deleted from the changelog. Retention goes by event time, so the store may still have them."
        )
    else:
        return ""
    return text.format(shown=shown, total=partition.total)


def store_text(store: Store) -> str:
    """Format a store for a terminal."""
    lines = [f"{store.name} ({store.kind}): {description(store)}"]
    for partition in store.partitions:
        if partition.total or partition.late_records or partition.problem or coverage(partition):
            lines += _partition_lines(partition)
    if len(lines) == 1:
        lines.append(f"  no key contains {store.key_filter!r}" if store.key_filter else "  no entries")
    lines[1:1] = (f"  {note}" for note in store_notes(store))
    return "\n".join(map(one_line, lines))


def _results(count: int) -> str:
    return translatable("1 result") if count == 1 else translatable("{count:,} results").format(count=count)


def _bounded(amount: str, is_complete: bool) -> str:
    return amount if is_complete else translatable("at least {amount}").format(amount=amount)


def _partition_lines(partition: StorePartition) -> Iterator[str]:
    stream_time = "unknown" if partition.stream_time_ms is None else f"{event_time(partition.stream_time_ms)} at the last commit"
    yield f"  partition {partition.partition}, stream time {stream_time}"
    for sentence in filter(None, (partition.problem, partition.waiting_for)):
        yield f"    {sentence}"
    for late in partition.late_records:
        yield f"    Offset {late.record.offset} of {late.record.topic}-{late.record.partition} came too late. {late.explanation}"
    for entry in partition.entries:
        yield f"    {_entry_line(entry)}"
    if note := coverage(partition):
        yield f"    {note}"


def _entry_line(entry: StoreEntry) -> str:
    if entry.foreign_key is not None:
        return f"{entry.key}  refers to {entry.foreign_key}"
    times = " to ".join(event_time(time_ms) for time_ms in (entry.start_ms, entry.end_ms) if time_ms is not None)
    value = "" if entry.value is None else f"= {entry.value}"
    return "  ".join(filter(None, (entry.key, times, value, entry.state)))
