"""Tests registering a schema through ``Lab``, and the templates that are made from schemas."""

import json

import pytest

from kafkalab import HostError, Lab
from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress, open_format
from kafkalab.records.writing.schema_templates import template_for
from kafkalab.records.writing.templates import Template, Turn

pytestmark = pytest.mark.integration

AVRO_TYPES = {
    "id": "long",
    "token": {"type": "string", "logicalType": "uuid"},
    "email": "string",
    "amount": {"type": "bytes", "logicalType": "decimal", "precision": 4, "scale": 2},
    "method": {"type": "enum", "name": "Method", "symbols": ["CARD", "SEPA"]},
    "day": {"type": "int", "logicalType": "date"},
    "coupon": ["null", "string"],
    "is_gift": "boolean",
    "weights": {"type": "array", "items": "double"},
}
SCHEMAS = {
    "AVRO": json.dumps({"type": "record", "name": "Order", "fields": [{"name": name, "type": kind} for name, kind in AVRO_TYPES.items()]}),
    "PROTOBUF": """// An order.
        syntax = "proto3";
        message Order {
          int64 id = 1; Carrier carrier = 2; repeated Parcel parcels = 3; repeated string tags = 4; float score = 5;
          enum Carrier { ROAD = 0; AIR = 1; }
          message Parcel { string sku = 1; uint32 grams = 2; }
        }""",
    "JSON": json.dumps(
        {
            "type": "object",
            "properties": {"id": {"type": "integer"}, "stars": {"type": "integer", "maximum": 5}, "size": {"enum": ["S", "M"]}},
        }
    ),
}


@pytest.fixture(scope="module")
def lab():
    with Lab(1, 1, combined=True, schema_registry=True) as lab:
        yield lab


def generated(lab, subject, schema):
    lab.register_schema(subject, schema)
    chosen = open_format(FormatChoice(FormatKind.REGISTRY, registry=RegistryAddress(lab.schema_registry_url), subject=subject))
    template = Template(template_for(chosen))
    return [chosen.decode(chosen.encode(template.render(Turn(index)))).data for index in range(100)]


@pytest.mark.parametrize("schema_type", SCHEMAS)
def test_the_language_is_recognized_and_each_field_gets_a_generator(lab, schema_type):
    assert lab.register_schema(schema_type, SCHEMAS[schema_type]).schema_type == schema_type
    records = generated(lab, schema_type, SCHEMAS[schema_type])
    names = {name for record in records for name in record}
    assert len(names) == {"AVRO": 9, "PROTOBUF": 5, "JSON": 3}[schema_type]
    assert [name for name in names if len({str(record.get(name)) for record in records}) == 1] == []


def test_a_field_that_no_generator_fits_keeps_its_example(lab):
    schema = {"type": "object", "properties": {"zip": {"type": "string", "pattern": "^[0-9]{5}$"}, "year": {"const": 2020}}}
    assert {record["year"] for record in generated(lab, "narrow", json.dumps(schema))} == {2020}


def test_produce_uses_the_latest_registered_schema(lab):
    def order(*fields):
        return json.dumps({"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}, *fields]})

    lab.create_topic("orders", 1)
    first = lab.register_schema("orders-value", order())
    assert lab.produce("orders", {"id": 7}).value == first.id.to_bytes(5) + b"\x0e"
    assert lab.register_schema("orders-value", order()) == first
    with pytest.raises(HostError, match=r"Order\.note"):
        lab.register_schema("orders-value", order({"name": "note", "type": "string"}))
    second = lab.register_schema("orders-value", order({"name": "note", "type": "string", "default": ""}))
    assert (second.version, lab.produce("orders", {"id": 7, "note": "x"}).value[:5]) == (2, second.id.to_bytes(5))


@pytest.mark.parametrize(
    ("subject", "schema", "schema_type"), [("", '"int"', None), ("a", "{", None), ("a", '"int"', "XML"), ("a", {}, None)]
)
def test_invalid_arguments_register_nothing(lab, subject, schema, schema_type):
    with pytest.raises(HostError):
        lab.register_schema(subject, schema, schema_type=schema_type)
