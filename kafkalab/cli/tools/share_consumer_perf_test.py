"""``kafka-share-consumer-perf-test.sh``: measures the throughput of a share group."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Final

from kafkalab.cli.tools import consumer_perf_test as single
from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import POLL_S
from kafkalab.cli.tools.clients.measuring import MIB, print_metrics
from kafkalab.cli.tools.clients.share_receiver import explain_no_records, share_consumer
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import UsageError
from kafkalab.cli.tools.frame.options import Option
from kafkalab.client.share_consumer import ShareConsumer

GROUP: Final = "perf-share-consumer"
_HEADER: Final = "start.time, end.time, data.consumed.in.MB, MB.sec, nMsg.sec, data.consumed.in.nMsg, fetch.time.ms"


@dataclass(slots=True)
class _Consumed:
    records: int = 0
    size_bytes: int = 0


def run(call: ToolCall) -> int:
    single.accept_older(call)
    if (threads := call.number("threads", 1)) < 1:
        raise UsageError("--threads must be at least 1.")
    group, name = call.text("group", GROUP), call.properties.get("client.id", "perf-share-consumer-client")
    properties = {**call.properties, "group.id": group, "fetch.max.bytes": str(call.number("fetch-size", MIB))}
    names = [f"{name}-{index + 1}" for index in range(threads)] if threads > 1 else [name]
    measurement = _ShareMeasurement(call, threads)
    if not call.has("hide-header"):
        call.layout(_HEADER)
    with ExitStack() as stack:
        consumers = [stack.enter_context(share_consumer(call, {**properties, "client.id": client_id})) for client_id in names]
        began = time.time()
        with Stop() as stop, ThreadPoolExecutor(threads) as pool:
            list(pool.map(lambda index: measurement.consume(index, consumers[index], stop), range(threads)))
        ended, total = time.time(), measurement.total()
        for index, own in enumerate(measurement.consumed if call.has("show-consumer-stats") else ()):
            title = f"Share consumer {index + 1} having client id {names[index]} consumption metrics- "
            measurement.print(began, ended, _Consumed(), own, before=title, consumer=index + 1)
        if total.records < measurement.wanted and not stop.status:
            call.print(single.TOO_FEW.format(timeout_ms=measurement.timeout_ms))
            call.hint("The rates include the time spent waiting." if total.records else explain_no_records(consumers[0], group))
        measurement.print(began, ended, _Consumed(), total)
        for client_id, own in zip(names, measurement.consumed, strict=True) if call.has("print-metrics") else ():
            prefix = "consumer-share-fetch-manager-metrics"
            print_metrics(call, client_id, {f"{prefix}:records-consumed": own.records, f"{prefix}:bytes-consumed": own.size_bytes})
    return stop.status


class _ShareMeasurement:
    def __init__(self, call: ToolCall, threads: int) -> None:
        self._call = call
        self.wanted, self.timeout_ms = call.number("num-records", 0, bits=64), call.number("timeout", 10_000, bits=64)
        self._interval_s, self._date_format = single.reporting_of(call)
        self.consumed = [_Consumed() for _ in range(threads)]

    def total(self) -> _Consumed:
        return _Consumed(sum(totals.records for totals in self.consumed), sum(totals.size_bytes for totals in self.consumed))

    def consume(self, index: int, consumer: ShareConsumer, stop: Stop) -> None:
        own, reported = self.consumed[index], _Consumed()
        now = received_at = reported_at = time.time()
        while self.total().records < self.wanted and (now - received_at) * 1000 <= self.timeout_ms and not stop.status:
            acquired, now = consumer.poll(POLL_S), time.time()
            for delivery in acquired:
                own.size_bytes += len(delivery.record.key or b"") + len(delivery.record.value or b"")
                consumer.acknowledge(delivery)
            own.records += len(acquired)
            received_at = now if acquired else received_at
            if acquired and now - reported_at >= self._interval_s and self._call.has("show-detailed-stats"):
                self.print(reported_at, now, reported, own, after=f" for share consumer {index + 1}", consumer=index + 1)
                reported_at, reported = now, _Consumed(own.records, own.size_bytes)

    def print(
        self, began: float, ended: float, first: _Consumed, last: _Consumed, *, before: str = "", after: str = "", consumer: int = 0
    ) -> None:
        """Print one line of statistics, with the totals so far and the rates for the latest reporting interval."""
        seconds = max(ended - began, 0.001)
        data = {
            "start_time": single.format_date(self._date_format, began),
            "end_time": single.format_date(self._date_format, ended),
            "mb": last.size_bytes / MIB,
            "mb_per_sec": (last.size_bytes - first.size_bytes) / MIB / seconds,
            "records_per_sec": (last.records - first.records) / seconds,
            "records": last.records,
            "fetch_time_ms": round(seconds * 1000),
        }
        line = ", ".join(f"{cell:.4f}" if isinstance(cell, float) else str(cell) for cell in data.values())
        self._call.print(before + line + after, data | ({"consumer": consumer} if consumer else {}))


COMMAND: Final = ToolCommand(
    [
        options.BROKERS._replace(required=True),
        options.TOPIC_TO_READ._replace(required=True),
        Option("group", f"Share group (default: {GROUP}).", "GROUP"),
        Option("threads", "Number of share consumers (default: 1).", "N"),
        Option("fetch-size", "fetch.max.bytes (1048576).", "BYTES"),
        Option("socket-buffer-size", "Has no effect: the system sizes the buffer.", "BYTES"),
        Option("show-consumer-stats", "Also print a line for each consumer."),
        Option("show-detailed-stats", "Also print a line for each interval."),
        *single.MEASURING_OPTIONS,
    ],
    run,
    report=report_message,
    examples=["--bootstrap-server localhost:9092 --topic jobs --num-records 1000000 --threads 4"],
)
