"""Tests for traces on a running cluster."""

import gzip
import json
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Producer

from kafkalab import HostError, Lab, Trace
from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.trace.results import TracedRecord, TraceSubject
from kafkalab.analysis.trace.wording import trace_lines, undecodable_sentence
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.attached.host import AttachedCluster
from kafkalab.cluster.interface import QUERIES
from kafkalab.cluster.queries.serialization import convert_arguments, decode_result, encode
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.records.reader_process import Reader
from kafkalab.records.tracing import live as live_module
from kafkalab.records.tracing.details import read_detail
from kafkalab.records.tracing.prefetch import PrefetchedLogs
from kafkalab.records.tracing.scope import TraceScope
from kafkalab.records.tracing.search import TraceSearch, TraceSource
from tests.support.clients.dead_letters import spring_headers
from tests.support.http_calls import call
from tests.support.timeouts import expire_session
from tests.support.waiting import WAIT_S, wait_for
from tests.unit.analysis.recording.samples import blocks_of

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    config = {"offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}
    with Lab(brokers=1, controllers=1, combined=True, control=True, identify_processes=False, config=config) as lab:
        yield lab


@contextmanager
def producing(lab: Lab, **config: Any) -> Iterator[Producer]:
    producer = Producer({**lab.client_config(), "client.id": "shop", "log_level": 0, **config})
    try:
        yield producer
        assert producer.flush(WAIT_S) == 0
    finally:
        producer.close()


def write(lab: Lab, topic: str, *values: str | None, headers: Any = None, **config: Any) -> None:
    if topic not in lab.describe().topics:
        lab.create_topic(topic, 1)
    with producing(lab, **config) as producer:
        for value in values:
            producer.produce(topic, value, headers=headers)


def failure_of(topic: str, offset: int) -> dict[str, str]:
    fields = {"topic": topic, "partition": "0", "offset": str(offset), "group": "workers", "message": "rejected"}
    return {f"__dlq.errors.{name}": text for name, text in fields.items()}


def positions(trace: Trace) -> list[str]:
    return [str(record.position) for record in trace.records]


@contextmanager
def live(lab: Lab, value: str) -> Iterator[list[Trace]]:
    states = [Trace(TraceSubject(value), is_searching=True)]
    reader = Reader(lambda _kind, status: states.append(status[1]))
    reader.open_trace(1, TraceSource(lab.bootstrap_servers), TraceSubject(value), 100, True)
    try:
        yield states
    finally:
        reader.close_trace(1)
    wait_for(lambda: all(thread.name != "kafkalab-trace" for thread in threading.enumerate()), "the end of the search")


def test_every_record_is_searched_once_and_a_common_value_is_limited(lab: Lab) -> None:
    write(lab, "many", *(f"common n{number % 500}" for number in range(1_000)), **{"batch.num.messages": 7})
    for number in (0, 189, 190, 489, 490, 499):
        trace = lab.trace(f"n{number}")
        assert positions(trace) == [f"many-0 @ {number}", f"many-0 @ {number + 500}"]
        assert trace.searched == trace.total >= 1_000 and not trace.is_truncated
    limited = lab.trace("common", limit=10)
    assert limited.is_truncated and [record.offset for record in limited.records] == list(range(990, 1_000))
    assert not lab.trace("common", limit=1_000).is_truncated


def test_dead_letters_and_originals_are_linked_by_headers_alone(lab: Lab) -> None:
    write(lab, "jobs", "job-1", "job-2")
    lab.set_offsets("workers", {"jobs-0": 0})
    # One topic is searched before the original's and one after it. Neither is named like a dead-letter topic.
    write(lab, "a-parked", None, headers=failure_of("jobs", 0))
    write(lab, "z-parked", "note-1", headers=failure_of("jobs", 1))
    assert positions(lab.trace("job-1")) == ["jobs-0 @ 0", "a-parked-0 @ 0"]
    assert positions(lab.trace("job-2")) == positions(lab.trace("note-1")) == ["jobs-0 @ 1", "z-parked-0 @ 0"]
    source = TraceSource(lab.bootstrap_servers)
    assert positions(source.search(TraceSubject(record=Origin("jobs", 0, 0)), 10, threading.Event())) == ["jobs-0 @ 0", "a-parked-0 @ 0"]
    letter = lab.trace_record("a-parked", 0, 0)
    assert letter.dead_letter is not None and (letter.writer, letter.dead_letter.origin) == ("shop", ("jobs", 0, 0))


def test_a_record_that_replaced_the_original_is_not_linked(lab: Lab) -> None:
    write(lab, "recreated", "second-run")
    write(lab, "recreated-dlt", "first-run", headers=list(spring_headers("recreated", 0, 0, timestamp_ms=5)))
    assert positions(lab.trace("second-run")) == ["recreated-0 @ 0"]
    (letter,) = lab.trace("first-run").records
    assert letter.replaced_originals == (Origin("recreated", 0, 0),)


def test_own_headers_link_a_dead_letter_and_a_doubt_is_marked(lab: Lab) -> None:
    at_ms = 1_000
    for topic in ("own", "own-parked"):
        lab.create_topic(topic, 1)
    with producing(lab) as producer:
        for offset, value in enumerate(('{"id": 1, "coupon": "own-0"}', "own-1")):
            producer.produce("own", value, timestamp=at_ms)
            headers = {"SourceTopic": "own", "SourcePartition": "0", "SourceOffset": str(offset), "ErrorMessage": "failed"}
            producer.produce("own-parked", '{"id":1}', headers=headers, timestamp=at_ms + 1)
    doubts = [{record.topic: record.uncertain_originals for record in lab.trace(f"own-{offset}").records} for offset in range(2)]
    assert doubts == [{"own": (), "own-parked": ()}, {"own": (), "own-parked": (Origin("own", 0, 1),)}]


@pytest.mark.parametrize("topic", ["__cluster_metadata", "__consumer_offsets", "_schemas"])
def test_a_record_of_an_internal_topic_is_not_reported_as_merely_missing(lab: Lab, topic: str) -> None:
    write(lab, "_schemas")
    lab.set_offsets("internal", {"_schemas-0": 0})
    with pytest.raises(HostError, match="internal topic"):
        lab.trace_record(topic, 0, 0)


def test_a_record_of_a_deleted_topic_cannot_be_read(lab: Lab) -> None:
    with pytest.raises(ValueError, match="does not exist"):
        read_detail(TraceSource(lab.bootstrap_servers), TracedRecord("nowhere", 0, 0))


def test_a_live_trace_follows_new_topics_transactions_and_deletions(lab: Lab) -> None:
    def wait_until_shown(*expected: tuple[str, str | None]) -> None:
        wait_for(lambda: tuple((record.topic, record.transaction) for record in states[-1].records) == expected, str(expected))

    with live(lab, "live-1") as states:
        wait_for(lambda: not states[-1].is_searching, "the first round")
        write(lab, "live", "live-1")
        wait_until_shown(("live", None))
        lab.create_topic("live-out", 1)
        with producing(lab, **{"transactional.id": "live"}) as producer:
            producer.init_transactions(WAIT_S)
            producer.begin_transaction()
            producer.produce("live-out", "live-1")
            wait_until_shown(("live", None), ("live-out", "undecided"))
            producer.abort_transaction(WAIT_S)
        wait_until_shown(("live", None), ("live-out", "aborted"))
        lab.delete_topic("live")
        wait_until_shown(("live-out", "aborted"))


def test_a_search_reports_progress_and_can_be_cancelled(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    def cancel_at_first_match(trace: Trace) -> None:
        states.append(trace)
        if trace.records:
            search.close()

    write(lab, "long", *["long-1"] * 50)
    monkeypatch.setattr(live_module, "REPORT_INTERVAL_S", 0)
    states: list[Trace] = []
    search = live_module.LiveTrace(TraceSource(lab.bootstrap_servers), TraceSubject("long-1"), 100, cancel_at_first_match)
    search.thread.start()
    search.thread.join(WAIT_S)
    assert not search.thread.is_alive()
    assert len(states[-1].records) == 1 and states[-1].is_searching and 0 < states[-1].searched < states[-1].total


def test_a_corrupt_batch_is_reported_and_the_search_continues(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    def corrupted(logs: PrefetchedLogs, *arguments: int) -> Any:
        fetched = fetch(logs, *arguments)
        return fetched._replace(data=fetched.data.replace(b"broken-1 a", b"broken-1 b"))

    write(lab, "broken", "broken-1 a")
    write(lab, "broken", "broken-1 c")
    fetch = PrefetchedLogs.fetch
    monkeypatch.setattr(PrefetchedLogs, "fetch", corrupted)
    trace = lab.trace("broken-1")
    assert positions(trace) == ["broken-0 @ 1"] and [problem.split()[0] for problem in trace.problems] == ["broken-0"]


def test_a_later_round_fetches_nothing_if_nothing_is_new(lab: Lab) -> None:
    write(lab, "quiet", "quiet-1")
    source = TraceSource(lab.bootstrap_servers)
    with source.open(threading.Event()) as coverage:
        search = TraceSearch(source, coverage, TraceSubject("quiet-1"), 10)
        assert list(search.round()) and not list(search.round())
    assert positions(search.trace()) == ["quiet-0 @ 0"]


def test_one_fetch_serves_all_partitions_of_a_broker(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    def noting(client: KafkaClient, node_id: int | None, api_key: Any, body: Any, **named: Any) -> Any:
        if api_key is ApiKey.FETCH and any(topic["topic"] == "wide" for topic in body["topics"]):
            fetches.append(body)
        return send(client, node_id, api_key, body, **named)

    lab.create_topic("wide", 30)
    with producing(lab) as producer:
        for partition in range(30):
            producer.produce("wide", f"wide-{partition}-x", partition=partition)
    fetches: list[Any] = []
    send = KafkaClient.send
    monkeypatch.setattr(KafkaClient, "send", noting)
    assert positions(lab.trace("wide-7-x")) == ["wide-7 @ 0"]
    assert len(fetches) == 1


def test_a_time_range_leaves_out_older_records_and_counts_them() -> None:
    with Lab(brokers=1, controllers=1, combined=True, identify_processes=False) as lab:
        lab.create_topic("aged", 1)
        with producing(lab) as producer:
            producer.produce("aged", "aged-1", timestamp=1_000)
            producer.produce("aged", "aged-1")
        source = TraceSource(lab.bootstrap_servers, scope=TraceScope(age_ms=3_600_000))
        trace = source.search(TraceSubject("aged-1"), 10, threading.Event())
    assert positions(trace) == ["aged-0 @ 1"]
    assert trace.older_offsets == 1


def test_a_byte_budget_is_spent_on_the_newest_records() -> None:
    with Lab(brokers=1, controllers=1, combined=True, identify_processes=False) as lab:
        write(lab, "large", "large-1", *["x" * 1_000] * 2_000, "large-1", **{"batch.size": 8_000})
        source = TraceSource(lab.bootstrap_servers, scope=TraceScope(size_bytes=100_000))
        trace = source.search(TraceSubject("large-1"), 10, threading.Event())
    assert positions(trace) == ["large-0 @ 2001"]
    assert trace.is_over_budget
    assert trace.searched < trace.total


def test_a_trace_says_how_many_records_it_could_not_decode(lab: Lab) -> None:
    lab.create_topic("zipped", 1)
    for value in (gzip.compress(b'{"id": "ZIP-1"}'), b"\x1f\x8b\x08 corrupt \xff"):
        lab.produce("zipped", value)
    trace = lab.trace("ZIP-1")
    assert [record.offset for record in trace.records] == [0]
    assert trace.undecodable == 1
    assert undecodable_sentence(trace) in trace_lines(trace)


def test_a_trace_that_release_1_1_returned_is_accepted_over_http() -> None:
    trace = Trace(TraceSubject("x"), (TracedRecord("orders", 0, 5),))
    sent = json.loads(encode(trace))
    del sent["older_offsets"], sent["is_over_budget"], sent["undecodable"]
    for name in ("uncertain_originals", "replaced_originals", "fields"):
        del sent["records"][0][name]
    assert convert_arguments(QUERIES["trace_activity"], {"trace": sent}) == {"trace": trace}


def test_an_attached_cluster_shows_what_offsets_tell(lab: Lab) -> None:
    write(lab, "remote", "remote-1", "remote-1")
    lab.set_offsets("remote-readers", {"remote-0": 1})
    found = TraceSource(lab.bootstrap_servers).search(TraceSubject("remote-1"), 10, threading.Event())
    with closing(AttachedCluster(lab.bootstrap_servers, TelemetryHub(), is_read_only=True)) as cluster:
        wait_for(lambda: cluster.trace_activity(found).records[0].readers or None, "the group's offsets")
        records = cluster.trace_activity(found).records
    assert [(record.writer, record.readers[0].name, record.readers[0].state) for record in records] == [
        ("", "remote-readers", "committed"),
        ("", "remote-readers", "uncommitted"),
    ]


def test_a_trace_over_http_and_ctl(lab: Lab) -> None:
    write(lab, "web", '{"path": "web/1"}')
    write(lab, "web-dlq", None, headers=failure_of("web", 0))
    trace = lab.trace("web/1")
    body = call(lab, "/v1/trace/web/1?field=path").body
    assert [(record["topic"], record["writer"], record["matches"]) for record in body["records"]] == [
        ("web", "shop", ["value.path"]),
        ("web-dlq", "shop", []),
    ]
    assert decode_result(QUERIES["trace"], encode(trace)) == trace
    assert convert_arguments(QUERIES["trace_activity"], json.loads(encode({"trace": trace}))) == {"trace": trace}
    command = [sys.executable, "-m", "kafkalab", "ctl", "--lab", lab.control_url, "trace", "web/1"]
    text = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    assert "web-0 @ 0 by shop" in text and "dead letter of web-0 @ 0: rejected" in text


@pytest.mark.parametrize("arguments", [{"value": " "}, {"value": None}, {"value": "x" * 1_001}, {"value": "x", "limit": 0}])
def test_invalid_arguments_are_rejected(lab: Lab, arguments: dict[str, Any]) -> None:
    with pytest.raises(HostError):
        lab.trace(**arguments)


@pytest.mark.parametrize("value", ["\ud800", "\0", "(", "-1", "9" * 1_000, "é" * 1_000], ids=range(6))
def test_an_unusual_value_is_searched_like_any_other(lab: Lab, value: str) -> None:
    assert lab.trace(value).problems == ()


@pytest.mark.parametrize("position", [("nowhere", 0, 0), ("single", 1, 0), ("single", 0, 1), ("single", -1, -1)])
def test_a_missing_record_is_an_error(lab: Lab, position: tuple[str, int, int]) -> None:
    write(lab, "single")
    with pytest.raises(HostError, match="No record"):
        lab.trace_record(*position)


def test_a_lost_record_is_found_and_an_offline_partition_is_reported() -> None:
    with Lab(brokers=2, controllers=1, identify_processes=False) as lab:
        lab.create_topic("orders", 1, replication_factor=2, config={"min.insync.replicas": 1})
        write(lab, "orders", "kept")
        leader = lab.wait_for_leader("orders")
        (follower,) = set(lab.broker_ids) - {leader}
        lab.create_topic("local", 1, replication_factor=1)
        lab.reassign("local", 0, [leader])
        lab.isolate(leader, follower)
        write(lab, "orders", "ORD-1", acks=1)
        wait_for(lambda: lab.ledger("orders").acknowledged == 2, "the acknowledgment")
        lab.kill(leader)
        expire_session(lab, leader)
        lab.wait_for_leader("orders", other_than=leader)
        write(lab, "orders", "ORD-1", **{"client.id": "import"})
        trace = lab.trace("ORD-1")
    assert [(record.offset, record.writer, record.is_lost) for record in trace.records] == [(1, "shop", True), (1, "import", False)]
    assert [problem.split()[0] for problem in trace.problems] == ["local-0"]


def test_a_trace_adds_nothing_to_a_recording_without_contents(tmp_path: Path) -> None:
    path = tmp_path / "run.kafkalab"
    with Lab(brokers=1, controllers=1, combined=True, record=path, record_contents=False) as lab:
        write(lab, "orders", "secret-1")
        assert len(lab.trace("secret-1").records) == 1
    stored = b"".join(block.unpack() for block in blocks_of(path))
    assert b"orders" in stored and b"secret-1" not in stored
