"""Tests that a status is certain only with evidence, and that its finding agrees with it."""

import pytest

from kafkalab.analysis.findings.diagnoses.membership import MaxPollInterval
from kafkalab.analysis.findings.diagnoses.progress import QuitsAfterBatch
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.telemetry.starvation import StarvationBegan
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.levels import GroupOffsetKey, GroupOffsetLevel
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped
from tests.unit.analysis.applications.world import BAD, GOOD, WHO, Log
from tests.unit.analysis.requests.rows import row_of


@pytest.fixture
def three(world):
    """Three partitions, which have all been processed for a while."""
    logs = [world, Log(world, "orders", 1), Log(world, "orders", 2)]
    world.join()
    world.run(10, *(log.process for log in logs))
    return logs


def judgment(world):
    return world.summary.status, world.summary.is_certain, world.findings["no-progress"].severity


def test_a_hang_on_one_partition_is_stuck_there(world, three, snapshot):
    first, second, third = three
    assert world.run(60, first.process, second.process, third.receive) == ["ok", "stuck"]
    assert judgment(world) == ("stuck", True, "warning")
    finding = world.findings["no-progress"]
    assert finding.partition == 2
    assert finding.candidates[0].holds(RecordPosition("orders", 2, 20))
    assert [world.summary.status_reason, finding.text] == snapshot
    assert world.run(1, third.commit) == ["ok"]


def test_a_hang_on_one_partition_stays_stuck_through_a_burst_on_another(world, three):
    first, _, third = three
    world.run(30, first.process, third.receive)
    first.write(*[GOOD] * 100)
    first.fetch()
    assert world.run(50, lambda: first.commit(first.committed + 2), third.receive) == ["stuck"]


def test_a_partition_gets_time_to_recover_after_the_others_have(world, three):
    first, second, third = three
    world.event(ev.PartitionChanged, **LEADER_CHANGE)
    assert world.run(40, first.process, second.process, third.arrive) == ["ok"]
    assert not world.summary.is_certain


@pytest.mark.parametrize(("has_records", "is_paused", "is_stuck"), [(True, False, True), (True, True, False), (False, False, False)])
def test_a_member_that_can_commit_and_awaits_no_timeout_gets_less_time_to_recover(working, has_records, is_paused, is_stuck):
    if has_records:
        working.run(1, working.arrive, working.fetch)
    if is_paused:
        working.event(ev.NodePaused, node_id=3, cause="")
    working.event(ev.PartitionChanged, **LEADER_CHANGE)
    assert ("stuck" in working.run(35, working.arrive)) is is_stuck


@pytest.mark.parametrize(("is_before_fault", "statuses"), [(True, ["ok", "waiting"]), (False, ["ok", "stuck"])])
def test_a_commit_that_a_new_coordinator_reveals_is_no_sign_of_recovery(working, is_before_fault, statuses):
    working.run(1, working.arrive, working.fetch)
    before_ms = working.cluster.now_ms
    working.run(1)
    working.event(ev.PartitionChanged, **LEADER_CHANGE)
    working.run(1)
    commit_ms = before_ms if is_before_fault else working.cluster.now_ms
    level = GroupOffsetLevel(offset=working.position, leader_epoch=-1, metadata="", commit_ms=int(commit_ms))
    working.cluster.take_levels({GroupOffsetKey("billing", "orders", 0): level})
    assert working.run(35, working.arrive) == statuses


LEADER_CHANGE = {
    "topic": "orders",
    "partition": 2,
    "old_leader": 2,
    "new_leader": 1,
    "old_leader_epoch": 0,
    "new_leader_epoch": 1,
    "old_isr": (1, 2),
    "new_isr": (1,),
    "cause": "",
    "node_id": 0,
}


def test_the_oldest_uncommitted_record_is_named_and_not_the_lowest_partition(world, three, snapshot):
    world.run(1, three[2].receive)
    world.run(30, *(log.receive for log in three))
    finding = world.findings["no-progress"]
    assert finding.partition == 2
    assert finding.candidates[0].holds(RecordPosition("orders", 2, 20))
    assert finding.text == snapshot


@pytest.mark.integration
def test_a_consumer_whose_rhythm_is_unknown_may_only_commit_rarely(world, snapshot):
    world.join()
    world.run(1, world.process)
    assert world.run(110, world.receive) == ["ok", "stuck"]
    assert judgment(world) == ("stuck", False, "hint")
    assert world.summary.status_reason == snapshot
    for _ in range(3):
        assert world.run(1, world.commit) + world.run(110, world.receive) == ["ok", "ok"]
    assert not world.findings


