"""Lists the errors and warnings that have ended."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from kafkalab.analysis.ranking import Rank, resolved_problems
from kafkalab.engine.common.texts import joined
from kafkalab.engine.telemetry.findings import Finding
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.evidence import exception_words
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.model.listings.findings import labeled_message, owner_label
from kafkalab.ui.model.listings.skips import is_unrepaired
from kafkalab.ui.model.ranking.entry import Resolved
from kafkalab.ui.model.ranking.of_cluster import OUTAGE, loss_words
from kafkalab.ui.model.ranking.of_evidence import exception_of
from kafkalab.ui.model.state.episodes import OutageEpisode, StateEpisode, record_of

RECORDS_TOLD_MAX: Final = 5
_FAILURES: Final = {
    NodeState.KILLED: translatable("{node} was killed."),
    NodeState.CRASHED: translatable("{node} crashed."),
    NodeState.STOPPED: translatable("{node} was stopped."),
    NodeState.PAUSED: translatable("{node} was paused."),
}
PAST_STATES: Final = {
    "failing": translatable("{name} was failing."),
    "stuck": translatable("{name} was stuck."),
    "stopped": translatable("{name} stopped consuming."),
    "waiting": translatable("{name} was held up."),
    "falling-behind": translatable("{name} fell behind."),
    "rebalancing": translatable("{name} kept rebalancing."),
}
_PRESENT_TENSE: Final = re.compile(r"(?:(?![.,:] ).)* (?:is|are|has|have|keeps|writes) ")
"""Matches an untranslated text whose first clause describes a lasting condition instead of an event."""


def resolved_entries(cluster: ClusterModel) -> list[Resolved]:
    """Return the entries that have ended, the latest first."""
    episodes = cluster.episodes
    ended = [*map(_of_outage, episodes.past_outages), *(_of_state(cluster, episode) for episode in episodes.past_states)]
    return sorted([*ended, *_of_findings(cluster)], key=lambda entry: -entry.until_ms)


def _of_outage(episode: OutageEpisode) -> Resolved:
    resumed = episode.resumed_words and episode.resumed_words[:1].upper() + episode.resumed_words[1:] + "."
    failures = " ".join(tr(_FAILURES[state]).format(node=title) for title, state in episode.failures.items())
    text = " ".join(filter(None, (failures or tr("The cluster was not healthy."), resumed, loss_words(episode))))
    if not failures:
        text += "\n" + episode.headline
    return Resolved((OUTAGE, episode.since_ms), episode.rank, episode.since_ms, episode.until_ms, text, episode.worst_ms)


def _of_state(cluster: ClusterModel, episode: StateEpisode) -> Resolved:
    problem = episode.problem
    explanation = episode.explanation
    label = cluster.label_of(problem.application)
    if explanation is not None and explanation.exception is None:
        message = joined((labeled_message(cluster, explanation), _other_records(episode, explanation)), " ")
    elif problem.state == "vanished":
        message = translatable("{application} exited without leaving its group.").format(application=label)
    else:
        message = joined((label, episode.reason), ": ")
    if problem.state is not None and problem.state in PAST_STATES:
        is_event = explanation is not None and explanation.exception is None and not _PRESENT_TENSE.match(message)
        message = message if is_event else joined((PAST_STATES[problem.state].format(name=label), message), "\n")
    elif explanation is not None:
        message = _in_past_tense(cluster, explanation, message)
    key = (problem.key, episode.since_ms)
    text = tr_message(message)
    if (exception := exception_of(problem)) is not None:
        # The exception's message is shown, but never stored.
        printed = translatable("It had printed {exception}.")
        text += " " + tr(printed).format(exception=exception_words(exception.latest))
        message = joined((message, printed.format(exception=exception_words(exception.latest._replace(message="")))), " ")
    return Resolved(key, problem.rank, episode.since_ms, episode.until_ms, text, episode.worst_ms, message)


def _in_past_tense(cluster: ClusterModel, finding: Finding, message: str) -> str:
    if not _PRESENT_TENSE.match(message):
        return message
    name = owner_label(cluster, finding) or finding.group or translatable("Cluster")
    return joined((translatable("{name} had the warning “{title}”.").format(name=name, title=finding.title), message), "\n")


def _other_records(episode: StateEpisode, explanation: Finding) -> str:
    others = [record for record in episode.records if record != record_of(explanation)]
    if not others:
        return ""
    name = translatable("offset {first} of {partition}")
    records = joined(name.format(first=each.offset, partition=each._replace(offset=None)) for each in others[:RECORDS_TOLD_MAX])
    if more := len(others[RECORDS_TOLD_MAX:]) + episode.omitted_records:
        records = translatable("{names} and {count} more").format(names=records, count=more)
    return translatable("It may also have failed on {records}.").format(records=records)


def _of_findings(cluster: ClusterModel) -> Iterator[Resolved]:
    ended = (finding for finding in cluster.findings if finding.is_warning and finding.is_resolved)
    warnings = (finding for finding in ended if not is_unrepaired(cluster, finding))
    summaries = filter(None, (application.summary for application in cluster.applications.values()))
    for problem in resolved_problems(cluster.episodes.untold(warnings, cluster.owner_of), summaries):
        first = problem.findings[0]
        until_ms = max(finding.last_ms for finding in problem.findings)
        message = _in_past_tense(cluster, first, labeled_message(cluster, first))
        yield Resolved(first.key, Rank.WARNING, first.first_ms, until_ms, tr_message(message), until_ms, message)
