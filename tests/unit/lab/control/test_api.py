"""Tests for the control API's routes, validation and guards, on a real lab."""

import inspect
import json
import logging
import re
import socket
from contextlib import closing

import jsonschema
import pytest
from confluent_kafka import Consumer, Producer

from kafkalab import HostError, Lab
from kafkalab.analysis.recording.file import open_recording
from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.cluster.interface import QUERIES
from kafkalab.cluster.new_topics import NewTopic
from kafkalab.cluster.options import ClusterOptions
from kafkalab.common.web import listener
from kafkalab.common.web.guards import BODY_BYTES_MAX
from kafkalab.lab.cluster import ClusterHost
from kafkalab.lab.control.client import ControlClient
from kafkalab.lab.control.discovery import running_labs
from kafkalab.lab.control.operations import OPERATIONS
from kafkalab.lab.remote_host import RemoteClusterHost
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.http_calls import call
from tests.support.waiting import WAIT_S, wait_for

pytestmark = [pytest.mark.integration, pytest.mark.usefixtures("restored_clusters")]


def produce(lab, topic, count=1):
    with Producer({**lab.client_config(), "log_level": 0}) as producer:
        for number in range(count):
            producer.produce(topic, str(number))
            assert producer.flush(WAIT_S) == 0


def test_a_rule_duplicates_a_record_and_all_results_match_the_openapi_document(lab):
    document = call(lab, "/v1/openapi.json").body
    assert {f"/v1/commands/{name}" for name in COMMANDS} | {f"/v1/{name}" for name in QUERIES} <= document["paths"].keys()

    def post(path, **arguments):
        status, result = call(lab, path, arguments)
        assert status == 200, result
        schema = document["paths"][path]["post"]["responses"]["200"]["content"]["application/json"]["schema"]
        jsonschema.validate(result, {**schema, "components": document["components"]})
        if "commands" not in path:
            assert call(lab, path, arguments, Accept="text/plain").status == 200
        return result

    post("/v1/commands/create_topic", name="retried", config={"retention.ms": 600_000})
    rule = post("/v1/commands/add_rule", api="Produce", error="REQUEST_TIMED_OUT", after_work=True, times=1)
    produce(lab, "retried")
    assert post("/v1/wait_for_hits", rule_id=rule["id"])["hits"] == 1
    duplicated = call(lab, "/v1/ledger/retried").body["duplicated"]
    assert duplicated["records"] == 1
    assert post("/v1/why", entry=duplicated["entries"][0])["steps"]
    for name in ("info", "describe", "rules", "requests", "applications", "findings", "client_config"):
        post(f"/v1/{name}")


def test_a_held_request_is_released(lab):
    lab.add_rule("Produce", hold=True, times=1)
    with Producer(lab.client_config()) as producer:
        producer.produce("orders", b"held")
        request_id = call(lab, "/v1/wait_until_held").body["id"]
        assert call(lab, "/v1/held", Accept="text/plain").body.startswith(f"request {request_id}: Produce".encode())
        assert call(lab, "/v1/commands/release", {"request_id": request_id}) == (200, None)
        assert producer.flush(WAIT_S) == 0


def test_pages_contain_each_request_once(lab):
    lab.create_topic("paged", 1)
    produce(lab, "paged", 4)
    path = "/v1/requests?api=Produce&topic=paged"
    first = call(lab, f"{path}&limit=2").body
    second = call(lab, f"{path}&limit=2&after={first['next']}").body
    assert (first["total"], len(first["requests"]), second["next"]) == (4, 2, None)
    assert first["requests"] + second["requests"] == call(lab, path).body["requests"]
    assert inspect.signature(lab.requests).parameters.keys() <= OPERATIONS["requests"].fields.keys()
    exported = call(lab, "/v1/export_requests?where=api:Produce+topic:paged").body
    assert [json.loads(line) for line in exported.splitlines()] == call(lab, path).body["requests"]


