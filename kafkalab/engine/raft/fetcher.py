"""The follower side of Raft replication: fetch, validate, append, flush and repeat.

Only one request is in flight at a time. A follower fetches from its leader. A member that does not know the leader fetches from any voter,
whose response identifies the leader. An observer does the same when its leader stops responding.
"""

import logging
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.addresses import AddressBook
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.election_timeouts import ElectionTimeouts
from kafkalab.engine.raft.metadata_log import truncation_offset
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.reporter import RaftReporter
from kafkalab.engine.raft.snapshot_fetcher import SnapshotFetcher
from kafkalab.engine.raft.snapshot_store import SnapshotId
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import FollowerState
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.record.batch import batches_up_to_epoch, iter_headers

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import FetchResponse

log = logging.getLogger(__name__)

LEADER_FETCH_EVERY: Final = 2
"""While an observer's fetches are failing, only every Nth fetch is sent to the leader. The other fetches are sent to other nodes, to find
out whether there is a new leader.
"""
SILENT_LEADER_FETCH_EVERY: Final = 12
"""Used instead of ``LEADER_FETCH_EVERY`` after a fetch from the leader has timed out. An unresponsive leader is retried less often, because
each timeout wastes about as much time as a leader election takes.
"""
TIMED_OUT_FRACTION: Final = 0.9
"""A failed request counts as timed out if at least this fraction of its timeout has elapsed. A faster failure means that the connection was
refused or broken, in which case the remote node may be back soon.
"""
RETRY_BACKOFF_MAX_MS: Final = 200.0


