"""Fetches from many partitions with one request for each broker, so that a search does not pay a round trip for each partition."""

import math
from collections.abc import Collection, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ConnectionFailed, TimedOut, Unsupported
from kafkalab.client.fetching import FetchPosition, send_fetch
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import LENGTH_FIELD_END
from kafkalab.records.reading.batches import Fetched
from kafkalab.records.reading.logs import FetchedLogs
from kafkalab.records.reading.scan import HELD_BYTES

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchResponse

REQUESTS_AT_ONCE: Final = 8
BATCH_BYTES_MAX: Final = 1_100_000
"""Enough for the largest batch that Kafka accepts by default."""


class OverBudget(Exception):
    """Raised when a search needs more data although it has used up its byte budget."""


class Wanted(NamedTuple):
    """What to fetch from one partition."""

    partition: TopicPartition
    leader: int
    offset: int
    size_bytes: int


class Prefetcher:
    """Holds the batches that the next scans will ask for. What it does not have, a scan fetches by itself, with retries."""

    def __init__(self, client: KafkaClient, budget_bytes: int | None) -> None:
        self.bytes_left = math.inf if budget_bytes is None else budget_bytes
        self._client = client
        self._held: dict[tuple[TopicPartition, int], Fetched] = {}

    def fetch(self, wanted: Collection[Wanted]) -> None:
        """Replace the held batches."""
        self._held = {}
        self._fetch(wanted)
        too_small = [entry for entry in wanted if (entry.partition, entry.offset) not in self._held and entry.size_bytes < BATCH_BYTES_MAX]
        self._fetch([entry._replace(size_bytes=BATCH_BYTES_MAX) for entry in too_small])

    def _fetch(self, wanted: Collection[Wanted]) -> None:
        # Only read_committed lists aborted transactions, but it returns nothing beyond the last stable offset.
        undecided = []
        for entry, result in self._results(wanted, read_committed=True):
            self._hold(entry, Fetched.committed(result))
            if not result.records and 0 <= result.last_stable_offset <= entry.offset < result.high_watermark:
                undecided.append(entry)
        for entry, result in self._results(undecided, read_committed=False):
            self._hold(entry, Fetched(bytes(result.records or b""), None))

    def take(self, partition: TopicPartition, offset: int) -> Fetched | None:
        """Remove and return the batches that start at an offset."""
        return self._held.pop((partition, offset), None)

    def _hold(self, entry: Wanted, fetched: Fetched) -> None:
        self.bytes_left -= len(fetched.data)
        if _has_whole_batch(fetched.data):
            self._held[entry.partition, entry.offset] = fetched

    def _results(self, wanted: Collection[Wanted], *, read_committed: bool) -> Iterator[tuple[Wanted, FetchResponse.Partition]]:
        if self.bytes_left <= 0:
            return
        by_leader: dict[int, list[Wanted]] = {}
        for entry in wanted:
            by_leader.setdefault(entry.leader, []).append(entry)
        share_bytes = math.ceil(min(HELD_BYTES, self.bytes_left) / max(len(by_leader), 1))
        with ThreadPoolExecutor(REQUESTS_AT_ONCE, "kafkalab-trace-fetch") as pool:
            responses = [pool.submit(self._ask, leader, led, share_bytes, read_committed) for leader, led in by_leader.items()]
        entries = {entry.partition: entry for entry in wanted}
        for response in responses:
            for key, result in response.result().items():
                if not result.error_code:
                    yield entries[key], result

    def _ask(
        self, leader: int, wanted: Sequence[Wanted], size_bytes: int, read_committed: bool
    ) -> dict[TopicPartition, FetchResponse.Partition]:
        positions = {entry.partition: FetchPosition(entry.offset, entry.size_bytes) for entry in wanted}
        with suppress(BrokerError, ConnectionFailed, TimedOut, Unsupported):
            return send_fetch(self._client, leader, positions, size_bytes, read_committed=read_committed)
        return {}


class PrefetchedLogs(FetchedLogs):
    """A topic's logs, read from a :class:`Prefetcher` where possible."""

    def __init__(self, client: KafkaClient, topic: str, topic_id: str, prefetcher: Prefetcher) -> None:
        super().__init__(client, topic, topic_id=topic_id)
        self._prefetcher = prefetcher

    def fetch(self, partition: int, offset: int, size_bytes: int) -> Fetched:
        fetched = self._prefetcher.take(TopicPartition(self.topic, partition), offset)
        if fetched is None:
            if self._prefetcher.bytes_left <= 0:
                raise OverBudget
            fetched = super().fetch(partition, offset, size_bytes)
            self._prefetcher.bytes_left -= len(fetched.data)
        return fetched


def _has_whole_batch(data: bytes) -> bool:
    """Whether the first batch is complete. A broker exceeds the size limit only for the first partition in a response."""
    return len(data) >= LENGTH_FIELD_END + int.from_bytes(data[LENGTH_FIELD_END - 4 : LENGTH_FIELD_END])
