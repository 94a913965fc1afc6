"""Tests for copying records and their schemas between two real clusters."""

import json
from itertools import count
from uuid import UUID, uuid4

import pytest
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer
from confluent_kafka.serialization import SerializationContext
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.cli.main import commands
from kafkalab.client.topics import write_first
from kafkalab.copy import CopyOptions, CopySide, plan_copy, run_copy
from kafkalab.copy.sides import registry_address
from kafkalab.copy.subjects import LIST_IS_CUT
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.records.formats import RegistryAddress
from kafkalab.records.formats.registry import SchemaRegistry
from tests.support.clients.copy_samples import read_topic
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.integration

IDS = count(1000, 10)


class Cluster:
    def __init__(self, lab):
        self.lab, self.side = lab, CopySide.of(lab)
        self.request = SchemaRegistry(self.side.registry, WAIT_S).request

    def register(self, subject, schema, **more):
        """Import a schema, by default with an id that neither registry has used."""
        self.request("PUT", f"/mode/{subject}?force=true", {"mode": "IMPORT"})
        response = self.request("POST", f"/subjects/{subject}/versions", {"schema": json.dumps(schema), "id": next(IDS), **more})
        self.request("DELETE", f"/mode/{subject}")
        return response["id"]

    def write(self, topic, *values, key=None, headers=(), is_new=True):
        if is_new:
            self.lab.create_topic(topic, 1, 1, config={"retention.ms": -1})
        with self.side.client(WAIT_S, None) as client:
            write_first(client, topic, build_batch([Record(0, 1, key, value, headers) for value in values]))


@pytest.fixture(scope="module")
def source():
    with Lab(1, 1, combined=True, schema_registry=True) as lab:
        yield Cluster(lab)


@pytest.fixture(scope="module")
def target():
    with Lab(1, 1, combined=True, schema_registry=True) as lab:
        yield Cluster(lab)


@pytest.fixture
def plan(source, target):
    def make(topic, registry=target.side.registry, records=True, **options):
        return plan_copy(source.side, target.side._replace(registry=registry), CopyOptions(topics=[topic], records=records, **options))

    return make


def record(name, **fields):
    return {"type": "record", "name": name, "fields": [{"name": field, "type": kind} for field, kind in fields.items()]}


def test_copied_records_can_be_read_with_the_target_registry(source, target, plan):
    source.register("shop%2Fmoney", record("Money", cents="int"))
    old = source.register("orders-value", record("Order"))
    new = source.register(
        "orders-value", record("Order", total="Money"), references=[{"name": "Money", "subject": "shop/money", "version": 1}]
    )
    source.request("DELETE", "/subjects/orders-value/versions/1")
    key = source.register("orders-key", "string")
    source.request("DELETE", "/subjects/orders-key")
    source.write("orders", old.to_bytes(5), new.to_bytes(5) + b"\x0e", None, key=key.to_bytes(5) + b"\0")
    flags = ["--from", source.side.bootstrap, "--from-schema-registry", source.lab.schema_registry_url]
    flags += ["--to", target.side.bootstrap, "--to-schema-registry", target.lab.schema_registry_url]
    result = CliRunner().invoke(commands, ["copy", *flags, "-t", "orders", "--last", "2", "--yes"])
    assert result.exit_code == 0 and "Schemas imported: 3" in result.output, result.output
    value = read_topic(target.lab.bootstrap_servers, "orders")[0][0].content[2]
    with SchemaRegistryClient(target.lab.schema_registry_config()) as client:
        assert AvroDeserializer(client)(value, SerializationContext("orders", "value")) == {"total": {"cents": 7}}
        assert client.get_versions("orders-value") == [2]
    assert target.request("GET", "/mode/orders-value") is None

    target.request("PUT", "/mode/orders-value", {"mode": "READWRITE"})
    source.write("orders", old.to_bytes(5), is_new=False)
    assert run_copy(plan("orders")).schemas == 1
    assert target.request("GET", "/mode/orders-value") == {"mode": "READWRITE"}
    assert plan("orders").schemas == []


