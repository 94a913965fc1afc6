"""Tests reading the records that Spring says it has discarded."""

import pytest

from kafkalab.analysis.output.discards import RANGES_MAX, discarded_in
from kafkalab.analysis.telemetry.evidence import OffsetRange
from tests.support.printed_traces import exceptions_in

PRINTED = """\
2026-03-02T09:15:00.120Z ERROR 88 --- [#0-0-C-1] o.s.k.l.FallbackBatchErrorHandler : Records discarded: shop-orders-2@7,shop-orders-2@8

java.lang.IllegalStateException: no price
\tat shop.Prices.take(Prices.java:30) ~[classes/:na]
"""


def test_an_exception_has_the_records_of_its_log_line():
    (exception,) = exceptions_in(PRINTED)
    assert exception.discarded == (OffsetRange("shop-orders", 2, 7, 9),)


@pytest.mark.parametrize(
    ("records", "ranges"),
    [
        ("a-0@4,a-0@6,a-1@7", [("a", 0, 4, 5), ("a", 0, 6, 7), ("a", 1, 7, 8)]),
        ('a-0@4,a-0@5","level":"ERROR"}', [("a", 0, 4, 6)]),
        ("none", []),
    ],
)
def test_only_adjacent_records_form_a_range(records, ranges):
    assert list(discarded_in(f"Records discarded: {records}", may_be_cut=False)) == ranges


def test_the_last_offset_of_a_cut_line_is_not_trusted():
    assert discarded_in("Records discarded: a-0@123,a-0@12", may_be_cut=True) == (OffsetRange("a", 0, 123, 124),)


def test_the_number_of_ranges_is_limited():
    records = ",".join(f"a-0@{2 * number}" for number in range(200))
    assert len(discarded_in(f"Records discarded: {records}", may_be_cut=False)) == RANGES_MAX


@pytest.mark.parametrize("backoff", ["FixedBackOff{interval=0, currentAttempts=1, maxAttempts=0}", "none"])
def test_a_record_whose_backoff_is_exhausted_is_discarded(backoff):
    log_line = f"2026-03-02T09:15:00.120Z ERROR 88 --- [#0-0-C-1] o.s.k.l.DefaultErrorHandler : Backoff {backoff} exhausted for t-0@17"
    (exception,) = exceptions_in(log_line + PRINTED[PRINTED.index("\n") :])
    assert exception.discarded == (OffsetRange("t", 0, 17, 18),)
    assert exception.is_given_up


def test_a_programs_own_words_about_retries_discard_nothing():
    assert not discarded_in("Retries exhausted for t-0@17, sending it to t-dlt", may_be_cut=False)
