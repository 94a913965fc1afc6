"""Tests for elections and resignations."""

from collections.abc import Mapping
from typing import Any

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.raft import VALID_NEXT, RaftState
from kafkalab.engine.raft.states import CandidateState, LeaderState, ProspectiveState, ResignedState, UnattachedState
from kafkalab.engine.raft.voters import Voter, VoterKey, VoterSet
from kafkalab.engine.telemetry.elections import VotesRequested
from kafkalab.engine.telemetry.events import QuorumLeaderElected, RaftStateChanged, VoteAnswered
from kafkalab.engine.telemetry.levels import LEVEL_INTERVAL_MS, QuorumKey, QuorumLevel
from tests.unit.engine.raft.simulation import World

SEEDS = range(20)
THREE_VOTERS = VoterSet(Voter(key=VoterKey(node_id)) for node_id in (1, 2, 3))


def test_a_new_quorum_elects_a_leader_within_200_ms() -> None:
    for seed in SEEDS:
        world = World(seed=seed)
        world.start()
        assert world.run_until(lambda world=world: world.leader() is not None) < 200, f"seed {seed}"  # type: ignore[misc]


def test_a_single_voter_leads_and_commits_at_once() -> None:
    world = World(voters=1)
    world.start()
    world.run(0)
    assert world.elect().epoch == 1
    world.append(b"a")
    assert world.acknowledged == [], "the callback does not come from within the append"
    world.run(0)
    assert world.acknowledged == [b"a"]


def test_a_killed_leader_is_replaced_within_3_seconds() -> None:
    for seed in SEEDS:
        world = World(seed=seed)
        world.start()
        gone = world.elect().node_id
        world.run(1_000)
        world.kill(gone)
        assert world.run_until(lambda world=world: world.leader() is not None) < 3_000, f"seed {seed}"  # type: ignore[misc]


def test_a_leader_that_shuts_down_is_replaced_within_50_ms() -> None:
    for seed in SEEDS:
        world = World(seed=seed)
        world.start()
        gone = world.elect()
        world.run(1_000)
        done: list[bool] = []
        gone.shutdown(lambda done=done: done.append(True))  # type: ignore[misc]
        assert done == [], "the callback does not come from within the call"
        assert world.run_until(lambda world=world: world.leader() is not None) < 50, f"seed {seed}"  # type: ignore[misc]
        world.run_until(lambda done=done: bool(done))  # type: ignore[misc]


def test_the_shutdown_of_a_follower_causes_no_election() -> None:
    world = World()
    world.start()
    leader = world.elect()
    world.run(100)
    follower = next(node for node in world.nodes.values() if not node.is_leader)
    done: list[bool] = []
    follower.shutdown(lambda: done.append(True))
    world.run(5_000)
    assert done and world.leader() is leader and leader.epoch == 1


def test_a_member_sends_nothing_after_its_shutdown() -> None:
    world = World()
    world.start()
    world.elect()
    world.run(100)
    follower = next(node for node in world.nodes.values() if not node.is_leader)
    follower.shutdown(lambda: None)
    world.sent.clear()
    world.run(5_000)
    assert follower.node_id not in {source for source, _, _ in world.sent}


def test_a_leader_steps_down_when_the_response_to_its_announcement_has_a_newer_epoch() -> None:
    world = World()

    def report_epoch_7(answerer: int, asker: int, api_key: ApiKey, body: Mapping[str, Any]) -> Mapping[str, Any]:
        if api_key is ApiKey.BEGIN_QUORUM_EPOCH:
            body["topics"][0]["partitions"][0] |= {"error_code": Errors.FENCED_LEADER_EPOCH, "leader_id": -1, "leader_epoch": 7}
        return body

    world.tamper = report_epoch_7
    world.start()
    world.run_until(lambda: bool(world.leaders))
    leader = world.nodes[world.leaders[1]]
    world.run_until(lambda: not leader.is_leader, 100)
    assert leader.epoch == 7


def test_a_rejected_candidate_backs_off_before_its_next_attempt() -> None:
    world = World(voters=2)

    def reject_votes(answerer: int, asker: int, api_key: ApiKey, body: Mapping[str, Any]) -> Mapping[str, Any]:
        if api_key is ApiKey.VOTE and isinstance(world.nodes[asker].state, CandidateState):
            body["topics"][0]["partitions"][0]["vote_granted"] = False
        return body

    def loser_ids() -> list[int]:
        return [node_id for node_id, node in world.nodes.items() if isinstance(node.state, CandidateState) and node.state.is_lost]

    world.tamper = reject_votes
    world.start()
    world.run_until(lambda: bool(loser_ids()), 200)
    loser = world.nodes[loser_ids()[0]]
    assert world.run_until(lambda: isinstance(loser.state, ProspectiveState)) >= world.config.retry_backoff_ms
    assert loser.state.retries == 1, "the next backoff may be longer"


