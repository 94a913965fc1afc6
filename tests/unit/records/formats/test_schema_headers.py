"""Tests for records whose schema id is in a header, as Confluent's serializers write them."""

import json
import threading
from uuid import uuid4

import pytest
from confluent_kafka.schema_registry import SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import SerializationContext
from google.protobuf.wrappers_pb2 import Int32Value

from kafkalab import Lab
from kafkalab.client.topics import write_first
from kafkalab.copy import CopySide
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.records.decoding import Decoder
from kafkalab.records.files.exporting import row_of
from kafkalab.records.formats import FormatChoice, FormatKind, automatic, open_format
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.record import ListedRecord
from kafkalab.records.sources import read_query
from tests.support.fakes.schema_registry import registry as registry
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.integration

AVRO = json.dumps({"type": "record", "name": "Count", "fields": [{"name": "value", "type": "int"}]})
JSON_SCHEMA = json.dumps({"title": "Count", "type": "object"})
PROTO = 'syntax = "proto3"; message First { int32 first = 1; } message Second { int32 second = 1; }'


@pytest.fixture(scope="module")
def lab():
    with Lab(1, 1, combined=True, schema_registry=True) as lab:
        yield lab


def serialized(client, language, topic, part, number):
    config = {"schema.id.serializer": header_schema_id_serializer}
    context = SerializationContext(topic, part, [])
    if language == "protobuf":
        content = ProtobufSerializer(Int32Value, client, config)(Int32Value(value=number), context)
    else:
        serializer, text = (AvroSerializer, AVRO) if language == "avro" else (JSONSerializer, JSON_SCHEMA)
        content = serializer(schema_registry_client=client, schema_str=text, conf=config)({"value": number}, context)
    return content, tuple(context.headers)


def decoded(choice, content, *headers):
    record = ListedRecord("t", 0, 0, 0, None, content, tuple(("__value_schema_id", header) for header in headers))
    return Decoder("t", value_format=choice).decode(record, "value")


@pytest.mark.parametrize("language", ["avro", "json", "protobuf"])
def test_keys_and_values_are_found_exported_and_edited(lab, language):
    side, records = CopySide.of(lab), []
    with SchemaRegistryClient(lab.schema_registry_config()) as client:
        # In Avro, these numbers are encoded as printable text.
        for offset in range(3):
            key, key_headers = serialized(client, language, language, "key", 40 + offset)
            value, value_headers = serialized(client, language, language, "value", 50 + offset)
            records.append(Record(offset, 1, key, value, key_headers + value_headers))
    lab.create_topic(language, 1, 1, config={"retention.ms": -1})
    with side.client(WAIT_S, None) as client:
        write_first(client, language, build_batch(records))
    keys, values = (automatic(side.registry, language, part) for part in ("key", "value"))

    def search(text):
        query = RecordQuery(lab.bootstrap_servers, language, filter=text, key_format=keys, value_format=values)
        return list(read_query(query, threading.Event(), lambda done, total: None))

    shown = Decoder(language, keys, values).decode(search("")[1], "value")
    field = ".value" if isinstance(shown.data, dict) else ""
    for text in (f"value{field} = 51", f"key{field} = 41", "value:51", f"not value{field} = 50 and not key:42"):
        assert [record.offset for record in search(text)] == [1], text
    row = row_of(search("")[1], {"key": open_format(keys), "value": open_format(values)})
    assert (row["value_decoded"], shown.problem) == (shown.data, "") and "41" in str(row["key_decoded"])
    edited = open_format(shown.choice).encode(shown.text.replace("51", "52"))
    assert edited == records[2].value or json.loads(edited) == json.loads(records[2].value)


def test_the_last_header_selects_the_schema_and_the_protobuf_message(registry):
    other, proto = (registry.add("t-value", *schema).to_bytes(5) for schema in ((AVRO,), (PROTO, "PROTOBUF")))
    assert decoded(registry.choice(), b"\x08\x07", other, proto + b"\2\2").data == {"second": 7}
    assert (
        decoded(registry.choice(), b"\x08\x07", proto + b"\0").data == decoded(registry.choice(), b"\x08\x07", proto).data == {"first": 7}
    )
    assert decoded(registry.choice(), b"", proto + b"\0").label == "Protobuf #2"


def test_avro_bytes_have_no_length(registry):
    shown = decoded(registry.choice(), b"abc", registry.add("t-value", '"bytes"').to_bytes(5))
    assert (shown.problem, open_format(shown.choice).encode(shown.text)) == ("", b"abc")


def test_an_unusable_header_does_not_hide_a_prefix(registry):
    content, guid = registry.add("t-value", AVRO).to_bytes(5) + b"\x0e", uuid4()
    unknown, malformed = (decoded(registry.choice(), content, header) for header in (b"\1" + guid.bytes, b"\1\2"))
    assert unknown.data == malformed.data == {"value": 7}
    assert str(guid) in unknown.problem and not malformed.problem


@pytest.mark.parametrize(("message", "data"), [("", {"second": 7}), ("First", {"first": 7})])
def test_a_schema_file_uses_the_headers_message_unless_one_is_chosen(tmp_path, message, data):
    (tmp_path / "a.proto").write_text(PROTO, encoding="utf-8")
    choice = FormatChoice(FormatKind.PROTOBUF, str(tmp_path / "a.proto"), message)
    assert decoded(choice, b"\x08\x07", b"\1" + uuid4().bytes + b"\2\2").data == data
