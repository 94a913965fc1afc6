"""Tests for schemas from a registry, verified against Confluent's serializers."""

import base64
import json
import socket
import ssl
import sys

import pytest
import trustme
from confluent_kafka.schema_registry import SchemaRegistryClient, topic_subject_name_strategy
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.type.phone_number_pb2 import PhoneNumber

from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, RegistryAddress, automatic, open_format
from kafkalab.records.formats.registry import MISSES_MAX, SchemaRegistry, parse_address
from tests.support.fakes.schema_registry import registry as registry

pytestmark = pytest.mark.integration

AVRO = json.dumps({"type": "record", "name": "Order", "fields": [{"name": "id", "type": ["null", "long"]}]})
JSON_SCHEMA = json.dumps({"title": "Order", "type": "object", "properties": {"id": {"type": "integer"}}})
PHONE = 'syntax = "proto3"; message Phone { string extension = 3; message Short { string number = 2; } }'


@pytest.mark.parametrize(
    ("language", "source", "message", "native", "data"),
    [
        ("AVRO", AVRO, "", {"id": 7}, {"id": 7}),
        ("JSON", JSON_SCHEMA, "", {"id": 7}, {"id": 7}),
        ("PROTOBUF", PHONE, "", PhoneNumber(extension="1"), {"extension": "1"}),
        ("PROTOBUF", PHONE, "Phone.Short", PhoneNumber.ShortCode(number="2"), {"number": "2"}),
    ],
    ids=["avro", "json", "protobuf", "nested protobuf"],
)
def test_the_bytes_match_confluents_serializers(registry, language, source, message, native, data):
    registry.add("orders-value", '"string"')
    registry.add("orders-value", source, language)
    settings = {"auto.register.schemas": False, "subject.name.strategy": topic_subject_name_strategy}
    with SchemaRegistryClient({"url": registry.url}) as client:
        if language == "PROTOBUF":
            serialize = ProtobufSerializer(type(native), client, settings)
        else:
            serialize = (AvroSerializer if language == "AVRO" else JSONSerializer)(
                schema_registry_client=client, schema_str=source, conf=settings
            )
        content = serialize(native, SerializationContext("orders", MessageField.VALUE))
    decoded = open_format(registry.choice()).decode(content)
    assert (decoded.data, decoded.problem) == (data, "")
    assert open_format(registry.choice("orders-value", message)).encode(decoded.text) == content
    registry.add("orders-value", '"int"')
    assert open_format(decoded.choice).encode(decoded.text) == content, "an edited record keeps its version of the schema"


def avro_with(name, kind):
    return {"type": "record", "name": name, "fields": [{"name": "x", "type": kind}]}


@pytest.mark.parametrize(
    ("language", "sources"),
    [
        ("AVRO", [avro_with("A", "B"), avro_with("B", "C"), avro_with("C", "int")]),
        ("JSON", [{"properties": {"x": inner}} for inner in ({"$ref": "B"}, {"$ref": "C"}, {"type": "integer"})]),
        ("PROTOBUF", [f'import "{b}"; message {a} {{ optional {b} x = 1; }}' for a, b in ("AB", "BC", ("C", "int32"))]),
    ],
)
def test_references_are_followed(registry, language, sources):
    registry.add("common/c", sources[2], language)
    registry.add("b", sources[1], language, {"C": "common/c"})
    registry.add("a", sources[0], language, {"B": "b"})
    chosen = open_format(registry.choice("a"))
    assert chosen.decode(chosen.encode('{"x": {"x": {"x": 3}}}')).data == {"x": {"x": {"x": 3}}}
    with pytest.raises(FormatError):
        chosen.encode('{"x": {"x": {"x": "three"}}}')


def test_a_schema_of_plain_bytes_has_no_length_in_the_wire_format(registry):
    registry.add("blobs-value", '"bytes"')
    settings = {"auto.register.schemas": False, "subject.name.strategy": topic_subject_name_strategy}
    with SchemaRegistryClient({"url": registry.url}) as client:
        content = AvroSerializer(client, '"bytes"', conf=settings)(b"blob", SerializationContext("blobs", MessageField.VALUE))
    chosen = open_format(registry.choice("blobs-value"))
    assert chosen.decode(content).data == "blob" and chosen.encode('"blob"') == content


