"""Offers to stop a group's programs for a change, and to start them again."""

from collections.abc import Collection, Iterable
from functools import partial

from PySide6.QtWidgets import QCheckBox

from kafkalab.ui.bridge.calls import Call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.changes.interruption import Interruption, InterruptionPlan, plan_interruption
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import join_names, short_name
from kafkalab.ui.theme.plain_text import caption


class RestartOffer(QCheckBox):
    """Visible only while KafkaLab can stop or start one of the groups' programs."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._offered = InterruptionPlan()
        self.setChecked(True)

    @property
    def plan(self) -> InterruptionPlan:
        """What the user has agreed to."""
        return self._offered if self.isChecked() and not self._offered.is_empty else InterruptionPlan()

    def offer(self, group_ids: Collection[str], *, starts_ended: bool = False) -> None:
        """Set the groups that need to be empty."""
        plan = self._offered = plan_interruption(self._context.cluster, group_ids, starts_ended=starts_ended)
        if plan.running and plan.crashed:
            text = tr("Stop {running} first, and start {applications} afterwards").format(
                running=self._labels(plan.running), applications=self._labels((*plan.running, *plan.crashed))
            )
        elif plan.running:
            text = trn(
                "Stop {applications} first, and start it again afterwards",
                "Stop {applications} first, and start them again afterwards",
                len(plan.running),
                applications=self._labels(plan.running),
            )
        else:
            text = tr("Start {applications} afterwards").format(applications=self._labels(plan.crashed))
        self.setText(caption(text))
        self.setVisible(not plan.is_empty)

    def _labels(self, names: Iterable[str]) -> str:
        return join_names(sorted(short_name(self._context.cluster.label_of(name)) for name in names))


class EmptyGroupDialog(ChangeDialog):
    """A dialog whose change needs empty groups. A subclass lays out :attr:`restart`, and gives it the groups unless the dialog is busy."""

    def __init__(self, context: WindowContext, title: str, button: str, note: str, *, confirm: str = "") -> None:
        super().__init__(context, title, button, note, confirm=confirm)
        self.restart = RestartOffer(context)
        self.restart.toggled.connect(self.check)
        self._interruption: Interruption | None = None
        self._is_sent = False

    @property
    def is_stopping_programs(self) -> bool:
        return self._interruption is not None and not self._interruption.is_ready

    def execute(self, asked: Call) -> None:
        self._is_sent = False
        if self.restart.plan.is_empty:
            super().execute(asked)
            return
        self.is_running = True
        self.content.setEnabled(False)
        self._interruption = Interruption(self._context, self.restart.plan, partial(self.send, asked), self.refused)
        self.check()

    def send(self, asked: Call) -> None:
        self._is_sent = True
        super().send(asked)

    def refused(self, reason: str) -> None:
        self._end_interruption(is_changed=False)
        self.content.setEnabled(True)
        super().refused(reason)

    def done(self, result: int) -> None:
        if not self._is_sent:
            self._end_interruption(is_changed=False)
        super().done(result)

    def _finish(self, result: CommandResult) -> None:
        super()._finish(result)
        self._end_interruption(is_changed=result.ok)

    def _end_interruption(self, *, is_changed: bool) -> None:
        if self._interruption is not None:
            self._interruption.end(is_changed=is_changed)
        self._interruption = None
