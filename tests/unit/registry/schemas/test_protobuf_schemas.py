"""Tests for Protobuf schemas in the registry. Compiling a schema launches protoc, so the test cases share a few large schemas."""

import base64
import sys

import pytest
from google.protobuf.descriptor_pb2 import FileDescriptorProto

from kafkalab.common import missing_parts
from kafkalab.records.formats.protobuf import from_registry
from kafkalab.registry.schemas import CompatibilityLevel, InvalidSchema, check_compatibility, parse_schema

pytestmark = pytest.mark.integration

MONEY = {"shop/money.proto": 'syntax = "proto3"; package shop; message Money { int64 cents = 1; }'}
PROTO3 = """syntax = "proto3";
package shop;

import public "shop/money.proto";
import "google/protobuf/timestamp.proto";
import "confluent/meta.proto";

option java_package = "example.shop";

message Order {
  reserved 9, 20 to max;
  reserved "old";

  optional string order_id = 2 [json_name = "ID", (confluent.field_meta) = { tags: "PII" }];
  shop.Money total = 1;
  map<string, Money> tips = 3;
  oneof when {
    google.protobuf.Timestamp at = 4;
    State state = 5;
  }

  message Money {}
}

enum State {
  NEW = 0;
  LOST = -1 [deprecated = true];
}

service Orders {
  rpc Watch(.shop.Order) returns (stream .shop.Order);
}
"""
PROTO2 = r"""syntax = "proto2";

message Order {
  extensions 100 to 199;

  required string note = 1 [default = "주문 \"a\"\n"];
  optional bytes raw = 2 [default = "\000\377"];
  optional double limit = 3 [default = -inf];
  message First {}
  repeated group Line = 4 {
    repeated int32 sizes = 1 [packed = true];
  }
  extend .Order {
    optional bool rush = 100;
  }
}
"""
EDITION = """edition = "2023";

option features.field_presence = IMPLICIT;

message Order {
  reserved old;

  Order next = 1 [features.message_encoding = DELIMITED];
}
"""


def encoded(file):
    return base64.b64encode(file.SerializeToString()).decode()


def descriptor_of(schema):
    return FileDescriptorProto.FromString(base64.b64decode(schema.formatted("serialized")))


def problems(old, new):
    return {found.path: found.kind for found in check_compatibility(CompatibilityLevel.BACKWARD, new, [(1, old)])}


@pytest.mark.parametrize("source", [PROTO3, PROTO2, EDITION], ids=["proto3", "proto2", "edition"])
def test_source_and_descriptor_have_the_same_canonical_text(source):
    schema = parse_schema("PROTOBUF", "// A comment\r\n" + source.replace("\n", " "), MONEY)
    assert schema.canonical == source
    assert parse_schema("PROTOBUF", schema.formatted("serialized"), MONEY).canonical == source


def test_normalization_and_references():
    schema = parse_schema("PROTOBUF", PROTO3, MONEY)
    assert schema.normalized.index("total = 1") < schema.normalized.index("order_id = 2")
    assert schema.normalized.index("confluent/meta") < schema.normalized.index("google/protobuf")
    assert descriptor_of(schema).dependency[0] == "shop/money.proto"
    changed = parse_schema("PROTOBUF", PROTO3, {name: text.replace("int64", "double") for name, text in MONEY.items()})
    assert problems(schema, changed) == {"Money.cents": "FIELD_SCALAR_KIND_CHANGED"}


def test_a_message_after_a_map_entry_keeps_its_index():
    file = descriptor_of(parse_schema("PROTOBUF", 'syntax = "proto3"; message A { map<string, int32> m = 1; message B { int32 n = 1; } }'))
    file.message_type[0].nested_type.reverse()
    assert [inner.name for inner in file.message_type[0].nested_type] == ["MEntry", "B"]
    stored = parse_schema("PROTOBUF", encoded(file)).canonical
    assert descriptor_of(parse_schema("PROTOBUF", stored)) == file
    assert from_registry(stored, {}).read(b"\4\0\2\x08\7", "", is_framed=True).data == {"n": 7}


def test_source_with_unknown_options_is_stored_unchanged():
    source = 'syntax = "proto3"; option java_package = "a"; message A { int32 n = 1 [(rules).min = 1]; }'
    assert parse_schema("PROTOBUF", source).canonical == source


