"""Tests that an exception after which no work followed replaces the guesses about the cause."""

import pytest

from kafkalab.analysis.findings.causes import root_causes
from kafkalab.analysis.findings.diagnoses.commits import NeverCommits
from kafkalab.analysis.findings.diagnoses.progress import LagAtExit
from kafkalab.analysis.findings.diagnoses.unfinished import NeverSent
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.analysis.applications.evidence.test_exceptions import REFUSED, Program
from tests.unit.analysis.requests.rows import row_of


def shown(world, kind):
    findings = root_causes(finding for diagnosis in world.diagnoses for finding in diagnosis.findings.values())
    return next(finding for finding in findings if finding.kind == kind)


def is_explained(world, kind):
    return str(REFUSED.location) in shown(world, kind).advice


@pytest.fixture
def stalled(working):
    program = Program(working)
    working.run(40, working.arrive)
    return program


def test_an_exception_replaces_the_guess_in_a_status_but_does_not_make_it_certain(working, stalled):
    assert "paused" in working.summary.status_reason
    working.run(3, lambda: stalled.print(REFUSED))
    assert "paused" not in working.summary.status_reason
    assert not working.summary.is_certain
    assert not shown(working, "no-progress").is_warning


@pytest.mark.parametrize("status", [0, 143])
def test_an_exception_still_explains_a_stall_after_the_process_is_ended(working, stalled, status, snapshot):
    working.run(10, lambda: stalled.print(REFUSED))
    stalled.end(status)
    assert is_explained(working, "no-progress")
    assert str(shown(working, "no-progress")) == snapshot


def test_an_exception_at_shutdown_does_not_explain_the_stall_before_it(working, stalled):
    stalled.print(REFUSED)
    working.run(1)
    stalled.end(143)
    assert not is_explained(working, "no-progress")


def test_an_exception_explains_why_nothing_was_sent(world, snapshot):
    program = Program(world)
    world.diagnoses.append(NeverSent(world.cluster))
    world.cluster.now_ms += 1_000
    world.client_id = "producer-1"
    world.send(row_of((ApiKey.API_VERSIONS, 0, {}), {}))
    world.cluster.applications.by_name["billing.py"].latest.is_seen_from_start = True
    program.print(REFUSED)
    program.end(0)
    assert is_explained(world, "never-sent")
    assert str(shown(world, "never-sent")) == snapshot


@pytest.mark.parametrize(("before_s", "after_s", "expected"), [(1, 0, True), (1, 3, False), (30, 0, False)])
def test_an_exception_explains_missing_commits_only_if_it_cut_the_work_short(world, before_s, after_s, expected):
    program = Program(world)
    world.diagnoses.append(NeverCommits(world.cluster))
    world.join()
    world.run(before_s, world.receive)
    program.print(REFUSED)
    world.run(after_s, world.receive)
    world.leave()
    world.cluster.members["a"].gone_ms = world.cluster.now_ms
    program.end(0)
    world.run(3)
    assert is_explained(world, "never-commits") is expected


def test_an_exception_is_no_cause_if_the_program_finished_its_work(working):
    program = Program(working)
    program.print(REFUSED)
    program.end(0)
    assert not working.summary.exceptions[0].may_be_cause


@pytest.mark.parametrize(("offset", "expected"), [(2, True), (0, False)])
def test_repeated_failures_at_the_committed_offset_explain_a_lag_before_it_counts_as_a_stall(world, offset, expected):
    program = Program(world)
    world.diagnoses.append(LagAtExit(world.cluster))
    world.join()
    world.work(1)
    world.receive()
    exception = REFUSED._replace(named_record=RecordPosition("orders", 0, offset))
    assert world.run(24, lambda: program.print(exception)) == ["ok"]
    program.end(143)
    assert is_explained(world, "lag-at-exit") is expected
