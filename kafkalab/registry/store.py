"""Keeps the registry's state in the ``_schemas`` topic.

The state is updated only with records read back from the topic, so it never contains uncommitted data. Only one change is written at a
time. Each change is a single record batch, which Kafka stores atomically.

A write that times out may still succeed later. If the next change went ahead anyway, it could assign the same id or version again. To
prevent this, the idempotent producer keeps the batch and finishes writing it before the next change is prepared.
"""

import logging
import math
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Final
from uuid import UUID

import msgspec

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError, TimedOut, check
from kafkalab.client.fetching import FetchPosition, send_fetch
from kafkalab.client.offsets import EARLIEST, list_offsets
from kafkalab.client.topics import retry_on_new
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import iter_headers, records_of
from kafkalab.engine.record.compression import Codec
from kafkalab.records.writing.producer import NewRecord, Producer
from kafkalab.registry.entries import BARRIER, Entry, id_mark
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.state import DEFAULT_LEVEL, State
from kafkalab.registry.topic import TOPIC, create_if_missing

_log = logging.getLogger(__name__)

FETCH_BYTES: Final = 1 << 20
_PARTITION: Final = TopicPartition(TOPIC, 0)


class Store:
    """The registry's state and the connection to its topic. It is thread-safe, and raises :class:`RegistryError` on failure.

    :param client: the Kafka client. The store is responsible for closing it. The client's timeout applies to each operation.
    :param replicas: returns the replication factor to use if the topic has to be created.
    :param on_change: called after the state has changed.
    """

    def __init__(
        self, client: KafkaClient, replicas: Callable[[], int], on_change: Callable[[], None], default_level: str = DEFAULT_LEVEL
    ) -> None:
        self._client = client
        self._replicas = replicas
        self._on_change = on_change
        self._lock = threading.Lock()
        self._producer = Producer(TOPIC, Codec.NONE)
        self._state = State(0, default_level)
        self._loaded: State | None = None
        """The cached state, or None if the topic has to be read first."""
        self._topic_id: UUID | None = None
        self._next_offset = 0

    @property
    def loaded(self) -> State | None:
        """The current state, or None if the topic has to be read first."""
        return self._loaded

    def read(self) -> State:
        """Return the current state. Once the topic has been loaded, this works even if the brokers are unavailable."""
        if (state := self._loaded) is not None:
            return state
        with self._exclusive():
            return self._loaded or self._synchronize()

    @contextmanager
    def change(self) -> Iterator[tuple[State, list[Entry]]]:
        """Yield the latest state and a list to which the caller appends new records. When the ``with`` block exits, the records are written
        to the topic and applied to the state.
        """
        entries: list[Entry] = []
        with self._exclusive():
            yield self._synchronize(), entries
            if entries:
                self._read_until(self._write(entries))

    def mark_stale(self) -> None:
        """Mark the cached state as stale, so that the next request picks up any records that other clients have written to the topic."""
        self._loaded = None

    def reset(self) -> None:
        """Discard the state and any incomplete write, because the topic has been replaced."""
        with self._lock:
            self._producer = Producer(TOPIC, Codec.NONE)
            self._rewind()
        self._on_change()

    def close(self) -> None:
        """Close the connections, and cancel any operation in progress."""
        self._client.close()

    @contextmanager
    def _exclusive(self) -> Iterator[None]:
        deadline = time.monotonic() + self._client.timeout_s
        if not self._lock.acquire(timeout=self._client.timeout_s):
            raise RegistryError(Code.STORE_TIMED_OUT, f"Timed out while waiting for earlier writes to the topic {TOPIC}.")
        self._client.ends_at = deadline
        try:
            yield
        except (ClientError, ApiError) as e:
            if not self._producer.in_doubt:
                # The batch was definitely not stored, so discard it instead of resending it.
                self._producer = Producer(TOPIC, Codec.NONE)
            raise _registry_error(e) from e
        finally:
            self._client.ends_at = math.inf
            self._lock.release()

    def _synchronize(self) -> State:
        """Complete any earlier write, and read the topic to its end."""
        # The first attempt can fail if the topic was just deleted but a broker still lists it. The retry then re-creates the topic.
        return retry_on_new(self._client, self._try_to_synchronize)

    def _try_to_synchronize(self) -> State:
        topic_id = create_if_missing(self._client, self._replicas()).topic_id
        if topic_id != self._topic_id:
            self._topic_id, self._producer = topic_id, Producer(TOPIC, Codec.NONE)
            self._rewind()
        self._complete_write()
        # Write a no-op record to find the true end of the topic, because a new leader's high watermark can lag behind.
        end_offset = self._write([BARRIER])
        if end_offset <= self._next_offset:
            _log.warning("The topic %s has lost records. The schema registry is reloading it.", TOPIC)
            self._rewind()
        if self._next_offset == 0:
            if self._state.max_id:
                end_offset = self._write([id_mark(self._state.max_id)])
            self._next_offset = list_offsets(self._client, {_PARTITION: EARLIEST})[_PARTITION].offset
        if end_offset == self._next_offset + 1:
            self._next_offset = end_offset  # The only new record is the no-op that was just written, so there is nothing to read.
        self._read_until(end_offset)
        self._loaded = self._state
        return self._state

    def _rewind(self) -> None:
        # Remember the highest schema id, so that ids are never reused. A client may still have a deleted schema cached under its old id.
        self._loaded, self._state, self._next_offset = None, State(self._state.max_id, self._state.default_level), 0

    def _complete_write(self) -> None:
        try:
            self._producer.flush(self._client)
        except BrokerError as e:
            # The brokers will never accept this batch, so keeping it would block all later changes.
            _log.warning("The schema registry discarded an earlier write that the brokers rejected: %s", e)
            self._producer = Producer(TOPIC, Codec.NONE)

    def _write(self, entries: Sequence[Entry]) -> int:
        """Write records with acks=all, and return the offset after the last record."""
        records = [
            NewRecord(msgspec.json.encode(key), None if value is None else msgspec.json.encode(value), partition=0)
            for key, value in entries
        ]
        self._producer.add(records, self._producer.metadata(self._client))
        self._producer.flush(self._client)
        return self._producer.last_written[1] + 1

    def _read_until(self, end_offset: int) -> None:
        while self._next_offset < end_offset:
            batches = self._client.retry(self._fetch)
            for position, header in iter_headers(batches):
                for record in () if header.is_control else records_of(batches, position, header):
                    try:
                        self._state.apply(record.key or b"", record.value)
                    except ValueError as e:
                        _log.warning("The schema registry skipped the record at offset %d of %s: %s", record.offset, TOPIC, e)
                self._next_offset = header.next_offset
            self._on_change()

    def _fetch(self) -> bytes:
        positions = {_PARTITION: FetchPosition(self._next_offset, FETCH_BYTES)}
        results = send_fetch(self._client, self._client.leader(_PARTITION), positions, FETCH_BYTES, read_committed=False)
        for result in results.values():
            check(result.error_code)
            if result.records:
                return bytes(result.records)
        raise BrokerError(Errors.OFFSET_NOT_AVAILABLE)


def _registry_error(error: Exception) -> RegistryError:
    if isinstance(error, BrokerError) and error.error in (Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE):
        return RegistryError(Code.SCHEMA_TOO_LARGE, f"The schema exceeds max.message.bytes of the topic {TOPIC}.")
    code = Code.STORE_TIMED_OUT if isinstance(error, TimedOut) else Code.STORE_FAILED
    return RegistryError(code, f"The registry cannot use its topic {TOPIC}. {error}")
