"""Converts a share group's delivery states for one partition into the offset ranges and text that the log view displays."""

from collections.abc import Iterator, Mapping
from math import ceil
from typing import Final

from kafkalab.engine.telemetry.share import DeliveryCounts, InFlightLevel, RangeInFlight
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.log_view.lanes import KIND_WORDS, RecordKind, RecordSpan
from kafkalab.ui.theme.formats import format_count, short_name

KIND_OF_STATE: Final = {
    "available": RecordKind.RETURNED,
    "acquired": RecordKind.HELD,
    "acknowledged": RecordKind.SETTLED,
    "archiving": RecordKind.GIVEN_UP,
    "archived": RecordKind.GIVEN_UP,
}
_COUNTS: Final = {
    "accepted": translatable("{count} accepted"),
    "released": translatable("{count} released"),
    "rejected": translatable("{count} rejected"),
    "expired": translatable("{count} with an expired lock"),
    "late": translatable("{count} acknowledged too late"),
    "exhausted": translatable("{count} reached the delivery limit"),
    "dead_lettered": translatable("{count} copied to the dead-letter topic"),
}


def lock_left_s(flight: InFlightLevel, held: RangeInFlight, now_ms: float) -> int:
    """Return the number of seconds until a record lock expires. This depends on the leader's clock, which may be skewed by an injected
    fault.
    """
    return ceil(min(max(held.lock_ends_ms - now_ms, 0), flight.lock_duration_ms) / 1000)


def counts_words(*counts: DeliveryCounts) -> str:
    """Sum the delivery counts and format the nonzero totals, such as ``12 accepted · 1 released``."""
    sums = ((words, sum(getattr(tally, name) for tally in counts)) for name, words in _COUNTS.items())
    return " · ".join(tr(words).format(count=format_count(count)) for words, count in sums if count)


def holder_of(offsets: RangeInFlight, names: Mapping[str, str]) -> str:
    """Name the member that has acquired a range of records, given the group's member names."""
    return names.get(offsets.member_id, offsets.client_id)


def delivery_spans(flight: InFlightLevel, now_ms: float, names: Mapping[str, str]) -> Iterator[RecordSpan]:
    """Yield the offset ranges to draw for a share group. They cover the in-flight records, plus earlier records that were recently rejected
    or that recently reached the delivery limit.
    """
    # Older recordings have no ``given_up`` data, so fall back to ``setbacks``.
    for past in flight.given_up or flight.setbacks:
        if past.is_final and past.first_offset < flight.start_offset:
            why = (
                tr("rejected")
                if past.cause == "rejected"
                else tr("archived after delivery attempt {count}").format(count=past.delivery_count)
            )
            yield RecordSpan(past.first_offset, min(past.last_offset + 1, flight.start_offset), RecordKind.GIVEN_UP, why)
    for delivery_range in flight.ranges:
        kind, span = KIND_OF_STATE[delivery_range.state], (delivery_range.first_offset, delivery_range.last_offset + 1)
        delivery = tr("delivery attempt {count} of {limit}").format(count=delivery_range.delivery_count, limit=flight.delivery_limit)
        if kind is RecordKind.HELD:
            holder = holder_of(delivery_range, names)
            left = tr("{seconds} s").format(seconds=lock_left_s(flight, delivery_range, now_ms))
            note = tr("locked by {client} for another {time}").format(client=short_name(holder), time=left)
            yield RecordSpan(*span, kind, f"{note} · {delivery}", label=(holder, f"{left} ×{delivery_range.delivery_count}"))
        elif kind is RecordKind.RETURNED:
            yield RecordSpan(*span, kind, f"{tr(KIND_WORDS[kind])} · {delivery}", label=(f"×{delivery_range.delivery_count}",))
        else:
            # An archived range with no delivery attempts holds transaction markers or aborted records, which are never delivered. Show such
            # a range as settled rather than as a failed delivery.
            yield RecordSpan(*span, kind if delivery_range.delivery_count else RecordKind.SETTLED)
