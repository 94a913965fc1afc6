"""Replicates partitions from one leader, using a single fetch session with one request in flight.

Each request lists only the partitions that changed since the previous request (KIP-227). For each partition, it gives the follower's log
end offset and last fetched epoch. If the logs diverge, the leader returns the divergence point, and the follower truncates and fetches
again (KIP-320, KIP-595). The next request is sent as soon as a response is processed. The leader holds that request until there is new
data.

If a partition has an error, it is retried separately, so that it does not delay the other partitions. For errors caused by stale metadata,
the initial backoff is short, because new metadata usually arrives within milliseconds. The backoff then grows. Retrying does not help if
the leader's response for a partition is invalid, so that partition is not fetched again until its leader epoch changes.
"""

import logging
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Final, Protocol

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.common.time import Alarm, Clock, Timer
from kafkalab.engine.log.partition.validator import UnexpectedOffset
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.replica.fetch_session import INITIAL_EPOCH, NO_SESSION
from kafkalab.engine.replica.fetch_session_handler import FetchSessionHandler, PartitionId
from kafkalab.engine.replica.following import append_as_follower, follow_log_start_offset
from kafkalab.engine.replica.remote import UNKNOWN_OFFSET

if TYPE_CHECKING:
    import uuid

    from kafkalab.engine.protocol.messages import FetchRequest, FetchResponse, ListOffsetsRequest, ListOffsetsResponse
    from kafkalab.engine.protocol.network import Network
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.replica.quota import ReplicationQuota

log = logging.getLogger(__name__)

RETRY_MIN_MS: Final = 20.0
LATEST_TIMESTAMP: Final = -1
EARLIEST_TIMESTAMP: Final = -2

_SESSION_ERRORS: Final = frozenset(
    {Errors.FETCH_SESSION_ID_NOT_FOUND, Errors.INVALID_FETCH_SESSION_EPOCH, Errors.FETCH_SESSION_TOPIC_ID_ERROR}
)


class _InvalidResponse(Exception):
    """The leader's response is invalid."""


class FetcherHost(Protocol):
    """The broker services that a fetcher uses."""

    def broker_epoch(self) -> int:
        """This broker's epoch, or -1 if the broker is not registered."""

    def truncated(self, partition: HostedPartition, old_offsets: range, cause: str) -> None:
        """Called after a follower's log was truncated, because it had diverged from the leader's log or its fetch offset was out of
        range.
        """

    def hold_append(self, partition: HostedPartition, then: Callable[[], None]) -> bool:
        """Return whether appends to a partition are blocked on disk I/O. If so, ``then`` is called once appends can resume."""

    def storage_failed(self, partition: HostedPartition, error: Exception) -> None:
        """Called when writing to a partition's log fails."""


@dataclass(slots=True, eq=False, kw_only=True)
class FetcherConfig:
    """The ``replica.fetch.*`` configs."""

    max_wait_ms: int
    min_bytes: int
    max_bytes: int
    partition_max_bytes: int
    backoff_ms: int
    socket_timeout_ms: int


class _PartitionFetchState:
    """The fetch state of one partition."""

    __slots__ = ("failures", "fetch_offset", "is_delayed", "is_in_sync", "is_requested", "leader_epoch", "partition", "timer")

    def __init__(self, partition: HostedPartition) -> None:
        self.partition = partition
        self.leader_epoch = partition.leader_epoch
        self.fetch_offset = partition.log.log_end_offset
        self.is_requested = False
        """Whether a fetch for this partition has been sent in the current leader epoch. If not, any data received for the partition comes
        from an outdated request.
        """
        self.is_delayed = False
        """Whether the partition is temporarily excluded from fetch requests."""
        self.is_in_sync = False
        """Whether the replica had all committed records after the last response. If so, it is not throttled (KIP-73)."""
        self.failures = 0
        self.timer: Timer | None = None


