"""Tests for copying between two real clusters. librdkafka reads both sides."""

import json
import re
import threading
import time
from bisect import bisect_left
from contextlib import closing, contextmanager

import pytest
from confluent_kafka import Consumer, Producer
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.cli.main import commands
from kafkalab.client.acls import create_acls, describe_acls
from kafkalab.client.configs import describe_topic
from kafkalab.client.errors import Cancelled
from kafkalab.client.groups import Committed, commit_offsets, committed_offsets
from kafkalab.client.topics import delete_records, write_first
from kafkalab.copy import CopyError, CopyOptions, CopySide, plan_copy, run_copy, running, transfer
from kafkalab.copy.bookmarks import Bookmark, load_bookmarks, parse_bookmark, save_bookmarks
from kafkalab.copy.service_topics import service_topics
from kafkalab.engine.broker.apis import create_topics
from kafkalab.engine.common.acls import Acl, AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.clients.copy_samples import contents, read_topic, write_samples
from tests.support.kills import kills
from tests.support.thorough import thorough
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

NOW_MS = 4_000_000_000_000
"""A future timestamp, so that retention does not delete the records."""
ANY_TIME = {"log.message.timestamp.after.max.ms": 2**63 - 1}


class Pair:
    def __init__(self, source, target):
        self.source, self.target = source, target
        self.here, self.there = (CopySide.of(lab).client(WAIT_S, None) for lab in (source, target))

    def plan(self, *topics, **options):
        return plan_copy(CopySide.of(self.source), CopySide.of(self.target), CopyOptions(topics=topics, **{"records": True, **options}))

    def copy(self, *topics, **options):
        return run_copy(self.plan(*topics, **options))

    def numbered(self, topic, count, per_batch=10, **config):
        self.source.create_topic(topic, 1, 1, config={key.replace("_", "."): value for key, value in config.items()})
        self.add(topic, range(count), per_batch)

    def add(self, topic, numbers, per_batch=10, client=None):
        for start in range(0, len(numbers), per_batch):
            records = [Record(0, NOW_MS + number, b"%d" % (number % 7), b"%d" % number) for number in numbers[start : start + per_batch]]
            write_first(client or self.here, topic, build_batch(records))

    def overrides(self, topic):
        return {key: setting.own_value for key, setting in describe_topic(self.there, topic).items() if setting.own_value}

    def numbers(self, topic):
        return [int(record.content[2]) for record in read_topic(self.target.bootstrap_servers, topic, isolation="read_uncommitted")[0]]


@pytest.fixture(scope="module")
def labs():
    with (
        Lab(1, 1, config=ANY_TIME | {"log.retention.hours": 200}, combined=True) as source,
        Lab(1, 1, config={"log.retention.hours": 1}, combined=True) as target,
    ):
        yield source, target


@pytest.fixture
def pair(labs):
    both = Pair(*labs)
    with both.here, both.there:
        yield both


def run(pair, *flags, target=None):
    return CliRunner().invoke(
        commands, ["copy", "--from", pair.source.bootstrap_servers, "--to", target or pair.target.bootstrap_servers, *flags]
    )


