"""Extracts per-partition details from captured requests and responses, for the APIs that carry offsets. The result has the same structure
for all API versions.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from crc32c import crc32c

from kafkalab.analysis.requests.old_messages import as_batches
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.capture.cutting import RECORD_BYTES_MAX
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import BATCH_LENGTH_MIN, CRC_START, HEADER_BYTES, BatchHeader, Record, read_header, records_of
from kafkalab.engine.record.message_sets import FETCH_BATCHES_FROM, PRODUCE_BATCHES_FROM, is_message_set

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        FetchRequest,
        FetchResponse,
        ListOffsetsRequest,
        ListOffsetsResponse,
        OffsetCommitRequest,
        OffsetCommitResponse,
        OffsetFetchRequest,
        OffsetFetchResponse,
        ProduceRequest,
        ProduceResponse,
        ShareFetchRequest,
        ShareFetchResponse,
        TxnOffsetCommitRequest,
        TxnOffsetCommitResponse,
    )


class KeptBatch(NamedTuple):
    """A captured record batch. The header is always available, but the records may be truncated."""

    header: BatchHeader
    record_set: bytes | memoryview
    position: int

    @property
    def is_whole(self) -> bool:
        """Whether the batch matches its checksum. A mismatch means that the batch is truncated or corrupt."""
        start, size = self.position, self.header.size_bytes
        # If the record set is a memoryview, only part of it was captured. Do not compute its checksum, because that would allocate memory
        # for the bytes that were not captured.
        if size > RECORD_BYTES_MAX and isinstance(self.record_set, memoryview):
            return False
        return crc32c(memoryview(self.record_set)[start + CRC_START : start + size]) == self.header.crc


@dataclass(slots=True)
class PartitionFacts:
    """The details of one partition in a request and its response. Unavailable numeric fields are -1."""

    topic: str
    partition: int
    asked_offset: int = -1
    """The fetch offset, the offset to commit, or the timestamp in a ListOffsets request."""
    offset: int = -1
    """The offset in the response: the base offset (Produce), the high watermark (Fetch), or a listed or committed offset."""
    last_stable_offset: int = -1
    error_code: int = 0
    batches: list[KeptBatch] = field(default_factory=list)
    """The produced or fetched batches."""
    is_cut: bool = False
    """Whether some batch headers are missing because the captured data was truncated."""
    acquired: list[range] | None = None
    """The offsets that a share consumer acquired. The fetched batches may also contain other records."""

    def __str__(self) -> str:
        return f"{self.topic}-{self.partition}"

    @property
    def record_count(self) -> int:
        """The number of records in the captured batches, excluding transaction markers."""
        return sum(batch.header.record_count for batch in self.batches if not batch.header.is_control)

    def records(self) -> Iterator[Record]:
        """The records of the fully captured batches. In a Produce request, offsets start at 0."""
        for batch in self.batches:
            if batch.is_whole and not batch.header.is_control:
                with suppress(ApiError):
                    yield from records_of(batch.record_set, batch.position, batch.header)


def batches_in(record_set: bytes) -> tuple[list[KeptBatch], bool]:
    """Return the batches whose headers were captured, and whether more batches are missing because the capture was truncated.

    An incomplete final batch is ignored, which matches the behavior of Kafka clients.
    """
    batches: list[KeptBatch] = []
    at = 0
    while at + HEADER_BYTES <= len(record_set):
        header = read_header(record_set, at)
        if header.batch_length < BATCH_LENGTH_MIN or at + header.size_bytes > len(record_set):
            return batches, not any(header)
        batches.append(KeptBatch(header, record_set, at))
        at += header.size_bytes
    return batches, False


def partitions_of(row: Row) -> list[PartitionFacts]:
    """Return the partitions in a produce, fetch, offset commit or offset lookup request. Return an empty list for any other captured
    entry.
    """
    return partitions_in(row, row.decoded_request, row.decoded_response) if row.api_key in _READERS else []


def partitions_in(row: Row, request: Any, response: Any) -> list[PartitionFacts]:
    """Like :func:`partitions_of`, but takes the already decoded request and response."""
    read = _READERS.get(row.api_key)
    if read is None or request is None:
        return []
    table = _Table(row)
    read(table, request, response)
    return list(table.facts.values())


def name_of_topic(row: Row, topic: Any) -> str:
    """Return the name of a topic in a decoded request or response, which may identify the topic by name or by id."""
    name: str | None = getattr(topic, "name", None) or getattr(topic, "topic", None)
    topic_id = getattr(topic, "topic_id", None)
    return name or ("" if topic_id is None else row.topic_name(topic_id))


class _Table:
    def __init__(self, row: Row) -> None:
        self.row = row
        self.facts: dict[tuple[str, int], PartitionFacts] = {}

    def entry(self, name: str, partition: int) -> PartitionFacts:
        return self.facts.setdefault((name, partition), PartitionFacts(name, partition))

    def batches(self, record_set: bytes, batches_from: int) -> tuple[list[KeptBatch], bool]:
        """Like :func:`batches_in`, but also converts legacy message sets, which are used in API versions older than ``batches_from``."""
        if self.row.version >= batches_from or not is_message_set(record_set):
            return batches_in(record_set)
        batches, is_cut = as_batches(record_set, is_produced=self.row.api_key == ApiKey.PRODUCE)
        return [KeptBatch(read_header(batch), batch, 0) for batch in batches], is_cut

    def each(self, topics: Any, parts: str = "partitions", index: str = "partition_index") -> Iterator[tuple[PartitionFacts, Any]]:
        for topic in topics or ():
            name = name_of_topic(self.row, topic)
            for part in getattr(topic, parts):
                facts = self.entry(name, getattr(part, index))
                facts.error_code = getattr(part, "error_code", 0)
                yield facts, part


def _produce(table: _Table, request: ProduceRequest, response: ProduceResponse | None) -> None:
    for facts, part in table.each(request.topic_data, "partition_data", "index"):
        facts.batches, facts.is_cut = table.batches(part.records or b"", PRODUCE_BATCHES_FROM)
    for facts, part in table.each(response and response.responses, "partition_responses", "index"):
        facts.offset = part.base_offset


def _fetch(table: _Table, request: FetchRequest, response: FetchResponse | None) -> None:
    for topic, partition, offset in table.row.session:
        table.entry(topic, partition).asked_offset = offset
    for facts, part in table.each(request.topics, index="partition"):
        facts.asked_offset = part.fetch_offset
    for facts, part in table.each(response and response.responses):
        facts.offset, facts.last_stable_offset = part.high_watermark, part.last_stable_offset
        facts.batches, facts.is_cut = table.batches(part.records or b"", FETCH_BATCHES_FROM)


def _share_fetch(table: _Table, request: ShareFetchRequest, response: ShareFetchResponse | None) -> None:
    for facts, part in table.each(response and response.responses):
        facts.batches, facts.is_cut = batches_in(part.records or b"")
        facts.acquired = [range(records.first_offset, records.last_offset + 1) for records in part.acquired_records]


def _list_offsets(table: _Table, request: ListOffsetsRequest, response: ListOffsetsResponse | None) -> None:
    for facts, part in table.each(request.topics):
        facts.asked_offset = part.timestamp
    for facts, part in table.each(response and response.topics):
        facts.offset = next(iter(part.old_style_offsets), -1) if table.row.version == 0 else part.offset


def _commit(
    table: _Table, request: OffsetCommitRequest | TxnOffsetCommitRequest, response: OffsetCommitResponse | TxnOffsetCommitResponse | None
) -> None:
    for facts, part in table.each(request.topics):
        facts.asked_offset = part.committed_offset
    for facts, _ in table.each(response and response.topics):
        facts.offset = -1 if facts.error_code else facts.asked_offset


def _offset_fetch(table: _Table, request: OffsetFetchRequest, response: OffsetFetchResponse | None) -> None:
    for group in request.groups or [request]:
        for topic in getattr(group, "topics", None) or ():
            for partition in topic.partition_indexes:
                table.entry(name_of_topic(table.row, topic), partition)
    for result in () if response is None else response.groups or [response]:
        for facts, part in table.each(getattr(result, "topics", None)):
            facts.offset = part.committed_offset


_READERS: Final[dict[int, Callable[[_Table, Any, Any], None]]] = {
    ApiKey.PRODUCE: _produce,
    ApiKey.FETCH: _fetch,
    ApiKey.SHARE_FETCH: _share_fetch,
    ApiKey.LIST_OFFSETS: _list_offsets,
    ApiKey.OFFSET_COMMIT: _commit,
    ApiKey.TXN_OFFSET_COMMIT: _commit,
    ApiKey.OFFSET_FETCH: _offset_fetch,
}
