"""Scenarios R1 to R9: log divergence, high watermarks and ISR membership."""

from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import PartitionChanged
from kafkalab.simulator.scenarios.client import PartitionClient, epoch_end, latest_offset
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.simulator.scenarios.stage import ScenarioStage, Setup

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterPartitionRequest, ElectLeadersRequest

TOPIC: Final = "orders"
QUIET_S: Final = 1.0
"""How long to wait when verifying that something does not happen."""


def one_topic(stage: ScenarioStage, *replicas: int, **config: object) -> PartitionClient:
    """Create the single-partition topic that most scenario scripts use. The first replica is the leader."""
    stage.create_assigned_topic(TOPIC, (replicas,), **config)
    stage.look_at(TOPIC, 0)
    stage.tell(
        translatable("{topic}-0 has replicas on brokers {brokers}, and broker {leader} is the leader").format(
            topic=TOPIC, brokers=", ".join(map(str, replicas)), leader=replicas[0]
        )
    )
    return PartitionClient(stage, TOPIC)


def follower_restarts_behind_the_high_watermark(stage: ScenarioStage) -> None:
    """Scenario R1: a follower restarts while it is behind the high watermark."""
    partition = one_topic(stage, 1, 2)
    partition.write(3)
    stage.wait(lambda: partition.high_watermark(2) == 3, "the follower knows the high watermark")
    stage.delay(1, 2, 600.0, one_way=True)
    stage.tell(
        translatable(
            "traffic from broker 1 to broker 2 is delayed by 600 ms, so broker 2 learns the new high watermark long after the write is "
            "acknowledged"
        )
    )
    partition.write(1)
    stage.wait(lambda: partition.end(2) == 4, "the follower has the record")
    stage.check(partition.high_watermark(2) == 3, "the follower does not know yet that the record is committed")
    stage.kill(2)
    stage.tell(translatable("offset 3 is acknowledged, and broker 2 is killed with a log end offset of 4 and a stale high watermark of 3"))
    stage.heal()
    stage.cut(1, 2)
    stage.restart(2)
    stage.wait(lambda: partition.replica(2) is not None and not stage.is_fenced(2), "the follower is unfenced")
    stage.sleep(QUIET_S)
    stage.check(
        partition.end(2) == 4, f"a restarted follower keeps the records above its high watermark; its log ends at {partition.end(2)}"
    )
    stage.tell(translatable("broker 2 restarts and still has all 4 records, although it cannot fetch from broker 1"))
    stage.heal()
    stage.delay(1, 2, 300.0, one_way=True)
    partition.wait_isr(1, 2)
    stage.kill(1)
    stage.tell(translatable("broker 1 is killed just after broker 2 joins the ISR"))
    partition.wait_leader(2)
    partition.check_nothing_lost()


def both_lose_what_was_not_flushed(stage: ScenarioStage) -> None:
    """Scenario R2: both replicas lose their unflushed data."""
    partition = one_topic(stage, 1, 2)
    partition.write(5)
    stage.wait(lambda: partition.end(2) == 5, "the follower has all records")
    stage.power_loss(2, torn_tail=1_000_000)
    partition.wait_isr(1)
    stage.tell(translatable("broker 2 loses power after flushing all its records, which leaves broker 1 as the only in-sync replica"))
    partition.write(2)
    stage.power_loss(1)
    stage.tell(translatable("broker 1 loses power before it has flushed any records, so all of its records are lost"))
    stage.restart(2)
    stage.wait(lambda: not stage.is_fenced(2) and partition.leader != 1, "broker 2 is unfenced, and broker 1 is not the leader")
    stage.sleep(QUIET_S)
    stage.check(partition.leader is None, f"a replica outside the last ISR does not become leader; the leader is {partition.leader}")
    stage.tell(translatable("broker 2 restarts first with five records, but is not elected because broker 1 was the last in-sync replica"))
    stage.isolate(1, 2)
    stage.restart(1)
    partition.wait_leader(1)
    partition.write(7)
    stage.tell(
        translatable("broker 1 restarts with an empty log, becomes the leader, and appends seven new records before broker 2 can reach it")
    )
    stage.heal()
    partition.wait_isr(1, 2)
    partition.check_equal(1, 2)


