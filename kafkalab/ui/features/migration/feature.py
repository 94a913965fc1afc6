"""Adds the Migration tab and its actions. Both are hidden for a cluster that was created in KRaft mode."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.features.migration.stages import MigrationOutline

TAB: Final = "migration"


def install(context: WindowContext) -> None:
    """Install the feature. Finalizing a migration is irreversible, so that step always asks for confirmation, no matter how it is
    triggered.
    """

    def is_offered() -> bool:
        return context.cluster.has_ensemble or context.cluster.migration.level is not None

    def build() -> QWidget:
        from kafkalab.ui.features.migration.panel import MigrationPanel

        return MigrationPanel(context)

    def outline() -> MigrationOutline | None:
        if (level := context.cluster.migration.level) is None:
            return None
        from kafkalab.ui.features.migration.stages import MigrationOutline

        return MigrationOutline(context.cluster, level)

    def ask(order: Order) -> None:
        values, now = order.asked.values, outline()
        if now is None or not now.would_finalize(values["until"], one_step=values["one_step"]):
            order.send()
            return
        from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog

        class Question(ConfirmDialog):
            def execute(self, asked: object) -> None:
                # Close the dialog now, so that it does not cover the migration's progress.
                self.accept()
                order.send()

        note = tr("In the last step, the controllers stop writing to ZooKeeper and ZooKeeper shuts down. This step cannot be rolled back.")
        Question(context, order.asked, tr("Migrate"), note, tool=(), undo=None).open()

    def add(name: str, title: str, asked: Call, order: int, why_not: Callable[[MigrationOutline], str]) -> None:
        def run() -> None:
            context.show_page(CLUSTER, TAB)
            context.order(asked)

        def reason() -> str:
            return tr("This cluster is not in ZooKeeper mode.") if (now := outline()) is None else why_not(now)

        on = [LinkKind.CLUSTER]
        add_change(context, Action(name, title, run, order=order, on=on, why_not=reason, commands=[asked.name], is_offered=is_offered))

    context.questions.add("migrate_to_kraft", ask)
    add("migration.next", tr("Next migration step"), call("migrate_to_kraft", one_step=True), 56, lambda now: now.why_not_forward)
    add("migration.all", tr("Migrate to KRaft…"), call("migrate_to_kraft"), 57, lambda now: now.why_not_forward)
    add("migration.back", tr("Roll back the migration"), call("roll_back_migration"), 58, lambda now: now.why_not_back)
    context.add_tab(CLUSTER, TAB, tr("Migration"), build, order=25, help_page="zookeeper-mode.md#migration").is_offered = is_offered
