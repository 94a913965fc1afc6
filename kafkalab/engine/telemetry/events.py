"""Cluster events. Each change is reported once, together with its cause.

Each event is emitted by the component responsible for the change, after the change is committed. The active controller reports leader and
ISR changes, the group coordinator reports rebalances, and KafkaLab itself reports killed nodes. Timestamps are fractional milliseconds
since the Unix epoch. Events are plain values and can be pickled.
"""

from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.identity import FromApplication, is_default_client_id


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class Event(ByFields):
    """The base class for events. ``node_id`` identifies the reporting node, or is -1 for the cluster host."""

    at_ms: float
    node_id: int


# --- nodes -------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeStarted(Event):
    """A node has bound its listeners but is not online yet."""

    role: str  # "broker", "controller" or "broker,controller"
    address: str  # host:port of the client listener, or of the controller listener on a controller
    pid: int
    cluster_id: str = ""  # empty if the node does not know it yet, and in recordings from version 1.2 or earlier


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BrokersAbsent(Event):
    """The cluster was started without some of its brokers."""

    broker_ids: tuple[int, ...]
    cost: str  # the impact, e.g. "4 partitions have no replica on another broker"; empty if no partition is affected


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeStopped(Event):
    """A node completed a controlled shutdown."""

    cause: str
    signal_number: int | None = None  # set if a signal from outside stopped its process


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeKilled(Event):
    """A node terminated without a controlled shutdown."""

    cause: str  # "you" if the user killed the node, or "signal 9" if its process was killed externally
    signal_number: int | None = None  # set if its process was killed externally


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeCrashed(Event):
    """A node stopped after a fatal error, such as corrupt files, a violated invariant or an unavailable quorum."""

    cause: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodePaused(Event):
    cause: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeResumed(Event):
    cause: str


# --- quorum ------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RaftStateChanged(Event):
    """A quorum member changed its raft state."""

    old_state: str  # "unattached", "prospective", "candidate", "leader", "follower", "resigned"
    new_state: str
    epoch: int
    leader_id: int  # -1 if unknown
    cause: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class VoteAnswered(Event):
    """``node_id`` responded to a vote request."""

    candidate_id: int
    epoch: int
    granted: bool
    pre_vote: bool
    refusal: str = ""  # "log" if the candidate's log is behind, "voted" if the vote is already cast, "leader" if there is a leader


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class QuorumLeaderElected(Event):
    """``node_id`` won the election for ``epoch`` and is the active controller."""

    epoch: int
    votes: tuple[int, ...]
    cause: str


# --- brokers, topics, partitions (emitted by the active controller on commit) --------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BrokerRegistered(Event):
    broker_id: int
    broker_epoch: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BrokerFenced(Event):
    broker_id: int
    cause: str  # e.g. a heartbeat timeout (broker.session.timeout.ms) or a controlled shutdown
    silent_ms: float  # time since the broker's last heartbeat; 0 unless the cause is a heartbeat timeout


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BrokerUnfenced(Event):
    broker_id: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TopicCreated(Event):
    topic: str
    partitions: int
    replication_factor: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TopicCreationFailed(Event):
    """The controller rejected a topic creation request from a client, or from a broker on behalf of a client.

    Repeated failures with the same cause are reported only once.
    """

    topic: str
    cause: str  # a description of the failure, e.g. default.replication.factor is 3 but there is only 1 broker
    error: str = ""  # the Kafka error name, e.g. "INVALID_REPLICATION_FACTOR"
    is_untold: bool = False  # True if the client is not told the cause; set only for the first topic that fails for this reason


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TopicDeleted(Event):
    topic: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class PartitionsAdded(Event):
    topic: str
    old_count: int
    new_count: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class PartitionChanged(Event):
    """A partition's leader or ISR changed. For unchanged fields, the old and new values are equal."""

    topic: str
    partition: int
    old_leader: int  # -1 if there was no leader
    new_leader: int
    old_leader_epoch: int
    new_leader_epoch: int
    old_isr: tuple[int, ...]
    new_isr: tuple[int, ...]
    cause: str  # the reason for the change, such as a broker being fenced or a replica catching up or falling behind
    election: str = ""  # the election type: "isr", "preferred", "elr", "last known leader" or "unclean"; "none" if there is no leader
    old_elr: tuple[int, ...] = ()  # eligible leader replicas (KIP-966)
    new_elr: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ReassignmentChanged(Event):
    """A partition reassignment started, changed or ended."""

    topic: str
    partition: int
    old_replicas: tuple[int, ...]
    new_replicas: tuple[int, ...]
    adding: tuple[int, ...]
    removing: tuple[int, ...]
    state: str  # "started", "changed", "done" or "taken back" (canceled)
    cause: str


