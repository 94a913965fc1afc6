"""Tells what happened to one input record, in order. It states only what the brokers and the check saw."""

import math
from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.common.texts import joined, translatable
from kafkalab.learn.exercises.inputs import InputRecord
from kafkalab.learn.grading.history import Commit, Exit, Write
from kafkalab.learn.grading.observation import Observation

EXIT_MS: Final = 3_000.0
"""How long a program may need to close its clients and exit."""
STEPS_MAX: Final = 8


class _Step(NamedTuple):
    at_ms: float
    text: str


def story_of(seen: Observation, record: InputRecord) -> str:
    """Return sentences such as ``A-8 (orders-2, offset 3): Fetched. Its write to invoices was rejected with INVALID_RECORD.``"""
    steps = sorted(_steps(seen, record), key=lambda step: step.at_ms)
    texts = list(dict.fromkeys(step.text for step in steps))
    if len(texts) > STEPS_MAX:
        texts = [*texts[: STEPS_MAX // 2], "…", *texts[-STEPS_MAX // 2 :]]
    position = seen.positions.get(record.number)
    if position is None:
        return joined((record.label, joined(texts, " ")), ": ")
    name = translatable("{label} ({topic}-{partition}, offset {offset})").format(label=record.label, **position._asdict())
    return joined((name, joined(texts, " ")), ": ")


def exit_with(seen: Observation, commit: Commit) -> Exit | None:
    """Return the program's own exit, if the commit was the last work that it did."""
    history = seen.history
    end = history.exit_after(commit.at_ms)
    if end is None or end.status is None or end.at_ms - commit.at_ms > EXIT_MS:
        return None
    writes = (write for record in seen.inputs for write in history.writes_of(record))
    return None if any(commit.at_ms < write.sent_ms < end.at_ms for write in writes) else end


def _steps(seen: Observation, record: InputRecord) -> Iterator[_Step]:
    history = seen.history
    if record.number in seen.fetched:
        yield _Step(-math.inf, translatable("Fetched."))
    writes = history.writes_of(record)
    yield from _write_steps(seen, writes)
    commit = seen.commit_of(record)
    if commit is not None:
        yield from _commit_steps(seen, record, commit)
    if not writes and history.is_complete:
        yield _Step(math.inf, translatable("No write for it reached a broker."))
    first_ms = min([write.sent_ms for write in writes] + ([commit.at_ms] if commit else []), default=math.inf)
    end = history.exit_after(first_ms if seen.spec.is_service else -math.inf)
    if end is None or (commit is not None and end == exit_with(seen, commit)):
        return
    if end.status is None:
        yield _Step(end.at_ms, translatable("The program was killed."))
    else:
        yield _Step(end.at_ms, translatable("The program exited with status {status}.").format(status=end.status))


def _write_steps(seen: Observation, writes: list[Write]) -> Iterator[_Step]:
    for index, write in enumerate(writes):
        if index == 0:
            yield _Step(write.sent_ms, translatable("Sent to {topic}.").format(topic=write.topic))
        else:
            yield _Step(write.sent_ms, translatable("Sent again."))
        is_repeat = any(earlier.outcome == "confirmed" for earlier in writes[:index])
        at_ms = write.sent_ms if write.outcome == "unanswered" else write.ended_ms
        yield _Step(at_ms, _outcome_text(write, is_repeat=is_repeat))
        if (abort := seen.history.abort_of(write)) is not None:
            yield _Step(abort.at_ms, translatable("The program aborted the transaction."))


def _outcome_text(write: Write, *, is_repeat: bool) -> str:
    match write.outcome:
        case "confirmed":
            return translatable("The write was confirmed again.") if is_repeat else translatable("The write was confirmed.")
        case "rejected":
            return translatable("The write was rejected with {error}.").format(error=write.error)
        case "no-acks":
            return translatable("The write asked for no confirmation.")
    return translatable("The write got no response.")


def _commit_steps(seen: Observation, record: InputRecord, commit: Commit) -> Iterator[_Step]:
    position = seen.positions[record.number]
    if (overtaker := _overtaker(seen, record, commit)) is not None:
        yield overtaker
    if exit_with(seen, commit) is not None:
        text = translatable("Offset {offset} was committed as the program exited.")
    elif commit.transactional_id:
        text = translatable("Offset {offset} was committed in a transaction.")
    else:
        text = translatable("Offset {offset} was committed.")
    yield _Step(commit.at_ms, text.format(offset=commit.offsets[position.partition]))


def _overtaker(seen: Observation, record: InputRecord, commit: Commit) -> _Step | None:
    """Name the last record that a commit covers, if its result was confirmed while this record's was still on its way."""
    history = seen.history
    if not any(write.sent_ms < commit.at_ms < write.ended_ms for write in history.writes_of(record)):
        return None
    covered = [later for later in seen.successors(record) if commit.covers(seen.positions[later.number])]
    for write in history.writes_of(covered[-1]) if covered else ():
        if write.outcome == "confirmed" and write.ended_ms < commit.at_ms:
            text = translatable("The write for {label}, a later record of that partition, was confirmed.")
            return _Step(write.ended_ms, text.format(label=covered[-1].label))
    return None
