"""Tests for Avro support. They compare the encoding with fastavro's, and cover limits and the schemas that Java accepts."""

import io
import json
import struct

import fastavro
import pytest
from fastavro.schema import fingerprint, to_parsing_canonical_form
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from kafkalab.engine.record.batch import encode_varint
from kafkalab.records.formats import FormatError, avro
from tests.support.thorough import thorough
from tests.unit.records.formats.test_schema_files import AVRO, logical, record
from tests.unit.records.formats.test_schema_files import schema as schema

SETTINGS = settings(deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])


def parsed(document, *references):
    return avro.from_registry(json.dumps(document), {str(number): json.dumps(reference) for number, reference in enumerate(references)})


def read(document, payload, *references):
    return parsed(document, *references).read(payload, "", is_framed=False).data


def write(document, text):
    return parsed(document).write(text, "", is_framed=False)


def array(items):
    return {"type": "array", "items": items}


def with_defaults(name, **fields):
    return {
        "type": "record",
        "name": name,
        "fields": [{"name": key, "type": field[0], "default": field[1]} for key, field in fields.items()],
    }


def doubling(levels, field=lambda kind: kind):
    """Build a schema in which each level contains the next level twice, and every level encodes to zero bytes."""
    document = record("L0")
    for level in range(1, levels):
        document = with_defaults(f"L{level}", a=(field(document), {}), b=(field(f"L{level - 1}"), {}))
    return document


EVERYTHING = record(
    "All",
    numbers=array("long"),
    small="int",
    single="float",
    double="double",
    flag="boolean",
    names={"type": "map", "values": ["null", "string", "bytes", "long"]},
    nulls=array("null"),
    state={"type": "enum", "name": "State", "symbols": ["A", "B"]},
)
LONGS = st.integers(-(2**63), 2**63 - 1)


@SETTINGS
@given(
    st.fixed_dictionaries(
        {
            "numbers": st.lists(LONGS),
            "small": st.integers(-(2**31), 2**31 - 1),
            "single": st.floats(width=32, allow_nan=False),
            "double": st.floats(allow_nan=False),
            "flag": st.booleans(),
            "names": st.dictionaries(st.text(), st.none() | st.text() | st.binary() | LONGS),
            "nulls": st.lists(st.none()),
            "state": st.sampled_from("AB"),
        }
    )
)
def test_what_fastavro_writes_is_read_and_written_back(datum):
    written = io.BytesIO()
    fastavro.schemaless_writer(written, EVERYTHING, datum)
    reading = parsed(EVERYTHING).read(written.getvalue(), "", is_framed=False)
    assert {**reading.data, "single": 0, "names": list(reading.data["names"])} == {**datum, "single": 0, "names": list(datum["names"])}
    assert write(EVERYTHING, reading.text) == written.getvalue()


def test_blocks_with_a_size_and_records_in_a_row():
    assert read(array("int"), b"\x03\x04\x02\x04\x02\x06\x00") == [1, 2, 3]
    assert parsed("int").read_many(b"\x02\x04", 2) == [1, 2]
    with pytest.raises(FormatError, match="too large to display"):
        parsed("null").read_many(b"", 10**12)


@pytest.mark.parametrize("document", [AVRO, EVERYTHING, "int", record("a.Link", next=["null", "Link"])])
def test_the_fingerprint_is_that_of_the_canonical_form(document):
    assert parsed(document).fingerprint().hex() == fingerprint(to_parsing_canonical_form(document), "CRC-64-AVRO")


@pytest.mark.parametrize("typed", ["88888888888888.88", "0.123456789012345678", "-12345678901234567890", "1.5e3", '"0.10"'])
def test_a_decimal_is_stored_with_the_digits_that_were_typed(typed):
    document = logical("bytes", "decimal", precision=38, scale=18)
    stored = fastavro.schemaless_reader(io.BytesIO(write(document, typed)), document)
    assert stored == type(stored)(typed.strip('"'))


@pytest.mark.parametrize(
    ("document", "typed"),
    [
        (logical("bytes", "decimal", precision=38, scale=2), "1.00000000000000000001"),
        (logical("bytes", "decimal", precision=38), "1e999999999"),
        (logical("bytes", "decimal", precision=38), "true"),
        (logical("long", "timestamp-millis"), '"2026-03-01T00:00:00.0005Z"'),
        (logical("long", "timestamp-micros"), '"2026-03-01T00:00:00.0000005Z"'),
        ("double", "1e400"),
        ("double", "1e-400"),
        ("float", "1e39"),
        ("long", "1.5"),
    ],
)
def test_a_number_that_its_type_cannot_hold_is_rejected(document, typed):
    with pytest.raises(FormatError, match=r"\$ must be"):
        write(document, typed)


