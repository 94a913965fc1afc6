"""The caption's rules for what has just happened to the displayed logs. Does not use Qt."""

from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.events import LogCompacted, PartitionsAdded
from kafkalab.ui.features.flow.caption import NEWS_MS, Caption, CaptionKind, Subject
from kafkalab.ui.features.flow.timetable import HOP_MS
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.theme.formats import format_offset, short_name

LANDING_MS: Final = 2 * HOP_MS
"""A roll is told once the record that caused it has reached the log in the diagram."""


class _News(NamedTuple):
    at_ms: float
    kind: CaptionKind
    partition: Partition
    leader: Replica


def partition_added(subject: Subject) -> Caption | None:
    for event in subject.cluster.events.recent(PartitionsAdded, subject.now_ms - 2 * NEWS_MS, subject.now_ms):
        if event.topic in subject.topics:
            text = tr(
                "{topic} now has {count} partitions, so some keys move to another partition. Their earlier records stay where they are, "
                "and may be read after newer ones. Partitions cannot be removed."
            )
            return Caption(CaptionKind.PARTITION_ADDED, text.format(topic=short_name(event.topic), count=event.new_count))
    return None


def log_news(subject: Subject) -> Caption | None:
    """Tell of a compaction, or of a segment that was rolled or deleted. The project graph draws no logs."""
    return None if subject.is_project else _compacted(subject) or _segment_news(subject)


def _compacted(subject: Subject) -> Caption | None:
    for event in subject.cluster.events.recent(LogCompacted, subject.now_ms - NEWS_MS, subject.now_ms):
        partition = subject.cluster.partition(event.topic, event.partition)
        if event.topic in subject.topics and event.records_dropped and partition is not None and partition.leader == event.node_id:
            text = trn(
                "Compaction has removed {n} outdated record from {partition}. The remaining records keep their offsets.",
                "Compaction has removed {n} outdated records from {partition}. The remaining records keep their offsets.",
                event.records_dropped,
                partition=subject.name_of([partition]),
            )
            return Caption(CaptionKind.COMPACTED, text)
    return None


def _segment_changes(subject: Subject) -> Iterator[_News]:
    for topic in subject.topics.values():
        for partition in topic.partitions.values():
            if (leader := partition.leader_replica) is None:
                continue
            if leader.deleted_segments:
                yield _News(leader.deleted_segments[-1].at_ms, CaptionKind.SEGMENT_DELETED, partition, leader)
            if leader.rolled_at_ms >= 0 and leader.segment_list:
                yield _News(leader.rolled_at_ms + LANDING_MS, CaptionKind.SEGMENT_ROLLED, partition, leader)


def _segment_news(subject: Subject) -> Caption | None:
    # Partitions change at about the same time. Tell of the first one only, so that there is time to read the sentence.
    first: dict[CaptionKind, _News] = {}
    recent = (news for news in _segment_changes(subject) if 0 <= subject.now_ms - news.at_ms < 2 * NEWS_MS)
    for news in sorted(recent, key=lambda news: news.at_ms):
        first.setdefault(news.kind, news)
    return next((_worded(subject, news) for news in first.values() if subject.now_ms - news.at_ms < NEWS_MS), None)


def _worded(subject: Subject, news: _News) -> Caption:
    name = subject.name_of([news.partition])
    if news.kind is CaptionKind.SEGMENT_ROLLED:
        text = tr(
            "The log of {partition} has rolled to a new segment at offset {offset}. Only the newest segment is written to, "
            "until it is full (segment.bytes) or too old (segment.ms)."
        )
        return Caption(news.kind, text.format(partition=name, offset=format_offset(news.leader.segment_list[-1].base_offset)))
    deleted = news.leader.deleted_segments[-1]
    text = tr(
        "The oldest segment of {partition} has been deleted ({cause}), whether or not it was read. The log now starts at offset {offset}."
    )
    return Caption(news.kind, text.format(partition=name, cause=deleted.cause, offset=format_offset(news.leader.log_start_offset)))
