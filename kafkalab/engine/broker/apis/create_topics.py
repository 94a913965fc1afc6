"""CreateTopics, versions 2 to 7: creates topics.

v3 sends the response before throttling the client. In v4, a partition count or replication factor of -1 selects the cluster default
(KIP-464). v5 is flexible and returns the partition count, the replication factor and the configs (KIP-525). v6 can return
THROTTLING_QUOTA_EXCEEDED (KIP-599). v7 returns the topic id.
"""

import uuid
from collections import Counter
from collections.abc import Mapping
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.config import BrokerConfig, topic_config_view, validate_topic_configs
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import METADATA_TOPIC, METADATA_TOPIC_ID, ZERO_UUID, random_uuid
from kafkalab.engine.common.topic_names import FileNames, collision_key
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.elections import MIN_ISR
from kafkalab.engine.controller.names import validate_topic_name
from kafkalab.engine.controller.new_partitions import automatic_placements, check_partition_count, checked_assignment, partition_record
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, TOO_MANY_RECORDS, Plan
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.metadata_records import CONFIG_TOPIC, ClearElrRecord, ConfigRecord, MetadataRecord, TopicRecord
from kafkalab.engine.telemetry.events import TopicCreationFailed

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateTopicsRequest, CreateTopicsResponse

QUOTA_ERROR_FROM: Final = 6


def authorize(access: Access, request: CreateTopicsRequest) -> None:
    """Require Create on the cluster or on each topic. A topic's configs are returned only if the client also has DescribeConfigs on that
    topic.
    """
    if not access.allows(AclOperation.CREATE, ResourceType.CLUSTER, audit=False):
        access.deny_unauthorized_topics(request, AclOperation.CREATE, message="Authorization failed.")

    def visible(row: CreateTopicsResponse.Topic.Body) -> CreateTopicsResponse.Topic.Body:
        if row["error_code"] or access.allows(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, row["name"], audit=False):
            return row
        hidden: CreateTopicsResponse.Topic.Body = {"num_partitions": -1, "replication_factor": -1, "configs": ()}
        return {**row, **hidden, "topic_config_error_code": Errors.TOPIC_AUTHORIZATION_FAILED}

    access.amend(lambda body: {**body, "topics": [visible(row) for row in body["topics"]]})


def handle(services: ControllerServices, ctx: RequestContext[CreateTopicsResponse.Body], request: CreateTopicsRequest) -> None:
    """Handle the request. Each topic succeeds or fails independently."""

    def respond(body: CreateTopicsResponse.Body) -> None:
        # Report failures only for requests forwarded from clients. If topic auto-creation fails, the broker reports the failure itself and
        # suppresses duplicate reports.
        if ctx.is_forwarded and not request.validate_only:
            _report_failures(services, body)
        ctx.respond(body)

    services.submit(ctx, request, partial(_plan, ctx), error_response, timeout_ms=request.timeout, respond=respond)


def _report_failures(services: ControllerServices, body: CreateTopicsResponse.Body) -> None:
    at_ms = services.clock.wall_ms()
    for row in body["topics"]:
        error = Errors.of(row["error_code"])
        # Do not report NOT_CONTROLLER as a failure, because the broker retries with the next controller.
        if error not in (Errors.NONE, Errors.NOT_CONTROLLER):
            cause = row["error_message"] or ""
            services.sink.emit(TopicCreationFailed(at_ms=at_ms, node_id=services.node_id, topic=row["name"], cause=cause, error=error.name))


def _plan(ctx: RequestContext, controller: QuorumController, request: CreateTopicsRequest) -> Plan[CreateTopicsResponse.Body]:
    default_partitions = controller.config.get_int("num.partitions")
    total = sum(
        len(topic.assignments) or (default_partitions if topic.num_partitions == -1 else max(0, topic.num_partitions))
        for topic in request.topics
    )
    check_partition_count(total)
    counts = Counter(topic.name for topic in request.topics)
    by_collision_key: dict[str, list[str]] = {}
    for existing in controller.image.topics_by_name:
        if (key := collision_key(existing)) is not None:
            by_collision_key.setdefault(key, []).append(existing)
    ignores_case = controller.file_names.ignores_case
    by_lower_case = {existing.lower(): existing for existing in controller.image.topics_by_name} if ignores_case else {}

    rows: list[CreateTopicsResponse.Topic.Body] = []
    records: list[MetadataRecord] = []
    refused_twice: set[str] = set()
    for topic in request.topics:
        try:
            if counts[topic.name] > 1:
                if topic.name in refused_twice:
                    continue
                refused_twice.add(topic.name)
                raise ApiError(Errors.INVALID_REQUEST, "Duplicate topic name.")
            _check_name(controller.image, topic.name, by_collision_key)
            _check_directory_name(controller.file_names, topic.name, by_lower_case)
            topic_records, row = _create_one(controller, topic, default_partitions)
            if ctx.quota is not None:
                ctx.quota.mutate(row["num_partitions"], may_refuse=ctx.version >= QUOTA_ERROR_FROM)
        except ApiError as refusal:
            rows.append(_refused(topic.name, refusal))
        else:
            records += topic_records
            rows.append(row)
            if ignores_case:
                by_lower_case[topic.name.lower()] = topic.name
    if len(records) > RECORDS_PER_REQUEST_MAX:
        raise ApiError(Errors.POLICY_VIOLATION, TOO_MANY_RECORDS)
    return Plan(response={"throttle_time": 0, "topics": rows}, records=() if request.validate_only else records)


