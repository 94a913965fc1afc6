"""Tests for Protobuf schemas and their JSON mapping, verified against Google's json_format where possible."""

import json
import random
import sys

import pytest
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

from kafkalab.engine.protocol.primitives import uvarint
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, decode_or_guess, open_format, proto_compiler, protobuf
from kafkalab.records.formats.schema import EXAMPLE_CHARACTERS_MAX

pytestmark = pytest.mark.integration

PROTO3 = 'syntax = "proto3"; package t; '
WELL_KNOWN = "".join(
    f'import "google/protobuf/{name}.proto";' for name in ["any", "duration", "field_mask", "struct", "timestamp", "wrappers"]
)
ALL = f"""{PROTO3} {WELL_KNOWN}
message All {{
  string id = 1; google.protobuf.Any any = 2; google.protobuf.Timestamp at = 3; google.protobuf.Duration span = 4;
  int64 big = 5; uint64 huge = 6; sint32 small = 7; float single = 8; double wide = 9; bytes blob = 10; bool flag = 11;
  Color color = 12; repeated All children = 13; map<string, string> tags = 14; map<bool, All> by_flag = 15;
  google.protobuf.Struct free = 16; google.protobuf.Int64Value boxed = 17; google.protobuf.FieldMask mask = 18;
  oneof either {{ string left = 19; fixed32 right = 20; }}
  repeated sfixed64 list = 21; map<int64, Color> by_number = 22; google.protobuf.Value value = 23; optional int32 two_words = 24;
  enum Color {{ RED = 0; GREEN = 1; }}
}}"""
FULL = {
    "id": "é",
    "any": {"@type": "type.googleapis.com/t.All", "any": {"@type": "x/google.protobuf.Duration", "value": "3s"}},
    "at": "2026-03-01T13:50:07.123456789+09:00",
    "span": "-0.5s",
    "big": "-9223372036854775808",
    "huge": 18446744073709551615,
    "small": -3,
    "single": 0.1,
    "wide": "-Infinity",
    "blob": "-_8",
    "flag": True,
    "color": 7,
    "children": [{"color": "GREEN", "left": None}, {"value": None}],
    "tags": {"b": "", "a": "x"},
    "byFlag": {"true": {}},
    "free": {"a": [1, 2.5, None, "x", {"b": False}, [], {}]},
    "boxed": 0,
    "mask": "a.bC,d",
    "right": "4",
    "list": [1, "2", 3e2],
    "by_number": {"-1": "GREEN"},
    "twoWords": 0,
}


def sized(number, content):
    return uvarint(number << 3 | 2) + uvarint(len(content)) + content


def packed(name, content):
    return sized(2, sized(1, b"type.googleapis.com/" + name) + sized(2, content))


@pytest.fixture
def opened(tmp_path):
    """Writes a schema and additional files, and opens the schema."""

    def write(source, others=None):
        for name, content in {"main.proto": source, **(others or {})}.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        return open_format(FormatChoice(FormatKind.PROTOBUF, str(tmp_path / "main.proto")))

    return write


def test_the_json_and_the_bytes_match_googles_library(opened):
    pool = descriptor_pool.DescriptorPool()
    for file in proto_compiler.compile_schema("all", ALL, {}.get):
        pool.Add(file)
    theirs = json_format.ParseDict(FULL, message_factory.GetMessageClass(pool.FindMessageTypeByName("t.All"))(), descriptor_pool=pool)
    content, chosen = theirs.SerializeToString(deterministic=True), opened(ALL)
    assert chosen.encode(json.dumps(FULL)) == content
    decoded = chosen.decode(content)
    options = {"always_print_fields_with_no_presence": True, "preserving_proto_field_name": True, "descriptor_pool": pool}
    assert (decoded.data, decoded.problem) == (json_format.MessageToDict(theirs, **options), "")
    assert chosen.encode(decoded.text) == content


