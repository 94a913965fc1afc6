"""Summarizes a captured request, its response and its latency breakdown as text."""

from collections.abc import Callable, Iterable, Sequence
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any, Final, Literal

from kafkalab.analysis.error_catalog import is_normal_for
from kafkalab.analysis.requests.partitions import PartitionFacts, name_of_topic, partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.common.texts import one_line, translatable
from kafkalab.engine.broker.response_errors import FoundError, find_errors
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.embedded import assigned_partitions
from kafkalab.engine.protocol.apis import API_SPECS, PUSHED, ApiKey, ApiRole
from kafkalab.engine.telemetry.ring import ClosingCause, Delivery
from kafkalab.engine.telemetry.rule_wording import applied_words
from kafkalab.engine.telemetry.rules import Effect
from kafkalab.engine.telemetry.voice import Voice

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AlterConfigsRequest,
        ConsumerGroupHeartbeatRequest,
        ConsumerGroupHeartbeatResponse,
        EndTxnResponse,
        FetchRequest,
        FetchResponse,
        IncrementalAlterConfigsRequest,
        InitProducerIdResponse,
        JoinGroupRequest,
        JoinGroupResponse,
        LeaderAndIsrRequest,
        LeaveGroupRequest,
        ListOffsetsRequest,
        ListOffsetsResponse,
        MetadataRequest,
        MetadataResponse,
        OffsetCommitRequest,
        OffsetFetchResponse,
        ProduceRequest,
        ProduceResponse,
        ShareAcknowledgeRequest,
        ShareFetchRequest,
        ShareFetchResponse,
        ShareGroupHeartbeatRequest,
        ShareGroupHeartbeatResponse,
        StopReplicaRequest,
        StreamsGroupHeartbeatRequest,
        StreamsGroupHeartbeatResponse,
        TxnOffsetCommitRequest,
        UpdateMetadataRequest,
    )

ITEMS_NAMED_MAX: Final = 3
SHOWN_FROM_MS: Final = 0.05
_ACKNOWLEDGEMENTS: Final = {kind.value: kind.name.lower() for kind in AcknowledgeType}
LISTED_OFFSETS: Final = {
    -1: translatable("latest"),
    -2: translatable("earliest"),
    -3: translatable("highest timestamp"),
    -4: translatable("earliest local"),
    -5: translatable("latest tiered"),
}
"""The special timestamp values in ListOffsets requests."""
_CAUSES: Final = {
    ClosingCause.CLIENT: translatable("closed by the client"),
    ClosingCause.RULE: translatable("closed by a rule"),
    ClosingCause.IDLE: translatable("closed after connections.max.idle.ms"),
    ClosingCause.REFUSED: translatable("rejected by the broker"),
    ClosingCause.BROKER: translatable("closed by the broker"),
    ClosingCause.KILLED: translatable("the node was killed"),
    ClosingCause.STOPPED: translatable("the node was stopped"),
    ClosingCause.CRASHED: translatable("the node crashed"),
}
_SILENCING: Final = (Effect.DROP_REQUEST, Effect.DROP_RESPONSE, Effect.CLOSE)

Tone = Literal["plain", "quiet", "warning", "error"]


def asked(row: Row, say: Voice) -> str:
    """Summarize the request: ``payments-1, 1 record``."""
    if row.kind != "request":
        return say.tr("opened from {address}").format(address=row.connection.address) if row.kind == "opened" else _cause(row, say)
    if row.is_zookeeper:
        parts = _zookeeper_words(row, say, is_response=False)
        return _format_list(parts, say) if row.api == "zk.multi" else ", ".join(filter(None, (_format_list(row.paths, say), *parts)))
    if row.api_key == ApiKey.SASL_AUTHENTICATE:
        return say.tr("authentication data (not captured)")
    if (request := row.decoded_request) is None:
        return say.tr("cannot be decoded (only the header was captured)")
    subject = _format_list([*filter(None, [row.transactional_id]), *row.groups], say)
    words = _ASKED[row.api_key](row, request, say) if row.api_key in _ASKED else _format_list(row.topics, say)
    return ": ".join(filter(None, (subject, words)))


