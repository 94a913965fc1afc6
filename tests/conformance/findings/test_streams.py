"""Tests for findings, the ``expire`` rule and "Why?" with scripted stream threads."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import Any

import pytest

from kafkalab import Lab
from kafkalab.analysis.findings.diagnoses.streams import LongRestore, MissingSourceTopic
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.requests.follow import follow
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.patients import Patients
from tests.support.clients.raw_client import RawClient
from tests.support.clients.stream_thread import StreamThread, word_count
from tests.support.waiting import wait_for

Join = Callable[..., StreamThread]


@pytest.fixture
def join(lab: Lab, topic: str) -> Iterator[Join]:
    """Provides a function that starts a stream thread. The thread's application is named after the test's topic and has a single
    subtopology, which reads that topic.
    """
    with ExitStack() as stack:

        def joined(name: str, **fields: Any) -> StreamThread:
            client = stack.enter_context(RawClient(lab.bootstrap_servers, client_id=f"{name}-StreamThread-1-consumer"))
            client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": [topic]})
            topology = {"subtopologies": [{"subtopology_id": "0", "source_topics": [topic], **fields}]}
            thread = StreamThread(client.ask, f"{topic}-{name}", group=topic, version=1, topology=topology)
            wait_for(lambda: thread.join().error_code == Errors.NONE, "the thread has joined")
            stack.callback(thread.send, -1)
            return thread

        yield joined


def settle(*threads: StreamThread) -> None:
    wait_for(lambda: [thread.beat() for thread in threads] and threads[0].described().group_state == "Stable", "a stable group")


def test_a_missing_source_topic_is_one_finding_until_it_is_created(lab: Lab, patients: Patients, join: Join, topic: str) -> None:
    first, second = (join(name, source_topics=[f"{topic}s"]) for name in "ab")
    finding = patients.found("missing-source-topic")
    assert finding.text.endswith(f"Source topics {topic}s are missing. Did you mean {topic}?")
    assert (finding.group, finding.topic, len(lab.findings(group=topic))) == (topic, f"{topic}s", 1)
    lab.create_topic(f"{topic}s")
    settle(first, second)
    patients.found("missing-source-topic", lambda candidate: candidate.is_resolved)


def test_topics_that_are_not_copartitioned_are_found_after_the_thread_has_left(
    lab: Lab, patients: Patients, join: Join, topic: str
) -> None:
    lab.create_topic(f"{topic}-wide", partitions=2)
    join("a", source_topics=[topic, f"{topic}-wide"], copartition_groups=[{"source_topics": [0, 1]}]).send(-1)
    finding = patients.found("not-copartitioned")
    assert f"{topic}=1, {topic}-wide=2" in finding.text and "repartition()" in finding.advice and finding.is_warning


def test_a_finding_outlasts_the_application_until_its_topics_change(
    lab: Lab, patients: Patients, join: Join, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(MissingSourceTopic, "lasts_ms", 1)
    thread = join("a", source_topics=[f"{topic}s"])
    patients.found("missing-source-topic")
    thread.send(-1)
    lab.create_topic(f"{topic}-other")
    wait_for(lambda: not lab.describe().groups[topic].members, "an empty group")
    assert not patients.found("missing-source-topic").is_resolved
    lab.create_topic(f"{topic}s")
    patients.found("missing-source-topic", lambda finding: finding.is_resolved)


def test_a_thread_without_a_task_is_named_until_it_gets_one(patients: Patients, join: Join, topic: str) -> None:
    first = join("a")
    settle(first)
    second = join("b")
    settle(first, second)
    finding = patients.found("more-instances-than-tasks")
    assert (
        finding.text == f"b-StreamThread-1-consumer has no tasks assigned. Application {topic} has more stream threads (2) than tasks (1)."
    )
    assert patients.kinds() == {finding.kind}
    first.send(-1)
    settle(second)
    wait_for(lambda: not patients.kinds(), "the hint is gone")


def test_a_restore_is_reported_until_its_task_writes(
    lab: Lab, patients: Patients, join: Join, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(LongRestore, "TOLD_AFTER_MS", 0)
    changelog, producer = f"{topic}-counts-changelog", patients.producer()

    def write(count: int) -> None:
        for _ in range(count):
            producer.produce(changelog, b"1", b"word")
        assert producer.flush(30) == 0

    settle(join("a", state_changelog_topics=[{"name": changelog}]))
    write(10)
    with RawClient(lab.bootstrap_servers, client_id="a-StateUpdater-1-restore-consumer") as client:
        partition = {"partition": 0, "fetch_offset": 3, "partition_max_bytes": 1}
        client.ask(ApiKey.FETCH, 12, {"max_wait": 0, "min_bytes": 1, "topics": [{"topic": changelog, "partitions": [partition]}]})
        text = patients.found("long-restore").text
        assert changelog in text and text.endswith("still 7 offsets behind. These tasks are blocked until the restore finishes: 0_0.")
        write(1)
        wait_for(lambda: all(finding.is_resolved for finding in lab.findings(kind="long-restore")), "the restore is over")


def test_a_rule_expires_a_thread_and_its_requests_can_be_followed(lab: Lab, join: Join, topic: str) -> None:
    thread = join("a")
    settle(thread)
    lab.add_rule(expire=True, group=topic, times=1)
    assert thread.beat().error_code == Errors.UNKNOWN_MEMBER_ID
    assert thread.described().group_state == "Empty"
    thread.join()
    settle(thread)
    rows = [row for row in lab.requests("StreamsGroupHeartbeat") if row.groups == (topic,)]
    again = [row for row in rows if row.decoded_request.member_epoch == 0][-1]
    assert follow(rows, again) == rows[rows.index(again) :]


@pytest.mark.thorough
def test_an_application_that_stays_in_its_group_is_not_told_to_close_a_consumer(
    lab: Lab, patients: Patients, topic: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ClusterMirror, "excuses", lambda *arguments: False)
    configs = [
        {"name": f"streams.{name}.ms", "config_operation": 0, "value": value}
        for name, value in (("heartbeat.interval", "100"), ("session.timeout", "3000"))
    ]
    with RawClient(lab.bootstrap_servers, client_id="a-StreamThread-1-consumer") as client:
        client.ask(ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, {"resources": [{"resource_type": 32, "resource_name": topic, "configs": configs}]})
        client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": [topic]})
        thread = StreamThread(client.ask, f"{topic}-a", group=topic, topology=word_count(topic, topic))
        wait_for(lambda: thread.join().error_code == Errors.NONE, "the thread has joined")
    assert "even after close()" in patients.found("missed-heartbeats").advice
