"""Tests the finding of exceptions in a program's output."""

import json

import pytest

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.output.trace import MESSAGE_LENGTH_MAX, TEXT_LENGTH_MAX, TYPE_LENGTH_MAX
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.telemetry.runs import OutputLine
from tests.support.printed_traces import DOTNET, GO, GO_FRAMES, JAVA, NODE, PYTHON, SAMPLES, exceptions_in

RECORD = RecordPosition("orders", 0, 40)
plain_traces = pytest.mark.parametrize("trace", [PYTHON, JAVA, NODE, GO, DOTNET], ids=["python", "java", "node", "go", "dotnet"])


@pytest.mark.exhaustive
@pytest.mark.parametrize("name", SAMPLES)
def test_root_cause_is_found_between_other_lines(name: str) -> None:
    sample = SAMPLES[name]
    (exception,) = exceptions_in(f"processed orders-0@39\n{sample.text}\nprocessed orders-0@41")
    location = exception.location
    place = f"{location} {location.function}".strip() if location else ""
    record = RECORD if sample.names_record else None
    assert exception.language == sample.language
    assert exception.type == sample.type
    assert exception.message == sample.message
    assert place == sample.place
    assert exception.named_record == record


@pytest.mark.exhaustive
@pytest.mark.parametrize("name", SAMPLES)
def test_each_repeat_is_found(name: str) -> None:
    text = SAMPLES[name].text
    assert exceptions_in(f"{text}\n{text}") == exceptions_in(text) * 2


@plain_traces
def test_text_is_the_stack_trace_alone(trace: str) -> None:
    (exception,) = exceptions_in(f"before\n{trace}\n\nafter")
    assert exception.text == trace


@plain_traces
@pytest.mark.parametrize("prefix", ["billing-1  | ", "2026-03-01 10:00:00,{number} ERROR [app] ", "[0] "])
def test_prefix_of_each_line_is_removed(trace: str, prefix: str) -> None:
    lines = [prefix.format(number=number + 8) + line for number, line in enumerate(trace.split("\n"))]
    assert exceptions_in("\n".join(lines)) == exceptions_in(trace)


@plain_traces
def test_the_json_file_log_of_docker_is_read(trace: str) -> None:
    entries = [{"log": f"{line}\n", "stream": "stderr", "time": "2026-03-01T10:00:00.1Z"} for line in trace.split("\n")]
    lines = [json.dumps(entry, separators=(",", ":")) for entry in entries]
    assert exceptions_in("\n".join(lines)) == exceptions_in(trace)


@pytest.mark.parametrize(("before", "line"), [("asyncio.exceptions.CancelledError", 13), ("KeyError: 'CHF'", 18)])
def test_ctrl_c_is_located_in_the_task_that_it_has_cancelled(before: str, line: int) -> None:
    text = f"""\
Traceback (most recent call last):
  File "/app/billing.py", line 13, in main
    await charge(order)
{before}

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "/app/billing.py", line 18, in <module>
    asyncio.run(main())
KeyboardInterrupt"""
    reader = ExceptionReader()
    for each in text.split("\n"):
        reader.feed(OutputLine(0, each))
    reader.flush()
    assert reader.interruption.exception.location.line == line


def test_containers_are_read_apart() -> None:
    pairs = zip(JAVA.split("\n"), DOTNET.split("\n"), strict=True)
    text = "\n".join(f"billing-1 | {java}\nshipping-1   | {dotnet}" for java, dotnet in pairs)
    assert exceptions_in(text) == exceptions_in(JAVA) + exceptions_in(DOTNET)


def test_log_line_of_another_thread_does_not_end_a_traceback() -> None:
    assert exceptions_in(PYTHON.replace("\nKeyError", "\nINFO: polling\nKeyError")) == exceptions_in(PYTHON)


@pytest.mark.parametrize(
    "text",
    [
        "ERROR Failed: java.lang.IllegalStateException: closed\nKeyError: 'x'\npanic: not really",
        "Lunch\n    at 12:30:00\n    at home (with friends)",
        '"main" #1 prio=5\n   java.lang.Thread.State: RUNNABLE\n\tat com.shop.Billing.charge(Billing.java:16)',
        'Stack (most recent call last):\n  File "/app/billing.py", line 3, in main\n    log()\nDone',
        "Trace: here\n    at charge (/app/billing.js:16:9)",
        "(node:7) DeprecationWarning: old\n    at charge (/app/billing.js:16:9)",
        f"SIGQUIT: quit\n\ngoroutine 1 [select]:\n{GO_FRAMES}",
        PYTHON.replace("KeyError: 'CHF'", "KeyboardInterrupt"),
        json.dumps({"level": "error", "error": "connection refused"}),
        json.dumps({"level": "info", "error": {"type": "TypeError", "message": "counted"}}),
        json.dumps({"level": "info", "message": "Got a dead letter", "headers": {"stacktrace": JAVA}}),
    ],
    ids=range(11),
)
def test_other_output_is_not_an_exception(text: str) -> None:
    assert exceptions_in(text) == []


