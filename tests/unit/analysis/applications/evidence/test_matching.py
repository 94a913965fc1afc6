"""Tests for finding the fetched records that fit an exception."""

import json

import pytest

from kafkalab.analysis.applications.evidence.contents import contents_of
from kafkalab.analysis.applications.evidence.matching import find_match
from kafkalab.analysis.telemetry.evidence import CodeLocation, PrintedException, RecordPosition
from kafkalab.engine.record.batch import Record

ORDER = {"id": "ORD-1", "number": 500, "currency": "EUR", "seat_count": 2, "address": {"city": "Oslo"}, "items": [{"sku": "a"}]}


def order(*without, **changes):
    return json.dumps({name: value for name, value in (ORDER | changes).items() if name not in without}).encode()


def records(values, start=0):
    return [contents_of(RecordPosition("orders", 0, n), Record(n, 0, b"k", value)) for n, value in enumerate(values, start)]


def match(headline, values, statement="", earlier=()):
    kind, _, message = headline.partition(": ")
    source = tuple(statement.split("\n"))
    location = CodeLocation("billing.py", len(source), "charge", source_start=1, source=source)
    return find_match(PrintedException(kind, message, "python", location), records(values), records(earlier, -20))


def offsets(found):
    return [position.offset for position in found.records]


CONCLUSIVE = [
    ("KeyError: 'CHF'", "", order(currency="CHF"), "value", "currency"),
    ('ValueError: can\'t convert "12,50"', "", order(price="12,50"), "value", "price"),
    ("panic: order ORD-77 has no customer", "", order(id="ORD-77"), "value", "id"),
    ("KeyError: 'seat_count'", "", order("seat_count"), "missing-field", "seat_count"),
    ("KeyError: 'sku'", "", order(items=[{"sku": "a"}, {}]), "missing-field", "sku"),
    (
        "ValidationError: 1 error for Order\nseat_count\n  Field required [type=missing]",
        "",
        order("seat_count"),
        "missing-field",
        "seat_count",
    ),
    (
        "TypeError: Cannot read properties of undefined (reading 'city')",
        "ship(order.address.city)",
        order("address"),
        "missing-field",
        "address",
    ),
    (
        "AttributeError: 'NoneType' object has no attribute 'upper'",
        'o["currency"].upper()',
        order(currency=None),
        "missing-field",
        "currency",
    ),
    ("AttributeError: 'NoneType' object has no attribute 'decode'", "message.value().decode()", None, "missing-field", ""),
    (
        'NullPointerException: Cannot invoke "java.lang.Integer.intValue()" because the return value of "Order.getSeatCount()" is null',
        "",
        order("seat_count"),
        "missing-field",
        "seat_count",
    ),
    ("JSONDecodeError: Expecting value: line 1 column 1 (char 0)", "", b"oops", "format", ""),
    ("UnicodeDecodeError: 'utf-8' codec can't decode byte 0xff", "", b"\xff", "format", ""),
]


@pytest.mark.parametrize(("headline", "statement", "culprit", "evidence", "field"), CONCLUSIVE)
def test_evidence_singles_out_a_record(headline, statement, culprit, evidence, field):
    found = match(headline, [order(), culprit, order()], statement)
    assert offsets(found) == [1]
    assert found.is_conclusive
    assert found.evidence == evidence
    assert found.field == field


@pytest.mark.parametrize(("headline", "statement"), [case[:2] for case in CONCLUSIVE])
def test_the_same_exceptions_match_no_ordinary_record(headline, statement):
    assert match(headline, [order(), order(id="ORD-2")], statement) is None


@pytest.mark.parametrize(
    ("headline", "statement", "odd"),
    [
        ("HTTPError: 503 Server Error", "", order(number=503)),
        ("RuntimeError: the payment FAILED", "", order(status="FAILED")),
        ("ValueError: currency is required", "", order("currency")),
        ("TypeError: unsupported operand type(s) for *: 'NoneType' and 'int'", 'o.get("seat_count") * price', order("seat_count")),
    ],
)
def test_a_word_that_merely_occurs_is_only_a_clue(headline, statement, odd):
    found = match(headline, [order(), odd], statement)
    assert offsets(found) == [1]
    assert not found.is_conclusive


@pytest.mark.parametrize(
    ("headline", "statement", "innocent"),
    [
        ("ConnectionError: refused", 'post(order.get("address"))', order("address")),
        ("TypeError: Cannot read properties of undefined (reading 'city')", "users[order.id].city", order(address={})),
        ("KeyError: 'currency'", "", order(currency=None)),
        ("KeyError: 'DATABASE_URL'", "", order("currency")),
        ("TimeoutError: timed out", "", b"oops"),
    ],
)
def test_an_unusual_record_that_does_not_fit_is_not_blamed(headline, statement, innocent):
    assert match(headline, [order(), innocent], statement) is None


def test_evidence_that_points_at_different_records_names_none():
    assert match("KeyError: 'currency'", [order("currency"), order(note="currency")]) is None


def test_several_values_narrow_each_other():
    values = [order(currency="CHF"), order(currency="CHF", id="ORD-9"), order(id="ORD-9")]
    assert offsets(match("ValueError: 'CHF' is not accepted for ORD-9", values)) == [1]


def test_earlier_records_show_that_a_field_is_usual():
    assert match("KeyError: 'currency'", [order("currency")]) is None
    assert offsets(match("KeyError: 'currency'", [order("currency")], earlier=[order()])) == [0]


def test_a_parse_error_is_not_blamed_on_a_topic_that_never_holds_json():
    assert not match("JSONDecodeError: Expecting value", [b"plain text"]).is_conclusive


def test_a_value_is_found_inside_a_binary_record():
    assert offsets(match("ValueError: 'ORD-77'", [b"\x00\x01ORD-76\xff", b"\x00\x01ORD-77\xff"])) == [1]


def test_deeply_nested_json_is_not_an_error():
    assert match("KeyError: 'id'", [b"[" * 100_000]) is None
