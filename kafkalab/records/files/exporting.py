"""Exports records to a file losslessly, so that importing the file reproduces the same bytes."""

import base64
import csv
import re
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import IO, Any, Final

from kafkalab.analysis.schema_ids import SchemaHeader, schema_header
from kafkalab.client.errors import Cancelled
from kafkalab.client.transport import CANCELLED
from kafkalab.common.texts import translatable
from kafkalab.common.whole_file import whole_file
from kafkalab.engine.record.batch import SEQUENCE_MAX, BinaryName
from kafkalab.engine.record.compression import Codec
from kafkalab.records.exact_json import JsonError, read_json, write_json
from kafkalab.records.files import formulas, spreadsheets
from kafkalab.records.files.json_lines import write_line
from kafkalab.records.formats import Decoded, Format, FormatChoice, FormatError, FormatKind, decode_or_guess, open_format
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.writing.producer import NewRecord

COLUMNS: Final = (
    *(
        "topic",
        "partition",
        "offset",
        "timestamp",
        "key",
        "value",
        "headers",
        "key_encoding",
        "value_encoding",
        "key_decoded",
        "value_decoded",
    ),
    *("timestamp_type", "compression", "producer_id", "producer_epoch", "sequence", "leader_epoch", "transaction"),
)
_BINARY: Final = re.compile(rb"[\x00-\x08\x0b\x0c\x0e-\x1f]")
_START: Final = datetime(1970, 1, 1, tzinfo=UTC)
_CODECS: Final = {codec.value: codec.name.lower() for codec in Codec}
_TRANSACTIONS: Final = {transaction_status: transaction_status.name.lower() for transaction_status in TransactionStatus} | {
    TransactionStatus.PLAIN: "none"
}

Row = dict[str, Any]


def export_records(
    records: Iterable[ListedRecord], path: Path, choices: Mapping[str, FormatChoice], cancel: threading.Event, *, replaces: bool = True
) -> int:
    """Export records and return their count. The format is CSV if the file has a CSV extension, and JSON Lines otherwise.

    The file is moved into place only when complete, so an error or cancellation leaves an existing file untouched.

    :param choices: the formats for decoding the key and value, keyed by "key" and "value". They are used to export a human-readable version
        alongside binary data.
    :param replaces: whether the user has agreed to overwrite an existing file, including a file created during the export.
    """
    formats = {part: open_format(choice) for part, choice in choices.items()}
    count = 0
    with export_file(path, cancel, replaces=replaces) as file:
        write = _csv_writer(file) if _is_csv(path) else lambda row: file.write(write_line(row) + "\n")
        for record in records:
            if cancel.is_set():
                break
            write(row_of(record, formats))
            count += 1
    return count


@contextmanager
def export_file(path: Path, cancel: threading.Event, *, replaces: bool) -> Iterator[IO[str]]:
    """Open a file that is moved into place only if the export is neither canceled nor fails."""
    try:
        if path.exists() and not path.is_file():
            raise FormatError(translatable("{path} is not a file. Choose another name.").format(path=path))
        # Excel recognizes UTF-8 only if the file starts with a byte order mark.
        with whole_file(path, "utf-8-sig" if _is_csv(path) else "utf-8", replaces=replaces) as file:
            yield file
            if cancel.is_set():
                raise Cancelled(CANCELLED)
    except FileExistsError:
        raise FormatError(translatable("{path} already exists and was not overwritten.").format(path=path)) from None
    except OSError as error:
        message = translatable("{path} cannot be written ({reason}). Choose another location, or close the application that has it open.")
        raise FormatError(message.format(path=path, reason=error.strerror)) from None


def _is_csv(path: Path) -> bool:
    return path.suffix.lower() == ".csv"


def spreadsheet_time(timestamp_ms: int) -> str | int:
    """Write a timestamp in ISO 8601 format if possible, because a spreadsheet would round a 13-digit number."""
    with suppress(OverflowError):
        if timestamp_ms >= 0:
            return (_START + timedelta(milliseconds=timestamp_ms)).isoformat(timespec="milliseconds")[:-6] + "Z"
    return timestamp_ms


