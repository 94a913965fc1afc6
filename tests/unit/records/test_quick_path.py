"""The quick path, which decodes only the wanted fields, agrees with the full decoder on any data."""

import gzip
import json
from contextlib import suppress

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from kafkalab.engine.record.batch import Record
from kafkalab.records.decoding import Decoder
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, open_format
from kafkalab.records.formats.picking import UNREAD
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.projection import Absent, project
from tests.support.fakes.schema_registry import registry as registry
from tests.unit.records.test_filters import found

pytestmark = pytest.mark.integration


def avro_record(name, /, **fields):
    return {"type": "record", "name": name, "fields": [{"name": name, **field} for name, field in fields.items()]}


AVRO = avro_record(
    "Order",
    a={"type": "long", "default": 5},
    text={"type": ["null", "string"], "default": None},
    state={"type": {"type": "enum", "name": "State", "symbols": ["NEW", "PAID"]}, "default": "NEW"},
    choice={"type": ["null", "int", "string", avro_record("Part", a={"type": "float"})], "default": None},
    day={"type": {"type": "int", "logicalType": "date"}, "default": 0},
    at={"type": {"type": "long", "logicalType": "timestamp-micros"}, "default": 0},
    price={"type": {"type": "bytes", "logicalType": "decimal", "precision": 20, "scale": 2}, "default": "\0"},
    token={"type": {"type": "fixed", "name": "Token", "size": 2}, "default": "ab"},
    next={"type": ["null", "Order"], "default": None},
    items={"type": {"type": "array", "items": "Order"}, "default": []},
    tags={"type": {"type": "map", "values": "double"}, "default": {}},
    flag={"type": "boolean", "default": False},
    ratio={"type": "float", "default": 0.1},
)
PROTO = """syntax = "{syntax}";
import "google/protobuf/timestamp.proto";
import "google/protobuf/struct.proto";
enum State {{ NEW = 0; PAID = 1; }}
message Other {{ optional string a = 1; }}
message Order {{
  {label} int64 a = 1; optional string text = 2; {label} State state = 3;
  oneof choice {{ sint32 number = 4; Other part = 5; }}
  optional google.protobuf.Timestamp at = 6; {label} bytes token = 7; optional Order next = 8; repeated Order items = 9;
  map<string, double> tags = 10; {label} bool flag = 11; {label} float ratio = 12; optional google.protobuf.Struct extra = 13;
}}
"""
NAMES = ("a", "text", "state", "choice", "Part", "number", "part", "day", "at", "price", "token", "next", "items", "tags", "flag", "ratio")
STEPS = st.sampled_from([*(f".{name}" for name in NAMES), *[".next"] * 6, ".extra", ".이름", "[0]", "[*]", '."@unknown"'])
PATHS = st.lists(st.lists(STEPS, min_size=1, max_size=3).map(lambda steps: "value" + "".join(steps)), min_size=1, max_size=5)
TEXTS = st.text(max_size=4) | st.sampled_from(['{"a": 1.50}', "[-0]", "long " * 20])
COMMON = {
    "a": st.integers(-(2**63), 2**63 - 1),
    "text": TEXTS,
    "state": st.sampled_from(["NEW", "PAID"]),
    "at": st.sampled_from(["2026-03-01T13:50:07.000001Z", "1970-01-01T00:00:00Z"]),
    "tags": st.dictionaries(st.sampled_from(["a", "이름"]), st.floats()),
    "flag": st.booleans(),
    "ratio": st.floats(width=32),
}
AVRO_FIELDS = COMMON | {
    "choice": st.sampled_from([None, {"int": 3}, {"string": '{"a": 2}'}, {"Part": {"a": 0.1}}]),
    "day": st.integers(-(2**31), 2**31 - 1),
    "price": st.sampled_from(["10.50", "-99999999999999.99"]),
}
PROTO_FIELDS = COMMON | {"part": st.sampled_from([{}, {"a": "x"}]), "token": st.just("/v8="), "extra": st.just({"a": {"text": None}})}
JSON_LEAVES = st.sampled_from(["-0", "0", "10.50", "1e400", "-0.0", "1" * 30, "NaN", "null", "true", r'"\ud800"']) | TEXTS.map(json.dumps)
DAMAGE = st.lists(st.tuples(st.integers(0, 300), st.integers(0, 2), st.binary(max_size=2)), max_size=2) | st.just([])
SETTINGS = settings(max_examples=100, deadline=None, suppress_health_check=list(HealthCheck))