ResourceKind = Literal["topic", "broker", "group", "client-metrics"]


class SettingChange(NamedTuple):
    """One config that was set or removed."""

    name: str
    value: str | None  # None if the config was removed; empty if the value is sensitive
    is_sensitive: bool = False


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SettingsChanged(Event):
    """A client changed a resource's configs. The event never includes sensitive values."""

    kind: ResourceKind
    name: str  # empty for the cluster-wide broker defaults
    changes: tuple[SettingChange, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FeatureLevelsSet(Event):
    """A client upgraded or downgraded the cluster's feature levels."""

    levels: tuple[tuple[str, int], ...]


# --- replicas ----------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LogTruncated(Event):
    """A follower's log end offset changed. It moves forward if the follower discarded its log to restart at the leader's log start."""

    topic: str
    partition: int
    from_offset: int
    to_offset: int
    cause: str
    old_start_offset: int = 0


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LogRecovered(Event):
    """A log was recovered after an unclean shutdown; ``cut_bytes`` were removed from its end."""

    topic: str
    partition: int
    log_end_offset: int
    cut_bytes: int
    # Backup files with the data that was truncated; no backup is made if only an incomplete final batch was removed.
    kept_files: tuple[str, ...] = ()
    missing_offsets: int = 0  # the number of offsets missing between the log end and the checkpointed recovery point
    # The number of trailing zero bytes in the log; set only if the zeroed region is large enough to have held more than one batch.
    zeroed_bytes: int = 0

    @property
    def is_damaged(self) -> bool:
        """Whether the log may have lost data. A partially written final batch does not count as data loss."""
        return bool(self.kept_files or self.missing_offsets or self.zeroed_bytes)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LogDirectoryFailed(Event):
    """A broker's log directory failed, taking all of its replicas offline."""

    directory: str
    replicas: int
    cause: str  # e.g. "/data/dir-2/orders-0: No space left on device"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ReplicaFailed(Event):
    """A replica's files are unusable. If the cause is an I/O error, the broker tries to reopen them later."""

    topic: str
    partition: int
    cause: str  # e.g. "/data/orders-0/00000000000000000000.log: Too many open files"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LogCompacted(Event):
    """A log compaction finished. The event reports the sizes of the input and output segments."""

    topic: str
    partition: int
    bytes_before: int
    bytes_after: int
    records_dropped: int
    first_dirty_offset: int
    duration_ms: float


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LogUncleanable(Event):
    """The log cleaner marked a log as uncleanable. The log will not be compacted until the broker restarts."""

    topic: str
    partition: int
    cause: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SegmentsDeleted(Event):
    """The oldest segments of a log were deleted."""

    topic: str
    partition: int
    count: int
    size_bytes: int
    log_start_offset: int
    cause: str  # "retention.ms", "retention.bytes" or "log start offset"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FirstWriteAcknowledged(Event):
    """A partition's new leader sent its first successful Produce response in the current leader epoch."""

    topic: str
    partition: int
    offset: int
    leader_epoch: int
    client_id: str
    application: str = ""

    @property
    def writer(self) -> str:
        """The producer's client id, or its application name if it uses the client library's default id."""
        return self.application if self.application and is_default_client_id(self.client_id) else self.client_id


# --- groups (emitted by the group's coordinator) -------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class GroupStateChanged(Event):
    group_id: str
    old_state: str  # "Empty", "PreparingRebalance", "CompletingRebalance", "Stable", "Dead"; "Assigning", "Reconciling" (KIP-848)
    new_state: str
    generation: int
    members: int
    cause: str  # the reason for the rebalance, such as a member joining or a session timeout
    coordinator_epoch: int = -1  # the leader epoch of the group's __consumer_offsets partition
    group_type: str = "classic"  # "classic", "consumer", "streams" or "share"; for non-classic groups, ``generation`` is the epoch


class OffsetMove(NamedTuple):
    """The committed offset of one partition before and after a change. -1 means that there is no committed offset."""

    topic: str
    partition: int
    old: int
    new: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class OffsetsReset(Event):
    """A group's committed offsets were changed or deleted by a client outside the group."""

    group_id: str
    moves: tuple[OffsetMove, ...]
    client_id: str = ""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TransactionTimedOut(Event):
    """The coordinator is aborting a transaction that has timed out."""

    transactional_id: str
    producer_id: int
    open_ms: int
    timeout_ms: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class CoordinatorLoaded(Event):
    """This broker became the coordinator for a ``__consumer_offsets`` partition and finished loading the partition."""

    partition: int
    groups: int
    offsets: int
    took_ms: float


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class CoordinatorStalled(Event):
    """A new coordinator cannot commit the last records in its log, because the partition has too few in-sync replicas. Until enough
    replicas are in sync, the coordinator can serve reads but not writes.
    """

    topic: str
    partition: int


# --- clients -----------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BadInput(Event):
    """A connection was closed or a request was rejected because the client sent invalid data."""

    peer: str
    reason: str  # the name of the error counter, e.g. "frame_too_long", "http" or "unknown_api"
    detail: str
    application: str = ""  # empty in older recordings
    instance: str = ""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class HandshakeFailed(Event, FromApplication):
    """A TLS handshake or SASL authentication failed on an inbound or outbound connection."""

    listener: str
    peer: str
    reason: str  # a value of security.failures.Reason
    detail: str  # describes the problem and how to fix it; never contains secrets
    client_id: str = ""
    user: str = ""
    count: int = 1  # number of failures that this event represents
    is_outgoing: bool = False  # True if the node was connecting to another node
    application: str = ""
    instance: str = ""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RequestFailed(Event):
    """A request handler raised an unexpected exception, which is a bug in KafkaLab. The client gets UNKNOWN_SERVER_ERROR."""

    api: str
    detail: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ConsumerProtocolRefused(Event, FromApplication):
    """A client tried to use a ``group.protocol`` that is not enabled on the cluster."""

    group_id: str
    client_id: str
    cause: str  # the reason, including a suggested fix
    protocol: str = "consumer"  # "consumer" or "streams"
    application: str = ""
    instance: str = ""


# --- injected faults (emitted by the cluster host) ----------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LinkCut(Event):
    """Network traffic from ``source`` to ``target`` is now blocked. In either field, -1 means all clients."""

    source: int
    target: int
    both_ways: bool
    cause: str  # "you" if a user command caused the event


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LinkImpaired(Event):
    """Latency, packet loss or a bandwidth limit was applied to traffic from ``source`` to ``target``."""

    source: int
    target: int
    both_ways: bool
    detail: str  # e.g. "100 ms ± 20 ms delay", "10% packet loss" or "1000 bytes/s"
    cause: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class LinkHealed(Event):
    """Traffic between two endpoints is back to normal in both directions."""

    source: int
    target: int
    cause: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ClockJumped(Event):
    """A node's wall clock was moved forward or back. Its timers are not affected."""

    node: int
    seconds: float  # how far the clock was moved
    offset_seconds: float  # how far the node's clock is now ahead of the system clock, after all injected clock jumps
    cause: str
