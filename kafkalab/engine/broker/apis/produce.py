"""Produce, versions 3 to 13: appends one record batch to each partition in the request.

v3 requires batches with magic 2. v4 can return KAFKA_STORAGE_ERROR. v5 returns the log start offset. v6 has the same fields as v5. v7
allows zstd. v8 returns an error message and the invalid records. v9 is flexible. v10 returns the current leader if it is another broker
(KIP-951). v11 can return TRANSACTION_ABORTABLE, and from v12 on this request adds partitions to the transaction (both KIP-890). v13 uses
topic ids (KIP-516).

Versions 0 to 2 use legacy message sets, which are converted to record batches. The broker accepts these versions only when it emulates a
release before 4.0. However, it advertises them for every release, because librdkafka requires them to be listed.
"""

import struct
import uuid
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.transaction_verifier import PartitionErrors, Writer
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.record.message_sets import PRODUCE_BATCHES_FROM, ConversionBudget, up_convert
from kafkalab.engine.replica.delayed_produce import ProduceResult
from kafkalab.engine.replica.leader_hints import LeaderHints
from kafkalab.engine.telemetry.levels import WRITES_REPORTED_MAX

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ProduceRequest, ProduceResponse
    from kafkalab.engine.replica.hosted import PartitionKey

AskedTopic = tuple[Any, Sequence["ProduceRequest.PartitionData"]]
"""A (topic, partitions) pair from the request. The topic is a name or an id, depending on the request version."""

ZSTD_FROM: Final = 7
LEADER_HINTS_FROM: Final = 10
TRANSACTION_ABORTABLE_FROM: Final = 11
ADDS_PARTITIONS_FROM: Final = 12
TOPIC_IDS_FROM: Final = 13
ADMIN_CLIENT_ID: Final = "__admin_client"
"""As in Kafka, only clients with this client id may write to internal topics."""

# Byte offsets and attribute flags in the record batch header.
_BATCH_HEADER_BYTES: Final = 61
_ATTRIBUTES_LOW: Final = 22
_PRODUCER_ID_AND_EPOCH: Final = struct.Struct(">qh").unpack_from
_PRODUCER: Final = struct.Struct(">qhi").unpack_from
_PRODUCER_ID_AT: Final = 43
_CODEC_MASK: Final = 7
_ZSTD: Final = 4
_TRANSACTIONAL: Final = 16

_ACKS: Final = (-1, 0, 1)
_NOT_LEADING: Final = frozenset({Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID, Errors.NOT_LEADER_OR_FOLLOWER})
_COORDINATOR_UNAVAILABLE: Final = frozenset(
    {Errors.NETWORK_EXCEPTION, Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_COORDINATOR}
)


