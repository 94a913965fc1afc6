"""Tests that a strict search is complete or an error, and that a failed write says whether it may have happened."""

import json
from datetime import UTC, datetime
from itertools import count
from types import SimpleNamespace

import pytest
from confluent_kafka import Producer
from typer.testing import CliRunner

from kafkalab import Errors, HostError, Lab, RequestRejected
from kafkalab.cli.main import commands
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError, ConnectionFailed, Unreachable
from kafkalab.cluster.errors import InvalidArgument, TaskFailed
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.records import seeding
from kafkalab.records.formats import RegistryAddress
from kafkalab.records.formats.registry import SchemaRegistry
from kafkalab.records.reading import committed, filter_check
from kafkalab.records.reading.logs import FetchedLogs
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.http_calls import call
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.integration

NUMBERS = count()
UNKNOWN_SCHEMA = b"\0\0\0\x27\x0f\x06kim\xff"


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, combined=True, control=True, schema_registry=True, config=TEST_SETTINGS) as lab:
        yield lab


@pytest.fixture
def topic(lab):
    name = f"topic-{next(NUMBERS):03}"
    lab.create_topic(name, 1)
    return name


@pytest.fixture
def begin(lab, topic):
    """Return a function that writes a value in a new transaction, and returns the producer."""
    producers = []

    def begin(value):
        producer = Producer({**lab.client_config(), "transactional.id": f"{topic}-{value}", "log_level": 0})
        producers.append(producer)
        producer.init_transactions(WAIT_S)
        producer.begin_transaction()
        producer.produce(topic, value)
        assert producer.flush(WAIT_S) == 0
        return producer

    yield begin
    for producer in producers:
        producer.close()


@pytest.fixture
def fail_writes(monkeypatch, topic):
    """Return a function that makes the topic's Produce requests end with an exception or an error code, after some have succeeded."""
    send = KafkaClient.send

    def fail_writes(failure, after=0):
        successes = [None] * after

        def failing(client, node_id, api_key, body, **options):
            if api_key is not ApiKey.PRODUCE or topic not in str(body):
                return send(client, node_id, api_key, body, **options)
            if successes:
                successes.pop()
                return send(client, node_id, api_key, body, **options)
            if isinstance(failure, Exception):
                raise failure
            answer = SimpleNamespace(index=0, error_code=failure, record_errors=(), error_message="")
            return SimpleNamespace(responses=[SimpleNamespace(partition_responses=[answer])])

        monkeypatch.setattr(KafkaClient, "send", failing)

    return fail_writes


