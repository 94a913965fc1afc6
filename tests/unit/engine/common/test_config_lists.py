"""Tests for comma-separated config values."""

import pytest

from kafkalab.engine.common.config.lists import edited_list, list_items, split_like_java


@pytest.mark.parametrize(("text", "items"), [("a,b,,", ["a", "b"]), (",a,,b", ["", "a", "", "b"]), (",", []), ("", [""])])
def test_only_the_empty_items_at_the_end_are_dropped(text, items):
    assert split_like_java(text) == items


@pytest.mark.parametrize(("text", "items"), [(" b , a,b", ("b", "a")), ("a,", ("a", "")), (" ", ())])
def test_a_list_config_loses_duplicates_but_not_empty_items(text, items):
    assert list_items(text) == items


@pytest.mark.parametrize(("items", "appends", "result"), [("c,a,", True, "a,b,c"), (",", True, "a,b"), ("x,a,", False, "b")])
def test_items_are_appended_and_subtracted(items, appends, result):
    assert edited_list("a,b", items, appends=appends) == result
