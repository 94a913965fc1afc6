"""The card that shows an exception or a stack sample, with the line of code and the record."""

from collections.abc import Hashable, Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QContextMenuEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QPushButton, QSizePolicy, QWidget

from kafkalab.analysis.trace.results import VALUE_LENGTH_MAX
from kafkalab.ui.features.clients.code_view import CodeView
from kafkalab.ui.features.clients.evidence import Clue, Line, code_lines, range_lines, record_title, value_lines
from kafkalab.ui.features.clients.lines_pane import LinesPane
from kafkalab.ui.features.clients.record_loader import RecordLoader
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.evidence import location_words
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import actions_menu
from kafkalab.ui.shell.services.open_source import open_source
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.trace import show_trace, why_no_trace
from kafkalab.ui.theme.formats import format_offset, format_recent_time, short_name
from kafkalab.ui.theme.plain_text import caption, visible, visible_lines
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, label, set_role
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox
from kafkalab.ui.widgets.form import FormDialog

ROWS: Final = 5
ROWS_COMPACT: Final = 4
SIDE_BY_SIDE_FROM: Final = 620


class EvidenceCard(QFrame):
    """Shows one clue at a time, starting with the one that explains the application's status."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self.clue: Clue | None = None
        self._context = context
        self._clues: Sequence[Clue] = ()
        self._chosen: Hashable = None
        self._subject: Hashable = None
        self._is_folded = False
        self._loader = RecordLoader(context, self)
        self._loader.changed.connect(self._show_record)
        self._bar = QFrame()
        self._bar.setFixedWidth(3)
        self._glyph = label()
        self._glyph.setFixedSize(16, 28)
        self.title = ElidedLabel("", "heading")
        self.title.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Preferred)
        self.title.setMinimumHeight(28)
        self.remark = ElidedLabel("", "small")
        self.remark.setMinimumWidth(120)
        self.explanation = label(selectable=True, wrap=True)
        self.explanation.setMinimumWidth(1)
        self.explanation.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self._add_buttons()
        self.code = LinesPane(self.stack_trace, self.open_file)
        self.record = LinesPane(self.trace)
        context.adopt(self.code)
        context.adopt(self.record)
        self._panes = QWidget()
        self._side_by_side = hbox((self.code, 1), (self.record, 1), on=self._panes, margins=(0, 6, 0, 0), spacing=14)
        head = hbox(self.title, (self.remark, 1), self.counter, self.fold, self.remedy, self.show_record, spacing=10)
        body = vbox(head, self.explanation, self._panes, margins=(0, 2, 0, 5), spacing=2)
        glyph = vbox(self._glyph, STRETCH, margins=(6, 2, 0, 0))
        hbox(self._bar, glyph, (body, 1), on=self, margins=(1, 8, 14, 8), spacing=6)
        self.setProperty("role", "card")
        self.set_compact(False)
        self.hide()

    def _add_buttons(self) -> None:
        self.counter = LinkLabel("")
        self.counter.setToolTip(tr("Show the next exception"))
        self.counter.clicked.connect(self._show_next)
        self.fold = LinkLabel("")
        self.fold.clicked.connect(self._toggle_fold)
        self.remedy = QPushButton()
        self.remedy.clicked.connect(self._take_remedy)
        self.show_record = QPushButton()
        self.show_record.clicked.connect(self._open_records)
        self.stack_trace = LinkLabel(tr("Stack trace"))
        self.stack_trace.clicked.connect(self._open_stack_trace)
        self.open_file = LinkLabel("")
        self.open_file.clicked.connect(self._open_file)
        self.trace = LinkLabel("")
        self.trace.clicked.connect(lambda: show_trace(self._context, self._key()))

    def set_compact(self, is_compact: bool) -> None:
        for pane in (self.code, self.record):
            pane.set_rows(ROWS_COMPACT if is_compact else ROWS)

    def show_clues(self, application: str, clues: Sequence[Clue]) -> None:
        """Show an application's clues, or hide the card if there are none. The user's choice stays until a new problem appears."""
        subject = (application, next((clue.key for clue in clues if clue.entry is not None), None))
        if subject != self._subject:
            self._subject = subject
            self._chosen = None
            self.clue = None
        self._clues = clues
        self.setVisible(bool(clues))
        clue = next((clue for clue in clues if clue.key == self._chosen), clues[0] if clues else None)
        # A program that keeps failing on new records must not replace the one that the user is reading.
        is_being_read = self.underMouse() and any(self.clue is not None and each.key == self.clue.key for each in clues)
        if clue is None:
            self.clue = None
            self._loader.load(None)
        else:
            self._show(self.clue if is_being_read and self.clue is not None and clue.entry is None else clue)

    def _show(self, clue: Clue) -> None:
        self.clue = clue
        set_role(self._bar, f"rank-{clue.tone.value}")
        set_role(self._glyph, clue.tone.value)
        self._glyph.setText("○" if clue.entry is None else clue.entry.sign.glyph)
        if clue.title != self.title.whole_text():
            self.title.set_text(clue.title)
            self.title.updateGeometry()
        self.remark.set_text(clue.remark)
        self.setAccessibleName(clue.title)
        if clue.explanation != self.explanation.text():
            self.explanation.setText(clue.explanation)
        self.explanation.setVisible(bool(clue.explanation))
        self.counter.setText(tr("{number} of {total}").format(number=self._place() + 1, total=len(self._clues)) + " ▸")
        self.counter.setVisible(len(self._clues) > 1)
        self.fold.setText(tr("Show details") if self._is_folded else tr("Hide details"))
        self.fold.setVisible(clue.entry is None)
        self._panes.setVisible(clue.entry is not None or not self._is_folded)
        self._show_buttons(clue)
        self._show_code(clue)
        self._loader.load(None if self._panes.isHidden() else clue.record)
        self._show_record()

    def _show_buttons(self, clue: Clue) -> None:
        remedy = self._remedy()
        refusal = self._context.gateway.why_not()
        self.remedy.setVisible(remedy is not None)
        self.remedy.setText("" if remedy is None else caption(remedy.label))
        self.remedy.setEnabled(not refusal)
        self.remedy.setToolTip(visible_lines(refusal))
        self.show_record.setVisible(self._first_record() is not None)
        self.show_record.setText(tr("Show records") if clue.record is None else tr("Show record"))
        set_role(self.show_record, "primary" if clue.entry is not None and clue.entry.is_problem else "")

    def _show_code(self, clue: Clue) -> None:
        location = clue.location
        remark = tr("no line of its own code was found") if location is None else location_words(location)
        lines = code_lines(clue) or [Line(tr("The source is not available."))]
        if clue.report:
            self.code.show_lines(tr("Its report"), "", lines, clue.tone)
        else:
            self.code.show_lines(tr("Stack trace") if location is None else tr("Its code"), remark, lines, clue.tone)
        self.stack_trace.setVisible("\n" in clue.stack_trace and not clue.report)
        self.open_file.setVisible(location is not None and bool(location.source_path))
        if location is not None:
            self.open_file.setText(caption(tr("Open {file}").format(file=short_name(location.file_name))))
            self.open_file.setToolTip(visible_lines(location.source_path))

    def _show_record(self) -> None:
        clue = self.clue
        if clue is None:
            return
        self.record.setVisible(clue.record is not None or bool(clue.fetched))
        key = self._key()
        self.trace.setVisible(0 < len(key) <= VALUE_LENGTH_MAX and not why_no_trace(self._context))
        self.trace.setText(caption(tr("Trace {key}").format(key=short_name(key))))
        if clue.record is None:
            self.record.show_lines(record_title(clue), tr("nothing singles out one of them"), range_lines(clue.fetched), clue.tone)
        elif (detail := self._loader.detail) is None:
            self.record.show_lines(record_title(clue), self._record_facts(), [Line(self._loader.problem or tr("Reading…"))], clue.tone)
        else:
            lines = value_lines(detail.value, clue.field, clue.evidence)
            self.record.show_lines(record_title(clue), self._record_facts(), lines, clue.tone)

    def _key(self) -> str:
        detail = self._loader.detail
        return "" if detail is None or detail.key is None else detail.key.text.strip()

    def _record_facts(self) -> str:
        position = self._loader.position
        if position is None:
            return ""
        facts = [f"{position.topic}-{position.partition}", tr("offset {first}").format(first=format_offset(position.offset))]
        if key := self._key():
            facts.append(tr("key {key}").format(key=short_name(key)))
        if (traced := self._loader.traced) is not None and traced.at_ms >= 0:
            cluster = self._context.cluster
            text = tr("written by {name} at {time}") if traced.writer else tr("written at {time}")
            facts.append(text.format(name=cluster.label_of(traced.writer), time=format_recent_time(traced.at_ms, cluster.now_ms)))
        return " · ".join(facts)

    def _place(self) -> int:
        return next((place for place, clue in enumerate(self._clues) if self.clue is not None and clue.key == self.clue.key), 0)

    def _first_record(self) -> tuple[str, int, int] | None:
        """Return where the Records tab should open, if the partition exists."""
        clue = self.clue
        if clue is None:
            return None
        place = clue.record or next(((each.topic, each.partition, each.start_offset) for each in clue.fetched), None)
        return None if place is None or self._context.cluster.partition(*place[:2]) is None else place

    def _actions(self) -> list[NoticeAction]:
        actions = () if self.clue is None or self.clue.entry is None else self.clue.entry.actions
        return [action for action in actions if action.action != "show" and self._context.stage.diagnosis.leads_on(action)]

    def _remedy(self) -> NoticeAction | None:
        # The page's heading has the Start button.
        return next((action for action in self._actions() if action.is_command and action.action != "start_application"), None)

    def _take_remedy(self) -> None:
        if (remedy := self._remedy()) is not None:
            self._context.take_notice_action(remedy)

    def _show_next(self) -> None:
        following = self._clues[(self._place() + 1) % len(self._clues)]
        self._chosen = following.key
        self._show(following)

    def _toggle_fold(self) -> None:
        self._is_folded = not self._is_folded
        if self.clue is not None:
            self._show(self.clue)

    def _open_records(self) -> None:
        if (place := self._first_record()) is not None:
            show_records(self._context, *place)

    def _open_file(self) -> None:
        if self.clue is not None and self.clue.location is not None:
            open_source(self._context, self.clue.location)

    def _open_stack_trace(self) -> None:
        if self.clue is None:
            return
        view = CodeView()
        view.setAccessibleName(tr("Stack trace"))
        view.setPlainText("\n".join(map(visible, self.clue.stack_trace.expandtabs(4).splitlines())))
        dialog = FormDialog(self._context.window, tr("Stack trace"))
        dialog.resize(900, 480)
        dialog.body.addWidget(view)
        dialog.open()

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if (clue := self.clue) is not None:
            context = self._context
            text = "\n".join(filter(None, (clue.title, clue.explanation, clue.stack_trace)))
            actions_menu(self, self._actions(), context.take_notice_action, context.gateway.why_not(), text).popup(event.globalPos())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_wide = self.width() >= SIDE_BY_SIDE_FROM
        self._side_by_side.setDirection(QBoxLayout.Direction.LeftToRight if is_wide else QBoxLayout.Direction.TopToBottom)

    def showEvent(self, event: QShowEvent) -> None:
        if self.clue is not None:
            self._show(self.clue)
