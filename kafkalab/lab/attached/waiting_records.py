"""Reads the next record at several positions with one Fetch request. It joins no group and commits nothing."""

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.applications.polled.lookups import AbortedTransaction, find_waiting_record
from kafkalab.analysis.applications.polled.state import Lookup, Position
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Unsupported
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import by_partition
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchRequest

RESPONSE_BYTES_MAX: Final = 2 << 20
"""A broker exceeds this only to return one whole batch."""
SMALL_BYTES: Final = 16 << 10
LARGE_BYTES: Final = 512 << 10
"""For a position at which the small limit did not reach a record."""
_NAMES_TOPICS_UNTIL: Final = 12
_READ_COMMITTED: Final = 1


class RecordFinder:
    """Remembers only which positions need a larger fetch."""

    def __init__(self, client: KafkaClient) -> None:
        self._client = client
        self._large: set[Position] = set()

    def keep_only(self, positions: Iterable[Position]) -> None:
        self._large.intersection_update(positions)

    def look_up(self, leader: int, positions: Sequence[Position]) -> dict[Position, Lookup]:
        """Read as many of a broker's positions as fit into one request. Those without a result can be tried again.

        :raises ClientError: if the broker does not respond.
        """
        chosen = self._choose(positions)
        entries = (
            (partition, {"partition": partition.partition, "fetch_offset": position.offset, "partition_max_bytes": self._size(position)})
            for partition, position in chosen.items()
        )
        body: FetchRequest.Body = {
            "topics": by_topic(entries, "topic"),
            "replica_id": -1,
            "max_wait": 0,
            "min_bytes": 0,
            "max_bytes": RESPONSE_BYTES_MAX,
            "isolation_level": _READ_COMMITTED,
        }
        try:
            response = self._client.send(leader, ApiKey.FETCH, body, version_max=_NAMES_TOPICS_UNTIL)
        except Unsupported:
            return {position: Lookup(position.offset, is_denied=True) for position in chosen.values()}
        results = by_partition(response.responses, "topic")
        is_all_empty = not any(result.records for result in results.values())
        found = {}
        for partition, result in results.items():
            position = chosen[partition]
            if result.error_code == Errors.TOPIC_AUTHORIZATION_FAILED:
                found[position] = Lookup(position.offset, is_denied=True)
            elif not result.error_code:
                aborted = (AbortedTransaction(each.first_offset, each.producer_id) for each in result.aborted_transactions or ())
                lookup = find_waiting_record(bytes(result.records or b""), aborted, position.offset)
                if is_all_empty:
                    # A broker returns its first batch whatever the limits, so compaction has left nothing here.
                    lookup = Lookup(max(position.offset, result.last_stable_offset))
                if lookup.record is None:
                    self._large.add(position._replace(offset=lookup.skipped_to))
                if lookup.record is not None or lookup.skipped_to > position.offset:
                    found[position] = lookup
        return found

    def _size(self, position: Position) -> int:
        return LARGE_BYTES if position in self._large else SMALL_BYTES

    def _choose(self, positions: Sequence[Position]) -> dict[TopicPartition, Position]:
        """Choose at most one position per partition, within the size limit."""
        chosen: dict[TopicPartition, Position] = {}
        room = RESPONSE_BYTES_MAX
        for position in positions:
            partition = TopicPartition(position.topic, position.partition)
            if partition not in chosen and self._size(position) <= room:
                chosen[partition] = position
                room -= self._size(position)
        return chosen
