"""Finds the batches that a producer without idempotence has sent again after a lost answer. The broker appends those twice."""

from __future__ import annotations

from typing import Final

from kafkalab.engine.capture.partitions import partitions_of
from kafkalab.engine.capture.row import Row
from kafkalab.engine.telemetry.ring import Delivery

ROWS_SEARCHED_MAX: Final = 100
"""A retry is among its client's next requests. The bound saves decoding the rest of a bulk load."""
BATCHES_MAX: Final = 1_000


class Retries:
    """Reads finished Produce rows in their order. Only one leader's offsets are compared, since the next may lack the first batch."""

    def __init__(self) -> None:
        self._offsets: dict[tuple[int, str, str, int, int], int] = {}  # by node, client id, topic, partition and checksum
        self._rows_left: dict[tuple[int, str], int] = {}

    def read(self, row: Row) -> None:
        """Note the batches of a row whose answer was lost, and mark those that repeat one."""
        is_lost = row.origin.delivery is Delivery.LOST
        if not (is_lost or self._rows_left):
            return
        if len(self._offsets) > BATCHES_MAX:
            self._offsets, self._rows_left = {}, {}
        sender = (row.node_id, row.client_id)
        rows_left = self._rows_left.pop(sender, 0)
        for part in partitions_of(row) if is_lost or rows_left else ():
            if part.offset < 0 or part.error_code or not part.batches or (header := part.batches[0].header).producer_id >= 0:
                continue
            batch = (*sender, part.topic, part.partition, header.crc)
            if (earlier := self._offsets.get(batch, part.offset)) < part.offset:
                row.mark_duplicate(part.topic, part.partition, earlier)
            if is_lost:
                self._offsets[batch], rows_left = earlier, ROWS_SEARCHED_MAX + 1
        if rows_left > 1:
            self._rows_left[sender] = rows_left - 1