def answered(row: Row, say: Voice) -> str:
    """Summarize the response, for example ``offset 5825``. If the response was not delivered, append the reason."""
    if row.kind == "opened":
        return f"{row.connection.listener}, {row.connection.principal}"
    if row.kind == "closed":
        after = say.tr("{duration} after its last request").format(duration=duration(row.latency_ms, say))
        return row.detail or after
    words = ""
    if row.is_zookeeper and row.response_size:
        words = row.error or ", ".join(_zookeeper_words(row, say, is_response=True)) or say.tr("ok")
    elif (response := row.decoded_response) is not None:
        if row.error_code:
            words = _format_list([_error(row, found) for found in errors_of(row)], say)
        else:
            words = _ANSWERED[row.api_key](row, response, say) if row.api_key in _ANSWERED else ""
        words = words or say.tr("ok")
        if throttle_ms := getattr(response, "throttle_time", 0):
            words += "; " + say.tr("throttled for {duration}").format(duration=duration(throttle_ms, say))
    elif row.response_size:
        words = row.error or say.size(row.response_size)
    return "; ".join(filter(None, (words, *fate(row, say))))


def fate(row: Row, say: Voice) -> list[str]:
    """Describe what a fault rule did to a request, and why the response was not delivered. Return an empty list for an ordinary request."""
    rule = row.rule
    words = [] if rule is None else [applied_words(rule, say)]
    if row.is_delivered or (rule is not None and (rule.effect in _SILENCING or (row.delivery is Delivery.WAITING and not row.cause))):
        return words
    return [*words, _undelivered(row, say)]


def time_spent(row: Row, say: Voice) -> list[tuple[str, float]]:
    """Return the measurable components of a request's latency as (name, duration) pairs, in order."""
    if row.kind != "request":
        return []
    timing = row.timing
    is_produce = row.api_key == ApiKey.PRODUCE
    if is_produce:
        waiting = say.tr("transaction check and replication") if row.transactional_id else say.tr("replication")
    elif row.is_zookeeper:
        waiting = say.tr("waiting for the ensemble")
    elif row.role is ApiRole.READ:
        waiting = say.tr("waiting for records")
    elif row.api_key in (ApiKey.JOIN_GROUP, ApiKey.SYNC_GROUP):
        waiting = say.tr("waiting for the group")
    else:
        waiting = say.tr("waiting for the controller") if API_SPECS[row.api_key].forwarded else say.tr("waiting for other nodes")
    parts = [
        (say.tr("queued behind earlier requests"), timing.behind_ms),
        (say.tr("throttled"), timing.throttled_ms),
        (say.tr("held by a rule"), timing.rule_ms),
        (say.tr("append") if is_produce else say.tr("handling"), timing.handling_ms),
        (waiting, timing.waiting_ms),
    ]
    return [(name, spent_ms) for name, spent_ms in parts if spent_ms >= SHOWN_FROM_MS]


def tone_of(row: Row) -> Tone:
    """Return the display severity for a captured request or connection event."""
    if row.kind != "request":
        return "warning" if row.cause in (ClosingCause.RULE, ClosingCause.REFUSED, ClosingCause.KILLED, ClosingCause.CRASHED) else "quiet"
    if row.error_code and not is_normal_for(row.api, row.error):
        return "error"
    # Do not flag a fetch that the client abandoned, because a consumer normally abandons its last fetch when it closes.
    is_left_behind = row.role is ApiRole.READ and row.cause is ClosingCause.CLIENT
    if row.rule is not None or (row.delivery in (Delivery.LOST, Delivery.UNANSWERED, Delivery.SENDING) and not is_left_behind):
        return "warning"
    return "quiet" if row.is_idle else "plain"


