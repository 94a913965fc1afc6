"""Tests for client summaries and the findings derived from gaps in them."""

import subprocess
import sys
import time

import pytest
from confluent_kafka import Consumer, ShareConsumer, TopicPartition

from kafkalab.analysis.applications import pace
from kafkalab.analysis.findings.diagnoses import commits, latency, membership, progress, unfinished
from kafkalab.analysis.ledger import overlaps
from kafkalab.analysis.recording.contents import frame_without_contents
from kafkalab.analysis.recording.frames import RecordedFrame, encode_frame
from kafkalab.analysis.telemetry.applications import ApplicationKey
from kafkalab.cluster.errors import HostError
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.testing.outcomes import seed
from kafkalab.testing.pool import discard, start_lab
from kafkalab.testing.report import failure_report
from tests.conformance.findings.conftest import QUICK_GROUPS
from tests.support.clients.patients import HOUR_MS
from tests.support.clients.wire import METADATA, Wire, fetch, produce
from tests.support.waiting import WAIT_S, wait_for

ORDERS = [b'{"amount": 1}'] * 5
WITH_BAD_ORDER = [*ORDERS[:2], b"{}", *ORDERS[:2]]


@pytest.fixture
def one_broker():
    """A cluster with process identification enabled, so that all of a test's clients count as one application."""
    share_groups = {"group.share.min.heartbeat.interval.ms": 100, "group.share.heartbeat.interval.ms": 100}
    lab = start_lab({"brokers": 1, "controllers": 1, "identify_processes": True, "config": {**QUICK_GROUPS, **share_groups}})
    yield lab
    discard(lab)


@pytest.fixture(autouse=True)
def no_time_limits(monkeypatch):
    monkeypatch.setattr(progress.QuitsAfterBatch, "WITHIN_MS", HOUR_MS)
    monkeypatch.setattr(overlaps, "NEAR_MS", HOUR_MS)
    monkeypatch.setattr(unfinished.NeverSent, "RUN_MS_MAX", HOUR_MS)
    monkeypatch.setattr("kafkalab.cluster.queries.applications.DISCONNECT_WAIT_S", WAIT_S)


def write(patients, values, producer=None, **settings):
    producer = patients.producer(**settings) if producer is None else producer
    for value in values:
        producer.produce(patients.topic, value)
    assert producer.flush(WAIT_S) == 0


def consume(patients, count, commit=None, **settings):
    consumer = patients.consumer("reader", enable_auto_commit=False, **settings)
    assert len(consumer.consume(count, WAIT_S)) == count
    if commit is not None:
        consumer.commit(offsets=[TopicPartition(patients.topic, 0, commit)], asynchronous=False)
    return consumer


def final_summary(patients):
    patients.close()
    patients.lab.mark_applications_exited()
    (summary,) = patients.lab.applications()
    return summary


def only_finding(patients, kind):
    (finding,) = final_summary(patients).findings
    assert finding.kind == kind
    return finding


def run_and_crash(lab, topic, code):
    """Run code in a process that exits without closing its clients."""
    setup = f"import os; from confluent_kafka import *; topic = {topic!r}; config = {{'bootstrap.servers': {lab.bootstrap_servers!r}}}"
    subprocess.run([sys.executable, "-c", f"{setup}\n{code}\nos._exit(0)"], check=True, timeout=WAIT_S)


@pytest.mark.parametrize("protocol", ["classic", "consumer"])
def test_a_correct_application_has_a_summary_and_no_findings(lab, patients, topic, protocol):
    write(patients, WITH_BAD_ORDER)
    consume(patients, 5, commit=5, group_protocol=protocol)
    (running,) = lab.applications()
    assert running.is_running and running.lines[0] == f"group {topic}: joined, assigned {topic}-0"
    summary = final_summary(patients)
    assert summary.lines[:-1] == (
        f"group {topic}: joined, then left",
        f"{topic}-0: fetched offsets 0-4, committed 5",
        f"records sent to {topic}: 5 acknowledged",
    )
    assert summary.milestones == ("connected", "joined", "assigned", "fetched", "committed", "sent", "acknowledged")
    assert summary.instances[0].consumers == (("reader", (topic,), 5, topic, protocol),)
    assert not summary.is_running and not summary.findings
    assert str(summary) in failure_report(lab, 0)
    published = lab.hub.view().get(ApplicationKey(summary.name))
    assert lab.applications(summary.name) == [published] and lab.hub.view().get(ApplicationKey(summary.name)) is published
    lab.clear_applications()
    assert not lab.applications() and not lab.hub.view().of(ApplicationKey)


