"""Tests for how a leader validates writes from transactional producers and transaction coordinators."""

from collections.abc import Callable

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.log.producers.transaction_checks import EPOCH_MAX, Verification
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.control import end_transaction_batch
from tests.support.fakes.manual_clock import ManualClock

OpenLog = Callable[..., Log]
NOW = 1_700_000_000_000
PRODUCER = 7


@pytest.fixture
def log(open_log: OpenLog) -> Log:
    return open_log()


def write(log: Log, sequence: int, epoch: int = 0, *, transactional: bool = True) -> Errors:
    """Append a client's batch."""
    data = build_batch(
        [Record(0, NOW, None, b"v")], producer_id=PRODUCER, producer_epoch=epoch, base_sequence=sequence, transactional=transactional
    )
    return outcome(lambda: log.append_as_leader(data, 0))


def commit_offsets(log: Log, epoch: int = 0) -> Errors:
    """Append a group coordinator's batch."""
    data = build_batch([Record(0, NOW, b"k", b"v")], producer_id=PRODUCER, producer_epoch=epoch, transactional=True)
    return outcome(lambda: log.append_as_leader(data, 0, client=False, transaction_version=0))


def end(log: Log, epoch: int = 0, *, version: int = 0, coordinator_epoch: int = 3, is_commit: bool = True) -> Errors:
    """Append a marker."""
    data = end_transaction_batch(PRODUCER, epoch, is_commit=is_commit, coordinator_epoch=coordinator_epoch, timestamp_ms=NOW)
    return outcome(lambda: log.append_as_leader(data, 0, client=False, transaction_version=version))


def outcome(append: Callable[[], object]) -> Errors:
    try:
        append()
    except ApiError as refusal:
        return refusal.error
    return Errors.NONE


def begin(log: Log, sequence: int = 0, epoch: int = 0, *, adds_partition: bool = False) -> Verification | None:
    return log.producer_state.begin_verification(PRODUCER, epoch, sequence, adds_partition=adds_partition, now_ms=0)


def confirm(log: Log, sequence: int = 0, epoch: int = 0, *, adds_partition: bool = False) -> None:
    verification = begin(log, sequence, epoch, adds_partition=adds_partition)
    assert verification is not None
    verification.is_verified = True


# --- batches --------------------------------------------------------------------------------------


def test_the_first_transactional_batch_needs_coordinator_verification(log: Log) -> None:
    assert write(log, 0) == Errors.INVALID_TXN_STATE
    begin(log)
    assert write(log, 0) == Errors.INVALID_TXN_STATE
    confirm(log)
    assert [write(log, 0), write(log, 1)] == [Errors.NONE] * 2
    assert begin(log) is None
    assert log.last_stable_offset(log.log_end_offset) == 0
    assert end(log) == Errors.NONE
    assert write(log, 2) == Errors.INVALID_TXN_STATE
    assert log.last_stable_offset(log.log_end_offset) == 3


def test_a_late_response_does_not_count_after_the_end_of_the_transaction(log: Log) -> None:
    verification = begin(log)
    assert verification is not None
    end(log, is_commit=False)
    verification.is_verified = True
    assert write(log, 0) == Errors.INVALID_TXN_STATE


def test_a_repeated_batch_is_recognized_before_anything_else(log: Log) -> None:
    confirm(log)
    write(log, 0)
    end(log)
    assert write(log, 0) == Errors.NONE
    assert log.log_end_offset == 2


def test_no_other_writes_in_a_transaction(log: Log) -> None:
    assert write(log, 0, transactional=False) == Errors.NONE
    confirm(log, 1)
    write(log, 1)
    assert write(log, 2, transactional=False) == Errors.INVALID_TXN_STATE
    end(log)
    assert write(log, 2, transactional=False) == Errors.NONE


