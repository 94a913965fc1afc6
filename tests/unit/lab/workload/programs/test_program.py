"""Tests for built-in clients in separate processes, against a real broker."""

import subprocess
import sys
from collections.abc import Callable, Iterator
from itertools import pairwise

import psutil
import pytest
from kafka.partitioner.default import murmur2

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import LATEST, list_offsets, partitions_of
from kafkalab.engine.telemetry.levels import ClosedConnectionLevel, ConnectionLevel, GroupKey
from kafkalab.lab.workload.programs.presets import PARTITIONS, PRESETS
from kafkalab.lab.workload.programs.program import ClientProgram, ProgramState
from kafkalab.lab.workload.programs.report import WAITING_KEYS_MAX, WaitingBatch
from kafkalab.lab.workload.programs.spec import ProgramSpec
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

Run = Callable[..., list[ClientProgram]]
LINGERING = {"linger.ms": "100000", "rate": "500", "queue.buffering.max.kbytes": "4"}


@pytest.fixture
def lab() -> Iterator[Lab]:
    config = {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}
    with Lab(brokers=1, controllers=1, port=0, config=config) as running:
        yield running


@pytest.fixture
def run(lab: Lab) -> Iterator[Run]:
    programs: list[ClientProgram] = []

    def start(*specs: ProgramSpec) -> list[ClientProgram]:
        lab.create_topic(specs[0].topic, PARTITIONS)
        programs.extend(map(ClientProgram, specs))
        for program in programs:
            program.start(lab.bootstrap_servers)
        return programs

    yield start
    for program in programs:
        program.close()


def stored(lab: Lab, topic: str) -> int:
    with KafkaClient(lab.bootstrap_servers, "counter") as client:
        return sum(result.offset for result in list_offsets(client, dict.fromkeys(partitions_of(client, topic), LATEST)).values())


def apis_of_gone(lab: Lab, client_id: str) -> set[str]:
    wait_for(
        lambda: not any(isinstance(gauge, ConnectionLevel) and gauge.client_id == client_id for gauge in lab.hub.levels().values()),
        "its end",
    )
    closed = [gauge.last for gauge in lab.hub.levels().values() if isinstance(gauge, ClosedConnectionLevel)]
    return {name for level in closed if level.client_id == client_id for name, _, _ in level.apis}


def test_a_crash_loses_the_buffer_and_a_stop_sends_it(lab: Lab, run: Run) -> None:
    (program,) = run(ProgramSpec('odd "name"', "producer", "buffered", LINGERING))
    wait_for(lambda: program.report.is_blocked and program.report.buffered == 40, "a full buffer")
    program.crash()
    wait_for(lambda: program.state is ProgramState.CRASHED, "the crash")
    assert (program.report.buffered_bytes, stored(lab, "buffered")) == (4_000, 0)
    program.start(lab.bootstrap_servers)
    wait_for(lambda: program.report.is_blocked and bool(program.report.partitions), "a full buffer")
    program.stop()
    wait_for(lambda: program.state is ProgramState.STOPPED, "the stop")
    assert (program.report.done, program.report.buffered, stored(lab, "buffered")) == (40, 0, 40)


def test_only_a_stopped_consumer_leaves_its_group(lab: Lab, run: Run) -> None:
    specs = [ProgramSpec(name, "consumer", "left", {"group.id": name, "session.timeout.ms": "200000"}) for name in ("stops", "crashes")]
    stops, crashes = run(*specs)
    wait_for(lambda: len(stops.report.partitions) == len(crashes.report.partitions) == PARTITIONS, "assignments")
    stops.stop()
    crashes.crash()
    wait_for(lambda: "LeaveGroup" in apis_of_gone(lab, "stops"), "the leave")
    wait_for(lambda: "SyncGroup" in apis_of_gone(lab, "crashes"), "the closed connection")
    assert "LeaveGroup" not in apis_of_gone(lab, "crashes")
    wait_for(lambda: [len(lab.hub.levels()[GroupKey(name)].members) for name in ("stops", "crashes")] == [0, 1], "the groups")