def test_records_settings_and_offsets_arrive_and_the_source_is_only_read(pair):
    pair.source.create_topic("mixed", 2, 1, config={"segment.ms": "777000000", "leader.replication.throttled.replicas": "0:1"})
    write_samples(pair.source.bootstrap_servers, "mixed", 2, 600, transactions=True)
    sent, first = read_topic(pair.source.bootstrap_servers, "mixed"), TopicPartition("mixed", 0)
    asked = {f"mixed-{offset}": offset for offset in (0, 1, 57, 150, sent[0][-1].offset, sent[0][-1].offset + 1, 10**6)}
    for group, offset in asked.items():
        commit_offsets(pair.here, group, {first: Committed(offset, "note")})
    pair.source.clear_requests()

    report = pair.copy("mix*", groups=["mixed-*"])

    count = sum(map(len, sent))
    assert (report.problems, report.arrived, report.equal) == ([], {"mixed": count}, {"mixed": count})
    assert report.notes == [f"mixed: records skipped because their transactions were aborted: {600 - count}"]
    assert contents(read_topic(pair.target.bootstrap_servers, "mixed", isolation="read_uncommitted")) == contents(sent)
    for group, offset in asked.items():
        assert committed_offsets(pair.there, group) == {
            first: Committed(bisect_left([record.offset for record in sent[0]], offset), "note")
        }
    own = {name: setting.own_value for name, setting in describe_topic(pair.there, "mixed").items() if setting.own_value}
    assert own == {"segment.ms": "777000000", "retention.ms": "720000000"} and report.is_complete
    reading = {"ApiVersions", "Metadata", "DescribeConfigs", "ListOffsets", "Fetch", "ListGroups", "FindCoordinator", "OffsetFetch"}
    assert {request.api for request in pair.source.requests(client="kafkalab-copy")} == reading

    pair.target.delete_topic("mixed")
    assert not pair.copy("mixed", last=170).problems
    assert contents(read_topic(pair.target.bootstrap_servers, "mixed")) == [entry[-170:] for entry in contents(sent)]
    assert any("older records can no longer be added" in note for note in pair.plan("mixed").notes)


def test_copy_since_a_time_starts_mid_batch_and_a_second_run_is_incremental(pair):
    pair.numbered("timed", 1200, 600)
    assert pair.copy("timed", since_ms=NOW_MS + 33).equal == {"timed": 1167}
    pair.add("timed", range(1200, 1205))
    assert pair.copy("timed").equal == {"timed": 1172}
    assert pair.numbers("timed") == list(range(33, 1205))


def test_append_times_are_kept_and_the_setting_comes_back(pair):
    pair.numbered("stamped", 20, message_timestamp_type="LogAppendTime")
    for more in (range(20, 25), ()):
        assert not pair.copy("stamped").problems
        assert describe_topic(pair.there, "stamped")["message.timestamp.type"].value == "LogAppendTime"
        pair.add("stamped", more)
    assert read_topic(pair.target.bootstrap_servers, "stamped") == read_topic(pair.source.bootstrap_servers, "stamped")


@pytest.mark.parametrize("moment", [thorough("before"), "after", "late", thorough("after, and deleted")])
def test_a_copy_that_dies_around_a_batch_continues_exactly(pair, monkeypatch, moment):
    topic = f"dies-{moment.replace(', and ', '-')}"
    pair.numbered(topic, 100, max_message_bytes="1000", message_timestamp_after_max_ms=str(2**63 - 1))
    produce, sent = transfer.PartitionTransfer._produce, []

    def dying(self, batch):
        sent.append(batch)
        if len(sent) == 2:
            if moment.startswith("after"):
                produce(self, batch)
            raise Cancelled
        if len(sent) == 3 and moment == "late":
            # A request from the interrupted copy job reaches the broker after the next job has inspected the log.
            produce(self, sent[1])
        return produce(self, batch)

    monkeypatch.setattr(transfer.PartitionTransfer, "_produce", dying)
    report = pair.copy(topic)
    assert report.is_interrupted and 0 < report.arrived[topic] < 100 and "did not acknowledge" in report.notes[0]
    gone = len(pair.numbers(topic)) if "deleted" in moment else 0
    delete_records(pair.there, {TopicPartition(topic, 0): gone})
    pair.add(topic, [-1], client=pair.there)
    report = pair.copy(topic)
    assert (report.arrived, report.equal) == ({topic: 100}, {topic: 100 - gone})
    assert [f"deleted from the target ({gone} in total)" in problem for problem in report.problems] == ([True] if gone else [])
    assert report.differences == [f"{topic}-0: the target also has records that were not written by this copy operation (up to 1)."]
    assert [number for number in pair.numbers(topic) if number >= 0] == list(range(gone, 100))


def test_lost_responses_double_nothing(pair):
    pair.numbered("doubt", 100, max_message_bytes="1000")
    with pair.target.add_rule("Produce", topic="doubt", close=True, after_work=True, after=1, times=2) as rule:
        assert pair.copy("doubt").equal == {"doubt": 100}
        assert rule.hits == 2
    assert pair.numbers("doubt") == list(range(100))