def test_partitions_are_listed_only_if_they_are_behind(lab, patients, topic):
    patients.topic = topic = f"{topic}-wide"
    lab.create_topic(topic, partitions=2)
    patients.write(3, partition=0)
    patients.write(4, partition=1)
    consume(patients, 7).commit(offsets=[TopicPartition(topic, index, 3) for index in (0, 1)], asynchronous=False)
    assert final_summary(patients).lines[1:3] == (
        f"{topic}: fetched 7 records, lag 1",
        "  partition 1: fetched offsets 0-3, committed 3, lag 1",
    )


def test_a_retry_loop_is_one_finding_that_describes_the_record(patients, topic, monkeypatch):
    monkeypatch.setattr(pace, "LATE_MS_MIN", 1)
    write(patients, WITH_BAD_ORDER)
    consumer = consume(patients, 5, commit=2)
    for _ in range(6):
        consumer.seek(TopicPartition(topic, 0, 2))
        assert consumer.poll(WAIT_S).offset() == 2
    assert "no “amount” field" in only_finding(patients, "same-offset").text


def test_the_name_is_validated(lab):
    assert lab.applications("missing.py") == []
    with pytest.raises(HostError, match="name"):
        lab.applications(3)


def test_counts_are_exact_despite_sampling_and_a_cleared_ledger(lab, patients, topic):
    write(patients, ORDERS * 300, batch_num_messages=1)
    lab.clear_ledger()
    write(patients, ORDERS)
    write(patients, [bytes(1_100_000)], message_max_bytes=2_000_000)
    summary = final_summary(patients)
    assert summary.lines[0] == f"records sent to {topic}: 1,505 acknowledged, 1 rejected"
    assert "rejected" in summary.milestones


def test_a_manually_assigned_consumer_gets_its_group_when_it_commits(lab, patients, topic):
    write(patients, ORDERS)
    with Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": topic, "enable.auto.commit": False}) as consumer:
        consumer.assign([TopicPartition(topic, 0, 1)])
        assert len(consumer.consume(4, WAIT_S)) == 4
        assert lab.applications()[0].lines[0] == f"{topic}-0: fetched offsets 1-4"
        consumer.commit(asynchronous=False)
    assert [(reads.group, reads.records) for reads in final_summary(patients).reads] == [(topic, 4)]


def test_groups_that_share_a_client_id_are_not_guessed(patients, topic):
    consumers = [patients.consumer("reader", group_id=f"{topic}-{suffix}") for suffix in "ab"]
    for consumer in consumers:
        # Both groups look up their offsets before either fetches. Otherwise, the order could tell them apart.
        consumer.committed([TopicPartition(topic, 0)], WAIT_S)
    wait_for(lambda: patients.poll() or all(consumer.assignment() for consumer in consumers), "the assignments")
    write(patients, ORDERS)
    assert [len(consumer.consume(5, WAIT_S)) for consumer in consumers] == [5, 5]
    summary = final_summary(patients)
    assert (
        f"{topic}: fetched 10 records, combined total for several groups that share a client ID" in summary.lines and not summary.findings
    )


def test_a_share_consumer_reports_its_acknowledgments(lab, patients, topic):
    consumer = ShareConsumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": topic})
    patients.callback(consumer.close)
    consumer.subscribe([topic])
    wait_for(lambda: consumer.poll(0.1) or any(row.is_delivered for row in lab.requests(api="ShareFetch")), "the first fetch")
    write(patients, ORDERS[:1])
    wait_for(lambda: bool(consumer.poll(0.1)), "the record")
    consumer.commit_sync(WAIT_S)
    summary = final_summary(patients)
    assert summary.lines[:2] == (f"share group {topic}: joined, then left", f"{topic}: fetched 1 record, 1 accepted")
    assert not summary.findings


