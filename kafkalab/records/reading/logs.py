"""Reads record batches, from a topic's partition leaders, the metadata log files or a recording."""

import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, Final, Protocol

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError, ConnectionFailed, TimedOut, check
from kafkalab.client.fetching import FetchPosition, emptied_by_compaction, send_fetch, stable_end
from kafkalab.client.offsets import EARLIEST, LATEST, list_offsets
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import METADATA_TOPIC, TopicPartition
from kafkalab.engine.log.reader import PartitionReader
from kafkalab.records.reading.batches import Fetched
from kafkalab.records.reading.query import RecordQuery, Start
from kafkalab.records.reading.recorded import RecordedLogs

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchResponse


CLIENT_ID: Final = "kafkalab-window-records"
TIMEOUT_S: Final = 20.0
"""This timeout is long enough to wait out a failover with Kafka's default session timeout of 9 s."""
THROTTLED_FETCHES_MAX: Final = 6
"""The maximum number of fetch attempts while the client is throttled. A throttled fetch returns no records. The quota normally recovers
after two or three attempts, but takes longer if other clients share it.
"""
EMPTY_FETCHES_MIN: Final = 3
"""How often a fetch that returns nothing is tried, even if the client's timeout has passed."""
EMPTY_PAUSE_S: Final = 0.25
NO_LEADER: Final = translatable("The partition has no leader. Start a broker that hosts one of its replicas.")
INCOMPLETE: Final = translatable("Partition {partition} was not read completely: {reason}")
END_UNKNOWN: Final = translatable(
    "The new leader of {partition} cannot tell where the readable log ends until enough replicas are in sync (min.insync.replicas)."
)
OVER_QUOTA: Final = translatable("The next batch could not be fetched because this client is throttled by a quota (consumer_byte_rate).")

_NOT_RETURNED: Final = translatable(
    "Offsets {first} to {last} could not be read, because the broker returned no records. Its tiered storage may be slow or unavailable."
)
_ASKING_AGAIN: Final = translatable("The broker has not returned the records of {partition} yet. They may be in tiered storage.")


class OutOfRange(Exception):
    """Raised when the requested offset has been deleted from the log. ``start_offset`` is the current log start offset."""

    def __init__(self, start_offset: int) -> None:
        self.start_offset = start_offset


class PartitionUnavailable(ClientError):
    """Raised when one partition cannot be read. Other partitions may still be readable."""

    @classmethod
    def damaged(cls, offset: int) -> PartitionUnavailable:
        return cls(translatable("The log is corrupt at offset {offset}, or uses a format from before Kafka 0.11.").format(offset=offset))


class NotReturned(PartitionUnavailable):
    """Raised when a broker keeps responding with no records and no error, although the log goes on."""

    @classmethod
    def of(cls, unread: range) -> NotReturned:
        return cls(_NOT_RETURNED.format(first=unread.start, last=unread.stop - 1))


class _NoSuchPartition(BrokerError):
    """Raised when the broker reports an unknown partition. The partition may have just been added, so the request is retried in the same
    way as for an unknown topic.
    """

    def __init__(self, topic: str, partition: int, count: int) -> None:
        text = translatable("The topic {topic} has no partition {partition}. The highest partition number is {last}.")
        super().__init__(Errors.UNKNOWN_TOPIC_OR_PARTITION, text.format(topic=topic, partition=partition, last=count - 1))


class Logs(Protocol):
    """An interface for reading a topic's partitions. All methods block, and may raise :class:`ClientError`."""

    topic: str

    def ranges(self, partition: int | None) -> dict[int, range | None]:
        """Return the readable offset range of one partition or of all partitions. The range is None if a partition has no leader."""

    def offsets_at(self, partitions: Collection[int], timestamp_ms: int) -> dict[int, int]:
        """Return each partition's first offset at or after a timestamp, or -1 if there is no such offset."""

    def fetch(self, partition: int, offset: int, size_bytes: int) -> Fetched:
        """Fetch batches, starting with the batch that contains ``offset``. At least one batch is returned, unless it is certain that the
        log has no more.

        :raises OutOfRange: if the offset has been deleted.
        :raises PartitionUnavailable: if the batches cannot be read.
        """


