"""AlterReplicaLogDirs, versions 1 and 2: moves replicas between this broker's log directories (KIP-113).

v2 is flexible. A successful response means only that the move has started. DescribeLogDirs reports its progress.

The broker returns REPLICA_NOT_AVAILABLE if it does not have the replica yet, and UNKNOWN_TOPIC_OR_PARTITION if the partition does not
exist. Despite the error, it remembers the requested directory, and uses it if the replica is created later.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(services: BrokerServices, ctx: RequestContext, request: AlterReplicaLogDirsRequest) -> AlterReplicaLogDirsResponse.Body:
    """Start the replica moves. Each replica succeeds or fails independently."""
    topics: dict[str, list[AlterReplicaLogDirsResponse.Partition.Body]] = {}
    for directory in request.dirs:
        for topic in directory.topics:
            for index in topic.partitions:
                error = Errors.NONE
                try:
                    services.replica_manager.move_replica((topic.name, index), directory.path)
                except ApiError as refusal:
                    error = refusal.error
                topics.setdefault(topic.name, []).append({"partition_index": index, "error_code": int(error)})
    return {"throttle_time": 0, "results": [{"topic_name": name, "partitions": rows} for name, rows in topics.items()]}


def error_response(
    request: AlterReplicaLogDirsRequest, error: Errors, message: str | None, version: int
) -> AlterReplicaLogDirsResponse.Body:
    """Build a response with the error set on each replica."""
    topics: dict[str, list[AlterReplicaLogDirsResponse.Partition.Body]] = {}
    for directory in request.dirs:
        for topic in directory.topics:
            rows: list[AlterReplicaLogDirsResponse.Partition.Body] = [
                {"partition_index": index, "error_code": int(error)} for index in topic.partitions
            ]
            topics.setdefault(topic.name, []).extend(rows)
    return {"throttle_time": 0, "results": [{"topic_name": name, "partitions": rows} for name, rows in topics.items()]}