def line_of(row: Row) -> str:
    """Format a captured request or connection event as one line of untranslated text."""
    say = Voice()
    time = datetime.fromtimestamp(row.at_ms / 1000, UTC).astimezone().time().isoformat("milliseconds")
    what, latency = (row.title, f" ({row.latency_ms:.1f} ms)") if row.api else ("connection", "")
    return one_line(f"{time} {row.client_id or '-'} -> {row.node_id} {what}: {asked(row, say) or '-'} => {answered(row, say)}{latency}")


def errors_of(row: Row) -> list[FoundError]:
    """Return the first few errors in a captured response."""
    message = row.message(is_response=True) if row.error_code else None
    return [] if message is None or message.decoded is None else find_errors(row.api_key, message.version, message.decoded)


def duration(value_ms: float, say: Voice) -> str:
    """Format a duration, with one decimal place if it is short."""
    return f"{value_ms:.1f} ms" if value_ms < 10 else say.span(value_ms)


def _zookeeper_words(row: Row, say: Voice, *, is_response: bool) -> list[str]:
    message = row.zookeeper_message(is_response=is_response)
    return [] if message is None else message.words(say)


def _cause(row: Row, say: Voice) -> str:
    if row.is_zookeeper and row.cause in (ClosingCause.BROKER, ClosingCause.REFUSED):
        return say.tr("closed by the server")
    if row.cause is ClosingCause.RULE and row.rule is not None:
        return say.tr("closed by rule {id}").format(id=row.rule.rule_id)
    return say.tr(_CAUSES[row.cause])


def _undelivered(row: Row, say: Voice) -> str:
    match row.delivery:
        case Delivery.QUEUED:
            return say.tr("queued behind an earlier request")
        case Delivery.WAITING:
            return say.tr("not delivered: {cause}").format(cause=_cause(row, say)) if row.cause else say.tr("no response yet")
        case Delivery.SENDING:
            return say.tr("not delivered yet")
        case Delivery.NOT_EXPECTED:
            return say.tr("no response is sent with acks=0") if row.api_key == ApiKey.PRODUCE else say.tr("ok")
        case Delivery.LOST:
            return say.tr("not delivered: {cause}").format(cause=_cause(row, say))
    if row.cause is ClosingCause.RULE and row.rule is None:
        return say.tr("not processed because a rule blocked the connection")
    return say.tr("no response: {cause}").format(cause=_cause(row, say))


def _format_list(items: Iterable[str], say: Voice) -> str:
    every = list(dict.fromkeys(items))
    named = ", ".join(every[:ITEMS_NAMED_MAX])
    more = len(every) - ITEMS_NAMED_MAX
    return named if more <= 0 else say.tr("{names} and {count} more").format(names=named, count=say.number(more))


def _error(row: Row, found: FoundError) -> str:
    name = found.name or ("" if found.topic_id is None else row.topic_name(found.topic_id))
    subject = f"{name}-{found.partition}" if name and found.partition >= 0 else name
    words = Errors.name_of(found.code) + (f" ({subject})" if subject else "")
    return f"{words}: {found.message}" if found.message.strip("*") else words


def _records(partitions: Sequence[PartitionFacts], say: Voice) -> str:
    count = sum(part.record_count for part in partitions)
    if any(part.is_cut for part in partitions):
        return say.tr("more than {count} records").format(count=say.number(count))
    return say.trn("{n} record", "{n} records", count)


def _generation(generation: int, say: Voice) -> str:
    return say.tr("generation {generation}").format(generation=generation)


def _assigned(pairs: Iterable[tuple[str, int]], say: Voice) -> str:
    names = _format_list((f"{topic}-{partition}" for topic, partition in pairs), say)
    return say.tr("assigned {partitions}").format(partitions=names) if names else say.tr("assigned no partitions")


# --- requests ------------------------------------------------------------------------------------


def _request_produce(row: Row, request: ProduceRequest, say: Voice) -> str:
    partitions = partitions_of(row)
    return f"{_format_list(map(str, partitions), say)}, {_records(partitions, say)}"


