"""The widget that shows the current lesson step: its instructions, hints, countdown and explanation, and the question that asks the learner
to predict the result.
"""

from collections.abc import Callable, Sequence
from functools import partial
from math import ceil
from typing import Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QButtonGroup, QFrame, QProgressBar, QWidget

from kafkalab.learn.lessons.text import Text, plain
from kafkalab.learn.lessons.view import LessonView, Phase, StepView
from kafkalab.ui.bridge.event_pump import wall_ms
from kafkalab.ui.features.learn.listing import ListingBox
from kafkalab.ui.language import tr, with_particles
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.tiles import WrappingButton

MARK_WIDTH: Final = 14
TICK_MS: Final = 100
BAR_STEPS: Final = 1_000

MakeProse = Callable[..., QWidget]


def marked(mark: str, tone: str, content: QWidget) -> QWidget:
    """Build a row that shows the ``mark`` symbol to the left of ``content``."""
    row, sign = QWidget(), label(mark, tone)
    sign.setFixedSize(MARK_WIDTH, 18)
    line = hbox(on=row, margins=0, spacing=6)
    line.addWidget(sign, 0, Qt.AlignmentFlag.AlignTop)
    line.addWidget(content, 1)
    return row


def words(text: str, role: str) -> QWidget:
    """Create a plain-text label for lesson text. Long words do not widen the panel."""
    made = label(with_particles(text), role, wrap=True)
    made.setMinimumWidth(1)
    made.setProperty("prose", True)
    return made


class CountdownLine(QWidget):
    """Shows what the lesson is waiting for, and how much longer the wait may take."""

    def __init__(self, what: str, ends_ms: float | None) -> None:
        super().__init__()
        self._what, self._ends_ms, self._began_ms = with_particles(what), ends_ms, wall_ms()
        self.sentence = label("", "muted", wrap=True)
        self._bar = QProgressBar(maximum=BAR_STEPS, textVisible=False)
        self._bar.setFixedHeight(6)
        self._bar.setAccessibleName(self._what)
        vbox(self.sentence, self._bar, on=self, margins=0, spacing=4)
        self._bar.setVisible(ends_ms is not None)
        self._timer = QTimer(self, interval=TICK_MS)
        self._timer.timeout.connect(self._tick)
        self._timer.start()
        self._tick()

    def _tick(self) -> None:
        text, left_ms = tr("Waiting {what}").format(what=self._what), (self._ends_ms or 0) - wall_ms()
        if self._ends_ms is not None:
            text += " · " + (tr("{seconds} s").format(seconds=ceil(left_ms / 1000)) if left_ms > 0 else tr("any moment now"))
            self._bar.setValue(round(BAR_STEPS * (1 - max(left_ms, 0) / max(self._ends_ms - self._began_ms, 1))))
        self.sentence.setText(text)
        if left_ms <= 0:
            self._timer.stop()


class StepCard(QFrame):
    """The widget that shows the current state of a lesson step.

    :param order: the indexes of the quiz options, in display order.
    :param fields: the step's controls. They are placed above hints and messages, so that those do not move them.
    """

    picked = Signal(int)

    def __init__(
        self,
        view: LessonView,
        prose: MakeProse,
        *,
        hints: int,
        picked: int | None,
        order: Sequence[int] = (),
        fields: Sequence[QWidget] = (),
    ) -> None:
        super().__init__()
        self.setProperty("role", "step")
        step = view.step
        self.setAccessibleName(plain(step.question) or step.title)
        self.column = vbox(on=self, margins=12, spacing=9)
        self.choices = QButtonGroup(self)
        self.choices.idClicked.connect(self.picked)
        add = self.column.addWidget
        add(marked("✓" if step.is_done else "●", "ok" if step.is_done else "accent", words(step.title, "strong")))
        if step.text and not (step.is_done and step.explanation):
            add(prose(step.text))
        # Live values come last, so that they move no control when they grow.
        values = [ListingBox(listing) for listing in step.listings if listing.title and (listing.lines or view.phase is not Phase.ASKING)]
        for listing in step.listings:
            if not listing.title:
                add(ListingBox(listing))
        if step.question:
            add(prose(step.question, is_strong=True))
            # Once the question has been answered, show the learner's choice first and then the correct choice.
            for number in sorted(order or range(len(step.choices)), key=lambda number: number != step.chosen):
                self._add_choice(step, number, step.choices[number], is_open=view.phase is Phase.ASKING, is_picked=number == picked)
        if step.is_done:
            for box in values:
                add(box)
            self._add_outcome(step, prose)
            return
        for field in fields:
            add(field)
        for hint in step.hints[:hints]:
            add(marked("?", "accent", prose(hint, tone="muted")))
        if step.failure:
            add(marked("✕", "error", prose(step.failure)))
        if step.wait:
            add(CountdownLine(step.wait, step.wait_ends_ms))
        for box in values:
            add(box)

    def _add_choice(self, step: StepView, number: int, choice: Text, *, is_open: bool, is_picked: bool) -> None:
        text = words(plain(choice), "")
        if is_open:
            button = WrappingButton(plain(choice), text, margins=(10, 6, 10, 6))
            button.setProperty("role", "choice")
            button.setObjectName(f"choice.{step.id}.{number}")
            button.setCheckable(True)
            button.setChecked(is_picked)
            self.choices.addButton(button, number)
            self.column.addWidget(button)
        elif number in (step.right, step.chosen):
            mark = partial(marked, content=text)
            self.column.addWidget(
                mark("○", "accent") if step.right is None else mark("✓", "ok") if number == step.right else mark("✕", "error")
            )
            if number == step.chosen and step.right is not None:
                verdict = words(tr("Correct."), "ok") if number == step.right else words(tr("That is not the right answer."), "warn")
                self.column.addWidget(marked("", "", verdict))

    def _add_outcome(self, step: StepView, prose: MakeProse) -> None:
        if step.question and step.right is None:
            self.column.addWidget(words(tr("This run did not produce the result that the lesson expects."), "warn"))
        if step.explanation:
            self.column.addWidget(prose(step.explanation))
