"""Tests for deliveries, locks and acknowledgements through ShareFetch and ShareAcknowledge."""

from random import Random
from typing import TYPE_CHECKING

import pytest

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.holds import HeldClients, HeldMember
from kafkalab.engine.coordinator.share.state import ShareState
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.share_state_topic import StateBatch
from kafkalab.engine.record.batch import iter_records
from kafkalab.engine.telemetry.share import GIVEN_UP_RANGES_MAX
from tests.support.clients.share_member import acquired, rows

if TYPE_CHECKING:
    from tests.unit.engine.share.conftest import ShareWorld

GAP, ACCEPT, RELEASE, REJECT, RENEW = AcknowledgeType
EXACT = {"share_acquire_mode": 1}


def stored(first: int, last: int, state: int, count: int) -> StateBatch:
    return StateBatch(first_offset=first, last_offset=last, delivery_state=state, delivery_count=count)


def test_members_get_different_batches_and_the_start_offset_follows_the_oldest(world: ShareWorld) -> None:
    world.add(10, 10, 10)
    a, b = world.member("a"), world.member("b")
    assert a.take(max_records=4) == [(0, 9, 1)]
    response = b.fetch(max_records=11)
    assert acquired(response) == [(10, 29, 1)] and response.acquisition_lock_timeout == 30_000
    assert [record.offset for record in iter_records(rows(response)[0].records)] == list(range(10, 30))
    assert b.acknowledge((10, 29, ACCEPT)) is Errors.NONE
    assert world.states[0][1:4] == (0, (stored(10, 29, 2, 1),), 20)
    held, done = world.level().ranges
    assert held[:6] == (0, 9, "acquired", 1, "a", "client-a") and done[:4] == (10, 29, "acknowledged", 1)
    assert 29_000 < held.lock_ends_ms - world.clock.wall_ms() < 30_000
    assert a.take((0, 9, ACCEPT)) == []
    assert world.states[0][1:4] == (30, (), 0)


def test_the_record_limit_divides_a_batch(world: ShareWorld) -> None:
    world.add(10)
    a, b = world.member("a"), world.member("b")
    assert (a.take(max_records=3, **EXACT), b.take(max_records=3, **EXACT), a.take()) == ([(0, 2, 1)], [(3, 5, 1)], [(6, 9, 1)])


def test_released_records_come_before_new_ones_and_rejected_ones_never(world: ShareWorld) -> None:
    world.add(5, 5)
    a = world.member("a")
    a.take(max_records=1)
    assert a.take((0, 4, ACCEPT, RELEASE, REJECT, RELEASE, GAP)) == [(1, 1, 2), (3, 3, 2), (5, 9, 1)]
    assert world.level().counts[:4] == (12, 1, 2, 1)


def test_a_lock_expires_unless_it_is_renewed(world: ShareWorld) -> None:
    world.set("share.record.lock.duration.ms", "1000")
    world.add(2)
    a, b = world.member("a"), world.member("b")
    a.take()
    world.settle(600)
    assert a.acknowledge((1, 1, RENEW), is_renew_ack=True) is Errors.NONE
    assert b.take(max_wait=2_000) == [(0, 0, 2)]
    assert a.acknowledge((0, 1, ACCEPT)) is Errors.INVALID_RECORD_STATE
    assert a.acknowledge((1, 1, ACCEPT)) is Errors.NONE
    level = world.level()
    assert [setback[1:] for setback in level.setbacks] == [(0, 0, "expired", 1, "client-a", False)] and level.counts.late == 2
    world.set("share.renew.acknowledge.enable", "false")
    assert b.acknowledge((0, 0, RENEW), is_renew_ack=True) is Errors.INVALID_RECORD_STATE


def test_a_lock_does_not_expire_while_its_member_is_held(world: ShareWorld) -> None:
    world.set("share.record.lock.duration.ms", "1000")
    world.add(2)
    holds = world.brokers[1].services.share_leader.holds
    held = world.member("a")
    held.take()
    holds.clients = HeldClients(frozenset({HeldMember("g", "a")}))
    world.settle(5_000)
    assert held.acknowledge((0, 0, ACCEPT)) is Errors.NONE
    holds.clients = HeldClients()
    assert world.member("b").take(max_wait=500) == [(1, 1, 2)]