@pytest.mark.parametrize("names_subjects", [True, False])
def test_each_context_has_its_own_ids_and_references(registry, names_subjects):
    registry.names_subjects = names_subjects
    for context, kind in (("", "int"), (":.test:", "string")):
        assert registry.add(f"{context}inner", avro_with("C", kind)) == 1
        registry.add(f"{context}middle", avro_with("B", "C"), references={"C": "inner"})
    registry.add("counts-value", avro_with("A", "B"), references={"B": "middle"})
    registry.add(":.test:notes-value", avro_with("A", "B"), references={"B": "middle"})
    registry.add("copies-value", avro_with("A", "B"), references={"B": ":.test:middle"})
    note, content = {"x": {"x": {"x": "hi"}}}, b"\0\0\0\0\3\4hi"
    assert open_format(registry.choice("counts-value")).decode(b"\0\0\0\0\3\4").data == {"x": {"x": {"x": 2}}}
    assert open_format(registry.choice(":.test:notes-value")).encode(json.dumps(note)) == content
    assert open_format(registry.choice("copies-value")).encode(json.dumps(note)) == b"\0\0\0\0\4\4hi"
    decoded = open_format(automatic(RegistryAddress(registry.url), "notes", "value")).decode(content)
    assert (decoded.data, decoded.problem) == (note, "")
    assert open_format(decoded.choice).encode(decoded.text) == content


@pytest.mark.parametrize("context", ["", ":.test:"])
def test_a_topic_may_hold_records_of_other_subjects(registry, context):
    registry.is_strict = True
    registry.add(f"{context}shop.Order", AVRO)
    assert open_format(registry.choice(f"{context}events-value")).decode(b"\0\0\0\0\1\2\6").data == {"id": 3}


def test_too_many_references_are_rejected_as_such(registry, monkeypatch):
    monkeypatch.setattr("kafkalab.records.formats.registry.REFERENCES_MAX", 3)
    registry.add("part", '"int"')
    registry.add("whole", AVRO, references={f"name{number}": "part" for number in range(4)})
    with pytest.raises(FormatError, match=r"The limits are .* references"):
        open_format(registry.choice("whole")).example()


def test_a_protobuf_descriptor_in_base64_is_a_schema(registry):
    registry.add("phones", base64.b64encode(PhoneNumber.DESCRIPTOR.file.serialized_pb).decode(), "PROTOBUF")
    content = b"\0\0\0\0\1\0" + PhoneNumber(extension="1").SerializeToString()
    assert open_format(registry.choice()).decode(content).data == {"extension": "1"}


def test_apicurio_names_the_protobuf_message_behind_a_short_id(registry):
    registry.add("phones", PHONE, "PROTOBUF")
    content = b"\0\0\0\0\1" + b"\x07\x0a\x05Short" + b"\x12\x012"
    decoded = open_format(registry.choice()).decode(content)
    assert (decoded.data, decoded.problem) == ({"number": "2"}, "")
    assert open_format(decoded.choice).encode(decoded.text) == content


def test_a_long_id_is_not_looked_up_as_a_short_one(registry):
    registry.add("orders-value", AVRO)
    assert "Apicurio data written with schema 1." in open_format(registry.choice()).decode(b"\0" + (1).to_bytes(8) + b"\2\6").problem
    assert not registry.requests


def test_a_remote_reference_is_not_fetched_and_a_registrys_schema_reads_no_file(registry, tmp_path):
    path, local = tmp_path / "a.json", tmp_path / "local.json"
    path.write_text(json.dumps({"$ref": f"{registry.url}/remote.json"}), encoding="utf-8")
    local.write_text("{}", encoding="utf-8")
    registry.add("remote", path.read_text(encoding="utf-8"), "JSON")
    registry.add("local", {"$ref": local.as_uri()}, "JSON")
    for choice in (FormatChoice(FormatKind.JSON_SCHEMA, str(path)), registry.choice("remote"), registry.choice("local")):
        with pytest.raises(FormatError, match="are not downloaded"):
            open_format(choice).encode("{}")
    assert "/remote.json" not in registry.requests


