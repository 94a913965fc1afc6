"""Tests for measuring each application's own recovery from a broker failure."""

import pytest

from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.ledger_reports import Given, GroupOffset, LogPlace, NodeReport, WrittenRuns

FAILED_MS = 100_000


class Failover:
    """Times are in seconds after broker 2 was killed."""

    def __init__(self):
        self.cluster = ClusterMirror()

    def report(self, node_id, **facts):
        self.cluster.applications.take_ledger(LedgerUpdate([NodeReport(node_id, 0, **facts)], {}))

    def write(self, at_s, node_id, application="shop.py", partition=0, instance="host-a", age_ms=None):
        at_ms, place = FAILED_MS + 1000 * at_s, LogPlace(7, "orders", partition)
        runs = WrittenRuns(place, 0, "rdkafka", -1, True, (0, 1, at_ms), at_ms, application, instance, (node_id, 1, 0), 0.0, age_ms)
        self.report(node_id, written=[runs])

    def consume(self, fetch_s, commit_s, node_id):
        fetch_ms, commit_ms, place = FAILED_MS + 1000 * fetch_s, FAILED_MS + 1000 * commit_s, LogPlace(7, "orders", 0)
        who, connection = {"application": "billing.py", "instance": "host-b"}, (node_id, 1, 0)
        self.report(node_id, given=[Given(fetch_ms, connection, place, "rdkafka", 0, 0, 1, 0, fetch_ms, fetch_ms, **who)])
        self.report(node_id, group_offsets=[GroupOffset(commit_ms, connection, place, "rdkafka", "billing", 1, True, commit_ms, **who)])

    def kill(self):
        self.cluster.take_event(ev.NodeKilled(at_ms=FAILED_MS, node_id=2, cause="you"))

    def elect(self, at_s):
        before = {"old_leader": 2, "old_leader_epoch": 0, "old_isr": (2, 3)}
        after = {"new_leader": 3, "new_leader_epoch": 1, "new_isr": (3,)}
        self.cluster.now_ms = FAILED_MS + 1000 * at_s
        change = ev.PartitionChanged(at_ms=self.cluster.now_ms, node_id=1, topic="orders", partition=0, cause="", **before, **after)
        self.cluster.take_event(change)

    def after_ms(self, application="shop.py"):
        recovery = self.cluster.applications.by_name[application].latest.recovery
        return None if recovery is None else recovery.after_ms

    def lines(self, application):
        self.cluster.applications.settle(FAILED_MS + 30_000)
        return [line for line in self.cluster.applications.summaries[application].lines if "failover" in line]


@pytest.fixture
def failover():
    return Failover()


def test_applications_with_the_same_client_id_are_measured_separately(failover, snapshot):
    failover.write(-1, 2)
    failover.write(-1, 2, "import.py")
    failover.consume(-1, -0.5, 2)
    failover.kill()
    failover.elect(8.5)
    failover.write(9, 3)
    failover.consume(9.5, 14, 3)
    failover.write(10, 3)
    failover.write(21, 3, "import.py")
    assert failover.after_ms() == {"write": 9_000}
    assert failover.after_ms("import.py") == {"write": 21_000}
    assert failover.after_ms("billing.py") == {"fetch": 9_500, "commit": 14_000}
    assert failover.lines("shop.py") + failover.lines("billing.py") == snapshot


@pytest.mark.parametrize(("written_s", "after_ms"), [(10, {"fetch": 25_000, "commit": 26_000}), (24.9, {})], ids=["slow", "idle"])
def test_time_in_which_nobody_wrote_is_not_part_of_a_consumers_failover(failover, written_s, after_ms):
    failover.write(-1, 2)
    failover.consume(-1, -0.5, 2)
    failover.kill()
    failover.elect(9)
    failover.write(written_s, 3)
    failover.consume(25, 26, 3)
    assert failover.after_ms("billing.py") == after_ms


def test_a_backlog_from_before_the_failure_is_not_idle_input(failover):
    failover.write(-1, 2)
    failover.consume(-1, -0.5, 2)
    failover.kill()
    failover.elect(9)
    failover.consume(20, 21, 3)
    assert failover.after_ms("billing.py") == {"fetch": 20_000, "commit": 21_000}


def test_work_on_other_brokers_is_no_recovery(failover):
    failover.write(-1, 2)
    failover.write(-1, 1, partition=1)
    failover.kill()
    failover.write(0.1, 2)
    failover.write(1, 1, partition=1)
    assert failover.after_ms() is None


def test_work_that_a_broker_finishes_while_it_is_killed_came_before_the_failure(failover):
    failover.kill()
    failover.write(0.1, 2)
    failover.write(9, 3)
    assert failover.after_ms() == {"write": 9_000}


@pytest.mark.parametrize("before_s", [None, -60])
def test_a_client_that_was_not_at_work_has_no_recovery(failover, before_s):
    if before_s is not None:
        failover.write(before_s, 2)
    failover.kill()
    failover.write(20, 3)
    assert failover.after_ms() is None


def test_a_restarted_broker_can_serve_the_partition_again(failover):
    failover.write(-1, 2)
    failover.kill()
    failover.cluster.take_event(ev.NodeResumed(at_ms=FAILED_MS + 4_000, node_id=2, cause="you"))
    failover.write(5, 2)
    failover.write(6, 2)
    assert failover.after_ms() == {"write": 5_000}


def test_the_slowest_instance_counts(failover):
    for instance in ("host-a", "host-b"):
        failover.write(-1, 2, instance=instance)
    failover.kill()
    failover.write(9, 3, instance="host-b")
    failover.write(12, 3, instance="host-a")
    (line,) = failover.lines("shop.py")
    assert "12 s" in line


@pytest.mark.parametrize(("age_ms", "after_ms"), [(20_000, {"write": 21_000}), (5, {})], ids=["slow", "idle"])
def test_time_in_which_a_producer_had_no_record_is_not_part_of_its_failover(failover, age_ms, after_ms, snapshot):
    failover.write(-1, 2)
    failover.kill()
    failover.elect(9)
    failover.write(21, 3, age_ms=age_ms)
    assert failover.after_ms() == after_ms
    assert failover.lines("shop.py") == snapshot
