"""Scenarios R10 to R13 and R25. They cover leader eligibility, idempotent producers and the cost of unclean elections."""

from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.events import PartitionChanged
from kafkalab.simulator.scenarios.client import PartitionClient, Written, producer_id
from kafkalab.simulator.scenarios.replication import QUIET_S, TOPIC, one_topic
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.simulator.scenarios.stage import ScenarioStage, Setup

UNSAFE: Final = "payments"


def last_replica_standing(stage: ScenarioStage) -> None:
    """R10: the "last replica standing" problem."""
    partition = one_topic(stage, 1, 2, 3, min_insync_replicas=2)
    partition.write(5)
    stage.stop(1)
    partition.wait_isr(2, 3)
    partition.write(3)
    stage.tell(translatable("broker 1 is stopped, while brokers 2 and 3 keep running"))
    stage.stop(2)
    partition.wait_isr(3)
    stage.check(
        partition.state.elr == (2,),
        f"broker 2, which has all committed records, is an eligible leader replica; the ELR is {partition.state.elr}",
    )
    written = partition.put(3, partition.values(1), acks=1)
    stage.check(written is not None and written.error is Errors.NONE, "a leader accepts records with acks=1")
    stage.tell(
        translatable(
            "broker 2 stops and becomes an eligible leader replica (ELR); the ISR is now smaller than min.insync.replicas, but broker"
            " 3 still accepts an acks=1 write"
        )
    )
    stage.power_loss(3)
    stage.wait(lambda: partition.leader is None, "the partition has no leader")
    stage.tell(translatable("broker 3 loses all unflushed records in a power failure, and the partition has no leader"))
    stage.restart(3)
    stage.wait(lambda: not stage.is_fenced(3), "broker 3 is unfenced")
    stage.sleep(QUIET_S)
    stage.check(partition.leader is None, f"broker 3, which has lost records, does not become leader; the leader is {partition.leader}")
    stage.tell(translatable("broker 3 restarts first but is not elected leader"))
    stage.restart(2)
    partition.wait_leader(2)
    stage.check(_election(stage, TOPIC) == "elr", f"broker 2 is elected from the ELR, not by {_election(stage, TOPIC)!r}")
    stage.tell(translatable("broker 2 restarts and is elected leader from the ELR"))
    stage.restart(1)
    partition.wait_isr(1, 2, 3)
    partition.check_nothing_lost()
    partition.check_equal(1, 2, 3)


def call_me_maybe(stage: ScenarioStage) -> None:
    """Scenario R11: the network partition described in Jepsen's "Call me maybe"."""
    stage.create_assigned_topic(TOPIC, ((1, 2, 3),))
    stage.create_assigned_topic(UNSAFE, ((1, 2, 3),), min_insync_replicas=1, unclean_leader_election_enable=True)
    safe, unsafe = PartitionClient(stage, TOPIC), PartitionClient(stage, UNSAFE)
    stage.look_at()
    stage.tell(
        translatable(
            "{safe} uses Kafka's defaults, while {unsafe} uses min.insync.replicas=1 and unclean.leader.election.enable=true"
        ).format(safe=safe, unsafe=unsafe)
    )
    for partition in (safe, unsafe):
        partition.write(3)
    stage.isolate(1, 2)
    stage.isolate(1, 3)
    stage.tell(
        translatable("broker 1, which leads both partitions, is isolated from the other brokers but can still reach the controllers")
    )
    for partition in (safe, unsafe):
        partition.write(5)
        stage.check(partition.isr == {1}, f"only broker 1 is in sync; the ISR is {sorted(partition.isr)}")
    stage.look_at(UNSAFE, 0)
    stage.tell(translatable("broker 1 is the only in-sync replica and acknowledges five more records for each partition"))
    stage.kill(1)
    new = unsafe.wait_leader(2, 3)
    # Heal the network only after the election. Otherwise, data that broker 1 sent before it was killed would still be delivered.
    stage.heal()
    stage.wait(lambda: safe.leader is None, f"{safe} has no leader")
    stage.check(_election(stage, UNSAFE) == "unclean", f"the election is reported as unclean, not as {_election(stage, UNSAFE)!r}")
    unsafe.write(2)
    stage.tell(
        translatable(
            "after broker 1 is killed, {safe} has no leader, but an unclean election makes broker {new} the leader of {unsafe}"
        ).format(safe=safe, new=new, unsafe=unsafe)
    )
    stage.restart(1)
    safe.wait_leader(1)
    safe.wait_isr(1, 2, 3)
    safe.check_nothing_lost()
    unsafe.wait_isr(1, 2, 3)
    lost = unsafe.lost()
    stage.check(len(lost) == 5, f"the unclean election lost the five records that only broker 1 had, not {len(lost)}")
    stage.look_at(UNSAFE, 0)
    stage.tell(
        translatable("{unsafe} loses {count} acknowledged records, which is expected with this configuration").format(
            unsafe=unsafe, count=len(lost)
        )
    )
    unsafe.check_equal(1, 2, 3)


