"""Tests for schema findings, with Confluent's Python clients."""

import json
from uuid import UUID

import pytest
from confluent_kafka import Producer
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from confluent_kafka.schema_registry.error import SchemaRegistryError

from kafkalab import Lab
from kafkalab.analysis.findings.diagnoses.schemas import RejectedSchema
from kafkalab.records.formats import FormatError, RegistryAddress
from kafkalab.records.formats.registry import SchemaRegistry
from tests.support.waiting import WAIT_S, wait_for


@pytest.fixture(scope="module")
def registry_lab():
    with Lab(1, 1, combined=True, schema_registry=True, capture_mb=8) as lab:
        yield lab


@pytest.fixture
def lab(registry_lab):
    registry_lab.clear_findings()
    return registry_lab


@pytest.fixture
def registry(lab):
    with SchemaRegistryClient(lab.schema_registry_config()) as client:
        yield client


def order(**fields):
    return Schema(
        json.dumps({"type": "record", "name": "Order", "fields": [{"name": name, "type": kind} for name, kind in fields.items()]})
    )


def write(lab, topic, *records):
    lab.create_topic(topic, 1, 1)
    with Producer({"bootstrap.servers": lab.bootstrap_servers, "client.id": "shop"}) as producer:
        for record in records:
            producer.produce(topic, **record)
        assert producer.flush(WAIT_S) == 0


def findings(lab, count):
    def current():
        return [finding for finding in lab.findings() if "schema" in finding.kind]

    wait_for(lambda: len(current()) >= count, "the schema findings")
    return sorted(current(), key=lambda finding: (finding.kind, finding.subject))


def test_a_rejected_schema_and_a_plain_record_belong_to_the_same_application(lab, registry):
    schema_id = registry.register_schema("orders-value", order(price="double"))
    write(lab, "orders", {"value": schema_id.to_bytes(5) + bytes(8)}, {"value": b'{"price": 1}'})
    with pytest.raises(SchemaRegistryError):
        registry.register_schema("orders-value", order(price="int"))
    with pytest.raises(SchemaRegistryError):
        registry.register_schema("shop/order", order(price="Money"))
    plain, incompatible, invalid = findings(lab, 3)
    assert "wrote a record to orders-0 at offset 1. Its value has no schema ID" in plain.text
    assert "not BACKWARD compatible. Order.price: Data written as double in the old schema cannot be read as int" in incompatible.text
    assert "for shop/order. Invalid schema: The type Money is not defined" in invalid.text
    assert (incompatible.application, incompatible.topic) == (plain.application, "orders")


def test_correct_use_causes_no_finding(lab, registry):
    stored = registry.register_schema_full_response("fine-value", order())
    for subject in ("app-store-changelog-value", "deleted-value", "last-key"):
        registry.register_schema(subject, order())
    registry.delete_subject("deleted-value")
    assert not registry.test_compatibility("fine-value", order(price="int"))
    with pytest.raises(FormatError):
        SchemaRegistry(RegistryAddress(lab.schema_registry_url)).schema(404)
    write(
        lab,
        "fine",
        {"key": b"plain key", "value": stored.schema_id.to_bytes(5)},
        {"key": (1_800_000_000_000).to_bytes(8), "value": None},
        {"value": b"\0\0\0\0\x63", "headers": {"__value_schema_id": b"\1" + UUID(stored.guid).bytes}},
        {"value": b"data", "headers": {"__value_schema_id": stored.schema_id.to_bytes(5)}},
        {"value": b"data", "headers": {"kafka_dlt-original-topic": b"orders"}},
        {"value": b"data", "headers": {"original_topic": b"orders", "error": b"no schema"}},
    )
    for topic in ("app-store-changelog", "deleted", "last"):
        write(lab, topic, {"key": b"plain", "value": b"plain"})
    # The last write is deliberately invalid. Once its finding appears, the earlier writes are known to have been analyzed.
    assert [finding.subject for finding in findings(lab, 1)] == ["last-key"]


def test_an_unknown_id_is_attributed_to_its_writer_if_possible(lab, registry):
    registry.register_schema("stale-value", order())
    write(lab, "foreign", {"value": (701).to_bytes(5)})
    write(lab, "stale", {"value": (702).to_bytes(5)})
    (stale,) = findings(lab, 1)
    assert (stale.kind, stale.client_id, stale.topic) == ("unknown-schema-id", "shop", "stale")
    for schema_id in (701, 703):
        with pytest.raises(SchemaRegistryError):
            registry.get_schema(schema_id)
    requested, foreign, _ = findings(lab, 3)
    assert (foreign.client_id, foreign.topic) == ("shop", "foreign") and "schema ID 701" in foreign.text
    assert requested.application == stale.application and "requested the schema with ID 703" in requested.text


def test_a_rejected_schema_is_reported_before_any_kafka_client_connects():
    with Lab(1, 1, combined=True, schema_registry=True) as lab, SchemaRegistryClient({"url": lab.schema_registry_url}) as registry:
        registry.register_schema("orders-value", order(price="double"))
        with pytest.raises(SchemaRegistryError):
            registry.register_schema("orders-value", order(price="int"))
        assert [finding.kind for finding in lab.findings()] == ["rejected-schema"]


@pytest.mark.parametrize("remedy", ["fix", "rollback", "level", "delete"])
def test_a_rejected_schema_is_reported_until_its_cause_has_ended(lab, registry, monkeypatch, remedy):
    def is_active():
        return any(finding.subject == subject and not finding.is_resolved for finding in lab.findings())

    monkeypatch.setattr(RejectedSchema, "lasts_ms", 1)
    subject = f"{remedy}-value"
    lab.register_schema(subject, order(price="double").schema_str)
    with pytest.raises(SchemaRegistryError):
        registry.register_schema(subject, order(price="int"))
    assert is_active()
    registry.set_compatibility(subject, "FULL")
    lab.register_schema(subject, order(price="double").schema_str)
    assert is_active()
    if remedy == "level":
        registry.set_compatibility(subject, "NONE")
    elif remedy == "delete":
        registry.delete_subject(subject)
    else:
        registry.set_compatibility(subject, "BACKWARD")
        registry.register_schema(subject, order() if remedy == "fix" else order(price="double"))
    assert not is_active()