def test_records_that_keep_coming_back_are_delivered_in_smaller_numbers_and_archived(world: ShareWorld) -> None:
    world.add(8)
    a, deliveries = world.member("a"), []
    while taken := a.take():
        deliveries += taken
        a.acknowledge(*((first, last, RELEASE if first == 0 else ACCEPT) for first, last, _ in taken))
    assert deliveries == [(0, 7, 1), (0, 7, 2), (0, 7, 3), (0, 3, 4), (0, 0, 5), (1, 1, 5), (2, 2, 5), (3, 3, 5), (4, 7, 4)]
    assert world.states[0].start_offset == 8 and world.level().counts.exhausted == 1


def test_a_locked_record_limits_progress_of_other_members(world: ShareWorld) -> None:
    world.set("share.partition.max.record.locks", "100")
    world.add(1, 99, 50)
    a, b = world.member("a"), world.member("b")
    assert (a.take(max_records=1), b.take(), b.take((1, 99, ACCEPT))) == ([(0, 0, 1)], [(1, 99, 1)], [])
    b.waits = False
    waiting = b.fetch(max_wait=4_000)
    assert a.take((0, 0, ACCEPT)) == [] and acquired(waiting.body) == [(100, 149, 1)]


def test_a_fetch_waits_for_committed_records_and_for_min_bytes(world: ShareWorld) -> None:
    waiting = world.member("a", waits=False).fetch(max_wait=4_000, min_bytes=200)
    world.add(1)
    assert not waiting.is_settled and world.level().ranges == ()
    world.add(20)
    assert acquired(waiting.body) == [(0, 20, 1)]


def test_the_partitions_of_a_session_take_turns(world: ShareWorld) -> None:
    world.add(1, 1, index=0)
    world.add(1, 1, index=1)
    a = world.member("a", partitions=(0, 1))
    responses = [rows(a.fetch(max_records=1)) for _ in range(4)]
    assert [[index for index, row in each.items() if row.acquired_records] for each in responses] == [[0], [1], [0], [1]]


@pytest.mark.parametrize(("reset", "first"), [("latest", 4), ("by_duration:PT0,5S", 2), ("by_duration:P1DT1M", 0), ("by_duration:PT0S", 4)])
def test_the_first_start_offset_is_stored_before_any_delivery(world: ShareWorld, reset: str, first: int) -> None:
    world.add(2)
    world.settle(1_000)
    world.add(2)
    world.set("share.auto.offset.reset", reset)
    world.member("a").take()
    assert world.states[0].start_offset == first


def test_read_committed_waits_for_open_transactions_and_skips_aborted_ones(world: ShareWorld) -> None:
    world.set("share.isolation.level", "read_committed")
    world.add(2)
    world.add(3, producer_id=7, producer_epoch=0, base_sequence=0, transactional=True)
    world.add(2)
    a = world.member("a")
    assert a.take() == [(0, 1, 1)]
    marker = {"producer_id": 7, "producer_epoch": 0, "transaction_result": False, "topics": [{"name": "t", "partition_indexes": [0]}]}
    world.brokers[1].handle(ApiKey.WRITE_TXN_MARKERS, {"markers": [marker]})
    assert a.take((0, 1, ACCEPT)) == [(5, 6, 1)]
    assert a.take((5, 6, ACCEPT)) == [] and world.states[0].start_offset == 8


def test_offsets_without_records_are_skipped(world: ShareWorld) -> None:
    world.add(2)
    for broker in world.brokers.values():
        log = broker.partition(("t", 0)).log
        log.append_as_follower(world.batch(b"after a compaction", base_offset=1_000_000, leader_epoch=0))
    world.brokers[1].partition(("t", 0)).high_watermark = 1_000_001
    a = world.member("a")
    assert (a.take(), a.take((0, 1, ACCEPT))) == ([(0, 1, 1)], [(1_000_000, 1_000_000, 1)])


def test_deleted_records_are_given_up(world: ShareWorld) -> None:
    world.add(4, 4)
    a = world.member("a")
    a.take(max_records=1)
    world.brokers[1].manager.delete_records([(("t", 0), 6)], 0, lambda results: None)
    assert a.take() == [(6, 7, 1)] and a.acknowledge((0, 3, RELEASE)) is Errors.NONE
    assert world.level().start_offset == world.states[0].start_offset == 6


