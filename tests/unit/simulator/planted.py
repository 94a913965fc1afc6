"""Deliberately injected (planted) bugs, used to verify that the simulator's checks can find bugs.

Each bug temporarily patches engine methods, so the production code needs no flags for them. The patches model mistakes that a programmer
could plausibly make.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from typing import Any, Final
from unittest.mock import patch
from weakref import WeakKeyDictionary

from kafkalab.engine.broker.apis import allocate_producer_ids, alter_partition
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller import brokers, partition_change
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.elections import PartitionElections
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.controller.partition_change import Election
from kafkalab.engine.controller.sessions import BrokerSessions
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.writes import PendingWrites
from kafkalab.engine.log.compaction.cleaner import LogCleaner
from kafkalab.engine.log.partition import log as log_module
from kafkalab.engine.log.partition import recovery, retention
from kafkalab.engine.log.producers.producer_state import ProducerState
from kafkalab.engine.metadata import snapshot_generator
from kafkalab.engine.metadata.image_writer import image_records
from kafkalab.engine.metadata.snapshot_generator import SnapshotGenerator
from kafkalab.engine.protocol.offsets_topic import OffsetCommitKey
from kafkalab.engine.raft.leader_log import LeaderLog
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import LeaderState, ProspectiveState, UnattachedState
from kafkalab.engine.replica import partition_reads, reader
from kafkalab.engine.replica.appender import ReplicaAppender
from kafkalab.engine.replica.delayed_fetch import FetchOperation, FetchWaiters
from kafkalab.engine.replica.fetch_item import FetchItem
from kafkalab.engine.replica.isr import Isr, IsrProposal
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.engine.replica.partition_reads import HAS_DATA, NOTHING_NEW
from kafkalab.engine.replica.registered_brokers import RegisteredBrokers
from kafkalab.engine.replica.tracking import WaitingFetch
from kafkalab.simulator.run import RunOutcomes, RunSettings

Change = tuple[Any, str, Any]
"""(object, name of its attribute, replacement)."""

SHORT: Final = RunSettings(minutes=0.5, partitions=4, producers=2, members=0)
"""Settings for a short run with little data. The seed determines the faults."""
GROUPS: Final = RunSettings(minutes=0.5, partitions=4, producers=2, members=2)


@dataclass(frozen=True)
class PlantedBug:
    """A deliberately injected bug.

    :ivar what: a one-sentence description of the bug's effect.
    :ivar changes: a function that creates a fresh set of patches on each call.
    :ivar seed: a seed that fails with the bug and passes without it.
    :ivar found_by: the checks that can detect the bug. At least one of them must fail.
    """

    name: str
    what: str
    changes: Callable[[], Sequence[Change]]
    seed: int
    found_by: frozenset[str]
    settings: RunSettings = SHORT


def findings(outcomes: RunOutcomes) -> list[str]:
    """Return the checks that failed in a run. These include violated invariants and anomalies in the clients' history."""
    failed = [] if outcomes.failure is None else [outcomes.failure.kind]
    return failed + [anomaly.kind for anomaly in outcomes.anomalies]


@contextmanager
def planted(bug: PlantedBug) -> Iterator[None]:
    """Plant the bug for the duration of the context."""
    with ExitStack() as stack:
        for owner, name, replacement in bug.changes():
            assert hasattr(owner, name), f"{owner} has no {name} any more"
            stack.enter_context(patch.object(owner, name, replacement))
        yield


# --- replication -------------------------------------------------------------------------------------------


def _ack_before_replication() -> Sequence[Change]:
    right = ReplicaAppender.append

    def append(self: Any, entries: Any, acks: int, timeout_ms: Any, respond: Any, client_id: str | None = "", *more: Any) -> None:
        right(self, entries, 1 if client_id is not None else acks, timeout_ms, respond, client_id, *more)

    return [(ReplicaAppender, "append", append)]


def _truncate_to_high_watermark() -> Sequence[Change]:
    right = HostedPartition.become_follower

    def become_follower(self: HostedPartition, registration: Any) -> bool:
        is_new = right(self, registration)
        if is_new and self.log.log_end_offset > self.high_watermark:
            self.truncate_to(self.high_watermark)
        return is_new

    return [(HostedPartition, "become_follower", become_follower)]


def _divergence_not_told() -> Sequence[Change]:
    return [(partition_reads, "diverging_epoch", lambda partition, item: None)]


