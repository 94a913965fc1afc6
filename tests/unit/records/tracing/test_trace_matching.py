"""Tests that a trace finds whole values in every format, and that its prefilters never hide a match."""

import json
from collections.abc import Iterator, Sequence
from pathlib import Path
from uuid import UUID

import pytest

from kafkalab import Lab
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.compression import Codec
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress, automatic, open_format
from kafkalab.records.formats.registry import registry_at
from kafkalab.records.reading.scan import PartitionScan
from kafkalab.records.record import Headers, ListedRecord
from kafkalab.records.search.filters import Filter
from kafkalab.records.tracing.matching import ValueMatcher, sieve_for
from kafkalab.records.tracing.values import WholeValue, is_correlation_header
from tests.unit.records.test_scan import MemoryLogs

ID = "3f2b8c1e-7a54-4d09-9b1c-5e6f7a8b9c0d"
TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736"
AVRO = {
    "type": "record",
    "name": "Order",
    "fields": [
        {"name": "id", "type": "string"},
        {"name": "number", "type": "long"},
        {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["NEW", "PAID"]}},
        {"name": "day", "type": {"type": "int", "logicalType": "date"}},
        {"name": "price", "type": "double"},
    ],
}
PROTO = """syntax = "proto3";
enum State { NEW = 0; PAID = 1; }
message Order { string id = 1; int64 number = 2; State state = 3; sint32 change = 4; fixed64 serial = 5; bytes token = 6; }
"""
ORDER = {"id": ID, "number": 10212, "state": "PAID"}
OTHER = {"id": "other", "number": 110212, "state": "NEW"}
CASES = {
    "AVRO": (json.dumps(AVRO), ORDER | {"day": "2026-03-01", "price": 12.5}, OTHER | {"day": "2026-03-02", "price": 112.5}),
    "PROTOBUF": (PROTO, ORDER | {"change": -300, "serial": 70000, "token": "/v8AAQ=="}, OTHER | {"change": 300, "serial": 170000}),
}


def found(value: str, records: Sequence[Record], decoder: Decoder | None = None, field: str = "") -> dict[int, tuple[str, ...]]:
    """Search the records as a trace does, with and without compression. Return the matching fields by offset."""
    results = []
    for codec in (Codec.NONE, Codec.LZ4):
        whole = WholeValue(value)
        matcher = ValueMatcher(whole, field, decoder or Decoder("t"))
        wanted = matcher.prefiltered(Filter(lambda record, matcher=matcher: bool(matcher.matches(record))), sieve_for(whole))
        logs = MemoryLogs([build_batch([record], base_offset=offset, codec=codec) for offset, record in enumerate(records)])
        # The small fetches let the matcher use what it has learned about a schema.
        steps = PartitionScan(logs, 0, range(len(records)), wanted, backwards=False, fetch_bytes=1).steps()
        results.append({record.offset: matcher.matches(record) for *_, record in steps if record})
    assert results[0] == results[1]
    return results[0]


def record(value: bytes | None, key: bytes | None = None, headers: Headers = ()) -> Record:
    return Record(0, 0, key, value, headers)


@pytest.mark.parametrize(
    ("value", "holding", "others"),
    [
        ("7", ["7", "order 7.", "a,7,b", "/orders/7", "order:7"], ["17", "70", "7.5", "1.7", "-7", "ORD-7", "7_a", "10:7", "7:30"]),
        ("ORD-1", ["(ORD-1)", "ORD-1이 도착"], ["ORD-12", "ORD-1-2", "XORD-1", "ord-1"]),
        ("café", ["un café"], ["cafés", "cafe"]),
        ("a/b<c", ["a/b<c"], ["a/b<cd"]),
    ],
)
def test_only_whole_values_match(value: str, holding: list[str], others: list[str]) -> None:
    for encode in (str, lambda text: json.dumps({"text": text}).replace("/", "\\/").replace("<", "\\u003C")):
        assert list(found(value, [record(encode(text).encode()) for text in holding + others])) == list(range(len(holding)))


def test_matches_name_their_fields_and_can_be_limited_to_one() -> None:
    value = b'{"orderId": 7, "7": 1, "items": [{"count": 7}, {"count": 17}]}'
    records = [record(value, (7).to_bytes(8), (("order-id", b"7"), ("empty", None))), record(None)]
    assert found("7", records) == {0: ("key", "value.orderId", "value.items.count", "headers.order-id")}
    assert found("7", records, field="order_id") == {0: ("value.orderId", "headers.order-id")}
    assert found("7", records, field="key") == {0: ("key",)}
    assert found("7", records, field="total") == {}