@pytest.mark.thorough
def test_compaction_causes_no_mismatch_and_offset_translation_skips_no_records(pair):
    pair.numbered("table", 50, cleanup_policy="compact", min_cleanable_dirty_ratio="0")
    commit_offsets(pair.here, "table", {TopicPartition("table", 0): Committed(45)})
    pair.copy("table")
    for lab, equal in ((pair.target, 7), (pair.source, 7)):
        lab.roll_log("table", 0)
        lab.clean_log("table", 0)
        wait_for(lambda lab=lab: len(read_topic(lab.bootstrap_servers, "table")[0]) == 7, "compaction")
        report = pair.copy("table", groups=["table"])
        assert (report.problems, report.equal) == ([], {"table": equal}) and "(43) could not be verified" in report.notes[0]
        assert committed_offsets(pair.there, "table")[TopicPartition("table", 0)].offset == 45
    pair.target.delete_topic("table")
    assert pair.copy("table").equal == {"table": 7}
    assert pair.numbers("table") == list(range(43, 50))


@pytest.mark.parametrize("fault", ["changed", thorough("dropped")])
def test_the_comparison_finds_a_planted_fault(pair, monkeypatch, fault):
    pair.numbered(fault, 30)
    pack_batches = transfer.pack_batches

    def faulty(batches, limit):
        for outgoing in pack_batches(list(batches)[:: 2 if fault == "dropped" else 1], limit):
            yield outgoing._replace(payload=outgoing.payload.replace(b"17", b"71"))

    monkeypatch.setattr(transfer, "pack_batches", faulty)
    report = pair.copy(fault)
    assert report.problems == [f"{fault}-0: the source record at offset {17 if fault == 'changed' else 10} is missing from the target."]


def test_an_existing_topic_is_only_appended_to_when_told(pair):
    pair.numbered("shared", 5)
    pair.target.create_topic("shared", 1, 1, config={"message.timestamp.after.max.ms": str(2**63 - 1)})
    pair.add("shared", [-1], client=pair.there)
    commit_offsets(pair.here, "shared", {TopicPartition("shared", 0): Committed(2)})
    refused = run(pair, "-t", "shared", "--records", "--yes")
    assert (
        refused.exit_code == 1
        and "shared already has up to 1 records on the target" in refused.stdout
        and "retention.ms=3600000" in refused.stdout
    )
    assert "leave the existing topic unchanged" in run(pair, "-t", "shared", "--yes").stdout and pair.numbers("shared") == [-1]
    assert run(pair, "-t", "shared", "--records", "--into-existing", "--group", "shared", "--yes").exit_code == 0
    assert pair.numbers("shared") == [-1, 0, 1, 2, 3, 4]
    assert committed_offsets(pair.there, "shared")[TopicPartition("shared", 0)].offset == 3
    commit_offsets(pair.there, "shared", {TopicPartition("shared", 0): Committed(5)})
    assert "keeps its existing offset 5" in run(pair, "-t", "shared", "--records", "--groups", "--yes").stdout


@pytest.mark.thorough
def test_the_plan_comes_first(pair):
    pair.numbered("planned", 5, min_insync_replicas="2")
    for flags, status in ((["--dry-run"], 0), ([], 1), (["--yes", "-t", "absent"], 1), (["--yes", "--replication-factor", "2"], 1)):
        result = run(pair, "-t", "planned", "--last", "3", *flags)
        assert result.exit_code == status and "records: up to 3" in result.stdout and "Nothing was copied" in result.stdout
    assert "INVALID_REPLICATION_FACTOR" in result.stdout
    assert {"planned", "absent"}.isdisjoint(pair.there.metadata().topics) and "absent" not in pair.here.metadata().topics
    assert "planned: min.insync.replicas is lowered to 1." in pair.plan("planned").notes
    assert "Source: no authorizer is configured, so ACLs are not copied." in pair.plan("planned", acls=True).notes


