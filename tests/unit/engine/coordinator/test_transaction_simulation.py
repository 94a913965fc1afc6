"""Randomized tests for transactions with slow writes, failovers and retries. Decided outcomes never change, and epochs only increase."""

from random import Random

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.transaction.states import VALID_PREVIOUS, TransactionState
from kafkalab.engine.coordinator.transaction.transitions import ProducerIdAndEpoch, partitions_of, producer_of
from kafkalab.engine.protocol.transactions_topic import TransactionLogValue
from tests.unit.engine.coordinator.test_transactions import Lab

STEPS = 400
NAMES = ("t", "u")
REFUSALS = (Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_LEADER_OR_FOLLOWER)


class World:
    """Simulates several producers that share transactional ids. Some of the producers are zombies."""

    def __init__(self, seed: int) -> None:
        self.rng = Random(seed)
        self.lab = Lab()
        self.producers: dict[str, list[ProducerIdAndEpoch]] = {name: [] for name in NAMES}
        self.seen: dict[str, TransactionLogValue] = {}

    def step(self) -> None:
        lab, rng = self.lab, self.rng
        name = rng.choice(NAMES)
        known = self.producers[name][-3:]
        producer = rng.choice(known) if known else ProducerIdAndEpoch(1, 0)
        after: ProducerIdAndEpoch | None = None
        match rng.randrange(9):
            case 0:
                after = lab.init(name, rng.choice((None, producer)))[1]
            case 1 | 2:
                lab.add(producer, TopicPartition("orders", rng.randrange(4)), name=name)
            case 3 | 4:
                after = lab.end(producer, is_commit=rng.random() < 0.7, name=name)[1]
            case 5:
                lab.write_markers()
            case 6:
                if lab.log.is_held and rng.random() < 0.3:
                    lab.log.refuse(rng.choice(REFUSALS))
                lab.log.is_held = rng.random() < 0.4
                lab.log.commit()
            case 7:
                lab.clock.advance(rng.choice((1, 500, 2_000, 70_000)))
                for timed_out in lab.runtime.active_shard(0).timed_out():
                    lab.runtime.run(0, lambda shard, name=timed_out: shard.abort_timed_out(name, new_producer_id=None))  # type: ignore[misc]
            case _ if rng.random() < 0.3:
                while lab.log.waiting:
                    lab.log.commit()
                before = dict(lab.runtime.active_shard(0).by_id)
                lab.failover()
                assert lab.runtime.active_shard(0).by_id == before, "the next coordinator knows the same"
        if after is not None:
            self.producers[name].append(after)

    def check(self) -> None:
        changes = self.lab.changes[:]
        self.lab.changes.clear()
        for name, value in changes:
            state = TransactionState(value.transaction_status)
            last = self.seen.get(name)
            self.seen[name] = value
            if last is None or value == last:
                continue
            assert producer_of(value) >= producer_of(last), "a fenced producer never returns"
            was = TransactionState(last.transaction_status)
            if was is TransactionState.PREPARE_COMMIT:
                assert state is TransactionState.COMPLETE_COMMIT, "what was promised is kept"
            if was is TransactionState.PREPARE_ABORT:
                assert state is TransactionState.COMPLETE_ABORT
            if state in (TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT):
                assert producer_of(value) > producer_of(last), "late requests of this transaction are fenced"
            assert bool(partitions_of(value)) <= (state not in (TransactionState.EMPTY, *_COMPLETE))
            assert was in VALID_PREVIOUS[state] or was in _COMPLETE or state in _COMPLETE


_COMPLETE = (TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT)


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(40))
def test_transaction_invariants_hold_in_simulation(seed: int) -> None:
    world = World(seed)
    for _ in range(STEPS):
        world.step()
        world.check()
    lab = world.lab
    lab.log.is_held = False
    lab.log.commit()
    lab.write_markers()
    lab.clock.advance(100)
    world.check()
    assert all(lab.state(name) not in (TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT) for name in world.seen)
