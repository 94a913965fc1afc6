"""Tests for what a program's last lines say about its end."""

import pytest

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.output.final_errors import final_error
from kafkalab.analysis.output.later_lines import last_line_after
from kafkalab.analysis.output.repeats import repeating_warning
from kafkalab.analysis.telemetry.runs import OutputLine

MAVEN_EXIT = """[INFO] BUILD FAILURE
[ERROR] Failed to execute goal a:b:1:run (default-cli) on project shop: Process terminated with exit code: 1 -> [Help 1]
[ERROR]
[ERROR] To see the full stack trace of the errors, re-run Maven with the -e switch.
[ERROR]
[ERROR]"""
PORT_IN_USE = """***************************
APPLICATION FAILED TO START
***************************

Description:

Web server failed to start. Port 8080 was already in use.

Action:

Stop the process that is listening on port 8080.
"""
IN_MODULE = 'Traceback (most recent call last):\n  File "/shop/a.py", line 3, in <module>\nKeyError: 1'
JAVA = "java.lang.IllegalStateException: no\n\tat shop.App.main(App.java:3)"


def lines_of(text, stream="stdout"):
    return [OutputLine(0.0, line, stream) for line in text.split("\n")]


def exceptions_in(text):
    reader = ExceptionReader()
    found = [each for line in lines_of(text) for each in reader.feed(line)]
    return [each.exception for each in (*found, *reader.flush())]


@pytest.mark.parametrize(
    ("text", "is_caught", "ends_thread"),
    [
        (IN_MODULE, False, False),
        (f"ERROR:root:skipping\n{IN_MODULE}", True, False),
        (IN_MODULE.replace("<module>", "handle"), True, False),
        (IN_MODULE.replace("<module>", "_bootstrap_inner"), False, True),
        (JAVA, True, False),
        (f'Exception in thread "main" {JAVA}', False, False),
        (f'Exception in thread "pool-1" {JAVA}', False, True),
    ],
)
def test_who_has_printed_an_exception(text, is_caught, ends_thread):
    (exception,) = exceptions_in(text)
    assert exception.is_caught is is_caught
    assert exception.ends_thread is ends_thread


@pytest.mark.parametrize(
    ("after", "stream", "expected"), [("charged 5", "stdout", "charged 5"), ("charged 5", "stderr", None), (MAVEN_EXIT, "stdout", None)]
)
def test_the_last_line_after_an_exception(after, stream, expected):
    (exception,) = exceptions_in(JAVA)
    line = last_line_after(exception, 0.0, [*lines_of(f"charged 3\n{JAVA}"), *lines_of(after, stream)])
    assert (line and line.text) == expected


@pytest.mark.parametrize(
    "package", ["org.apache.kafka", "o.apache.kafka", "o.a.kafka", "o.a.k", "org.springframework.kafka", "o.springframework.kafka", "o.s.k"]
)
def test_a_line_of_a_kafka_library_does_not_count_however_its_logger_is_abbreviated(package):
    (exception,) = exceptions_in(JAVA)
    closing = f"INFO 23643 --- [ntainer#0-0-C-1] {package}.common.metrics.Metrics    : Metrics reporters closed"
    assert last_line_after(exception, 0.0, lines_of(f"{JAVA}\n{closing}")) is None


def test_springs_description_of_a_failed_start_is_an_error():
    (error,) = exceptions_in(PORT_IN_USE + MAVEN_EXIT)
    assert error.message == "Web server failed to start. Port 8080 was already in use."


@pytest.mark.parametrize("tool", [MAVEN_EXIT, "make: *** [Makefile:2: run] Error 1", "exit status 1"])
def test_the_programs_explanation_outranks_the_tools_notice(tool):
    found = final_error([*lines_of("The price list is empty", "stderr"), *lines_of(tool)])
    assert found.exception.message == "The price list is empty"


def test_a_bare_level_is_not_a_repeating_warning():
    assert repeating_warning(lines_of(MAVEN_EXIT), 0.0) is None