@pytest.mark.parametrize(("isolation", "records", "kinds"), [("read_committed", 5, []), ("read_uncommitted", 10, ["reads-aborted"])])
def test_aborted_records(patients, topic, isolation, records, kinds):
    producer = patients.producer(transactional_id=topic)
    producer.init_transactions(WAIT_S)
    for end in (producer.abort_transaction, producer.commit_transaction):
        producer.begin_transaction()
        write(patients, ORDERS, producer)
        end(WAIT_S)
    consume(patients, records, commit=11, isolation_level=isolation)
    summary = final_summary(patients)
    assert "transactions: 1 committed, 1 aborted" in summary.lines
    assert [(reads.records, reads.lag, reads.is_exact) for reads in summary.reads] == [(records, 0, True)]
    assert [finding.kind for finding in summary.findings] == kinds


def test_a_stuck_consumer_is_told_how_the_record_differs(lab, patients, topic, monkeypatch):
    write(patients, WITH_BAD_ORDER)
    consumer = consume(patients, 5, commit=2)
    assert not lab.findings()
    monkeypatch.setattr(pace, "LATE_MS_MIN", 1)
    finding = patients.found("no-progress")
    assert finding.is_warning
    assert "The record at offset 2 has no “amount” field" in finding.text
    assert finding.candidates == ((topic, 0, 0, 5),)
    assert [row.api for row in lab.requests_of(finding)] == ["Fetch"]
    frame = RecordedFrame([], lab.hub.levels(), 0, 0.0)
    assert b"amount" in encode_frame(frame) and b"amount" not in encode_frame(frame_without_contents(frame))
    consumer.commit(asynchronous=False)
    assert only_finding(patients, "no-progress").is_resolved


def test_lag_at_a_normal_record_is_only_a_hint(lab, patients, monkeypatch):
    write(patients, ORDERS)
    consume(patients, 5, commit=2)
    monkeypatch.setattr(pace, "LATE_MS_MIN", 1)
    monkeypatch.setattr(pace, "PATIENCE_MS_MIN", 1)
    monkeypatch.setattr(pace, "FIRST_PATIENCE_MS", 1)
    assert not patients.found("no-progress").is_warning


def test_stopping_in_the_middle_of_a_batch_is_not_a_finding(patients):
    write(patients, ORDERS)
    consume(patients, 2, commit=2)
    assert not final_summary(patients).findings


@pytest.mark.parametrize(("commit", "counts", "advice"), [(None, (5, 5), "enable.auto.commit"), (4, (5, 1, 1), "plus one")])
def test_the_same_records_on_every_start(patients, commit, counts, advice):
    write(patients, ORDERS)
    for count in counts:
        patients.leave(consume(patients, count, commit))
    assert advice in only_finding(patients, "same-records-each-start").advice


def test_an_offset_reset_is_an_intended_replay(lab, patients, topic):
    write(patients, ORDERS)
    for _ in range(3):
        with Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": topic}) as tool:
            tool.commit(offsets=[TopicPartition(topic, 0, 0)], asynchronous=False)
        consumer = consume(patients, 5)
        assert not lab.findings()
        consumer.commit(asynchronous=False)
        patients.leave(consumer)


def test_a_random_group_id_for_each_run(lab, patients, topic):
    write(patients, ORDERS)
    for run in range(2):
        config = {"group.id": f"billing-9f3a77c{run}", "auto.offset.reset": "earliest"}
        run_and_crash(lab, topic, f"c = Consumer(config | {config}); c.subscribe([topic]); c.consume(5); c.close()")
    assert patients.found("same-records-each-start").setting == "group.id"


def test_a_producer_that_never_sends(patients, topic):
    patients.producer("producer-1").list_topics(topic, WAIT_S)
    assert "Did it call flush()?" in only_finding(patients, "never-sent").text


def test_a_metadata_lookup_is_not_a_finding(patients, topic):
    patients.producer("health-check").list_topics(topic, WAIT_S)
    summary = final_summary(patients)
    assert summary.lines[0] == f"looked up {topic}, but did not send or fetch any records" and not summary.findings


