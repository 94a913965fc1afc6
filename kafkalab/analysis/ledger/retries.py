"""Detects retries among the batches that one application has sent to one partition under one client id.

A batch with a producer id is identified by its first sequence number; see :mod:`~kafkalab.analysis.ledger.renumbering`. Other batches are
compared record by record, because librdkafka regroups retried records into new batches.

An identical record counts as a retry only if the producer had a reason to resend it:

- The first attempt failed, or it got no response and the record arrived again on another connection.
  The key, value and headers must match. The timestamp may differ, because some clients reset it.
- The first attempt succeeded, and one of two things happened. Either the client may have missed the response and resent the record on
  another connection, or the broker processed the retry before the first attempt. In both cases, the timestamp must also match.
- The first attempt succeeded, but the producer resent its whole request; see :mod:`~kafkalab.analysis.ledger.resent_requests`.

Reports from different brokers can arrive in any order, so the search for retries runs again after each report. The search skips attempts
that have been set aside as inactive (see :mod:`~kafkalab.analysis.ledger.dormant`). A batch is decoded at most once, and only if one of the
cases above can apply.
"""

from bisect import bisect_left
from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.ledger.dormant import DormantAttempts
from kafkalab.analysis.ledger.renumbering import original_batch_ids
from kafkalab.analysis.ledger.sent import DecodingAllowance, RecordFingerprint, RequestNumber, Sent
from kafkalab.engine.telemetry.ledger_reports import Attempt, BatchFate, ConnectionId

ACTIVE_CONNECTIONS: Final = 64
"""Retry detection always checks this many of the most recent connections.

Older connections are checked only if they were involved in a failure or a retry.
"""
SETTLED_FINGERPRINTS_MAX: Final = 20_000
"""The maximum number of record fingerprints to store. Above this limit, old produce attempts are evicted, unless they are still awaiting a
retry.
"""
FAILOVER_MS: Final = 10_000.0
"""The period after a leader change during which any write is treated as a possible retry. The first attempt may not have been seen, because
it may never have reached the previous leader.
"""
FRESH_MS: Final = 500.0
"""A batch is treated as a retry of a timed-out request only if it is at least this old when it arrives."""


class Copy(NamedTuple):
    """A single attempt to send the records in a :class:`FailedRun`."""

    attempt: Attempt
    offset: int
    """The offset in the log, or -1 if the records were not appended."""
    overtaker: Attempt | None = None
    """A batch that was originally sent after this batch, but appended before it."""


class FailedRun(NamedTuple):
    """A sequence of consecutive records that had at least one failed produce attempt. The records were sent together in every attempt.

    Other modules in this package call such a sequence a "case".
    """

    records: int
    is_idempotent: bool
    copies: tuple[Copy, ...]
    has_keyless: bool = False


_Record = list[tuple[Sent, int]]
"""Each attempt to send a record, as a (batch, index in the batch) pair."""
_Waiting = dict[Hashable, dict[ConnectionId, list[_Record]]]
"""Queues of records that may still be retried. The queues are lists because nearly all of them hold a single record. At that size, a deque
takes ten times as much memory as a list.
"""


