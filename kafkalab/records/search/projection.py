"""Reads chosen fields from many records, as columns. Table columns, summaries, counts and exports of fields all start here."""

from collections.abc import Sequence
from typing import Any

from kafkalab.common.texts import translatable
from kafkalab.records.decoding import Decoder, Side
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.fields import Fields
from kafkalab.records.search.steps import MISSING, UNDECODABLE, Absent, follow, split_field
from kafkalab.records.search.syntax import FIELDS, FilterError, is_field
from kafkalab.records.search.undecodable import is_opaque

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
    return [_column(records, path, fields, decoder) for path in paths]


def _column(records: Sequence[ListedRecord], path: str, fields: Fields, decoder: Decoder) -> list[Any]:
    if not is_field(path):
        message = translatable("“{name}” is not a field. Write a path such as value.status, which starts with one of: {names}")
        raise FilterError(message.format(name=path[:100], names=", ".join(FIELDS)))
    root, steps, rest = split_field(path)
    if rest:
        return [MISSING if data is None else data for data in map(fields.getter(path), records)]
    if root == "headers" and steps and '"' not in path and "[" not in path:
        steps = (".".join(map(str, steps)),)
    get = fields.getter(root)
    if root not in ("key", "value"):
        return [follow(get(record), steps) for record in records]
    side: Side = "key" if root == "key" else "value"
    return [UNDECODABLE if _is_undecodable(record, side, decoder) else follow(get(record), steps) for record in records]


def _is_undecodable(record: ListedRecord, side: Side, decoder: Decoder) -> bool:
    if record.transaction_status is TransactionStatus.UNREADABLE:
        return True
    decoded = decoder.decode(record, side)
    return decoded is not None and bool(decoded.problem) and is_opaque(decoded)
