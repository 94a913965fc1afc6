"""Tests for the completion order of produce results."""

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.replica.delayed_produce import DelayedProduce, ProduceResult, ProduceWaiters


def waiting(waiters: ProduceWaiters, required_offset: int, answers: list[list[ProduceResult]]) -> ProduceResult:
    result = ProduceResult()
    result.required_offset = required_offset
    result.operation = DelayedProduce([result], 1, answers.append, "client")
    waiters.add(result)
    return result


def test_results_come_in_the_order_of_their_offsets() -> None:
    waiters = ProduceWaiters()
    # The second waiter is for a duplicate batch.
    late, repeated, last = (waiting(waiters, offset, []) for offset in (5, 3, 9))
    assert waiters.pop_committed(2) is None
    assert [waiters.pop_committed(8), waiters.pop_committed(8), waiters.pop_committed(8)] == [repeated, late, None]
    assert waiters.pop_committed(9) is last


def test_results_that_have_timed_out_are_left_out() -> None:
    waiters = ProduceWaiters()
    answers: list[list[ProduceResult]] = []
    expired, open_ = waiting(waiters, 1, answers), waiting(waiters, 2, answers)
    assert expired.operation is not None
    expired.operation.expire()
    assert answers == [[expired]] and expired.error == Errors.REQUEST_TIMED_OUT
    assert waiters.pop_committed(2) is open_


def test_all_open_results_fail_together() -> None:
    waiters = ProduceWaiters()
    answers: list[list[ProduceResult]] = []
    results = [waiting(waiters, offset, answers) for offset in (1, 2)]
    waiters.fail(Errors.NOT_LEADER_OR_FOLLOWER)
    assert answers == [[result] for result in results] and not waiters.results
    assert {result.error for result in results} == {Errors.NOT_LEADER_OR_FOLLOWER}
