"""Tests for JSON Schema: exact numbers, time limits, references and valid examples."""

import json
from decimal import Decimal

import jsonschema
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from kafkalab.records.formats import FormatError, json_schema
from tests.support.thorough import thorough

D4 = {"$schema": "http://json-schema.org/draft-04/schema#"}
D7 = {"$schema": "http://json-schema.org/draft-07/schema#"}
D2019 = {"$schema": "https://json-schema.org/draft/2019-09/schema"}
D2020 = {"$schema": "https://json-schema.org/draft/2020-12/schema"}


def opened(document, references=None):
    text = document if isinstance(document, str) else json.dumps(document)
    return json_schema.from_registry(text, {name: json.dumps(reference) for name, reference in (references or {}).items()})


def problem(schema, text):
    return schema.read(text.encode(), "", is_framed=False).problem


def all_required(**properties):
    return {"type": "object", "properties": properties, "required": list(properties), "additionalProperties": False}


@pytest.mark.parametrize(
    ("schema", "passing", "failing"),
    [
        ('{"multipleOf": 0.01}', ["0.07", "19.99", "88888888888888.88", "1e999999999", "0"], ["0.075", "1e-999999999"]),
        ('{"multipleOf": 3}', ["3e40", "9.0"], ["1e999999999", "0.3"]),
        ('{"maximum": 88888888888888.88}', ["88888888888888.880"], ["88888888888888.881", "1e400"]),
        ('{"exclusiveMinimum": 0}', ["1e-400"], ["-0", "0.0"]),
        ('{"type": "integer"}', ["1.0", "1e400", "-0"], ["1.00000000000000000001", "true"]),
        ('{"enum": [0.1]}', ["0.10"], ["0.10000000000000000001"]),
        (
            '{"uniqueItems": true}',
            ["[0.1, 0.10000000000000000001]", '[1, true, "1", [], {}, 10, -1]'],
            ['[{"a": 10}, {"a": 1e1}]', "[0, -0]"],
        ),
        ('{"minLength": 1.0}', ['"a"'], ['""']),
    ],
)
def test_numbers_are_checked_exactly(schema, passing, failing):
    assert [text for text in passing + failing if "violates" in problem(opened(schema), text)] == failing
    assert not any(problem(opened(schema), text) for text in passing)


@pytest.mark.parametrize(
    ("schema", "text", "told"),
    [
        ({"type": "string"}, "null", '$ violates the schema: null does not satisfy "type": "string"'),
        ({"items": {"enum": [True, None]}}, "[1.50]", '$[0] violates the schema: 1.50 does not satisfy "enum": [true, null]'),
        ({"required": ["a", "b"]}, '{"a": 1}', 'the field "b" is required'),
        ({"additionalProperties": False}, '{"a": 1}', '"a" is not allowed here'),
        ({"properties": {"a": False}}, '{"a": true}', "true is not allowed here"),
        ({"oneOf": [{}, {}]}, "1", "more than one"),
        ({"minimum": 0.5}, "NaN", "JSON does not support NaN"),
        ({"pattern": "^a"}, '"\\ud800"', "does not match"),
        ({"pattern": "(a"}, '"a"', "(a is not a valid regular expression"),
        ({"$ref": "broken"}, "{}", "has an invalid value"),
        ({"$ref": "missing"}, "{}", "missing cannot be resolved"),
        ({"items": {"$ref": "#"}}, "[" * 600 + "]" * 600, "nested too deeply"),
    ],
    ids=lambda value: str(value)[:30],
)
def test_a_violation_is_reported_in_the_terms_of_json(schema, text, told):
    assert told in problem(opened(schema, {"broken": {"properties": []}}), text)


def test_many_unique_items_and_a_recursive_choice_are_checked_to_the_end():
    unique = opened(D7 | {"uniqueItems": True})
    assert problem(unique, json.dumps([{"id": number} for number in range(20_000)])) == ""
    formula = opened(D7 | {"oneOf": [{"properties": {"op": {"const": op}, "of": {"$ref": "#"}}} for op in "abc"]})
    assert problem(formula, '{"op": "c", "of":' * 16 + '{"op": "a"}' + "}" * 16) == ""


@pytest.mark.integration
@pytest.mark.parametrize(
    ("schema", "text"),
    [
        (D7 | {"allOf": [{"items": {"$ref": "#"}}] * 3}, "[" * 40 + "]" * 40),
        thorough({"$ref": "other"}, "[" * 40 + "]" * 40),
        ({"pattern": "(?=a)((a{1000}){1000}){1000}"}, '"a"'),
        ({"pattern": "(a|b)*a(a|b){900}[cd]"}, json.dumps("ab" * 500_000)),
    ],
    ids=["recursion", "in a reference", "repetitions", "large pattern and text"],
)
def test_runaway_validation_is_aborted_and_the_record_is_shown(schema, text):
    slow = opened(schema, {"other": D2020 | {"allOf": [{"items": {"$ref": "#"}}] * 3}})
    reading = slow.read(text.encode(), "", is_framed=False)
    assert reading.text == text and "not validated" in reading.problem
    with pytest.raises(FormatError, match="Schema validation timed out"):
        slow.write(text, "", is_framed=False)