def orders(fields):
    def around(inner):
        return st.fixed_dictionaries({}, optional=fields | {"next": inner, "items": st.lists(inner, max_size=2)})

    return st.recursive(st.fixed_dictionaries({}, optional=fields), around, max_leaves=4)


def json_objects(inner):
    names = st.sampled_from(['"a"', '"next"', r'"\u0061"', '"text"', '"items"', '"이름"'])
    return st.lists(st.tuples(names, inner).map(": ".join), max_size=4).map(lambda members: "{" + ",".join(members) + "}")


JSON_TEXTS = json_objects(st.recursive(JSON_LEAVES, lambda inner: json_objects(inner) | inner.map("[{}]".format), max_leaves=6))


class FullDecoder(Decoder):
    def picker(self, side, paths):
        return None


def damaged(content, damage):
    for place, size, inserted in damage:
        at = place % (len(content) + 1)
        content = content[:at] + inserted + content[at + size :]
    return content


def decoders(choice):
    return Decoder("t", value_format=choice), FullDecoder("t", value_format=choice)


def assert_agreement(pair, contents, paths, headers=()):
    contents = [*contents, *(gzip.compress(content) for content in contents)]
    records = [Record(offset, 0, None, content, headers) for offset, content in enumerate(contents)]
    listed = [ListedRecord("t", 0, *record) for record in records]
    quick, full = pair

    def spelled(decoder):
        return [[cell if isinstance(cell, Absent) else write_json(cell) for cell in column] for column in project(listed, paths, decoder)]

    assert spelled(quick) == spelled(full)
    for text in (f"{paths[0]} > 0", f"{paths[0]} = null", f"{paths[0]} : a", f"{paths[0]} != {paths[-1]}"):
        assert found(text, records, quick) == found(text, records, full)


@SETTINGS
@given(JSON_TEXTS, DAMAGE, PATHS, st.sampled_from([FormatKind.AUTO, FormatKind.JSON, FormatKind.TEXT]))
def test_json(text, damage, paths, kind):
    assert_agreement(decoders(FormatChoice(kind)), [text.encode(), damaged(text.encode(), damage)], [*paths, "value.a", "value.next.a"])


@pytest.mark.parametrize(
    ("language", "schema", "texts"),
    [
        ("AVRO", json.dumps(AVRO), orders(AVRO_FIELDS).map(json.dumps)),
        ("PROTOBUF", PROTO.format(syntax="proto3", label=""), orders(PROTO_FIELDS).map(json.dumps)),
        ("PROTOBUF", PROTO.format(syntax="proto2", label="optional"), orders(PROTO_FIELDS).map(json.dumps)),
        ("JSON", '{"type": "object"}', JSON_TEXTS),
    ],
    ids=["avro", "proto3", "proto2", "json-schema"],
)
def test_data_with_a_schema(registry, tmp_path, language, schema, texts):
    registry.add("t-value", schema, language)
    (path := tmp_path / "schema").write_text(schema, encoding="utf-8")
    message, indexes = ("Order", b"\2\2") if language == "PROTOBUF" else ("", b"")
    kind = {"AVRO": FormatKind.AVRO, "PROTOBUF": FormatKind.PROTOBUF, "JSON": FormatKind.JSON_SCHEMA}[language]
    of_file = FormatChoice(kind, str(path), message)
    writer = open_format(of_file)
    prefix = b"\0\0\0\0\1" + indexes
    loaded = {choice: decoders(choice) for choice in (of_file, registry.choice())}

    # Agreement proves nothing if the quick path always gives up.
    for quick, _ in loaded.values():
        assert quick.picker("value", frozenset({("a",)}))([prefix + writer.encode('{"a": 1}')], None) != [UNREAD]

    @settings(SETTINGS, max_examples=40)
    @given(texts, DAMAGE, PATHS)
    @example('{"a": 1}', [(-1, 0, b"\0")], ["value.a"])
    @example('{"a": 1}', [(-2, 1, b"")], ["value.a"])
    def check(text, damage, paths):
        bare = text.encode()
        with suppress(FormatError):
            bare = writer.encode(text)
        variants = [bare, damaged(bare, damage)]
        framed = [prefix + variant for variant in variants]
        assert_agreement(loaded[registry.choice()], framed, paths)
        assert_agreement(loaded[registry.choice()], variants, paths, (("__value_schema_id", prefix),))
        assert_agreement(loaded[of_file], variants + framed, paths)

    check()
