"""A controller quorum that uses real sockets and files. Tests act as a peer and send requests to the controllers."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import METADATA_PARTITION, METADATA_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.raw_client import RawClient
from tests.support.clusters.lab_nodes import LabNodes
from tests.support.clusters.quorum_requests import partition_request
from tests.support.ports import free_port

CLUSTER_ID: Final = "MkU3OEVBNTcwNTJENDM2Qk"
VOTERS: Final = (101, 102, 103)


class Controllers:
    """A quorum of three controllers."""

    def __init__(self, directory: Path) -> None:
        self.addresses = {node_id: ("127.0.0.1", free_port()) for node_id in VOTERS}
        self.nodes = LabNodes(directory, CLUSTER_ID)
        for node_id, (_, port) in self.addresses.items():
            self.nodes.add(node_id, "controller", self.addresses, port=port)

    def metadata_dir(self, node_id: int) -> Path:
        """Where a controller keeps its metadata log."""
        return self.nodes.data_dir(node_id) / str(METADATA_PARTITION)

    def ask(self, node_id: int, api_key: ApiKey, version: int, body: Mapping[str, Any]) -> Any:
        """Send a request to one controller."""
        host, port = self.addresses[node_id]
        with RawClient(f"{host}:{port}") as client:
            return client.ask(api_key, version, body)

    def quorum(self) -> Any | None:
        """Return the leader's description of the quorum, or None if there is no leader. Callers should poll this method, because a
        controller drops its connections when it stops.
        """
        body = {"topics": [{"topic_name": METADATA_TOPIC, "partitions": [{"partition_index": 0}]}]}
        for node_id in VOTERS:
            if self.nodes.runner(node_id).is_alive:
                partition = self.ask(node_id, ApiKey.DESCRIBE_QUORUM, 2, body).topics[0].partitions[0]
                if partition.error_code == Errors.NONE and partition.high_watermark > 0:
                    return partition
        return None


def vote_request(cluster_id: str, epoch: int, candidate_id: int) -> dict[str, Any]:
    """Build a Vote request from a candidate with the longest log."""
    vote = {
        "replica_epoch": epoch,
        "replica_id": candidate_id,
        "replica_directory_id": None,
        "voter_directory_id": None,
        "last_offset_epoch": epoch - 1,
        "last_offset": 1 << 40,
        "pre_vote": False,
    }
    return partition_request(cluster_id, vote, voter_id=-1)