@pytest.mark.parametrize(
    ("path", "body", "status", "message"),
    [
        ("/v1/commands/kill", {"nodeId": 1}, 400, "Did you mean 'node_id'?"),
        ("/v1/commands/delay", {"latency": 5}, 400, "Valid arguments: a, b, ms"),
        ("/v1/commands/heal", {"a": "client"}, 400, "Use 'clients' or 'zookeeper' or an integer."),
        ("/v1/export_requests?format=csv", None, 400, "Use 'jsonl' or 'pcapng'."),
        ("/v1/commands/kill", {}, 400, "needs a value for node_id"),
        ("/v1/commands/kill", {"node_id": True}, 400, "Expected `int`"),
        ("/v1/commands/kill", {"node_id": 9}, 409, "9"),
        ("/v1/commands/kill", b"node_id=1", 400, "not a valid JSON object"),
        ("/v1/commands/kill", b'{"\xff": 1}', 400, "not a valid JSON object"),
        pytest.param("/v1/commands/kill", b'{"a":' * 100_000, 400, "not a valid JSON object", id="nested"),
        pytest.param("/v1/commands/kill", b" " * (BODY_BYTES_MAX + 1), 413, "exceeds", id="large"),
        ("/v1/commands/power_loss", {"node_id": 1, "torn_tail": -1}, 400, "non-negative number of bytes"),
        ("/v1/seed", {"topic": "missing", "values": ["a"]}, 409, "does not exist"),
        ("/v1/commands/heal?a=1", {}, 400, "in the body"),
        ("/v1/commands/kil", {}, 404, "Did you mean POST /v1/commands/kill?"),
        ("/v1/commands/add_rule", {"api": "Prodcue", "close": True}, 400, "Produce"),
        ("/v1/commands/create_topic", {"name": "orders"}, 409, "TOPIC_ALREADY_EXISTS"),
        ("/v1/clear_ledger", None, 405, "POST /v1/clear_ledger"),
        ("/v1/ledger", None, 405, "GET /v1/ledger/{topic}"),
        ("/v1/findings?grop=a", None, 400, "Did you mean 'group'?"),
        ("/v1/findings?group=a&group=b", None, 400, "more than once"),
        ("/v1/requests?limit=1001", None, 400, "<= 1000"),
        ("/v1/requests?after=x", None, 400, "after"),
        ("/v1/wait_until_held?timeout=601", None, 400, "<= 600"),
        ("/v1/wait_until_held?timeout=nan", None, 400, "timeout"),
        ("/v1/wait_for_group/a%2Fb?timeout=0", None, 409, "group a/b: the group does not exist"),
        ("/v2/info", None, 404, "serves /v1 but not /v2"),
    ],
)
def test_a_bad_request_is_explained(lab, path, body, status, message):
    reply = call(lab, path, body)
    assert reply.status == status and message in reply.body["message"]


@pytest.mark.parametrize(
    ("header", "value", "status"),
    [
        *(("Authorization", value, 401) for value in ("", "Bearer", "Bearer wrong", "Bearer é")),
        *(("Host", value, 403) for value in ("site.example", "localhost.site.example", "site.example@localhost", "192.0.2.1", "")),
        *(("Origin", value, 403) for value in ("http://site.example", "null", "http://localhost:3000")),
        *(("Host", value, 200) for value in ("LOCALHOST:1234", "[::1]:80")),
    ],
)
def test_only_requests_with_valid_headers_have_an_effect(lab, header, value, status):
    lab.clear_rules()
    assert call(lab, "/v1/commands/add_rule", {"api": "EndTxn", "close": True}, **{header: value}).status == status
    assert len(lab.rules()) == (status == 200)


def test_off_loopback_no_operation_accesses_files_or_starts_a_process(monkeypatch):
    # The socket stays on loopback; only its classification changes.
    monkeypatch.setattr(listener, "is_loopback", lambda address: False)
    with Lab(brokers=1, controllers=1, combined=True, control=True) as lab:
        assert call(lab, "/v1/commands/start_connect", {}).status == 403
        for line in ("start-word-count", "restart-java a", "create-connector a b=c", "alter-brokers a=b", "client-config"):
            assert call(lab, "/v1/text", {"words": line.split()}).status == 403
        statuses = [call(lab, "/v1/info", Host=host).status for host in ("192.0.2.1:80", socket.gethostname(), "site.example")]
        assert statuses == [200, 200, 403]
    for operation in OPERATIONS.values():
        if any(re.search("path|file|home|plugins|_dir", name) for name in operation.fields):
            assert operation.definition.is_local_only, operation.name


@pytest.mark.parametrize("to_file", [False, True])
def test_a_recording_is_downloaded_and_the_token_is_not_reported(tmp_path, caplog, to_file):
    caplog.set_level(logging.DEBUG)
    with Lab(brokers=1, controllers=1, combined=True, control=True, record=tmp_path / "live.kafkalab" if to_file else None) as lab:
        with closing(lab.hub.open_reader()) as reader:
            assert call(lab, "/v1/recording").status == (200 if to_file else 409)
            call(lab, "/v1/start_recording", {})
            call(lab, "/v1/note_failure", {"title": "a test"})
            (tmp_path / "copy.kafkalab").write_bytes(call(lab, "/v1/recording").body)
            telemetry = reader.drain()
        recording = open_recording(tmp_path / "copy.kafkalab")
        assert not recording.warning
        about = recording.about
        assert about.cluster_id == lab.cluster_id and about.failure_ms
        assert lab.control_token not in f"{caplog.text} {telemetry} {about} {call(lab, '/v1/info')}"
    assert not [record for record in caplog.records if record.name.startswith("uvicorn")]


