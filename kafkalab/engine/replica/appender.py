"""Appends records from producers and coordinators, and responds once they are committed."""

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.log.partition.validator import InvalidRecords, NotOneBatch
from kafkalab.engine.record.batch import iter_headers
from kafkalab.engine.replica.delayed_produce import DelayedProduce, ProduceResult
from kafkalab.engine.replica.hosted import DISK_ERRORS, HostedReplicas, PartitionKey
from kafkalab.engine.replica.refusals import DenialLog

if TYPE_CHECKING:
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.log.manager.append_gate import AppendGate
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.replica.tracking import WaitingFetch

INTERNAL_READ_BYTES: Final = 1_048_576

BEFORE_APPEND_ERRORS: Final = frozenset(
    {
        Errors.UNKNOWN_TOPIC_OR_PARTITION,
        Errors.NOT_LEADER_OR_FOLLOWER,
        Errors.MESSAGE_TOO_LARGE,
        Errors.RECORD_LIST_TOO_LARGE,
        Errors.CORRUPT_MESSAGE,
        Errors.KAFKA_STORAGE_ERROR,
    }
)
"""The errors for which the response omits the log start offset. As in Kafka, all other error responses include the offset."""


class ReplicaAppender:
    """Handles writes to the partitions that this broker leads."""

    def __init__(self, node_id: int, clock: Clock, hosted: HostedReplicas, append_gate: AppendGate) -> None:
        self._clock = clock
        self._hosted = hosted
        self._partitions = hosted.partitions
        self._append_gate = append_gate
        self._refusals = DenialLog(node_id, clock)
        self.produced_bytes = 0
        """The total size of the records appended by clients, in bytes."""
        self.on_marker: Callable[[HostedPartition, int], None] = lambda partition, offset: None
        """Called with the offset of each transaction marker that is written to a non-internal topic."""

    def append(
        self,
        entries: Iterable[tuple[PartitionKey, bytes]],
        acks: int,
        timeout_ms: float | None,
        respond: Callable[[list[ProduceResult]], None],
        client_id: str | None = "",
        transaction_version: int | None = None,
        results: list[ProduceResult] | None = None,
        application: str = "",
    ) -> None:
        """Append one batch to each partition.

        :param timeout_ms: with acks=-1, how long to wait for the records to be committed. None means no limit.
        :param respond: called with one result per entry, possibly before this method returns.
        :param client_id: the producer's client id, or None if the write comes from the broker itself.
        :param transaction_version: the transaction version for broker-internal transactional writes.
        :param results: an empty list to fill with the per-partition results. It lets the caller inspect them before the response is sent.
        """
        if results is None:
            results = []
        if self._append_gate:
            entries = tuple(entries)
            logs = [partition.log for key, _ in entries if (partition := self._partitions.get(key)) is not None]
            if self._append_gate.hold(
                logs, partial(self._append, entries, acks, timeout_ms, respond, client_id, transaction_version, results, application)
            ):
                return
        self._append(entries, acks, timeout_ms, respond, client_id, transaction_version, results, application)

    def _append(
        self,
        entries: Iterable[tuple[PartitionKey, bytes]],
        acks: int,
        timeout_ms: float | None,
        respond: Callable[[list[ProduceResult]], None],
        client_id: str | None,
        transaction_version: int | None,
        results: list[ProduceResult],
        application: str,
    ) -> None:
        waiting: list[tuple[HostedPartition, ProduceResult]] | None = None
        to_wake: list[WaitingFetch] = []
        now_ms = self._clock.now_ms()
        is_client = client_id is not None
        for key, records in entries:
            partition = self._partitions.get(key)
            if partition is None:
                results.append(ProduceResult(self._hosted.missing_partition_error(key)))
                continue
            try:
                info = partition.append_as_leader(
                    records, acks, now_ms, client=is_client, transaction_version=transaction_version, to_wake=to_wake
                )
            except ApiError as e:
                self._refusals.log(partition.topic_partition, client_id, e)
                is_early = e.error in BEFORE_APPEND_ERRORS or isinstance(e, NotOneBatch)
                start_offset = -1 if is_early else partition.log.log_start_offset
                invalid = e.record_errors if isinstance(e, InvalidRecords) else ()
                results.append(ProduceResult(e.error, log_start_offset=start_offset, message=e.message, record_errors=invalid))
                continue
            except DISK_ERRORS as e:
                self._hosted.storage_failed(partition, e)
                results.append(ProduceResult(Errors.KAFKA_STORAGE_ERROR))
                continue
            result = ProduceResult(0, info.first_offset, info.append_time_ms, info.log_start_offset)
            results.append(result)
            if not is_client:
                if key[0] not in INTERNAL_TOPICS:
                    self.on_marker(partition, info.first_offset)
            elif info.duplicate:
                result.batch = (partition, partition.epoch_at(info.first_offset), acks, info, records, now_ms)
            else:
                result.batch = (partition, partition.leader_epoch, acks, info, records, now_ms)
                self.produced_bytes += info.size_bytes
            if acks == -1 and partition.high_watermark <= info.last_offset:
                result.required_offset = info.last_offset + 1
                if waiting is None:
                    waiting = []
                waiting.append((partition, result))
            elif partition.first_write_pending and acks and client_id is not None:
                partition.acknowledge_first_write(info.first_offset, client_id, application)
        # Finish appending to all partitions in this request before waking the delayed fetches. A follower then receives all the new records
        # in a single response.
        for fetch in to_wake:
            fetch.wake()
        if self._append_gate:
            respond = self._after_flushes(entries, respond)
        if waiting is None:
            respond(results)
            return
        operation = DelayedProduce(results, len(waiting), respond, client_id, application)
        for partition, result in waiting:
            result.operation = operation
            partition.produces.add(result)
        if timeout_ms is not None:
            operation.timer = self._clock.call_later(timeout_ms, operation.expire)

    def _after_flushes(
        self, entries: Iterable[tuple[PartitionKey, bytes]], respond: Callable[[list[ProduceResult]], None]
    ) -> Callable[[list[ProduceResult]], None]:
        """Wrap ``respond`` to delay the response until the logs have been flushed, if ``flush.messages`` requires a flush."""
        logs = [partition.log for key, _ in entries if (partition := self._partitions.get(key)) is not None]

        def answer(results: list[ProduceResult]) -> None:
            if not self._append_gate.hold(logs, lambda: respond(results)):
                respond(results)

        return answer

    # --- coordinators ----------------------------------------------------------------------------

    def append_internal(
        self, tp: TopicPartition, batch: bytes, on_done: Callable[[Errors | None, int], None], transaction_version: int | None = None
    ) -> None:
        """Append a broker-internal batch with acks=all.

        ``on_done(error, base offset)`` is called when the batch is committed, or when this leader can no longer commit it. This may happen
        before the method returns. The callbacks for a partition run in offset order.
        """

        def respond(results: list[ProduceResult]) -> None:
            result = results[0]
            on_done(Errors(result.error) if result.error else None, result.base_offset)

        self.append(((tp, batch),), -1, None, respond, None, transaction_version)

    def read_committed_log(self, tp: TopicPartition) -> Iterator[bytes]:
        """Read the log of a partition that this broker leads, in chunks of complete batches.

        An empty chunk means that the read has reached the high watermark, and the remaining records are not committed yet. Call
        :meth:`when_committed` to wait for them, then continue reading.

        :raises ApiError: if this broker is not the leader, or loses leadership during the read.
        """
        partition = self._partitions.get(tp)
        if partition is None:
            raise ApiError(self._hosted.missing_partition_error(tp))
        offset = partition.log.log_start_offset
        while True:
            if self._partitions.get(tp) is not partition or not partition.is_leader:
                raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER)
            if offset >= partition.log.log_end_offset:
                return
            chunk = partition.log.read(offset, INTERNAL_READ_BYTES, max_offset=partition.high_watermark)
            if chunk:
                offset = _end_of(chunk)
            elif partition.high_watermark >= partition.log.log_end_offset:
                return
            yield chunk

    def is_below_min_isr(self, tp: TopicPartition) -> bool:
        """Whether a partition has too few in-sync replicas for its high watermark to advance. Applies to partitions led by this broker."""
        partition = self._partitions.get(tp)
        return partition is not None and partition.is_leader and len(partition.isr.committed) < partition.isr.min_size

    def when_committed(self, tp: TopicPartition, on_done: Callable[[Errors | None], None]) -> None:
        """Call ``on_done`` once all records currently in the partition's log are committed. This may happen before the method returns.

        The callback receives an error if this broker loses leadership.
        """
        partition = self._partitions.get(tp)
        if partition is None or not partition.is_leader:
            on_done(Errors.NOT_LEADER_OR_FOLLOWER)
            return
        end_offset = partition.log.log_end_offset
        if partition.high_watermark >= end_offset:
            on_done(None)
            return
        result = ProduceResult()
        result.required_offset = end_offset
        result.operation = DelayedProduce([result], 1, lambda results: on_done(Errors(result.error) if result.error else None), None)
        partition.produces.add(result)


def _end_of(chunk: bytes) -> int:
    """Return the offset that follows the last batch in a buffer. The buffer must contain only complete batches."""
    end = -1
    for _, header in iter_headers(chunk):
        end = header.next_offset
    return end
