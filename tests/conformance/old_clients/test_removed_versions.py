"""Tests that brokers, request capture, the ledger and rules handle the API versions removed in Kafka 4.0."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import confluent_kafka as confluent
import pytest

from kafkalab import Errors, Lab
from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.tree import request_tree, response_tree
from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.record.batch import build_batch, iter_records
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.message_sets import iter_messages
from kafkalab.engine.telemetry.voice import Voice
from tests.support.clients.old_requests import boundaries, commit, committed, decoded, fetch, message_set, numbered, produce
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for


@pytest.fixture
def client(lab: Lab, topic: str) -> Iterator[RawClient]:
    with RawClient(lab.bootstrap_servers, client_id=topic) as connected:
        yield connected


def flattened(nodes: list[FieldNode]) -> list[FieldNode]:
    return [found for node in nodes for found in (node, *flattened(node.children))]


def wait_for_coordinator(client: RawClient, group: str) -> None:
    wait_for(lambda: not client.ask(ApiKey.FIND_COORDINATOR, 0, {"key": group}).error_code, "a coordinator")
    wait_for(lambda: committed(client, group, group)[0] == 0, "the coordinator to load")


def test_every_removed_version_is_advertised_served_and_captured(lab: Lab, client: RawClient, topic: str) -> None:
    lowest = {api.api_key: api.min_version for api in client.ask(ApiKey.API_VERSIONS, 0, {}).api_keys}
    removed = [(spec.key, version) for spec in API_SPECS.values() for version in range(spec.oldest_version, spec.min_version)]
    assert {lowest[key] for key, _ in removed} == {0}
    for key, version in removed:
        assert (
            getattr(client.ask(key, version, {"acks": 1} if key is ApiKey.PRODUCE else {}), "error_code", 0) != Errors.UNKNOWN_SERVER_ERROR
        )
    rows = lab.requests(client=topic)
    assert {(row.api_key, row.version) for row in rows if row.decoded_request and row.decoded_response} >= set(removed)


def test_topics_are_managed_with_version_0(client: RawClient, topic: str) -> None:
    name = f"{topic}-new"
    new = {"name": name, "num_partitions": 1, "replication_factor": 1, "configs": [{"name": "retention.ms", "value": "5"}]}
    assert client.ask(ApiKey.CREATE_TOPICS, 0, {"topics": [new]}).topics[0].error_code == 0
    body = {"resources": [{"resource_type": 2, "resource_name": name, "configuration_keys": ["retention.ms", "cleanup.policy"]}]}
    configs = wait_for(lambda: client.ask(ApiKey.DESCRIBE_CONFIGS, 0, body).results[0].configs or None, "the topic")
    assert {config.name: (config.value, config.is_default) for config in configs} == {
        "retention.ms": ("5", False),
        "cleanup.policy": ("delete", False),
    }
    assert client.ask(ApiKey.DELETE_TOPICS, 0, {"topic_names": [name], "timeout": 30_000}).responses[0].error_code == 0


def test_old_and_new_clients_read_the_same_log(client: RawClient, topic: str) -> None:
    produce(client, topic, message_set(b"a", None, magic=0), 0)
    produce(client, topic, message_set(b"c", b"", codec=Codec.LZ4))
    produce(client, topic, build_batch([numbered(b"e")[0]._replace(headers=(("h", b"1"),))]), 7)
    stored = list(iter_records(fetch(client, topic, version=11).records))
    assert [record.value for record in stored] == [b"a", None, b"c", b"", b"e"]
    assert decoded(fetch(client, topic, 1).records) == [record._replace(headers=()) for record in stored[1:]]
    assert decoded(fetch(client, topic, 3, version=1).records) == [record._replace(headers=(), timestamp=-1) for record in stored[3:]]
    assert [boundaries(client, topic, time)[1] for time in (-1, -2, 1)] == [(5, 0), (0,), ()]


def test_zstd_stops_the_consumer_after_the_earlier_records(client: RawClient, topic: str) -> None:
    for codec in (Codec.NONE, Codec.ZSTD):
        produce(client, topic, build_batch(numbered(b"a"), codec=codec), 7)
    assert decoded(fetch(client, topic).records) == numbered(b"a")
    assert fetch(client, topic, 1).error_code == Errors.UNSUPPORTED_COMPRESSION_TYPE


def test_a_small_fetch_gets_past_transaction_markers(lab: Lab, client: RawClient, topic: str) -> None:
    producer = confluent.Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": topic})
    producer.init_transactions(60)
    for value in (b"a", b"b"):
        producer.begin_transaction()
        producer.produce(topic, value)
        producer.commit_transaction(60)
    producer.close()
    wait_for_coordinator(client, topic)
    assert commit(client, topic, topic, 0, 1) == 0
    responses = [decoded(fetch(client, topic, offset, max_bytes=1).records) for offset in (0, 1, 3)]
    assert [[record.offset for record in records] for records in responses] == [[0], [2], []]
    assert commit(client, topic, topic, 3, 1) == 0
    group = lab.ledger(topic).groups[topic]
    assert (group.skipped, group.fetched_again) == (0, 0)


def test_version_0_keeps_offsets_in_zookeeper(lab: Lab, mode: str, client: RawClient, topic: str) -> None:
    if mode == "kraft":
        assert commit(client, topic, topic, 1, 0) == committed(client, topic, topic, 0)[0] == Errors.UNSUPPORTED_VERSION
        return
    assert committed(client, topic, topic, 0) == (Errors.UNKNOWN_TOPIC_OR_PARTITION, -1)
    for offset in (1, 2**63 - 1):
        assert commit(client, topic, topic, offset, 0) == 0
        assert committed(client, topic, topic, 0) == (0, offset)
    for group in ("", "../brokers", "a\0", "a/" * 10_000 + "a"):
        assert commit(client, group, topic, 1, 0) == Errors.UNKNOWN_SERVER_ERROR
    assert committed(client, "", topic, 0) == (Errors.UNKNOWN_SERVER_ERROR, -1)
    wait_for_coordinator(client, topic)
    assert committed(client, topic, topic, 1) == (0, -1)


@pytest.mark.parametrize(("magic", "codec"), [(0, Codec.NONE), (1, Codec.SNAPPY)])
def test_captured_requests_show_their_records(lab: Lab, client: RawClient, topic: str, magic: int, codec: int) -> None:
    produce(client, topic, message_set(b"a", b"b", magic=magic, codec=codec))
    fetch(client, topic, version=1 + magic)
    boundaries(client, topic, -1)
    (written,), (read,), (listed,) = (lab.requests(api, topic=topic) for api in ("Produce", "Fetch", "ListOffsets"))
    for row, tree in ((written, request_tree), (read, response_tree)):
        assert [(record.offset, record.value) for record in partitions_of(row)[0].records()] == [(0, b"a"), (1, b"b")]
        nodes = flattened(tree(row, Voice()))
        assert [node.value for node in nodes if node.name == "value"] == [b"a", b"b"]
        assert {node.value for node in nodes if node.name == "magic"} == {magic}
    assert partitions_of(listed)[0].offset == 2


def test_the_offsets_that_a_producer_sends_are_ignored(lab: Lab, client: RawClient, topic: str) -> None:
    produce(client, topic, message_set(b"a") * 3)
    (row,) = lab.requests("Produce", topic=topic)
    shown = [node.record.offset for node in flattened(request_tree(row, Voice())) if node.name == "value"]
    assert shown == [record.offset for record in decoded(fetch(client, topic).records)] == [0, 1, 2]


def test_a_large_message_set_is_captured_in_part(lab: Lab, client: RawClient, topic: str, tmp_path: Path) -> None:
    values = [b"%01000d" % number for number in range(200)]
    produce(client, topic, message_set(*values))
    assert decoded(fetch(client, topic).records) == numbered(*values)
    for api, tree in (("Produce", request_tree), ("Fetch", response_tree)):
        (row,) = lab.requests(api, topic=topic)
        (facts,) = partitions_of(row)
        assert facts.is_cut and [record.value for record in facts.records()] == values[:63]
        assert flattened(tree(row, Voice()))[-1].note == "not captured"
    lab.export_requests(tmp_path / "old.pcapng")
    assert values[1] in (tmp_path / "old.pcapng").read_bytes()


@pytest.mark.parametrize("magic", [0, 1])
def test_rejections_and_duplicates_are_reported(lab: Lab, client: RawClient, topic: str, magic: int) -> None:
    records = message_set(b"a", b"b", magic=magic)
    with lab.add_rule("Produce", error="REQUEST_TIMED_OUT", after_work=True):
        assert produce(client, topic, records).error_code == Errors.REQUEST_TIMED_OUT
    assert produce(client, topic, records).base_offset == 2
    assert produce(client, topic, message_set(bytes(2 << 20), magic=magic)).error_code == Errors.MESSAGE_TOO_LARGE
    ledger = lab.ledger(topic)
    assert (ledger.acknowledged, ledger.duplicated, ledger.rejected) == (2, 2, 1)
    wait_for(lambda: lab.findings(client=topic, kind="retries-without-idempotence"), "the finding")


def test_rules_edit_corrupt_and_fail_old_requests(lab: Lab, client: RawClient, topic: str) -> None:
    with ThreadPoolExecutor(1) as pool, lab.add_rule("Produce", hold=True):
        sending = pool.submit(produce, client, topic, message_set(b"a", b"b"))
        lab.release(lab.wait_until_held().id, {"records[1].value": "edited"})
        assert sending.result().error_code == 0
    with lab.add_rule("Fetch", corrupt=True):
        assert [message.is_intact for message in iter_messages(fetch(client, topic).records)] == [False, True]
    with lab.add_rule("Fetch", error="NOT_LEADER_OR_FOLLOWER"), lab.add_rule("ListOffsets", error="NOT_LEADER_OR_FOLLOWER"):
        assert fetch(client, topic, version=0).error_code == boundaries(client, topic, -1)[0] == Errors.NOT_LEADER_OR_FOLLOWER
    assert decoded(fetch(client, topic).records) == numbered(b"a", b"edited")
