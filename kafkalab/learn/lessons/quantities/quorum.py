"""Provides lessons with information about the controller quorum and its elections."""

from kafkalab.engine.telemetry.events import QuorumLeaderElected, VoteAnswered
from kafkalab.engine.telemetry.levels import QuorumKey, QuorumLevel
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity


def _members(facts: Facts) -> dict[int, QuorumLevel]:
    """Return the quorum state reported by each running node, keyed by node id."""
    return {key.node_id: level for key, level in facts.view.of(QuorumKey).items()}


def _voters(facts: Facts) -> tuple[int, ...]:
    """Return the voter set reported by the node with the longest metadata log."""
    longest = max(_members(facts).values(), key=lambda member: (member.log_end_offset, len(member.voters)), default=None)
    return () if longest is None else longest.voters


@quantity("quorum-state", "NODE", words=("unattached", "voted", "prospective", "candidate", "leader", "follower", "resigned", "observer"))
def quorum_state(facts: Facts, node_id: int) -> Value:
    """The role of a running node in the quorum."""
    return None if (member := _members(facts).get(node_id)) is None else member.state


@quantity("standby-controller", "[NUMBER]")
def standby_controller(facts: Facts, number: int = 1) -> Value:
    """The nth running voter, not counting the active controller."""
    others = sorted(set(_voters(facts)) & set(_members(facts)) - {facts.snapshot.controller})
    return others[number - 1] if 0 < number <= len(others) else None


@quantity("voters")
def voters(facts: Facts) -> Value:
    """The number of voters in the quorum, including any that are down."""
    return len(_voters(facts)) or None


@quantity("voters-in-sync")
def voters_in_sync(facts: Facts) -> Value:
    """The number of voters that follow the active controller and have caught up to its high watermark. Includes the active controller."""
    members = _members(facts)
    if (leader := members.get(facts.snapshot.controller)) is None or leader.high_watermark < 0:
        return 0
    return sum(
        (member.leader_id, member.epoch) == (leader.leader_id, leader.epoch) and member.log_end_offset >= leader.high_watermark
        for node_id, member in members.items()
        if node_id in leader.voters
    )


def _split_epochs(facts: Facts) -> list[int]:
    """Return the epochs in which two candidates rejected each other's vote requests and no leader was elected."""
    refusals: set[tuple[int, int, int]] = set()  # epoch, voter, candidate
    won: set[int] = set()
    for event in facts.events:
        if isinstance(event, VoteAnswered) and not event.granted and not event.pre_vote:
            refusals.add((event.epoch, event.node_id, event.candidate_id))
        elif isinstance(event, QuorumLeaderElected):
            won.add(event.epoch)
    return sorted({epoch for epoch, voter, candidate in refusals if (epoch, candidate, voter) in refusals} - won)


@quantity("split-votes")
def split_votes(facts: Facts) -> Value:
    """The number of elections that ended in a split vote."""
    return len(_split_epochs(facts))


@quantity("split-epoch")
def split_epoch(facts: Facts) -> Value:
    """The epoch of the most recent split vote."""
    return max(_split_epochs(facts), default=None)
