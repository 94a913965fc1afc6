"""Tests for the role of each partition, which decides whether its records count as lag."""

import pytest

from kafkalab.analysis.findings.diagnoses.reading import SameOffset
from kafkalab.engine.telemetry.events import NodeKilled
from tests.unit.analysis.applications.world import GOOD, Log


@pytest.fixture
def changelog(world):
    return Log(world, "counts-changelog", 0)


def test_state_that_the_application_restores_and_then_writes_is_not_lag(world, changelog):
    world.join()
    world.run(1, changelog.receive)
    assert world.run(120, world.process, changelog.produce) == ["ok"]
    assert world.run(120) == ["ok"]
    assert (world.summary.lag, world.summary.is_certain) == (0, True)
    assert not world.findings


def test_state_that_was_restored_while_no_input_arrives_is_not_a_stall(world, changelog):
    world.join()
    world.run(3, world.process)
    world.run(1, changelog.receive)
    assert world.run(120) == ["ok"]
    assert world.summary.lag == 0


def test_state_that_is_restored_after_each_rebalance_is_not_a_retry(world, changelog):
    world.diagnoses.append(SameOffset(world.cluster))
    world.join()
    for _ in range(8):
        world.run(5, world.process, changelog.produce)
        changelog.position = 0
        assert world.run(1, changelog.fetch) == ["ok"]
    assert not world.findings


def test_a_topic_that_the_application_writes_and_commits_is_input(world):
    repartition = Log(world, "orders-repartition", 0)
    world.join()
    world.run(10, world.process, repartition.produce, repartition.fetch, repartition.commit)
    assert world.run(30, world.process, repartition.produce, repartition.fetch) == ["ok", "stuck"]
    assert world.summary.lag == 30


def test_a_topic_that_is_fetched_but_never_committed_is_judged_by_its_fetches(world):
    prices = Log(world, "prices", 0)
    world.join()
    assert world.run(120, world.process, prices.receive) == ["ok"]
    assert (world.summary.lag, world.summary.is_certain) == (0, False)


def check_in_a_new_group(world, number):
    world.group_id = f"test-{number}"
    world.position = 0
    world.join()
    statuses = world.run(1, world.process)
    world.leave()
    return statuses + world.run(2, world.arrive)


@pytest.mark.integration
def test_consumers_that_were_closed_and_replaced_leave_no_lag(world):
    statuses = [status for number in range(40) for status in check_in_a_new_group(world, number)]
    assert {*statuses, *world.run(60, world.arrive)} == {"ok"}
    assert world.summary.lag == 0
    assert not world.findings


def test_an_empty_partition_of_a_replaced_consumer_leaves_no_lag(world):
    empty = Log(world, "orders", 1)
    # The member joins and leaves between two reports of the group, so its assignment is never seen.
    world.send_join()
    empty.look_up_offset()
    world.process()
    world.leave()
    world.run(1)
    world.logs.remove(empty)
    check_in_a_new_group(world, 2)
    world.group_id = "test-3"
    world.join()
    assert world.run(20, world.process, empty.arrive) == ["ok"]
    assert world.summary.is_certain
    assert not world.findings


def test_a_consumer_is_no_longer_stopped_once_it_has_been_replaced(world):
    check_in_a_new_group(world, 1)
    assert world.run(10, world.arrive)[-1] == "stopped"
    assert not world.summary.is_certain
    assert check_in_a_new_group(world, 2) == ["ok", "ok"]
    assert not world.findings


def test_a_consumer_that_was_open_all_along_does_not_replace_one_that_stops(world):
    world.group_id = "audit"
    world.join()
    world.run(1)
    world.group_id = "billing"
    world.join()
    world.work(70)
    world.leave()
    assert world.run(40, world.arrive) == ["ok", "stopped"]
    assert world.summary.is_certain


def batch_in_a_group(world):
    world.join()
    statuses = world.run(1, world.process)
    world.leave()
    return statuses + world.run(40, world.arrive)


def batch_between_two_rounds(world):
    world.cluster.now_ms += 100
    world.join()
    world.process()
    world.cluster.now_ms += 100
    world.leave()
    return world.run(41, world.arrive)


def batch_without_a_group(world):
    return world.run(1, world.receive) + world.run(40, world.arrive)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("batch", "unknown", "overdue"), [(batch_in_a_group, 1, "stopped"), (batch_without_a_group, 2, "stuck")])
