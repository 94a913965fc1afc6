"""Tests for what is reported of a flood of lines or exceptions."""

import pytest

from kafkalab.analysis.output.discards import RANGES_MAX
from kafkalab.analysis.telemetry.evidence import OffsetRange, PrintedException
from kafkalab.analysis.telemetry.runs import LINE_LENGTH_MAX, OutputLine
from kafkalab.cluster.runs.limits import EXCEPTIONS_MAX
from kafkalab.cluster.runs.reports import ReportedException
from kafkalab.runner.outbox import BURST_BYTES, BYTES_PER_S, KINDS_MAX, ExceptionOutbox, LineOutbox


def lines(count: int, prefix: str = "") -> list[OutputLine]:
    return [OutputLine(0.0, f"{prefix}{number}".ljust(999)) for number in range(count)]


def occurrence(kind: str, message: object = "") -> ReportedException:
    return ReportedException(0.0, PrintedException(kind, str(message), "python"))


def test_a_long_line_is_cut() -> None:
    outbox = LineOutbox()
    outbox.add([OutputLine(0.0, "x" * 64_000)])
    assert len(outbox.take(0.0)[0].text) == LINE_LENGTH_MAX


def test_a_flood_stays_within_the_budget_and_counts_what_is_left_out() -> None:
    outbox = LineOutbox()
    sent: list[OutputLine] = []
    for second in range(10):
        outbox.add(lines(300))
        sent += outbox.take(second)
    sent += outbox.take(12)
    assert len(sent) * 1_000 <= BURST_BYTES + 12 * BYTES_PER_S
    assert len(sent) * 1_000 + sum(line.omitted_bytes for line in sent) == 3_000 * 1_000
    assert sent[-1].text.strip() == "299"


def test_the_lines_before_an_exit_do_not_wait() -> None:
    outbox = LineOutbox()
    outbox.add(lines(300))
    outbox.take(0.0)
    outbox.add(lines(10, "trace "))
    assert outbox.take(0.0) == ()
    assert list(outbox.take(0.0, is_final=True)) == lines(10, "trace ")


def test_a_few_exceptions_are_sent_one_by_one() -> None:
    outbox = ExceptionOutbox()
    few = [occurrence("KeyError", number) for number in range(3)]
    outbox.add(few)
    assert outbox.take() == few


def test_a_flood_keeps_each_kind_and_its_latest_occurrence() -> None:
    outbox = ExceptionOutbox()
    outbox.add([occurrence("KeyError", "first"), occurrence("ValueError"), *(occurrence("KeyError", number) for number in range(99))])
    assert outbox.take() == [occurrence("ValueError"), occurrence("KeyError", 98)._replace(repeats=100)]


def test_kinds_that_do_not_fit_wait_for_the_next_report() -> None:
    outbox = ExceptionOutbox()
    kinds = [occurrence(f"Error{number}") for number in range(EXCEPTIONS_MAX + 2)]
    outbox.add(kinds)
    assert outbox.take() == kinds[:EXCEPTIONS_MAX]
    assert outbox.take() == kinds[EXCEPTIONS_MAX:]


def discard(offset: int) -> ReportedException:
    return ReportedException(0.0, PrintedException("Failed", "", "java", discarded=(OffsetRange("orders", 0, offset, offset + 1),)))


@pytest.mark.parametrize("step", [1, 2])
def test_a_flood_keeps_all_discarded_records(step) -> None:
    outbox = ExceptionOutbox()
    offsets = range(0, 300, step)
    outbox.add([*map(discard, offsets), occurrence("Failed")])
    taken = outbox.take()
    ranges = [each for reported in taken for each in reported.exception.discarded]
    assert [offset for each in ranges for offset in range(each.start_offset, each.end_offset)] == list(offsets)
    assert sum(each.repeats for each in taken) == len(offsets) + 1
    assert max(len(each.exception.discarded) for each in taken) <= RANGES_MAX


def test_dropping_a_kind_is_reported() -> None:
    losses = []
    outbox = ExceptionOutbox(lambda: losses.append(True))
    outbox.add([occurrence(f"Error{number}") for number in range(KINDS_MAX)])
    assert not losses
    outbox.add([occurrence("OneMore")])
    assert losses
