"""The dialog that shows and searches the output that is saved on disk, and the link that opens it."""

from collections.abc import Collection
from pathlib import Path

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QTextCursor
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QTextEdit, QWidget

from kafkalab.analysis.run_states import exit_mark
from kafkalab.cluster.data_dir.output_search import FoundRow, Place, SavedOutput, search_output
from kafkalab.ui.bridge.settings import KEEP_OUTPUT
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.listings.output import gap_words
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_bytes, format_count, format_date
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import Chooser, LinkLabel, label
from kafkalab.ui.widgets.boxes import hbox
from kafkalab.ui.widgets.form import FormDialog, LatestCheck, reason_of


def _text_of(found: FoundRow) -> str:
    row = found.row
    match row.kind:
        case "start":
            text = f"── {tr('started')} ──"
        case "exit":
            text = f"── {tr_message(exit_mark(row.number or 0))} ──"
        case "gap":
            text = f"── {gap_words(row.number or 0)} ──"
        case "exception":
            text = f"[{tr('from a flood')}] {row.text}"
        case _:
            text = row.text
    return f"{format_date(row.at_ms)}  {visible(found.place.program)} | {visible(text.expandtabs(4))}"


def _summary(output: SavedOutput, *, is_search: bool) -> str:
    sentences = [trn("{n} line matches.", "{n} lines match.", output.total) if is_search else trn("{n} line.", "{n} lines.", output.total)]
    if output.total > len(output.rows):
        sentences.append(tr("{count} are shown.").format(count=format_count(len(output.rows))))
    if output.omitted_bytes:
        sentences.append(tr("At least {size} of output is missing.").format(size=format_bytes(output.omitted_bytes)))
    if output.has_expired:
        sentences.append(tr("Older output was deleted to make room."))
    if output.has_damage:
        sentences.append(tr("Some saved output cannot be read."))
    return " ".join(sentences)


class _Lines(QPlainTextEdit):
    activated = Signal(int)
    """Emitted with a line's number."""

    def mark(self, searched: str) -> None:
        """Highlight the first match in each line. While there is a search, lines wrap, so that no match is out of view."""
        self.setLineWrapMode(QPlainTextEdit.LineWrapMode.WidgetWidth if searched else QPlainTextEdit.LineWrapMode.NoWrap)
        document = self.document()
        marks = []
        position = 0
        while searched and not (found := document.find(searched, position)).isNull():
            mark = QTextEdit.ExtraSelection()
            mark.cursor = found
            mark.format.setBackground(self.palette().highlight())
            mark.format.setForeground(self.palette().highlightedText())
            marks.append(mark)
            position = found.block().position() + found.block().length()
        self.setExtraSelections(marks)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        self.activated.emit(self.cursorForPosition(event.position().toPoint()).blockNumber())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.activated.emit(self.textCursor().blockNumber())
        else:
            super().keyPressEvent(event)


