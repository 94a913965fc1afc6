"""Tests for findings about consumer group misuse. Each finding uses the terminology of the client's library."""

import asyncio
import sys
import time
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from aiokafka import AIOKafkaConsumer
from confluent_kafka import Consumer, KafkaError, TopicPartition
from kafka import KafkaConsumer

from kafkalab import Lab
from kafkalab.analysis.findings.diagnoses.commits import NeverCommits
from kafkalab.analysis.findings.diagnoses.membership import MaxPollInterval
from kafkalab.analysis.findings.diagnoses.rebalances import RebalanceBlocked
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache import apache_kafka
from tests.support.clients.consuming import take
from tests.support.clients.patients import HOUR_MS, Patients
from tests.support.clients.program import Program
from tests.support.clients.wire import Wire
from tests.support.waiting import WAIT_S, wait_for


def consumer_program(patients: Patients, settings: dict[str, object], output: Path) -> Program:
    """Run a member of the test's group in a separate process."""
    settings = {**patients.lab.client_config(), "group.id": patients.topic, **settings}
    script = f"from confluent_kafka import Consumer; one = Consumer({settings}); one.subscribe([{patients.topic!r}]); one.poll(60)"
    return Program([sys.executable, "-c", script], output)


def slowpoke(patients: Patients, timeout_ms: int, **settings: object) -> Consumer:
    """Return a member that has stopped polling. librdkafka does not allow a session timeout longer than the poll interval."""
    consumer = patients.consumer("slowpoke", max_poll_interval_ms=timeout_ms, session_timeout_ms=timeout_ms, **settings)
    patients.read_one(consumer)
    return consumer


@pytest.mark.parametrize("settings", [{}, {"group_instance_id": "pod-1"}], ids=["dynamic", "static"])
def test_a_slow_consumer_finding_names_the_poll_interval_not_the_session_timeout(
    lab: Lab, patients: Patients, topic: str, settings: dict[str, object]
) -> None:
    def scenario(timeout_ms: int) -> None:
        slowpoke(patients, timeout_ms, **settings)
        finding = patients.found("max-poll-interval", polls=False)
        assert (finding.client_id, finding.group, finding.is_warning, finding.library) == ("slowpoke", topic, True, "librdkafka")
        assert f"did not poll within max.poll.interval.ms ({timeout_ms // 1000} s)" in finding.text
        assert not any("session" in str(candidate) for candidate in lab.findings())

    patients.with_short_session(scenario, falls_silent=bool(settings))


def test_the_poll_interval_finding_stays_active_until_the_consumer_returns(
    lab: Lab, patients: Patients, monkeypatch: pytest.MonkeyPatch
) -> None:
    def scenario(timeout_ms: int) -> None:
        slowpoke(patients, timeout_ms)
        patients.found("max-poll-interval", polls=False)
        assert [finding.is_resolved for finding in lab.findings(kind="max-poll-interval")] == [False]
        patients.found("max-poll-interval", lambda candidate: candidate.is_resolved)

    monkeypatch.setattr(MaxPollInterval, "lasts_ms", 0)
    patients.with_short_session(scenario)


