"""The graph of applications and topics. Does not use Qt."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final, Literal, NamedTuple

from kafkalab.analysis.applications.tool_names import is_tool_name
from kafkalab.analysis.dead_letters import is_dead_letter_name
from kafkalab.analysis.ranking import DEAD_LETTERED, Rank
from kafkalab.client.built_in_names import DEMO_APPLICATIONS
from kafkalab.engine.telemetry.frameworks import SINK_PREFIX, connector_of, is_connect_store_name, is_streams_topic, sink_group
from kafkalab.ui.features.flow.streams_hosts import streams_hosts
from kafkalab.ui.features.flow.topic_clients import USER
from kafkalab.ui.features.flow.topic_scene import record_rate
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application, ShownStatus, TopicTraffic
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.entities import Group, GroupPartition, Topic
from kafkalab.ui.model.core.lag import Lag, offset_lag_of
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import NO_LEADER, HealthLevel, Tone
from kafkalab.ui.model.diagnoses.trouble import is_below_min_isr
from kafkalab.ui.model.listings.lags import application_lag
from kafkalab.ui.model.listings.tools import is_tool
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.model.state.connect import ConnectorSign, is_worker_group
from kafkalab.ui.theme.formats import format_rate

if TYPE_CHECKING:
    from kafkalab.lab.workload.status import WorkloadStatus

FACT_SEPARATOR: Final = " · "
GRAPH_PARTS: Final = (Part.APPLICATIONS, Part.TOPICS, Part.PARTITIONS, Part.FINDINGS, Part.GROUPS, Part.STATUSES, Part.HEALTH)
_RETRY: Final = re.compile(r"retry|retries", re.IGNORECASE)

NodeKind = Literal["application", "group", "topic"]
_NODE_KINDS: Final[Mapping[LinkKind, NodeKind]] = {LinkKind.APPLICATION: "application", LinkKind.GROUP: "group", LinkKind.TOPIC: "topic"}


class NodeId(NamedTuple):
    kind: NodeKind
    name: str

    @staticmethod
    def of(link: Link) -> NodeId | None:
        """Return the node that stands for an item, or None if the graph has no nodes of its kind."""
        kind = _NODE_KINDS.get(link.kind)
        return None if kind is None else NodeId(kind, link.name)

    @property
    def link(self) -> Link:
        return Link(LinkKind(self.kind), self.name)


class ProjectNode(NamedTuple):
    title: str
    detail: str  # facts, the most important first
    warning: str = ""  # shown instead of the detail
    tone: Tone = Tone.WARN  # the severity of the problem
    is_active: bool = True  # False for an idle topic, an application that has exited, or a group without members
    link: Link | None = None  # overrides the page that opens when the node is clicked
    tip: str = ""
    short_warning: str = ""  # shown if there is no room for the warning
    is_tool: bool = False
    rate: float = 0.0  # a topic's records per second
    in_sync: str = ""  # the smallest ISR of an under-replicated topic
    has_dead_letters: bool = False  # the topic is marked with their number


class Traffic(NamedTuple):
    rate: float = 0.0  # records per second
    lag: Lag = Lag(0)
    is_behind: bool = False  # the reader has lag here, and its status is a problem
    warning: str = ""
    tone: Tone = Tone.WARN  # the severity of the problem
    is_remembered: bool = False  # the application has used the topic only before the cluster's start

    @property
    def rate_words(self) -> str:
        return format_rate(self.rate) if self.rate else ""

    @property
    def lag_words(self) -> str:
        return self.lag.words if self.lag.records else ""


EdgeId = tuple[NodeId, NodeId]


class ProjectGraph(NamedTuple):
    nodes: dict[NodeId, ProjectNode]
    edges: dict[EdgeId, Traffic]
    prefix: str = ""  # a common prefix that is omitted from the displayed topic names
    folded: dict[EdgeId, Traffic] = {}  # noqa: RUF012 - the edges to topics that are drawn as part of their application

    def only(self, kept: Collection[NodeId]) -> ProjectGraph:
        nodes = {key: node for key, node in self.nodes.items() if key in kept}
        edges = {edge: traffic for edge, traffic in self.edges.items() if edge[0] in kept and edge[1] in kept}
        folded = {edge: traffic for edge, traffic in self.folded.items() if edge[0] in kept or edge[1] in kept}
        return ProjectGraph(nodes, edges, self.prefix, folded)

    @property
    def shape(self) -> tuple[dict[NodeId, tuple[str, bool]], set[EdgeId]]:
        """Everything that the layout depends on."""
        return {key: (node.title, node.has_dead_letters) for key, node in self.nodes.items()}, set(self.edges)

    def matching(self, words: Collection[str]) -> set[NodeId]:
        """Return the nodes whose names contain all the words, which are in lowercase. A folded topic stands for its application."""
        names = [(key, f"{key.name} {node.title}") for key, node in self.nodes.items()]
        names += ((end, start.name) if start.kind == "topic" else (start, end.name) for start, end in self.folded)
        return {key for key, name in names if all(word in name.casefold() for word in words)}

    def around(self, centers: Collection[NodeId]) -> ProjectGraph:
        """Return the given nodes with their edges and their direct neighbors."""
        edges = {edge: traffic for edge, traffic in self.edges.items() if edge[0] in centers or edge[1] in centers}
        return self._replace(edges=edges).only({*centers, *(end for edge in edges for end in edge)})

    def paths_through(self, center: NodeId) -> set[EdgeId]:
        """Return the edges that are upstream or downstream of a node."""
        found: set[EdgeId] = set()
        for near, far in ((0, 1), (1, 0)):
            leaving: defaultdict[NodeId, list[EdgeId]] = defaultdict(list)
            for edge in self.edges:
                leaving[edge[near]].append(edge)
            pending = [center]
            while pending:
                edges = leaving.pop(pending.pop(), [])
                found.update(edges)
                pending += (edge[far] for edge in edges)
        return found

    def table(self) -> tuple[list[str], list[list[str]]]:
        """Return the graph as a table, with a row for each edge and for each unconnected node."""
        rows = []
        for (start, end), traffic in (self.edges | self.folded).items():
            client, verb, topic = (end, tr("reads"), start) if start.kind == "topic" else (start, tr("writes"), end)
            warning = traffic.warning or (self.nodes[topic].warning if topic in self.nodes else "") or self.nodes[client].warning
            rows.append([client.name, verb, topic.name, traffic.rate_words, traffic.lag.cell if traffic.lag.records else "", warning])
        unused = self.nodes.keys() - {end for edge in self.edges for end in edge}
        rows.sort()
        rows += ([key.name, "", "", "", "", self.nodes[key].warning] for key in sorted(unused) if key.kind != "topic")
        rows += (["", "", key.name, "", "", self.nodes[key].warning] for key in sorted(unused) if key.kind == "topic")
        return [tr("Application"), tr("Direction"), tr("Topic"), tr("Rate"), tr("Lag"), tr("Problem")], rows


def _namespace(names: Sequence[str]) -> str:
    """Return the dotted prefix that most topics share, such as ``com.example.shop.``."""
    counts = Counter(name[: dot.end()] for name in names for dot in re.finditer(r"\.(?=.)", name))
    return max((prefix for prefix, count in counts.items() if count >= max(3, 0.75 * len(names))), key=len, default="")


def _framework_topics(cluster: ClusterModel) -> set[str]:
    """Return the topics that Streams applications and Connect workers use to store internal state."""
    found = {name for name in cluster.topics if is_streams_topic(name, cluster.streams.by_id)}
    for application in cluster.applications.values():
        if any(is_worker_group(cluster.groups[group_id]) for group_id in application.groups):
            found.update(filter(is_connect_store_name, application.reads))
    return found


def project_graph(cluster: ClusterModel, findings: RankedList, connectors: Mapping[str, ConnectorSign] = {}) -> ProjectGraph:
    """Build the whole graph. Internal topics are left out, and an application's own retry topics are folded into it."""
    hidden = _framework_topics(cluster)
    topics = {name: topic for name, topic in cluster.topics.items() if not topic.internal and name not in hidden}
    graph = ProjectGraph({}, {}, _namespace(list(topics)), {})
    problems: defaultdict[Link, list[Entry]] = defaultdict(list)
    for entry in findings.entries:
        if entry.rank is not Rank.ADVICE:
            for link in entry.marked:
                problems[link].append(entry)
    # Hide the UI's own producer, which sends the records that the user enters. Otherwise, every record sent would add a node and rearrange
    # the graph.
    applications = [_with_earlier_topics(each, cluster.topics) for each in cluster.applications.values() if each.name != USER]
    retry_owners = _retry_owners([application for application in applications if not is_tool(application)], topics)
    hosts = streams_hosts(applications, cluster.streams.by_id)
    for application in sorted(applications, key=lambda application: application.name in hosts):
        folded = {name for name in hidden if is_streams_topic(name, application.groups)}
        folded.update(name for name, owner in retry_owners.items() if owner is application)
        status = application.shown_status(is_hidden=findings.is_hidden)
        shown = topics.keys() - folded if folded else topics
        host = hosts.get(application.name, application)
        _add_application(graph, cluster, application, host, status, shown, folded, problems[application.link])
    for group_id in sorted(cluster.groups.keys() - {group_id for application in applications for group_id in application.groups}):
        _add_group(graph, cluster, cluster.groups[group_id], topics)
    marks = findings.marks
    _mark_groups(graph, marks)
    for name, sign in connectors.items():
        _add_connector(graph, name, sign)
    used = {end for edge in graph.edges for end in edge}
    written: defaultdict[NodeId, float] = defaultdict(float)
    for (_, end), traffic in graph.edges.items():
        written[end] += traffic.rate
    sizes = {count: trn("{n} partition", "{n} partitions", count) for count in {len(topic.partitions) for topic in topics.values()}}
    topic_marks = {link.name: mark for link, mark in marks.items() if link.kind is LinkKind.TOPIC}
    for name, topic in topics.items():
        key = NodeId("topic", name)
        if key in used or name not in retry_owners:
            # Prefer the writers' rates, because the rate of a log includes transaction markers.
            rate = written.get(key) or record_rate(topic)
            size = sizes[len(topic.partitions)]
            graph.nodes[key] = _topic_node(cluster, topic, graph.prefix, size, rate, key in used, topic_marks.get(name))
    for name in topic_marks:
        key = NodeId("topic", name)
        if key in graph.nodes and any(entry.key == (DEAD_LETTERED, name) for entry in problems[key.link]):
            graph.nodes[key] = graph.nodes[key]._replace(has_dead_letters=True)
    return graph