def ctl(lab, *words):
    return CliRunner().invoke(commands, ["ctl", *words], env={"KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token})


def values(lab, topic, where=""):
    return [record.value_decoded for record in lab.find_records(topic, where, strict=True)]


@pytest.mark.parametrize(
    "where", ["total < 0", "total=-5", "value.totl < 0", "value.totl != 0", "transaction = aborted", "total IS NULL", "value.total != None"]
)
def test_a_strict_search_rejects_a_typo_in_python_and_over_http(lab, topic, where):
    lab.produce(topic, {"total": -5})
    with pytest.raises(InvalidArgument):
        lab.find_records(topic, where, strict=True)
    assert call(lab, "/v1/find_records", {"topic": topic, "where": where, "strict": True}).status == 400


@pytest.mark.parametrize("where", ["total < 0", "total=-5", "value.totl < 0"])
def test_a_wait_suggests_the_field(lab, topic, where):
    lab.produce(topic, {"total": -5})
    with pytest.raises(HostError, match=r"value\.total"):
        lab.wait_for_records(topic, where, timeout=0)


def test_ctl_rejects_an_unknown_field(lab, topic):
    assert ctl(lab, "find-records", topic, "total < 0", "strict=true").exit_code == 2


def test_an_empty_export_suggests_the_field_and_keeps_its_exit_status(lab, topic):
    words = ["export", "-", "--topic", topic, "--bootstrap-server", lab.bootstrap_servers, "--filter", "total < 0"]
    result = CliRunner().invoke(commands, words)
    assert result.exit_code == 0
    assert "value.total" in result.stderr


def test_text_that_looks_like_a_comparison_can_be_found(lab, topic):
    lab.produce(topic, "level=error: total < 0")
    assert len(values(lab, topic, "level=error")) == 1
    assert len(values(lab, topic, '"total < 0"')) == 1
    assert values(lab, topic, '"level=info"') == []


def test_a_rare_or_quoted_field_is_no_typo(lab, topic, monkeypatch):
    monkeypatch.setattr(filter_check, "OFFSETS_SAMPLED", 1)
    lab.produce(topic, {"items": [{"errors": 2}]})
    lab.produce(topic, {"items": [{"error": 1}]})
    assert values(lab, topic, "value.items[*].errors > 5") == []
    assert values(lab, topic, 'value."item" = 1') == []


def test_committed_records_after_an_open_transaction_are_found(lab, topic, begin):
    still_open = begin("open")
    lab.produce(topic, "plain")
    begin("aborted").abort_transaction(WAIT_S)
    begin("committed").commit_transaction(WAIT_S)
    assert values(lab, topic) == ["plain", "committed"]
    assert values(lab, topic, "transaction = committed") == ["committed"]
    still_open.commit_transaction(WAIT_S)
    assert values(lab, topic) == ["open", "plain", "committed"]


def test_a_commit_without_markers_is_an_error(lab, topic, begin, monkeypatch):
    producer = begin("slow")
    monkeypatch.setattr(committed, "list_transactions", lambda client, **filters: [(1, SimpleNamespace(transactional_id="slow-id"))])
    with pytest.raises(HostError, match="slow-id"):
        lab.find_records(topic, timeout=0)
    producer.abort_transaction(WAIT_S)


def test_a_limit_does_not_hide_a_partition_without_a_leader(lab, topic, monkeypatch):
    lab.produce(topic, "found")
    ranges = FetchedLogs.ranges
    monkeypatch.setattr(FetchedLogs, "ranges", lambda logs, partition: {**ranges(logs, partition), 1: None})
    with pytest.raises(HostError, match="Partition 1"):
        lab.find_records(topic, limit=1)


def test_a_record_that_cannot_be_decoded_is_reported(lab, topic):
    lab.produce(topic, {"total": 5})
    lab.produce(topic, UNKNOWN_SCHEMA, key="bad")
    with pytest.raises(HostError, match="offset 1"):
        lab.find_records(topic, "value.total < 0", strict=True)
    with pytest.raises(HostError, match="offset 1, which cannot be decoded"):
        lab.wait_for_records(topic, "value.total < 0", timeout=0)
    assert values(lab, topic, "value.total < 0 and key != bad") == []
    assert [record.key for record in lab.find_records(topic, "kim")] == [b"bad"]


def test_binary_records_have_no_fields_unless_they_are_the_exception(lab, topic):
    lab.produce(topic, b"\x06kim\xff")
    with pytest.raises(InvalidArgument):
        lab.find_records(topic, "value.total < 0", strict=True)
    lab.produce(topic, {"total": 5})
    assert values(lab, topic, "value.total < 0") == []


def test_integer_keys_are_followed(lab, topic):
    lab.produce(topic, "theirs", key=(1).to_bytes(8))
    assert lab.produce(topic, "ours", key=7).key == (7).to_bytes(8)
    assert json.loads(ctl(lab, "produce", topic, "ours", "key=7", "--json").stdout)["key_decoded"] == 7


def test_the_stored_record_is_returned(lab):
    lab.create_topic("stamped", 1, config={"message.timestamp.type": "LogAppendTime"})
    fields = [{"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}}, {"name": "raw", "type": "bytes"}]
    schema = json.dumps({"type": "record", "name": "Event", "fields": fields})
    SchemaRegistry(RegistryAddress(lab.schema_registry_url)).request("POST", "/subjects/stamped-value/versions", {"schema": schema})
    sent = lab.produce("stamped", {"at": datetime(2026, 3, 1, 0, 0, 0, 123456, UTC), "raw": b"\xff"}, timestamp_ms=1)
    assert sent.value_decoded == {"at": "2026-03-01T00:00:00.123Z", "raw": "\xff"}
    assert lab.find_records("stamped") == [sent]


@pytest.mark.parametrize(
    ("failure", "kind", "may_have_written"),
    [
        (Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, TaskFailed, True),
        (Errors.REQUEST_TIMED_OUT, TaskFailed, True),
        (Errors.NETWORK_EXCEPTION, TaskFailed, True),
        (ConnectionFailed("The response was lost."), TaskFailed, True),
        (Errors.UNKNOWN_SERVER_ERROR, RequestRejected, True),
        (Errors.NOT_ENOUGH_REPLICAS, TaskFailed, False),
        (Unreachable("Nothing is listening."), TaskFailed, False),
        (Errors.INVALID_RECORD, RequestRejected, False),
    ],
)
def test_a_failed_write_says_whether_it_may_have_happened(lab, topic, fail_writes, monkeypatch, failure, kind, may_have_written):
    lab.produce(topic, "The leader and the producer ids are ready.")
    fail_writes(failure)
    # Give up after the first failure, however long the requests before it take.
    retry = KafkaClient.retry
    monkeypatch.setattr(KafkaClient, "retry", lambda client, attempt, **options: retry(client, attempt, **{**options, "timeout_s": 0}))
    with pytest.raises(kind) as caught:
        lab.produce(topic, "a")
    assert caught.value.may_have_written is may_have_written
    reply = call(lab, "/v1/produce", {"topic": topic, "value": "a"})
    assert reply.status == 409
    assert reply.body.get("may_have_written", False) is may_have_written


def test_ctl_reports_a_write_in_doubt(lab, topic, fail_writes, snapshot):
    fail_writes(Errors.UNKNOWN_SERVER_ERROR)
    result = ctl(lab, "produce", topic, "a", "--json")
    assert result.exit_code == 1
    assert json.loads(result.stdout)["may_have_written"] is True
    assert result.stderr.replace(topic, "TOPIC") == snapshot


def test_seed_reports_the_records_before_a_failure(lab, topic, fail_writes, snapshot):
    fail_writes(Errors.INVALID_RECORD, after=1)
    assert call(lab, "/v1/seed", {"topic": topic, "values": ["a", "b"]}).body == snapshot


def test_seed_keeps_its_exception_type(lab, topic, fail_writes):
    fail_writes(Errors.UNKNOWN_SERVER_ERROR)
    with pytest.raises(ClientError) as caught:
        seeding.seed(lab, topic, ["a"])
    assert caught.value.may_have_written


@pytest.mark.parametrize("values", [["level=info msg=ok"], []], ids=["plain text", "no records"])
def test_text_with_an_operator_finds_nothing_where_it_can_mean_no_field(lab, topic, values):
    for value in values:
        lab.produce(topic, value)
    assert lab.find_records(topic, "level=error", strict=True) == []


@pytest.mark.parametrize(
    ("value", "where"),
    [({"level": "error"}, "level=error"), (b"\xff\xfe\x01", "level=error"), ("text", "source=web"), ("text", "keys=o-7")],
    ids=["JSON", "binary", "header", "key"],
)
def test_text_with_an_operator_is_rejected_where_it_may_mean_a_field(lab, topic, value, where):
    lab.produce(topic, value, key="o-7", headers={"source": "web"})
    with pytest.raises(InvalidArgument):
        lab.find_records(topic, where, strict=True)
