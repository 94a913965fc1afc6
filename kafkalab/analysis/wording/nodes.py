"""Messages for node, machine and quorum events."""

import logging
from typing import Final

from kafkalab.analysis.telemetry.membership import NodeRemoved
from kafkalab.analysis.telemetry.sleep import ClockSetBack, ComputerSlept
from kafkalab.analysis.telemetry.starvation import SUSPENSION_MS, StarvationBegan, StarvationEnded
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.elections import ElectionTimerChanged, VoteCounted, VotesRequested
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words


def _started(event: ev.NodeStarted, say: Voice) -> Words:
    pid = say.tr("process {pid}").format(pid=event.pid) if event.pid > 0 else ""
    return Words(say.tr("{name} started").format(name=say.node(event.node_id)), event.address, pid)


def _absent(event: ev.BrokersAbsent, say: Voice) -> Words:
    text = say.tr("broker {names} was not started") if len(event.broker_ids) == 1 else say.tr("brokers {names} were not started")
    return Words(text.format(names=say.names([str(broker_id) for broker_id in event.broker_ids])), say.message(event.cost))


def _stopped(event: ev.NodeStopped, say: Voice) -> Words:
    return Words(say.tr("{name} stopped").format(name=say.node(event.node_id)), say.by(event.cause), say.tr("controlled shutdown"))


def _removed(event: NodeRemoved, say: Voice) -> Words:
    return Words(say.tr("node {id} removed from the cluster").format(id=event.node_id))


def _killed(event: ev.NodeKilled, say: Voice) -> Words:
    return Words(say.tr("{node} killed").format(node=say.node(event.node_id)), say.by(event.cause))


def _exit_log_level(event: ev.NodeKilled | ev.NodeStopped) -> int:
    return logging.INFO if event.signal_number is None else logging.WARNING


def _crashed(event: ev.NodeCrashed, say: Voice) -> Words:
    return Words(say.tr("{node} crashed").format(node=say.node(event.node_id)), say.message(event.cause))


def _paused(event: ev.NodePaused, say: Voice) -> Words:
    return Words(say.tr("{name} paused").format(name=say.node(event.node_id)), say.by(event.cause))


def _resumed(event: ev.NodeResumed, say: Voice) -> Words:
    return Words(say.tr("{name} resumed").format(name=say.node(event.node_id)), say.by(event.cause))


def _registered(event: ev.BrokerRegistered, say: Voice) -> Words:
    epoch = say.tr("broker epoch {count}").format(count=say.number(event.broker_epoch))
    return Words(say.tr("{name} registered").format(name=say.node(event.broker_id)), epoch)


def _fenced(event: ev.BrokerFenced, say: Voice) -> Words:
    controller = say.node(event.node_id) if event.node_id >= 0 else ""
    return Words(say.tr("{name} fenced").format(name=say.node(event.broker_id)), say.by(controller), say.message(event.cause))


def _unfenced(event: ev.BrokerUnfenced, say: Voice) -> Words:
    detail = say.tr("unfenced by {node}").format(node=say.node(event.node_id)) if event.node_id >= 0 else say.tr("unfenced")
    return Words(say.tr("{name} online").format(name=say.node(event.broker_id)), detail)


def _raft_state_changed(event: ev.RaftStateChanged, say: Voice) -> Words:
    states = " → ".join(map(say.tr, dict.fromkeys((event.old_state, event.new_state))))
    headline = say.tr("{name} {states}, epoch {epoch}").format(name=say.node(event.node_id), states=states, epoch=event.epoch)
    return Words(headline, say.message(event.cause))


def vote_answered(event: ev.VoteAnswered, say: Voice, voters: str = "") -> Words:
    """Describe the response to a vote or pre-vote request.

    :param voters: all voters that gave this response, if there are several.
    """
    if not event.granted:
        text = say.tr("{voters} voted against {candidate}, epoch {epoch}")
    elif event.pre_vote:
        text = say.tr("{voters} granted a pre-vote to {candidate}, epoch {epoch}")
    else:
        text = say.tr("{voters} voted for {candidate}, epoch {epoch}")
    headline = text.format(voters=voters or event.node_id, candidate=event.candidate_id, epoch=event.epoch)
    return Words(headline, say.tr("pre-vote") if event.pre_vote else say.tr("vote"))


