"""Tests that every query is forwarded, has a JSON schema, and returns results that match it."""

import inspect
import io
import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import msgspec
import pytest
from confluent_kafka import Consumer, Producer

from kafkalab import Lab
from kafkalab.analysis.telemetry.runs import OutputLine, Run
from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.cluster.interface import QUERIES, ClusterProxy
from kafkalab.cluster.processes.frames import encode_frame, read_frame
from kafkalab.cluster.queries.serialization import arguments_type, convert_arguments, decode_result, encode, result_type
from kafkalab.cluster.query import queries_of
from kafkalab.cluster.runs.reports import RunReport
from kafkalab.engine.telemetry.ring import Cursor
from kafkalab.lab.control.openapi import openapi_document
from kafkalab.lab.control.records import RecordRoutes
from kafkalab.lab.host_process import HOST_CALLS
from tests.support.fakes.java import java_machine
from tests.support.waiting import wait_for

WAIT_S = 60.0
JOB = """
import sys
from confluent_kafka import Producer
Producer({"bootstrap.servers": sys.argv[1]}).list_topics(timeout=60)
"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    """A cluster with a duplicated record, a finding, a committed offset, a held request and an application that has exited."""
    with Lab(brokers=1, controllers=1, combined=True) as lab:
        lab.create_topic("orders", 1)
        script = tmp_path_factory.mktemp("scripts") / "job.py"
        script.write_text(JOB, encoding="utf-8")
        subprocess.run([sys.executable, script, lab.bootstrap_servers], check=True)
        producer = Producer({**lab.client_config(), "client.id": "shop", "log_level": 0})
        lab.add_rule("Produce", error="REQUEST_TIMED_OUT", after_work=True, times=1)
        producer.produce("orders", b"\xff", key=b"key")
        assert producer.flush(WAIT_S) == 0
        run = Run(id="job", name="job.py", origin="run", state="exited", started_ms=0.0, exit_status=0)
        lab._runs.report(RunReport("runner", 1, run, (OutputLine(0.0, "done"),), is_last=True))
        wait_for(lambda: lab.findings() or None, "a finding")
        lab.set_offsets("billing", {"orders-0": 1})
        lab.set_offsets("readers", {"orders-0": 2})
        consumer = Consumer({**lab.client_config(), "group.id": "readers", "group.protocol": "consumer"})
        consumer.subscribe(["orders"])
        lab.wait_for_group("readers")
        lab.add_rule("Produce", hold=True)
        producer.produce("orders", b"held")
        lab.wait_until_held()
        lab.flush_telemetry()
        yield lab
        # librdkafka's close() can hang if it has to serve the first assignment itself.
        wait_for(lambda: consumer.poll(0) or consumer.assignment() or None, "the assignment")
        consumer.close()
        lab.clear_rules()
        producer.flush(WAIT_S)


@pytest.fixture(scope="module")
def examples(lab: Lab) -> dict[str, object]:
    """A value for each required parameter of any query."""
    return {
        "node_id": 1,
        "topic": "orders",
        "partition": 0,
        "offset": 0,
        "first_offset": 0,
        "end_offset": 2,
        "cursor": Cursor(),
        "finding": lab.findings()[0],
        "entry": lab.ledger("orders").duplicated.entries[0],
        "rule_id": 1,
        "group": "readers",
        "program": "connect-1",
        "app": "job.py",
        "status": "exited",
        "value": "key",
        "subject": "orders-value",
        "schema": '"string"',
        "trace": lab.trace("key"),
    }


def call_through_json(lab: Lab, name: str, examples: dict[str, object]) -> Any:
    query = QUERIES[name]
    required = {field.name: examples[field.name] for field in msgspec.structs.fields(arguments_type(query)) if field.required}
    arguments = convert_arguments(query, json.loads(encode(required)))
    assert {key: arguments[key] for key in required} == required
    result = getattr(lab, name)(**arguments)
    encoded = encode(result)
    msgspec.json.decode(encoded, type=result_type(query))
    piped = read_frame(io.BytesIO(encode_frame("answer", result)))
    assert piped is not None and encode(piped[1]) == encoded
    return json.loads(encoded)


def test_every_method_of_a_lab_is_a_command_a_query_or_local() -> None:
    methods = {method.__name__ for name, method in inspect.getmembers(Lab, inspect.isfunction) if not name.startswith("_")}
    life_cycle = {"start", "wait_until_ready", "kill_all", "close"}
    files_and_credentials = {
        "export_requests",
        "note_failure",
        "start_recording",
        "save_recording",
        "client_config",
        "schema_registry_config",
        "client_environment",
    }
    methods -= queries_of(RecordRoutes).keys()
    assert methods - COMMANDS.keys() - QUERIES.keys() == life_cycle | files_and_credentials


@pytest.mark.parametrize("name", QUERIES)
def test_a_query_is_forwarded(name: str) -> None:
    class Echo(ClusterProxy):
        def forward(self, method: str, /, *args: Any, **named: Any) -> Any:
            return method, args, named

    assert getattr(Echo(), name)(1, key=2) == (name, (1,), {"key": 2})
    assert name in HOST_CALLS


@pytest.mark.parametrize("name", QUERIES)
def test_a_query_has_schemas(name: str) -> None:
    query = QUERIES[name]
    (_, result), components = msgspec.json.schema_components([arguments_type(query), result_type(query)])
    arguments = components[f"{name}_arguments"]["properties"]
    assert ["self", *arguments] == list(inspect.signature(query.method).parameters)
    assert result and all(schema.keys() - {"default"} for schema in arguments.values()), "Any has an empty schema"


@pytest.mark.integration
@pytest.mark.parametrize(
    "name", [name for name, query in QUERIES.items() if query.is_read_only and name not in ("java_log", "compare_keys")]
)
def test_a_real_result_matches_its_schema(lab: Lab, examples: dict[str, object], name: str) -> None:
    assert call_through_json(lab, name, examples) not in ([], {})


@pytest.mark.integration
def test_a_java_log_matches_its_schema(lab: Lab, examples: dict[str, object], tmp_path: Path) -> None:
    with java_machine(tmp_path):
        lab.start_connect(download=True)
        assert call_through_json(lab, "java_log", examples)
        lab.remove_java("connect-1")


@pytest.mark.integration
def test_queries_that_clear_or_configure_match_their_schemas(examples: dict[str, object]) -> None:
    with Lab(brokers=1, controllers=1, combined=True, schema_registry=True) as lab:
        assert call_through_json(lab, "register_schema", examples)["version"] == 1
        for name, query in QUERIES.items():
            if not query.is_read_only and name != "register_schema":
                assert call_through_json(lab, name, examples) is None


@pytest.mark.integration
def test_the_json_is_usable_from_other_languages(lab: Lab, examples: dict[str, object]) -> None:
    duplicated = call_through_json(lab, "ledger", examples)["duplicated"]
    assert (duplicated["records"], duplicated["ranges"]) == (1, {"0": [{"start": 1, "end": 2}]})
    assert duplicated["entries"][0]["topic"] == "orders"
    assert call_through_json(lab, "describe", examples)["groups"]["billing"]["committed"] == {"orders-0": 1}
    ring_id = call_through_json(lab, "read_requests", examples)["cursor"]["ring_id"]
    assert float(ring_id) == ring_id


@pytest.mark.integration
def test_results_and_their_schemas_have_the_documented_names(lab: Lab, examples: dict[str, object]) -> None:
    schemas = openapi_document()["components"]["schemas"]
    finding = call_through_json(lab, "findings", examples)[0]
    cell = call_through_json(lab, "read_records", examples)["cells"][0]
    assert {"action", "is_resolved"} <= schemas["Finding"]["properties"].keys()
    assert {"action", "is_resolved"} <= finding.keys() and finding.keys().isdisjoint({"deed", "is_over"})
    assert "transaction_status" in schemas["RecordCell"]["properties"]
    assert cell["transaction_status"] == "plain" and "standing" not in cell


@pytest.mark.integration
def test_properties_are_in_results_and_optional_in_arguments(lab: Lab) -> None:
    finding = lab.findings()[0]
    current = json.loads(encode(finding))
    assert current["is_warning"] is finding.is_warning
    released = {name: value for name, value in current.items() if name in finding.__dataclass_fields__}
    for form in (current, released):
        assert convert_arguments(QUERIES["requests_of"], {"finding": form}) == {"finding": finding}
        assert decode_result(QUERIES["findings"], json.dumps([form]).encode()) == [finding]


@pytest.mark.parametrize(("data", "message"), [(b"{}", "missing"), (b'{"topik": "a"}', "topik"), (b'{"topic": 1}', "Expected `str`")])
def test_invalid_arguments_are_rejected(data: bytes, message: str) -> None:
    with pytest.raises(msgspec.DecodeError, match=message):
        convert_arguments(QUERIES["ledger"], json.loads(data))


def test_a_set_is_always_encoded_in_the_same_order():
    assert json.loads(encode(frozenset("hgfedcba"))) == list("abcdefgh")
