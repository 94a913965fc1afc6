"""Turns the controllers' election events into steps. Each step holds the roles, timers, messages and vote counts just after one event."""

from collections import deque
from collections.abc import Mapping
from enum import Enum, auto
from typing import Final, NamedTuple

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.elections import ElectionTimerChanged, VoteCounted, VotesRequested
from kafkalab.ui.model.core.entities import Node, Quorum
from kafkalab.ui.model.core.states import DOWN_STATES, NodeState

STEPS_MAX: Final = 200
AWAY_STATES: Final = frozenset({*DOWN_STATES, NodeState.PAUSED})


class Timer(NamedTuple):
    """The timer that makes a controller start an election."""

    kind: str
    started_ms: float
    deadline_ms: float

    def share_left(self, at_ms: float) -> float:
        """The fraction of the timeout that remains."""
        return min(max((self.deadline_ms - at_ms) / max(self.deadline_ms - self.started_ms, 1.0), 0.0), 1.0)


class Tally(NamedTuple):
    """The responses that a controller has received in one round, including its own vote."""

    epoch: int
    pre_vote: bool
    voters: int
    granted: frozenset[int]
    rejected: frozenset[int] = frozenset()

    @property
    def needed(self) -> int:
        """The size of a majority."""
        return self.voters // 2 + 1


class Seat(NamedTuple):
    """One controller, as it reported itself."""

    node_id: int
    state: NodeState
    role: str = ""  # the Raft state; empty if unknown
    epoch: int = -1
    timer: Timer | None = None
    tally: Tally | None = None
    voted_for: int = -1

    @property
    def is_away(self) -> bool:
        """Whether the controller is down or paused."""
        return self.state in AWAY_STATES


class Message(NamedTuple):
    """A vote request, or the response to one."""

    sender: int
    receiver: int
    pre_vote: bool
    granted: bool | None = None  # None for a request
    has_arrived: bool = False

    @property
    def candidate(self) -> int:
        """The controller that asked."""
        return self.sender if self.granted is None else self.receiver


class ElectionStepKind(Enum):
    """What a step is about."""

    AWAY = auto()
    SILENCE = auto()
    RESIGNED = auto()
    ASKED = auto()
    ASKED_AGAIN = auto()
    ANSWERED = auto()
    COUNTED = auto()
    ELECTED = auto()
    FOLLOWED = auto()


class Step(NamedTuple):
    """The quorum just after the controller ``actor`` did something."""

    number: int
    election: int  # the number of the step with which this election began
    at_ms: float
    happening: ElectionStepKind
    actor: int
    event: ev.Event | None
    seats: Mapping[int, Seat]
    messages: tuple[Message, ...]