@pytest.mark.parametrize(
    "log_line",
    [
        "ERROR Failed on orders-0@40",
        "ERROR Failed on orders[0]@40.",
        "ERROR Failed on [orders/0@40]",
        "ERROR exhausted for ConsumerRecord(topic = orders, partition = 0, leaderEpoch = 0, offset = 40, key = a)",
        "ERROR Failed on TopicPartition{topic=orders,partition=0,offset=40,error=None}",
        "WARN Exception caught during Deserialization, taskId: 0_0, topic: orders, partition: 0, offset: 40",
        "Could not handle topic orders partition 0 offset 40",
    ],
)
def test_log_line_names_the_record(log_line: str) -> None:
    (exception,) = exceptions_in(f"{log_line}\n{JAVA}")
    assert exception.named_record == RECORD


def test_topic_name_is_not_read_as_wording() -> None:
    (exception,) = exceptions_in(f"ERROR Failed on processed-orders-0@40\n{JAVA}")
    assert exception.named_record == RecordPosition("processed-orders", 0, 40)


@pytest.mark.parametrize(
    "before",
    [
        "Handling orders-0@39",
        "INFO Retrying after an error on orders-0@39",
        "ERROR Seeking to offset 40 for partition orders-0",
        "ERROR Commit failed for orders[0]@41",
        "ERROR Failed, last good record: orders-0@39",
        "ERROR exhausted for orders-0@40,orders-0@41",
        "ERROR Failed on orders-0@40-45",
        "ERROR Failed on topic=orders partition=0",
        "ERROR Failed on orders-0@39\nERROR Something else failed",
        f"ERROR Failed {'x' * 3_975} orders-0@4012",
        "ERROR Failed on topic=... partition=0 offset=40",
    ],
    ids=range(11),
)
def test_unrelated_or_ambiguous_position_names_no_record(before: str) -> None:
    (exception,) = exceptions_in(f"{before}\n{JAVA}")
    assert exception.named_record is None


@pytest.mark.parametrize(
    "uncaught",
    [
        PYTHON.replace("in charge", "in <module>"),
        SAMPLES["java-uncaught"].text,
        SAMPLES["node-uncaught"].text,
        GO,
        SAMPLES["dotnet-inner"].text,
    ],
    ids=["python", "java", "node", "go", "dotnet"],
)
def test_uncaught_exception_has_no_log_line(uncaught: str) -> None:
    (exception,) = exceptions_in(f"ERROR Failed on orders-0@39\n{uncaught}")
    assert exception.named_record is None


@pytest.mark.parametrize("first", [OutputLine(5_000, "java.lang.Error"), OutputLine(0, "java.lang.Error", omitted_bytes=9)])
def test_pause_or_gap_separates_a_log_line(first: OutputLine) -> None:
    reader = ExceptionReader()
    reader.feed(OutputLine(0, "ERROR Failed on orders-0@39"))
    reader.feed(first)
    reader.feed(OutputLine(first.at_ms, "\tat com.shop.Billing.charge(Billing.java:16)"))
    (found,) = reader.flush()
    assert found.exception.named_record is None


@plain_traces
def test_next_log_entry_completes_the_exception_with_the_time_of_its_first_line(trace: str) -> None:
    reader = ExceptionReader()
    for number, line in enumerate(["started", *trace.split("\n")]):
        assert reader.feed(OutputLine(number, line)) == []
    (found,) = reader.feed(OutputLine(20, "10:00:00 INFO polling"))
    assert found.at_ms == 1
    assert reader.flush() == []


def test_long_trace_keeps_its_ends_and_its_root_cause() -> None:
    frames = "\n".join(["\tat org.apache.Filter.next(Filter.java:1)"] * 300)
    (exception,) = exceptions_in(f"java.lang.Error: first\n{frames}\nCaused by: {JAVA}\n{frames}\n\t... 3 more")
    assert len(exception.text) <= TEXT_LENGTH_MAX
    assert exception.text.startswith("java.lang.Error: first")
    assert "Caused by: java.lang.NumberFormatException" in exception.text
    assert "Billing.java:16" in exception.text
    assert exception.text.endswith("... 3 more")


def test_long_type_and_message_are_cut() -> None:
    (exception,) = exceptions_in(PYTHON.replace("KeyError: 'CHF'", f"{'E' * 500}: {'x' * 60_000}"))
    assert len(exception.type) == TYPE_LENGTH_MAX
    assert len(exception.message) == MESSAGE_LENGTH_MAX


def test_half_of_a_surrogate_pair_is_replaced() -> None:
    (exception,) = exceptions_in(json.dumps({"stack": NODE.replace("no amount", "\ud83d")}))
    assert exception.message == "\ufffd"


def test_stack_trace_in_a_quoted_response_is_only_a_message() -> None:
    (exception,) = exceptions_in(PYTHON.replace("KeyError: 'CHF'", f"Exception: {json.dumps({'trace': JAVA})}"))
    assert exception.language == "python"