class Fetcher:
    """Runs the fetch loop. A response is ignored if its request was sent before the last call to ``restart`` or ``stop``."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        cluster_id: str | None,
        log: SnapshottedLog,
        history: VoterHistory,
        addresses: AddressBook,
        timeouts: ElectionTimeouts,
        reporter: RaftReporter,
        network: Network,
        clock: Clock,
        rng: Random,
        config: RaftConfig,
        can_become_voter: bool,
        on_fatal: Callable[[str], None],
    ) -> None:
        """``on_fatal`` is called if this node can no longer take part in the quorum. It receives the reason."""
        self._quorum = quorum
        self._cluster_id = cluster_id
        self._log = log
        self._history = history
        self._addresses = addresses
        self._timeouts = timeouts
        self._reporter = reporter
        self._network = network
        self._clock = clock
        self._rng = rng
        self._config = config
        self._can_become_voter = can_become_voter
        self._on_fatal = on_fatal
        # Incremented on every restart and stop, so that stale responses can be detected.
        self._generation = 0
        self._failures = 0
        self.is_cluster_id_rejected = False
        """Whether fetches are being rejected because the other nodes have a different cluster id. The flag ensures that the problem is
        logged only once.
        """
        self._silent_id = -1
        """The id of the node that most recently failed to respond to a fetch in time. Reset to -1 when that node responds again."""
        self._retry = Alarm(clock)
        self._snapshots = SnapshotFetcher(
            quorum,
            cluster_id=cluster_id,
            log=log,
            history=history,
            network=network,
            clock=clock,
            config=config,
            on_end=self._handle_snapshot_end,
            on_fatal=on_fatal,
        )

    def restart(self) -> None:
        """Start fetching from the current leader."""
        self.stop()
        self._failures = 0
        self._send()

    def stop(self) -> None:
        """Stop fetching."""
        self._generation += 1
        self._snapshots.stop()
        self._retry.cancel()

    def _target(self) -> int | None:
        leader_id = self._quorum.leader_id
        # An observer cannot start an election when the leader stops responding. It asks other nodes for the new leader instead.
        every = SILENT_LEADER_FETCH_EVERY if self._silent_id == leader_id else LEADER_FETCH_EVERY
        if leader_id >= 0 and (self._quorum.is_voter or self._failures % every == 0):
            return leader_id
        known = self._addresses.nodes_to_ask()
        others = [node_id for node_id in known if node_id not in (leader_id, self._silent_id)] or known
        return self._rng.choice(others) if others else None

    def _send(self) -> None:
        if self._quorum.is_voter or self._can_become_voter:
            # Flush before the next fetch, because the leader treats that fetch as confirmation that the records are on disk. Observers that
            # may become voters must flush too. The leader can start counting such a node as a voter before the node learns of its
            # promotion.
            self._log.flush(partial(self._handle_flushed, self._generation))
        else:
            self._send_fetch()

    def _handle_flushed(self, generation: int, refusal: ApiError | None) -> None:
        if refusal is None and generation == self._generation:
            self._send_fetch()

    def _send_fetch(self) -> None:
        target = self._target()
        if target is None:
            return
        generation = self._generation
        sent_ms = self._clock.now_ms()
        body = messages.fetch_request(
            cluster_id=self._cluster_id,
            replica_id=self._quorum.node_id,
            directory_id=self._quorum.local_key.directory_id,
            epoch=self._quorum.epoch,
            offset=self._log.log_end_offset,
            last_fetched_epoch=max(0, self._log.latest_epoch),
            high_watermark=self._quorum.high_watermark,
            max_wait_ms=self._config.fetch_max_wait_ms,
            max_bytes=self._config.fetch_max_bytes,
        )

        def handle_response(response: FetchResponse | None) -> None:
            if response is not None:
                if target == self._silent_id:
                    self._silent_id = -1
            elif self._clock.now_ms() - sent_ms >= self._config.request_timeout_ms * TIMED_OUT_FRACTION:
                self._silent_id = target
            self._handle_response(response, generation)

        self._network.send(
            target,
            ApiKey.FETCH,
            body,
            handle_response,
            timeout_ms=self._config.request_timeout_ms,
        )

    def _retry_later(self) -> None:
        delay_ms = self._config.retry_delay_ms(self._failures, RETRY_BACKOFF_MAX_MS)
        self._failures += 1
        self._reporter.fetch_failed()
        self._retry.set(delay_ms, self._send)

    def _handle_response(self, response: FetchResponse | None, generation: int) -> None:
        if generation != self._generation:
            return
        if response is None or response.error_code != Errors.NONE:
            is_other_cluster = response is not None and response.error_code == Errors.INCONSISTENT_CLUSTER_ID
            if is_other_cluster and not self.is_cluster_id_rejected:
                self.is_cluster_id_rejected = True
                log.error(
                    "Node %d belongs to cluster %s but is fetching from the quorum of a different cluster",
                    self._quorum.node_id,
                    self._cluster_id,
                )
            self._retry_later()
            return
        if len(response.responses) != 1 or len(response.responses[0].partitions) != 1:
            self._retry_later()
            return
        partition = response.responses[0].partitions[0]
        leader = partition.current_leader
        address = messages.leader_address_in(response, leader.leader_id)
        self._quorum.maybe_transition(leader.leader_id, leader.leader_epoch, translatable("reported in a fetch response"), address)
        if generation != self._generation:
            # Ignore the rest of the response. The leader or epoch changed, and that change has already restarted the fetch loop.
            return
        if partition.error_code == Errors.NONE and leader.leader_epoch == self._quorum.epoch and _has_snapshot(partition.snapshot_id):
            self._fetch_snapshot(leader.leader_id, partition.snapshot_id)
            return
        if partition.error_code != Errors.NONE or leader.leader_epoch != self._quorum.epoch or not self._apply(partition):
            if generation == self._generation:
                self._retry_later()
            return
        self._failures = 0
        # Ignore the leader's high watermark if the logs have diverged. Even after this truncation, the local log may not match the leader's
        # committed records.
        is_diverging = partition.diverging_epoch.epoch >= 0
        self._handle_fetched(-1 if is_diverging else partition.high_watermark)
        if generation == self._generation:
            self._send()

    def _handle_fetched(self, high_watermark: int) -> None:
        """Called once the batches in the leader's response have been appended."""
        state = self._quorum.state
        assert isinstance(state, FollowerState), "the fetcher is stopped in other states"
        state.has_fetched = True
        self._quorum.extend_fetch_timeout()
        self._timeouts.handle_leader_known()
        self._reporter.leader_responded()
        self._reporter.level_changed()
        self._quorum.advance_high_watermark(min(high_watermark, self._log.log_end_offset))

    def _fetch_snapshot(self, leader_id: int, snapshot_id: FetchResponse.SnapshotId) -> None:
        wanted = SnapshotId(epoch=snapshot_id.epoch, end_offset=snapshot_id.end_offset)
        if wanted.epoch < 0 or wanted.end_offset < 0 or not self._snapshots.start(leader_id, wanted):
            log.error(
                "The leader told node %d to fetch snapshot %s, but the node had already reached offset %d",
                self._quorum.node_id,
                wanted,
                self._log.log_end_offset,
            )
            self._retry_later()

    def _handle_snapshot_end(self, is_fetched: bool) -> None:
        if is_fetched:
            self._failures = 0
            self._send()
        else:
            self._retry_later()

    def _apply(self, partition: FetchResponse.Partition) -> bool:
        """Apply the leader's response to the log. Return False if the response is unusable."""
        diverging = partition.diverging_epoch
        if diverging.epoch >= 0:
            return self._truncate(diverging.epoch, diverging.end_offset)
        if not partition.records:
            return True
        try:
            # Drop batches from a later epoch, because they were written by a different leader after the fetch request was sent
            # (KAFKA-18723).
            data = bytes(batches_up_to_epoch(partition.records, self._quorum.epoch))
            self._check_contiguous(data)
            self._log.append_as_follower(data)
        except ApiError as error:
            if error.error is Errors.KAFKA_STORAGE_ERROR:
                # This is a local disk failure rather than a problem with the leader, so the node must stop.
                raise
            log.error("Could not append the leader's batches at offset %d: %s", self._log.log_end_offset, error)
            return False
        self._history.handle_appended(data, self._log)
        return True

    def _check_contiguous(self, data: bytes) -> None:
        """Check that the fetched batches have consecutive offsets and that their epochs do not decrease. An offset gap is always an error,
        because the metadata log is not compacted.

        :raises ApiError: if offsets are skipped, or the records are already in the log.
        """
        next_offset, epoch = self._log.log_end_offset, self._log.latest_epoch
        for _, header in iter_headers(data):
            is_whole = header.record_count == header.last_offset_delta + 1
            if header.base_offset != next_offset or header.partition_leader_epoch < epoch or not is_whole:
                raise ApiError(
                    Errors.INVALID_RECORD,
                    f"Unexpected batch: {header.record_count} records at offsets {header.base_offset} to {header.last_offset} "
                    f"of epoch {header.partition_leader_epoch} follow offset {next_offset - 1} of epoch {epoch}",
                )
            next_offset, epoch = header.next_offset, header.partition_leader_epoch

    def _truncate(self, epoch: int, end_offset: int) -> bool:
        from_offset = self._log.log_end_offset
        to_offset = truncation_offset(self._log, epoch, end_offset)
        if to_offset >= from_offset:
            return False
        if to_offset < self._quorum.high_watermark:
            # If the logs diverge below the high watermark, either this node or the leader has lost committed records. Do not truncate,
            # because that would make the loss permanent.
            text = translatable(
                "controller {leader_id} (the leader in epoch {epoch}) told this node to truncate its metadata log to offset {offset},"
                " which is below the high watermark {high_watermark}"
            )
            quorum = self._quorum
            self._on_fatal(
                text.format(leader_id=quorum.leader_id, epoch=quorum.epoch, offset=to_offset, high_watermark=quorum.high_watermark)
            )
            return False
        self._log.truncate_to(to_offset)
        self._history.truncate_from(to_offset)
        self._reporter.truncated(from_offset, to_offset)
        return True


def _has_snapshot(snapshot_id: FetchResponse.SnapshotId) -> bool:
    return bool(snapshot_id.epoch >= 0 or snapshot_id.end_offset >= 0)
