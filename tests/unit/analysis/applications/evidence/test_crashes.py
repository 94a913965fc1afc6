"""Tests for crashes that only the printed exception explains."""

import pytest

from kafkalab.analysis.findings.diagnoses.progress import CrashSkipsRecord, QuitsAfterBatch
from kafkalab.analysis.output.text_reader import read_text
from kafkalab.analysis.telemetry.findings import SkippedRange
from tests.unit.analysis.applications.evidence.test_exceptions import CHF, Program, problems, receive
from tests.unit.analysis.applications.test_crash_loop import restart

SHUTDOWN = "The streams client is going to shut down now."
HANDLED = "Failed to flush cache of store counts:"


def end_streams(world, *log_lines):
    world.client_id = "billing-StreamThread-1-consumer"
    program = Program(world)
    world.join()
    receive(world, "EUR", "EUR")
    world.run(1)
    for line in log_lines:
        program.print(read_text(f"ERROR {line}\njava.lang.ClassCastException: no String\n\tat shop.App.count(App.java:9)"))
    program.end(0)


@pytest.mark.parametrize(("lines", "state"), [([HANDLED, SHUTDOWN], "crashed"), ([SHUTDOWN, HANDLED], "crashed"), ([HANDLED], None)])
def test_an_error_that_shuts_down_streams_is_a_crash_despite_status_0(world, lines, state):
    end_streams(world, *lines)
    assert problems(world)[0].state == state


def test_the_status_does_not_call_a_shutdown_of_streams_a_clean_exit(world, snapshot):
    end_streams(world, SHUTDOWN)
    assert world.summary.status_reason == snapshot


def test_the_uncommitted_records_of_an_ended_stream_thread_are_lag(world):
    end_streams(world)
    assert world.summary.lag == 2


def crash_in_backlog(world, diagnosis, committed):
    world.diagnoses.append(diagnosis(world.cluster))
    program = Program(world)
    world.run(2)
    receive(world, "EUR", "CHF", "EUR")
    program.print(CHF)
    world.commit(committed)
    program.end(1)


def test_a_committed_record_in_a_backlog_counts_as_skipped(working):
    crash_in_backlog(working, CrashSkipsRecord, 22)
    assert working.findings["crash-skips-record"].skipped.ranges == (SkippedRange(0, 21, 22),)


def test_an_uncommitted_record_does_not_count_as_skipped(working):
    crash_in_backlog(working, CrashSkipsRecord, 21)
    assert "crash-skips-record" not in working.findings


def test_the_warning_ends_when_a_restart_passes_the_record_under_steady_traffic(working, monkeypatch):
    crash_in_backlog(working, QuitsAfterBatch, 21)
    restart(working, monkeypatch, 5000)
    receive(working, "EUR", "EUR")
    working.run(1)
    assert "quits-after-batch" in working.findings
    working.commit(24)
    working.run(1)
    assert "quits-after-batch" not in working.findings
