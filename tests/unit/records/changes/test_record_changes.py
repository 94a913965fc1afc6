"""Tests the comparison of two records, and of the two states in a change event."""

import json

import pytest

from kafkalab.records.changes.comparing import COMPARED_MAX, LISTED_MAX, compare_before_and_after, compare_records
from kafkalab.records.changes.results import SourcedRecord
from kafkalab.records.reading.query import RecordQuery
from tests.unit.records.table.samples import UNKNOWN_SCHEMA, records_of


def sourced(value, **fields):
    return SourcedRecord(*records_of([value], **fields), RecordQuery("", "t"))


def listed(changes):
    return [(field.name, field.old.text or field.old.kind, field.new.text or field.new.kind) for field in changes.changed]


def changed(old, new):
    return listed(compare_records(sourced(old), sourced(new)))


@pytest.mark.parametrize(
    ("old", "new"),
    [("10.5", "10.50"), ("1", "true"), ("1", '"1"'), ("9007199254740992", "9007199254740993"), ("null", "0"), ("[]", "{}")],
)
def test_values_are_the_same_only_if_their_json_is(old, new):
    assert changed(f'{{"x": {old}, "y": {old}}}', f'{{"y": {old}, "x": {new}}}') == [("x", old, new)]


def test_missing_differs_from_null():
    assert changed({"a": None}, {"b": None}) == [("b", "missing", "null"), ("a", "null", "missing")]


def test_nested_fields_have_the_paths_of_filters():
    changes = compare_records(sourced({"items": [{"a b": 1}], "n": 1}), sourced({"items": [{"a b": 2}, 3], "n": 1}))
    assert [field.path for field in changes.changed] == ['value.items[0]."a b"', "value.items[1]"]
    assert [field.path for field in changes.same] == ["value.n", "key"]


def test_a_string_of_json_stays_a_string():
    assert [name for name, *_ in changed({"payload": '{"a": 1}'}, {"payload": '{"a": 2}'})] == ["payload"]


def test_keys_headers_and_tombstones_are_compared():
    changes = compare_records(sourced({"a": 1}, key=b"x"), sourced(None, key=b"y", headers=(("by", b"me"),)))
    assert listed(changes) == [("value", '{"a": 1}', "null"), ("key", '"x"', '"y"'), ("headers.by", "missing", '"me"')]


def test_undecodable_values_are_compared_as_bytes():
    damaged = b"\x1f\x8b\x08\x00" + UNKNOWN_SCHEMA
    assert changed(damaged, damaged) == []
    assert changed(damaged, damaged + b"\0") == [("value", "undecodable", "undecodable")]


def test_long_texts_are_shown_from_where_they_differ():
    [(_, old, new)] = changed({"note": "a" * 5000 + "old"}, {"note": "a" * 5000 + "new"})
    assert (old[-4:], new[-4:]) == ('old"', 'new"')


def test_a_number_is_a_time_only_if_its_name_says_so():
    changes = compare_records(sourced({}), sourced({"updated_at": 1_700_000_000_123_000, "id": 1_700_000_000_123}))
    assert [field.new.time_ms for field in changes.changed] == [1_700_000_000_123, None]


@pytest.mark.parametrize("wrap", [lambda event: event, lambda event: {"schema": {}, "payload": event}])
def test_a_change_event_compares_before_with_after(wrap):
    def of(before, after):
        return listed(compare_before_and_after(sourced(wrap({"before": before, "after": after, "op": "u"}))))

    assert of({"id": 1, "status": "NEW"}, {"id": 1, "status": "PAID"}) == [("status", '"NEW"', '"PAID"')]
    assert of(None, {"id": 1}) == [("id", "missing", "1")]
    assert of({"id": 1}, None) == [("id", "1", "missing")]


def test_other_records_are_not_change_events():
    assert [compare_before_and_after(sourced(value)) for value in ({"after": {}}, "text", None)] == [None] * 3


def test_two_change_events_list_before_last():
    events = ({"before": {"n": number}, "after": {"n": number + 1}} for number in (1, 2))
    assert [name for name, *_ in changed(*events)] == ["after.n", "before.n"]


def test_a_huge_or_deep_value_is_compared_within_limits():
    changes = compare_records(sourced([0] * (COMPARED_MAX + 1)), sourced([1] * (COMPARED_MAX + 1)))
    assert (len(changes.changed), changes.changed_count, changes.is_partial) == (LISTED_MAX, COMPARED_MAX, True)
    assert len(changed(*("[" * 300 + json.dumps(number) + "]" * 300 for number in (1, 2)))) == 1