def _request_fetch(row: Row, request: FetchRequest, say: Voice) -> str:
    text = say.tr("{partition} from offset {offset}")
    known = [text.format(partition=part, offset=say.number(part.asked_offset)) for part in partitions_of(row) if part.asked_offset >= 0]
    if request.session_id and request.session_epoch < 0 and not known:
        return say.tr("closes its fetch session")
    return _format_list(known, say) or (say.tr("partitions in the fetch session") if request.session_epoch > 0 else "")


def _request_list_offsets(row: Row, request: ListOffsetsRequest, say: Voice) -> str:
    def place(timestamp: int) -> str:
        return say.tr(LISTED_OFFSETS[timestamp]) if timestamp in LISTED_OFFSETS else say.tr("timestamp {time}").format(time=timestamp)

    return _format_list((f"{part}: {place(part.asked_offset)}" for part in partitions_of(row)), say)


def _request_commit(row: Row, request: OffsetCommitRequest | TxnOffsetCommitRequest, say: Voice) -> str:
    return _format_list((f"{part} → {say.number(part.asked_offset)}" for part in partitions_of(row)), say)


def _request_metadata(row: Row, request: MetadataRequest, say: Voice) -> str:
    is_for_all = request.topics is None or (row.version == 0 and not request.topics)
    return say.tr("all topics") if is_for_all else _format_list(row.topics, say) or say.tr("brokers only")


def _request_join(row: Row, request: JoinGroupRequest, say: Voice) -> str:
    words = say.tr("joins and subscribes to {topics}").format(topics=_format_list(row.topics, say) or request.protocol_type)
    return f"{words} ({request.reason})" if request.reason else words


def _request_leave(row: Row, request: LeaveGroupRequest, say: Voice) -> str:
    reasons = _format_list((member.reason for member in request.members if member.reason), say)
    return say.tr("leaves the group") + (f" ({reasons})" if reasons else "")


def _request_member_heartbeat(
    row: Row, request: ConsumerGroupHeartbeatRequest | ShareGroupHeartbeatRequest | StreamsGroupHeartbeatRequest, say: Voice
) -> str:
    if request.member_epoch == 0:
        return say.tr("joins and subscribes to {topics}").format(
            topics=_format_list(row.topics, say) or getattr(request, "subscribed_topic_regex", "") or ""
        )
    return say.tr("leaves the group") if request.member_epoch < 0 else say.tr("epoch {epoch}").format(epoch=request.member_epoch)


def _request_streams_heartbeat(row: Row, request: StreamsGroupHeartbeatRequest, say: Voice) -> str:
    if request.member_epoch:
        return _request_member_heartbeat(row, request, say)
    parts = () if request.topology is None else request.topology.subtopologies
    return say.tr("joins and subscribes to {topics}").format(
        topics=_format_list((topic for part in parts for topic in part.source_topics), say)
    )


def _offsets(ranges: Any, say: Voice) -> str:
    return "–".join(map(say.number, dict.fromkeys((ranges.first_offset, ranges.last_offset))))


def _request_share(row: Row, request: ShareFetchRequest | ShareAcknowledgeRequest, say: Voice) -> str:
    """Summarize a ShareFetch or ShareAcknowledge request, for example as ``jobs-0 @ 4–5 accept``. Acknowledgement types are named as in the
    protocol.
    """
    acknowledged = (
        f"{name_of_topic(row, topic)}-{part.partition_index} @ {_offsets(batch, say)} "
        + "/".join(_ACKNOWLEDGEMENTS.get(kind, str(kind)) for kind in dict.fromkeys(batch.acknowledge_types))
        for topic in request.topics
        for part in topic.partitions
        for batch in part.acknowledgement_batches
    )
    session = {0: say.tr("opens its share session"), -1: say.tr("closes its share session")}.get(request.share_session_epoch)
    return "; ".join(filter(None, (_format_list(acknowledged, say), session)))


def _request_configs(row: Row, request: AlterConfigsRequest | IncrementalAlterConfigsRequest, say: Voice) -> str:
    return _format_list(
        (f"{resource.resource_name} {entry.name}".strip() for resource in request.resources for entry in resource.configs), say
    )