def _check_name(image: MetadataImage, name: str, by_collision_key: Mapping[str, list[str]]) -> None:
    if name == METADATA_TOPIC:
        raise ApiError(Errors.INVALID_REQUEST, f"Creation of internal topic {METADATA_TOPIC} is prohibited.")
    validate_topic_name(name)
    if name in image.topics_by_name:
        raise ApiError(Errors.TOPIC_ALREADY_EXISTS, f"Topic '{name}' already exists.")
    if colliding := by_collision_key.get(collision_key(name) or ""):
        raise ApiError(Errors.INVALID_TOPIC_EXCEPTION, f"Topic '{name}' collides with existing topic: {', '.join(sorted(colliding))}")


def _check_directory_name(file_names: FileNames, name: str, by_lower_case: Mapping[str, str]) -> None:
    reason = file_names.reserved(name)
    if reason is None and (other := by_lower_case.get(name.lower())) is not None:
        reason = f"Topic '{name}' differs from '{other}' only by case, and the file system is case-insensitive"
    if reason is not None:
        raise ApiError(Errors.INVALID_TOPIC_EXCEPTION, reason)


def _create_one(
    controller: QuorumController, topic: CreateTopicsRequest.Topic, default_partitions: int
) -> tuple[list[MetadataRecord], CreateTopicsResponse.Topic.Body]:
    configs = {config.name: config.value for config in topic.configs}
    validate_topic_configs(configs, controller.config)
    placements = _placements(controller, topic, default_partitions)
    topic_id = _new_topic_id(controller)
    records: list[MetadataRecord] = [TopicRecord(name=topic.name, topic_id=topic_id)]
    records += [
        ConfigRecord(resource_type=CONFIG_TOPIC, resource_name=topic.name, name=name, value=value)
        for name, value in sorted(configs.items())
    ]
    if MIN_ISR in configs and controller.elections.elr_enabled:
        records.append(ClearElrRecord(topic_name=topic.name))
    records += [partition_record(controller, topic_id, partition_id, replicas) for partition_id, replicas in enumerate(placements)]
    row: CreateTopicsResponse.Topic.Body = {
        "name": topic.name,
        "topic_id": topic_id,
        "error_code": 0,
        "error_message": None,
        "num_partitions": len(placements),
        "replication_factor": len(placements[0]),
        "configs": _described_configs(controller.config, {name: value for name, value in configs.items() if value is not None}),
    }
    return records, row


def _described_configs(config: BrokerConfig, configs: Mapping[str, str]) -> list[CreateTopicsResponse.Config.Body]:
    entries = topic_config_view(config, configs)
    return [
        {
            "name": entry.name,
            "value": None if entry.is_sensitive else entry.value,
            "read_only": entry.is_read_only,
            "config_source": int(entry.source),
            "is_sensitive": entry.is_sensitive,
        }
        for entry in entries
    ]


def _placements(controller: QuorumController, topic: CreateTopicsRequest.Topic, default_partitions: int) -> list[tuple[int, ...]]:
    if topic.assignments:
        return _manual_placements(controller, topic)
    if topic.replication_factor < -1 or topic.replication_factor == 0:
        raise ApiError(Errors.INVALID_REPLICATION_FACTOR, "Replication factor must be larger than 0, or -1 to use the default value.")
    if topic.num_partitions < -1 or topic.num_partitions == 0:
        raise ApiError(Errors.INVALID_PARTITIONS, "Number of partitions was set to an invalid non-positive value.")
    partitions = default_partitions if topic.num_partitions == -1 else topic.num_partitions
    replication_factor = topic.replication_factor
    if replication_factor == -1:
        replication_factor = controller.config.get_int("default.replication.factor")
    try:
        return automatic_placements(controller, partitions, replication_factor)
    except ApiError as refusal:
        # Kafka uses this message prefix when creating topics, but not when adding partitions.
        raise ApiError(refusal.error, f"Unable to replicate the partition {replication_factor} time(s): {refusal.message}") from None


def _manual_placements(controller: QuorumController, topic: CreateTopicsRequest.Topic) -> list[tuple[int, ...]]:
    for given, what in ((topic.replication_factor, "replication factor"), (topic.num_partitions, "numPartitions")):
        if given != -1:
            raise ApiError(Errors.INVALID_REQUEST, f"A manual partition assignment was specified, but {what} was not set to -1.")
    placements: dict[int, tuple[int, ...]] = {}
    replication_factor: int | None = None
    for assignment in topic.assignments:
        partition_id = assignment.partition_index
        if partition_id in placements:
            raise ApiError(Errors.INVALID_REPLICA_ASSIGNMENT, f"Found multiple manual partition assignments for partition {partition_id}")
        placements[partition_id] = checked_assignment(controller, partition_id, assignment.broker_ids, replication_factor)
        replication_factor = len(assignment.broker_ids)
    if set(placements) != set(range(len(placements))):
        raise ApiError(Errors.INVALID_REPLICA_ASSIGNMENT, "partitions should be a consecutive 0-based integer sequence")
    return [placements[partition_id] for partition_id in range(len(placements))]


def _new_topic_id(controller: QuorumController) -> uuid.UUID:
    while (topic_id := random_uuid(controller.rng)) in controller.image.topics_by_id or topic_id in (ZERO_UUID, METADATA_TOPIC_ID):
        continue
    return topic_id


def error_response(request: CreateTopicsRequest, error: Errors, message: str | None, version: int) -> CreateTopicsResponse.Body:
    """Build a response with the error set on each topic."""
    return {"throttle_time": 0, "topics": [_refused(topic.name, ApiError(error, message)) for topic in request.topics]}


def _refused(name: str, refusal: ApiError) -> CreateTopicsResponse.Topic.Body:
    return {"name": name, "topic_id": None, "error_code": int(refusal.error), "error_message": refusal.message, "configs": ()}