def _high_watermark_moves_back() -> Sequence[Change]:
    right = HostedPartition.maybe_advance_high_watermark

    def advance(self: HostedPartition, now_ms: float) -> bool:
        if not self.is_leader or len(self.isr.committed) < self.isr.min_size:
            return False
        ends = [replica.log_end_offset for replica in self.isr.remotes.values() if replica.log_end_offset >= 0]
        lowest = min([self.log.log_end_offset, *ends])
        if self.log.log_start_offset <= lowest < self.high_watermark:
            self.high_watermark = lowest
            return True
        return right(self, now_ms)

    return [(HostedPartition, "maybe_advance_high_watermark", advance)]


def _joining_replica_not_waited_for() -> Sequence[Change]:
    right = Isr.propose

    def propose(self: Isr, isr: tuple[int, ...], joining: int | None, leader_epoch: int, partition_epoch: int) -> IsrProposal:
        proposal = right(self, isr, joining, leader_epoch, partition_epoch)
        self._set_maximal(frozenset(self.committed))
        return proposal

    return [(Isr, "propose", propose), (Isr, "is_about_to_join", lambda self, replica, log_end, now_ms: False)]


def _joins_isr_while_behind() -> Sequence[Change]:
    def may_join(self: Isr, replica: Any, required_offset: int, log_end: int, now_ms: float) -> bool:
        is_eligible = self._brokers.is_isr_eligible(replica.broker_id, replica.broker_epoch)
        return self.pending is None and not replica.in_maximal_isr and is_eligible

    return [(Isr, "may_join", may_join)]


def _read_beyond_high_watermark() -> Sequence[Change]:
    def read(partition: HostedPartition, fetch: FetchOperation, item: FetchItem, max_bytes: int, min_one: bool) -> Any:
        high_watermark = partition.high_watermark
        if not fetch.is_follower:
            partition.high_watermark = partition.log.log_end_offset
        try:
            return partition_reads.read(partition, fetch, item, max_bytes, min_one)
        finally:
            partition.high_watermark = high_watermark

    def note_consumer_fetch(partition: HostedPartition, fetch: FetchOperation, item: FetchItem) -> int:
        found = partition_reads.note_consumer_fetch(partition, fetch, item)
        return HAS_DATA if found == NOTHING_NEW and item.fetch_offset < partition.log.log_end_offset else found

    return [(reader, "read", read), (reader, "note_consumer_fetch", note_consumer_fetch)]


def _high_watermark_beyond_log() -> Sequence[Change]:
    def follow(self: HostedPartition, leader_high_watermark: int) -> None:
        if leader_high_watermark > self.high_watermark:
            self.high_watermark = leader_high_watermark
            self.fetches.wake_consumers(leader_high_watermark, self.log)

    return [(HostedPartition, "follow_high_watermark", follow)]


def _session_forgets_partition() -> Sequence[Change]:
    right = FetchWaiters.mark_dirty

    def mark_dirty(self: FetchWaiters) -> list[WaitingFetch]:
        away = [tracker for tracker in self.tracked.values() if tracker.waiting is None]
        known = [dict(tracker.dirty) for tracker in away]
        waiting = right(self)
        for tracker, dirty in zip(away, known, strict=True):
            tracker.dirty = dirty
        return waiting

    return [(FetchWaiters, "mark_dirty", mark_dirty)]


# --- producers and logs --------------------------------------------------------------------------------------


def _producers_forgotten_on_restart() -> Sequence[Change]:
    right = recovery._load_producers

    def load(loaded: Any) -> None:
        right(loaded)
        loaded.producer_state.clear()

    return [(recovery, "_load_producers", load)]


def _followers_do_not_know_producers() -> Sequence[Change]:
    return [(ProducerState, "update_from", lambda self, header, data, pos=0: None)]


def _producer_ids_given_twice() -> Sequence[Change]:
    right = allocate_producer_ids._plan

    def plan(controller: QuorumController, request: Any) -> Plan:
        found = right(controller, request)
        found.records = []
        return found

    return [(allocate_producer_ids, "_plan", plan)]


def _torn_batches_accepted() -> Sequence[Change]:
    return [(recovery, "validate", lambda data, pos, header: None)]


# --- the quorum ------------------------------------------------------------------------------------------------