def test_each_document_is_checked_by_its_own_draft():
    schema = opened(D2020 | {"$ref": "old", "maximum": 5}, {"old": D4 | {"minimum": 1, "exclusiveMinimum": True}})
    assert [bool(problem(schema, text)) for text in ("1", "2", "6")] == [True, False, True]


@pytest.mark.parametrize(
    ("written", "delivered"),
    [
        ("./n.json", "n.json"),
        ("n.json", "./n.json"),
        ("/schemas/n.json", "/schemas/n.json"),
        ("common/n.json", "n.json"),
        ("n.json#/definitions/n", "common/n.json"),
        ("my%20n.json", "my n.json"),
        ("https://example.invalid/n", "numbers"),
        ("urn:shop:n", "urn:shop:n"),
    ],
)
def test_a_delivered_reference_resolves_however_it_is_written(written, delivered):
    number = {"$id": "https://example.invalid/n", "type": "integer", "definitions": {"n": {"type": "integer"}}}
    schema = opened({"items": {"$ref": written}}, {"other.json": {}, delivered: number})
    assert problem(schema, "[1]") == "" and "violates" in problem(schema, '["1"]')


NAMES = st.sampled_from(["a", "b", "ab"])
LEAVES = st.sampled_from(
    [True, False, {"type": "integer"}, {"required": ["a"]}, {"minItems": 2}, {"uniqueItems": True}, {"multipleOf": 2}, {"pattern": "^a"}]
)
SCHEMAS = st.recursive(
    LEAVES,
    lambda inner: st.lists(
        st.tuples(st.sampled_from(["properties", "patternProperties", "dependentSchemas"]), st.dictionaries(NAMES, inner, max_size=2))
        | st.tuples(st.sampled_from(["allOf", "anyOf", "oneOf", "prefixItems"]), st.lists(inner, min_size=1, max_size=2))
        | st.tuples(st.sampled_from(["additionalProperties", "items", "contains", "not", "if", "then", "else"]), inner),
        max_size=3,
    ).map(dict),
    max_leaves=6,
)
DATA = st.recursive(st.integers(0, 2) | NAMES, lambda inner: st.lists(inner, max_size=3) | st.dictionaries(NAMES, inner), max_leaves=4)


@settings(deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])
@given(SCHEMAS, st.lists(DATA, min_size=3, max_size=6), st.booleans())
def test_overridden_keywords_validate_like_the_library(inner, samples, allows_others):
    document = D2020 | {
        "$defs": {"it": inner},
        "$ref": "#/$defs/it",
        "unevaluatedProperties": allows_others,
        "unevaluatedItems": allows_others,
    }
    schema, judge = opened(document), jsonschema.Draft202012Validator(document)
    assert [not problem(schema, json.dumps(data)) for data in samples] == list(map(judge.is_valid, samples))


