"""Tests for recognizing the wrapper of a dead letter, and for comparing a value with a topic's values."""

import base64
import json

import pytest

from kafkalab.analysis.dead_letters import Origin, guessed_topic
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice, FormatKind, open_format
from kafkalab.records.record import ListedRecord
from kafkalab.records.writing.value_kinds import FieldMismatch, SchemaIdMismatch, UsualValues
from kafkalab.records.writing.wrappers import find_wrapper

ORDER = '{"id":"Zoë","total":99999999999999.990,"count":12345678901234567890}'
ORDER_BASE64 = base64.b64encode(ORDER.encode()).decode()
PLAIN = Decoder("any")


def record(value, topic="orders-dlq", key=None, headers=()):
    content = json.dumps(value) if isinstance(value, dict) else value
    return ListedRecord(topic, 0, 0, 0, key, content.encode() if isinstance(content, str) else content, headers)


def usual(*values, decoder=PLAIN):
    return UsualValues("orders", [record(value, "orders") for value in values], decoder)


def unwrapped(letter, target=None, decoder=PLAIN):
    return find_wrapper(letter, decoder).original(letter, target or usual())


def avro(folder, name, fields):
    path = folder / f"{name}.avsc"
    path.write_text(
        json.dumps({"type": "record", "name": name, "fields": [{"name": n, "type": t} for n, t in fields.items()]}), encoding="utf-8"
    )
    return FormatChoice(FormatKind.AVRO, str(path))


@pytest.mark.parametrize(
    "value",
    [
        {"originalMessage": ORDER, "errorMessage": "timeout"},
        {"OriginalValue": ORDER_BASE64, "OriginalTopic": "orders"},
        {"payload_base64": ORDER_BASE64, "error": {"type": "Timeout", "message": "late"}},
        {"message": "timeout", "payload": ORDER, "cause": "timeout"},
        {"failedEvent": {"type": "Buffer", "data": list(ORDER.encode())}, "reason": "timeout"},
        {"originalMessage": {"key": None, "value": ORDER, "offset": "3"}, "error": "timeout"},
        f'{{"original_payload": {ORDER}, "stackTrace": "at Main"}}',
    ],
)
def test_the_original_keeps_its_digits_and_letters(value):
    assert unwrapped(record(value)).value == ORDER.encode()


@pytest.mark.parametrize(
    "wrapper", ['{"payload": ORIGINAL , "error": "x"}', '{"error": "x", "record": {"key": null, "value": ORIGINAL, "offset": 3}}']
)
@pytest.mark.parametrize("original", ['{"tag": "a", "tag":"\\u00e9\\/",\n "total": 1E2}', '[ {"tag": 1, "tag": 2} ]'])
def test_embedded_json_keeps_its_bytes(wrapper, original):
    assert unwrapped(record(wrapper.replace("ORIGINAL", original))).value == original.encode()


def test_a_repeated_header_of_the_original_is_kept():
    letter = record('{"payload": {}, "error": "x", "headers": {"via": "web", "via": "api"}}')
    assert unwrapped(letter).headers == (("via", b"web"), ("via", b"api"))


@pytest.mark.parametrize(
    "position",
    [
        {"originalTopic": "orders", "originalPartition": 2, "originalOffset": 7},
        {"topic": "orders", "partition": 2, "offset": "7"},
        {"metadata": {"source_topic": "orders", "source_partition": 2, "source_offset": 7}},
    ],
)
def test_the_wrapper_gives_the_origin(position):
    letter = record({"value": ORDER, "errorMessage": "timeout", **position}, "parked")
    assert find_wrapper(letter, PLAIN).letter.origin == Origin("orders", 2, 7)


@pytest.mark.parametrize(
    ("topic", "value"),
    [
        ("replies", {"payload": {"id": 1}, "error": "declined"}),
        ("outbox", {"payload": {"id": 1}, "topic": "orders"}),
        ("orders-dlq", {"payload": {"id": 1}, "topic": "orders", "error": None}),
        ("orders-dlq", {"id": 1, "value": 30, "error": "declined"}),
        ("orders-dlq", {"message": "It failed", "error": "declined"}),
        ("orders-dlq", {"originalMessage": "Hello", "translation": "Hallo"}),
        ("orders", {"originalMessage": ORDER, "error": "timeout", "originalTopic": "orders"}),
        ("orders-dlq", "[1]"),
        ("orders-dlq", None),
    ],
)
def test_other_values_are_not_wrappers(topic, value):
    assert find_wrapper(record(value, topic), PLAIN) is None


@pytest.mark.parametrize("text", ["test", "12345678", "shipping", "not base64"])
def test_a_text_is_not_mistaken_for_base64(text):
    assert unwrapped(record({"originalValue": text, "error": "x"})).value == text.encode()