@pytest.mark.parametrize(
    "flags",
    [["--since", "soon"], ["--last", "1", "--since", "1h"], ["--groups"], ["--to-config", "absent"], ["--to", "a:b"], ["--config", "x"]],
)
def test_wrong_options_are_usage_errors(pair, flags):
    assert run(pair, *flags).exit_code == 2


def test_the_same_cluster_under_another_name_is_rejected(pair):
    result = run(pair, "--yes", target=pair.source.bootstrap_servers.replace("127.0.0.1", "localhost"))
    assert result.exit_code == 1 and "the same cluster" in result.stderr


@pytest.mark.thorough
def test_a_target_rejection_is_reported_with_the_progress_so_far(pair):
    pair.numbered("refused", 100, max_message_bytes="1000")
    with pair.target.add_rule("Produce", topic="refused", error="TOPIC_AUTHORIZATION_FAILED", after=2):
        result = run(pair, "-t", "refused", "--records", "--yes")
    assert result.exit_code == 1 and "Target: refused-0: TOPIC_AUTHORIZATION_FAILED" in result.stdout
    assert f"records copied: {len(pair.numbers('refused'))}\n" in result.stdout
    assert run(pair, "-t", "refused", "--records", "--yes").exit_code == 0 and pair.numbers("refused") == list(range(100))


def test_records_that_the_source_deletes_meanwhile_are_reported(pair):
    pair.numbered("shrinks", 30)
    plan = pair.plan("shrinks")
    delete_records(pair.here, {TopicPartition("shrinks", 0): 13})
    report = run_copy(plan)
    assert report.problems == ["shrinks-0: records were deleted from the source before they could be copied. Offsets skipped: 13"]
    assert report.equal == {"shrinks": 17} and pair.numbers("shrinks") == list(range(13, 30))

    pair.add("shrinks", [30])
    plan = pair.plan("shrinks")
    pair.source.delete_topic("shrinks")
    pair.numbered("shrinks", 40)
    assert "deleted and recreated" in run_copy(plan).problems[0]
    with pytest.raises(CopyError, match=r"already has up to \d+ records on the target"):
        pair.copy("shrinks")


def test_a_target_that_has_lost_records_is_not_continued(pair):
    pair.numbered("lost", 10)
    group = pair.plan("lost").bookmark_group
    pair.copy("lost")
    partition = TopicPartition("lost", 0)
    save_bookmarks(pair.there, group, {partition: load_bookmarks(pair.there, group)[partition]._replace(target_end=12, copied=12)})
    assert pair.copy("lost").problems == ["Target: lost-0: The log was truncated and now ends before offset 12."]


def test_a_source_that_has_lost_records_is_rejected_by_the_plan(pair):
    pair.numbered("restored", 10)
    group, partition = pair.plan("restored").bookmark_group, TopicPartition("restored", 0)
    pair.copy("restored")
    save_bookmarks(pair.there, group, {partition: load_bookmarks(pair.there, group)[partition]._replace(source_end=12)})
    with pytest.raises(
        CopyError,
        match=r"restored-0: the source has lost records\. Its log now ends at offset 10, but an earlier run copied up to offset 12",
    ):
        pair.copy("restored")


def test_a_cancel_creates_nothing_more(pair):
    pair.numbered("stopped", 1)
    cancel = threading.Event()
    cancel.set()
    report = run_copy(pair.plan("stopped"), cancel=cancel)
    assert report.is_interrupted and report.problems == ["Stopped."] and "stopped" not in pair.there.metadata().topics