def three_fast_unclean_elections(stage: ScenarioStage) -> None:
    """Scenario R3: three unclean leader elections in quick succession."""
    partition = one_topic(stage, 1, 2, unclean_leader_election_enable=True)
    partition.write(2)
    stage.wait(lambda: partition.end(2) == 2, "the follower has all records")
    stage.kill(2)
    partition.wait_isr(1)
    partition.write(3)
    stage.tell(translatable("broker 2 is killed, and broker 1 appends three records as the only in-sync replica"))
    for leaves, comes, count in ((1, 2, 1), (2, 1, 2), (1, 2, 1)):
        stage.kill(leaves)
        stage.restart(comes)
        partition.wait_leader(comes)
        partition.write(count)
        stage.tell(
            translatable(
                "broker {leaves} is killed, and broker {comes} restarts and becomes the leader in epoch {epoch} (records appended: {count})"
            ).format(leaves=leaves, comes=comes, epoch=partition.state.leader_epoch, count=count)
        )
    stage.restart(1)
    partition.wait_isr(1, 2)
    stage.tell(translatable("broker 1 rejoins the ISR as a follower"))
    partition.check_equal(1, 2)


def stale_and_future_epochs(stage: ScenarioStage) -> None:
    """Scenario R4: requests with stale and future leader epochs."""
    partition = one_topic(stage, 1, 2, 3)
    partition.write(3)
    before = partition.state.leader_epoch
    stage.stop(1)
    leader = partition.wait_leader(2, 3)
    partition.write(2)
    epoch = partition.state.leader_epoch
    stage.tell(
        translatable("broker 1 is stopped, and broker {leader} takes over and writes offsets 3 and 4 in leader epoch {epoch}").format(
            leader=leader, epoch=epoch
        )
    )
    for told, due in ((epoch - 1, Errors.FENCED_LEADER_EPOCH), (epoch + 1, Errors.UNKNOWN_LEADER_EPOCH), (epoch, Errors.NONE)):
        part = partition.fetch(leader, 0, current_leader_epoch=told)
        answers = {
            "Fetch": None if part is None else Errors(part.error_code),
            "ListOffsets": latest_offset(partition, leader, current_leader_epoch=told)[0],
            "OffsetForLeaderEpoch": epoch_end(partition, leader, before, current_leader_epoch=told)[0],
        }
        for api, error in answers.items():
            stage.check(error is due, f"{api} with epoch {told} instead of {epoch} gets {due.name}, not {error and error.name}")
        stage.tell(
            translatable("Fetch, ListOffsets and OffsetForLeaderEpoch requests with leader epoch {told} fail with {error} ({code})").format(
                told=told, error=due.name, code=int(due)
            )
        )
    answer = epoch_end(partition, leader, before)
    stage.check(answer == (Errors.NONE, before, 3), f"epoch {before} ended at 3; the response was {answer}")
    part = partition.fetch(leader, 5, current_leader_epoch=epoch, last_fetched_epoch=before)
    diverging = None if part is None or part.error_code else (part.diverging_epoch.epoch, part.diverging_epoch.end_offset)
    stage.check(diverging == (before, 3), f"a consumer with records 3 and 4 of epoch {before} gets ({before}, 3), not {diverging}")
    stage.tell(
        translatable("a consumer that has read up to offset 5 in leader epoch {before} learns that the epoch ended at offset 3").format(
            before=before
        )
    )


def elections_without_data(stage: ScenarioStage) -> None:
    """R5: leader elections with no writes in between."""
    partition = one_topic(stage, 1, 2, 3)
    partition.write(2)
    first = partition.state.leader_epoch
    for _ in range(3):
        stage.stop(1)
        partition.wait_leader(2)
        stage.restart(1)
        partition.wait_isr(1, 2, 3)
        stage.ask_until(lambda: _elect_preferred_leader(stage, partition), "the preferred replica is elected")
        partition.wait_leader(1)
        stage.tell(
            translatable(
                "broker 2 takes over while broker 1 restarts, then broker 1 becomes the leader again in epoch {epoch}; no records are"
                " written during this time"
            ).format(epoch=partition.state.leader_epoch)
        )
    stage.stop(1)
    leader = partition.wait_leader(2)
    last = partition.state.leader_epoch
    stage.tell(
        translatable("broker 1 is stopped again, and broker {leader} becomes the leader in epoch {last}").format(leader=leader, last=last)
    )

    def check_epochs() -> None:
        for epoch in range(first + 1, last):
            answer = epoch_end(partition, leader, epoch)
            due = (Errors.NONE, first, 2)
            stage.check(answer == due, f"epoch {epoch} has no records, so the response is the end of epoch {first}, 2; it was {answer}")

    check_epochs()
    answer = epoch_end(partition, leader, last)
    stage.check(
        answer == (Errors.NONE, last, 2), f"a leader knows its epoch before the first write: ({last}, 2); the response was {answer}"
    )
    partition.write(3)
    check_epochs()
    stage.tell(
        translatable(
            "end offset lookups for leader epochs that contain no records return epoch {first} and offset 2, even after broker "
            "{leader} appends new records"
        ).format(first=first, leader=leader)
    )
    stage.restart(1)
    partition.wait_isr(1, 2, 3)
    partition.check_equal(1, 2, 3)


