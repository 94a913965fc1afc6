"""The follower side of FetchSnapshot. It downloads a snapshot in chunks, verifies the file, and replaces the log with the snapshot.

One request is in flight at a time, and a failed chunk is retried a few times. If the leader no longer has the snapshot or sends an
unexpected response, the partial file is discarded. The next Fetch response then tells the follower which snapshot to download, if any.
"""

import logging
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Final, NoReturn

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.snapshot_records import CorruptMetadataSnapshot, SnapshotBatch, SnapshotContent
from kafkalab.engine.raft.snapshot_store import SnapshotFile, SnapshotId
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.voter_history import VoterHistory

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchSnapshotRequest, FetchSnapshotResponse

log = logging.getLogger(__name__)

ATTEMPTS_PER_CHUNK: Final = 5
CHECKED_PER_TURN_MAX: Final = 1_024
"""The number of snapshot records to verify per event loop iteration. Batches are not split, so the limit can be exceeded. The limit is
relatively high because verifying a record is ten times faster than applying it.
"""


class SnapshotFetcher:
    """Fetches snapshots, one at a time. Late responses are ignored."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        cluster_id: str | None,
        log: SnapshottedLog,
        history: VoterHistory,
        network: Network,
        clock: Clock,
        config: RaftConfig,
        on_end: Callable[[bool], None],
        on_fatal: Callable[[str], None],
    ) -> None:
        """:param on_end: called with True if log fetching can resume, or with False if the snapshot could not be fetched.
        :param on_fatal: called with the reason on a disk failure.
        """
        self._quorum = quorum
        self._cluster_id = cluster_id
        self._log = log
        self._history = history
        self._network = network
        self._config = config
        self._on_end = on_end
        self._on_fatal = on_fatal
        self._leader_id = -1
        self._file: SnapshotFile | None = None
        self._attempts = 0
        # The timer for the next request or the next verification step.
        self._timer = Alarm(clock)

    def start(self, leader_id: int, snapshot_id: SnapshotId) -> bool:
        """Start fetching a snapshot from the leader. Return False if the snapshot contains no new records.

        :raises ApiError: KAFKA_STORAGE_ERROR on a disk failure.
        """
        assert self._file is None, "one snapshot is fetched at a time"
        try:
            self._file = self._log.receive_snapshot(snapshot_id)
        except OSError as error:
            self._disk_failed(snapshot_id, error)
        if self._file is None:
            return False
        log.info("Node %d is fetching snapshot %s from controller %d", self._quorum.node_id, snapshot_id, leader_id)
        self._leader_id = leader_id
        self._attempts = 0
        self._send()
        return True

    def stop(self) -> None:
        """Stop fetching the snapshot and discard the partial file. A download cannot be resumed from a new leader, because snapshot files
        are not byte-identical across nodes.
        """
        self._timer.cancel()
        if self._file is not None:
            self._file.discard()
            self._file = None

    def _send(self) -> None:
        file = self._file
        assert file is not None, "there is a snapshot to be fetched"
        snapshot_id = file.snapshot_id
        body: FetchSnapshotRequest.Body = {
            "cluster_id": self._cluster_id,
            "replica_id": self._quorum.node_id,
            "max_bytes": self._config.fetch_snapshot_max_bytes,
            "topics": [
                {
                    "name": METADATA_TOPIC,
                    "partitions": [
                        {
                            "partition": 0,
                            "current_leader_epoch": self._quorum.epoch,
                            "snapshot_id": {"end_offset": snapshot_id.end_offset, "epoch": snapshot_id.epoch},
                            "position": file.size_bytes,
                            "replica_directory_id": self._quorum.local_key.directory_id,
                        }
                    ],
                }
            ],
        }
        self._network.send(
            self._leader_id,
            ApiKey.FETCH_SNAPSHOT,
            body,
            lambda response: self._handle_response(response, file),
            timeout_ms=self._config.request_timeout_ms,
        )

    def _retry(self) -> None:
        self._attempts += 1
        if self._attempts >= ATTEMPTS_PER_CHUNK:
            self._end("the leader is not responding")
            return
        self._timer.set(self._config.retry_backoff_ms * 2.0**self._attempts, self._send)

    def _end(self, why: str) -> None:
        assert self._file is not None, "there is a snapshot to be fetched"
        log.info("Node %d could not fetch snapshot %s: %s", self._quorum.node_id, self._file.snapshot_id, why)
        self.stop()
        self._on_end(False)

    def _disk_failed(self, snapshot_id: SnapshotId, error: OSError | ApiError) -> NoReturn:
        snapshots = self._log.snapshots
        assert snapshots is not None, "there is a place for snapshots"
        reason = error.message if isinstance(error, ApiError) else error.strerror or error
        why = translatable("the metadata log could not be replaced with the snapshot {path}: {reason}").format(
            path=snapshots.path(snapshot_id), reason=reason
        )
        self._on_fatal(why)
        raise ApiError(Errors.KAFKA_STORAGE_ERROR, why) from error

    def _handle_response(self, response: FetchSnapshotResponse | None, file: SnapshotFile) -> None:
        if file is not self._file:
            return
        if response is None or response.error_code != Errors.NONE:
            self._retry()
            return
        if len(response.topics) != 1 or len(response.topics[0].partitions) != 1:
            self._end("the leader's response does not match the request")
            return
        partition = response.topics[0].partitions[0]
        leader = partition.current_leader
        address = messages.leader_address_in(response, leader.leader_id)
        self._quorum.maybe_transition(leader.leader_id, leader.leader_epoch, translatable("reported in a snapshot response"), address)
        if file is not self._file:
            # The leader or epoch changed, so log fetching has already been restarted.
            return
        snapshot_id = SnapshotId(epoch=partition.snapshot_id.epoch, end_offset=partition.snapshot_id.end_offset)
        data = partition.unaligned_records or b""
        if partition.error_code != Errors.NONE:
            self._end(f"the leader returned {Errors.name_of(partition.error_code)}")
        elif snapshot_id != file.snapshot_id or partition.position != file.size_bytes:
            self._end(f"the leader sent {snapshot_id} from byte {partition.position} instead of byte {file.size_bytes}")
        elif not data or file.size_bytes + len(data) > partition.size:
            self._end(f"the leader sent {len(data)} bytes, but {partition.size - file.size_bytes} bytes remained")
        else:
            self._append_chunk(file, data, partition.size)

    def _append_chunk(self, file: SnapshotFile, data: bytes, size: int) -> None:
        self._attempts = 0
        self._quorum.extend_fetch_timeout()
        try:
            file.append(data)
            if file.size_bytes < size:
                self._send()
            else:
                self._check(file, SnapshotContent(file.part, file.read).batches())
        except OSError as error:
            self._disk_failed(file.snapshot_id, error)

    def _check(self, file: SnapshotFile, batches: Iterator[SnapshotBatch]) -> None:
        """Verify the downloaded snapshot and, if it is valid, rename it to its final name. A large file is verified over several event loop
        iterations.
        """
        self._quorum.extend_fetch_timeout()
        checked = 0
        try:
            for batch in batches:
                checked += len(batch.records)
                if checked >= CHECKED_PER_TURN_MAX:
                    self._timer.set(0.0, lambda: self._check(file, batches))
                    return
        except CorruptMetadataSnapshot as corrupt:
            log.error(
                "The snapshot from controller %d is corrupt. Renaming it to %s: %s",
                self._leader_id,
                self._quarantine(file).name,
                corrupt,
            )
            self._end("it is corrupt")
            return
        file.freeze(lambda error: self._on_frozen(file, error))

    def _quarantine(self, file: SnapshotFile) -> Path:
        try:
            return file.set_aside()
        except OSError as error:
            self._disk_failed(file.snapshot_id, error)

    def _on_frozen(self, file: SnapshotFile, error: OSError | None) -> None:
        if file is not self._file:
            # The fetch has been stopped.
            return
        if error is not None:
            self._disk_failed(file.snapshot_id, error)
        self._file = None
        try:
            is_newer = self._log.truncate_to_latest_snapshot()
        except (OSError, ApiError) as failure:
            self._disk_failed(file.snapshot_id, failure)
        if is_newer:
            log.info("Node %d fetched snapshot %s; its log now starts at the end of the snapshot", self._quorum.node_id, file.snapshot_id)
            self._quorum.extend_fetch_timeout()
            self._history.reload(self._log)
            # Advance the high watermark to the end of the snapshot, because a snapshot contains only committed records.
            self._quorum.advance_high_watermark(file.snapshot_id.end_offset)
        self._on_end(is_newer)
