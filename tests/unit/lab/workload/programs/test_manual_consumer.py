"""Tests for the consumer that the user operates step by step, against a real broker."""

import time
from collections.abc import Iterator

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.engine.telemetry.levels import NodeLevel
from kafkalab.lab.workload.programs.program import ClientProgram, ProgramState
from kafkalab.lab.workload.programs.spec import ManualStep, ProgramSpec
from kafkalab.records.reading.logs import CLIENT_ID, FetchedLogs
from kafkalab.records.seeding import seed
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

MANUAL = {"polling": "manual", "max.poll.records": "2", "enable.auto.commit": "false", "fetch.wait.max.ms": "100"}


@pytest.fixture
def lab() -> Iterator[Lab]:
    config = {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}
    with Lab(brokers=1, controllers=1, port=0, config=config) as running:
        running.create_topic("orders", 1)
        seed(running, "orders", [f"order {number}" for number in range(9)])
        yield running


def offsets_of(program: ClientProgram) -> list[tuple[int, int]]:
    return [(each.position, each.committed) for each in program.report.partitions]


def fetched_bytes(lab: Lab) -> int:
    return sum(level.fetched_bytes for level in lab.hub.levels().values() if isinstance(level, NodeLevel))


def received(program: ClientProgram) -> list[int]:
    return [record.offset for record in sorted(program.report.recent)]


@pytest.mark.parametrize(
    "group",
    [
        {},
        pytest.param({"partition.assignment.strategy": "cooperative-sticky"}, marks=pytest.mark.thorough),
        pytest.param({"group.protocol": "consumer"}, marks=pytest.mark.thorough),
    ],
)
def test_only_steps_move_the_position_and_the_committed_offset(lab: Lab, group: dict[str, str]) -> None:
    program = ClientProgram(ProgramSpec("you", "consumer", "orders", MANUAL | group))

    def take(step: ManualStep, position: int, committed: int) -> None:
        program.take_step(step)
        wait_for(lambda: offsets_of(program) == [(position, committed)] and not program.report.is_polling, f"the effect of {step}")

    try:
        program.start(lab.bootstrap_servers)
        wait_for(lambda: offsets_of(program) == [(-1, -1)], "the assignment")
        take(ManualStep("poll"), 2, -1)
        take(ManualStep("commit"), 2, 2)
        assert program.report.partitions[0].assigned_at == -1
        take(ManualStep("seek", {0: 1, 5: 0}), 1, 2)
        assert program.report.partitions[0].assigned_at is None
        take(ManualStep("poll"), 3, 2)
        take(ManualStep("poll"), 5, 2)
        take(ManualStep("commit", {0: 4}), 5, 4)
        assert received(program) == [0, 1, 1, 2, 3, 4] and max(program.report.recent).value == "order 4"
        program.stop()
        program.take_step(ManualStep("poll"))
        wait_for(lambda: program.state is ProgramState.STOPPED, "the stop")
        program.start(lab.bootstrap_servers)
        wait_for(lambda: received(program) == [4, 5], "the uncommitted record to be read again")
        assert program.report.partitions[0].assigned_at == 4
    finally:
        program.close()


@pytest.mark.thorough
def test_auto_commit_commits_what_was_polled(lab: Lab) -> None:
    program = ClientProgram(
        ProgramSpec("you", "consumer", "orders", MANUAL | {"enable.auto.commit": "true", "auto.commit.interval.ms": "100"})
    )
    try:
        program.take_step(ManualStep("poll"))
        program.start(lab.bootstrap_servers)
        wait_for(lambda: offsets_of(program) == [(2, 2)], "the automatic commit")
    finally:
        program.close()


def test_polls_fetch_each_record_once(lab: Lab) -> None:
    program = ClientProgram(ProgramSpec("you", "consumer", "orders", MANUAL))
    try:
        program.start(lab.bootstrap_servers)
        for position in (2, 4, 6, 8):
            program.take_step(ManualStep("poll"))
            wait_for(lambda position=position: offsets_of(program) == [(position, -1)], "the poll")
            program.take_step(ManualStep("seek", {0: position}))
    finally:
        program.close()
    with KafkaClient(lab.bootstrap_servers, CLIENT_ID) as client:
        assert FetchedLogs(client, "orders").fetch(0, 0, 1_000), "KafkaLab's own reads do not count"
    stored = sum(path.stat().st_size for path in lab.data_dir.rglob("orders-0/*.log"))
    lab.flush_telemetry()
    assert wait_for(lambda: fetched_bytes(lab) or None, "the broker's report") == stored


def test_polls_return_the_oldest_records_until_their_topic_is_deleted(lab: Lab) -> None:
    lab.create_topic("payments", 3)
    with Producer({"bootstrap.servers": lab.bootstrap_servers}) as producer:
        for age, partition in enumerate((2, 1, 2, 0, 1, 0)):
            producer.produce("payments", str(age), partition=partition, timestamp=int(time.time() * 1000) + age)
        assert producer.flush(60) == 0
    program = ClientProgram(ProgramSpec("you", "consumer", "payments", MANUAL))
    try:
        program.take_step(ManualStep("poll"))
        program.take_step(ManualStep("poll"))
        program.start(lab.bootstrap_servers)
        wait_for(lambda: program.report.done == 4, "two polls")
        assert [record.value for record in sorted(program.report.recent)] == ["1", "0", "3", "2"] and not program.report.error
        lab.delete_topic("payments")
        wait_for(lambda: bool(program.report.error) and not program.report.recent, "the deleted records to be forgotten")
    finally:
        program.close()