def authorize(access: Access, request: ProduceRequest) -> None:
    """Require Write on each topic and on the transactional id, if any."""
    if request.transactional_id is not None and not access.allows(
        AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactional_id
    ):
        # Do not raise ApiError here: that would send a response to an acks=0 request.
        access.refuse(request, "topic_data", list(request.topic_data), Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
    access.sift(request, "topic_data", AclOperation.WRITE, ResourceType.TOPIC, access.topic_name)


def handle(services: BrokerServices, ctx: RequestContext, request: ProduceRequest) -> None:
    """Append the batches, and respond once the request's ``acks`` setting is satisfied."""
    acks = request.acks
    transactional_id = request.transactional_id
    version = ctx.version
    stats = ctx.connection.stats
    stats.acks = acks
    topics: list[AskedTopic] = []
    names: dict[Any, str | None] = {}
    entries: dict[PartitionKey, bytes] = {}
    refused: dict[tuple[Any, int], ProduceResult] = {}
    count = 0
    budget = ConversionBudget() if version < PRODUCE_BATCHES_FROM else None
    for topic in request.topic_data:
        if version < TOPIC_IDS_FROM:
            name: str | None = topic.name
            asked: str | uuid.UUID | None = name
        else:
            asked = topic.topic_id
            image = services.image.topic_by_id(topic.topic_id)
            name = None if image is None else image.name
        if not topic.partition_data:
            continue
        topics.append((asked, topic.partition_data))
        names[asked] = name
        if name is not None and name not in stats.writes and len(stats.writes) < WRITES_REPORTED_MAX:
            stats.writes[name] = None
        for part in topic.partition_data:
            count += 1
            records = part.records
            if budget is not None:
                try:
                    records = up_convert(records or b"", budget)
                except ApiError as error:
                    refused[asked, part.index] = ProduceResult(error.error, message=error.message)
                    continue
            refusal = _refusal(name, records, version, ctx.client_id, transactional_id)
            if refusal is None and acks not in _ACKS:
                is_known = services.image.partition(name or "", part.index) is not None
                refusal = ProduceResult(Errors.INVALID_REQUIRED_ACKS if is_known else Errors.UNKNOWN_TOPIC_OR_PARTITION)
            if refusal is None:
                assert name is not None and records is not None, "both are refused"
                stats.producer_id, stats.producer_epoch = _PRODUCER_ID_AND_EPOCH(records, _PRODUCER_ID_AT)
                entries[name, part.index] = records
            else:
                refused[asked, part.index] = refusal
    if transactional_id is not None:
        _append_verified(services, ctx, request, topics, names, entries, refused)
        return
    if count == len(entries) and len(topics) == len(names):
        respond = partial(_respond, services, ctx, acks, topics)
    else:
        respond = partial(_respond_merged, services, ctx, acks, topics, names, entries, refused)
    ctx.appended = []
    services.replica_manager.appender.append(
        entries.items(), acks, request.timeout, respond, ctx.client_id, None, ctx.appended, ctx.connection.identity.application
    )


def _refusal(name: str | None, records: bytes | None, version: int, client_id: str, transactional_id: str | None) -> ProduceResult | None:
    """Validate a batch as far as possible without accessing the log. Return an error result, or None if the batch is valid."""
    if name is None:
        return ProduceResult(Errors.UNKNOWN_TOPIC_ID)
    if records is None or len(records) < _BATCH_HEADER_BYTES:
        return ProduceResult(
            Errors.INVALID_RECORD, message=f"Produce requests with version {version} must have exactly one record batch per partition"
        )
    attributes = records[_ATTRIBUTES_LOW]
    if attributes & _CODEC_MASK == _ZSTD and version < ZSTD_FROM:
        return ProduceResult(
            Errors.UNSUPPORTED_COMPRESSION_TYPE,
            message=f"Produce requests with version {version} are not allowed to use ZStandard compression",
        )
    if attributes & _TRANSACTIONAL and transactional_id is None:
        return ProduceResult(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
    if name in INTERNAL_TOPICS and client_id != ADMIN_CLIENT_ID:
        return ProduceResult(Errors.INVALID_TOPIC_EXCEPTION, message=f"Cannot append to internal topic {name}")
    return None


def _append_verified(
    services: BrokerServices,
    ctx: RequestContext,
    request: ProduceRequest,
    topics: list[AskedTopic],
    names: Mapping[Any, str | None],
    entries: dict[PartitionKey, bytes],
    refused: dict[tuple[Any, int], ProduceResult],
) -> None:
    """Append a transactional producer's batches after verifying that the partitions are part of its transaction.

    :raises ApiError: INVALID_PRODUCER_ID_MAPPING if the batches come from more than one producer.
    """
    version = ctx.version
    producers: set[tuple[int, int]] = set()
    first_sequences: dict[PartitionKey, int] = {}
    for key, records in entries.items():
        producer_id, epoch, sequence = _PRODUCER(records, _PRODUCER_ID_AT)
        if records[_ATTRIBUTES_LOW] & _TRANSACTIONAL and producer_id >= 0:
            producers.add((producer_id, epoch))
            first_sequences[key] = sequence
    if len(producers) > 1:
        raise ApiError(Errors.INVALID_PRODUCER_ID_MAPPING, "Transactional records contained more than one producer ID")
    adds_partitions = version >= ADDS_PARTITIONS_FROM

    def verified(errors: PartitionErrors) -> None:
        for asked, name in names.items():
            for key, error in errors.items():
                if key[0] == name:
                    refused[asked, key[1]] = _verification_error(error, adds_partitions=adds_partitions)
                    del entries[key]
        respond = partial(_respond_merged, services, ctx, request.acks, topics, names, entries, refused)
        ctx.appended = []
        services.replica_manager.appender.append(
            entries.items(), request.acks, request.timeout, respond, ctx.client_id, None, ctx.appended, ctx.connection.identity.application
        )

    if not producers:
        verified({})
        return
    assert request.transactional_id is not None, "only transactional requests are verified"
    writer = Writer(request.transactional_id, *producers.pop(), adds_partitions, version >= TRANSACTION_ABORTABLE_FROM)
    services.verifier.verify(writer, first_sequences, verified)


def _verification_error(error: Errors, *, adds_partitions: bool) -> ProduceResult:
    """Build the error result for a partition that failed transaction verification."""
    if error is Errors.INVALID_TXN_STATE:
        return ProduceResult(error, message="Partition was not added to the transaction")
    if error in _COORDINATOR_UNAVAILABLE or (error is Errors.CONCURRENT_TRANSACTIONS and not adds_partitions):
        # Older clients do not retry coordinator errors correctly. Return NOT_ENOUGH_REPLICAS instead, which makes them retry without a
        # metadata refresh.
        return ProduceResult(
            Errors.NOT_ENOUGH_REPLICAS,
            message=f"Unable to verify the partition has been added to the transaction. Underlying error: {error.name}",
        )
    return ProduceResult(error)


def _respond_merged(
    services: BrokerServices,
    ctx: RequestContext,
    acks: int,
    topics: list[AskedTopic],
    names: Mapping[Any, str | None],
    entries: Iterable[PartitionKey],
    refused: Mapping[tuple[Any, int], ProduceResult],
    appended: list[ProduceResult],
) -> None:
    """Respond to a Produce request that lists a topic twice or contains rejected batches. Each partition gets exactly one result.

    As in Kafka, if the request has several batches for a partition, only the last valid batch is appended. If any batch for that partition
    was rejected, the result contains that batch's error.
    """
    merged: dict[Any, dict[int, ProduceRequest.PartitionData]] = {}
    for asked, parts in topics:
        merged.setdefault(asked, {}).update((part.index, part) for part in parts)
    by_partition = dict(zip(entries, appended, strict=True))
    results = [refused.get((asked, index)) or by_partition[names[asked] or "", index] for asked, parts in merged.items() for index in parts]
    _respond(services, ctx, acks, [(asked, list(parts.values())) for asked, parts in merged.items()], results)


def _respond(
    services: BrokerServices, ctx: RequestContext[ProduceResponse.Body], acks: int, topics: list[AskedTopic], results: list[ProduceResult]
) -> None:
    """Send the response. ``results`` holds the per-partition results in request order."""
    if acks == 0:
        _complete_without_response(ctx, topics, results)
        return
    version = ctx.version
    stats = ctx.connection.stats
    hints: LeaderHints | None = None
    responses: list[ProduceResponse.Response.Body] = []
    position = 0
    for asked, wanted in topics:
        parts = []
        for part in wanted:
            result = results[position]
            position += 1
            answer: ProduceResponse.PartitionResponse.Body = {
                "index": part.index,
                "error_code": int(result.error),
                "base_offset": result.base_offset,
                "log_append_time": result.append_time_ms,
                "log_start_offset": result.log_start_offset,
            }
            if not result.error:
                # Count only the batches that were accepted, because a client may resend a rejected batch any number of times.
                stats.produced_bytes += len(part.records or b"")
            else:
                stats.last_error = Errors(result.error).name
                answer["error_message"] = result.message
                if result.error in _NOT_LEADING and result.batch is None and services.on_turned_away is not None:
                    services.on_turned_away(asked, part.index, part.records or b"")
                if result.record_errors:
                    answer["record_errors"] = [
                        {"batch_index": index, "batch_index_error_message": sentence} for index, sentence in result.record_errors
                    ]
                if result.error == Errors.NOT_LEADER_OR_FOLLOWER and version >= LEADER_HINTS_FROM:
                    if hints is None:
                        hints = LeaderHints(services.image, ctx.connection.listener_name, ctx.connection.relayed_addresses)
                    name = asked if version < TOPIC_IDS_FROM else services.image.topic_name(asked)
                    answer["current_leader"] = hints.leader_of(name or "", part.index)
            parts.append(answer)
        responses.append(
            {"name": asked, "partition_responses": parts} if version < TOPIC_IDS_FROM else {"topic_id": asked, "partition_responses": parts}
        )
    if hints is None:
        ctx.respond({"responses": responses})
    else:
        ctx.respond({"responses": responses, "node_endpoints": hints.endpoints()})


def _complete_without_response(ctx: RequestContext, topics: list[AskedTopic], results: list[ProduceResult]) -> None:
    """Complete an acks=0 request without sending a response. As in Kafka, the connection is closed if there was an error."""
    failed = [result for result in results if result.error]
    if not failed:
        ctx.connection.stats.produced_bytes += sum(len(part.records or b"") for _, parts in topics for part in parts)
        ctx.respond_none()
        return
    error = Errors(failed[0].error)
    ctx.connection.stats.last_error = error.name
    ctx.close("produce_without_acks_failed", f"{len(failed)} of {len(results)} partitions of a produce request with acks=0: {error.name}")


def error_response(request: ProduceRequest, error: Errors, message: str | None, version: int) -> ProduceResponse.Body:
    """Build a response with the same error for every partition."""
    return {
        "responses": [
            {
                "name": getattr(topic, "name", ""),
                "topic_id": getattr(topic, "topic_id", None),
                "partition_responses": [
                    {"index": part.index, "error_code": int(error), "base_offset": -1, "log_append_time": -1, "error_message": message}
                    for part in topic.partition_data
                ],
            }
            for topic in request.topic_data
        ]
    }
