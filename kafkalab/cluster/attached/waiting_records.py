"""Reads the next record at several positions with one Fetch request. It joins no group and commits nothing."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.applications.polled.lookups import AbortedTransaction, find_waiting_record
from kafkalab.analysis.applications.polled.state import Lookup, Position
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Unsupported
from kafkalab.client.fetching import FetchPosition, emptied_by_compaction, send_fetch, stable_end
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchResponse

RESPONSE_BYTES_MAX: Final = 2 << 20
"""A broker exceeds this only to return one whole batch."""
SMALL_BYTES: Final = 16 << 10
LARGE_BYTES: Final = 512 << 10
"""For a position at which the small limit did not reach a record."""
FAILURES_MAX: Final = 3
"""After this many fetches without a result, a position counts as unreadable, and its group is judged by its offsets."""


class RecordFinder:
    """Remembers only which positions need a larger fetch, and which have failed."""

    def __init__(self, client: KafkaClient) -> None:
        self._client = client
        self._large: set[Position] = set()
        self._failures: Counter[Position] = Counter()

    def keep_only(self, positions: Iterable[Position]) -> None:
        kept = set(positions)
        self._large &= kept
        self._failures = Counter({position: count for position, count in self._failures.items() if position in kept})

    def look_up(self, leader: int, positions: Sequence[Position]) -> dict[Position, Lookup]:
        """Read as many of a broker's positions as fit into one request. Those without a result can be tried again.

        :raises ClientError: if the broker does not respond.
        """
        chosen = self._choose(positions)
        asked = {key: FetchPosition(position.offset, self._size(position)) for key, position in chosen.items()}
        try:
            results = send_fetch(self._client, leader, asked, RESPONSE_BYTES_MAX, read_committed=True)
        except Unsupported:
            return {position: Lookup(position.offset, error=Errors.UNSUPPORTED_VERSION) for position in chosen.values()}
        found = {}
        for key, result in results.items():
            if (lookup := self._read(chosen[key], result)) is not None:
                found[chosen[key]] = lookup
        if not any(result.records for result in results.values()):
            found |= self._explain_empty(leader, {chosen[key]: result for key, result in results.items() if chosen[key] not in found})
        return found

    def _read(self, position: Position, result: FetchResponse.Partition) -> Lookup | None:
        error = Errors.of(result.error_code)
        if error is Errors.TOPIC_AUTHORIZATION_FAILED:
            return Lookup(position.offset, error=error)
        if error:
            return None if error.retriable else self._count_failure(position, error)
        aborted = (AbortedTransaction(each.first_offset, each.producer_id) for each in result.aborted_transactions or ())
        lookup = find_waiting_record(bytes(result.records or b""), aborted, position.offset)
        if lookup.record is None:
            self._large.add(position._replace(offset=lookup.skipped_to))
        return lookup if lookup.record is not None or lookup.skipped_to > position.offset else None

    def _explain_empty(self, leader: int, results: Mapping[Position, FetchResponse.Partition]) -> dict[Position, Lookup]:
        """Judge a response without any records. No size limit explains it, because a broker always returns its first batch."""
        ends = {position: stable_end(result) for position, result in results.items() if not result.error_code}
        ends = {position: end for position, end in ends.items() if position.offset < end}
        if not ends:
            return {}
        emptied = emptied_by_compaction(self._client, leader, {_partition(position): end for position, end in ends.items()})
        found = {position: Lookup(end) for position, end in ends.items() if _partition(position) in emptied}
        # A broker may have tried to read only the first one from tiered storage.
        first = next((position for position in ends if position not in found), None)
        if first is not None and (lookup := self._count_failure(first, Errors.OFFSET_NOT_AVAILABLE)) is not None:
            found[first] = lookup
        return found

    def _count_failure(self, position: Position, error: Errors) -> Lookup | None:
        self._failures[position] += 1
        return Lookup(position.offset, error=error) if self._failures[position] >= FAILURES_MAX else None

    def _size(self, position: Position) -> int:
        return LARGE_BYTES if position in self._large else SMALL_BYTES

    def _choose(self, positions: Sequence[Position]) -> dict[TopicPartition, Position]:
        """Choose at most one position per partition, within the size limit."""
        chosen: dict[TopicPartition, Position] = {}
        room = RESPONSE_BYTES_MAX
        for position in positions:
            partition = _partition(position)
            if partition not in chosen and self._size(position) <= room:
                chosen[partition] = position
                room -= self._size(position)
        return chosen


def _partition(position: Position) -> TopicPartition:
    return TopicPartition(position.topic, position.partition)
