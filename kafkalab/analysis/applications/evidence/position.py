"""Works out which records a halted handler may be at, from the order of its consumer's fetches and commits.

A commit does not show that a record was handled. Most libraries commit what they have handed over, and so do some programs. The records
of the last commit therefore stay open, unless the consumer has visibly moved on.
"""

import math
from collections.abc import Iterable
from typing import Final

from kafkalab.analysis.applications.evidence.fetched import partitions_read_by
from kafkalab.analysis.applications.links import OpenRecords
from kafkalab.analysis.applications.progress import Mark, Role
from kafkalab.analysis.applications.state import Instance, Progress
from kafkalab.analysis.telemetry.evidence import OffsetRange
from kafkalab.engine.protocol.apis import ApiKey

SAME_COMMIT_MS: Final = 1_000
"""Commits of several partitions count as one if they are this close. The brokers report only the last of them twice a second."""
PROMPT_FAILURE_MS: Final = 1_500
PAUSE_FACTOR: Final = 4
"""A failure is about a new fetch if it follows within the time above, and the consumer had waited this many times longer for that fetch."""
_JAVA: Final = "apache-kafka-java"


def open_records(instance: Instance, failed_ms: float | None) -> OpenRecords:
    """Return where an instance that has done no work since can be.

    :param failed_ms: when it printed an exception or ended. None for a hang, whose start is unknown.
    """
    inputs = [(partition, progress) for partition, progress in partitions_read_by(instance) if progress.usage.role is not Role.OWN_STATE]
    commits = [commit for _, progress in inputs if (commit := _last_commit(progress)) is not None]
    latest_commit_ms = max((commit.at_ms for commit in commits), default=-math.inf)
    fetches = [fetch for _, progress in inputs for fetch in progress.trail.fetches if fetch.at_ms <= _left_ms(progress)]
    possible = []
    likely = []
    unreached = []
    for partition, progress in sorted(inputs, key=lambda each: _received_ms(each[1]), reverse=True):
        if progress.received is None or progress.resume_offset is None:
            continue
        # kafka-go can commit records of a response that is still being sent.
        end = max(_end_before_leaving(progress, progress.received.records_end), progress.resume_offset if progress.has_advanced else 0)
        start = progress.resume_offset
        likely_start = start
        if progress.has_advanced and not _has_moved_on(progress, latest_commit_ms, fetches, failed_ms):
            start = _start_of_last_commit(progress, progress.resume_offset)
            likely_start = start if _commits_whole_batch(progress) else progress.resume_offset - 1
        if progress.is_retrying:
            start = min(start, progress.received.fetch_offset)
            likely_start = min(likely_start, progress.received.fetch_offset)
        if start < end:
            possible.append(OffsetRange(*partition, start, end))
            likely.append(OffsetRange(*partition, likely_start, end))
            if commits_each_record(progress):
                unreached.append(OffsetRange(*partition, progress.resume_offset + 1, end))
    return OpenRecords(tuple(possible), tuple(likely), tuple(unreached))


def handled_offsets(progress: Progress) -> range:
    """Return the offsets that a partition's current reader has received and then got past."""
    if progress.received is None or progress.committed is None or not progress.has_advanced:
        return range(0)
    return range(progress.received.start.offset, _start_of_last_commit(progress, progress.committed))


def commits_each_record(progress: Progress) -> bool:
    """Whether the reader's last commit covered one record, although it had received more."""
    is_between_fetches = any(fetch.offset == progress.committed for fetch in progress.trail.fetches)
    return bool(progress.uncommitted) and not is_between_fetches and was_last_commit_single(progress)


def was_last_commit_single(progress: Progress) -> bool:
    """Whether the last committed record was handed over or committed on its own."""
    if progress.committed is None or not progress.has_advanced:
        return False
    return _start_of_last_commit(progress, progress.committed) == progress.committed - 1


def uses_java(progress: Progress) -> bool:
    connection = progress.client.connection
    return connection is not None and connection.software_name == _JAVA


def _left_ms(progress: Progress) -> float:
    session = progress.session
    return session.ended_ms if session is not None and session.has_left else math.inf


def _end_before_leaving(progress: Progress, records_end: int) -> int:
    """librdkafka keeps fetching while it is being closed. The handler never gets those records."""
    late = (fetch.offset for fetch in progress.trail.fetches if fetch.at_ms > _left_ms(progress))
    return min(late, default=records_end)


def _received_ms(progress: Progress) -> float:
    return 0.0 if progress.received is None else progress.received.at_ms


def _own(progress: Progress, marks: Iterable[Mark]) -> list[Mark]:
    """Leave out the marks of earlier readers."""
    since_ms = math.inf if progress.received is None else progress.received.start.at_ms
    return [mark for mark in marks if mark.at_ms >= since_ms - 1]


def _last_commit(progress: Progress) -> Mark | None:
    return next((commit for commit in _own(progress, progress.trail.commits) if commit.offset == progress.committed), None)


def _start_of_last_commit(progress: Progress, committed: int) -> int:
    """Return the first offset that can have been handed over together with the last committed record."""
    marks = _own(progress, (*progress.trail.commits, *progress.trail.fetches))
    return max((mark.offset for mark in marks if mark.offset < committed), default=progress.first_offset or 0)


def _commits_whole_batch(progress: Progress) -> bool:
    """Whether the last commit may be the one with which Java's consumer, when it is closed, covers all that it has returned."""
    return uses_java(progress) and not progress.uncommitted


def _has_moved_on(progress: Progress, latest_commit_ms: float, fetches: Iterable[Mark], failed_ms: float | None) -> bool:
    """Whether the handler is known to have finished a partition's committed records."""
    if ApiKey.TXN_OFFSET_COMMIT in progress.client.instance.apis:
        return True
    commit = _last_commit(progress)
    if commit is None:
        return False
    if commit.at_ms < latest_commit_ms - SAME_COMMIT_MS:
        return True
    next_fetch_ms = min((fetch.at_ms for fetch in fetches if fetch.at_ms > commit.at_ms), default=None)
    if failed_ms is None or next_fetch_ms is None:
        return False
    # A slow handler can fail while its library fetches ahead, but hardly ever just after the first such fetch.
    delay_ms = abs(failed_ms - next_fetch_ms)
    return delay_ms <= PROMPT_FAILURE_MS and PAUSE_FACTOR * delay_ms < next_fetch_ms - commit.at_ms
