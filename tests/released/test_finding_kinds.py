"""Tests that the released kinds of finding still exist. Programs compare ``finding.kind`` with them, so an alias cannot replace one."""

from pathlib import Path

from kafkalab.analysis.findings.kinds import DIAGNOSES


def test_no_released_kind_is_missing() -> None:
    released = Path(__file__).with_name("finding-kinds.txt").read_text(encoding="utf-8").split()
    assert set(released) - {diagnosis.kind for diagnosis in DIAGNOSES} == set()
