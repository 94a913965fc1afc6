"""Words what is proven about a failure, and what is only suspected. The terminal, the findings and the app all take it from here.

Two claims need proof separately: that an exception ended the process, and that a record caused the exception.
"""

from typing import Final

from kafkalab.analysis.telemetry.evidence import ExceptionSummary, OffsetRange, RecordPosition, StackSample
from kafkalab.common.texts import translatable

MAY_BE_CAUSE: Final = translatable("It may be the cause.")
MAY_HAVE_CAUSED: Final = translatable("may have caused {exception}")
ALREADY_COMMITTED: Final = translatable("Its offset is already committed, so a restart from the committed offset skips the record.")
MAY_BE_COMMITTED: Final = translatable("If it failed on a committed record, that one is skipped for good.")

# A recording without contents leaves out what the placeholder named key holds.
_PROOFS: Final = {
    "offset": translatable("Its output names the record at {place}."),
    "variable": translatable("It was handling the record at {place}."),
    "format": translatable("Only the record at {place} gives this {key} error."),
}
_REASONS: Final = {
    "value": translatable("it contains “{key}”"),
    "missing-field": translatable("it has no “{key}”"),
    "format": translatable("it is not valid {key}"),
    "null-key": translatable("it has a null key"),
    "null-value": translatable("it has a null value (a tombstone)"),
    "null-header": translatable("its “{key}” header is null"),
}


def proven_record(evidence: ExceptionSummary | StackSample | None) -> RecordPosition | None:
    """Return the record that certainly caused an exception, or that a stack sample saw being handled."""
    if evidence is None or (isinstance(evidence, ExceptionSummary) and not evidence.is_record_proven):
        return None
    return evidence.record


def named_record(evidence: ExceptionSummary | StackSample) -> RecordPosition | None:
    """Return the record that the evidence's sentences name, whether it is proven or a suspect."""
    if isinstance(evidence, StackSample):
        return evidence.record
    return evidence.record or next(iter(evidence.matching), None)


def how_to_prove(*, may_be_python: bool, has_python_hook: bool) -> str:
    if may_be_python and not has_python_hook:
        return translatable("To be sure which record it is, step through the records, or run Python with --stacks.")
    return translatable("To be sure which record it is, step through the records, or log its position with the error.")


def place_of(position: RecordPosition) -> str:
    return translatable("offset {offset} of {partition}").format(offset=position.offset, partition=f"{position.topic}-{position.partition}")


def range_words(records: OffsetRange) -> str:
    """Return a text such as ``offsets 4-9 of orders-0``."""
    if records.end_offset - records.start_offset == 1:
        return place_of(RecordPosition(records.topic, records.partition, records.start_offset))
    text = translatable("offsets {first}-{last} of {partition}")
    return text.format(first=records.start_offset, last=records.end_offset - 1, partition=f"{records.topic}-{records.partition}")


def proof_sentence(evidence: str, record: RecordPosition, quote: str) -> str:
    return _PROOFS[evidence].format(place=place_of(record), key=quote)


def suspect_sentence(reason: str, record: RecordPosition, quote: str, *, names_partition: bool) -> str:
    """Return a sentence such as ``Offset 4 may be the cause: it has no “country”.``"""
    text = translatable("Offset {offset} may be the cause: {reason}.")
    if names_partition:
        text = translatable("Offset {offset} of {partition} may be the cause: {reason}.")
    return text.format(offset=record.offset, partition=f"{record.topic}-{record.partition}", reason=_REASONS[reason].format(key=quote))


def cause_sentence(exception: ExceptionSummary, what: str) -> str:
    """Offer an exception as the reason why work was left undone."""
    if exception.latest.is_caught and not exception.has_ended_process:
        return translatable("The cause may be the exception that it logged: {exception}.").format(exception=what)
    return translatable("The cause is probably the exception that it printed: {exception}.").format(exception=what)
