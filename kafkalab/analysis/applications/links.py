"""What ties one occurrence of an exception to a record or a range of records, and the words for it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.texts import joined, translatable
from kafkalab.engine.telemetry.evidence import ExceptionSummary, OffsetRange, PrintedException, RecordEvidence, RecordPosition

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


class RecordPart(NamedTuple):
    kind: Literal["key", "value", "header"]
    header_name: str = ""


class Match(NamedTuple):
    evidence: RecordEvidence
    records: tuple[RecordPosition, ...]
    is_conclusive: bool = True
    quote: str = ""
    """The value that the records have, or the field that they lack."""
    field: str = ""
    null_part: RecordPart | None = None

    def doubted(self) -> Match:
        return self._replace(is_conclusive=False)


class OpenRecords(NamedTuple):
    """The records that a handler may be at."""

    possible: tuple[OffsetRange, ...]
    """The partition that was fetched last comes first."""
    likely: tuple[OffsetRange, ...]
    """Without the committed records that were followed by others. Those are open only if the program takes its records in batches."""

    @property
    def only_record(self) -> RecordPosition | None:
        if len(self.possible) != 1:
            return None
        topic, partition, start_offset, end_offset = self.possible[0]
        return RecordPosition(topic, partition, start_offset) if end_offset - start_offset == 1 else None


def includes(ranges: Iterable[OffsetRange], record: RecordPosition) -> bool:
    return any(offsets.holds(record) for offsets in ranges)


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
            return Link(records.possible, match._replace(records=inside)) if inside else self._replace(match=match.doubted())
        if not inside:
            return Link(records.possible)
        match = match._replace(records=inside)
        return Link(records.possible, match if includes(records.likely, inside[0]) else match.doubted())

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
