"""Lists the requests that were paused by fault injection rules, and lets the user edit the selected request."""

from functools import partial
from itertools import pairwise
from typing import Final, NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFormLayout, QFrame, QLineEdit, QMenu, QPushButton, QWidget

from kafkalab.engine.faults.api_errors import errors_of
from kafkalab.engine.faults.held_fields import checked_edits
from kafkalab.engine.faults.rule_checks import InvalidRule
from kafkalab.engine.protocol.names import api_named
from kafkalab.engine.telemetry.rules import FieldValue, HeldField, HeldRequest
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.client_names import full_client_name, short_client_name
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.changes.parts import PlainTable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.theme.formats import format_span
from kafkalab.ui.theme.tokens import ROW_HEIGHT
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, LinkLabel, announce, hairline, label, set_role
from kafkalab.ui.widgets.boxes import hbox, scroll_area, set_background, vbox
from kafkalab.ui.widgets.form import reason_of

ROWS_SHOWN: Final = 3
INPUTS_AT_ONCE: Final = 40
"""The number of input fields to build at a time. Building all 500 fields of a large request would freeze the UI for over a second."""
PATH_WIDTH: Final = 440
SOON_MS: Final = 10_000
USUALLY_EDITED: Final = (".value", ".committed_offset", ".fetch_offset")


class HeldRow(NamedTuple):
    """A table row for a request that a fault rule is holding. The row is a snapshot."""

    held: HeldRequest
    now_ms: float
    label: str

    @property
    def left_ms(self) -> float:
        """The time until the client is expected to time out."""
        return self.held.gives_up_ms - self.now_ms


def _timeout_text(row: HeldRow) -> str:
    words = tr("in about {span} ({setting})") if row.left_ms > 0 else tr("at any moment ({setting})")
    return words.format(span=format_span(max(0.0, row.left_ms)), setting=row.held.timeout_setting)


COLUMNS: Final[tuple[Column[HeldRow], ...]] = (
    Column(
        translatable("Application"), lambda row: full_client_name(row.held.application, row.held.client_id, row.label), name=True, width=150
    ),
    Column(translatable("API"), lambda row: f"{row.held.api} v{row.held.version}", width=150),
    Column(
        translatable("Client times out"),
        _timeout_text,
        lambda row: row.left_ms,
        tone=lambda row: Tone.WARN if row.left_ms < SOON_MS else Tone.TEXT,
        tip=translatable(
            "Most requests do not include the client's timeout, so this value is estimated from the client library's default."
        ),
        width=290,
    ),
    Column(translatable("Applies to"), lambda row: row.held.subject, width=200),
    Column(translatable("Node"), lambda row: str(row.held.node_id), lambda row: row.held.node_id, mono=True, width=64),
    Column(translatable("Rule"), lambda row: str(row.held.rule_id), lambda row: row.held.rule_id, mono=True, width=64),
    Column(
        translatable("Held for"),
        lambda row: format_span(max(0.0, row.now_ms - row.held.since_ms)),
        lambda row: -row.held.since_ms,
        mono=True,
        width=100,
    ),
)


