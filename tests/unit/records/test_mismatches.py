"""Tests for the typos that show only when a filter is compared with records."""

import json

import pytest

from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice, FormatKind, open_format
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.mismatches import Evidence
from kafkalab.records.search.syntax import FilterError, parse

ORDER = {
    "total": 5,
    "order_id": 1,
    "item1": 0,
    "x": 0,
    "status": "PAID",
    "coupon": None,
    "gift": True,
    "mode": "None",
    "price": "1.50",
    "items": [{"sku": "A"}],
    "tags": ["a"],
    "notes": [],
    "customer": {"id": 3, "name": "kim"},
    "at": "2023-01-01T00:00:00.000Z",
}
AVRO = {
    "type": "record",
    "name": "Payment",
    "fields": [
        {"name": "paymentStatus", "type": "string"},
        {"name": "labels", "type": {"type": "map", "values": "string"}},
        {
            "name": "event",
            "type": [
                {"type": "record", "name": "Paid", "fields": [{"name": "cents", "type": "int"}]},
                {"type": "record", "name": "Refunded", "fields": [{"name": "reason", "type": "string"}]},
            ],
        },
    ],
}
PROTOBUF = """syntax = "proto3";
message Payment { string payment_status = 1; map<string, string> labels = 2; Event event = 3; }
message Event { int32 cents = 1; Refund Refunded = 2; }
message Refund { string reason = 1; }"""


def record(value):
    return ListedRecord("orders", 0, 0, 0, b'{"id": 1001}', json.dumps(value).encode(), (("trace.source", b"web"),))


def typo(text, latest=None, older=(), decoder=None):
    latest = [record(ORDER), record("text"), record(None)] if latest is None else latest
    evidence = Evidence(decoder or Decoder("orders"), latest, lambda wanted: next(filter(wanted.test, [*older, *latest]), None), 0)
    try:
        evidence.check(parse(text))
    except FilterError as error:
        return error.args[0]
    return None


@pytest.mark.parametrize(
    ("text", "suggestion"),
    {
        "value.totl < 0": "value.total",
        "value.toatl != 0": "value.total",
        "value.orderId = 1": "value.order_id",
        "value.custmer.name = kim": "value.customer",
        "value.items[0].SKU = A": "value.items[*].sku",
        "value.items.sku = A": "value.items[*].sku",
        "length(value.itmes) > 0": "value.items",
        "headers.trace-source = web": "headers.trace.source",
        "value.name = kim": "value.customer.name",
        "value.customer.status contains P": "value.status",
        "value.items.length > 1": "length(value.items)",
        "value.customer = kim": "value.customer.name",
        'value.customer != "kim"': "value.customer.name",
        "value.items = A": "value.items[*].sku",
        "key = 1001": "key.id",
        "value.coupon != NULL": "null",
        "value.coupon = None": "null",
        "value = nil": "null",
        "value.gift = True": "true",
        'value.at = "2023-01-01T00:00:00Z"': "2023-01-01T00:00:00Z",
    }.items(),
)
def test_the_right_spelling_is_suggested(text, suggestion):
    assert typo(text).values["nearest"] == suggestion


@pytest.mark.parametrize(
    "text",
    [
        *("value.total > value.limit", "value.total != value.totl", "value.total = $.total", "value.total > limit"),
        *("value.status > 5", "value.gift > 0", "value.total.net = 1", "value.customer[0].id = 3", "value.tags.first = a"),
    ],
)
def test_a_comparison_that_cannot_hold_is_rejected(text):
    assert typo(text) is not None


@pytest.mark.parametrize(
    "text",
    [
        *(f"{field} = 1" for field in ("value.total", "value.error", "value.item2", "value.y", "value.items[*].sku", "headers", "value")),
        *("value.coupon.id = 1", "value.notes = a", "value.notes[*].id = 1", "value.tags = b", "value.price > 2", "value.status > A"),
        *("value.mode = None", "value.status = NONE", "value.status = producer", "value contains NULL", "value.customer != null"),
        *("value.customer contains kim", """key = '{"id": 7}'""", "value.at > -2h", "value.at = 2023-01-01T00:00:00Z"),
        *('value.at = "2023-01-01T00:00:00.000Z"', 'value.at = "2024-01-01T00:00:00Z"', "headers.id = 1"),
    ],
)
def test_a_correct_filter_passes(text):
    assert typo(text) is None


