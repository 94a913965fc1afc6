"""Holds back what the built-in clients report about themselves until the diagram has shown its cause. Does not use Qt."""

from collections import deque
from collections.abc import Hashable
from math import inf
from typing import Final, NamedTuple

from kafkalab.ui.features.flow.controls import ClientControls, ManualCard, ReceivedRecord
from kafkalab.ui.features.flow.marks import Batch, Mark, marks_for
from kafkalab.ui.features.flow.paced_topic import PacedTopic
from kafkalab.ui.features.flow.routes import Route
from kafkalab.ui.features.flow.timetable import HOP_MS
from kafkalab.ui.features.flow.topic_clients import Consumer, Producer
from kafkalab.ui.features.flow.topic_scene import TopicScene

REPORTS_MAX: Final = 64


class _Report(NamedTuple):
    at_ms: float
    activity: str


class PacedCards:
    """The recent reports of one topic's cards. They are not recorded, so the past has none."""

    def __init__(self) -> None:
        self.marks: list[Mark] = []
        """The records that are on their way to *Your consumer*."""
        self._reports: dict[Hashable, deque[_Report]] = {}
        self._polled_ms: dict[int, float] | None = None  # by the record's number
        self._received: tuple[ReceivedRecord, ...] = ()

    def apply(self, scene: TopicScene, paced: PacedTopic, now_ms: float) -> TopicScene:
        """Note what the cards say now, and return what they may show."""
        earlier = self._reports
        self._reports = {}

        def held_back(key: Hashable, controls: ClientControls | None, awaited_ms: float) -> ClientControls | None:
            if controls is None:
                return None
            reports = self._reports[key] = earlier.get(key) or deque(maxlen=REPORTS_MAX)
            if not reports or reports[-1].activity != controls.activity:
                reports.append(_Report(now_ms, controls.activity))
            # A client reports before its request has been captured.
            while len(reports) > 1 and reports[1].at_ms < min(awaited_ms, paced.unexplained_ms, now_ms - HOP_MS):
                reports.popleft()
            return controls._replace(activity=reports[0].activity)

        def producer(card: Producer) -> Producer:
            return card._replace(controls=held_back(card.name, card.controls, paced.unacknowledged_ms.get(card.name, inf)))

        def consumer(card: Consumer) -> Consumer:
            return card._replace(controls=held_back(card.key, card.controls, paced.undelivered_ms.get(card.client_id, inf)))

        return scene._replace(
            producers=tuple(map(producer, scene.producers)),
            groups=tuple(group._replace(members=tuple(map(consumer, group.members))) for group in scene.groups),
            manual=scene.manual and self._paced_manual(scene, scene.manual, now_ms),
        )

    def _paced_manual(self, scene: TopicScene, card: ManualCard, now_ms: float) -> ManualCard:
        """Move the records that a poll has returned. The consumer fetched them earlier, along with others."""
        known = self._polled_ms
        polled_ms = {record.number: -inf if known is None else known.get(record.number, now_ms) for record in card.records}
        self._polled_ms = polled_ms
        moving = [record for record in card.records if now_ms < polled_ms[record.number] + HOP_MS]
        members = [*scene.manual_members, *(member for group in scene.groups for member in group.members)]
        keys = [member.key for member in members if member.client_id == card.client_id]
        leaders = {row.partition: row.node_id for row in scene.reachable_leaders}
        batches = []
        for record in moving:
            for key in keys:
                route = Route("read", record.partition, leaders.get(record.partition, -1), key)
                batches.append(Batch("record", route, polled_ms[record.number], range(record.offset, record.offset + 1), 1, record.name))
        self.marks = marks_for(batches)
        arrived = [record for record in card.records if record not in moving]
        # A record keeps its row until the one that displaces it has arrived.
        displaced = [record for record in self._received if moving and record.number not in polled_ms]
        self._received = (*displaced, *arrived)[-len(card.records) :]
        return card._replace(records=self._received)
