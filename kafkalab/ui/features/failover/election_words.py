"""The sentences and captions of the controller election diagram."""

from collections.abc import Mapping

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.elections import VoteCounted
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.election_steps import ElectionStepKind, Message, Seat, Step, Tally
from kafkalab.ui.model.core.states import NODE_SIGNS


def step_sentence(step: Step) -> str:
    """Say in one sentence what happened in a step."""
    seat = step.seats[step.actor]
    match step.event:
        case ev.VoteAnswered() as answer:
            return _answered(answer, seat)
        case VoteCounted() as count if seat.tally is not None:
            return _counted(count, seat.tally, step.seats)
        case ev.QuorumLeaderElected():
            text = tr("{id} has a majority and becomes the leader of epoch {epoch}: the active controller.")
        case ev.RaftStateChanged(old_state="prospective") as change if step.happening is ElectionStepKind.FOLLOWED:
            return tr("{id} gives up its pre-vote, and waits to hear from {leader}.").format(id=step.actor, leader=change.leader_id)
        case ev.RaftStateChanged() as change if step.happening is ElectionStepKind.FOLLOWED:
            return tr("{id} now follows {leader}, the leader of epoch {epoch}.").format(
                id=step.actor, leader=change.leader_id, epoch=seat.epoch
            )
        case ev.RaftStateChanged() as change if step.happening is ElectionStepKind.RESIGNED:
            return tr("{id} resigns as the leader: {cause}.").format(id=step.actor, cause=tr_message(change.cause))
        case ev.RaftStateChanged() as change if seat.role == "prospective" and seat.tally is None:
            # The only voter, and the successor that a resigning leader names, skip the pre-vote.
            return tr("{id} starts an election: {cause}.").format(id=step.actor, cause=tr_message(change.cause))
        case ev.RaftStateChanged() as change if seat.role == "prospective":
            return tr("{id} asks whether it could win an election (a pre-vote): {cause}.").format(
                id=step.actor, cause=tr_message(change.cause)
            )
        case None if step.happening is ElectionStepKind.SILENCE:
            text = tr("{id} hears nothing from the leader, so its timer runs down.")
        case None:
            return _away(seat)
        case _ if seat.role == "candidate" and len(step.seats) == 1:
            text = tr("{id} becomes a candidate for epoch {epoch}, and votes for itself.")
        case _ if seat.role == "candidate":
            text = tr("{id} becomes a candidate for epoch {epoch}, votes for itself and asks the others for their votes.")
        case _:
            text = tr("The timer of {id} expired without a majority of pre-votes, so it asks again.")
    return text.format(id=step.actor, epoch=seat.epoch)


def _away(seat: Seat) -> str:
    text = (
        tr("{id}, the leader of epoch {epoch}, no longer responds ({state}).")
        if seat.role == "leader"
        else tr("{id} can no longer vote ({state}).")
    )
    return text.format(id=seat.node_id, epoch=seat.epoch, state=NODE_SIGNS[seat.state].word)


def _answered(answer: ev.VoteAnswered, voter: Seat) -> str:
    if answer.granted:
        text = (
            tr("{id} would vote for {candidate}, and grants its pre-vote.")
            if answer.pre_vote
            else tr("{id} gives {candidate} its only vote in epoch {epoch}.")
        )
    elif answer.refusal == "log":
        text = tr("{id} rejects {candidate}, whose metadata log is behind its own.")
    elif answer.refusal == "voted":
        text = tr("{id} rejects {candidate}, because it has already voted in epoch {epoch}.")
    elif answer.refusal == "leader" and voter.role == "leader":
        text = tr("{id} rejects {candidate}, because it is the leader itself.")
    elif answer.refusal == "leader":
        text = tr("{id} rejects {candidate}, because it has not given up on its leader yet.")
    else:
        text = tr("{id} rejects {candidate}.")
    return text.format(id=answer.node_id, candidate=answer.candidate_id, epoch=answer.epoch)


def _counted(count: VoteCounted, tally: Tally, seats: Mapping[int, Seat]) -> str:
    voter = seats.get(count.voter_id)
    if len(tally.granted) >= tally.needed:
        text = tr("The yes from {voter} arrives, and gives {id} a majority: {count} of {voters}.")
    elif count.granted:
        text = tr("The yes from {voter} arrives: {id} has {count} of {voters}, and needs {needed}.")
    elif not count.pre_vote and voter is not None and (voter.role, voter.epoch) == ("candidate", count.epoch):
        text = tr("The vote is split: {voter} is a candidate too, so {id} stays at {count} of {voters}, and needs {needed}.")
    else:
        text = tr("The no from {voter} arrives: {id} stays at {count} of {voters}, and needs {needed}.")
    return text.format(id=count.node_id, voter=count.voter_id, count=len(tally.granted), voters=tally.voters, needed=tally.needed)


def current_sentence(seats: Mapping[int, Seat], leader_id: int, last: Step | None, *, is_settled: bool) -> str:
    """Describe the quorum as it is now."""
    voters = [seat for seat in seats.values() if seat.role != "observer"]
    running, needed = sum(not seat.is_away for seat in voters), len(voters) // 2 + 1
    if running < needed:
        text = tr("No majority: {running} of {voters} controllers can vote, and a leader needs {needed}.")
        return text.format(running=running, voters=len(voters), needed=needed)
    if last is not None and not is_settled:
        return step_sentence(last)
    if leader_id not in seats:
        return tr("There is no active controller.")
    if len(voters) == 1:
        return tr("{id} is the only controller, so its own vote is a majority.").format(id=leader_id)
    return tr("{id} is the active controller. A follower that stops hearing from it starts an election.").format(id=leader_id)


def seat_caption(seat: Seat) -> str:
    """What a controller has done in its epoch."""
    if seat.role == "leader":
        return tr("leader of epoch {epoch}").format(epoch=seat.epoch)
    if seat.voted_for >= 0:
        return tr("voted for {id} in epoch {epoch}").format(id=seat.voted_for, epoch=seat.epoch)
    return tr("epoch {epoch}").format(epoch=seat.epoch) if seat.epoch >= 0 else ""


def timer_caption(seat: Seat, at_ms: float) -> str:
    """The time that a controller's timer has left."""
    if seat.timer is None:
        return ""
    text = tr("random backoff: {seconds} s") if seat.timer.kind == "backoff" else tr("timeout in {seconds} s")
    return text.format(seconds=f"{max(seat.timer.deadline_ms - max(at_ms, seat.timer.started_ms), 0.0) / 1000:.2f}")


def tally_caption(tally: Tally) -> str:
    """The count against the majority."""
    text = tr("{count} of {voters} pre-votes; needs {needed}") if tally.pre_vote else tr("{count} of {voters} votes; needs {needed}")
    return text.format(count=len(tally.granted), voters=tally.voters, needed=tally.needed)


def message_label(message: Message) -> str:
    """The label on a message's arrow."""
    if message.granted is None:
        return tr("Pre-vote?") if message.pre_vote else tr("Vote for {id}?").format(id=message.sender)
    return f"✓ {tr('Yes')}" if message.granted else f"✕ {tr('No')}"