def test_a_consumer_that_commits_every_so_many_records_may_be_collecting_them(world):
    world.join()
    for _ in range(5):
        world.run(1, lambda: world.write(*[GOOD] * 100), world.fetch, world.commit)
    world.run(49, world.receive)
    assert judgment(world) == ("stuck", False, "hint")
    world.run(10, world.receive)
    assert judgment(world) == ("stuck", True, "warning")


@pytest.mark.parametrize(
    ("software", "holds_records", "is_certain"),
    [("apache-kafka-java", True, True), ("apache-kafka-java", False, False), ("confluent-kafka-python", True, False)],
    ids=["hangs in a batch", "has finished its records", "would prefetch unless paused"],
)
def test_a_consumer_that_stops_fetching_may_have_paused(world, software, holds_records, is_certain):
    world.software = software
    world.join()
    world.work(10)
    world.run(int(holds_records), world.receive)
    world.run(60, world.arrive)
    assert judgment(world) == ("stuck", is_certain, "warning" if is_certain else "hint")


@pytest.mark.integration
def test_a_retry_topic_has_its_own_rhythm(world):
    retries = Log(world, "orders-retry", 0)
    world.join()
    world.run(10, world.process)
    for _ in range(5):
        world.run(1, retries.receive)
        world.run(50, world.process)
        assert world.summary.status == "ok" or not world.summary.is_certain
        world.run(1, retries.commit)
    assert not any(finding.is_warning for diagnosis in world.diagnoses for finding in diagnosis.findings.values())


def test_nothing_is_certain_while_kafkalab_is_overloaded(working, snapshot):
    working.event(StarvationBegan, node_id=-1, wait_ms=2_000)
    assert working.run(95, working.receive) == ["ok"]
    assert not working.summary.is_certain
    assert working.summary.status_reason == snapshot


def test_a_hang_that_was_certain_stays_so_under_overload(working):
    working.run(30, working.receive)
    working.event(StarvationBegan, node_id=-1, wait_ms=2_000)
    working.run(60, working.receive)
    assert judgment(working) == ("stuck", True, "warning")


def test_keeping_up_needs_evidence(working):
    assert working.summary.is_certain
    assert working.run(10, working.receive) == ["ok"]
    assert not working.summary.is_certain


@pytest.mark.parametrize(("client_id", "is_certain"), [("rdkafka", False), ("pay-api", True)])
def test_a_default_client_id_without_a_process_is_a_guess(world, monkeypatch, client_id, is_certain):
    monkeypatch.setitem(WHO, "instance", "127.0.0.1")
    world.client_id = client_id
    world.join()
    world.work(10)
    assert world.summary.is_certain is is_certain


def test_nothing_is_claimed_about_a_process_that_is_not_seen(world, monkeypatch):
    monkeypatch.setitem(WHO, "instance", "127.0.0.1")
    world.join()
    world.work(10)
    world.leave()
    world.run(3)
    assert "running" not in str(world.summary)
    assert world.run(10, world.arrive)[-1] == "stopped"
    assert "running" not in world.findings["stopped-consuming"].text


@pytest.mark.parametrize(
    ("records", "committed", "status", "kinds"),
    [
        pytest.param(1, 20, 1, {"quits-after-batch": "warning"}, id="read again"),
        pytest.param(3, 21, 1, {"quits-after-batch": "warning"}, id="partly committed"),
        pytest.param(1, 21, 1, {"crash-skips-record": "hint"}, id="skipped"),
        pytest.param(3, 23, 1, {"crash-skips-record": "hint"}, id="batch skipped"),
        pytest.param(3, 21, 0, {}, id="clean exit"),
        pytest.param(3, 21, 143, {}, id="terminated"),
    ],
)
def test_an_exit_with_an_error_after_ordinary_records(working, records, committed, status, kinds, snapshot):
    working.diagnoses.append(QuitsAfterBatch(working.cluster))
    working.run(5)
    working.write(*[GOOD] * records)
    working.fetch()
    working.commit(committed)
    working.leave()
    working.run(1)
    working.exit(status)
    working.run(1)
    assert {kind: finding.severity for kind, finding in working.findings.items()} == kinds
    assert [finding.text for finding in working.findings.values()] == snapshot


def test_without_a_committed_offset_the_fate_of_the_records_depends_on_a_config(world, snapshot):
    world.diagnoses.append(QuitsAfterBatch(world.cluster))
    world.join()
    world.run(1, world.receive)
    world.exit(1)
    world.run(1)
    assert world.findings["quits-after-batch"].text == snapshot


def test_an_exit_with_an_error_long_after_the_last_fetch_is_not_blamed_on_a_record(working):
    working.diagnoses.append(QuitsAfterBatch(working.cluster))
    working.run(60)
    working.leave()
    working.exit(1)
    working.run(1)
    assert not working.findings


