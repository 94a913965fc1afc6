"""Adds node and quorum events to the timeline, and marks them in the failover view."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.membership import NodeRemoved
from kafkalab.analysis.telemetry.sleep import ClockSetBack, ComputerSlept
from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.analysis.wording.nodes import vote_answered
from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.elections import QuorumElection
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.failover import FailoverHistory
from kafkalab.ui.model.core.faults import NameOf
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.outages import Outages
from kafkalab.ui.model.core.states import NodeState, Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows
from kafkalab.ui.theme.formats import format_ms


class NodeNarrator:
    """Adds timeline rows for node events."""

    def __init__(
        self, timeline: TimelineRows, failover: FailoverHistory, nodes: Mapping[int, Node], outages: Outages, name_of: NameOf
    ) -> None:
        self._timeline = timeline
        self._name_of = name_of
        self._failover = failover
        self._nodes = nodes
        self._outages = outages
        self.event_writers: Final[EventWriters] = {
            ev.NodeStarted: self._node_started,
            ev.BrokersAbsent: self._brokers_absent,
            ev.NodeStopped: self._node_stopped,
            NodeRemoved: self._node_removed,
            ev.NodeKilled: self._node_gone,
            ev.NodeCrashed: self._node_gone,
            ev.NodePaused: self._node_paused,
            ev.NodeResumed: self._node_resumed,
            ev.BrokerRegistered: self._broker_registered,
            ev.BrokerFenced: self._broker_fenced,
            ev.BrokerUnfenced: self._broker_unfenced,
            ev.RaftStateChanged: self._raft_state_changed,
            ev.VoteAnswered: self._on_vote_response,
            ev.BadInput: self._bad_input,
            ev.RequestFailed: self._request_failed,
            StarvationBegan: self._starvation_began,
            StarvationEnded: self._starvation_ended,
            ComputerSlept: self._clock_stepped,
            ClockSetBack: self._clock_stepped,
        }

    def _node_started(self, event: ev.NodeStarted) -> None:
        self._timeline.tell(event, "▸", Tone.TEXT, Link.node(event.node_id))

    def _brokers_absent(self, event: ev.BrokersAbsent) -> None:
        self._timeline.tell(event, "○", Tone.WARN, Link.cluster())

    def _node_stopped(self, event: ev.NodeStopped) -> None:
        self._timeline.tell(event, "■", Tone.TEXT, Link.node(event.node_id))

    def _node_removed(self, event: NodeRemoved) -> None:
        self._timeline.tell(event, "■", Tone.TEXT, Link.cluster())

    def _node_gone(self, event: ev.NodeKilled | ev.NodeCrashed) -> None:
        replicas = self._nodes[event.node_id].hosts
        offline = trn("{n} replica offline", "{n} replicas offline", replicas) if replicas else ""
        row = self._timeline.tell(event, "✕", Tone.ERROR, Link.node(event.node_id), offline)
        self._failover.mark(event.at_ms, row.headline, Tone.ERROR, row.link)

    def _node_paused(self, event: ev.NodePaused) -> None:
        row = self._timeline.tell(event, "‖", Tone.WARN, Link.node(event.node_id))
        self._failover.mark(event.at_ms, row.headline, Tone.ERROR, row.link)

    def _node_resumed(self, event: ev.NodeResumed) -> None:
        row = self._timeline.tell(event, "▸", Tone.OK, Link.node(event.node_id))
        self._failover.mark(event.at_ms, row.headline, Tone.OK, row.link)

    def _broker_registered(self, event: ev.BrokerRegistered) -> None:
        self._timeline.tell(event, "◌", Tone.MUTED, Link.node(event.broker_id))

    def _broker_fenced(self, event: ev.BrokerFenced) -> None:
        row = self._timeline.tell(event, "▲", Tone.WARN, Link.node(event.broker_id))
        self._failover.mark_fenced(event.at_ms, row.headline if self._outages.are_several(event.at_ms) else tr("fenced"), row.link)

    def _broker_unfenced(self, event: ev.BrokerUnfenced) -> None:
        row = self._timeline.tell(event, "●", Tone.OK, Link.node(event.broker_id))
        node = self._nodes[event.broker_id]
        was_in_service = node.state is NodeState.IN_SERVICE and node.since_ms != event.at_ms
        if self._failover.marks and not was_in_service:
            self._failover.mark(event.at_ms, row.headline, Tone.OK, node.link)

    def _raft_state_changed(self, event: ev.RaftStateChanged) -> None:
        # Skip transitions to the leader state, because the election has its own timeline row. Also skip quorum state changes on brokers,
        # which are only observers.
        node = self._nodes.get(event.node_id)
        if event.new_state == "leader" or (node is not None and node.is_broker and not node.is_controller):
            return
        self._timeline.tell(event, "◌", Tone.MUTED, Link.node(event.node_id))

    def _on_vote_response(self, event: ev.VoteAnswered) -> None:
        key: tuple[object, ...] = ("vote", event.candidate_id, event.epoch, event.granted, event.pre_vote)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "✓" if event.granted else "✕", Tone.MUTED, Link.quorum())
            self._timeline.keep_joinable(key, row, str(event.node_id))
            return
        if str(event.node_id) in joined.names:
            return
        joined.names.append(str(event.node_id))
        headline = vote_answered(event, self._timeline.voice, ", ".join(joined.names)).headline
        self._timeline.rewrite(joined.row, headline, joined.row.detail)

    def quorum_leader_elected(self, event: ev.QuorumLeaderElected, election: QuorumElection) -> None:
        """Add a row for the election of a new active controller."""
        gap_ms = election.gap_ms
        gap = tr("no leader for {span}").format(span=format_ms(gap_ms)) if gap_ms >= 0 else ""
        self._timeline.tell(replace(event, cause=election.cause), "◆", Tone.ACCENT, Link.node(event.node_id), gap)

    def _bad_input(self, event: ev.BadInput) -> None:
        key: tuple[object, ...] = ("bad input", event.node_id, event.reason)
        name = self._name_of(event.node_id)
        joined = self._timeline.joinable(key, event)
        words = event.reason.replace("_", " ")
        if joined is None:
            row = self._timeline.tell(event, "▲", Tone.WARN, Link.node(event.node_id))
            self._timeline.keep_joinable(key, row, event.peer)
            return
        joined.total += 1
        self._timeline.rewrite(
            joined.row,
            tr("{name} rejected invalid input {total} times: {words}").format(name=name, total=joined.total, words=words),
            event.detail,
        )

    def _request_failed(self, event: ev.RequestFailed) -> None:
        self._timeline.tell(event, "✕", Tone.ERROR, Link.node(event.node_id))

    def _clock_stepped(self, event: ComputerSlept | ClockSetBack) -> None:
        self._timeline.tell(event, "○", Tone.TEXT, Link.cluster())

    def _starvation_began(self, event: StarvationBegan) -> None:
        self._timeline.tell(event, "▲", Tone.WARN, Link.cluster())

    def _starvation_ended(self, event: StarvationEnded) -> None:
        self._timeline.tell(event, "●", Tone.OK, Link.cluster())
