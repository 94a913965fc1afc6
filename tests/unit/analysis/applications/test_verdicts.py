"""Tests what makes a stall certain."""

from kafkalab.analysis.applications.pace import CommitCadence, Wait
from kafkalab.analysis.applications.verdicts import Stall, judge_stall

CERTAIN = Stall(doubt="")
MAY_BE_PAUSED = "It may have paused the partition."


def steady_rhythm():
    rhythm = CommitCadence()
    for number in range(3):
        rhythm.add(5_000, records=10, lag=0, now_ms=number * 5_000)
    return rhythm


def stalled_wait():
    return Wait(0, neglected_ms=20_000, full_ms=20_000, is_late=True, is_stalled=True)


def test_a_late_wait_is_a_stall_only_with_proof():
    late = [Wait(0, neglected_ms=8_000, is_late=True)]
    assert judge_stall(steady_rhythm(), late, has_proof=False) is None
    assert judge_stall(steady_rhythm(), late, has_proof=True) == CERTAIN


def test_proof_removes_a_doubt():
    assert judge_stall(steady_rhythm(), [stalled_wait()], has_proof=True, doubt=MAY_BE_PAUSED) == CERTAIN


def test_weaker_evidence_does_not_take_back_a_certain_stall():
    waits = [stalled_wait()]
    assert judge_stall(steady_rhythm(), waits, has_proof=False) == CERTAIN
    assert judge_stall(steady_rhythm(), waits, has_proof=False, doubt=MAY_BE_PAUSED) == CERTAIN


def test_a_stall_stays_certain_when_its_proof_is_gone():
    waits = [stalled_wait()]
    judge_stall(CommitCadence(), waits, has_proof=True)
    assert judge_stall(CommitCadence(), waits, has_proof=False) == CERTAIN


def test_judging_again_does_not_remove_a_doubt():
    waits = [stalled_wait()]
    judge_stall(steady_rhythm(), waits, has_proof=False, doubt=MAY_BE_PAUSED)
    assert judge_stall(steady_rhythm(), waits, has_proof=False, doubt=MAY_BE_PAUSED) == Stall(MAY_BE_PAUSED)