def test_a_steady_consumer_has_certainly_stopped_only_once_a_shutdown_would_be_over(working):
    working.work(60)
    working.leave()
    working.run(10, working.arrive)
    assert (working.summary.status, working.summary.is_certain) == ("stopped", False)
    working.run(30, working.arrive)
    assert (working.summary.status, working.summary.is_certain) == ("stopped", True)


@pytest.mark.parametrize(("outlives_s", "is_kept"), [(10, False), (60, True)])
def test_a_slow_shutdown_leaves_no_hint_that_the_consumer_stopped(working, outlives_s, is_kept):
    working.leave()
    working.run(outlives_s, working.arrive)
    assert "stopped-consuming" in working.findings
    working.exit()
    working.run(2)
    kinds = {finding.kind for diagnosis in working.diagnoses for finding in diagnosis.findings.values()}
    assert ("stopped-consuming" in kinds) is is_kept


def crash_at_a_bad_record(world):
    world.run(2, world.receive)
    world.write(BAD, GOOD)
    world.fetch()
    world.exit(1)
    world.run(5)


def reset_offset(world, offset):
    level = GroupOffsetLevel(offset=offset, leader_epoch=-1, metadata="", commit_ms=int(world.cluster.now_ms))
    world.cluster.take_levels({GroupOffsetKey("billing", "orders", 0): level})
    world.run(1)


@pytest.mark.parametrize(("new_offset", "kinds"), [(25, set()), (15, {"quits-after-batch"})], ids=["skipped", "rewound"])
def test_a_reset_past_the_record_resolves_the_finding_before_a_restart(working, new_offset, kinds):
    working.diagnoses.append(QuitsAfterBatch(working.cluster))
    crash_at_a_bad_record(working)
    assert working.findings["quits-after-batch"].offset == 24
    reset_offset(working, new_offset)
    assert set(working.findings) == kinds


@pytest.mark.parametrize("offset", [24, 15], ids=["at the record", "before it"])
def test_undoing_a_skip_reopens_the_finding(working, offset):
    working.diagnoses.append(QuitsAfterBatch(working.cluster))
    crash_at_a_bad_record(working)
    before = working.findings
    reset_offset(working, 25)
    working.run(120, working.arrive)
    reset_offset(working, offset)
    working.run(120, working.arrive)
    assert working.findings == before
    reset_offset(working, 25)
    assert not working.findings


def test_undoing_a_skip_that_gave_the_group_its_first_offset_reopens_the_finding(world):
    world.diagnoses.append(QuitsAfterBatch(world.cluster))
    world.join()
    crash_at_a_bad_record(world)
    reset_offset(world, 5)
    assert not world.findings
    world.cluster.take_levels({GroupOffsetKey("billing", "orders", 0): None})
    world.run(1)
    assert set(world.findings) == {"quits-after-batch"}


def test_a_rewind_after_a_later_run_does_not_reopen_a_skipped_finding(working, monkeypatch):
    working.diagnoses.append(QuitsAfterBatch(working.cluster))
    crash_at_a_bad_record(working)
    reset_offset(working, 25)
    monkeypatch.setitem(WHO, "instance", "4322")
    working.is_alive = True
    working.join()
    working.work(5)
    working.leave()
    working.exit()
    working.run(5)
    reset_offset(working, 24)
    assert not working.findings


def test_a_record_that_was_skipped_on_purpose_is_not_blamed_on_the_crashed_process(working, monkeypatch):
    crash_at_a_bad_record(working)
    reset_offset(working, 25)
    monkeypatch.setitem(WHO, "instance", "4322")
    working.is_alive = True
    working.join()
    working.run(1)
    assert "crash-skips-record" not in working.findings


@pytest.mark.parametrize("do_records_wait", [True, False])
def test_an_exceeded_poll_interval_outlasts_the_idle_connections_while_records_wait(working, do_records_wait):
    diagnosis = MaxPollInterval(working.cluster)
    working.diagnoses.append(diagnosis)
    leaving = {"group_id": "billing", "members": [{"member_id": "a", "reason": "consumer poll timeout has expired."}]}
    working.send(row_of((ApiKey.LEAVE_GROUP, 5, leaving), {}))
    working.group("Empty")
    working.event(RebalanceStepped, node_id=2, group_id="billing", coordinator_epoch=0, generation=2, members=(MemberStep("a", "gone"),))
    if do_records_wait:
        working.arrive()
    working.run(70)
    working.cluster.connections.clear()
    working.run(10)
    (finding,) = diagnosis.findings.values()
    assert finding.is_resolved != do_records_wait