def graph_readings(cluster: ClusterModel, findings: RankedList) -> Sequence[object]:
    """Return the inputs of :func:`project_graph` that can change without any of ``GRAPH_PARTS``. This is much cheaper than the graph."""
    return (
        findings.entries,
        [record_rate(topic) for topic in cluster.topics.values()],
        [place.lag for group in cluster.groups.values() for place in group.partitions.values()],
        [_application_readings(application) for application in cluster.applications.values()],
    )


def _application_readings(application: Application) -> Sequence[object]:
    return (
        application.shown_status(),
        application.runs_words,
        application.client_ids,
        [traffic.rate for traffic in (*application.writes.values(), *application.reads.values())],
        [] if application.summary is None else [reads.lag for reads in application.summary.reads],
    )


def mark_paused_demo(graph: ProjectGraph, demo: WorkloadStatus) -> None:
    """Say on the demo producer's node why nothing moves."""
    producers = {NodeId("application", DEMO_APPLICATIONS[client.client_id]) for client in demo.clients if not client.group_id}
    for key in producers & graph.nodes.keys():
        graph.nodes[key] = graph.nodes[key]._replace(detail=tr("paused until you return"))


def _mark_groups(graph: ProjectGraph, marks: Mapping[Link, Entry]) -> None:
    marked = {NodeId("group", link.name): mark for link, mark in marks.items() if link.kind is LinkKind.GROUP}
    for key in marked.keys() & graph.nodes.keys():
        mark = marked[key]
        node = graph.nodes[key]._replace(tip=mark.headline)
        if mark.is_problem:
            graph.nodes[key] = node._replace(warning=mark.label, tone=mark.sign.tone)
        else:
            graph.nodes[key] = node._replace(detail=_join(f"{mark.sign.glyph} {mark.label}", node.detail))
    for (topic, reader), traffic in graph.edges.items():
        if traffic.lag.records and reader in marked and marked[reader].is_problem:
            graph.edges[topic, reader] = traffic._replace(is_behind=True, tone=marked[reader].sign.tone)


