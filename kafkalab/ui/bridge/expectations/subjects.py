"""The things that Undo and Redo overwrite, such as a committed offset or a node's state."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from typing import Any

from kafkalab.engine.common.acls import Acl
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import format_offset, short_name


def value_words(value: object) -> str:
    """Describe a value. None means that there is none, and a Boolean is a switch."""
    if isinstance(value, bool):
        return tr("on", "switch") if value else tr("off", "switch")
    return tr("none", "value") if value is None else short_name(str(value), 80)


def presence_words(is_present: object) -> str:
    return tr("present") if is_present else tr("absent")


@dataclass(frozen=True, slots=True)
class Observed:
    """Something that the app can read without asking the cluster. Subjects with the same key are the same thing."""

    key: Hashable
    name: str = field(compare=False)
    read: Callable[[], object] = field(compare=False)
    words: Callable[[Any], str] | None = field(default=value_words, compare=False)
    """Describes a value. None if the values cannot be put into words."""
    lags: bool = field(default=False, compare=False)
    """Whether it is read from the model, which shows a command's effect a moment after the command has finished."""


@dataclass(frozen=True, slots=True)
class Offset:
    """A group's committed offset, or None."""

    group: str
    partition: TopicPartition

    @property
    def name(self) -> str:
        return tr("Offset of {group} in {partition}").format(group=short_name(self.group), partition=self.partition)

    def words(self, offset: int | None) -> str:
        return value_words(None) if offset is None else format_offset(offset)


@dataclass(frozen=True, slots=True)
class Config:
    """The value that overrides a config, or None. A ``topic`` of None stands for all brokers."""

    topic: str | None
    config: str

    @property
    def name(self) -> str:
        return self.config if self.topic is None else tr("{config} of {topic}").format(config=self.config, topic=self.topic)

    def words(self, value: str | None) -> str:
        return tr("the default") if value is None else value_words(value)


@dataclass(frozen=True, slots=True)
class Replicas:
    """The brokers that a partition is on, or is moving to."""

    partition: TopicPartition

    @property
    def name(self) -> str:
        return tr("Replicas of {partition}").format(partition=self.partition)

    def words(self, brokers: tuple[int, ...] | None) -> str:
        return value_words(None) if brokers is None else f"[{', '.join(map(str, brokers))}]"


@dataclass(frozen=True, slots=True)
class AclEntry:
    """Whether an ACL exists."""

    acl: Acl

    @property
    def name(self) -> str:
        return tr("ACL for {principal}").format(principal=short_name(self.acl.principal))

    def words(self, is_present: bool) -> str:
        return presence_words(is_present)


Fetched = Offset | Config | Replicas | AclEntry
"""Something that is read from the brokers, because the model lacks it or can be too old."""
Subject = Observed | Fetched


def topic_of(subject: Subject) -> str | None:
    """Name the topic that a subject belongs to, if any."""
    if isinstance(subject, Offset | Replicas):
        return subject.partition.topic
    return subject.topic if isinstance(subject, Config) else None