def test_a_consumer_that_never_subscribes(lab, patients, topic, monkeypatch):
    monkeypatch.setattr(unfinished.NeverFetched, "IDLE_MS", 1)
    with Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": topic}) as consumer:
        assert "did not join" in patients.found("never-fetched").text
        consumer.subscribe([topic])
        wait_for(lambda: consumer.poll(0.1) or not lab.findings(), "the hint is removed")


def test_an_exit_with_an_open_transaction(lab, patients, topic):
    begin = "p = Producer(config | {'transactional.id': topic}); p.init_transactions(); p.begin_transaction()"
    run_and_crash(lab, topic, f"{begin}; p.produce(topic, b'1'); p.flush()")
    assert "without ending transaction" in only_finding(patients, "unacknowledged-at-exit").text
    assert "transactions: 1 still open" in lab.applications()[0].lines


def test_an_exit_with_a_write_in_flight(lab, patients, topic):
    with Wire(lab.bootstrap_servers, "importer") as wire:
        wire.ask(METADATA)
        # The fetch delays the write, so the connection closes before the write is acknowledged.
        wire.send(fetch(topic, max_wait=HOUR_MS, min_bytes=1), produce(topic, b"1", b"2"))
    seed(lab, topic, ["ends the fetch"])
    wait_for(lambda: any(row.is_finished for row in lab.requests(api="Produce", topic=topic)), "the write")
    assert "at least 2" in only_finding(patients, "unacknowledged-at-exit").text


def test_a_crash_after_the_first_batch_is_not_blamed_on_commits(lab, patients, topic):
    write(patients, ORDERS[:1])
    config = {"group.id": topic, "auto.offset.reset": "earliest", "enable.auto.commit": False}
    run_and_crash(lab, topic, f"c = Consumer(config | {config}); c.subscribe([topic]); c.consume(1)")
    assert f"record at offset 0 of {topic}-0, then stopped" in patients.found("quits-after-batch").text
    assert patients.kinds() == {"quits-after-batch"}


def test_a_large_minimum_fetch_size_delays_records(patients):
    write(patients, ORDERS)
    consume(patients, 5, commit=5, fetch_min_bytes=10_000, fetch_wait_max_ms=1_000)
    assert "10,000 bytes are available (fetch.min.bytes)" in only_finding(patients, "slow-fetch").text


@pytest.mark.parametrize(("age_s", "kinds"), [(0, {"slow-send"}), (3_600, set())])
def test_lingering_is_told_apart_from_event_time(patients, topic, monkeypatch, age_s, kinds):
    monkeypatch.setattr(latency.SlowSend, "BATCHES_MIN", 1)
    producer = patients.producer(linger_ms=1_000)
    producer.list_topics(topic, WAIT_S)
    producer.produce(topic, b"1", timestamp=int((time.time() - age_s) * 1000))
    wait_for(lambda: bool(patients.lab.ledger(topic).producers), "the write")
    assert patients.kinds() == kinds


@pytest.mark.parametrize(("acks", "connections", "kinds"), [(0, 2, {"ordering-at-risk"}), (0, 1, set()), (1, 2, set())])
def test_unacknowledged_writes_over_several_connections(lab, patients, acks, connections, kinds):
    for producer in [patients.producer(acks=acks) for _ in range(connections)] * 3:
        write(patients, ORDERS, producer)
    wait_for(lambda: sum(topic.records for topic in lab.applications()[0].writes) == 15 * connections, "all records")
    assert patients.kinds() == kinds


def test_a_hidden_symptom_can_be_selected_by_kind(lab, patients):
    write(patients, ORDERS)
    for _ in range(2):
        patients.leave(consume(patients, 5))
    assert only_finding(patients, "same-records-each-start") and lab.findings(kind="never-commits")


def test_seeking_back_at_startup(lab, patients, topic):
    write(patients, ORDERS)

    def rewind(consumer, partitions):
        consumer.assign([TopicPartition(topic, 0, 0)])

    for _ in range(3):
        with Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": topic}) as consumer:
            consumer.subscribe([topic], on_assign=rewind)
            assert len(consumer.consume(5, WAIT_S)) == 5
        # A broker reports only the latest commit of each reporting interval.
        lab.flush_telemetry()
    assert "Do not seek at startup" in only_finding(patients, "same-records-each-start").advice


