"""Keeps track of the records that a finding says were skipped. They stay with the finding after it is resolved."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.ledger import spans
from kafkalab.analysis.telemetry.findings import Finding, SkippedRange, SkippedRecords
from kafkalab.common.texts import joined, translatable

if TYPE_CHECKING:
    from kafkalab.analysis.findings.view import ClusterMirror

RANGES_MAX: Final = 100
"""Further records are only counted."""
RANGES_TOLD_MAX: Final = 5

OffsetRanges = Mapping[int, Iterable[tuple[int, int]]]
"""Start and end offsets, keyed by partition."""


def added(cluster: ClusterMirror, before: Finding | None, group: str, topic: str, new: SkippedRange) -> SkippedRecords:
    """Add a range to the records of an earlier finding, if that finding is about the same group and topic."""
    level = cluster.topics.get(topic)
    skipped = SkippedRecords("" if level is None else level.topic_id, new.records, (new,), cluster.now_ms)
    if before is None or (before.group, before.topic) != (group, topic):
        return skipped
    return combined(before.skipped, skipped) or skipped


def combined(first: SkippedRecords | None, second: SkippedRecords | None) -> SkippedRecords | None:
    """Return the records of both. If the topic was recreated in between, only the later records remain."""
    if first is None or second is None:
        return first or second
    if first.topic_id != second.topic_id:
        return max(first, second, key=lambda skipped: skipped.last_ms)
    ranges = _joined_ranges((*first.ranges, *second.ranges))
    records = _count(ranges) + _unlisted(first) + _unlisted(second)
    return SkippedRecords(first.topic_id, records, tuple(ranges[:RANGES_MAX]), max(first.last_ms, second.last_ms))


def without(skipped: SkippedRecords, partition: int, offset: int) -> SkippedRecords | None:
    """Take back one record that was not skipped after all. Return None if no other record is left."""
    ranges = ranges_without(skipped.ranges, {partition: [(offset, offset + 1)]})
    return skipped._replace(records=skipped.records - 1, ranges=tuple(ranges[:RANGES_MAX])) if skipped.records > 1 else None


def without_read(skipped: SkippedRecords, read: OffsetRanges) -> SkippedRecords | None:
    """Take back the records that were read after all. Return None if no other record is left."""
    ranges = ranges_without(skipped.ranges, read)
    records = _count(ranges) + _unlisted(skipped)
    return skipped._replace(records=records, ranges=tuple(ranges[:RANGES_MAX])) if records else None


def ranges_without(ranges: Iterable[SkippedRange], removed: OffsetRanges) -> list[SkippedRange]:
    """Return the parts of ``ranges`` that ``removed`` does not cover."""
    return [
        SkippedRange(each.partition, start, end)
        for each in ranges
        for start, end in spans.without(each.start_offset, each.end_offset, sorted(removed.get(each.partition, ())))
    ]


def were_read_again(cluster: ClusterMirror, finding: Finding) -> bool:
    """Whether the group has since gone back, and has received all the listed records that still exist."""
    skipped = finding.skipped
    if skipped is None or not skipped.ranges:
        return False
    return all(_was_read_again(cluster, finding, each, skipped.last_ms) for each in skipped.ranges)


def _was_read_again(cluster: ClusterMirror, finding: Finding, skipped: SkippedRange, since_ms: float) -> bool:
    replica = cluster.leader_replica(finding.topic, skipped.partition)
    first_offset = max(skipped.start_offset, 0 if replica is None else replica.log_start_offset)
    if first_offset >= skipped.end_offset:
        return False
    for application in cluster.applications.active:
        reading = application.readings.get((finding.group, finding.topic))
        progress = None if reading is None or reading.is_shared else reading.partitions.get(skipped.partition)
        received = None if progress is None else progress.received
        if received is None or received.start.at_ms <= since_ms:
            continue
        if received.start.offset <= first_offset and received.records_end >= skipped.end_offset:
            return True
    return False


def is_upper_bound(finding: Finding) -> bool:
    """Whether some of a finding's skipped records may have been processed, because a crash is not proven to be at a record."""
    if finding.kind != "crash-skips-record" or finding.skipped is None:
        return False
    return not finding.is_record_proven or finding.skipped.records > len(finding.skipped.ranges)


def with_skipped_words(finding: Finding) -> Finding:
    """Add the skipped records to a finding's text, unless it already names them all."""
    skipped = finding.skipped
    if skipped is None or (skipped.records == 1 and finding.offset >= 0):
        return finding
    if finding.candidates and skipped.records == finding.candidates[0].end_offset - finding.candidates[0].start_offset:
        return finding
    return replace(finding, text=joined((finding.text, _skipped_words(finding.topic, skipped)), " "))


@lru_cache(maxsize=256)
def _skipped_words(topic: str, skipped: SkippedRecords) -> str:
    told = skipped.ranges[:RANGES_TOLD_MAX]
    names = []
    for each in told:
        text = translatable("offset {first} of {partition}") if each.records == 1 else translatable("offsets {first}-{last} of {partition}")
        names.append(text.format(first=each.start_offset, last=each.end_offset - 1, partition=f"{topic}-{each.partition}"))
    records = joined(names)
    if more := skipped.records - _count(told):
        records = translatable("{names} and {count} more").format(names=records, count=more)
    return translatable("All affected records: {records}.").format(records=records)


def _joined_ranges(ranges: Iterable[SkippedRange]) -> list[SkippedRange]:
    result: list[SkippedRange] = []
    for each in sorted(ranges):
        if result and result[-1].partition == each.partition and each.start_offset <= result[-1].end_offset:
            last = result.pop()
            result.append(last._replace(end_offset=max(last.end_offset, each.end_offset)))
        else:
            result.append(each)
    return result


def _count(ranges: Iterable[SkippedRange]) -> int:
    return sum(each.records for each in ranges)


def _unlisted(skipped: SkippedRecords) -> int:
    return skipped.records - _count(skipped.ranges)