@pytest.mark.parametrize(("name", "typed"), [("time-micros", "10:00:00"), ("local-timestamp-millis", "2026-03-01T10:00:00")])
def test_a_type_without_a_zone_rejects_an_offset(name, typed):
    document = logical("long", name)
    assert write(document, f'"{typed}Z"') == write(document, f'"{typed}"')
    with pytest.raises(FormatError, match=rf"\$ must be {name}"):
        write(document, f'"{typed}+09:00"')


def test_a_bare_number_takes_a_branch_that_keeps_its_digits():
    union = ["float", "long", logical("bytes", "decimal", precision=30, scale=2)]
    taken = [read(union, write(union, typed)) for typed in ("0.5", "16777217", "88888888888888.88")]
    assert taken == [{"float": 0.5}, {"long": 16777217}, {"bytes": "88888888888888.88"}]


def test_a_default_keeps_its_digits():
    text = '{"type": "record", "name": "R", "fields": [{"name": "a", "default": 88888888888888.88, "type": %s}]}'
    price = avro.from_registry(text % json.dumps(logical("bytes", "decimal", precision=20, scale=2)), {})
    assert price.read(price.write("{}", "", is_framed=False), "", is_framed=False).data == {"a": "88888888888888.88"}


@pytest.mark.parametrize(
    ("kind", "payload", "shown"),
    [
        (logical("bytes", "decimal", precision=5, scale=6), b"\x02A", "A"),
        (logical("bytes", "decimal", precision=5, scale=-1), b"\x02A", "A"),
        (logical("bytes", "decimal", precision="5"), b"\x02A", "A"),
        (logical("bytes", "decimal", precision=10**9, scale=10**9), b"\x02A", "A"),
        (logical("fixed", "decimal", size=1, precision=3) | {"name": "F"}, b"A", "A"),
        (logical("fixed", "decimal", size=1, precision=2, scale=1) | {"name": "F"}, b"A", "6.5"),
        (logical("bytes", "decimal", precision=5), encode_varint(3000) + b"A" * 3000, {"bytes": "A" * 3000}),
        (logical("string", "date"), b"\x02A", "A"),
        (logical("int", ["date"]), b"\x02", 1),
        (logical("int", "date"), encode_varint(2**31 - 1), 2**31 - 1),
        (logical("int", "time-millis"), b"\x01", -1),
        (logical("long", "timestamp-micros"), encode_varint(-(2**63)), -(2**63)),
        ("float", struct.pack("<f", 3.4028234663852886e38), 3.4028235e38),
        ({"type": "enum", "name": "색", "symbols": ["빨강", "a-b"]}, b"\x00", "빨강"),
        ("Bare", b"\x02", {"n": 1}),
        ({"type": "lib.Part"}, b"\x02", {"n": 1}),
        (array(record("Nothing")), b"\x04\x00", [{}, {}]),
        (record("Early", a="Late", b=record("Late", n="int")), b"\x02\x04", {"a": {"n": 1}, "b": {"n": 2}}),
        (record("Twice", a=record("Same"), b=record("Same")), b"", {"a": {}, "b": {}}),
        (with_defaults("Wrong", n=("int", "none")), b"\x02", {"n": 1}),
    ],
    ids=lambda value: str(value)[:50],
)
def test_an_odd_field_hides_no_record(kind, payload, shown):
    document = parsed(record("app.R", odd=kind, after="int"), record("Bare", n="int"), record("lib.Part", n="int"))
    reading = document.read(payload + b"\x0e", "", is_framed=False)
    assert reading.data == {"odd": shown, "after": 7}
    assert document.write(reading.text, "", is_framed=False) == payload + b"\x0e"


def test_a_string_in_another_encoding_is_shown_with_a_note():
    reading = parsed("string").read(b"\x06f\xfcr", "", is_framed=False)
    assert reading.data == "f�r" and "not valid UTF-8" in reading.problem


def test_comments_and_types_in_directories_below(schema):
    text = '// A bill.\n{"type": "record", /* "x": 1, */ "name": "Bill", "doc": "a//b /*", "fields": [{"name": "sum", "type": "Sum"}]}'
    files = {"bill.avsc": text, "a/b/sum.avsc": record("Sum", far="int"), "z/sum.AVSC": record("Sum", near="Unit")}
    assert json.loads(schema(files | {"a/unit.avsc": "/* none */" + json.dumps(record("Unit"))}).example()) == {"sum": {"near": {}}}
    with pytest.raises(FormatError, match=r"Tax is not defined.*subdirectories"):
        schema({"tax.avsc": record("Due", tax="Tax")}).example()


