"""Handles DescribeQuorum requests, which list the voters and observers with their offsets and listeners (KIP-595, KIP-836, KIP-853)."""

from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.states import LeaderState, ReplicaProgress
from kafkalab.engine.raft.voters import VoterKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeQuorumRequest, DescribeQuorumResponse


def describe_quorum(
    quorum: QuorumState, request: DescribeQuorumRequest, *, log_end_offset: int, clock: Clock
) -> DescribeQuorumResponse.Body:
    """Handle DescribeQuorum, which only the leader can serve. Voters' directory ids are included only if the log contains them."""
    if not messages.targets_metadata_partition(request):
        return _unknown_partition_response(request)
    state, local = quorum.state, quorum.local_key
    if not isinstance(state, LeaderState):
        return messages.describe_quorum_response(Errors.NOT_LEADER_OR_FOLLOWER, leader_id=state.leader_id, epoch=state.epoch)
    wall_ms = clock.wall_ms()
    state.expire_inactive_observers(clock.now_ms())
    own_voter = quorum.voters.get(local.id) if state.is_voter else None
    own: DescribeQuorumResponse.CurrentVoter.Body = {
        "replica_id": local.id,
        "replica_directory_id": own_voter.key.directory_id if own_voter is not None else local.directory_id,
        "log_end_offset": log_end_offset,
        "last_fetch_timestamp": wall_ms,
        "last_caught_up_timestamp": wall_ms,
    }
    voters = [_replica(VoterKey(node_id, progress.voter_directory_id), progress) for node_id, progress in state.voters.items()]
    observers = [_replica(key, progress) for key, progress in state.observers.items()]
    (voters if state.is_voter else observers).append(own)
    return messages.describe_quorum_response(
        Errors.NONE,
        leader_id=state.leader_id,
        epoch=state.epoch,
        high_watermark=quorum.high_watermark,
        voters=sorted(voters, key=_by_id),
        observers=sorted(observers, key=_by_id),
        nodes=[
            {
                "node_id": voter.key.id,
                "listeners": [{"name": name, "host": host, "port": port} for name, (host, port) in voter.endpoints.items()],
            }
            for voter in quorum.voters
        ],
    )


def _unknown_partition_response(request: DescribeQuorumRequest) -> DescribeQuorumResponse.Body:
    """Reject every partition in the request."""
    nothing: DescribeQuorumResponse.Partition.Body = {
        "leader_id": 0,
        "leader_epoch": 0,
        "high_watermark": 0,
        "current_voters": [],
        "observers": [],
    }
    error: DescribeQuorumResponse.Partition.Body = {
        "error_code": Errors.UNKNOWN_TOPIC_OR_PARTITION,
        "error_message": "This server does not host this topic-partition.",
    }
    topics: list[DescribeQuorumResponse.Topic.Body] = [
        {
            "topic_name": topic.topic_name,
            "partitions": [{"partition_index": partition.partition_index, **error, **nothing} for partition in topic.partitions],
        }
        for topic in request.topics
    ]
    return {"error_code": Errors.NONE, "error_message": "", "topics": topics, "nodes": []}


def _by_id(replica: DescribeQuorumResponse.CurrentVoter.Body) -> int:
    return replica["replica_id"]


def _replica(key: VoterKey, progress: ReplicaProgress) -> DescribeQuorumResponse.CurrentVoter.Body:
    return {
        "replica_id": key.id,
        "replica_directory_id": key.directory_id,
        "log_end_offset": progress.end_offset,
        "last_fetch_timestamp": progress.last_fetch_wall_ms,
        "last_caught_up_timestamp": progress.last_caught_up_wall_ms,
    }
