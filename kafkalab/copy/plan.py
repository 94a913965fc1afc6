"""Defines the options, plan and progress reports for copying data between clusters. The CLI and the UI share the messages defined here."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import NamedTuple
from uuid import UUID

from kafkalab.client.groups import Committed
from kafkalab.common.texts import joined, translatable
from kafkalab.copy.bookmarks import Bookmark
from kafkalab.copy.sides import CopySide
from kafkalab.engine.common.acls import Acl
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.registry.entries import Version


@dataclass(frozen=True, kw_only=True)
class CopyOptions:
    """What to copy. ``topics``, ``groups`` and ``drop_config`` accept the wildcards ``*`` and ``?``."""

    topics: Sequence[str] = ()
    """The topics to copy; all topics by default.

    Topics that store the internal state of a service, such as Kafka Connect, are copied only if listed by their exact name. Kafka's
    internal topics are never copied.
    """
    records: bool = False
    last: int | None = None
    """Copy only the last N records of each partition."""
    since_ms: int | None = None
    """Start copying from the first record at or after this timestamp."""
    groups: Sequence[str] = ()
    acls: bool = False
    replication_factor: int | None = None
    """The replication factor for new topics. The default is the source topic's replication factor or the target cluster's default,
    whichever is higher, capped at the number of target brokers.
    """
    into_existing: bool = False
    """Allow appending to topics that already exist on the target."""
    config: Mapping[str, str] = field(default_factory=dict, hash=False)
    """Topic configs to set on every new topic."""
    drop_config: Sequence[str] = ()
    """Topic configs that are not copied. They keep the target cluster's defaults, unless ``config`` sets them."""
    schemas: bool = True
    """Copy the topics' subjects and the schemas that the records use, if both the source and the target have a schema registry."""

    def __post_init__(self) -> None:
        if any(isinstance(names, str) for names in (self.topics, self.groups, self.drop_config)):
            raise TypeError("topics, groups and drop_config must be lists of names")
        if not all(isinstance(value, str) for value in self.config.values()):
            raise TypeError("config values must be strings")
        if self.last is not None and self.since_ms is not None:
            raise ValueError(translatable("Choose either the last N records or a start time, not both."))
        if self.groups and not self.has_records:
            raise ValueError(translatable("Group offsets can only be copied together with records. Add --records, --last or --since."))

    @property
    def has_records(self) -> bool:
        return self.records or self.last is not None or self.since_ms is not None

    def drops(self, key: str) -> bool:
        return any(fnmatchcase(key, pattern) for pattern in self.drop_config)

    def decides(self, key: str) -> bool:
        """Whether the user explicitly set or dropped a topic config."""
        return key in self.config or self.drops(key)


class CopyProgress(NamedTuple):
    """The progress of a copy operation. During planning and preparation, ``done`` and ``total`` count topics. In later stages, they count
    source offsets.
    """

    stage: str
    done: int
    total: int
    waiting: str = ""
    """Why a request is being retried or throttled."""

    def __str__(self) -> str:
        text = translatable("{stage}: {done:,} of {total:,}").format(stage=self.stage, done=self.done, total=self.total)
        return joined((text, self.waiting and translatable("waiting: {reason}").format(reason=self.waiting)), "; ")


@dataclass
class CopiedTopic:
    name: str
    source_id: str
    partitions: int
    replication_factor: int
    settings: dict[str, str]
    """The configs to set on a new topic."""
    suspended: dict[str, str]
    """Config values that are set temporarily on the target topic, so that copied records keep their original timestamps."""
    target_id: str | None = None
    """The topic id on the target, or None if the topic must be created."""
    is_continued: bool = False
    ranges: dict[TopicPartition, range] = field(default_factory=dict)
    """The source offset ranges that remain to be copied. Empty if records are not copied."""
    resumed: frozenset[TopicPartition] = frozenset()
    """The partitions for which an earlier copy operation saved its progress."""
    restore: dict[str, str | None] = field(default_factory=dict)
    """The config values to restore after the records are copied. None removes the override."""
    cleanup_policy: str = "delete"
    """The source topic's cleanup policy."""

    @property
    def ids(self) -> str:
        return f"{self.source_id}/{self.target_id}"

    def own_bookmarks(self, bookmarks: Mapping[TopicPartition, Bookmark]) -> dict[TopicPartition, Bookmark]:
        return {
            partition: bookmark
            for partition, bookmark in bookmarks.items()
            if partition.topic == self.name and bookmark.topic_ids == self.ids
        }

    def line(self) -> str:
        if self.target_id is None:
            text = translatable("{topic}: create the topic (partitions: {partitions}, replicas: {replicas})")
        elif self.is_continued:
            text = translatable("{topic}: resume the previous copy")
        else:
            text = (
                translatable("{topic}: append to the existing topic")
                if self.ranges
                else translatable("{topic}: leave the existing topic unchanged")
            )
        parts = [text.format(topic=self.name, partitions=self.partitions, replicas=self.replication_factor)]
        if self.ranges:
            parts.append(translatable("records: up to {count:,}").format(count=sum(map(len, self.ranges.values()))))
        if self.target_id is None:
            parts.append(config_text(self.settings))
        return joined(parts, "; ")


@dataclass
class CopyPlan:
    """Describes what a copy operation will do. The plan can be executed only if ``problems`` is empty."""

    source: CopySide
    target: CopySide
    bookmark_group: str
    topics: list[CopiedTopic] = field(default_factory=list)
    groups: dict[str, Mapping[TopicPartition, Committed]] = field(default_factory=dict)
    acls: list[Acl] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """User-facing notes about anything that the copy changes or skips."""
    problems: list[str] = field(default_factory=list)
    differences: list[str] = field(default_factory=list)
    """The entries in ``notes`` that describe what will not be copied. These entries are repeated in the final report."""
    schemas: list[Version] = field(default_factory=list)
    """The schemas to import into the target's registry, in order."""
    schema_guids: set[UUID] = field(default_factory=set)
    """The schema GUIDs found in records that reference their schema by GUID."""
    unused_schemas: set[tuple[str, int]] = field(default_factory=set)
    """The subject and number of each version in ``schemas`` that no copied record needs. The copy continues if it cannot be imported."""

    def leave_out(self, note: str) -> None:
        """Add a note about something that will not be copied."""
        self.notes.append(note)
        self.differences.append(note)

    def lines(self) -> list[str]:
        group = translatable("Group {group}: translate committed offsets (partitions: {count})")
        schema = translatable("Schema {id}: import as version {version} of {subject}")
        return [
            translatable("From {source} to {target}").format(source=self.source.bootstrap, target=self.target.bootstrap),
            *(topic.line() for topic in self.topics),
            *(schema.format(id=version.id, version=version.version, subject=version.subject) for version in self.schemas),
            *(group.format(group=name, count=len(offsets)) for name, offsets in self.groups.items()),
            *(
                f"ACL: {acl.permission_type.word} {acl.principal} {acl.operation.word}, {acl.resource_type.word} {acl.resource_name}"
                f" ({acl.pattern_type.word}), host {acl.host}"
                for acl in self.acls
            ),
            *remarks(self.notes, self.problems),
        ]


def config_text(configs: Mapping[str, str]) -> str:
    return ", ".join(f"{key}={value}" for key, value in sorted(configs.items()))


def remarks(notes: Sequence[str], problems: Sequence[str]) -> list[str]:
    note, problem = translatable("Note: {text}"), translatable("Problem: {text}")
    return [*(note.format(text=text) for text in notes), *(problem.format(text=text) for text in problems)]
