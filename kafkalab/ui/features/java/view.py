"""Lists the Java processes, and shows the controls and log output for the selected one."""

from functools import partial
from typing import Final

from PySide6.QtCore import Qt, QTimer, QUrl
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QPushButton, QSplitter, QWidget

from kafkalab.analysis.telemetry.java import LOG_LINES_MAX, JavaProgram, JavaState
from kafkalab.ui.bridge.calls import call, tip_of
from kafkalab.ui.bridge.java import read_java_log
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.timeline.java import JAVA_SIGNS
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.fonts import MONO_FAMILY
from kafkalab.ui.theme.plain_text import visible, visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, set_background, vbox
from kafkalab.ui.widgets.form import reason_of
from kafkalab.ui.widgets.row_table import RowTable

LOG_INTERVAL_MS: Final = 1_000
_STATES: Final = {
    JavaState.STARTING: translatable("starting"),
    JavaState.RUNNING: translatable("running"),
    JavaState.STOPPING: translatable("stopping"),
    JavaState.STOPPED: translatable("stopped"),
    JavaState.KILLED: translatable("killed"),
    JavaState.FAILED: translatable("failed"),
}
COLUMNS: Final[tuple[Column[JavaProgram], ...]] = (
    Column(translatable("Name"), lambda process: process.name, name=True, width=160),
    Column(
        translatable("State"),
        lambda process: f"{JAVA_SIGNS[process.state][0]} {tr(_STATES[process.state])}",
        tone=lambda process: JAVA_SIGNS[process.state][1],
        width=110,
    ),
    Column(translatable("Group"), lambda process: process.group, width=170),
    Column(translatable("REST address"), lambda process: process.url, mono=True, width=210),
    Column(translatable("Process"), lambda process: str(process.pid) if process.is_alive else "", mono=True, width=90),
)