class Retries:
    """Tracks one producer's recent send attempts to one partition."""

    def __init__(self) -> None:
        self._sent: dict[RequestNumber, Sent] = {}
        self._records: Sequence[_Record] = ()
        self._unmatched: list[Sent] = []
        self._dormant = DormantAttempts()
        self._active_bytes = 0
        self.last_ms = 0.0
        self.cases: tuple[FailedRun, ...] = ()
        """The :class:`FailedRun` entries found by the last call to :meth:`match`. They may change as more produce attempts arrive."""
        self.is_incomplete = False
        """Whether some retries may have gone undetected. This happens if a batch could not be compared with other batches, or was evicted
        too early.
        """
        self.has_broken = False
        """Whether a non-idempotent producer's connection was lost while requests or responses may have been in flight."""
        self.unexplained: frozenset[RequestNumber] = frozenset()
        """The partly failed requests for which it is unknown whether the producer resent the batch that succeeded here."""

    def __bool__(self) -> bool:
        return bool(self._sent or self._dormant)

    @property
    def size_bytes(self) -> int:
        return self._active_bytes + self._dormant.size_bytes

    def add(self, attempt: Attempt, leader_since_ms: float) -> Sent:
        """Add a produce attempt. Call :meth:`match` afterwards."""
        sent = Sent(attempt)
        self._unmatched.append(sent)
        self._activate(self._dormant.take_connection(attempt.connection))
        if (known := self._sent.get(sent.request)) is not None and known.prints is not None:
            sent.prints, sent.has_keyless, sent.attempt = known.prints, known.has_keyless, attempt._replace(batch=b"")
            if known.attempt.fate is BatchFate.DISREGARDED:
                sent.disregard(known.attempt.error)
        self._sent[sent.request] = sent
        self.last_ms = max(self.last_ms, attempt.order_ms)
        is_open = attempt.fate is BatchFate.NO_ANSWER or (attempt.fate is BatchFate.UNCONFIRMED and attempt.quiet_end_ms < 0)
        self.has_broken |= not sent.is_idempotent and (is_open or _may_have_been_sent_to_previous_leader(sent, leader_since_ms))
        return sent

    def batches(self) -> Iterable[Sent]:
        """Return the attempts that are checked for retries."""
        return self._sent.values()

    def batch_of(self, request: RequestNumber) -> Sent | None:
        """Return the batch that a request carried, unless it has been set aside or evicted."""
        return self._sent.get(request)

    def attempts_since(self, request: RequestNumber) -> list[tuple[Sent, int]]:
        """Follow a record of a failed batch from that request on. Return each attempt, with the timestamp that the record had in it."""
        failed = self._sent.get(request)
        for record in self._records:
            for at, (sent, _) in enumerate(record):
                if sent is failed:
                    return [(later, _timestamp(later, index)) for later, index in record[at:]]
        return []

    def set_unexplained(self, request: RequestNumber, is_unexplained: bool) -> bool:
        """Add a request to :attr:`unexplained`, or remove it. Return whether that changed anything."""
        if is_unexplained == (request in self.unexplained):
            return False
        self.unexplained ^= {request}
        return True

    def match(self, allowance: DecodingAllowance) -> None:
        """Match retries to their original attempts and update :attr:`cases`."""
        self._activate(self._dormant.take_related(self._unmatched))
        self._unmatched = []
        ordered = self._ordered()
        self._records = self._link(ordered, allowance) if any(sent.attempt.fate is not BatchFate.ACKNOWLEDGED for sent in ordered) else ()
        self.cases = tuple(_failed_runs(self._records, ordered))
        self.has_broken = self.has_broken or _has_outlived_connection(ordered, self._dormant.last_quiet_end_ms)
        self._move_to_dormant(ordered)
        self._active_bytes = sum(sent.size_bytes for sent in self._sent.values())

    def expire(self, before_ms: float) -> None:
        """Drop the produce attempts that are too old to be retried, unless they were involved in a failure or a retry."""
        self._dormant.expire(before_ms)
        old = {sent for sent in self._sent.values() if sent.attempt.order_ms < before_ms}
        for sent in old.difference(sent for record in self._records for sent, _ in record) if old else ():
            del self._sent[sent.request]
            self._active_bytes -= sent.size_bytes

    def close_settled(self) -> list[FailedRun]:
        """Evict the oldest produce attempts if there are too many record fingerprints to compare efficiently. Return the attempts'
        :class:`FailedRun` entries.

        Eviction stops at the first attempt that is still awaiting a retry.
        """
        if sum(len(sent.prints or ()) for sent in self._sent.values()) <= SETTLED_FINGERPRINTS_MAX:
            return []
        ordered = self._ordered()
        waiting = {record[0][0] for record in self._records if record[-1][0].has_failed}
        return self._close(ordered, next((at for at, sent in enumerate(ordered) if sent in waiting), len(ordered)))

    def close_older_half(self) -> list[FailedRun]:
        """Evict old produce attempts to free memory, starting with the attempts that are already excluded from retry detection.

        Return the :class:`FailedRun` entries that can no longer change.
        """
        if self._dormant:
            self._dormant.drop_older_half()
            return []
        ordered = self._ordered()
        count = (len(ordered) + 1) // 2
        old = set(ordered[:count])
        self.is_incomplete |= any(record[0][0] in old and record[-1][0].has_failed for record in self._records)
        return self._close(ordered, count)

    def _close(self, ordered: Sequence[Sent], count: int) -> list[FailedRun]:
        old = set(ordered[:count])
        closed = [record for record in self._records if record[0][0] in old]
        self._records = [record for record in self._records if record[0][0] not in old]
        for record in closed:
            for sent, index in record:
                if sent.prints:
                    sent.prints[index] = None
        for sent in old:
            del self._sent[sent.request]
            self._active_bytes -= sent.size_bytes
        self.cases = tuple(_failed_runs(self._records, ordered))
        return list(_failed_runs(closed, ordered))

    def _activate(self, batches: Iterable[Sent]) -> None:
        for sent in batches:
            self._sent[sent.request] = sent

    def _move_to_dormant(self, ordered: Sequence[Sent]) -> None:
        newest_first: dict[ConnectionId, list[Sent]] = {}
        for sent in reversed(ordered):
            newest_first.setdefault(sent.attempt.connection, []).append(sent)
        if len(newest_first) <= ACTIVE_CONNECTIONS:
            return
        involved = {sent.attempt.connection for record in self._records for sent, _ in record}
        for connection, batches in reversed(list(newest_first.items())[ACTIVE_CONNECTIONS:]):
            if connection not in involved:
                self._dormant.add(connection, batches)
                for sent in batches:
                    del self._sent[connection, sent.attempt.number]

    def _ordered(self) -> list[Sent]:
        return sorted(self._sent.values(), key=_sort_key)

    def _link(self, ordered: Sequence[Sent], allowance: DecodingAllowance) -> Sequence[_Record]:
        """Return the records that were sent more than once, along with the records that failed to send."""
        everywhere, troubled = (
            _Timestamps(ordered),
            _Timestamps([batch for batch in ordered if batch.attempt.fate is not BatchFate.ACKNOWLEDGED]),
        )
        failed: _Waiting = {}
        succeeded: _Waiting = {}
        records: list[_Record] = []
        _restore_fingerprints(ordered)
        for sent in ordered:
            is_unconfirmed = sent.attempt.fate is BatchFate.UNCONFIRMED
            if not (sent.has_failed or failed or troubled.overlap(sent) or (is_unconfirmed and everywhere.overlap(sent))):
                continue
            if sent.prints is None:
                sent.decode(allowance)
            if sent.prints is None:
                self.is_incomplete = True
                if sent.has_failed:
                    records.append([(sent, 0)])
                continue
            found: list[tuple[RecordFingerprint, _Record]] = []
            for index, fingerprint in enumerate(sent.prints):
                if fingerprint is not None:
                    record = _pop_match(failed, fingerprint[0], sent)
                    if record is None:
                        record = _pop_match(succeeded, fingerprint, sent)
                    if record is None:
                        record = []
                        records.append(record)
                    record.append((sent, index))
                    found.append((fingerprint, record))
            # Add the records only after the whole batch has been matched, because identical records in one batch are not retries of each
            # other.
            waiting = failed if sent.has_failed else succeeded
            for fingerprint, record in found:
                by_connection = waiting.setdefault(fingerprint[0] if sent.has_failed else fingerprint, {})
                by_connection.setdefault(sent.attempt.connection, []).append(record)
            if found:
                sent.origin = _origin(found[-1][1])
        return tuple(record for record in records if len(record) > 1 or record[0][0].has_failed)


