"""A table that previews the first few records before they are sent."""

from collections.abc import Iterable
from operator import itemgetter
from typing import Final

from kafkalab.analysis.schema_ids import SchemaHeader, schema_header
from kafkalab.records.formats import Format, FormatChoice, FormatKind, decode_or_guess, open_format
from kafkalab.records.formats.schema import brief
from kafkalab.records.times import format_time
from kafkalab.records.writing.producer import NewRecord
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.widgets.row_table import RowTable

_DECODED_BYTES_MAX: Final = 100_000

Rows = list[tuple[str, ...]]


def preview_rows(records: Iterable[NewRecord], key_format: FormatChoice, value_format: FormatChoice) -> Rows:
    """Build the preview rows by decoding the exact bytes that would be sent. This call may block."""
    automatic = open_format(FormatChoice())
    keys, values = (automatic if choice.kind is FormatKind.TEXT else open_format(choice) for choice in (key_format, value_format))
    return [
        (
            "" if record.partition is None else str(record.partition),
            "" if record.timestamp_ms is None else format_time(record.timestamp_ms),
            _cell(record.key, keys, schema_header(record.headers, "key")),
            brief(", ".join(f"{name}={_cell(content, automatic)}" for name, content in record.headers)),
            _cell(record.value, values, schema_header(record.headers, "value")),
        )
        for record in records
    ]


def _cell(content: bytes | None, chosen: Format, header: SchemaHeader | None = None) -> str:
    if content is None:
        return "null"
    return format_bytes(len(content)) if len(content) > _DECODED_BYTES_MAX else brief(decode_or_guess(chosen, content, header).text) or '""'


class PreviewTable(RowTable):
    def __init__(self) -> None:
        columns: list[Column[tuple[str, ...]]] = [
            Column(tr("Partition"), itemgetter(0), mono=True, width=72, is_optional=True),
            Column(tr("Timestamp"), itemgetter(1), mono=True, width=200, is_optional=True),
            Column(tr("Key"), itemgetter(2), mono=True, width=110),
            Column(tr("Headers"), itemgetter(3), mono=True, width=120, is_optional=True),
            Column(tr("Value"), itemgetter(4), mono=True),
        ]
        model = TableModel(columns, id, lambda row: None)
        super().__init__(model, tr("Preview"))
        self.horizontalHeader().setStretchLastSection(True)
        self.records = model
        self.show_rows([])

    def show_rows(self, rows: Rows) -> None:
        self.records.set_rows(rows)
        self.show_optional_columns(lambda column: any(map(column.text, rows)))
