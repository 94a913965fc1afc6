"""Tests for the checks that ``validateNewSchemas`` adds."""

import json

import pytest

from kafkalab.registry.schemas import parse_schema

POINT = {"type": "record", "name": "Point", "fields": [{"name": "x", "type": "int"}, {"name": "y", "type": "int", "default": 0}]}
COLOR = {"type": "enum", "name": "Color", "symbols": ["RED"]}


def violation(field, references=None, **attributes):
    schema = {"type": "record", "name": "Row", "namespace": "db.shop", "fields": [{"name": "cell", **field}], **attributes}
    return parse_schema("AVRO", json.dumps(schema), references).violation()


@pytest.mark.parametrize(
    ("schema", "valid", "invalid"),
    [
        ("null", [None], ["null"]),
        ("boolean", [True], [1, "true"]),
        ("int", [-(2**31)], [2**31, 1.0, True, "1"]),
        ({"type": "long", "logicalType": "timestamp-millis"}, [2**31], [2**63, None]),
        ("double", [1, 1.5, "NaN"], ["none", False]),
        ("string", [""], [None, 0]),
        ({"type": "fixed", "name": "Hash", "size": 2}, ["ab"], [0]),
        (COLOR, ["RED"], [0]),
        (["null", "double"], [None, 1], ["NaN"]),
        ({"type": "array", "items": COLOR}, [[], ["RED"]], [{}, [None]]),
        ({"type": "map", "values": "int"}, [{"a": 1}], [[], {"a": "1"}]),
        (POINT, [{"x": 1}], [{}, {"x": 1, "y": None}, None]),
    ],
)
def test_a_default_must_match_its_type(schema, valid, invalid):
    assert [default for default in valid + invalid if violation({"type": schema, "default": default})] == invalid


def test_names_must_be_ascii_identifiers(snapshot):
    assert not violation({"type": COLOR})
    assert [
        violation({"type": "int"}, namespace="my-db.shop"),
        violation({"type": "int", "name": "größe"}),
        violation({"type": COLOR | {"symbols": ["GRÜN"]}}),
    ] == snapshot


def test_a_referenced_type_is_checked_as_part_of_the_new_schema():
    point = json.dumps(POINT | {"namespace": "geo"})
    assert not violation({"type": "geo.Point"}, {"geo.Point": point})
    assert "geo.Point.y" in violation({"type": "geo.Point"}, {"geo.Point": point.replace('"default": 0', '"default": ""')})


def test_a_default_of_nested_unions_is_checked_quickly():
    other = {"type": "record", "name": "Other", "fields": [{"name": "cell", "type": ["Row", "Other"]}]}
    default = 0
    for _ in range(60):
        default = {"cell": default}
    assert violation({"type": ["Row", other], "default": default})
