"""Tests for splitting log lines into their parts."""

import json
from datetime import UTC, datetime

import pytest

from kafkalab.analysis.output.log_formats import Level, local_clock, parse_log_line, short_logger
from kafkalab.analysis.output.positions import record_named_in
from kafkalab.analysis.telemetry.evidence import RecordPosition

MESSAGE = "Order A-1: paid - [1] (twice)"
DAY = "2026-03-01 09:14:02,123"
ISO = "2026-03-01T09:14:02.123Z"
LINES = {
    "spring-3": (f"{ISO}  WARN 47 --- [billing] [ntainer#0-0-C-1] c.e.Billing      : {MESSAGE}", "c.e.Billing", ISO),
    "spring-2": (f"{DAY}  WARN 47 --- [           main] c.e.Billing      : {MESSAGE}", "c.e.Billing", DAY),
    "spring-tracing": (f"{ISO}  WARN 47 --- [billing] [main] [      ] c.e.Billing : {MESSAGE}", "c.e.Billing", ISO),
    "logback": (f"09:14:02.123 [main] WARN  c.e.Billing - {MESSAGE}", "c.e.Billing", "09:14:02.123"),
    "logback-basic": (f"09:14:02.123 [pool [1]] WARN c.e.Billing -- {MESSAGE}", "c.e.Billing", "09:14:02.123"),
    "log4j-level-first": (f"{DAY} WARN  [main] c.e.Billing - {MESSAGE}", "c.e.Billing", DAY),
    "log4j-line": (f"{DAY} WARN  Billing:42 - {MESSAGE}", "Billing", DAY),
    "log4j-elapsed": (f"120 [main] WARN c.e.Billing  - {MESSAGE}", "c.e.Billing", ""),
    "log4j-kafka": (f"[{DAY}] WARN {MESSAGE} (c.e.Billing)", "c.e.Billing", DAY),
    "slf4j-simple": (f"[main] WARN c.e.Billing - {MESSAGE}", "c.e.Billing", ""),
    "kafka-client": (f"[main] WARN o.a.Metadata - [Consumer clientId=consumer-a-1, groupId=a] {MESSAGE}", "o.a.Metadata", ""),
    "kafka-streams": (f"[main] WARN o.a.StreamThread - stream-thread [a-StreamThread-1] {MESSAGE}", "o.a.StreamThread", ""),
    "quarkus": (f"{DAY} WARN  [c.e.Billing] (main) {MESSAGE}", "c.e.Billing", DAY),
    "python-default": (f"WARNING:root:{MESSAGE}", "root", ""),
    "python-cookbook": (f"{DAY} - shop.billing - WARNING - {MESSAGE}", "shop.billing", DAY),
    "python-name-first": (f"{DAY} billing      WARNING  {MESSAGE}", "billing", DAY),
    "python-brackets": (f"{DAY} [WARNING] billing: {MESSAGE}", "billing", DAY),
    "python-colons": (f"{DAY}:WARNING:billing:{MESSAGE}", "billing", DAY),
    "python-no-name": (f"{DAY} - WARNING - {MESSAGE}", "", DAY),
    "loguru": (f"{DAY} | WARNING  | __main__:<module>:7 - {MESSAGE}", "__main__", DAY),
    "uvicorn": (f"WARNING:  {MESSAGE}", "", ""),
    "librdkafka": (f"%4|1772356442.123|FAIL|rdkafka#producer-1| [thrd:main]: {MESSAGE}", "rdkafka#producer-1", "1772356442.123"),
    "logstash": (json.dumps({"@timestamp": ISO, "@version": "1", "message": MESSAGE, "logger_name": "B", "level": "WARN"}), "B", ISO),
    "ecs": (json.dumps({"@timestamp": ISO, "log": {"level": "WARN", "logger": "B"}, "process": {"pid": 4}, "message": MESSAGE}), "B", ISO),
    "pino": (json.dumps({"level": 40, "time": 1772356442123, "pid": 4, "hostname": "a", "msg": MESSAGE}), "", "1772356442123"),
    "structlog": (json.dumps({"event": MESSAGE, "level": "warning", "timestamp": ISO}), "", ISO),
}


@pytest.mark.parametrize(("text", "logger", "time"), LINES.values(), ids=LINES)
def test_the_usual_formats_are_split(text, logger, time):
    assert parse_log_line(text) == (MESSAGE, Level.WARN, logger, time, ())


@pytest.mark.parametrize(
    "text",
    [
        "",
        "order A-1 placed",
        "INFORMATION is missing",
        "the level is ERROR now",
        "2026-03-01 09:14:02 A-1 12.50",
        '{"message": "a record without a level"}',
        '{"level": "gold", "message": "a record with another kind of level"}',
        '{"level": "info", "msg": ',
        '{"a":' * 2_000 + "}",
    ],
    ids=lambda text: text[:40],
)
def test_an_unknown_format_is_not_split(text):
    assert parse_log_line(text) is None


def test_the_other_fields_of_a_json_line_follow_its_message():
    line = parse_log_line('{"level": "info", "msg": "placed", "order": "A-1", "items": [1]}')
    assert line.message == "placed  order=A-1  items=[1]"


@pytest.mark.parametrize(("ending", "last"), [('"}', "\tat a.B.c"), ("…", "\tat a.B.c…"), ("\\…", "\tat a.B.c…")])
def test_a_stack_trace_in_a_json_line_is_read_even_if_the_line_was_cut_off(ending, last):
    line = parse_log_line(r'{"level":"ERROR","message":"failed","stack_trace":"a.Error: x\n\tat a.B.c' + ending)
    assert line.details == ("a.Error: x", last)


@pytest.mark.parametrize("time", [ISO, "2026-03-01T18:14:02+09:00", "1772356442.123", "1772356442123"])
def test_a_time_with_a_zone_becomes_local(time):
    assert local_clock(time) == f"{datetime(2026, 3, 1, 9, 14, 2, tzinfo=UTC).astimezone():%H:%M:%S}"


@pytest.mark.parametrize(("time", "clock"), [(DAY, "09:14:02"), ("09:14:02.123", "09:14:02"), ("", ""), ("soon", ""), ("9" * 400, "")])
def test_any_other_time_stays_as_printed(time, clock):
    assert local_clock(time) == clock


@pytest.mark.parametrize(("logger", "short"), [("c.e.shop.Billing", "Billing"), ("kafka.conn", "kafka.conn")])
def test_only_a_class_loses_its_package(logger, short):
    assert short_logger(logger) == short


@pytest.mark.parametrize("text", ["Processed orders-1@42", "delivered to orders [1] at offset 42", "topic=orders partition=1 offset=42"])
def test_a_line_names_a_record_that_has_not_failed(text):
    assert record_named_in(text) == RecordPosition("orders", 1, 42)


@pytest.mark.parametrize("text", ["Committed orders-1@42", "Seeking to orders-1@42", "orders-1@42 and orders-1@43"])
def test_a_place_in_the_log_or_several_records_name_none(text):
    assert record_named_in(text) is None