@pytest.mark.parametrize(
    ("batches", "error"),
    [
        ([(0, 4, ACCEPT), (5, 5, ACCEPT)], Errors.INVALID_RECORD_STATE),
        ([(0, 2**63 - 1, ACCEPT)], Errors.INVALID_REQUEST),
        ([(0, 2, ACCEPT), (2, 4, RELEASE)], Errors.INVALID_REQUEST),
        ([(3, 4, ACCEPT), (0, 1, ACCEPT)], Errors.INVALID_REQUEST),
        ([(4, 0, ACCEPT)], Errors.INVALID_REQUEST),
        ([(-5, 0, ACCEPT)], Errors.INVALID_REQUEST),
        ([(0, 4)], Errors.INVALID_REQUEST),
        ([(0, 4, ACCEPT, ACCEPT)], Errors.INVALID_REQUEST),
        ([(0, 4, 9)], Errors.INVALID_REQUEST),
        ([(0, 4, RENEW)], Errors.INVALID_REQUEST),
    ],
)
def test_a_bad_acknowledgement_changes_nothing_and_spares_other_partitions(world: ShareWorld, batches: list, error: Errors) -> None:
    world.add(5, 5)
    world.add(5, index=1)
    a = world.member("a", partitions=(0, 1))
    a.take(max_records=1), a.take(max_records=1), world.member("b").take()
    response = a.send(ApiKey.SHARE_ACKNOWLEDGE, {0: batches, 1: [(0, 4, ACCEPT)]})
    assert {index: row.error_code for index, row in rows(response).items()} == {0: error, 1: 0}
    assert world.states[1].start_offset == 5 and a.acknowledge((0, 4, ACCEPT)) is Errors.NONE


def test_an_acknowledgement_is_confirmed_and_a_release_has_effect_only_when_stored(world: ShareWorld) -> None:
    world.add(1, 1, 1)
    members = [world.member(name) for name in "abc"]
    for member in members:
        member.take(max_records=1)
        member.waits = False
    world.store_delay_ms, writes, answers = 1_000, world.writes, []
    for offset, member in enumerate(members):
        answers.append(member.send(ApiKey.SHARE_ACKNOWLEDGE, {0: [(offset, offset, RELEASE)]}))
        world.settle()
    assert world.member("d").take() == [] and not any(answer.is_settled for answer in answers)
    world.settle(1_000)
    assert [answer.is_settled for answer in answers] == [True, False, False]
    world.settle(1_000)
    assert answers[2].is_settled and world.writes == writes + 2


def test_without_a_coordinator_fetches_wait_and_writes_are_repeated(world: ShareWorld) -> None:
    world.add(2)
    a = world.member("a")
    world.store_error = Errors.COORDINATOR_NOT_AVAILABLE
    assert a.take() == []
    world.store_error = Errors.NONE
    assert a.take(max_wait=2_000) == [(0, 1, 1)]
    world.store_error = Errors.COORDINATOR_NOT_AVAILABLE
    assert a.acknowledge((0, 1, ACCEPT, RELEASE)) is Errors.COORDINATOR_NOT_AVAILABLE
    world.store_error = Errors.NONE
    assert a.take(max_wait=2_000) == [(1, 1, 2)]


def test_a_fenced_state_is_loaded_again(world: ShareWorld) -> None:
    world.add(4)
    a = world.member("a")
    a.take()
    world.store_error, world.states[0] = Errors.FENCED_STATE_EPOCH, ShareState(1, 3)
    assert a.acknowledge((0, 3, ACCEPT)) is Errors.NOT_LEADER_OR_FOLLOWER
    world.store_error = Errors.NONE
    assert a.take() == [(3, 3, 1)]


@pytest.mark.parametrize("batches", [[(3, 1, 0, 1)], [(0, 1, 9, 1)], [(0, 1, 0, -1)], [(0, 3, 0, 1), (2, 4, 2, 1)]])
def test_an_impossible_stored_state_affects_only_its_partition(world: ShareWorld, batches: list) -> None:
    world.add(5, index=1)
    world.states[0] = ShareState(0, 0, tuple(stored(*batch) for batch in batches))
    response = world.member("a", partitions=(0, 1)).fetch()
    assert rows(response)[0].error_code == Errors.UNKNOWN_SERVER_ERROR and acquired(response) == [(0, 4, 1)]


