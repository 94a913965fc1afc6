"""The card that shows the output of one service, or of all services together."""

from collections.abc import Collection
from typing import Final

from PySide6.QtCore import QAbstractItemModel, QSignalBlocker, Qt, QTimer
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QWidget

from kafkalab.analysis.output.log_formats import Level
from kafkalab.analysis.telemetry.evidence import ExceptionSummary, RecordPosition
from kafkalab.ui.features.clients.output_columns import OutputColumns, ServiceLook
from kafkalab.ui.features.clients.output_search import OutputSearch
from kafkalab.ui.features.clients.output_view import OutputView
from kafkalab.ui.features.clients.saved_output import SavedOutputLink
from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.service_output import MergedOutput, OutputFilter, Service, ShownRow, printed_rows, services_by_run
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.theme.formats import format_date
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import Chooser, EmptyState, LinkLabel, hairline, label
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.cards import card

LEVEL_CHOICES: Final = (None, Level.INFO, Level.WARN, Level.ERROR)


def _is_at_or_after(row: ShownRow, at_ms: float) -> bool:
    return not row.is_repeat_count and row.entry.messages[-1].rows[-1].at_ms >= at_ms


class OutputPanel(StageView):
    """Shows the output up to the displayed time, and keeps itself up to date. It follows the end, unless the user has scrolled up.

    :param shows_services: whether it has a title, a service column and a service filter.
    """

    PARTS = (Part.OUTPUT, Part.RUNS, Part.APPLICATIONS, Part.STATUSES, Part.FINDINGS)

    def __init__(self, context: WindowContext, *, shows_services: bool = True) -> None:
        super().__init__()
        self._context = context
        self._shows_services = shows_services
        self._names: frozenset[str] = frozenset()
        self._choices: list[frozenset[str]] = []  # the names behind each item of the service filter
        self._colour_indexes: dict[str, int] = {}  # keyed by label
        self._output = MergedOutput()
        self._starts_over = True
        self._is_held = False  # new output would remove the rows that the user has scrolled to
        self._catching_up = QTimer(self, singleShot=True, interval=0)
        self._catching_up.timeout.connect(self._refresh_when_seen)
        self._columns = OutputColumns(shows_services=shows_services, can_show=self._has_partition)
        self.view = OutputView(self._columns)
        self.search = OutputSearch(self.view, self)
        self._empty = EmptyState("", role="")
        self._tools = self._make_tools()
        vbox(card(self._tools, hairline(), self.view, self._empty), on=self, margins=0)
        self.search.field.textChanged.connect(self._search)
        # An update scrolls several times before the view is where it belongs.
        self.view.verticalScrollBar().valueChanged.connect(self._scrolled, Qt.ConnectionType.QueuedConnection)
        self.view.fold_toggled.connect(self._toggle_fold)
        self.view.record_requested.connect(self._show_record)
        context.moment_changed.connect(self._start_over)
        context.theme_changed.connect(self._start_over)
        context.adopt(self)

    def _make_tools(self) -> QWidget:
        self.services = Chooser(tr("Service"))
        self.services.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToContents)
        self.services.setMaximumWidth(200)
        self.services.activated.connect(self._choose_service)
        self.levels = Chooser(tr("Level"))
        self.levels.addItems([tr("All levels"), tr("Info and above"), tr("Warnings and errors"), tr("Errors")])
        self.levels.currentIndexChanged.connect(self._rearrange)
        self.follow = LinkLabel(tr("Follow latest"))
        self.follow.clicked.connect(self._follow)
        self.wrap = LinkLabel(tr("Wrap"))
        self.wrap.setCheckable(True)
        self.wrap.toggled.connect(self._set_wrapped)
        self.as_printed = LinkLabel(tr("Show as printed"))
        self.as_printed.setCheckable(True)
        self.as_printed.toggled.connect(self._set_as_printed)
        self.copy = LinkLabel(tr("Copy all"))
        self.copy.clicked.connect(self._copy_all)
        title = label(tr("Output"), "strong")
        tools = QWidget()
        self.saved = SavedOutputLink(self._context, tools)
        links = hbox(self.saved, self.follow, self.wrap, self.as_printed, self.copy, spacing=14)
        hbox(title, self.services, self.levels, (self.search, 1), links, on=tools, margins=(DOCK_PADDING, 5, DOCK_PADDING, 8), spacing=8)
        tools.setFixedHeight(tools.sizeHint().height())
        for widget in (title, self.services):
            widget.setVisible(self._shows_services)
        return tools

    def set_services(self, names: Collection[str]) -> None:
        """Show only the applications with these names. Without names, all runs are shown."""
        if frozenset(names) != self._names:
            self._names = frozenset(names)
            self._start_over()

    def refresh(self) -> None:
        super().refresh()
        services = services_by_run(self._context.cluster)
        self._show_services(services)
        run_ids = [run_id for run_id, service in services.items() if not self._names or service.names & self._names]
        has_changed = self._output.update(self._context.cluster, run_ids)
        if self._output.is_behind:
            self._catching_up.start()
            return
        if self._starts_over:
            self._starts_over = False
            self._is_held = False
            self.view.replace_rows(self._rows())
        elif (has_changed and not self._is_held) or (self._is_held and self.view.is_at_end):
            self._is_held = not self.view.continue_rows(self._rows())
        else:
            return
        self._show_state()

    def show_moment(self, at_ms: float) -> None:
        """Remove the filters, and select the first line that was printed at or after a time. A stack trace there is unfolded."""
        self.search.field.clear()
        self.levels.setCurrentIndex(0)
        self.refresh()
        while self._output.is_behind:
            self.refresh()
        for row in self.view.rows:
            if row.folded and row.folded[0].at_ms <= at_ms <= row.folded[-1].at_ms:
                self._output.unfold(row.key)
                self._show_rows(follows=False)
        if rows := self.view.rows:
            later = [number for number, row in enumerate(rows) if _is_at_or_after(row, at_ms)] or [len(rows) - 1]
            self.view.select(later[0], 0, 0)
            at_once = (rows[number] for number in later if rows[number].entry.at_ms <= at_ms)
            if (trace := next((row for row in at_once if row.can_fold and row.message.is_exception), None)) is not None:
                self._output.unfold(trace.key)
                self._show_rows(follows=False)

    def facts_table(self) -> QAbstractItemModel:
        """Return the lines as they were printed, for export."""
        titles = (tr("Service"), tr("Time"), tr("Stream", "stdout or stderr"), tr("Output"))
        rows = [
            (self._label_of(run_id), format_date(row.at_ms), "" if row.source == "mark" else row.source, row.text)
            for run_id, row in printed_rows(self.view.rows)
        ]
        first = 0 if self._shows_services else 1
        return text_table(titles[first:], [row[first:] for row in rows])

    def _show_services(self, services: dict[str, Service]) -> None:
        indexes = self._colour_indexes
        looks = {
            run_id: ServiceLook(
                service.label, indexes.setdefault(service.label, len(indexes)), self._exception_tone(service), self._crashes(service)
            )
            for run_id, service in services.items()
        }
        if looks != self._columns.services:
            self._columns.services = looks
            self.view.fit_columns()
        items = [Service(tr("All services"), frozenset()), *sorted(set(services.values()), key=lambda each: (each.label, min(each.names)))]
        chosen = next((item for item in items if item.names == self._names), None)
        if chosen is None:
            several = trn("{n} service", "{n} services", len(self._names))
            chosen = Service(min(self._names) if len(self._names) == 1 else several, self._names)
            items.append(chosen)
        self._choices = [item.names for item in items]
        self.services.offer([item.label for item in items], "")
        with QSignalBlocker(self.services):
            self.services.setCurrentIndex(items.index(chosen))

    def _exception_tone(self, service: Service) -> Tone:
        """An exception has the color of its application's problem. If it has caused none, it is neutral."""
        marks = (self._context.findings.marks.get(Link.application(name)) for name in sorted(service.names))
        return next((mark.sign.tone for mark in marks if mark is not None and mark.evidence is not None), Tone.MUTED)

    def _crashes(self, service: Service) -> tuple[ExceptionSummary, ...]:
        applications = self._context.cluster.applications
        summaries = (applications[name].summary for name in sorted(service.names) if name in applications)
        ended = (summary for summary in summaries if summary is not None and summary.ended_ms is not None)
        return tuple(exception for summary in ended for exception in summary.exceptions if exception.may_be_cause)

    def _label_of(self, run_id: str) -> str:
        return service.label if (service := self._columns.services.get(run_id)) else ""

    def _rows(self) -> list[ShownRow]:
        return self._output.rows(OutputFilter(LEVEL_CHOICES[self.levels.currentIndex()], self.search.text, self.as_printed.isChecked()))

    def _show_rows(self, *, follows: bool) -> None:
        self._is_held = False
        self.view.rearrange_rows(self._rows(), follows=follows)
        self._show_state()

    def _show_state(self) -> None:
        has_rows = bool(self.view.rows) and (self._shows_services or self._output.has_lines)
        if not has_rows:
            self._empty.set_sentence(self._why_empty())
        self.view.setVisible(has_rows)
        self._empty.setVisible(not has_rows)
        self.copy.setEnabled(has_rows)
        self.follow.setVisible(not self.view.is_at_end)
        self.search.find_matches()
        self.saved.set_search(self._names, self.search.field.text())

    def _why_empty(self) -> str:
        recording = self._context.player.history.recording
        if self._output.has_lines:
            return tr("No line matches the filters.")
        if recording is not None and not recording.about.has_contents:
            return tr("This recording was saved without keys and values, so it has no output.")
        if recording is not None and not recording.about.has_output:
            return tr("This recording was saved without the output of programs.")
        return tr("What the services print appears here.") if self._shows_services else tr("What the program prints appears here.")

    def _start_over(self) -> None:
        self._starts_over = True
        self._refresh_when_seen()

    def _rearrange(self) -> None:
        self._show_rows(follows=self.view.is_at_end)

    def _choose_service(self, index: int) -> None:
        self.set_services(self._choices[index])

    def _search(self, text: str) -> None:
        had_selection = self.view.textCursor().hasSelection()
        self._rearrange()
        if text:
            self.search.select_last()
        elif had_selection:
            # The match stays in sight, now between the lines around it.
            self.view.centerCursor()

    def _toggle_fold(self, row: ShownRow) -> None:
        self._output.toggle(row.key)
        self._show_rows(follows=False)
        self.view.show_below(row.key)

    def _set_wrapped(self, is_wrapped: bool) -> None:
        self.wrap.setText(tr("Do not wrap") if is_wrapped else tr("Wrap"))
        self.view.set_wrapped(is_wrapped)

    def _set_as_printed(self, is_as_printed: bool) -> None:
        self.as_printed.setText(tr("Show as columns") if is_as_printed else tr("Show as printed"))
        self._columns.is_as_printed = is_as_printed
        self.view.clear_selection()
        self.view.fit_columns()
        self._rearrange()

    def _scrolled(self) -> None:
        self.follow.setVisible(not self.view.is_at_end)
        if self._is_held and self.view.is_at_end:
            self.refresh()

    def _follow(self) -> None:
        self.view.setFocus()
        self.view.scroll_to_end()

    def _copy_all(self) -> None:
        lines = [(run_id, row.text) for run_id, row in printed_rows(self.view.rows) if row.source != "mark"]
        has_several = self._shows_services and len({self._label_of(run_id) for run_id, _ in lines}) > 1
        text = "".join(f"{self._label_of(run_id)} | {line}\n" if has_several else f"{line}\n" for run_id, line in lines)
        QGuiApplication.clipboard().setText(text)

    def _has_partition(self, record: RecordPosition) -> bool:
        return self._context.cluster.partition(record.topic, record.partition) is not None

    def _show_record(self, record: RecordPosition) -> None:
        show_records(self._context, *record)
