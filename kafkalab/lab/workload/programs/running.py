"""The base class of the built-in producers and consumers. It builds the client config, maintains counters, and reports statistics.

The statistics fields are described in librdkafka's STATISTICS.md.
"""

import json
import sys
import threading
import time
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import replace
from heapq import heappush, heappushpop
from typing import Any, Final

from confluent_kafka import KafkaError

from kafkalab.client.security import ClientSecurity
from kafkalab.lab.workload.programs.report import RECENT_RECORDS_MAX, REPORT_INTERVAL_MS, PartitionReport, ProgramReport, RecentRecord
from kafkalab.lab.workload.programs.settings import METADATA_REFRESH_MS
from kafkalab.lab.workload.programs.spec import ProgramSpec

POLL_S: Final = 0.05
UNREPORTED_POLL_S: Final = 0.25
KEY_SHOWN_BYTES_MAX: Final = 24
VALUE_SHOWN_BYTES_MAX: Final = 40

Statistics = Mapping[str, Any]


class RunningProgram(ABC):
    """A built-in client that runs in a process or a thread. Only ``stopping``, ``spec``, :meth:`crash` and :meth:`counts` are safe to use
    from other threads.

    :param send: a callback that receives the client's periodic status reports. If None, the client collects neither statistics nor recent
        records, and polls less often.
    """

    def __init__(self, spec: ProgramSpec, bootstrap_servers: str, send: Callable[[ProgramReport], None] | None) -> None:
        self.stopping: Final = threading.Event()
        self._is_crashed = False
        self._spec = spec
        self._is_reporting = send is not None
        self._send = send or (lambda report: None)
        self._connecting: Final[dict[str, Any]] = {
            "bootstrap.servers": ",".join(bootstrap_servers.split(",")[: spec.number("bootstrap_addresses") or None]),
            **spec.declaration.config(),
            "allow.auto.create.topics": False,
            "error_cb": self.record_error,
            # Silence librdkafka's log. Lost connections are expected here, and error_cb already reports them to the UI.
            "log_level": 0,
            # Detect restarted brokers and new partitions quickly, so that the user does not have to wait to see the client react.
            "reconnect.backoff.max.ms": 1_000,
            "topic.metadata.refresh.interval.ms": METADATA_REFRESH_MS,
            "metadata.max.age.ms": 900_000,
        }
        """The config shared by all Kafka clients that this object creates."""
        self._records_max = spec.number("count") or sys.maxsize
        self._done: Counter[int] = Counter()  # record counts, keyed by partition
        self._failed = 0
        self._recent: list[RecentRecord] = []
        """The most recent records, kept in a heap ordered by sequence number. Delivery order is not used, because deliveries are reported
        one batch at a time. The last records delivered could therefore all belong to the same partition.
        """
        self._error = ""
        self._error_at_ms = 0.0
        self._last = ProgramReport()

    @property
    def spec(self) -> ProgramSpec:
        """The spec that the client was started with."""
        return self._spec

    def crash(self) -> None:
        """End a client that runs in a thread as if its process had been killed: it does not flush, commit or leave its group."""
        self._is_crashed = True
        self.stopping.set()

    def secure(self, security: ClientSecurity) -> None:
        """Add the TLS and SASL configs. Call this before :meth:`run`."""
        self._connecting.update(security.librdkafka())

    @property
    def _settings(self) -> dict[str, Any]:
        reporting = {"statistics.interval.ms": REPORT_INTERVAL_MS, "stats_cb": self._on_statistics} if self._is_reporting else {}
        return {**self._connecting, **self._spec.client_settings(), **reporting}

    @abstractmethod
    def run(self) -> None:
        """Run until ``stopping`` is set or the record limit is reached, then close the client gracefully.

        :raises KafkaException: if the client rejects its config or has a fatal error.
        """

    def _complete(self, report: ProgramReport, statistics: Statistics, topic: Statistics) -> ProgramReport:
        """Fill in the producer-specific or consumer-specific fields of a status report, using librdkafka's statistics."""
        return report

    def _count(self, number: int, partition: int, key: bytes | None, value: bytes | None = None, offset: int = -1) -> None:
        self._done[partition] += 1
        if not self._is_reporting:
            return
        keep = heappush if len(self._recent) < RECENT_RECORDS_MAX else heappushpop
        key_text = (key or b"")[:KEY_SHOWN_BYTES_MAX].decode(errors="replace")
        value_text = (value or b"")[:VALUE_SHOWN_BYTES_MAX].decode(errors="replace")
        keep(self._recent, RecentRecord(number, partition, key_text, value_text, offset))

    def record_error(self, error: KafkaError) -> None:
        """Record the most recent error."""
        self._error, self._error_at_ms = f"{error.name().lstrip('_')}: {error.str()}", time.time() * 1000

    def counts(self) -> ProgramReport:
        """Return a status report that contains only the counters maintained by this object, and none of librdkafka's statistics."""
        return ProgramReport(
            done=self._done.total(), failed=self._failed, error=self._error, error_at_ms=self._error_at_ms, recent=tuple(self._recent)
        )

    def _on_statistics(self, text: str) -> None:
        # Skip the fields before "ts". They include the client id, which librdkafka does not escape, so they may not be valid JSON.
        statistics = json.loads("{" + text[text.index('"ts":') :])
        brokers = statistics["brokers"].values()
        answered = sum(broker["rtt"]["cnt"] for broker in brokers)
        report = replace(
            self.counts(),
            in_flight=sum(broker["waitresp_cnt"] for broker in brokers),
            round_trip_ms=sum(broker["rtt"]["sum"] for broker in brokers) / answered / 1000 if answered else self._last.round_trip_ms,
            throttle_ms=max((broker["throttle"]["max"] for broker in brokers), default=0),
        )
        self._last = self._complete(report, statistics, statistics["topics"].get(self._spec.topic, {}))
        self._send(self._last)

    def _send_final_counts(self) -> None:
        partitions = tuple(
            PartitionReport(partition.partition, partition.leader, self._done[partition.partition]) for partition in self._last.partitions
        )
        self._send(replace(self.counts(), partitions=partitions, buffer_max_bytes=self._last.buffer_max_bytes))
