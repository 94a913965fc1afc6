"""Detects whether a file contains full records (key and value) or only values, by examining every entry in the file."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import JsonError, read_json
from kafkalab.records.files import tables
from kafkalab.records.files.entries import Entry
from kafkalab.records.files.fields import describes_record, field_name
from kafkalab.records.files.options import FileRejected, ImportOptions, ProblemKind, RowLayout, Survey
from kafkalab.records.files.origins import origin_of, refuse_lossy_table

_BY_POSITION: Final = {1: ["value"], 2: ["key", "value"]}
_RESEMBLES: Final = translatable(
    "The entries look like Kafka records, but the key or value field is missing. Each entry is therefore imported in full as the "
    "value of one record."
)


def decide_for_table(table: tables.Table, options: ImportOptions, survey: Survey) -> None:
    """Decide whether each row in a table represents a complete record or only a record's value. If the rows are complete records and the
    columns have no names, name the columns "key" and "value".
    """
    is_unnamed = not table.header_row and not options.column_names
    if options.layout is RowLayout.AUTO:
        if is_unnamed and len(table.names) == 2:
            survey.layout = RowLayout.RECORDS
            survey.doubts.append((ProblemKind.LAYOUT, translatable("The two columns are imported as key and value.")))
        else:
            survey.layout = RowLayout.RECORDS if describes_record([name for name in table.names if name]) else RowLayout.VALUES
            if survey.layout is RowLayout.VALUES and _resembles_record(tuple(table.names)):
                survey.doubts.append((ProblemKind.LAYOUT, _RESEMBLES))
    if survey.layout is RowLayout.RECORDS:
        refuse_lossy_table(table.names)
        if is_unnamed and table.names:
            if len(table.names) not in _BY_POSITION:
                raise FileRejected(ProblemKind.HEADER, translatable("Specify column names, for example key, value, timestamp."))
            table.names = _BY_POSITION[len(table.names)]


def decide_for_json(entries: Iterable[Entry], survey: Survey) -> None:
    """Decide whether the JSON entries are full Kafka records or just values. If at least half of them look like records, all are treated as
    records. Any entry without a value is then rejected when it is read.
    """
    count = records = resembling = 0
    record_line = other_line = wrapping_line = 0
    has_only_values = True
    for line, data, _ in entries:
        count += 1
        names = tuple(data) if isinstance(data, dict) else ()
        if _is_record(names):
            records, record_line = records + 1, record_line or line
            has_only_values &= len(names) == 1
        elif _resembles_record(names):
            resembling += 1
        else:
            other_line = other_line or line
            wrapping_line = wrapping_line or (line if _wraps_records(data) else 0)
    survey.layout = RowLayout.RECORDS if records and 2 * (records + resembling) >= count else RowLayout.VALUES
    if survey.layout is RowLayout.RECORDS:
        doubt = translatable("Each object contains only a “value” field, which is imported as the record value.") if has_only_values else ""
    elif records:
        message = translatable(
            "Line {line} looks like a key-value record, but line {other} does not. Each entry is therefore imported as a record "
            "value, without being split into key and value."
        )
        doubt = message.format(line=record_line, other=other_line)
    elif wrapping_line:
        doubt = translatable("Line {line} contains a nested list of records, but is imported as a single value.").format(line=wrapping_line)
    else:
        doubt = _RESEMBLES if resembling else ""
    if doubt:
        survey.doubts.append((ProblemKind.LAYOUT, doubt))


def decide_for_text(entries: Iterable[Entry], head: Sequence[str], survey: Survey) -> None:
    survey.layout = RowLayout.LINES
    for line, _, text in entries:
        if text and text.lstrip().startswith("{"):
            with suppress(JsonError):
                if _is_record(tuple(read_json(text))):
                    message = translatable(
                        "Line {line} looks like a key-value record in JSON format, but the beginning of the file is not JSON."
                    )
                    survey.doubts.append((ProblemKind.LAYOUT, message.format(line=line)))
                    return
    if tables.is_likely_table(head):
        survey.doubts.append((ProblemKind.LAYOUT, translatable("The file may contain tabular data, such as CSV.")))


@lru_cache(maxsize=1024)
def _is_record(names: tuple[str, ...]) -> bool:
    return origin_of(names) is not None or describes_record(names)


@lru_cache(maxsize=1024)
def _resembles_record(names: tuple[str, ...]) -> bool:
    """Whether the field names might describe a Kafka record but could also be ordinary data. For example, "value" and "timestamp" fit both
    a keyless record and a sensor reading.
    """
    return len(names) > 1 and all(map(field_name, names))


def _wraps_records(data: Any) -> bool:
    """Whether the data is an object that contains a list of records, as in a REST proxy request body."""
    lists = [data.get(name) for name in ("records", "messages")] if isinstance(data, dict) else []
    return any(isinstance(items, list) and items and isinstance(items[0], dict) and _is_record(tuple(items[0])) for items in lists)