def _two_votes_in_an_epoch() -> Sequence[Change]:
    return [(UnattachedState, "grants_vote", lambda self, candidate_id, *, is_log_up_to_date, is_pre_vote: is_log_up_to_date)]


def _vote_written_late() -> Sequence[Change]:
    right = QuorumState._persist

    def persist(self: Any, state: Any) -> None:
        if isinstance(state, UnattachedState):
            # This writes whatever the state is when the timer fires, which may be a later state.
            self._clock.call_later(5.0, lambda: right(self, self.state))
        else:
            right(self, state)

    return [(QuorumState, "_persist", persist)]


def _votes_for_short_logs() -> Sequence[Change]:
    changes: list[Change] = []
    for state in (UnattachedState, ProspectiveState):
        right = state.grants_vote

        def grants(self: Any, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool, right: Any = right) -> bool:
            return bool(right(self, candidate_id, is_log_up_to_date=True, is_pre_vote=is_pre_vote))

        changes.append((state, "grants_vote", grants))
    return changes


def _commit_with_the_minority() -> Sequence[Change]:
    def committed_end(self: LeaderState) -> int | None:
        end = max([self.flushed_end_offset, *(voter.end_offset for voter in self.voters.values())])
        return end if end > self.epoch_start_offset else None

    right = LeaderLog._append_and_flush

    def append(self: Any, state: LeaderState, data: bytes, *, is_control: bool = False) -> int:
        last_offset = right(self, state, data, is_control=is_control)
        self._clock.call_later(0, self._quorum.maybe_commit)
        return last_offset

    return [(LeaderState, "committed_end", committed_end), (LeaderLog, "_append_and_flush", append)]


def _metadata_not_synced() -> Sequence[Change]:
    return [(SnapshottedLog, "flush", lambda self, done: done(None))]


def _snapshot_lacks_last_delta() -> Sequence[Change]:
    right_publish, right_begin, right_records = SnapshotGenerator.publish, SnapshotGenerator._begin, image_records
    before: WeakKeyDictionary[SnapshotGenerator, Any] = WeakKeyDictionary()
    writing: list[Any] = []

    def publish(self: SnapshotGenerator, delta: Any, image: Any) -> None:
        right_publish(self, delta, image)
        before[self] = image.copy()

    def begin(self: SnapshotGenerator, image: Any, why: str) -> None:
        writing.append(before.get(self))
        right_begin(self, image, why)
        writing.clear()

    def records(frozen: Any) -> Any:
        return right_records(writing[0] if writing and writing[0] is not None else frozen)

    return [
        (SnapshotGenerator, "publish", publish),
        (SnapshotGenerator, "_begin", begin),
        (snapshot_generator, "image_records", records),
    ]


# --- the controller --------------------------------------------------------------------------------------------


def _fences_too_late() -> Sequence[Change]:
    right = BrokerSessions.__init__

    def init(self: Any, clock: Any, *, timeout_ms: float, **callbacks: Any) -> None:
        right(self, clock, timeout_ms=10.0 * timeout_ms, **callbacks)

    return [(BrokerSessions, "__init__", init)]


def _fenced_stays_in_isr() -> Sequence[Change]:
    right = brokers.fence

    def fence(elections: PartitionElections, broker: Any, cause: str, silent_ms: float = 0.0) -> Plan:
        plan = right(elections, broker, cause, silent_ms)
        plan.records = plan.records[-1:]
        return plan

    return [(brokers, "fence", fence)]


def _isr_joined_with_stale_epoch() -> Sequence[Change]:
    right = RegisteredBrokers.is_isr_eligible

    def is_eligible(self: Any, broker_id: int, broker_epoch: int) -> bool:
        return right(self, broker_id, -1)

    return [
        (alter_partition, "_check_members", lambda controller, wanted: None),
        (RegisteredBrokers, "is_isr_eligible", is_eligible),
        (RegisteredBrokers, "is_stale", lambda self, broker_id, broker_epoch: False),
    ]


def _eligible_leaders_lost() -> Sequence[Change]:
    def keep(self: Any) -> None:
        self._elr = ()

    return [(partition_change._Change, "_keep_eligible", keep)]


def _unclean_elections() -> Sequence[Change]:
    return [(PartitionElections, "election_for", lambda self, topic_name: Election.UNCLEAN)]


