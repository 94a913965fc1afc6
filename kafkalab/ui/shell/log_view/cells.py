"""Fetches the contents of the records that are visible in the log view. The contents are read from the brokers, whereas everything else in
the view comes from telemetry.

A broker cannot be queried while it is down or while the user is viewing the history. In those cases, the records come from earlier reads
and from captured requests.
"""

from collections.abc import Mapping
from functools import partial
from typing import Final, NamedTuple, Protocol

from PySide6.QtCore import QObject, QTimer, Signal, SignalInstance

from kafkalab.analysis.log_cells import Cells
from kafkalab.analysis.requests.transfers import Write
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.bridge.calls import HostError
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.replica_logs import replica_logs
from kafkalab.ui.bridge.transfer_reader import TransferReader
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.log_view.known_records import KnownRecords
from kafkalab.ui.model.log_view.lanes import Spot
from kafkalab.ui.shell.context import WindowContext

PAUSE_MS: Final = 300
"""The pause between two reads of records from a broker. It limits the load on the broker's event loop, which also serves client
requests.
"""
CAPTURED_REQUESTS: Final = 500
"""The number of captured Produce requests to search for record contents when the user has rewound to an earlier time."""


class CellsRequest(NamedTuple):
    """A request to read an offset range from a replica. ``state`` identifies the state of the log, because the same range may hold
    different records after the log changes.
    """

    partition: TopicPartition
    node_id: int
    offsets: range
    state: object


class ShowsCells(Protocol):
    """A diagram that draws individual records."""

    @property
    def chosen(self) -> Spot | None:
        """The selected record."""

    def isVisible(self) -> bool: ...

    def visible_offsets(self) -> list[tuple[TopicPartition, int, range]]:
        """Return the partition, broker id and offsets of the records to load."""

    def set_cells(self, cells: Mapping[tuple[TopicPartition, int], Cells]) -> None:
        """Show the loaded records."""


class CellReader(QObject):
    """Reloads records when the view scrolls or a log changes. Only one background read runs at a time."""

    answered = Signal()

    def __init__(self, context: WindowContext, picture: ShowsCells, redrawn: SignalInstance, parent: QObject) -> None:
        super().__init__(parent)
        self._context, self._picture = context, picture
        self._answers: dict[CellsRequest, Cells | str] = {}
        self._known = KnownRecords()
        self._capture: TransferReader | None = None
        self._give_way = GiveWay()
        self._writes: dict[str, tuple[Write, ...]] = {}  # keyed by topic name
        self._recalled: list[CellsRequest] = []
        self._searched: list[CellsRequest] = []
        self._job: Job | None = None
        self._pause = QTimer(self, singleShot=True, interval=PAUSE_MS)
        self._pause.timeout.connect(self._ask)
        redrawn.connect(self._ask)
        context.moment_changed.connect(self._clear_cells)

    def chosen(self) -> Cells | str:
        """The record selected in the log view, or a message explaining why the record cannot be read. An empty string means that the record
        is still loading.
        """
        spot = self._picture.chosen
        if self._context.is_past:
            return tr("Record details are only available in the live view of a running cluster.")
        if spot is None:
            return ""
        answers = [
            (question, answer) for question, answer in self._answers.items() if question[:2] == spot[:2] and spot.offset in question.offsets
        ]
        return next((answer for question, answer in answers if isinstance(answer, str) or spot.offset < answer.end_offset), "")

    def _visible_queries(self) -> list[CellsRequest]:
        wanted = self._picture.visible_offsets()
        if (spot := self._picture.chosen) is not None:
            wanted.insert(0, (spot.partition, spot.node_id, range(spot.offset, spot.offset + 1)))
        cluster, questions = self._context.cluster, []
        for tp, node_id, offsets in wanted:
            if (partition := cluster.partition(*tp)) is not None and (replica := partition.replicas.get(node_id)) is not None:
                state = replica.role, replica.log_end_offset, replica.high_watermark, replica.size_bytes, replica.outline
                questions.append(CellsRequest(tp, node_id, offsets, state))
        return questions

    def _ask(self) -> None:
        if not self._picture.isVisible():
            return
        if self._context.is_past:
            self._show_cached()
        if self._job is not None or self._pause.isActive():
            return
        questions = self._visible_queries()
        if self._context.is_past:
            self._search_capture(questions)
            return
        if missing := [question for question in questions if question not in self._answers]:
            work, take = partial(self._read, missing), partial(self._apply_cells, questions)
            self._job = self._context.jobs.start(work, owner=self, on_result=take, on_end=self._ended)

    def _read(self, questions: list[CellsRequest], job: Job) -> dict[CellsRequest, Cells | str]:
        answers: dict[CellsRequest, Cells | str] = {}
        for question in questions:
            job.check()
            try:
                logs = replica_logs(self._context.gateway)
                answers[question] = logs.read_records(question.node_id, *question.partition, question.offsets.start, question.offsets.stop)
            except HostError as error:
                answers[question] = tr_message(str(error))
        return answers

    def _apply_cells(self, questions: list[CellsRequest], answers: dict[CellsRequest, Cells | str]) -> None:
        known = self._answers | answers
        self._answers, cells = {asked: known[asked] for asked in questions}, {}
        for question, answer in self._answers.items():
            if isinstance(answer, str):
                cells[question[:2]] = self._cached_cells(question)
            elif (topic := self._context.cluster.topics.get(question.partition.topic)) is not None:
                cells[question[:2]] = answer
                self._known.add(topic.topic_id, question.partition.partition, answer.cells)
        self._picture.set_cells(cells)
        self.answered.emit()

    def _cached_cells(self, question: CellsRequest) -> Cells:
        cluster = self._context.cluster
        partition = cluster.partition(*question.partition)
        if partition is None or (replica := partition.replicas.get(question.node_id)) is None:
            return Cells((), 0, 0)
        writes = self._writes.get(partition.topic, ())
        return self._known.recall(cluster.topics[partition.topic].topic_id, partition, replica, question.offsets, writes)

    def _show_cached(self) -> None:
        if (questions := self._visible_queries()) != self._recalled:
            self._recalled = questions
            self._picture.set_cells({question[:2]: self._cached_cells(question) for question in questions})

    def _search_capture(self, questions: list[CellsRequest]) -> None:
        if questions == self._searched or not self._context.cluster.can("see_requests"):
            return
        self._searched, at_ms = questions, self._context.player.at_ms
        capture = self._capture = self._capture or TransferReader(self._context.gateway, self._give_way)
        topics = {question.partition.topic for question in questions}

        def work(_: Job) -> dict[str, tuple[Write, ...]]:
            return {topic: capture.read(topic, CAPTURED_REQUESTS, at_ms).writes for topic in topics}

        self._job = self._context.jobs.start(work, owner=self, on_result=self._apply_writes, on_end=self._ended)

    def _apply_writes(self, writes: dict[str, tuple[Write, ...]]) -> None:
        self._writes, self._recalled = writes, []
        self._show_cached()

    def _ended(self) -> None:
        self._job = None
        self._pause.start()

    def _clear_cells(self) -> None:
        """Discard the displayed records after the user seeks to another point in time, because the same offsets may now refer to different
        records.
        """
        if self._job is not None:
            self._job.cancel()
        self._answers, self._writes, self._recalled, self._searched = {}, {}, [], []
        if not self._context.is_past:
            self._capture = None
        self._picture.set_cells({})
        self.answered.emit()