@pytest.mark.parametrize(
    ("odd", "name", "shown", "problem"),
    [
        (packed(b"far.Away", b"\x08\x01"), "any", {"@type": "type.googleapis.com/far.Away", "@bytes": "CAE="}, "far.Away, which"),
        (packed(b"t.All", b"\xff"), "any", {"@type": "type.googleapis.com/t.All", "@bytes": "/w=="}, "not a valid t.All"),
        (sized(3, b"\x08" + uvarint(10**15)), "at", {"seconds": str(10**15), "nanos": 0}, "not a valid Timestamp"),
        (sized(3, b"\x10" + uvarint(2 * 10**9)), "at", {"seconds": "0", "nanos": 2 * 10**9}, "not a valid Timestamp"),
        (sized(4, b"\x08\x01\x10" + uvarint(2**64 - 1)), "span", {"seconds": "1", "nanos": -1}, "not a valid Duration"),
        (sized(18, sized(1, b"camelCase")), "mask", {"paths": ["camelCase"]}, "not a valid FieldMask"),
    ],
)
def test_an_odd_field_is_shown_as_stored_and_written_back(opened, odd, name, shown, problem):
    chosen, content = opened(ALL), sized(1, b"kept") + odd
    decoded = chosen.decode(content)
    assert (decoded.data["id"], decoded.data[name]) == ("kept", shown)
    assert decoded.problem.startswith(f"$.{name} ") and problem in decoded.problem
    assert chosen.encode(decoded.text) == content


@pytest.mark.parametrize("syntax", ["proto2", "proto3"])
@pytest.mark.parametrize("padding", [0, 20_000])
def test_a_string_that_is_not_utf8_hides_nothing_else(opened, syntax, padding):
    fields = "optional string a = 1; optional M inner = 2; map<string, int32> counts = 3; optional string long = 4;"
    chosen = opened(f'syntax = "{syntax}"; message M {{ {fields} }}')
    decoded = chosen.decode(sized(1, b"fine") + sized(2, sized(1, b"caf\xe9")) + sized(4, b"x" * padding))
    assert (decoded.data["a"], decoded.data["inner"]["a"]) == ("fine", "caf�")
    assert decoded.problem.startswith("$.inner.a is not valid UTF-8")
    assert decoded.is_lossy
    assert chosen.decode(sized(3, sized(1, b"\xff") + b"\x10\x02") + sized(3, sized(1, b"a"))).data["counts"] == {"�": 2, "a": 0}


def test_an_edit_keeps_the_unknown_fields_of_every_message(opened):
    def record(name):
        inner = sized(1, name) + sized(90, b"newer")
        by_flag = sized(15, b"\x08\x01" + sized(2, inner))
        group = uvarint(92 << 3 | 3) + b"\x08\x01" + uvarint(92 << 3 | 4)
        return sized(1, name) + packed(b"t.All", inner) + sized(13, inner) + by_flag + uvarint(91 << 3) + b"\x07" + group

    chosen = opened(ALL)
    decoded = chosen.decode(record(b"before"))
    assert not decoded.is_lossy
    assert chosen.encode(decoded.text.replace("before", "after")) == record(b"after")
    # A well-known type has no place for them in JSON.
    assert chosen.decode(sized(17, sized(90, b"newer"))).is_lossy
    for text, reason in [('{"@unknown": "/w=="}', "@unknown"), ('{"id": "a", "id": "b"}', "“id”")]:
        with pytest.raises(FormatError, match=reason):
            chosen.encode(text)


def test_an_unknown_enum_value_is_kept_but_never_overrides_an_edit(opened):
    chosen = opened("message M { optional E e = 1; enum E { A = 0; } }")
    decoded = chosen.decode(b"\x08\x05")
    assert chosen.encode(decoded.text) == b"\x08\x05"
    with pytest.raises(FormatError, match="e and @unknown"):
        chosen.encode(json.dumps(decoded.data | {"e": "A"}))


def test_other_odd_fields_are_reported(opened):
    not_a_number = opened(ALL).decode(sized(23, b"\x11" + bytes.fromhex("000000000000f87f")))
    assert not_a_number.data["value"] == "NaN" and "JSON cannot represent" in not_a_number.problem
    assert not_a_number.is_lossy
    assert "fields that are not in the schema" in opened(ALL).decode(packed(b"t.All", b"\xf8\x07\x01")).problem
    strict = opened("message M { required int32 a = 1; optional int32 b = 2; }")
    assert strict.decode(b"\x10\x05")[::4] == ({"b": 5}, "The required field $.a is missing.")
    with pytest.raises(FormatError, match=r"required field \$\.a"):
        strict.encode('{"b": 5}')


