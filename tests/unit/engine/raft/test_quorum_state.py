"""Tests for a member's state transitions: what is persisted, reported and rejected."""

import pytest

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.raft import ElectionState, RaftState
from kafkalab.engine.raft.states import FollowerState, ResignedState, UnattachedState
from kafkalab.engine.raft.voters import VoterKey
from tests.unit.engine.raft.lone_member import LoneMember
from tests.unit.engine.raft.memory_store import MemoryQuorumStateStore


class ReadOnlyStore(MemoryQuorumStateStore):
    """A store on a read-only disk."""

    def write(self, state: ElectionState) -> None:
        raise StorageError("read-only")


def test_a_transition_is_persisted_before_it_is_reported() -> None:
    member = LoneMember()
    quorum = member.quorum
    quorum.restore()
    quorum.transition_to_unattached(3, "it votes", voted=VoterKey(102))
    assert member.store.read() == ElectionState(3, -1, 102)
    quorum.maybe_transition(102, 3, "elected")
    assert member.store.read() == ElectionState(3, 102, 102)
    assert [(old.kind, new.kind, cause) for old, new, cause in member.transitions] == [
        (RaftState.UNATTACHED, RaftState.UNATTACHED, "it votes"),
        (RaftState.UNATTACHED, RaftState.FOLLOWER, "elected"),
    ]
    assert quorum.leader_address == ("127.0.0.1", 9_102)


def test_a_transition_that_cannot_be_persisted_does_not_happen() -> None:
    member = LoneMember(store=ReadOnlyStore(ElectionState(2, 102)))
    quorum = member.quorum
    quorum.restore()
    with pytest.raises(ApiError, match="KAFKA_STORAGE_ERROR"):
        quorum.transition_to_unattached(3, "a newer epoch")
    assert (quorum.epoch, quorum.leader_id) == (2, 102)
    assert member.transitions == [] and member.failures == ["read-only"]


@pytest.mark.parametrize(
    ("election", "kind"),
    [
        (ElectionState(4, 101, 101), ResignedState),
        (ElectionState(4, 102, 101), FollowerState),
        (ElectionState(4, -1, 102), UnattachedState),
        (ElectionState(4, 999), UnattachedState),
        (None, UnattachedState),
    ],
    ids=["was the leader", "was a follower", "had voted", "followed a stranger", "is new"],
)
def test_a_member_continues_from_its_persisted_state(election: ElectionState | None, kind: type) -> None:
    member = LoneMember(store=MemoryQuorumStateStore(election))
    member.quorum.restore()
    state = member.quorum.state
    assert isinstance(state, kind)
    expected = election or ElectionState()
    assert state.epoch == expected.epoch
    assert state.voted_id == expected.voted_id
    assert member.transitions == []


def test_a_newer_epoch_alone_does_not_extend_the_wait_for_a_leader() -> None:
    """Otherwise a candidate that can never win would keep the others from starting an election."""
    member = LoneMember()
    quorum = member.quorum
    quorum.restore()
    waiting = quorum.state
    assert isinstance(waiting, UnattachedState)
    quorum.transition_to_unattached(7, "a candidate started an election that it cannot win")
    longer = quorum.state
    assert isinstance(longer, UnattachedState) and (longer.epoch, longer.deadline_ms) == (7, waiting.deadline_ms)
    quorum.transition_to_unattached(7, "it votes", voted=VoterKey(102))
    voted = quorum.state
    assert isinstance(voted, UnattachedState) and voted.deadline_ms != waiting.deadline_ms


def test_a_vote_is_not_changed_within_an_epoch() -> None:
    quorum = LoneMember().quorum
    quorum.restore()
    quorum.transition_to_unattached(1, "it votes", voted=VoterKey(102))
    with pytest.raises(AssertionError, match="a vote is never changed"):
        quorum.transition_to_unattached(1, "it votes again", voted=VoterKey(103))


@pytest.mark.expects_warnings
def test_an_epoch_has_one_leader() -> None:
    quorum = LoneMember().quorum
    quorum.restore()
    quorum.maybe_transition(102, 5, "elected")
    quorum.maybe_transition(103, 5, "a member that is wrong")
    quorum.maybe_transition(103, 4, "an old response")
    assert (quorum.epoch, quorum.leader_id) == (5, 102)


def test_the_high_watermark_never_decreases() -> None:
    member = LoneMember()
    quorum = member.quorum
    quorum.advance_high_watermark(0)
    quorum.advance_high_watermark(-1)
    quorum.advance_high_watermark(0)
    assert quorum.high_watermark == 0 and member.high_watermarks == [0]
    with pytest.raises(AssertionError, match="beyond the log"):
        quorum.advance_high_watermark(1)
