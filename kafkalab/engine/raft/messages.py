"""Request and response bodies for the Raft protocol. Each contains exactly one topic with one partition."""

import uuid
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Protocol

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import METADATA_TOPIC, METADATA_TOPIC_ID
from kafkalab.engine.raft.snapshot_store import SnapshotId
from kafkalab.engine.raft.voters import Address

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AddRaftVoterRequest,
        BeginQuorumEpochRequest,
        BeginQuorumEpochResponse,
        DescribeQuorumRequest,
        DescribeQuorumResponse,
        EndQuorumEpochRequest,
        EndQuorumEpochResponse,
        FetchRequest,
        FetchResponse,
        FetchSnapshotResponse,
        VoteRequest,
        VoteResponse,
    )


class _HasClusterId(Protocol):
    @property
    def cluster_id(self) -> str | None: ...


def is_foreign(request: _HasClusterId, cluster_id: str | None) -> bool:
    """Whether a request is addressed to another cluster. Older request versions have no cluster id and are accepted."""
    return request.cluster_id is not None and cluster_id is not None and request.cluster_id != cluster_id


def targets_metadata_partition(request: VoteRequest | BeginQuorumEpochRequest | EndQuorumEpochRequest | DescribeQuorumRequest) -> bool:
    """Whether the metadata partition is the only partition in the request."""
    if len(request.topics) != 1:
        return False
    topic = request.topics[0]
    return topic.topic_name == METADATA_TOPIC and len(topic.partitions) == 1 and topic.partitions[0].partition_index == 0


def only_fetch_partition(request: FetchRequest) -> FetchRequest.Partition | None:
    """Return the request's entry for the metadata partition, or None if the request contains any other partition.

    Older Fetch versions identify the topic by name instead of by id.
    """
    topics = request.topics
    if len(topics) != 1 or len(topics[0].partitions) != 1:
        return None
    topic = topics[0]
    named = topic.topic_id == METADATA_TOPIC_ID or getattr(topic, "topic", None) == METADATA_TOPIC
    partition = topic.partitions[0]
    return partition if named and partition.partition == 0 else None


def listeners(endpoints: Mapping[str, Address]) -> list[AddRaftVoterRequest.Listener.Body]:
    """Convert a node's endpoints to the listener format used in requests."""
    return [{"name": name, "host": host, "port": port} for name, (host, port) in endpoints.items()]


def node_endpoints(leader_id: int, address: Address | None) -> list[VoteResponse.NodeEndpoint.Body]:
    """Return the leader's endpoint for use in a response, or an empty list if the address is unknown."""
    return [] if address is None or leader_id < 0 else [{"node_id": leader_id, "host": address[0], "port": address[1]}]


def leader_address_in(
    response: VoteResponse | BeginQuorumEpochResponse | EndQuorumEpochResponse | FetchResponse | FetchSnapshotResponse, leader_id: int
) -> Address | None:
    """Extract the leader's address from a response, or return None if it is missing."""
    for node in response.node_endpoints:
        if node.node_id == leader_id and node.host and node.port > 0:
            return node.host, node.port
    return None


def claimed_address(request: BeginQuorumEpochRequest | EndQuorumEpochRequest, listener_name: str) -> Address | None:
    """Return the address that a leader advertises in its BeginQuorumEpoch or EndQuorumEpoch request."""
    for endpoint in request.leader_endpoints:
        if endpoint.name == listener_name and endpoint.host and endpoint.port > 0:
            return endpoint.host, endpoint.port
    return None


def fetch_request(
    *,
    cluster_id: str | None,
    replica_id: int,
    directory_id: uuid.UUID | None,
    epoch: int,
    offset: int,
    last_fetched_epoch: int,
    high_watermark: int,
    max_wait_ms: int,
    max_bytes: int,
) -> FetchRequest.Body:
    """Build a sessionless Fetch request for a follower."""
    return {
        "cluster_id": cluster_id,
        "replica_state": {"replica_id": replica_id, "replica_epoch": -1},
        "max_wait": max_wait_ms,
        "min_bytes": 0,
        "max_bytes": max_bytes,
        "session_id": 0,
        "session_epoch": -1,
        "topics": [
            {
                "topic": METADATA_TOPIC,
                "topic_id": METADATA_TOPIC_ID,
                "partitions": [
                    {
                        "partition": 0,
                        "current_leader_epoch": epoch,
                        "fetch_offset": offset,
                        "last_fetched_epoch": last_fetched_epoch,
                        "log_start_offset": 0,
                        "partition_max_bytes": max_bytes,
                        "replica_directory_id": directory_id,
                        "high_watermark": high_watermark,
                    }
                ],
            }
        ],
        "forgotten_topics_data": [],
        "rack_id": "",
    }


def fetch_response(
    leader_address: Address | None,
    error: Errors,
    leader_id: int,
    epoch: int,
    *,
    high_watermark: int = -1,
    log_start_offset: int = -1,
    records: bytes = b"",
    diverging: tuple[int, int] | None = None,
    snapshot_id: SnapshotId | None = None,
) -> FetchResponse.Body:
    """Build the response to a follower's fetch. The response always includes the current leader and epoch."""
    partition: FetchResponse.Partition.Body = {
        "partition_index": 0,
        "error_code": error,
        "high_watermark": high_watermark,
        "last_stable_offset": high_watermark,
        "log_start_offset": log_start_offset,
        "aborted_transactions": None,
        "preferred_read_replica": -1,
        "current_leader": {"leader_id": leader_id, "leader_epoch": epoch},
        "records": records,
    }
    if diverging is not None:
        partition["diverging_epoch"] = {"epoch": diverging[0], "end_offset": diverging[1]}
    if snapshot_id is not None:
        partition["snapshot_id"] = {"epoch": snapshot_id.epoch, "end_offset": snapshot_id.end_offset}
    return {
        "throttle_time": 0,
        "error_code": Errors.NONE,
        "session_id": 0,
        "responses": [{"topic": METADATA_TOPIC, "topic_id": METADATA_TOPIC_ID, "partitions": [partition]}],
        "node_endpoints": [{**endpoint, "rack": None} for endpoint in node_endpoints(leader_id, leader_address)],
    }


def fetch_error(error: Errors) -> FetchResponse.Body:
    """A fetch response with a top-level error and no partitions."""
    return {"throttle_time": 0, "error_code": error, "session_id": 0, "responses": []}


def describe_quorum_response(
    error: Errors,
    *,
    leader_id: int = -1,
    epoch: int = -1,
    high_watermark: int = -1,
    voters: Iterable[DescribeQuorumResponse.CurrentVoter.Body] = (),
    observers: Iterable[DescribeQuorumResponse.Observer.Body] = (),
    nodes: Iterable[DescribeQuorumResponse.Node.Body] = (),
) -> DescribeQuorumResponse.Body:
    """Build a DescribeQuorum response."""
    return {
        "error_code": Errors.NONE,
        "error_message": "",
        "topics": [
            {
                "topic_name": METADATA_TOPIC,
                "partitions": [
                    {
                        "partition_index": 0,
                        "error_code": error,
                        "error_message": "",
                        "leader_id": leader_id,
                        "leader_epoch": epoch,
                        "high_watermark": high_watermark,
                        "current_voters": list(voters),
                        "observers": list(observers),
                    }
                ],
            }
        ],
        "nodes": list(nodes),
    }