def test_a_follower_returns_to_a_leader_that_another_voter_can_still_reach() -> None:
    world = World()
    world.start()
    leader = world.elect()
    world.run(500)
    follower = next(node for node in world.nodes.values() if not node.is_leader)
    world.cut |= {(follower.node_id, leader.node_id), (leader.node_id, follower.node_id)}
    world.run_until(lambda: isinstance(follower.state, ProspectiveState))
    pre_vote = follower.state
    world.run_until(lambda: follower.state is not pre_vote)
    assert follower.state.kind is RaftState.FOLLOWER
    assert follower.leader_id == leader.node_id


def test_an_isolated_leader_resigns_and_is_replaced() -> None:
    world = World()
    world.start()
    old = world.elect()
    world.run(500)
    world.isolate(old.node_id)
    world.run_until(lambda: not old.is_leader, 3_600)
    resigned = [e for e in world.sink.of(RaftStateChanged) if e.new_state == "resigned"]
    assert resigned[0].cause == "no fetch requests from a majority of the controllers for 3000 ms"
    world.run_until(lambda: world.leader() is not None and world.leader() is not old)
    world.heal()
    world.run(3_000)
    new = world.elect()
    assert {node.leader_id for node in world.nodes.values()} == {new.node_id}


def test_the_return_of_an_isolated_member_causes_no_election() -> None:
    world = World()
    world.start()
    leader = world.elect()
    world.run(500)
    isolated = next(voter_id for voter_id in world.voter_ids if voter_id != leader.node_id)
    world.isolate(isolated)
    world.run(20_000)
    assert world.nodes[isolated].epoch == 1, "pre-votes do not change the epoch"
    world.heal()
    world.run(5_000)
    assert world.leader() is leader and leader.epoch == 1
    assert world.nodes[isolated].leader_id == leader.node_id


def test_a_minority_commits_nothing() -> None:
    world = World()
    world.start()
    leader = world.elect()
    world.run(500)
    for node_id in world.voter_ids:
        if node_id != leader.node_id:
            world.kill(node_id)
    world.append(b"lost or not")
    world.run(10_000)
    assert world.acknowledged == []
    assert not leader.is_leader


def test_a_restarted_quorum_delivers_all_committed_records_again() -> None:
    world = World(observers=1)
    world.start()
    world.elect()
    for index in range(20):
        world.append(b"%d" % index)
        world.run(20)
    acknowledged = list(world.acknowledged)
    assert len(acknowledged) == 20
    for node_id in list(world.nodes):
        world.kill(node_id, power_cut=True)
    world.start()
    assert world.run_until(lambda: world.leader() is not None) < 500
    world.run(1_000)
    for recorder in world.recorders.values():
        assert recorder.values == acknowledged


def test_a_voter_with_the_longest_log_wins_the_election() -> None:
    world = World()
    world.start()
    leader = world.elect()
    world.run(500)
    behind = next(voter_id for voter_id in world.voter_ids if voter_id != leader.node_id)
    world.isolate(behind)
    world.append(b"a")
    world.run(100)
    assert world.acknowledged == [b"a"]
    world.kill(leader.node_id)
    world.heal()
    assert world.run_until(lambda: world.leader() is not None, 8_000) < 5_000
    assert world.elect().node_id != behind
    world.run(1_000)
    world.check_converged()


def test_elections_are_reported_to_telemetry() -> None:
    world = World()
    world.start()
    leader = world.elect()
    world.run(500)
    elected = world.sink.of(QuorumLeaderElected)
    assert [(e.node_id, e.epoch) for e in elected] == [(leader.node_id, 1)]
    assert leader.node_id in elected[0].votes and len(elected[0].votes) >= 2
    answered = world.sink.of(VoteAnswered)
    assert any(e.pre_vote and e.granted for e in answered) and any(not e.pre_vote and e.granted for e in answered)
    level = world.sink.levels[QuorumKey(leader.node_id)]
    assert level == QuorumLevel(
        state="leader", epoch=1, leader_id=leader.node_id, high_watermark=1, log_end_offset=1, voters=tuple(sorted(leader.voter_ids))
    )


