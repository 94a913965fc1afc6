"""Builds the explanation that appears when the user clicks *Why?*, using the events recorded in the model. ``model/why.py`` defines what
the user can ask about.
"""

from collections.abc import Sequence
from typing import NamedTuple

from kafkalab.analysis.telemetry.ledger import LedgerEntry, RecordsLost
from kafkalab.analysis.why.chain import ChainStep, ClusterResource
from kafkalab.analysis.why.entries import offsets_words, trace_entry
from kafkalab.analysis.why.errors import trace_error
from kafkalab.analysis.why.faults import absences, link_faults, obstacles
from kafkalab.analysis.why.tracer import SAME_COMMIT_TOLERANCE_MS, Tracer
from kafkalab.analysis.why.zookeeper import succession
from kafkalab.analysis.wording import words_of
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import short_client_name
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.diagnoses.error_rules import advice_of, reason_of
from kafkalab.ui.model.listings.ledger_words import COUNTS
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.timeline.groups import short_cause
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.model.why import CountOf, EntryOf, ErrorOf, Moment, Question


class Answer(NamedTuple):
    """A *Why?* explanation. It holds the item being explained, the chain of events that caused it, and suggested actions."""

    title: str
    steps: tuple[ChainStep, ...]
    advice: str = ""


class _ShortFormatter(WindowVoice):
    def message(self, message: str) -> str:
        return short_cause(message)


def answer(cluster: ClusterModel, question: Question) -> Answer:
    """Explain what caused the event, error, count or state that the user asked about. The result lists the recorded events that led up to
    it. The list is empty if no relevant events were recorded.
    """
    tracer, advice = Tracer(cluster.events, _ShortFormatter(cluster.node_name)), ""
    match question:
        case ev.GroupStateChanged():
            return answer(cluster, Moment(Link.group(question.group_id), question.at_ms))
        case RecordsLost() if entries := _entries_of_loss(cluster, question):
            title = _trace_entry(tracer, entries)
        case ev.Event():
            tracer.trace(question)
            title = words_of(question, tracer.say).headline
        case CountOf():
            title = _trace_entry(tracer, cluster.ledger.entries(question.scope, question.kind))
        case EntryOf():
            of_kind = cluster.ledger.entries(Scope(question.topic), question.kind)
            title = _trace_entry(tracer, [entry for entry in of_kind if EntryOf.entry(entry) == question])
        case ErrorOf():
            title, advice = question.error, _trace_error(cluster, tracer, question)
        case Link():
            return answer(cluster, Moment(question))
        case Moment():
            title = _trace_state(cluster, tracer, *question)
    return Answer(title, tracer.chain().steps, advice)


def link_of(cluster: ClusterModel, thing: ClusterResource) -> Link | None:
    """Return a link to the resource that a step in the explanation refers to, or None if the UI no longer has a page for that resource."""
    # Use the client id to identify the application only if no other application has the same client id.
    candidates = [
        name for name, application in cluster.applications.items() if thing.client_id and thing.client_id in application.client_ids
    ]
    links = (
        Link.application(thing.application or (candidates[0] if len(candidates) == 1 else "")),
        Link.group(thing.group_id),
        Link.of_partition(thing.topic, thing.partition),
        Link.topic(thing.topic),
        Link.node(thing.node_id),
    )
    return next(filter(cluster.exists, links), None)


def _entries_of_loss(cluster: ClusterModel, loss: RecordsLost) -> list[LedgerEntry]:
    return [entry for entry in cluster.ledger.lost(loss.topic, loss.partition) if entry.step.leader_epoch == loss.leader_epoch]


def _trace_entry(tracer: Tracer, entries: Sequence[LedgerEntry]) -> str:
    if not entries:
        return ""
    entry = entries[0]
    trace_entry(tracer, entry)
    return f"{entry.topic}-{entry.partition} @ {offsets_words(entry, tracer.say)}: {tr(COUNTS[entry.kind].name)}"


