"""The side panel for a recorded scenario. It shows the guarantee being tested, the scenario's steps, and whether the guarantee held."""

from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.history.stepper import Stepper
from kafkalab.ui.features.history.steps import RecordedScenario
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLUSTER, GROUP
from kafkalab.ui.shell.services.log import show_log
from kafkalab.ui.widgets.actions import Action, ActionButton
from kafkalab.ui.widgets.basic import announce, label, set_role
from kafkalab.ui.widgets.boxes import STRETCH, hbox, scroll_area, set_background, vbox
from kafkalab.ui.widgets.tiles import WrappingButton

PADDING: Final = 16
MARK_WIDTH: Final = 14


class _StepButton(WrappingButton):
    """A button that jumps to a scenario step."""

    def __init__(self) -> None:
        self.mark, self.words = label(), label(wrap=True)
        self.mark.setFixedWidth(MARK_WIDTH)
        self.mark.setAlignment(Qt.AlignmentFlag.AlignTop)
        # Keep a long error name from widening the panel.
        self.words.setMinimumWidth(1)
        super().__init__("", hbox(self.mark, (self.words, 1), spacing=6), margins=6)

    def show_state(self, mark: str, tone: str, text: str, *, is_current: bool) -> None:
        self.mark.setText(mark)
        self.words.setText(text)
        self.setAccessibleName(text)
        set_role(self.mark, tone)
        set_role(self.words, "" if is_current else "muted")
        set_role(self, "choice" if is_current else "row")


class ScenarioPanel(QWidget):
    """The scenario panel. Registers the ``scenario.…`` actions and shows a button for each."""

    def __init__(self, context: WindowContext, recorded: RecordedScenario) -> None:
        super().__init__()
        self._context, self._recorded = context, recorded
        self.stepper = Stepper(context.player, recorded)
        self.rows = [_StepButton() for _ in recorded.steps]
        for index, row in enumerate(self.rows):
            row.clicked.connect(lambda _=False, index=index: self.stepper.go_to(index))
        self._add_actions()
        self._lay_out()
        self.stepper.changed.connect(self._refresh)
        self.stepper.arrived.connect(self.show_sight)
        self._refresh()

    def _add_actions(self) -> None:
        stepper, action = self.stepper, partial(Action, only_shows=True)
        self._context.registry.add(
            action(
                "scenario.previous",
                tr("Previous step"),
                lambda: stepper.go_to(stepper.index - 1),
                shortcut="Ctrl+F7",
                why_not=lambda: "" if stepper.index > 0 else tr("You are already at the first step of the scenario."),
            ),
            action(
                "scenario.play",
                tr("Play all steps"),
                lambda: stepper.pause() if stepper.is_playing else stepper.play(),
                shortcut="Ctrl+F8",
                label=lambda: tr("Pause") if stepper.is_playing else tr("Play"),
            ),
            action(
                "scenario.next",
                tr("Next step"),
                lambda: stepper.go_to(stepper.index + 1),
                shortcut="Ctrl+F9",
                why_not=lambda: tr("You are already at the last step of the scenario.") if stepper.is_at_end else "",
            ),
        )

    def _lay_out(self) -> None:
        scenario, registry = self._recorded.scenario, self._context.registry
        set_background(self, "panel")
        self.setAccessibleName(tr("Scenario"))
        promise = label(tr_message(scenario.outcome), wrap=True)
        promise.setMinimumWidth(1)
        head = vbox(
            label(f"{scenario.id} · {scenario.source}", "muted", selectable=True, wrap=True),
            label(tr_message(scenario.title), "heading", wrap=True),
            label(tr("Guarantee").upper(), "dock"),
            promise,
            margins=(6, 0, 6, 8),
            spacing=6,
        )
        content = QWidget()
        set_background(content, "panel")
        vbox(head, *self.rows, STRETCH, on=content, margins=(PADDING - 6, 12, PADDING - 6, 6), spacing=2)
        self._scroll = scroll_area(content, tr("Scenario steps"))
        self._scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        following = ActionButton(registry["scenario.next"])
        following.setProperty("role", "primary")
        back, play = ActionButton(registry["scenario.previous"], text=tr("Back")), ActionButton(registry["scenario.play"])
        vbox((self._scroll, 1), hbox(back, play, STRETCH, following, margins=(PADDING, 8, PADDING, 10), spacing=8), on=self, margins=0)

    def show_sight(self) -> None:
        """Open the page that illustrates the current scenario step."""
        context, index = self._context, max(self.stepper.index, 0)
        topic, partition, group = self._recorded.steps[index].sight
        if group in context.cluster.groups:
            context.selection.select(Link.group(group))
            context.show_page(GROUP, "rebalances")
        elif topic in context.cluster.topics:
            show_log(context, topic, partition)
        else:
            context.show_page(CLUSTER, "main")
        self._scroll.ensureWidgetVisible(self.rows[index])
        announce(self, self.rows[index].words.text())

    def _refresh(self) -> None:
        present, violation = self.stepper.index, self._recorded.violation
        for index, (row, step) in enumerate(zip(self.rows[:-1], self._recorded.steps, strict=False)):
            mark, tone = ("✓", "muted") if index < present else ("●", "accent") if index == present else ("○", "muted")
            row.show_state(mark, tone, tr_message(step.text), is_current=index == present)
        if not self.stepper.is_at_end:
            verdict = "○", "muted", tr("Result")
        elif violation is None:
            verdict = "✓", "ok", tr("The guarantee held.")
        else:
            verdict = "✕", "error", tr("The guarantee was violated: {violation}").format(violation=violation)
        self.rows[-1].show_state(*verdict, is_current=self.stepper.is_at_end)
        self._context.registry.refresh()