def _leader_epochs_not_checked() -> Sequence[Change]:
    right_check = HostedPartition.check_leader_epoch

    def note(partition: HostedPartition, fetch: FetchOperation, item: FetchItem, now_ms: float) -> int:
        told, item.current_leader_epoch = item.current_leader_epoch, -1
        try:
            return partition_reads.note_follower_fetch(partition, fetch, item, now_ms)
        finally:
            item.current_leader_epoch = told

    def check(self: HostedPartition, current_leader_epoch: int) -> None:
        right_check(self, -1)

    return [
        (HostedPartition, "check_leader_epoch", check),
        (reader, "note_follower_fetch", note),
        (partition_reads, "diverging_epoch", lambda partition, item: None),
    ]


def _alter_partition_unchecked() -> Sequence[Change]:
    def check(broker_id: int, partition: Any, data: Any, isr: tuple[int, ...]) -> None:
        if broker_id != partition.leader or partition.leader not in isr or not set(isr) <= set(partition.replicas):
            raise ApiError(Errors.INVALID_REQUEST)

    return [(alter_partition, "_check", check)]


# --- groups ----------------------------------------------------------------------------------------------------


def _commit_acknowledged_before_replication() -> Sequence[Change]:
    right = PendingWrites.write

    def write(self: Any, result: Result) -> None:
        records, answer, _ = result
        if answer is not None and records and isinstance(records[0][0], OffsetCommitKey) and not self._is_closed:
            right(self, Result(records))
            answer(Errors.NONE)
        else:
            right(self, result)

    return [(PendingWrites, "write", write)]


def _generations_unchecked() -> Sequence[Change]:
    right = ClassicGroup.validate_offset_commit

    def validate(self: ClassicGroup, member_id: str, instance_id: str | None, generation: int) -> None:
        right(self, member_id, instance_id, self.generation if generation >= 0 else generation)

    return [(ClassicGroup, "validate_offset_commit", validate)]


# --- retention and compaction ------------------------------------------------------------------------------------


def _compacted_names_not_synced() -> Sequence[Change]:
    right = LogCleaner._wait_for

    def wait_for(self: Any, step: Any) -> None:
        sync_later = self._storage.sync_later
        with patch.object(self._storage, "sync_later", lambda files, directories, done: sync_later(files, (), done)):
            right(self, step)

    return [(LogCleaner, "_wait_for", wait_for)]


def _retention_too_short() -> Sequence[Change]:
    right = retention.expired_segments

    def expired(segments: Any, config: Any, **where: Any) -> Any:
        if config.retention_ms > 0:
            config = replace(config, retention_ms=max(0, config.retention_ms - 4_000))
        return right(segments, config, **where)

    return [(log_module, "expired_segments", expired)]


CONTROLLERS: Final = replace(
    SHORT,
    partitions=2,
    producers=1,
    kinds=("kill_controller", "power_loss_controller", "pause", "isolate", "cut", "cut_pair", "delay", "kill", "create_topic"),
)
"""Controller faults, plus topic creation so that there is metadata to write."""
CONTROLLER_POWER: Final = replace(CONTROLLERS, kinds=("power_loss_controller",))
LAGGING: Final = replace(SHORT, partitions=2, rate=60.0, kinds=("kill", "delay", "slow", "pause", "power_loss", "cut_pair"))
"""Followers lag for a while."""
IN_SMALL_PIECES: Final = replace(LAGGING, config={"replica.fetch.max.bytes": "200", "replica.fetch.response.max.bytes": "400"})
PARTITIONED: Final = replace(
    SHORT,
    partitions=2,
    kinds=("isolate", "cut_pair", "kill", "pause"),
    config={"broker.session.timeout.ms": "2000", "broker.heartbeat.interval.ms": "500"},
)
"""Isolated leaders keep appending unreplicated records until another leader is elected."""
POWER: Final = replace(SHORT, kinds=("power_loss", "kill", "delay", "cut_pair"))
SNAPSHOTS: Final = replace(
    SHORT,
    config={
        "metadata.log.max.record.bytes.between.snapshots": "5000",
        "metadata.max.retention.bytes": "20000",
        "internal.metadata.log.segment.bytes": "8192",
    },
)
SESSIONS: Final = replace(
    SHORT, kinds=("kill", "stop", "power_loss"), config={"broker.session.timeout.ms": "2000", "broker.heartbeat.interval.ms": "500"}
)

