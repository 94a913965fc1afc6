"""Tests for showing the exception that wraps a root cause."""

import json

import pytest

from kafkalab.analysis.recording.contents import frame_without_contents
from kafkalab.analysis.recording.frames import RecordedFrame, encode_frame
from kafkalab.analysis.telemetry.applications import ApplicationKey
from tests.support.printed_traces import DOTNET, JAVA, NODE, PYTHON, exceptions_in
from tests.unit.analysis.applications.evidence.test_exceptions import REFUSED, Program

WRAPPER = "SetupError: no secret in tax.rates"


def java(*headings):
    return "".join(f"shop.{heading}\n\tat shop.Tax.load(Tax.java:3)\nCaused by: " for heading in headings) + JAVA


def json_entry(**fields):
    return json.dumps({"level": "error", "error": {"name": "SetupError", "message": "no secret in tax.rates", **fields}})


CHAINS = {
    "java": java(WRAPPER),
    "innermost": java("JobError: the job has ended", WRAPPER, "CallError"),
    "node": f"{WRAPPER}\n    at load (/app/tax.js:3:1)\nCaused by: {NODE}",
    "dotnet": f"Shop.{WRAPPER}\n ---> {DOTNET}",
    "dotnet-framework": f"Shop.{WRAPPER} ---> {DOTNET}",
    "json-fields": json_entry(cause={"name": "java.lang.NumberFormatException", "message": "bad amount"}),
    "json-stacks": json_entry(stack=f"{WRAPPER}\n    at load (/app/tax.js:3:1)", cause={"stack": NODE}),
    "python": f"{PYTHON}\n\nThe above exception was the direct cause of the following exception:\n\n"
    f'Traceback (most recent call last):\n  File "/app/tax.py", line 3, in load\n{WRAPPER}',
}


@pytest.mark.parametrize("name", CHAINS)
def test_a_wrapper_with_its_own_message_is_kept(name):
    (exception,) = exceptions_in(CHAINS[name])
    assert exception.wrapper == WRAPPER


@pytest.mark.parametrize(
    "message", ["null", "java.lang.NumberFormatException: bad amount", "Listener failed", "Listener method 'void on()' threw exception"]
)
def test_a_wrapper_that_adds_nothing_is_left_out(message):
    (exception,) = exceptions_in(java(f"CallError: {message}"))
    assert exception.wrapper == ""


def test_a_wrapper_is_shown_and_counts_as_record_contents(working, snapshot):
    Program(working).print(REFUSED._replace(wrapper=WRAPPER))
    working.run(2)
    assert working.summary.exceptions[0].explanation == snapshot
    frame = RecordedFrame([], {ApplicationKey("billing.py"): working.summary}, 0, 1)
    assert b"secret" not in encode_frame(frame_without_contents(frame))
