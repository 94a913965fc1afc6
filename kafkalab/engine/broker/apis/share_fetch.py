"""ShareFetch, versions 1 and 2: acquires records for a share group member and processes its acknowledgements (KIP-932).

v2 adds lock renewal (KIP-1222) and an acquire mode that strictly enforces ``max_records`` (KIP-1206).

A request with epoch 0 opens a share session. Later requests list only the partitions that are added, removed or acknowledged.
Acknowledgements are processed before the fetch, because they make room for more in-flight records.

Acquired records are reported as offset ranges. A new range starts wherever the delivery count changes, and, among the records that are
delivered for the first time, with the first batch after ``batch_size`` offsets. The logic is in :mod:`~kafkalab.engine.share.partition`.
"""

from bisect import bisect_left, bisect_right
from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.broker.sent_fetches import report_sent
from kafkalab.engine.broker.share_requests import Outcomes, acknowledge, authorize_member, error_fields, member_of, resolve, response_of
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.disk.region import NO_REGIONS, REGION_BYTES_MIN
from kafkalab.engine.share.fetch import ShareFetchLimits, ShareFetchResults, WaitingShareFetch
from kafkalab.engine.share.session import CLOSING_EPOCH, OPENING_EPOCH, SessionKey, ShareSession
from kafkalab.engine.share.window import LockHolder, OffsetRun

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ShareFetchRequest, ShareFetchResponse

BATCH_OPTIMIZED: Final = 0
RECORD_LIMIT: Final = 1

authorize = authorize_member


def handle(services: BrokerServices, ctx: RequestContext[ShareFetchResponse.Body], request: ShareFetchRequest) -> None:
    """Respond once the acknowledgements are stored and either ``min_bytes`` are available or ``max_wait`` has elapsed."""
    group_id, member_id = member_of(services, ctx, request)
    if request.is_renew_ack and (request.max_bytes or request.min_bytes or request.max_records or request.max_wait):
        raise ApiError(Errors.INVALID_REQUEST, "MaxBytes, MinBytes, MaxRecords and MaxWaitMs must be 0 when IsRenewAck is set.")
    if request.share_acquire_mode not in (BATCH_OPTIMIZED, RECORD_LIMIT):
        raise ApiError(Errors.INVALID_REQUEST, f"The acquire mode {request.share_acquire_mode} is unknown.")
    if request.share_session_epoch != OPENING_EPOCH:
        session = services.share_leader.session(group_id, member_id, request.share_session_epoch)
    elif (opened := _open(services, ctx, request, group_id, member_id)) is not None:
        session = opened
    else:
        # Delay the error response to avoid a busy loop, because the client retries immediately.
        full = error_response(
            request,
            Errors.SHARE_SESSION_LIMIT_REACHED,
            "The broker has reached its limit of share sessions (group.share.max.share.sessions).",
            0,
        )
        services.clock.call_later(request.max_wait, partial(ctx.respond, full))
        return
    for topic in request.topics:
        for part in topic.partitions:
            session.add((topic.topic_id, part.partition_index))
    for forgotten in request.forgotten_topics_data:
        for index in forgotten.partitions:
            session.items.pop((forgotten.topic_id, index), None)
            session.to_list.pop((forgotten.topic_id, index), None)
    acknowledge(services, ctx, request, session, partial(_fetch, services, ctx, request, session, services.clock.now_ms()))


def _open(services: BrokerServices, ctx: RequestContext, request: ShareFetchRequest, group_id: str, member_id: str) -> ShareSession | None:
    if any(part.acknowledgement_batches for topic in request.topics for part in topic.partitions):
        raise ApiError(Errors.INVALID_REQUEST, "The request that opens a share session cannot acknowledge records.")
    if ctx.connection.is_closed:
        # The connection closed while a fault rule was delaying the request. Do not open a share session, because nothing would ever close
        # it.
        raise ApiError(Errors.SHARE_SESSION_NOT_FOUND)
    session = services.share_leader.open_session(group_id, LockHolder(member_id, ctx.client_id))
    if session is not None:
        ctx.connection.when_closed[session] = partial(services.share_leader.close_session, session)
        session.on_closed = partial(ctx.connection.when_closed.pop, session, None)
    return session


def _fetch(
    services: BrokerServices, ctx: RequestContext, request: ShareFetchRequest, session: ShareSession, began_ms: float, outcomes: Outcomes
) -> None:
    if request.share_session_epoch == CLOSING_EPOCH:
        services.share_leader.close_session(session)
    items = ctx.connection.stats.reads = list(session.items.values())
    resolve(services, ctx, items)
    max_bytes = min(request.max_bytes, services.replica_manager.fetch_max_bytes)
    if ctx.quota is not None:
        max_bytes = min(max_bytes, max(1, ctx.quota.fetch_bytes_max()))
    limits = ShareFetchLimits(
        max_wait_ms=request.max_wait - (services.clock.now_ms() - began_ms),
        min_bytes=min(request.min_bytes, max_bytes),
        max_bytes=max_bytes,
        max_records=request.max_records,
        is_exact=request.share_acquire_mode == RECORD_LIMIT,
        batch_size=request.batch_size,
        region_from=REGION_BYTES_MIN if ctx.connection.sends_files else NO_REGIONS,
        admits=(lambda size_bytes: True) if ctx.quota is None else ctx.quota.admits_fetched,
    )
    WaitingShareFetch(services.share_leader, session, limits, partial(_respond, services, ctx, session, outcomes)).start()


def _respond(services: BrokerServices, ctx: RequestContext, session: ShareSession, outcomes: Outcomes, results: ShareFetchResults) -> None:
    rows: dict[SessionKey, dict[str, Any]] = {
        key: {"records": b"", **error_fields(outcome, "acknowledge_")} for key, outcome in outcomes.items()
    }
    for key in session.to_list:
        rows.setdefault(key, {"records": b""})
    session.to_list.clear()
    for item, result in results.items():
        row = rows.setdefault((item.topic_id, item.key[1]), {"records": b""})
        if isinstance(result, ApiError):
            row |= error_fields(result)
            session.to_list[item.topic_id, item.key[1]] = None
        else:
            row |= {"records": result.records, "acquired_records": _ranges(result.runs, result.boundaries)}
            ctx.connection.stats.fetched_bytes += len(result.records)
            services.replica_manager.fetched_bytes += len(result.records)
            if result.runs:
                report_sent(services, ctx, item.key, result.runs[0].first, result.records)
    ctx.respond(response_of(services, ctx, session, rows))


def _ranges(runs: list[OffsetRun], boundaries: list[int]) -> list[ShareFetchResponse.AcquiredRecord.Body]:
    ranges: list[ShareFetchResponse.AcquiredRecord.Body] = []
    splits = set(boundaries)
    for run in runs:
        inside = boundaries[bisect_right(boundaries, run.first) : bisect_left(boundaries, run.end)]
        for first, end in pairwise([run.first, *inside, run.end]):
            if (
                ranges
                and first not in splits
                and (ranges[-1]["last_offset"], ranges[-1]["delivery_count"]) == (first - 1, run.delivery_count)
            ):
                ranges[-1]["last_offset"] = end - 1
            else:
                ranges.append({"first_offset": first, "last_offset": end - 1, "delivery_count": run.delivery_count})
    return ranges


def error_response(request: ShareFetchRequest, error: Errors, message: str | None, version: int) -> ShareFetchResponse.Body:
    """Build a response with only a top-level error."""
    return {"error_code": int(error), "error_message": message}
