"""Tests that compare the ledger with the producers' own bookkeeping, under faults that lose and duplicate records."""

import os
from collections import Counter
from collections.abc import Callable
from random import Random

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.simulator.checks.history import History
from kafkalab.simulator.checks.ledger import LAST_REPORTS_MS, differences, keep_ledger, truth_of
from kafkalab.simulator.clients.producer import SimProducer
from kafkalab.simulator.world.world import SimWorld

pytestmark = pytest.mark.expects_warnings

CONFIG = {
    "broker.session.timeout.ms": "2000",
    "broker.heartbeat.interval.ms": "500",
    "replica.lag.time.max.ms": "1500",
    "initial.broker.registration.timeout.ms": "600000",
}
TOPICS = {
    "careful": (3, {"min.insync.replicas": "2"}),
    "unclean": (2, {"unclean.leader.election.enable": "true", "min.insync.replicas": "1"}),
    "single": (1, {"min.insync.replicas": "1"}),
}
PRODUCERS = {"acks-1": (1, False), "acks-all": (-1, False), "idempotent": (-1, True)}


def _outlive(world: SimWorld, rng: Random, broker: int) -> None:
    """The followers drop out of the ISR, and return after the leader has failed."""
    for other in world.broker_ids:
        if other != broker:
            world.isolate(broker, other)
    world.run(rng.uniform(500, 4_000))
    world.kill(broker)
    world.heal()


FAULTS: dict[str, Callable[[SimWorld, Random, int], object]] = {
    "kill": lambda world, rng, broker: world.kill(broker),
    "power loss": lambda world, rng, broker: world.power_loss(broker, None),
    "outlive": _outlive,
    "isolate": lambda world, rng, broker: world.isolate(broker),
    "pause": lambda world, rng, broker: world.pause(broker),
    "stop": lambda world, rng, broker: world.stop(broker),
    "no answers": lambda world, rng, broker: world.cut(broker, "clients"),
    "no requests": lambda world, rng, broker: world.cut("clients", broker),
    "lost answer": lambda world, rng, broker: world.add_rule("Produce", drop="response", times=3),
    "closed": lambda world, rng, broker: world.add_rule("Produce", close=True, after_work=True, times=3),
    "late error": lambda world, rng, broker: world.add_rule("Produce", error="REQUEST_TIMED_OUT", after_work=True, times=5),
    "refusal": lambda world, rng, broker: world.add_rule("Produce", error="NOT_ENOUGH_REPLICAS", times=5),
}


def judge(seed: int, faults: list[str]) -> tuple[Counter[str], list[str]]:
    """Returns the true counts, and where the ledger differs."""
    rng, world, history = Random(seed), SimWorld(seed, controllers=1, config=CONFIG), History()
    ledger = keep_ledger(world)
    world.start()
    producers = []
    for topic, (replicas, config) in TOPICS.items():
        world.create_topic(topic, 2, replicas, config)
        partitions = [TopicPartition(topic, index) for index in range(2)]
        for name, (acks, is_idempotent) in PRODUCERS.items():
            producers.append(SimProducer(world, f"{name}-{topic}", history, partitions, rate=5, acks=acks, is_idempotent=is_idempotent))
    for producer in producers:
        producer.start()
    for fault in faults:
        world.run(rng.uniform(500, 3_000))
        broker = rng.choice(world.broker_ids)
        FAULTS[fault](world, rng, broker)
        world.run(rng.choice((300, 4_000, 4_000, 14_000)))
        world.heal()
        world.clear_rules()
        world.resume(broker)
        if not world.nodes[broker].is_alive:
            world.restart(broker)
    for producer in producers:
        producer.stop()
    world.run_until(lambda: all(producer.is_done for producer in producers) and world.is_healthy(), 120_000, "all in sync")
    world.run(LAST_REPORTS_MS)
    totals: Counter[str] = Counter()
    wrong: list[str] = []
    for topic in TOPICS:
        truth = truth_of(world, history, topic)
        counts = ledger.statement(topic)
        wrong += differences(counts, truth)
        # A response that was delayed by a cut link can still arrive after the broker has been killed. The outcome of the records in that
        # response is uncertain.
        known = sum(count for (_, name), count in truth.items() if name in ("acknowledged", "in_doubt"))
        if counts.acknowledged + counts.in_doubt != known or counts.reordered:
            wrong.append(f"{known} records are acknowledged or in doubt, and none is reordered: {counts}")
        for (_, name), count in truth.items():
            totals[name] += count
    world.raise_failure()
    world.close()
    return totals, wrong


@pytest.mark.integration
def test_the_ledger_matches_producer_counts_after_losses_and_duplicates() -> None:
    totals, wrong = judge(1, ["outlive", "late error", "power loss", "closed", "isolate"])
    assert wrong == []
    assert totals["lost"] > 0 and totals["duplicated"] > 0


def test_without_faults_nothing_is_lost_or_duplicated() -> None:
    totals, wrong = judge(2, ["refusal"])
    assert wrong == []
    assert totals["acknowledged"] > 0 and totals["lost"] == totals["duplicated"] == totals["in_doubt"] == 0


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(int(os.environ.get("KAFKALAB_LEDGER_SEEDS", "50"))))
def test_the_ledger_matches_producer_counts_after_random_faults(seed: int) -> None:
    assert judge(seed, Random(seed).choices(list(FAULTS), k=10))[1] == []