class ElectionSteps:
    """The most recent steps of the quorum's elections. Recordings from earlier versions have no timers, requests or counts."""

    def __init__(self, quorum: Quorum, nodes: Mapping[int, Node]) -> None:
        self._quorum = quorum
        self._nodes = nodes
        self.steps: Final[deque[Step]] = deque(maxlen=STEPS_MAX)
        self.is_settled = True
        """Whether the last election is over."""
        self._seats: dict[int, Seat] = {}
        self._messages: dict[tuple[int, int], Message] = {}  # the last message in each direction
        self._open_steps: dict[int, int] = {}  # for each controller, the step to which its next timer and requests belong

    def clear(self) -> None:
        """Forget everything."""
        self.steps.clear()
        self._seats.clear()
        self._messages.clear()
        self._open_steps.clear()
        self.is_settled = True

    def seats(self) -> dict[int, Seat]:
        """The controllers' current state, sorted by id."""
        known = {node_id for node_id, node in self._nodes.items() if node.is_controller or node_id in self._seats}
        return {node_id: self._seat(node_id) for node_id in sorted(known)}

    def messages(self) -> tuple[Message, ...]:
        """The messages of the election that is under way."""
        return () if self.is_settled else tuple(self._messages.values())

    def _seat(self, node_id: int) -> Seat:
        node, member = self._nodes.get(node_id), self._quorum.members.get(node_id)
        state = NodeState.STARTING if node is None else node.state
        seat = self._seats.get(node_id, Seat(node_id, state))._replace(state=state)
        # A controller reports no transition when it restores its state, or when it stops being a voter.
        if member is not None and (not seat.role or member.is_observer):
            return Seat(node_id, state, member.state, member.epoch, seat.timer)
        return seat

    def node_changed(self, node: Node, at_ms: float) -> None:
        """Handle a controller that went away or came back."""
        seat = self._seat(node.node_id)
        if not seat.is_away:
            if node.node_id in self._seats and self._seats[node.node_id].state in DOWN_STATES:
                del self._seats[node.node_id]
            return
        was_away = node.node_id in self._seats and self._seats[node.node_id].state is seat.state
        self._seats[node.node_id] = seat._replace(timer=None, tally=None, voted_for=-1)
        self._drop_messages(node.node_id)
        seats = self.seats().values()
        is_leader = seat.role == "leader" and seat.epoch >= self._quorum.epoch
        has_majority = 2 * sum(other.is_away for other in seats) < len(seats)
        if not was_away and (is_leader or not self.is_settled or not has_majority):
            self._add_step(at_ms, ElectionStepKind.AWAY, node.node_id, None)
            if has_majority:
                self._settle_if_agreed()

    def add(self, event: ev.Event) -> None:
        """Apply an election event."""
        seat = self._seat(event.node_id)
        match event:
            case ev.RaftStateChanged():
                self._state_changed(event, seat)
            case ElectionTimerChanged():
                self._timer_changed(event, seat)
            case VotesRequested():
                self._votes_requested(event, seat)
            case ev.VoteAnswered():
                self._vote_answered(event, seat)
            case VoteCounted():
                self._vote_counted(event, seat)
            case ev.QuorumLeaderElected():
                voters = seat.tally.voters if seat.tally else max(self._quorum.voter_count, len(event.votes))
                tally = Tally(event.epoch, False, voters, frozenset(event.votes)) if event.votes else None
                self._seats[event.node_id] = Seat(event.node_id, seat.state, "leader", event.epoch, tally=tally)
                self._add_step(event.at_ms, ElectionStepKind.ELECTED, event.node_id, event)
                self.is_settled = True

    def _state_changed(self, event: ev.RaftStateChanged, seat: Seat) -> None:
        role = event.new_state
        if role == "prospective" and self.is_settled and seat.timer is not None and seat.timer.kind == "fetch":
            self._add_step(seat.timer.started_ms, ElectionStepKind.SILENCE, event.node_id, None)
        self._open_steps.pop(event.node_id, None)
        tally = seat.tally if role == "leader" else None
        voted_for = seat.voted_for if event.epoch == seat.epoch else -1
        self._seats[event.node_id] = Seat(event.node_id, seat.state, role, event.epoch, None, tally, voted_for)
        if role != "leader":
            self._drop_messages(event.node_id)
        if role in ("prospective", "candidate"):
            self._add_step(event.at_ms, ElectionStepKind.ASKED, event.node_id, event)
        elif role == "resigned":
            self._add_step(event.at_ms, ElectionStepKind.RESIGNED, event.node_id, event)
        elif role == "follower" and self.steps:
            # Once the election is over, only its last steps are still to come. A controller that restarts later is not part of it.
            if not self.is_settled or seat.role:
                self._add_step(event.at_ms, ElectionStepKind.FOLLOWED, event.node_id, event)
            self._settle_if_agreed()

    def _settle_if_agreed(self) -> None:
        roles = {seat.role for seat in self.seats().values() if not seat.is_away}
        self.is_settled |= "leader" in roles and not roles & {"prospective", "candidate"}

    def _timer_changed(self, event: ElectionTimerChanged, seat: Seat) -> None:
        node_id = event.node_id
        timer = Timer(event.kind, event.at_ms - event.elapsed_ms, event.at_ms + event.remaining_ms) if event.kind else None
        self._seats[node_id] = seat._replace(timer=timer)
        if timer is None:
            return
        if timer.kind != "fetch":
            self._amend(node_id, self._open_steps.get(node_id))
        else:
            # A fetch timer is reported some time after it started, so add it to the steps that have happened since.
            since = None
            for step in reversed(self.steps):
                was_following = node_id in step.seats and (step.seats[node_id].role, step.seats[node_id].epoch) == ("follower", seat.epoch)
                begins = step.number == step.election and not self.is_settled
                if not was_following or (step.at_ms < timer.started_ms and not begins):
                    break
                since = step.number
                if begins:
                    break
            self._amend(node_id, since)

    def _amend(self, node_id: int, since: int | None) -> None:
        """Add a controller's timer, count and new requests to the steps from number ``since`` on."""
        seat = self._seats[node_id]
        for index, step in enumerate(list(self.steps)):
            if since is not None and step.number >= since:
                messages = {(message.sender, message.receiver): message for message in step.messages}
                messages.update({route: sent for route, sent in self._messages.items() if sent.sender == sent.candidate == node_id})
                self.steps[index] = step._replace(seats={**step.seats, node_id: seat}, messages=tuple(messages.values()))

    def _votes_requested(self, event: VotesRequested, seat: Seat) -> None:
        asker = event.node_id
        tally = Tally(event.epoch, event.pre_vote, len(event.voters), frozenset({asker}) & frozenset(event.voters))
        self._seats[asker] = seat._replace(tally=tally)
        self._drop_messages(asker)
        self._messages.update({(asker, voter): Message(asker, voter, event.pre_vote) for voter in event.voters if voter != asker})
        if seat.tally is None and asker in self._open_steps:
            self._amend(asker, self._open_steps[asker])
            return
        if self.steps and (self.steps[-1].happening, self.steps[-1].actor) == (ElectionStepKind.ASKED_AGAIN, asker):
            # A controller without a majority asks forever. Its attempts would push the start of the election out of the list.
            self.steps.pop()
        self._add_step(event.at_ms, ElectionStepKind.ASKED_AGAIN, asker, event)

    def _vote_answered(self, event: ev.VoteAnswered, seat: Seat) -> None:
        voter, candidate = event.node_id, event.candidate_id
        if event.granted and not event.pre_vote:
            self._seats[voter] = seat._replace(voted_for=candidate)
        if (request := self._messages.get((candidate, voter))) is not None and request.granted is None:
            self._messages[candidate, voter] = request._replace(has_arrived=request.pre_vote == event.pre_vote)
        self._messages[voter, candidate] = Message(voter, candidate, event.pre_vote, event.granted)
        self._add_step(event.at_ms, ElectionStepKind.ANSWERED, voter, event)

    def _vote_counted(self, event: VoteCounted, seat: Seat) -> None:
        if (tally := seat.tally) is None:
            return
        voter = frozenset({event.voter_id})
        granted, rejected = (
            (tally.granted | voter, tally.rejected - voter) if event.granted else (tally.granted - voter, tally.rejected | voter)
        )
        self._seats[event.node_id] = seat._replace(tally=tally._replace(granted=granted, rejected=rejected))
        self._messages[event.voter_id, event.node_id] = Message(event.voter_id, event.node_id, event.pre_vote, event.granted, True)
        self._add_step(event.at_ms, ElectionStepKind.COUNTED, event.node_id, event)

    def _drop_messages(self, candidate: int) -> None:
        self._messages = {route: message for route, message in self._messages.items() if message.candidate != candidate}

    def _add_step(self, at_ms: float, happening: ElectionStepKind, actor: int, event: ev.Event | None) -> None:
        last = self.steps[-1] if self.steps else None
        number = 0 if last is None else last.number + 1
        seat, begins = self._seat(actor), False
        if happening not in (ElectionStepKind.ANSWERED, ElectionStepKind.COUNTED, ElectionStepKind.FOLLOWED):
            # A controller that is left behind in an old epoch is still busy with the last election.
            begins = seat.epoch >= self._quorum.epoch and (
                self.is_settled or (happening is ElectionStepKind.AWAY and seat.role == "leader")
            )
            if self.is_settled:
                self._messages = {route: message for route, message in self._messages.items() if message.candidate == actor}
            self.is_settled = False
        election = number if begins or last is None else last.election
        self.steps.append(Step(number, election, at_ms, happening, actor, event, self.seats(), tuple(self._messages.values())))
        self._open_steps[actor] = number
