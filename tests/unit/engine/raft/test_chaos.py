"""Tests that a quorum maintains its invariants under random faults, and that a deliberately injected bug violates them.

``KAFKALAB_RAFT_SEEDS`` sets the number of seeds. A failure reports its seed.
"""

import os
from collections.abc import Callable
from typing import Any

import pytest

from kafkalab.engine.raft import states
from tests.support.thorough import thorough
from tests.unit.engine.raft import simulation
from tests.unit.engine.raft.chaos import run_chaos

SEEDS = range(10)
MORE_SEEDS = range(10, int(os.environ.get("KAFKALAB_RAFT_SEEDS", "150")))
FAULTS_FOUND_WITHIN = 200


@pytest.mark.integration
@pytest.mark.parametrize("seeds", [SEEDS, thorough(MORE_SEEDS)], ids=["some", "many"])
def test_random_faults_break_no_invariant(seeds: range) -> None:
    committed = 0
    for seed in seeds:
        committed += len(run_chaos(seed).acknowledged)
    assert committed > len(seeds) * 5, "the quorum must commit records in spite of the faults"


def _vote_for_any_log(self: states.UnattachedState, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
    return is_pre_vote or self.voted_id in (None, candidate_id)


def _vote_for_every_candidate(self: states.UnattachedState, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
    return is_log_up_to_date


def _commit_a_single_copy(self: states.LeaderState) -> int | None:
    end = max(self.flushed_end_offset, *(progress.end_offset for progress in self.voters.values()), 0)
    return end if end > self.epoch_start_offset else None


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("target", "name", "fault"),
    [
        (states.UnattachedState, "grants_vote", _vote_for_any_log),
        (states.UnattachedState, "grants_vote", _vote_for_every_candidate),
        (states.LeaderState, "committed_end", _commit_a_single_copy),
        (simulation.FakeLog, "flush", lambda self, done: done(None)),
    ],
    ids=["votes for shorter logs", "votes twice", "commits a single copy", "does not flush"],
)
@pytest.mark.expects_warnings
def test_planted_bugs_are_found(monkeypatch: pytest.MonkeyPatch, target: type, name: str, fault: Callable[..., Any]) -> None:
    monkeypatch.setattr(target, name, fault)
    with pytest.raises(AssertionError):
        for seed in range(FAULTS_FOUND_WITHIN):
            run_chaos(seed)


@pytest.mark.expects_warnings
def test_a_leader_that_ignores_divergence_is_found(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.engine.raft.fetch_server.divergence", lambda *_: None)
    with pytest.raises(AssertionError):
        for seed in range(FAULTS_FOUND_WITHIN):
            run_chaos(seed)