def test_trace_headers_match_by_their_trace_id() -> None:
    parents = [f"00-{TRACE_ID}-00f067aa0ba902b{hop}-01" for hop in (1, 2)]
    headers = [("traceparent", parents[0]), ("traceparent", parents[1]), ("b3", f"{TRACE_ID}-e457b5a2e4d86bd1-1"), ("b3", "0")]
    records = [record(None, headers=((name, text.encode()),)) for name, text in headers]
    assert list(found(parents[0], records)) == list(found(TRACE_ID, records)) == [0, 1, 2]
    assert [is_correlation_header(name) for name in ("b3", "kafka_correlationId", "X-Request-ID", "ce_id")] == [True, True, True, False]


def test_binary_ids_match_as_hex_and_as_uuids() -> None:
    records = [record(None, headers=(("kafka_correlationId", UUID(ID).bytes),))]
    assert list(found(UUID(ID).bytes.hex(" "), records)) == list(found(ID, records)) == [0]


def test_the_position_in_a_dead_letters_headers_is_not_a_match() -> None:
    headers = tuple((f"__streams.errors.{name}", text) for name, text in (("topic", b"orders"), ("offset", b"7"), ("exception", b"Boom")))
    assert found("7", [record(None, headers=headers)]) == {}
    assert list(found("Boom", [record(None, headers=headers)])) == [0]


def test_message_pack_is_decoded() -> None:
    encode = open_format(FormatChoice(FormatKind.MESSAGE_PACK)).encode
    records = [record(encode(json.dumps(order))) for order in (OTHER, ORDER)]
    assert found("10212", records) == {1: ("value.number",)}


@pytest.fixture(scope="module")
def registry() -> Iterator[RegistryAddress]:
    with Lab(brokers=1, controllers=1, combined=True, schema_registry=True) as lab:
        yield RegistryAddress(lab.schema_registry_url, cluster_id=lab.cluster_id)


@pytest.mark.integration
@pytest.mark.parametrize("schema_place", ["prefix", "header", "file"])
@pytest.mark.parametrize("language", CASES)
def test_every_field_of_a_schema_is_found(registry: RegistryAddress, tmp_path: Path, language: str, schema_place: str) -> None:
    schema, order, other = CASES[language]
    schema_id = registry_at(registry).request("POST", f"/subjects/{language}/versions", {"schema": schema, "schemaType": language})["id"]
    choice = FormatChoice(FormatKind.REGISTRY, registry=registry, schema_id=schema_id)
    decoder = Decoder("t", value_format=automatic(registry, "t", "value"))
    if schema_place == "file":
        path = tmp_path / ("order.avsc" if language == "AVRO" else "order.proto")
        path.write_text(schema, encoding="utf-8")
        choice = FormatChoice(FormatKind(language.lower()), schema_file=str(path))
        decoder = Decoder("t", value_format=choice)
    values = [open_format(choice).encode(json.dumps(each)) for each in (other, order, other, order)]
    size = 5 if language == "AVRO" else 6
    in_header = schema_place == "header"
    records = [record(value[size:], headers=(("__value_schema_id", value[:size]),)) if in_header else record(value) for value in values]
    for name, value in order.items():
        assert found(str(value), records, decoder) == dict.fromkeys((1, 3), (f"value.{name}",))


@pytest.mark.integration
def test_a_record_that_cannot_be_decoded_is_searched_as_bytes(registry: RegistryAddress) -> None:
    # The length before the id is the letter H.
    values = [b"\0\0\0\x7f\x7f\x48" + ID.encode() + b"a\xff", b"\xff\xfe " + ID.encode() + b"\0", b"\xff" + ID.encode() + b"0\xff"]
    decoder = Decoder("t", value_format=automatic(registry, "t", "value"))
    assert list(found(ID, [record(value) for value in values], decoder)) == [0, 1]


def test_only_ids_whose_last_part_is_the_value_are_suggested() -> None:
    text = r'{"a": "LR-63", "b": "see eu.order_63.", "c": "LR-163 LR-630 LR-63-1 1.63 -63", "d": "x\nLR-63"}'
    assert WholeValue("63").ids_in(text) == ["LR-63", "eu.order_63"]


def test_a_field_of_json_inside_a_string_is_found():
    value = json.dumps({"payload": json.dumps({"order_id": "ORD-7", "city": "서울"})}).encode()
    assert found("ORD-7", [Record(0, 0, None, value)], field="orderId") == {0: ("value.payload.order_id",)}
    assert found("서울", [Record(0, 0, None, value)]) == {0: ("value.payload.city",)}


def test_each_undecodable_record_counts_once():
    matcher = ValueMatcher(WholeValue("ORD-7"), "", Decoder("t"))
    broken = b"\x1f\x8b\x08 broken \xff"
    records = [(broken, broken), (None, b"\0\0\0\0\x63\x0aORD-7\xff"), (None, b"ORD-7"), (None, b"\xff\xfe")]
    for _ in range(2):
        for offset, (key, value) in enumerate(records):
            matcher.matches(ListedRecord("t", 0, offset, 0, key, value))
    assert matcher.undecodable == 2
