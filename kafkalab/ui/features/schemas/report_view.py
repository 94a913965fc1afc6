"""Displays the fields that break compatibility, followed by a diff of the two schemas."""

from typing import Final

from PySide6.QtGui import QColor, QTextCursor, QTextFormat
from PySide6.QtWidgets import QPlainTextEdit, QTextEdit, QWidget

from kafkalab.registry.schemas import Direction
from kafkalab.ui.features.schemas.catalog import Report
from kafkalab.ui.features.schemas.diff import ADDED, REMOVED
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.theme.fonts import MONO_FAMILY
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.tokens import DARK, Theme
from kafkalab.ui.widgets.basic import label, set_role
from kafkalab.ui.widgets.boxes import vbox

TINT_ALPHA: Final = 45
PROBLEM_LINES_MAX: Final = 5
_COMPATIBLE: Final = {
    Direction.BACKWARD: translatable("Backward compatible: the new schema can read old records."),
    Direction.FORWARD: translatable("Forward compatible: the old schema can read new records."),
}
_INCOMPATIBLE: Final = {
    Direction.BACKWARD: translatable("Not backward compatible: the new schema cannot read some records written with version {version}."),
    Direction.FORWARD: translatable("Not forward compatible: version {version} cannot read some records written with the new schema."),
}


def schema_editor(name: str, *, is_read_only: bool) -> QPlainTextEdit:
    editor = QPlainTextEdit(readOnly=is_read_only, tabChangesFocus=True)
    editor.setAccessibleName(name)
    editor.setStyleSheet(f'QPlainTextEdit {{ font-family: "{MONO_FAMILY}"; }}')
    return editor


class Verdict(QWidget):
    """The result of a backward or forward compatibility check."""

    def __init__(self, direction: Direction) -> None:
        super().__init__()
        self._direction = direction
        self.summary = label(wrap=True)
        self.problems = QPlainTextEdit(readOnly=True, tabChangesFocus=True)
        self.problems.setAccessibleName(tr("Incompatible fields"))
        self.problems.document().documentLayout().documentSizeChanged.connect(self._fit)
        vbox(self.summary, self.problems, on=self, margins=0, spacing=4)

    def show_report(self, report: Report) -> None:
        direction = self._direction
        problems = [problem for problem in report.problems if problem.direction is direction]
        if not problems:
            text, role = f"✓ {tr(_COMPATIBLE[direction])}", "ok"
        elif direction in report.required:
            text, role = f"✕ {tr(_INCOMPATIBLE[direction]).format(version=problems[0].version)}", "error"
        else:
            allowed = tr("The current compatibility level allows this change.")
            text, role = f"○ {tr(_INCOMPATIBLE[direction]).format(version=problems[0].version)} {allowed}", "muted"
        self.summary.setText(text)
        set_role(self.summary, role)
        lines = (": ".join(filter(None, (problem.path, tr_message(problem.reason)))) for problem in problems)
        self.problems.setPlainText("\n".join(map(visible, lines)))
        self.problems.setVisible(bool(problems))
        self.setVisible(direction in report.checked)
        self._fit()

    def _fit(self) -> None:
        lines = min(self.problems.document().lineCount(), PROBLEM_LINES_MAX)
        self.problems.setFixedHeight((lines + 1) * (self.problems.fontMetrics().lineSpacing() + 1))


class ReportView(QWidget):
    def __init__(self) -> None:
        super().__init__()
        self._theme = DARK
        self.report: Report | None = None
        self.failure = label("", "error", selectable=True, wrap=True)
        self.failure.setMinimumWidth(1)
        self.verdicts = {direction: Verdict(direction) for direction in Direction}
        self.diff = schema_editor(tr("Schema changes"), is_read_only=True)
        vbox(self.failure, *self.verdicts.values(), (self.diff, 1), on=self, margins=0, spacing=6)
        self.show_report(Report([]))

    def set_theme(self, theme: Theme) -> None:
        self._theme = theme
        self._highlight_diff()

    def show_report(self, report: Report) -> None:
        """Show a report and scroll to the first difference. If the same report is already displayed, the scroll position and selection are
        preserved.
        """
        if report == self.report:
            return
        self.report = report
        self.failure.setText(f"✕ {tr_message(report.failure)}")
        self.failure.setVisible(bool(report.failure))
        for verdict in self.verdicts.values():
            verdict.show_report(report)
        self.diff.setPlainText("\n".join(visible(line.expandtabs(2)) for line in report.lines))
        self._highlight_diff()
        first = next((number for number, line in enumerate(report.lines) if line.startswith((ADDED, REMOVED))), 0)
        self.diff.setTextCursor(QTextCursor(self.diff.document().findBlockByNumber(first)))
        self.diff.centerCursor()

    def _highlight_diff(self) -> None:
        colours, selections = {ADDED: self._theme.ok, REMOVED: self._theme.error}, []
        for number, line in enumerate(self.report.lines if self.report else ()):
            if name := colours.get(line[: len(ADDED)]):
                colour, selection = QColor(name), QTextEdit.ExtraSelection()
                colour.setAlpha(TINT_ALPHA)
                selection.cursor = QTextCursor(self.diff.document().findBlockByNumber(number))
                selection.format.setBackground(colour)
                selection.format.setProperty(QTextFormat.Property.FullWidthSelection, True)
                selections.append(selection)
        self.diff.setExtraSelections(selections)