def _with_earlier_topics(application: Application, topics: Collection[str]) -> Application:
    """Add the topics that an application has not used again since the cluster's start, so that the graph keeps its shape."""
    earlier = application.earlier
    if earlier is None:
        return application
    unused = TopicTraffic(is_remembered=True)
    reads = {name: unused for name in earlier.reads if name in topics} | application.reads
    writes = {name: unused for name in earlier.writes if name in topics} | application.writes
    return replace(application, reads=reads, writes=writes)


def _retry_owners(services: Sequence[Application], topics: Collection[str]) -> dict[str, Application]:
    """Find the retry topics that only one service uses. It must read them in addition to another topic."""
    owners = {}
    for name in filter(_RETRY.search, topics):
        users = [service for service in services if name in service.reads or name in service.writes]
        if len(users) == 1 and name in users[0].reads and not is_dead_letter_name(name) and not all(map(_RETRY.search, users[0].reads)):
            owners[name] = users[0]
    return owners


def _topic_node(cluster: ClusterModel, topic: Topic, prefix: str, size: str, rate: float, is_used: bool, mark: Entry | None) -> ProjectNode:
    partitions = topic.partitions.values()
    node = ProjectNode(
        topic.name.removeprefix(prefix) or topic.name,
        format_rate(rate),
        is_active=is_used or rate > 0,
        tip=size,
        rate=rate,
    )
    if cluster.health.level is HealthLevel.STARTING:
        return node
    if cluster.leaderless and (count := sum(partition.is_leaderless for partition in partitions)):
        warning = tr("{count} without a leader").format(count=count)
        return node._replace(warning=warning, short_warning=NO_LEADER.word, tone=Tone.ERROR)
    if mark is not None:
        return node._replace(warning=mark.label, short_warning=mark.label, tone=mark.sign.tone, tip=mark.headline)
    if cluster.under_replicated and (lacking := [partition for partition in partitions if partition.is_under_replicated]):
        worst = min(lacking, key=lambda partition: len(partition.isr))
        isr = f"ISR {len(worst.isr)}/{len(worst.replica_ids)}"
        if any(is_below_min_isr(topic, partition) for partition in lacking):
            return node._replace(warning=tr("too few in sync"), short_warning=isr, tone=Tone.ERROR)
        return node._replace(detail=_join(isr, node.detail), in_sync=isr)
    return node


