"""Tracks the responses sent on one connection, so that the ledger can count the records that were produced and consumed.

Responses are kept in a list until their delivery is confirmed. They are then summarized as offset ranges. The ledger receives details of an
individual batch only if the batch failed or could be a retry. A batch could be a retry if it directly follows an error, a new connection or
a leader change.
"""

import uuid
import zlib
from bisect import bisect_right
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from operator import itemgetter
from typing import Any, Final, Protocol

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.record.batch import HEADER_BYTES, MAGIC, read_header
from kafkalab.engine.record.message_sets import PRODUCE_BATCHES_FROM, ConversionBudget, up_convert
from kafkalab.engine.replica.delayed_produce import ProduceResult, StoredBatch
from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.engine.server.ledger_draft import ReportDraft, place_of
from kafkalab.engine.server.receipt import Receipt, SendingConnection
from kafkalab.engine.telemetry.identity import ClientSource
from kafkalab.engine.telemetry.ledger_reports import Attempt, BatchFate, Given, GroupOffset, LogPlace, Rejection, WrittenRuns
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES

ACCOUNTED_APIS: Final = frozenset(
    {*apis_with(ApiRole.WRITE, ApiRole.READ), ApiKey.OFFSET_COMMIT, ApiKey.OFFSET_FETCH, ApiKey.DELETE_GROUPS}
)
FOLD_ANSWERS: Final = 128
FOLD_BYTES: Final = 1 << 18
"""Tracked Produce responses are reduced to offset ranges once ``FOLD_ANSWERS`` requests or ``FOLD_BYTES`` bytes have been received. This
frees the record batches that the responses refer to.
"""
LAST_ANSWERS_MAX: Final = 64
LAST_ANSWERS_MS: Final = 5_000.0
"""How long a Produce response is kept after it is sent. At most ``LAST_ANSWERS_MAX`` responses are kept. If the connection breaks, these
responses are used to work out which acknowledgements the client may have missed.

Each of these responses keeps its record batches in memory. The oldest responses are dropped early if those batches total more than
:data:`FOLD_BYTES`.
"""
GAPS_MAX: Final = 5
"""The maximum number of in-flight batches per partition for an idempotent producer."""
UNSENT_MS: Final = 500.0
"""If a Produce response is still unsent after this long, it is reported to the ledger as undelivered. The report cannot wait for a
disconnect, because the producer may time out and retry before the broker notices that the connection is gone.
"""
FIRST_BATCHES: Final = 16
"""The number of batches per partition that are reported to the ledger individually at the start of a new connection.

The ledger needs these batches to detect duplicates, because a retry on the new connection can arrive before the original request.
"""
TIMESTAMP_ERROR_MS: Final = 100
WATCHED_BATCHES: Final = 512
WATCHED_UNIT_BITS: Final = 14
"""When a producer is probably retrying, up to ``WATCHED_BATCHES`` of its batches are reported individually. Every 16 KiB in a batch counts
as one more batch toward that limit, which caps the reported data at about 8 MiB.
"""
FETCH_PAUSE_MS: Final = 2_000.0
"""A connection is reported as no longer fetching after this long without a Fetch request."""

_SEQUENCE_ERRORS: Final = frozenset({Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, Errors.UNKNOWN_PRODUCER_ID})
"""The errors after which an idempotent producer resends the batch, even though they are not marked as retriable."""
_PRODUCE: Final = ApiKey.PRODUCE
_FETCH: Final = ApiKey.FETCH
_ProduceResponse = tuple[int, int, float, Sequence[ProduceResult]]
"""A tracked Produce response, as a tuple of (end position in the output stream, request number, timestamp, produce results)."""
type _FetchResults = tuple[Sequence[FetchItem], Sequence[PartitionResponse | None]]
_Fetched = tuple[int, float, HostedPartition, int, int, int, Sequence[tuple[int, int]] | None]
"""One partition's fetch result, as recorded for the ledger: (position in the connection's output stream, timestamp, partition, leader
epoch, start offset, end offset, known offset gaps).
"""


