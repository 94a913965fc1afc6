"""The sentences that describe a trace. They are translatable, and the app and the terminal share them."""

from typing import Final

from kafkalab.analysis.drop_reasons import reason_words
from kafkalab.analysis.proof import MAY_HAVE_CAUSED
from kafkalab.analysis.telemetry.drops import EXPIRED_WINDOW
from kafkalab.analysis.trace.results import Trace, TracedException, TracedReader, TracedRecord
from kafkalab.common.texts import counted, joined, one_line, translatable

SKIPPED_BY_RESET: Final = translatable("Skipped by an offset reset")
_STATES: Final = {
    "not-fetched": translatable("not fetched yet"),
    "uncommitted": translatable("not committed yet"),
    "skipped": translatable("skipped without fetching it"),
    "archived": translatable("rejected, or reached the delivery limit"),
}
_WHY_NOT_FETCHED: Final = {
    "stopped": translatable("not fetched: the consumer has stopped"),
    "stuck": translatable("not fetched: the consumer is stuck"),
    "exited": translatable("not fetched: the application has exited"),
}


def reader_words(record: TracedRecord, reader: TracedReader) -> str:
    """Say what a reader has done with a record, such as "fetched after 9 ms, committed"."""
    words = _progress_words(record, reader)
    if reader.exception is not None:
        words = joined((_exception_words(reader.exception), words), " · ")
    if reader.drop_reason == EXPIRED_WINDOW:
        # With overlapping windows, the record may have counted in another one.
        words = joined((words, reason_words(reader.drop_reason).cause), " · ")
    elif reader.drop_reason:
        words = joined((words, translatable("dropped: {cause}").format(cause=reason_words(reader.drop_reason).cause)), " · ")
    return joined((words, reader.skip_reason), " · ") if reader.skip_reason else words


def _exception_words(exception: TracedException) -> str:
    headline = ": ".join(filter(None, (exception.type.rpartition(".")[2], exception.message)))
    if exception.location:
        headline = translatable("{exception} at {location}").format(exception=headline, location=exception.location)
    return headline if exception.is_record_proven else MAY_HAVE_CAUSED.format(exception=headline)


def _progress_words(record: TracedRecord, reader: TracedReader) -> str:
    if reader.sent_to is not None:
        return translatable("failed, sent to {topic}").format(topic=reader.sent_to.topic)
    if reader.state == "not-fetched" and reader.status in _WHY_NOT_FETCHED:
        return _WHY_NOT_FETCHED[reader.status]
    if reader.state in _STATES:
        return _STATES[reader.state]
    parts = []
    if reader.fetch_count > 1:
        parts.append(translatable("fetched {count:,} times").format(count=reader.fetch_count))
    elif reader.fetched_ms is not None and record.written_ms is not None:
        parts.append(translatable("fetched after {duration}").format(duration=duration_words(reader.fetched_ms - record.written_ms)))
    elif reader.fetch_count:
        parts.append(translatable("fetched", "a record"))
    if reader.skip_reason == SKIPPED_BY_RESET:
        return joined(parts)
    if reader.late_commit_ms is not None:
        parts.append(translatable("committed {duration} later").format(duration=duration_words(reader.late_commit_ms)))
    elif reader.state == "committed" and not reader.fetch_count:
        parts.append(translatable("offset is past it, fetch unknown"))
    elif reader.state == "committed":
        parts.append(translatable("committed", "a record's offset"))
    elif reader.group and not record.is_lost and record.transaction != "aborted":
        parts.append(_STATES["uncommitted"])
    if reader.warning in ("", reader.skip_reason) or reader.exception is not None:
        return joined(parts)
    return joined((joined(parts), translatable("warning: {title}").format(title=reader.warning)), " · ")


def record_mark(record: TracedRecord) -> str:
    """Say why consumers may not get a record. Empty for an ordinary record."""
    if record.is_lost:
        return translatable("lost: acknowledged, but no longer in the log")
    if record.transaction == "aborted":
        return translatable("aborted: read_committed consumers skip it")
    return translatable("not visible to read_committed consumers yet") if record.transaction == "undecided" else ""


def original_note(record: TracedRecord) -> str:
    """Say if a dead letter's headers point to a record that is not, or may not be, its original."""
    if record.replaced_originals:
        return translatable("{position} is not its original").format(position=record.replaced_originals[0])
    if record.uncertain_originals:
        return translatable("{position} may not be its original").format(position=record.uncertain_originals[0])
    return ""


def limit_sentence(trace: Trace) -> str:
    """Say that a trace is incomplete because of its limit. Empty if it is not."""
    text = translatable(
        "The search stopped after {count:,} records, and more records match. Trace a more specific value, or name its field."
    )
    return text.format(count=len(trace.records)) if trace.is_truncated else ""


def undecodable_sentence(trace: Trace) -> str:
    """Say how many records a trace could not decode. Empty if there are none."""
    text = translatable("Records that may hold the value, but could not be decoded: {count:,}. Only their stored bytes were searched.")
    return text.format(count=trace.undecodable) if trace.undecodable else ""


def duration_words(duration_ms: float) -> str:
    if duration_ms < 999.5:
        return translatable("{number:.0f} ms").format(number=duration_ms)
    return translatable("{number:,.1f} s").format(number=duration_ms / 1000)


def record_lines(record: TracedRecord) -> list[str]:
    """Describe a record for a terminal: a heading, followed by indented details."""
    heading = [str(record.position), f"by {record.writer}" if record.writer else "", f"({mark})" if (mark := record_mark(record)) else ""]
    details = [f"{name}: {text}" for name, text in (("key", record.key), ("value", record.value)) if text is not None]
    if (letter := record.dead_letter) is not None:
        kind = "retry" if letter.is_retry else "dead letter"
        details.append(": ".join(filter(None, (f"{kind} of {letter.origin}" if letter.origin else kind, letter.error))))
    if note := original_note(record):
        details.append(note)
    for reader in record.readers:
        group = f"group {reader.group}" if reader.group else "no group"
        details.append(f"-> {f'{reader.application} ({group})' if reader.application else group}: {reader_words(record, reader)}")
    return [one_line(" ".join(filter(None, heading))), *(f"  {one_line(line)}" for line in details)]


def trace_lines(trace: Trace) -> list[str]:
    """Describe a trace for a terminal."""
    records, value = trace.records, one_line(trace.subject.value)
    topics = len({record.topic for record in records})
    lines = [f"{value}: {counted(len(records), 'record', ',')} in {topics:,} of {counted(trace.topic_count, 'topic', ',')}"]
    for record in records:
        heading, *details = record_lines(record)
        lines += ["", f"+{duration_words(max(0, record.at_ms - records[0].at_ms))}  {heading}", *details]
    longer = f"Only whole values match. Did you mean {' or '.join(trace.longer_values)}?" if trace.longer_values and not records else ""
    notes = [one_line(note) for note in (limit_sentence(trace), undecodable_sentence(trace), longer, *trace.problems) if note]
    return [*lines, "", *notes] if notes else lines