class JavaView(StageView):
    """The "Java processes" tab. The table is updated from the model. While the log pane is visible, the tab polls the running cluster for
    log output.
    """

    PARTS = (Part.JAVA,)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._model: TableModel[JavaProgram] = TableModel(COLUMNS, lambda process: process.name, lambda process: None, self)
        self.table = RowTable(self._model, tr("Java processes"))
        self.table.selectionModel().selectionChanged.connect(lambda *_: self._on_selection_changed())
        self.buttons: Final[dict[str, QPushButton]] = {}
        for command, text in (
            ("kill_java", tr("Kill")),
            ("stop_java", tr("Stop")),
            ("restart_java", tr("Restart")),
            ("remove_java", tr("Remove")),
        ):
            self.buttons[command] = button = QPushButton(text)
            button.setToolTip(visible_lines(tip_of(command, f"lab.{command}(…)")))
            button.clicked.connect(partial(self._run_command, command))
        self._plugins, self._files = QPushButton(tr("Plugin directory")), QPushButton(tr("File directory"))
        self._plugins.setToolTip(visible_lines(tr("Put each plugin in its own subdirectory, then restart the worker")))
        self._files.setToolTip(visible_lines(tr("File connectors resolve relative paths against this directory")))
        self._plugins.clicked.connect(lambda: self._open_directory("plugins"))
        self._files.clicked.connect(lambda: self._open_directory("folder"))
        self.failure = label("", "error", selectable=True, wrap=True)
        self.filter = QLineEdit(placeholderText=tr("Filter the log"), clearButtonEnabled=True)
        self.filter.setAccessibleName(tr("Filter the log"))
        self.filter.textChanged.connect(lambda _: self._show_lines())
        self.log = QPlainTextEdit(readOnly=True, tabChangesFocus=True, lineWrapMode=QPlainTextEdit.LineWrapMode.NoWrap)
        self.log.setAccessibleName(tr("Process log"))
        self.log.setStyleSheet(f'QPlainTextEdit {{ font-family: "{MONO_FAMILY}"; }}')
        self.log.setMaximumBlockCount(LOG_LINES_MAX)
        self._lines: list[str] = []
        self._reading: Job | None = None
        timer = QTimer(self, interval=LOG_INTERVAL_MS)
        timer.timeout.connect(self._read_log)
        timer.start()

        starts = (ActionButton(context.registry[f"java.{name}"]) for name in ("start_connect", "start_word_count"))
        above, below, halves = QWidget(), QWidget(), QSplitter(Qt.Orientation.Vertical, childrenCollapsible=False)
        head = hbox(*self.buttons.values(), STRETCH, *starts, margins=(DOCK_PADDING, 12, DOCK_PADDING, 8), spacing=6)
        vbox(head, (self.table, 1), on=above, margins=0, spacing=0)
        vbox(
            self.failure,
            hbox((self.filter, 1), self._plugins, self._files, spacing=6),
            (self.log, 1),
            on=below,
            margins=DOCK_PADDING,
            spacing=8,
        )
        for half in (above, below):
            halves.addWidget(half)
            set_background(half, "stage")
        halves.setSizes([180, 420])
        vbox(halves, on=self, margins=0)
        self.refresh()

    @property
    def selected(self) -> JavaProgram | None:
        """The selected Java process."""
        return next((self._model.rows[index.row()] for index in self.table.selectionModel().selectedRows()), None)

    def refresh(self) -> None:
        """Update the process table. If processes were added, select the newest one."""
        super().refresh()
        known, programs = {process.name for process in self._model.rows}, list(self._context.cluster.java.by_name.values())
        self._model.set_rows(programs)
        if programs and (programs[-1].name not in known or self.selected is None):
            self.table.selectRow(len(programs) - 1)
        self._show_selected()

    def _on_selection_changed(self) -> None:
        self._update_log([])
        self._show_selected()

    def _show_selected(self) -> None:
        program, is_live = self.selected, not self._context.is_past
        for command, button in self.buttons.items():
            button.setEnabled(is_live and program is not None and (program.is_alive or command in ("restart_java", "remove_java")))
        for button in (self._plugins, self._files):
            # Hide the button when viewing a recording, because recorded directory paths refer to another machine.
            button.setVisible(self._context.has_cluster and program is not None and bool(program.plugins))
        self.failure.setText(tr_message(program.failure) if program is not None else "")
        self.failure.setVisible(bool(self.failure.text()))
        if self._reading is not None:
            self._reading.cancel()
        self._reading = None
        self._read_log()

    def _run_command(self, command: str, *_: object) -> None:
        if (program := self.selected) is not None:
            self._context.order(call(command, program.name))

    def _open_directory(self, field: str) -> None:
        if (program := self.selected) is not None:
            QDesktopServices.openUrl(QUrl.fromLocalFile(getattr(program, field)))

    def _read_log(self) -> None:
        context, program = self._context, self.selected
        if program is None or context.is_past:
            self._update_log([], tr("The log is only available for a running cluster.") if context.is_past else "")
        elif self.isVisible() and (self._reading is None or not self._reading.is_running):
            self._reading = context.jobs.start(
                lambda job: read_java_log(context.gateway, program.name),
                owner=self,
                on_result=self._update_log,
                on_error=lambda error: self._update_log([], reason_of(error)),
            )

    def _update_log(self, lines: list[str], why_none: str = "") -> None:
        """Update the log by appending, which is fast and preserves the scroll position and selection."""
        self.log.setPlaceholderText(why_none)
        before, self._lines = self._lines, lines
        # The oldest lines of a long process log are dropped, so the new text may start partway through the displayed text. Find where the
        # two overlap.
        starts = (at for at, line in enumerate(before) if [line] == lines[:1] and before[at:] == lines[: len(before) - at])
        if (start := next(starts, None)) is None:
            self._show_lines()
        elif text := self._text_of(lines[len(before) - start :]):
            self.log.appendPlainText(text)

    def _show_lines(self) -> None:
        self.log.setPlainText(self._text_of(self._lines))
        self.log.verticalScrollBar().setValue(self.log.verticalScrollBar().maximum())

    def _text_of(self, lines: list[str]) -> str:
        wanted = self.filter.text().casefold()
        return "\n".join(visible(line.expandtabs(4)) for line in lines if wanted in line.casefold())