def test_each_round_of_votes_is_reported() -> None:
    world = World()
    world.start()
    leader = world.elect()
    rounds = [(event.pre_vote, event.epoch) for event in world.sink.of(VotesRequested) if event.node_id == leader.node_id]
    assert rounds == [(True, 0), (False, 1)]


def test_a_commit_is_reported_even_if_it_comes_long_after_the_append() -> None:
    world = World()
    world.start()
    leader = world.elect()
    world.run(500)
    world.delay_ms = (4 * LEVEL_INTERVAL_MS, 4 * LEVEL_INTERVAL_MS)
    world.append(b"a")
    world.run_until(lambda: bool(world.acknowledged))
    world.run(LEVEL_INTERVAL_MS)
    assert world.sink.levels[QuorumKey(leader.node_id)].high_watermark == 2


def test_all_transitions_are_in_the_table() -> None:
    seen = set()
    for seed in SEEDS:
        world = World(seed=seed)
        world.start()
        world.elect()
        world.run(500)
        world.isolate(world.elect().node_id)
        world.run(9_000)
        world.heal()
        world.run(5_000)
        seen |= {(e.old_state, e.new_state) for e in world.sink.of(RaftStateChanged)}
    assert seen <= {(old.value, new.value) for old, many in VALID_NEXT.items() for new in many}
    assert set(VALID_NEXT) == set(RaftState)


def test_a_prospective_member_counts_the_latest_answer_of_each_voter() -> None:
    state = ProspectiveState(3, local_key=VoterKey(1), voters=frozenset({1, 2, 3}), leader_id=-1, voted_id=None, deadline_ms=0.0, retries=0)
    assert not state.is_won and not state.is_lost
    state.record(2, granted=False)
    state.record(3, granted=False)
    assert state.is_lost
    state.record(3, granted=True)
    assert state.is_won, "pre-votes are not binding: the latest answer counts"


def test_a_candidate_counts_the_first_answer_of_each_voter() -> None:
    state = CandidateState(3, local_key=VoterKey(1), voters=frozenset({1, 2, 3}), deadline_ms=0.0, retries=0, cause="")
    state.record(2, granted=False)
    state.record(2, granted=True)
    assert not state.is_won
    state.unreachable.add(3)
    assert state.is_lost
    state.record(3, granted=True)
    assert state.is_won


def test_an_unattached_voter_votes_once_per_epoch() -> None:
    fresh = UnattachedState(4, voted_id=None, deadline_ms=0.0)
    assert fresh.grants_vote(2, is_log_up_to_date=True, is_pre_vote=False)
    assert not fresh.grants_vote(2, is_log_up_to_date=False, is_pre_vote=False)
    voted = UnattachedState(4, voted_id=2, deadline_ms=0.0)
    assert voted.grants_vote(2, is_log_up_to_date=True, is_pre_vote=False)
    assert not voted.grants_vote(3, is_log_up_to_date=True, is_pre_vote=False)
    assert voted.grants_vote(3, is_log_up_to_date=True, is_pre_vote=True)


def test_a_resigned_leader_grants_only_pre_votes() -> None:
    resigned = ResignedState(4, local_key=VoterKey(1), others=(2, 3), preferred_successors=(), deadline_ms=0.0)
    assert not resigned.grants_vote(2, is_log_up_to_date=True, is_pre_vote=False)
    assert resigned.grants_vote(2, is_log_up_to_date=True, is_pre_vote=True)
    assert not resigned.grants_vote(2, is_log_up_to_date=False, is_pre_vote=True)


def test_records_of_earlier_epochs_are_not_committed_by_counting_replicas() -> None:
    state = LeaderState(4, local_key=VoterKey(1), voters=THREE_VOTERS, epoch_start_offset=10, now_ms=0.0)
    state.flushed_end_offset = 11
    state.voters[2].end_offset = 10
    assert state.committed_end() is None, "a majority has offsets 0 to 9, but they may still be overwritten"
    state.voters[2].end_offset = 11
    assert state.committed_end() == 11


def test_the_leader_counts_its_own_log_only_up_to_the_last_flush() -> None:
    state = LeaderState(4, local_key=VoterKey(1), voters=THREE_VOTERS, epoch_start_offset=0, now_ms=0.0)
    state.voters[2].end_offset = 5
    state.flushed_end_offset = 3
    assert state.committed_end() == 3
