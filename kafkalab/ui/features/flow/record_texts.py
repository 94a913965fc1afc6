"""Decodes keys and values for the topic diagram with the formats of the Records tab. Does not use Qt."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from kafkalab.analysis.log_cells import KEY_BYTES_MAX, VALUE_BYTES_MAX, RecordCell
from kafkalab.analysis.requests.transfers import Content
from kafkalab.engine.log.pieces import LogPiece
from kafkalab.engine.record.batch import Record, iter_headers, records_of
from kafkalab.records.formats import FormatChoice
from kafkalab.records.record import ListedRecord

if TYPE_CHECKING:
    from kafkalab.records.decoding import Decoder


@dataclass(frozen=True)
class RecordTexts:
    """Replaces keys and values with the start of their decoded text. Decoding may query a schema registry, so do it in a background job."""

    topic: str
    key_format: FormatChoice
    value_format: FormatChoice

    @cached_property
    def _decoder(self) -> Decoder:
        # Import the internal topics' schemas lazily, because they would slow down the app's startup.
        from kafkalab.records.decoding import Decoder

        return Decoder(self.topic, self.key_format, self.value_format)

    def __call__(self, record: Record) -> Content:
        listed = ListedRecord(self.topic, -1, record.offset, record.timestamp, record.key, record.value, record.headers)
        key, value = self._decoder.decode(listed, "key"), self._decoder.decode(listed, "value")
        return Content(
            None if key is None else key.text.encode(errors="replace")[:KEY_BYTES_MAX],
            None if value is None else value.text.encode(errors="replace")[:VALUE_BYTES_MAX],
        )

    def decode_cells(self, cells: Sequence[RecordCell], read_batch: Callable[[int], LogPiece]) -> list[RecordCell]:
        """Decode cells that were read from a log. Cells are truncated and have no headers, so this reads their batches again.

        :param read_batch: reads the batch that contains an offset.
        :raises ApiError: if a batch is corrupt.
        """
        records: dict[int, Record] = {}
        decoded = []
        for cell in cells:
            if not cell.is_marker and cell.offset not in records:
                data = read_batch(cell.offset).data
                records = {record.offset: record for at, header in iter_headers(data) for record in records_of(data, at, header)}
            content = self(records[cell.offset]) if cell.offset in records else cell
            decoded.append(cell._replace(key=content.key, value=content.value))
        return decoded
