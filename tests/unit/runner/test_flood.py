"""Tests for the exceptions that are counted in output whose lines are dropped."""

import json
import tracemalloc
from collections import Counter

import pytest

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.telemetry.evidence import OffsetRange
from kafkalab.analysis.telemetry.runs import OutputLine
from kafkalab.runner import reading
from kafkalab.runner.buffer import BufferedOutput, Chunk
from kafkalab.runner.flood import PARSED_LINES_MAX, Flood
from kafkalab.runner.reading import _StreamReader
from tests.support.printed_traces import SAMPLES

FRAMES = "\tat com.shop.Billing.charge(Billing.java:16)\n" * 20
CALM = "INFO all is well\n"


def java(number, kind="java.lang.IllegalStateException", log="skipping order"):
    return f"ERROR {log} \n{kind}: order {number} of {chr(103 + number % 20)}\n{FRAMES}Caused by: {kind}: inner\n{FRAMES}\t... 3 more\n"


class Reading:
    def __init__(self, text, rounds=1):
        self.is_complete = True
        self.exceptions = []
        self.lines = []
        reader = _StreamReader("stdout", lambda: None, lambda: setattr(self, "is_complete", False))
        data = text.encode()
        size = len(data) // rounds + 1
        for start in range(0, len(data), size):
            reader.buffer.append(data[start : start + size])
            lines, exceptions = reader.read(is_final=start + size >= len(data))
            self.lines += lines
            self.exceptions += exceptions

    def counts(self, key=lambda exception: exception.short_type):
        counts = Counter()
        for each in self.exceptions:
            counts[key(each.exception)] += each.repeats
        return counts


@pytest.mark.parametrize("rounds", [1, 7])
@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
def test_a_hot_loop_is_counted_exactly_and_hides_no_other_exception(rounds, line_break):
    text = "".join(java(number, "com.shop.Rare") if number == 700 else java(number) for number in range(2_000))
    read = Reading(text.replace("\n", line_break), rounds)
    assert read.counts() == {"IllegalStateException": 1_999, "Rare": 1}
    assert read.is_complete
    assert any(line.omitted_bytes for line in read.lines)


@pytest.mark.parametrize("name", SAMPLES)
def test_a_real_trace_among_dropped_lines_is_found_as_it_is_otherwise(name):
    text = f"{SAMPLES[name].text}\n{CALM}" * 3
    reader = ExceptionReader()
    found = [each for line in text.split("\n") for each in reader.feed(OutputLine(0, line))] + reader.flush()
    read = Reading(CALM * 3_000 + text + CALM * 4_000)
    assert read.counts(lambda exception: exception.key) == Counter(each.exception.key for each in found)


def test_a_hot_loop_in_json_is_counted():
    entries = (json.dumps({"level": "ERROR", "message": f"order {number}", "stack_trace": java(0)}) for number in range(3_000))
    read = Reading("\n".join(entries))
    assert read.counts() == {"IllegalStateException": 3_000}
    assert read.is_complete


def test_discarded_records_are_found_among_like_exceptions():
    text = "".join(java(number, log=f"Records discarded: orders-0@{number}" if number in (300, 400) else "failed") for number in range(900))
    discarded = [offsets for each in Reading(text).exceptions for offsets in each.exception.discarded]
    assert discarded == [OffsetRange("orders", 0, 300, 301), OffsetRange("orders", 0, 400, 401)]


def test_too_many_different_traces_give_a_lower_bound():
    assert not Reading("".join(java(0, f"com.shop.Kind{number}") for number in range(PARSED_LINES_MAX // 20))).is_complete


def test_a_line_that_has_lost_its_start_names_no_exception(monkeypatch):
    text = f"java.lang.IllegalStateException: no\n{FRAMES}"
    monkeypatch.setattr(reading, "BUFFER_BYTES", len(text) - len("java.lang.Illegal"))
    assert Reading(text).exceptions == []


def test_a_full_buffer_gives_a_lower_bound(monkeypatch):
    monkeypatch.setattr(reading, "BUFFER_BYTES", 10_000)
    assert not Reading(java(0) * 10).is_complete


@pytest.mark.parametrize("text", [CALM * 50_000, "x" * 900_000, '{"level":"info"}\n' * 50_000], ids=["lines", "endless", "json"])
def test_a_flood_without_exceptions_is_known_to_have_none(text):
    read = Reading(text)
    assert read.exceptions == []
    assert read.is_complete


def test_a_flood_does_not_hold_its_bytes_twice():
    tracemalloc.start()
    try:
        output = BufferedOutput(0, [Chunk(0.0, b"%d is fine\n" % number * 5_000) for number in range(100)])
        size = sum(len(chunk.data) for chunk in output.chunks)
        Flood(output, is_continued=True)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 1.5 * size