def _request_push(row: Row, request: LeaderAndIsrRequest | StopReplicaRequest | UpdateMetadataRequest, say: Voice) -> str:
    partitions = (f"{topic.topic_name}-{state.partition_index}" for topic in request.topic_states for state in topic.partition_states)
    epoch = say.tr("epoch {epoch}").format(epoch=request.controller_epoch)
    return f"{epoch}: {_format_list(partitions, say) or say.tr('brokers only')}"


_Words = Callable[[Row, Any, Voice], str]
_ASKED: Final[dict[int, _Words]] = {
    ApiKey.PRODUCE: _request_produce,
    ApiKey.FETCH: _request_fetch,
    ApiKey.LIST_OFFSETS: _request_list_offsets,
    ApiKey.METADATA: _request_metadata,
    **dict.fromkeys(PUSHED, _request_push),
    ApiKey.CONTROLLED_SHUTDOWN: lambda row, request, say: say.node(request.broker_id),
    ApiKey.OFFSET_COMMIT: _request_commit,
    ApiKey.TXN_OFFSET_COMMIT: _request_commit,
    ApiKey.OFFSET_FETCH: lambda row, request, say: _format_list(map(str, partitions_of(row)), say),
    ApiKey.JOIN_GROUP: _request_join,
    ApiKey.SYNC_GROUP: lambda row, request, say: _generation(request.generation_id, say),
    ApiKey.HEARTBEAT: lambda row, request, say: _generation(request.generation_id, say),
    ApiKey.LEAVE_GROUP: _request_leave,
    ApiKey.CONSUMER_GROUP_HEARTBEAT: _request_member_heartbeat,
    ApiKey.STREAMS_GROUP_HEARTBEAT: _request_streams_heartbeat,
    ApiKey.SHARE_GROUP_HEARTBEAT: _request_member_heartbeat,
    ApiKey.SHARE_FETCH: _request_share,
    ApiKey.SHARE_ACKNOWLEDGE: _request_share,
    ApiKey.API_VERSIONS: lambda row, request, say: f"{request.client_software_name} {request.client_software_version}".strip(),
    ApiKey.SASL_HANDSHAKE: lambda row, request, say: request.mechanism,
    ApiKey.INIT_PRODUCER_ID: lambda row, request, say: say.tr("a producer id") if request.producer_id < 0 else say.tr("a new epoch"),
    ApiKey.END_TXN: lambda row, request, say: "commit" if request.committed else "abort",
    ApiKey.ALTER_CONFIGS: _request_configs,
    ApiKey.INCREMENTAL_ALTER_CONFIGS: _request_configs,
    ApiKey.DESCRIBE_CONFIGS: lambda row, request, say: _format_list((resource.resource_name for resource in request.resources), say),
    ApiKey.ENVELOPE: lambda row, request, say: getattr(API_SPECS.get(int.from_bytes(request.request_data[:2])), "name", ""),
}


# --- responses without errors --------------------------------------------------------------------


def _offset(offset: int, earlier_offset: int | None, say: Voice) -> str:
    if earlier_offset is None:
        return say.tr("offset {offset}").format(offset=say.number(offset)) if offset >= 0 else say.tr("no offset")
    if earlier_offset < 0:
        return say.tr("ok, duplicate of offset {offset} (not appended again)").format(offset=say.number(offset))
    return say.tr("ok, offset {offset} (duplicate of offset {earlier})").format(
        offset=say.number(offset), earlier=say.number(earlier_offset)
    )


def _response_offsets(row: Row, response: ProduceResponse | ListOffsetsResponse | OffsetFetchResponse, say: Voice) -> str:
    partitions = partitions_of(row)
    earlier = {(duplicate.topic, duplicate.partition): duplicate.earlier_offset for duplicate in row.duplicates}
    # Put partitions that have duplicates first, because the summary lists only a few partitions.
    partitions.sort(key=lambda part: (part.topic, part.partition) not in earlier)
    offsets = [_offset(part.offset, earlier.get((part.topic, part.partition)), say) for part in partitions]
    return (
        offsets[0]
        if len(offsets) == 1
        else _format_list((f"{part}: {offset}" for part, offset in zip(partitions, offsets, strict=True)), say)
    )


