"""Reads past an open transaction, where a ``read_committed`` consumer has to wait."""

import time
from contextlib import suppress
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError, Unsupported
from kafkalab.client.transactions import list_transactions
from kafkalab.common.texts import translatable
from kafkalab.engine.record.batch import BatchHeader, read_header
from kafkalab.engine.record.control import ControlType, decode_key
from kafkalab.records.reading.batches import Chunk, Fetched
from kafkalab.records.reading.logs import NO_LEADER, FetchedLogs, PartitionUnavailable
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search import screens
from kafkalab.records.search.filters import Filter

POLL_S: Final = 0.02
_MARKERS: Final = Filter(
    lambda record: record.transaction_status is TransactionStatus.CONTROL, screen=screens.of_batch(lambda batch: False)
)


class CommittedLogs(FetchedLogs):
    """Decides the transactions after the last stable offset by their markers. Open transactions are reported as aborted."""

    def __init__(self, client: KafkaClient, topic: str) -> None:
        super().__init__(client, topic)
        self._uncommitted = FetchedLogs(client, topic)
        self._markers: dict[tuple[int, int], list[ListedRecord]] = {}
        """The markers of each partition and producer id, from the offset in ``_marker_starts``."""
        self._marker_starts: dict[tuple[int, int], int] = {}

    def fetch(self, partition: int, offset: int, size_bytes: int) -> Fetched:
        fetched = super().fetch(partition, offset, size_bytes)
        if fetched.aborted is not None:
            return fetched
        transaction_statuses = Chunk(self.topic, partition, fetched, 2**63, None).transaction_statuses()
        undecided = [
            read_header(fetched.data, position)
            for position, transaction_status in transaction_statuses
            if transaction_status is TransactionStatus.UNDECIDED
        ]
        left_out = [(batch.base_offset, batch.producer_id) for batch in undecided if not self._is_committed(partition, batch)]
        return Fetched(fetched.data, left_out)

    def _is_committed(self, partition: int, batch: BatchHeader) -> bool:
        key = partition, batch.producer_id
        if key not in self._markers or batch.base_offset < self._marker_starts[key]:
            self._wait_for_markers(batch.producer_id)
            self._markers[key] = self._read_markers(partition, batch)
            self._marker_starts[key] = batch.base_offset
        marker = next((marker for marker in self._markers[key] if marker.offset > batch.base_offset), None)
        return marker is not None and decode_key(marker.key) is ControlType.COMMIT

    def _wait_for_markers(self, producer_id: int) -> None:
        """Wait while the producer's transaction is being committed, because its commit call returns before the markers are written."""
        deadline = time.monotonic() + self._client.timeout_s
        with suppress(Unsupported):
            while committing := list_transactions(self._client, state_filters=["PrepareCommit"], producer_id_filters=[producer_id]):
                if time.monotonic() >= deadline:
                    _, transaction = committing[0]
                    text = translatable("The transaction of {name} is committed, but its markers have not been written yet.")
                    raise ClientError(text.format(name=transaction.transactional_id))
                self._client.pause(POLL_S)

    def _read_markers(self, partition: int, batch: BatchHeader) -> list[ListedRecord]:
        offsets = self._uncommitted.ranges(partition)[partition]
        if offsets is None:
            raise PartitionUnavailable(NO_LEADER)
        scan = Scan(self._uncommitted, {partition: range(batch.base_offset, offsets.stop)}, _MARKERS)
        markers = [
            record
            for record in scan
            if record
            and record.transaction_status is TransactionStatus.CONTROL
            and record.batch
            and record.batch.producer_id == batch.producer_id
        ]
        if scan.problems:
            raise PartitionUnavailable(scan.problems[partition])
        return markers