@pytest.mark.expects_warnings
@pytest.mark.real_timeouts
def test_a_reset_undoes_faults_and_restores_the_initial_topics():
    config = {**TEST_SETTINGS, "broker.session.timeout.ms": "3000", "broker.heartbeat.interval.ms": "300"}
    with closing(ClusterHost(ClusterOptions(brokers=2, controllers=1, topics=(NewTopic("orders", 2, 2),), config=config))) as lab:
        lab.start()
        assert call(lab, "/v1/wait_until_ready?timeout=0").status == 409
        lab.wait_until_ready()
        lab.create_topic("extra", 1)
        produce(lab, "orders")
        with closing(Consumer({**lab.client_config(), "group.id": "readers", "group.protocol": "consumer"})) as consumer:
            consumer.subscribe(["orders"])
            lab.wait_for_group("readers")
            assert "Close all consumers" in call(lab, "/v1/reset", {}).body["message"]
        lab.wait_for_group("readers", 0)
        lab.add_rule("Produce", close=True)
        lab.isolate(1, "clients")
        lab.jump_clock(1, 60)
        lab.pause(1)
        lab.kill(2)
        lab.break_disk(2)
        lab.kill(101)
        assert call(lab, "/v1/reset", {}) == (200, None)
        assert (list(lab.describe().topics), dict(lab.describe().groups), lab.rules()) == (["orders"], {}, [])
        produce(lab, "orders")
        assert [offset for _, offset in lab.ledger("orders").acknowledged.offsets] == [0]
        lab.set_offsets("readers", {"orders-0": 0})
        lab.kill_all()


def test_a_reset_never_deletes_records_in_a_data_directory(tmp_path):
    with Lab(brokers=1, controllers=1, combined=True, control=True, data_dir=tmp_path) as lab:
        lab.create_topic("kept", 1)
        assert "temporary cluster" in call(lab, "/v1/reset", {}).body["message"]
        assert "kept" in lab.describe().topics


def test_a_busy_port_is_reported():
    with socket.create_server(("127.0.0.1", 0)) as busy, pytest.raises(HostError, match="Change --control-port"):
        Lab(control_port=busy.getsockname()[1]).start()


def test_seeded_records_are_tracked_until_they_are_committed(lab):
    lab.create_topic("input", 2)
    records = call(lab, "/v1/seed", {"topic": "input", "values": ["a", "b"]}).body
    lab.set_offsets("billing", {"input-0": 1})
    assert len(records) == 2 and call(lab, "/v1/unfetched").body == records
    assert call(lab, "/v1/uncommitted?group=billing").body == records[1:]


def test_the_app_learns_of_a_broker_that_was_added_over_http():
    with closing(RemoteClusterHost(ClusterOptions(brokers=1, controllers=1))) as host:
        host.start()
        (entry,) = (entry for entry in running_labs() if entry.cluster_id == host.cluster_id)
        assert entry.name == "app" and ControlClient.of(entry).post("commands/add_broker") == 2
        wait_for(lambda: host.broker_ids == (1, 2), "the new broker")


@pytest.mark.parametrize(
    ("mark", "encoding"), [("\ufeff", "utf-8"), ("\ufeff", "utf-16-le"), ("\ufeff", "utf-16-be"), ("", "utf-16-le"), ("", "utf-16-be")]
)
def test_a_body_can_have_a_byte_order_mark_or_be_utf_16(lab, mark, encoding):
    def post(path, text):
        return call(lab, path, f"{mark}{text}\r\n".encode(encoding))

    rule = post("/v1/commands/add_rule", '{"client": "가게", "close": true}').body
    assert rule["rule"]["client"] == "가게"
    assert post("/v1/text", f'{{"words": ["remove-rule", "{rule["id"]}"]}}') == (200, None)
    assert post("/v1/info", "").status == 200


def test_a_body_in_a_legacy_encoding_is_rejected_with_the_cause(lab, snapshot):
    status, body = call(lab, "/v1/commands/add_rule", '{"client": "café", "close": true}'.encode("cp1252"))
    assert status == 400 and body == snapshot