CATCHING_UP: Final = replace(SHORT, partitions=2, rate=20.0, kinds=("kill", "kill_controller", "delay", "slow", "pause"))
QUIET: Final = replace(
    SHORT,
    partitions=8,
    rate=1.0,
    kinds=("power_loss", "cut_pair", "delay", "slow"),
    config={"broker.session.timeout.ms": "2000", "broker.heartbeat.interval.ms": "500"},
)
"""Partitions without new records for a while."""

VOTES: Final = replace(SHORT, partitions=2, producers=1, controllers=5, kinds=("kill_voter",))
"""Voters are killed right after they have voted."""
CLOSE_RACES: Final = replace(VOTES, kinds=("race_votes",))
"""Several candidates in one epoch."""
ISR_RACES: Final = replace(SHORT, partitions=4, producers=1, kinds=("race_isr",), config={"replica.lag.time.max.ms": "2000"})
"""A partition changes while an AlterPartition request from its leader is in flight."""
LATE_COMMITS: Final = replace(GROUPS, is_wide=True, transactors=0, kinds=("stall_member", "kill"))
VANISHING: Final = replace(SHORT, partitions=2, producers=1, is_wide=True, transactors=0, kinds=("kill", "pause", "delete_records"))
VANISHING_POWER: Final = replace(VANISHING, kinds=("power_loss", "cut_pair"))

_UNSAFE_LEADER: Final = frozenset({"candidate lacks committed records", "committed records lost"})
_TWO_HISTORIES: Final = frozenset({"lost write", "inconsistent offset", "unseen"})
_PRODUCER_UNKNOWN: Final = frozenset({"duplicate", "reordered"})
_LOGS_PART: Final = frozenset({"logs differ"})
_STAYS_APART: Final = _LOGS_PART | {"not in time"}
"""Followers append to a log that differs from their leader's, or fail to append and never catch up."""
_METADATA_PARTS: Final = frozenset({"metadata logs differ", "committed metadata lost"})

