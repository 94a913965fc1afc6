"""Tests that a record is flagged as unusual only if the surrounding records are consistent with each other."""

import pytest

from kafkalab.analysis.applications.odd_records import find_odd_record
from kafkalab.engine.record.batch import Record

ORDER = b'{"amount": 5}'
AVRO = b"\0\0\0\0\7\2a"


def records_with(usual, **changes):
    records = [Record(offset, 0, b"key", usual, (("trace", b"1"),)) for offset in range(5)]
    records[2] = records[2]._replace(**changes)
    return records


@pytest.mark.parametrize(
    ("usual", "changes", "expected"),
    [
        (ORDER, {"value": b"{oops"}, "is not valid JSON"),
        (ORDER, {"value": b"[" * 50_000}, "is not valid JSON"),
        (ORDER, {"value": None}, "tombstone"),
        (ORDER, {"value": b""}, "empty value"),
        (ORDER, {"value": b"{}"}, "no “amount” field"),
        (rb'{"\ud800": 1}', {"value": b"{}"}, "no “?” field"),
        (ORDER, {"value": b'{"amount": "5"}'}, "is string instead of number"),
        (ORDER, {"key": None}, "has no key"),
        (ORDER, {"headers": ()}, "no “trace” header"),
        (AVRO, {"value": ORDER}, "no Schema Registry prefix"),
        (AVRO, {"value": b"\0\0\0\0\6\2a"}, "different schema ID"),
        (b"cafe", {"value": b"caf\xe9"}, "not valid UTF-8"),
        (b"cafe", {"value": b"x" * 20_000}, "20,000 bytes"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_the_difference_is_described(usual, changes, expected):
    odd = find_odd_record(records_with(usual, **changes), 2)
    assert odd.offset == 2 and expected in odd.description


@pytest.mark.parametrize(("usual", "value"), [(ORDER, b'{"amount": 1.5, "note": ""}'), (b"cafe", b"12"), (b"\x08\x01", b"\x08\xff\x01")])
def test_normal_variation_is_ignored(usual, value):
    assert find_odd_record(records_with(usual, value=value), 2) is None


def test_later_records_are_compared_only_by_format():
    assert find_odd_record(records_with(ORDER, value=b"{oops"), 0).offset == 2
    assert find_odd_record(records_with(ORDER, key=None), 0) is None
    assert find_odd_record(records_with(ORDER, value=b"{oops"), 3) is None


def test_a_mixed_topic_has_no_unusual_record():
    records = [Record(offset, 0, None, value) for offset, value in enumerate([ORDER, None, b"text"] * 3)]
    assert find_odd_record(records, 1) is None


@pytest.mark.parametrize("value", [b"", b"\x80\x01", b"\0\0\0\0\2"])
def test_data_with_its_schema_id_in_a_header_can_have_any_bytes(value):
    records = [record._replace(headers=(("__value_schema_id", AVRO[:5]),)) for record in records_with(b"d", value=value)]
    assert find_odd_record(records, 2) is None
