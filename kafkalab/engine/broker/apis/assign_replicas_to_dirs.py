"""AssignReplicasToDirs, version 0: a broker reports which log directory holds each replica (KIP-858).

The controller does not choose directories. A broker with a single log directory always uses that directory. A broker with several log
directories places each replica itself and reports its choice. A replica in an offline directory cannot be the leader.
"""

import uuid
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import DIRECTORIES_SINCE
from kafkalab.engine.controller.brokers import check_broker_epoch
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import metadata_version_of
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import BrokerRegistration
from kafkalab.engine.protocol.metadata_records import MetadataRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AssignReplicasToDirsRequest, AssignReplicasToDirsResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(
    services: ControllerServices, ctx: RequestContext[AssignReplicasToDirsResponse.Body], request: AssignReplicasToDirsRequest
) -> None:
    """Handle the request. The change for each partition is accepted or rejected independently."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: AssignReplicasToDirsRequest) -> Plan[AssignReplicasToDirsResponse.Body]:
    if metadata_version_of(controller.image) < DIRECTORIES_SINCE:
        raise ApiError(Errors.UNSUPPORTED_VERSION, "Directory assignment is not supported yet.")
    broker = check_broker_epoch(controller.image, request.broker_id, request.broker_epoch)
    records: list[MetadataRecord] = []
    directories: list[AssignReplicasToDirsResponse.Directory.Body] = []
    for directory in request.directories:
        topics: list[AssignReplicasToDirsResponse.Topic.Body] = []
        for topic in directory.topics:
            rows = [
                _assign_one(controller, broker, directory.id_, topic.topic_id, part.partition_index, records) for part in topic.partitions
            ]
            topics.append({"topic_id": topic.topic_id, "partitions": rows})
        directories.append({"id_": directory.id_, "topics": topics})
    return Plan(
        response={"throttle_time": 0, "error_code": 0, "directories": directories},
        records=records,
        cause=translatable("broker {broker_id} reported which log directories hold its replicas").format(broker_id=broker.broker_id),
    )


def _assign_one(
    controller: QuorumController,
    broker: BrokerRegistration,
    directory: uuid.UUID | None,
    topic_id: uuid.UUID | None,
    partition_id: int,
    records: list[MetadataRecord],
) -> AssignReplicasToDirsResponse.Partition.Body:
    try:
        topic = controller.image.topic_by_id(topic_id)
        if topic is None:
            raise ApiError(Errors.UNKNOWN_TOPIC_ID)
        partition = topic.partitions.get(partition_id)
        if partition is None:
            raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION)
        if broker.broker_id not in partition.replicas or directory is None:
            raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER)
    except ApiError as refusal:
        return {"partition_index": partition_id, "error_code": int(refusal.error)}
    record = controller.elections.with_directory(topic, partition_id, broker.broker_id, directory)
    if record is not None:
        records.append(record)
    return {"partition_index": partition_id, "error_code": 0}


def error_response(
    request: AssignReplicasToDirsRequest, error: Errors, message: str | None, version: int
) -> AssignReplicasToDirsResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "directories": ()}
