"""Tests that a trace in a recording agrees with the live trace, and claims nothing that missing requests would have shown."""

import threading
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

import pytest
from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicPartition
from confluent_kafka.admin import AdminClient

from kafkalab import Lab, Trace
from kafkalab.analysis.recording.file import open_recording
from kafkalab.analysis.recording.state import FoldedState
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.trace.results import RECORDS_DEFAULT, TracedReader, TracedRecord, TraceSubject
from kafkalab.analysis.trace.wording import SKIPPED_BY_RESET
from kafkalab.records.tracing.details import read_detail
from kafkalab.records.tracing.search import TraceSource
from kafkalab.ui.bridge.recorded_traces import RecordedTraces
from kafkalab.ui.model.cluster import ClusterModel
from tests.support.clients.consuming import take
from tests.support.clients.sample_records import produce
from tests.support.timeouts import expire_session
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

SMALL = {"offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}


class Run(NamedTuple):
    path: Path
    live: dict[str, Trace]


def traced(path: Path, value: str, is_kept: Callable[[Row], bool] | None = None) -> Trace:
    recording = open_recording(path)
    cluster = ClusterModel()
    state = FoldedState()
    for frame in recording.frames():
        state.fold(frame)
        cluster.apply(*frame)
    history = RequestHistory()
    history.update(recording.read_requests(history.cursor))
    traces = RecordedTraces(cluster, state.levels, list(filter(is_kept, history.all_rows())), is_complete=is_kept is None)
    source = TraceSource("", recorded=traces.topics)
    return traces.trace_activity(source.search(TraceSubject(value), RECORDS_DEFAULT, threading.Event()), source)


def outline(trace: Trace) -> list[object]:
    def readers(record: TracedRecord) -> list[object]:
        return [(reader.group, reader.state, reader.fetch_count, reader.committed_ms is None) for reader in record.readers]

    return [(each.position, each.fields, each.writer, each.transaction, each.is_lost, readers(each)) for each in trace.records]


def reader_of(trace: Trace, group: str) -> TracedReader:
    return next(reader for reader in trace.records[0].readers if reader.group == group)


def consumer(lab: Lab, group: str) -> Consumer:
    config = {"client.id": group, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False}
    member = Consumer(lab.client_config() | config)
    member.subscribe(["orders"])
    return member


@pytest.fixture(scope="module")
def run(tmp_path_factory: pytest.TempPathFactory) -> Run:
    """Billing commits ORD-1 and ORD-2 one by one. Audit fetches ORD-1 and leaves, and a late group starts at ORD-2."""
    path = tmp_path_factory.mktemp("recorded") / "run.kafkalab"
    with Lab(brokers=1, controllers=1, combined=True, config=SMALL, identify_processes=False, record=path) as lab:
        lab.create_topic("orders", 1)
        lab.create_topic("notes", 1)
        produce(lab, "orders", [{"key": "ORD-1", "value": '{"state": "NEW"}'}], {"client.id": "shop"})
        with closing(consumer(lab, "audit")) as audit:
            take(audit, 1)
        with closing(consumer(lab, "billing")) as billing:
            take(billing, 1)
            billing.commit(asynchronous=False)
            produce(lab, "orders", [{"key": "ORD-2", "value": '{"state": "NEW"}'}], {"client.id": "shop"})
            take(billing, 1)
            billing.commit(asynchronous=False)
        lab.set_offsets("late", {"orders-0": 1})
        with closing(consumer(lab, "late")) as late:
            take(late, 1)
        with Producer(lab.client_config() | {"transactional.id": "t", "client.id": "clerk"}) as producer:
            producer.init_transactions()
            producer.begin_transaction()
            producer.produce("notes", key="N-1")
            producer.flush()
            producer.abort_transaction()
        wait_for(lambda: lab.trace("N-1").records[0].transaction == "aborted", "the abort")
        live = {value: lab.trace(value) for value in ("ORD-1", "ORD-2", "N-1")}
    return Run(path, live)


@pytest.mark.parametrize("value", ["ORD-1", "ORD-2", "N-1"])
def test_a_recording_gives_the_trace_of_the_live_cluster(run: Run, value: str) -> None:
    assert outline(traced(run.path, value)) == outline(run.live[value])


def test_a_group_that_started_after_a_record_has_skipped_it(run: Run) -> None:
    assert reader_of(traced(run.path, "ORD-1"), "late").state == "skipped"


def test_a_fetch_that_was_not_captured_is_not_taken_for_a_skip(run: Run) -> None:
    billing = reader_of(traced(run.path, "ORD-1", lambda row: row.api != "Fetch"), "billing")
    assert billing.state == "committed"
    assert billing.fetched_ms is None


def test_a_later_commit_is_not_taken_for_one_that_was_not_captured(run: Run) -> None:
    second_write_ms = run.live["ORD-2"].records[0].timestamp_ms
    trace = traced(run.path, "ORD-1", lambda row: row.api != "OffsetCommit" or row.at_ms > second_write_ms)
    assert reader_of(trace, "billing").committed_ms is None


def test_a_record_that_was_only_fetched_has_no_writer(run: Run) -> None:
    (record,) = traced(run.path, "ORD-1", lambda row: row.api != "Produce").records
    assert record.writer == ""


def test_missing_records_are_counted(run: Run, snapshot: object) -> None:
    trace = traced(run.path, "ORD-1", lambda row: "orders" not in row.topics)
    assert trace.records == ()
    assert [str(problem) for problem in trace.problems] == snapshot


def test_reading_a_missing_record_is_an_error() -> None:
    with pytest.raises(ValueError, match="not in the recording"):
        read_detail(TraceSource("", recorded={}), TracedRecord("orders", 0, 0))


def test_a_lost_record_is_told_from_the_one_that_replaced_it(tmp_path: Path) -> None:
    path = tmp_path / "run.kafkalab"
    with Lab(brokers=2, controllers=1, identify_processes=False, record=path) as lab:
        lab.create_topic("orders", 1, replication_factor=2, config={"min.insync.replicas": 1})
        leader = lab.wait_for_leader("orders")
        (follower,) = set(lab.broker_ids) - {leader}
        lab.isolate(leader, follower)
        produce(lab, "orders", [{"key": "ORD-1", "value": "first"}], {"client.id": "shop", "acks": 1, "enable.idempotence": False})
        wait_for(lambda: lab.ledger("orders").acknowledged == 1, "the acknowledgment")
        wait_for(lambda: lab.requests("Produce"), "the captured request")
        lab.kill(leader)
        expire_session(lab, leader)
        lab.wait_for_leader("orders", other_than=leader)
        produce(lab, "orders", [{"key": "ORD-1", "value": "second"}], {"client.id": "import"})
        wait_for(lambda: lab.ledger("orders").lost == 1, "the loss")
    records = traced(path, "ORD-1").records
    assert [(record.value, record.writer, record.is_lost) for record in records] == [("first", "shop", True), ("second", "import", False)]
    without_replacement = traced(path, "ORD-1", lambda row: row.client_id != "import")
    assert [record.is_lost for record in without_replacement.records] == [True]


@pytest.mark.parametrize("is_by_tool", [False, True])
def test_a_reset_skips_only_what_no_transaction_has_committed(tmp_path: Path, is_by_tool: bool) -> None:
    path = tmp_path / "run.kafkalab"
    with Lab(brokers=1, controllers=1, combined=True, config=SMALL, identify_processes=False, record=path) as lab:
        lab.create_topic("orders", 1)
        produce(lab, "orders", [{"key": "ORD-1", "value": "good"}, {"key": "ORD-1", "value": "bad"}], {"client.id": "shop"})
        config = lab.client_config() | {"transactional.id": "t", "client.id": "billing"}
        with closing(consumer(lab, "billing")) as billing, Producer(config) as producer:
            take(billing, 2)
            producer.init_transactions()
            producer.begin_transaction()
            producer.send_offsets_to_transaction([TopicPartition("orders", 0, 1)], billing.consumer_group_metadata())
            producer.commit_transaction()
            wait_for(lambda: reader_of(lab.trace("ORD-1"), "billing").state == "committed", "the commit")
        if is_by_tool:
            admin = AdminClient(lab.client_config())
            offsets = ConsumerGroupTopicPartitions("billing", [TopicPartition("orders", 0, 2)])
            admin.alter_consumer_group_offsets([offsets])["billing"].result()
        else:
            lab.set_offsets("billing", {"orders-0": 2})
        wait_for(lambda: lab.trace("ORD-1").records[1].readers[0].state == "committed", "the reset")
        live = lab.trace("ORD-1")
    for trace in (live, traced(path, "ORD-1")):
        assert [record.readers[0].skip_reason for record in trace.records] == ["", SKIPPED_BY_RESET]