@pytest.mark.parametrize(
    ("text", "doubted"),
    {
        "value.totl < 0": "value.totl",
        "value.name = kim": "value.name",
        "value.customer = kim": "value.customer",
        "value.items[0] = A": "value.items[0]",
        "value.customer[*] = A": "value.customer[*]",
        "value.total.net = 1": "value.total.net",
        "headers.trace.sorce = web": "headers.trace.sorce",
        "headers.trace.source > 1": "headers.trace.source",
        "key = 1001": "key",
        "value.coupon = None": "None",
        "value.status = value.limit": "value.limit",
        'value.at = "2023-01-01T00:00:00Z"': "value.at",
    }.items(),
)
def test_each_error_offers_a_spelling_that_passes(text, doubted):
    assert typo(text.replace(doubted, typo(text).values["text"])) is None


@pytest.mark.parametrize(
    ("text", "value"),
    {
        "value.name = kim": {"name": None},
        "value.customer = kim": {"customer": "lee"},
        "value.status > 5": {"status": 1},
        "value.total.net = 1": {"total": {"gross": 1}},
        "value.coupon = NULL": {"coupon": "NULL"},
    }.items(),
)
def test_an_older_record_refutes_a_suspicion(text, value):
    assert typo(text, older=[record(value)]) is None


@pytest.mark.parametrize("text", ["value.grid[].id = 1", "value.pairs[?value.grid.id == `1`].name = a"])
def test_a_path_through_nested_arrays_or_a_condition_passes(text):
    assert typo(text, [record({"grid": [[{"id": 1}]], "pairs": [{"name": "a", "value": {"grid": {"id": 1}}}]})]) is None


def test_plain_text_values_can_be_searched_for_a_field():
    plain = ListedRecord("orders", 0, 0, 0, None, b"first order", ())
    assert typo("value.customer = kim", [plain]) is None


def test_a_time_in_another_notation_is_found_in_an_older_record():
    assert typo('value.at = "2020-01-01T00:00:00Z"', older=[record({"at": 1577836800000})]) is not None


@pytest.fixture(params=[FormatKind.AVRO, pytest.param(FormatKind.PROTOBUF, marks=pytest.mark.integration)])
def schema_typo(request, tmp_path):
    is_avro = request.param is FormatKind.AVRO
    path = tmp_path / ("payment.avsc" if is_avro else "payment.proto")
    path.write_text(json.dumps(AVRO) if is_avro else PROTOBUF, encoding="utf-8")
    choice = FormatChoice(request.param, str(path))
    value = open_format(choice).encode('{"paymentStatus": "NEW", "labels": {"name": "a"}, "event": {"cents": 5}}')
    return lambda text: typo(text, [record(None)._replace(value=value)], decoder=Decoder("orders", value_format=choice))


def test_a_schema_excludes_a_name(schema_typo):
    assert schema_typo("value.status = NEW").values["field"] == "value.status"
    assert schema_typo("value.event.euros > 1").values["field"] == "value.event.euros"


def test_a_schema_allows_map_keys_and_fields_that_no_record_has(schema_typo):
    assert schema_typo("value.labels.region = eu") is None
    assert schema_typo("value.event.Refunded.reason = late") is None
    assert schema_typo('value."status" = NEW') is None


@pytest.mark.parametrize("text", ["value.order_id = key", "length(value.items) = value.total", "timestamp > value.at"])
def test_two_existing_fields_can_be_compared(text):
    assert typo(text) is None


def test_wording(snapshot):
    texts = ["value.totl < 0", "value.total.net = 1", "key = 1001", "value.status > 5", "value.coupon = None", "value.total > value.q"]
    assert [str(typo(text)) for text in (*texts, 'value.at = "2023-01-01T00:00:00Z"')] == snapshot