@pytest.mark.parametrize("records", [False, True])
def test_all_versions_of_a_topics_subjects_are_copied(source, target, plan, records):
    topic = f"bare{records}"
    source.lab.create_topic(topic, 1, 1)
    source.lab.create_topic(f"{topic}-eu", 1, 1)
    source.register(f"{topic}.Part", record("Part"))
    source.register(f"{topic}-value", record("Bare"))
    source.register(f"{topic}-value", record("Bare", part="Part"), references=[{"name": "Part", "subject": f"{topic}.Part", "version": 1}])
    for suffix in ("-key", "-shop.Event", "-eu-value", ".Unused"):
        source.register(topic + suffix, "string")
    planned = plan(topic, records=records)
    assert run_copy(planned).is_complete
    copied = {subject for subject in target.request("GET", "/subjects") if subject.startswith(topic)}
    assert copied == {topic + suffix for suffix in ("-key", "-value", "-shop.Event", ".Part")}
    for path in (f"/subjects/{topic}-value/versions/{number}" for number in (1, 2)):
        assert target.request("GET", path) == source.request("GET", path)
    assert any(f"{topic}.Unused" in note for note in planned.notes)
    assert not any(f"{topic}-eu-value" in note for note in planned.notes)
    assert plan(topic, records=records).schemas == []


@pytest.mark.parametrize("obstacle", ["conflict", "race", "absent"])
def test_a_subject_that_no_record_needs_is_named_if_it_cannot_be_copied(source, target, plan, obstacle):
    source.lab.create_topic(obstacle, 1, 1)
    schema_id = source.register(f"{obstacle}-value", "int")
    source.register(f"{obstacle}-value", "long")
    early = plan(obstacle, records=False)
    target.register(f"other-{obstacle}", "float", id=schema_id)
    plans = {"conflict": plan(obstacle, records=False), "race": early, "absent": plan(obstacle, records=False, registry=None)}
    report = run_copy(plans[obstacle])
    assert report.problems == []
    assert report.created == [obstacle]
    (difference,) = report.differences
    assert f"{obstacle}-value" in difference
    assert f"{obstacle}-value" not in target.request("GET", "/subjects")


def test_a_wrong_registry_does_not_stop_a_copy_without_records(source, target, plan):
    source.lab.create_topic("lost", 1, 1)
    planned = plan("lost", records=False, registry=RegistryAddress(target.lab.schema_registry_url + "/wrong"))
    assert planned.problems == []
    assert len(planned.differences) == 1


def test_schemas_can_be_added_after_the_records(source, target, plan):
    schema_id = source.register("later-value", record("Later"))
    guid = source.request("GET", f"/schemas/ids/{schema_id}")["guid"]
    source.write("later", b"", headers=(("__value_schema_id", b"\1" + UUID(guid).bytes),))
    first = run_copy(plan("later", registry=None))
    assert not first.problems and first.differences[0].endswith("Set --to-schema-registry.")
    assert run_copy(plan("later")).is_complete
    assert target.request("GET", f"/schemas/guids/{guid}")["id"] == schema_id


@pytest.mark.parametrize(("topic", "reason"), [("id", "for another schema"), ("history", "version 1 differs"), ("frozen", "read-only")])
def test_a_conflict_is_a_problem_of_the_plan(source, target, plan, topic, reason):
    schema_id = source.register(f"{topic}-value", "int", version=2)
    source.write(topic, schema_id.to_bytes(5) + b"\0")
    if topic == "id":
        target.register("unrelated", "long", id=schema_id)
    elif topic == "history":
        target.register("history-value", "string")
    else:
        target.request("PUT", "/mode/frozen-value", {"mode": "READONLY"})
    before = target.request("GET", "/schemas")
    (problem,) = plan(topic).problems
    assert reason in problem
    assert run_copy(plan(topic, schemas=False)).is_complete
    assert target.request("GET", "/schemas") == before


