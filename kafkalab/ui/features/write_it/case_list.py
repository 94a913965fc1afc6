"""Lists an exercise's cases, and explains the one that has failed."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QPushButton, QWidget

from kafkalab.learn.exercises.results import CaseResult, CaseState, Failure
from kafkalab.ui.features.write_it.attempt import Attempt
from kafkalab.ui.features.write_it.parts import Column, link, paragraph
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.core.states import Sign, Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.open_source import open_source
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.widgets.basic import FlowLayout, hairline, label
from kafkalab.ui.widgets.boxes import Part, hbox, vbox

MARK_WIDTH: Final = 18
_SIGNS: Final[Mapping[CaseState, Sign]] = {
    "pending": Sign("○", translatable("not checked"), Tone.MUTED),
    "running": Sign("●", translatable("running"), Tone.ACCENT),
    "passed": Sign("✓", translatable("passed"), Tone.OK),
    "failed": Sign("✕", translatable("failed"), Tone.ERROR),
    "skipped": Sign("–", translatable("not checked"), Tone.MUTED),
}


class CaseList(Column):
    watch_asked = Signal(object)  # CaseResult

    def __init__(self, context: WindowContext, attempt: Attempt) -> None:
        super().__init__()
        self._context = context
        self._attempt = attempt
        self._shown: tuple[CaseResult, ...] = ()
        self.card: QWidget | None = None
        attempt.changed.connect(self._refresh)
        self._refresh()

    def _refresh(self) -> None:
        if self._attempt.cases == self._shown:
            return
        self._shown = self._attempt.cases
        self.card = None
        parts: list[Part] = []
        for case in self._shown:
            parts += [hairline(), _row(case)]
            if case.note:
                parts.append(_note(case.note))
            if case.failure is not None:
                self.card = self._failure_card(case, case.failure)
                parts.append(self.card)
        self.fill(*parts, spacing=7)

    def _failure_card(self, case: CaseResult, failure: Failure) -> QWidget:
        card = QFrame()
        card.setProperty("role", "diagnosis-error")
        story = " ".join(tr_message(text) for text in (case.fault, failure.cause.text) if text)
        row = FlowLayout(spacing=10)
        buttons = self._buttons(case, failure)
        for button in buttons:
            # Links are lower than a button, and are centered beside it.
            holder = QWidget()
            hbox(button, on=holder, margins=(0, 4, 0, 0) if button.isFlat() else 0)
            row.addWidget(holder)
        vbox(paragraph(tr_message(failure.problem), "strong"), paragraph(story), row, on=card, margins=12, spacing=7)
        return card

    def _buttons(self, case: CaseResult, failure: Failure) -> list[QPushButton]:
        course = self._attempt.course
        buttons = []
        if failure.recording is not None:
            watch = QPushButton(tr("Watch it happen"), autoDefault=True)
            watch.setObjectName("exercise.watch")
            watch.clicked.connect(lambda: self.watch_asked.emit(case))
            buttons.append(watch)
        if (location := failure.location) is not None and location.source_path:
            text = tr("Open {file}:{line}").format(file=short_name(Path(location.source_path).name), line=location.line)
            buttons.append(link("source", text, partial(open_source, self._context, location)))
        if title := course.title_of(failure.lesson):
            buttons.append(link("lesson", tr("Lesson: {title}").format(title=title), partial(course.open, failure.lesson)))
        return buttons


def _row(case: CaseResult) -> Part:
    sign = _SIGNS[case.state]
    mark = label(sign.glyph, sign.tone)
    mark.setFixedWidth(MARK_WIDTH)
    mark.setAccessibleName(sign.word)
    role = {"running": "strong", "failed": "strong", "skipped": "muted"}.get(case.state, "")
    return hbox(mark, (paragraph(case.title, role), 1), spacing=6)


def _note(text: str) -> Part:
    return hbox(paragraph(tr_message(text), "muted"), margins=(MARK_WIDTH + 6, 0, 0, 0))