class AccountedConnection(SendingConnection, Protocol):
    """The interface that a connection must implement to be tracked by :class:`LedgerAccount`."""

    client_id: str
    accepted_ms: float
    last_active_ms: float
    receipt: Receipt
    account: LedgerAccount | None

    def waiting_bytes(self) -> bytes: ...

    @property
    def request(self) -> RequestContext | None: ...


class _WrittenRanges:
    """The offset ranges that a connection has written to one partition since the last ledger report. All ranges belong to the same leader
    epoch.
    """

    __slots__ = ("acks", "created_ms", "end", "is_idempotent", "last_ms", "leader_epoch", "partition", "runs", "watch")

    def __init__(self, batch: StoredBatch, watch: int) -> None:
        self.partition, self.leader_epoch, self.acks, _, records, self.last_ms = batch
        header = read_header(records)
        self.is_idempotent = header.producer_id >= 0
        self.created_ms: int | None = header.base_timestamp
        """The producer's timestamp of the first record, until that has been reported."""
        self.watch = watch
        self.runs: list[int] = []
        self.end = -1

    def take_first_age_ms(self) -> float | None:
        """Return the first record's age when it was written. None after the first call, or if its timestamp is clearly in the future."""
        created_ms = self.created_ms
        self.created_ms = None
        if created_ms is None or created_ms > self.runs[2] + TIMESTAMP_ERROR_MS:
            return None
        return max(self.runs[2] - created_ms, 0)


class _ReadRun:
    """A series of consecutive fetches from one partition within the same leader epoch."""

    __slots__ = ("at_ms", "end", "holes", "is_vague", "last_ms", "last_start", "leader_epoch", "start")

    def __init__(self, leader_epoch: int, start: int, at_ms: float) -> None:
        self.leader_epoch = leader_epoch
        self.start = self.last_start = self.end = start
        self.at_ms = self.last_ms = at_ms
        self.holes: list[tuple[int, int]] = []
        self.is_vague = False


