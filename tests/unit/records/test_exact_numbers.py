"""Tests for displaying, copying and comparing the numbers and times in a record."""

import pytest

from kafkalab.engine.record.batch import Record
from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.previews import detail_of, json_of
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.expressions import compile_expression
from kafkalab.records.search.syntax import FilterError
from tests.unit.records.test_filters import NOW_MS, found

SPELLINGS = ["10.50", "0.1234567890123456789", "88888888888888.88", "1e400", "-0", "1E-7", "123456789012345678901234567890"]


def matching(condition, values):
    """Return the values that satisfy a condition on ``value.x``. Each value is given as JSON."""
    return [values[offset] for offset in found(condition, [Record(0, 0, None, f'{{"x":{value}}}'.encode()) for value in values])]


def test_tree_indented_json_and_copy_have_the_digits_of_the_record():
    value = f"[{','.join(SPELLINGS)}]"
    record = ListedRecord("t", 0, 0, 0, value.encode(), value.encode())
    shown = detail_of(record, Decoder("t")).value
    assert [node.text for node in shown.tree.children] == SPELLINGS
    assert "".join(shown.pretty.split()) == value
    assert f'"key":{value},"value":{value}' in json_of(record, Decoder("t"))


@pytest.mark.parametrize("spelling", SPELLINGS)
def test_the_condition_from_a_fields_menu_finds_its_record(spelling):
    assert matching(f"value.x = {spelling}", SPELLINGS) == [spelling]


