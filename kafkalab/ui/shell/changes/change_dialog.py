"""The base of dialogs that preview a change, and carry it out."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import Final, cast

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLineEdit, QVBoxLayout, QWidget

from kafkalab.ui.bridge.calls import Call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.changes.parts import ToolLine, text_field
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.dialogs.command_dialogs import CommandDialog
from kafkalab.ui.widgets.basic import label

PYTHON_LENGTH_MAX: Final = 240
WIDTH: Final = 600


class ChangeDialog(CommandDialog):
    """Subclasses add fields to ``form`` and implement :meth:`change`.

    :param confirm: a name that has to be typed, because records are lost.
    """

    def __init__(self, context: WindowContext, title: str, button: str, note: str, *, confirm: str = "") -> None:
        super().__init__(context.window, title, button, note)
        self.setMinimumWidth(WIDTH)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self._context = context
        self._confirm = confirm
        self._is_open = True
        self.effect = label("", "warn" if confirm else "", wrap=True)
        self.tool_line = ToolLine(context)
        request = tr("Type {name} to confirm").format(name=confirm)
        self.confirmation = text_field(request, confirm, 300)
        self.confirmation.textChanged.connect(self.check)
        self._column = cast("QVBoxLayout", self.layout())
        self._column.insertWidget(1, self.effect)
        self._column.insertWidget(3, self.tool_line)
        if confirm:
            self._do.setProperty("role", "danger")
            self._column.insertWidget(4, label(request, wrap=True))
            self._column.insertWidget(5, self.confirmation)
        self.submitted.connect(self._send)

    def add_preview(self, preview: QWidget) -> None:
        """Put a table below the fields."""
        self._column.insertWidget(1, preview, 100)

    def change(self) -> Call:
        """The command for the fields as they are. Raises ValueError for a wrong field, without a message for a missing one."""
        raise NotImplementedError

    def tool(self) -> Sequence[str]:
        """The same change with one of Kafka's tools, if one line can do it."""
        return ()

    def undo(self) -> Call | None:
        """The command that takes the change back, if there is one."""
        return None

    def open(self) -> None:
        # The base class made its buttons before the fields, so they would come first for the Tab key.
        rows = (self.form.itemAt(row, self.form.ItemRole.FieldRole) for row in range(self.form.rowCount()))
        fields = [widget for item in rows if item is not None and (widget := item.widget()) is not None]
        order = [*fields, *([self.confirmation] if self._confirm else []), self._do]
        for first, second in pairwise(order):
            self.setTabOrder(first, second)
        self.check()
        super().open()
        order[0].setFocus(Qt.FocusReason.TabFocusReason)
        if isinstance(order[0], QLineEdit):
            order[0].selectAll()

    def done(self, result: int) -> None:
        self._is_open = False
        super().done(result)

    def _problem(self) -> str | None:
        try:
            self.change()
        except ValueError as e:
            return tr_message(str(e))
        return None

    def fault(self) -> str:
        problem = self._problem()
        is_complete = problem is None and self.confirmation.text().strip() == self._confirm
        return "" if is_complete else problem or tr("Some input is missing.")

    def is_untouched(self) -> bool:
        return not self._problem()

    def asked(self) -> Call:
        return self.change()

    def python(self) -> str:
        code = self.change().python if self._problem() is None else ""
        return code if len(code) <= PYTHON_LENGTH_MAX else code[:PYTHON_LENGTH_MAX] + "…"

    def check(self) -> None:
        super().check()
        self.tool_line.show_tool(self.tool() if self._problem() is None else ())
        self.tool_line.setVisible(bool(self.tool_line.words()))
        self.effect.setVisible(bool(self.effect.text()))

    def _send(self, asked: Call) -> None:
        if (undo := self.undo()) is None:
            self._context.gateway.do(asked, self._finish)
        else:
            self._context.undo.do(asked, undo, self._finish)

    def _finish(self, result: CommandResult) -> None:
        if result.failure is None:
            if self._is_open:
                self.accept()
        elif self._is_open:
            self.refused(f"✕ {tr_message(result.failure.answer)}")
        else:
            self._context.tell_failure(result)


class ConfirmDialog(ChangeDialog):
    """A change without fields."""

    def __init__(
        self, context: WindowContext, asked: Call, button: str, note: str, *, tool: Sequence[str], undo: Call | None, confirm: str = ""
    ) -> None:
        super().__init__(context, tr_message(asked.text()), button, note, confirm=confirm)
        self._asked, self._tool, self._undo = asked, tool, undo

    def change(self) -> Call:
        return self._asked

    def tool(self) -> Sequence[str]:
        return self._tool

    def undo(self) -> Call | None:
        return self._undo


def confirm(
    context: WindowContext,
    asked: Call,
    button: str,
    effect: str = "",
    *,
    note: str = "",
    tool: Sequence[str] = (),
    undo: Call | None = None,
    name: str = "",
) -> ConfirmDialog:
    """Open the dialog for a change without fields.

    :param note: by default the command's own description.
    :param name: has to be typed, because records are lost.
    """
    dialog = ConfirmDialog(context, asked, button, note or tr(asked.command.marks.tip), tool=tool, undo=undo, confirm=name)
    dialog.effect.setText(effect)
    dialog.open()
    return dialog
