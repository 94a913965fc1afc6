"""Tests that run Apache Kafka's system test programs against three brokers while the group coordinator is killed."""

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel
from kafkalab.engine.telemetry.streams import StreamsFacts
from tests.conformance.conftest import PATIENT_FAILOVER, SHORT_SESSIONS
from tests.conformance.faults.test_transactions_failover import GROUP_KEY, coordinator
from tests.support.apache import apache_kafka
from tests.support.clients.program import Program
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.oracle,
    pytest.mark.needs_java,
    pytest.mark.expects_warnings,
    pytest.mark.timeout(600),
]

WAIT_S: Final = 180.0
PARTITIONS: Final = 4
RECORDS: Final = 100
SMOKE_RECORDS: Final = 2_000
SHORT_STREAMS_SESSIONS: Final = {
    f"group.streams.{bound}{name}": value
    for bound in ("", "min.")
    for name, value in (("session.timeout.ms", "10000"), ("heartbeat.interval.ms", "500"))
}
SMOKE_TOPICS: Final = "data echo max min min-suppressed min-raw dif sum sws-raw sws-suppressed cnt avg tagg fk"


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(controllers=1, config=SHORT_SESSIONS | PATIENT_FAILOVER | SHORT_STREAMS_SESSIONS) as running:
        yield running


def properties(path: Path, settings: dict[str, object]) -> str:
    path.write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")
    return str(path)


class VerifiableConsumer(Program):
    """A consumer that prints a JSON event for each assignment, record batch and commit."""

    def events(self, *names: str) -> list[Any]:
        events = (json.loads(line) for line in self.said.splitlines() if line.startswith("{"))
        return [event for event in events if event["name"] in names]

    def owned(self) -> set[int]:
        owned: set[int] = set()
        for event in self.events("partitions_assigned", "partitions_revoked"):
            partitions = {row["partition"] for row in event["partitions"]}
            owned = owned | partitions if event["name"] == "partitions_assigned" else owned - partitions
        return owned

    def committed_up_to(self, offset: int) -> set[int]:
        """Return the partitions that have an acknowledged commit at or beyond this offset."""
        rows = (row for event in self.events("offsets_committed") if event["success"] for row in event["offsets"])
        return {row["partition"] for row in rows if row["offset"] >= offset}


def check_history(*consumers: VerifiableConsumer) -> None:
    """Assert that no record was skipped and that no committed record was read again."""
    read, offsets = [0] * PARTITIONS, [0] * PARTITIONS
    events = [event for consumer in consumers for event in consumer.events("records_consumed", "offsets_committed")]
    for event in sorted(events, key=lambda event: event["timestamp"]):
        if event["name"] == "records_consumed":
            for row in event["partitions"]:
                partition = row["partition"]
                assert offsets[partition] <= row["minOffset"] <= read[partition], event
                assert row["count"] == row["maxOffset"] - row["minOffset"] + 1, event
                read[partition] = max(read[partition], row["maxOffset"] + 1)
        elif event["success"]:
            for row in event["offsets"]:
                offsets[row["partition"]] = row["offset"]


@pytest.mark.parametrize("protocol", ["classic", "consumer"])
def test_verifiable_consumers_continue_from_their_commits(lab: Lab, tmp_path: Path, protocol: str) -> None:
    lab.create_topic("orders", partitions=PARTITIONS, replication_factor=3)
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "enable.idempotence": True, "log_level": 0})
    arguments = ["--bootstrap-server", lab.bootstrap_servers, "--topic", "orders", "--group-id", "readers", "--group-protocol", protocol]
    if protocol == "classic":
        settings = properties(tmp_path / "consumer.properties", {"heartbeat.interval.ms": 500})
        arguments += ["--session-timeout", "6000", "--command-config", settings]
    command = apache_kafka.java_client("org.apache.kafka.tools.VerifiableConsumer", *arguments)
    written = 0

    def write(count: int) -> None:
        nonlocal written
        written += count
        for number in range(count * PARTITIONS):
            producer.produce("orders", str(number), partition=number % PARTITIONS)
        assert producer.flush(WAIT_S) == 0

    def consume_more(when: str) -> None:
        write(RECORDS)
        end = written

        def is_committed() -> bool:
            # The consumer does not retry a failed commit. It commits again only after it receives another record.
            write(1)
            return len(first.committed_up_to(end) | second.committed_up_to(end)) == PARTITIONS

        wait_for(is_committed, f"all records are committed {when}", WAIT_S)

    def is_shared() -> bool:
        first_owned, other = first.owned(), second.owned()
        return len(first_owned) == len(other) == PARTITIONS // 2 and not first_owned & other

    with VerifiableConsumer(command, tmp_path / "first.log") as first, VerifiableConsumer(command, tmp_path / "second.log") as second:
        wait_for(is_shared, "each member has half of the partitions", WAIT_S)
        consume_more("by two members")
        lab.kill(coordinator(lab, "readers", GROUP_KEY))
        consume_more("at the next coordinator")
        second.kill()
        wait_for(lambda: len(first.owned()) == PARTITIONS, "the remaining member has all partitions", WAIT_S)
        consume_more("by the remaining member")
        check_history(first, second)


