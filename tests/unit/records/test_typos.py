"""Tests for the checks that keep a typo in a filter from passing a test."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.records.search.syntax import Comparison, FilterError, parse, quote
from kafkalab.records.search.typos import find_typo


@pytest.mark.parametrize(
    ("text", "suggestion"),
    {
        "total < 0": "value.total",
        "$.total < 0": "value.total",
        ".total >= 0": "value.total",
        '"total" < 0': 'value."total"',
        "id = 7": "value.id",
        "items[*].sku != A": "value.items[*].sku",
        "vaule.total < 0": "value.total",
        "Value.total == 0": "value.total",
        "header.source = web": "headers.source",
        "ofset > 3": "offset",
        "not (total < 0)": "value.total",
        '"paid" and total < 0': "value.total",
        "length(items) > 3": "length(value.items)",
        "length(values.items) > 3": "length(value.items)",
    }.items(),
)
def test_an_unknown_field_is_a_likely_typo_with_a_suggestion(text, suggestion):
    typo = find_typo(text)
    assert typo.is_likely
    assert typo.error.args[0].values["nearest"] == suggestion


def test_an_unknown_field_next_to_a_known_one_is_rejected_with_a_suggestion():
    with pytest.raises(FilterError) as caught:
        find_typo("key = a and id=7")
    assert caught.value.args[0].values["nearest"] == "value.id"


@pytest.mark.parametrize(
    ("text", "proof"),
    {
        "total < 0": "value.total != null",
        "length(values.items) > 3": "value.items != null",
        "ofset > 3": "offset > 3",
        "level=error and user=kim": "value.level=error and value.user=kim",
        "coupon IS NULL": "",
    }.items(),
)
def test_the_filter_that_would_confirm_a_typo(text, proof):
    assert find_typo(text).proof == proof


def test_the_search_box_takes_an_unknown_field_as_text():
    assert parse("total < 0") == Comparison("", ":", "total < 0")


@pytest.mark.parametrize(
    "text",
    [
        *("level=error", "total<0", "name contains kim", "header.source:web", "value.total is null", "total => 0", "value.coupon"),
        *("status LIKE 'PA%'", "status IN ('PAID','NEW')", "coupon IS NULL", "customer->name = 'Bob'", 'select(.status == "PAID")'),
        *("$.items[?(@.sku=='B')]", "value.items[?sku=='B']", "$.coupon", "total BETWEEN 1 AND 5", '{"total": 5}', '"total": 5'),
        *("<b>bold</b>", "a -> b", "paid && late", "status eq 'PAID'", "items[ = 3"),
    ],
)
def test_text_that_may_be_a_comparison_is_only_doubted(text):
    assert not find_typo(text).is_likely


@pytest.mark.parametrize(
    "text",
    [
        *("", "timeout", "rock and roll", "error: timeout", "user:42", "13:50:07", "kim@example.com", "https://example.com/a?b=1"),
        *("AP8=", "AA==", "/total < 0/", "'total < 0'", "it's late", "NOT FOUND", "o-7", "key.account@example.com", "example.com:80"),
        *('value.note = "a and b < 0"', "length(sort(value.items)) > 1", "value.items[?qty > `1`].sku = A", "not key = a"),
    ],
)
def test_text_and_valid_filters_pass(text):
    assert find_typo(text) is None


@given(st.text('ab.$ =<"()[]:\\!', max_size=20))
def test_any_text_is_checked_cleanly_and_can_be_quoted(text):
    try:
        find_typo(text)
    except FilterError as error:
        assert str(error)
    assert find_typo(quote(text)) is None


def test_wording(snapshot):
    assert [str(find_typo(text).error) for text in ("total < 0", "0 > value.total", "value.total is null")] == snapshot