def test_a_long_chain_of_types_opens():
    chain = [record(f"T{number}", next=["null", f"T{(number + 1) % 2000}"]) for number in range(2000)]
    assert parsed("T0", chain).example("") == {"next": None}


@pytest.mark.parametrize(
    ("document", "reason"),
    [
        (5, "5 is not a valid Avro type"),
        ({"type": "record", "name": "A", "fields": 5}, "'fields' cannot be 5"),
        ({"type": "record", "name": None, "fields": []}, "'name' cannot be null"),
        ({"type": "fixed", "name": "A", "size": -1}, "'size' cannot be -1"),
        ({"type": "enum", "name": "A", "symbols": [[]]}, "'symbols' cannot be"),
        ({"type": "array"}, "'items' is missing"),
        ([record("A"), record("A", n="int")], "A is defined twice"),
    ],
)
def test_an_error_in_a_schema_is_named(document, reason):
    with pytest.raises(FormatError, match=reason):
        parsed(document)


WORDS = st.sampled_from(["record", "enum", "fixed", "array", "map", "bytes", "long", "null", "decimal", "date", "A", ""])
KEYS = st.sampled_from(["type", "name", "namespace", "fields", "items", "values", "symbols", "size", "logicalType", "scale", "default"])
RUBBISH = st.recursive(
    WORDS | st.integers(-1, 3) | st.none(),
    lambda inner: (
        st.lists(inner, max_size=3) | st.builds(lambda kind, more: {"type": kind, "name": "A"} | more, WORDS, st.dictionaries(KEYS, inner))
    ),
    max_leaves=8,
)


@SETTINGS
@given(RUBBISH, st.binary(max_size=4))
def test_any_schema_gives_a_valid_example_or_a_clear_error(document, payload):
    try:
        opened = parsed(document)
        example = opened.example_text("")
    except FormatError:
        return
    assert opened.read(opened.write(example, "", is_framed=False), "", is_framed=False).data == json.loads(example)
    try:
        opened.read(payload, "", is_framed=False)
    except FormatError as error:
        assert "schema" in str(error)


@pytest.mark.integration
@pytest.mark.parametrize(
    ("document", "payload"),
    [
        (array("null"), encode_varint(2**62) + b"\0"),
        (doubling(60), b""),
        (array({"type": "enum", "name": "E", "symbols": ["x" * 100_000]}), encode_varint(100_000) + bytes(100_001)),
    ],
    ids=["nulls", "doubling", "long symbols"],
)
def test_small_input_cannot_expand_without_bound(document, payload):
    with pytest.raises(FormatError, match="too large to display"):
        read(document, payload)


TWINS = [record("A", next=["A", record("B", next=["A", "B"])])]


@pytest.mark.integration
@pytest.mark.parametrize(
    ("document", "text", "reason"),
    [
        (doubling(60), "{}", "too large"),
        (array(with_defaults("R", text=("string", "x" * 100_000))), json.dumps([{}] * 100_000), "too large"),
        thorough(TWINS, '{"next":' * 60 + "1" + "}" * 60, "union type is ambiguous"),
        (with_defaults("Loop", again=("Loop", {})), "{}", "nested too deeply"),
        ("string", '"\\ud800"', "surrogate"),
    ],
    ids=["doubling defaults", "long default", "backtracking", "endless default", "half a pair"],
)
def test_writing_is_bounded(document, text, reason):
    with pytest.raises(FormatError, match=reason):
        write(document, text)


@pytest.mark.parametrize(
    "document",
    [
        record("Tree", children=array("Tree"), parent=["Tree", "null"], id=logical("string", "uuid")),
        record("Expression", of=[record("Not", inner="Expression"), "boolean"]),
        record("Choice", of=[{"type": "enum", "name": "None", "symbols": []}, {"type": "map", "values": "int"}, "long"]),
        doubling(40, lambda kind: ["null", kind]),
    ],
    ids=lambda document: document["name"],
)
def test_the_example_of_a_recursive_or_huge_schema_passes(document):
    assert fastavro.schemaless_reader(io.BytesIO(write(document, parsed(document).example_text(""))), document)


@pytest.mark.parametrize(
    "document", [doubling(60), record("Loop", again="Loop"), {"type": "fixed", "name": "F", "size": 2**30}], ids=range(3)
)
def test_an_invalid_or_unbounded_example_is_omitted(document):
    with pytest.raises(FormatError, match="too large to generate"):
        parsed(document).example("")
