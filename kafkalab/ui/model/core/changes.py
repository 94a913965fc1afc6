"""Tracks the changes made by one ``ClusterModel.apply`` call, so that views can redraw selectively."""

from dataclasses import dataclass, field
from enum import StrEnum

from kafkalab.engine.common.ids import TopicPartition


class Part(StrEnum):
    """A part of the cluster model that views can monitor for changes."""

    NODES = "nodes"  # a node was added, or its state or address changed
    # A change to quorum votes, ZooKeeper sessions, the ZooKeeper-mode controller, or a quorum member's state, epoch or leader.
    QUORUM = "quorum"
    # Changes that affect only the quorum members' high watermarks, log end offsets or zxids, or the time left in ZooKeeper sessions.
    QUORUM_OFFSETS = "quorum_offsets"
    ELECTION = "election"  # the steps of a controller election, or a controller's election timer
    ZNODES = "znodes"  # znodes or their watches
    TOPICS = "topics"  # a topic was created, deleted or reconfigured
    PARTITIONS = "partitions"  # partition leaders, ISRs or replica roles
    REPLICAS = "replicas"  # only replica offsets or sizes changed
    CLIENTS = "clients"  # a client or connection was added or removed, or a connection failed
    APPLICATIONS = "applications"  # applications and their instances, topics and groups; for rates and lag, see RATES
    STATUSES = "statuses"  # an application's status or lag; every page shows the change in the same frame
    CONNECTIONS = "connections"  # a connection was opened, closed or updated
    RATES = "rates"  # all rates were recalculated, which happens a few times per second
    GROUPS = "groups"  # group state, members or assignment
    LAG = "lag"  # committed offsets and lag, updated whenever the rates are sampled
    TRANSACTIONS = "transactions"  # transactions, and the partitions that they are blocking
    TIMELINE = "timeline"  # rows were added, or recent rows were updated
    FAILOVER = "failover"  # the leadership periods or time markers in the failover view
    HEALTH = "health"  # the text of the health indicator
    NOTICE = "notice"  # the notice at the bottom of the central pane
    FAULTS = "faults"  # injected network and clock faults, and the processes that are held at breakpoints
    RULES = "rules"  # fault injection rules, their counters, or the requests that they hold
    STEPS = "steps"  # the applications that are stepping, their steps, or the records that wait for one
    FINDINGS = "findings"
    LEDGER = "ledger"  # ledger counts or entries
    LEDGER_ENTRIES = "ledger_entries"
    MIGRATION = "migration"  # the progress of a ZooKeeper to KRaft migration
    JAVA = "java"  # the Connect workers and WordCount instances that KafkaLab runs
    RUNS = "runs"  # the user's commands that report to the cluster, and their states
    OUTPUT = "output"  # what those commands have printed
    SCHEMAS = "schemas"  # the schema registry started or stopped, or its contents changed
    DROPPED = "dropped"  # the count of dropped events


@dataclass(slots=True)
class ChangeSet:
    """The parts of the model that changed, and the keys of the affected entities."""

    parts: set[Part] = field(default_factory=set)
    nodes: set[int] = field(default_factory=set)
    topics: set[str] = field(default_factory=set)
    partitions: set[TopicPartition] = field(default_factory=set)
    clients: set[str] = field(default_factory=set)
    groups: set[str] = field(default_factory=set)
    timeline_removed: int = 0
    """The number of rows removed from the start of the timeline. The indexes below apply after this removal."""
    timeline_rewritten_from: int = -1
    """The index of the first existing row that was updated, or -1 if no row was updated."""
    timeline_added: int = 0
    """The number of rows appended to the timeline."""
    is_jump: bool = False
    """True if the model jumped to another point in time, possibly an earlier one. All objects in the model have then been replaced."""

    def add(self, later: ChangeSet) -> None:
        """Merge a later change set into this one. Changes to timeline rows are not merged."""
        self.parts |= later.parts
        self.nodes |= later.nodes
        self.topics |= later.topics
        self.partitions |= later.partitions
        self.clients |= later.clients
        self.groups |= later.groups

    def touch_node(self, node_id: int) -> None:
        """Mark a node as added, removed or updated."""
        self.parts.add(Part.NODES)
        self.nodes.add(node_id)

    def touch_partition(self, tp: TopicPartition) -> None:
        """Record that a partition was added or removed, or that its leader, ISR or replica roles changed."""
        self.parts.add(Part.PARTITIONS)
        self.partitions.add(tp)

    def touch_replica(self, tp: TopicPartition) -> None:
        """Record that only the offsets or sizes of a partition's replicas changed."""
        self.parts.add(Part.REPLICAS)
        self.partitions.add(tp)

    def touch_client(self, key: str) -> None:
        """Record that a client was added or removed, or that one of its connections opened, closed or failed."""
        self.parts.add(Part.CLIENTS)
        self.clients.add(key)

    def touch_group(self, group_id: str) -> None:
        """Record that a group was added or removed, or that its state, members or assignment changed."""
        self.parts.add(Part.GROUPS)
        self.groups.add(group_id)

    def __contains__(self, part: object) -> bool:
        return part in self.parts

    def __bool__(self) -> bool:
        return bool(self.parts)

    def touches(self, *parts: Part) -> bool:
        """Whether any of the given model parts changed."""
        return not self.parts.isdisjoint(parts)
