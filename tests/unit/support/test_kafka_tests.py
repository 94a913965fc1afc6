"""Tests for the bookkeeping of make kafka-tests."""

import pytest

from tests.conformance.kafka_tests.not_passing import Entry, Reason, entry_of, matches, problem_of, read_table
from tests.conformance.kafka_tests.outcomes import Outcome, Outcomes, Status

TEST = "shop.api.OrderTest#testRefund"
LISTED = Entry(Reason.JAVA_OBJECTS, "It reads a gauge", "OrderTest", "no gauge")


@pytest.mark.parametrize("pattern", ["OrderTest", "shop.api.OrderTest", "OrderTest#testRefund", "Order*#*Refund", "shop.*", "*"])
def test_a_pattern_names_a_class_or_a_method(pattern):
    assert matches(TEST, pattern)


@pytest.mark.parametrize("pattern", ["derTest", "Order", "OrderTest#testRef", "testRefund"])
def test_a_part_of_a_name_does_not_match(pattern):
    assert not matches(TEST, pattern)


def test_the_first_matching_entry_counts():
    assert entry_of(TEST, [LISTED._replace(pattern="CartTest"), LISTED, LISTED._replace(pattern="*")]) is LISTED


@pytest.mark.parametrize(
    ("status", "message", "entry", "is_expected"),
    [
        (Status.PASSED, "", None, True),
        (Status.PASSED, "", LISTED, False),
        (Status.FAILED, "Error: no gauge", None, False),
        (Status.FAILED, "Error: no gauge", LISTED, True),
        (Status.FAILED, "Error: no gauge\nexpected 1, but was 2", LISTED, False),
        (Status.FAILED, "expected 1, but was 2", LISTED._replace(error=None), True),
        (Status.NO_CLUSTER, "", LISTED, True),
    ],
)
def test_an_outcome_must_agree_with_the_table(status, message, entry, is_expected):
    assert (problem_of(Outcome(TEST, status, message), entry) is None) == is_expected


def test_the_table_lists_each_pattern_once():
    patterns = [entry.pattern for entry in read_table()]
    assert len(patterns) == len(set(patterns))


def test_a_run_resumes_after_a_half_written_outcome(tmp_path):
    path = tmp_path / "outcomes.jsonl"
    first = Outcome(TEST, Status.PASSED)
    second = Outcome("shop.api.CartTest#testEmpty", Status.FAILED, "one\ntwo")
    Outcomes(path).add(first)
    with path.open("a", encoding="utf-8") as file:
        file.write('{"test": "shop.a')
    resumed = Outcomes(path)
    resumed.keep_only({TEST})
    resumed.add(second)
    assert list(Outcomes(path).by_test.values()) == [first, second]