class ReplicaFetcher:
    """Replicates partitions from a single leader broker to this broker."""

    def __init__(
        self,
        *,
        node_id: int,
        leader_id: int,
        clock: Clock,
        network: Network,
        host: FetcherHost,
        config: FetcherConfig,
        quota: ReplicationQuota,
    ) -> None:
        self._node_id = node_id
        self.leader_id = leader_id
        self._clock = clock
        self._network = network
        self._host = host
        self._config = config
        self._quota = quota
        self._copies: dict[PartitionId, _PartitionFetchState] = {}
        self._session = FetchSessionHandler()
        self._generation = 0
        """Incremented when in-flight requests are abandoned, so that their responses are ignored."""
        self._is_in_flight = False
        self._failures = 0
        self._retry = Alarm(clock)
        self._start = Alarm(clock)
        self._is_closed = False

    def __len__(self) -> int:
        return len(self._copies)

    # --- partitions ----------------------------------------------------------------------------

    def add(self, partition: HostedPartition) -> None:
        """Start replicating a partition from its log end offset. If the partition is already being replicated, start again with the new
        leader epoch.
        """
        key = (partition.topic_id, partition.topic_partition.partition)
        old = self._copies.get(key)
        if old is not None and old.timer is not None:
            old.timer.cancel()
        self._copies[key] = _PartitionFetchState(partition)
        self._session.add(key)
        # The new metadata lists the remote broker as a leader, so that broker is probably reachable again. Cancel the retry backoff.
        self._retry.cancel()
        if not self._is_in_flight and not self._start.is_set:
            # Wait until the next event loop iteration, so that all partitions from the same metadata update are sent in one request.
            self._start.set(0.0, self._send)

    def partitions(self) -> list[HostedPartition]:
        """The partitions being replicated."""
        return [copy.partition for copy in self._copies.values()]

    def remove(self, partition: HostedPartition) -> None:
        """Stop replicating a partition. If a fetch is in flight, its data for this partition is ignored."""
        key = (partition.topic_id, partition.topic_partition.partition)
        copy = self._copies.pop(key, None)
        if copy is None:
            return
        if copy.timer is not None:
            copy.timer.cancel()
        self._session.remove(key)

    def reset(self) -> None:
        """Abandon the in-flight request, because the leader has restarted and will not respond."""
        self._generation += 1
        self._is_in_flight = False
        self._failures = 0
        self._restart_session(NO_SESSION)
        self._retry.cancel()
        if self._copies and not self._start.is_set:
            self._start.set(0.0, self._send)

    def close(self) -> None:
        """Stop the fetcher and ignore any later responses."""
        self._is_closed = True
        self._generation += 1
        for timer in (self._retry, self._start, *(copy.timer for copy in self._copies.values())):
            if timer is not None:
                timer.cancel()
        self._copies.clear()

    # --- requests ------------------------------------------------------------------------------

    def _restart_session(self, session_id: int) -> None:
        """Make the next fetch request close the session identified by ``session_id`` and start a new session."""
        for copy in self._copies.values():
            copy.is_requested = False
        self._session.restart(session_id, (key for key, copy in self._copies.items() if not copy.is_delayed))

    def _send(self) -> None:
        if self._is_closed or self._is_in_flight or self._retry.is_set:
            return
        if self._quota:
            self._throttle()
        session = self._session
        if not session.changed and session.will_be_empty():
            # There are no partitions left to fetch. The leader closes empty sessions, so the next request must start a new session.
            if session.partitions:
                self._restart_session(session.session_id)
            return
        config = self._config
        topics: dict[uuid.UUID, list[FetchRequest.Partition.Body]] = {}
        for key in session.changed:
            copy = self._copies[key]
            replica_log = copy.partition.log
            copy.fetch_offset = replica_log.log_end_offset
            copy.is_requested = True
            topics.setdefault(key[0], []).append(
                {
                    "partition": key[1],
                    "current_leader_epoch": copy.leader_epoch,
                    "fetch_offset": copy.fetch_offset,
                    "last_fetched_epoch": replica_log.latest_epoch,
                    "log_start_offset": replica_log.log_start_offset,
                    "partition_max_bytes": config.partition_max_bytes,
                }
            )
        forgotten = session.sent()
        body: FetchRequest.Body = {
            "max_wait": config.max_wait_ms,
            "min_bytes": config.min_bytes,
            "max_bytes": config.max_bytes,
            "session_id": session.session_id,
            "session_epoch": session.epoch,
            "topics": [{"topic_id": topic_id, "partitions": partitions} for topic_id, partitions in topics.items()],
            "forgotten_topics_data": [{"topic_id": topic_id, "partitions": indexes} for topic_id, indexes in forgotten.items()],
            "replica_state": {"replica_id": self._node_id, "replica_epoch": self._host.broker_epoch()},
        }
        self._is_in_flight = True
        generation = self._generation
        self._network.send(
            self.leader_id,
            ApiKey.FETCH,
            body,
            lambda response: self._on_response(response, generation),
            timeout_ms=config.max_wait_ms + config.socket_timeout_ms,
        )

    def _throttle(self) -> None:
        """Exclude throttled partitions from fetch requests until the replication quota is no longer exceeded."""
        quota = self._quota
        throttled = [
            key
            for key in self._session.changed
            if not self._copies[key].is_in_sync and self._copies[key].partition.topic_partition in quota
        ]
        wait_ms = quota.wait_ms() if throttled else 0.0
        if wait_ms > 0.0:
            for key in throttled:
                copy = self._copies[key]
                self._exclude(key, copy)
                self._include_later(key, copy, min(wait_ms, self._config.backoff_ms))

    # --- responses -------------------------------------------------------------------------------

    def _on_response(self, response: FetchResponse | None, generation: int) -> None:
        if generation != self._generation:
            return
        self._is_in_flight = False
        error = Errors.NETWORK_EXCEPTION if response is None else response.error_code
        if error:
            self._restart_session(NO_SESSION if error == Errors.FETCH_SESSION_ID_NOT_FOUND else self._session.session_id)
            if error in _SESSION_ERRORS and self._failures == 0:
                self._failures = 1
                self._send()
            else:
                self._back_off()
            return
        assert response is not None
        copies = self._copies
        was_full = self._session.epoch == INITIAL_EPOCH
        answered: set[PartitionId] = set()
        for topic in response.responses:
            topic_id = topic.topic_id or ZERO_UUID
            for data in topic.partitions:
                key = (topic_id, data.partition_index)
                copy = copies.get(key)
                if was_full:
                    answered.add(key)
                # Skip a partition if it was removed from this fetcher or re-added while the request was in flight.
                if copy is not None and copy.is_requested and not copy.is_delayed:
                    self._process(key, copy, data)
        if response.session_id == NO_SESSION:
            # The leader's session cache is full, so every request must be a full fetch.
            self._restart_session(NO_SESSION)
        elif was_full and not answered.issuperset(self._session.partitions):
            # The response to a full fetch is missing some requested partitions, so start a new session.
            self._restart_session(response.session_id)
            self._back_off()
            return
        else:
            self._session.succeeded(response.session_id)
        self._failures = 0
        self._send()

    def _back_off(self) -> None:
        self._failures += 1
        delay_ms = min(RETRY_MIN_MS * 2 ** min(self._failures, 10), self._config.backoff_ms)
        self._retry.set(delay_ms, self._send)

    def _process(self, key: PartitionId, copy: _PartitionFetchState, data: FetchResponse.Partition) -> None:
        partition = copy.partition
        error = data.error_code
        if not error:
            try:
                self._apply_response(key, copy, data)
            except (_InvalidResponse, UnexpectedOffset) as e:
                self._fail(key, copy, e)
            except ApiError as e:
                log.warning(
                    "broker %d: rejected the data from broker %d for %s: %s", self._node_id, self.leader_id, partition.topic_partition, e
                )
                self._delay(key, copy)
            except OSError as e:
                self._host.storage_failed(partition, e)
                self._delay(key, copy)
        elif error == Errors.OFFSET_OUT_OF_RANGE:
            self._handle_out_of_range(key, copy)
        elif error == Errors.FENCED_LEADER_EPOCH:
            # The leader has a newer epoch. Fetching of this partition resumes when this broker receives the new metadata.
            self._exclude(key, copy)
        else:
            # The remote broker does not know about the partition yet, or no longer leads it. The metadata is stale on either the remote
            # broker or the local broker.
            self._delay(key, copy)

    def _apply_response(self, key: PartitionId, copy: _PartitionFetchState, data: FetchResponse.Partition) -> None:
        """Truncate or append to the log according to the response.

        :raises ApiError: if the records are rejected or the log cannot be written.
        :raises OSError: if the log cannot be written.
        :raises _InvalidResponse: if the response is invalid.
        """
        partition = copy.partition
        diverging = data.diverging_epoch
        if diverging.epoch >= 0:
            if self._truncate(copy, diverging.epoch, diverging.end_offset):
                self._session.changed[key] = None
            else:
                self._delay(key, copy)
            return
        copy.failures = 0
        records = data.records
        if not records:
            copy.is_in_sync = data.high_watermark <= partition.log.log_end_offset
            partition.follow_high_watermark(data.high_watermark)
            if data.log_start_offset > partition.log.log_start_offset:
                self._follow_log_start(key, copy, data.log_start_offset)
            return
        if partition.log.log_end_offset != copy.fetch_offset:
            # The local log has changed since the request was sent, so fetch again from the new log end offset.
            self._session.changed[key] = None
            return
        include = partial(self._include, key, copy)
        if self._host.hold_append(partition, include):
            self._exclude(key, copy)
            return
        if self._quota and partition.topic_partition in self._quota:
            self._quota.record(len(records))
        append_as_follower(partition, records, data.high_watermark, copy.leader_epoch)
        if data.log_start_offset > partition.log.log_start_offset:
            follow_log_start_offset(partition, data.log_start_offset)
        copy.fetch_offset = partition.log.log_end_offset
        copy.is_in_sync = data.high_watermark <= copy.fetch_offset
        if self._host.hold_append(partition, include):
            # Pause this partition until the flush required by flush.messages completes. The next fetch would otherwise acknowledge records
            # that are not synced yet.
            self._exclude(key, copy)
        else:
            self._session.changed[key] = None

    def _follow_log_start(self, key: PartitionId, copy: _PartitionFetchState, leader_log_start_offset: int) -> None:
        """Advance the log start offset to match the leader's. The next fetch reports the new offset back to the leader."""
        try:
            if follow_log_start_offset(copy.partition, leader_log_start_offset):
                self._session.changed[key] = None
        except (ApiError, OSError) as e:
            self._host.storage_failed(copy.partition, e)
            self._delay(key, copy)

    def _truncate(self, copy: _PartitionFetchState, leader_epoch: int, leader_end_offset: int) -> bool:
        """Truncate the log to the point where it diverges from the leader's log. If the local log does not contain ``leader_epoch``,
        truncate to the end of the preceding epoch instead.

        Return whether any records were removed. The leader's log is authoritative, so even committed records are removed after an unclean
        election.

        :raises ApiError: if the log cannot be truncated.
        :raises _InvalidResponse: if the leader's end offset is negative.
        """
        if leader_end_offset == UNKNOWN_OFFSET:
            return False
        partition = copy.partition
        replica_log = partition.log
        log_start, log_end = replica_log.log_start_offset, replica_log.log_end_offset
        epoch, end_offset = replica_log.end_offset_for_epoch(leader_epoch)
        if epoch < 0 or end_offset < 0 or epoch == leader_epoch:
            target = leader_end_offset if end_offset < 0 else min(end_offset, leader_end_offset)
        else:
            # The local log does not contain the epoch that the leader returned. Truncate to the end of the preceding epoch, and continue
            # from there with the next fetch.
            target = end_offset
        if target < 0:
            raise _InvalidResponse(f"invalid end offset {leader_end_offset} for leader epoch {leader_epoch}")
        if target < min(partition.high_watermark, log_end):
            log.warning(
                "broker %d: truncating %s to offset %d, which is below its high watermark %d",
                self._node_id,
                partition.topic_partition,
                target,
                partition.high_watermark,
            )
        if target >= log_end:
            return False
        partition.truncate_to(target)
        self._host.truncated(
            partition,
            range(log_start, log_end),
            translatable("leader epoch {epoch} ends at offset {offset} on the leader (broker {node_id})").format(
                node_id=self.leader_id, epoch=leader_epoch, offset=leader_end_offset
            ),
        )
        copy.fetch_offset = replica_log.log_end_offset
        return True

    def _fail(self, key: PartitionId, copy: _PartitionFetchState, error: Exception) -> None:
        """Stop fetching a partition until its leader epoch changes."""
        log.warning(
            "broker %d: stopped replicating %s until the next leader epoch, because broker %d sent an invalid response: %s",
            self._node_id,
            copy.partition.topic_partition,
            self.leader_id,
            error,
        )
        self._exclude(key, copy)

    def _delay(self, key: PartitionId, copy: _PartitionFetchState) -> None:
        """Retry a partition after a delay."""
        self._exclude(key, copy)
        copy.failures += 1
        self._include_later(key, copy, min(RETRY_MIN_MS * 2 ** min(copy.failures - 1, 10), self._config.backoff_ms))

    def _include_later(self, key: PartitionId, copy: _PartitionFetchState, delay_ms: float) -> None:
        def again() -> None:
            copy.timer = None
            self._include(key, copy)

        copy.timer = self._clock.call_later(delay_ms, again)

    def _include(self, key: PartitionId, copy: _PartitionFetchState) -> None:
        copy.is_delayed = False
        if self._copies.get(key) is copy:
            self._session.changed[key] = None
            self._send()

    def _exclude(self, key: PartitionId, copy: _PartitionFetchState) -> None:
        copy.is_delayed = True
        copy.is_requested = False
        self._session.remove(key)

    # --- offsets out of the leader's range ---------------------------------------------------------

    def _handle_out_of_range(self, key: PartitionId, copy: _PartitionFetchState) -> None:
        """Handle an out-of-range fetch offset. Query the leader's log start and end offsets, then truncate or reset the local log."""
        self._exclude(key, copy)

        def end_known(leader_end: int | None) -> None:
            if leader_end is None or leader_end < 0:
                self._delay(key, copy)
                return
            partition = copy.partition
            log_start, log_end = partition.log.log_start_offset, partition.log.log_end_offset
            if leader_end < log_end:
                try:
                    partition.truncate_to(leader_end)
                except ApiError as e:
                    self._truncation_failed(key, copy, e)
                    return
                self._host.truncated(
                    partition,
                    range(log_start, log_end),
                    translatable("the log on the leader (broker {node_id}) ends at {offset}").format(
                        node_id=self.leader_id, offset=leader_end
                    ),
                )
                self._resume(key, copy)
            else:
                self._request_offset(key, copy, EARLIEST_TIMESTAMP, start_known)

        def start_known(leader_start: int | None) -> None:
            if leader_start is None:
                self._delay(key, copy)
                return
            partition = copy.partition
            log_start, log_end = partition.log.log_start_offset, partition.log.log_end_offset
            if leader_start <= log_end:
                # Retry later. Either the leader's log changed between the requests, or the leader's responses are inconsistent.
                self._delay(key, copy)
                return
            try:
                partition.truncate_fully_and_start_at(leader_start)
            except ApiError as e:
                self._truncation_failed(key, copy, e)
                return
            self._host.truncated(
                partition,
                range(log_start, log_end),
                translatable("the log on the leader (broker {node_id}) starts at {offset}").format(
                    node_id=self.leader_id, offset=leader_start
                ),
            )
            self._resume(key, copy)

        self._request_offset(key, copy, LATEST_TIMESTAMP, end_known)

    def _truncation_failed(self, key: PartitionId, copy: _PartitionFetchState, error: ApiError) -> None:
        log.warning("broker %d: could not truncate the log for %s: %s", self._node_id, copy.partition.topic_partition, error)
        self._delay(key, copy)

    def _resume(self, key: PartitionId, copy: _PartitionFetchState) -> None:
        copy.is_delayed = False
        copy.fetch_offset = copy.partition.log.log_end_offset
        self._session.changed[key] = None
        self._send()

    def _request_offset(self, key: PartitionId, copy: _PartitionFetchState, timestamp: int, then: Callable[[int | None], None]) -> None:
        partition = copy.partition
        topic, index = partition.topic_partition
        body: ListOffsetsRequest.Body = {
            "replica_id": self._node_id,
            "isolation_level": 0,
            "topics": [
                {
                    "name": topic,
                    "partitions": [{"partition_index": index, "current_leader_epoch": copy.leader_epoch, "timestamp": timestamp}],
                }
            ],
        }

        def answered(response: ListOffsetsResponse | None) -> None:
            if self._is_closed or self._copies.get(key) is not copy:
                return
            offset: int | None = None
            for answer in () if response is None else response.topics:
                for row in answer.partitions:
                    if (answer.name, row.partition_index, row.error_code) == (topic, index, Errors.NONE):
                        offset = row.offset
            then(offset)

        self._network.send(self.leader_id, ApiKey.LIST_OFFSETS, body, answered, timeout_ms=self._config.socket_timeout_ms)