def _add_application(
    graph: ProjectGraph,
    cluster: ClusterModel,
    application: Application,
    host: Application,
    status: ShownStatus,
    topics: Collection[str],
    folded: Collection[str],
    entries: Sequence[Entry],
) -> None:
    """:param host: the application in whose box it is drawn."""
    key = NodeId("application", host.name)
    edge_count = len(graph.edges)
    problems = [entry for entry in entries if entry.is_problem]
    # A finding with a group is about reading.
    about_writes = {finding.topic: entry for entry in reversed(problems) for finding in entry.findings if not finding.group}
    about = {finding.topic: entry for entry in reversed(problems) for finding in entry.findings}
    halt = next((entry for entry in problems if entry.is_status), None)
    for name, traffic in application.writes.items():
        if name in topics or name in folded:
            edges = graph.folded if name in folded else graph.edges
            written = _with_problem(Traffic(traffic.rate, is_remembered=traffic.is_remembered), about_writes.get(name))
            edges[key, NodeId("topic", name)] = _combined(edges.get((key, NodeId("topic", name))), written)
    for name, traffic in application.reads.items():
        if name in topics or name in folded:
            lag = application_lag(cluster, application, name) or Lag(0)
            read = _with_problem(Traffic(traffic.rate, lag, is_remembered=traffic.is_remembered), about.get(name))
            if halt is not None and lag.records:
                read = read._replace(is_behind=True, tone=halt.sign.tone)
            edges = graph.folded if name in folded else graph.edges
            edges[NodeId("topic", name), key] = _combined(edges.get((NodeId("topic", name), key)), read)
    if len(graph.edges) == edge_count and not problems:
        return
    node = _application_node(cluster, application, status, folded, entries)
    if host is application:
        graph.nodes[key] = node
    elif key not in graph.nodes or (node.warning and not graph.nodes[key].warning):
        graph.nodes[key] = node._replace(title=host.label, link=application.link)


def _combined(first: Traffic | None, second: Traffic) -> Traffic:
    """Add the rates of two clients in one box, and keep the rest of the one that is worse off."""
    if first is None:
        return second
    worse = max(first, second, key=lambda traffic: (bool(traffic.warning), traffic.is_behind, traffic.lag.records))
    return worse._replace(rate=first.rate + second.rate)


