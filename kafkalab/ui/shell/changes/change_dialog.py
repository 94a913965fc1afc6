"""A form dialog that builds a cluster command. It shows the equivalent Python call, and stays open until the cluster responds."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFormLayout, QWidget

from kafkalab.ui.bridge.calls import Call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.changes.consent import ConsentBox
from kafkalab.ui.shell.changes.parts import ToolLine, text_field
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import FormDialog

PYTHON_LENGTH_MAX: Final = 240
WIDTH: Final = 600


class ChangeDialog(FormDialog):
    """A dialog that changes the cluster. :meth:`read` returns the command.

    :param confirm: a name that the user must type to confirm a change that deletes records.
    """

    def __init__(self, context: WindowContext, title: str, button: str, note: str, *, confirm: str = "", width: int = WIDTH) -> None:
        super().__init__(context.window, title, button, note, width=width)
        self.form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.FieldsStayAtSizeHint)
        self._context = context
        self._confirm = confirm
        self._is_open = True
        self.effect = label("", "warn" if confirm else "", wrap=True)
        self.body.addWidget(self.effect)
        self.body.addStretch(1)
        self.tool_line = ToolLine(context)
        self._python = label("", "mono-muted", wrap=True)
        self._python.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self._python.setAccessibleName(tr("Python equivalent"))
        request = tr("Type {name} to confirm").format(name=confirm)
        self.confirmation = text_field(request, confirm, 300)
        self.confirmation.textChanged.connect(self.check)
        for widget in (self.tool_line, self._python, *([label(request, wrap=True), self.confirmation] if confirm else [])):
            self.column.insertWidget(self.column.indexOf(self.status), widget)
        self.consent_box = ConsentBox(context)
        self.column.insertWidget(self.column.indexOf(self.status), self.consent_box)
        self.consent_box.hide()
        self.consent_box.toggled.connect(self.check)
        if confirm:
            self.submit_button.setProperty("role", "danger")

    def add_preview(self, preview: QWidget) -> None:
        """Add a table below the input fields that previews the change."""
        self.body.insertWidget(1, preview, 100)

    def tool(self) -> Sequence[str]:
        """The equivalent Kafka CLI command, if the change can be made with a single command."""
        return ()

    def undo(self) -> Call | None:
        """The command that reverts the change, if any."""
        return None

    def tab_order(self) -> list[QWidget]:
        confirmations = [self.confirmation] if self._confirm else []
        boxes = [] if self.consent_box.isHidden() else [self.consent_box]
        return [*super().tab_order(), *confirmations, *boxes] or [self.submit_button]

    def open(self) -> None:
        self.check()
        super().open()

    def done(self, result: int) -> None:
        self._is_open = False
        super().done(result)

    def fault(self) -> str:
        is_confirmed = self.confirmation.text().strip() == self._confirm and (self.consent_box.isChecked() or not self.needs_consent())
        return super().fault() or ("" if is_confirmed else tr("Fill in the required fields."))

    def needs_consent(self) -> bool:
        """Whether the change is irreversible, and the cluster is attached."""
        consent = self._context.consent
        return consent.applies and self.problem() is None and bool(consent.warning_of(self.read()))

    def python(self) -> str:
        """The equivalent Python call; empty while a field is invalid."""
        code: str = self.read().python if self.problem() is None else ""
        return code if len(code) <= PYTHON_LENGTH_MAX else code[:PYTHON_LENGTH_MAX] + "…"

    def check(self) -> None:
        self._python.setText(self.python() or " ")
        self.tool_line.show_tool(self.tool() if self.problem() is None else ())
        self.tool_line.setVisible(bool(self.tool_line.words()))
        self.effect.setVisible(bool(self.effect.text()))
        if self.needs_consent():
            # The box stays while a preview is reloaded, so that the buttons do not move.
            self.consent_box.show()
        super().check()

    def execute(self, asked: Call) -> None:
        self.is_running = True
        self.submit_button.setEnabled(False)
        self.send(asked)

    def send(self, asked: Call) -> None:
        """Send the command to the cluster."""
        if self.consent_box.isChecked():
            self._context.consent.give(asked)
        if (undo := self.undo()) is None:
            self._context.gateway.do(asked, self._finish)
        else:
            self._context.undo.do(asked, undo, self._finish)

    def refused(self, reason: str) -> None:
        """Show why the command failed, and let the user correct the fields."""
        self.is_running = False
        self.check()
        self.say(f"✕ {reason}", "error")

    def _finish(self, result: CommandResult) -> None:
        if result.failure is None:
            if self._is_open:
                self.succeed(result.command.asked)
        elif self._is_open:
            self.refused(f"{result.failure.answer}\n{result.failure.advice}".strip())
        else:
            self._context.tell_failure(result)


class ConfirmDialog(ChangeDialog):
    """A confirmation dialog for a change that needs no input."""

    def __init__(
        self, context: WindowContext, asked: Call, button: str, note: str, *, tool: Sequence[str], undo: Call | None, confirm: str = ""
    ) -> None:
        super().__init__(context, tr_message(asked.text()), button, note, confirm=confirm)
        self._asked, self._tool, self._undo = asked, tool, undo

    def read(self) -> Call:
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
    """Open a confirmation dialog for a change that needs no input.

    :param note: defaults to the command's description.
    :param name: the name that the user must type to confirm a change that deletes records.
    """
    dialog = ConfirmDialog(context, asked, button, note or tr(asked.command.marks.tip), tool=tool, undo=undo, confirm=name)
    dialog.effect.setText(effect)
    dialog.open()
    return dialog