def test_the_smoke_test_of_kafka_streams_passes_exactly_once(lab: Lab, tmp_path: Path) -> None:
    for topic in SMOKE_TOPICS.split():
        lab.create_topic(topic, partitions=2, replication_factor=3)
    settings = {
        "bootstrap.servers": lab.bootstrap_servers,
        "processing.guarantee": "exactly_once_v2",
        "replication.factor": 3,
        "commit.interval.ms": 500,
        "transaction.timeout.ms": 60_000,
        "state.dir": (tmp_path / "state").as_posix(),
    }
    # Maven has no test classes of Kafka Streams 4.4.0.
    jars = apache_kafka.classpath("4.3.1", "streams-tests")
    file = properties(tmp_path / "streams.properties", settings)
    process = apache_kafka.java_client("org.apache.kafka.streams.tests.StreamsSmokeTest", file, "process", jars=jars)
    # A killed process leaves RocksDB's library in its temporary folder.
    process.insert(1, f"-Djava.io.tmpdir={tmp_path}")
    drive = apache_kafka.java_client(str(Path(__file__).parents[1] / "java" / "StreamsSmoke.java"), lab.bootstrap_servers, jars=jars)
    with Program(process, tmp_path / "application.log") as application:
        wait_for(lambda: "REBALANCING -> RUNNING" in application.said or not application.is_running, "the application runs", WAIT_S)
        assert application.is_running
        with Program(drive, tmp_path / "driver.log") as driver:
            wait_for(lambda: lab.describe().partition("echo", 0).high_watermark > 50, "the first results", WAIT_S)
            lab.kill(coordinator(lab, "SmokeTest", GROUP_KEY))
            driver.finish()
            assert {"ALL-RECORDS-DELIVERED", "SUCCESS"} <= set(driver.said.splitlines())
            assert "PROCESSED-MORE-THAN-GENERATED" not in driver.said


def test_the_smoke_test_passes_in_a_streams_group(lab: Lab, tmp_path: Path) -> None:
    """The test kills one of three instances and closes another. It also kills the coordinator, and then kills another broker once the
    coordinator is back online.

    ``KAFKA_VERSION`` selects the client version, and ``KAFKALAB_STREAMS_GUARANTEE`` sets ``processing.guarantee``.
    """
    for topic in SMOKE_TOPICS.split():
        lab.create_topic(topic, partitions=2, replication_factor=3)
    guarantee = os.environ.get("KAFKALAB_STREAMS_GUARANTEE", "exactly_once_v2")
    settings = {
        "bootstrap.servers": lab.bootstrap_servers,
        "group.protocol": "streams",
        "processing.guarantee": guarantee,
        "replication.factor": 3,
        "commit.interval.ms": 500,
        "transaction.timeout.ms": 30_000,
    }
    doomed, *files = (
        properties(tmp_path / f"{name}.properties", settings | {"client.id": name, "state.dir": (tmp_path / name).as_posix()})
        for name in ("doomed", "closed", "last")
    )
    # Put the client's jars first on the classpath. The application's classes are available from Maven only in the 4.3 test jars.
    jars = os.pathsep.join(apache_kafka.classpath(version, "streams-tests") for version in (apache_kafka.VERSION, "4.3.1"))
    source = Path(__file__).parents[1] / "java" / "StreamsSmoke.java"
    drive = apache_kafka.java_client(str(source), lab.bootstrap_servers, *files, jars=jars)
    process = apache_kafka.java_client("org.apache.kafka.streams.tests.StreamsSmokeTest", doomed, "process", jars=jars)
    for command in (drive, process):
        command[1:1] = [f"-Djava.io.tmpdir={tmp_path}", "-Dinput.seconds=40"]

    def facts() -> StreamsFacts:
        level = lab.hub.levels().get(GroupKey("SmokeTest"))
        return level.streams if isinstance(level, GroupLevel) and level.streams else StreamsFacts()

    def wait_for_more_results() -> None:
        def written() -> int:
            return sum(lab.describe().partition("echo", number).high_watermark for number in range(2))

        before = written()
        wait_for(lambda: written() > min(before + 50, SMOKE_RECORDS - 1), "more results", WAIT_S)

    with Program(process, tmp_path / "instance.log") as instance, Program(drive, tmp_path / "smoke.log") as smoke:
        wait_for(lambda: len({member.process_id for member in facts().members if member.active}) == 3, "three instances have tasks", WAIT_S)
        wait_for(lambda: "REBALANCING -> RUNNING" in instance.said, "the instance runs", WAIT_S)
        wait_for_more_results()
        instance.kill()
        first = coordinator(lab, "SmokeTest", GROUP_KEY)
        lab.kill(first)
        wait_for_more_results()
        lab.restart(first)
        lab.wait_until_healthy(WAIT_S)
        lab.kill(first % 3 + 1)
        smoke.finish(2 * WAIT_S)
        said = set(smoke.said.splitlines())
        # Kafka's own system test accepts the same.
        assert "ALL-RECORDS-DELIVERED" in said
        assert "SUCCESS" in said or (guarantee == "at_least_once" and "PROCESSED-MORE-THAN-GENERATED" in said)
    # Only 4.4 and later clients send a topology description. The new coordinator has requested the description again.
    assert bool(facts().processors) == (apache_kafka.VERSION >= "4.4")