@pytest.mark.parametrize(
    ("condition", "fitting", "others"),
    [
        ("= 88888888888888.88", ["88888888888888.880", '"88888888888888.88"'], ["88888888888888.87", "88888888888888.875"]),
        ("> 0.1", ["0.10000000000000000001", '"0.10000000000000000001"', "1e400", "Infinity"], ["0.1", "0.100", "NaN", "true"]),
        ("< 1e-400", ["0", "1e-401"], ["1e-399"]),
        ("> 1,000", ["1000.01", '"2000"', '"1E+4"'], ["10.5", "9", '"9"', '"many"']),
        (">= 1_000", ["1000"], ["999"]),
        ("> 1e3", ["1001"], ["2"]),
        ("> .5", ["0.6"], ["0.4"]),
        ("> 007", ["10", '"010"'], ["6"]),
        ('> "100"', ["101", '"1000"', '"abc"'], ["99", '"99"', '"2019-01-01"']),
        ("= 0", ["-0", "0.0", '"0E-18"'], ['"0e12"', '"000"', "false"]),
        ("= 007", ['"007"'], ['"7"']),
        ("= 0e12", ['"0e12"'], ['"0e13"']),
        ('= "10.5"', ['"10.5"', "10.50"], ['"10.50"']),
        ("= 1,000", ["1000", '"1,000"'], ["1"]),
        ("contains 10.50", ["10.50"], ["10.5"]),
        ("< m", ['"a"'], ['"z"', "5", '"5"', '"2019-01-01"']),
        ('> "1.2.3"', ['"1.3.0"'], ['"1.2.0"', "5"]),
        # NOW_MS is 2027-01-15T08:00:00Z.
        (
            "> -2h",
            ['"2027-01-15T07:00:00Z"', '"2027-01-15 16:00:00+09:00"', '"Fri, 15 Jan 2027 07:00:00 GMT"', '"9999-12-31"'],
            ['"2019-01-01T00:00:00Z"', '"2027-01-15T14:00:00+09:00[Asia/Seoul]"', '"unknown"', "5", '"0001-01-01"', '"2027-13-45"'],
        ),
        ('> "2 hours ago"', [f"{NOW_MS}", f"{NOW_MS // 1000}.5", f'"{NOW_MS}000"', f"{NOW_MS}000000"], ["1500000000", '"unknown"']),
        (f"< {NOW_MS}", ['"2027-01-15T07:59:59.999999999Z"', "5"], ['"2027-01-15T08:00:00Z"']),
        ("> 2027-01-15T08:00:00.000001Z", ['"2027-01-15T08:00:00.000002Z"'], ['"2027-01-15T08:00:00.000001Z"']),
        ("= 2027-01-15T08:00:00Z", ['"2027-01-15T17:00:00.000+09:00"', f"{NOW_MS}"], ['"2027-01-15T08:00:01Z"']),
        ('= "2027-01-15T08:00:00Z"', ['"2027-01-15T08:00:00Z"'], ['"2027-01-15T08:00:00.000Z"']),
        ("< 1965-03", ['"1965-02-28"'], ['"1965-03-01"']),
        (">= 2026-03-01", ['"2026-03-01"', '"2.3.2026"', '"2026/03/01 9:00"'], ['"28.2.2026"']),
        ("> 9:30", ['"13:50:07.000"'], ['"09:29:59"']),
        ("> 5s", ['"10s"', '"5.000000001s"', '"1 min"'], ['"900ms"']),
        ("= now", ['"now"'], ['"later"']),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_field_is_compared_by_its_type(condition, fitting, others):
    assert matching(f"value.x {condition}", fitting + others) == fitting


@pytest.mark.parametrize("text", ["1,5", "10k", "$10", "-2hh", "2026-13-45", "1.2.3", "now-ish"])
def test_a_mistyped_number_or_time_is_rejected(text):
    with pytest.raises(FilterError, match="neither a number nor a time"):
        found(f"value.x > {text}")


def test_a_decimal_comma_is_not_dropped_from_a_size():
    with pytest.raises(FilterError, match="with a number"):
        found("size > 1,5")


@pytest.mark.parametrize(
    ("condition", "fitting", "other"),
    [
        ("sum(value.x) = 0.3", "[0.1, 0.2]", "[0.30000000000000004]"),
        ("sum(value.x) > 1e30", "[1e30, 0.001]", '[1e30, "a"]'),
        ("avg(value.x) = 0.15", "[0.1, 0.2]", "[]"),
        ("max(value.x) = 10", '["9", "10"]', "[]"),
        ("min(value.x) = a", '["b", "a"]', '["a", 1]'),
        ("abs(value.x) = 1.50", "-1.5", "-1.50000000000000000001"),
        ("ceil(value.x) = 2", "1.00000000000000000001", "1e999999999"),
        ("floor(value.x) = 0", "0.99999999999999999999", "1.0"),
        ("type(value.x) = number", "1.5", '"1.5"'),
        ('to_string(value.x) = "1.50"', "1.50", "1.5"),
        ("to_number(value.x) > 0.1", '"0.10000000000000000001"', '"0.1"'),
        ("max_by(value.x, &p) contains big", '[{"p": 1.5}, {"p": 2.5, "big": 1}]', '[{"p": 3.5}, {"p": 2.5, "big": 1}]'),
        ("value.x[?p == `0.1`].p > 0", '[{"p": 0.10}]', '[{"p": 0.10000000000000000001}]'),
        ("value.x[?p > `0.1`].p > 0", '[{"p": 0.10000000000000000001}]', '[{"p": 0.1}]'),
    ],
)
def test_jmespath_computes_exactly(condition, fitting, other):
    assert matching(condition, [fitting, other]) == [fitting]


def test_the_float_of_a_binary_format_is_compared_by_its_shown_digits():
    assert len(compile_expression("value[?@ == `0.1`]")({"value": [0.1, 0.2]})) == 1


@pytest.mark.parametrize("total", ["10", "10.50"])
def test_a_repeated_name_is_shown_and_copied_each_time(total):
    value = f'{{"order":{{"tag":"new","tag":"paid"}},"total":{total}}}'
    record = ListedRecord("t", 0, 0, 0, None, value.encode(), ())
    assert f'"value":{value}' in json_of(record, Decoder("t"))
    content = detail_of(record, Decoder("t")).value
    assert "".join(content.pretty.split()) == value
    assert [(node.name, node.text) for node in content.tree.children[0].children] == [("tag", '"new"'), ("tag", '"paid"')]