class HeldEditor(QWidget):
    """The editor for a request that a fault injection rule has paused. Pressing Return in any field lets the request continue."""

    ordered = Signal(object)  # emits the command to run, as a Call

    def __init__(self, held: HeldRequest) -> None:
        super().__init__()
        self.held = held
        self.is_sent = False
        self.inputs: dict[str, QLineEdit] = {}
        self._typed: dict[str, str] = {}
        self._problems: dict[str, QWidget] = {}
        self.release = QPushButton(tr("Release"))
        self.release.setProperty("role", "primary")
        self.release.clicked.connect(self._release)
        self.fail = QPushButton(tr("Return an error"))
        self.errors = QMenu(self.fail)
        for error in errors_of(api_named(held.api)):
            self.errors.addAction(error.name, partial(self._send_command, call("fail_held", held.id, error.name)))
        self.fail.setMenu(self.errors)
        hint = tr("Change any field, then release the request.") if held.fields else tr("The request has no editable fields.")
        content = QWidget()
        set_background(content, "panel")
        self._form = QFormLayout(content)
        self._form.setContentsMargins(DOCK_PADDING, 0, DOCK_PADDING, DOCK_PADDING)
        self._form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        self._form.setRowWrapPolicy(QFormLayout.RowWrapPolicy.WrapLongRows)
        self.more = LinkLabel("")
        self.more.clicked.connect(self._add_inputs)
        self._form.addRow(self.more)
        self._add_inputs()
        head = hbox((ElidedLabel(hint, "muted"), 1), self.fail, self.release, margins=(DOCK_PADDING, 8, DOCK_PADDING, 8), spacing=8)
        vbox(head, (scroll_area(content), 1), on=self, margins=0, spacing=0)

    @property
    def is_edited(self) -> bool:
        """Whether any field differs from the value that the client sent."""
        return bool(self._typed)

    def begin_editing(self) -> None:
        """Focus the first input field that contains a record value or an offset. Fall back to the first field in the form."""
        if path := min(self.inputs, key=lambda path: not path.endswith(USUALLY_EDITED), default=None):
            self.inputs[path].setFocus()

    def _add_inputs(self) -> None:
        for field in self.held.fields[len(self.inputs) :][:INPUTS_AT_ONCE]:
            self._add_input(field)
        for before, after in pairwise([*self.inputs.values(), self.more]):
            self.setTabOrder(before, after)
        left = len(self.held.fields) - len(self.inputs)
        self.more.setText(tr("Show more fields ({count} hidden)").format(count=left))
        self._form.setRowVisible(self.more, left > 0)

    def _add_input(self, field: HeldField) -> None:
        value = field.value
        edit = self.inputs[field.path] = QLineEdit("" if value is None else str(value).lower() if isinstance(value, bool) else str(value))
        edit.setCursorPosition(0)
        edit.setMinimumWidth(PATH_WIDTH // 2)
        edit.setProperty("face", "mono")
        edit.setAccessibleName(field.path)
        edit.setPlaceholderText("null" if value is None else "")
        edit.textChanged.connect(partial(self._check, field, edit.text()))
        edit.returnPressed.connect(self._release)
        path = ElidedLabel(field.path, "mono-muted", fit_name)
        path.setFixedSize(PATH_WIDTH, edit.sizeHint().height())
        path.setSizePolicy(edit.sizePolicy())
        self._form.insertRow(self._form.rowCount() - 1, path, edit)

    def _check(self, field: HeldField, sent: str, text: str) -> None:
        edit = self.inputs[field.path]
        self._typed.pop(field.path, None)
        if (old := self._problems.pop(field.path, None)) is not None:
            self._form.removeRow(old)
        if text != sent:
            self._typed[field.path] = text
            try:
                checked_edits([field], {field.path: text})
            except InvalidRule as error:
                problem = self._problems[field.path] = label(f"✕ {reason_of(error)}", "error", wrap=True)
                self._form.insertRow(self._form.getWidgetPosition(edit)[0] + 1, "", problem)  # type: ignore[index]
                announce(edit, problem.text())
        set_role(edit, "invalid" if field.path in self._problems else "")
        changed = trn("Apply {n} change and release", "Apply {n} changes and release", len(self._typed))
        self.release.setText(changed if self._typed else tr("Release"))
        self.release.setEnabled(not self._problems)

    def _release(self) -> None:
        if not self._problems:
            edits: dict[str, FieldValue] = checked_edits(self.held.fields, self._typed)
            self._send_command(call("release", self.held.id, edits or None))

    def _send_command(self, asked: Call) -> None:
        if not self.is_sent:
            self.is_sent = True
            self.ordered.emit(asked)


class HeldPanel(QFrame):
    """Lists the held requests. The oldest request is selected by default. The user's edits to a request are kept for as
    long as it remains paused.
    """

    def __init__(self, context: WindowContext, page: QWidget) -> None:
        super().__init__(page)
        self._page = page  # keeps the keyboard focus while no request has it
        self._context = context
        self._editors: dict[int, HeldEditor] = {}
        self.editor: HeldEditor | None = None
        self._is_awaited = False
        self.table = PlainTable(tr("Held requests"), COLUMNS, lambda row: row.held.id)
        self.table.setFixedHeight(self.table.horizontalHeader().sizeHint().height() + ROWS_SHOWN * ROW_HEIGHT + 4)
        set_role(self.table, "")
        self.table.selectionModel().currentRowChanged.connect(self._show_selected)
        self.setProperty("role", "card")
        note = ElidedLabel(tr("later requests on the same connection are also blocked"), "muted")
        head = hbox(label(tr("Held requests"), "strong"), (note, 1), margins=(DOCK_PADDING, 6, DOCK_PADDING, 4), spacing=10)
        self._column = vbox(head, self.table, hairline(), on=self, margins=2, spacing=0)

    def await_request(self) -> None:
        """The next time a rule pauses a request, give that request the keyboard focus. Skip this if the user has moved the focus in the
        meantime.
        """
        self._is_awaited = True
        self._page.setFocus()
        self._focus_editor()

    def refresh(self) -> None:
        """Show the requests that are held now. The panel hides itself if there are none."""
        cluster = self._context.cluster
        rows = [
            HeldRow(held, cluster.now_ms, cluster.label_of(held.application))
            for held in sorted(cluster.held.values(), key=lambda held: held.id)
        ]
        # Keep a request's editor as long as a fault rule is holding that request in the live cluster. Otherwise, viewing an earlier point
        # in time would discard the user's edits.
        for gone in self._editors.keys() - {
            held.id for model in (cluster, self._context.player.history.live) for held in model.held.values()
        }:
            self._drop(self._editors.pop(gone))
        for editor in self._editors.values():
            editor.setEnabled(not self._context.is_past)
        self.table.source.set_rows(rows)
        if rows and not self.table.currentIndex().isValid():
            self.table.setCurrentIndex(self.table.shown.index(0, 0))
        self._show_selected()
        self.setVisible(bool(rows))
        self._focus_editor()

    def _focus_editor(self) -> None:
        if self._is_awaited and self.editor is not None:
            self._is_awaited = False
            if self.window().focusWidget() is self._page:
                self.editor.begin_editing()

    def _drop(self, editor: HeldEditor) -> None:
        if editor is self.editor:
            self._leave_editor()
        if editor.is_edited and not editor.is_sent:
            text = tr("The {api} request from {client} is no longer held. Your changes were not applied.")
            held = editor.held
            client = short_client_name(held.application, held.client_id, self._context.cluster.label_of(held.application))
            self._context.tell(text.format(api=held.api, client=client))
        editor.errors.close()
        editor.deleteLater()

    def _leave_editor(self) -> None:
        if self.editor is not None:
            # Move the focus out of the editor before hiding it. Otherwise, Qt would choose where the focus goes, and a key press meant for
            # this request could release the next request.
            if self.editor.isAncestorOf(self.window().focusWidget()):
                self._page.setFocus()
            self.editor.hide()
            self.editor = None

    def _show_selected(self) -> None:
        index = self.table.currentIndex()
        held = self.table.shown.rows[index.row()].held if index.isValid() else None
        if held is None or (self.editor is not None and self.editor.held.id == held.id):
            return
        self._leave_editor()
        if held.id not in self._editors:
            editor = self._editors[held.id] = HeldEditor(held)
            editor.ordered.connect(self._context.order)
            editor.setEnabled(not self._context.is_past)
            self._column.addWidget(editor, 1)
        self.editor = self._editors[held.id]
        self.editor.show()