def unclean_election(stage: ScenarioStage) -> None:
    """Scenario R12: an unclean leader election loses records."""
    partition = one_topic(stage, 1, 2, unclean_leader_election_enable=True)
    producer = producer_id(stage, 2)

    def put(node_id: int, sequence: int, *values: bytes) -> Written | None:
        return partition.put(node_id, values, producer_id=producer, epoch=0, sequence=sequence)

    _expect(stage, put(1, 0, b"a", b"b", b"c"), Errors.NONE, 0)
    stage.wait(lambda: partition.high_watermark(2) == 3, "both brokers have the first three records")
    before = partition.state.leader_epoch
    stage.isolate(1, 2)
    _expect(stage, put(1, 3, b"d", b"e", b"f"), Errors.NONE, 3)
    stage.check(partition.isr == {1}, f"only broker 1 is in sync; the ISR is {sorted(partition.isr)}")
    stage.tell(
        translatable("broker 2 is isolated from broker 1 and leaves the ISR, so it misses three records from an idempotent producer")
    )
    stage.kill(1)
    partition.wait_leader(2)
    # Heal the network only after the election. Otherwise, data that broker 1 sent before it was killed would still be delivered.
    stage.heal()
    stage.check(_election(stage, TOPIC) == "unclean", f"the election is reported as unclean, not as {_election(stage, TOPIC)!r}")
    part = partition.fetch(2, 6)
    error = None if part is None else Errors(part.error_code)
    stage.check(
        error is Errors.OFFSET_OUT_OF_RANGE, f"a consumer at offset 6 of a log that ends at 3 gets OFFSET_OUT_OF_RANGE, not {error}"
    )
    part = partition.fetch(2, 6, last_fetched_epoch=before)
    told = None if part is None or part.error_code else (part.diverging_epoch.epoch, part.diverging_epoch.end_offset)
    stage.check(told == (before, 3), f"a consumer that sends its epoch learns that this epoch ended at 3, not {told}")
    stage.tell(
        translatable(
            "broker 1 is killed and broker 2 wins an unclean election; a consumer at offset 6 then either receives "
            "OFFSET_OUT_OF_RANGE (1) or detects that the log was truncated to offset 3"
        )
    )
    _expect(stage, put(2, 6, b"g"), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)
    _expect(stage, put(2, 3, b"x", b"y"), Errors.NONE, 3)
    stage.tell(
        translatable(
            "broker 2 never received the last batches, so it returns OUT_OF_ORDER_SEQUENCE_NUMBER (45) until the producer "
            "resumes from sequence number 3"
        )
    )
    stage.restart(1)
    partition.wait_isr(1, 2)
    partition.check_equal(1, 2)
    stage.stop(2)
    partition.wait_leader(1)
    _expect(stage, put(1, 3, b"x", b"y"), Errors.NONE, 3)
    _expect(stage, put(1, 6, b"g"), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)
    _expect(stage, put(1, 5, b"z"), Errors.NONE, 5)
    stage.tell(
        translatable(
            "broker 1 truncates its log and rolls back its producer state; it now expects sequence number 5 and still detects "
            "duplicates and gaps"
        )
    )


def idempotent_retry(stage: ScenarioStage) -> None:
    """Scenario R13: an idempotent producer retries a batch."""
    partition = one_topic(stage, 1, 2)
    producer = producer_id(stage, 2)

    def put(node_id: int, sequence: int, *values: bytes) -> Written | None:
        return partition.put(node_id, values, producer_id=producer, epoch=0, sequence=sequence)

    def repeat(node_id: int) -> None:
        _expect(stage, put(node_id, 3, b"d", b"e", b"f"), Errors.NONE, 3)
        _expect(stage, put(node_id, 0, b"a", b"b", b"c"), Errors.NONE, 0)
        _expect(stage, put(node_id, 9, b"later"), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)
        stage.check(partition.end(node_id) in (6, -1), f"nothing is appended; the log ends at {partition.end(node_id)}")

    _expect(stage, put(1, 0, b"a", b"b", b"c"), Errors.NONE, 0)
    _expect(stage, put(1, 3, b"d", b"e", b"f"), Errors.NONE, 3)
    stage.stop(1)
    partition.wait_leader(2)
    repeat(2)
    stage.tell(
        translatable(
            "after broker 1 stops, broker 2 recognizes duplicate batches and returns their original offsets; it rejects a batch that "
            "skips sequence numbers with OUT_OF_ORDER_SEQUENCE_NUMBER (45)"
        )
    )
    files = stage.files(1)
    snapshots = [name for name in files.names(f"{TOPIC}-0") if name.endswith(".snapshot")]
    stage.check(snapshots, "a controlled shutdown writes a producer snapshot")
    for name in snapshots:
        files.remove(name)
    stage.restart(1)
    partition.wait_isr(1, 2)
    stage.kill(2)
    partition.wait_leader(1)
    repeat(1)
    stage.tell(
        translatable(
            "broker 1 restarts without its producer snapshots and takes over when broker 2 is killed; it gives the producer the "
            "same responses as before"
        )
    )
    stage.restart(2)
    partition.wait_isr(1, 2)
    _expect(stage, put(1, 6, b"g"), Errors.NONE, 6)
    partition.check_nothing_lost()
    partition.check_equal(1, 2)


