"""Tests for audit verdicts and how they are reported."""

import json
from dataclasses import replace
from xml.etree import ElementTree

import pytest

from kafkalab.cluster.preset_faults import CLASSICS, classic_named
from kafkalab.engine.faults.rule_checks import checked
from kafkalab.testing.audit.faults import FAULTS, faults_named
from kafkalab.testing.audit.progress import WORK_OF, Work
from kafkalab.testing.audit.reports import Report, as_json, as_junit, case_lines
from kafkalab.testing.audit.verdicts import AuditVerdict, Case, Injection, Run, judge, judge_baseline, trigger_api

FAULT = {fault.name: fault for fault in FAULTS}
ENDS = Run(status=0, duration_s=2, worked_s=1, apis=frozenset({"Produce", "Fetch"}), has_acknowledged_produce=True)
RUNS_ON = replace(ENDS, status=None, duration_s=16, worked_s=15)
RESUMED = Injection(text="Struck.", work=Work.PRODUCE, watched_s=5, recovery_s=1.5)
NOT_RESUMED = replace(RESUMED, recovery_s=None)


def test_audit_faults_are_the_presets_plus_two_node_faults() -> None:
    assert [classic_named(name) for name in list(FAULT)[:-2]] == list(CLASSICS.values())
    assert list(FAULT)[-2:] == ["killed-leader", "rolling-restart"]
    assert all(checked(fault.rule_for(api)).times == 1 and api in WORK_OF for fault in FAULTS for api in fault.apis)
    assert faults_named(["killed-leader, lost-response", "lost-response"]) == (FAULT["lost-response"], FAULT["killed-leader"])
    with pytest.raises(ValueError, match="Did you mean lost-response"):
        faults_named(["lost-answer"])


@pytest.mark.parametrize(
    ("baseline", "status", "worked_s", "strike", "verdict", "words"),
    [
        (ENDS, 0, 3, RESUMED, AuditVerdict.RECOVERED, "Struck."),
        (ENDS, 1, 3, RESUMED, AuditVerdict.FAILED, "status 1"),
        (ENDS, None, 99, RESUMED, AuditVerdict.FAILED, "hung"),
        (ENDS, 0, 3, NOT_RESUMED, AuditVerdict.FAILED, "although it did not produce again"),
        (ENDS, 0, 3, replace(NOT_RESUMED, work=Work.FETCH), AuditVerdict.NOT_APPLICABLE, "too early"),
        (ENDS, 0, 1, None, AuditVerdict.NOT_APPLICABLE, "before the fault"),
        (ENDS, 2, 1, None, AuditVerdict.FAILED, "before the fault"),
        (ENDS, None, 99, None, AuditVerdict.FAILED, "hung"),
        (RUNS_ON, None, 9, RESUMED, AuditVerdict.RECOVERED, "Struck."),
        (RUNS_ON, 0, 40, RESUMED, AuditVerdict.RECOVERED, "Struck."),
        (RUNS_ON, 0, 3, RESUMED, AuditVerdict.FAILED, "it keeps running"),
        (RUNS_ON, None, 99, NOT_RESUMED, AuditVerdict.FAILED, "did not produce again"),
        (RUNS_ON, None, 99, replace(RESUMED, missing=frozenset({Work.COMMIT})), AuditVerdict.FAILED, "did not continue to commit offsets"),
        (RUNS_ON, None, 99, None, AuditVerdict.NOT_APPLICABLE, "no request"),
    ],
)
def test_a_run_is_judged(
    baseline: Run, status: int | None, worked_s: float, strike: Injection | None, verdict: AuditVerdict, words: str
) -> None:
    case = judge(FAULT["killed-leader"], Run(status=status, duration_s=worked_s + 1, worked_s=worked_s, strike=strike), baseline)
    assert case.verdict is verdict and words in case.text
    assert case.recovery_s == (1.5 if verdict is AuditVerdict.RECOVERED else None)


@pytest.mark.parametrize(("status", "verdict"), [(1, AuditVerdict.STOPPED), (0, AuditVerdict.FAILED)])
def test_a_fenced_producer_may_stop_but_not_claim_success(status: int, verdict: AuditVerdict) -> None:
    run = replace(ENDS, status=status, strike=replace(NOT_RESUMED, work=Work.TRANSACTION))
    assert judge(FAULT["fenced-producer"], run, ENDS).verdict is verdict


@pytest.mark.parametrize(
    ("run", "words"),
    [
        (replace(ENDS, has_connected=False, status=1), "never connected, and exited with status 1"),
        (replace(ENDS, status=4), "fails even without a fault"),
        (replace(RUNS_ON, apis=frozenset()), "connected, but did not"),
    ],
)
def test_a_program_has_to_work_without_a_fault(run: Run, words: str) -> None:
    case = judge_baseline(run)
    assert case.verdict is AuditVerdict.FAILED and words in case.text


def test_a_fault_applies_only_to_operations_the_client_uses() -> None:
    assert [trigger_api(FAULT[name], ENDS) for name in ("lost-response", "failed-commit", "moved-leader")] == ["Produce", None, "Produce"]
    assert trigger_api(FAULT["lost-response"], replace(ENDS, has_acknowledged_produce=False)) is None


def test_no_character_breaks_a_report() -> None:
    odd = 'a\x00\x1b\ufffe\udc80]]><&"한'
    case = Case("lost-response", AuditVerdict.FAILED, odd, replace(ENDS, output=f"{odd}\r\nsecond"))
    report = Report(["run", odd], [case, Case("failed-commit", AuditVerdict.NOT_APPLICABLE, odd)], error=odd)
    shown = 'a\\x00\\x1b\\ufffe\\udc80]]><&"한'
    suite = ElementTree.fromstring(as_junit(report).encode())[0]
    assert [suite.get(name) for name in ("tests", "failures", "errors", "skipped")] == ["3", "1", "1", "1"]
    assert suite.find(".//failure").get("message") == shown and suite.findtext(".//system-err") == f"{shown}\nsecond"
    assert json.loads(as_json(report).encode())["cases"][0]["output"] == f"{odd}\r\nsecond"
    assert all(line.isprintable() for line in case_lines(case, []))
