"""Tests the pace at which a session steps until its application fails, and where it stops."""

from itertools import pairwise

import pytest

from kafkalab.analysis.stepping.lulls import PATIENCE_MS
from kafkalab.analysis.telemetry.evidence import OffsetRange, PrintedException, RecordPosition
from kafkalab.records.stepping.pacing import CATCH_UP_S, PAUSE_S_MAX, PAUSE_S_MIN, SLOWER_PAUSE_S_MAX, Pacing
from tests.unit.records.stepping.stage import TOPIC


def run(stage, rounds):
    for _ in range(rounds):
        stage.settle(1)
        stage.session.stop_at_failure()
        stage.session.step_if_due()


def print_error(stage, step):
    stage.session.history.take_lines([(stage.session.history.steps[step].delivered_ms + 1, "ERROR:root:no price")])


@pytest.fixture
def process(stage):
    stage.write("abcdef")
    stage.start_stepping().step_until_failure(None)
    return stage.start({0: 0})


def test_each_record_arrives_alone_and_after_a_pause(stage, process):
    run(stage, 100)
    assert [[record.offset for record in response] for response in process.responses] == [[offset] for offset in range(6)]
    steps = stage.session.history.steps
    assert all(later.delivered_ms - earlier.delivered_ms >= PAUSE_S_MAX * 1000 for earlier, later in pairwise(steps))
    result = stage.session.result(None)
    assert (result.is_stepping_until_failure, result.stepped_count, result.failure) == (True, 6, None)


def test_it_stops_at_an_error_and_then_finds_one_that_had_already_followed(stage, process):
    run_to(stage, process, 3)
    print_error(stage, 1)
    print_error(stage, 2)
    for offset in (1, 2):
        run(stage, 30)
        assert stage.session.result(None).failure.step.record.offset == offset
        assert process.offsets == [0, 1, 2]
        stage.session.step_until_failure(None)
    run(stage, 70)
    assert process.offsets == list(range(6))


@pytest.mark.parametrize(("printing_steps", "is_slow"), [(2, True), (1, False)], ids=["slow handler", "warming up"])
def test_a_handler_that_takes_long_for_the_first_records_gets_that_time_for_each(stage, process, printing_steps, is_slow):
    for count in range(1, printing_steps + 1):
        run_to(stage, process, count)
        stage.session.history.take_lines([(stage.session.history.steps[-1].delivered_ms + 1_200, "stored")])
    run_to(stage, process, 5)
    *first_gaps, later_gap = gaps_s(stage)
    assert min(first_gaps) > 1.2
    assert (later_gap > 1.2) is is_slow


def gaps_s(stage):
    return [(later.delivered_ms - earlier.delivered_ms) / 1000 for earlier, later in pairwise(stage.session.history.steps)]


def run_to(stage, process, count):
    while len(process.offsets) < count:
        run(stage, 1)
    run(stage, 1)


def test_a_pause_begins_at_its_record_after_time_to_catch_up(stage, process):
    stage.session.step_until_failure(2.0, (RecordPosition(TOPIC, 0, 4), RecordPosition(TOPIC, 1, 0)))
    run_to(stage, process, 6)
    _, second, third, catching_up, slow = gaps_s(stage)
    assert max(second, third) < 2.0 <= slow < CATCH_UP_S <= catching_up


def test_the_slow_steps_wait_while_the_commits_still_move(stage, process):
    stage.session.step_until_failure(2.0, (RecordPosition(TOPIC, 0, 4),))
    run_to(stage, process, 4)
    stage.session.history.take_commit(RecordPosition(TOPIC, 0, 2), stage.session.history.steps[-1].delivered_ms + 5_000)
    run_to(stage, process, 5)
    assert gaps_s(stage)[-1] >= 5 + CATCH_UP_S


def test_an_error_before_the_slow_steps_does_not_stop_them(stage, process):
    stage.session.step_until_failure(2.0, (RecordPosition(TOPIC, 0, 4),))
    for count in (2, 4, 5):
        run_to(stage, process, count)
        assert stage.session.failure is None
        print_error(stage, count - 1)
    run(stage, 30)
    assert stage.session.failure.step.record.offset == 4


def test_an_exit_before_the_slow_steps_is_the_failure(stage, process):
    stage.session.step_until_failure(2.0, (RecordPosition(TOPIC, 0, 4),))
    run_to(stage, process, 2)
    print_error(stage, 0)
    stage.session.history.take_exit(1, stage.session.history.steps[-1].delivered_ms + 10)
    run(stage, 1)
    assert (stage.session.failure.kind, stage.session.failure.step.record.offset) == ("exit", 1)


def test_the_next_step_waits_for_what_usually_follows_one(stage, process):
    for count in range(1, 5):
        run_to(stage, process, count)
        stage.session.history.take_write(RecordPosition("invoices", 0, count), 1, stage.session.history.steps[-1].delivered_ms + 5)
    run_to(stage, process, 6)
    *usual, waited = gaps_s(stage)[1:]
    assert max(usual) < PATIENCE_MS / 1000 <= waited
    (lull,) = stage.session.result(None).lulls
    assert [record.offset for record in lull.records] == [4]


def test_a_clean_exit_offers_no_slower_pass(stage, process):
    run_to(stage, process, 3)
    stage.session.history.take_exit(0, stage.session.history.steps[-1].delivered_ms + 300)
    run(stage, 1)
    assert stage.session.result(None).failure.slower_pause is None


def test_a_pause_stops_it(stage, process):
    run(stage, 5)
    stage.session.pause()
    run(stage, 30)
    assert process.offsets == [0]


@pytest.mark.parametrize(("count", "pause_s"), [(10, PAUSE_S_MAX), (1_000, 0.055), (1_000_000, PAUSE_S_MIN)])
def test_the_records_are_spread_over_about_a_minute(count, pause_s):
    pacing = Pacing(0)
    pacing.take_step(None, count)
    assert pacing.pause_s == pytest.approx(pause_s)
    assert pacing.slower_pause_s > pause_s


def test_the_slowest_pass_offers_no_other():
    pacing = Pacing(0, SLOWER_PAUSE_S_MAX)
    pacing.take_step(None, 3)
    assert pacing.slower_pause_s is None


def test_an_error_line_waits_for_the_stack_trace_of_its_task(stage, process):
    run_to(stage, process, 4)
    history = stage.session.history
    for step in history.steps:
        history.take_commit(RecordPosition(TOPIC, 0, step.record.offset + 1), step.delivered_ms + 1)
    print_error(stage, 3)
    run(stage, 5)
    history.take_exception(PrintedException("KeyError", "'email'", "python", text="asyncio/tasks.py"), 1, history.steps[3].delivered_ms + 2)
    run(stage, 30)
    assert process.offsets == [0, 1, 2, 3]
    assert stage.session.failure.records == (OffsetRange(TOPIC, 0, 0, 4),)