def test_the_type_of_an_any_is_found_beside_and_below_the_schema(opened):
    others = {
        "a_broken.proto": "package far; message Away {",
        "another.proto": 'syntax = "proto3"; package near; message Away { string wrong = 1; }',
        "events/away.proto": 'syntax = "proto3";\npackage far;\nmessage Away { int32 miles = 1; }',
    }
    chosen, content = opened(ALL, others), packed(b"far.Away", b"\x08\x09")
    decoded = chosen.decode(content)
    assert (decoded.data["any"], decoded.problem) == ({"@type": "type.googleapis.com/far.Away", "miles": 9}, "")
    assert chosen.encode(decoded.text) == content


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ('"big": 9007199254740993', "9007199254740993"),
        ('"big": 9007199254740993.0', "9007199254740993"),
        ('"big": "9.007199254740993e15"', "9007199254740993"),
        ('"huge": 1.8446744073709551615e19', "18446744073709551615"),
        ('"boxed": 9007199254740993', "9007199254740993"),
        ('"span": "315576000000.000000001s"', "315576000000.000000001s"),
    ],
)
def test_typed_numbers_keep_their_digits(opened, typed, shown):
    chosen = opened(ALL)
    assert chosen.decode(chosen.encode(f"{{{typed}}}")).data[typed.split('"')[1]] == shown


@pytest.mark.parametrize(
    ("typed", "reason"),
    [
        ('"big": 9007199254740992.5', r"\$\.big must be a whole number from -9223372036854775808"),
        ('"small": 1e999999999', "whole number"),
        ('"small": 1e-999999999', "whole number"),
        ('"small": true', "whole number"),
        ('"single": 1e39', "range of a float"),
        ('"single": 1e-60', "range of a float"),
        ('"wide": "-1e-400"', "range of a double"),
        ('"by_number": {"1": "RED", "1.0": "GREEN"}', r"Only one of 1 and 1\.0"),
        ('"free": {"id": 9007199254740993}', r"\$\.free\.id would lose precision when stored as a double"),
        ('"blob": "not base64!"', "base64"),
        ('"id": 5', "a quoted string"),
        ('"id": "\\ud800"', "valid Unicode characters"),
        ('"color": "BLUE"', "one of RED, GREEN"),
        ('"at": "yesterday"', "2026-03-01T13:50:07Z"),
        ('"at": "2026-03-01T13:50:07.1234567891Z"', "2026-03-01T13:50:07Z"),
        ('"children": [{"tags": []}]', r"\$\.children\[0\]\.tags must be a JSON object"),
        ('"list": 1', "JSON array"),
        ('"left": "", "right": 1', "Only one of left and right"),
        ('"two_words": 1, "twoWords": 2', "Only one of"),
        ('"any": {"@type": "x/no.Such"}', "no.Such is not defined"),
        ('"\\u0000\\ud800": 1', "no field named"),
        ('"children": [{' * 101 + "}]" * 101, "nested more than 100"),
    ],
    ids=lambda text: ascii(text[:30]),
)
def test_an_error_in_typed_json_is_named(opened, typed, reason):
    with pytest.raises(FormatError, match=reason):
        opened(ALL).encode(f"{{{typed}}}")


def test_invalid_json_and_bytes_raise_only_format_errors(opened):
    chosen, chance = opened(ALL), random.Random(5)
    values = [None, True, -1, 2**70, 0.5, float("nan"), "", "x", "\0", "\ud800", [], [None], [[]], {}, {"": None}, {"@type": 1}]
    refused = 0
    for name in (*FULL, "value", "left"):
        for value in values:
            try:
                chosen.decode(chosen.encode(json.dumps({name: value})))
            except FormatError:
                refused += 1
    assert refused > len(FULL) * len(values) / 2
    content = chosen.encode(json.dumps(FULL))
    damaged = [content[:at] + chance.randbytes(chance.randrange(3)) + content[at + 1 :] for at in range(len(content)) for _ in range(6)]
    assert sum(bool(decode_or_guess(chosen, bad).problem) for bad in damaged) > len(damaged) / 2


