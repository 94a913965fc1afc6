"""Follows what becomes of the records that an application fails on: it retries them, dead-letters them or commits past them."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Final

from kafkalab.analysis.applications.state import Application, FailureTopic, Reading, Retry, Writing, entry
from kafkalab.analysis.dead_letters import DeadLetter, Origin, is_dead_letter_name, is_retry_name
from kafkalab.common.texts import translatable

LETTER_DELAY_MS: Final = 1_000
"""How long to wait for a dead letter after the last attempt. A producer that sends in the background can be slower than the commit."""
CLOCK_ERROR_MS: Final = 2
"""How much earlier than a preceding fetch a commit can appear. The ledger and the request capture read the wall clock separately, and the
ledger rounds it down to milliseconds.
"""
_ERROR_NAME: Final = re.compile(r"error|fail|poison|parking|quarantine|invalid|reject", re.IGNORECASE)


def failed_reading(applications: Mapping[str, Application], writer: Application, letter: DeadLetter) -> tuple[Application, Reading] | None:
    """Return the consumer that failed on a dead letter's record. Return None if the writer has merely copied the dead letter."""
    places = [place for place in (letter.origin, letter.source) if place is not None]
    # If processes cannot be identified, an application's producer and consumer appear as two applications.
    for application in [writer] if writer.readings else applications.values():
        for place in places:
            readings = [reading for reading in application.readings.values() if reading.topic == place.topic]
            of_group = [reading for reading in readings if letter.group and reading.group == letter.group]
            if of_group or (readings and (application is writer or place in application.retries)):
                return application, (of_group or readings)[0]
    return next(((writer, reading) for reading in writer.readings.values() if is_retry_name(reading.topic)), None)


def note_letter(application: Application, group: str, topic: str, writing: Writing, letter: DeadLetter, at_ms: float) -> None:
    """Record that a record on which the application failed was written to ``topic``."""
    entry(application.failure_topics, topic, lambda: FailureTopic(writing, letter.is_retry)).seen += 1
    application.forwarded.append((group, at_ms))
    application.is_changed = True
    for place in {letter.origin, letter.source}:
        if place is not None and (retry := application.retries.get(place)) is not None:
            retry.fate = "forwarded"


def note_given_up(application: Application, place: Origin) -> None:
    """Record the program's statement that it has given up on a record. The others that it fetched again along with it did not fail."""
    retry = application.retries.get(place)
    if retry is None or retry.fate in ("forwarded", "passed"):
        return
    for other in application.retries.values():
        if other is not retry and other.fate in ("retried", "skipped") and not other.is_given_up and _end_together(retry, other):
            other.fate = "innocent"
    retry.is_given_up = True
    retry.fate = "retried"
    retry.is_reported = False


def holds_failures(topic: str, writing: Writing) -> bool:
    """Whether a topic that received error headers is meant for failed records. An ordinary output topic receives such headers if the
    application copies them from a record whose retry has succeeded.
    """
    return not writing.has_ordinary_records or _is_named_for_failures(topic)


def dead_letter_topics(application: Application) -> tuple[str, ...]:
    """The topics in which the application's dead letters were recognized by their headers."""
    return tuple(name for name, topic in _failure_topics(application) if not topic.is_retry)


def writes_dead_letters(application: Application | None) -> bool:
    """Whether the application has a dead-letter topic, with or without known headers."""
    return application is not None and (bool(dead_letter_topics(application)) or any(map(is_dead_letter_name, application.writings)))


def settle_retries(application: Application, now_ms: float) -> None:
    """Decide the fate of each retried record whose group has since committed a later offset.

    After a failure, Spring seeks back in every partition of the poll. Records whose retries end together are therefore one failure.
    """
    for place, retry in application.retries.items():
        is_due = now_ms - retry.last_ms >= LETTER_DELAY_MS or not application.is_running
        if retry.fate != "retried" or not is_due or not _is_passed(application, place, retry):
            continue
        along = {other: each for other, each in application.retries.items() if each is not retry and _end_together(retry, each)}
        letters_ms = (at_ms for group, at_ms in application.forwarded if group == retry.group)
        until_ms = retry.last_ms + max(LETTER_DELAY_MS, _margin_ms(retry))
        if retry.is_given_up:
            along = {}
        if any(each.fate in ("forwarded", "skipped") for each in along.values()):
            retry.fate = "innocent"
        elif any(retry.last_ms - _margin_ms(retry) <= at_ms <= until_ms for at_ms in letters_ms) or _has_unseen_letter(application, retry):
            retry.fate = "passed"
        else:
            retry.fate, retry.alternatives = "skipped", tuple(along)


def refetch_parts(application: Application) -> Iterator[str]:
    """Describe the records that were fetched again and again. That they failed is only a guess."""
    fates = Counter(retry.fate for retry in application.retries.values())
    # The fetches of one partition may overlap, so only its latest retry counts.
    retried = {(place.topic, place.partition): retry.records for place, retry in application.retries.items() if retry.fate == "retried"}
    if retried:
        yield translatable("at least {count:,} not yet committed").format(count=sum(retried.values()))
    if fates["skipped"]:
        yield translatable("{count:,} committed past with no dead letter").format(count=fates["skipped"])


def failure_parts(application: Application) -> Iterator[str]:
    """Describe the failed records for the summary. The exceptions are record contents, so only the findings quote them."""
    for name, topic in _failure_topics(application):
        text = translatable("{count:,} retried through {topic}") if topic.is_retry else translatable("{count:,} dead-lettered to {topic}")
        yield text.format(count=topic.records, topic=name)


def _failure_topics(application: Application) -> list[tuple[str, FailureTopic]]:
    topics = sorted(application.failure_topics.items(), key=lambda item: (not item[1].is_retry, item[0]))
    return [(name, topic) for name, topic in topics if holds_failures(name, topic.writing)]


def _is_passed(application: Application, place: Origin, retry: Retry) -> bool:
    reading = application.readings.get((retry.group, place.topic))
    progress = None if reading is None or place.partition is None else reading.partitions.get(place.partition)
    if progress is None or place.offset is None or retry.ignores_commits:
        return False
    return progress.is_committed(place.offset) and progress.client.instance.advanced_ms >= retry.last_ms - CLOCK_ERROR_MS


def _margin_ms(retry: Retry) -> float:
    """The time that two attempts take."""
    return 2 * (retry.last_ms - retry.first_ms) / (retry.times - 1)


def _end_together(retry: Retry, other: Retry) -> bool:
    is_same_consumer = (retry.client_id, retry.group) == (other.client_id, other.group)
    return is_same_consumer and abs(retry.last_ms - other.last_ms) <= min(_margin_ms(retry), _margin_ms(other))


def _has_unseen_letter(application: Application, retry: Retry) -> bool:
    """Whether a dead letter may have been missed, because its request was not sampled or it has no known headers."""
    known = dict(_failure_topics(application))
    writings = [writing for name, writing in application.writings.items() if name not in known and _is_named_for_failures(name)]
    writings += (topic.writing for topic in known.values() if topic.records > topic.seen)
    return any(writing.last_ms >= retry.last_ms - _margin_ms(retry) for writing in writings)


def _is_named_for_failures(topic: str) -> bool:
    return is_dead_letter_name(topic) or is_retry_name(topic) or _ERROR_NAME.search(topic) is not None
