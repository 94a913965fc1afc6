"""Selects the captured requests that relate to one record, rebalance or transaction."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.topic_capture import transfers_in
from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with

REBALANCE_PAUSE_MS: Final = 30_000
"""Two rebalance requests that are further apart than this are assumed to belong to different rebalances."""
_RECORD_APIS: Final = frozenset(apis_with(ApiRole.WRITE, ApiRole.READ, ApiRole.COMMIT))
_OWNED_FIELDS: Final[dict[int, str]] = {ApiKey.CONSUMER_GROUP_HEARTBEAT: "topic_partitions", ApiKey.STREAMS_GROUP_HEARTBEAT: "active_tasks"}
"""The heartbeat field in which a member confirms its assignment. Share group members do not confirm assignments."""
REBALANCE_APIS: Final = frozenset(apis_with(ApiRole.HEARTBEAT, ApiRole.MEMBERSHIP))


def record_of(row: Row, chosen: FieldNode | None = None) -> tuple[str, int, int] | None:
    """Return the (topic, partition, offset) of the record that a request refers to.

    For a Produce or Fetch request, this is the first record. For an offset commit, it is the last record that the commit covers.

    :param chosen: the selected field in the request or response. If the field is part of a record, that record's location is returned
        instead.
    """
    for facts in partitions_of(row) if row.api_key in _RECORD_APIS else ():
        if chosen is not None and chosen.record is not None:
            if (facts.topic, facts.partition) != (chosen.topic, chosen.partition) or facts.offset < 0:
                continue
            # Offsets in a Produce request start at the base offset that the producer set, so convert them to log offsets.
            shift = facts.offset - facts.batches[0].header.base_offset if row.api_key == ApiKey.PRODUCE else 0
            offset = chosen.record.offset + shift
        elif facts.acquired:
            offset = facts.acquired[0].start
        elif row.role is ApiRole.READ:
            offset = max(facts.asked_offset, facts.batches[0].header.base_offset) if facts.batches else -1
        else:
            offset = facts.offset if row.api_key == ApiKey.PRODUCE else facts.asked_offset - 1
        if offset >= 0:
            return facts.topic, facts.partition, offset
    return None


def follow(rows: Sequence[Row], row: Row) -> list[Row]:
    """Return the captured requests that are related to ``row``, or an empty list if there are none.

    Look for requests that involve the same record first. Fall back to requests in the same transaction, and then to requests in the same
    rebalance.
    """
    if (record := record_of(row)) is not None:
        return follow_record(rows, *record)
    return follow_transaction(rows, row) or follow_rebalance(rows, row)


def follow_record(rows: Sequence[Row], topic: str, partition: int, offset: int) -> list[Row]:
    """Return the requests in a record's history (see :meth:`Transfers.of_record`), in the order in which they affected the record."""
    history = transfers_in(rows, topic).of_record(partition, offset)
    # A fetch usually starts waiting before the record is written, so it counts from its response.
    deliveries = {read.request for read in history.reads if read.asked_offset <= offset}
    requests = {transfer.request for transfers in history for transfer in transfers}
    requests.update(commit.end_request for commit in history.commits)
    return sorted((row for row in rows if row.id in requests), key=lambda row: row.ended_ms if row.id in deliveries else row.arrived_ms)


def follow_rebalance(rows: Sequence[Row], row: Row) -> list[Row]:
    """Return the requests involved in the rebalance that was in progress when ``row`` arrived. If there was none, use the group's previous
    rebalance.
    """
    if not row.groups:
        return []
    steps = [other for other in rows if other.api_key in REBALANCE_APIS and other.groups == row.groups[:1] and not other.is_idle]

    def begins_another(episode: Sequence[Row], step: Row) -> bool:
        if step.arrived_ms - max(earlier.ended_ms for earlier in episode) > REBALANCE_PAUSE_MS:
            return True
        return _requests_change(step) and any(map(_completes_change, episode))

    return _episode_at(steps, row, begins_another)


def follow_transaction(rows: Sequence[Row], row: Row) -> list[Row]:
    """Return the requests in the same transaction as ``row``. Requests that write transaction markers are included if inter-node requests
    are captured.
    """
    if not row.transactional_id:
        return []
    steps = [other for other in rows if other.transactional_id == row.transactional_id]

    def begins_another(episode: Sequence[Row], step: Row) -> bool:
        last = episode[-1]
        if step.api_key == ApiKey.FIND_COORDINATOR or step.connection.peer_node_id >= 0:
            return False
        if step.api_key == ApiKey.INIT_PRODUCER_ID:
            return any(earlier.api_key not in (ApiKey.INIT_PRODUCER_ID, ApiKey.FIND_COORDINATOR) for earlier in episode)
        return last.api_key == ApiKey.END_TXN and last.is_delivered and not last.error_code

    episode = _episode_at(steps, row, begins_another)
    ends = [step for step in episode if step.api_key == ApiKey.END_TXN]
    if ends:
        later = (step.arrived_ms for step in steps if step.api_key == ApiKey.END_TXN and step.arrived_ms > ends[-1].arrived_ms)
        episode += _markers(rows, ends[0], next(later, float("inf")))
    chosen = set(episode)
    return [other for other in rows if other in chosen]


def _episode_at(steps: Iterable[Row], row: Row, begins_another: Callable[[Sequence[Row], Row], bool]) -> list[Row]:
    episode: list[Row] = []
    for step in steps:
        if episode and begins_another(episode, step):
            if step.arrived_ms > row.arrived_ms:
                break
            episode = []
        episode.append(step)
    return episode


def _has_member_epoch(step: Row) -> bool:
    return step.role is ApiRole.HEARTBEAT and step.api_key != ApiKey.HEARTBEAT


def _requests_change(step: Row) -> bool:
    if _has_member_epoch(step):
        return getattr(step.decoded_request, "member_epoch", 1) <= 0
    return step.api_key != ApiKey.SYNC_GROUP


def _completes_change(step: Row) -> bool:
    if step.api_key in _OWNED_FIELDS:
        request = step.decoded_request
        return request is not None and request.member_epoch > 0 and getattr(request, _OWNED_FIELDS[step.api_key]) is not None
    if _has_member_epoch(step):
        assignment = getattr(step.decoded_response, "assignment", None)
        return assignment is not None and bool(assignment.topic_partitions)
    return step.api_key == ApiKey.SYNC_GROUP and step.is_delivered and not step.error_code


def _markers(rows: Iterable[Row], end: Row, until_ms: float) -> Iterator[Row]:
    producer_id = getattr(end.decoded_request, "producer_id", None)
    for row in rows:
        if row.api_key == ApiKey.WRITE_TXN_MARKERS and end.arrived_ms <= row.arrived_ms < until_ms:
            if any(marker.producer_id == producer_id for marker in getattr(row.decoded_request, "markers", ())):
                yield row