class LedgerAccount:
    """Tracks the records produced and fetched over one connection, so that they can be reported to the ledger.

    The ``on_changed`` callback arranges for :meth:`collect` to be called when the next ledger report is built.
    """

    def __init__(self, draft: ReportDraft, connection: AccountedConnection, on_changed: Callable[[LedgerAccount], None]) -> None:
        self.is_changed = False
        self._draft = draft
        self._on_changed = on_changed
        self._connection = connection
        self._stats = connection.info.stats
        self._id = (draft.node_id, connection.info.id, connection.accepted_ms)
        self._answers: list[_ProduceResponse] = []
        self._last_answers: deque[_ProduceResponse] = deque(maxlen=LAST_ANSWERS_MAX)
        self._fold_at_count = FOLD_ANSWERS
        self._fold_at_bytes = FOLD_BYTES
        self._last_in_doubt_request = -1
        """The number of the last request that was reported to the ledger because its response did not reach the client."""
        self._lanes: dict[tuple[str, int], _WrittenRanges] = {}
        self._gaps: dict[tuple[str, int], deque[tuple[StoredBatch, int]]] = {}
        """Idempotent batches that were appended to the log even though the producer got a retriable error. Each batch is paired with its
        request number.
        """
        self._fetches: list[_Fetched] = []
        self._fetch_count = 0
        self._fetching_ms = 0.0
        self._reading: dict[tuple[str, int], int] = {}
        """The partitions that the connection is reported to be fetching from, each with the offset that it is reported to have reached."""
        self._has_asked = False
        self._has_failed = False
        self._is_closed = False
        self._is_broken = True
        """Whether to treat the connection as broken. False only if the client closed it gracefully with no Produce request in flight."""
        self._quiet_end_ms = -1.0
        """The wall-clock time at which the connection closed. Set only if no Produce request or response was in flight at that time."""

    # --- told by the connection ------------------------------------------------------------------

    def answered(self, ctx: RequestContext, body: Any, has_errors: bool, is_written: bool) -> None:
        """Record a completed request for one of the :data:`ACCOUNTED_APIS`."""
        if ctx.api_key is _PRODUCE:
            stats, results = self._stats, ctx.appended
            if has_errors or not is_written:
                results = self._report_failed_batches(ctx, body if is_written else None)
            answers = self._answers
            answers.append((stats.bytes_out, stats.requests, self._connection.last_active_ms, results))
            if len(answers) >= self._fold_at_count or stats.bytes_in >= self._fold_at_bytes:
                self._summarize_delivered()
        elif ctx.api_key is _FETCH:
            if ctx.fetched is None or not is_written or ctx.client_id.startswith(OWN_CLIENT_PREFIXES):
                return
            self._record_fetch(self._without_errors(ctx.fetched, body) if has_errors else ctx.fetched)
        elif isinstance(body, Mapping) and ctx.request is not None:
            if ctx.api_key is ApiKey.SHARE_FETCH:
                self._record_acquired(ctx, body)
            else:
                self._record_group_request(ctx, body)
        if not self.is_changed:
            self._on_changed(self)

    def sampled(self) -> None:
        """Note that the connection has been active. This finds the consumers whose fetches are empty, at no cost per request."""
        if self._stats.reads:
            self._on_changed(self)

    def closed(self, *, is_by_client: bool) -> None:
        """Record that the connection has closed and can no longer deliver data to the client."""
        if self._is_closed:
            return
        self._is_closed = True
        has_given_up = self._connection.request is not None and self._connection.request.api_key is _PRODUCE
        self._is_broken = self._connection.receipt.is_reset or not is_by_client or has_given_up or self._was_late()
        self._record_if_idle()
        if not (self._is_broken or self._has_failed or self._connection.request or self._connection.receipt.has_unsent):
            self._summarize_delivered()
            self._draft.part(self._client, () if self._answers else self._lanes)
        if self._has_asked and is_by_client:
            self._draft.left.append((self._id, self._draft.clock.now_ms()))
        if self._has_asked or self._fetch_count or self._connection.request is not None:
            self._on_changed(self)
        elif not self.is_changed:
            self._maybe_detach()

    @property
    def _identity(self) -> ClientSource:
        return self._connection.info.identity.source

    @property
    def _client(self) -> tuple[str, str]:
        return self._identity.application, self._connection.client_id

    def _was_late(self) -> bool:
        """Whether any response was delayed for so long that the client may have timed out."""
        return any(number <= self._last_in_doubt_request for _, number, _, _ in (*self._last_answers, *self._answers))

    def _record_if_idle(self) -> None:
        connection, newest = self._connection, self._answers or self._last_answers
        if connection.waiting_bytes() or (connection.request is not None and connection.request.api_key is _PRODUCE):
            return
        if newest and newest[-1][0] <= connection.receipt.delivered_bytes(connection) and not self._was_late():
            self._quiet_end_ms = self._draft.clock.now_ms() + self._draft.wall_offset_ms()

    # --- asked by the node -----------------------------------------------------------------------

    def collect(self, now_ms: float, *, is_last: bool) -> bool:
        """Add this connection's activity to the next ledger report. Return True if there will be more to report later.

        :param is_last: whether the node is stopping.
        """
        if is_last and not self._is_closed:
            self._record_if_idle()
        self._summarize_delivered()
        is_over = is_last or self._is_closed
        self._collect_fetches(is_over=is_over)
        self._collect_reading(now_ms, is_over=is_over)
        for _, number, answered_ms, results in self._answers:
            if number > self._last_in_doubt_request and (is_over or answered_ms < now_ms - UNSENT_MS):
                self._last_in_doubt_request = number
                self._report_all(results, number, BatchFate.NO_ANSWER, answered_ms)
        if is_over:
            self._end(now_ms)
        for lane in self._lanes.values():
            self._report_ranges(lane)
        if self._last_answers and self._last_answers[-1][2] < now_ms - LAST_ANSWERS_MS:
            self._last_answers.clear()
        self._maybe_detach()
        # If a closed connection still has requests to process, keep it in the queue for the next ledger report. A node's final report
        # covers only connections that are open or queued, so those requests would otherwise be missed if the node were killed.
        is_active = self._is_closed and (self._connection.request is not None or bool(self._connection.waiting_bytes()))
        return is_active or bool(self._answers or self._last_answers or self._fetches or self._reading)

    def _maybe_detach(self) -> None:
        """Detach this object from the connection once the connection is closed and has no requests left. This breaks a reference cycle, so
        both objects are freed immediately.
        """
        if self._is_closed and self._connection.request is None and not self._connection.waiting_bytes():
            self._connection.account = None

    def _end(self, now_ms: float) -> None:
        self._answers.clear()
        ctx = self._connection.request
        if ctx is not None and ctx.api_key is _PRODUCE and (unanswered := self._report_failed_batches(ctx, None)):
            self._answers.append((0, self._stats.requests, now_ms, unanswered))
            self._summarize_delivered()
        for _, number, answered_ms, results in self._last_answers if self._is_broken else ():
            if answered_ms >= now_ms - LAST_ANSWERS_MS or number <= self._last_in_doubt_request:
                self._report_all(results, number, BatchFate.UNCONFIRMED, answered_ms)
        self._last_answers.clear()

    # --- writes ----------------------------------------------------------------------------------

    def _summarize_delivered(self) -> None:
        """Find the Produce responses that have reached the client, and keep only the offset ranges that they acknowledged."""
        answers, lanes, stats = self._answers, self._lanes, self._stats
        receipt = self._connection.receipt
        certain = delivered = receipt.delivered_bytes(self._connection) if answers else 0
        if receipt.is_reset and answers and answers[0][1] > self._last_in_doubt_request:
            # Also treat responses as delivered if the client's OS accepted them. Normally, the client's next request confirms that a
            # response arrived. However, a client with many requests in flight may read responses without sending another request.
            delivered = max(certain, receipt.accepted_bytes)
        count = len(answers) if answers and answers[-1][0] <= delivered else sum(answer[0] <= delivered for answer in answers)
        folded, self._answers = answers[:count], answers[count:]
        wall_offset_ms, doubted = self._draft.wall_offset_ms(), self._last_in_doubt_request
        for _, number, answered_ms, results in folded:
            for result in results:
                batch = result.batch
                if batch is None:
                    continue
                partition, leader_epoch, acks, info, records, at_ms = batch
                start = info.first_offset
                lane = lanes.get(partition.topic_partition)
                if (
                    lane is None
                    or lane.leader_epoch != leader_epoch
                    or lane.partition is not partition
                    or lane.acks != acks
                    or start < lane.end
                ):
                    lane = self._start_ranges(batch)
                if start == lane.end:
                    lane.runs[-2] = lane.end = info.last_offset + 1
                else:
                    lane.end = info.last_offset + 1
                    lane.runs += (start, lane.end, int(at_ms + wall_offset_ms))
                lane.last_ms = at_ms
                if lane.watch > 0 or number <= doubted:
                    lane.watch -= 1 + (len(records) >> WATCHED_UNIT_BITS)
                    self._report(batch, number, BatchFate.ACKNOWLEDGED, answered_ms)
        for sent, number, answered_ms, results in folded if delivered > certain else ():
            if sent > certain:
                self._report_all(results, number, BatchFate.UNCONFIRMED, answered_ms)
        self._last_answers += folded
        self._fold_at_count = len(self._answers) + FOLD_ANSWERS
        if stats.bytes_in >= self._fold_at_bytes:
            self._fold_at_bytes = stats.bytes_in + FOLD_BYTES
            self._drop_old_responses()

    def _drop_old_responses(self) -> None:
        size = sum(len(result.batch[4]) for answer in self._last_answers for result in answer[3] if result.batch is not None)
        while size > FOLD_BYTES and len(self._last_answers) > 1:
            oldest = self._last_answers.popleft()
            size -= sum(len(result.batch[4]) for result in oldest[3] if result.batch is not None)

    def _start_ranges(self, batch: StoredBatch) -> _WrittenRanges:
        """Start a new :class:`_WrittenRanges` to track this connection's writes to the batch's partition.

        This method is also called after an idempotent retry, if the acknowledged offset is lower than the offsets that are already tracked.
        """
        partition, leader_epoch, acks = batch[:3]
        key = partition.topic_partition
        self._drop_ranges(key)
        if key in self._gaps:
            self._acknowledge_gaps(key, batch)
        is_known = self._draft.meet(self._client, key)
        lane = self._lanes[key] = _WrittenRanges(batch, 0 if not acks else WATCHED_BATCHES if is_known or leader_epoch else FIRST_BATCHES)
        return lane

    def _acknowledge_gaps(self, key: tuple[str, int], later: StoredBatch) -> None:
        """Mark an idempotent producer's earlier failed batches as acknowledged, now that a later batch has succeeded.

        If a batch with a later sequence number succeeds, the earlier batches must have been written, so librdkafka does not resend them.
        """
        for batch, number in self._gaps.pop(key):
            if batch[:2] == later[:2] and _producer_of(batch) == _producer_of(later) and batch[3].last_offset < later[3].first_offset:
                lane = _WrittenRanges(batch, 0)
                lane.runs += (batch[3].first_offset, batch[3].last_offset + 1, int(lane.last_ms + self._draft.wall_offset_ms()))
                self._report_ranges(lane)
                self._report(batch, number, BatchFate.UNCONFIRMED, later[5])

    def _drop_ranges(self, key: tuple[str, int]) -> None:
        if (lane := self._lanes.pop(key, None)) is not None:
            self._report_ranges(lane)

    def _report_ranges(self, lane: _WrittenRanges) -> None:
        if lane.runs:
            wall_offset_ms = self._draft.wall_offset_ms()
            place, last_ms = place_of(lane.partition), lane.last_ms + wall_offset_ms
            facts = (place, lane.leader_epoch, self._connection.client_id, lane.acks, lane.is_idempotent, lane.runs, last_ms)
            opened_ms = self._connection.accepted_ms + wall_offset_ms
            self._draft.written.append(WrittenRuns(*facts, *self._identity, self._id, opened_ms, lane.take_first_age_ms()))
            lane.runs, lane.end = [], -1

    def _report_failed_batches(self, ctx: RequestContext, body: Any) -> list[ProduceResult]:
        """Notify the ledger of batches that failed or received no response. Return the produce results for the remaining batches."""
        stored: dict[tuple[str, int], ProduceResult]
        stored = {result.batch[0].topic_partition: result for result in ctx.appended if result.batch is not None}
        if ctx.request is None or ctx.request.acks == 0:
            return list(stored.values())
        self._summarize_delivered()
        errors = {} if body is None else self._errors(body, "partition_responses", "index")
        now_ms, number = self._draft.clock.now_ms(), self._stats.requests
        self._report_rejections(ctx, {key: error for key, error in errors.items() if key not in stored})
        budget = ConversionBudget()
        for topic in ctx.request.topic_data:
            name = self._name(getattr(topic, "name", ""), topic.topic_id)
            for part in topic.partition_data:
                key, error = (name, part.index), errors.get((name, part.index))
                if body is not None and error is None:
                    continue
                fate = BatchFate.NO_ANSWER if error is None else BatchFate.ERROR
                result = stored.pop(key, None)
                if result is not None and result.batch is not None:
                    self._report(result.batch, number, fate, now_ms, error)
                    if error is not None and error.retriable and _producer_of(result.batch)[0] >= 0:
                        self._gaps.setdefault(key, deque(maxlen=GAPS_MAX)).append((result.batch, number))
                elif (
                    (error is None or error.retriable)
                    and _can_be_reordered(batch := _sent_batch(ctx, part.records, budget))
                    and (place := self._draft.place(*key))
                ):
                    self._attempt(now_ms, number, place, ctx.request.acks, fate, error, -1, -1, now_ms, batch)
                else:
                    continue
                self._expect_retry(key)
        # Some producers resend the whole request, including the batches that succeeded.
        for key, result in stored.items() if errors else ():
            if result.batch is not None and _producer_of(result.batch)[0] < 0:
                self._expect_retry(key)
        return list(stored.values())

    def _expect_retry(self, key: tuple[str, int]) -> None:
        """Report the client's next batches for a partition individually."""
        self._has_failed = True
        self._drop_ranges(key)
        self._draft.meet(self._client, key)

    def _report_rejections(self, ctx: RequestContext, errors: Mapping[tuple[str, int], Errors]) -> None:
        at_ms = self._draft.clock.now_ms() + self._draft.wall_offset_ms()
        budget = ConversionBudget()
        for topic in (*ctx.request.topic_data, *(() if ctx.access is None else ctx.access.denied_items)):
            name = self._name(getattr(topic, "name", ""), topic.topic_id)
            for part in topic.partition_data:
                error, place = errors.get((name, part.index)), self._draft.place(name, part.index)
                if error is None or place is None or len(batch := _sent_batch(ctx, part.records, budget)) < HEADER_BYTES:
                    continue
                header = read_header(batch)
                if header.magic != MAGIC or header.record_count <= 0:
                    continue
                # The Java client splits a batch that is too large, and sends the parts again.
                is_split = error is Errors.MESSAGE_TOO_LARGE and header.record_count > 1 and "java" in ctx.connection.software_name
                is_retriable = error.retriable or is_split or error in _SEQUENCE_ERRORS
                content = zlib.crc32(memoryview(batch)[HEADER_BYTES:]), header.base_timestamp, header.max_timestamp
                rejection = Rejection(place, ctx.client_id, header.record_count, is_retriable, *content, at_ms, *self._identity)
                self._draft.rejections.append(rejection)

    def _report_all(self, results: Sequence[ProduceResult], number: int, fate: BatchFate, answered_ms: float) -> None:
        for result in results:
            if result.batch is not None:
                self._report(result.batch, number, fate, answered_ms)

    def _report(self, batch: StoredBatch, number: int, fate: BatchFate, answered_ms: float, error: Errors | None = None) -> None:
        partition, leader_epoch, acks, info, records, at_ms = batch
        if acks:
            self._attempt(at_ms, number, place_of(partition), acks, fate, error, leader_epoch, info.first_offset, answered_ms, records)

    def _attempt(
        self,
        at_ms: float,
        number: int,
        place: LogPlace,
        acks: int,
        fate: BatchFate,
        error: Errors | None,
        leader_epoch: int,
        offset: int,
        answered_ms: float,
        records: bytes,
    ) -> None:
        wall_offset_ms = self._draft.wall_offset_ms()
        facts = (place, self._connection.client_id, acks, fate, "" if error is None else error.name, leader_epoch, offset)
        times = (at_ms + wall_offset_ms, answered_ms + wall_offset_ms)
        sender = (*self._identity, self._connection.info.software_name)
        self._draft.add_attempt(Attempt(at_ms, self._id, number, *facts, *times, records, self._quiet_end_ms, *sender))

    def _errors(self, body: Mapping[str, Any], parts: str, index: str) -> dict[tuple[str, int], Errors]:
        """Return the error for each failed partition in a Produce or Fetch response."""
        return {
            (self._name(topic.get("name") or topic.get("topic"), topic.get("topic_id")), part[index]): Errors(part["error_code"])
            for topic in body.get("responses", ())
            for part in topic[parts]
            if part.get("error_code")
        }

    def _name(self, name: str | None, topic_id: uuid.UUID | None) -> str:
        return name or self._draft.image.topic_name(topic_id) or ""

    # --- reads -----------------------------------------------------------------------------------

    def _without_errors(self, fetched: _FetchResults, body: Mapping[str, Any]) -> _FetchResults:
        """Drop the fetch results for partitions that have an error in the response. A fault rule may have replaced their records with that
        error.
        """
        if body.get("error_code"):
            return (), ()
        items, results = fetched
        failed = self._errors(body, "partitions", "partition_index")
        return items, [None if item.key in failed else result for item, result in zip(items, results, strict=True)]

    def _record_fetch(self, fetched: _FetchResults) -> None:
        items, results = fetched
        draft, index = self._draft, -1
        # Track the index manually, because zip() would make a single-partition fetch 1% slower.
        for result in results:
            index += 1
            if result is None or not (records := result["records"]):
                continue
            item = items[index]
            partition = draft.partition(item.key)
            if partition is None:
                continue
            log, start, aborted = partition.log, item.fetch_offset, result["aborted_transactions"]
            try:
                end = log.end_of_read(start, records)  # type: ignore[arg-type]
                holes: Sequence[tuple[int, int]] | None = ()
                if item.key[0] in INTERNAL_TOPICS:
                    # An internal topic's transaction markers are not reported when they are written, because it rarely has a reader.
                    holes = draft.internal_hole_finder.find(log, start, end, aborted or ())
                elif aborted or start < (log.first_dirty_offset or 0):
                    holes = draft.hole_finder.find(log, start, end, aborted or ())
            except ApiError, OSError:
                continue  # Ignore the error here. The next read will hit the same error and report it.
            self._fetches.append(
                (self._stats.bytes_out, self._connection.last_active_ms, partition, partition.leader_epoch, start, end, holes)
            )

    def _collect_fetches(self, *, is_over: bool) -> None:
        if not self._fetches:
            return
        fetches, delivered = self._fetches, self._connection.receipt.delivered_bytes(self._connection)
        count = bisect_right(fetches, delivered, key=itemgetter(0))
        self._fetches = [] if is_over else fetches[count:]
        runs: dict[HostedPartition, _ReadRun] = {}
        for _, at_ms, partition, leader_epoch, start, end, holes in fetches[:count]:
            run = runs.get(partition)
            if run is None or run.end != start or run.leader_epoch != leader_epoch:
                if run is not None:
                    self._report_run(partition, run)
                run = runs[partition] = _ReadRun(leader_epoch, start, at_ms)
            run.last_start, run.end, run.last_ms = start, end, at_ms
            if holes is None:
                run.holes.append((start, end))
                run.is_vague = True
            elif holes:
                run.holes += holes
        for partition, run in runs.items():
            self._report_run(partition, run)

    def _collect_reading(self, now_ms: float, *, is_over: bool) -> None:
        """Report the changes in which partitions the connection fetches from, and its jumps past records that it has not received.

        Idle consumers are known only from these reports.
        """
        connection, draft = self._connection, self._draft
        count = sum(count for (key, _), count in self._stats.apis.items() if key == _FETCH)
        if not count or connection.client_id.startswith(OWN_CLIENT_PREFIXES):
            return
        if count != self._fetch_count or (connection.request is not None and connection.request.api_key is _FETCH):
            self._fetch_count, self._fetching_ms = count, now_ms
        if is_over or self._fetching_ms < now_ms - FETCH_PAUSE_MS:
            if is_over or self._reading:
                draft.stopped.append((self._id, is_over))
            self._reading = {}
            return
        offsets = {item.key: item.fetch_offset for item in self._stats.reads}
        at_ms = now_ms + draft.wall_offset_ms()
        for key, offset in offsets.items():
            reached = self._reading.get(key)
            if reached is not None and not self._has_jumped(key, reached, offset):
                offsets[key] = reached
            elif key[0] not in INTERNAL_TOPICS and (place := draft.place(*key)) is not None:
                facts = (place, connection.client_id, -1, offset, offset, offset, at_ms, at_ms)
                draft.started.append(Given(connection.last_active_ms, self._id, *facts, **self._identity._asdict()))
        self._reading = offsets

    def _has_jumped(self, key: tuple[str, int], reached: int, offset: int) -> bool:
        """Whether a consumer has moved to a valid offset, either forward or back from beyond the end of the log."""
        if offset == reached or (partition := self._draft.partition(key)) is None:
            return False
        end = partition.log.log_end_offset
        return offset <= end and not offset < reached <= end

    def _report_run(self, partition: HostedPartition, run: _ReadRun) -> None:
        if partition.topic_partition in self._reading:
            self._reading[partition.topic_partition] = run.end
        client_id, wall_offset_ms = self._connection.client_id, self._draft.wall_offset_ms()
        facts = (place_of(partition), client_id, run.leader_epoch, run.start, run.end, run.last_start)
        times = (run.at_ms + wall_offset_ms, run.last_ms + wall_offset_ms)
        given = self._draft.given_internal if partition.topic_partition.topic in INTERNAL_TOPICS else self._draft.given
        given.append(Given(run.at_ms, self._id, *facts, *times, run.holes, run.is_vague, **self._identity._asdict()))

    def _record_acquired(self, ctx: RequestContext, body: Mapping[str, Any]) -> None:
        """Track the records that a share consumer acquired.

        The ledger counts these records as delivered even if the response is lost. This matches how share groups count deliveries.
        """
        draft, group = self._draft, ctx.request.group_id
        for topic in body.get("responses") or ():
            for part in topic["partitions"]:
                if not (ranges := part.get("acquired_records")):
                    continue
                if (partition := draft.partition((self._name("", topic["topic_id"]), part["partition_index"]))) is None:
                    continue
                place, epoch, now_ms = place_of(partition), partition.leader_epoch, draft.clock.now_ms()
                for acquired_range in ranges:
                    start, end, at = (
                        acquired_range["first_offset"],
                        acquired_range["last_offset"] + 1,
                        draft.last_acquired.get((group, place), -1),
                    )
                    if acquired_range["delivery_count"] == 1:
                        last = draft.given[at] if at >= 0 else None
                        if last is not None and (last.end_offset, last.leader_epoch, last.connection) == (start, epoch, self._id):
                            draft.given[at] = last._replace(end_offset=end)
                            continue
                        draft.last_acquired[group, place] = len(draft.given)
                    at_ms = now_ms + draft.wall_offset_ms()
                    draft.given.append(
                        Given(
                            now_ms,
                            self._id,
                            place,
                            ctx.client_id,
                            epoch,
                            start,
                            end,
                            start,
                            at_ms,
                            at_ms,
                            share_group=group,
                            **self._identity._asdict(),
                        )
                    )

    def _record_group_request(self, ctx: RequestContext, body: Mapping[str, Any]) -> None:
        if ctx.api_key is ApiKey.DELETE_GROUPS:
            self._draft.deleted_groups += [result["group_id"] for result in body["results"] if not result.get("error_code")]
            return
        is_commit = ctx.api_key is ApiKey.OFFSET_COMMIT
        if not is_commit and ctx.client_id.startswith(OWN_CLIENT_PREFIXES):
            return
        self._has_asked |= not is_commit
        now_ms = self._draft.clock.now_ms()
        at_ms = now_ms + self._draft.wall_offset_ms()
        for group, key, offset in self._commits(ctx.request, body) if is_commit else self._fetched_offsets(ctx.request, body):
            if (place := self._draft.place(*key)) is not None:
                fact = GroupOffset(now_ms, self._id, place, ctx.client_id, group, offset, is_commit, at_ms, *self._identity)
                self._draft.group_offsets[group, key, is_commit or (self._id, self._stats.requests)] = fact

    def _commits(self, request: Any, body: Mapping[str, Any]) -> Iterator[tuple[str, tuple[str, int], int]]:
        accepted = {key for key, _ in self._rows(body)}
        for topic in request.topics:
            name = self._name(getattr(topic, "name", ""), topic.topic_id)
            for part in topic.partitions:
                if (name, part.partition_index) in accepted:
                    yield request.group_id, (name, part.partition_index), part.committed_offset

    def _fetched_offsets(self, request: Any, body: Mapping[str, Any]) -> Iterator[tuple[str, tuple[str, int], int]]:
        # Count only OffsetFetch requests that list specific partitions. Those come from consumers, whereas admin tools request all
        # partitions.
        named = {group.group_id for group in request.groups or (request,) if getattr(group, "topics", None)}
        for group in body.get("groups") or (body,):
            name = group.get("group_id", getattr(request, "group_id", ""))
            for key, part in self._rows(group) if name in named else ():
                yield name, key, part["committed_offset"]

    def _rows(self, body: Mapping[str, Any]) -> Iterator[tuple[tuple[str, int], Mapping[str, Any]]]:
        for topic in body.get("topics") or ():
            name = self._name(topic.get("name"), topic.get("topic_id"))
            yield from (((name, part["partition_index"]), part) for part in topic["partitions"] if not part.get("error_code"))


def _sent_batch(ctx: RequestContext, records: bytes | None, budget: ConversionBudget) -> bytes:
    """Extract a partition's data from a Produce request and return it as a record batch. The result is empty if the data is an invalid
    message set.
    """
    if not records or ctx.version >= PRODUCE_BATCHES_FROM:
        return records or b""
    try:
        return up_convert(records, budget)
    except ApiError:
        return b""


def _producer_of(batch: StoredBatch) -> tuple[int, int]:
    header = read_header(batch[4])
    return header.producer_id, header.producer_epoch


def _can_be_reordered(records: bytes | None) -> bool:
    """Whether a retry could cause this batch to be written out of order.

    A batch with a producer id cannot be reordered, because its sequence numbers enforce the order.
    """
    return (
        records is not None and len(records) >= HEADER_BYTES and (header := read_header(records)).magic == MAGIC and header.producer_id < 0
    )