class FetchedLogs:
    """Fetches a topic's batches from the brokers. It does not join a consumer group or commit offsets.

    :param on_wait: called with the reason when a failed attempt is retried, and with "" when the wait is over.
    :param topic_id: the expected topic id, as a string. Defaults to the id that the broker returns for the first request.
    """

    def __init__(
        self, client: KafkaClient, topic: str, on_wait: Callable[[str], None] = lambda _reason: None, topic_id: str | None = None
    ) -> None:
        self.topic = topic
        self._client = client
        self._on_wait = on_wait
        self._topic_id = topic_id
        self._has_stayed_empty = False
        self.has_timed_out = False

    def ranges(self, partition: int | None) -> dict[int, range | None]:
        def attempt() -> dict[int, range | None]:
            self._client.forget_routes()
            known = self._metadata().partitions
            if not known:
                raise BrokerError(Errors.UNKNOWN_TOPIC_OR_PARTITION)
            chosen = [state for state in known if partition in (None, state.partition)]
            if partition is not None and not chosen:
                raise _NoSuchPartition(self.topic, partition, len(known))
            led = [state.partition for state in chosen if state.leader >= 0]
            starts, ends = self._list(led, EARLIEST), self._list(led, LATEST)
            return {
                state.partition: range(starts[state.partition], ends[state.partition]) if state.leader >= 0 else None for state in chosen
            }

        return self._retry(attempt)

    def offsets_at(self, partitions: Collection[int], timestamp_ms: int) -> dict[int, int]:
        return self._retry(lambda: self._list(partitions, timestamp_ms))

    def last_stable_offsets(self, partitions: Collection[int]) -> dict[int, int]:
        return self._retry(lambda: self._list(partitions, LATEST, read_committed=True))

    def fetch(self, partition: int, offset: int, size_bytes: int) -> Fetched:
        try:
            return self._retry(lambda: self._fetch_patiently(TopicPartition(self.topic, partition), FetchPosition(offset, size_bytes)))
        except (TimedOut, BrokerError) as error:
            raise PartitionUnavailable(str(error.__cause__ or error)) from error

    def _fetch_patiently(self, key: TopicPartition, position: FetchPosition) -> Fetched:
        """Repeat a fetch while it returns nothing. Only the first partition that fails in this way gets the client's whole timeout."""
        timeout_s = 0.0 if self._has_stayed_empty else self._client.timeout_s
        deadline = min(time.monotonic() + timeout_s, self._client.ends_at)
        attempts = 0
        while True:
            attempts += 1
            try:
                return self._fetch_once(key, position, checks_compaction=attempts == 2)
            except NotReturned:
                if attempts >= EMPTY_FETCHES_MIN and time.monotonic() >= deadline:
                    self._has_stayed_empty = True
                    raise
            if attempts == 2:
                self._on_wait(_ASKING_AGAIN.format(partition=key))
            if attempts >= 2:
                self._client.pause(EMPTY_PAUSE_S)

    def _fetch_once(self, key: TopicPartition, position: FetchPosition, *, checks_compaction: bool) -> Fetched:
        # Only read_committed lists aborted transactions, so read_uncommitted is used only from the last stable offset on.
        result = self._send(key, position, read_committed=True)
        if result.records:
            return Fetched.committed(result)
        if position.offset >= result.high_watermark:
            # A new leader's high watermark may briefly be lower than the previous leader's.
            raise BrokerError(Errors.OFFSET_NOT_AVAILABLE, str(key))
        unread = range(position.offset, result.high_watermark)
        end = stable_end(result)
        if position.offset < end:
            if not (checks_compaction and emptied_by_compaction(self._client, self._client.leader(key), {key: end})):
                raise NotReturned.of(unread)
            if end >= result.high_watermark:
                return Fetched(b"")
            position = position._replace(offset=end)
        if records := self._send(key, position, read_committed=False).records:
            return Fetched(bytes(records), None)
        raise NotReturned.of(unread)

    def _send(self, key: TopicPartition, position: FetchPosition, *, read_committed: bool) -> FetchResponse.Partition:
        self._metadata()
        leader = self._client.leader(key)
        for _ in range(THROTTLED_FETCHES_MAX):
            if results := send_fetch(self._client, leader, {key: position}, position.size_bytes, read_committed=read_committed):
                break
        else:
            raise PartitionUnavailable(OVER_QUOTA)
        result = results[key]
        if result.error_code == Errors.OFFSET_OUT_OF_RANGE:
            self._client.forget_routes()
            self._metadata()
            raise OutOfRange(self._list([key.partition], EARLIEST)[key.partition])
        check(result.error_code, str(key))
        return result

    def _metadata(self) -> Any:
        metadata = self._client.topic(self.topic)
        if self._topic_id not in (None, str(metadata.topic_id)):
            raise ClientError(translatable("The topic {topic} was deleted and recreated.").format(topic=self.topic))
        self._topic_id = str(metadata.topic_id)
        return metadata

    def _list(self, partitions: Collection[int], timestamp_ms: int, *, read_committed: bool = False) -> dict[int, int]:
        asked = {TopicPartition(self.topic, partition): timestamp_ms for partition in partitions}
        errors: dict[TopicPartition, Errors] = {}
        found = list_offsets(self._client, asked, read_committed=read_committed, partial=True, on_error=errors.__setitem__)
        for key, error in sorted(errors.items()):
            raise BrokerError(error, END_UNKNOWN.format(partition=key) if error is Errors.OFFSET_NOT_AVAILABLE else str(key))
        if missing := asked.keys() - found.keys():
            raise ConnectionFailed(translatable("The leader of {partition} is not responding.").format(partition=min(missing)))
        return {key.partition: listed.offset for key, listed in found.items()}

    def _retry[T](self, attempt: Callable[[], T]) -> T:
        def watched() -> T:
            try:
                return attempt()
            except (ConnectionFailed, BrokerError) as error:
                self._on_wait(str(error))
                raise

        try:
            # After one timeout, stop retrying. Otherwise, a dead broker would cause a full timeout for each of its partitions.
            return self._client.retry(watched, timeout_s=0 if self.has_timed_out else None)
        except TimedOut:
            self.has_timed_out = True
            raise
        except _NoSuchPartition as error:
            raise ClientError(error.message) from error
        except BrokerError as error:
            if error.error is Errors.UNKNOWN_TOPIC_OR_PARTITION:
                raise ClientError(translatable("The topic {topic} does not exist, or was deleted.").format(topic=self.topic)) from error
            raise
        finally:
            self._on_wait("")


