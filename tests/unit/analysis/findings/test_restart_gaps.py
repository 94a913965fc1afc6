"""Tests that each run of a consumer is compared with its previous run."""

import pytest

from kafkalab.analysis.applications import tracker
from kafkalab.analysis.findings.diagnoses.restart_gaps import RestartSkipsRecords
from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.ledger_reports import Given, GroupOffset, LogPlace, NodeReport
from tests.unit.analysis.findings.scene import Scene

PLACE = LogPlace(7, "orders", 0)


class Runs(Scene):
    """The processes of one program, which read a partition of 100 records."""

    def __init__(self):
        super().__init__(RestartSkipsRecords)
        self.name = "billing.py"
        self.pid = 100
        self.alive = set()
        self.create_topic("orders")
        self.delete_below(0)

    def delete_below(self, offset):
        self.cluster.take_levels({lv.ReplicaKey(1, "orders", 0): lv.ReplicaLevel(True, 0, offset, 100, 100, 0, 1)})

    def report(self, **facts):
        self.cluster.applications.take_ledger(LedgerUpdate([NodeReport(1, self.cluster.now_ms, **facts)], {}))

    def start(self, group="", committed=-1):
        self.pid += 1
        self.alive.add(self.pid)
        now_ms = self.cluster.now_ms
        if group:
            lookup = GroupOffset(now_ms, (1, self.pid, now_ms), PLACE, "app", group, committed, False, now_ms, self.name, str(self.pid))
            self.report(group_offsets=[lookup])

    def fetch(self, start, end, place=PLACE):
        now_ms = self.cluster.now_ms
        who = {"application": self.name, "instance": str(self.pid)}
        given = Given(now_ms, (1, self.pid, now_ms), place, "app", 0, start, end, start, now_ms, now_ms, **who)
        self.report(**{"given" if start < end else "started": [given]})

    def wait(self, seconds):
        for _ in range(seconds):
            self.cluster.applications.settle(self.cluster.now_ms)
            super().wait(1)

    def run(self, start, end, group="", committed=-1):
        self.start(group, committed)
        self.fetch(start, end)
        self.alive.remove(self.pid)
        self.wait(3)

    @property
    def ranges(self):
        return [each for finding in self.findings for each in finding.skipped.ranges]


@pytest.fixture
def runs(monkeypatch):
    runs = Runs()
    monkeypatch.setattr(tracker, "is_process_alive", lambda pid: pid in runs.alive)
    return runs


@pytest.mark.parametrize(
    ("first", "second", "setting"),
    [("", "", "group.id"), ("run-a1", "run-b2", "group.id"), ("billing", "billing", "auto.offset.reset")],
    ids=["no group", "new group", "no commit"],
)
def test_a_gap_between_two_runs_is_a_hint_with_its_reason(runs, first, second, setting, snapshot):
    runs.run(3, 8, first)
    runs.run(40, 45, second)
    (finding,) = runs.findings
    assert finding.skipped.ranges == ((0, 8, 40),)
    assert finding.group == second
    assert finding.setting == setting
    assert not finding.is_warning
    assert f"{finding.title}: {finding.text} {finding.advice}" == snapshot


def test_runs_that_receive_nothing_are_compared_too(runs):
    runs.run(0, 0)
    runs.run(12, 12)
    assert runs.ranges == [(0, 0, 12)]


def test_a_short_run_is_compared_as_soon_as_it_has_exited(runs):
    runs.run(0, 5)
    runs.start()
    runs.fetch(12, 15)
    runs.alive.clear()
    runs.wait(1)
    assert runs.ranges == [(0, 5, 12)]


def test_the_gaps_of_several_restarts_add_up(runs):
    for start in (0, 20, 50):
        runs.run(start, start + 5)
    assert runs.ranges == [(0, 5, 20), (0, 25, 50)]


def test_a_gap_is_reported_for_one_run_only(runs):
    runs.run(0, 5, "run-a")
    runs.run(20, 20, "run-b")
    runs.run(20, 25, "run-c")
    assert [finding.group for finding in runs.findings] == ["run-b"]


@pytest.mark.parametrize("start", [0, 8])
def test_a_run_that_leaves_no_gap_is_not_reported(runs, start):
    runs.run(3, 8)
    runs.run(start, 45)
    assert not runs.findings


def test_a_run_that_resumes_from_a_commit_is_left_to_the_ledger(runs):
    runs.run(3, 8, "billing")
    runs.run(40, 45, "billing", committed=40)
    assert not runs.findings


def test_a_process_that_starts_beside_another_is_no_restart(runs):
    runs.start()
    runs.fetch(3, 8)
    runs.wait(3)
    runs.run(40, 45)
    assert not runs.findings


@pytest.mark.parametrize(("log_start", "ranges"), [(30, [(0, 30, 40)]), (40, [])])
def test_deleted_records_are_not_blamed_on_the_restart(runs, log_start, ranges):
    runs.run(3, 8)
    runs.delete_below(log_start)
    runs.run(40, 45)
    assert runs.ranges == ranges


def test_a_transaction_marker_is_no_gap(runs):
    runs.run(3, 8)
    runs.report(markers=[(PLACE, 8)])
    runs.run(9, 12)
    assert not runs.findings


def test_a_recreated_topic_is_not_compared(runs):
    runs.run(3, 8)
    runs.start()
    runs.fetch(40, 45, PLACE._replace(topic_id=8))
    runs.wait(3)
    assert not runs.findings


def test_a_command_line_tool_is_not_reported(runs):
    runs.name = "kcat"
    runs.run(3, 8)
    runs.run(40, 45)
    assert not runs.findings


@pytest.mark.parametrize(("start", "end", "ranges"), [(0, 45, []), (0, 20, [(0, 20, 40)])])
def test_records_that_a_later_run_reads_are_taken_back(runs, start, end, ranges):
    runs.run(3, 8)
    runs.run(40, 45)
    runs.run(start, end, "billing")
    assert runs.ranges == ranges


def test_the_finding_is_active_while_its_run_lasts_and_then_keeps_its_records(runs):
    runs.run(3, 8)
    runs.start()
    for _ in range(9):
        runs.fetch(40, 45)
        runs.wait(10)
    assert not runs.findings[0].is_resolved
    runs.alive.clear()
    runs.wait(2)
    assert runs.findings[0].is_resolved
    assert runs.ranges == [(0, 8, 40)]
