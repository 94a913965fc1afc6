"""What the user asks for, and what a copy will do about it. The command and the window show the same lines."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from kafkalab.copy.bookmarks import Bookmark
from kafkalab.copy.sides import CopySide
from kafkalab.engine.client.groups import Committed
from kafkalab.engine.common.acls import Acl
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.texts import joined, translatable


@dataclass(frozen=True, kw_only=True)
class CopyWish:
    """Names of topics and groups may have the wildcards ``*`` and ``?``."""

    topics: Sequence[str] = ()
    """Without any, all but Kafka's internal ones."""
    records: bool = False
    last: int | None = None
    """Only so many records at the end of each partition."""
    since_ms: int | None = None
    """Only the records from the first one with at least this timestamp on."""
    groups: Sequence[str] = ()
    acls: bool = False
    replication_factor: int | None = None
    """None: that of each topic, as far as the target has brokers."""
    into_existing: bool = False
    """Append to topics that the target has from elsewhere."""

    def __post_init__(self) -> None:
        if isinstance(self.topics, str) or isinstance(self.groups, str):
            raise TypeError("topics and groups are lists of names")
        if self.last is not None and self.since_ms is not None:
            raise ValueError(translatable("Choose the last records or those since a time, not both."))
        if self.groups and not self.has_records:
            raise ValueError(translatable("The offsets of groups can only be copied with records."))

    @property
    def has_records(self) -> bool:
        return self.records or self.last is not None or self.since_ms is not None


@dataclass
class CopiedTopic:
    name: str
    source_id: str
    partitions: int
    replication_factor: int
    settings: dict[str, str]
    """Those to be set on a new topic."""
    suspended: dict[str, str]
    """Values that stand in while records are copied, so that the target keeps their timestamps."""
    target_id: str | None = None
    """None if the topic is to be created."""
    is_continued: bool = False
    ranges: dict[TopicPartition, range] = field(default_factory=dict)
    """The source's offsets that are left to copy; empty without records."""

    @property
    def ids(self) -> str:
        return f"{self.source_id}/{self.target_id}"

    def own_bookmarks(self, bookmarks: Mapping[TopicPartition, Bookmark]) -> dict[TopicPartition, Bookmark]:
        return {partition: one for partition, one in bookmarks.items() if partition.topic == self.name and one.topic_ids == self.ids}

    def line(self) -> str:
        if self.target_id is None:
            text = translatable("{topic}: create; partitions: {partitions}; replicas: {replicas}")
        elif self.is_continued:
            text = translatable("{topic}: continue an earlier copy")
        else:
            text = translatable("{topic}: exists; append to it") if self.ranges else translatable("{topic}: exists; leave it as it is")
        parts = [text.format(topic=self.name, partitions=self.partitions, replicas=self.replication_factor)]
        if self.ranges:
            parts.append(translatable("records: up to {count:,}").format(count=sum(map(len, self.ranges.values()))))
        if self.target_id is None:
            parts.append(", ".join(f"{key}={value}" for key, value in sorted(self.settings.items())))
        return joined(parts, "; ")


@dataclass
class CopyPlan:
    """It can be run if it has no ``problems``."""

    source: CopySide
    target: CopySide
    bookmark_group: str
    topics: list[CopiedTopic] = field(default_factory=list)
    groups: dict[str, Mapping[TopicPartition, Committed]] = field(default_factory=dict)
    acls: list[Acl] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """What is changed on the way, or cannot be carried."""
    problems: list[str] = field(default_factory=list)

    def lines(self) -> list[str]:
        group = translatable("Group {group}: translate its offsets; partitions: {count}")
        return [
            translatable("From {source} to {target}").format(source=self.source.bootstrap, target=self.target.bootstrap),
            *(topic.line() for topic in self.topics),
            *(group.format(group=name, count=len(offsets)) for name, offsets in self.groups.items()),
            *(
                f"ACL: {acl.permission_type.word} {acl.principal} {acl.operation.word}, {acl.resource_type.word} {acl.resource_name}"
                f" ({acl.pattern_type.word}), host {acl.host}"
                for acl in self.acls
            ),
            *remarks(self.notes, self.problems),
        ]


def remarks(notes: Sequence[str], problems: Sequence[str]) -> list[str]:
    note, problem = translatable("Note: {text}"), translatable("Problem: {text}")
    return [*(note.format(text=text) for text in notes), *(problem.format(text=text) for text in problems)]
