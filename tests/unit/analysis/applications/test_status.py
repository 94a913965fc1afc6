"""Tests for an application's status, lag and the findings that explain them, on a simulated clock."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from kafkalab.analysis.findings.diagnoses.group_setup import DifferentSubscriptions
from kafkalab.analysis.findings.diagnoses.progress import QuitsAfterBatch
from kafkalab.analysis.findings.diagnoses.reading import SameOffset
from kafkalab.analysis.findings.diagnoses.restarts import SameRecordsEachStart
from kafkalab.analysis.findings.diagnoses.waiting import UnknownTopic
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.ledger_reports import LogPlace, WrittenRuns
from kafkalab.engine.telemetry.rules import AppliedRule, RuleHit
from tests.support.clients.wire import fetch
from tests.unit.analysis.applications.world import BAD, GOOD, WHO
from tests.unit.analysis.findings.test_consumers import commit, heartbeat, leave
from tests.unit.analysis.requests.rows import fetched, row_of


@pytest.mark.integration
def test_an_idle_consumer_is_ok(working):
    assert working.run(600) == ["ok"] and working.summary.lag == 0 and not working.findings


def test_a_consumer_that_prefetches_while_it_hangs_is_stuck_until_it_commits(working):
    assert working.run(40, working.arrive, working.fetch) == ["ok", "stuck"]
    assert working.summary.lag == 80
    assert working.summary.is_certain
    assert working.findings["no-progress"].is_warning
    assert working.findings["no-progress"].candidates[0].holds(RecordPosition("orders", 0, 20))
    assert working.work(1) == ["ok"] and not working.findings


@pytest.mark.exhaustive
@pytest.mark.parametrize("is_committed", [False, True])
def test_the_record_stays_named_from_the_hang_until_the_consumer_is_back(working, is_committed):
    working.write(BAD, GOOD)
    working.fetch()
    working.commit(20 + is_committed)
    assert working.run(20)[-1] == "stuck" and "offset 20 is not valid JSON" in working.findings["no-progress"].text
    working.leave()
    assert working.run(600, working.arrive) == ["stuck", "stopped"]
    finding = working.findings["stopped-consuming"]
    assert finding.is_warning
    assert "offset 20 is not valid JSON" in finding.text
    assert "skips" not in finding.text, "the record is only a suspect"
    assert (finding.partition, finding.offset) == (0, 20)
    working.join()
    working.run(2)
    assert "stopped-consuming" in working.findings
    assert working.work(2) == ["ok"] and not working.findings


@pytest.mark.parametrize("value", [BAD, GOOD], ids=["bad record", "no cause"])
def test_a_failed_sink_task_gets_advice_for_connect(world, value, snapshot):
    world.client_id = "connector-consumer-archive-0"
    world.join()
    world.work(10)
    world.write(value, GOOD)
    world.fetch()
    world.leave()
    assert world.run(10, world.arrive)[-1] == "stopped"
    finding = world.findings["stopped-consuming"]
    assert (finding.text, finding.advice) == snapshot


def test_a_closed_consumer_has_stopped_only_once_records_wait(working):
    working.leave()
    assert working.run(60) == ["ok"] and not working.findings
    assert working.run(60, working.arrive) == ["stopped"] and not working.findings["stopped-consuming"].is_warning


def test_a_member_that_joins_and_leaves_over_different_connections_has_stopped(working):
    row = leave()
    row.origin = row.origin._replace(connection=row.connection._replace(id=2))
    working.send(row)
    working.group("Empty")
    assert working.run(60, working.arrive) == ["ok", "stopped"]


def test_a_member_that_hangs_and_is_removed_stays_stuck(working):
    working.run(20, working.arrive)
    working.group("Empty")
    assert working.run(60, working.arrive) == ["stuck"]


@pytest.mark.parametrize(("codec", "is_named"), [(Codec.SNAPPY, True), (Codec.GZIP, False)])
def test_a_consumer_that_stops_at_its_first_compressed_batch_is_told_the_codec(world, codec, is_named):
    world.join()
    world.arrive()
    world.fetch(codec=codec)
    world.run(6)
    world.leave()
    assert world.run(10, world.arrive)[-1] == "stopped" and ("compressed" in world.findings["stopped-consuming"].text) is is_named


@pytest.mark.parametrize(("assigned", "status"), [("orders", "ok"), ("refunds", "stuck")])
def test_a_subscriber_whose_topic_is_assigned_to_nobody_is_stuck(world, assigned, status):
    diagnosis = DifferentSubscriptions(world.cluster)
    world.diagnoses.append(diagnosis)
    world.join()
    world.cluster.topics["orders"] = None
    world.cluster.members["b"] = replace(world.cluster.members["a"], topics=frozenset({"refunds"}))
    group = world.cluster.groups["billing"]
    members = [replace(group.members[0], member_id=name, assignment=((topic, 0),)) for name, topic in (("a", assigned), ("b", "refunds"))]
    world.cluster.take_levels({lv.GroupKey("billing"): replace(group, members=tuple(members))})
    world.run(3)
    assert world.summary.is_certain == (status == "ok")
    assert world.run(12)[-1] == status and "different-subscriptions" in world.findings


def test_a_shutdown_goes_straight_to_exited_and_the_lag_keeps_growing(working):
    working.leave()
    assert working.run(3, working.arrive) == ["ok"]
    working.exit(0)
    assert working.run(7, working.arrive) == ["exited"]
    assert working.summary.lag == 20 and working.summary.instances[0].exit_status == 0 and not working.findings


def test_partitions_that_another_application_took_over_are_not_lag(working):
    working.leave()
    working.group("Stable", "shipping.py")
    assert working.run(60, working.arrive) == ["ok"] and working.summary.lag == 0


def test_a_deleted_topic_has_no_lag(working):
    working.run(1, working.arrive, working.fetch)
    working.cluster.take_levels({lv.PartitionKey("orders", 0): None})
    assert working.run(60) == ["ok"] and working.summary.lag == 0


def test_a_slow_consumer_falls_behind_with_measured_rates(working):
    assert working.run(90, working.arrive, working.fetch, lambda: working.commit(working.committed + 1)) == ["ok", "falling-behind"]
    finding = working.findings["falling-behind"]
    assert finding.is_warning and (finding.text.values["processed"], finding.text.values["arrived"]) == (1, 2)
    assert working.work(1) == ["ok"] and not working.findings


def test_an_outage_that_also_stops_the_input_does_not_end_falling_behind(working):
    def commit_one():
        working.commit(working.committed + 1)

    working.run(90, working.arrive, working.fetch, commit_one)
    working.event(ev.NodeKilled, node_id=1, cause="")
    working.run(120)
    working.event(ev.NodeResumed, node_id=1, cause="")
    assert working.run(5, commit_one) == ["falling-behind"]
    assert working.run(60, commit_one) == ["falling-behind", "ok"]


@pytest.mark.parametrize(("has_fault", "status"), [(True, "ok"), (False, "falling-behind")])
def test_a_fetch_does_not_show_that_a_member_has_recovered_from_a_fault(world, has_fault, status):
    def fetch_one():
        world.fetch(world.position + 1)

    world.join()
    world.run(5, world.arrive, world.fetch)
    if has_fault:
        world.event(ev.NodeKilled, node_id=1, cause="")
        world.event(ev.NodeResumed, node_id=1, cause="")
    assert world.run(40, world.arrive, fetch_one)[-1] == status
    assert world.run(30, world.arrive, fetch_one)[-1] == "falling-behind"


def test_a_consumer_that_never_commits_is_judged_by_its_fetches(world):
    world.join()
    assert world.run(120, world.arrive, world.fetch) == ["ok"]
    assert world.run(60, world.arrive) == ["ok", "stuck"]


def test_a_consumer_that_is_polled_by_hand_lags_until_it_commits_and_is_never_stuck(world):
    world.traits = ("polled-by-hand",)
    world.join()
    world.run(5, world.arrive, world.fetch)
    assert world.run(120, world.arrive) == ["ok"] and world.summary.lag == len(world.values) and not world.findings


@pytest.mark.parametrize(("traits", "is_reported"), [((), True), (("polled-by-hand",), False)])
@pytest.mark.parametrize("kind", [SameRecordsEachStart, SameOffset])
def test_repeated_fetches_say_nothing_about_a_consumer_that_is_polled_by_hand(world, kind, traits, is_reported):
    world.traits = traits
    world.diagnoses = [kind(world.cluster)]
    world.arrive()
    for _ in range(4):
        world.join()
        for _ in range(8):
            world.position = 0
            world.run(1, world.fetch)
        world.leave()
        world.run(2)
    assert bool(world.findings) is is_reported


def test_a_consumer_that_fails_on_its_first_record_is_stuck_through_its_restarts(world):
    def refetch():
        world.position = 0
        world.fetch()

    statuses = []
    for _ in range(6):
        world.join()
        statuses += world.run(10, world.arrive, refetch)
        world.leave()
        statuses += world.run(8, world.arrive)
    assert set(statuses[statuses.index("stuck") :]) == {"stuck"} and world.summary.lag == len(world.values)


@pytest.mark.parametrize(("commits", "status"), [(False, "stuck"), (True, "ok")])
def test_a_consumer_that_retries_every_record_is_stuck_unless_it_carries_on(world, commits, status):
    world.diagnoses.append(SameOffset(world.cluster))
    world.join()
    for _ in range(3):
        start = world.position
        world.arrive()
        for _ in range(6):
            world.position = start
            world.fetch()
        if commits:
            world.commit()
        assert world.run(20) == [status]


def test_a_consumer_whose_commits_all_fail_is_stuck(world):
    world.join()
    assert world.run(60, world.arrive, world.fetch, lambda: world.send(commit(1, "a", Errors.UNKNOWN_MEMBER_ID))) == ["ok", "stuck"]
    assert world.summary.lag == 120


def test_output_shows_that_a_consumer_with_an_old_offset_works_without_committing(world):
    def output():
        now_ms = world.cluster.now_ms
        world.report(written=[WrittenRuns(LogPlace(8, "bills", 0), 0, "pay-api", -1, True, (0, 1, int(now_ms)), now_ms, **WHO)])

    world.join()
    world.commit(0)
    assert world.run(300, world.arrive, world.fetch, output) == ["ok"]


@pytest.mark.parametrize(("has_caught_up", "statuses"), [(False, ["ok"]), (True, ["ok", "stuck"])])
def test_committing_one_record_too_few_is_not_stuck(world, has_caught_up, statuses):
    world.join()
    world.run(10, world.arrive, world.fetch, lambda: world.commit(world.position - (not has_caught_up)))
    world.run(1, world.arrive, world.fetch, lambda: world.commit(world.position - 1))
    assert world.run(60) == statuses and "plus one" in world.findings["no-progress"].advice


def test_a_rebalance_is_waiting_however_long_it_takes(working):
    working.group("PreparingRebalance")
    assert working.run(120, working.arrive) == ["waiting"] and not working.findings
    working.group("Stable")
    assert working.work(30) == ["ok"]


def test_a_stuck_consumer_stays_stuck_through_a_rebalance(working):
    working.run(20, working.arrive)
    working.group("PreparingRebalance")
    assert working.run(10, working.arrive) == ["stuck"] and "no-progress" in working.findings


@pytest.mark.parametrize("node_id", [1, 2], ids=["leader", "coordinator"])
def test_a_consumer_waits_for_a_broker_and_gets_time_to_recover(working, node_id):
    working.event(ev.NodePaused, node_id=node_id, cause="")
    assert working.run(120, working.arrive) == ["waiting"]
    working.event(ev.NodeResumed, node_id=node_id, cause="")
    assert working.run(50, working.arrive) == ["waiting", "ok"] and not working.findings
    assert working.run(15, working.arrive) == ["ok", "stuck"]


def test_a_fault_elsewhere_does_not_mark_a_working_consumer(working):
    working.event(ev.NodePaused, node_id=3, cause="")
    assert working.work(60) == ["ok"]


@pytest.mark.parametrize(("application", "statuses"), [("billing.py", ["ok", "waiting"]), ("shipping.py", ["ok", "stuck"])])
def test_a_rule_excuses_only_the_application_that_it_hits(working, application, statuses):
    details = {"applied": AppliedRule(1, "error"), "hits": 1, "client_id": "", "subject": "", "held_id": 0, "node_id": 1}
    assert working.run(60, working.arrive, lambda: working.event(RuleHit, api="Heartbeat", application=application, **details)) == statuses
    working.send(heartbeat())
    assert working.work(1) == ["ok"]


def test_nobody_is_blamed_while_kafkalab_is_overloaded(working):
    working.event(StarvationBegan, node_id=-1, wait_ms=2_000)
    assert working.run(120, working.arrive) == ["ok"] and not working.findings
    working.event(StarvationEnded, node_id=-1, wait_ms=2_000)
    assert working.run(20, working.arrive) == ["ok", "stuck"]


@pytest.mark.parametrize("has_reached_end", [True, False])
def test_a_reader_without_a_group_has_no_lag_once_it_has_finished(world, has_reached_end):
    world.write(*[GOOD] * 10)
    world.fetch(10 if has_reached_end else 5)
    assert world.run(1, world.arrive) == ["ok"]
    assert world.summary.lag == (2 if has_reached_end else 7)
    assert world.run(60, world.arrive) == ["ok"]
    assert (world.summary.lag, world.summary.is_lag_known, world.summary.is_certain) == (0, False, False)
    assert world.run(70, world.arrive) == ["ok"]
    assert (world.summary.lag, world.summary.is_lag_known, world.summary.is_certain) == (0, True, True)
    assert world.summary.status_reason.values == {"topic": "orders"}


@pytest.mark.parametrize(
    ("values", "committed", "delay_s", "status", "severity"),
    [
        ((BAD, GOOD), 21, 0, None, "warning"),
        ((BAD,), 21, 0, 1, "warning"),
        ((BAD,), 21, 0, None, "hint"),
        ((BAD, GOOD), 22, 0, 1, "warning"),
        ((BAD, GOOD), 21, 0, 0, None),
        ((BAD,), 21, 0, 130, None),
        ((BAD,), 21, 60, None, None),
        ((BAD, GOOD), 22, 0, None, None),
        ((GOOD, GOOD), 21, 0, 1, None),
    ],
)
def test_an_exit_at_a_record_that_is_already_committed(working, values, committed, delay_s, status, severity):
    working.software = "apache-kafka-java"
    working.write(*values)
    working.fetch()
    working.commit(committed)
    working.run(delay_s)
    working.leave()
    working.exit(status)
    assert working.run(1) == ["exited"]
    assert [each.severity for each in working.findings.values() if "offset 20 is not valid JSON" in each.text] == [severity] * bool(
        severity
    )
    assert len(working.findings) == bool(severity)
    assert all((each.partition, each.offset) == (0, 20) for each in working.findings.values())


@pytest.mark.parametrize(("status", "later_fetches", "severities"), [(1, 0, ["warning"]), (None, 0, ["hint"]), (137, 0, []), (None, 1, [])])
def test_a_crash_between_two_automatic_commits(working, status, later_fetches, severities):
    working.diagnoses = [QuitsAfterBatch(working.cluster)]
    working.run(2, working.arrive, working.fetch)
    working.write(BAD)
    working.fetch()
    working.run(later_fetches, working.arrive, working.fetch)
    working.exit(status)
    working.run(1)
    assert [(each.severity, each.offset) for each in working.findings.values()] == [(each, 24) for each in severities]


def test_an_exit_at_the_last_record_is_a_warning_once_more_records_arrive(working):
    working.write(BAD)
    working.fetch()
    working.commit()
    working.exit()
    working.run(120)
    assert not working.findings["crash-skips-record"].is_warning
    working.run(2, working.arrive)
    assert working.findings["crash-skips-record"].is_warning


def test_a_consumer_without_connections_waits_while_a_node_is_down(working):
    working.event(ev.NodePaused, node_id=3, cause="")
    working.cluster.applications.by_name["billing.py"].latest.connections.clear()
    assert working.run(180) == ["waiting"]


@pytest.mark.parametrize(("has_refreshed", "status"), [(False, "stuck"), (True, "ok")])
def test_a_topic_that_was_created_after_the_subscription(working, has_refreshed, status):
    def look_up(error):
        request = (ApiKey.METADATA, 8, {"topics": [{"name": "replies"}], "allow_auto_topic_creation": False})
        working.send(row_of(request, {"topics": [{"name": "replies", "error_code": error}]}, error_code=error))

    working.diagnoses.append(UnknownTopic(working.cluster))
    working.send(row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), {}))
    look_up(Errors.UNKNOWN_TOPIC_OR_PARTITION)
    assert working.work(10)[-1] == "failing"
    working.cluster.topics["replies"] = SimpleNamespace(partitions=1, internal=False)
    assert working.work(60) == ["ok"]
    replica = lv.ReplicaLevel(True, 0, 0, 5, 5, 0, 1)
    working.cluster.take_levels(
        {lv.PartitionKey("replies", 0): lv.PartitionLevel(1, 0, 0, (1,), (1,)), lv.ReplicaKey(1, "replies", 0): replica}
    )
    if has_refreshed:
        look_up(0)
    assert working.work(30)[-1] == status
    look_up(0)
    assert working.work(1) == ["ok"] and not working.findings


def test_a_stalled_application_changes_its_summary_rarely(working):
    working.run(1, working.arrive, working.fetch)
    summaries = set()
    for _ in range(39):
        working.run(1)
        summaries.add(working.summary)
    assert len(summaries) <= 5
    assert working.summary.lines[1] == "orders-0: fetched offsets 0-21, committed 20, lag 2, no progress for 30 s"


def test_a_commit_that_is_known_before_its_fetch_counts(world):
    world.join()
    world.write(GOOD, GOOD)
    world.send(row_of(fetch("orders", 0), fetched("orders", b""), is_idle=True))
    level = lv.GroupOffsetLevel(offset=2, leader_epoch=0, metadata="", commit_ms=world.cluster.now_ms)
    world.cluster.take_levels({lv.GroupOffsetKey("billing", "orders", 0): level})
    world.run(1)
    world.fetch()
    world.run(1)
    (consumer,) = world.cluster.applications.by_name["billing.py"].consumers.values()
    assert consumer.committed_topics == {"orders"}
    assert world.summary.lag == 0


def test_records_that_are_committed_while_their_response_is_being_sent_are_not_denied(world):
    world.join()
    world.write(*[GOOD] * 10)
    for offset in (1, 2, 3):
        world.commit(offset)
        world.run(1)
    assert world.summary.lag == 7 and not any("no records" in line for line in world.summary.lines)
