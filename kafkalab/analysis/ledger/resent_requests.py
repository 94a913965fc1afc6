"""Detects a producer that resends a whole Produce request although only some of its partitions failed, as KafkaJS does.

A producer may also send equal records on purpose, so an equal batch alone proves nothing. A successful batch counts as resent only if its
copy travels with the retry of the failed batch, and the producer treated the timestamps of both in the same way. KafkaJS can also
drop the failed batch, if its new leader has already answered another part of the send; the copy then travels alone. If the evidence is
inconclusive, nothing is counted and the number of duplicates becomes a lower bound.
"""

from collections.abc import Collection
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Final

from kafkalab.analysis.ledger.retries import Retries
from kafkalab.analysis.ledger.sent import DecodingAllowance, RequestNumber, Sent
from kafkalab.engine.telemetry.ledger_reports import BatchFate

REQUESTS_MAX: Final = 256
"""The number of failed requests that are watched for a resend."""
TOGETHER_MS: Final = 100
"""Batches for different brokers count as one send if their new timestamps are at most this far apart."""
REPORT_DELAY_MS: Final = 10_000
"""How long after a retry the batches that were sent with it may still be reported."""
RESEND_WITHIN_MS: Final = 60_000
"""How long a failed request is watched if its failed batch is not retried."""


class _Verdict(Enum):
    RESENT = auto()
    NOT_RESENT = auto()
    UNKNOWN = auto()


@dataclass(slots=True)
class _FailedRequest:
    failed: Retries
    """The attempts on a partition that returned an error."""
    error: str
    succeeded: dict[Retries, None] = field(default_factory=dict)
    """The attempts on each partition that accepted its batch, unless that batch is already known to have been resent."""


class ResentRequests:
    """Watches the requests of non-idempotent producers in which some partitions failed and others succeeded."""

    def __init__(self) -> None:
        self._requests: dict[RequestNumber, _FailedRequest] = {}

    def add(self, sent: Sent, retries: Retries) -> None:
        """Take note of a produce attempt. A broker reports the failed batches of a request before the successful ones."""
        if sent.is_idempotent:
            return
        if sent.attempt.fate is BatchFate.ERROR:
            self._requests.setdefault(sent.request, _FailedRequest(retries, sent.attempt.error))
            if len(self._requests) > REQUESTS_MAX:
                del self._requests[next(iter(self._requests))]
        elif not sent.has_failed and (request := self._requests.get(sent.request)) is not None:
            request.succeeded[retries] = None

    def review(self, matched: Collection[Retries], allowance: DecodingAllowance, now_ms: float) -> set[Retries]:
        """Judge the requests that the latest attempts may have resent. Return the trackers that this changed."""
        changed: set[Retries] = set()
        for number, request in list(self._requests.items()):
            affected = [retries for retries in request.succeeded if retries in matched or request.failed in matched]
            if not affected:
                continue
            attempts = request.failed.attempts_since(number)
            for retries in affected:
                if (first := retries.batch_of(number)) is None or first.has_failed or not attempts:
                    continue
                verdict = _judge(first, retries, request.failed, attempts, allowance)
                if verdict is _Verdict.RESENT:
                    first.disregard(request.error)
                    del request.succeeded[retries]
                if retries.set_unexplained(number, verdict is _Verdict.UNKNOWN) or verdict is _Verdict.RESENT:
                    changed.add(retries)
            wait_ms = REPORT_DELAY_MS if len(attempts) > 1 else RESEND_WITHIN_MS
            if not attempts or attempts[-1][0].attempt.order_ms + wait_ms < now_ms:
                del self._requests[number]
        return changed


def _judge(first: Sent, retries: Retries, failed: Retries, attempts: list[tuple[Sent, int]], allowance: DecodingAllowance) -> _Verdict:
    """Decide whether a successful batch was resent.

    :param attempts: each attempt to send a record that failed in the same request, with the timestamp that the record had.
    """
    instance = first.attempt.instance
    similar = [
        sent for sent in retries.batches() if not sent.has_failed and (sent.records, sent.attempt.instance) == (first.records, instance)
    ]
    later = [sent for sent in similar if sent is not first and sent.attempt.order_ms >= first.attempt.order_ms]

    def equal(batches: list[Sent]) -> list[Sent]:
        return [sent for sent in batches if (contents := sent.contents(allowance)) and contents == first.contents(allowance)]

    if len(attempts) == 1:
        # The producer has not retried yet, has given up, or has assigned the records to other partitions. Only a library that does not
        # send its name is known to drop the failed batch while it resends the others.
        has_moved_on = any(
            not sent.has_failed and sent.attempt.instance == instance and sent.attempt.order_ms > first.attempt.order_ms
            for sent in failed.batches()
        )
        if first.attempt.software_name or not has_moved_on:
            return _Verdict.UNKNOWN
        copies = equal([sent for sent in later if sent.first_timestamp != first.first_timestamp])
        return _Verdict.RESENT if copies and len(equal(similar)) == 2 else _Verdict.UNKNOWN

    (_, old_timestamp), (retry, new_timestamp) = attempts[:2]
    is_restamped = new_timestamp != old_timestamp
    candidates = [
        sent
        for sent in later
        if (sent.request == retry.request or sent.attempt.connection[0] != retry.attempt.connection[0])
        and (sent.first_timestamp != first.first_timestamp) == is_restamped
    ]
    if not (copies := equal(candidates)):
        is_compared = not candidates or all(sent.contents(allowance) for sent in (first, *candidates))
        return _Verdict.NOT_RESENT if is_compared else _Verdict.UNKNOWN
    is_together = any(
        copy.request == retry.request or (is_restamped and abs(copy.first_timestamp - new_timestamp) <= TOGETHER_MS) for copy in copies
    )
    # If the retries cannot account for all equal batches, the application repeats itself, and any of them may be a new record.
    return _Verdict.RESENT if is_together and len(equal(similar)) <= len(attempts) else _Verdict.UNKNOWN
