"""Reads chosen fields from many records, as columns. Table columns, summaries, counts and exports of fields all start here."""

from collections.abc import Sequence
from typing import Any

from kafkalab.common.texts import translatable
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats.picking import UNREAD
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.fields import NUMBERS, Fields, Getter
from kafkalab.records.search.sides import SideReader
from kafkalab.records.search.steps import MISSING, UNDECODABLE, Absent, follow_all
from kafkalab.records.search.syntax import FIELDS, FilterError, is_field, mentions

__all__ = ["MISSING", "UNDECODABLE", "Absent", "project"]


def project(records: Sequence[ListedRecord], paths: Sequence[str], decoder: Decoder) -> list[list[Any]]:
    """Return one column for each path, with one cell for each record. Pass hundreds of records at a time, and all paths together.

    A path is anything that a filter accepts on the left of a comparison: ``key``, ``value.after.status``, ``value.items[*].sku``,
    ``headers.trace-id``, ``length(value.items)``, ``partition``, ``offset``, ``timestamp`` or ``size``.

    A cell is JSON data, None for null, ``MISSING`` or ``UNDECODABLE``. A number with a fraction is a ``Decimal`` that prints its original
    digits, or a float if it was stored as one. Avro decimals and Protobuf's 64-bit integers are strings, as everywhere else:
    ``comparing.number_in`` reads all of these exactly. JMESPath cannot tell null from missing, so its null is ``MISSING``.

    :raises FilterError: if a path is invalid, even if there are no records.
    """
    fields = Fields(decoder)
    readers = [_cell_reader(path, fields) for path in paths]
    picked = {side: side.picked_records(records) for side in fields.sides.values() if side.picker is not None}
    columns = []
    for path, read in zip(paths, readers, strict=True):
        if (member := fields.member(path)) is not None:
            side, steps = member
            found = follow_all(picked[side], steps)
            columns.append([UNREAD if data is UNREAD else cell for data, cell in zip(picked[side], found, strict=True)])
        elif path in NUMBERS:
            columns.append(list(map(read, records)))
        else:
            columns.append([UNREAD] * len(records))
    # The other cells are read record by record, so that the full decoder runs only once for all paths.
    unfinished = [(column, read) for column, read in zip(columns, readers, strict=True) if any(cell is UNREAD for cell in column)]
    if unfinished:
        for row, record in enumerate(records):
            for column, read in unfinished:
                if column[row] is UNREAD:
                    column[row] = read(record)
    return columns


def _cell_reader(path: str, fields: Fields) -> Getter:
    if not is_field(path):
        message = translatable("“{name}” is not a field. Write a path such as value.status, which starts with one of: {names}")
        raise FilterError(message.format(name=path[:100], names=", ".join(FIELDS)))
    read = fields.reader(path)
    sides = [side for name, side in fields.sides.items() if mentions(path, name)]
    if not sides:
        return read
    if path in fields.sides:
        return lambda record: UNDECODABLE if _is_unreadable(record) or sides[0].problem(record) else read(record)

    def read_member(record: ListedRecord) -> Any:
        data = read(record)
        return UNDECODABLE if data is MISSING and _may_have_it(record, sides) else data

    return read_member


def _is_unreadable(record: ListedRecord) -> bool:
    return record.transaction_status is TransactionStatus.UNREADABLE


def _may_have_it(record: ListedRecord, sides: list[SideReader]) -> bool:
    return _is_unreadable(record) or any(side.hides_fields(record) for side in sides)