def test_a_slow_consumer_that_closes_on_the_error_still_gets_a_finding(
    lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def scenario(timeout_ms: int) -> None:
        consumer = slowpoke(patients, timeout_ms)
        wait_for(lambda: not lab.describe().groups[topic].members, "the end of its membership")
        time.sleep(0.3)  # Simulate the rest of the slow processing.
        patients.leave(consumer)
        patients.found("max-poll-interval")

    # Ensure that only closing the consumer can trigger the finding.
    monkeypatch.setattr(MaxPollInterval, "CLOSES_WITHIN_MS", HOUR_MS)
    patients.with_short_session(scenario)


def test_with_the_consumer_protocol_librdkafka_leaves_only_at_its_next_poll(lab: Lab, patients: Patients, topic: str) -> None:
    consumer = patients.consumer("slowpoke", max_poll_interval_ms=1_000, group_protocol="consumer")
    patients.read_one(consumer)

    def is_too_slow() -> bool:
        time.sleep(2.5)  # Simulate slow processing. The library checks the poll interval once a second.
        message = consumer.poll(0.5)
        return message is not None and message.error().code() == KafkaError._MAX_POLL_EXCEEDED

    wait_for(is_too_slow, "the library's error")
    patients.found("max-poll-interval", lambda finding: "max.poll.interval.ms (1 s)" in finding.text)


def test_a_busy_member_is_too_late_for_a_rebalance(lab: Lab, patients: Patients, topic: str) -> None:
    # Send heartbeats manually, so that the test controls every request. A client library's own poll timer would race with the coordinator's
    # timer.
    def heartbeat(member_id: str, epoch: int = 0) -> Any:
        request = {
            "group_id": topic,
            "member_id": member_id,
            "member_epoch": epoch,
            "topic_partitions": None,
            "subscribed_topic_names": None,
        }
        if not epoch:
            request |= {"rebalance_timeout": 100, "subscribed_topic_names": [topic], "topic_partitions": []}
        wires[member_id].ask((ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, request))
        response = lab.requests("ConsumerGroupHeartbeat", member_id)[-1].decoded_response
        return None if response.error_code else response

    def assigned_epoch(partitions: int, epoch: int = 0) -> int | None:
        response = heartbeat("busy", epoch)
        assigned = response.assignment.topic_partitions if response and response.assignment else ()
        return response.member_epoch if sum(len(entry.partitions) for entry in assigned) == partitions else None

    lab.add_partitions(topic, 2)
    wires = {name: patients.enter_context(Wire(lab.bootstrap_servers, name)) for name in ("busy", "new")}
    wires["busy"].ask((ApiKey.FIND_COORDINATOR, 2, {"key": topic}))
    epoch = wait_for(lambda: assigned_epoch(2), "both partitions")
    # This call processes the join request. It also clears any recorded leader change, which would otherwise suppress the finding for this
    # member.
    lab.clear_findings()
    assert heartbeat("new")
    wait_for(lambda: assigned_epoch(1, epoch), "the revocation")
    finding = patients.found("max-poll-interval")
    assert finding.client_id == "busy" and "within its rebalance timeout (0.1 s)" in finding.text


def test_the_poll_interval_finding_uses_the_kafka_python_config_name(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(1)
    timeouts = {"max_poll_interval_ms": 1_000, "heartbeat_interval_ms": 100}
    with closing(
        KafkaConsumer(topic, bootstrap_servers=lab.bootstrap_servers, group_id=topic, auto_offset_reset="earliest", **timeouts)
    ) as slow:
        # Use a single poll. kafka-python 3.0 may join before it has the topic's metadata, and then rejoin. If that second rebalance
        # finishes between two polls, the consumer never applies its assignment.
        assert slow.poll(WAIT_S * 1000)
        finding = patients.found("max-poll-interval")
    assert finding.setting == "max_poll_interval_ms" and "Increase max_poll_interval_ms" in finding.advice


def test_aiokafka_is_told_of_the_poll_interval_when_it_comes_back(lab: Lab, patients: Patients, topic: str) -> None:
    async def consume() -> None:
        settings = {
            "max_poll_interval_ms": 300,
            "session_timeout_ms": 30_000,
            "heartbeat_interval_ms": 100,
            "auto_offset_reset": "earliest",
        }
        async with AIOKafkaConsumer(topic, bootstrap_servers=lab.bootstrap_servers, group_id=topic, **settings) as slow:
            await slow.getone()
            await asyncio.to_thread(wait_for, lambda: lab.requests("LeaveGroup", group=topic) or None, "its leaving")
            while not await asyncio.to_thread(lab.findings, kind="max-poll-interval"):
                await slow.getmany(timeout_ms=100)

    patients.write(1)
    asyncio.run(asyncio.wait_for(consume(), 60))
    assert lab.findings(kind="max-poll-interval")[0].text.endswith("did not poll within max_poll_interval_ms.")


def test_a_consumer_that_closes_after_longer_than_its_poll_interval_is_not_slow(
    lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def scenario(timeout_ms: int) -> None:
        consumer = patients.consumer("brisk", max_poll_interval_ms=timeout_ms, session_timeout_ms=timeout_ms)
        errors = []

        def has_outlasted() -> bool:
            errors.extend(consumer.consume(1, 0))
            return bool(rows := lab.requests("Heartbeat", group=topic)) and rows[-1].at_ms - rows[0].at_ms > timeout_ms

        def closed_ms() -> float | None:
            rows = lab.requests(client="brisk", connections=True)
            closings = [row.at_ms for row in rows if row.kind == "closed"]
            return closings[-1] if len(closings) == sum(row.kind == "opened" for row in rows) else None

        wait_for(has_outlasted, "heartbeats for longer than the poll interval")
        patients.leave(consumer)
        ended_ms = wait_for(closed_ms, "the end of its connections")
        # On a busy machine the consumer may really be slow.
        was_slow = errors or any(
            ended_ms - row.at_ms >= MaxPollInterval.LIBRDKAFKA_CLOSES_WITHIN_MS for row in lab.requests("LeaveGroup", group=topic)
        )
        assert was_slow or not lab.findings(kind="max-poll-interval")

    monkeypatch.setattr(MaxPollInterval, "CLOSES_WITHIN_MS", HOUR_MS)
    patients.with_short_session(scenario)


def test_a_blocked_event_loop_misses_its_heartbeats(lab: Lab, patients: Patients, topic: str) -> None:
    async def consume(timeout_ms: int) -> None:
        settings = {"session_timeout_ms": timeout_ms, "heartbeat_interval_ms": 100, "auto_offset_reset": "earliest"}
        async with AIOKafkaConsumer(topic, bootstrap_servers=lab.bootstrap_servers, group_id=topic, **settings) as blocked:
            await blocked.getone()
            patients.found("missed-heartbeats")

    def scenario(timeout_ms: int) -> None:
        patients.write(1)
        asyncio.run(consume(timeout_ms))
        (finding,) = lab.findings(kind="missed-heartbeats")
        assert finding.is_warning and f"no heartbeat for {timeout_ms // 1000} s" in finding.text
        assert finding.setting == "session_timeout_ms" and "max-poll-interval" not in patients.kinds()

    patients.with_short_session(scenario, falls_silent=True)


def test_a_consumer_of_a_deleted_topic_is_not_blamed_for_its_heartbeats(lab: Lab, patients: Patients, topic: str) -> None:
    settings = {"session_timeout_ms": 6_000, "heartbeat_interval_ms": 100, "topic_metadata_refresh_interval_ms": 100}
    consumer = patients.consumer("orphan", **settings)
    patients.read_one(consumer)
    lab.delete_topic(topic)
    wait_for(lambda: consumer.poll(0.05) is None and not lab.describe().groups[topic].members, "its session has expired")
    assert not lab.findings(kind="missed-heartbeats")


def test_a_killed_consumer_gets_a_hint_that_its_partitions_waited(lab: Lab, patients: Patients, topic: str, tmp_path: Path) -> None:
    def scenario(timeout_ms: int) -> None:
        with consumer_program(patients, {"session.timeout.ms": timeout_ms, "heartbeat.interval.ms": 100}, tmp_path / "killed.log"):
            wait_for(lambda: lab.requests("Heartbeat", group=topic) or None, "a heartbeat")
        finding = patients.found("missed-heartbeats")
        assert not finding.is_warning
        assert finding.text.endswith(f"without leaving group {topic}, so no other member could take over for {timeout_ms // 1000} s.")

    patients.with_short_session(scenario)


@pytest.mark.oracle
@pytest.mark.needs_java
def test_the_java_consumer_reports_its_own_poll_timeout(lab: Lab, patients: Patients, topic: str, tmp_path: Path) -> None:
    source = Path(__file__).parents[1] / "java" / "Slow.java"
    with Program(apache_kafka.java_client(str(source), lab.bootstrap_servers, topic), tmp_path / "slow.log"):
        finding = patients.found("max-poll-interval")
    assert finding.library == "Java" and finding.text.endswith(f"{topic} because it did not poll within max.poll.interval.ms (2 s).")


def run_job(patients: Patients) -> None:
    consumer = patients.consumer("worker")
    wait_for(lambda: patients.poll() or bool(consumer.assignment()), "the assignment")
    patients.leave(consumer)


def test_a_consumer_for_each_job_gets_a_hint(lab: Lab, patients: Patients, topic: str) -> None:
    for _ in range(5):
        run_job(patients)
    assert "rebalance-loop" not in patients.kinds()
    run_job(patients)
    (finding,) = lab.findings(kind="rebalance-loop")
    assert (finding.client_id, finding.severity) == ("worker", "hint")
    assert f"Group {topic} has rebalanced at least 6 times" in finding.text


def test_a_consumer_for_each_job_that_interrupts_another_member_gets_a_warning(lab: Lab, patients: Patients, topic: str) -> None:
    lab.add_partitions(topic, 2)
    steady = patients.consumer("steady")
    for _ in range(6):
        wait_for(lambda: patients.poll() or len(steady.assignment()) == 2, "both partitions")
        run_job(patients)
    assert patients.found("rebalance-loop", lambda finding: finding.is_warning).client_id == "worker"


@pytest.mark.parametrize(
    "settings",
    [{}, {"partition_assignment_strategy": "cooperative-sticky"}, {"group_protocol": "consumer"}],
    ids=["eager", "cooperative", "KIP-848"],
)
def test_a_rebalance_waits_for_a_member_until_it_is_polled(
    lab: Lab, patients: Patients, topic: str, settings: dict[str, object], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(RebalanceBlocked, "RESPONDS_WITHIN_MS", 0)
    lab.add_partitions(topic, 2)
    forgotten = patients.consumer("forgotten", **settings)
    wait_for(lambda: patients.poll() or len(forgotten.assignment()) == 2, "both partitions")
    lab.clear_findings()  # The new partition's election is not a fault to be excused.
    second = patients.consumer("second", **settings)

    def blocked() -> list[str]:
        second.poll(0)
        return [finding.client_id for finding in lab.findings(kind="rebalance-blocked")]

    assert wait_for(lambda: blocked() or None, "the finding") == ["forgotten"]
    wait_for(lambda: patients.poll() or bool(second.assignment()), "the end of the rebalance")
    wait_for(lambda: not blocked(), "the end of the finding")


def test_a_member_that_subscribes_again_and_again_gets_a_hint(lab: Lab, patients: Patients, topic: str) -> None:
    lab.create_topic("extra")
    consumer = patients.consumer("restless")
    for turn in range(6):
        assert "rebalance-loop" not in patients.kinds()
        topics = [topic, "extra"][: 1 + turn % 2]
        consumer.subscribe(topics)
        wait_for(lambda topics=topics: patients.poll() or len(consumer.assignment()) == len(topics), "the assignment")
    finding = patients.found("rebalance-loop")
    assert not finding.is_warning and "Subscribe once" in finding.advice


@pytest.mark.parametrize(("protocol", "loser", "error"), [("classic", "first", "FENCED"), ("consumer", "second", "UNRELEASED")])
def test_two_members_with_one_instance_id(patients: Patients, protocol: str, loser: str, error: str, tmp_path: Path) -> None:
    # Use a subprocess, because close() on librdkafka's consumer can hang after this fatal error.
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


def test_a_member_that_never_commits_has_a_finding_until_it_commits(lab: Lab, patients: Patients, monkeypatch: pytest.MonkeyPatch) -> None:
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
    patients.found("never-commits")
    assert [finding.text for finding in lab.findings()] == [
        f"forgetful fetched records from {topic} but left group {topic} without committing offsets."
    ]


def test_the_console_consumers_generated_group_is_not_expected_to_commit(lab: Lab, patients: Patients) -> None:
    patients.write(3)
    for group_id in ("console-consumer-4711", "console-consumer-of-billing"):
        consumer = patients.consumer(group_id, group_id=group_id, enable_auto_commit=False)
        take(consumer, 3)
        patients.leave(consumer)
    patients.found("never-commits")
    assert [finding.group for finding in lab.findings(kind="never-commits")] == ["console-consumer-of-billing"]


@pytest.mark.parametrize(("step", "kinds"), [(1, {"commits-each-record"}), (2, set())])
def test_a_commit_for_each_record(patients: Patients, step: int, kinds: set[str]) -> None:
    patients.write(30 * step)
    consumer = patients.consumer("careful", enable_auto_commit=False)
    for message in take(consumer, 30 * step)[::step]:
        consumer.commit(message, asynchronous=False)
    assert patients.kinds() == kinds


def test_a_commit_for_each_poll_of_a_slow_topic_is_not_a_finding(lab: Lab, patients: Patients, topic: str) -> None:
    producer, consumer = patients.producer(), patients.consumer("careful", enable_auto_commit=False)
    for _ in range(25):
        producer.produce(topic, b"order")
        consumer.commit(*take(consumer, 1), asynchronous=False)
    assert not lab.findings()


def test_a_backward_commit_is_a_finding_for_members_but_not_for_tools(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(5)
    consumer = patients.consumer("racer", enable_auto_commit=False)
    messages = take(consumer, 5)
    consumer.commit(messages[4], asynchronous=False)
    patients.leave(consumer)
    wait_for(lambda: not lab.describe().groups[topic].members, "an empty group")
    lab.set_offsets(topic, {f"{topic}-0": 0})
    consumer = patients.consumer("racer", enable_auto_commit=False)
    messages = take(consumer, 5)
    consumer.commit(messages[3], asynchronous=False)
    assert not lab.findings()
    consumer.commit(messages[1], asynchronous=False)
    (finding,) = lab.findings()
    assert finding.kind == "commits-backwards" and f"for {topic}-0 in group {topic} back from 4 to 2" in finding.text
    assert [row.api for row in lab.requests_of(finding)] == ["OffsetCommit", "OffsetCommit"]


def test_a_commit_after_a_reset_is_not_compared_with_an_earlier_commit(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(5)
    with Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": topic}) as outsider:
        outsider.commit(offsets=[TopicPartition(topic, 0, 4)], asynchronous=False)
    lab.set_offsets(topic, {f"{topic}-0": 0})
    consumer = patients.consumer("reader", enable_auto_commit=False)
    consumer.commit(take(consumer, 2)[1], asynchronous=False)
    assert "commits-backwards" not in [finding.kind for finding in lab.findings()]


def test_an_offset_that_was_deleted_is_out_of_range(lab: Lab, patients: Patients, topic: str) -> None:
    patients.write(5)
    lab.delete_records({f"{topic}-0": 3})
    consumer = patients.consumer("behind")
    take(consumer, 2)
    consumer.seek(TopicPartition(topic, 0, 1))
    assert patients.found("offset-out-of-range").text == f"behind requested offset 1 of {topic}-0, but the valid range is 3 to 5."
