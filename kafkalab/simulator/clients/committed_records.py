"""Filters fetched data like a READ_COMMITTED consumer, dropping control records and aborted transactions."""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from kafkalab.engine.record.batch import BatchHeader, iter_headers, records_of
from kafkalab.engine.record.control import ControlType, decode_key


class CommittedRecords:
    """Filters one partition's batches from a fetch response, as Kafka's clients do.

    :param aborted: the aborted transactions that the response lists.
    """

    def __init__(self, aborted: Sequence[Any]) -> None:
        self._waiting: Final = sorted(((transaction.first_offset, transaction.producer_id) for transaction in aborted), reverse=True)
        self._aborted: Final[set[int]] = set()

    def batches(self, data: bytes) -> Iterator[tuple[int, BatchHeader, bool]]:
        """Yield each batch's position and header, and whether its records are visible to the application."""
        for at, header in iter_headers(data):
            while self._waiting and self._waiting[-1][0] <= header.last_offset:
                self._aborted.add(self._waiting.pop()[1])
            if header.is_control:
                for record in records_of(data, at, header):
                    if decode_key(record.key) is ControlType.ABORT:
                        self._aborted.discard(header.producer_id)
                yield at, header, False
            else:
                yield at, header, not (header.is_transactional and header.producer_id in self._aborted)