def test_a_stored_bookmark_opens_and_invalid_text_does_not():
    stored = (
        '{"format": 1, "bookmark": {"topic_ids": "a/b", "is_created": true, "producer_id": 7, "producer_epoch": 0, "source_start": 1,'
        ' "source_end": 9, "target_start": 0, "target_end": 6, "copied": 6, "missed": 0, "next_count": 2, "next_source_end": 11}}'
    )
    assert parse_bookmark(stored) == Bookmark("a/b", True, 7, 0, 1, 9, 0, 6, 6, 0, 2, 11)
    invalid = (
        "",
        "[]",
        "7",
        "[" * 4000,
        json.dumps({"bookmark": {}}),
        stored.replace("9", '"9"'),
        stored.replace('t": 1, "b', 't": 2, "b'),
    )
    assert not any(map(parse_bookmark, invalid))
    assert parse_bookmark(stored[:-1] + ', "restore": {"a": null}}').restore == {"a": None}
    assert parse_bookmark(stored[:-1] + ', "restore": [1]}') is None


@pytest.mark.thorough
def test_an_open_transaction_ends_the_copy_and_a_group_with_members_rejects(pair):
    pair.numbered("open", 3)
    commit_offsets(pair.here, "busy", {TopicPartition("open", 0): Committed(2)})
    producer = Producer({"bootstrap.servers": pair.source.bootstrap_servers, "transactional.id": "open", "log_level": 0})
    producer.init_transactions(WAIT_S)
    producer.begin_transaction()
    producer.produce("open", b"3")
    assert producer.flush(WAIT_S) == 0
    assert "stops at offset 3 because an open transaction starts there" in pair.plan("open").notes[0]
    assert pair.copy("open").equal == {"open": 3}
    producer.commit_transaction(WAIT_S)
    with closing(Consumer({"bootstrap.servers": pair.target.bootstrap_servers, "group.id": "busy", "log_level": 0})) as member:
        member.subscribe(["open"])
        wait_for(lambda: (member.poll(0.05), member.assignment())[1] or None, "the member has joined")
        report = pair.copy("open", groups=["busy"])
    assert "Group busy has active members" in report.problems[0] and pair.numbers("open") == [0, 1, 2, 3]


@pytest.mark.thorough
def test_secure_clusters_with_acls_and_fewer_brokers():
    with Lab(2, 1, config=ANY_TIME, secure=True) as source, Lab(1, 1, combined=True, secure=True) as target:
        both = Pair(source, target)
        with both.here, both.there:
            source.create_topic("orders", 1, 2)
            both.add("orders", range(10))
            acls = [
                Acl(ResourceType.TOPIC, name, PatternType.PREFIXED, "User:kim", "*", AclOperation.READ, Permission.ALLOW)
                for name in ("ord", "x")
            ]
            create_acls(both.here, acls)
            wait_for(lambda: all({*acls} <= {*describe_acls(both.here, node_id=broker_id)} for broker_id in source.broker_ids), "the ACLs")
            files = ["--from-config", str(source._own_access().properties_file), "--to-config", str(target._own_access().properties_file)]
            result = run(both, *files, "-t", "orders", "--records", "--acls", "--yes")
            assert result.exit_code == 0 and "lowered from 2 to 1" in result.stdout and "SCRAM credentials" in result.stdout
            assert {*acls} & {*describe_acls(both.there)} == {acls[0]}
            sent, arrived = (read_topic(lab.bootstrap_servers, "orders", security=lab.client_config()) for lab in (source, target))
            assert sent == arrived and len(sent[0]) == 10


@pytest.mark.parametrize(("metadata", "problem"), [('{"format": 2}', "a newer version of KafkaLab"), ("", "would create duplicates")])
def test_an_unreadable_bookmark_in_one_partition_never_duplicates_records(pair, metadata, problem):
    topic = f"unreadable-{len(metadata)}"
    pair.source.create_topic(topic, 2, 1)
    pair.add(topic, range(10))
    assert pair.copy(topic).is_complete
    outdated = pair.plan(topic)
    commit_offsets(pair.there, outdated.bookmark_group, {TopicPartition(topic, 0): Committed(0, metadata)})
    for into_existing in (False, True):
        with pytest.raises(CopyError, match=problem):
            pair.copy(topic, into_existing=into_existing)
    assert "deleted after this copy was planned" in run_copy(outdated).problems[0]
    assert pair.numbers(topic) == list(range(10))


