"""DescribeLogDirs, versions 1 to 5: returns the replicas in each of this broker's log directories.

v2 is flexible, v3 adds a top-level error code, and v4 adds disk sizes (KIP-827). v5 reports whether a directory is cordoned (KIP-1066), if
the cluster's metadata.version supports cordoning.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.levels import CORDONED_DIRECTORIES_SINCE, metadata_version_of

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DescribeLogDirsRequest, DescribeLogDirsResponse
    from kafkalab.engine.replica.hosted import PartitionKey

authorize = on_cluster(AclOperation.DESCRIBE)


def handle(services: BrokerServices, ctx: RequestContext, request: DescribeLogDirsRequest) -> DescribeLogDirsResponse.Body:
    """Return the requested replicas, or all replicas if the topic list is null."""
    wanted: set[PartitionKey] | None = None
    if request.topics is not None:
        wanted = {(topic.topic, index) for topic in request.topics for index in topic.partitions}
    knows_cordoned = metadata_version_of(services.image) >= CORDONED_DIRECTORIES_SINCE
    results: list[DescribeLogDirsResponse.Result.Body] = []
    for directory in services.replica_manager.describe_log_dirs():
        topics: dict[str, list[DescribeLogDirsResponse.Partition.Body]] = {}
        for replica in directory.replicas:
            if wanted is None or replica.key in wanted:
                topics.setdefault(replica.key[0], []).append(
                    {
                        "partition_index": replica.key[1],
                        "partition_size": replica.size_bytes,
                        "offset_lag": replica.offset_lag,
                        "is_future_key": replica.is_future,
                    }
                )
        results.append(
            {
                "error_code": int(directory.error),
                "log_dir": directory.path,
                "topics": [{"name": name, "partitions": partitions} for name, partitions in topics.items()],
                "total_bytes": directory.total_bytes,
                "usable_bytes": directory.usable_bytes,
                "is_cordoned": directory.is_cordoned and knows_cordoned,
            }
        )
    return {"throttle_time": 0, "error_code": 0, "results": results}


def error_response(request: DescribeLogDirsRequest, error: Errors, message: str | None, version: int) -> DescribeLogDirsResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "results": []}
