"""A member of a group that reads one topic, and may spend time on each record."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from confluent_kafka import Consumer, KafkaError, KafkaException, Message

from kafkalab.workload.programs.report import PartitionReport, ProgramReport
from kafkalab.workload.programs.running import POLL_S, RunningProgram, Statistics
from kafkalab.workload.programs.spec import ProgramSpec

RECORDS_PER_POLL_MAX: Final = 500


class RunningConsumer(RunningProgram):
    """A stop commits and leaves the group."""

    def __init__(self, spec: ProgramSpec, bootstrap_servers: str, send: Callable[[ProgramReport], None]) -> None:
        super().__init__(spec, bootstrap_servers, send)
        self._number = 0
        self._first_offsets: dict[int, int] = {}  # by partition; they stand in for committed offsets until the first commit

    def run(self) -> None:
        work_s = self._spec.number("work_ms") / 1000
        commits_itself = self._spec.text("enable.auto.commit") == "false"
        # Statistics arrive only during a poll, so a slow consumer takes few records at a time.
        count = max(1, int(POLL_S / work_s)) if work_s else RECORDS_PER_POLL_MAX
        consumer = Consumer(self._settings)
        consumer.subscribe([self._spec.topic])
        while not self.stopping.is_set():
            handled = sum(map(self._handle, consumer.consume(count, POLL_S)))
            self.stopping.wait(handled * work_s)
            if handled and commits_itself:
                self._commit(consumer)
        consumer.close()
        self._send_final_counts()

    def _handle(self, message: Message) -> bool:
        error = message.error()
        if error is None:
            self._first_offsets.setdefault(message.partition() or 0, message.offset() or 0)
            self._count(self._number, message)
            self._number += 1
        elif error.fatal() or error.code() == KafkaError._FATAL:
            raise KafkaException(error)
        else:
            self._take_error(error)
        return error is None

    def _commit(self, consumer: Consumer) -> None:
        try:
            consumer.commit(asynchronous=False)
        except KafkaException as e:
            self._take_error(e.args[0])

    def _complete(self, report: ProgramReport, statistics: Statistics, topic: Statistics) -> ProgramReport:
        assigned = [one for one in topic.get("partitions", {}).values() if one["desired"]]
        return replace(
            report,
            is_joined=statistics["cgrp"]["join_state"] == "steady",
            # All partitions forward to one queue, and each reports the length of that.
            buffered=max((one["fetchq_cnt"] for one in assigned), default=0),
            buffered_bytes=max((one["fetchq_size"] for one in assigned), default=0),
            buffer_max_bytes=1024 * self._spec.number("queued.max.messages.kbytes"),
            partitions=tuple(map(self._partition, assigned)),
        )

    def _partition(self, one: Statistics) -> PartitionReport:
        partition, position = one["partition"], one["app_offset"]
        if position < 0:
            return PartitionReport(partition, one["leader"], self._done[partition], lag=one["consumer_lag"])
        committed = max(one["committed_offset"], self._first_offsets.get(partition, int(position)))
        return PartitionReport(
            partition,
            one["leader"],
            self._done[partition],
            lag=one["consumer_lag_stored"],
            uncommitted=max(0, position - committed),
        )
