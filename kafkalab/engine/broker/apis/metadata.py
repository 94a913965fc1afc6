"""Metadata, versions 0 to 13: returns brokers, topics and partition leaders, and can auto-create missing topics.

v1 adds racks, the controller id and the internal topic flag. v2 adds the cluster id. v3 adds the throttle time. v4 adds a flag to disable
topic auto-creation. v5 adds offline replicas. v6 sends the response before throttling the client. v7 adds leader epochs. v8 adds authorized
operations. v9 is flexible. v10 returns topic ids. v11 moves the cluster's authorized operations to DescribeCluster (KIP-700). v12 accepts
topic ids in the request. v13 adds a top-level error code (KIP-1102).
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import in_handler
from kafkalab.engine.broker.authorized_operations import NOT_ASKED, authorized_operations, cluster_operations
from kafkalab.engine.broker.context import Permissions, RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.common.topic_names import invalid_topic_name
from kafkalab.engine.metadata.image import NO_LEADER, MetadataImage, PartitionRegistration, TopicImage

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import MetadataRequest, MetadataResponse

BY_ID_FROM: Final = 12
"""The first version that can request topics by id. Versions 10 and 11 define the topic id field, but clients must not use it."""

authorize = in_handler
"""The handler checks permissions; see :func:`_is_denied`. A request for all topics returns only the topics that the client may
describe.
"""


def handle(services: BrokerServices, ctx: RequestContext, request: MetadataRequest) -> MetadataResponse.Body:
    """Respond from this broker's copy of the committed metadata."""
    image = services.image
    listener = ctx.connection.listener_name
    version = ctx.version
    brokers: list[MetadataResponse.Broker.Body] = [
        {"node_id": broker.broker_id, "host": address[0], "port": address[1], "rack": broker.rack}
        for broker in image.alive_brokers()
        if (address := ctx.connection.address_of(broker.broker_id, broker.listeners))
    ]
    wanted = request.topics
    # To request all topics, a client sends an empty list in version 0, or null in later versions.
    if wanted is None or (version == 0 and not wanted):
        names = image.topics_by_name if ctx.access is None else filter(ctx.access.sees_topic, image.topics_by_name)
        topics = [_topic(services, image.topics_by_name[name], listener, version) for name in sorted(names)]
    else:
        topics = _describe_requested_topics(services, ctx, request)
    alive = [broker["node_id"] for broker in brokers]
    return {
        "brokers": brokers,
        "cluster_id": services.cluster_id,
        "controller_id": services.controller_for_clients(alive),
        "topics": topics if not request.include_topic_authorized_operations else [_with_operations(ctx, topic) for topic in topics],
        "cluster_authorized_operations": cluster_operations(ctx)
        if getattr(request, "include_cluster_authorized_operations", False)
        else NOT_ASKED,
    }


def _with_operations(ctx: RequestContext, topic: MetadataResponse.Topic.Body) -> MetadataResponse.Topic.Body:
    # As in Kafka, return the authorized operations for a nonexistent topic if it was requested by name, but not if it was requested by id.
    if topic["name"] is None or topic["error_code"] == Errors.TOPIC_AUTHORIZATION_FAILED:
        return topic
    return {**topic, "topic_authorized_operations": authorized_operations(ctx, ResourceType.TOPIC, topic["name"])}


def _is_denied(access: Permissions, image: MetadataImage, asked: MetadataRequest.Topic, *, may_create: bool) -> bool:
    """Whether access to a topic is denied.

    The client needs Describe on the topic. Auto-creation also requires Create on the topic or the cluster.
    """
    name = asked.name if asked.topic_id is None else image.topic_name(asked.topic_id)
    if name is None:
        return False
    if not access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name):
        return True
    if not may_create or name in image.topics_by_name:
        return False
    return not (
        access.allows(AclOperation.CREATE, ResourceType.CLUSTER, audit=False)
        or access.allows(AclOperation.CREATE, ResourceType.TOPIC, name)
    )