class SavedOutputDialog(FormDialog):
    """Shows the latest saved lines that match, or the lines around one of them.

    :param programs: those that are chosen at first. None means all.
    """

    def __init__(self, context: WindowContext, folder: Path, programs: Collection[str] | None, text: str) -> None:
        super().__init__(context.window, tr("Saved output"), note=tr("Double-click a line, or press Enter, to see the lines around it."))
        self.resize(1000, 560)
        self._folder = folder
        self._chosen = None if programs is None else sorted(programs)
        self.rows: list[FoundRow] = []
        self._search = LatestCheck(self, context.jobs, self._load)
        self.programs = Chooser(tr("Service"))
        self.programs.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToContents)
        self.programs.activated.connect(self._choose)
        self.field = QLineEdit(text, placeholderText=tr("Search the output…"), clearButtonEnabled=True)
        self.field.setAccessibleName(tr("Search the output"))
        self.field.textChanged.connect(self._search.soon)
        self.lines = _Lines(readOnly=True, tabChangesFocus=True, lineWrapMode=QPlainTextEdit.LineWrapMode.NoWrap)
        self.lines.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse | Qt.TextInteractionFlag.TextSelectableByKeyboard)
        self.lines.setAccessibleName(tr("Saved output"))
        self.lines.setProperty("face", "mono")
        self.lines.activated.connect(self._show_context)
        self.summary = label("", wrap=True)
        self.body.addLayout(hbox(self.programs, (self.field, 1), margins=0))
        self.body.addWidget(self.lines, 1)
        self.body.addWidget(self.summary)
        self.field.setFocus()
        self._load()

    def _choose(self, index: int) -> None:
        self._chosen = self.programs.itemData(index)
        self._load()

    def _show_context(self, number: int) -> None:
        if number < len(self.rows):
            with QSignalBlocker(self.field):
                self.field.clear()
            self._load(self.rows[number].place)

    def _load(self, around: Place | None = None) -> None:
        chosen = self._chosen
        text = self.field.text()
        self._search.run(
            lambda job: search_output(self._folder, chosen, text, around=around, check=job.check),
            lambda output: self._show(output, around),
            lambda error: self.summary.setText(reason_of(error)),
        )

    def _show(self, output: SavedOutput, around: Place | None) -> None:
        self._offer(output.programs)
        self.rows = output.rows
        self.lines.setPlainText("\n".join(map(_text_of, self.rows)))
        self.lines.mark(visible(self.field.text()))
        self.summary.setText(_summary(output, is_search=bool(self.field.text())))
        number = next((number for number, found in enumerate(self.rows) if found.place == around), None)
        cursor = QTextCursor(self.lines.document().findBlockByNumber(max(0, len(self.rows) - 1) if number is None else number))
        if number is not None:
            cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
            cursor.movePosition(QTextCursor.MoveOperation.StartOfBlock, QTextCursor.MoveMode.KeepAnchor)
        self.lines.setTextCursor(cursor)
        self.lines.centerCursor()

    def _offer(self, programs: list[str]) -> None:
        choices: list[list[str] | None] = [None, *([name] for name in programs)]
        if self._chosen is not None:
            self._chosen = [name for name in self._chosen if name in programs] or self._chosen
        if self._chosen not in choices:
            choices.append(self._chosen)
        self.programs.clear()
        for names in choices:
            self.programs.addItem(tr("All services") if names is None else visible(", ".join(names)), names)
        self.programs.setCurrentIndex(choices.index(self._chosen))


class SavedOutputLink(LinkLabel):
    """Opens the saved output. While the user searches, it says how many saved lines match."""

    def __init__(self, context: WindowContext, parent: QWidget) -> None:
        super().__init__(tr("Saved output…"), parent)
        self._context = context
        self._launcher = context.services.launcher
        self._applications: Collection[str] = ()
        self._text = ""
        self._search = LatestCheck(self, context.jobs, self._count)
        self._launcher.output_preference_changed.connect(self._reset)
        self.clicked.connect(self._open)
        self._reset()

    def set_search(self, applications: Collection[str], text: str) -> None:
        """Without applications, the output of all programs is searched."""
        if (applications, text) != (self._applications, self._text):
            self._applications = applications
            self._text = text
            self._reset()
        self._update_visibility()

    def _reset(self) -> None:
        self.setText(tr("Saved output…"))
        self._update_visibility()
        if self._text:
            self._search.soon()
        else:
            self._search.cancel()

    def _update_visibility(self) -> None:
        self.setVisible(self._launcher.output_folder is not None and self._context.settings.flag(KEEP_OUTPUT, True))

    def _programs(self) -> set[str] | None:
        if not self._applications:
            return None
        known = self._context.cluster.applications
        runs = {run.name for name in self._applications if name in known for run in known[name].tracked_runs}
        return runs | self._launcher.program_names(self._applications) or set(self._applications)

    def _count(self) -> None:
        if (folder := self._launcher.output_folder) is not None:
            programs = self._programs()
            text = self._text
            self._search.run(lambda job: search_output(folder, programs, text, check=job.check), self._show_count, lambda error: None)

    def _show_count(self, output: SavedOutput) -> None:
        text = tr("{count} in saved output…") if output.is_complete else tr("{count} in saved output (gaps)…")
        self.setText(text.format(count=format_count(output.total)))

    def _open(self) -> None:
        if (folder := self._launcher.output_folder) is not None:
            SavedOutputDialog(self._context, folder, self._programs(), self._text).open()
