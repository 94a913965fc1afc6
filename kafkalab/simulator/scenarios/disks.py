"""Scenarios R22 and R23: full disks, failed disks and partially written batches."""

from collections.abc import Callable
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import iter_headers
from kafkalab.engine.telemetry.events import LogRecovered
from kafkalab.simulator.scenarios.client import PartitionClient, Written, epoch_end, producer_id
from kafkalab.simulator.scenarios.replication import TOPIC, one_topic
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.simulator.scenarios.stage import ScenarioStage, Setup


def full_directory(stage: ScenarioStage) -> None:
    """Scenario R22: a log directory runs out of space."""
    stage.create_assigned_topic(TOPIC, ((1, 2),) * 4)
    partitions = [PartitionClient(stage, TOPIC, index) for index in range(4)]
    for partition in partitions:
        partition.write(2)
    second = _in_second_directory(stage)
    stage.check(0 < len(second) < 4, f"a broker places partitions in all its log directories; the second one has {sorted(second)}")
    gone = [partition for partition in partitions if partition.index in second]
    stay = [partition for partition in partitions if partition.index not in second]
    stage.look_at(TOPIC)
    stage.tell(
        translatable("broker 1 leads four partitions and stores {partitions} in its second log directory").format(
            partitions=", ".join(map(str, gone))
        )
    )
    stage.fill_disk(1, 2)
    written = gone[0].put(1, gone[0].values(1))
    stage.check(
        written is not None and written.error is Errors.KAFKA_STORAGE_ERROR,
        f"a record that cannot be written gets KAFKA_STORAGE_ERROR, not {written}",
    )
    for partition in gone:
        partition.wait_leader(2)
    stage.tell(
        translatable(
            "the second log directory fills up, so a write fails with KAFKA_STORAGE_ERROR (56) and broker 2 takes over the "
            "affected partitions"
        )
    )
    for partition in stay:
        partition.write(2)
        stage.check(
            partition.leader == 1,
            f"broker 1 still leads the partitions in its other directory; the leader of {partition} is {partition.leader}",
        )
    for partition in gone:
        partition.write(2)
    stage.check(stage.is_alive(1) and not stage.is_fenced(1), "a broker with a working directory keeps running")
    stage.tell(translatable("broker 1 keeps running and still leads the partitions in its first log directory"))
    stage.break_disk(1, kind="read_only")
    stay[0].send(1, stay[0].values(1), within_s=5.0)
    stage.wait(lambda: not stage.is_alive(1), "a broker without a working directory stops")
    for partition in partitions:
        partition.wait_leader(2)
        partition.write(1)
    stage.tell(translatable("broker 1 stops because all its disks are read-only, and broker 2 takes over all partitions"))
    stage.heal_disk(1)
    stage.restart(1)
    for partition in partitions:
        partition.wait_isr(1, 2)
        partition.check_nothing_lost()


def _in_second_directory(stage: ScenarioStage) -> set[int]:
    """The partitions in broker 1's second log directory."""

    def attempt() -> set[int] | None:
        response = stage.ask(1, ApiKey.DESCRIBE_LOG_DIRS, 4, {"topics": None})
        if response is None or response.error_code:
            return None
        return {
            partition.partition_index
            for result in response.results
            if result.log_dir.endswith("dir-2")
            for topic in result.topics
            if topic.name == TOPIC
            for partition in topic.partitions
        }

    found: set[int] = stage.ask_until(attempt, "broker 1 describes its log directories")
    return found


