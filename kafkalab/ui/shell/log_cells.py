"""Asks the brokers for the records that the Log picture has in sight. All else in the picture comes from levels."""

from __future__ import annotations

from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.cells import Cells
from kafkalab.ui.bridge.calls import HostError
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.replica_logs import replica_logs
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.log_picture.view import LogPicture

PAUSE_MS: Final = 300
"""From an answer to the next question. A broker reads in its loop, beside its clients' requests."""
AROUND: Final = 16
"""So many records on each side of those in sight are read too, so that a small move finds them."""


class CellsQuestion(NamedTuple):
    """Some offsets of a replica. A question that differs in ``state`` may have another answer."""

    partition: TopicPartition
    node_id: int
    offsets: range
    state: object


class CellReader(QObject):
    """Reads again when the picture moves or a log changes, in one job at a time."""

    answered = Signal()

    def __init__(self, context: WindowContext, picture: LogPicture) -> None:
        super().__init__(picture)
        self._context, self._picture = context, picture
        self._answers: dict[CellsQuestion, Cells | str] = {}
        self._job: Job | None = None
        self._pause = QTimer(self, singleShot=True, interval=PAUSE_MS)
        self._pause.timeout.connect(self._ask)
        picture.redrawn.connect(self._ask)
        context.moment_changed.connect(self._forget)

    def chosen(self) -> Cells | str:
        """The record that is chosen in the picture, or why it cannot be read; empty while it is being read."""
        spot = self._picture.chosen
        if self._context.is_past:
            return tr("Only the running cluster has keys and values, and only those of the present.")
        if spot is None:
            return ""
        answers = [(one, answer) for one, answer in self._answers.items() if one[:2] == spot[:2] and spot.offset in one.offsets]
        return next((answer for one, answer in answers if isinstance(answer, str) or spot.offset < answer.end_offset), "")

    def _questions(self) -> list[CellsQuestion]:
        wanted = [
            (one.lane.partition, one.lane.node_id, range(max(one.lane.log.start, one.axis.first - AROUND), one.axis.end + AROUND))
            for one in self._picture.lanes
            if one.axis.has_cells and one.lane.log.stop > one.axis.first
        ]
        if (spot := self._picture.chosen) is not None:
            wanted.insert(0, (spot.partition, spot.node_id, range(spot.offset, spot.offset + 1)))
        cluster, questions = self._context.cluster, []
        for tp, node_id, offsets in wanted:
            if (partition := cluster.partition(*tp)) is not None and (replica := partition.replicas.get(node_id)) is not None:
                state = replica.role, replica.log_end_offset, replica.high_watermark, replica.size_bytes, replica.outline
                questions.append(CellsQuestion(tp, node_id, offsets, state))
        return questions

    def _ask(self) -> None:
        if self._job is not None or self._pause.isActive() or self._context.is_past or not self._picture.isVisible():
            return
        questions = self._questions()
        if missing := [one for one in questions if one not in self._answers]:
            work, take = partial(self._read, missing), partial(self._take, questions)
            self._job = self._context.jobs.start(work, owner=self, on_result=take, on_end=self._ended)

    def _read(self, questions: list[CellsQuestion], job: Job) -> dict[CellsQuestion, Cells | str]:
        answers: dict[CellsQuestion, Cells | str] = {}
        for one in questions:
            job.check()
            try:
                logs = replica_logs(self._context.gateway)
                answers[one] = logs.read_cells(one.node_id, *one.partition, one.offsets.start, one.offsets.stop)
            except HostError as error:
                answers[one] = tr_message(str(error))
        return answers

    def _take(self, questions: list[CellsQuestion], answers: dict[CellsQuestion, Cells | str]) -> None:
        known = self._answers | answers
        self._answers, cells = {one: known[one] for one in questions}, {}
        for one, answer in self._answers.items():
            # A broker that is down keeps the keys that it had, as it keeps its offsets.
            if (read := self._picture.cells.get(one[:2]) if isinstance(answer, str) else answer) is not None:
                cells[one[:2]] = read
        self._picture.set_cells(cells)
        self.answered.emit()

    def _ended(self) -> None:
        self._job = None
        self._pause.start()

    def _forget(self) -> None:
        """The present records at an offset need not be those of the past."""
        if self._job is not None:
            self._job.cancel()
        self._answers = {}
        self._picture.set_cells({})
        self.answered.emit()