def _election_timer_changed(event: ElectionTimerChanged, say: Voice) -> Words:
    if not event.kind:
        return Words(say.tr("{node} reaches the quorum leader again").format(node=say.node(event.node_id)))
    text = say.tr("the election timer of {node} expires in {span}")
    return Words(text.format(node=say.node(event.node_id), span=say.span(max(event.remaining_ms, 0.0))))


def _votes_requested(event: VotesRequested, say: Voice) -> Words:
    headline = say.tr("{node} requested votes, epoch {epoch}").format(node=say.node(event.node_id), epoch=event.epoch)
    return Words(headline, say.tr("pre-vote") if event.pre_vote else say.tr("vote"))


def _vote_counted(event: VoteCounted, say: Voice) -> Words:
    text = say.tr("{node} received the response of {voter}, epoch {epoch}")
    headline = text.format(node=say.node(event.node_id), voter=event.voter_id, epoch=event.epoch)
    return Words(headline, say.tr("pre-vote") if event.pre_vote else say.tr("vote"))


def _quorum_leader_elected(event: ev.QuorumLeaderElected, say: Voice) -> Words:
    votes = say.tr("votes from {votes}").format(votes=", ".join(map(str, event.votes))) if event.votes else ""
    headline = say.tr("{node} is the quorum leader, epoch {epoch}").format(node=say.node(event.node_id), epoch=event.epoch)
    return Words(headline, say.message(event.cause), votes)


def _starvation_started(event: StarvationBegan, say: Voice) -> Words:
    if event.wait_ms >= SUSPENSION_MS:
        text = say.tr("nodes did not run for {wait}, which can cause timeouts, elections and fenced brokers")
        return Words(say.tr("the cluster's process was suspended"), text.format(wait=say.span(event.wait_ms)))
    text = say.tr("nodes waited up to {wait} for CPU time, which can cause timeouts, elections and fenced brokers")
    return Words(say.tr("this machine is overloaded"), text.format(wait=say.span(event.wait_ms)))


def _starvation_ended(event: StarvationEnded, say: Voice) -> Words:
    detail = say.tr("the longest wait for CPU time was {wait}").format(wait=say.span(event.wait_ms))
    if event.wait_ms >= SUSPENSION_MS:
        return Words(say.tr("the cluster's process is running normally again"), detail)
    return Words(say.tr("this machine is no longer overloaded"), detail)


def _computer_slept(event: ComputerSlept, say: Voice) -> Words:
    headline = say.tr("the computer slept for {duration}").format(duration=say.long_span(event.duration_ms))
    if event.may_be_suspension:
        doubt = say.tr("inferred from the clock: KafkaLab may instead have been suspended")
    else:
        doubt = say.tr("inferred from the clock, which may instead have been set forward")
    return Words(headline, doubt, say.tr("this time does not count against any client"))


def _clock_set_back(event: ClockSetBack, say: Voice) -> Words:
    return Words(say.tr("the computer's clock was set back by {duration}").format(duration=say.long_span(event.duration_ms)))


WORDINGS: Final[Wordings] = {
    ev.NodeStarted: Wording(_started),
    ev.BrokersAbsent: Wording(_absent, logging.WARNING),
    ev.NodeStopped: Wording(_stopped, _exit_log_level),
    NodeRemoved: Wording(_removed),
    ev.NodeKilled: Wording(_killed, _exit_log_level),
    ev.NodeCrashed: Wording(_crashed, logging.ERROR),
    ev.NodePaused: Wording(_paused),
    ev.NodeResumed: Wording(_resumed),
    ev.BrokerRegistered: Wording(_registered),
    ev.BrokerFenced: Wording(_fenced),
    ev.BrokerUnfenced: Wording(_unfenced),
    # Log this at DEBUG level. The election has its own log line, which already includes the winner, the cause and the voters.
    ev.RaftStateChanged: Wording(_raft_state_changed, logging.DEBUG),
    ElectionTimerChanged: Wording(_election_timer_changed, logging.DEBUG),
    VotesRequested: Wording(_votes_requested, logging.DEBUG),
    ev.VoteAnswered: Wording(vote_answered, logging.DEBUG),
    VoteCounted: Wording(_vote_counted, logging.DEBUG),
    ev.QuorumLeaderElected: Wording(_quorum_leader_elected),
    StarvationBegan: Wording(_starvation_started, logging.WARNING),
    StarvationEnded: Wording(_starvation_ended),
    ComputerSlept: Wording(_computer_slept),
    ClockSetBack: Wording(_clock_set_back),
}
