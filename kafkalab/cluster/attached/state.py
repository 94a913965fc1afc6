"""Combines the results of polling an external cluster, and publishes what has changed."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade
from kafkalab.client.metadata import ClusterMetadata, TopicMetadata
from kafkalab.cluster.attached.controller import QuorumReadings
from kafkalab.cluster.attached.coordinators import GroupReadings
from kafkalab.cluster.attached.focus import TOPICS_NAMED_MAX, Focus
from kafkalab.cluster.attached.gauges import GaugeChanges, Gauges
from kafkalab.cluster.attached.readings import Job, Reading
from kafkalab.cluster.attached.replicas import ReplicaReadings
from kafkalab.cluster.attached.rounds import Round
from kafkalab.cluster.attached.sightings import Sightings
from kafkalab.cluster.attached.topics import TopicReadings, differences
from kafkalab.cluster.attached.transactions import TransactionReadings
from kafkalab.cluster.attached.workers import Outcome
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import PartitionKey, ReplicaKey, ReplicaLevel, TopicKey, TopicLevel

PORTION: Final = 6_000
"""About the most gauges of topics, partitions and replicas that are published at once."""
PORTION_PAUSE_S: Final = 0.1
PORTION_PAUSES_MAX: Final = 100


@dataclass(slots=True)
class _JobResults:
    """What the runs of one job have achieved."""

    all_read_ms: float
    some_read_ms: float = 0.0
    some: Collection[str] = ()
    """The subjects that were read at ``some_read_ms``."""
    gaps: dict[str, str] = field(default_factory=dict)


class PolledState:
    """What is known about an external cluster. Only ``metadata`` may be read from another thread."""

    def __init__(self, hub: TelemetryHub, on_round: Callable[[Round], None], pause: Callable[[float], None]) -> None:
        self.metadata: ClusterMetadata | None = None
        self._hub = hub
        self._on_round = on_round
        self._pause = pause
        self._gauges = Gauges()
        self._groups = GroupReadings(self._gauges)
        self._replicas = ReplicaReadings(self._gauges)
        self._transactions = TransactionReadings(self._gauges)
        self._topics = TopicReadings(self._gauges)
        self._quorum = QuorumReadings(self._gauges)
        # Committed offsets are read before high watermarks, so that none appears to be beyond its partition's end.
        self.readings: Final = (
            *self._groups.readings,
            *self._replicas.readings,
            *self._transactions.readings,
            self._quorum.reading,
            *self._topics.readings,
        )
        self._sightings = Sightings()
        self._failures: dict[int, str] = {}
        self._results: dict[tuple[Reading, int], _JobResults] = {}
        self._metadata_ms = 0.0
        self._has_published = False

    def update_metadata(self, metadata: ClusterMetadata, asked: Collection[str] | None, at_ms: float) -> bool:
        """Apply the metadata of the ``asked`` topics, or of all if None. Return whether a broker or a leader has changed."""
        known = {} if self.metadata is None else self.metadata.topics
        changed: dict[str, TopicMetadata | None] = {}
        for name in known.keys() | metadata.topics.keys() if asked is None else asked:
            topic = metadata.topics.get(name)
            if topic is not None and not topic.partitions:
                topic = None
            if topic != known.get(name):
                changed[name] = topic
        online = frozenset(metadata.brokers)
        has_moved = online != self._quorum.online_brokers or any(_leaders(known.get(name)) != _leaders(changed[name]) for name in changed)
        topics = {name: topic for name, topic in {**known, **changed}.items() if topic is not None} if changed else known
        self.metadata = metadata._replace(topics=topics)
        self._metadata_ms = at_ms
        self._topics.update(changed)
        self._replicas.update(changed, online)
        self._groups.directory.set_brokers(online, at_ms)
        self._transactions.directory.set_brokers(online, at_ms)
        self._quorum.online_brokers = online
        self._failures = {node_id: failure for node_id, failure in self._failures.items() if node_id in online}
        return has_moved

    def keep(self, outcome: Outcome) -> None:
        """Apply a job's result. If the job failed, its earlier results stay."""
        job, survey, result = outcome
        results = self._results.setdefault(job.key, _JobResults(survey.at_ms))
        if job.target >= 0:
            self._failures[job.target] = survey.failure
        if survey.failure:
            if job.reading is self._quorum.reading:
                results.gaps = {"DescribeQuorum": Errors.REQUEST_TIMED_OUT.name}
                self._quorum.replace({})
            return
        if job.is_complete and survey.at_ms < results.all_read_ms:
            return
        job.reading.keep(survey, job.subjects, result)
        results.gaps = survey.gaps if job.is_complete else results.gaps | survey.gaps
        if survey.is_partial:
            return
        if job.is_complete:
            results.all_read_ms = survey.at_ms
        else:
            results.some_read_ms = survey.at_ms
            results.some = job.subjects.keys()

    def doubt_members(self, group_ids: Collection[str]) -> None:
        """Make reading these groups' members more urgent."""
        self._groups.doubt_members(group_ids)

    def publish(self, focus: Focus, at_ms: float, other_gaps: Mapping[str, str]) -> None:
        """Publish the changes, and the age of the data in ``focus``. ``other_gaps`` are the rejected requests that no reading sent."""
        assert self.metadata is not None
        current = {job.key for reading in self.readings for job in reading.jobs()}
        self._results = {key: results for key, results in self._results.items() if key in current}
        gaps = {api: error for results in self._results.values() for api, error in results.gaps.items()}
        shown_ms = [self._read_ms(job) for reading in self.readings for job in reading.jobs(focus)]
        topics = {name.topic for name in self._replicas.watermarks_read}
        contact = ContactMade(
            at_ms=at_ms,
            node_id=-1,
            cluster_id=self.metadata.cluster_id or "",
            gaps=tuple(sorted({**gaps, **other_gaps}.items())),
            shown_read_ms=min([self._metadata_ms, *shown_ms]),
            topics_read=tuple(sorted(topics)) if len(topics) < min(len(self.metadata.topics), TOPICS_NAMED_MAX) else None,
            topics_read_ms=max(self._replicas.watermarks_read.values(), default=-1.0),
            sizes_read=tuple(sorted(self._replicas.sizes_read)),
        )
        self._report([*self._sightings.update(self.metadata, self._failures, self._quorum.levels, at_ms), contact], at_ms)

    def publish_loss(self, cause: str, at_ms: float) -> None:
        """Report that the cluster is unreachable. Its last known metrics stay, but it has no active controller."""
        self._quorum.replace({})
        self._report([ContactLost(at_ms=at_ms, node_id=-1, cause=cause), *self._sightings.lose_all(at_ms)], at_ms)

    def _read_ms(self, job: Job) -> float:
        results = self._results.get(job.key)
        if results is None:
            return self._metadata_ms
        if all(name in results.some for name in job.subjects):
            return max(results.all_read_ms, results.some_read_ms)
        return results.all_read_ms

    def _report(self, events: list[Event], at_ms: float) -> None:
        changes = self._gauges.take_changes()
        if self._has_published:
            events += differences(changes, at_ms)
        levels = changes.new
        if any(_is_replaced(changes.old[key], level) for key, level in levels.items()):
            # When a topic is deleted and recreated, telemetry readers drop all of its state. Resend every gauge, including unchanged ones,
            # so that readers can rebuild that state.
            levels |= self._gauges.levels
        elif self._has_published:
            self._publish_replicas_early(changes)
        else:
            events = self._publish_topics_early(events, levels)
        self._hub.take_in(events, levels, 0)
        if self.metadata is None:
            return
        self._has_published = True
        finished = Round(
            at_ms, self.metadata, self._gauges.levels, self._groups.commits_read, self._groups.members_read, self._replicas.watermarks_read
        )
        self._groups.commits_read = {}
        self._groups.members_read = {}
        self._replicas.watermarks_read = {}
        self._replicas.sizes_read = set()
        self._on_round(finished)

    def _publish_replicas_early(self, changes: GaugeChanges) -> None:
        """Move full portions of replica updates from ``changes`` to the hub, so that the window can handle input between them."""
        keys = [key for key, level in changes.new.items() if isinstance(level, ReplicaLevel) and changes.old[key] is not None]
        while len(keys) > PORTION:
            self._publish_portion((), {key: changes.new.pop(key) for key in keys[-PORTION:]})
            del keys[-PORTION:]

    def _publish_topics_early(self, events: list[Event], levels: dict[LevelKey, Level | None]) -> list[Event]:
        """Move full portions of whole topics from the first round's ``levels`` to the hub. Return the events that are left."""
        by_topic: defaultdict[str, list[LevelKey]] = defaultdict(list)
        for key in levels:
            if isinstance(key, TopicKey | PartitionKey | ReplicaKey):
                by_topic[key.topic].append(key)
        portion: list[LevelKey] = []
        for keys in by_topic.values():
            portion += keys
            if len(portion) >= PORTION:
                # Partitions need their brokers. The last event, which reports the contact, waits until everything is there.
                self._publish_portion(events[:-1], {key: levels.pop(key) for key in portion})
                events = events[-1:]
                portion = []
        return events

    def _publish_portion(self, events: Sequence[Event], levels: Mapping[LevelKey, Level | None]) -> None:
        """Publish some gauges, and wait for the window to take them. Otherwise, they would be merged with the next ones."""
        self._hub.take_in(events, levels, 0)
        for _ in range(PORTION_PAUSES_MAX):
            self._pause(PORTION_PAUSE_S)
            if not self._hub.has_unread_levels():
                return


def _leaders(topic: TopicMetadata | None) -> list[int]:
    return [] if topic is None else [partition.leader for partition in topic.partitions]


def _is_replaced(old: Level | None, new: Level | None) -> bool:
    return isinstance(old, TopicLevel) and isinstance(new, TopicLevel) and old.topic_id != new.topic_id
