"""Updates a client's state from its sampled requests."""

import math
from collections.abc import Callable, Mapping
from typing import Any, Final, Protocol

from kafkalab.analysis.applications.state import ConnectionId, Source, TrackedClient, WaitedFor, add_names, reading_of
from kafkalab.analysis.error_catalog import is_expected
from kafkalab.analysis.requests.partitions import PartitionFacts, name_of_topic
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.applications import ConsumerProtocol
from kafkalab.engine.protocol.apis import ApiKey, ApiRole

_PROTOCOLS: Final[Mapping[int, ConsumerProtocol]] = {
    ApiKey.JOIN_GROUP: "classic",
    ApiKey.SYNC_GROUP: "classic",
    ApiKey.HEARTBEAT: "classic",
    ApiKey.LEAVE_GROUP: "classic",
    ApiKey.CONSUMER_GROUP_HEARTBEAT: "consumer",
    ApiKey.SHARE_GROUP_HEARTBEAT: "share",
    ApiKey.STREAMS_GROUP_HEARTBEAT: "streams",
}
_WAITS: Final[Mapping[int, WaitedFor]] = {
    ApiKey.JOIN_GROUP: "join",
    ApiKey.SYNC_GROUP: "join",
    ApiKey.FETCH: "records",
    ApiKey.SHARE_FETCH: "records",
    ApiKey.PRODUCE: "acks",
    ApiKey.OFFSET_COMMIT: "commit",
    ApiKey.TXN_OFFSET_COMMIT: "commit",
    ApiKey.SHARE_ACKNOWLEDGE: "commit",
    ApiKey.END_TXN: "commit",
}


class Sample(Protocol):
    """A sampled request that represents ``weight`` captured requests. The request and its response are decoded once and shared with the
    diagnostic checks.
    """

    row: Row
    connection: ConnectionId
    at_ms: float
    weight: int

    @property
    def request(self) -> Any: ...

    @property
    def response(self) -> Any: ...

    @property
    def partitions(self) -> list[PartitionFacts]: ...


def read_request(client: TrackedClient, sample: Sample) -> None:
    """Process a completed request. This updates the state of the client that sent it, and of that client's application and instance."""
    row, instance = sample.row, client.instance
    if row.api_key != ApiKey.PUSH_TELEMETRY:
        client.last_request = row.id
    instance.apis.add(row.api_key)
    if row.role is ApiRole.ADMIN and (not row.error_code or is_expected(row.api_key, row.error)):
        instance.has_administered = True
    if sample.weight > 1 and not row.is_idle:
        instance.application.sampled_apis.add(row.api_key)
    if row.connection.principal not in ("", "User:ANONYMOUS"):
        instance.reach("authenticated")
    _add_waits(client, sample)
    if (read := _READERS.get(row.api_key)) is not None and sample.request is not None:
        read(client, sample)


def _add_waits(client: TrackedClient, sample: Sample) -> None:
    row, instance = sample.row, client.instance
    timing, until_ms = row.timing, sample.at_ms + row.latency_ms
    if instance.ended_ms is not None:
        until_ms = min(until_ms, instance.ended_ms)
    instance.add_wait("quota", timing.throttled_ms * sample.weight, until_ms)
    instance.add_wait("rule", timing.rule_ms * sample.weight, until_ms)
    wait = _WAITS.get(row.api_key)
    if wait is not None and not (wait == "acks" and client.acks == 0):
        instance.add_wait(wait, (timing.handling_ms + timing.waiting_ms) * sample.weight, until_ms)


def _on_metadata(client: TrackedClient, sample: Sample) -> None:
    add_names(client.instance.requested_topics, sample.row.topics)


def _on_find_coordinator(client: TrackedClient, sample: Sample) -> None:
    if sample.row.groups:
        client.instance.requested_group = sample.row.groups[0]


def _on_membership(client: TrackedClient, sample: Sample) -> None:
    row = sample.row
    if not row.groups or (row.api_key == ApiKey.HEARTBEAT and row.error_code):
        return
    latest = client.latest_session(row.groups[0])
    if row.api_key == ApiKey.LEAVE_GROUP and latest is not None and latest.ended_ms < sample.at_ms:
        # kafka-go closes its coordinator connection first and then sends LeaveGroup over a new connection. Attribute the request to the
        # session that has just ended.
        latest.has_left = True
        return
    session = client.session(row.groups[0], sample.at_ms)
    session.connections.add(sample.connection)
    if row.api_key == ApiKey.LEAVE_GROUP or getattr(sample.request, "member_epoch", 0) < 0:
        session.has_left = True
        session.disconnect(sample.connection, sample.at_ms)
        return
    if session is latest and not session.has_left and sample.connection in client.instance.connections:
        # The session is in use, although it seemed to end when a bootstrap connection closed.
        session.ended_ms = math.inf
    if latest in (None, session) and session.protocol == "manual" and _continues_membership(sample):
        # The join was not seen, so the fetches before this heartbeat were the member's too.
        session.started_ms = min(session.started_ms, _opened_ms(row))
    session.protocol = _PROTOCOLS[row.api_key]
    add_names(session.topics, row.topics)
    if row.is_delivered and not row.error_code:
        session.has_joined = True
        client.instance.reach("joined")