@pytest.mark.parametrize(("commit", "stall_ms", "advice"), [(4, HOUR_MS, "plus one"), (2, 0, "paused the partition")])
def test_lag_at_exit(lab, patients, monkeypatch, commit, stall_ms, advice):
    monkeypatch.setattr(pace, "LATE_MS_MIN", stall_ms)
    write(patients, ORDERS)
    consume(patients, 5, commit)
    assert not lab.findings()
    assert advice in only_finding(patients, "lag-at-exit").advice


def test_a_commit_past_the_end(patients):
    write(patients, ORDERS)
    consume(patients, 5, commit=6)
    assert "committed offset 6" in only_finding(patients, "commits-past-end").text


def test_an_exit_without_committing_or_leaving(lab, patients, topic, monkeypatch):
    monkeypatch.setattr(commits.NeverCommits, "AUTO_COMMIT_MS", 0)
    monkeypatch.setattr(membership.MissedHeartbeats, "SILENT_MS_MIN", 0)
    write(patients, ORDERS)
    config = {"group.id": topic, "auto.offset.reset": "earliest", "enable.auto.commit": False, "session.timeout.ms": 300_000}
    run_and_crash(lab, topic, f"c = Consumer(config | {config}); c.subscribe([topic]); c.consume(5)")
    assert "exited without committing" in patients.found("never-commits").text
    assert not lab.findings(kind="missed-heartbeats")
    with Wire(lab.bootstrap_servers, "successor") as wire:
        wire.send(join_request(topic, version=3))
        assert "rebalance had to wait" in patients.found("missed-heartbeats").text


def join_request(group, version):
    """Build a member's initial JoinGroup request. In version 4 and later, the response only assigns a member id."""
    protocols = [{"name": "range", "metadata": bytes(10)}]
    timeouts = {"session_timeout": 300_000, "rebalance_timeout": 300_000}
    return ApiKey.JOIN_GROUP, version, {"group_id": group, "protocol_type": "consumer", "protocols": protocols, **timeouts}


def test_an_exit_while_joining(lab, patients, topic):
    with Wire(lab.bootstrap_servers, "reader") as wire:
        wire.ask((ApiKey.FIND_COORDINATOR, 2, {"key": topic}), join_request(topic, version=5))
    assert "before it had finished joining" in only_finding(patients, "never-fetched").text


def test_an_assigned_consumer_that_never_polls(lab, patients, monkeypatch):
    patients.consumer("reader")
    wait_for(lambda: any("assigned" in summary.milestones for summary in lab.applications()), "the assignment")
    monkeypatch.setattr(unfinished.NeverFetched, "IDLE_MS", 1)
    assert "did not fetch from them" in patients.found("never-fetched", polls=False).text


def test_a_share_consumer_that_exits_without_acknowledging(lab, patients, topic):
    subscribe = "c = ShareConsumer(config | {'group.id': topic}); c.subscribe([topic]); p = Producer(config)"
    run_and_crash(lab, topic, f"{subscribe}\nwhile not c.poll(0.2): p.produce(topic, b'1'); p.flush()")
    assert "without acknowledging any records" in only_finding(patients, "unacknowledged-at-exit").text


def test_a_retry_that_is_overtaken_reorders_records(lab, patients, topic):
    with Wire(lab.bootstrap_servers, "shop") as wire, lab.add_rule("Produce", topic=topic, times=1, error="NOT_ENOUGH_REPLICAS"):
        wire.ask(produce(topic, b"first"), produce(topic, b"second"))
        wire.ask(produce(topic, b"first"))
    finding = patients.found("ordering-at-risk")
    assert "Records out of order: 1." in finding.text and finding.setting == "enable.idempotence"


def test_identical_pipelined_batches_are_not_duplicates(lab, patients, topic):
    with Wire(lab.bootstrap_servers, "shop") as wire:
        wire.ask(*[produce(topic, b"same")] * 5)
    assert final_summary(patients).lines[0] == f"records sent to {topic}: 5 acknowledged"


