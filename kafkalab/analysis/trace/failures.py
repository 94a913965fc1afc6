"""Marks the readers that sent a record to a retry topic or a dead-letter topic."""

from collections.abc import Sequence

from kafkalab.analysis.dead_letters import DeadLetter, Origin, is_dead_letter_name
from kafkalab.analysis.trace.results import ReaderState, TracedReader, TracedRecord


def without_stale_failures(records: Sequence[TracedRecord]) -> list[TracedRecord]:
    """Unmark the records that only carry the headers of an earlier failure. The records must be in time order.

    After a failed record has returned to its topic, an application may copy its headers to the output of the successful attempt.
    """
    failed: dict[tuple[Origin, str], TracedRecord] = {}
    returned: set[tuple[Origin, str]] = set()
    result = []
    for record in records:
        letter = record.dead_letter
        if letter is None or letter.origin is None:
            returned.update(failure for failure, first in failed.items() if _has_returned(first, record))
        else:
            failure = letter.origin, letter.error
            is_new_content = record.value != failed.setdefault(failure, record).value
            if failure in returned and is_new_content and not letter.is_retry and not is_dead_letter_name(record.topic):
                record = record._replace(dead_letter=None, fields=tuple(field for field in record.fields if field.part != "error"))
        result.append(record)
    return result


def _has_returned(failed: TracedRecord, later: TracedRecord) -> bool:
    origin = None if failed.dead_letter is None else failed.dead_letter.origin
    return origin is not None and (later.topic, later.value) == (origin.topic, failed.value)


def with_failures(records: Sequence[TracedRecord]) -> list[TracedRecord]:
    """Link each dead letter to the reader of the record that failed. The records must be in time order."""
    marked = list(records)
    indexes = {record.position: index for index, record in enumerate(records) if not record.is_lost}
    retries: dict[tuple[Origin | None, str], int] = {}
    """The latest retry record for each original and sender. Some frameworks name only the original, however often it was retried."""
    for index, record in enumerate(records):
        letter = record.dead_letter
        if letter is None or letter.source is None or record.is_lost or record.transaction == "aborted":
            continue
        sender = (letter.origin, record.writer or letter.group)
        failed = retries.pop(sender, None) if letter.source == letter.origin else None
        if failed is None or not _senders(marked[failed], record, letter):
            failed = None if letter.source in record.replaced_originals else indexes.get(letter.source)
        if failed is not None:
            marked[failed] = _failed(marked[failed], record, letter)
        if letter.is_retry:
            retries[sender] = index
    return marked


def _senders(failed: TracedRecord, record: TracedRecord, letter: DeadLetter) -> list[TracedReader]:
    """Return the readers of ``failed`` that may have written the dead letter."""
    readers = [reader for reader in failed.readers if reader.state not in ("not-fetched", "skipped")]
    in_group = [reader for reader in readers if letter.group and reader.group == letter.group]
    # Spring reads a retry topic with a group whose name extends the original's.
    in_retry_group = [reader for reader in readers if letter.group and reader.group.startswith(f"{letter.group}-") and failed.dead_letter]
    return in_group or in_retry_group or [reader for reader in readers if record.writer and reader.application == record.writer]


def _failed(failed: TracedRecord, record: TracedRecord, letter: DeadLetter) -> TracedRecord:
    senders = _senders(failed, record, letter)
    if len(senders) != 1:
        return failed
    state: ReaderState = "retried" if letter.is_retry else "dead-lettered"
    if senders[0].state in (state, "dead-lettered"):
        # The first dead letter tells when the reader failed. A later one may be a copy.
        return failed
    sender = senders[0]._replace(state=state, sent_to=record.position, failed_ms=record.written_ms)
    return failed._replace(readers=tuple(sender if reader is senders[0] else reader for reader in failed.readers))
