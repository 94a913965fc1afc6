"""Ties one occurrence of an exception to a record, or else to the range of records that includes it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.applications.deliveries import RECORDS_BEFORE, Deliveries
from kafkalab.analysis.applications.evidence.contents import Contents, contents_of
from kafkalab.analysis.applications.evidence.matching import Match, find_match
from kafkalab.analysis.applications.evidence.phases import phase_sentence
from kafkalab.analysis.applications.evidence.position import OpenRecords, includes
from kafkalab.analysis.applications.state import Instance
from kafkalab.analysis.output.notices import is_missing_flush
from kafkalab.engine.common.texts import joined, translatable
from kafkalab.engine.telemetry.evidence import ExceptionSummary, OffsetRange, PrintedException, RecordPosition

COMPARED_RECORDS_MAX: Final = 5_000
"""How many records are compared with exceptions in one round."""
QUOTE_LENGTH_MAX: Final = 60
RECORDS_MAX: Final = 50
RANGES_MAX: Final = 64

# A recording without contents leaves out what the placeholder named key holds.
_ONE_MATCHES: Final = {
    "offset": translatable("Its output names the record at {place}."),
    "variable": translatable("It was handling the record at {place}."),
    "value": translatable("Only the record at {place} contains “{key}”."),
    "missing-field": translatable("Only the record at {place} has no “{key}”."),
    "format": translatable("Only the record at {place} is not valid {key}."),
}
_ONE_MAY_MATCH: Final = {
    "value": translatable("The record at {place} contains “{key}”, and may be the cause."),
    "missing-field": translatable("The record at {place} has no “{key}”, and may be the cause."),
    "format": translatable("The record at {place} is not valid {key}, and may be the cause."),
}
_HAS_NULL_PART: Final = {
    "key": translatable("The record at {place} has a null key, and may be the cause."),
    "value": translatable("The record at {place} has a null value (a tombstone), and may be the cause."),
    "header": translatable("The record at {place} has a null value in its “{key}” header, and may be the cause."),
}
_SEVERAL_MATCH: Final = {
    "value": translatable("{count:,} of them contain “{key}”, starting at {place}."),
    "missing-field": translatable("{count:,} of them have no “{key}”, starting at {place}."),
    "format": translatable("{count:,} of them are not valid {key}, starting at {place}."),
}


class Link(NamedTuple):
    fetched: tuple[OffsetRange, ...] = ()
    match: Match | None = None
    phase: str = ""
    """A sentence that says what the consumer was doing, if it was not handling records."""

    @property
    def record(self) -> RecordPosition | None:
        """The record that the evidence singles out."""
        if self.match is None or not self.match.is_conclusive or len(self.match.records) > 1:
            return None
        return self.match.records[0]

    def within(self, records: OpenRecords) -> Link:
        """Keep what fits the position of a handler that has halted. A position that the program has stated needs no such check."""
        match = self.match
        if not self.fetched or not records.possible or (match is not None and match.evidence in ("offset", "variable")):
            return self
        if match is None:
            return self._replace(fetched=records.possible)
        inside = tuple(record for record in match.records if includes(records.possible, record))
        if match.evidence == "value":
            # A worker can still have a record that was committed long ago.
            return Link(records.possible, match._replace(records=inside)) if inside else self._replace(match=_doubted(match))
        if not inside:
            return Link(records.possible)
        match = match._replace(records=inside)
        return Link(records.possible, match if includes(records.likely, inside[0]) else _doubted(match))

    def added_to(self, summary: ExceptionSummary) -> ExceptionSummary:
        """Replace what a summary says about the records of its latest occurrence."""
        records = [*summary.records, *filter(None, [self.record])]
        match = self.match
        return summary._replace(
            explanation=joined((self.explanation, _wrapper_sentence(summary.latest)), " "),
            fetched=self.fetched[:RANGES_MAX],
            record=self.record,
            records=tuple(dict.fromkeys(records))[-RECORDS_MAX:],
            matching=() if match is None else match.records[:RECORDS_MAX],
            evidence=None if match is None else match.evidence,
            field="" if match is None else printable(match.field),
        )

    @property
    def explanation(self) -> str:
        if self.match is None:
            return self.phase or _fetched_sentence(self.fetched)
        first = self.match.records[0]
        if len(self.match.records) > 1:
            template = _SEVERAL_MATCH[self.match.evidence]
        elif self.match.null_part is not None:
            template = _HAS_NULL_PART[self.match.null_part.kind]
        else:
            template = (_ONE_MATCHES if self.match.is_conclusive else _ONE_MAY_MATCH)[self.match.evidence]
        sentence = template.format(place=place_of(first), key=printable(self.match.quote[:QUOTE_LENGTH_MAX]), count=len(self.match.records))
        if self.match.evidence in ("offset", "variable"):
            return sentence
        ranges = sorted(self.fetched, key=lambda each: not each.holds(first))
        return joined((_fetched_sentence(ranges), sentence), " ")


def _doubted(match: Match) -> Match:
    return match._replace(is_conclusive=False)


def _wrapper_sentence(exception: PrintedException) -> str:
    return translatable("The exception was wrapped in “{key}”.").format(key=exception.wrapper) if exception.wrapper else ""


def printable(text: str) -> str:
    """Replace unpaired surrogates, which JSON can spell but which cannot be stored."""
    return text.encode(errors="replace").decode()


def place_of(position: RecordPosition) -> str:
    return translatable("offset {offset} of {partition}").format(offset=position.offset, partition=f"{position.topic}-{position.partition}")


def _fetched_sentence(ranges: Sequence[OffsetRange]) -> str:
    if not ranges:
        return ""
    first = ranges[0]
    partition = f"{first.topic}-{first.partition}"
    if first.end_offset - first.start_offset == 1:
        offsets = place_of(RecordPosition(first.topic, first.partition, first.start_offset))
    else:
        offsets = translatable("offsets {first}-{last} of {partition}")
        offsets = offsets.format(first=first.start_offset, last=first.end_offset - 1, partition=partition)
    if len(ranges) > 1:
        return translatable("It had fetched {offsets}, and records of other partitions.").format(offsets=offsets)
    return translatable("It had fetched {offsets}.").format(offsets=offsets)


class Linker:
    """Links the exceptions of one round, within a budget."""

    def __init__(self, deliveries: Deliveries) -> None:
        self._deliveries = deliveries
        self._budget = COMPARED_RECORDS_MAX

    def link(self, exception: PrintedException, instance: Instance, ranges: Sequence[OffsetRange]) -> Link:
        if is_missing_flush(exception):
            return Link()
        stated = next(_stated(exception, instance), None)
        match = self._compare(exception, instance, ranges) if stated is None else self._with_field(stated, exception, instance)
        if ranges and (match is None or not match.is_conclusive) and (phase := phase_sentence(exception)):
            return Link(phase=phase)
        return Link(tuple(ranges), match)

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
        return match if match is None or is_complete else _doubted(match)


def _stated(exception: PrintedException, instance: Instance) -> Iterator[Match]:
    """Yield the positions that come with an exception, if they are in a topic that the application reads."""
    topics = {reading.topic for reading in instance.application.readings.values()}
    if exception.named_record is not None and exception.named_record.topic in topics:
        yield Match("offset", (exception.named_record,))
    if exception.held_record is not None and exception.held_record.topic in topics:
        yield Match("variable", (exception.held_record,))
