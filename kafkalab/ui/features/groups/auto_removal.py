"""The switch that removes group members as soon as their process exits."""

from typing import Final

from PySide6.QtWidgets import QCheckBox

from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.actions import add_switch
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import visible_lines

ACTION: Final = "groups.auto_remove"


def add_auto_removal(context: WindowContext) -> None:
    """Add the action."""
    title = tr("Remove exited members automatically")
    add_switch(context, ACTION, title, "auto_remove_members", lambda: context.cluster.removes_exited_members)


class AutoRemovalBox(QCheckBox):
    """A check box that mirrors the action."""

    def __init__(self, context: WindowContext) -> None:
        self._action = context.registry[ACTION]
        super().__init__(self._action.text())
        self._action.changed.connect(self.follow_action)

    def nextCheckState(self) -> None:
        self._action.trigger()

    def follow_action(self) -> None:
        """Copy the action's state. Call this once the box is in a layout."""
        self.setChecked(self._action.isChecked())
        self.setEnabled(self._action.isEnabled())
        self.setVisible(self._action.isVisible())
        self.setToolTip(visible_lines(self._action.toolTip()))