def _elect_preferred_leader(stage: ScenarioStage, partition: PartitionClient) -> bool | None:
    """Request a preferred leader election, as an administrator would. Returns True once the preferred replica is the leader."""
    topics: list[ElectLeadersRequest.TopicPartition.Body] = [{"topic": partition.topic, "partitions": [partition.index]}]
    response = stage.ask(2, ApiKey.ELECT_LEADERS, 2, {"election_type": 0, "topic_partitions": topics, "timeout": 10_000})
    if response is None or response.error_code:
        return None
    error = Errors(response.replica_election_results[0].partition_result[0].error_code)
    return True if error in (Errors.NONE, Errors.ELECTION_NOT_NEEDED) else None


def diverging_fetch_moves_nothing(stage: ScenarioStage) -> None:
    """Scenario R6: a fetch from a diverged follower does not count as replication progress."""
    partition = one_topic(stage, 1, 2)
    partition.write(2)
    before = partition.state.leader_epoch
    stage.stop(1)
    partition.wait_leader(2)
    stage.restart(1)
    partition.wait_isr(1, 2)
    partition.write(3)
    epoch = partition.state.leader_epoch
    stage.wait(lambda: partition.high_watermark(2) == 5 and partition.end(1) == 5, "both brokers have five records")
    stage.tell(
        translatable("broker 2 is the leader and writes offsets 2 to 4 in epoch {epoch}, with broker 1 as its follower").format(epoch=epoch)
    )
    stage.pause(1)
    for value in partition.values(2):
        written = partition.put(2, [value], acks=1)
        stage.check(written is not None and written.error is Errors.NONE, "a leader accepts records with acks=1")
    stage.tell(translatable("broker 2 accepts two more records while broker 1 is paused but still in the ISR"))
    part = partition.fetch(2, 7, current_leader_epoch=epoch, last_fetched_epoch=before, as_replica=1)
    told = None if part is None or part.error_code else (part.diverging_epoch.epoch, part.diverging_epoch.end_offset)
    stage.check(told == (before, 2), f"a follower at offset 7 of epoch {before} gets the end of that epoch, ({before}, 2), not {told}")
    stage.sleep(0.2)
    mark = partition.high_watermark(2)
    stage.check(mark == 5, f"a fetch with a diverging epoch commits nothing; the high watermark is {mark}, not 5")
    stage.check(partition.isr == {1, 2}, "a fetch with a diverging epoch does not change the ISR")
    stage.tell(
        translatable(
            "broker 1's fetch (offset 7, epoch {before}) shows that its log has diverged, so the leader tells it to truncate to "
            "offset 2; the high watermark stays at 5"
        ).format(before=before)
    )
    stage.resume(1)
    partition.check_equal(1, 2)


def shrink_commits(stage: ScenarioStage) -> None:
    """Scenario R7: pending records are committed when the ISR shrinks."""
    partition = one_topic(stage, 1, 2)
    partition.write(1)
    stage.isolate(1, 2)
    pending = partition.send(1, partition.values(1), within_s=15.0)
    stage.tell(translatable("a producer sends one record with acks=all while brokers 1 and 2 are isolated from each other"))
    took_s = stage.wait(lambda: pending.is_done, "the produce request gets a response", 20.0)
    written = partition.written(pending)
    stage.check(
        written is not None and written.error is Errors.NONE,
        f"the record is acknowledged when broker 2 has left the ISR; the response was {written}",
    )
    # Wait briefly, because on a live cluster the leader may act on the ISR change before the controller reports it.
    partition.wait_isr(1, within_s=1.0)
    stage.wait(lambda: partition.high_watermark(1) == 2, "the high watermark has moved", 1.0)
    stage.tell(translatable("broker 2 leaves the ISR, so the record is committed {seconds:.2f} s after it was sent").format(seconds=took_s))