def test_after_the_bookmarks_expire_only_newer_records_can_be_appended(pair):
    pair.numbered("expired", 10, message_timestamp_after_max_ms=str(2**63 - 1))
    run_copy(plan := pair.plan("expired", last=6))
    pair.target.delete_group(plan.bookmark_group)
    pair.add("expired", [10, 11])
    for last in (12, 3):
        with pytest.raises(CopyError, match=r"up to 6.*would create duplicates"):
            pair.copy("expired", into_existing=True, last=last)
    report = pair.copy("expired", into_existing=True, since_ms=NOW_MS + 10)
    assert not report.problems and "source and target differ" in report.verdict
    assert pair.numbers("expired") == list(range(4, 12))


def test_a_key_whose_tombstone_was_cleaned_between_runs_is_reported(pair):
    pair.numbered("erased", 7, cleanup_policy="compact", min_cleanable_dirty_ratio="0", delete_retention_ms="0")
    assert pair.copy("erased").is_complete
    tombstone = build_batch([Record(0, 1, b"3", None)])
    write_first(pair.here, "erased", tombstone)

    def is_cleaned():
        pair.add("erased", [7])
        pair.source.roll_log("erased", 0)
        pair.source.clean_log("erased", 0)
        return all(record.content[1] != b"3" for record in read_topic(pair.source.bootstrap_servers, "erased")[0])

    wait_for(is_cleaned, "the tombstone is cleaned")
    (problem,) = pair.copy("erased").problems
    assert "keys such as '3' were deleted from the source (1 in total) but still exist on the target" in problem
    write_first(pair.there, "erased", tombstone)
    assert not pair.copy("erased").problems


@pytest.mark.parametrize(("policy", "noun"), [("delete", "records"), ("compact,delete", "keys")])
def test_a_copy_is_not_complete_while_one_side_has_more(pair, policy, noun):
    topic = f"uneven-{noun}"
    pair.numbered(topic, 5, cleanup_policy=policy)
    plan = pair.plan(topic)
    pair.add(topic, [5])
    assert "up to 1 newer records" in run_copy(plan).differences[0]
    delete_records(pair.here, {TopicPartition(topic, 0): 2})
    report = pair.copy(topic)
    assert not report.problems and re.search(rf"{noun} .*were deleted from the source \((count: 2|2 in total)\)", report.differences[0])
    delete_records(pair.there, {TopicPartition(topic, 0): 3})
    assert re.search(rf"{noun} .*were deleted from the target \(1 in total\)", pair.copy(topic).problems[0])


def test_temporary_configs_are_restored_after_a_failure_and_after_a_kill(pair, monkeypatch):
    pair.numbered("relaxed", 5, message_timestamp_type="LogAppendTime")
    chosen = {"message.timestamp.type": "LogAppendTime", "retention.ms": "720000000"}
    with pair.target.add_rule("Produce", topic="relaxed", error="TOPIC_AUTHORIZATION_FAILED"):
        assert pair.copy("relaxed").is_interrupted
    assert pair.overrides("relaxed") == chosen
    with monkeypatch.context() as killed:
        killed.setattr(running._CopyRun, "_restore_configs", lambda self: None)
        pair.copy("relaxed")
    assert pair.overrides("relaxed").keys() > chosen.keys()
    assert pair.copy("relaxed").is_complete and pair.overrides("relaxed") == chosen


def test_a_copy_that_is_killed_before_any_step_is_completed_by_a_second_run(pair, tmp_path):
    for kill in kills(tmp_path):
        topic = f"killed-{kill.folder.name}"
        pair.source.create_topic(topic, 1, 1)
        write_first(pair.here, topic, build_batch([Record(0, int(time.time() * 1000), b"key", b"%d" % number) for number in range(3)]))
        commit_offsets(pair.here, topic, {TopicPartition(topic, 0): Committed(2)})
        plan = pair.plan(topic, groups=[topic])
        with kill:
            kill.arm()
            run_copy(plan)
        # Without saved progress, nothing proves that the copy created the topic, so the user has to allow copying into it.
        is_unproven = bool(pair.plan(topic).problems)
        if is_unproven:
            assert pair.numbers(topic) == []
        assert pair.copy(topic, groups=[topic], into_existing=is_unproven).is_complete
        assert pair.numbers(topic) == [0, 1, 2]
        assert pair.overrides(topic) == {"retention.ms": "720000000"}
        assert committed_offsets(pair.there, topic) == {TopicPartition(topic, 0): Committed(2)}