def test_keys_choose_partitions_by_the_hash(run: Run) -> None:
    programs = run(*PRESETS["keys"].programs)
    wait_for(lambda: all(len({record.key for record in client.report.recent}) == 6 for client in programs), "all keys")
    as_java, by_crc = ({(record.key, record.partition) for record in client.report.recent} for client in programs)
    assert as_java == {(key, (murmur2(key.encode()) & 0x7FFFFFFF) % PARTITIONS) for key in "ABCDEF"}
    assert len(by_crc) == 6 and by_crc != as_java


def test_records_without_keys_stick_to_a_partition(run: Run) -> None:
    programs = run(*PRESETS["sticky"].programs)
    wait_for(lambda: all(client.report.done >= 80 for client in programs), "enough records")
    sticky, scattered = (sum(a.partition != b.partition for a, b in pairwise(sorted(client.report.recent))) for client in programs)
    assert sticky < scattered
    history = programs[0].status().history
    assert sum(report.batched_records for report in history) > sum(report.batches for report in history) > 0


def test_a_consumer_of_the_new_protocol_commits_by_itself(run: Run) -> None:
    values = {"group.protocol": "consumer", "enable.auto.commit": "false", "fetch.max.bytes": "2000"}
    consumer, producer = run(ProgramSpec("reads", "consumer", "new", values), ProgramSpec("writes", "producer", "new"))
    wait_for(lambda: consumer.report.done > 0, "records")
    producer.stop()
    wait_for(lambda: not producer.is_alive and (consumer.report.done, consumer.report.uncommitted) == (producer.report.done, 0), "commits")


def test_a_client_that_rejects_its_settings_fails_with_the_reason(run: Run) -> None:
    (program,) = run(ProgramSpec("refused", "producer", "refused", {"acks": "1"}))
    wait_for(lambda: program.state is ProgramState.FAILED, "the failure")
    assert "acks" in program.failure


PARENT = """
import sys
from kafkalab.lab.workload.programs.program import ClientProgram, ProgramSpec
program = ClientProgram(ProgramSpec("orphan", "consumer", "orphaned", {"group.id": "orphans"}))
program.start(sys.argv[1])
print(program.pid, flush=True)
sys.stdin.read()
"""


def has_ended(process: psutil.Process) -> bool:
    try:
        return process.status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


def test_a_program_ends_when_its_parent_is_killed(lab: Lab) -> None:
    lab.create_topic("orphaned", 1)
    with subprocess.Popen([sys.executable, "-c", PARENT, lab.bootstrap_servers], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as parent:
        child = psutil.Process(int(parent.stdout.readline()))
        wait_for(lambda: GroupKey("orphans") in lab.hub.levels(), "its group")
        parent.kill()
    wait_for(lambda: has_ended(child), "its end")


@pytest.mark.parametrize("keys", ["9", pytest.param("0", marks=pytest.mark.thorough)])
def test_the_reported_buffer_is_what_reaches_each_partition(lab: Lab, run: Run, keys: str) -> None:
    values = {"content": "orders", "keys": keys, "rate": "20", "count": "12", "linger.ms": "100000"}
    (program,) = run(ProgramSpec("shop", "producer", "waiting", values))

    def waiting() -> dict[int, WaitingBatch]:
        return {each.partition: each.waiting for each in program.report.partitions if each.waiting}

    wait_for(lambda: sum(batch.records for batch in waiting().values()) == 12, "all records in the buffer")
    before = waiting()
    assert stored(lab, "waiting") == 0 and max(batch.age_ms for batch in before.values()) > 0
    program.stop()
    wait_for(lambda: program.state is ProgramState.STOPPED, "the stop")
    for partition, batch in before.items():
        delivered = tuple(record.key for record in sorted(program.report.recent) if record.partition == partition)
        assert batch.records == len(delivered) and batch.keys == (delivered[:WAITING_KEYS_MAX] if keys != "0" else ())
