"""Copies the records of one partition exactly once.

Batches are sent by an idempotent producer. Before a batch is sent, its offset range and the producer id are saved in a progress bookmark.
If a response is lost or the process is killed, the target's log shows whether the batch arrived. If the first attempt is still in flight,
the broker deduplicates the retry by its sequence numbers.

Copying does not use transactions. An aborted attempt would leave duplicate records in the log, and most consumers are not configured to
skip aborted records.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError, ConnectionFailed
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.common.texts import translatable
from kafkalab.copy.batches import SHORTER, OutgoingBatch, committed, fetch_batches, merge_batches, pack_batches, read_batches, start_after
from kafkalab.copy.bookmarks import Bookmark, save_bookmarks
from kafkalab.copy.sides import SOURCE, TARGET, at
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.records.reading.logs import Logs, OutOfRange

_LOG_MISMATCH: Final = translatable(
    "The target log does not match the saved progress. Either another copy operation is writing to the log, or the log has lost records."
)


@dataclass
class PartitionTransfer:
    partition: TopicPartition
    bookmark: Bookmark
    source_logs: Logs
    target_logs: Logs
    target: KafkaClient
    group: str
    on_wait: Callable[[str], None]

    def run(self, source_end: int, batch_bytes_max: int, on_step: Callable[[], None]) -> None:
        """Copy records up to the given source offset. ``on_step`` is called between batches, and can raise an exception to abort the
        copy.
        """
        with at(SOURCE, self.partition):
            if not self._has_arrived():
                self._resend()
            while self.bookmark.source_end < source_end:
                start = self.bookmark.source_end
                try:
                    batches, end = fetch_batches(self.source_logs, self.partition.partition, range(start, source_end))
                except OutOfRange as error:
                    end = min(start_after(error, start), source_end)
                    self.bookmark = self.bookmark._replace(missed=self.bookmark.missed + end - start)
                else:
                    for outgoing in pack_batches(committed(batches), batch_bytes_max):
                        on_step()
                        self._send(outgoing)
                self.bookmark = self.bookmark._replace(source_end=end)
                on_step()
        self._save()

    def _resend(self) -> None:
        """Resend the unconfirmed batch with exactly the same records, because the broker may still append the first attempt."""
        wanted, number = range(self.bookmark.source_end, self.bookmark.next_source_end), self.partition.partition
        self.bookmark = self.bookmark._replace(next_count=0)
        with suppress(OutOfRange):
            first, end = fetch_batches(self.source_logs, number, wanted)
            if batches := list(committed([*first, *read_batches(self.source_logs, number, range(end, wanted.stop))])):
                self._send(merge_batches(batches))

    def _save(self) -> None:
        with at(TARGET, self.group):
            save_bookmarks(self.target, self.group, {self.partition: self.bookmark})

    def _send(self, outgoing: OutgoingBatch) -> None:
        bookmark = self.bookmark = self.bookmark._replace(next_count=outgoing.record_count, next_source_end=outgoing.source_end)
        self._save()
        batch = outgoing.encode(bookmark.producer_id, bookmark.producer_epoch, bookmark.copied)
        is_in_doubt = False

        def attempt() -> None:
            nonlocal is_in_doubt
            # Before retrying, check whether the batch is already in the log. The broker may not detect a duplicate, because it may have
            # expired this producer's state. That expiry is based on record timestamps, and copied records have old timestamps.
            if is_in_doubt and self._has_arrived():
                return
            is_in_doubt = True
            try:
                self._advance(self._produce(batch) + outgoing.record_count)
            except (BrokerError, ConnectionFailed) as error:
                self.on_wait(str(error))
                raise

        with at(TARGET, self.partition):
            self.target.wait_for_quotas(lambda wait: self.on_wait(str(wait)))
            self.target.retry(attempt)

    def _produce(self, batch: bytes) -> int:
        topic, number = self.partition
        body = produce_body(topic, {number: batch}, self.target.broker_timeout_ms)
        result = self.target.send(self.target.leader(self.partition), ApiKey.PRODUCE, body).responses[0].partition_responses[0]
        if error := Errors.of(result.error_code):
            reason = next((failure.batch_index_error_message for failure in result.record_errors), result.error_message)
            raise BrokerError(error, _LOG_MISMATCH if error is Errors.OUT_OF_ORDER_SEQUENCE_NUMBER else reason)
        return result.base_offset

    def _has_arrived(self) -> bool:
        """Check whether the batch that was sent but never acknowledged has reached the target cluster. If so, mark it as copied.

        Return True if the batch has arrived, or if there is no such batch.
        """
        bookmark = self.bookmark
        with at(TARGET, self.partition):
            end = list_offsets(self.target, {self.partition: LATEST})[self.partition].offset
            if end < bookmark.target_end:
                raise ClientError(SHORTER.format(offset=bookmark.target_end))
            if not bookmark.next_count:
                return True
            since, own, foreign = range(bookmark.target_end, end), [], 0
            for batch in read_batches(self.target_logs, self.partition.partition, since):
                if batch.header.producer_id == bookmark.producer_id:
                    own.append(batch.header)
                else:
                    foreign += batch.header.last_offset_delta + 1
            if [header.last_offset_delta + 1 for header in own] not in ([], [bookmark.next_count]):
                raise ClientError(_LOG_MISMATCH)
        # Check how far the offsets have advanced instead of looking for the batch itself. Retention or compaction may have removed the
        # batch, but its offsets are never reused.
        if len(since) - foreign < bookmark.next_count:
            return False
        self._advance(own[0].next_offset if own else since.start + bookmark.next_count)
        return True

    def _advance(self, target_end: int) -> None:
        old = self.bookmark
        self.bookmark = old._replace(
            source_end=old.next_source_end, target_end=target_end, copied=old.copied + old.next_count, next_count=0
        )