def _sort_key(sent: Sent) -> tuple[float, ConnectionId, int]:
    return sent.attempt[:3]


def _restore_fingerprints(ordered: Sequence[Sent]) -> None:
    """Give every resend of an idempotent batch the fingerprint of the original batch, so that it is recognized as a retry."""
    batches = {sent: sent.numbered for sent in ordered if sent.numbered is not None and sent.prints != [None]}
    answered = {batch.name for sent, batch in batches.items() if sent.attempt.fate is BatchFate.ACKNOWLEDGED}
    first = original_batch_ids(batches.values(), answered)
    for sent, batch in batches.items():
        sent.prints = [(first.get(batch.name, batch.name), 0)]


def _may_have_been_sent_to_previous_leader(sent: Sent, leader_since_ms: float) -> bool:
    """Whether a batch may have been sent to the previous leader first. This is possible if the batch arrived after an election, but is old
    enough to have been sent before it.
    """
    at_ms = sent.attempt.at_ms
    if sent.attempt.leader_epoch <= 0 or at_ms >= leader_since_ms + FAILOVER_MS:
        return False
    return not max(leader_since_ms, at_ms - FRESH_MS) < sent.first_timestamp < at_ms + FRESH_MS


def _has_outlived_connection(batches: Sequence[Sent], dormant_end_ms: float) -> bool:
    """Whether a connection that seemed to be idle may have closed while a batch was still in flight.

    This is possible if the batch was created before the connection closed, but did not reach the broker until after it closed.
    """
    plain = [sent for sent in batches if not sent.is_idempotent]
    ends = sorted(end for end in {dormant_end_ms, *(sent.attempt.quiet_end_ms for sent in plain)} if end >= 0)
    return bool(ends) and any(bisect_left(ends, sent.first_timestamp) < bisect_left(ends, sent.attempt.at_ms) for sent in plain)


