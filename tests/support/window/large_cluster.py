"""Synthetic telemetry of a large attached cluster."""

from collections.abc import Iterable, Mapping
from typing import Final

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry.membership import ContactMade, NodeSighted
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.ranking.entry import Entry
from tests.support.window.telemetry_samples import START_MS

TEAMS: Final = [
    "accounts",
    "billing",
    "catalog",
    "checkout",
    "crm",
    "fraud",
    "inventory",
    "loyalty",
    "marketing",
    "notify",
    "orders",
    "payments",
    "pricing",
    "returns",
    "reviews",
    "search",
    "shipping",
    "support",
    "tax",
    "warehouse",
]
SUBJECTS: Final = ("cart", "customer", "invoice", "item", "session")
VERBS: Final = ("created", "deleted", "failed", "shipped", "updated")
ROLES: Final = ("api", "export", "indexer", "sink", "worker")
BROKERS: Final = (1, 2, 3)
PARTITIONS: Final = 4

Frame = tuple[list[Event], dict[LevelKey, Level | None], int, float]
"""The arguments of a model's ``apply``."""


def attached_model() -> AttachedModel:
    return AttachedModel(Attachment("kafka.example.invalid:9093"))


class LargeCluster:
    """500 topics, 2,000 partitions and 100 groups for each unit of ``scale``. Each group reads three of its team's topics."""

    def __init__(self, scale: int = 1) -> None:
        self.now_ms = START_MS
        self._ends: dict[str, int] = {}
        self.reads: dict[str, list[str]] = {}
        for team in TEAMS:
            for version in range(1, scale + 1):
                topics = [f"prod.{team}.{subject}-{verb}.v{version}" for subject in SUBJECTS for verb in VERBS]
                self._ends |= dict.fromkeys(topics, 100)
                for index, role in enumerate(ROLES):
                    self.reads[f"{team}-{role}{version if version > 1 else ''}"] = topics[3 * index : 3 * index + 3]

    @property
    def topics(self) -> list[str]:
        return list(self._ends)

    def first_poll(self) -> Frame:
        levels: dict[LevelKey, Level | None] = {}
        for topic in self._ends:
            levels[lv.TopicKey(topic)] = lv.TopicLevel(
                topic_id=topic, partitions=PARTITIONS, replication_factor=3, internal=False, min_insync_replicas=2, order=0
            )
            levels |= self._partitions(topic, BROKERS) | self._logs(topic)
        for group_id, topics in self.reads.items():
            assignment = tuple((topic, number) for topic in topics for number in range(PARTITIONS))
            member = lv.GroupMemberLevel(member_id="1", instance_id=None, client_id=group_id, client_host="", assignment=assignment)
            levels[lv.GroupKey(group_id)] = lv.GroupLevel(
                coordinator_id=1, state="Stable", generation=1, protocol_type="consumer", protocol="range", leader_id="1", members=(member,)
            )
            commit = lv.GroupOffsetLevel(offset=100, leader_epoch=0, metadata="", commit_ms=-1)
            levels |= {lv.GroupOffsetKey(group_id, *partition): commit for partition in assignment}
        return self._poll([self._sighted(node_id, "in_service") for node_id in BROKERS], levels)

    def write(self, records: Mapping[str, int], span_ms: float = 1_000) -> Frame:
        """Let time pass, and add records to each partition of some topics."""
        self.now_ms += span_ms
        levels: dict[LevelKey, Level | None] = {}
        for topic, count in records.items():
            self._ends[topic] += count
            levels |= self._logs(topic)
        return self._poll([], levels)

    def shrink(self, topics: Iterable[str], isr: tuple[int, ...]) -> Frame:
        """Let a second pass, and change the ISR of some topics. An empty ISR leaves them without a leader."""
        self.now_ms += 1_000
        return self._poll([], {key: level for topic in topics for key, level in self._partitions(topic, isr).items()})

    def _poll(self, events: list[Event], levels: dict[LevelKey, Level | None]) -> Frame:
        return [*events, ContactMade(at_ms=self.now_ms, node_id=-1, cluster_id="large", gaps=())], levels, 0, self.now_ms

    def _sighted(self, node_id: int, presence: str) -> NodeSighted:
        address = f"kafka-{node_id}.example.invalid:9093"
        return NodeSighted(
            at_ms=self.now_ms, node_id=node_id, is_broker=True, is_controller=False, address=address, rack=None, presence=presence, cause=""
        )

    def _partitions(self, topic: str, isr: tuple[int, ...]) -> dict[LevelKey, Level | None]:
        level = lv.PartitionLevel(isr[0] if isr else -1, 0, -1, BROKERS, isr, (), ())
        return {lv.PartitionKey(topic, number): level for number in range(PARTITIONS)}

    def _logs(self, topic: str) -> dict[LevelKey, Level | None]:
        end = self._ends[topic]
        level = lv.ReplicaLevel(
            is_leader=True, leader_epoch=0, log_start_offset=0, log_end_offset=end, high_watermark=end, size_bytes=end, segments=-1
        )
        return {lv.ReplicaKey(1, topic, number): level for number in range(PARTITIONS)}


def stuck_entry(group_id: str, topic: str, rank: Rank = Rank.ERROR) -> Entry:
    """An entry for a group that has been stuck at offset 100 of partition 1 for ten minutes."""
    link = Link.group(group_id)
    return Entry(
        key=link,
        rank=rank,
        title=group_id,
        headline=f"{group_id} is stuck at offset 100 of {topic}-1.",
        label="stuck",
        since_ms=START_MS - 600_000,
        actions=(NoticeAction("Show record", "record", link, (topic, 1, 100)), NoticeAction("Skip it…", "skip", link)),
        marked=frozenset({link}),
    )
