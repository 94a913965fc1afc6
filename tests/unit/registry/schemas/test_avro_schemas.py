"""Tests for Avro schemas in the registry, and for behavior common to all schema languages."""

import json

import pytest

from kafkalab.registry.schemas import (
    SCHEMA_CHARACTERS_MAX,
    CompatibilityLevel,
    InvalidSchema,
    check_compatibility,
    display_text,
    parse_schema,
)


def record(name="Order", /, **fields):
    """Build an Avro record schema. Each field is specified either as a type or as a (type, additional attributes) tuple."""
    pairs = {field: value if isinstance(value, tuple) else (value, {}) for field, value in fields.items()}
    return {"type": "record", "name": name, "fields": [{"name": field, "type": kind, **more} for field, (kind, more) in pairs.items()]}


def enum(*symbols, **more):
    return {"type": "enum", "name": "State", "symbols": symbols, **more}


def avro(document, **references):
    return parse_schema("AVRO", json.dumps(document), {name: json.dumps(other) for name, other in references.items()})


def problems(old, new):
    return [(found.path, found.kind) for found in check_compatibility(CompatibilityLevel.BACKWARD, new, [(1, old)])]


def test_spellings_of_one_schema_have_one_canonical_text():
    text = (
        '\ufeff/* v1 */ {"fields": [{"default": 10.50, "type": {"type": "double"}, "name": "a"}], "name": "shop.Order", "type": "record"}'
    )
    canonical = '{"type":"record","name":"Order","namespace":"shop","fields":[{"name":"a","type":"double","default":10.50}]}'
    assert parse_schema("AVRO", text).canonical == parse_schema("AVRO", canonical).canonical == canonical
    assert '      "default": 10.50' in display_text("AVRO", canonical).splitlines()


def test_only_normalization_sorts_custom_attributes():
    first, second = avro({"type": "int", "a": 1, "b": 2}), avro({"type": "int", "b": 2, "a": 1})
    assert first.canonical != second.canonical
    assert first.normalized == second.normalized


def test_references_are_compared_and_inlined_only_on_request():
    old = avro(record(total="Money"), money=record("Money", state="State"), state=enum("A", "B"))
    new = avro(record(total="Money"), money=record("Money", state="State"), state=enum("A"))
    assert json.loads(old.canonical) == record(total="Money")
    assert old.formatted("resolved") == avro(record(total=record("Money", state=enum("A", "B")))).canonical
    assert problems(old, new) == [("Order.total.state", "MISSING_ENUM_SYMBOLS")]


@pytest.mark.parametrize(
    "document",
    [record("db-1.shop.주문", 수량=enum("하나")), record(a=("int", {"default": None})), {"type": "int", "logicalType": "decimal"}],
)
def test_schemas_that_java_clients_send_are_accepted(document):
    assert problems(avro(document), avro(document)) == []


@pytest.mark.parametrize(
    ("document", "reason"),
    [
        (record(a="Money"), "Money is not defined"),
        (record(**{"a-b": "int"}), "not a valid Avro name"),
        (record() | {"namespace": "n" * 3000}, "'namespace' cannot be"),
        (record("int"), "'name' cannot be"),
        (record(a=("int", {"aliases": "b"})), "'aliases' cannot be"),
        (["int", {"type": "int"}], "more than once"),
        (["int", ["null"]], "another union"),
        (enum("A", "A"), "defined twice"),
        (enum("A", default="B"), "'default' cannot be"),
        ({"type": "int", "doc": "\ud800"}, "Unicode"),
    ],
)
def test_invalid_schemas(document, reason):
    with pytest.raises(InvalidSchema, match=reason):
        avro(document)


@pytest.mark.parametrize("schema_type", ["AVRO", "JSON"])
def test_limits(schema_type):
    for text, reason in ((" ", "empty"), ("[" * 100_000, "too deeply"), ("x" * (SCHEMA_CHARACTERS_MAX + 1), "exceeds"), ("{", "line 1")):
        with pytest.raises(InvalidSchema, match=reason):
            parse_schema(schema_type, text)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (record(a="int", b="int"), record(a="long", c=("int", {"default": 0})), None),
        (record(a="int"), record(b=("int", {"aliases": ["a"]})), None),
        (record("shop.Old"), record("shop.New") | {"aliases": ["Old"]}, None),
        (enum("A", "B"), enum("A", default="A"), None),
        (record(), record(a=enum("A", default="A")), ("Order.a", "READER_FIELD_MISSING_DEFAULT_VALUE")),
        (record(), record("Sale"), ("Sale", "NAME_MISMATCH")),
        (record(a=["null", "int"]), record(a="int"), ("Order.a", "TYPE_MISMATCH")),
        (record(a=["null", "string"]), record(a=["null", "int"]), ("Order.a", "MISSING_UNION_BRANCH")),
        (record(next=["null", "Order"], a="long"), record(next=["null", "Order"], a="int"), ("Order.a", "TYPE_MISMATCH")),
        (*({"type": "fixed", "name": "Id", "size": size} for size in (4, 8)), ("Id", "FIXED_SIZE_MISMATCH")),
        (
            *(record(items=["null", {"type": "array", "items": record("Item", price=kind)}]) for kind in ("double", "int")),
            ("Order.items[].price", "TYPE_MISMATCH"),
        ),
    ],
)
def test_backward_compatibility(old, new, expected):
    assert problems(avro(old), avro(new)) == ([expected] if expected else [])


def test_a_type_that_is_reached_on_a_billion_paths_is_reported_once():
    def doubling(leaf):
        document = record("R0", a=leaf)
        for level in range(1, 31):
            document = record(f"R{level}", a=document, b=f"R{level - 1}")
        return avro(document)

    assert problems(doubling("long"), doubling("int")) == [("R30" + ".a" * 31, "TYPE_MISMATCH")]


@pytest.mark.parametrize(
    ("level", "expected"),
    [
        ("NONE", []),
        ("BACKWARD", []),
        ("BACKWARD_TRANSITIVE", [(1, "BACKWARD")]),
        ("FORWARD", []),
        ("FORWARD_TRANSITIVE", [(1, "FORWARD")]),
        ("FULL", []),
        ("FULL_TRANSITIVE", [(1, "BACKWARD"), (1, "FORWARD")]),
    ],
)
def test_levels(level, expected):
    found = check_compatibility(CompatibilityLevel(level), avro("string"), [(2, avro("bytes")), (1, avro("int"))])
    assert [(problem.version, problem.direction) for problem in found] == expected


def test_the_reason_says_which_schema_is_the_reader():
    (found,) = check_compatibility(CompatibilityLevel.FULL, avro(record(a="long")), [(3, avro(record(a="int")))])
    assert str(found).startswith("Order.a: Data written as long in the new schema cannot be read as int in the old schema.")
    assert problems(avro("string"), parse_schema("JSON", "{}")) == [("", "SCHEMA_TYPE_CHANGED")]