def test_a_reader_that_comes_back_has_lag_and_is_judged_by_its_returns(world, batch, unknown, overdue):
    for _ in range(unknown):
        batch(world)
        assert not world.summary.is_certain
    for _ in range(5):
        assert set(batch(world)) == {"ok"}
        assert (world.summary.lag, world.summary.is_lag_known, world.summary.is_certain) == (80, True, True)
    assert not world.findings
    assert world.run(90, world.arrive) == ["ok", overdue]
    assert not world.summary.is_certain


def test_a_job_that_comes_and_goes_within_a_round_has_not_stopped(world):
    batch_in_a_group(world)
    batch_in_a_group(world)
    for _ in range(5):
        assert batch_between_two_rounds(world) == ["ok"]
    assert world.run(90, world.arrive) == ["ok", "stopped"]


def test_records_wait_for_a_batch_reader_that_has_exited(world):
    for _ in range(3):
        batch_without_a_group(world)
    world.exit()
    assert world.run(10, world.arrive) == ["exited"]
    assert world.summary.lag == 100


def test_a_tool_that_browses_a_topic_again_and_again_has_no_lag(world):
    world.write(*[GOOD] * 10)
    for _ in range(4):
        world.position = 0
        assert world.run(1, world.fetch) == ["ok"]
        assert world.run(20, world.arrive) == ["ok"]
        assert world.summary.lag == 0
    assert world.run(120, world.arrive) == ["ok"]
    assert world.summary.lag == 0


def test_a_tool_that_browses_one_partition_has_no_lag_on_another_that_it_read_once(world):
    second = Log(world, "orders", 1)
    world.run(1, world.receive, second.receive)
    world.position = 0
    world.run(1, world.fetch)
    world.run(3, world.arrive)
    world.run(2, second.arrive)
    assert world.summary.lag == 0


def test_a_tool_that_once_happens_to_continue_where_it_left_off_has_no_lag(world):
    second = Log(world, "orders", 1)
    world.run(1, world.receive, second.receive)
    world.run(20, world.arrive, second.arrive)
    world.run(1, world.fetch)
    world.run(2, world.arrive)
    assert not world.summary.is_lag_known


def test_a_tool_that_browses_one_partition_does_not_read_another_in_batches(world):
    second = Log(world, "orders", 1)
    for _ in range(4):
        world.position = 0
        world.run(1, world.receive, second.receive)
        world.run(20, world.arrive, second.arrive)
    assert world.summary.lag == 0


def test_records_that_arrive_long_after_a_brief_visit_are_not_lag(world):
    world.run(1, world.receive)
    world.run(10)
    world.run(1, world.arrive)
    assert not world.summary.is_lag_known


def test_records_that_arrive_after_a_pause_wait_for_a_reader_that_kept_fetching(world):
    world.run(10, world.receive)
    world.run(10)
    world.run(1, world.arrive)
    assert (world.summary.lag, world.summary.is_lag_known) == (2, True)


def test_a_consumer_that_has_come_back_is_not_said_to_read_in_batches(world, snapshot):
    batch_in_a_group(world)
    batch_in_a_group(world)
    reasons = [world.summary.status_reason]
    world.join()
    world.work(5)
    assert [*reasons, world.summary.status_reason] == snapshot


def test_a_topic_that_is_no_longer_read_is_not_given_a_lag_of_zero(world):
    second = Log(world, "orders", 1)
    world.join()
    world.run(3, world.process, second.process)
    world.leave()
    world.group("Stable", "shipping.py")
    world.run(3, world.arrive)
    assert not any("lag" in line for line in world.summary.lines)


@pytest.mark.parametrize("speed", [2, 3], ids=["steady", "shrinking"])
def test_a_backlog_is_being_worked_through_only_if_it_shrinks(working, speed, snapshot):
    working.write(*[GOOD] * 100)
    working.run(40, working.receive, lambda: working.commit(working.committed + speed))
    assert working.summary.status_reason == snapshot


@pytest.mark.parametrize("leaves", [False, True])
def test_an_exit_without_leaving_abandons_the_group(working, leaves):
    if leaves:
        working.leave()
    working.exit()
    working.run(2)
    assert working.summary.has_abandoned_group is not leaves


@pytest.mark.parametrize("commits", [False, True])
def test_during_a_failover_only_commits_make_a_lag_known(world, commits):
    if commits:
        world.join()
        world.work(10)
    else:
        world.run(10, world.receive)
    world.event(NodeKilled, node_id=1, cause="")
    assert world.run(1) == ["waiting"]
    assert world.summary.is_lag_known is commits
