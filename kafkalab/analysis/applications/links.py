"""What ties one occurrence of an exception to a record or a range of records, and the words for it."""

from collections.abc import Iterable, Sequence
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.proof import proof_sentence, range_words, suspect_sentence
from kafkalab.analysis.telemetry.evidence import ExceptionSummary, OffsetRange, PrintedException, RecordEvidence, RecordPosition
from kafkalab.common.texts import joined, translatable

QUOTE_LENGTH_MAX: Final = 60
RECORDS_MAX: Final = 50
RANGES_MAX: Final = 64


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
    is_proof: bool = False
    """Whether its only record certainly caused the exception."""

    def doubted(self) -> Match:
        return self._replace(is_conclusive=False, is_proof=False)


class OpenRecords(NamedTuple):
    """The records that a handler may be at."""

    possible: tuple[OffsetRange, ...]
    """The partition that was fetched last comes first."""
    likely: tuple[OffsetRange, ...]
    """Without the committed records that were followed by others. Those are open only if the program takes its records in batches."""
    unreached: tuple[OffsetRange, ...] = ()
    """The end of ``possible``, to which a program that commits record by record has not got."""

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
    is_deferred: bool = False
    """Whether a worker may have printed the exception, so that ``fetched`` has all that the instance has received."""

    @property
    def record(self) -> RecordPosition | None:
        """The record that the evidence singles out."""
        if self.match is None or not self.match.is_conclusive or len(self.match.records) > 1:
            return None
        return self.match.records[0]

    @property
    def is_proven(self) -> bool:
        return self.match is not None and self.match.is_proof

    def within(self, records: OpenRecords) -> Link:
        """Keep what fits the position of a handler that has halted. A proof needs no such check."""
        match = self.match
        if not self.fetched or not records.possible or self.is_deferred:
            return self
        if match is not None and match.is_proof:
            return self._replace(fetched=records.possible) if includes(records.possible, match.records[0]) else self
        if match is None:
            return self._replace(fetched=records.possible)
        reached = [record for record in match.records if not includes(records.unreached, record)]
        inside = tuple(record for record in reached if includes(records.possible, record))
        if match.evidence == "value" and reached:
            # A worker can still have a record that was committed long ago.
            return Link(records.possible, match._replace(records=inside)) if inside else self._replace(match=match.doubted())
        if not inside:
            return Link(records.possible)
        match = match._replace(records=inside)
        return Link(records.possible, match if includes(records.likely, inside[0]) else match.doubted())

    def added_to(self, summary: ExceptionSummary) -> ExceptionSummary:
        """Replace what a summary says about the records of its latest occurrence."""
        match = self.match
        held = summary.latest.held_record if match is not None and match.evidence == "variable" else None
        records = [*summary.records, *filter(None, [held, self.record])]
        proven = [*summary.proven_records, *filter(None, [held, self.record if self.is_proven else None])]
        return summary._replace(
            explanation=joined((self.explanation, _wrapper_sentence(summary.latest)), " "),
            fetched=self.fetched[:RANGES_MAX],
            record=self.record,
            records=tuple(dict.fromkeys(records))[-RECORDS_MAX:],
            matching=() if match is None else match.records[:RECORDS_MAX],
            evidence=None if match is None else match.evidence,
            field="" if match is None else printable(match.field),
            is_record_proven=self.is_proven,
            proven_records=tuple(dict.fromkeys(proven))[-RECORDS_MAX:],
            clue=self.clue,
        )

    @property
    def explanation(self) -> str:
        if self.match is None:
            return self.phase or _fetched_sentence(self.fetched)
        if self.match.evidence in ("offset", "variable"):
            return self.clue
        first = self.match.records[0]
        ranges = sorted(self.fetched, key=lambda each: not each.holds(first))
        return joined((_fetched_sentence(ranges), self.clue), " ")

    @property
    def clue(self) -> str:
        """The proof, or else the first suspect."""
        match = self.match
        if match is None:
            return ""
        first, *others = match.records
        quote = printable(match.quote[:QUOTE_LENGTH_MAX])
        if match.is_proof:
            return proof_sentence(match.evidence, first, quote)
        reason = match.evidence if match.null_part is None else f"null-{match.null_part.kind}"
        count = translatable("{count:,} records fit the exception.").format(count=len(match.records)) if others else ""
        return joined((suspect_sentence(reason, first, quote, names_partition=len(self.fetched) != 1), count), " ")


def _wrapper_sentence(exception: PrintedException) -> str:
    return translatable("The exception was wrapped in “{key}”.").format(key=exception.wrapper) if exception.wrapper else ""


def printable(text: str) -> str:
    """Replace unpaired surrogates, which JSON can spell but which cannot be stored."""
    return text.encode(errors="replace").decode()


def _fetched_sentence(ranges: Sequence[OffsetRange]) -> str:
    if not ranges:
        return ""
    offsets = range_words(ranges[0])
    if len(ranges) > 1:
        return translatable("It had fetched {offsets}, and records of other partitions.").format(offsets=offsets)
    return translatable("It had fetched {offsets}.").format(offsets=offsets)