def row_of_new(record: NewRecord, formats: Mapping[str, Format]) -> Row:
    """Convert a record that has not been produced yet to an export row."""
    place = {"partition": record.partition, "timestamp": record.timestamp_ms}
    return _put_content({name: number for name, number in place.items() if number is not None}, record, formats)


def row_of(record: ListedRecord, formats: Mapping[str, Format]) -> Row:
    row: Row = {"topic": record.topic, "partition": record.partition, "offset": record.offset, "timestamp": record.timestamp_ms}
    _put_content(row, record, formats)
    if (batch := record.batch) is not None:
        row["timestamp_type"] = "LogAppendTime" if batch.is_log_append_time else "CreateTime"
        row["compression"] = _CODECS.get(batch.codec)
        if batch.producer_id >= 0:
            row["producer_id"], row["producer_epoch"] = batch.producer_id, batch.producer_epoch
        if batch.base_sequence >= 0:
            row["sequence"] = (batch.base_sequence + record.offset - batch.base_offset) & SEQUENCE_MAX
        row["leader_epoch"] = batch.partition_leader_epoch
    row["transaction"] = _TRANSACTIONS[record.transaction_status]
    return row


def _put_content(row: Row, record: ListedRecord | NewRecord, formats: Mapping[str, Format]) -> Row:
    _put(row, "key", record.key, formats.get("key"), schema_header(record.headers, "key"))
    _put(row, "value", record.value, formats.get("value"), schema_header(record.headers, "value"))
    row["headers"] = [
        _put(_put({}, "key", name.content, None) if isinstance(name, BinaryName) else {"key": name}, "value", content, None)
        for name, content in record.headers
    ]
    return row


def _put(row: Row, part: str, content: bytes | None, chosen: Format | None, header: SchemaHeader | None = None) -> Row:
    row[part] = text = None if content is None else _text_of(content)
    if content is None:
        return row
    if text is None:
        row[part], row[f"{part}_encoding"] = base64.b64encode(content).decode(), "base64"
    if chosen is not None and (text is None or header or chosen.choice.kind not in (FormatKind.AUTO, FormatKind.TEXT, FormatKind.JSON)):
        decoded = decode_or_guess(chosen, content, header)
        if _adds_meaning(decoded):
            row[f"{part}_decoded"] = _exported(decoded)
    return row


def _adds_meaning(decoded: Decoded) -> bool:
    """Whether the decoded form tells a reader more than the stored bytes do."""
    if decoded.choice.kind is FormatKind.HEX:
        # Data that can be decoded but not re-encoded, such as schemaless Protobuf, also has this format.
        return not decoded.is_hex and not decoded.problem
    return bool(decoded.compression) or decoded.choice.kind not in (FormatKind.TEXT, FormatKind.JSON)


def _exported(decoded: Decoded) -> Any:
    """Return the decoded data, or its text if a file cannot hold it as JSON: because of NaN, or an unpaired surrogate."""
    text = decoded.text
    if "NaN" in text or "Infinity" in text or "\\u" in text:
        try:
            write_json(read_json(text, allow_nan=False)).encode()
        except JsonError, UnicodeEncodeError:
            return text
    return decoded.data


def _text_of(content: bytes) -> str | None:
    try:
        return None if _BINARY.search(content) else content.decode()
    except UnicodeDecodeError:
        return None


def _csv_writer(file: IO[str]) -> Callable[[Row], object]:
    writer = csv.writer(file)
    writer.writerow(COLUMNS)

    def write(row: Row) -> None:
        row["timestamp"] = spreadsheet_time(row["timestamp"])
        for part in ("key", "value"):
            row.setdefault(f"{part}_encoding", "null" if row[part] is None else "text")
            if (text := row[part]) and spreadsheets.would_convert(text) and formulas.escape(text) == text:
                row[part] = f"'{text}"
                if row[f"{part}_encoding"] == "text":
                    row[f"{part}_encoding"] = spreadsheets.QUOTED
        for name in ("topic", "key", "value", "headers", "key_decoded", "value_decoded"):
            if (cell := row.get(name)) is not None:
                row[name] = formulas.escape(cell if isinstance(cell, str) else write_json(cell))
        writer.writerow(map(row.get, COLUMNS))

    return write
