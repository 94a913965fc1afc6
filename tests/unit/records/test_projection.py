"""Columns of chosen fields."""

import pytest

from kafkalab.records.decoding import Decoder
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.projection import MISSING, UNDECODABLE, project
from kafkalab.records.search.syntax import FilterError


def record(value, key=None, headers=()):
    return ListedRecord("orders", 2, 7, 1000, key, value, headers)


def column(path, *values):
    return project([record(value) for value in values], [path], Decoder("orders"))[0]


def test_missing_null_and_undecodable_are_distinct():
    values = b'{"a": {"b": 1}}', b'{"a": {"b": null}}', b'{"a": null}', b"{}", None, b"words", b"\0\0\0\0\7\xff\xfe\xfd\xfc"
    assert column("value.a.b", *values) == [1, None, MISSING, MISSING, MISSING, MISSING, UNDECODABLE]
    assert column("value", None, b"words") == [None, "words"]


def test_numbers_keep_their_digits():
    spellings = ["10.50", "99999999999999.99", "1e400", "-0", "123456789012345678901234567890"]
    assert list(map(str, column("value.n", *(b'{"n": %s}' % text.encode() for text in spellings)))) == spellings


def test_each_path_gets_a_column():
    order = record(b'{"items": [{"sku": "A"}, {"sku": "B"}], "a b": 1}', b'{"id": 5}', (("trace.id", b"t1"), ("empty", None)))
    expected = {
        "key.id": 5,
        "value.items[-1].sku": "B",
        "value.items[2].sku": MISSING,
        "value.items[*].sku": ["A", "B"],
        "length(value.items)": 2,
        'value."a b"': 1,
        "headers.trace.id": "t1",
        "headers.empty": None,
        "headers.other": MISSING,
        "partition": 2,
        "offset": 7,
        "timestamp": 1000,
        "size": order.size_bytes,
    }
    assert project([order], list(expected), Decoder("orders")) == [[cell] for cell in expected.values()]


def test_only_a_path_into_a_string_opens_its_json():
    value = rb'{"payload": "{\"amount\": 1.50}"}'
    assert column("value.payload", value) == ['{"amount": 1.50}']
    assert str(column("value.payload.amount", value)[0]) == "1.50"


@pytest.mark.parametrize("path", ["", "status", "value.", "value.a[", "value.a = 1", "nothing(value.a)"])
def test_an_invalid_path_is_rejected_without_records(path):
    with pytest.raises(FilterError):
        project([], [path], Decoder("orders"))