def test_backward_compatibility():
    cases = [
        ("optional int32 a = 1; optional string b = 2;", "optional uint64 renamed = 1; optional bool c = 3;", None),
        ("optional string a = 1;", "repeated bytes a = 1;", None),
        ("enum E { X = 0; Y = 1; } optional E a = 1;", "enum E { Z = 0; } optional int32 a = 1;", None),
        ("map<string, int32> a = 1;", "map<string, int64> renamed = 1;", None),
        ("optional int32 a = 1;", "oneof o { int32 a = 1; int32 b = 2; }", None),
        ("oneof o { int32 a = 1; int32 b = 2; }", "oneof renamed { int32 a = 1; int32 b = 2; }", None),
        ("optional int32 a = 1;", "optional sint32 a = 1;", "a FIELD_SCALAR_KIND_CHANGED"),
        ("map<string, int32> a = 1;", "map<string, float> a = 1;", "a.value FIELD_SCALAR_KIND_CHANGED"),
        ("optional int32 a = 1;", "repeated int32 a = 1;", "a FIELD_NUMERIC_LABEL_CHANGED"),
        ("required int32 a = 1;", "optional int32 a = 1;", "a FIELD_NUMERIC_LABEL_CHANGED"),
        ("required string a = 1;", "optional string a = 1;", None),
        ("message I { extensions 1; } extend I { optional int32 a = 1; }", "message I { optional int64 a = 1; }", None),
        (
            *(f"message I {{ extensions 1; }} extend I {{ optional {kind} a = 1; }}" for kind in ("int32", "string")),
            "I.a FIELD_SCALAR_KIND_CHANGED",
        ),
        ("optional bytes a = 1;", "optional M0 a = 1;", "a FIELD_KIND_CHANGED"),
        ("optional M0 a = 1;", "optional M1 a = 1;", "a FIELD_NAMED_TYPE_CHANGED"),
        ("", "required int32 a = 1;", "a REQUIRED_FIELD_ADDED"),
        ("required int32 a = 1;", "", "a REQUIRED_FIELD_REMOVED"),
        ("message Inner {}", "", "Inner MESSAGE_REMOVED"),
        ("oneof o { int32 a = 1; int32 b = 2; }", "oneof o { int32 a = 1; }", "b ONEOF_FIELD_REMOVED"),
        ("oneof o { int32 a = 1; int32 b = 2; }", "oneof renamed { int32 a = 1; }", "b ONEOF_FIELD_REMOVED"),
        ("oneof o { int32 a = 1; int32 b = 2; }", "oneof p { int32 a = 1; } oneof q { int32 b = 2; }", None),
        ("oneof o { int32 a = 1; int32 b = 2; }", "oneof other { int32 c = 3; }", None),
        ("oneof o { int32 a = 1; } optional int32 b = 2;", "oneof o { int32 a = 1; int32 b = 2; }", "b FIELD_MOVED_TO_EXISTING_ONEOF"),
        ("optional int32 a = 1; optional int32 b = 2;", "oneof o { int32 a = 1; int32 b = 2; }", "a b MULTIPLE_FIELDS_MOVED_TO_ONEOF"),
    ]
    old, new = (parse_schema("PROTOBUF", "".join(f"message M{at} {{ {case[side]} }}" for at, case in enumerate(cases))) for side in (0, 1))
    expected = {at: case[2].split() for at, case in enumerate(cases) if case[2]}
    assert problems(old, new) == {f"M{at}.{field}": kind for at, (*fields, kind) in expected.items() for field in fields}
    assert problems(old, parse_schema("PROTOBUF", PROTO3, MONEY)) == {"": "PACKAGE_CHANGED"}


def test_an_imported_message_in_another_package_is_compared_by_its_fields():
    def order(package, messages, types):
        fields = "".join(f"{kind.format(package)} f{number} = {number};" for number, kind in enumerate(types, 1))
        imported = {"parts.proto": f'syntax = "proto3"; package {package}; {messages}'}
        return parse_schema("PROTOBUF", f'syntax = "proto3"; import "parts.proto"; message Order {{ {fields} }}', imported)

    same = "message Money { int64 cents = 1; Money tax = 2; } message A { message In {} } message B { message In {} }"
    types = ["{}.Money", "map<string, {}.Money>", "{}.Item"]
    old = order("shop.v1", same + "message Item { Size size = 1; } message Size { int32 n = 1; }", [*types, "{}.A", "{}.A.In"])
    new = order("shop.v2", same + "message Item { Size size = 1; } message Size { string n = 1; }", [*types, "{}.B", "{}.B.In"])
    assert problems(old, new) == {
        "shop.v1.Size.n": "FIELD_SCALAR_KIND_CHANGED",
        "Order.f4": "FIELD_NAMED_TYPE_CHANGED",
        "Order.f5": "FIELD_NAMED_TYPE_CHANGED",
    }


def test_a_change_of_message_encoding_is_incompatible():
    old, new = (
        parse_schema("PROTOBUF", f'edition = "2023"; {default} message M {{ M a = 1; M b = 2 {own}; map<string, M> c = 3; }}')
        for default, own in (("", "[features.message_encoding = DELIMITED]"), ("option features.message_encoding = DELIMITED;", ""))
    )
    assert problems(old, new) == {"M.a": "FIELD_KIND_CHANGED"}


def test_an_import_is_never_read_from_disk(tmp_path, monkeypatch):
    file = tmp_path / "money.proto"
    file.write_text("message Money {}", encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    for name in (file.name, file.as_posix()):
        with pytest.raises(InvalidSchema, match="Money is not defined"):
            parse_schema("PROTOBUF", f'import "{name}"; message A {{ optional Money m = 1; }}')


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("message A {\n int32 }", "line 2"),
        ('import "gone.proto";', "gone.proto is not listed"),
        ("message A {" * 5000 + "}" * 5000, "recursion limit"),
        ("message A { reserved " + "1, " * 5000 + "1; }", "ranges"),
        ("message " + "A" * 300 + " {}", "255 characters"),
        ("message A {" + "optional int32 a = 1;" * 20_000 + "}", "10,000 fields"),
        ("AAAA", "neither"),
        (encoded(FileDescriptorProto(message_type=[{"name": "A {} message B"}])), "invalid name"),
    ],
    ids=range(8),
)
def test_invalid_schemas(text, reason):
    with pytest.raises(InvalidSchema, match=reason):
        parse_schema("PROTOBUF", text)


def test_a_headless_install_is_told_what_to_install(monkeypatch):
    monkeypatch.setitem(sys.modules, "grpc_tools", None)
    monkeypatch.setitem(sys.modules, missing_parts.WINDOW, None)
    with pytest.raises(InvalidSchema, match="pip install protobuf grpcio-tools"):
        parse_schema("PROTOBUF", "message A {}")