@pytest.mark.parametrize(
    ("fields", "own_key", "key"),
    [({}, b"own", b"own"), ({"originalKey": "k-1"}, b"own", b"k-1"), ({"key": 7}, (7).to_bytes(8), (7).to_bytes(8))],
)
def test_the_key_comes_from_the_wrapper_if_it_has_one(fields, own_key, key):
    assert unwrapped(record({"payload": ORDER, "error": "x", **fields}, key=own_key)).key == key


def test_the_headers_do_not_name_the_type_of_the_wrapper():
    letter = record({"payload": ORDER, "error": "x", "headers": {"tenant": "acme"}}, headers=(("__TypeId__", b"Wrapper"), ("trace", b"1")))
    assert unwrapped(letter).headers == (("trace", b"1"), ("tenant", b"acme"))


@pytest.mark.parametrize(
    ("kind", "shown", "value"),
    [
        ("string", ORDER, ORDER.encode()),
        ("bytes", ORDER.encode().decode("latin-1"), ORDER.encode()),
        ("bytes", "\0\xff\x02", b"\0\xff\x02"),
    ],
)
def test_an_avro_wrapper_holds_a_string_or_bytes(tmp_path, kind, shown, value):
    choice = avro(tmp_path, "Failure", {"originalValue": kind, "errorMessage": "string"})
    content = open_format(choice).encode(json.dumps({"originalValue": shown, "errorMessage": "timeout"}))
    assert unwrapped(record(content), decoder=Decoder("orders-dlq", value_format=choice)).value == value


def test_json_is_encoded_with_the_schema_of_the_target(tmp_path):
    choice = avro(tmp_path, "Order", {"id": "long"})
    encode = open_format(choice).encode
    target = usual(encode('{"id": 1}'), decoder=Decoder("orders", value_format=choice))
    assert unwrapped(record({"original": {"id": 2**60 + 1}, "error": "x"}), target).value == encode(f'{{"id": {2**60 + 1}}}')


def test_json_that_would_lose_a_field_to_the_schema_is_not_encoded(tmp_path):
    choice = avro(tmp_path, "Order", {"id": "long"})
    target = usual(open_format(choice).encode('{"id": 1}'), decoder=Decoder("orders", value_format=choice))
    assert target.with_schema(b'{"id": 1, "coupon": "A"}') is None


def test_optional_fields_are_no_mismatch():
    assert usual({"id": 1}, {"id": 2, "coupon": "A"}, {"id": 3, "note": ""}).mismatch(b'{"id": 4, "coupon": "B", "note": ""}', ()) is None


def test_missing_and_unknown_fields_are_named(snapshot):
    mismatch = usual({"id": 1, "total": 2}, {"id": 2, "total": 3, "coupon": "A"}).mismatch(b'{"id": 4, "sum": 1}', ())
    assert mismatch == FieldMismatch("orders", frozenset({"sum"}), frozenset({"total"}))
    assert mismatch.text == snapshot


@pytest.mark.parametrize(("schema_id", "mismatch"), [(1, None), (3, SchemaIdMismatch("orders", "3", ("1", "2")))])
def test_a_schema_that_no_recent_value_has_is_a_mismatch(schema_id, mismatch):
    def framed(number):
        return b"\0" + number.to_bytes(4) + b"\x0aorder"

    assert usual(framed(1), framed(2)).mismatch(framed(schema_id), ()) == mismatch


@pytest.mark.parametrize(
    ("topic", "headers", "guess"),
    [
        ("dlq", [("source", b"orders")], "orders"),
        ("parked", [("source", b"orders"), ("error", b"timeout")], "orders"),
        ("audit", [("source", b"orders")], ""),
        ("orders-dlq", [("source", b"web")], "orders"),
        ("orders-dlq", [("source", b"payments")], ""),
    ],
)
def test_a_source_header_counts_if_it_names_a_topic(topic, headers, guess):
    assert guessed_topic(topic, headers, {"orders", "payments"}) == guess


@pytest.mark.parametrize("name", ["original_value_hex", "original_value_b64", "payload"])
def test_hex_digits_are_not_taken_for_base64(name):
    assert unwrapped(record({name: b'{"id":1}'.hex(), "error": "timeout"})).value == b'{"id":1}'


@pytest.mark.parametrize(("own_key", "sent_key"), [(b"orders", None), (b"orders-2-7", None), (b"orders-7", b"orders-7"), (b"o-7", b"o-7")])
def test_a_key_that_only_names_the_origin_is_left_out(own_key, sent_key):
    value = {"payload": ORDER, "error": "timeout", "topic": "orders", "partition": 2, "offset": 7}
    assert unwrapped(record(value, key=own_key)).key == sent_key


def test_the_error_can_be_in_the_metadata():
    value = {"originalMessage": ORDER, "metadata": {"originalTopic": "orders", "reason": "timeout"}}
    assert find_wrapper(record(value), PLAIN).letter.error == "timeout"