class MetadataLogCopy:
    """Reads one node's copy of ``__cluster_metadata`` from disk, because brokers do not serve that log to clients."""

    topic = METADATA_TOPIC

    def __init__(self, directory: str) -> None:
        self._reader = PartitionReader(directory)

    def ranges(self, partition: int | None) -> dict[int, range | None]:
        with _reading_files():
            return {0: range(self._reader.start_offset, self._reader.end_offset)}

    def offsets_at(self, partitions: Collection[int], timestamp_ms: int) -> dict[int, int]:
        with _reading_files():
            return {
                0: next((batch.header.base_offset for batch in self._reader.batches() if batch.header.max_timestamp >= timestamp_ms), -1)
            }

    def fetch(self, partition: int, offset: int, size_bytes: int) -> Fetched:
        data = bytearray()
        with _reading_files():
            if offset < (start_offset := self._reader.start_offset):
                raise OutOfRange(start_offset)
            for batch in self._reader.batches(offset):
                data += batch.data
                if len(data) >= size_bytes:
                    break
        return Fetched(bytes(data))


@contextmanager
def _reading_files() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise ClientError(translatable("The metadata log cannot be read: {reason}").format(reason=error)) from error


@contextmanager
def open_logs(query: RecordQuery, cancel: threading.Event, on_wait: Callable[[str], None] = lambda _reason: None) -> Iterator[Logs]:
    if query.recorded is not None:
        yield RecordedLogs(query.topic, query.recorded)
    elif query.directory:
        yield MetadataLogCopy(query.directory)
    else:
        with KafkaClient(
            query.bootstrap,
            CLIENT_ID,
            timeout_s=TIMEOUT_S,
            cancel=cancel,
            security=query.security,
            on_throttle=lambda wait: on_wait(str(wait)),
        ) as client:
            yield FetchedLogs(client, query.topic, on_wait)


def covered(query: RecordQuery, logs: Logs, ranges: Mapping[int, range | None]) -> dict[int, range]:
    """Return the range of offsets that the query covers in each readable partition, based on the query's start position."""
    known = {partition: offsets for partition, offsets in ranges.items() if offsets is not None}
    if query.start is Start.TIME:
        firsts = {
            partition: known[partition].stop if first < 0 else first for partition, first in logs.offsets_at(known, query.position).items()
        }
    elif query.start is Start.OFFSET:
        firsts = {partition: query.position + (offsets.stop if query.position < 0 else 0) for partition, offsets in known.items()}
    else:
        return known
    return {partition: range(max(offsets.start, firsts[partition]), offsets.stop) for partition, offsets in known.items()}