PATTERNS = [
    r"^[A-Z]{3}$",
    r"^ORD-\d{6}(-[a-f0-9]{2,4})?$",
    r"^\+?[1-9]\d{1,14}$",
    r"^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$",
    r"^[\w.%+-]+@[a-zA-Z0-9.-]+\.[a-zA-Z]{2,}$",
    r"^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-((?:0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*)))?$",
    r"^((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(25[0-5]|2[0-4]\d|1?\d?\d)$",
    r"^(?=.*[a-z])(?=.*[A-Z])(?=.*\d)(?=.*[@$!%*?&])[A-Za-z\d@$!%*?&]{8,}$",
    r"^(?!a)(?!.*--)[a-z-]+$",
    r"^[가-힣]{2,4}$",
    r"^[\u0400-\u04FF]+\s\S$",
    r"^(['\"])x\1$",
    r"^https?://[^\s/]+/.*$",
    r"^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$",
]
CARD, BANK = all_required(kind={"const": "card"}, pan={"pattern": r"^\d{16}$"}), all_required(kind={"const": "bank"})
WITH_EXAMPLE = [
    *({"type": "string", "pattern": pattern} for pattern in PATTERNS),
    {"type": "string", "pattern": "^[a-z]+-[0-9]+$", "minLength": 12, "maxLength": 12},
    {"type": "string", "pattern": "^x", "minLength": 5},
    all_required(**{name: {"type": "string", "format": name} for name in ("date", "email", "uuid", "ipv4", "ipv6")}),
    {"type": "number", "exclusiveMinimum": 0, "multipleOf": 0.01},
    {"type": "number", "exclusiveMinimum": 0.0001, "exclusiveMaximum": 0.0002},
    {"type": "integer", "minimum": 10.5, "multipleOf": 7},
    {"type": "integer", "exclusiveMaximum": -5},
    {"allOf": [{"multipleOf": 4}, {"multipleOf": 6}, {"minimum": 1}]},
    D4 | {"type": "integer", "minimum": 0, "exclusiveMinimum": True},
    {"type": "string", "default": 5, "examples": [6], "minLength": 3},
    {"type": "string", "enum": [1, "a", "b"], "not": {"const": "a"}},
    {"type": "array", "minItems": 30, "uniqueItems": True, "items": all_required(id={"type": "integer"})},
    {"type": "array", "minItems": 3, "uniqueItems": True, "items": {"type": "string", "format": "uuid"}},
    {"type": "array", "minItems": 3, "uniqueItems": True, "items": {"enum": ["a", "b", "c"]}},
    {"type": "array", "items": [{"type": "string"}, {"minimum": 3}], "additionalItems": False, "minItems": 2},
    D2020 | {"type": "array", "prefixItems": [{"const": 1}], "contains": {"const": 2}, "minContains": 2},
    {"type": "array", "items": {"type": "integer"}, "maxItems": 0},
    {"oneOf": [CARD, BANK]},
    {"oneOf": [{"type": "integer"}, {"type": "number"}]},
    {"type": "object", "properties": {"a": {}, "b": {}}, "oneOf": [{"required": ["a"]}, {"required": ["b"]}]},
    {"properties": {"a": {}, "b": {}}, "required": ["a"], "not": {"required": ["b"]}},
    {"definitions": {"base": {"required": ["id"]}}, "allOf": [{"$ref": "#/definitions/base"}, {"properties": {"id": {"minimum": 9}}}]},
    all_required(land={"enum": ["US", "KR"]}, zip={"type": "string"})
    | {"if": {"properties": {"land": {"const": "US"}}}, "then": {"properties": {"zip": {"pattern": r"^\d{5}$"}}}},
    {"required": ["card"], "dependencies": {"card": ["address"], "address": {"required": ["zip"]}}},
    {"type": "object", "minProperties": 2, "patternProperties": {"^x-[a-z]+$": {"type": "integer"}}, "additionalProperties": False},
    {"type": "object", "minProperties": 2, "propertyNames": {"pattern": "^[A-Z]{2}$"}, "additionalProperties": {"minimum": 1}},
    {"properties": {"a": {}, "b": {}, "c": False}, "maxProperties": 1},
    all_required(
        name={"type": "string"}, children={"type": "array", "items": {"$ref": "#"}}, parent={"oneOf": [{"$ref": "#"}, {"type": "null"}]}
    ),
    {"anyOf": [all_required(left={"$ref": "#"}, right={"$ref": "#"}), {"type": "number"}]},
    D2019 | {"allOf": [{"properties": {"a": {"type": "string"}}}], "required": ["a"], "unevaluatedProperties": False},
    {"$ref": "http://json-schema.org/draft-07/schema#"},
    {"properties": {"n": {"type": "array", "minItems": 10**9}}},
]


@pytest.mark.exhaustive
@pytest.mark.parametrize("document", WITH_EXAMPLE, ids=lambda document: json.dumps(document)[-50:])
def test_the_example_passes_its_schema(document):
    example = opened(document).example_text("")
    exact = json.loads(json.dumps(document), parse_float=Decimal)
    draft = jsonschema.validators.validator_for(exact, jsonschema.Draft7Validator)
    draft(exact, format_checker=draft.FORMAT_CHECKER).validate(json.loads(example, parse_float=Decimal))


def test_the_example_shows_optional_fields_with_their_types():
    optional = {"oneOf": [{"type": "null"}, {"type": "string", "format": "date"}], "default": None}
    document = {"properties": {"day": optional, "tags": {"items": {"type": ["null", "integer"]}}, "again": {"$ref": "#"}}}
    assert opened(document).example("") == {"day": "1970-01-01", "tags": [0]}


DOUBLING = {f"n{level}": all_required(**{side: {"$ref": f"#/definitions/n{level + 1}"} for side in "ab"}) for level in range(40)}


@pytest.mark.parametrize(
    "document",
    [
        {"type": "integer", "minimum": 2, "maximum": 1},
        {"type": "string", "minLength": 10**12},
        {"type": "string", "pattern": "^((a{999}){999}){999}$"},
        all_required(again={"$ref": "#"}),
        {"definitions": DOUBLING | {"n40": {}}, "$ref": "#/definitions/n0"},
    ],
    ids=["empty range", "long", "repetitions", "endless", "doubling"],
)
def test_an_invalid_or_unbounded_example_is_omitted(document, monkeypatch):
    monkeypatch.setattr(json_schema, "EXAMPLE_S", 0.2)
    with pytest.raises(FormatError, match="too large to generate"):
        opened(document).example("")


def test_a_reference_to_defs_also_finds_definitions(snapshot):
    schema = opened({"properties": {name: {"$ref": f"#/$defs/{name}"} for name in "ab"}, "definitions": {"a": {"type": "integer"}}})
    assert not problem(schema, '{"a": 1}')
    assert [problem(schema, text) for text in ('{"a": "1"}', '{"b": 1}')] == snapshot