@pytest.mark.parametrize(
    ("source", "references", "payload", "data"),
    [
        (PROTO3 + "message M { E e = 0x11; enum E { A = 0; B = 011; } }", {}, b"\x88\x01\x09", {"e": "B"}),
        (
            'edition = "2023"; message M { reserved gone; N n = 2 [features = { message_encoding: DELIMITED }]; message N {} }',
            {},
            b"\x13\x14",
            {"n": {}},
        ),
        ('edition = "2024"; message M { int32 a = 1; }', {}, b"\x08\x00", {"a": 0}),
        ("package t; message M { extensions 5 to 9; } extend M { optional int32 more = 5; }", {}, b"\x28\x02", {"[t.more]": 2}),
        (
            PROTO3 + 'import "confluent/type/variant.proto"; message M { confluent.type.Variant v = 1; }',
            {},
            b"\x0a\x03\x12\x01\x00",
            {"v": {"metadata": "", "value": "AA=="}},
        ),
        (PROTO3 + 'import public "../x y";', {"../x y": PROTO3 + "message N { bool b = 1; }"}, b"\x08\x01", {"b": True}),
        (
            PROTO3 + "message M { repeated TagsEntry tags = 1;"
            "message TagsEntry { option map_entry = true; optional string key = 1; optional int32 value = 2; } }",
            {},
            b"\x0a\x05\x0a\x01a\x10\x01",
            {"tags": {"a": 1}},
        ),
        (
            PROTO3 + 'import "confluent/meta.proto"; option (confluent.file_meta) = { doc: "a; }" };'
            'message M { repeated int32 a = 1 [(x).y = {z: [1, 2]}, packed = false, (confluent.field_meta).doc = "]", json_name = "b"];'
            "option (whose) = -1.5e-3; option (what) = 'a' 'b'; } service S { rpc Do(Nothing) returns (M) { option (http) = {}; } }",
            {},
            b"\x08\x01\x08\x02",
            {"a": [1, 2]},
        ),
        (
            PROTO3 + 'import "b"; import "b"; message M { C c = 1; }',
            {"b": PROTO3 + 'import "c";', "c": PROTO3 + "message C {}"},
            b"\x0a\x00",
            {"c": {}},
        ),
        (PROTO3 + 'import "google/type/date.proto"; message M { repeated google.type.Date d = 1; }', {}, b"", {"d": []}),
    ],
    ids=["hex and octal", "2023", "2024", "extension", "variant", "wrapper", "spelt map", "options", "import of import", "google type"],
)
def test_schemas_accepted_by_protoc_or_a_registry_are_accepted(source, references, payload, data):
    schema = protobuf.from_registry(source, references)
    read = schema.read(b"\0" + payload, "", is_framed=True)
    assert (read.data, read.problem) == (data, "")
    assert schema.write(read.text, "", is_framed=True) == b"\0" + payload


def test_the_position_of_a_message_does_not_count_maps():
    schema = protobuf.from_registry(PROTO3 + "message M { map<string, N> by_name = 1; message N { int32 a = 1; } }", {})
    assert schema.write('{"a": 1}', "t.M.N", is_framed=True) == b"\x04\x00\x00\x08\x01"


def test_files_of_any_encoding_and_one_file_under_two_names(opened):
    source = PROTO3 + '// Größe\r\nimport "sub/a.proto"; import "b.proto"; message M { A a = 1; B b = 2; }'
    others = {"sub/a.proto": (PROTO3 + 'import "lib/b.proto"; message A { B b = 1; }').encode("utf-16"), "b.proto": PROTO3 + "message B {}"}
    assert json.loads(opened(source.encode("cp1252"), others).example()) == {"a": {"b": {}}, "b": {}}