def paused_leader(stage: ScenarioStage) -> None:
    """Scenario R25: the partition leader is paused."""
    partition = one_topic(stage, 1, 2, 3, min_insync_replicas=2)
    partition.write(3)
    before = partition.state.leader_epoch
    stage.pause(1)
    pending = partition.send(1, [b"to the paused leader"], within_s=20.0)
    stage.tell(translatable("the leader, broker 1, is paused, and a producer sends it a record with acks=all"))
    new = partition.wait_leader(2, 3)
    partition.write(4)
    stage.tell(translatable("broker 1 is fenced, and broker {new} becomes the leader and acknowledges four records").format(new=new))
    stage.resume(1)
    stage.wait(lambda: pending.is_done, "the old leader responds or closes the connection", 25.0)
    written = partition.written(pending)
    stage.check(
        written is None or written.error is not Errors.NONE,
        f"the old leader does not acknowledge an offset that the new one has assigned: {written}",
    )
    partition.wait_isr(1, 2, 3)
    written = partition.put(1, [b"again"])
    stage.check(
        written is not None and written.error is Errors.NOT_LEADER_OR_FOLLOWER,
        f"a former leader returns NOT_LEADER_OR_FOLLOWER, not {written}",
    )
    part = partition.fetch(1, 0, current_leader_epoch=before)
    error = None if part is None else Errors(part.error_code)
    stage.check(error is Errors.FENCED_LEADER_EPOCH, f"broker 1 rejects epoch {before} with FENCED_LEADER_EPOCH, not {error}")
    answer = translatable("missing", "a response") if pending.response is None else f"{PartitionClient.written(pending)}"
    stage.tell(
        translatable(
            "broker 1 resumes as a follower and rejects new requests with NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74) "
            "(response to the pending write: {answer})"
        ).format(answer=answer)
    )
    partition.check_nothing_lost()
    partition.check_equal(1, 2, 3)


def _election(stage: ScenarioStage, topic: str) -> str:
    """How the current leader of a topic's partition was elected, as reported by the controller."""
    told = ""

    def is_told() -> bool:
        nonlocal told
        elections = [event for event in stage.events(PartitionChanged) if event.topic == topic and event.new_leader != event.old_leader]
        told = next((event.election for event in reversed(elections) if event.new_leader >= 0), "")
        return bool(elections) and elections[-1].new_leader >= 0

    stage.holds_within(is_told, 1.0)
    return told


def _expect(stage: ScenarioStage, written: Written | None, error: Errors, offset: int = -1) -> None:
    due = f"{error.name}{f' at {offset}' if offset >= 0 else ''}"
    is_so = written is not None and written.error is error and (offset < 0 or written.base_offset == offset)
    stage.check(is_so, f"a batch gets {due}, not {written}")


SCENARIOS: Final = (
    Scenario(
        "R10",
        translatable("The last in-sync replica loses records in a power failure"),
        "KIP-966",
        translatable(
            "The replica that lost records is not elected. An eligible leader replica (ELR) takes over instead, so no "
            "acknowledged records are lost."
        ),
        last_replica_standing,
    ),
    Scenario(
        "R11",
        translatable("Jepsen's “Call me maybe”: an isolated leader keeps accepting writes, and is then killed"),
        "Jepsen 2013, KAFKA-1555",
        translatable(
            "With Kafka's defaults, no records are lost. With unclean elections and min.insync.replicas=1, records are lost and "
            "the loss is reported."
        ),
        call_me_maybe,
        Setup(may_lose=True),
    ),
    Scenario(
        "R12",
        translatable("An unclean election"),
        "KIP-320, KAFKA-9889",
        translatable(
            "All replicas truncate the divergent records and end up with the same producer state. Consumers can detect the truncation."
        ),
        unclean_election,
        Setup(brokers=2, may_lose=True),
    ),
    Scenario(
        "R13",
        translatable("An idempotent producer retries after a failover, after a restart, and after producer snapshots are lost"),
        "KIP-360, KAFKA-7190",
        translatable(
            "The broker responds to retried batches with their original offsets, so no record is duplicated. A batch that skips "
            "sequence numbers fails with OUT_OF_ORDER_SEQUENCE_NUMBER (45)."
        ),
        idempotent_retry,
        Setup(brokers=2),
    ),
    Scenario(
        "R25",
        translatable("The leader is paused for longer than its session timeout, then resumes"),
        "KIP-631, KAFKA-2357",
        translatable(
            "The old leader does not acknowledge any writes. It reports that it is no longer the leader and becomes a follower. No "
            "offset is used twice."
        ),
        paused_leader,
    ),
)