class _Timestamps:
    """Tracks the earliest and latest record timestamps in a set of batches, separately for each connection."""

    def __init__(self, batches: Sequence[Sent]) -> None:
        self._bounds: dict[ConnectionId, tuple[int, int]] = {}
        for sent in batches:
            first, last = self._bounds.get(sent.attempt.connection, (sent.first_timestamp, sent.last_timestamp))
            self._bounds[sent.attempt.connection] = min(first, sent.first_timestamp), max(last, sent.last_timestamp)

    def overlap(self, sent: Sent) -> bool:
        """Whether any record in this batch may also have been sent on another connection."""
        return any(
            first <= sent.last_timestamp and sent.first_timestamp <= last and connection != sent.attempt.connection
            for connection, (first, last) in self._bounds.items()
        )


def _pop_match(waiting: _Waiting, key: Hashable, sent: Sent) -> _Record | None:
    """Remove and return the oldest previously sent record that this batch could be retrying."""
    by_connection = waiting.get(key)
    for connection, queue in by_connection.items() if by_connection else ():
        last = queue[0][-1][0].attempt
        if last.instance != sent.attempt.instance and not sent.is_idempotent:
            # An identical record from another process is a new record, not a retry.
            continue
        if sent.is_idempotent or last.fate in (BatchFate.ERROR, BatchFate.DISREGARDED):
            can_repeat = True
        else:
            # If a request gets no response, the client closes the connection and resends the request on a new connection.
            can_repeat = connection != sent.attempt.connection and (last.fate is not BatchFate.ACKNOWLEDGED or _is_overtaken(sent, last))
        if can_repeat:
            record = queue.pop(0)
            if not queue:
                del waiting[key][connection]
                if not waiting[key]:
                    del waiting[key]
            return record
    return None


def _is_overtaken(sent: Sent, success: Attempt) -> bool:
    """Whether this batch may be the first attempt of a write, even though it was processed after the successful retry.

    A retry can overtake the original request if that request is processed late, by a leader that was paused or has since been replaced.
    """
    return sent.has_failed or (sent.attempt.fate is BatchFate.UNCONFIRMED and sent.attempt.leader_epoch < success.leader_epoch)


def _origin(record: _Record) -> tuple[ConnectionId, int, int, int]:
    sent, index = record[0]
    return *sent.request, index, _timestamp(sent, index)


def _timestamp(sent: Sent, index: int) -> int:
    fingerprint = sent.prints[index] if sent.prints else None
    return sent.first_timestamp if fingerprint is None else fingerprint[1]


def _failed_runs(records: Sequence[_Record], ordered: Sequence[Sent]) -> Iterator[FailedRun]:
    appended = [sent for sent in ordered if sent.attempt.offset >= 0] if records else []
    is_shuffled = any(sent.attempt.fate is BatchFate.NO_ANSWER for sent in ordered) if records else False
    at = 0
    while at < len(records):
        record, count = records[at], 1
        while at + count < len(records) and records[at + count] == [(sent, index + count) for sent, index in record]:
            count += 1
        at += count
        first = record[0][0]
        if any(sent.attempt.offset >= 0 for sent, _ in record):
            copies = tuple(
                Copy(
                    sent.attempt._replace(batch=b""),
                    -1 if sent.attempt.offset < 0 else sent.attempt.offset + index,
                    _overtaker(record, sent, appended, is_shuffled),
                )
                for sent, index in record
            )
            size = first.records if first.is_idempotent or first.prints is None else count
            yield FailedRun(size, first.is_idempotent, copies, first.has_keyless)


def _overtaker(record: _Record, retry: Sent, appended: Sequence[Sent], is_shuffled: bool) -> Attempt | None:
    """Return the last batch that was appended out of order, ahead of a retried record. Return None if there is no such batch.

    A batch is out of order if it was created after the record, but was appended between the record's first attempt and its retry. Only the
    connections that carried the record are considered, because other connections may belong to another producer with the same client id.

    :param is_shuffled: whether a connection closed with requests in flight. If so, the original requests may never have reached the broker,
        and the retries may have arrived in any order.
    """
    if retry.is_idempotent or retry.attempt.offset < 0:
        return None
    connections = {sent.attempt.connection for sent, _ in record}
    origin = _origin(record)
    between = appended[
        bisect_left(appended, _sort_key(record[0][0]), key=_sort_key) : bisect_left(appended, _sort_key(retry), key=_sort_key)
    ]
    for sent in reversed(between):
        is_later = sent.origin[1:3] > origin[1:3] if sent.origin[0] == origin[0] else sent.origin[3] > origin[3]
        if is_later and sent.attempt.connection in connections and not (is_shuffled and sent.origin[3] <= origin[3]):
            return sent.attempt._replace(batch=b"")
    return None
