"""Reads the values of a table's columns, and interprets them as amounts."""

import re
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from kafkalab.records.decoding import Decoder, Side
from kafkalab.records.formats import FormatKind
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.comparing import number_in
from kafkalab.records.search.projection import MISSING, UNDECODABLE, project
from kafkalab.records.table.columns import KEY, TIME, VALUE

BATCH_RECORDS: Final = 500
BATCH_BYTES: Final = 4 << 20
_AMOUNT: Final = re.compile(r"-?(?:0|[1-9][0-9]{0,39})(?:\.[0-9]{1,40})?")


def read_columns(records: Sequence[ListedRecord], paths: Sequence[str], decoder: Decoder) -> list[list[Any]]:
    """Return the values of each column. A whole key or value is its text, because that is what a filter compares.

    :raises FilterError: if a path is invalid.
    """
    columns = project(records, paths, decoder)
    for path, column in zip(paths, columns, strict=True):
        if path in (KEY, VALUE):
            side: Side = "key" if path == KEY else "value"
            column[:] = [
                data if data is UNDECODABLE else _text(record, side, decoder) for record, data in zip(records, column, strict=True)
            ]
        elif path == TIME:
            column[:] = [MISSING if timestamp_ms < 0 else timestamp_ms for timestamp_ms in column]
    return columns


def _text(record: ListedRecord, side: Side, decoder: Decoder) -> str | None:
    decoded = decoder.decode(record, side)
    if decoded is None:
        return None
    # A string with a schema is displayed in quotes that are not in the record.
    return decoded.data if isinstance(decoded.data, str) and decoded.choice.kind is not FormatKind.JSON else decoded.text


def amount_in(data: Any) -> int | Decimal | None:
    """Return a finite number, also from a string, as decimals and 64-bit integers are decoded. A code such as "007" is not a number."""
    if isinstance(data, str):
        if not _AMOUNT.fullmatch(data):
            return None
        return Decimal(data) if "." in data else int(data)
    number = number_in(data)
    return None if isinstance(number, Decimal) and not number.is_finite() else number


def in_batches(records: Iterable[ListedRecord]) -> Iterator[list[ListedRecord]]:
    """Group records for :func:`read_columns`."""
    batch: list[ListedRecord] = []
    size_bytes = 0
    for record in records:
        batch.append(record)
        size_bytes += len(record.value or b"")
        if len(batch) >= BATCH_RECORDS or size_bytes >= BATCH_BYTES:
            yield batch
            batch = []
            size_bytes = 0
    if batch:
        yield batch