def torn_tail(stage: ScenarioStage) -> None:
    """R23: recovery from a partly written or corrupt last batch."""
    partition = one_topic(stage, 1)
    producer = producer_id(stage, 1)

    def put(sequence: int) -> Written | None:
        return partition.put(1, [b"value-%d" % sequence], producer_id=producer, epoch=0, sequence=sequence)

    def expect(sequence: int, error: Errors = Errors.NONE) -> None:
        written = put(sequence)
        is_so = written is not None and written.error is error and (error is not Errors.NONE or written.base_offset == sequence)
        stage.check(is_so, f"sequence {sequence} gets {error.name}, and if accepted the offset {sequence}; the response was {written}")

    for sequence in range(3):
        expect(sequence)
    first = partition.state.leader_epoch
    stage.kill(1)
    stage.wait(lambda: partition.leader is None, "the partition has no leader")
    stage.restart(1)
    partition.wait_leader(1)
    for sequence in range(3, 6):
        expect(sequence)
    second = partition.state.leader_epoch
    stage.tell(
        translatable(
            "broker 1 writes offsets 0 to 2 in leader epoch {first}, restarts, and writes offsets 3 to 5 in leader epoch {second}"
        ).format(first=first, second=second)
    )
    _check_truncation_after_kill(stage, partition, translatable("incomplete", "a batch"), _tear_last_batch, 5)
    _check_truncation_after_kill(stage, partition, translatable("corrupt", "a batch"), _corrupt, 4)
    answer = epoch_end(partition, 1, first)
    stage.check(answer == (Errors.NONE, first, 3), f"epoch {first} ends at 3; the response was {answer}")
    expect(3)
    expect(6, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)
    expect(4)
    stage.tell(
        translatable(
            "the broker recovers its leader epochs and producer state: it still detects duplicate and out-of-order batches, and it "
            "appends the next batch at offset 4"
        )
    )


def _check_truncation_after_kill(
    stage: ScenarioStage, partition: PartitionClient, what: str, damage: Callable[[ScenarioStage], int], end: int
) -> None:
    stage.kill(1)
    stage.wait(lambda: partition.leader is None, "the partition has no leader")
    cut_bytes = damage(stage)
    known = len(stage.events(LogRecovered))
    stage.restart(1)
    partition.wait_leader(1)
    stage.holds_within(lambda: partition.end(1) == end, 1.0)
    stage.check(partition.end(1) == end, f"the log is truncated after its last complete batch, to {end}, not to {partition.end(1)}")
    told = [event.cut_bytes for event in stage.events(LogRecovered)[known:] if event.topic == TOPIC]
    stage.check(told == [cut_bytes], f"it reports {cut_bytes} truncated bytes, not {told}")
    values = [record.value for record in partition.read()]
    stage.check(values == [b"value-%d" % number for number in range(end)], f"all complete batches are there; the values are {values}")
    stage.tell(
        translatable(
            "broker 1 is killed and its last batch is {what}, so recovery removes {cut_bytes} bytes and the log ends at offset {end}"
        ).format(what=what, cut_bytes=cut_bytes, end=end)
    )


def _log_file(stage: ScenarioStage) -> tuple[str, bytes]:
    files = stage.files(1)
    name = next(name for name in files.names(f"{TOPIC}-0") if name.endswith(".log"))
    return name, files.read(name)


def _last_batch(content: bytes) -> int:
    """Return the byte position of the last batch. The file may have preallocated space after that batch."""
    return max(at for at, _ in iter_headers(content))


def _end(content: bytes) -> int:
    return max(at + header.size_bytes for at, header in iter_headers(content))


def _tear_last_batch(stage: ScenarioStage) -> int:
    """Truncate the last batch to half its length, and return its remaining size."""
    name, content = _log_file(stage)
    last, end = _last_batch(content), _end(content)
    torn = content[: (last + end) // 2]
    stage.files(1).write(name, torn)
    return len(torn) - last


def _corrupt(stage: ScenarioStage) -> int:
    """Corrupt one byte of the last batch, and return the batch size."""
    name, content = _log_file(stage)
    last, end = _last_batch(content), _end(content)
    stage.files(1).write(name, content[: end - 1] + bytes([content[end - 1] ^ 0xFF]))
    return end - last


SCENARIOS: Final = (
    Scenario(
        "R22",
        translatable("One log directory fills up, and then all log directories become read-only"),
        "KIP-112, KIP-858",
        translatable(
            "Writes fail with KAFKA_STORAGE_ERROR (56), and leadership moves. The broker keeps running until its last log directory fails."
        ),
        full_directory,
        Setup(brokers=2, log_dirs=2),
    ),
    Scenario(
        "R23",
        translatable("The last batch in a log is incomplete or corrupt after a crash"),
        "KIP-98, KAFKA-3919",
        translatable(
            "The log is truncated after its last complete batch, and its leader epochs and producer state match the remaining records."
        ),
        torn_tail,
        Setup(brokers=1, may_lose=True),
    ),
)