def _continues_membership(sample: Sample) -> bool:
    """Whether a request is a heartbeat of a member that has joined before."""
    return sample.row.api_key == ApiKey.HEARTBEAT or getattr(sample.request, "member_epoch", 0) > 0


def _opened_ms(row: Row) -> float:
    return row.connection.opened_ms + row.connection.wall_offset_ms


def _offsets(client: TrackedClient, sample: Sample) -> None:
    row = sample.row
    if row.api_key == ApiKey.OFFSET_COMMIT and row.groups and (latest := client.latest_session(row.groups[0])) is not None:
        add_names(latest.commit_topics, row.topics)
        _note_commits(client, sample)
    if row.groups and row.topics and not row.error_code:
        session = client.session(row.groups[0], sample.at_ms)
        add_names(session.topics, row.topics)
        if session.protocol == "manual":
            session.connections.add(sample.connection)


def _note_commits(client: TrackedClient, sample: Sample) -> None:
    for part in sample.partitions:
        reading = client.instance.application.readings.get((sample.row.groups[0], part.topic))
        progress = None if reading is None else reading.partitions.get(part.partition)
        if progress is not None and not part.error_code:
            progress.note_commit(part.asked_offset, sample.at_ms)


def _on_fetch(client: TrackedClient, sample: Sample) -> None:
    row = sample.row
    client.reads_committed = bool(sample.request.isolation_level)
    sources = (Source(client, topic, sample.connection, _opened_ms(row), sample.at_ms) for topic in row.topics)
    readings = {source.topic: reading_of(source, source.groups) for source in sources}
    for part in sample.partitions:
        if part.error_code or part.topic not in readings:
            continue
        progress = readings[part.topic].progress(part.partition, client)
        if progress.position is None:
            progress.client = client
        polls = progress.polls
        polls.requested_offset = part.asked_offset
        polls.requested_ms = sample.at_ms
        polls.has_seen_transactions |= any(batch.header.is_transactional for batch in part.batches)
        if row.is_delivered:
            polls.idle_offset = None if part.batches else part.asked_offset


def _on_share_request(client: TrackedClient, sample: Sample) -> None:
    row = sample.row
    if not row.groups or sample.response is None or sample.response.error_code:
        return
    failed = {
        (topic.topic_id, part.partition_index)
        for topic in sample.response.responses
        for part in topic.partitions
        if getattr(part, "acknowledge_error_code", part.error_code)
    }
    for topic in sample.request.topics:
        reading = client.instance.application.reading(row.groups[0], name_of_topic(row, topic))
        reading.is_shared = True
        for part in topic.partitions:
            for batch in () if (topic.topic_id, part.partition_index) in failed else part.acknowledgement_batches:
                client.instance.reach("committed")
                # An acknowledgment batch has either one acknowledgment type for all its offsets or one type per offset.
                if len(batch.acknowledge_types) == 1:
                    reading.acknowledgements[batch.acknowledge_types[0]] += batch.last_offset + 1 - batch.first_offset
                else:
                    reading.acknowledgements.update(batch.acknowledge_types)


def _on_init_producer(client: TrackedClient, sample: Sample) -> None:
    client.is_producer = client.is_idempotent = True
    client.transactional_id = sample.row.transactional_id or client.transactional_id


def _produce(client: TrackedClient, sample: Sample) -> None:
    client.is_producer, client.acks = True, sample.request.acks
    client.transactional_id = sample.row.transactional_id or client.transactional_id
    client.instance.reach("sent")
    add_names(client.written_topics, sample.row.topics)
    for topic in sample.row.topics:
        client.instance.application.writing(topic)


def _on_end_transaction(client: TrackedClient, sample: Sample) -> None:
    if not sample.row.is_delivered:
        # The response was not delivered, so the client may retry. Skip this request to avoid counting the transaction twice. The request
        # may still have taken effect, so mark the counts as lower bounds.
        client.instance.application.sampled_apis.add(ApiKey.END_TXN)
    elif not sample.row.error_code:
        client.instance.application.transactions[sample.request.committed] += 1
        client.instance.transactions[sample.request.committed] += 1
        if sample.request.committed and ApiKey.TXN_OFFSET_COMMIT in client.instance.apis:
            client.instance.reach("committed")


_READERS: Final[Mapping[int, Callable[[TrackedClient, Sample], None]]] = {
    **dict.fromkeys(_PROTOCOLS, _on_membership),
    ApiKey.METADATA: _on_metadata,
    ApiKey.FIND_COORDINATOR: _on_find_coordinator,
    ApiKey.OFFSET_FETCH: _offsets,
    ApiKey.OFFSET_COMMIT: _offsets,
    ApiKey.FETCH: _on_fetch,
    ApiKey.SHARE_FETCH: _on_share_request,
    ApiKey.SHARE_ACKNOWLEDGE: _on_share_request,
    ApiKey.INIT_PRODUCER_ID: _on_init_producer,
    ApiKey.PRODUCE: _produce,
    ApiKey.END_TXN: _on_end_transaction,
}
