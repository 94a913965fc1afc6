"""Builds the result for one join: its rows, and the notes on what the comparison cannot tell."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from kafkalab.analysis.joins.inputs import Join
from kafkalab.analysis.joins.results import Basis, ComparedKey, JoinInput, KeyComparison, KeyTiming, Role
from kafkalab.analysis.trace.wording import duration_words
from kafkalab.common.texts import joined, translatable
from kafkalab.records.joins.causes import Causes
from kafkalab.records.joins.matching import Match
from kafkalab.records.joins.reading import TopicKeys
from kafkalab.records.joins.spellings import Speller
from kafkalab.records.joins.timing import gap_words

LISTED_KEYS_MAX: Final = 1_000
_BASIS_NOTES: Final[Mapping[Basis, str]] = {
    "stores": translatable("The join is inferred from the application's tasks and the names of its stores."),
    "assumed": translatable("It is not known whether these topics are joined. If they are only merged, their keys need not match."),
    "none": translatable("The application's topology shows no direct join of these topics by record key, so their keys need not match."),
}


def comparison_of(
    join: Join, left: TopicKeys, right: TopicKeys, matches: Sequence[Match], spellers: Mapping[str, Speller], evidence: Sequence[str]
) -> KeyComparison:
    """Describe a join's matches. ``spellers`` is keyed by topic, and ``evidence`` has notes on what other topics show."""
    conclusion = Causes(join, left, right, matches, spellers).conclusion()
    counts = Counter(match.status for match in matches)
    keys = [_compared_key(join, match, spellers[left.topic]) for match in matches[:LISTED_KEYS_MAX]]
    if left.null_keys or right.null_keys:
        counts["null-key"] = 1
        detail = translatable("records: {count:,}").format(count=left.null_keys + right.null_keys)
        keys.insert(0, ComparedKey(None, "null-key", left.latest_null_key, right.latest_null_key, detail))
    return KeyComparison(
        left=_input(left, join.left_role),
        right=_input(right, join.right_role),
        basis=join.basis,
        cause=conclusion.cause,
        is_certain=conclusion.is_certain,
        summary=conclusion.summary,
        advice=conclusion.advice,
        notes=(*evidence, *_gaps(left), *_gaps(right), *_doubts(join, matches)),
        counts=dict(counts),
        keys=tuple(keys),
        window_ms=join.window_ms if join.may_have_window else None,
        keys_outside_window=sum(match.is_outside_window for match in matches),
    )


def output_note(output: TopicKeys, matches: Sequence[Match]) -> str:
    """Say what a topic that may receive the join's results contains."""
    if not output.records and output.is_complete:
        return translatable("No result was written to {topic}.").format(topic=output.topic)
    text = translatable("The {records:,} records that were read from {topic} have {count:,} of these keys.")
    return text.format(records=output.records, topic=output.topic, count=sum(match.key in output.keys for match in matches))


def retention_note(retention_ms: int) -> str:
    """Say what the retention of a join's stores suggests. It is only a sum, and it is out of date if the window has changed."""
    text = translatable("The changelogs' retention suggests that twice the window plus the grace period is {span}.")
    return text.format(span=gap_words(retention_ms))


def _compared_key(join: Join, match: Match, speller: Speller) -> ComparedKey:
    fits_join = join.right_role == "table" if match.timing is None else match.timing.outside == 0
    is_checked = match.status == "partner" and fits_join
    return ComparedKey(speller.spell(match.key).text, match.status, match.left, match.right, _detail(match), match.timing, is_checked)


def _input(side: TopicKeys, role: Role) -> JoinInput:
    return JoinInput(side.topic, role, side.records, len(side.keys), side.null_keys, side.partitioner, side.is_complete)


def _timing_detail(timing: KeyTiming) -> str:
    gap = translatable("same timestamp")
    if timing.gap_ms:
        text = translatable("right is {span} later") if timing.gap_ms > 0 else translatable("right is {span} earlier")
        gap = text.format(span=gap_words(timing.gap_ms))
    if timing.records == 2:
        return gap
    if timing.outside:
        text = translatable("{gap} (outside: {outside:,} of {count:,} records)")
        return text.format(gap=gap, outside=timing.outside, count=timing.records)
    return translatable("{gap} (the widest gap of {count:,} records)").format(gap=gap, count=timing.records)


def _detail(match: Match) -> str:
    if match.timing is not None:
        return _timing_detail(match.timing)
    if match.status == "other-bytes":
        return joined((spelling.description for spelling in match.spellings), " / ")
    if match.right is not None and (match.status == "younger-row" or match.output):
        return translatable("the row is {span} younger").format(span=duration_words(match.right.timestamp_ms - match.left.timestamp_ms))
    return ""


def _gaps(side: TopicKeys) -> Iterator[str]:
    if side.is_truncated:
        yield translatable("Only the latest {count:,} records of {topic} were read.").format(count=side.records, topic=side.topic)
    elif side.is_purged:
        text = translatable("Streams has purged processed records from {topic}. To keep them longer, raise repartition.purge.interval.ms.")
        yield text.format(topic=side.topic)
    elif side.has_deleted or side.has_compacted:
        yield translatable("Older records of {topic} were deleted or compacted. The application may have read them.").format(
            topic=side.topic
        )
    if side.has_uncommitted:
        yield translatable("Aborted records of {topic}, and records from an open transaction onward, are left out.").format(
            topic=side.topic
        )
    if side.problems:
        text = translatable("{count:,} of {total:,} partitions of {topic} could not be read completely: {reason}")
        yield text.format(count=len(side.problems), total=side.partition_count, topic=side.topic, reason=side.problems[min(side.problems)])


def _doubts(join: Join, matches: Sequence[Match]) -> Iterator[str]:
    if output := next((match.output for match in matches if match.output), ""):
        text = translatable(
            "Some rows are younger than their events, but {topic} has records for those events. A left join may have written them "
            "without the row."
        )
        yield text.format(topic=output)
    if join.basis in _BASIS_NOTES:
        yield _BASIS_NOTES[join.basis]
    if any(match.timing for match in matches):
        yield translatable("These are the records' own timestamps. A timestamp extractor and the grace period are not checked.")
    elif join.right_role == "unknown" and not join.may_have_window:
        yield translatable("Timestamps are not compared, because neither topic is known to be read as a table.")
    if len(matches) > LISTED_KEYS_MAX:
        yield translatable("The list is limited to {count:,} keys, starting with those that have no partner.").format(count=LISTED_KEYS_MAX)