def test_a_target_that_forbids_config_changes_replaces_timestamps_only_on_request(pair):
    pair.numbered("locked", 5, message_timestamp_type="LogAppendTime")
    with pair.target.add_rule("IncrementalAlterConfigs", error="POLICY_VIOLATION"):
        (problem,) = pair.copy("locked").problems
        assert "--drop-config message.timestamp.type" in problem and pair.numbers("locked") == []
        report = pair.copy("locked", drop_config=["message.timestamp.type"])
    assert not report.problems and "message.timestamp.after.max.ms could not be changed" in report.notes[0]
    assert report.differences == ["locked-0: the target replaced the timestamps (LogAppendTime)."]


def enforce_policy(monkeypatch, allows):
    """Stand in for a Java CreateTopicPolicy."""
    create = create_topics._create_one

    def checked(controller, topic, default_partitions):
        if not topic.name.startswith("__") and not allows(topic):
            raise ApiError(Errors.POLICY_VIOLATION, "not allowed here")
        return create(controller, topic, default_partitions)

    monkeypatch.setattr(create_topics, "_create_one", checked)


def test_a_policy_is_satisfied_by_skipping_inherited_configs_and_by_options(pair, monkeypatch):
    pair.source.create_topic("managed", 2, 1, config={"segment.bytes": "2000000", "segment.ms": "777000000"})
    write_first(pair.here, "managed", build_batch([Record(0, 1, b"old", b"1")]))
    enforce_policy(monkeypatch, lambda topic: topic.num_partitions > 1 and all(config.value == "60000000" for config in topic.configs))
    flags = ["-t", "managed", "--yes"]
    result = run(pair, *flags)
    assert result.exit_code == 1 and "POLICY_VIOLATION" in result.stdout and "--drop-config" in result.stdout
    flags += ["--config", "segment.bytes=60000000", "--drop-config", "segment.*"]
    result = run(pair, *flags, "--records")
    assert result.exit_code == 1 and "retention.ms=3600000, which would delete copied records" in result.stdout
    assert run(pair, *flags, "--records", "--drop-config", "retention.ms", "--dry-run").exit_code == 0
    result = run(pair, *flags)
    assert result.exit_code == 0 and "inherited config retention.ms=720000000 is skipped" in result.stdout
    assert pair.overrides("managed") == {"segment.bytes": "60000000"}


def test_a_new_topic_is_as_durable_as_the_target_defaults_unless_the_user_asks(pair, monkeypatch):
    pair.numbered("weak", 0, min_insync_replicas="1", unclean_leader_election_enable="true")
    production = {"default.replication.factor": 3, "min.insync.replicas": 2, "log.retention.hours": 720, "message.max.bytes": 500_000}
    with Lab(3, 1, config=production) as target:

        def planned(**options):
            plan = plan_copy(CopySide.of(pair.source), CopySide.of(target), CopyOptions(topics=["weak"], **options))
            assert not plan.problems
            return plan.topics[0].replication_factor, plan.topics[0].settings

        assert planned() == (3, {})
        assert planned(replication_factor=1) == (1, {"min.insync.replicas": "1"})
        assert planned(config={"min.insync.replicas": "1"}) == (3, {"min.insync.replicas": "1"})
        enforce_policy(monkeypatch, lambda topic: topic.replication_factor > 0)
        assert planned() == (3, {})
        with target.add_rule("DescribeConfigs", error="CLUSTER_AUTHORIZATION_FAILED"):
            assert planned() == (3, {})


