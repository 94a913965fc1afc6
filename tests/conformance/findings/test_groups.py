"""Real consumers that misuse their groups, and are told so in the words of their libraries."""

from __future__ import annotations

import asyncio
import sys
import time
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest
from aiokafka import AIOKafkaConsumer
from confluent_kafka import TopicPartition
from kafka import KafkaConsumer

from kafkalab import Lab
from kafkalab.engine.findings.diagnoses.commits import NeverCommits
from kafkalab.engine.findings.diagnoses.membership import MaxPollInterval
from tests.support.apache import apache_kafka
from tests.support.clients.consuming import take
from tests.support.clients.patients import Patients
from tests.support.clients.program import Program
from tests.support.waiting import wait_for


def consumer_program(patients: Patients, settings: dict[str, object], output: Path) -> Program:
    """A member of the test's group in a process of its own."""
    settings = {**patients.lab.client_config(), "group.id": patients.topic, **settings}
    script = f"from confluent_kafka import Consumer; one = Consumer({settings}); one.subscribe([{patients.topic!r}]); one.poll(60)"
    return Program([sys.executable, "-c", script], output)


@pytest.mark.parametrize(
    "settings",
    [{"session_timeout_ms": 1_000}, {"session_timeout_ms": 1_000, "group_instance_id": "pod-1"}],
    ids=["dynamic", "static"],
)
def test_a_slow_consumer_is_told_of_the_poll_interval_and_not_of_the_session(
    lab: Lab, patients: Patients, topic: str, settings: dict[str, object]
) -> None:
    patients.write(1)
    take(patients.consumer("slowpoke", max_poll_interval_ms=1_000, **settings), 1)
    finding = patients.found("max-poll-interval", polls=False)
    assert (finding.client_id, finding.group, finding.is_warning, finding.library) == ("slowpoke", topic, True, "librdkafka")
    assert "did not poll within max.poll.interval.ms (1 s)" in finding.text
    assert not any("session" in str(one) for one in lab.findings())


