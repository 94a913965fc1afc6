"""The leader side of FetchSnapshot, which serves a snapshot file in chunks (KIP-630)."""

from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.common.time import Clock
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.snapshot_store import SnapshotId
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import LeaderState, leader_request_error
from kafkalab.engine.raft.voters import VoterKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchSnapshotRequest, FetchSnapshotResponse


class SnapshotServer:
    """Handles FetchSnapshot requests."""

    def __init__(self, quorum: QuorumState, *, cluster_id: str | None, log: SnapshottedLog, clock: Clock, config: RaftConfig) -> None:
        self._quorum = quorum
        self._cluster_id = cluster_id
        self._log = log
        self._clock = clock
        self._config = config

    def handle(self, request: FetchSnapshotRequest) -> FetchSnapshotResponse.Body:
        """Handle FetchSnapshot, versions 0 and 1."""
        if messages.is_foreign(request, self._cluster_id):
            return {"error_code": Errors.INCONSISTENT_CLUSTER_ID}
        if len(request.topics) != 1 or len(request.topics[0].partitions) != 1:
            return {"error_code": Errors.INVALID_REQUEST}
        topic, partition = request.topics[0], request.topics[0].partitions[0]
        if topic.name != METADATA_TOPIC or partition.partition != 0:
            return {
                "error_code": Errors.NONE,
                "topics": [
                    {
                        "name": topic.name,
                        "partitions": [
                            {"index": partition.partition, "error_code": Errors.UNKNOWN_TOPIC_OR_PARTITION, "unaligned_records": b""}
                        ],
                    }
                ],
            }
        error = leader_request_error(self._quorum.state, partition.current_leader_epoch, is_serving=self._quorum.is_serving)
        if error is not Errors.NONE:
            return self._answer(error)
        state = self._quorum.state
        assert isinstance(state, LeaderState), "other states are refused above"
        snapshot_id = SnapshotId(epoch=partition.snapshot_id.epoch, end_offset=partition.snapshot_id.end_offset)
        max_bytes = max(1, min(request.max_bytes, self._config.fetch_snapshot_max_bytes))
        try:
            size, data = self._log.snapshot_chunk(snapshot_id, partition.position, max_bytes)
        except ApiError as refusal:
            return self._answer(refusal.error)
        # Version 0 requests have no directory id, so in a dynamic quorum the sender is never recognized as a voter.
        replica = VoterKey.of(request.replica_id, getattr(partition, "replica_directory_id", None))
        state.note_alive(replica, self._clock.now_ms())
        return self._answer(
            Errors.NONE,
            {
                "snapshot_id": {"end_offset": snapshot_id.end_offset, "epoch": snapshot_id.epoch},
                "size": size,
                "position": partition.position,
                "unaligned_records": data,
            },
        )

    def _answer(self, error: Errors, chunk: FetchSnapshotResponse.Partition.Body | None = None) -> FetchSnapshotResponse.Body:
        state = self._quorum.state
        partition: FetchSnapshotResponse.Partition.Body = {
            "index": 0,
            "error_code": error,
            "current_leader": {"leader_id": state.leader_id, "leader_epoch": state.epoch},
            "unaligned_records": b"",
        }
        partition.update(chunk or {})
        return {
            "error_code": Errors.NONE,
            "topics": [{"name": METADATA_TOPIC, "partitions": [partition]}],
            "node_endpoints": messages.node_endpoints(state.leader_id, self._quorum.leader_address),
        }
