"""``kafka-producer-perf-test.sh``: measures the throughput and latency of a single producer."""

import itertools
import random
import sys
import time
import uuid
from collections import Counter
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any, Final

from confluent_kafka import KafkaError

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import failure_of, translated_errors
from kafkalab.cli.tools.clients.measuring import MIB, percentile, random_letters
from kafkalab.cli.tools.clients.sender import Sender
from kafkalab.cli.tools.clients.settings import INT_MAX
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ILLEGAL_ARGUMENT, ToolError, UsageError
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option
from kafkalab.common.text_files import encoding_of

POOL_BYTES: Final = 4 * MIB
"""The size of the pool of random bytes from which payloads are taken. The pool is larger than a batch, because repeated payloads within a
batch would inflate the compression ratio.
"""
_PROPERTY: Final = options.COMMAND_PROPERTY._replace(value="KEY=VALUE...")
_PERCENTILES: Final = ("50", "95", "99", "99.9")


def run(call: ToolCall) -> int:
    count, warmup, throughput = _check(call)
    chance = random.Random(call.number("random-seed", 0, bits=64))
    keys, payloads = _keys(call, chance), _payloads(call, count, chance)
    properties = _properties(call)
    transaction_s = call.number("transaction-duration-ms", 3000, bits=64) / 1000 if "transactional.id" in properties else None
    with Stop() as stop, translated_errors():
        sender = Sender(call, properties, stop)
        sender.await_topic()
        block_s = min(sender.max_block_ms, INT_MAX // 2) / 1000
        if transaction_s:
            sender.client.init_transactions(block_s)
        if warmup > 0:
            call.print(f"Warmup first {warmup} records. Steady state results will print after the complete test summary.")
        meter = _Meter(call)
        period, commit_at = meter.periods[0], None
        for index, key, payload in zip(sender.paced(count, throughput), keys, payloads, strict=False):
            now = time.perf_counter()
            if index and index == warmup:
                meter.periods.append(period := _Period())
            if transaction_s and commit_at is None:
                sender.client.begin_transaction()
                commit_at = now + transaction_s
            sender.send(key, payload, partial(meter.delivered, period, now))
            if commit_at is not None and now >= commit_at:
                sender.client.commit_transaction(block_s)
                commit_at = None
        sender.flush()
        if commit_at is not None:
            sender.client.commit_transaction(block_s)
        meter.print_totals()
        if call.has("print-metrics"):
            sender.print_metrics()
    return stop.status


def _check(call: ToolCall) -> tuple[int, int, float]:
    call.one_of("record-size", "payload-file", "payload-monotonic")
    for name in ("num-records", "record-size", "transaction-duration-ms", "reporting-interval"):
        if call.number(name, 1, bits=32 if name == "record-size" else 64) <= 0:
            raise UsageError(f"--{name} should be greater than zero.")
    count, warmup = call.number("num-records", 0, bits=64), call.number("warmup-records", 0, bits=64)
    if warmup >= count:
        raise UsageError("The value for --warmup-records must be strictly fewer than the number of records in the test, --num-records.")
    if not call.has("bootstrap-server", "command-property", "producer-props", "producer.config", "command-config"):
        raise UsageError(
            "At least one of --bootstrap-server, --command-property, --producer-props, --producer.config or --command-config "
            "must be specified."
        )
    try:
        return count, warmup, float(call.text("throughput", ""))
    except ValueError:
        raise UsageError(
            f"argument --throughput: could not convert '{call.text('throughput')}'", hint="Use a number, or -1 for no limit."
        ) from None


def _properties(call: ToolCall) -> dict[str, str]:
    names = {"producer-props": "command-property", "producer.config": "command-config"}
    options.accept_older(call, names, notice=options.HAS_BEEN_DEPRECATED, conflict="--{new} and --{old} cannot be specified together.")
    for text in call.texts("command-property"):
        if "=" not in text:
            raise ToolError(f"Invalid property: {text}", exception=ILLEGAL_ARGUMENT, hint="Use KEY=VALUE without spaces.")
    properties = {"client.id": "perf-producer-client", **call.properties}
    if (transactional_id := call.text("transactional-id")) is not None:
        properties["transactional.id"] = transactional_id
    elif call.has("transaction-duration-ms"):
        properties.setdefault("transactional.id", f"performance-producer-{uuid.uuid4()}")
    return properties


def _keys(call: ToolCall, chance: random.Random) -> Iterator[bytes | None]:
    size, distribution = call.number("record-key-range"), call.text("key-distribution", "none")
    if size is None:
        if distribution != "none":
            raise UsageError("--record-key-range is required when --key-distribution is 'range' or 'random'.")
        return itertools.repeat(None)
    if size <= 0:
        raise UsageError("--record-key-range should be greater than zero.")
    if distribution == "none":
        raise UsageError("--key-distribution must be 'range' or 'random' when --record-key-range is specified.")
    return (b"%d" % (index % size if distribution == "range" else chance.randrange(size)) for index in itertools.count())


def _payloads(call: ToolCall, count: int, chance: random.Random) -> Iterator[bytes]:
    if size := call.number("record-size"):
        pool = random_letters(size * min(count, POOL_BYTES // size + 1), chance)
        return itertools.cycle(pool[start : start + size] for start in range(0, len(pool), size))
    if call.has("payload-monotonic"):
        return (b"%d" % index for index in itertools.count())
    path = Path(call.text("payload-file", "")).absolute()
    call.print(f"Reading payloads from: {path}")
    data = path.read_bytes() if path.is_file() else b""
    try:
        text = data.decode(encoding_of(data))
    except UnicodeDecodeError as e:
        raise ToolError(f"{path} is not UTF-8 text: byte {e.start} is not valid.", hint="Save the file as UTF-8.") from None
    parts = options.regular_expression(call.text("payload-delimiter", r"\r?\n"), "--payload-delimiter").split(text)
    # Like Java's Scanner, ignore one leading and one trailing delimiter.
    payloads = [part.encode() for part in parts[not parts[0] : len(parts) - (not parts[-1])] if part is not None]
    if not payloads:
        raise ToolError("File does not exist or empty file provided.", exception=ILLEGAL_ARGUMENT)
    call.print(f"Number of records read: {len(payloads)}")
    return map(chance.choice, itertools.repeat(payloads))


class _Period:
    """Statistics for the records acknowledged in a measurement period."""

    def __init__(self) -> None:
        self.began = time.perf_counter()
        self.latencies_ms: Counter[int] = Counter()
        self.size_bytes = 0

    def figures(self) -> dict[str, Any]:
        seconds, count = time.perf_counter() - self.began, self.latencies_ms.total()
        return {
            "records": count,
            "records_per_sec": count / seconds,
            "mb_per_sec": self.size_bytes / MIB / seconds,
            "avg_latency_ms": sum(latency * times for latency, times in self.latencies_ms.items()) / max(1, count),
            "max_latency_ms": max(self.latencies_ms, default=0),
        }


class _Meter:
    def __init__(self, call: ToolCall) -> None:
        self._call = call
        self._interval_s = call.number("reporting-interval", 5000, bits=64) / 1000
        self.periods = [_Period()]
        """The measurement periods: either warm-up and steady state, or a single period for the whole run."""
        self._window = _Period()
        self._is_steady = False
        self._failures: Counter[int] = Counter()

    def delivered(self, period: _Period, sent_at: float, error: KafkaError | None, message: Any) -> None:
        if error is not None:
            self._record_failure(error)
            return
        now, window, size = time.perf_counter(), self._window, len(message)
        latency_ms = round((now - sent_at) * 1000)
        period.latencies_ms[latency_ms] += 1
        period.size_bytes += size
        window.latencies_ms[latency_ms] += 1
        window.size_bytes += size
        if now - window.began >= self._interval_s:
            self._print_window()

    def print_totals(self) -> None:
        whole, *later = self.periods
        for steady in later:
            whole.latencies_ms += steady.latencies_ms
            whole.size_bytes += steady.size_bytes
        for period, kind, words in zip(self.periods, ("total", "steady_state"), ("", " steady state"), strict=False):
            figures = period.figures()
            ranks = {name: percentile(period.latencies_ms, float(name) / 100) for name in _PERCENTILES}
            line = "{}{words} records sent, {:f} records/sec ({:.2f} MB/sec), {:.2f} ms avg latency, {:.2f} ms max latency, {ranks}."
            text = line.format(*figures.values(), words=words, ranks=", ".join(f"{ms} ms {name}th" for name, ms in ranks.items()))
            self._call.print(text, {"period": kind, **figures, "percentiles_ms": ranks, "failed": self._failures.total()})
        if self._failures:
            self._call.hint(f"Failed records, not included in these results: {self._failures.total()}.")

    def _print_window(self) -> None:
        if len(self.periods) > 1 and not self._is_steady:
            self._is_steady = True
            self._call.print("In steady state.")
        figures, self._window = self._window.figures(), _Period()
        line = "{} records sent, {:.1f} records/sec ({:.2f} MB/sec), {:.1f} ms avg latency, {:.1f} ms max latency."
        self._call.print(line.format(*figures.values()), {"period": "interval", **figures})
        sys.stdout.flush()

    def _record_failure(self, error: KafkaError) -> None:
        if error.code() not in self._failures:
            self._call.warn((failure := failure_of(error)).java_text)
            self._call.hint(failure.hint)
        self._failures[error.code()] += 1


COMMAND: Final = ToolCommand(
    [
        options.BROKERS,
        options.TOPIC_TO_WRITE,
        Option("num-records", "Number of records to write.", "N", required=True),
        options.THROUGHPUT._replace(required=True),
        Option("record-size", "Value size in bytes. Values consist of random letters.", "BYTES"),
        Option("payload-file", "File from which lines are picked at random as values.", "FILE"),
        Option("payload-delimiter", "Delimiter between values in the payload file (default: newline).", "REGEX"),
        Option("payload-monotonic", "Use increasing numbers as values, starting at 0."),
        Option(
            "key-distribution",
            "Key distribution: no keys, sequential numbers or random numbers (default: none).",
            "KIND",
            choices=("none", "range", "random"),
        ),
        Option("record-key-range", "Keys are the numbers from 0 to N - 1.", "N"),
        Option("random-seed", "Seed for random keys and values (default: 0).", "SEED"),
        Option("warmup-records", "Number of warmup records to exclude from the steady-state results.", "N"),
        Option("transactional-id", "Write in transactions, with this id.", "ID"),
        Option("transaction-duration-ms", "Commit interval in milliseconds (default: 3000). Enables transactions.", "MS"),
        options.REPORTING_INTERVAL,
        options.PRINT_METRICS,
        COMMAND_CONFIG,
        _PROPERTY,
        options.older("producer.config", COMMAND_CONFIG),
        options.older("producer-props", _PROPERTY),
    ],
    run,
    argparse=True,
    examples=["--bootstrap-server localhost:9092 --topic orders --num-records 1000000 --record-size 100 --throughput -1"],
)
