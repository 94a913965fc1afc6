"""The caption above the Flow diagram, and the displayed topics that it is about. Does not use Qt."""

from collections import defaultdict
from collections.abc import Sequence, Set
from enum import Enum, auto
from functools import cached_property
from typing import Final, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme.formats import and_list, short_name

NAMED_MAX: Final = 3
"""A longer list of partitions is replaced by a count."""
NEWS_MS: Final = 8_000.0
"""How long the caption tells of something that is over."""


class CaptionKind(Enum):
    STARTING = auto()
    SILENT_BROKER = auto()
    CONTROLLER_ELECTION = auto()
    BLOCKED_START = auto()
    NO_QUORUM = auto()
    STALE_BROKER = auto()
    NO_LEADER = auto()
    TOO_FEW_IN_SYNC = auto()
    FAILED_OVER = auto()
    BROKER_OFFLINE = auto()
    CATCHING_UP = auto()
    CONTROLLER_ELECTED = auto()
    CONTROLLER_DOWN = auto()
    CLUSTER_NOTICE = auto()
    DIAGNOSIS = auto()
    SILENT_MEMBER = auto()
    REBALANCE = auto()
    REBALANCED = auto()
    SLOW_GROUP = auto()
    BEHIND_LOG_START = auto()
    STARTED_AT_END = auto()
    STOPPED_GROUP = auto()
    IDLE_CONSUMER = auto()
    BROKER_BACK = auto()
    PARTITION_ADDED = auto()
    COMPACTED = auto()
    SEGMENT_DELETED = auto()
    SEGMENT_ROLLED = auto()
    HEALTHY = auto()
    WITHHELD = auto()


class Caption(NamedTuple):
    kind: CaptionKind
    text: str
    tone: Tone = Tone.MUTED
    actions: tuple[NoticeAction, ...] = ()  # the first is the caption's button
    about: frozenset[Link] = frozenset()  # the items of a diagnosis, or those whose diagnoses this caption replaces


class Subject:
    """The topics on screen at the displayed time. Without ``names``, these are all topics except the internal ones."""

    def __init__(self, cluster: ClusterModel, names: Sequence[str], now_ms: float) -> None:
        self.cluster = cluster
        self.now_ms = now_ms
        self.is_project = not names
        self.topics = {topic.name: topic for topic in ([cluster.topics[name] for name in names] or cluster.user_topics)}
        self.troubled = self.shown_of(cluster.out_of_sync | cluster.leaderless | cluster.waiting)

    @cached_property
    def partitions(self) -> list[Partition]:
        """All partitions on screen. There can be many thousands, so a healthy cluster's caption does without them."""
        return [partition for topic in self.topics.values() for partition in topic.sorted_partitions]

    def shown_of(self, names: Set[TopicPartition]) -> list[Partition]:
        """Return those of the named partitions that are on screen, in the diagram's order."""
        numbers: defaultdict[str, list[int]] = defaultdict(list)
        for name in names:
            numbers[name.topic].append(name.partition)
        topics = (topic for name, topic in self.topics.items() if name in numbers)
        return [topic.partitions[number] for topic in topics for number in sorted(numbers[topic.name])]

    def name_of(self, partitions: Sequence[Partition]) -> str:
        """Name partitions as the diagram does, for use inside a sentence."""
        if len(partitions) > NAMED_MAX:
            return trn("{n} partition", "{n} partitions", len(partitions))
        if len(self.topics) > 1:
            return and_list(f"{short_name(partition.topic)}-{partition.partition}" for partition in partitions)
        return trn("partition {ids}", "partitions {ids}", len(partitions), ids=and_list(partition.partition for partition in partitions))


def countdown_words(left_ms: float) -> str:
    return tr("{seconds} s").format(seconds=f"{left_ms / 1000:.1f}")


def sentences(*texts: str) -> str:
    return " ".join(filter(None, texts))