def test_a_conflict_after_planning_stops_the_copy_and_restores_the_mode(source, target, plan):
    schema_id = source.register("raced-value", "int")
    source.write("raced", schema_id.to_bytes(5) + b"\0")
    planned = plan("raced")
    target.register("faster", "long", id=schema_id)
    report = run_copy(planned)
    assert "belongs to a different schema" in report.problems[0] and not report.created
    assert target.request("GET", "/mode/raced-value") is None


def test_a_differently_formatted_schema_is_not_a_conflict(source, target, plan):
    schema_id = source.register("same-value", {"type": "string", "title": "A"}, schemaType="JSON")
    target.register("same-value", {"title": "A", "type": "string"}, schemaType="JSON", id=schema_id)
    source.write("same", schema_id.to_bytes(5) + b'""', (7).to_bytes(5))
    planned = plan("same")
    assert (planned.schemas, planned.problems) == ([], [])
    assert planned.differences[0].endswith("(such as 7) that are not in the source registry.")


def test_a_guid_from_another_registry_product_is_kept(source, target, plan):
    guid, schema_id = uuid4(), next(IDS)
    source.request("PUT", "/mode/foreign-key", {"mode": "IMPORT"})
    source.request("POST", f"/subjects/foreign-key/versions?guid={guid}", {"schema": json.dumps(record("Foreign")), "id": schema_id})
    source.write("foreign", None, key=b"", headers=(("__key_schema_id", b"\1" + guid.bytes),))
    assert not run_copy(plan("foreign")).problems
    assert target.request("GET", f"/schemas/guids/{guid}")["id"] == schema_id


def test_integers_are_not_mistaken_for_schema_ids(source, target, plan):
    source.write("times", *((1_800_000_000_000 + day * 86_400_000).to_bytes(8) for day in range(150)))
    assert not any("schema" in note for note in plan("times", registry=None).notes)
    assert "Check its URL" in plan("times", registry=RegistryAddress(target.lab.schema_registry_url + "/wrong")).problems[0]
    assert run_copy(plan("times")).is_complete


def test_the_login_comes_from_the_url_or_the_client_properties(tmp_path):
    file = tmp_path / "client.properties"
    file.write_text("basic.auth.user.info=reader:a:b\n", encoding="utf-8")
    assert registry_address("localhost:1", str(file)) == RegistryAddress("http://localhost:1", "reader", "a:b")
    assert registry_address("http://admin:c@localhost:1", str(file)) == RegistryAddress("http://localhost:1", "admin", "c")


@pytest.mark.parametrize("can_search", [True, False])
def test_subjects_that_the_registry_does_not_list_are_asked_for(source, plan, monkeypatch, can_search):
    topic = f"unlisted{can_search}"
    source.register("alphabetically-first", "string")
    source.register(f"{topic}-key", "string")
    source.register(f"{topic}-shop.Unused", record("Unused"))
    source.register(f"{topic}-shop.Event", record("Event"))
    used = source.register(f"{topic}-shop.Event", record("Event", id="int"))
    source.write(topic, used.to_bytes(5) + b"\0")
    request = SchemaRegistry.request

    def cut_list(registry, method, path, body=None):
        is_list = path.startswith("/subjects?") and not (can_search and "subjectPrefix" in path)
        return ["alphabetically-first"] if is_list else request(registry, method, path, body)

    monkeypatch.setattr(SchemaRegistry, "request", cut_list)
    planned = plan(topic)
    expected = {("key", 1), ("shop.Event", 1), ("shop.Event", 2)} | ({("shop.Unused", 1)} if can_search else set())
    assert {(version.subject.removeprefix(f"{topic}-"), version.version) for version in planned.schemas} == expected
    assert (LIST_IS_CUT in planned.notes) != can_search
