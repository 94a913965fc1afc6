"""Sends a stream of records at a given rate. Sending can be interrupted and resumed."""

import time
from collections.abc import Callable, Generator
from typing import TYPE_CHECKING, Final

from kafkalab.client.client import KafkaClient
from kafkalab.engine.record.compression import Codec
from kafkalab.records.writing.producer import NewRecord, Producer

if TYPE_CHECKING:
    from kafkalab.records.writing.conventions import TopicSurvey

CLIENT_ID: Final = "kafkalab-window-writer"
ROUND_RECORDS_MAX: Final = 4000
ROUND_BYTES_MAX: Final = 800_000
RETRY_S: Final = 30.0
"""How long to keep retrying. This is long enough for a leader failover to complete with Kafka's default session timeout."""
PAUSE_S: Final = 0.02
CATCH_UP_S: Final = 0.5
"""After an outage, the sender makes up for at most this many seconds of missed records. The limit prevents a large burst."""

Records = Generator[NewRecord]


class SendingPace:
    """A token bucket that limits the send rate. The first record can be sent immediately."""

    def __init__(self, per_second: float, now_s: float) -> None:
        self._per_second = per_second
        self._next_s = now_s

    def due(self, now_s: float) -> int:
        self._next_s = max(self._next_s, now_s - CATCH_UP_S)
        return 0 if now_s < self._next_s else 1 + int((now_s - self._next_s) * self._per_second)

    def spend(self, count: int) -> None:
        self._next_s += count / self._per_second


class Sending:
    def __init__(self, topic: str, records: Records, count: int, *, codec: int = Codec.NONE, per_second: float = 0) -> None:
        """Prepare to send ``count`` records, or fewer if the stream ends first. A rate of 0 means unlimited."""
        self.producer = Producer(topic, codec)
        self.count = count
        self.survey: TopicSurvey | None = None
        """If set, keys go to the partitions that the topic's producers would choose. It is used once, when the first key needs it."""
        self._taken: list[NewRecord] = []
        self._records = records
        self._per_second = per_second
        self._left = count
        self._bad_record: ValueError | None = None

    def run(self, client: KafkaClient, progress: Callable[[int], None] = lambda count: None) -> None:
        """Block until all records are acknowledged. After a ``ClientError``, call this again to resume without gaps or duplicates.

        :raises ValueError: if the record stream raises ValueError. All earlier records are written before the error is propagated.
        """
        producer = self.producer
        producer.flush(client)
        pace = SendingPace(self._per_second, time.monotonic()) if self._per_second else None
        while self._left or self._taken:
            topic = producer.metadata(client)
            due = pace.due(time.monotonic()) if pace else ROUND_RECORDS_MAX
            left_before = self._left
            # Keep the records until they are queued, because the survey can be cancelled.
            self._taken = self._taken or self._take(min(due, ROUND_RECORDS_MAX, self._left))
            if self.survey is not None and any(record.key is not None and record.partition is None for record in self._taken):
                producer.key_partitioner, self.survey = self.survey.placement(client.cancel).partition_of, None
            producer.add(self._taken, topic)
            self._taken = []
            producer.flush(client)
            if due:
                progress(producer.acknowledged)
            if pace and self._left:
                pace.spend(left_before - self._left)
                is_behind = left_before - self._left < due
                client.pause(0 if is_behind else PAUSE_S)
        if self._bad_record is not None:
            raise self._bad_record

    def close(self) -> None:
        """Close the file that the records are read from. Must not be called during :meth:`run`."""
        self._records.close()

    def _take(self, count: int) -> list[NewRecord]:
        taken: list[NewRecord] = []
        size_bytes = 0
        try:
            while len(taken) < count and size_bytes < ROUND_BYTES_MAX:
                taken.append(record := next(self._records))
                size_bytes += len(record.key or b"") + len(record.value or b"") + sum(len(value or b"") for _, value in record.headers)
            self._left -= len(taken)
        except StopIteration:
            self._left = 0
        except ValueError as error:
            self._left, self._bad_record = 0, error
        return taken