def test_service_topics_are_copied_only_when_named(pair):
    services = {"__amazon_msk_canary", "_schemas", "_confluent-metrics", "connect-offsets", "etl_configs", "etl_offsets", "etl_statuses"}
    assert service_topics({*services, "order-status", "order-configs", "_drafts", "connect-test"}) == services
    pair.numbered("_schemas", 0)
    plan = pair.plan("*schemas")
    assert not plan.topics and plan.notes[0].endswith(": _schemas. To copy them, specify their exact names.")
    assert [topic.name for topic in pair.plan("_schemas").topics] == ["_schemas"]


@contextmanager
def target_with_mutation_quota(rate):
    """A target that admits a burst of four partitions."""
    with (
        Lab(1, 1, combined=True, config={"controller.quota.window.num": round(4 / rate)}) as lab,
        CopySide.of(lab).client(WAIT_S, None) as client,
    ):
        entity = [{"entity_type": "client-id", "entity_name": "kafkalab-copy"}]
        entry = {"entity": entity, "ops": [{"key": "controller_mutation_rate", "value": rate, "remove": False}]}
        assert not client.send(None, ApiKey.ALTER_CLIENT_QUOTAS, {"entries": [entry]}).entries[0].error_code
        wait_for(lambda: bool(client.send(None, ApiKey.DESCRIBE_CLIENT_QUOTAS, {"components": []}).entries), "the quota")
        yield CopySide.of(lab)


def test_the_plan_spares_the_mutation_quota_and_a_long_wait_can_be_cancelled(pair):
    for name in ("quota-a", "quota-b"):
        pair.source.create_topic(name, 12, 1)
    options, waits, cancel = CopyOptions(topics=["quota-*"], drop_config=["*"]), [], threading.Event()
    with target_with_mutation_quota(0.01) as target:
        plan = plan_copy(CopySide.of(pair.source), target, options, on_progress=waits.append)
        assert not plan.problems and not waits
        report = run_copy(plan, lambda progress: "controller_mutation_rate" in progress.waiting and cancel.set(), cancel)
        assert report.problems == ["Stopped."] and len(report.created) == 1


def test_quota_waits_may_exceed_the_timeout(pair, monkeypatch):
    for name in ("slow-a", "slow-b"):
        pair.source.create_topic(name, 6, 1)
    monkeypatch.setattr("kafkalab.copy.planning.TIMEOUT_S", 0)
    with target_with_mutation_quota(4.0) as target:
        for name in ("slow-a", "slow-b"):
            report = run_copy(plan_copy(CopySide.of(pair.source), target, CopyOptions(topics=[name])))
            assert report.is_complete and report.created == [name]


def test_a_copy_is_not_complete_while_topic_configs_differ(pair):
    pair.numbered("drifted", 1, segment_ms="777000000")
    assert pair.copy("drifted").is_complete
    running._alter(pair.here, "drifted", {"segment.ms": "888000000"})
    report = pair.copy("drifted")
    assert not report.is_complete and "segment.ms=777000000" in report.differences[0]
    assert pair.copy("drifted", drop_config=["segment.ms"]).is_complete


def test_an_overlap_is_found_although_the_target_replaced_the_timestamps(pair):
    pair.numbered("restamped", 10)
    pair.target.create_topic("restamped", 1, 1, config={"message.timestamp.type": "LogAppendTime"})
    pair.add("restamped", range(4, 8), client=pair.there)
    for last in (10, 3):
        with pytest.raises(CopyError, match="would create duplicates"):
            pair.copy("restamped", into_existing=True, last=last)
    assert not pair.copy("restamped", into_existing=True, last=2).problems
    assert pair.numbers("restamped") == list(range(4, 10))


def test_the_advice_for_rejected_records_works(pair):
    pair.numbered("keyless", 0)
    write_first(pair.here, "keyless", build_batch([Record(0, NOW_MS, None, b"7")]))
    assert "Change the topic's configs" in pair.copy("keyless", config={"cleanup.policy": "compact"}).verdict
    running._alter(pair.there, "keyless", {"cleanup.policy": "delete"})
    assert pair.copy("keyless").is_complete and pair.numbers("keyless") == [7]