BUGS: Final = (
    PlantedBug(
        "ack before replication",
        "the leader answers acks=all requests without waiting for the ISR, as with acks=1",
        _ack_before_replication,
        1,
        _TWO_HISTORIES,
    ),
    PlantedBug(
        "truncate to HW",
        "a new follower truncates its log to its own high watermark, as before KIP-101",
        _truncate_to_high_watermark,
        2,
        _UNSAFE_LEADER,
        PARTITIONED,
    ),
    PlantedBug(
        "epoch check skipped",
        "the leader compares neither the current leader epoch of a fetch nor that of the last fetched record",
        _leader_epochs_not_checked,
        10,
        _STAYS_APART,
    ),
    PlantedBug(
        "divergence not reported",
        "the leader does not tell a follower where their logs diverge (KIP-595)",
        _divergence_not_told,
        15,
        _STAYS_APART,
        PARTITIONED,
    ),
    PlantedBug(
        "HW moves back",
        "the high watermark decreases to the log end of the slowest follower",
        _high_watermark_moves_back,
        1,
        frozenset({"high watermark moved back", "uncommitted read"}),
    ),
    PlantedBug(
        "joining replica not waited for",
        "the high watermark advances without waiting for a replica that is joining the ISR (KIP-497)",
        _joining_replica_not_waited_for,
        1,
        _UNSAFE_LEADER | {"isr not waited for"},
        CATCHING_UP,
    ),
    PlantedBug(
        "joins ISR while behind",
        "the leader proposes every fetching follower for the ISR, even one that lags",
        _joins_isr_while_behind,
        2,
        _UNSAFE_LEADER,
        IN_SMALL_PIECES,
    ),
    PlantedBug("read beyond HW", "consumers can read up to the log end", _read_beyond_high_watermark, 1, frozenset({"uncommitted read"})),
    PlantedBug(
        "HW beyond the log",
        "a follower adopts the leader's high watermark even if its own log is shorter",
        _high_watermark_beyond_log,
        2,
        frozenset({"high watermark beyond the log"}),
        IN_SMALL_PIECES,
    ),
    PlantedBug(
        "session forgets a partition",
        "a change between two requests of a fetch session is missing from the next response",
        _session_forgets_partition,
        3,
        frozenset({"not in time"}),
    ),
    PlantedBug(
        "producer id forgotten on restart",
        "a log has no producer state after a restart",
        _producers_forgotten_on_restart,
        3,
        _PRODUCER_UNKNOWN,
    ),
    PlantedBug(
        "followers ignore producers",
        "followers do not update their producer state from the records they copy",
        _followers_do_not_know_producers,
        3,
        _PRODUCER_UNKNOWN,
    ),
    PlantedBug(
        "producer ids allocated twice",
        "allocated blocks of producer ids are not written to the metadata log",
        _producer_ids_given_twice,
        2,
        _TWO_HISTORIES,
    ),
    PlantedBug(
        "torn batches accepted", "log recovery does not verify checksums", _torn_batches_accepted, 17, _LOGS_PART | _METADATA_PARTS, POWER
    ),
    PlantedBug(
        "two votes in an epoch",
        "a voter that has already voted in an epoch votes again",
        _two_votes_in_an_epoch,
        1,
        frozenset({"two votes", "two quorum leaders"}),
        CLOSE_RACES,
    ),
    PlantedBug(
        "votes for short logs",
        "voters do not check whether a candidate's log is up to date",
        _votes_for_short_logs,
        6,
        _METADATA_PARTS,
        CONTROLLERS,
    ),
    PlantedBug(
        "commit without a majority",
        "the quorum leader commits records that only one voter has",
        _commit_with_the_minority,
        21,
        _METADATA_PARTS,
        SHORT,
    ),
    PlantedBug(
        "fsync left out",
        "the metadata log is not synced before its records are acknowledged",
        _metadata_not_synced,
        1,
        _METADATA_PARTS,
        CONTROLLER_POWER,
    ),
    PlantedBug(
        "snapshot without the last delta",
        "a snapshot lacks the last change that its offset covers",
        _snapshot_lacks_last_delta,
        1,
        frozenset({"metadata differs"}),
        SNAPSHOTS,
    ),
    PlantedBug(
        "fences too late",
        "the controller waits ten session timeouts before it fences a silent broker",
        _fences_too_late,
        2,
        frozenset({"fenced too late"}),
        SESSIONS,
    ),
    PlantedBug(
        "fenced stays in ISR",
        "a fenced broker stays the leader and in the ISR of its partitions",
        _fenced_stays_in_isr,
        1,
        frozenset({"fenced in isr"}),
    ),
    PlantedBug(
        "ISR joined with stale broker epoch",
        "broker epochs are not compared when a replica joins the ISR, as before KIP-903",
        _isr_joined_with_stale_epoch,
        18,
        _UNSAFE_LEADER,
        QUIET,
    ),
    PlantedBug(
        "lost ELR",
        "a replica that leaves an ISR below min.insync.replicas does not become an eligible leader",
        _eligible_leaders_lost,
        3,
        frozenset({"lost elr"}),
    ),
    PlantedBug(
        "unclean elections",
        "any live replica becomes leader if no eligible one is available",
        _unclean_elections,
        3,
        frozenset({"unclean election"}),
    ),
    PlantedBug(
        "vote written late",
        "a voter answers 5 ms before it writes its vote and the epoch to disk",
        _vote_written_late,
        1,
        frozenset({"two votes", "two quorum leaders"}),
        VOTES,
    ),
    PlantedBug(
        "AlterPartition unchecked",
        "the controller ignores the leader epoch and the partition epoch of AlterPartition requests",
        _alter_partition_unchecked,
        2,
        frozenset({"isr not waited for"}) | _UNSAFE_LEADER,
        ISR_RACES,
    ),
    PlantedBug(
        "generations unchecked",
        "the coordinator accepts offset commits from earlier generations of a group",
        _generations_unchecked,
        1,
        frozenset({"commit of the past"}),
        LATE_COMMITS,
    ),
    PlantedBug(
        "compacted names not synced",
        "the directory is not synced after compacted segments have replaced the original ones",
        _compacted_names_not_synced,
        1,
        _LOGS_PART | _TWO_HISTORIES | {"deleted too much"},
        VANISHING_POWER,
    ),
    PlantedBug(
        "retention too short",
        "segments are deleted four seconds too early",
        _retention_too_short,
        9,
        frozenset({"deleted too much"}),
        VANISHING,
    ),
    PlantedBug(
        "commit acknowledged too early",
        "the coordinator answers an offset commit before it is replicated",
        _commit_acknowledged_before_replication,
        53,
        frozenset({"lost commit"}),
        GROUPS,
    ),
)