def test_the_poll_interval_stands_until_the_consumer_is_back(lab: Lab, patients: Patients, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(MaxPollInterval, "lasts_ms", 1)
    patients.write(1)
    take(patients.consumer("slowpoke", max_poll_interval_ms=1_000, session_timeout_ms=1_000), 1)
    patients.found("max-poll-interval", polls=False)
    assert [finding.is_over for finding in lab.findings(kind="max-poll-interval")] == [False]
    wait_for(lambda: patients.poll() or lab.findings(kind="max-poll-interval")[0].is_over, "the end of the finding")


def test_a_slow_consumer_that_closes_at_the_error_is_told_too(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(1)
    consumer = patients.consumer("slowpoke", max_poll_interval_ms=1_000, session_timeout_ms=1_000)
    take(consumer, 1)
    wait_for(lambda: lab.requests("LeaveGroup", group=topic) or None, "its leaving")
    time.sleep(0.3)  # The rest of its slow work.
    patients.leave(consumer)
    assert "max-poll-interval" in patients.kinds()


def test_with_the_consumer_protocol_librdkafka_leaves_only_at_its_next_poll(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(1)
    take(patients.consumer("slowpoke", max_poll_interval_ms=1_000, group_protocol="consumer"), 1)
    time.sleep(2.5)  # Slow work; the library looks at the interval once a second.
    assert "max.poll.interval.ms (1 s)" in patients.found("max-poll-interval").text


def test_a_busy_member_is_too_late_for_a_rebalance(lab: Lab, patients: Patients, topic: str) -> None:
    lab.add_partitions(topic, 2)
    patients.write(1)
    take(patients.consumer("busy", max_poll_interval_ms=1_000, group_protocol="consumer"), 1)
    patients.consumer("new", group_protocol="consumer")
    finding = patients.found("max-poll-interval", polls=False)
    assert finding.client_id == "busy" and "within its rebalance timeout (1 s)" in finding.text


def test_kafka_python_is_told_its_own_name_of_the_poll_interval(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(1)
    timeouts = {"max_poll_interval_ms": 1_000, "session_timeout_ms": 1_000, "heartbeat_interval_ms": 100}
    with closing(
        KafkaConsumer(topic, bootstrap_servers=lab.bootstrap_servers, group_id=topic, auto_offset_reset="earliest", **timeouts)
    ) as slow:
        wait_for(lambda: slow.poll(100) or None, "the record")
        finding = patients.found("max-poll-interval")
    assert finding.setting == "max_poll_interval_ms" and "Raise max_poll_interval_ms" in finding.advice


def test_aiokafka_is_told_of_the_poll_interval_when_it_comes_back(lab: Lab, patients: Patients, topic: str) -> None:
    async def consume() -> None:
        settings = {"max_poll_interval_ms": 300, "heartbeat_interval_ms": 100, "auto_offset_reset": "earliest"}
        async with AIOKafkaConsumer(topic, bootstrap_servers=lab.bootstrap_servers, group_id=topic, **settings) as slow:
            await slow.getone()
            await asyncio.to_thread(wait_for, lambda: lab.requests("LeaveGroup", group=topic) or None, "its leaving")
            while not await asyncio.to_thread(lab.findings, kind="max-poll-interval"):
                await slow.getmany(timeout_ms=100)

    patients.write(1)
    asyncio.run(asyncio.wait_for(consume(), 60))
    assert lab.findings(kind="max-poll-interval")[0].text.endswith("did not poll within max_poll_interval_ms.")


def test_a_consumer_that_closes_after_longer_than_its_poll_interval_is_not_slow(lab: Lab, patients: Patients, topic: str) -> None:
    consumer = patients.consumer("brisk", max_poll_interval_ms=2_000, session_timeout_ms=2_000)
    beats = partial(lab.requests, "Heartbeat", group=topic)
    errors = []

    def has_outlasted() -> bool:
        errors.extend(consumer.consume(1, 0))
        return bool(rows := beats()) and rows[-1].at_ms - rows[0].at_ms > 2_000

    wait_for(has_outlasted, "2 s of heartbeats")
    began_s = time.monotonic()
    patients.leave(consumer)
    # A stalled machine can make it slow after all.
    was_slow = bool(errors) or (time.monotonic() - began_s) * 1000 >= MaxPollInterval.LIBRDKAFKA_CLOSES_WITHIN_MS
    assert was_slow or not lab.findings(kind="max-poll-interval")


def test_a_blocked_event_loop_misses_its_heartbeats(lab: Lab, patients: Patients, topic: str) -> None:
    async def consume() -> None:
        settings = {"session_timeout_ms": 700, "heartbeat_interval_ms": 100, "auto_offset_reset": "earliest"}
        async with AIOKafkaConsumer(topic, bootstrap_servers=lab.bootstrap_servers, group_id=topic, **settings) as blocked:
            await blocked.getone()
            patients.found("missed-heartbeats")

    patients.write(1)
    asyncio.run(consume())
    (finding,) = lab.findings(kind="missed-heartbeats")
    assert finding.is_warning and "no heartbeat for 0.7 s" in finding.text and finding.setting == "session_timeout_ms"
    assert "max-poll-interval" not in patients.kinds()


def test_a_killed_consumer_gets_a_hint_that_its_partitions_waited(lab: Lab, patients: Patients, topic: str, tmp_path: Path) -> None:
    with consumer_program(patients, {"session.timeout.ms": 2_000, "heartbeat.interval.ms": 100}, tmp_path / "killed.log"):
        wait_for(lambda: lab.requests("Heartbeat", group=topic) or None, "a heartbeat")
    finding = patients.found("missed-heartbeats")
    assert not finding.is_warning and finding.text.endswith(f"without leaving group {topic}, so its partitions had no reader for 2 s.")


@pytest.mark.oracle
@pytest.mark.skipif(apache_kafka.missing() is not None, reason="Apache Kafka's client cannot be run")
def test_java_says_itself_that_it_did_not_poll(lab: Lab, patients: Patients, topic: str, tmp_path: Path) -> None:
    source = Path(__file__).parents[1] / "java" / "Slow.java"
    with Program(apache_kafka.java_client(str(source), lab.bootstrap_servers, topic), tmp_path / "slow.log"):
        finding = patients.found("max-poll-interval")
    assert finding.library == "Java" and finding.text.endswith(f"{topic} because it did not poll within max.poll.interval.ms (2 s).")


def test_a_consumer_for_each_job_rebalances_in_a_loop(lab: Lab, patients: Patients, topic: str) -> None:
    for job in range(6):
        assert job < 5 or "rebalance-loop" not in patients.kinds()
        consumer = patients.consumer("worker")
        wait_for(lambda: patients.poll() or bool(patients.consumers[0].assignment()), "the assignment")
        patients.leave(consumer)
    (finding,) = lab.findings(kind="rebalance-loop")
    assert finding.client_id == "worker" and f"Group {topic} has rebalanced 6 times" in finding.text and finding.is_warning


def test_a_member_that_subscribes_again_and_again_gets_a_hint(lab: Lab, patients: Patients, topic: str) -> None:
    lab.create_topic("extra")
    consumer = patients.consumer("restless")
    for turn in range(6):
        topics = [topic, "extra"][: 1 + turn % 2]
        consumer.subscribe(topics)
        wait_for(lambda topics=topics: patients.poll() or len(consumer.assignment()) == len(topics), "the assignment")
    finding = patients.found("rebalance-loop")
    assert not finding.is_warning and "Subscribe once" in finding.advice


@pytest.mark.parametrize(("protocol", "loser", "error"), [("classic", "first", "FENCED"), ("consumer", "second", "UNRELEASED")])
def test_two_members_with_one_instance_id(patients: Patients, protocol: str, loser: str, error: str, tmp_path: Path) -> None:
    # In processes, because close() of librdkafka's consumer can hang after this fatal error.
    def twin(client_id: str) -> Program:
        settings = {"client.id": client_id, "group.instance.id": "pod", "group.protocol": protocol}
        return consumer_program(
            patients, settings | ({"heartbeat.interval.ms": 100} if protocol == "classic" else {}), tmp_path / client_id
        )

    with twin("first"):
        wait_for(lambda: patients.lab.requests("Fetch", "first", patients.topic) or None, "the first member")
        with twin("second"):
            finding = patients.found("same-instance-id")
    assert finding.client_id == loser and f"{error}_INSTANCE_ID" in finding.text and finding.text.endswith("instance id, pod.")


def test_members_with_different_subscriptions(lab: Lab, patients: Patients, topic: str) -> None:
    lab.create_topic("refunds")
    patients.consumer("billing")
    patients.consumer("refunder", "refunds")
    text = patients.found("different-subscriptions").text
    assert all(name in text for name in ("billing", "refunder", "refunds", topic))
    assert "no-partitions" not in patients.kinds()


def test_a_member_that_never_commits_is_told_until_it_does(lab: Lab, patients: Patients, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(NeverCommits, "COMMITS_WITHIN_MS", 100)
    patients.write(3)
    consumer = patients.consumer("forgetful", enable_auto_commit=False)
    take(consumer, 3)
    assert "has not committed since" in patients.found("never-commits").text
    consumer.commit(asynchronous=False)
    assert not lab.findings()


def test_a_member_that_leaves_without_a_commit(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(3)
    consumer = patients.consumer("forgetful", enable_auto_commit=False)
    take(consumer, 3)
    patients.leave(consumer)
    assert [one.text for one in lab.findings()] == [f"forgetful was sent records of {topic}, and left group {topic} without a commit."]


@pytest.mark.parametrize(("step", "kinds"), [(1, {"commits-each-record"}), (2, set())])
def test_a_commit_for_each_record(patients: Patients, step: int, kinds: set[str]) -> None:
    patients.write(30 * step)
    consumer = patients.consumer("careful", enable_auto_commit=False)
    for message in take(consumer, 30 * step)[::step]:
        consumer.commit(message, asynchronous=False)
    assert patients.kinds() == kinds


def test_a_member_commits_backwards_and_a_tool_may(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(5)
    consumer = patients.consumer("racer", enable_auto_commit=False)
    messages = take(consumer, 5)
    consumer.commit(messages[4], asynchronous=False)
    patients.leave(consumer)
    lab.set_offsets(topic, {f"{topic}-0": 0})
    consumer = patients.consumer("racer", enable_auto_commit=False)
    messages = take(consumer, 5)
    consumer.commit(messages[3], asynchronous=False)
    assert not lab.findings()
    consumer.commit(messages[1], asynchronous=False)
    (finding,) = lab.findings()
    assert finding.kind == "commits-backwards" and f"offset 2 of {topic}-0 for group {topic}, which had committed 4" in finding.text
    assert [row.api for row in lab.requests_of(finding)] == ["OffsetCommit", "OffsetCommit"]


def test_an_offset_that_was_deleted_is_out_of_range(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(5)
    lab.delete_records({f"{topic}-0": 3})
    consumer = patients.consumer("behind")
    take(consumer, 2)
    consumer.seek(TopicPartition(topic, 0, 1))
    assert patients.found("offset-out-of-range").text == f"behind asked for offset 1 of {topic}-0, which begins at 3 and ends at 5."
