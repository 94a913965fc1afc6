"""The built-in consumer. It reads one topic as a group member, and can simulate processing time or copy each record to another topic."""

import sys
import threading
import time
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Final

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, TopicPartition

from kafkalab.lab.workload.programs.copier import Copier
from kafkalab.lab.workload.programs.failures import BACKOFF_S, Failures, set_failure_headers
from kafkalab.lab.workload.programs.report import PartitionReport, ProgramReport
from kafkalab.lab.workload.programs.running import POLL_S, UNREPORTED_POLL_S, RunningProgram, Statistics
from kafkalab.lab.workload.programs.spec import ProgramSpec


class RunningConsumer(RunningProgram):
    """A built-in consumer. When stopped, it commits its offsets and leaves the group."""

    def __init__(self, spec: ProgramSpec, bootstrap_servers: str, send: Callable[[ProgramReport], None] | None) -> None:
        super().__init__(spec, bootstrap_servers, send)
        self.hanging: Final = threading.Event()
        """While this is set, the consumer does not poll, but librdkafka keeps sending heartbeats. Any thread may change it."""
        self._commits_itself = spec.text("enable.auto.commit") == "false"
        self._copier: Copier | None = None
        self._number = 0
        self._since_commit = 0  # records processed since the last commit; used when committing manually
        self._committed: dict[int, int] = {}
        """Committed offsets, keyed by partition. Used when librdkafka's statistics omit them, which happens before the first commit and
        after a transactional commit.
        """

    def run(self) -> None:
        consumer = Consumer({**self._settings, "enable.auto.offset.store": not self._spec.failing_text})
        try:
            self._consume(consumer)
        except KafkaException:
            # A consumer that runs in a thread must be closed explicitly after a failure. A consumer in its own process is cleaned up when
            # the process exits.
            if not self._is_reporting:
                consumer.close()
            raise
        if self._is_crashed:
            # Dropping the last reference destroys the consumer, which closes its connections without telling the coordinator.
            return
        consumer.close()
        self._send_final_counts()

    def _consume(self, consumer: Consumer) -> None:
        spec = self._spec
        poll_s = POLL_S if self._is_reporting else UNREPORTED_POLL_S
        work_s = spec.number("work_ms") / 1000
        commit_records = spec.number("commit_records") if self._commits_itself else 0
        # If processing is slow, fetch fewer records per poll. This keeps polls frequent, which matters because librdkafka delivers
        # statistics only during a poll.
        poll_records = min(spec.number("max.poll.records"), max(1, int(POLL_S / work_s)) if work_s else sys.maxsize)
        if spec.text("copy_to"):
            self._copier = Copier(spec, self._connecting)
        handle: Callable[[Message], bool] = self._handle
        if spec.failing_text:
            # A seek does not take back the records that a poll has already returned.
            poll_records = 1
            handle = partial(self._attempt, consumer, Failures(spec, self._connecting))
        consumer.subscribe([spec.topic], on_revoke=lambda revoked, _: self._commit(revoked), on_lost=lambda *_: self._abandon())
        while not self.stopping.is_set() and self._number < self._records_max:
            until_commit = commit_records - self._since_commit if commit_records else sys.maxsize
            handled = sum(map(handle, consumer.consume(min(poll_records, until_commit, self._records_max - self._number), poll_s)))
            polled_ms = time.time() * 1000
            self.stopping.wait(handled * work_s)
            self._hang(polled_ms)
            if self._copier is not None:
                self._copier.flush()
            if self._since_commit >= commit_records:
                self._commit(consumer)
        if not self._is_crashed:
            self._commit(consumer)

    def _hang(self, polled_ms: float) -> None:
        if self.hanging.is_set():
            # Statistics arrive only during a poll, so this is the last report until the consumer resumes.
            self._send(replace(self._last, hung_at_ms=polled_ms))
        while self.hanging.is_set() and not self.stopping.is_set():
            self.stopping.wait(POLL_S)

    def _attempt(self, consumer: Consumer, failures: Failures, message: Message) -> bool:
        """Handle a record that may fail. Its offset is stored for the next commit only once the consumer is done with it."""
        if message.error() is not None:
            return self._handle(message)
        if failures.fails(message):
            self._failed += 1
            if not failures.count_attempt(message):
                consumer.seek(TopicPartition(self._spec.topic, message.partition() or 0, message.offset() or 0))
                self.stopping.wait(BACKOFF_S)
                return False
            failures.pass_on(message)
            self._since_commit += 1
        else:
            set_failure_headers(message, ())
            self._handle(message)
        consumer.store_offsets(message)
        return True

    def _handle(self, message: Message) -> bool:
        error = message.error()
        if error is None:
            self._committed.setdefault(message.partition() or 0, message.offset() or 0)
            self._count(self._number, message.partition() or 0, message.key(), message.value(), message.offset() or 0)
            self._number += 1
            self._since_commit += self._commits_itself
            if self._copier is not None:
                self._copier.copy(message)
        elif error.fatal() or error.code() == KafkaError._FATAL:
            raise KafkaException(error)
        else:
            self.record_error(error)
        return error is None

    def _commit(self, consumer: Consumer) -> None:
        if not self._since_commit:
            return
        self._since_commit = 0
        if self._copier is not None and self._copier.is_transactional:
            self._committed |= self._copier.commit(consumer)
            return
        try:
            consumer.commit(asynchronous=False)
        except KafkaException as e:
            self.record_error(e.args[0])

    def _abandon(self) -> None:
        """Handle lost partitions. Another member already owns them, and will read the uncommitted records again."""
        self._since_commit = 0
        if self._copier is not None:
            self._copier.abort()

    def _complete(self, report: ProgramReport, statistics: Statistics, topic: Statistics) -> ProgramReport:
        assigned = [partition for partition in topic.get("partitions", {}).values() if partition["desired"]]
        return replace(
            report,
            is_joined=statistics["cgrp"]["join_state"] == "steady",
            # Use the maximum rather than the sum. In librdkafka, all partitions share one fetch queue, and each partition reports that
            # queue's full length.
            buffered=max((partition["fetchq_cnt"] for partition in assigned), default=0),
            buffered_bytes=max((partition["fetchq_size"] for partition in assigned), default=0),
            buffer_max_bytes=1024 * self._spec.number("queued.max.messages.kbytes"),
            partitions=tuple(map(self._partition, assigned)),
        )

    def _partition(self, statistics: Statistics) -> PartitionReport:
        partition, position = statistics["partition"], statistics["app_offset"]
        if position < 0:
            return PartitionReport(partition, statistics["leader"], self._done[partition], lag=statistics["consumer_lag"])
        committed = max(statistics["committed_offset"], self._committed.get(partition, int(position)))
        return PartitionReport(
            partition,
            statistics["leader"],
            self._done[partition],
            lag=statistics["consumer_lag_stored"],
            uncommitted=max(0, position - committed),
        )
