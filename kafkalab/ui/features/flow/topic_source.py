"""Builds the data for the topic diagram: the brokers, the clients, the animated record markers and the path of the traced record. The data
comes from the cluster model and from records that are loaded in the background.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from math import inf
from typing import Final

from kafkalab.analysis.log_cells import RecordCell
from kafkalab.analysis.requests.transfers import Read, Transfers
from kafkalab.engine.telemetry.events import TopicDeleted
from kafkalab.ui.bridge.programs import ProgramState
from kafkalab.ui.features.flow.controller_strip import controllers_of
from kafkalab.ui.features.flow.journey import Journey, JourneyBuilder
from kafkalab.ui.features.flow.marks import BATCHES_PER_SECOND_MAX, Mark, batch_rate, marks_of
from kafkalab.ui.features.flow.paced_cards import PacedCards
from kafkalab.ui.features.flow.paced_topic import PacedTopic, timetables_of
from kafkalab.ui.features.flow.record_feed import LogRange, Query, RecordFeed
from kafkalab.ui.features.flow.record_texts import RecordTexts
from kafkalab.ui.features.flow.row_contents import CELLS, FindRecord, Position, blockers_of
from kafkalab.ui.features.flow.timetable import Timetable
from kafkalab.ui.features.flow.topic_clients import (
    ConsumerGroup,
    groups_of,
    producers_of,
    with_fetched,
    with_group_mark,
    with_producer_mark,
)
from kafkalab.ui.features.flow.topic_scene import ReplicaRow, RowOptions, TopicScene, brokers_of, record_rate
from kafkalab.ui.model.core.entities import Partition, Replica, Topic
from kafkalab.ui.model.listings.failover_outlook import fencings
from kafkalab.ui.model.log_view.known_records import epoch_at
from kafkalab.ui.model.log_view.lanes import RecordKind, cell_words, record_words, value_words
from kafkalab.ui.model.log_view.records import log_of, main_replica
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.shell.services.lessons import lessons_of

READABLE_RATE_MAX: Final = 300
"""Above this many records per second, the live view does not load record keys, because they would scroll past too quickly to read."""
_WITHOUT_RECORD: Final = (None, RecordKind.HOLE, RecordKind.DELETED)


@dataclass(slots=True)
class _Followed:
    partition: int
    offset: int
    epoch: int = -1
    record: RecordCell | None = None


def _unloaded(row: ReplicaRow) -> list[LogRange]:
    """Return the ranges of records that can have a cell, but whose contents are not known."""
    if row.is_offline or not (row.is_leader or row.lane.diverges_at >= 0):
        return []
    known = {record.offset for record in row.records}
    offsets = [offset for offset in row.shared.loaded if offset not in known and row.lane.kind_at(offset) not in _WITHOUT_RECORD]
    ranges: list[range] = []
    for offset in offsets:
        is_near = bool(ranges) and offset - ranges[-1].start < CELLS
        ranges.append(range(ranges.pop().start if is_near else offset, offset + 1))
    return [LogRange(row.node_id, row.partition, each) for each in ranges]


class TopicSource:
    """The state of one displayed topic."""

    def __init__(self, context: WindowContext, feed: RecordFeed, name: str) -> None:
        self.name = name
        self.scene = TopicScene()
        self.journey: Journey | None = None
        self.shows_throughput = False
        self.foretells = True
        """Whether the replica that will take over is named. In a lesson step, that can be the answer."""
        self._context, self._feed = context, feed
        self.cards = PacedCards()
        self.marks: list[Mark] = []
        self.paced: PacedTopic | None = None
        """None while every step is shown as soon as it is reported."""
        self._exact_ms = -inf  # when the live diagram last did that
        self._topic_id = ""
        self._followed: _Followed | None = None
        self._shown_positions: dict[int, Position] = {}
        formats = formats_of(context)
        self._texts = RecordTexts(name, formats.choice(name, "key"), formats.choice(name, "value"))
        feed.use(self._texts)

    @property
    def followed(self) -> tuple[int, int] | None:
        """The partition and offset of the record that the user is tracing."""
        return None if self._followed is None else (self._followed.partition, self._followed.offset)

    def follow(self, position: tuple[int, int] | None) -> None:
        self._followed = None if position is None else _Followed(*position)
        self._feed.stop()
        self._feed.trace = Transfers() if position is None else self._feed.transfers.until(self._until_ms).of_record(*position)

    def newest(self) -> tuple[int, int] | None:
        """Return the partition and offset of the record that was written last."""
        ends = {row.partition: row.log_end - 1 for row in self.scene.rows if row.is_leader and row.lane.log}
        # At high throughput, do not rely on the captured Produce requests, because the most recent ones may not have been loaded.
        for write in () if self.shows_throughput else reversed(self._feed.transfers.until(self._until_ms).writes):
            if write.offsets and write.offsets[-1] <= ends.get(write.partition, -1):
                return write.partition, write.offsets[-1]
        return next(iter(ends.items()), None)

    @property
    def since_ms(self) -> float:
        """When an earlier topic of the same name was deleted. Its captured requests have the same offsets, but other records."""
        deletion = self._context.cluster.events.latest(TopicDeleted, self._until_ms, lambda event: event.topic == self.name)
        return -inf if deletion is None else deletion.at_ms

    @property
    def _until_ms(self) -> float:
        return self._context.player.at_ms if self._context.is_past else inf

    @property
    def _now_ms(self) -> float:
        return self._context.player.at_ms if self._context.is_past else self._context.cluster.now_ms

    @property
    def _is_in_lesson(self) -> bool:
        return lessons_of(self._context).current is not None

    def _positions(self) -> dict[int, Position]:
        """The positions of *Your consumer*, by partition. They are not recorded, so the past has none."""
        positions: dict[int, Position] = {}
        for status in () if self._context.is_past else self._context.services.programs.statuses().values():
            if status.spec.is_manual and status.spec.topic == self.name and status.state is ProgramState.RUNNING:
                group_id = status.spec.text("group.id")
                positions |= {each.partition: Position(group_id, each.position) for each in status.report.partitions if each.position >= 0}
        return positions

    @property
    def has_position_moved(self) -> bool:
        """Whether the scene shows an outdated position of *Your consumer*."""
        return self._positions() != self._shown_positions

    def update(self, clock_ms: float | None = None) -> None:
        """Rebuild the diagram's content, including the path of the record being traced.

        :param clock_ms: the time of an animated diagram, which leaves out the steps that are still on their way.
        """
        self.paced = None
        self.marks = []
        cluster, feed = self._context.cluster, self._feed
        if (topic := cluster.topics.get(self.name)) is None:
            self.scene, self.journey = TopicScene(), None
            return
        if topic.topic_id != self._topic_id:
            self._forget_deleted_topic(topic.topic_id)
        writes, reads, _ = feed.transfers.until(self._until_ms)
        rate = record_rate(topic)
        batches = batch_rate(writes, cluster.now_ms) if writes else rate
        load = max(rate / READABLE_RATE_MAX, batches / BATCHES_PER_SECOND_MAX)
        # Under high load, the diagram shows rates instead of individual records. It switches back at a lower threshold, so that it does not
        # flicker when the load is near the limit.
        self.shows_throughput = load > (0.7 if self.shows_throughput else 1) or not cluster.can("see_requests")
        has_keys = not self.shows_throughput or not self._context.player.pace

        def find(partition: Partition, replica: Replica, offset: int) -> RecordCell | None:
            return feed.known.find(topic.topic_id, partition, replica, offset, writes)

        self._shown_positions = self._positions()
        tables = self._timetables(topic, clock_ms)
        paced = PacedTopic(topic, cluster.groups, tables or (), clock_ms or 0)
        options = RowOptions(
            find if has_keys else lambda *_: None,
            has_rates=self.shows_throughput,
            has_copies=self._is_in_lesson,
            foretells=self.foretells and not self._context.hides_diagnoses and bool(fencings(cluster, cluster.now_ms)),
            followed=self.followed,
            positions=self._shown_positions,
            groups=paced.groups,
            blockers={} if self._context.hides_diagnoses else blockers_of(cluster, topic.name),
        )
        brokers = brokers_of(cluster, paced.topic, options)
        records = {record for broker in brokers for row in broker.rows for record in row.records}
        key_length = max([self.scene.key_length, *(len(cell_words(record)) for record in records if record.key is not None)])
        value_length = max([self.scene.value_length, *(len(value_words(record)) for record in records)])
        longest_record = max([self.scene.longest_record, *sorted(map(record_words, records))], key=len)
        producers = producers_of(cluster, topic.name, writes, hides_status=self._context.hides_diagnoses, keeps_exited=self._is_in_lesson)
        groups = groups_of(cluster, topic.name, hides_status=self._context.hides_diagnoses, shown=paced.groups)
        marks = self._context.findings.marks
        producers = tuple(with_producer_mark(producer, marks) for producer in producers)
        groups = tuple(with_group_mark(group, cluster, marks) for group in groups)

        def last_record(read: Read) -> str:
            partition = topic.partitions.get(read.partition)
            if partition is None or not read.offsets or (replica := main_replica(partition)) is None:
                return ""
            return record_words(find(partition, replica, read.offsets[-1]))

        if not self.shows_throughput:
            delivered = [read for read in reads if read.at_ms < paced.undelivered_ms.get(read.client_id, inf)]
            # A stuck consumer also fetches the records after the one that it fails on, without ever handling them.
            delivered = [read for read in delivered if read.partition not in options.blockers]
            groups = with_fetched(groups, delivered, last_record)
        self.scene = TopicScene(topic.name, (), producers, brokers, groups, key_length, value_length, longest_record)
        self.scene = self.scene._replace(controllers=controllers_of(cluster, self._now_ms))
        self.journey = self._journey(topic, find)
        if tables is not None and clock_ms is not None:
            self.paced = paced
            self.marks = marks_of(tables, self._without_manual(groups), cluster, clock_ms)

    def _without_manual(self, groups: Sequence[ConsumerGroup]) -> list[ConsumerGroup]:
        """Leave out *Your consumer*. It fetches ahead, so its records move when they are polled."""
        names = {program.spec.name for program in self._context.services.programs.all if program.spec.is_manual}
        return [group._replace(members=tuple(each for each in group.members if each.client_id not in names)) for group in groups]

    def _timetables(self, topic: Topic, clock_ms: float | None) -> list[Timetable] | None:
        cluster = self._context.cluster
        if clock_ms is None or self.shows_throughput:
            if not self._context.is_past:
                self._exact_ms = cluster.now_ms
            return None
        # When the animation resumes, it does not take back what has been shown.
        settled_ms = -inf if self._context.is_past else self._exact_ms
        return timetables_of(cluster, topic, self._feed.transfers, self._shown_positions, clock_ms, settled_ms)

    def with_paced_cards(self, scene: TopicScene, clock_ms: float) -> TopicScene:
        """Hold back the built-in clients' reports in a scene that has them."""
        if self.paced is None or self._context.is_past:
            self.cards = PacedCards()
            return scene
        return self.cards.apply(scene, self.paced, clock_ms)

    def _forget_deleted_topic(self, topic_id: str) -> None:
        if self._topic_id:
            self.follow(None)
        self._topic_id = topic_id
        self._feed.transfers = self._feed.transfers.since(self.since_ms)

    def load_records(self) -> None:
        """Start loading the records and captured requests that the diagram currently needs."""
        cluster = self._context.cluster
        topic = cluster.topics.get(self.name)
        if topic is None or not cluster.can("see_requests"):
            return
        if record_rate(topic) > READABLE_RATE_MAX and self._context.player.pace and self.followed is None:
            return
        missing = frozenset(each for row in (() if self.shows_throughput else self.scene.rows) for each in _unloaded(row))
        levels = [connection.level for connection in cluster.connections.values() if connection.peer_id < 0]
        requests = sum(level.requests for level in levels if topic.name in level.writes)
        fetched = sum(level.fetched_bytes for level in levels if any(name == topic.name for name, _ in level.reads))
        # A connection's requests are reported only once its application has been identified, which can be slow.
        applications = {level.application for level in levels}
        ends = [(partition.log_end_offset, partition.high_watermark) for partition in topic.partitions.values()]
        activity = requests, fetched, applications, ends, self.journey
        self._feed.request(Query(topic.name, topic.topic_id, self._texts, self.since_ms, self._until_ms, missing, self.followed, activity))

    def _journey(self, topic: Topic, find: FindRecord) -> Journey | None:
        followed = self._followed
        if (
            followed is None
            or (partition := topic.partitions.get(followed.partition)) is None
            or (replica := main_replica(partition)) is None
        ):
            return None
        is_written = followed.offset < log_of(replica).stop
        epoch = epoch_at(replica, followed.offset) if is_written else -1
        if followed.epoch < 0:
            followed.epoch = epoch
        is_lost = 0 <= followed.epoch < replica.leader_epoch and (not is_written or epoch > followed.epoch)
        if not is_lost:
            if not is_written:
                # The record is not in the log yet. Either the user has rewound to a time before the write, or the broker has not reported
                # the record.
                return None
            followed.record = followed.record or find(partition, replica, followed.offset)
        builder = JourneyBuilder(self._context.cluster, partition, followed.offset, followed.record, self._feed.trace.until(self._until_ms))
        return builder.build(self.scene.groups, is_lost=is_lost)
