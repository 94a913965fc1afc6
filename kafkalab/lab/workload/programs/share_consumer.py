"""A share consumer that acknowledges each record after processing it. It uses KafkaLab's own client library."""

import threading
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.client.share_consumer import AcquiredRecord, ShareConsumer
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.lab.workload.programs.report import REPORT_INTERVAL_MS, PartitionReport, ProgramReport
from kafkalab.lab.workload.programs.running import RunningProgram
from kafkalab.lab.workload.programs.spec import ProgramSpec

POLL_S: Final = 0.5
"""The poll timeout, which limits how long a pending fetch can delay shutdown."""


class RunningShareConsumer(RunningProgram):
    """A built-in share consumer. On shutdown, it releases unprocessed records and leaves the group. A record is counted as consumed once
    the broker confirms that it was accepted.
    """

    def __init__(self, spec: ProgramSpec, bootstrap_servers: str, send: Callable[[ProgramReport], None]) -> None:
        super().__init__(spec, bootstrap_servers, send)
        self._security = PLAINTEXT
        self._held: dict[tuple[TopicPartition, int], AcquiredRecord] = {}
        self._leaders: dict[int, int] = {}

    def secure(self, security: ClientSecurity) -> None:
        self._security = security

    def run(self) -> None:
        spec, has_ended = self._spec, threading.Event()
        with (
            KafkaClient(self._connecting["bootstrap.servers"], spec.name, security=self._security) as client,
            ShareConsumer(
                client,
                spec.text("group.id"),
                [spec.topic],
                max_records=spec.number("max.poll.records"),
                limits_records=True,
                on_acknowledged=self._acknowledged,
            ) as consumer,
        ):
            reporter = threading.Thread(target=self._report, args=(consumer, has_ended), name="kafkalab-reports", daemon=True)
            reporter.start()
            try:
                while not self._is_at_end():
                    self._held = {(delivery.partition, delivery.record.offset): delivery for delivery in consumer.poll(POLL_S)}
                    if consumer.obstacle is not None:
                        self._note(consumer.obstacle)
                        consumer.obstacle = None
                    with suppress(ClientError):
                        self._leaders = {partition.partition: partition.leader for partition in client.topic(spec.topic).partitions}
                    self._work(consumer)
            finally:
                has_ended.set()
                reporter.join()
        self._send_final_counts()

    def _is_at_end(self) -> bool:
        return self.stopping.is_set() or self._done.total() >= self._records_max

    def _work(self, consumer: ShareConsumer) -> None:
        spec, renewed_s = self._spec, time.monotonic()
        work_s, poison = spec.number("work_ms") / 1000, spec.text("fails_on").encode()
        for acquired in list(self._held.values()):
            if self.stopping.wait(work_s) or self._is_at_end():
                break
            has_failed = poison and any(poison in (part or b"") for part in (acquired.record.key, acquired.record.value))
            consumer.acknowledge(acquired, AcknowledgeType[spec.text("on_failure").upper()] if has_failed else AcknowledgeType.ACCEPT)
            if work_s or spec.number("count"):
                consumer.commit()
            if spec.text("renews_locks") == "true" and time.monotonic() + work_s - renewed_s > consumer.lock_ms / 2000:
                consumer.commit()
                for waiting in self._held.values():
                    consumer.acknowledge(waiting, AcknowledgeType.RENEW)
                consumer.commit()
                renewed_s = time.monotonic()
        consumer.commit()

    def _acknowledged(self, partition: TopicPartition, kinds: Mapping[int, AcknowledgeType], failure: ClientError | None) -> None:
        if failure is not None:
            self._note(failure)
        for offset, kind in kinds.items():
            if kind is AcknowledgeType.RENEW:
                continue
            acquired = self._held.pop((partition, offset))
            if kind is AcknowledgeType.ACCEPT and failure is None:
                self._count(self._done.total(), partition.partition, acquired.record.key, acquired.record.value, acquired.record.offset)
            else:
                self._failed += 1

    def _note(self, failure: ClientError) -> None:
        self._error, self._error_at_ms = str(failure), time.time() * 1000

    def _report(self, consumer: ShareConsumer, has_ended: threading.Event) -> None:
        """Send the consumer's status periodically. This runs in a separate thread, because polling or processing a record can take longer
        than the reporting interval. The thread only reads the consumer's state.
        """
        while not has_ended.wait(REPORT_INTERVAL_MS / 1000):
            assigned = sorted(index for _, index in consumer.assignment if index in self._leaders)
            partitions = tuple(PartitionReport(index, self._leaders.get(index, -1), self._done[index]) for index in assigned)
            self._last = replace(self.counts(), is_joined=bool(assigned), buffered=len(self._held), partitions=partitions)
            self._send(self._last)
