"""The demo producer. It sends order records in bursts, and stops if its topic is deleted or recreated."""

import time
from collections.abc import Callable
from typing import Final

from confluent_kafka import KafkaError, Message, Producer

from kafkalab.lab.workload.pacing import BACKLOG_MAX_S, BURST_INTERVAL_MAX_S, BURST_RECORDS_MAX, Pace, until_burst_s
from kafkalab.lab.workload.programs.order_records import CUSTOMER_NAMES, order_text
from kafkalab.lab.workload.programs.producer import RunningProducer
from kafkalab.lab.workload.programs.spec import ProgramSpec

FLUSH_TIMEOUT_S: Final = 2.0
TOPIC_CHECK_S: Final = 0.01
"""How often the producer checks that its topic has not been deleted or recreated. librdkafka identifies topics by name, so a retry could
write to a new topic with the same name. The interval is well below librdkafka's 100 ms retry backoff, so that the check runs before any
retry.
"""


class OrderProducer(RunningProducer):
    """The demo producer. It stops and discards its buffered records as soon as it crashes or ``may_write`` returns False.

    :param rate_per_s: returns the current rate, which can change while the producer is running.
    """

    def __init__(
        self, spec: ProgramSpec, bootstrap_servers: str, first_number: int, rate_per_s: Callable[[], float], may_write: Callable[[], bool]
    ) -> None:
        super().__init__(spec, bootstrap_servers, None, first_number)
        self._rate_per_s = rate_per_s
        self._may_write = may_write
        self._producer: Producer | None = None  # reset to None once the buffered records are discarded
        self._next_check_s = 0.0

    def _send_records(self, producer: Producer) -> None:
        self._producer = producer
        pace = Pace(self._rate_per_s(), time.monotonic(), BURST_INTERVAL_MAX_S + BACKLOG_MAX_S)
        while not self.stopping.is_set() and self._check_topic():
            now_s, rate_per_s = time.monotonic(), self._rate_per_s()
            pace.set_rate(rate_per_s, now_s)
            due = pace.take(now_s)
            while due > 0 and self._check_topic():
                self._produce(producer, min(due, BURST_RECORDS_MAX))
                due -= BURST_RECORDS_MAX
            next_s = time.monotonic() + until_burst_s(rate_per_s, time.time())
            producer.poll(0)
            if not self._flush_until(producer, next_s):
                self.stopping.wait(next_s - time.monotonic())

    def _flush(self, producer: Producer) -> int:
        return self._flush_until(producer, time.monotonic() + FLUSH_TIMEOUT_S)

    def _flush_until(self, producer: Producer, deadline_s: float) -> int:
        while self._check_topic():
            if not producer.flush(TOPIC_CHECK_S) or time.monotonic() >= deadline_s:
                break
        return len(producer)

    def _delivered(self, number: int, error: KafkaError | None, message: Message) -> None:
        super()._delivered(number, error, message)
        # Check here, and not just between polls, that writing to the topic is still allowed. Under load, a single poll can spend seconds in
        # delivery callbacks, and librdkafka keeps sending during that time.
        if time.monotonic() >= self._next_check_s:
            self._check_topic()

    def _check_topic(self) -> bool:
        """Return whether the producer may still write to the topic. If not, discard its buffered records immediately."""
        if self._producer is not None and (self._is_crashed or not self._may_write()):
            self._producer.purge()
            self._producer = None
        self._next_check_s = time.monotonic() + TOPIC_CHECK_S
        return self._producer is not None

    def _record(self, number: int) -> tuple[str | None, str]:
        return CUSTOMER_NAMES[number % len(CUSTOMER_NAMES)], order_text(number)
