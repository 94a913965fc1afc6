"""Finds the batches that a producer resent after a lost response. If the producer is not idempotent, the broker appends these batches
twice.
"""

from typing import Final

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.telemetry.ring import Delivery

ROWS_SEARCHED_MAX: Final = 100
"""The number of subsequent requests to search for a retry. A retry normally follows within a few requests. Without a limit, we would have
to decode every later request from a busy producer.
"""
BATCHES_MAX: Final = 1_000


class RetryFinder:
    """Finds retried batches by scanning completed Produce requests in order.

    A retry's offset is compared with the original offset only if both requests went to the same leader. A new leader may not have the
    original batch.
    """

    def __init__(self) -> None:
        # The offsets of batches whose Produce response was lost. The key is (node, application, client id, partition, batch).
        self._offsets: dict[tuple[object, ...], int] = {}
        self._rows_left: dict[tuple[int, str, str], int] = {}

    def read(self, row: Row) -> None:
        """Track batches whose response was lost, and mark any later resends of those batches."""
        is_lost = row.origin.delivery is Delivery.LOST
        if not (is_lost or self._rows_left):
            return
        if len(self._offsets) > BATCHES_MAX:
            self._offsets, self._rows_left = {}, {}
        sender = (row.node_id, row.application, row.client_id)
        rows_left = self._rows_left.pop(sender, 0)
        for part in partitions_of(row) if is_lost or rows_left else ():
            if part.offset < 0 or part.error_code or not part.batches:
                continue
            header = part.batches[0].header
            is_idempotent = header.producer_id >= 0
            identity = (header.producer_id, header.producer_epoch, header.base_sequence) if is_idempotent else header.crc
            batch = (*sender, part.topic, part.partition, identity)
            earlier = self._offsets.get(batch)
            if earlier is not None and earlier < part.offset:
                row.mark_duplicate(part.topic, part.partition, earlier)
            elif is_idempotent and earlier == part.offset:
                # The broker recognized the retry and appended nothing. In that case, it responds with the offset of the first attempt.
                row.mark_duplicate(part.topic, part.partition, -1)
            if is_lost:
                self._offsets.setdefault(batch, part.offset)
                rows_left = ROWS_SEARCHED_MAX + 1
        if rows_left > 1:
            self._rows_left[sender] = rows_left - 1