def _with_problem(traffic: Traffic, entry: Entry | None) -> Traffic:
    return traffic if entry is None else traffic._replace(warning=tr_message(entry.findings[0].title), tone=entry.sign.tone)


def _join(*facts: str) -> str:
    return FACT_SEPARATOR.join(filter(None, facts))


def _application_node(
    cluster: ClusterModel, application: Application, status: ShownStatus, folded: Collection[str], entries: Sequence[Entry]
) -> ProjectNode:
    sign, lag = status.sign, application_lag(cluster, application)
    lag_words = lag.words if lag is not None and lag.records else ""
    state = _join(sign.word, lag_words) if status.is_notable or not application.is_running else ""
    if not application.is_running:
        detail = _join(state, application.runs_words)
    elif not status.is_certain or (status.is_notable and not sign.is_problem):
        detail = _join(sign.text, lag_words)
    else:
        detail = _application_facts(cluster, application, folded) or sign.word
    node = ProjectNode(application.label, detail, is_active=application.is_running, tip=status.reason, is_tool=is_tool(application))
    if not entries:
        return node
    mark = entries[0]
    if not mark.is_problem:
        return node._replace(detail=_join(f"{mark.sign.glyph} {mark.label}", lag_words))
    warning = _join(mark.label, lag_words if mark.is_status else "")
    return node._replace(warning=warning, short_warning=mark.label, tone=mark.sign.tone, tip=mark.headline)


def _application_facts(cluster: ClusterModel, application: Application, folded: Collection[str]) -> str:
    if any(group_id in cluster.streams.by_id for group_id in application.groups):
        kind = "Kafka Streams"
    elif any(connector_of(client_id) for client_id in application.client_ids):
        kind = tr("Connector")
    elif application.is_group_part:
        kind = _join(tr("Group"), application.shared_name)
    else:
        kind = application.framework
    count, internal = len(application.instances), sum(map(is_streams_topic, folded))
    return _join(
        trn("{n} instance", "{n} instances", count) if count > 1 else "",
        kind,
        "↻ " + trn("{n} retry topic", "{n} retry topics", len(folded) - internal) if len(folded) > internal else "",
        trn("{n} internal topic", "{n} internal topics", internal) if internal else "",
        "" if kind else application.library.partition(" ")[0],
    )


def _add_connector(graph: ProjectGraph, name: str, sign: ConnectorSign) -> None:
    """If a connector has failed, show the failure on its graph node. If the connector has not read or written anything yet, add an
    unconnected node for it.
    """
    key = next((key for key in (NodeId("application", name), NodeId("group", sink_group(name))) if key in graph.nodes), None)
    if key is None:
        key = NodeId("application", name)
        graph.nodes[key] = ProjectNode(name, f"{tr('Connector')} · {sign.state}", is_active=sign.tone is Tone.OK, link=Link.connector(name))
    if sign.tone in (Tone.WARN, Tone.ERROR):
        graph.nodes[key] = graph.nodes[key]._replace(warning=sign.state, tone=sign.tone, link=Link.connector(name))


def _add_group(graph: ProjectGraph, cluster: ClusterModel, group: Group, topics: Collection[str]) -> None:
    """Add a node for a group that belongs to no known application, if it reads one of the displayed topics."""
    key = NodeId("group", group.group_id)
    read: defaultdict[str, list[GroupPartition]] = defaultdict(list)
    for place in group.partitions.values():
        if place.topic in topics:
            read[place.topic].append(place)
    for name in sorted(read):
        graph.edges[NodeId("topic", name), key] = Traffic(lag=offset_lag_of(read[name]) or Lag(0))
    if read:
        state = trn("{n} member", "{n} members", len(group.members)) if group.state_text == "Stable" else group.sign.word
        total = offset_lag_of(place for place in group.partitions.values() if place.topic in topics)
        lag_words = total.words if total is not None and total.records else ""
        detail = _join(_group_kind(cluster, group), lag_words, state)
        graph.nodes[key] = ProjectNode(group.group_id, detail, is_active=bool(group.members), is_tool=is_tool_name(group.group_id))


def _group_kind(cluster: ClusterModel, group: Group) -> str:
    if group.group_id in cluster.streams.by_id:
        return "Kafka Streams"
    if any(connector_of(member.client_id, SINK_PREFIX) for member in group.members):
        return tr("Connector")
    return tr("Group")