def test_a_new_leader_restores_all_state_except_locks(world: ShareWorld) -> None:
    world.add(6)
    a = world.member("a")
    a.take()
    a.acknowledge((1, 3, ACCEPT, RELEASE, REJECT))
    a.take()
    a.waits = False
    waiting = a.fetch(max_wait=4_000)
    world.settle(600)
    world.elect("t", 0, 2)
    assert world.level() is None
    assert (waiting.error, waiting.first.current_leader.leader_id, waiting.body.node_endpoints[0].port) == (6, 2, 9002)
    assert world.member("a", 2).take() == [(0, 0, 1), (2, 2, 2), (4, 5, 1)]


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(3))
def test_random_members_against_a_model_of_single_records(world: ShareWorld, seed: int) -> None:
    rng = Random(seed)
    world.set("share.partition.max.record.locks", "100")
    world.add(*(rng.randint(1, 30) for _ in range(20)))
    total = world.ends("t")[1][0]
    members = [world.member(name) for name in "abc"]
    holders, counts, done = {}, [0] * total, set()
    for _ in range(5_000):
        member = rng.choice(members)
        kinds = {offset: rng.choice([ACCEPT, RELEASE, RELEASE, REJECT]) for offset in sorted(holders) if holders[offset] is member}
        kinds = {offset: kind for offset, kind in kinds.items() if rng.random() < 0.8}
        for offset, kind in kinds.items():
            del holders[offset]
            if kind != RELEASE or counts[offset] == 5:
                done.add(offset)
        limits = {"max_records": rng.randint(1, 40), "share_acquire_mode": rng.randrange(2), "max_bytes": rng.choice([1, 500, 9_999])}
        response = member.fetch(*((offset, offset, kind) for offset, kind in kinds.items()), max_wait=5, **limits)
        sent = {record.offset for row in rows(response).values() for record in iter_records(row.records)}
        taken = [(offset, count) for first, last, count in acquired(response) for offset in range(first, last + 1)]
        assert len(taken) <= limits["max_records"] or not limits["share_acquire_mode"]
        for offset, count in taken:
            counts[offset] += 1
            assert offset in sent and offset not in holders and offset not in done and count == counts[offset]
            holders[offset] = member
        if len(done) == total:
            break
    assert world.states[0].start_offset == total == len(done)


def test_the_gauge_lists_every_record_given_up_since_an_offset(world: ShareWorld) -> None:
    count = 2 * (GIVEN_UP_RANGES_MAX + 2)
    world.add(count)
    member = world.member("a")
    member.take()
    assert member.acknowledge(*((offset, offset, ACCEPT if offset % 2 else REJECT) for offset in range(count))) is Errors.NONE
    level = world.level()
    assert [setback.first_offset for setback in level.given_up] == list(range(4, count, 2))
    assert level.outcomes_from == 3 and level.has_complete_counts


def test_outcomes_under_an_earlier_leader_are_reported_as_unknown(world: ShareWorld) -> None:
    world.add(10)
    world.states[0] = ShareState(start_offset=2, batches=(stored(4, 5, 4, 1),))
    world.member("a").take()
    assert (world.level().outcomes_from, world.level().has_complete_counts) == (6, False)


@pytest.mark.parametrize(
    ("fields", "ranges"),
    [
        ({"batch_size": 1}, [(0, 1, 1), (2, 4, 1), (5, 5, 1), (6, 9, 1)]),
        ({"batch_size": 0}, [(0, 1, 1), (2, 4, 1), (5, 5, 1), (6, 9, 1)]),
        ({"batch_size": 3}, [(0, 4, 1), (5, 9, 1)]),
        ({"batch_size": 7}, [(0, 9, 1)]),
        ({"batch_size": 1, **EXACT}, [(0, 9, 1)]),
    ],
)
def test_the_batch_size_splits_new_records_between_batches(world: ShareWorld, fields, ranges) -> None:
    world.add(2, 3, 1, 4)
    assert world.member("a").take(**fields) == ranges


def test_a_partition_is_listed_once_more_after_its_error_has_ended(world: ShareWorld) -> None:
    member = world.member("a", partitions=(0, 1))
    world.store_error = Errors.UNKNOWN_SERVER_ERROR
    assert rows(member.fetch())[1].error_code != Errors.NONE
    world.store_error = Errors.NONE
    member.partitions = ()
    assert rows(member.fetch())[1].error_code == Errors.NONE
    assert 1 not in rows(member.fetch())
