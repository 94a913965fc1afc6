"""Tests for the UI model of the quorum."""

from kafkalab.ui.model.core.entities import Quorum, QuorumMember


def test_a_voter_that_is_down_is_counted_and_one_that_was_removed_is_not() -> None:
    members = {voter_id: QuorumMember(voter_id, "follower", log_end_offset=9, voters=(101, 102, 103)) for voter_id in (102, 103)}
    assert Quorum(members=members).voter_count == 3
    members[103] = QuorumMember(103, "leader", log_end_offset=10, voters=(102, 103))
    assert Quorum(members=members).voter_count == 2
