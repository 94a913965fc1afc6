"""Tests that compare KafkaLab's partition changes with those made by Apache Kafka's controller, over thousands of cases.

KafkaLab differs in three ways. First, a replica removed by a reassignment is no longer an eligible leader (Kafka leaves it in the list but
ignores it). Second, the last known leader can be reelected only if it is still a replica. Third, -1 (no leader) is never stored as the last
known leader, whereas Kafka stores -1 when a leaderless partition loses a replica.
"""

import subprocess
import uuid
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from random import Random
from typing import Final

import pytest

from kafkalab.engine.controller.partition_change import Election, PartitionChangeContext, PartitionTarget, partition_change
from kafkalab.engine.metadata.image import PartitionRegistration
from kafkalab.engine.protocol.metadata_records import DIRECTORY_UNASSIGNED, NO_LEADER
from tests.support.apache import apache_kafka

CASES: Final = 20_000
SEED: Final = 966
BROKERS: Final = (1, 2, 3, 4, 5, 6)

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(180),
]


@dataclass(frozen=True, slots=True, kw_only=True)
class Case:
    """A partition, its context and its target state."""

    partition: PartitionRegistration
    alive: tuple[int, ...]
    min_isr: int
    elr_enabled: bool
    election: Election
    target: PartitionTarget

    def line(self) -> str:
        now, target = self.partition, self.target
        fields = [
            text(now.replicas),
            text(now.isr),
            text(now.removing_replicas),
            text(now.adding_replicas),
            text(now.eligible_leader_replicas),
            text(now.last_known_elr),
            str(now.leader),
            str(now.leader_recovery_state),
            str(self.min_isr),
            str(self.elr_enabled).lower(),
            self.election.name,
            text(self.alive),
            *("same" if ids is None else text(ids) for ids in (target.isr, target.replicas, target.removing, target.adding)),
            "same" if target.recovery_state is None else str(target.recovery_state),
            text(() if target.unclean_broker == NO_LEADER else (target.unclean_broker,)),
        ]
        return " ".join(fields)

    def answer(self) -> str:
        given = PartitionChangeContext(
            is_acceptable=lambda broker_id: broker_id in self.alive,
            min_isr=self.min_isr,
            elr_enabled=self.elr_enabled,
            directory_of_new=lambda _: DIRECTORY_UNASSIGNED,
        )
        record = partition_change(uuid.UUID(int=1), 0, self.partition, given, self.target, self.election)
        if record is None:
            return "none"
        after = self.partition.changed_by(record)
        return " ".join(
            [
                text(after.replicas),
                text(after.isr),
                text(after.removing_replicas),
                text(after.adding_replicas),
                text(sorted(after.eligible_leader_replicas)),
                text(after.last_known_elr),
                str(after.leader),
                str(after.leader_recovery_state),
                str(after.leader_epoch),
            ]
        )


def text(ids: Iterable[int]) -> str:
    return ",".join(map(str, ids)) or "-"


def only_replicas(answer: str) -> str:
    """Normalize Kafka's result: sort the eligible leaders, drop those that are no longer replicas, and drop -1 as the last leader."""
    if answer == "none":
        return answer
    fields = answer.split(" ")
    replicas = fields[0].split(",")
    fields[4] = text(sorted(int(member) for member in fields[4].split(",") if member in replicas)) if fields[4] != "-" else "-"
    fields[5] = "-" if fields[5] == "-1" else fields[5]
    return " ".join(fields)


def some(rng: Random, ids: Iterable[int], likely: float = 0.6) -> tuple[int, ...]:
    return tuple(broker_id for broker_id in ids if rng.random() < likely)


def shuffled(rng: Random, ids: Iterable[int]) -> tuple[int, ...]:
    return tuple(rng.sample(found := list(ids), len(found)))


