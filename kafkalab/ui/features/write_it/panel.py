"""The side panel of a programming exercise."""

from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QLayout, QPlainTextEdit, QWidget

from kafkalab.learn.exercises.reports import as_json, as_junit
from kafkalab.learn.exercises.results import CheckResult
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.features.write_it.attempt import Attempt
from kafkalab.ui.features.write_it.case_list import CaseList
from kafkalab.ui.features.write_it.parts import Column, Fold, link
from kafkalab.ui.features.write_it.program_form import ProgramForm
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.frame.docks import GUIDE_WIDTH
from kafkalab.ui.theme.plain_text import caption, visible
from kafkalab.ui.widgets.basic import hairline, label, release_focus, set_role
from kafkalab.ui.widgets.boxes import STRETCH, hbox, scroll_area, set_background, vbox
from kafkalab.ui.widgets.prose import Prose
from kafkalab.ui.widgets.saving import ask_path, write_failure

PADDING: Final = 18
WIDTH_MAX: Final = 440
OUTPUT_HEIGHT: Final = 150
OUTPUT_LINE_LENGTH_MAX: Final = 2_000


def panel_width(window_width: int) -> int:
    return min(max(window_width // 3, GUIDE_WIDTH), WIDTH_MAX)


class ExercisePanel(QWidget):
    close_asked = Signal()

    def __init__(self, context: WindowContext, attempt: Attempt) -> None:
        super().__init__()
        self._context = context
        self._attempt = attempt
        self._series = attempt.course.exercise_series(attempt.exercise)
        self._number = self._series.index(attempt.exercise.directory) + 1
        self._hint_count = 0
        self._printed = ""
        self._followed: QWidget | None = None
        """The part that stays in view while the layout settles."""
        self._goal = Column()
        self._details = Column()
        self._details_fold = Fold("details", tr("Details"), self._details)
        self.form = ProgramForm(attempt)
        self.cases = CaseList(context, attempt)
        self.output = QPlainTextEdit(readOnly=True, tabChangesFocus=True, placeholderText=tr("Your program printed nothing."))
        self.output.setProperty("face", "mono")
        self.output.setAccessibleName(tr("What your program printed"))
        self.output.setFixedHeight(OUTPUT_HEIGHT)
        self._output_fold = Fold("output", tr("What your program printed"), self.output)
        self.hints = Column()
        self._hint_link = link("hint", "", self._show_next_hint, "hint")
        self._save = link("save", tr("Save the result…"), self._ask_where_to_save)
        self._next = link("next", tr("Next exercise") + " ▸", self._open_next)
        self._lay_out()
        if attempt.result is None:
            self._details_fold.set_open(True)
        else:
            self._make_room_for_cases()
        for fold in (self._details_fold, self._output_fold):
            fold.clicked.connect(partial(self._follow, fold))
        self._output_fold.clicked.connect(self.output.ensureCursorVisible, Qt.ConnectionType.QueuedConnection)
        context.theme_changed.connect(self._show_texts)
        attempt.changed.connect(self._refresh)
        attempt.started.connect(self._make_room_for_cases)
        self._show_texts()
        self._refresh()

    def _lay_out(self) -> None:
        content = QWidget()
        task = vbox(self._goal, self._details_fold, spacing=4)
        aids = vbox(self._output_fold, self.hints, hbox(self._hint_link, STRETCH), spacing=6)
        vbox(task, self.form, self.cases, aids, STRETCH, on=content, margins=(PADDING, 4, PADDING, 8), spacing=10)
        self._scroll = scroll_area(content, tr("Exercise"))
        self._scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._scroll.verticalScrollBar().rangeChanged.connect(self._scroll_to_followed, Qt.ConnectionType.QueuedConnection)
        foot = hbox(self._save, STRETCH, self._next, margins=(PADDING, 10, PADDING, 10))
        vbox(self._head(), (self._scroll, 1), hairline(), foot, on=self, margins=0, spacing=0)
        for widget in (self, content):
            set_background(widget, "panel")
        self.setAccessibleName(tr("Exercise"))
        # The key that has opened the exercise must not also run its command.
        self.setFocusProxy(self._scroll)
        self._details_fold.setVisible(len(self._attempt.exercise.task) > 1)
        self._next.setVisible(self._number < len(self._series))

    def _head(self) -> QLayout:
        place = tr("Write it · {number} of {total}").format(number=self._number, total=len(self._series))
        close = link("close", "✕", self.close_asked.emit, "hint")
        close.setAccessibleName(tr("Close the exercise"))
        title = label(self._attempt.exercise.title, "page-title", wrap=True)
        title.setMinimumWidth(1)
        return vbox(hbox(label(place.upper(), "dock"), STRETCH, close), title, margins=(PADDING, 10, PADDING, 4), spacing=0)

    def _show_texts(self) -> None:
        task = self._attempt.exercise.task
        self._goal.fill(Prose(task[:1], self._context.theme))
        self._details.fill(Prose(task[1:], self._context.theme))
        self._show_hints()

    def _show_hints(self) -> None:
        hints = self._attempt.exercise.hints
        count = self._attempt.hints_shown
        self._hint_count = count
        title = partial(tr("Hint {number} of {total}").format, total=len(hints))
        parts: list[QWidget] = []
        for number, hint in enumerate(hints[:count], 1):
            parts += [label(title(number=number), "muted"), Prose(hint, self._context.theme)]
        self.hints.fill(*parts)
        self.hints.setVisible(bool(parts))
        if count < len(hints):
            self._hint_link.setText(caption("▸ " + title(number=count + 1)))
        else:
            release_focus(self._hint_link, self)
            self._hint_link.hide()

    def _refresh(self) -> None:
        attempt = self._attempt
        result = attempt.result
        if attempt.hints_shown != self._hint_count:
            self._show_hints()
        if attempt.output != self._printed:
            self._printed = attempt.output
            lines = attempt.output.expandtabs(4).splitlines()
            self.output.setPlainText("\n".join(visible(line[:OUTPUT_LINE_LENGTH_MAX]) for line in lines))
            self.output.moveCursor(QTextCursor.MoveOperation.End)
        self._output_fold.setVisible(result is not None)
        self._save.setEnabled(result is not None)
        set_role(self._next, "link" if attempt.course.is_done(attempt.exercise) else "hint")

    def _make_room_for_cases(self) -> None:
        self._details_fold.set_open(False)
        self._follow(self.cases)

    def _show_next_hint(self) -> None:
        self._attempt.show_hint()
        self._follow(self.hints if self._hint_link.isHidden() else self._hint_link)

    def _follow(self, part: QWidget) -> None:
        self._followed = part

    def _scroll_to_followed(self) -> None:
        if (part := self._followed) is not None:
            bar = self._scroll.verticalScrollBar()
            to_bottom = part.geometry().bottom() + PADDING - self._scroll.viewport().height()
            bar.setValue(min(part.y(), max(bar.value(), to_bottom)))

    def _open_next(self) -> None:
        self._attempt.course.exercise_asked.emit(self._series[self._number])

    def _ask_where_to_save(self) -> None:
        if (result := self._attempt.result) is not None:
            # Without a suffix, the name gets that of the chosen format.
            name = self._attempt.workspace.folder / "result"
            ask_path(self, str(name), "JSON (*.json);;JUnit XML (*.xml)", partial(self._save_result, result))

    def _save_result(self, result: CheckResult, path: Path) -> None:
        report = as_junit(result) if path.suffix.lower() == ".xml" else as_json(result)
        try:
            replace_file(path, report.encode())
        except OSError as error:
            self._context.tell(write_failure(path, error), error=True)
        else:
            self._context.tell(tr("Saved the result to {path}.").format(path=path))