def _response_fetch(row: Row, response: FetchResponse, say: Voice) -> str:
    partitions = partitions_of(row)
    if with_records := [part for part in partitions if part.batches or part.is_cut]:
        return f"{_format_list(map(str, with_records), say)}, {_records(with_records, say)}"
    if any(part.records for topic in response.responses for part in topic.partitions):
        return say.tr("records (not captured)")
    if getattr(row.decoded_request, "isolation_level", 0) and any(0 <= part.last_stable_offset < part.offset for part in partitions):
        return say.tr("no records: a transaction is open")
    return say.tr("no records")


def _response_share_fetch(row: Row, response: ShareFetchResponse, say: Voice) -> str:
    text = say.tr("{partition} @ {offsets}, delivery attempt {count}")
    acquired = (
        text.format(
            partition=f"{name_of_topic(row, topic)}-{part.partition_index}", offsets=_offsets(acquired, say), count=acquired.delivery_count
        )
        for topic in response.responses
        for part in topic.partitions
        for acquired in part.acquired_records
    )
    return _format_list(acquired, say) or say.tr("no records")


def _response_metadata(row: Row, response: MetadataResponse, say: Voice) -> str:
    partitions = sum(len(topic.partitions) for topic in response.topics)
    return f"{say.trn('{n} broker', '{n} brokers', len(response.brokers))}, {say.trn('{n} partition', '{n} partitions', partitions)}"


def _response_join(row: Row, response: JoinGroupResponse, say: Voice) -> str:
    words = f"{_generation(response.generation_id, say)}, {response.protocol_name}"
    if response.leader != response.member_id:
        return words
    return f"{words}, {say.trn('leader of {n} member', 'leader of {n} members', len(response.members))}"


def _response_member_heartbeat(row: Row, response: ConsumerGroupHeartbeatResponse | ShareGroupHeartbeatResponse, say: Voice) -> str:
    if response.assignment is None:
        return ""
    return _assigned(
        ((name_of_topic(row, topic), index) for topic in response.assignment.topic_partitions for index in topic.partitions), say
    )


def _response_streams_heartbeat(row: Row, response: StreamsGroupHeartbeatResponse, say: Voice) -> str:
    tasks = (f"{ids.subtopology_id}_{partition}" for ids in response.active_tasks or () for partition in ids.partitions)
    return _format_list((status.status_detail for status in response.status or ()), say) or _format_list(tasks, say)


def _response_producer_id(row: Row, response: InitProducerIdResponse | EndTxnResponse, say: Voice) -> str:
    text = say.tr("producer id {id}, epoch {epoch}")
    return text.format(id=response.producer_id, epoch=response.producer_epoch) if response.producer_id >= 0 else ""


_ANSWERED: Final[dict[int, _Words]] = {
    ApiKey.PRODUCE: _response_offsets,
    ApiKey.LIST_OFFSETS: _response_offsets,
    ApiKey.OFFSET_FETCH: _response_offsets,
    ApiKey.FETCH: _response_fetch,
    ApiKey.METADATA: _response_metadata,
    ApiKey.FIND_COORDINATOR: lambda row, response, say: _format_list(
        (say.node(coordinator.node_id) for coordinator in response.coordinators or [response]), say
    ),
    ApiKey.JOIN_GROUP: _response_join,
    ApiKey.SYNC_GROUP: lambda row, response, say: _assigned(assigned_partitions(response.assignment), say),
    ApiKey.CONSUMER_GROUP_HEARTBEAT: _response_member_heartbeat,
    ApiKey.STREAMS_GROUP_HEARTBEAT: _response_streams_heartbeat,
    ApiKey.SHARE_GROUP_HEARTBEAT: _response_member_heartbeat,
    ApiKey.SHARE_FETCH: _response_share_fetch,
    ApiKey.INIT_PRODUCER_ID: _response_producer_id,
    ApiKey.END_TXN: _response_producer_id,
}