def _describe_requested_topics(
    services: BrokerServices, ctx: RequestContext, request: MetadataRequest
) -> list[MetadataResponse.Topic.Body]:
    image, listener, version = services.image, ctx.connection.listener_name, ctx.version
    may_create = (version < 4 or request.allow_auto_topic_creation) and services.config.get_boolean("auto.create.topics.enable")
    topics: list[MetadataResponse.Topic.Body] = []
    missing: list[str] = []
    seen: set[object] = set()
    if version < BY_ID_FROM:
        for asked in request.topics or ():
            if asked.name is None:
                raise ApiError(Errors.INVALID_REQUEST, f"Topic name can not be null for version {version}")
            if getattr(asked, "topic_id", None) is not None:
                raise ApiError(Errors.INVALID_REQUEST, f"Topic IDs are not supported in requests for version {version}")
    for asked in request.topics or ():
        topic_id = getattr(asked, "topic_id", None)
        key = topic_id if topic_id is not None else asked.name
        if key in seen:
            continue
        seen.add(key)
        if ctx.access is not None and _is_denied(ctx.access, image, asked, may_create=may_create):
            told = asked.name if topic_id is None else None
            topics.append({"error_code": Errors.TOPIC_AUTHORIZATION_FAILED, "name": told, "topic_id": topic_id, "partitions": []})
            continue
        if topic_id is not None:
            topic = image.topic_by_id(topic_id)
            topics.append(
                _topic(services, topic, listener, version)
                if topic is not None
                else {"error_code": Errors.UNKNOWN_TOPIC_ID, "name": None, "topic_id": topic_id, "partitions": []}
            )
            continue
        name = asked.name
        if name is None:
            topics.append({"error_code": Errors.INVALID_REQUEST, "name": "", "partitions": []})
            continue
        topic = image.topic(name)
        if topic is not None:
            topics.append(_topic(services, topic, listener, version))
        elif invalid_topic_name(name) is not None:
            topics.append({"error_code": Errors.INVALID_TOPIC_EXCEPTION, "name": name, "partitions": []})
        else:
            if may_create:
                missing.append(name)
            topics.append(
                {
                    "error_code": Errors.LEADER_NOT_AVAILABLE if may_create and services.zookeeper else Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "name": name,
                    "is_internal": name in INTERNAL_TOPICS,
                    "partitions": [],
                }
            )
    if missing:
        services.topic_creation.create(missing)
    return topics


def _topic(services: BrokerServices, topic: TopicImage, listener: str, version: int) -> MetadataResponse.Topic.Body:
    image = services.image

    def partitions() -> list[MetadataResponse.Partition.Body]:
        reachable = frozenset(broker_id for broker_id in image.brokers if is_reachable(image, broker_id, listener))
        return [_partition(image, index, partition, reachable, version) for index, partition in sorted(topic.partitions.items())]

    return {
        "error_code": Errors.NONE,
        "name": topic.name,
        "topic_id": topic.topic_id,
        "is_internal": topic.is_internal,
        "partitions": services.partition_lists.of(image, topic, listener, version, partitions),
    }


def _partition(
    image: MetadataImage, index: int, partition: PartitionRegistration, reachable: frozenset[int], version: int
) -> MetadataResponse.Partition.Body:
    replicas, isr, leader = partition.replicas, partition.isr, partition.leader
    error = Errors.NONE
    if leader == NO_LEADER or leader not in reachable:
        # Distinguish two cases: either the partition has no leader, or the leader has no endpoint for the listener that the client is
        # using.
        known = leader != NO_LEADER and (broker := image.brokers.get(leader)) is not None and not broker.fenced
        error = Errors.LISTENER_NOT_FOUND if known and version >= 6 else Errors.LEADER_NOT_AVAILABLE
        leader = NO_LEADER
    offline = () if reachable.issuperset(replicas) else tuple(broker_id for broker_id in replicas if broker_id not in reachable)
    if version == 0 and offline and not error:
        error = Errors.REPLICA_NOT_AVAILABLE
    if version == 0:
        # Omit unreachable replicas, because clients that use version 0 assume that every listed replica is reachable.
        replicas = tuple(broker_id for broker_id in replicas if broker_id in reachable)
        isr = tuple(broker_id for broker_id in isr if broker_id in reachable)
    return {
        "error_code": error,
        "partition_index": index,
        "leader_id": leader,
        "leader_epoch": partition.leader_epoch,
        "replica_nodes": replicas,
        "isr_nodes": isr,
        "offline_replicas": offline,
    }


def is_reachable(image: MetadataImage, broker_id: int, listener: str) -> bool:
    """Whether clients can reach the broker through the given listener."""
    broker = image.brokers.get(broker_id)
    return broker is not None and not broker.fenced and listener in broker.listeners


def error_response(request: MetadataRequest, error: Errors, message: str | None, version: int) -> MetadataResponse.Body:
    """Build a response with the error set on each topic."""
    topics: list[MetadataResponse.Topic.Body] = [
        {"error_code": error, "name": topic.name or "", "topic_id": getattr(topic, "topic_id", None), "partitions": []}
        for topic in request.topics or ()
    ]
    return {"brokers": [], "cluster_id": None, "controller_id": -1, "topics": topics, "error_code": error}