def test_a_batch_does_not_overtake_an_earlier_one_that_was_rejected(log: Log) -> None:
    begin(log, 0)
    confirm(log, 5)
    assert write(log, 5) == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
    assert [write(log, 0), write(log, 1)] == [Errors.NONE] * 2


def test_a_new_epoch_starts_its_own_sequence(log: Log) -> None:
    begin(log, 3, epoch=0)
    confirm(log, 8, epoch=1)
    assert write(log, 8, epoch=1) == Errors.NONE


def test_in_version_2_each_transaction_starts_with_sequence_0(log: Log) -> None:
    confirm(log, 4, adds_partition=True)
    assert write(log, 4) == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
    confirm(log, 0, adds_partition=True)
    assert write(log, 0) == Errors.NONE


def test_a_fenced_producer_is_rejected_immediately(log: Log) -> None:
    confirm(log, epoch=4)
    write(log, 0, epoch=4)
    assert [log.producer_state.is_fenced(PRODUCER, epoch) for epoch in (3, 4)] == [True, False]
    assert write(log, 1, epoch=3) == Errors.INVALID_PRODUCER_EPOCH


def test_offsets_are_checked_without_sequences(log: Log) -> None:
    assert commit_offsets(log) == Errors.INVALID_TXN_STATE
    confirm(log, -1, epoch=1)
    assert [commit_offsets(log, 1), commit_offsets(log, 1)] == [Errors.NONE] * 2
    assert commit_offsets(log, 0) == Errors.INVALID_PRODUCER_EPOCH


def test_unused_verifications_expire(log: Log, clock: ManualClock) -> None:
    confirm(log)
    log.expire_producers(clock.wall_ms() + 1)
    verification = begin(log)
    assert verification is not None and verification.is_verified
    log.expire_producers(clock.wall_ms())
    assert write(log, 0) == Errors.INVALID_TXN_STATE


# --- markers --------------------------------------------------------------------------------------


def test_until_version_1_a_marker_has_the_epoch_of_the_transaction(log: Log) -> None:
    confirm(log, epoch=5)
    write(log, 0, epoch=5)
    assert end(log, 4) == Errors.INVALID_PRODUCER_EPOCH
    assert end(log, 5) == Errors.NONE
    assert end(log, 5) == Errors.NONE


def test_from_version_2_on_a_marker_has_a_higher_epoch(log: Log) -> None:
    confirm(log, epoch=5, adds_partition=True)
    write(log, 0, epoch=5)
    assert [end(log, epoch, version=2) for epoch in (4, 5)] == [Errors.INVALID_PRODUCER_EPOCH] * 2
    assert end(log, 6, version=2) == Errors.NONE
    # The coordinator did not get the response.
    assert end(log, 6, version=2) == Errors.NONE
    confirm(log, epoch=6, adds_partition=True)
    assert write(log, 0, epoch=6) == Errors.NONE
    assert end(log, 6, version=2) == Errors.INVALID_PRODUCER_EPOCH, "it would end the next transaction"


def test_a_late_marker_does_not_take_back_the_next_transactions_confirmation(log: Log) -> None:
    confirm(log, epoch=6, adds_partition=True)
    assert end(log, 6, version=2) == Errors.NONE
    assert write(log, 0, epoch=6) == Errors.NONE


def test_the_highest_epoch_can_be_ended(log: Log) -> None:
    confirm(log, epoch=EPOCH_MAX)
    write(log, 0, epoch=EPOCH_MAX)
    assert end(log, EPOCH_MAX, version=2) == Errors.NONE


def test_markers_from_a_stale_coordinator_are_rejected(log: Log) -> None:
    confirm(log)
    write(log, 0)
    end(log, coordinator_epoch=3)
    confirm(log, 1)
    write(log, 1)
    assert end(log, coordinator_epoch=2) == Errors.TRANSACTION_COORDINATOR_FENCED
    assert log.last_stable_offset(log.log_end_offset) == 2
    assert end(log, coordinator_epoch=4) == Errors.NONE
