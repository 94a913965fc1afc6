"""The part of a record's details that names its writer and readers. Any feature that shows records can use it."""

from typing import Final

from PySide6.QtCore import QSize, Qt, QTimer
from PySide6.QtGui import QHideEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QFrame, QScrollArea, QSizePolicy

from kafkalab.analysis.trace.results import TracedRecord, TraceSubject
from kafkalab.ui.itemmodels.inspected import Fact
from kafkalab.ui.itemmodels.inspected_records import reader_facts, writer_fact
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.inspection.inspector import FactList
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.shell.services.trace import trace_feed, trace_source
from kafkalab.ui.theme.tokens import ROW_HEIGHT
from kafkalab.ui.widgets.boxes import set_background

SEARCH_DELAY_MS: Final = 400
"""How long a record must stay selected before the topics are searched for its dead letters."""
HEIGHT_MAX: Final = 4 * ROW_HEIGHT


class LinkedFacts(FactList):
    """A list of properties whose links open their targets' pages."""

    def __init__(self, context: WindowContext) -> None:
        clicks = Selection()
        super().__init__(clicks, context.take_notice_action)
        self._context = context
        clicks.setParent(self)
        clicks.changed.connect(self._open)

    def _open(self, link: Link | None) -> None:
        if link is not None:
            self._selection.select(None)
            self._context.show_link(link)


class RecordParties(QScrollArea):
    """Keeps itself up to date while it is visible, and scrolls if there are many readers."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(widgetResizable=True)
        self._context = context
        self._record: TracedRecord | None = None
        self.list = LinkedFacts(context)
        self._feed = trace_feed(context, self)
        self._feed.changed.connect(self._show_facts)
        self._delay = QTimer(self, singleShot=True, interval=SEARCH_DELAY_MS)
        self._delay.timeout.connect(lambda: self._feed.search(trace_source(context, ()), is_live=False))
        self.setWidget(self.list)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Maximum)
        set_background(self.list, "panel")
        context.moment_changed.connect(self._restart)

    def show_record(self, record: TracedRecord | None) -> None:
        """Describe a record. Pass None for one that no application wrote, such as a transaction marker."""
        if record != self._record:
            self._record = record
            self._restart()

    def _why_unknown(self) -> str:
        if not self._context.has_cluster:
            return tr("not available in a recording")
        return tr("available only in the live view") if self._context.is_past else ""

    def _restart(self) -> None:
        self._delay.stop()
        record = self._record
        self._feed.reset(TraceSubject(record=record.position if record else None), [record] if record else ())
        if record is not None and self.isVisible() and not self._why_unknown():
            self._feed.watch()
            # Reading every dead-letter topic for each selected record would be too much load for someone else's cluster.
            if self._context.cluster.can("read_freely"):
                self._delay.start()

    def _show_facts(self) -> None:
        facts = self._facts()
        self.list.show_facts(facts)
        # Keep the height while the next record loads, so that the parts below do not jump.
        if self._feed.has_activity or self._record is None or self._why_unknown():
            self._fit()

    def _facts(self) -> list[Fact]:
        context, feed, own = self._context, self._feed, self._record
        if own is None:
            return []
        if reason := self._why_unknown() or feed.activity_error:
            return [Fact(tr("writer and readers"), reason, Tone.MUTED, prose=True)]
        same = (
            record for record in feed.trace.records if record.position == own.position and own.leader_epoch in (-1, record.leader_epoch)
        )
        if not feed.has_activity or (record := next(same, None)) is None:
            return []
        return [writer_fact(context.cluster, record), *reader_facts(context.cluster, record, hides_status=context.hides_diagnoses)]

    def _fit(self) -> None:
        height = self.list.heightForWidth(self.viewport().width()) if self.list.facts() else 0
        self.setMaximumHeight(min(max(height, 0), HEIGHT_MAX))

    def sizeHint(self) -> QSize:
        return QSize(0, HEIGHT_MAX)

    def minimumSizeHint(self) -> QSize:
        return QSize(0, 0)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if self.list.facts():
            self._fit()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._restart()

    def hideEvent(self, event: QHideEvent) -> None:
        self._delay.stop()
        self._feed.pause()
