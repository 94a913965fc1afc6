"""Chooses the few positions at which a group's next record is worth reading, and finds that record in the fetched batches."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import Final, NamedTuple

from kafkalab.analysis.applications.deliveries import RECORDS_AFTER
from kafkalab.analysis.applications.odd_records import find_odd_record
from kafkalab.analysis.applications.polled.sampling import waiting_records
from kafkalab.analysis.applications.polled.state import Lookup, Place, PolledGroup, PolledTopic
from kafkalab.analysis.applications.polled.verdicts import is_abandoned, late_after_ms
from kafkalab.analysis.telemetry.group_statuses import WaitingRecord
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import BatchHeader, Record, iter_headers, records_of

RECORDS_PER_TOPIC_MAX: Final = 8
"""How many of a group's waiting records in one topic are compared. Its other partitions are not read."""
TIMESTAMP_MS_MIN: Final = 10**12
"""An earlier timestamp, from before September 2001, is a placeholder or is in seconds."""


class AbortedTransaction(NamedTuple):
    first_offset: int
    producer_id: int


def places_to_look_up(group: PolledGroup) -> Iterator[Place]:
    """Yield the places that have waited for longer than usual. At the first look, yield each topic's longest backlog."""
    for name, pace in group.pace.topics.items():
        topic = group.topics[name]
        is_unsubscribed = topic.attendance.active_ms is None and bool(group.member_ids)
        if is_unsubscribed or is_abandoned(topic, group.read_ms):
            continue
        yield from _unread_places(group, topic, late_after_ms(group, topic, pace))


def _unread_places(group: PolledGroup, topic: PolledTopic, late_ms: float) -> Sequence[Place]:
    places = [place for place in topic.places.values() if waiting_records(group, place) or (place.offsets and group.has_caught_up)]
    found = sum(place.record is not None or place.is_unreadable for place in places)
    unread = sorted((place for place in places if place.record is None and not place.is_unreadable), key=lambda place: -place.offsets)
    if late := [place for place in unread if group.read_ms - place.since_ms >= late_ms]:
        return late[: max(0, RECORDS_PER_TOPIC_MAX - found)]
    return [] if found else [place for place in unread if place.is_first and place.offsets > 1][:1]


def find_waiting_record(data: bytes, aborted: Iterable[AbortedTransaction], offset: int) -> Lookup:
    """Return the first record at or after ``offset`` that a read_committed consumer would receive."""
    skipped_to = offset
    records: list[Record] = []
    try:
        for position, header, is_delivered in _batches(data, aborted):
            if is_delivered:
                later = (record for record in records_of(data, position, header) if record.offset >= offset)
                records.extend(islice(later, RECORDS_AFTER - len(records)))
            if len(records) >= RECORDS_AFTER:
                break
            skipped_to = max(skipped_to, header.next_offset)
    except ApiError:
        if not records:
            # A consumer cannot get past this batch either.
            return Lookup(skipped_to, WaitingRecord(skipped_to))
    if not records:
        return Lookup(skipped_to)
    first = records[0]
    record = WaitingRecord(first.offset, first.timestamp if first.timestamp >= TIMESTAMP_MS_MIN else None)
    if (odd := find_odd_record(records, first.offset)) is not None:
        record = record._replace(oddity=odd.description, odd_offset=odd.offset)
    return Lookup(first.offset, record)


def _batches(data: bytes, aborted: Iterable[AbortedTransaction]) -> Iterator[tuple[int, BatchHeader, bool]]:
    """Yield each batch's position and header, and whether a read_committed consumer receives its records."""
    coming = sorted(aborted, reverse=True)
    aborting: set[int] = set()
    for position, header in iter_headers(data):
        while coming and coming[-1].first_offset < header.next_offset:
            aborting.add(coming.pop().producer_id)
        if header.is_control:
            aborting.discard(header.producer_id)
        yield position, header, not header.is_control and not (header.is_transactional and header.producer_id in aborting)
