"""What one call of ``ClusterModel.apply`` changed, so that views redraw only that."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum

from kafkalab.engine.common.ids import TopicPartition


class Part(StrEnum):
    """A part of the model that views watch."""

    NODES = "nodes"  # a node came, or its state or address changed
    QUORUM = "quorum"  # a vote, or a member's state, epoch or leader; of ZooKeeper also its sessions and the controller
    QUORUM_OFFSETS = "quorum_offsets"  # high watermarks and log ends of the members only; zxids and the time left of sessions
    ZNODES = "znodes"  # znodes or their watches
    TOPICS = "topics"  # a topic came, went or changed its settings
    PARTITIONS = "partitions"  # leaders, ISR, roles of replicas
    REPLICAS = "replicas"  # offsets and sizes of replicas only
    CLIENTS = "clients"  # clients or their links to nodes came, went or broke
    CONNECTIONS = "connections"  # a connection came, went or changed
    RATES = "rates"  # a new sample of all rates (a few times a second)
    GROUPS = "groups"  # group state, members or assignment
    LAG = "lag"  # committed offsets and lag (with each sample)
    TRANSACTIONS = "transactions"  # a transaction, or a partition that one holds back
    TIMELINE = "timeline"  # rows were added or the last ones rewritten
    FAILOVER = "failover"  # leadership bands or marks
    HEALTH = "health"  # the pill's words
    NOTICE = "notice"  # the sentence at the foot of the stage
    FAULTS = "faults"  # injected faults of links and clocks
    RULES = "rules"  # rules, their counts, or the requests that they hold
    FINDINGS = "findings"
    LEDGER = "ledger"  # its counts or entries
    LEDGER_ENTRIES = "ledger_entries"
    MIGRATION = "migration"  # from ZooKeeper to KRaft
    JAVA = "java"  # the workers and word counts that the host runs
    DROPPED = "dropped"  # the count of dropped events


@dataclass(slots=True)
class ChangeSet:
    """The parts that changed, and the names of the things that did."""

    parts: set[Part] = field(default_factory=set)
    nodes: set[int] = field(default_factory=set)
    topics: set[str] = field(default_factory=set)
    partitions: set[TopicPartition] = field(default_factory=set)
    clients: set[str] = field(default_factory=set)
    groups: set[str] = field(default_factory=set)
    timeline_removed: int = 0
    """How many of the oldest rows were removed. The indexes below count after that."""
    timeline_rewritten_from: int = -1
    """The lowest index of a row that existed before and was rewritten, -1: none."""
    timeline_added: int = 0
    """How many rows were appended at the end."""
    is_jump: bool = False
    """The model is at another moment, perhaps an earlier one, and all its objects are new."""

    def add(self, later: ChangeSet) -> None:
        """Include another change, apart from its rows of the timeline."""
        self.parts |= later.parts
        self.nodes |= later.nodes
        self.topics |= later.topics
        self.partitions |= later.partitions
        self.clients |= later.clients
        self.groups |= later.groups

    def touch_node(self, node_id: int) -> None:
        """A node came, went or changed."""
        self.parts.add(Part.NODES)
        self.nodes.add(node_id)

    def touch_partition(self, tp: TopicPartition) -> None:
        """A partition came, went, or changed its leader, ISR or the roles of its replicas."""
        self.parts.add(Part.PARTITIONS)
        self.partitions.add(tp)

    def touch_replica(self, tp: TopicPartition) -> None:
        """Only offsets or sizes of a partition's replicas changed."""
        self.parts.add(Part.REPLICAS)
        self.partitions.add(tp)

    def touch_client(self, key: str) -> None:
        """A client or its links to nodes came, went or broke."""
        self.parts.add(Part.CLIENTS)
        self.clients.add(key)

    def touch_group(self, group_id: str) -> None:
        """A group came, went, or changed its state, members or assignment."""
        self.parts.add(Part.GROUPS)
        self.groups.add(group_id)

    def __contains__(self, part: object) -> bool:
        return part in self.parts

    def __bool__(self) -> bool:
        return bool(self.parts)

    def touches(self, *parts: Part) -> bool:
        """Whether any of the parts changed."""
        return not self.parts.isdisjoint(parts)