def stale_follower_does_not_flap(stage: ScenarioStage) -> None:
    """Scenario R8: a stale follower does not flap in and out of the ISR."""
    partition = one_topic(stage, 1, 2, min_insync_replicas=2)
    partition.write(1)
    stage.wait(lambda: partition.high_watermark(1) == 1, "the record is committed")
    stage.kill(2)
    partition.wait_isr(1)
    count = 20
    for value in partition.values(count):
        written = partition.put(1, [value], acks=1)
        stage.check(written is not None and written.error is Errors.NONE, "a leader accepts records with acks=1")
    mark = partition.high_watermark(1)
    stage.check(mark == 1, f"with an ISR below min.insync.replicas nothing is committed; the high watermark is {mark}, not 1")
    stage.tell(
        translatable("after broker 2 is killed, broker 1 accepts {count} records with acks=1, but its high watermark stays at 1").format(
            count=count
        )
    )
    stage.delay(1, 2, 200.0, one_way=True)
    stage.restart(2)
    stage.tell(translatable("broker 2 restarts with a log that ends at the old high watermark, and fetches one record every 200 ms"))
    stage.wait(lambda: 2 in partition.isr, "broker 2 joins the ISR")
    stage.holds_within(lambda: partition.end(2) == count + 1, 0.3)
    end = partition.end(2)
    stage.check(end == count + 1, f"below min.insync.replicas a follower joins at the leader's log end offset, {count + 1}, not at {end}")
    stage.wait(lambda: partition.high_watermark(1) == count + 1, "all records are committed")
    changes = [event.new_isr for event in stage.events(PartitionChanged) if event.topic == TOPIC and event.old_isr != event.new_isr]
    joined = next(index for index, isr in enumerate(changes) if set(isr) == {1, 2} and index > 0)
    stage.check(
        all(set(isr) == {1, 2} for isr in changes[joined:]), f"a follower that has joined does not leave again; the ISR was {changes}"
    )
    stage.tell(
        translatable("broker 2 rejoins the ISR only after fetching all {count} records, and the high watermark advances to {count}").format(
            count=count + 1
        )
    )


def stale_broker_epoch_does_not_join(stage: ScenarioStage) -> None:
    """Scenario R9: a replica with a stale broker epoch cannot join the ISR."""
    partition = one_topic(stage, 1, 2, 3)
    partition.write(1)
    stale = stage.broker_epoch(3)
    stage.kill(3)
    stage.wait(lambda: stage.is_fenced(3) and partition.isr == {1, 2}, "broker 3 is fenced and out of the ISR")
    error = _alter_isr(stage, partition, stale)
    stage.check(error is Errors.INELIGIBLE_REPLICA, f"a fenced broker does not join: INELIGIBLE_REPLICA, not {error.name}")
    stage.tell(
        translatable("broker 3 is killed and fenced, so a request from broker 1 to add it to the ISR fails with INELIGIBLE_REPLICA (107)")
    )
    stage.cut(1, 3)
    stage.restart(3)
    stage.wait(lambda: stage.broker_epoch(3) > stale and not stage.is_fenced(3), "broker 3 is unfenced")
    error = _alter_isr(stage, partition, stale)
    stage.check(error is Errors.INELIGIBLE_REPLICA, f"a broker with a stale epoch does not join: INELIGIBLE_REPLICA, not {error.name}")
    stage.check(partition.isr == {1, 2}, f"the ISR does not change; it is {sorted(partition.isr)}")
    stage.tell(
        translatable(
            "broker 3 restarts with broker epoch {epoch}, so a request to add it to the ISR with stale epoch {stale} fails with "
            "INELIGIBLE_REPLICA (107)"
        ).format(epoch=stage.broker_epoch(3), stale=stale)
    )
    stage.heal()
    partition.wait_isr(1, 2, 3)
    stage.tell(translatable("once its network link is healed, broker 3 joins the ISR with its current broker epoch"))


