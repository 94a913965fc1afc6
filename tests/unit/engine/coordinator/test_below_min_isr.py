"""Tests for a new coordinator whose log extends beyond a stalled high watermark."""

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC
from kafkalab.engine.coordinator.runtime import STALL_CHECK_MS
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import CoordinatorStalled
from tests.unit.engine.coordinator.lab import FakeLog, Lab
from tests.unit.engine.coordinator.test_transaction_service import FIRST
from tests.unit.engine.coordinator.test_transaction_service import Lab as TransactionLab

ORDERS = ("orders", 0)


def stall(log: FakeLog, tail_batches: int = 1) -> None:
    log.is_tail_committed, log.tail_batches, log.lacks_replicas = False, tail_batches, True


def recover(log: FakeLog) -> None:
    log.lacks_replicas = False
    for committed in log.awaited:
        committed(None)


def stalled_group() -> tuple[Lab, str, int]:
    """Create a group with two offset commits. The commit of offset 5 is below the high watermark. The commit of offset 9 is in the log, but
    above the high watermark.
    """
    lab = Lab()
    lab.commit("g", {ORDERS: 5})
    (member,), generation = lab.stable_group(count=1)
    lab.commit("g", {ORDERS: 9}, member=member, generation=generation)
    stall(lab.log)
    lab.restart()
    return lab, member, generation


def test_reads_show_what_is_committed() -> None:
    lab, _, _ = stalled_group()
    assert lab.committed("g") == {ORDERS: 5}
    assert lab.state("g") == "Stable"
    assert [group.group_id for group in lab.call(ApiKey.LIST_GROUPS, 5, {}).groups] == ["g"]
    assert lab.call(ApiKey.CONSUMER_GROUP_DESCRIBE, 1, {"group_ids": ["g"]}).groups[0].error_code == Errors.GROUP_ID_NOT_FOUND
    recover(lab.log)
    assert lab.committed("g") == {ORDERS: 9}


def test_nothing_is_written_and_no_consumer_starts_from_an_old_offset() -> None:
    lab, member, generation = stalled_group()
    lab.log.is_held = True
    assert lab.join().error_code == Errors.COORDINATOR_NOT_AVAILABLE
    assert lab.call(ApiKey.DELETE_GROUPS, 2, {"groups_names": ["g"]}).results[0].error_code == Errors.COORDINATOR_NOT_AVAILABLE
    stable = lab.call(ApiKey.OFFSET_FETCH, 8, {"groups": [{"group_id": "g", "topics": None}], "require_stable": True})
    assert (stable.groups[0].error_code, list(stable.groups[0].topics)) == (Errors.COORDINATOR_NOT_AVAILABLE, [])
    assert lab.beat("g", generation, member) is Errors.NONE
    lab.clock.advance(3_600_000)
    assert lab.log.waiting == 0
    recover(lab.log)
    assert lab.beat("g", generation, member) is Errors.NONE, "its session begins when the log is loaded"


def test_reads_wait_until_the_partition_falls_below_the_minimum_isr() -> None:
    """The offset commit above the high watermark may already have been acknowledged. One more fetch by the followers would advance the high
    watermark past it.
    """
    lab = Lab()
    lab.commit("g", {ORDERS: 5})
    lab.commit("g", {ORDERS: 9})
    stall(lab.log)
    lab.log.lacks_replicas = False
    lab.restart()
    lab.clock.advance(5 * STALL_CHECK_MS)
    assert lab.fetch("g", {"orders": [0]}).groups[0].error_code == Errors.COORDINATOR_LOAD_IN_PROGRESS
    assert not lab.sink.of(CoordinatorStalled)
    lab.log.lacks_replicas = True
    assert lab.committed("g") == {ORDERS: 5}
    lab.clock.advance(5 * STALL_CHECK_MS)
    assert [(event.topic, event.partition) for event in lab.sink.of(CoordinatorStalled)] == [(OFFSETS_TOPIC, index) for index in range(4)]


def test_transactions_are_listed_as_committed_and_ended_only_later() -> None:
    lab = TransactionLab()
    lab.init()
    lab.add(FIRST)
    assert lab.end(FIRST)[0] == Errors.NONE
    lab.coordinator.shutdown()
    lab.markers.clear()
    stall(lab.log)
    lab.start()
    listed = lab.coordinator.list_transactions(states=(), producer_ids=(), longer_than_ms=-1, name_pattern=None)["transaction_states"]
    assert [transaction["transaction_state"] for transaction in listed] == ["Ongoing"]
    name = listed[0]["transactional_id"]
    assert lab.coordinator.describe(name)["transaction_state"] == "Ongoing"
    lab.clock.advance(3_600_000)
    assert not lab.markers, "the transaction is neither committed nor aborted for its timeout"
    recover(lab.log)
    lab.clock.advance(0)
    assert [marker["transaction_result"] for marker in lab.write_markers()] == [True]
    assert lab.coordinator.describe(name)["transaction_state"] == "CompleteCommit"