def random_partition(rng: Random, *, elr_enabled: bool) -> PartitionRegistration:
    replicas = tuple(rng.sample(BROKERS, rng.randint(1, 5)))
    isr = shuffled(rng, some(rng, replicas))
    if not isr and not elr_enabled:
        isr = replicas[:1]
    out = [replica for replica in replicas if replica not in isr]
    eligible = tuple(sorted(some(rng, out, 0.5))) if elr_enabled else ()
    leader = rng.choice(isr) if isr and rng.random() < 0.8 else NO_LEADER
    known = (rng.choice(replicas),) if elr_enabled and leader == NO_LEADER and rng.random() < 0.7 else ()
    adding, removing = (), ()
    if rng.random() < 0.4 and len(replicas) > 1:
        adding = tuple(sorted(some(rng, replicas[1:], 0.4)))
        removing = tuple(sorted(some(rng, (broker_id for broker_id in replicas if broker_id not in adding), 0.4)))
    return PartitionRegistration(
        replicas=replicas,
        isr=isr,
        leader=leader,
        leader_epoch=4,
        partition_epoch=9,
        directories=tuple(uuid.UUID(int=7 << 64 | replica) for replica in replicas),
        removing_replicas=removing,
        adding_replicas=adding,
        leader_recovery_state=int(rng.random() < 0.15),
        eligible_leader_replicas=eligible,
        last_known_elr=known,
    )


def random_target(rng: Random, now: PartitionRegistration) -> PartitionTarget:
    kind = rng.randrange(6)
    if kind == 0:  # A broker goes offline.
        gone = rng.choice(now.replicas)
        return PartitionTarget(isr=tuple(member for member in now.isr if member != gone))
    if kind == 1:  # A broker returns, possibly with missing records.
        gone = rng.choice(now.replicas)
        return PartitionTarget(isr=tuple(member for member in now.isr if member != gone), unclean_broker=gone)
    if kind == 2 and now.leader != NO_LEADER:  # The leader changes its ISR.
        members = {now.leader, *some(rng, now.replicas)}
        return PartitionTarget(isr=shuffled(rng, members), recovery_state=0)
    if kind == 3:  # A reassignment.
        wanted = tuple(rng.sample(BROKERS, rng.randint(1, 4)))
        removing = tuple(sorted(set(now.replicas) - set(wanted)))
        adding = tuple(sorted(set(wanted) - (set(now.replicas) - set(now.adding_replicas))))
        return PartitionTarget(replicas=wanted + removing, removing=removing, adding=adding)
    if kind == 4:  # A reassignment is cancelled.
        replicas = tuple(replica for replica in now.replicas if replica not in now.adding_replicas)
        isr = tuple(member for member in now.isr if member not in now.adding_replicas) or replicas[:1]
        return PartitionTarget(isr=isr, replicas=replicas, removing=(), adding=())
    return PartitionTarget()


def random_case(rng: Random) -> Case:
    elr_enabled = rng.random() < 0.7
    partition = random_partition(rng, elr_enabled=elr_enabled)
    target = random_target(rng, partition)
    alive = set(some(rng, BROKERS, 0.6))
    if target.recovery_state is not None:
        alive |= set(target.isr or ())  # Offline ISR members are rejected at an earlier stage.
    elif target.isr is not None and target.replicas is None:
        # Neither a departing broker nor a returning broker can be the leader.
        alive -= {*partition.isr, target.unclean_broker} - set(target.isr)
    return Case(
        partition=partition,
        alive=tuple(sorted(alive)),
        min_isr=rng.randint(1, 3),
        elr_enabled=elr_enabled,
        election=rng.choice(list(Election)),
        target=target,
    )


def test_partition_changes_match_apache_kafka() -> None:
    rng = Random(SEED)
    cases = [random_case(rng) for _ in range(CASES)]
    source = Path(__file__).parents[1] / "java" / "PartitionChanges.java"
    command = ["java", "-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-cp", apache_kafka.classpath(), str(source)]
    ran = subprocess.run(
        command, input="\n".join(case.line() for case in cases) + "\n", capture_output=True, text=True, check=True, timeout=150
    )
    theirs = ran.stdout.splitlines()
    assert len(theirs) == CASES, ran.stderr[-2_000:]
    different = []
    for case, said in zip(cases, theirs, strict=True):
        expected, answer = only_replicas(said), case.answer()
        after = expected.split(" ")
        leads_elsewhere = len(after) > 1 and after[6] != str(NO_LEADER) and after[6] not in after[0].split(",")
        if answer != expected and not leads_elsewhere:
            different.append(f"{case.line()}\n  Kafka: {said}\n  ours:  {answer}")
    assert not different, f"{len(different)} of {CASES}\n" + "\n".join(different[:10])
    assert sum(said != "none" for said in theirs) > CASES / 3, "most cases must change something"
