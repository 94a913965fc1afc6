"""Shows a *Why?* explanation in the inspector, as a sequence of causes and effects. Each step links to the affected resource and to the
time at which the step happened.
"""

from functools import partial
from typing import Final

from PySide6.QtCore import QPointF, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QLabel, QWidget

from kafkalab.analysis.requests.sent_records import request_of
from kafkalab.analysis.why.chain import ChainStep
from kafkalab.ui.features.why.answers import Answer, answer, link_of
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.timeline.rows import dots
from kafkalab.ui.model.why import Question
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.shell.services.log import show_log
from kafkalab.ui.shell.services.requests import Picked, show_requests
from kafkalab.ui.theme.formats import format_clock
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.widgets.basic import DOCK_PADDING, PRESS_KEYS, LinkLabel, announce, label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, scroll_area, set_background, vbox
from kafkalab.ui.widgets.painting import colour, pen

DOT: Final = QPointF(8, 13)
DOT_RADIUS: Final = 3.5
REPORTED_WITHIN_MS: Final = 600.0
"""Some steps in an explanation have no corresponding event, so their effect appears only with the next telemetry update. Clicking such a
step moves playback to this many milliseconds after the step.
"""


def _line(text: str, role: str = "") -> QLabel:
    made = label(text, role, wrap=True)
    # Prevent a long name that cannot be wrapped from making the dock wider.
    made.setMinimumWidth(1)
    return made


class StepRow(QWidget):
    """One step of a *Why?* explanation: its text, and a dot on the line that connects the steps. A placeholder for a missing step has a
    hollow dot and is not clickable.
    """

    chosen = Signal()
    request_chosen = Signal()

    def __init__(self, context: WindowContext, step: ChainStep, *, is_first: bool, is_last: bool) -> None:
        super().__init__()
        self._context, self.step = context, step
        self._is_first, self._is_last = is_first, is_last
        column = vbox(_line(step.headline, "muted" if step.is_missing else "accent"), on=self, margins=(22, 4, 0, 6), spacing=1)
        if not step.is_missing:
            column.addWidget(_line(dots(format_clock(step.at_ms), *step.details), "small"))
            self.setCursor(Qt.CursorShape.PointingHandCursor)
            self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        if step.request is not None:
            link = LinkLabel(tr("Show the request"))
            link.clicked.connect(self.request_chosen)
            column.addWidget(link)
        self.setAccessibleName(dots(step.headline, *step.details))
        set_background(self, "fact")

    def paintEvent(self, event: QPaintEvent) -> None:
        theme = self._context.theme
        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(pen(theme.line, 2))
            painter.drawLine(DOT if self._is_first else QPointF(DOT.x(), 0), DOT if self._is_last else QPointF(DOT.x(), self.height()))
            painter.setPen(pen(theme.muted, 1.5))
            painter.setBrush(colour(theme.panel if self.step.is_missing else theme.muted))
            painter.drawEllipse(DOT, DOT_RADIUS, DOT_RADIUS)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton and not self.step.is_missing:
            self.chosen.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in PRESS_KEYS:
            self.chosen.emit()
        else:
            super().keyPressEvent(event)


class WhyPanel(StageView):
    """Shows a *Why?* explanation as a sequence of steps. New steps are added as the cluster runs. Clicking a step rewinds the UI to that
    step, but the later steps stay visible.
    """

    PARTS = (Part.TIMELINE, Part.LEDGER_ENTRIES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._question: Question | None = None
        self._answered_ms = 0.0
        self.shown = Answer("", ())
        self.rows: list[StepRow] = []
        self._title, self._advice = _line("", "strong"), _line("")
        self._steps = vbox(margins=0, spacing=0)
        copy, self.timeline = LinkLabel(tr("Copy")), LinkLabel(tr("Show in the timeline"))
        copy.clicked.connect(lambda: QGuiApplication.clipboard().setText(self.as_text()))
        self.timeline.clicked.connect(self._show_in_timeline)
        body = QWidget()
        body.setMinimumWidth(1)
        body.setProperty("role", "panel")
        parts = (
            label(tr("Why?"), "title"),
            self._title,
            self._steps,
            self._advice,
            hbox(self.timeline, copy, STRETCH, spacing=14),
            STRETCH,
        )
        vbox(*parts, on=body, margins=(DOCK_PADDING, 2, DOCK_PADDING, DOCK_PADDING), spacing=8)
        scroll = scroll_area(body, tr("Why?"))
        scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        vbox(scroll, on=self, margins=0)
        context.adopt(self)

    def ask(self, question: Question) -> None:
        """Show the explanation for the *Why?* link that the user clicked."""
        self._question = question
        self._show(answer(self._context.cluster, question))
        self._context.inspector.show_detail(self)
        announce(self, self.as_text())

    def refresh(self) -> None:
        super().refresh()
        cluster = self._context.cluster
        if self._question is not None and cluster.now_ms > self._answered_ms and (found := answer(cluster, self._question)).steps:
            self._show(found)

    def as_text(self) -> str:
        """Return the explanation as text, with one step per line."""
        lines = (
            step.headline if step.is_missing else dots(format_clock(step.at_ms), step.headline, *step.details) for step in self.shown.steps
        )
        return "\n".join((self.shown.title, *lines))

    def _show(self, found: Answer) -> None:
        self._answered_ms = self._context.cluster.now_ms
        self._title.setText(found.title)
        self._advice.setText(found.advice if found.steps else tr("No cause has been recorded since the cluster was opened."))
        self._advice.setVisible(bool(self._advice.text()))
        before, self.shown = self.shown, found
        if found.steps == before.steps:
            return
        for row in self.rows:
            row.hide()
            row.deleteLater()
        last = len(found.steps) - 1
        self.rows = [StepRow(self._context, step, is_first=not place, is_last=place == last) for place, step in enumerate(found.steps)]
        for row in self.rows:
            row.chosen.connect(partial(self._go_to_step, row))
            row.request_chosen.connect(partial(self._show_request, row.step))
            self._steps.addWidget(row)

    def _go_to_step(self, row: StepRow) -> None:
        context, step = self._context, row.step
        # Remember the current time, so that rewinding does not rebuild the explanation. It would be incomplete, because the model does not
        # contain the later events after a rewind.
        self._answered_ms = max(self._answered_ms, context.cluster.now_ms)
        context.show_moment(step.at_ms if step.event else min(step.at_ms + REPORTED_WITHIN_MS, self._answered_ms))
        thing = step.thing
        if thing.offsets and context.cluster.partition(thing.topic, thing.partition) is not None:
            show_log(context, thing.topic, thing.partition, thing.offsets)
        elif (link := link_of(context.cluster, thing)) is not None:
            context.show_link(link)
        # Changing the selection replaced the inspector's content, so show this panel again.
        context.inspector.show_detail(self)
        row.setFocus()

    def _show_request(self, step: ChainStep) -> None:
        assert step.request is not None
        show_requests(self._context, picked=Picked(step.headline, partial(request_of, mark=step.request)))
        self._context.inspector.show_detail(self)

    def _show_in_timeline(self) -> None:
        context = self._context
        links = (link_of(context.cluster, step.thing) for step in reversed(self.shown.steps) if step.event is not None)
        context.explanation_requested.emit(next(filter(None, links), None) or context.stage.page.subject)
        context.inspector.show_detail(self)