def _trace_state(cluster: ClusterModel, tracer: Tracer, link: Link, at_ms: float) -> str:
    history, until_ms = cluster.events, min(at_ms, cluster.now_ms + SAME_COMMIT_TOLERANCE_MS)
    match link.kind:
        case LinkKind.GROUP:
            log = cluster.group_tracker.rebalance_logs.get(link.name)
            if found := [rebalance for rebalance in (log.rebalances if log else ()) if rebalance.began_ms <= at_ms]:
                tracer.rebalances(link.name, found[-1].began_ms, found[-1].ended_ms or cluster.now_ms)
            if not tracer.chain().steps:
                tracer.tell(history.latest(ev.GroupStateChanged, at_ms, lambda candidate: candidate.group_id == link.name))
            return tr("Rebalance of {group}").format(group=link.name)
        case LinkKind.PARTITION | LinkKind.REPLICA:
            election = tracer.election(link.name, link.partition, at_ms)
            bands = [band for band in cluster.failover.bands.get(TopicPartition(link.name, link.partition), ()) if band.start_ms <= at_ms]
            if len(bands) > 1 and bands[-1].is_gap and (election is None or election.new_leader >= 0):
                # The leader is unavailable, but the controller has not detected the failure yet.
                tracer.silence(bands[-2].leader, None, bands[-1].start_ms, until_ms)
            elif not tracer.trace(election):
                tracer.tell(history.latest(ev.TopicCreated, at_ms, lambda candidate: candidate.topic == link.name))
            return tr("The leader of {partition}").format(partition=link.topic_partition)
        case LinkKind.QUORUM:
            elected = history.latest(ev.QuorumLeaderElected, at_ms)
            is_lost = next((band.is_gap for band in reversed(cluster.failover.quorum) if band.start_ms <= at_ms), False)
            if not is_lost:
                tracer.trace(elected)
            for node in cluster.controllers if is_lost else ():
                tracer.trace(
                    *absences(history, node.node_id, until_ms, until_ms), *link_faults(history, node.node_id, None, until_ms, until_ms)
                )
            return tr("The quorum leader")
        case LinkKind.ENSEMBLE if link == Link.controller():
            _trace_controller(cluster, tracer, at_ms, until_ms)
            return tr("The controller")
        case LinkKind.ENSEMBLE:
            is_lost = next((band.is_gap for band in reversed(cluster.failover.ensemble) if band.start_ms <= at_ms), False)
            servers = [node.node_id for node in cluster.zookeepers]
            for node_id in servers if is_lost else ():
                tracer.trace(*obstacles(history, node_id, servers, until_ms, until_ms))
            if not is_lost:
                tracer.trace(history.latest(zk.EnsembleLeaderElected, at_ms + SAME_COMMIT_TOLERANCE_MS))
            return tr("The ensemble leader")
        case _:
            node_id, peers = link.node_id, [link.other_id] if link.kind is LinkKind.LINK else None
            tracer.trace(*absences(history, node_id, until_ms, until_ms), *link_faults(history, node_id, peers, until_ms, until_ms))
            fenced = history.latest(ev.BrokerFenced, at_ms, lambda candidate: candidate.broker_id == node_id)
            if fenced is not None and not history.find(
                ev.BrokerUnfenced, fenced.at_ms, at_ms, lambda candidate: candidate.broker_id == node_id
            ):
                tracer.trace(fenced)
            return cluster.name_of(link)


def _trace_controller(cluster: ClusterModel, tracer: Tracer, at_ms: float, until_ms: float) -> None:
    bands = [band for band in cluster.failover.controller if band.start_ms <= at_ms]
    if bands and not bands[-1].is_gap:
        steps = succession(cluster.events, bands[-1].epoch - 1)
        tracer.trace(steps.pushed or steps.read or steps.won)
    elif len(bands) > 1:
        steps = succession(cluster.events, bands[-2].epoch)
        if not tracer.trace(steps.vacant or steps.ended):
            tracer.silence(bands[-2].leader, None, bands[-1].start_ms, until_ms)


def _trace_error(cluster: ClusterModel, tracer: Tracer, question: ErrorOf) -> str:
    found = [
        (connection.key.node_id, given)
        for connection in (*cluster.connections.values(), *cluster.closed_connections)
        for given in connection.level.errors
        if ErrorOf.given(connection.level.application, connection.level.client_id, given) == question
    ]
    if not found:
        return ""
    node_id, given = max(found, key=lambda pair: pair[1].last_ms)
    trace_error(tracer, given, node_id)
    headline = tr("{node} returned {error} for the {api} request from {client}").format(
        node=cluster.node_name(node_id),
        api=given.api,
        client=short_client_name(question.application, question.client_id, cluster.label_of(question.application)),
        error=given.error,
    )
    client = ClusterResource(node_id, client_id=question.client_id, application=question.application)
    tracer.add(ChainStep(given.last_ms, headline, tuple(filter(None, (given.subject, reason_of(given)))), client))
    return advice_of(given)