def test_without_a_registry_the_wire_format_is_pointed_out():
    assert "Choose Schema registry" in open_format(FormatChoice()).decode(b"\0\0\0\0\x07\x02").problem


def test_basic_authentication(registry):
    registry.credentials = "app:p@ss"
    with pytest.raises(FormatError, match="username and password"):
        SchemaRegistry(RegistryAddress(registry.url)).subjects()
    address = parse_address(registry.url.replace("http://", " app:p%40ss@") + "/")
    assert address.url == registry.url and "p@ss" not in repr(address)
    assert SchemaRegistry(address).subjects() == []


@pytest.mark.parametrize("url", ["", "ftp://host", "host:port", "http://[", "two words"])
def test_a_bad_address_is_rejected(url):
    with pytest.raises(FormatError, match="URL such as"):
        parse_address(url)


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        ((200, b"<html>"), "does not appear to be a schema registry"),
        ((200, b"[]"), "does not appear to be a schema registry"),
        ((302, b""), "302"),
        ((500, b""), "500"),
    ],
)
def test_a_failing_registry_is_asked_once_for_many_records(registry, answer, reason):
    registry.fixed_answer = answer
    chosen = open_format(registry.choice())
    assert all(reason in chosen.decode(schema_id.to_bytes(5)).problem for schema_id in range(1, 20))
    assert len(registry.requests) == 1


def test_binary_data_does_not_flood_the_registry(registry):
    chosen = open_format(registry.choice())
    problems = [chosen.decode(schema_id.to_bytes(5)).problem for schema_id in range(1, 500)]
    assert problems[0] == "The registry has no schema with id 1."
    assert len(registry.requests) == MISSES_MAX


def test_a_schema_of_another_language_hides_no_other(registry):
    registry.add("old", "<schema/>", "XSD")
    registry.add("orders-value", AVRO)
    chosen = open_format(registry.choice())
    assert "unsupported type XSD" in chosen.decode(b"\0\0\0\0\1x").problem
    assert chosen.decode(b"\0\0\0\0\2\0").data == {"id": None}


def test_a_path_that_cannot_be_sent_is_explained(registry):
    with pytest.raises(FormatError, match="URL such as"):
        SchemaRegistry(RegistryAddress(registry.url + "/스키마")).subjects()


def test_a_silent_registry_times_out():
    with socket.create_server(("127.0.0.1", 0)) as silent, pytest.raises(FormatError, match="is not responding"):
        SchemaRegistry(parse_address(f"127.0.0.1:{silent.getsockname()[1]}"), timeout_s=0.05).schema(1)


def test_https_needs_a_trusted_certificate_for_the_address(registry, tmp_path, monkeypatch):
    def subjects(certified):
        registry.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        authority.issue_cert(certified).configure_cert(registry.tls)
        return SchemaRegistry(RegistryAddress(registry.url.replace("http", "https")), timeout_s=60).subjects()

    def check_trust():
        assert subjects("127.0.0.1") == ["orders-value"]
        with pytest.raises(FormatError, match="is not trusted"):
            subjects("other.invalid")

    registry.add("orders-value", AVRO)
    authority, bundle = trustme.CA(), str(tmp_path / "authority.pem")
    authority.cert_pem.write_to_path(bundle)
    # Simulate a Python built on another system, where OpenSSL's default certificate paths do not exist.
    for name in ("SSL_CERT_FILE", "SSL_CERT_DIR"):
        monkeypatch.setenv(name, str(tmp_path / "missing"))
    with pytest.raises(FormatError, match="is not trusted"):
        subjects("127.0.0.1")
    if sys.platform == "linux":
        with monkeypatch.context() as patch:
            patch.setattr("truststore._openssl._CA_FILE_CANDIDATES", [bundle])
            check_trust()
    monkeypatch.setenv("SSL_CERT_FILE", bundle)
    check_trust()
