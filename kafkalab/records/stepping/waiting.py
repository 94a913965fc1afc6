"""Reads the records that wait for a step, oldest first."""

import heapq
import time
from collections.abc import Callable, Iterator, Mapping
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.stepping import SteppedRecord
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.cluster.errors import InvalidArgument
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.decoding import Decoder
from kafkalab.records.finding import decoder_for
from kafkalab.records.formats import RegistryAddress
from kafkalab.records.reading.logs import FetchedLogs
from kafkalab.records.reading.scan import FETCH_BYTES_MAX, FETCH_BYTES_MIN, HELD_BYTES, PartitionScan
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.filters import Filter, compile_filter
from kafkalab.records.search.syntax import FilterError
from kafkalab.records.stepping.positions import Unread

LISTED_MAX: Final = 100
LISTED_BYTES_MAX: Final = 8 << 20
TEXT_LENGTH_MAX: Final = 10_000


class Waiting(NamedTuple):
    """The first records that wait."""

    records: tuple[ListedRecord, ...] = ()
    shown: tuple[SteppedRecord, ...] = ()
    total: int = 0
    is_total_exact: bool = True


class WaitingReader:
    """Not thread-safe."""

    def __init__(self, client: KafkaClient, registry: Callable[[], RegistryAddress | None]) -> None:
        self.has_failed = False
        """Whether the latest read has left out a partition."""
        self._client = client
        self._registry = registry
        self._decoders: dict[str, Decoder] = {}

    def first(self, unread: Mapping[TopicPartition, Unread]) -> Waiting:
        """List the first records. If there are more, the rest are counted by their offsets."""
        records: list[ListedRecord] = []
        size_bytes = 0
        rest = {partition: each.offsets for partition, each in unread.items()}
        for record in self.records(unread):
            if len(records) == LISTED_MAX or size_bytes > LISTED_BYTES_MAX:
                break
            records.append(record)
            size_bytes += record.size_bytes
            partition = TopicPartition(record.topic, record.partition)
            rest[partition] = range(record.offset + 1, rest[partition].stop)
        else:
            rest = {}
        total = len(records) + sum(map(len, rest.values()))
        return Waiting(tuple(records), tuple(map(self.shown, records)), total, is_total_exact=not rest and not self.has_failed)

    def records(self, unread: Mapping[TopicPartition, Unread]) -> Iterator[ListedRecord]:
        """Yield the records that the application would receive, merged by timestamp. Each partition stays in offset order."""
        self.has_failed = False
        self._decoders = {topic: decoder for topic, decoder in self._decoders.items() if any(each.topic == topic for each in unread)}
        filled = sorted(partition for partition in unread if unread[partition].offsets)
        fetch_bytes = max(FETCH_BYTES_MIN, min(FETCH_BYTES_MAX, HELD_BYTES // max(1, len(filled))))
        logs = {partition.topic: FetchedLogs(self._client, partition.topic) for partition in filled}
        scans = [self._scan(logs[partition.topic], partition.partition, unread[partition], fetch_bytes) for partition in filled]
        return iter(heapq.merge(*scans, key=lambda record: record.timestamp_ms))

    def shown(self, record: ListedRecord) -> SteppedRecord:
        decoder = self._decoder(record.topic)
        key = decoder.decode(record, "key")
        value = decoder.decode(record, "value")
        return SteppedRecord(
            record.topic,
            record.partition,
            record.offset,
            record.timestamp_ms,
            key=None if key is None else key.text[:TEXT_LENGTH_MAX],
            value=None if value is None else value.text[:TEXT_LENGTH_MAX],
            is_shortened=any(part is not None and len(part.text) > TEXT_LENGTH_MAX for part in (key, value)),
        )

    def matcher(self, text: str) -> Callable[[ListedRecord], bool]:
        """Return the test of a filter, for records of any topic. An empty filter matches none.

        :raises InvalidArgument: if the filter is invalid.
        """
        now_ms = int(time.time() * 1000)
        filters: dict[str, Filter | None] = {}
        try:
            compile_filter(text, Decoder(""), now_ms)
        except FilterError as e:
            raise InvalidArgument(translatable("The filter is invalid: {reason}").format(reason=e.args[0])) from e

        def matches(record: ListedRecord) -> bool:
            if record.topic not in filters:
                filters[record.topic] = compile_filter(text, self._decoder(record.topic), now_ms)
            wanted = filters[record.topic]
            return wanted is not None and wanted.test(record)

        return matches

    def _decoder(self, topic: str) -> Decoder:
        if topic not in self._decoders:
            self._decoders[topic] = decoder_for(topic, self._registry())
        return self._decoders[topic]

    def _scan(self, logs: FetchedLogs, partition: int, unread: Unread, fetch_bytes: int) -> Iterator[ListedRecord]:
        scan = PartitionScan(logs, partition, unread.offsets, None, backwards=False, fetch_bytes=fetch_bytes)
        unseen = (TransactionStatus.CONTROL, TransactionStatus.ABORTED) if unread.reads_committed else (TransactionStatus.CONTROL,)
        try:
            for *_, record in scan.steps():
                if record is None or record.transaction_status in unseen:
                    continue
                if record.transaction_status is TransactionStatus.UNREADABLE and record.batch is not None:
                    # A corrupt batch cannot be cut, so it is one step.
                    record = record._replace(offset=max(record.batch.last_offset, unread.offsets.start))
                yield record
        except ClientError:
            self.has_failed = True
        self.has_failed |= bool(scan.problem)
