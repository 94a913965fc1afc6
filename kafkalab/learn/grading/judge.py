"""Decides whether a run has passed, and names the records that are wrong."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Final

from kafkalab.common.texts import joined, translatable
from kafkalab.learn.exercises.inputs import InputRecord
from kafkalab.learn.exercises.results import Cause, Failure, FailureKind, Mark, MarkedRecord
from kafkalab.learn.grading import causes, program_errors
from kafkalab.learn.grading.comparison import Written
from kafkalab.learn.grading.observation import Observation

RANGES_NAMED_MAX: Final = 4
KEYS_TO_SPREAD_MIN: Final = 8
_LESSON_OF_CAUSE: Final = {
    **dict.fromkeys(("no-key", "wrong-key", "wrong-partitioner", "sent-out-of-order"), "keys"),
    **dict.fromkeys(("acks-0", "acks-1"), "lose-a-record"),
    **dict.fromkeys(("no-idempotence", "no-retry", "sent-again"), "write-twice"),
    **dict.fromkeys(("commit-before-write", "commit-inside-batch", "nothing-to-commit", "no-commit", "commit-behind"), "offsets"),
    **dict.fromkeys(("wrong-group", "not-in-group"), "groups"),
    **dict.fromkeys(("no-dead-letter", "malformed-in-output", "malformed-record"), "dead-letters"),
    **dict.fromkeys(("changed-dead-letter", "valid-dead-letter"), "dead-letters"),
    **dict.fromkeys(("no-transaction", "open-transaction", "offsets-outside-transaction"), "exactly-once"),
    **dict.fromkeys(("compile-error", "missing-module"), ""),
    "started-at-end": "offsets",
    "handover-before-write": "rebalance",
    "no-flush": "batches",
}
"""Any other cause does not say which mistake was made. It links to a lesson only in a teacher's own exercise."""


def judge(seen: Observation) -> Failure | None:
    """Return the run's most basic failure, or None if it has passed."""
    for check in (_program, _values, _early_exit, _completeness, _duplicates, _partitions, _sharing, _order, _commits, _ending):
        if (failure := check(seen)) is not None:
            lesson = _lesson_for(seen, failure.cause)
            return replace(failure, lesson=lesson, inputs=_marked_inputs(seen), outputs=_marked_outputs(seen))
    return None


def _lesson_for(seen: Observation, cause: Cause) -> str:
    # No lesson is about delivery results, but one shows how a commit skips a record.
    if cause.code == "ignored-delivery-result" and seen.spec.is_service and seen.commits_without_output():
        return "offsets"
    return _LESSON_OF_CAUSE.get(cause.code, seen.fallback_lesson)


def named(records: Sequence[InputRecord]) -> str:
    """Name records that are sorted by number, as in ``A-3, A-8 to A-11``."""
    ranges: list[list[InputRecord]] = []
    for record in records:
        if ranges and ranges[-1][-1].number == record.number - 1:
            ranges[-1].append(record)
        else:
            ranges.append([record])
    text = joined(map(_named_range, ranges[:RANGES_NAMED_MAX]))
    rest = sum(map(len, ranges[RANGES_NAMED_MAX:]))
    return translatable("{records} and {count} more").format(records=text, count=rest) if rest else text


def _named_range(records: Sequence[InputRecord]) -> str:
    if len(records) < 3:
        return joined(record.label for record in records)
    return translatable("{first} to {last}").format(first=records[0].label, last=records[-1].label)


def _failure(kind: FailureKind, problem: str, cause: Cause, records: Iterable[InputRecord] = ()) -> Failure:
    return Failure(kind=kind, problem=problem, cause=cause, labels=tuple(record.label for record in records))


def _sources(written: Iterable[Written]) -> list[InputRecord]:
    by_number = {each.source.number: each.source for each in written if each.source is not None}
    return [by_number[number] for number in sorted(by_number)]


def _program(seen: Observation) -> Failure | None:
    if seen.status and not seen.has_reported_failure:
        return program_errors.crash(seen)
    return None if seen.requests.has_connected or seen.has_reported_failure else program_errors.not_connected(seen)


def _values(seen: Observation) -> Failure | None:
    wrong = seen.comparison.marked("wrong")
    if not wrong:
        return None
    first = wrong[0]
    assert first.mistake is not None
    record = first.record
    if first.source is None:
        problem = translatable("The record at offset {offset} of {topic}-{partition} matches no input record.")
        return _failure("wrong", problem.format(offset=record.offset, topic=record.topic, partition=record.partition), first.mistake)
    sources = _sources(each for each in wrong if each.record.topic == record.topic)
    problem = translatable("The topic {topic} has a wrong record for {records}.").format(topic=record.topic, records=named(sources))
    return _failure("wrong", problem, first.mistake, sources)


def _early_exit(seen: Observation) -> Failure | None:
    if seen.status is None or not seen.spec.is_service:
        return None
    return _failure("exited", translatable("Your program exited, but it must keep running."), program_errors.must_keep_running(seen))


