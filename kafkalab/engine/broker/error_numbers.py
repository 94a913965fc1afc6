"""Collects the details needed to explain an error response: the request's parameters and the broker's state at that time.

This module only reads state. ``analysis/error_catalog.py`` turns the details into text.
"""

from typing import Any, Final

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.response_errors import FoundError
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.broker.topic_creation import REPLICATION_FACTOR_CONFIGS
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TRANSACTIONS_TOPIC
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.requests import TEXT_KEPT_MAX, Number

Numbers = dict[str, Number]

_GROUP_KEY: Final = 0
_TRANSACTION_KEY: Final = 1
_REQUEST_FIELDS: Final = {
    "acks": "acks",
    "timeout": "timeout_ms",
    "session_timeout": "session_timeout_ms",
    "transaction_timeout": "transaction_timeout_ms",
    "generation_id": "sent_generation",
    "generation_id_or_member_epoch": "sent_generation",
    "member_epoch": "sent_generation",
    "producer_epoch": "sent_producer_epoch",
}
"""The request fields that help explain an error, each mapped to its key in the error details."""


def explain(services: BrokerServices, ctx: RequestContext, found: FoundError) -> tuple[str, Numbers]:
    """Return the resource that an error refers to, along with details about the cause."""
    request = ctx.request
    numbers: Numbers = {name: value for field, name in _REQUEST_FIELDS.items() if isinstance(value := getattr(request, field, None), int)}
    name = found.name or services.image.topic_name(found.topic_id) or ""
    group_id, transactional_id = getattr(request, "group_id", ""), getattr(request, "transactional_id", "")
    if ctx.api_key == ApiKey.FIND_COORDINATOR:
        name = name or getattr(request, "key", "")
        group_id = name if request.key_type == _GROUP_KEY else ""
        transactional_id = name if request.key_type == _TRANSACTION_KEY else ""
    elif ctx.api_key == ApiKey.OFFSET_FETCH and found.partition < 0:
        group_id = group_id or name
    elif ctx.api_key == ApiKey.METADATA:
        numbers["broker_creates_topics"] = str(services.config.get_boolean("auto.create.topics.enable")).lower()
        numbers["client_creates_topics"] = str(request.allow_auto_topic_creation).lower()
    if transactional_id:
        numbers |= _transaction_details(services, transactional_id)
    # Skip the group details for AddOffsetsToTxn. That request contains a group id, but is sent to the transaction coordinator.
    if group_id and ctx.api_key != ApiKey.ADD_OFFSETS_TO_TXN:
        numbers |= _group_details(services, group_id, request)
    if found.partition < 0 or not name:
        return name or group_id or transactional_id or "", numbers
    numbers |= _partition_details(services, name, found.partition) | _partition_request_details(ctx, name, found)
    return f"{name}-{found.partition}", numbers


def _partition_details(services: BrokerServices, name: str, index: int) -> Numbers:
    topic = services.image.topic(name)
    if topic is None:
        return {}
    numbers: Numbers = {"topic": name, "partitions": len(topic.partitions)}
    registered = services.image.partition(name, index)
    if registered is not None:
        numbers |= {"leader_epoch": registered.leader_epoch, "replicas": registered.replicas}
        if registered.leader >= 0:
            numbers["own_leader" if registered.leader == services.node_id else "leader"] = registered.leader
    hosted = services.replica_manager.partition((name, index))
    if hosted is None:
        return numbers
    log = hosted.log
    numbers |= {
        "log_start_offset": log.log_start_offset,
        "log_end_offset": log.log_end_offset,
        "high_watermark": hosted.high_watermark,
        "max_message_bytes": log.config.max_message_bytes,
        "segment_bytes": log.config.segment_bytes,
    }
    if hosted.is_leader:
        isr = hosted.isr
        numbers |= {"isr": isr.committed, "in_sync": len(isr.committed), "min_insync_replicas": log.config.min_insync_replicas}
        behind = tuple(
            replica_id
            for replica_id, remote in isr.remotes.items()
            if replica_id in isr.maximal and remote.log_end_offset < log.log_end_offset
        )
        if behind:
            numbers["awaited"] = behind
    return numbers


def _partition_request_details(ctx: RequestContext, name: str, found: FoundError) -> Numbers:
    if ctx.api_key == ApiKey.FETCH:
        # An incremental Fetch request may omit the partition, so look it up in the fetch session.
        for item in ctx.connection.stats.reads:
            if item.key == (name, found.partition):
                return {"fetch_offset": item.fetch_offset, "sent_leader_epoch": item.current_leader_epoch}
    elif ctx.api_key == ApiKey.PRODUCE:
        for topic in ctx.request.topic_data:
            if getattr(topic, "name", "") == name or (found.topic_id is not None and topic.topic_id == found.topic_id):
                for part in topic.partition_data:
                    if part.index == found.partition:
                        return {"batch_bytes": len(part.records or b"")}
    return {}


def _coordinator_details(services: BrokerServices, topic: str, index: int) -> Numbers:
    registered = services.image.partition(topic, index)
    if registered is None:
        return _missing_coordinator_topic(services, topic)
    numbers: Numbers = {"coordinator_partition": f"{topic}-{index}", "coordinator_isr": registered.isr}
    if awaited := _partition_details(services, topic, index).get("awaited"):
        numbers["coordinator_awaited"] = awaited
    return numbers | ({"coordinator": registered.leader} if registered.leader >= 0 else {})


def _missing_coordinator_topic(services: BrokerServices, topic: str) -> Numbers:
    setting = REPLICATION_FACTOR_CONFIGS[topic]
    factor, brokers = services.config.get_int(setting), len(services.image.brokers)
    if factor > brokers:
        return {"coordinator_topic": topic, "factor_setting": setting, "factor": factor, "registered_brokers": brokers}
    return {"coordinator_topic_exists": 0, "coordinator_topic": topic, "brokers": sum(1 for _ in services.image.alive_brokers())}


def _group_details(services: BrokerServices, group_id: str, request: Any) -> Numbers:
    index = services.group_coordinator.partition_for(group_id)
    numbers = _coordinator_details(services, OFFSETS_TOPIC, index)
    numbers["group"] = group_id[:TEXT_KEPT_MAX]
    if hasattr(request, "protocols"):
        numbers["sent_assignors"] = ", ".join(protocol.name for protocol in request.protocols)[:TEXT_KEPT_MAX]
        numbers["min_session_timeout_ms"] = services.config.get_int("group.min.session.timeout.ms")
        numbers["max_session_timeout_ms"] = services.config.get_int("group.max.session.timeout.ms")
    shard = services.group_coordinator.runtime.shards.get(index)
    group = None if shard is None else shard.all_groups.get(group_id)
    if group is None:
        return numbers
    numbers["members"] = len(group.members)
    if isinstance(group, ClassicGroup):
        numbers["generation"] = group.generation
        if group.protocol:
            numbers["assignor"] = group.protocol[:TEXT_KEPT_MAX]
    elif (member := group.members.get(getattr(request, "member_id", ""))) is not None:
        numbers["generation"] = member.epoch
    return numbers


def _transaction_details(services: BrokerServices, transactional_id: str) -> Numbers:
    numbers = _coordinator_details(services, TRANSACTIONS_TOPIC, services.transactions.partition_for(transactional_id))
    numbers["max_transaction_timeout_ms"] = services.config.get_int("transaction.max.timeout.ms")
    described = services.transactions.describe(transactional_id)
    return numbers | {name: described[name] for name in ("transaction_state", "producer_epoch") if name in described}
