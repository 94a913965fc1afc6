"""Lists the errors and warnings that have ended."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from kafkalab.analysis.ranking import Rank, resolved_problems
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.model.listings.findings import labeled_text
from kafkalab.ui.model.ranking.entry import Resolved
from kafkalab.ui.model.ranking.of_cluster import OUTAGE, loss_words
from kafkalab.ui.model.state.episodes import OutageEpisode, StateEpisode

_FAILURES: Final = {
    NodeState.KILLED: translatable("{node} was killed."),
    NodeState.CRASHED: translatable("{node} crashed."),
    NodeState.STOPPED: translatable("{node} was stopped."),
    NodeState.PAUSED: translatable("{node} was paused."),
}


def resolved_entries(cluster: ClusterModel) -> list[Resolved]:
    """Return the entries that have ended, the latest first."""
    episodes = cluster.episodes
    ended = [*map(_of_outage, episodes.past_outages), *(_of_state(cluster, episode) for episode in episodes.past_states)]
    return sorted([*ended, *_of_findings(cluster)], key=lambda entry: -entry.until_ms)


def _of_outage(episode: OutageEpisode) -> Resolved:
    resumed = episode.resumed_words and episode.resumed_words[:1].upper() + episode.resumed_words[1:] + "."
    failures = " ".join(tr(_FAILURES[state]).format(node=title) for title, state in episode.failures.items())
    text = " ".join(filter(None, (failures or episode.headline, resumed, loss_words(episode))))
    return Resolved((OUTAGE, episode.since_ms), episode.rank, episode.since_ms, episode.until_ms, text, episode.worst_ms)


def _of_state(cluster: ClusterModel, episode: StateEpisode) -> Resolved:
    problem = episode.problem
    if problem.findings and problem.findings[0].is_warning:
        text = labeled_text(cluster, problem.findings[0])
    elif problem.state == "vanished":
        text = tr("{application} exited without leaving its group.").format(application=cluster.label_of(problem.application))
    else:
        text = f"{cluster.label_of(problem.application)}: {tr_message(episode.reason)}"
    return Resolved((problem.key, episode.since_ms), problem.rank, episode.since_ms, episode.until_ms, text, episode.worst_ms)


def _of_findings(cluster: ClusterModel) -> Iterator[Resolved]:
    warnings = (finding for finding in cluster.findings if finding.is_warning and finding.is_resolved)
    for problem in resolved_problems(cluster.episodes.untold(warnings)):
        first = problem.findings[0]
        until_ms = max(finding.last_ms for finding in problem.findings)
        yield Resolved(first.key, Rank.WARNING, first.first_ms, until_ms, labeled_text(cluster, first), until_ms)
