"""The cluster model, which is built from engine telemetry and read by all views.

It is plain, single-threaded Python. Counts are maintained incrementally, so the cost of ``apply`` depends on the size of the change rather
than the size of the cluster. All views read the same objects, so the numbers on screen always agree.
"""

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import replace
from operator import attrgetter, methodcaller
from typing import Final

from kafkalab.analysis.gaps import Gaps
from kafkalab.analysis.ranking import Problem, Rank, outage_rank, ranked_problems
from kafkalab.analysis.telemetry.breakpoints import BreakpointWaitKey, ClientProcessKey
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, StackSampled
from kafkalab.analysis.telemetry.exited_members import MemberRemovalKey
from kafkalab.analysis.telemetry.findings import Finding, FindingsKey
from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade
from kafkalab.analysis.telemetry.recorded import CommandGiven, FailureNoted, ScenarioEnded
from kafkalab.analysis.telemetry.runs import OutputPrinted
from kafkalab.analysis.telemetry.schema_registry import SchemaRegistryKey, SchemaRegistryLevel
from kafkalab.analysis.telemetry.stepping import SteppingKey, SteppingLevel
from kafkalab.analysis.why.history import EventHistory
from kafkalab.analysis.wording import WORDINGS
from kafkalab.analysis.wording.zookeeper import hexadecimal
from kafkalab.common.texts import edited
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.identity import application_labels, exact_name, summary_name
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.rebalances import RebalanceStepped
from kafkalab.engine.telemetry.rules import HeldRequest, RuleState
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.capabilities import Capability, capabilities_of
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.client_names import MemberOrigin, distinct_member_names
from kafkalab.ui.model.core.ensemble import Ensemble, SessionSign
from kafkalab.ui.model.core.entities import Node, Partition, Quorum, Topic, Transaction
from kafkalab.ui.model.core.failover import FailoverHistory
from kafkalab.ui.model.core.faults import CLIENTS, Faults, party_name
from kafkalab.ui.model.core.feed import merge
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.outages import Outage, Outages
from kafkalab.ui.model.core.rates import SAMPLE_INTERVAL_MS, SKIM_INTERVAL_MS, TimeSeries, is_sample_due
from kafkalab.ui.model.core.states import (
    DOWN_STATES,
    HEALTH_SIGNS,
    NO_LEADER,
    NO_LEADER_YET,
    NODE_SIGNS,
    HealthLevel,
    NodeState,
    ReplicaRole,
    Sign,
    Tone,
)
from kafkalab.ui.model.diagnoses.election_forecast import awaited_brokers
from kafkalab.ui.model.diagnoses.health import Health, blame_machine, judge, judge_zookeeper, voters_of
from kafkalab.ui.model.diagnoses.notice import Notice, compose_notice, starvation_notice
from kafkalab.ui.model.diagnoses.progress import note_obstacles
from kafkalab.ui.model.diagnoses.trouble import Costs, awaited, below_min_isr, blocked, unaware_leaders, unreached
from kafkalab.ui.model.state.advances import Advances
from kafkalab.ui.model.state.applications import Applications
from kafkalab.ui.model.state.clients import Clients, count_words
from kafkalab.ui.model.state.ensemble_tracker import EnsembleTracker
from kafkalab.ui.model.state.episodes import Episodes
from kafkalab.ui.model.state.groups import Groups
from kafkalab.ui.model.state.ledger import LedgerBook
from kafkalab.ui.model.state.member_sessions import MemberSessions
from kafkalab.ui.model.state.nodes import Nodes
from kafkalab.ui.model.state.partitions import OWN_PREFIX, Partitions
from kafkalab.ui.model.state.quorum import QuorumTracker
from kafkalab.ui.model.state.replicas import ReplicaReports
from kafkalab.ui.model.state.runs import Runs
from kafkalab.ui.model.state.streams import StreamsApplications
from kafkalab.ui.model.state.transactions import Transactions
from kafkalab.ui.model.timeline.faults import FaultNarrator
from kafkalab.ui.model.timeline.groups import GroupNarrator
from kafkalab.ui.model.timeline.handshakes import HandshakeNarrator
from kafkalab.ui.model.timeline.java import JavaPrograms
from kafkalab.ui.model.timeline.ledger import LedgerNarrator
from kafkalab.ui.model.timeline.logs import LogNarrator
from kafkalab.ui.model.timeline.migration import MigrationProgress
from kafkalab.ui.model.timeline.nodes import NodeNarrator
from kafkalab.ui.model.timeline.partitions import PartitionNarrator
from kafkalab.ui.model.timeline.rows import TimelineRow, TimelineRows
from kafkalab.ui.model.timeline.runs import RunNarrator
from kafkalab.ui.model.timeline.transactions import TransactionNarrator
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.model.timeline.zookeeper import EnsembleNarrator

SPARKLINE_POINTS: Final = 60
FIRST_ELECTIONS_MS: Final = 5_000.0
"""The grace period after startup during which a partition without a leader or followers is not treated as a problem. It is needed because
the initial leader elections are reported only after the brokers are unfenced.
"""

_NO_DEFAULT_ROW: Final = (ContactMade, ContactLost, CommandGiven, ScenarioEnded)
"""Event types that are excluded from the timeline by default. All other event types get a generic timeline row unless they have their own
description or handler.
"""
_PRINTED: Final = (OutputPrinted, ExceptionPrinted, StackSampled)
"""Event types that are too large or too frequent for the event history. They explain no event of the cluster."""