def _alter_isr(stage: ScenarioStage, partition: PartitionClient, epoch_of_3: int) -> Errors:
    """Ask the controller to put all three replicas in the ISR, pretending to be the partition leader. Returns the partition's
    error code.
    """

    def attempt() -> Errors | None:
        controller = stage.active_controller()
        state = partition.state
        assert state.leader is not None
        members: list[AlterPartitionRequest.NewIsrWithEpoch.Body] = [
            {"broker_id": node_id, "broker_epoch": stage.broker_epoch(node_id)} for node_id in (1, 2)
        ]
        body: AlterPartitionRequest.Body = {
            "broker_id": state.leader,
            "broker_epoch": stage.broker_epoch(state.leader),
            "topics": [
                {
                    "topic_id": stage.topic_id(partition.topic),
                    "partitions": [
                        {
                            "partition_index": partition.index,
                            "leader_epoch": state.leader_epoch,
                            "new_isr_with_epochs": [*members, {"broker_id": 3, "broker_epoch": epoch_of_3}],
                            "leader_recovery_state": 0,
                            "partition_epoch": state.partition_epoch,
                        }
                    ],
                }
            ],
        }
        response = None if controller is None else stage.ask(controller, ApiKey.ALTER_PARTITION, 3, body)
        if response is None or Errors(response.error_code) is Errors.NOT_CONTROLLER:
            return None
        stage.check(
            not response.error_code,
            f"the controller returns an error for the partition, not {Errors(response.error_code).name} for the request",
        )
        return Errors(response.topics[0].partitions[0].error_code)

    answer: Errors = stage.ask_until(attempt, "the controller responds to AlterPartition")
    return answer


PAIR: Final = Setup(brokers=2)

SCENARIOS: Final = (
    Scenario(
        "R1",
        translatable("A follower restarts with a stale high watermark, and then the leader fails"),
        "KIP-101, KAFKA-1211",
        translatable("The follower does not truncate its log to its high watermark, and the acknowledged record survives."),
        follower_restarts_behind_the_high_watermark,
        PAIR,
    ),
    Scenario(
        "R2",
        translatable("Both replicas lose unflushed records, and the follower restarts before the leader"),
        "KIP-101",
        translatable("Unflushed records are lost, but the logs do not diverge: both replicas have the same records, epochs and offsets."),
        both_lose_what_was_not_flushed,
        Setup(brokers=2, may_lose=True),
    ),
    Scenario(
        "R3",
        translatable("Three unclean elections in quick succession"),
        "KIP-279, KAFKA-6361",
        translatable("The follower truncates its log one leader epoch at a time until it matches the leader's log."),
        three_fast_unclean_elections,
        Setup(brokers=2, may_lose=True),
    ),
    Scenario(
        "R4",
        translatable("Requests with stale and future leader epochs"),
        "KIP-320",
        translatable(
            "The requests fail with FENCED_LEADER_EPOCH (74) or UNKNOWN_LEADER_EPOCH (75). Consumers can look up the end offset of "
            "their last known leader epoch."
        ),
        stale_and_future_epochs,
    ),
    Scenario(
        "R5",
        translatable("Multiple elections with no writes in between"),
        "KAFKA-10706",
        translatable("Followers keep replicating even if some leader epochs contain no records. All replicas end up with identical logs."),
        elections_without_data,
    ),
    Scenario(
        "R6",
        translatable("A follower fetches after its log has diverged from the leader's"),
        "KAFKA-13141, KIP-595",
        translatable("The leader tells the follower where to truncate, without updating the follower's state or the high watermark."),
        diverging_fetch_moves_nothing,
        Setup(brokers=2, config={"broker.session.timeout.ms": 15_000, "replica.lag.time.max.ms": 15_000}),
    ),
    Scenario(
        "R7",
        translatable("A follower stops fetching while a single acks=all write is pending"),
        "KAFKA-13091",
        translatable("Once the controller accepts the smaller ISR, the high watermark advances and the producer receives a response."),
        shrink_commits,
        PAIR,
    ),
    Scenario(
        "R8",
        translatable("A lagging follower restarts while the ISR is below min.insync.replicas"),
        "KAFKA-19996, KIP-966",
        translatable("The follower joins the ISR only after it has replicated all of the leader's records. It then stays in the ISR."),
        stale_follower_does_not_flap,
        Setup(brokers=2, config={"replica.fetch.max.bytes": 1, "replica.fetch.response.max.bytes": 1}),
    ),
    Scenario(
        "R9",
        translatable("A leader tries to add a broker to the ISR, but the broker is fenced or has a stale epoch"),
        "KIP-903",
        translatable("The controller returns INELIGIBLE_REPLICA (107), and the ISR does not change."),
        stale_broker_epoch_does_not_join,
    ),
)
