"""Nodes and the quorum in the timeline, with marks in the failover view."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.membership import NodeRemoved
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.elections import QuorumElection, raft_state
from kafkalab.ui.model.entities import Node
from kafkalab.ui.model.failover import FailoverHistory
from kafkalab.ui.model.faults import NameOf
from kafkalab.ui.model.links import Link
from kafkalab.ui.model.outages import Outages
from kafkalab.ui.model.states import NodeState, Tone
from kafkalab.ui.model.timeline.rows import NAMES_SHOWN_MAX, EventWriters, TimelineRows, by, dots
from kafkalab.ui.theme.formats import format_count, format_ms, join_names


def _vote_words(event: ev.VoteAnswered, voters: str) -> str:
    if not event.granted:
        text = tr("{voters} refused {candidate}, epoch {epoch}")
    elif event.pre_vote:
        text = tr("{voters} would vote for {candidate}, epoch {epoch}")
    else:
        text = tr("{voters} voted for {candidate}, epoch {epoch}")
    return text.format(voters=voters, candidate=event.candidate_id, epoch=event.epoch)


class NodeNarrator:
    """Writes what happens to nodes."""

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
            ev.NodeKilled: self._node_killed,
            ev.NodeCrashed: self._node_crashed,
            ev.NodePaused: self._node_paused,
            ev.NodeResumed: self._node_resumed,
            ev.BrokerRegistered: self._broker_registered,
            ev.BrokerFenced: self._broker_fenced,
            ev.BrokerUnfenced: self._broker_unfenced,
            ev.RaftStateChanged: self._raft_state_changed,
            ev.VoteAnswered: self._vote_answered,
            ev.BadInput: self._bad_input,
            ev.RequestFailed: self._request_failed,
        }

    def _node_started(self, event: ev.NodeStarted) -> None:
        name = self._name_of(event.node_id)
        pid = tr("process {pid}").format(pid=event.pid) if event.pid > 0 else ""
        self._timeline.add(
            event, "▸", Tone.TEXT, tr("{name} started").format(name=name), dots(event.address, pid), Link.node(event.node_id)
        )

    def _brokers_absent(self, event: ev.BrokersAbsent) -> None:
        names = join_names([str(broker_id) for broker_id in event.broker_ids], NAMES_SHOWN_MAX)
        headline = (
            tr("broker {names} is not started").format(names=names)
            if len(event.broker_ids) == 1
            else tr("brokers {names} are not started").format(names=names)
        )
        self._timeline.add(event, "○", Tone.WARN, headline, tr_message(event.cost), Link.cluster())

    def _node_stopped(self, event: ev.NodeStopped) -> None:
        name = self._name_of(event.node_id)
        self._timeline.add(
            event,
            "■",
            Tone.TEXT,
            tr("{name} stopped").format(name=name),
            dots(by(event.cause), tr("controlled shutdown")),
            Link.node(event.node_id),
        )

    def _node_removed(self, event: NodeRemoved) -> None:
        self._timeline.add(event, "■", Tone.TEXT, tr("node {id} removed from the cluster").format(id=event.node_id), "", Link.cluster())

    def _node_killed(self, event: ev.NodeKilled) -> None:
        self._node_gone(event, tr("{node} killed"), by(event.cause))

    def _node_crashed(self, event: ev.NodeCrashed) -> None:
        self._node_gone(event, tr("{node} crashed"), tr_message(event.cause))

    def _node_gone(self, event: ev.Event, template: str, cause: str) -> None:
        replicas = self._nodes[event.node_id].hosts
        offline = trn("{n} replica offline", "{n} replicas offline", replicas) if replicas else ""
        name = self._name_of(event.node_id)
        self._timeline.add(event, "✕", Tone.ERROR, template.format(node=name), dots(cause, offline), Link.node(event.node_id))
        self._failover.mark(event.at_ms, template.format(node=name), Tone.ERROR, Link.node(event.node_id))

    def _node_paused(self, event: ev.NodePaused) -> None:
        name = self._name_of(event.node_id)
        self._timeline.add(event, "‖", Tone.WARN, tr("{name} paused").format(name=name), by(event.cause), Link.node(event.node_id))
        self._failover.mark(event.at_ms, tr("{name} paused").format(name=name), Tone.ERROR, Link.node(event.node_id))

    def _node_resumed(self, event: ev.NodeResumed) -> None:
        name = self._name_of(event.node_id)
        self._timeline.add(event, "▸", Tone.OK, tr("{name} resumed").format(name=name), by(event.cause), Link.node(event.node_id))
        self._failover.mark(event.at_ms, tr("{name} resumed").format(name=name), Tone.OK, Link.node(event.node_id))

    def _broker_registered(self, event: ev.BrokerRegistered) -> None:
        name = self._name_of(event.broker_id)
        self._timeline.add(
            event,
            "◌",
            Tone.MUTED,
            tr("{name} registered").format(name=name),
            tr("broker epoch {count}").format(count=format_count(event.broker_epoch)),
            Link.node(event.broker_id),
        )

    def _broker_fenced(self, event: ev.BrokerFenced) -> None:
        controller = self._name_of(event.node_id) if event.node_id >= 0 else ""
        name = self._name_of(event.broker_id)
        self._timeline.add(
            event,
            "▲",
            Tone.WARN,
            tr("{name} fenced").format(name=name),
            dots(by(controller), tr_message(event.cause)),
            Link.node(event.broker_id),
        )
        label = tr("{name} fenced").format(name=name) if self._outages.are_several(event.at_ms) else tr("fenced")
        self._failover.mark_fenced(event.at_ms, label, Link.node(event.broker_id))

    def _broker_unfenced(self, event: ev.BrokerUnfenced) -> None:
        detail = tr("unfenced by {node}").format(node=self._name_of(event.node_id)) if event.node_id >= 0 else tr("unfenced")
        name = self._name_of(event.broker_id)
        self._timeline.add(event, "●", Tone.OK, tr("{name} in service").format(name=name), detail, Link.node(event.broker_id))
        node = self._nodes[event.broker_id]
        was_in_service = node.state is NodeState.IN_SERVICE and node.since_ms != event.at_ms
        if self._failover.marks and not was_in_service:
            self._failover.mark(event.at_ms, tr("{name} in service").format(name=name), Tone.OK, node.link)

    def _raft_state_changed(self, event: ev.RaftStateChanged) -> None:
        # An election that was won has its own row, and brokers only ever follow.
        node = self._nodes.get(event.node_id)
        if event.new_state == "leader" or (node is not None and node.is_broker and not node.is_controller):
            return
        name = self._name_of(event.node_id)
        states = " → ".join(map(raft_state, dict.fromkeys((event.old_state, event.new_state))))
        headline = tr("{name} {states}, epoch {epoch}").format(name=name, states=states, epoch=event.epoch)
        self._timeline.add(event, "◌", Tone.MUTED, headline, tr_message(event.cause), Link.node(event.node_id))

    def _vote_answered(self, event: ev.VoteAnswered) -> None:
        key: tuple[object, ...] = ("vote", event.candidate_id, event.epoch, event.granted, event.pre_vote)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            headline = _vote_words(event, str(event.node_id))
            row = self._timeline.add(
                event, "✓" if event.granted else "✕", Tone.MUTED, headline, tr("pre-vote") if event.pre_vote else tr("vote"), Link.quorum()
            )
            self._timeline.keep_joinable(key, row, str(event.node_id))
            return
        if str(event.node_id) in joined.names:
            return
        joined.names.append(str(event.node_id))
        headline = _vote_words(event, ", ".join(joined.names))
        self._timeline.rewrite(joined.row, headline, joined.row.detail)

    def quorum_leader_elected(self, event: ev.QuorumLeaderElected, election: QuorumElection) -> None:
        """A controller won an election."""
        gap_ms = election.gap_ms
        votes = tr("votes from {votes}").format(votes=", ".join(str(voter) for voter in event.votes)) if event.votes else ""
        gap = tr("no leader for {span}").format(span=format_ms(gap_ms)) if gap_ms >= 0 else ""
        headline = tr("{node} leads the quorum, epoch {epoch}").format(node=self._name_of(event.node_id), epoch=event.epoch)
        self._timeline.add(event, "♛", Tone.ACCENT, headline, dots(tr_message(election.cause), votes, gap), Link.node(event.node_id))

    def _bad_input(self, event: ev.BadInput) -> None:
        key: tuple[object, ...] = ("bad input", event.node_id, event.reason)
        name = self._name_of(event.node_id)
        joined = self._timeline.joinable(key, event)
        words = event.reason.replace("_", " ")
        if joined is None:
            row = self._timeline.add(
                event,
                "▲",
                Tone.WARN,
                tr("{name} refused {peer}: {words}").format(name=name, peer=event.peer, words=words),
                event.detail,
                Link.node(event.node_id),
            )
            self._timeline.keep_joinable(key, row, event.peer)
            return
        joined.total += 1
        self._timeline.rewrite(
            joined.row,
            tr("{name} refused bad input {total} times: {words}").format(name=name, total=joined.total, words=words),
            event.detail,
        )

    def _request_failed(self, event: ev.RequestFailed) -> None:
        name = self._name_of(event.node_id)
        headline = tr("{name} failed to handle {api}: UNKNOWN_SERVER_ERROR (-1)").format(name=name, api=event.api)
        self._timeline.add(event, "✕", Tone.ERROR, headline, event.detail, Link.node(event.node_id))
