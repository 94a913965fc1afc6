"""Tracks the controller quorum, and derives the active controller from each member's reported state."""

from typing import Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.elections import ElectionTimerChanged, VoteCounted, VotesRequested
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.election_steps import ElectionSteps
from kafkalab.ui.model.core.elections import QuorumElection
from kafkalab.ui.model.core.entities import Node, Quorum, QuorumMember, Vote
from kafkalab.ui.model.core.failover import FailoverHistory
from kafkalab.ui.model.core.faults import Faults
from kafkalab.ui.model.core.feed import EventHandlers
from kafkalab.ui.model.state.nodes import Nodes


class QuorumTracker:
    """Keeps a :class:`Quorum` up to date."""

    def __init__(self, quorum: Quorum, nodes: Nodes, faults: Faults, failover: FailoverHistory) -> None:
        self.steps: Final = ElectionSteps(quorum, nodes.by_id)
        self._quorum = quorum
        self._nodes = nodes
        self._faults = faults
        self._failover = failover
        self.had_leader = False  # whether the quorum has had a leader at any time since startup
        self.event_handlers: Final[EventHandlers] = {
            ev.RaftStateChanged: self._raft_state_changed,
            ev.VoteAnswered: self._on_vote_response,
            **dict.fromkeys((ElectionTimerChanged, VotesRequested, VoteCounted), self._election_stepped),
        }

    def _election_stepped(self, event: ev.Event, change: ChangeSet) -> None:
        self.steps.add(event)
        change.parts.add(Part.ELECTION)

    def _raft_state_changed(self, event: ev.RaftStateChanged, change: ChangeSet) -> None:
        self._election_stepped(event, change)
        member = self._quorum.members.get(event.node_id)
        if member is not None:
            member.cause, member.changed_at_ms = event.cause, event.at_ms
            # Use the member state from the event rather than waiting for a periodic update. Those updates contain only the latest state, so
            # they can miss an entire election.
            if event.epoch >= member.epoch:
                member.state, member.epoch, member.leader_id = event.new_state, event.epoch, event.leader_id
            if event.new_state == "prospective" or (event.new_state == "candidate" and event.old_state != "prospective"):
                member.candidacy_cause = event.cause
            change.parts.add(Part.QUORUM)

    def _on_vote_response(self, event: ev.VoteAnswered, change: ChangeSet) -> None:
        self._election_stepped(event, change)
        vote = Vote(event.at_ms, event.node_id, event.candidate_id, event.epoch, event.granted, event.pre_vote)
        self._quorum.votes.append(vote)
        change.parts.add(Part.QUORUM)

    def leader_elected(self, event: ev.QuorumLeaderElected, change: ChangeSet) -> QuorumElection:
        """Record that a new active controller was elected, and return the details of the election."""
        self._election_stepped(event, change)
        gap_ms = -1.0
        members = self._quorum.members
        if event.epoch >= self._quorum.epoch:
            self._nodes.get_or_add(event.node_id, event.at_ms, change).is_controller = True
            # Quorum members report the new epoch shortly after the election. Update their state now to keep the display consistent. Skip
            # members that are isolated from the new leader, because they will not learn about the election.
            for member in members.values():
                is_behind = member.epoch < event.epoch or (member.node_id, member.epoch) == (event.node_id, event.epoch)
                if is_behind and not self._faults.is_cut(member.node_id, event.node_id):
                    member.epoch, member.leader_id = event.epoch, event.node_id
                    if not member.is_observer:
                        member.state = "leader" if member.node_id == event.node_id else "follower"
            gap_ms = self._set_leader(event.node_id, event.epoch, event.at_ms, change)
        # Show why the new leader started the election. ``event.cause`` is less useful, because it only says that the leader won a majority.
        winner = members.get(event.node_id)
        cause = (winner.candidacy_cause if winner is not None else "") or event.cause
        election = QuorumElection(event.at_ms, event.node_id, event.epoch, event.votes, cause, gap_ms)
        self._quorum.elections.append(election)
        return election

    def apply_levels(self, levels: LevelChanges, now_ms: float, change: ChangeSet) -> None:
        """Apply state updates from quorum members and observers."""
        for key, level in levels.of(lv.QuorumKey):
            if level is not None:
                self._member(key.node_id, level, now_ms, change)
            elif self._quorum.members.pop(key.node_id, None) is not None:
                self.refresh(now_ms, change)
                change.parts.add(Part.QUORUM)

    def _member(self, node_id: int, level: lv.QuorumLevel, now_ms: float, change: ChangeSet) -> None:
        if self._nodes.is_down(node_id):
            return  # stale report from before the node went down
        node = self._nodes.get_or_add(node_id, now_ms, change)
        member = self._quorum.members.get(node_id)
        if member is None:
            member = self._quorum.members[node_id] = QuorumMember(node_id)
            change.parts.add(Part.QUORUM)
        if level.state != "observer":
            if not node.is_controller:
                node.is_controller = True
                change.parts.add(Part.NODES)
        elif not node.is_broker and not node.is_controller:
            # An observer with no known role must be a broker. A newly added controller also starts as an observer, but it has already been
            # marked as a controller.
            node.is_broker = True
            change.parts.add(Part.NODES)
        if (member.state, member.epoch, member.leader_id) != (level.state, level.epoch, level.leader_id):
            member.state, member.epoch, member.leader_id = level.state, level.epoch, level.leader_id
            change.parts.add(Part.QUORUM)
        if (member.high_watermark, member.log_end_offset) != (level.high_watermark, level.log_end_offset):
            member.high_watermark, member.log_end_offset = level.high_watermark, level.log_end_offset
            change.parts.add(Part.QUORUM_OFFSETS)
        member.directory_id, member.voters = level.directory_id, level.voters
        member.snapshot_end_offset, member.snapshot_epoch = level.snapshot_end_offset, level.snapshot_epoch
        if level.state == "leader" and level.voters and level.epoch >= self._quorum.epoch:
            self._nodes.forget_retired_controllers(level.voters, change)
        self._nodes.refresh(node, now_ms, change)
        self.refresh(now_ms, change)

    def controller_changed(self, node: Node, at_ms: float, change: ChangeSet) -> None:
        """Handle a controller becoming unavailable or available again."""
        self.steps.node_changed(node, at_ms)
        change.parts.add(Part.ELECTION)
        if node.is_down:
            self._quorum.members.pop(node.node_id, None)
        self.refresh(at_ms, change)

    def disband(self, at_ms: float) -> None:
        """Reset the quorum state after the last controller is removed, for example by a migration rollback. If a new quorum is formed
        later, its epoch numbering starts over.
        """
        quorum = self._quorum
        quorum.leader_id, quorum.epoch, self.had_leader = -1, 0, False
        quorum.members.clear()
        self.steps.clear()
        self._failover.lead_row(self._failover.quorum, None, 0, at_ms)

    def refresh(self, at_ms: float, change: ChangeSet) -> None:
        """Determine the active controller. This is the leader reported by the quorum members with the highest epoch. It counts as active
        only if it is running and can still commit records.
        """
        leader_id, epoch = -1, self._quorum.epoch
        for member in self._quorum.members.values():
            if member.epoch > epoch or (member.epoch == epoch and leader_id < 0):
                leader_id, epoch = member.leader_id, member.epoch
        # Check explicitly whether the leader has resigned. After a resignation, every member still reports the same leader for that epoch,
        # including the member that resigned.
        has_resigned = (leader := self._quorum.members.get(leader_id)) is not None and (leader.state, leader.epoch) == ("resigned", epoch)
        if has_resigned or self._nodes.is_away(leader_id) or self._lacks_majority(leader_id):
            leader_id = -1
        self._set_leader(leader_id, epoch, at_ms, change)

    def _lacks_majority(self, leader_id: int) -> bool:
        """Whether the quorum leader can reach too few controllers to commit records. It may still be acting as leader."""
        controllers = [node.node_id for node in self._nodes.by_id.values() if node.is_controller]
        cut_off = self._faults.cut_off_from(leader_id, controllers)
        if not cut_off:
            return False
        reached = [node_id for node_id in controllers if node_id not in cut_off and not self._nodes.is_away(node_id)]
        return len(reached) <= len(controllers) // 2

    def _set_leader(self, leader_id: int, epoch: int, at_ms: float, change: ChangeSet) -> float:
        """Set the quorum leader (-1 for none). If this ends a period without a leader, return the length of that period. Otherwise, return
        -1.
        """
        quorum = self._quorum
        if (quorum.leader_id, quorum.epoch) == (leader_id, epoch):
            return -1.0
        quorum.leader_id, quorum.epoch = leader_id, epoch
        change.parts.add(Part.QUORUM)
        if leader_id >= 0:
            self.had_leader = True
        elif not self.had_leader:
            return -1.0
        return self._failover.lead_quorum(leader_id, epoch, at_ms)
