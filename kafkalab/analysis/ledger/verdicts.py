"""Determines how failed produce attempts affect the ledger's record counts.

A retried record may have been written several times. How it is counted depends on which of those writes are in the leader's log.
"""

from collections.abc import Iterable
from typing import NamedTuple

from kafkalab.analysis.ledger.lineage import Lineage
from kafkalab.analysis.ledger.retries import Copy, FailedRun
from kafkalab.analysis.ledger.totals import Writer
from kafkalab.analysis.telemetry.ledger import LedgerEntry, LedgerKind, LedgerStep
from kafkalab.engine.telemetry.ledger_reports import Attempt, BatchFate


class CaseVerdict(NamedTuple):
    """Describes what happened to a sequence of records after an attempt to produce them failed.

    The result contains ledger entries. It also lists the records for which the acknowledgement reported by the broker needs correcting, as
    (leader epoch, offset) pairs.
    """

    entries: list[LedgerEntry]
    unheard: list[tuple[int, int]]
    """Records that the producer resent even though they had been appended successfully. This shows that the producer never read the
    response.
    """
    excused: list[tuple[int, int]]
    """The log positions of copies that have disappeared from the log without being considered lost."""


def judge(case: FailedRun, lineage: Lineage) -> CaseVerdict:
    """Determine what happened to a sequence of records after an attempt to produce them failed.

    If the leader deduplicated an idempotent batch, all attempts refer to the same position in the log.
    """
    positions: dict[tuple[int, int], Copy] = {}
    for copy in case.copies:
        if copy.offset >= 0:
            positions.setdefault(_position(copy), copy)
    present = sorted((copy for position, copy in positions.items() if lineage.has(*position)), key=lambda copy: copy.offset)
    reported = [copy for copy in case.copies if copy.attempt.fate not in (BatchFate.ERROR, BatchFate.NO_ANSWER)]
    heard = {_position(copy) for copy in reported if copy.attempt.fate is BatchFate.ACKNOWLEDGED}
    if reported and not _was_repeated((last := max(reported, key=_sending_order)).attempt, case):
        heard.add(_position(last))
    counted = sorted({_position(copy) for copy in reported})
    lost = max(heard) if heard and not present else None
    failure = next((copy.attempt for copy in case.copies if copy.attempt.fate is not BatchFate.ACKNOWLEDGED), case.copies[0].attempt)

    entries: list[LedgerEntry] = []
    if present:
        first = present[0]
        own_failure = failure if first.attempt.fate is BatchFate.ACKNOWLEDGED else first.attempt
        if not heard:
            entries.append(_entry("in_doubt", case, first, LedgerStep(), own_failure))
        entries += [_entry("duplicated", case, copy, _step(first.attempt, first.offset), own_failure) for copy in present[1:]]
        overtaker = first.overtaker
        if overtaker is not None and overtaker.offset < first.offset and lineage.has(overtaker.leader_epoch, overtaker.offset):
            entries.append(_entry("reordered", case, first, _step(overtaker, overtaker.offset), failure))
    return CaseVerdict(
        entries,
        unheard=[position for position in counted if position not in heard],
        excused=[position for position in counted if position != lost and not lineage.has(*position)],
    )


def _sending_order(copy: Copy) -> tuple[int, float, int]:
    """Return a key that sorts produce attempts in the order in which they were sent. Brokers may have handled them in another order.

    The key assumes that a producer never goes back to an earlier leader or an older connection.
    """
    attempt = copy.attempt
    return attempt.leader_epoch, attempt.connection[2], attempt.number


def _was_repeated(success: Attempt, case: FailedRun) -> bool:
    """Whether the producer resent the records on a newer connection or to a later leader.

    An attempt on an older connection is not a resend, even if it failed after the successful attempt. It is the original request, which the
    broker processed after the retry.
    """
    return any(copy.attempt.connection[2] > success.order_ms or copy.attempt.leader_epoch > success.leader_epoch for copy in case.copies)


def joined(entries: Iterable[LedgerEntry]) -> list[LedgerEntry]:
    """Merge ledger entries that cover contiguous offsets and otherwise have the same details."""
    result: list[LedgerEntry] = []
    for entry in sorted(entries, key=lambda entry: (entry.kind, entry.start_offset)):
        if result and _continues(result[-1], entry):
            result[-1] = result[-1]._replace(end_offset=entry.end_offset, records=result[-1].records + entry.records, last_ms=entry.last_ms)
        else:
            result.append(entry)
    return result


def _continues(last: LedgerEntry, entry: LedgerEntry) -> bool:
    def facts(entry: LedgerEntry) -> tuple[object, ...]:
        distance = entry.start_offset - entry.other.offset if entry.kind == "duplicated" else 0
        return entry.kind, entry.cause, entry.error, Writer.of(entry), entry.step.leader_epoch, entry.other.leader_epoch, distance

    return last.end_offset == entry.start_offset and facts(last) == facts(entry)


def _position(copy: Copy) -> tuple[int, int]:
    return copy.attempt.leader_epoch, copy.offset


def _step(attempt: Attempt, offset: int) -> LedgerStep:
    return LedgerStep(attempt.at_ms, attempt.connection[0], attempt.leader_epoch, offset, attempt.client_id, attempt.application)


def _entry(kind: LedgerKind, case: FailedRun, copy: Copy, other: LedgerStep, failure: Attempt) -> LedgerEntry:
    attempt = copy.attempt
    return LedgerEntry(
        kind,
        attempt.place.topic,
        attempt.place.partition,
        copy.offset,
        copy.offset + case.records,
        case.records,
        "error" if failure.error else "no_answer",
        _step(attempt, copy.offset),
        other,
        last_ms=attempt.at_ms,
        acks=attempt.acks,
        is_idempotent=case.is_idempotent,
        error=failure.error,
        failed_ms=failure.answered_ms,
    )
