"""Tests for the replica outline that a broker reports."""

from kafkalab.engine.record.control import end_transaction_batch
from kafkalab.engine.telemetry.levels import SEGMENTS_INTERVAL_MS
from kafkalab.engine.telemetry.outlines import TRANSACTIONS_REPORTED_MAX, OutlineKey, OutlineLevel, TransactionRange
from tests.unit.engine.replica.world import World


def outline(world: World, node_id: int) -> OutlineLevel:
    level = world.brokers[node_id].sink.levels[OutlineKey(node_id, "t", 0)]
    assert isinstance(level, OutlineLevel)
    return level


def test_an_outline_is_sent_only_when_it_changes_and_goes_with_its_replica(world: World) -> None:
    world.create("t", (1, 2), configs={"segment.ms": "60000"})
    world.settle()
    written_ms = world.clock.wall_ms()
    world.produce(1, "t", b"a")
    world.settle(2 * SEGMENTS_INTERVAL_MS)
    first = outline(world, 2)
    assert (first.epochs, first.rolls_after_ms, first.cleaner) == (((0, 0),), written_ms + 60_000, None)
    world.produce(1, "t", b"b")
    world.settle(2 * SEGMENTS_INTERVAL_MS)
    assert outline(world, 2) is first
    leader = world.brokers[1].partition(("t", 0))
    leader.log.increment_log_start_offset(1)
    world.produce(1, "t", b"c")
    world.settle(2 * SEGMENTS_INTERVAL_MS)
    assert outline(world, 1).epochs == ((0, 1),)
    world.delete("t")
    world.settle()
    assert world.brokers[2].sink.levels[OutlineKey(2, "t", 0)] is None


def test_open_transactions_and_the_newest_aborted_ones(world: World) -> None:
    world.create("t", (1, 2))
    world.settle()
    leader = world.brokers[1].partition(("t", 0))

    def write(producer_id: int, *, aborts: bool) -> None:
        batch = world.batch(b"a", b"b", producer_id=producer_id, producer_epoch=0, base_sequence=0, transactional=True)
        marker = end_transaction_batch(producer_id, 0, is_commit=False, coordinator_epoch=0, timestamp_ms=world.clock.wall_ms())
        leader.log.append_as_leader(batch + marker * aborts, 0, client=False)

    write(1000, aborts=False)
    for producer_id in range(TRANSACTIONS_REPORTED_MAX + 2):
        write(producer_id, aborts=True)
        if producer_id == 30:
            leader.log.roll()
    world.produce(1, "t", b"c")
    world.settle(3 * SEGMENTS_INTERVAL_MS)
    aborted = [TransactionRange(2 + 3 * number, 5 + 3 * number, number, True) for number in range(2, TRANSACTIONS_REPORTED_MAX + 2)]
    assert outline(world, 1).transactions == outline(world, 2).transactions == (TransactionRange(0, 2, 1000, False), *aborted)