@pytest.mark.parametrize(("filled", "offset", "settings"), [((0, 1), 0, ["group.id"]), ((0,), 3, ["auto.offset.reset"]), ((0,), 0, [])])
def test_records_that_a_consumer_without_a_group_never_reads(lab, patients, topic, monkeypatch, filled, offset, settings):
    monkeypatch.setattr(unfinished.UnreadRecords, "WAIT_MS_MIN", 0)
    patients.topic = lab.create_topic(f"{topic}-wide", partitions=2).name
    for partition in filled:
        patients.write(3, partition)
    with Wire(lab.bootstrap_servers, "reader") as wire:
        wire.ask(fetch(patients.topic, offset))
    assert [finding.setting for finding in final_summary(patients).findings] == settings


def test_a_running_reader_of_only_the_first_partition(lab, patients, topic, monkeypatch):
    patients.topic = lab.create_topic(f"{topic}-wide", partitions=2).name
    patients.write(3, 1)
    with Wire(lab.bootstrap_servers, "reader") as wire:
        wire.ask(fetch(patients.topic, 0))
        assert not patients.kinds()
        monkeypatch.setattr(unfinished.UnreadRecords, "RUNNING_WAIT_MS_MIN", 0)
        assert patients.found("unread-records").setting == "group.id"


@pytest.mark.parametrize(("key", "kinds"), [(b"None", {"hot-partition"}), (b"customer-7", set())])
def test_a_placeholder_key_makes_a_hot_partition_with_few_records(lab, patients, topic, key, kinds):
    wide, producer = lab.create_topic(f"{topic}-wide", partitions=2).name, patients.producer()
    for value in ORDERS * 4:
        producer.produce(wide, value, key)
    assert producer.flush(WAIT_S) == 0 and patients.kinds() == kinds


@pytest.mark.parametrize(("keys", "kinds"), [([b"shop"], {"hot-partition"}), ([b"shop", b"depot"], set())])
def test_a_constant_key_makes_a_hot_partition_at_a_low_rate(lab, patients, topic, keys, kinds):
    wide, producer = lab.create_topic(f"{topic}-wide", partitions=2).name, patients.producer()
    for key in keys * (240 // len(keys)):
        producer.produce(wide, ORDERS[0], key, partition=0)
    assert producer.flush(WAIT_S) == 0 and patients.kinds() & {"hot-partition"} == kinds


def test_two_applications_in_one_group(lab, patients, topic, tmp_path):
    wide = lab.create_topic(f"{topic}-wide", partitions=2).name
    patients.consumer("reader", wide)
    config = {"bootstrap.servers": lab.bootstrap_servers, "group.id": topic}
    script = tmp_path / "mailer.py"
    script.write_text(f"from confluent_kafka import Consumer; c = Consumer({config}); c.subscribe([{wide!r}]); c.poll()", encoding="utf-8")
    process = patients.enter_context(subprocess.Popen([sys.executable, script]))
    patients.callback(process.kill)
    assert "mailer.py" in patients.found("group-id-reused").text


def test_a_producer_that_keeps_refreshing_metadata_is_not_told_to_flush(lab, patients, topic):
    with Wire(lab.bootstrap_servers, "producer-1") as wire:
        wire.ask(*[(ApiKey.METADATA, 8, {"topics": [{"name": topic}]})] * unfinished.NeverSent.LOOKUPS_MIN)
    finding = only_finding(patients, "never-sent")
    assert f"{topic}: 1." in finding.text and "existing partition" in finding.advice


@pytest.mark.parametrize(("settings", "kinds"), [({}, ["never-left"]), ({"group.instance.id": "pod"}, [])], ids=["dynamic", "static"])
def test_an_exit_after_committing_but_without_leaving(lab, patients, topic, settings, kinds):
    write(patients, ORDERS)
    config = {"group.id": topic, "auto.offset.reset": "earliest", "session.timeout.ms": 300_000, **settings}
    run_and_crash(lab, topic, f"c = Consumer(config | {config}); c.subscribe([topic]); c.consume(5); c.commit(asynchronous=False)")
    patients.close()
    lab.mark_applications_exited()
    assert [finding.kind for finding in lab.findings() if finding.group == topic] == kinds


def test_different_subscriptions_in_one_application_name_it_once(lab, patients):
    lab.create_topic("returns")
    patients.consumer("rdkafka")
    patients.consumer("rdkafka", "returns")
    assert "but another subscribes to" in patients.found("different-subscriptions").text
