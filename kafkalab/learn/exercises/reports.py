"""Formats the result of a check as JSON and as JUnit XML."""

import json
import re
from typing import Any, Final

from kafkalab.analysis.junit import JUnitCase, Outcome, junit_xml
from kafkalab.analysis.masking import masked
from kafkalab.common.texts import joined
from kafkalab.learn.exercises.results import CaseResult, CaseState, CheckResult, Failure

JSON_FORMAT: Final = 1
_OUTCOMES: Final[dict[CaseState, Outcome]] = {"passed": "passed", "failed": "failure"}
_START: Final = re.compile(rb'\{\s+"format": \d+,\s+"exercise": |<\?xml [^>]*>\s+<testsuites>\s+<testsuite name="kafkalab exercise ')


def as_json(result: CheckResult) -> str:
    result = masked(result, result.secrets)
    report = {
        "format": JSON_FORMAT,
        "exercise": result.exercise,
        "command": result.command,
        "seed": result.seed,
        "passed": result.has_passed,
        "error": result.error or None,
        "cases": [_case_fields(case) for case in result.cases],
    }
    return json.dumps(report, indent=2) + "\n"


def as_junit(result: CheckResult) -> str:
    result = masked(result, result.secrets)
    cases = [
        JUnitCase(
            name=case.name,
            outcome=_OUTCOMES.get(case.state, "skipped"),
            message="" if case.failure is None else joined((case.failure.problem, case.failure.cause.text), " "),
            duration_s=case.duration_s,
            properties={"seed": result.seed},
            details=f"{case.title}\n{case.fault}",
            output=case.output,
        )
        for case in result.cases
    ]
    if result.error:
        cases.append(JUnitCase(name="check", outcome="error", message=result.error))
    return junit_xml(f"kafkalab exercise {result.exercise}", f"kafkalab.exercise.{result.exercise}", cases)


def is_report(head: bytes) -> bool:
    """Whether a file that starts with these bytes is the result of a check."""
    return _START.match(head) is not None


def _case_fields(case: CaseResult) -> dict[str, Any]:
    return {
        "name": case.name,
        "title": case.title,
        "state": case.state,
        "duration_s": round(case.duration_s, 3),
        "fault": case.fault or None,
        "failure": None if case.failure is None else _failure_fields(case.failure),
        "note": case.note or None,
        "output": case.output,
    }


def _failure_fields(failure: Failure) -> dict[str, Any]:
    return {
        "kind": failure.kind,
        "problem": failure.problem,
        "cause": failure.cause.text,
        "cause_code": failure.cause.code,
        "records": failure.labels,
        "lesson": failure.lesson or None,
        "recording": None if failure.recording is None else str(failure.recording),
    }
