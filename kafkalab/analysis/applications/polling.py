"""Says whether a consumer polls, from its own reports.

A handler that is blocked and one that is busy with a long task both do not poll, so a gap never makes a stall certain. Clients report
only when a poll began, so a consumer that waits inside one long poll has a gap too.
"""

from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.applications.measured import LastPoll, PollEvidence
from kafkalab.analysis.applications.pace import FIRST_PATIENCE_MS, PATIENCE_FACTOR_MIN, Wait
from kafkalab.analysis.applications.state import Consumer, TrackedClient
from kafkalab.analysis.applications.wording import format_duration
from kafkalab.common.texts import translatable

REPORT_LASTS_MS: Final = 10_000
"""How long a report describes the present. It is a little more than three push intervals."""
POLLING_GAP_MS_MAX: Final = 7_000
"""A consumer that reports a poll within this time still polls. Spring Kafka lets a poll wait for 5 s."""
GAP_MS_MIN: Final = 10_000
"""The shortest gap that is reported."""
HANDOVER_MS: Final = 2_000
"""A poll within this time after records began to wait may be the one that returned them."""


def follow_polls(consumer: Consumer, now_ms: float, *, prefetches: bool) -> None:
    """Update ``Consumer.polling`` once the consumer's pace is known.

    :param prefetches: whether the client's library keeps fetching while the application is not polling.
    """
    polling = consumer.polling
    last = _last_poll(consumer.client, now_ms)
    polling.last = last
    gap_ms = 0.0 if last is None else max(0.0, last.reported_ms - max(last.latest_ms, consumer.pace.advanced_ms))
    if last is not None and gap_ms < min(polling.gap_ms, GAP_MS_MIN):
        polling.longest_gap_ms = max(polling.longest_gap_ms, polling.gap_ms)
    polling.gap_ms = gap_ms
    if last is None:
        polling.is_held_at_end = False
        return
    _follow_idling(consumer, last, now_ms)
    is_fetching = any(progress.is_fetched(now_ms) for _, progress in consumer.partitions)
    polling.is_inside_poll = is_fetching and not prefetches
    is_outside_poll = polling.polls_when_idle if prefetches else not is_fetching
    polling.is_held_at_end = _is_gap_unusual(consumer) and (polling.is_held_at_end or (is_outside_poll and _has_gap_at_end(consumer)))


def poll_evidence(consumer: Consumer, waits: Sequence[Wait]) -> PollEvidence | None:
    """Say whether a consumer has polled while records have waited. Return None if its reports do not show that."""
    last = consumer.polling.last
    if consumer.polling.gap_ms >= GAP_MS_MIN:
        return PollEvidence(is_polling=False, description=describe_gap(consumer))
    if last is None or last.earliest_ms is None or last.reported_ms - last.earliest_ms > POLLING_GAP_MS_MAX:
        return None
    if any(last.earliest_ms > wait.since_ms + HANDOVER_MS for wait in waits):
        return PollEvidence(is_polling=True, description=translatable("It still calls poll()."))
    return None


def describe_gap(consumer: Consumer) -> str:
    span = format_duration(consumer.polling.gap_ms, is_growing=True)
    return translatable("It has not called poll() for {span}.").format(span=span)


def may_be_held_at_end(consumer: Consumer) -> bool:
    """Whether a consumer has not polled since it caught up, and has never shown that its polls wait for that long."""
    polling = consumer.polling
    return not polling.is_inside_poll and _is_gap_unusual(consumer) and _has_gap_at_end(consumer) and polling.longest_gap_ms < GAP_MS_MIN


def _last_poll(client: TrackedClient, now_ms: float) -> LastPoll | None:
    """Return what holds for all the consumers that share a client id. A report does not say which of them it is from."""
    polls = [poll for poll in client.last_polls.values() if now_ms - poll.reported_ms < REPORT_LASTS_MS]
    groups = {session.group for session in client.sessions if session.is_active and session.has_joined}
    if not polls or len(polls) < len(groups):
        return None
    earliest = [poll.earliest_ms for poll in polls if poll.earliest_ms is not None]
    return LastPoll(
        reported_ms=min(poll.reported_ms for poll in polls),
        earliest_ms=min(earliest) if len(earliest) == len(polls) else None,
        latest_ms=max(poll.latest_ms for poll in polls),
    )


def _follow_idling(consumer: Consumer, last: LastPoll, now_ms: float) -> None:
    polling = consumer.polling
    partitions = [progress for _, progress in consumer.partitions]
    received_ms = max((progress.received.at_ms for progress in partitions if progress.received is not None), default=0.0)
    has_lag = any(progress.known_lag for progress in partitions)
    if has_lag or polling.caught_up_ms is None or received_ms > polling.caught_up_ms:
        polling.caught_up_ms = None if has_lag else max(now_ms, received_ms)
        polling.idle_poll_ms = None
    elif last.earliest_ms is not None and last.earliest_ms > polling.caught_up_ms:
        # One poll follows the last record in any case. Until they are committed, it may still be taking records from its buffer.
        polling.idle_poll_ms = polling.idle_poll_ms or last.earliest_ms
        has_polled_again = last.earliest_ms > polling.idle_poll_ms + HANDOVER_MS
        polling.polls_when_idle |= has_polled_again and not any(progress.uncommitted for progress in partitions)


def _is_gap_unusual(consumer: Consumer) -> bool:
    return consumer.polling.gap_ms >= max(FIRST_PATIENCE_MS, PATIENCE_FACTOR_MIN * consumer.polling.longest_gap_ms)


def _has_gap_at_end(consumer: Consumer) -> bool:
    """Whether a group's consumer has no lag, and is not known to have polled after its last records."""
    if not consumer.group or consumer.polling.caught_up_ms is None or consumer.polling.idle_poll_ms is not None:
        return False
    own = (progress for reading, progress in consumer.partitions if progress.client is consumer.client and not reading.is_shared)
    return any(progress.received is not None for progress in own)
