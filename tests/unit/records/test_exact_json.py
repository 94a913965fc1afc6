"""Tests for JSON handling that preserves numeric precision."""

import json
import pickle
from decimal import Decimal
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.records.exact_json import JsonError, Number, json_pieces, read_json, read_json_at, write_json

DATA = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False) | st.text(),
    lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner),
    max_leaves=12,
)


@pytest.mark.parametrize("spelling", ["10.50", "1e400", "1E-7", "-0", "-0.0", "0.0000001", "99999999999999.99", "9" * 60, "NaN"])
def test_a_number_keeps_its_spelling(spelling: str) -> None:
    text = f'{{"a": [{spelling}, 1], "b": {spelling}}}'
    assert write_json(read_json(text)) == text
    assert write_json(pickle.loads(pickle.dumps(read_json(text)))) == text
    assert write_json(read_json_at(f"x {spelling}", 1)[0]) == spelling


def test_numbers_compare_by_their_exact_value() -> None:
    assert read_json("10.50") == Decimal("10.5") == Number("1.05e1")
    assert read_json("99999999999999.99") > read_json("99999999999999.98")
    assert f"{Number('1e3')}" == "1e3"


@given(DATA)
def test_the_layouts_match_the_standard_library(data: Any) -> None:
    exact = read_json(json.dumps(data))
    assert "".join(json_pieces(exact)) == json.dumps(data, ensure_ascii=False)
    assert write_json(exact, compact=True) == json.dumps(data, ensure_ascii=False, separators=(",", ":"))
    assert write_json(exact, indent=2) == json.dumps(data, ensure_ascii=False, indent=2)


def test_any_depth_is_written() -> None:
    data: list[Any] = []
    for _ in range(50_000):
        data = [data]
    assert write_json(data) == "[" * 50_001 + "]" * 50_001


def test_values_are_read_one_after_another() -> None:
    assert read_json_at(' {"a": 1}\n[2]', 0) == ({"a": 1}, 10)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('{"a": 1\n "b": 2}', "line 2, column 2: expected a comma or a closing bracket"),
        ("{a: 1}", "column 2: expected a property name in double quotes"),
        ("[1] 2", "column 5: unexpected text"),
        ("", "expected a value"),
        ('"C:\\dir"', "this backslash does not begin a valid escape"),
        ("[1, NaN]", "column 5: JSON does not support NaN"),
        pytest.param("[" * 200_000, "nested too deeply", id="deep"),
        pytest.param("1" * 5000, "too many digits", id="long"),
        ("1e" + "9" * 30, "too many digits"),
    ],
)
def test_an_error_is_named_with_its_place(text: str, message: str) -> None:
    with pytest.raises(JsonError, match=message):
        read_json(text, allow_nan=False)
