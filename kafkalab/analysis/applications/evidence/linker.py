"""Ties one occurrence of an exception to a record, or else to the range of records that includes it."""

from collections.abc import Iterator, Sequence
from typing import Final

from kafkalab.analysis.applications.deliveries import RECORDS_BEFORE, Deliveries
from kafkalab.analysis.applications.evidence.contents import Contents, contents_of
from kafkalab.analysis.applications.evidence.deferred import is_deferred
from kafkalab.analysis.applications.evidence.matching import find_match
from kafkalab.analysis.applications.evidence.phases import phase_sentence
from kafkalab.analysis.applications.links import Link, Match
from kafkalab.analysis.applications.state import Instance
from kafkalab.analysis.output.notices import is_missing_flush
from kafkalab.analysis.telemetry.evidence import OffsetRange, PrintedException, RecordPosition

COMPARED_RECORDS_MAX: Final = 5_000
"""How many records are compared with exceptions in one round."""
DEFERRED_RECORDS_MAX: Final = 1_000
"""How many of the latest records are compared with a worker's exception."""


class Linker:
    """Links the exceptions of one round, within a budget."""

    def __init__(self, deliveries: Deliveries) -> None:
        self._deliveries = deliveries
        self._budget = COMPARED_RECORDS_MAX

    def link(self, exception: PrintedException, instance: Instance, ranges: Sequence[OffsetRange]) -> Link:
        if is_missing_flush(exception):
            return Link()
        stated = next(_stated(exception, instance), None)
        is_late = is_deferred(exception)
        compared = [_latest(each, DEFERRED_RECORDS_MAX // len(ranges)) for each in ranges] if is_late else ranges
        match = self._compare(exception, instance, compared) if stated is None else self._with_field(stated, exception, instance)
        if ranges and (match is None or not match.is_conclusive) and (phase := phase_sentence(exception)):
            return Link(phase=phase)
        return Link(tuple(ranges), match, is_deferred=is_late)

    def _with_field(self, stated: Match, exception: PrintedException, instance: Instance) -> Match:
        """Add the field of a known record whose value the exception quotes."""
        topic, partition, offset = stated.records[0]
        found = self._compare(exception, instance, [OffsetRange(topic, partition, offset, offset + 1)])
        if found is None or found.evidence != "value" or not found.is_conclusive:
            return stated
        return stated._replace(field=found.field)

    def _compare(self, exception: PrintedException, instance: Instance, ranges: Sequence[OffsetRange]) -> Match | None:
        fetched: list[Contents] = []
        earlier: list[Contents] = []
        is_complete = True
        for offsets in ranges:
            start = offsets.start_offset - RECORDS_BEFORE
            wanted = range(start, min(offsets.end_offset, start + self._budget))
            self._budget -= len(wanted)
            kept = self._deliveries.records(instance.application.name, offsets.topic, offsets.partition, wanted)
            is_complete &= kept.covers(range(offsets.start_offset, offsets.end_offset))
            for record in kept.records:
                position = RecordPosition(offsets.topic, offsets.partition, record.offset)
                (fetched if offsets.holds(position) else earlier).append(contents_of(position, record))
        match = find_match(exception, fetched, earlier)
        # A record that was not compared may match as well.
        return match if match is None or is_complete else match.doubted()


def _latest(offsets: OffsetRange, count: int) -> OffsetRange:
    return offsets._replace(start_offset=max(offsets.start_offset, offsets.end_offset - count))


def _stated(exception: PrintedException, instance: Instance) -> Iterator[Match]:
    """Yield the positions that come with an exception, if they are in a topic that the application reads."""
    topics = {reading.topic for reading in instance.application.readings.values()}
    if exception.named_record is not None and exception.named_record.topic in topics:
        yield Match("offset", (exception.named_record,), is_proof=True)
    held = exception.last_held_record
    if held is not None and held.topic in topics:
        yield Match("variable", (held,), is_proof=True)
