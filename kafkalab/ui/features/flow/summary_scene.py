"""The summary that replaces a graph that is too large to draw. Does not use Qt.

It has the ranked list's problems, then the busiest topics, and then all names, folded by prefix.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.features.flow.bundling import Bundle, bundled
from kafkalab.ui.features.flow.project_scene import NodeId, ProjectGraph, ProjectNode
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.ranking.of_cluster import OUTAGE, outage_at
from kafkalab.ui.theme.formats import format_count

SEPARATE_MAX: Final = 48
"""The maximum number of topics that a graph draws. The same limit applies separately to applications."""
NEIGHBORS_MAX: Final = 24
"""A node's neighbors are drawn side by side, so with more of them, its edges run off the screen."""
TOPICS_MAX: Final = 200
"""A cluster with more topics is summarized even if most of them are idle, because the graph would hide their problems."""
PROBLEMS_MAX: Final = 5
AFFECTED_MAX: Final = 6


class Chip(NamedTuple):
    """A topic, an application, a group, or a bundle of them."""

    key: NodeId  # a bundle has the key of one of its members
    node: ProjectNode
    bundle: Bundle | None = None


class Problem(NamedTuple):
    entry: Entry
    key: NodeId | None  # the node that it marks


class Names(NamedTuple):
    """All topics, or all applications and groups."""

    chips: list[Chip]
    total: int
    left_out: int


class Summary(NamedTuple):
    problems: list[Problem]
    problem_count: int
    affected: list[Chip]  # the topics that the outage affects most
    affected_count: int
    busiest: list[Chip]
    topics: Names
    clients: Names
    has_applications: bool


def is_too_large(graph: ProjectGraph) -> bool:
    topics = sum(key.kind == "topic" for key in graph.nodes)
    fans = Counter(side for start, end in graph.edges for side in ((start, "out"), (end, "in")))
    return max(topics, len(graph.nodes) - topics) > SEPARATE_MAX or max(fans.values(), default=0) > NEIGHBORS_MAX


def summary_of(
    graph: ProjectGraph, cluster: ClusterModel, entries: Sequence[Entry], busiest: Sequence[NodeId], *, is_whole: bool
) -> Summary:
    """Summarize a graph.

    :param is_whole: False leaves out the problems that mark none of the graph's nodes.
    """
    outage = next((entry for entry in entries if entry.key == OUTAGE), None)
    affected = {} if outage is None else _affected_topics(graph, cluster, outage)
    problems = [Problem(entry, _marked_node(graph, entry)) for entry in entries if entry.rank is not Rank.ADVICE]
    if not is_whole:
        problems = [problem for problem in problems if problem.key is not None or (problem.entry is outage and affected)]
    nodes = graph.nodes | affected
    worst = sorted(affected, key=lambda key: (affected[key].tone is not Tone.ERROR, key))[:AFFECTED_MAX]
    return Summary(
        problems=problems[:PROBLEMS_MAX],
        problem_count=len(problems),
        affected=[Chip(key, nodes[key]) for key in worst],
        affected_count=len(affected),
        busiest=[Chip(key, graph.nodes[key]) for key in busiest if key in nodes],
        topics=_names({key: node for key, node in nodes.items() if key.kind == "topic"}),
        clients=_names({key: node for key, node in nodes.items() if key.kind != "topic"}),
        has_applications=any(key.kind == "application" for key in nodes),
    )


def _marked_node(graph: ProjectGraph, entry: Entry) -> NodeId | None:
    return min((key for link in entry.marked if (key := NodeId.of(link)) in graph.nodes and key is not None), default=None)


def _affected_topics(graph: ProjectGraph, cluster: ClusterModel, outage: Entry) -> dict[NodeId, ProjectNode]:
    """Return the topics with offline or under-replicated partitions, marked as on their own pages."""
    affected = {}
    for key, node in graph.nodes.items():
        if key.kind == "topic" and (entry := outage_at(cluster, outage, key.link)) is not None:
            warning = node.warning or node.in_sync or tr("writes blocked")
            affected[key] = node._replace(warning=warning, tone=entry.sign.tone, tip=entry.headline)
    return affected


def _names(nodes: Mapping[NodeId, ProjectNode]) -> Names:
    bundles = bundled(frozenset((key, node.title) for key, node in nodes.items()))
    left_out = len(nodes) - sum(len(bundle.members) for bundle in bundles)
    return Names([_chip(bundle, nodes) for bundle in bundles], len(nodes), left_out)


def _chip(bundle: Bundle, nodes: Mapping[NodeId, ProjectNode]) -> Chip:
    key = min(bundle.members)
    if len(bundle.members) == 1:
        return Chip(key, nodes[key])
    members = [nodes[member] for member in bundle.members]
    tones = [member.tone for member in members if member.warning]
    node = ProjectNode(
        title=bundle.title,
        detail=format_count(len(members)),
        warning=tr("{count} of {total} with problems").format(count=len(tones), total=len(members)) if tones else "",
        short_warning=f"{len(tones)}/{len(members)}",
        tone=Tone.ERROR if Tone.ERROR in tones else Tone.WARN,
    )
    return Chip(key, node, bundle)
