"""Tests for how an audit report explains missing records, and for what it leaves out."""

import json
from dataclasses import replace

import pytest

from kafkalab.analysis.telemetry.applications import ApplicationSummary, Status, TopicWrites
from kafkalab.testing.audit.causes import with_cause
from kafkalab.testing.audit.comparison import Comparison
from kafkalab.testing.audit.progress import Work
from kafkalab.testing.audit.reports import Report, as_json, as_junit, case_lines, closing_lines, is_folded
from kafkalab.testing.audit.runs import Injection, Run
from kafkalab.testing.audit.verdicts import AuditVerdict, Case

WROTE = Comparison(topic="invoices", action="wrote", matched_by="key", expected=30, missing=3)
COMMITTED = Comparison(topic="orders", action="committed", matched_by="key", expected=30, missing=0)
STRIKE = Injection(text="Injected.", work=Work.ANY, watched_s=9, recovery_s=1)
OUTAGE = replace(STRIKE, has_outage=True)
CRASH = replace(STRIKE, has_restarted_application=True)
LOSS = (ApplicationSummary(name="billing", writes=(TopicWrites("invoices", acknowledged=30, lost=3),)),)


def failed(*comparisons: Comparison, strike: Injection = STRIKE, status: int | None = None, **observed: object) -> Case:
    run = Run(status=status, duration_s=9, strike=strike, **observed)
    return with_cause(Case("fault", AuditVerdict.FAILED, "Injected.", run, comparisons), run.unsafe_acks)


def test_each_kind_of_loss_has_its_own_cause(snapshot) -> None:
    causes = {
        "acks=1": failed(WROTE, strike=OUTAGE, applications=LOSS, unsafe_acks={"invoices": 1}).cause,
        "acks=0": failed(WROTE, strike=OUTAGE, unsafe_acks={"invoices": 0}).cause,
        "lost with acks=all": failed(WROTE, strike=OUTAGE, applications=LOSS).cause,
        "exit": failed(WROTE, status=1).cause,
        "restarted consumer": failed(COMMITTED, WROTE, strike=CRASH).cause,
        "restarted producer": failed(WROTE, strike=CRASH).cause,
        "unfinished input": failed(replace(COMMITTED, missing=3), WROTE).cause,
        "failed writes": failed(WROTE, strike=replace(STRIKE, work=Work.PRODUCE)).cause,
        "anything else": failed(WROTE).cause,
    }
    assert len(set(causes.values())) == len(causes)
    assert causes == snapshot


@pytest.mark.parametrize("acks", [0, 1])
def test_acks_are_not_blamed_for_an_early_commit(acks: int) -> None:
    assert failed(COMMITTED, WROTE, strike=CRASH, unsafe_acks={"invoices": acks}).cause == failed(COMMITTED, WROTE, strike=CRASH).cause


@pytest.mark.parametrize("comparison", [replace(WROTE, missing=0, duplicated=2), replace(COMMITTED, missing=20)])
def test_a_failure_without_missing_records_has_no_cause(comparison: Comparison) -> None:
    assert json.loads(as_json(Report(["app"], [failed(comparison)])))["cases"][0]["cause"] is None


def test_every_report_has_the_cause() -> None:
    case = failed(WROTE)
    report = Report(["app"], [case])
    assert f"    cause: {case.cause}" in case_lines(case, [])
    assert f"cause: {case.cause}" in as_junit(report)
    assert json.loads(as_json(report))["cases"][0]["cause"] == case.cause


@pytest.mark.parametrize(
    ("verdict", "status", "is_shown"),
    [(AuditVerdict.FAILED, "ok", False), (AuditVerdict.FAILED, "stuck", True), (AuditVerdict.PASSED, "ok", True)],
)
def test_a_failure_is_not_followed_by_status_ok(verdict: AuditVerdict, status: Status, is_shown: bool) -> None:
    case = replace(failed(WROTE, applications=(ApplicationSummary(name="billing", status=status),)), verdict=verdict)
    assert (f"status {status}" in "\n".join(case_lines(case, []))) is is_shown
    assert (f"status {status}" in as_junit(Report(["app"], [case]))) is is_shown


def test_faults_that_were_neither_run_nor_named_share_one_line(snapshot) -> None:
    skipped = Case("failed-commit", AuditVerdict.NOT_APPLICABLE, "Skipped.")
    tried = replace(skipped, name="second-instance", run=Run(status=None, duration_s=9))
    cases = [skipped, replace(skipped, name="expired-session"), replace(skipped, name="tombstone"), tried, failed(WROTE)]
    assert [case.name for case in cases if is_folded(case, {"tombstone"})] == ["failed-commit", "expired-session"]
    assert "\n".join(closing_lines(Report(["app"], cases), {"tombstone"})) == snapshot