class ClusterModel:
    """The cluster state that the UI displays.

    Callers may read any attribute, but must change the model only through ``apply`` and ``expect_node``. The model consists of components,
    each of which owns part of the state and handles the related events. This class dispatches the events that affect several components,
    and evaluates the cluster's overall health.
    """

    def __init__(self) -> None:
        self.now_ms = 0.0  # time of the last ``apply``
        self.gaps = Gaps()
        self.cluster_id = ""  # empty if unknown
        self.quorum: Final = Quorum()
        self.ensemble: Final = Ensemble()
        self.failover: Final = FailoverHistory()
        self.faults: Final = Faults()
        self.events: Final = EventHistory()
        self.advances: Final = Advances()
        self.member_sessions: Final = MemberSessions()
        self.ledger: Final = LedgerBook()
        self.streams: Final = StreamsApplications()
        self.refusals: Final[dict[lv.RefusalsKey, lv.RefusalsLevel]] = {}  # denied requests; kept after a node exits
        self.rules: tuple[RuleState, ...] = ()  # fault injection rules, in evaluation order
        self.held: Final[dict[lv.HeldKey, HeldRequest]] = {}
        self.removes_exited_members = False
        self.waits_at_breakpoints = False
        self.held_processes: dict[str, str] = {}
        """The application of each process whose timeouts the cluster is holding, keyed by process id."""
        self.stepping: dict[str, SteppingLevel] = {}  # keyed by the name with which the stepping was started
        self.schema_registry: SchemaRegistryLevel | None = None  # None while the registry is off
        self.findings: tuple[Finding, ...] = ()  # sorted with the most urgent first
        self.problems: Sequence[Problem] = ()  # the applications' statuses and findings, ranked
        self.episodes: Final = Episodes()
        self.settings: Final[dict[tuple[str, str, str], ev.SettingChange]] = {}  # changed configs, keyed by (kind, resource, name)
        self.attachment: Attachment | None = None
        """Details of the external cluster that the app is connected to, or None if the cluster is not external."""
        self.health = Health()
        self.notice: Notice | None = None
        self.outage_rank: Rank | None = None  # set whenever there is a notice
        self.dropped = 0  # number of events dropped because the telemetry hub's queue was full
        self.produce_rate = 0.0  # record bytes per second, summed over all brokers
        self.fetch_rate = 0.0
        self.produce_history: Final = TimeSeries(SPARKLINE_POINTS)
        self.fetch_history: Final = TimeSeries(SPARKLINE_POINTS)

        self.runs: Final = Runs()
        self._applications = Applications(self.runs.by_id)
        self._reported_findings: tuple[Finding, ...] = ()  # includes those of forgotten applications
        self._clients = Clients()
        self._groups = Groups()
        self.group_tracker: Final = self._groups  # also stores each group's rebalance history
        self._transactions = Transactions()
        self._outages = Outages()
        self._nodes = Nodes(self.quorum, self.ensemble, self._node_changed)
        self._quorum_tracker = QuorumTracker(self.quorum, self._nodes, self.faults, self.failover)
        self.election_steps: Final = self._quorum_tracker.steps
        self._ensemble_tracker = EnsembleTracker(self.ensemble, self._nodes, self.faults, self.failover)
        self._partitions = Partitions(self._nodes, self.faults, self.failover, self._outages, self._groups, self._transactions)
        self._replicas = ReplicaReports(self._partitions, self._nodes, self._transactions, self.advances)
        # The following attributes are shortcuts to collections in the model's components. They stay valid because the components never
        # replace these collections.
        self.nodes: Final = self._nodes.by_id
        self.topics: Final = self._partitions.topics  # keyed by topic name
        self.under_replicated: Final = self._partitions.under_replicated
        self.out_of_sync: Final = self._partitions.out_of_sync
        self.unreplicated: Final = self._partitions.unreplicated
        self.leaderless: Final = self._partitions.leaderless
        self.waiting: Final = self._partitions.waiting  # partitions that have a leader but block acks=all writes
        self.groups: Final = self._groups.groups  # keyed by group id
        self.transactions: Final = self._transactions.by_id  # keyed by transactional id
        self.applications: Final = self._applications.by_name  # includes applications that have exited or are only remembered
        self.memory: Final = self._applications.memory
        self.clients: Final = self._clients.clients  # keyed by ``Client.key``; a whole group counts as one client of kind "group"
        self.connections: Final = self._clients.connections  # all open connections, including inter-node connections
        self.closed_connections: Final = self._clients.closed  # recently closed client connections
        self.peer_links: Final = self._clients.peer_links  # keyed by (accepting node id, connecting node id)

        self._timeline = TimelineRows(WindowVoice(self.node_name, self._label_in_events))
        self.migration: Final = MigrationProgress(self._timeline)
        self.java: Final = JavaPrograms(self._timeline)
        self._partition_narrator = PartitionNarrator(self._timeline, self.failover, self._partitions, self.node_name)
        self._node_narrator = NodeNarrator(self._timeline, self.failover, self.nodes, self._outages, self.node_name)
        self._group_narrator = GroupNarrator(self._timeline, self.node_name)
        log_narrator = LogNarrator(self._timeline, self.node_name)
        fault_narrator = FaultNarrator(self._timeline, self.failover, self.node_name)

        self._is_starting = True  # Set when all brokers are down. Cleared once the brokers have started and leaders have been elected.
        # The time of the last network fault event. The updated fault state arrives after the event, so the time is kept until then.
        self._links_changed_at_ms = -1.0
        self._sampled_at_ms = -1.0
        self.is_skimming = False
        """Whether rates and lags are sampled only every :data:`SKIM_INTERVAL_MS`. All telemetry is still applied."""
        self._event_handlers = merge(
            (
                self._nodes.event_handlers,
                self._quorum_tracker.event_handlers,
                self._ensemble_tracker.event_handlers,
                self._partitions.event_handlers,
                self.runs.event_handlers,
                {
                    ev.QuorumLeaderElected: self._quorum_leader_elected,
                    ev.PartitionChanged: self._partition_changed,
                    ev.FirstWriteAcknowledged: self._first_write_acknowledged,
                    ev.SettingsChanged: self._settings_changed,
                    RebalanceStepped: self._groups.stepped,
                    ev.GroupStateChanged: self._group_state_changed,
                    **dict.fromkeys((ev.LinkCut, ev.LinkImpaired, ev.LinkHealed), self._link_changed),
                },
            )
        )
        unhandled = [kind for kind in WORDINGS if kind not in self._event_handlers and kind not in _NO_DEFAULT_ROW]
        self._event_writers = {
            **dict.fromkeys(unhandled, self._write_default_row),
            **self._node_narrator.event_writers,
            **self._partition_narrator.event_writers,
            **self._group_narrator.event_writers,
            **log_narrator.event_writers,
            **TransactionNarrator(self._timeline).event_writers,
            **LedgerNarrator(self._timeline, self.failover).event_writers,
            **HandshakeNarrator(self._timeline).event_writers,
            **EnsembleNarrator(self._timeline).event_writers,
            **self.migration.event_writers,
            **self.java.event_writers,
            **RunNarrator(self._timeline, self.runs.by_id, self.applications).event_writers,
            **fault_narrator.event_writers,
            FailureNoted: self._write_failure,
        }

    # --- reading -------------------------------------------------------------------------------

    def can(self, capability: Capability) -> bool:
        """Whether the app has a capability on this cluster. In a recording, whether it had the capability."""
        return capability in capabilities_of(self.attachment)

    @property
    def why_read_only(self) -> str:
        """The reason why the cluster must not be changed; empty if changes are allowed."""
        if self.can("change"):
            return ""
        return tr("This cluster is attached in read-only mode. To allow changes, edit its settings on the Clusters page.")

    @property
    def timeline(self) -> Sequence[TimelineRow]:
        """The timeline rows, oldest first."""
        return self._timeline.rows

    @property
    def timeline_removed(self) -> int:
        """The number of rows that have been removed from the start of the timeline."""
        return self._timeline.removed_total

    @property
    def sampled_at_ms(self) -> float:
        """When the rates and lags were last sampled."""
        return self._sampled_at_ms

    @property
    def brokers(self) -> list[Node]:
        """The brokers, sorted by id."""
        return [node for _, node in sorted(self.nodes.items()) if node.is_broker]

    @property
    def controllers(self) -> list[Node]:
        """The controllers, sorted by id."""
        return [node for _, node in sorted(self.nodes.items()) if node.is_controller]

    @property
    def zookeepers(self) -> list[Node]:
        """The ZooKeeper servers, sorted by id."""
        return [node for _, node in sorted(self.nodes.items()) if node.is_zookeeper]

    @property
    def has_ensemble(self) -> bool:
        """Whether the cluster has ZooKeeper servers."""
        return any(node.is_zookeeper for node in self.nodes.values())

    @property
    def has_quorum(self) -> bool:
        """Whether the cluster has a KRaft quorum, even a leaderless one. A migrating cluster has both a quorum and a ZooKeeper ensemble."""
        return not self.is_zookeeper_mode or bool(self.controllers)

    @property
    def is_zookeeper_mode(self) -> bool:
        """Whether the cluster runs in ZooKeeper mode, where one of the brokers is the controller. During a migration, this becomes false
        before ZooKeeper is removed.
        """
        return self._ensemble_tracker.is_in_charge

    @property
    def controller_id(self) -> int:
        """The node id of the active controller in either KRaft or ZooKeeper mode, or -1 if there is none."""
        return self.ensemble.controller_id if self.is_zookeeper_mode else self.quorum.leader_id

    @property
    def sorted_topics(self) -> list[Topic]:
        """Return the topics in creation order, with internal topics last."""
        return sorted(self.topics.values(), key=lambda topic: (topic.internal, topic.order, topic.name))

    @property
    def user_topics(self) -> list[Topic]:
        """All non-internal topics. Only these topics are included in the totals shown in the UI."""
        return [topic for topic in self.topics.values() if not topic.internal]

    @property
    def partition_count(self) -> int:
        """The total number of partitions across all topics."""
        return self._partitions.count

    @property
    def no_leader(self) -> Sign:
        """The status indicator for a leaderless partition. A missing leader is not shown as an error while the cluster is starting."""
        return NO_LEADER_YET if self.health.level is HealthLevel.STARTING else NO_LEADER

    @property
    def client_count(self) -> int:
        """A lower bound on the number of connected clients. Each group member counts separately."""
        return self._clients.count[0]

    @property
    def client_words(self) -> str:
        """The number of connected clients as text, such as ``7``. If some clients cannot be told apart, the text looks like ``7 or 8``."""
        return count_words(*self._clients.count)

    def role_of_server(self, node: Node) -> tuple[str, Tone]:
        """Return the label and color for a ZooKeeper server's role. If the server has no role, the label explains why."""
        if node.state is NodeState.IN_SERVICE and node.node_id in self.ensemble.members:
            return self.ensemble.role_of(node.node_id)
        sign = NODE_SIGNS[node.state]
        return f"{sign.glyph} {sign.word}", sign.tone

    def session_owner(self, session_id: int) -> str:
        """Return the name of the broker that owns a ZooKeeper session, or the session id in hex if the owner is not a known broker."""
        session = self.ensemble.sessions.get(session_id)
        return hexadecimal(session_id) if session is None or session.broker_id < 0 else self.node_name(session.broker_id)

    def session_sign_of(self, node: Node, now_ms: float) -> SessionSign | None:
        """The state of a broker's ZooKeeper session, or None if the broker needs no session or has not opened it yet."""
        session = self.ensemble.session_of(node.node_id)
        is_missed = node.state not in (NodeState.STARTING, NodeState.STOPPED) and (
            node.node_id in self.ensemble.beliefs or self.is_zookeeper_mode
        )
        return (
            self.ensemble.session_sign(session, now_ms)
            if node.is_broker and self.has_ensemble and (session is not None or is_missed)
            else None
        )

    def label_of(self, name: str) -> str:
        """Return the name to display for an application."""
        application = self.applications.get(name)
        if application is not None:
            return application.label
        return application_labels({*self.applications, name})[name] if self._applications.index.is_split(name) else name

    def exact_name(self, name: str) -> str:
        """Return the name with which a rule or filter selects only this application, or the clients that it is a part of."""
        application = self.applications.get(name)
        return exact_name(name if application is None else application.shared_name, self.applications)

    def listed_name(self, application: str, group_id: str = "", instance: str = "", written_topic: str = "") -> str:
        """Return the name under which an application's work in a group, in a process or on a topic is listed."""
        if self._applications.index.is_split(application):
            return self._applications.index.key_of(application, group_id, instance, written_topic)
        return summary_name(application, group_id, self.applications)

    def listed_as(self, application: str, written_topic: str = "") -> list[Application]:
        """Return an application or else its services, preferring those that write to a topic."""
        names = self._applications.index.keys_of(application, written_topic=written_topic)
        return [self.applications[name] for name in names if name in self.applications]

    def owner_of(self, finding: Finding) -> str:
        """Return the name under which a finding is listed."""
        if self._applications.index.is_split(finding.application):
            return self._applications.index.owner_of(finding)
        return self.listed_name(finding.application, finding.group)

    def _label_in_events(self, name: str) -> str:
        """Like :meth:`label_of`, but also for an application whose first summary has not arrived yet."""
        is_settled = not self.can("see_requests") or (name in self.applications and self.applications[name].summary is not None)
        return self.label_of(name) if is_settled else application_labels({*self.applications, name})[name]

    def _name_members(self, group_ids: Iterable[str]) -> None:
        for group_id in group_ids:
            self.groups[group_id].member_names = self._member_names(group_id, self.label_of)

    def _member_names(self, group_id: str, label_of: Callable[[str], str]) -> dict[str, str]:
        def member_label(name: str) -> str:
            return label_of(self.listed_name(name, group_id) if self._applications.index.is_split(name) else name)

        log, group = self._groups.rebalance_logs.get(group_id), self.groups.get(group_id)
        current = {member.member_id: MemberOrigin.of(member) for member in (group.members if group else ())}
        return distinct_member_names(current | (log.origins if log else {}), current, member_label)

    def application_of(self, member: lv.GroupMemberLevel) -> str:
        """Return the name of a group member's application. Unlike ``member.application``, this name remains available after the group moves
        to another coordinator.
        """
        return self._applications.name_of(member)

    def connections_of(self, node_id: int) -> int:
        """The number of open inbound connections on a node."""
        return sum(key.node_id == node_id for key in self.connections)

    def partition(self, topic: str, partition: int) -> Partition | None:
        """Look up a partition by topic name and partition number."""
        return self._partitions.find(topic, partition)

    def hosted_partitions(self, node_id: int) -> list[Partition]:
        """Return the partitions that have a replica on this broker, sorted by topic and partition number."""
        return sorted(self._partitions.hosted_by(node_id), key=attrgetter("topic_partition"))

    def transaction_of(self, partition: Partition) -> Transaction | None:
        """Return the transaction that prevents a partition's last stable offset from advancing, or None if no coordinator reports such a
        transaction.
        """
        return self._transactions.of_producer(partition.open_producer_id)

    def held_back_by(self, transaction: Transaction) -> list[Partition]:
        """Return the partitions on which this transaction blocks READ_COMMITTED consumers."""
        return self._transactions.held_by(transaction)

    def exists(self, link: Link) -> bool:
        """Whether the entity that ``link`` points to exists."""
        match link.kind:
            case LinkKind.NODE:
                return link.node_id in self.nodes
            case LinkKind.LINK:
                return link.node_id in self.nodes and (link.other_id < 0 or link.other_id in self.nodes)
            case LinkKind.ENSEMBLE:
                return self.has_ensemble
            case LinkKind.TOPIC:
                return link.name in self.topics
            case LinkKind.PARTITION | LinkKind.REPLICA:
                return self.partition(link.name, link.partition) is not None
            case LinkKind.GROUP:
                return link.name in self.groups
            case LinkKind.TRANSACTION:
                return link.name in self.transactions
            case LinkKind.APPLICATION:
                return link.name in self.applications
            case LinkKind.CLIENT:
                return link.name in self.clients
            case LinkKind.CONNECTION:
                return lv.ConnectionKey(link.node_id, link.connection_id) in self.connections
            case _:
                return True

    def node_name(self, node_id: int) -> str:
        """The display name, such as "broker 2". Also works for nodes that have not been seen yet."""
        if node_id < 0:
            return tr("the cluster")
        node = self.nodes.get(node_id)
        return tr("node {id}").format(id=node_id) if node is None else node.name

    def name_of(self, link: Link) -> str:
        """The display name of the item that a :class:`Link` refers to."""
        if link.kind is LinkKind.NODE:
            return self.node_name(link.node_id)
        if link.kind is LinkKind.LINK:
            return tr("link between {one} and {other}").format(
                one=self.node_name(link.node_id), other=party_name(link.other_id, self.node_name)
            )
        client = self.clients.get(link.name) if link.kind is LinkKind.CLIENT else None
        return str(link) if client is None else client.title

    def is_superseded(self, broker_id: int) -> bool:
        """Whether a broker is both isolated and fenced. Such a broker still acts as leader and coordinator, because it has not received the
        metadata that names its replacement.
        """
        node = self.nodes.get(broker_id)
        return node is not None and node.fenced and any(link.is_cut for link in self.faults.of(broker_id))

    def stale_leads(self, broker_id: int) -> int:
        """Return the number of partitions for which an isolated broker still acts as leader even though it has lost leadership."""
        if not self.is_superseded(broker_id):
            return 0
        hosted = self._partitions.hosted_by(broker_id)
        return len(self._counted({partition.topic_partition for partition in hosted if self._acts_as_leader(broker_id, partition)}))

    def stale_leaders(self, partition: Partition) -> list[int]:
        """The isolated brokers that still act as the partition's leader after losing leadership."""
        return [
            broker_id for broker_id in partition.replicas if self.is_superseded(broker_id) and self._acts_as_leader(broker_id, partition)
        ]

    def _acts_as_leader(self, broker_id: int, partition: Partition) -> bool:
        replica = partition.replicas[broker_id]
        return (
            replica.believes_it_leads
            and replica.role in (ReplicaRole.BEHIND, ReplicaRole.IN_SYNC)
            and not self.faults.is_cut(broker_id, CLIENTS)
        )

    # --- showing another moment ------------------------------------------------------------------

    def alias(self) -> ClusterModel:
        """Create a second model object that shares this model's state. :meth:`share_state_with` can later point the new object at another
        model's state, so views can keep using the same object.
        """
        alias = object.__new__(type(self))
        alias.share_state_with(self)
        return alias

    def share_state_with(self, other: ClusterModel) -> None:
        """Share all attributes with ``other`` from now on. Unlike a proxy object, this adds no overhead to attribute access."""
        self.__dict__ = other.__dict__

    def jump(self) -> ChangeSet:
        """A change set that makes all views refresh completely."""
        partitions = {partition.topic_partition for topic in self.topics.values() for partition in topic.partitions.values()}
        return ChangeSet(set(Part), set(self.nodes), set(self.topics), partitions, set(self.clients), set(self.groups), is_jump=True)

    # --- feeding -------------------------------------------------------------------------------

    def expect_node(self, node_id: int, *, is_broker: bool, is_controller: bool, is_zookeeper: bool = False, address: str = "") -> None:
        """Show a node as starting before it sends any telemetry."""
        self._nodes.expect(
            node_id, is_broker=is_broker, is_controller=is_controller, is_zookeeper=is_zookeeper, address=address, now_ms=self.now_ms
        )

    def clear_timeline(self) -> None:
        """Clear the timeline. The next :meth:`apply` call includes the removed rows in its change set."""
        self._timeline.clear()

    def nothing_started(self) -> ChangeSet:
        """Mark all nodes that were about to start as stopped. Called if the cluster fails to start before any node has been launched."""
        change = ChangeSet()
        self._nodes.none_started(self.now_ms, change)
        self._judge()
        change.parts.add(Part.HEALTH)
        return change

    def limit_timeline(self, span_ms: float) -> None:
        """Set how long timeline rows are kept."""
        self._timeline.span_ms = span_ms

    def apply(self, events: Iterable[ev.Event], levels: Mapping[LevelKey, Level | None], dropped: int, now_ms: float) -> ChangeSet:
        """Apply a batch of telemetry that was collected at wall-clock time ``now_ms``, and return the resulting changes."""
        if not self.now_ms:
            self._nodes.start_clock(now_ms)
        self.now_ms = now_ms
        self.gaps.take_frame(now_ms)
        change = ChangeSet()
        for event in events:
            self._apply_event(event, change)
        if levels:
            self._apply_levels(levels, change)
        if (self.ensemble.epoch or self.ensemble.beliefs) and change.touches(Part.NODES, Part.QUORUM):
            self._track_migration_nodes(change)
        if dropped != self.dropped:
            self.dropped = dropped
            change.parts.add(Part.DROPPED)
        if not 0 <= self._sampled_at_ms <= now_ms:
            self._sampled_at_ms = now_ms
        elif is_sample_due(self._sampled_at_ms, now_ms, SKIM_INTERVAL_MS if self.is_skimming else SAMPLE_INTERVAL_MS):
            self._sample(now_ms - self._sampled_at_ms, change)
            self._sampled_at_ms = now_ms
        self._clients.settle(self.groups, change)
        if not self.is_skimming or change.touches(Part.RATES, Part.CLIENTS, Part.GROUPS, Part.TOPICS, Part.RUNS):
            self._applications.update(self.connections.values(), self.groups, self.topics, now_ms, change)
        if Part.FINDINGS in change:
            self.findings = self.memory.without_forgotten(self._reported_findings, self._applications.index)
        if Part.APPLICATIONS in change:
            self._name_members(self.groups)
            names = {*self.applications, *(application.shared_name for application in self.applications.values())}
            self._clients.relabel({name: self.label_of(name) for name in names}, self.groups, change)
        if change.touches(Part.APPLICATIONS, Part.STATUSES, Part.FINDINGS):
            summaries = (application.summary for application in self.applications.values())
            self.problems = ranked_problems(filter(None, summaries), self.findings)
            self.episodes.follow_states(self.problems, self.applications, now_ms)
        if Part.LEDGER in change:
            self.episodes.follow_losses(self.ledger, now_ms)
        self._timeline.expire(self.gaps.moved(now_ms, -self._timeline.span_ms))
        removed, rewritten_from, added = self._timeline.take_changes()
        if removed or added or rewritten_from >= 0:
            change.parts.add(Part.TIMELINE)
            change.timeline_removed, change.timeline_rewritten_from, change.timeline_added = removed, rewritten_from, added
        if self.failover.take_changed():
            change.parts.add(Part.FAILOVER)
        may_time_out = self.health.level is HealthLevel.STARTING and Part.RATES in change
        if may_time_out or change.touches(Part.NODES, Part.QUORUM, Part.PARTITIONS, Part.TOPICS, Part.FAILOVER, Part.FAULTS):
            health, notice, rank = self.health, self.notice, self.outage_rank
            self._judge()
            note_obstacles(self.nodes.values(), self.health.level, self.controller_id, self.ensemble, self.faults, change)
            if self.health != health or self.outage_rank != rank:
                change.parts.add(Part.HEALTH)
            if self.notice != notice:
                change.parts.add(Part.NOTICE)
        return change

    def _apply_event(self, event: ev.Event, change: ChangeSet) -> None:
        if not isinstance(event, _PRINTED):
            self.events.add(event)
        if isinstance(event, ev.NodeStarted | ContactMade) and event.cluster_id:
            self.cluster_id = event.cluster_id
        if isinstance(event, ev.TopicDeleted):
            self._drop_topic_settings(event.topic)
            self.advances.forget(event.topic)
        handle = self._event_handlers.get(type(event))
        if handle is not None:
            handle(event, change)
        write = self._event_writers.get(type(event))
        if write is not None and not getattr(event, "topic", "").startswith(OWN_PREFIX):
            write(event)

    def _apply_levels(self, levels: Mapping[LevelKey, Level | None], change: ChangeSet) -> None:
        # State updates arrive in no particular order, so apply them in dependency order.
        kinds, now_ms = LevelChanges(levels), self.now_ms
        self._nodes.apply_levels(kinds, now_ms, change)
        for _, links in kinds.of(lv.LinksKey):
            self._set_links(() if links is None else links.links, change)
        self._quorum_tracker.apply_levels(kinds, now_ms, change)
        self._ensemble_tracker.apply_levels(kinds, now_ms, change)
        self._partitions.apply_levels(kinds, now_ms, change)
        self._partitions.commits.start_batch(now_ms)
        self._replicas.apply_levels(kinds, now_ms, change)
        for key, group in kinds.of(lv.GroupKey):
            if group is None or not self.is_superseded(group.coordinator_id):
                self._clients.members_changed(self._groups.update(key.group_id, group, now_ms, change))
                self.streams.update(key.group_id, group, now_ms)
                self._name_members(self.groups.keys() & {key.group_id})
        if self.can("see_requests"):
            self._groups.note_commits(kinds, self.advances, now_ms)
        self._groups.apply_offsets(kinds, change)
        self._groups.statuses.apply_levels(kinds, self.groups, now_ms, change)
        self._transactions.apply_levels(kinds, change)
        self.member_sessions.apply_levels(kinds, self.nodes, self.connections, now_ms)
        self._clients.apply_levels(kinds, now_ms, change)
        self._applications.apply_levels(kinds)
        self.refusals.update((key, level) for key, level in kinds.of(lv.RefusalsKey) if level is not None)
        self._apply_rules(kinds, change)
        self._apply_breakpoints(kinds, change)
        self._apply_stepping(kinds, change)
        self.ledger.apply_levels(kinds, change)
        self.migration.apply_levels(kinds, change)
        self.java.apply_levels(kinds, change)
        self.runs.apply_levels(kinds, now_ms, change)
        for _, registry in kinds.of(SchemaRegistryKey):
            self.schema_registry = registry
            change.parts.add(Part.SCHEMAS)
        for _, removal in kinds.of(MemberRemovalKey):
            self.removes_exited_members = removal is not None and removal.is_on
            change.parts.add(Part.GROUPS)
        for _, found in kinds.of(FindingsKey):
            self._reported_findings = () if found is None else found.findings
            change.parts.add(Part.FINDINGS)

    def _apply_breakpoints(self, kinds: LevelChanges, change: ChangeSet) -> None:
        for _, waiting in kinds.of(BreakpointWaitKey):
            self.waits_at_breakpoints = waiting is not None and waiting.is_on
        for key, process in kinds.of(ClientProcessKey):
            if process is not None and process.is_held:
                self.held_processes[key.instance] = self.listed_name(process.application, instance=key.instance)
            else:
                self.held_processes.pop(key.instance, None)
        if kinds.touches(BreakpointWaitKey, ClientProcessKey):
            change.parts.add(Part.FAULTS)

    def _apply_stepping(self, kinds: LevelChanges, change: ChangeSet) -> None:
        for key, level in kinds.of(SteppingKey):
            if level is None:
                self.stepping.pop(key.name, None)
            else:
                self.stepping[key.name] = level
            change.parts.add(Part.STEPS)

    def _apply_rules(self, kinds: LevelChanges, change: ChangeSet) -> None:
        for _, level in kinds.of(lv.RulesKey):
            self.rules = () if level is None else level.rules
        for key, held in kinds.of(lv.HeldKey):
            if held is None:
                self.held.pop(key, None)
            else:
                self.held[key] = held
        if kinds.touches(lv.RulesKey, lv.HeldKey):
            change.parts.add(Part.RULES)

    # --- what concerns several parts ---------------------------------------------------------------

    def _node_changed(self, node: Node, old_state: NodeState, at_ms: float, change: ChangeSet) -> None:
        node_id = node.node_id
        is_away = node.state is NodeState.PAUSED or node.state in DOWN_STATES
        if old_state is NodeState.PAUSED and not is_away:
            self._partitions.regain_leadership(node_id, at_ms, change)
        if node.state is NodeState.IN_SERVICE:
            self._outages.end(node_id)
            self._clients.node_back(node_id, change)
        self._groups.coordinator_changed(node_id, is_gone=is_away or node.state is NodeState.STARTING, change=change)
        self._partitions.refresh_hosted(node_id, at_ms, change)
        if is_away:
            if node.is_broker:
                running = (application for application in self.applications.values() if application.is_running)
                written = frozenset((application.shared_name, topic) for application in running for topic in application.writes)
                led = {partition.topic_partition for partition in self._partitions.hosted_by(node_id) if partition.leader == node_id}
                self._outages.begin(node_id, Outage(at_ms, self._clients.writers(at_ms), written, led))
            if node.is_down:
                self._clients.node_gone(node_id, at_ms, change)
            self._partitions.lose_leadership(node_id, at_ms, change)
        if node.is_controller and (is_away or old_state is NodeState.PAUSED):
            self._quorum_tracker.controller_changed(node, at_ms, change)
        if is_away or old_state is NodeState.PAUSED:
            self._ensemble_tracker.node_changed(node, at_ms, change)

    def _track_migration_nodes(self, change: ChangeSet) -> None:
        """Track the nodes that a migration adds and removes. Applies to clusters that use or previously used ZooKeeper."""
        self._ensemble_tracker.refresh(self.now_ms, change)
        self._ensemble_tracker.confirm_registrations(self.now_ms, change)
        if self.quorum.epoch and not self.controllers:
            self._quorum_tracker.disband(self.now_ms)

    def _quorum_leader_elected(self, event: ev.QuorumLeaderElected, change: ChangeSet) -> None:
        self._node_narrator.quorum_leader_elected(event, self._quorum_tracker.leader_elected(event, change))

    def _partition_changed(self, event: ev.PartitionChanged, change: ChangeSet) -> None:
        self._partition_narrator.partition_changed(event, self._partitions.changed(event, change))

    def _first_write_acknowledged(self, event: ev.FirstWriteAcknowledged, change: ChangeSet) -> None:
        partition = self.partition(event.topic, event.partition)
        election = None if partition is None else partition.election
        if election is None:
            return
        for broker_id in self._outages.first_write_acknowledged(event, election):
            self.failover.note_resumed_writes(Link.node(broker_id), self._outages.by_broker[broker_id].resumed_words)
            change.parts.add(Part.FAILOVER)

    def _group_state_changed(self, event: ev.GroupStateChanged, change: ChangeSet) -> None:
        for member_id, name in self._member_names(event.group_id, self._label_in_events).items():
            if member_id in event.cause and not member_id.startswith(name):
                event = replace(event, cause=edited(event.cause, methodcaller("replace", member_id, name)))
        group = self.groups.get(event.group_id)
        if self.is_superseded(event.node_id) or (group is not None and event.coordinator_epoch < group.coordinator_epoch):
            self._group_narrator.group_state_held(event)
        else:
            is_absence = group is not None and group.awaits_static_member
            self._group_narrator.group_state_changed(event, self._groups.state_changed(event, change), is_absence=is_absence)

    def _settings_changed(self, event: ev.SettingsChanged, change: ChangeSet) -> None:
        for setting in event.changes:
            key = event.kind, event.name, setting.name
            # A group's configs outlive the group, so only their own deletion ends them.
            if event.kind == "group" and setting.value is None:
                self.settings.pop(key, None)
            else:
                self.settings[key] = setting

    def _drop_topic_settings(self, topic: str) -> None:
        for kind, resource, name in list(self.settings):
            if (kind, resource) == ("topic", topic):
                del self.settings[kind, resource, name]

    def _write_failure(self, event: FailureNoted) -> None:
        self._timeline.tell(event, "✕", Tone.ERROR, Link.cluster())

    def _write_default_row(self, event: ev.Event) -> None:
        self._timeline.tell(event, "●", Tone.ACCENT, Link.cluster())

    def _link_changed(self, event: ev.LinkCut | ev.LinkImpaired | ev.LinkHealed, change: ChangeSet) -> None:
        self._links_changed_at_ms = event.at_ms

    def _set_links(self, states: Iterable[lv.LinkState], change: ChangeSet) -> None:
        before = {(cut.a, cut.b) for cut in self.faults.cuts}
        self.faults.set(states)
        change.parts.add(Part.FAULTS)
        for a, b in before ^ {(cut.a, cut.b) for cut in self.faults.cuts}:
            self._partitions.refresh_shared(a, b, self.now_ms, change)
        at_ms, self._links_changed_at_ms = self._links_changed_at_ms, -1.0
        for tracker in (self._quorum_tracker, self._ensemble_tracker):
            tracker.refresh(self.now_ms if at_ms < 0 else at_ms, change)

    # --- time ----------------------------------------------------------------------------------

    def _sample(self, span_ms: float, change: ChangeSet) -> None:
        self._nodes.sample(span_ms)
        self.produce_rate = sum(node.produced.rate for node in self.nodes.values())
        self.fetch_rate = sum(node.fetched.rate for node in self.nodes.values())
        if span_ms >= 2 * SAMPLE_INTERVAL_MS:
            lag_histories = (group.lag_history for group in self.groups.values() if group.partitions)
            for history in (self.produce_history, self.fetch_history, *lag_histories):
                history.hold_until(self.now_ms)
        self.produce_history.add(self.now_ms, self.produce_rate)
        self.fetch_history.add(self.now_ms, self.fetch_rate)
        self._replicas.sample(span_ms)
        self.advances.expire(self.now_ms)
        self._partitions.refresh_stalls(self.now_ms, change)
        self._transactions.sample(self.now_ms, change)
        self._clients.sample(span_ms, self.now_ms, change)
        self._groups.sample(self.topics, self.now_ms, change)
        self.streams.sample(self.connections.values(), self.partition, span_ms)
        self._clients.show_lags(self.groups.values(), change)
        change.parts.add(Part.RATES)

    def _counted(self, affected: set[TopicPartition]) -> set[TopicPartition]:
        """Return the affected partitions that should be reported. Partitions of internal topics are included only if no other partitions
        are affected.
        """
        return {partition for partition in affected if not self.topics[partition.topic].internal} or affected

    def _judge(self) -> None:
        ordered = [node for _, node in sorted(self.nodes.items())]
        states = {node.state for node in ordered if node.is_broker}
        if not states - DOWN_STATES - {NodeState.STARTING}:
            self._is_starting = True
        elif NodeState.STARTING not in states:
            changed_ms = max(node.since_ms for node in ordered if node.is_broker)
            is_recovering = bool(self.leaderless or self.under_replicated or self.waiting)
            self._is_starting &= is_recovering and states == {NodeState.IN_SERVICE} and self.now_ms - changed_ms < FIRST_ELECTIONS_MS
        leaderless = self._counted(self.leaderless)
        waiting = self._counted(self.waiting)
        ensemble = self.ensemble if self.is_zookeeper_mode else None
        voters = [] if ensemble else voters_of(ordered, self.quorum)
        self.health = judge(
            ordered,
            quorum_leader=-1 if ensemble and ensemble.leader_id < 0 else self.controller_id,
            had_quorum=self._quorum_tracker.had_leader or self._ensemble_tracker.had_controller,
            is_majority_unavailable=0 < len(voters) <= 2 * sum(self._nodes.is_away(node.node_id) for node in voters),
            under_replicated=self._counted(self.under_replicated),
            leaderless=leaderless,
            waiting=waiting,
            awaited=awaited(self.topics, waiting),
            is_starting=self._is_starting,
            cuts=len(self.faults.cuts),
            unaware=unaware_leaders(self.topics, leaderless).total(),
            is_internal=lambda partition: self.topics[partition.topic].internal,
        )
        if ensemble:
            self.health = judge_zookeeper(self.health, ordered, ensemble)
        if self._is_overloaded:
            self.health = blame_machine(self.health)
        self.notice = self.notice_about({topic.name for topic in self.user_topics})
        self.outage_rank = self._rank_outage()
        if self.notice is None or self.outage_rank is None:
            self.episodes.end_outage(self.now_ms)
        else:
            outages = self._outages.by_broker.values()
            self.episodes.follow_outage(self.outage_rank, self.notice.headline, ordered, outages, self.ledger, self.now_ms)

    def _rank_outage(self) -> Rank | None:
        if self.notice is None:
            return None
        has_failing_writes = below_min_isr(self.topics, {each for each in self.under_replicated if not self.topics[each.topic].internal})
        has_stopped_work = has_failing_writes or Tone.ERROR in (self.notice.tone, HEALTH_SIGNS[self.health.level].tone)
        return outage_rank(has_stopped_work=bool(has_stopped_work))

    @property
    def _is_overloaded(self) -> bool:
        """Whether a shortage of CPU time is the only known cause of trouble."""
        return self._nodes.are_starved and not self.faults.cuts and not any(map(self._nodes.is_away, self.nodes))

    def notice_about(self, topics: Container[str]) -> Notice | None:
        """Describe the cluster's problems, counting only the partitions of these topics. Returns None if the cluster is healthy."""

        def among(affected: Iterable[TopicPartition]) -> set[TopicPartition]:
            return {partition for partition in affected if partition.topic in topics}

        hosted = self._partitions.hosted
        leaderless = among(self.leaderless)
        under_replicated = among(self.under_replicated)
        waiting = among(self.waiting)
        health = replace(
            self.health, leaderless=len(leaderless), under_replicated=len(under_replicated), waiting=blocked(self.topics, waiting)
        )
        costs = Costs(
            below_min_isr=below_min_isr(self.topics, under_replicated - leaderless),
            unreached=len(among(unreached(self.topics, hosted, self.faults))),
            awaited=awaited(self.topics, waiting),
            could_lead=awaited_brokers(self.topics, self.nodes, leaderless or self.leaderless),
            unaware=unaware_leaders(self.topics, leaderless),
            stale_leads={node_id: count for node_id in hosted if (count := self.stale_leads(node_id))},
            is_internal_topic_offline=any(self.topics[partition.topic].internal for partition in self.leaderless),
        )
        ensemble = self.ensemble if self.is_zookeeper_mode else None
        if self._is_overloaded:
            return starvation_notice(health, costs, has_quorum=not ensemble)
        ordered = [node for _, node in sorted(self.nodes.items())]
        return compose_notice(ordered, health, self._outages.by_broker, self.faults, costs, self.quorum, self.node_name, ensemble)