def test_an_error_is_named_by_its_own_file_and_line(opened):
    others = {"parts/b.proto": PROTO3 + "/* two\nlines */ message B {\n int32 a = 1 [(gone) = {\n}];\n Nowhere b = 2; }"}
    with pytest.raises(FormatError, match=r'^parts/b\.proto, line 5: "Nowhere" is not defined'):
        opened(PROTO3 + 'import "parts/b.proto"; message M {}', others).example()


@pytest.mark.parametrize(
    "source",
    [
        "message M { option deprecated = true int32 a = 1; }",
        "message M { option deprecated int32 a = 1; }",
        'option go_package = "x" message M { int32 a = 1; } message N {}',
        "message M { int32 a = 1 [deprecated = true; int32 b = 2 [deprecated = true]; }",
        "message M {} service S { message N {}",
        "message M {} option (x) = { message N {}",
        "message M {} [",
    ],
)
def test_leaving_out_options_hides_no_error(source):
    with pytest.raises(FormatError, match="schema, line 1"):
        protobuf.from_registry(PROTO3 + source, {})


def test_a_descriptor_set_without_its_imports_names_them(tmp_path):
    files = proto_compiler.compile_schema("a", 'import "b"; message A { optional B b = 1; }', {"b": "message B {}"}.get)
    (tmp_path / "a.desc").write_bytes(descriptor_pb2.FileDescriptorSet(file=files[-1:]).SerializeToString())
    with pytest.raises(FormatError, match="B is not defined, and these imports were not found"):
        protobuf.from_file(tmp_path / "a.desc")


@pytest.mark.parametrize(
    ("program", "timeout_s", "reason"),
    [("import os; os._exit(139)", 60, "compiler failed"), ("import threading; threading.Event().wait()", 0.1, "timed out after")],
)
def test_a_compiler_that_dies_or_hangs_costs_only_its_schema(monkeypatch, program, timeout_s, reason):
    source = f"message M {{}} // {reason}"
    with monkeypatch.context() as patch:
        patch.setattr(proto_compiler, "_PROTOC", (sys.executable, "-c", program))
        patch.setattr(proto_compiler, "COMPILE_TIMEOUT_S", timeout_s)
        with pytest.raises(FormatError, match=reason):
            protobuf.from_registry(source, {})
    assert protobuf.from_registry(source, {}).messages == ("M",)


def test_endless_imports_are_rejected():
    with pytest.raises(FormatError, match="too large"):
        proto_compiler.compile_schema("a", 'import "x";', lambda name: f'import "{name}x";')


def test_small_input_cannot_expand_without_bound(opened):
    fields = "".join(f"int64 f{number} = {number};" for number in range(2, 2000))
    with pytest.raises(FormatError, match="more than 1,000,000 values"):
        opened(f"{PROTO3} message M {{ repeated M all = 1; {fields} }}").decode(b"\x0a\x00" * 100_000)
    content = b""
    for _ in range(300):
        content = packed(b"t.All", content)
    with pytest.raises(FormatError, match="nested more than"):
        opened(ALL).decode(content)


def chain(label, levels, width):
    """Build messages M0, M1, …, each with fields of the next message type."""
    fields = [" ".join(f"{label} M{level + 1} f{number} = {number + 1};" for number in range(width)) for level in range(levels)]
    return "".join(f"message M{level} {{ {text} }}" for level, text in enumerate([*fields, "required int32 last = 1;"]))


@pytest.mark.parametrize(
    "source",
    [
        ALL,
        chain("required", 8, 1),
        chain("optional", 4, 200),
        "message M { enum E { B = 5; } required E e = 1; optional float f = 2 [default = inf]; }",
    ],
    ids=["all types", "deeply required", "wide", "defaults"],
)
def test_the_example_passes(opened, source):
    chosen = opened(source)
    example = chosen.example()
    assert len(example) < EXAMPLE_CHARACTERS_MAX
    assert chosen.decode(chosen.encode(example))[::4] == (json.loads(example), "")


@pytest.mark.parametrize("source", ["message M { required M again = 1; }", chain("required", 10, 10)], ids=["endless", "huge"])
def test_an_oversized_example_is_reported(opened, source):
    with pytest.raises(FormatError, match="too large to generate"):
        opened(source).example()
