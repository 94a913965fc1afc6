"""Tests for the choice of the fields that preview a traced record, from the record's bytes."""

import json
from pathlib import Path

import pytest

from kafkalab.analysis.trace.previews import SHOWN_MAX, PreviewField, previews_of
from kafkalab.analysis.trace.results import TracedField
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice, FormatKind, open_format
from kafkalab.records.record import ListedRecord
from kafkalab.records.tracing.fields import CHARACTERS_MAX, fields_of

TRACED = "o-1"


def record(
    value: object, headers: dict[str, str] | None = None, key: bytes | None = b"o-1", choice: FormatChoice | None = None
) -> tuple[TracedField, ...]:
    content = value if value is None or isinstance(value, bytes) else json.dumps(value).encode()
    listed = ListedRecord("events", 0, 0, 0, key, content, tuple((name, text.encode()) for name, text in (headers or {}).items()))
    decoder = Decoder("events", value_format=choice or FormatChoice())
    return fields_of(listed, decoder.decode(listed, "key"), decoder.decode(listed, "value"), None)


def previews(*records: tuple[TracedField, ...]) -> list[list[tuple[str, str]]]:
    return [[(field.name, field.text) for field in preview] for preview in previews_of(TRACED, records)]


def leads(*records: tuple[TracedField, ...]) -> list[tuple[str, str]]:
    return [preview[0] for preview in previews(*records)]


def test_the_field_that_differs_leads_whatever_its_name() -> None:
    first, second = (record({"a": TRACED, "b": "EUR", "c": 12, "d": word}) for word in ("승인", "거절"))
    assert previews_of(TRACED, (first, second))[1] == (PreviewField("d", "거절", True), PreviewField("b", "EUR"), PreviewField("c", "12"))


def test_the_reason_that_only_one_record_has_precedes_what_all_share() -> None:
    paid = record({"currency": "EUR", "ok": True})
    declined = record({"currency": "EUR", "reason": "the card has expired", "ok": False})
    assert [name for name, _ in previews(paid, declined, paid)[1]] == ["ok", "reason", "currency"]


def test_a_numeric_status_precedes_a_constant_word() -> None:
    assert leads(record({"currency": "EUR", "code": 200}), record({"currency": "EUR", "code": 402})) == [("code", "200"), ("code", "402")]


@pytest.mark.parametrize(
    "noise",
    [
        ("2026-03-01T10:00:00.120Z", "2026-03-01 10:00:01"),
        (1772359200120, 1772359201.5),
        ("3f2b8c1e-7a54-4d09-9b1c-5e6f7a8b9c0d", "evt-aaaaaaaa-bbbb-4ccc-9ddd-eeeeeeeeeeee"),
        ("01HQ3K5Z8X9W2V7T6R4M1N0PBC", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"),
        (None, ""),
    ],
)
def test_noise_is_left_out(noise: tuple[object, object]) -> None:
    assert previews(*(record({"x": value, "total": 5}) for value in noise)) == [[("total", "5")]] * 2


def test_a_record_with_only_the_traced_value_shows_it() -> None:
    assert previews(record({"order": TRACED})) == [[("order", TRACED)]]


@pytest.mark.parametrize("wrap", [dict, json.dumps], ids=["object", "JSON in a string"])
def test_an_envelope_is_not_named(wrap: type) -> None:
    records = (record({"source": "shop", "payload": wrap({"order": {"state": state}})}) for state in ("PAID", "REFUNDED"))
    assert leads(*records) == [("state", "PAID"), ("state", "REFUNDED")]


def test_fields_with_the_same_name_keep_their_parents() -> None:
    change = record({"before": {"state": "NEW"}, "after": {"state": "PAID"}}, {"state": "sent"})
    assert previews(change) == [[("before.state", "NEW"), ("after.state", "PAID"), ("headers.state", "sent")]]


def test_a_wrapper_that_is_the_event_type_is_named() -> None:
    records = (record({kind: {"total": 5}}) for kind in ("Charged", "Refunded"))
    assert leads(*records) == [("Charged.total", "5"), ("Refunded.total", "5")]


def test_an_event_type_in_a_header_leads_without_its_package() -> None:
    records = (record({"total": 5}, {"__TypeId__": f"com.example.shop.v1.events.Payment{kind}"}) for kind in ("Taken", "Declined"))
    assert leads(*records) == [("__TypeId__", "…PaymentTaken"), ("__TypeId__", "…PaymentDeclined")]


def test_a_header_that_repeats_the_value_is_shown_once() -> None:
    assert previews(record({"type": "Paid", "try": 1}, {"ce_type": "Paid", "version": "1"})) == [
        [("type", "Paid"), ("try", "1"), ("version", "1")]
    ]


@pytest.mark.parametrize(
    ("kind", "suffix", "schema"),
    [
        (FormatKind.AVRO, ".avsc", '{"type": "record", "name": "shop.NAME", "fields": [{"name": "id", "type": "string"}]}'),
        pytest.param(
            FormatKind.PROTOBUF, ".proto", 'syntax = "proto3"; package shop; message NAME { string id = 1; }', marks=pytest.mark.integration
        ),
    ],
)
def test_the_schema_name_tells_equal_data_apart(tmp_path: Path, kind: FormatKind, suffix: str, schema: str) -> None:
    records = []
    for name in ("Paid", "Declined"):
        path = (tmp_path / name).with_suffix(suffix)
        path.write_text(schema.replace("NAME", name), encoding="utf-8")
        choice = FormatChoice(kind, str(path))
        records.append(record(open_format(choice).encode(json.dumps({"id": TRACED})), choice=choice))
    assert previews(*records) == [[("schema", "Paid")], [("schema", "Declined")]]


def test_numbers_keep_their_digits_and_text_stays_text() -> None:
    (preview,) = previews(record(b'{"a": 10.50, "b": 99999999999999999999.99, "c": 1E+400, "d": "007", "e": "true", "f": "<b>x</b>"}'))
    assert dict(preview) == {"a": "10.50", "b": "99999999999999999999.99", "c": "1E+400", "d": '"007"', "e": '"true"', "f": "<b>x</b>"}


def test_plain_text_is_shown_from_where_the_records_differ() -> None:
    records = (record(f'<?xml version="1.0"?><order id="o-1"><state>{state}</state></order>'.encode()) for state in ("PAID", "DECLINED"))
    assert leads(*records) == [("", "…PAID</state></order>"), ("", "…DECLINED</state></order>")]


@pytest.mark.parametrize(("content", "words"), [(b"\0\0\0\0\2\6o-1\x10DECLINED", "DECLINED"), (b"\xff\xfeword" + b"\xff" * 40, "")])
def test_binary_data_has_its_size_and_only_plausible_words(content: bytes, words: str) -> None:
    assert previews_of(TRACED, (record(content),)) == ((PreviewField("", words, binary_bytes=len(content)),),)


@pytest.mark.parametrize(
    "value",
    [b"x" * 2_000_000, {"f" * 999 + str(n): "v" * 999 for n in range(999)}, {str(n): n for n in range(9_999)}, b"[" * 900 + b"]" * 900],
    ids=["text", "long fields", "many fields", "deep"],
)
def test_a_huge_value_has_a_small_preview(value: object) -> None:
    fields = record(value)
    assert sum(len(field.text) + len("".join(field.path)) for field in fields) < 2 * CHARACTERS_MAX
    assert len(previews(fields)[0]) <= SHOWN_MAX


def test_a_status_after_a_long_list_is_found() -> None:
    assert leads(record({"items": [{"quantity": n} for n in range(5_000)], "state": "PAID"})) == [("state", "PAID")]
