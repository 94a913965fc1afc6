"""Tests that each fact is filed under the step that was delivered before it."""

import pytest

from kafkalab.analysis.stepping.history import FACTS_MAX, STEPS_MAX, StepHistory
from kafkalab.analysis.stepping.wording import fact_text, step_summary
from kafkalab.analysis.telemetry.evidence import CodeLocation, PrintedException, RecordPosition
from kafkalab.analysis.telemetry.stepping import SteppedRecord
from kafkalab.engine.common.ids import TopicPartition

ORDERS = TopicPartition("orders", 0)
TRACE = "java.lang.ArithmeticException: / by zero\n\tat shop.Billing.charge(Billing.java:42)"
DIVISION = PrintedException("java.lang.ArithmeticException", "/ by zero", "java", CodeLocation("shop/Billing.java", 42), TRACE)


def step(history, offset, delivered_ms=None):
    history.open(SteppedRecord(*ORDERS, offset, 0, None, "{}"), 1, {ORDERS: range(offset, offset + 1)})
    if delivered_ms is not None:
        history.take_delivery(ORDERS, range(offset, offset + 1), delivered_ms)


def kinds(history):
    return [[fact.kind for fact in each.facts] for each in history.steps]


@pytest.fixture
def history():
    history = StepHistory()
    step(history, 7, 1_000)
    return history


def test_a_fact_that_arrives_late_goes_to_the_step_of_its_time(history):
    step(history, 8, 2_000)
    history.take_lines([(1_500, "first"), (2_500, "second")])
    assert [[fact.text for fact in each.facts] for each in history.steps] == [["first"], ["second"]]


def test_a_write_whose_time_was_rounded_down_follows_its_step(history):
    step(history, 8, 2_000.6)
    history.take_write(RecordPosition("invoices", 0, 0), 1, 1_999)
    assert kinds(history) == [[], ["wrote"]]


def test_an_offset_that_is_sent_in_a_transaction_is_committed_at_its_end(history):
    history.take_commit(RecordPosition(*ORDERS, 8), 1_004)
    history.take_write(RecordPosition("invoices", 0, 0), 1, 1_009)
    history.take_transaction(1_002, 1_015, is_committed=True)
    assert kinds(history) == [["wrote", "committed"]]


def test_a_step_that_was_not_fetched_is_dropped_at_the_end(history):
    step(history, 8)
    history.drop_unfetched()
    assert [each.record.offset for each in history.steps] == [7]


def test_what_came_before_the_first_step_is_left_out(history):
    history.take_commit(RecordPosition(*ORDERS, 7), 900)
    assert kinds(history) == [[]]


def test_a_step_that_is_not_fetched_yet_gets_no_facts(history):
    step(history, 8)
    history.take_lines([(2_500, "still the first record")])
    assert kinds(history) == [["printed"], []]


def test_repeats_are_counted(history):
    for attempt in range(3):
        history.take_exception(DIVISION, 1, 1_010 + attempt)
        history.take_delivery(ORDERS, range(7, 8), 1_020 + attempt)
    assert [(fact.kind, fact.times) for fact in history.steps[0].facts] == [("exception", 3), ("fetched-again", 3)]


def test_log_lines_with_the_same_message_are_counted(history):
    history.take_lines((1_010, f"2026-03-01T10:00:0{second}.124Z  INFO 7 --- [main] shop.Billing : retrying") for second in range(3))
    assert [(fact.text, fact.times) for fact in history.steps[0].facts] == [("retrying", 3)]


def test_a_step_is_fetched_only_with_its_last_record():
    history = StepHistory()
    history.open(SteppedRecord(*ORDERS, 9, 0, None, "{}"), 10, {ORDERS: range(10)})
    history.take_delivery(ORDERS, range(9), 1_000)
    assert not history.steps[0].is_fetched
    history.take_delivery(ORDERS, range(9, 10), 1_100)
    assert history.steps[0].is_fetched


def test_a_record_that_is_stepped_again_after_a_restart_is_no_repeated_fetch(history):
    step(history, 7, 5_000)
    assert kinds(history) == [[], []]


@pytest.mark.parametrize("is_exception_first", [True, False])
def test_a_stack_trace_is_listed_once(history, is_exception_first):
    lines = [(1_010, text) for text in ("charging", *TRACE.splitlines(), "\tat left.Out(Out.java:1)")]
    if is_exception_first:
        history.take_exception(DIVISION, 1, 1_011)
    history.take_lines(lines)
    if not is_exception_first:
        history.take_exception(DIVISION, 1, 1_011)
    assert kinds(history) == [["printed", "exception"]]


def test_a_flood_does_not_push_out_the_exit(history):
    history.take_lines((1_010, f"line {number}") for number in range(FACTS_MAX + 5))
    for offset in range(FACTS_MAX + 2):
        history.take_commit(RecordPosition(*ORDERS, offset), 1_020)
    history.take_exit(1, 1_030)
    assert history.steps[0].omitted_facts == 7
    assert history.steps[0].facts[-1].kind == "exited"


def test_only_the_latest_steps_are_kept(history):
    for offset in range(8, 8 + STEPS_MAX):
        step(history, offset)
    assert history.steps[0].number == 2


def test_the_words(history, snapshot):
    history.take_lines([(1_004, "billing order A-20")])
    history.take_exception(DIVISION, 10, 1_009)
    history.take_delivery(ORDERS, range(7, 8), 1_500)
    history.take_write(RecordPosition("orders-dlt", 0, 0), 1, 5_600)
    history.take_commit(RecordPosition(*ORDERS, 8), 5_601)
    history.take_exit(1, 6_000)
    (only,) = history.steps
    assert [str(step_summary(only)), *(str(fact_text(only, fact)) for fact in only.facts)] == snapshot