def _completeness(seen: Observation) -> Failure | None:
    if not seen.missing or seen.has_reported_failure:
        return None
    first = seen.missing[0]
    missing = [record for record in seen.missing if record.is_malformed == first.is_malformed]
    problem = translatable("The topic {topic} has no record for {records}.").format(topic=_topic_for(seen, first), records=named(missing))
    cause = causes.why_missing(seen, missing)
    if not seen.fault and (error := program_errors.last_exception(seen.output)) is not None:
        printed = translatable("It printed this exception: {error}").format(error=program_errors.describe(error))
        cause = cause._replace(text=joined((cause.text, printed), " "))
    return _failure("missing", problem, cause, missing)


def _duplicates(seen: Observation) -> Failure | None:
    duplicates = seen.comparison.marked("duplicate")
    if not duplicates:
        return None
    sources = _sources(duplicates)
    problem = translatable("The topic {topic} has more than one record for {records}.")
    problem = problem.format(topic=duplicates[0].record.topic, records=named(sources))
    return _failure("duplicate", problem, causes.why_duplicate(seen, duplicates[0]), sources)


def _partitions(seen: Observation) -> Failure | None:
    output = seen.spec.output
    if split := seen.comparison.marked("split"):
        first = split[0]
        assert first.earlier is not None
        problem = translatable("{first} and {second} have the same “{field}”, but are in different partitions of {topic}.")
        problem = problem.format(first=first.earlier.label, second=first.label, field=output.ordered_by, topic=output.topic)
        return _failure("split", problem, causes.why_misplaced(seen), _sources(split))
    if not output.ordered_by or output.partitions == 1 or seen.has_reported_failure:
        return None
    used = {written.record.partition for written in seen.comparison.written if written.record.topic == output.topic}
    cause = causes.why_misplaced(seen)
    # With few keys, a hash can put them all into one partition.
    has_few_keys = len({seen.comparison.key_of(record) for record in seen.fed}) < KEYS_TO_SPREAD_MIN
    if len(used) > 1 or (has_few_keys and cause.code == "wrong-partitioner"):
        return None
    problem = translatable("All records are in one partition of {topic}, so only one consumer could work on them.")
    return _failure("one-partition", problem.format(topic=output.topic), cause)


def _sharing(seen: Observation) -> Failure | None:
    if seen.is_shared is not False:
        return None
    problem = translatable("The two instances did not divide the partitions of {topic}.").format(topic=seen.spec.input.topic)
    return _failure("not-shared", problem, causes.why_not_shared(seen))


def _order(seen: Observation) -> Failure | None:
    late = seen.comparison.marked("out-of-order")
    if not late:
        return None
    first = late[0]
    assert first.earlier is not None
    problem = translatable("In {topic}, {later} comes before {earlier}, which has the same “{field}”.")
    problem = problem.format(topic=first.record.topic, later=first.earlier.label, earlier=first.label, field=seen.spec.output.ordered_by)
    return _failure("out-of-order", problem, causes.why_out_of_order(seen, first), _sources(late))


def _commits(seen: Observation) -> Failure | None:
    uncommitted = seen.uncommitted
    if not uncommitted or (seen.is_fault_over and not seen.needs_commits):
        return None
    problem = translatable("The group {group} has not committed {records}.").format(group=seen.spec.input.group, records=named(uncommitted))
    return _failure("not-committed", problem, causes.why_uncommitted(seen, uncommitted[0]), uncommitted)


def _ending(seen: Observation) -> Failure | None:
    if seen.status is None and not seen.spec.is_service:
        cause = Cause("no-exit", translatable("All records are written. Your program must then exit with status 0."))
        return _failure("not-finished", translatable("Your program did not exit."), cause)
    if seen.is_fault_over and len(seen.fed) == len(seen.inputs):
        return None
    if seen.is_flooded:
        text = translatable("Your program wrote {written} records for {count} input records, so the check stopped it.")
        text = text.format(written=len(seen.comparison.written), count=len(seen.fed))
    else:
        text = translatable("The time limit passed while the check was waiting for your program's next write or commit.")
    cause = Cause("limit-reached", text)
    return _failure("not-finished", translatable("The case could not be completed."), cause)


def _topic_for(seen: Observation, record: InputRecord) -> str:
    return seen.spec.output.dead_letter_topic if record.is_malformed else seen.spec.output.topic


def _marked_inputs(seen: Observation) -> tuple[MarkedRecord, ...]:
    marks: dict[int, Mark] = {record.number: "missing" for record in seen.missing}
    for written in seen.comparison.written:
        if written.source is not None and written.mark != "ok":
            marks[written.source.number] = written.mark
    return tuple(
        MarkedRecord(*position, seen.inputs[number].label, marks.get(number, "ok")) for number, position in sorted(seen.positions.items())
    )


def _marked_outputs(seen: Observation) -> tuple[MarkedRecord, ...]:
    comparison = seen.comparison
    marked = [
        MarkedRecord(each.record.topic, each.record.partition, each.record.offset, each.label, each.mark) for each in comparison.written
    ]
    wrong = {record.number for record in _sources(comparison.marked("wrong"))}
    for record in seen.missing:
        if record.number not in wrong:
            writes = seen.history.writes_of(record)
            partition = writes[-1].partition if writes else comparison.partition_for(record)
            marked.append(MarkedRecord(_topic_for(seen, record), partition, None, record.label, "missing"))
    return tuple(marked)
