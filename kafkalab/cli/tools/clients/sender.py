"""A single-topic producer that mimics the Java producer's blocking, error and partitioning behavior."""

import itertools
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import Any, Final

from confluent_kafka import KafkaError, KafkaException, Producer

from kafkalab.cli.tools.clients.connection import METADATA_WAIT_S, POLL_S, ClientHandle, failure_of
from kafkalab.cli.tools.clients.options import simple_name
from kafkalab.cli.tools.clients.settings import invalid, number, producer_settings
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import refusal
from kafkalab.engine.common.errors import Errors

Delivered = Callable[[KafkaError | None, Any], None]
"""Delivery callback. Receives the error, if any, and the librdkafka message."""

ANY_PARTITION: Final = -1
SENDS_PER_POLL: Final = 32


class Sender(ClientHandle):
    """Wraps a librdkafka producer. Callbacks run only during calls to this class's methods or to ``client.poll``."""

    def __init__(self, call: ToolCall, properties: Mapping[str, str], stop: Stop) -> None:
        self.topic = call.text("topic", "")
        self._stop = stop
        self.max_block_ms = number(properties, "max.block.ms", 60_000)
        self._partitioner = simple_name(properties.get("partitioner.class", ""))
        if self._partitioner not in ("", "DefaultPartitioner", "RoundRobinPartitioner"):
            raise invalid("partitioner.class", properties["partitioner.class"], "Only RoundRobinPartitioner is supported without a JVM")
        self._partitions: Iterator[int] | None = None
        super().__init__(call, Producer, properties, producer_settings(properties, call.hint))

    def await_topic(self) -> Iterator[int]:
        """Wait up to max.block.ms for the topic to appear in the metadata. Return an iterator that gives the partition for each record to
        send.
        """
        deadline = time.monotonic() + self.max_block_ms / 1000
        for count in self.look_for(self.topic):
            if not count and (self._stop.status or time.monotonic() > deadline):
                self.serve_events()
                when = "when the producer was stopped" if self._stop.status else f"after {self.max_block_ms} ms"
                raise refusal(Errors.REQUEST_TIMED_OUT, f"Topic {self.topic} not present in metadata {when}.")
        # Send a second metadata request, because the first one went over the bootstrap connection. The second request makes librdkafka
        # obtain its producer id immediately. Otherwise, librdkafka would wait half a second, which would inflate the measured latency.
        with suppress(KafkaException):
            self.client.list_topics(self.topic, METADATA_WAIT_S)
        self._partitions = itertools.cycle(range(count) if self._partitioner == "RoundRobinPartitioner" else [ANY_PARTITION])
        return self._partitions

    def send(self, key: bytes | None, value: bytes | None, delivered: Delivered, **more: Any) -> None:
        """Queue a record. ``more`` may contain ``headers`` and ``timestamp``.

        :raises ToolError: if the record cannot be queued.
        """
        partition = next(self._partitions or self.await_topic())
        deadline = 0.0
        while True:
            try:
                self.client.produce(self.topic, value, key, partition, delivered, **more)
                return
            except KafkaException as e:
                raise self.failure or failure_of(e.args[0]) from e
            except BufferError:
                deadline = deadline or time.monotonic() + self.max_block_ms / 1000
                if time.monotonic() > deadline:
                    raise refusal(Errors.REQUEST_TIMED_OUT, f"buffer.memory had no room within {self.max_block_ms} ms.") from None
                self.client.poll(POLL_S / 10)

    def flush(self) -> None:
        """Wait until every record is acknowledged or has failed."""
        began = time.monotonic()
        while self.client.flush(POLL_S):
            if self.failure is not None:
                raise self.failure
            if self._stop.status and time.monotonic() - began > 1:
                self._call.hint("Waiting for the last records to be acknowledged. Press Ctrl+C to exit without waiting.")

    def paced(self, count: int, per_second: float) -> Iterator[int]:
        """Yield record indexes (0, 1, ...) at the given rate, stopping if a signal arrives.

        A negative count or rate means unlimited. A rate of 0 stops after one record.
        """
        began = time.monotonic()
        for index in range(count) if count >= 0 else itertools.count():
            if not index % SENDS_PER_POLL:
                self.serve_events()
            if per_second >= 0 and index:
                due = began + index / per_second if per_second else float("inf")
                while (left_s := due - time.monotonic()) > 0 and not self._stop.status:
                    # librdkafka timeouts have millisecond resolution.
                    self.client.poll(min(POLL_S, max(0.001, left_s)))
                    sys.stdout.flush()
            if self._stop.status:
                return
            yield index
