"""The start page, where the user can create a cluster from a preset and manage saved clusters."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, Final

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QFileDialog, QHBoxLayout, QPushButton, QSizePolicy

from kafkalab.ui.bridge.saved_clusters import PRESETS, Listed, SavedCluster, Switch, Switcher, is_lab, tell_window
from kafkalab.ui.features.clusters.columns import COLUMNS
from kafkalab.ui.features.clusters.compose_form import ComposeForm
from kafkalab.ui.features.clusters.forms import AttachForm, DeleteForm, DuplicateForm, NewClusterForm, RenameForm
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import Banner, label
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.form import FormDialog

SIZE: Final = QSize(1020, 540)
CARD_WIDTH_MIN: Final = 156


class _Card(QPushButton):
    """A large button with a title and a one-sentence description."""

    def __init__(self, title: str, sentence: str, choose: Callable[[], object]) -> None:
        super().__init__()
        self.setAccessibleName(title)
        self.setAccessibleDescription(sentence)
        self.setAutoDefault(False)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Minimum)
        self.clicked.connect(lambda *_: choose())
        self._column = vbox(on=self, margins=(12, 10, 12, 10))
        for text in (label(title, "strong"), label(sentence, "muted", wrap=True)):
            text.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            self._column.addWidget(text)
        self._column.addStretch(1)

    def sizeHint(self) -> QSize:
        return QSize(CARD_WIDTH_MIN, self._column.totalHeightForWidth(CARD_WIDTH_MIN))


class StartPage(FormDialog):
    """The start page. Opening it does not stop the current cluster, which runs until the user switches to another local cluster."""

    def __init__(self, context: WindowContext, switcher: Switcher) -> None:
        super().__init__(context.window, tr("Clusters"), tr("Open cluster"))
        self.close_button.setText(tr("Close"))
        self.status.hide()
        self.resize(SIZE)
        self._jobs = context.jobs
        self._switcher = switcher
        self.banner = Banner()
        self.list: TablePanel[Listed] = TablePanel(context, "clusters", tr("Saved clusters"), COLUMNS, lambda row: row.entry.key)
        self.list.current_changed.connect(self._update_buttons)
        self.list.activated.connect(self.submit)
        cards = QHBoxLayout()
        for key, preset in PRESETS.items():
            cards.addWidget(_Card(tr(preset.title), tr(preset.summary), partial(self.ask_new, key)), 1)
        sentence = tr("Connect to any Kafka cluster to browse its records, topics, groups and lag.")
        cards.addWidget(_Card(tr("Attach to a cluster"), sentence, self.ask_attach), 1)
        column = self.body
        column.setSpacing(10)
        column.addWidget(label(tr("New cluster"), "heading"))
        column.addLayout(cards)
        column.addSpacing(6)
        column.addWidget(label(tr("Saved and running clusters"), "heading"))
        column.addWidget(self.list, 1)
        column.addWidget(self.banner)
        self.duplicate_button = self.add_button(tr("Duplicate…"), self._ask_duplicate)
        self.edit_button = self.add_button(tr("Rename…"), self._ask_edit)
        self.delete_button = self.add_button(tr("Delete…"), self._ask_delete)
        self.add_button(tr("Open directory…"), self._choose_directory)
        self.add_button(tr("Open Compose file…"), self.choose_compose_file)
        for keys, button in (("F2", self.edit_button), ("Del", self.delete_button), ("Ctrl+D", self.duplicate_button)):
            QShortcut(QKeySequence(keys), self).activated.connect(button.click)
        QShortcut(QKeySequence.StandardKey.HelpContents, self).activated.connect(lambda: context.show_help("clusters.md"))
        context.closing.connect(self.reject)
        self.list.table.setFocus()
        self._update_buttons()
        self._reload(switcher.current)

    # --- the list ------------------------------------------------------------------------------------

    def select(self, key: str) -> None:
        """Select the cluster with this key."""
        for number in range(self.list.model.rowCount()):
            index = self.list.model.index(number, 0)
            if (row := self.list.row_at(index)) is not None and row.entry.key == key:
                self.list.table.setCurrentIndex(index)
        self._update_buttons()

    def _reload(self, selected: SavedCluster) -> None:
        def show(listing: tuple[list[Listed], list[str]]) -> None:
            rows, problems = listing
            self.list.set_rows(rows, tr("Your cluster keeps running unless you start another local cluster in this window."))
            self.select(selected.key)
            if problems:
                self._show_error(problems[0])

        self._jobs.start(lambda _: self._switcher.listing(), owner=self, on_result=show, on_error=self._show_error)

    def _update_buttons(self) -> None:
        row = self.list.current
        unselected = tr("Select a cluster first.") if row is None else ""
        busy = (
            tr("Another process is using this cluster. Stop the cluster in that process first.")
            if row and row.is_used_elsewhere
            else unselected
        )
        reasons = {
            self.submit_button: unselected,
            self.edit_button: unselected,
            self.duplicate_button: tr("You can only copy KafkaLab clusters whose data directory is intact.")
            if row and (row.is_of_kafka or row.is_missing or row.problem)
            else busy,
            self.delete_button: tr("This cluster is open. Switch to another cluster first.") if row and row.is_open else busy,
        }
        if row and is_lab(row.entry):
            for button in (self.edit_button, self.duplicate_button, self.delete_button):
                reasons[button] = tr("This cluster is managed by another process.")
        for button, reason in reasons.items():
            button.setEnabled(not reason)
            button.setToolTip(visible_lines(reason))
        self.edit_button.setText(tr("Edit…") if row and row.entry.address else tr("Rename…"))

    def _names(self, but: SavedCluster | None = None) -> list[str]:
        entries = (*self._switcher.library.entries(), self._switcher.current)
        return [entry.name for entry in entries if but is None or entry.key != but.key]

    def _show_error(self, error: Exception | str) -> None:
        self.banner.say(tr_message(str(error)), error=True)

    # --- opening -------------------------------------------------------------------------------------

    def open_folder(self, folder: Path) -> None:
        """Open the cluster in a data directory. The cluster does not have to be in the saved cluster list."""
        self._jobs.start(lambda _: self._switcher.library.of_folder(folder), owner=self, on_result=self._open, on_error=self._show_error)

    def _choose_directory(self) -> None:
        if chosen := QFileDialog.getExistingDirectory(self, tr("Choose a cluster's data directory")):
            self.open_folder(Path(chosen))

    def choose_compose_file(self) -> None:
        """Ask for a Docker Compose file, and open it."""
        filters = f"{tr('Compose files')} (*.yml *.yaml);;{tr('All files')} (*)"
        dialog = QFileDialog(self, tr("Open Compose file"), str(Path.home()), filters)
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
        dialog.finished.connect(dialog.deleteLater)
        dialog.accepted.connect(lambda: self.open_compose_file(Path(dialog.selectedFiles()[0])))
        dialog.open()

    def open_compose_file(self, path: Path) -> None:
        """Preview the cluster defined in a Compose file, and let the user start it."""

        def start(entry: SavedCluster) -> None:
            if entry.key == self._switcher.current.key:
                self._switch(Switch(entry))  # Restart the open cluster, because the Compose file may have changed.
            else:
                # Clear the last-opened time, so that the cluster is re-created if its directory is missing.
                self._open(replace(entry, opened_ms=0))

        self._ask(ComposeForm(self, self._jobs, self._switcher, path), start)

    def submit(self) -> None:
        if (row := self.list.current) is not None:
            self._open(row.entry)

    def _open(self, entry: SavedCluster) -> None:
        # Check the chosen cluster again, because the list may be out of date. Otherwise, the app could stop the current cluster and then
        # fail to start the new one.
        self._jobs.start(lambda _: self._switcher.look_at(entry), owner=self, on_result=self._open_if_free)

    def _open_if_free(self, row: Listed) -> None:
        folder = row.entry.folder
        if row.is_used_elsewhere and row.entry.key in self._switcher.open_keys():
            self.accept()
            self._switcher.window_asked.emit(row.entry)
        elif row.is_open or (row.is_used_elsewhere and folder is not None and tell_window(folder, show=True)):
            self.accept()
        elif row.is_used_elsewhere:
            self._show_error(tr("Another process is using this cluster. Stop the cluster in that process first."))
        elif row.is_missing:
            self._show_error(
                tr(
                    "No cluster was found in {folder}. If it is on a disconnected drive, reconnect the drive. Otherwise, delete this entry."
                ).format(folder=folder)
            )
        elif row.problem:
            self._show_error(row.problem)
        else:
            self._switch(Switch(row.entry))

    def _switch(self, switch: Switch) -> None:
        self.accept()
        self._switcher.request(switch)

    # --- changing the list ---------------------------------------------------------------------------

    def ask_new(self, preset: str = "learn") -> None:
        """Ask for the name and size of a new cluster, and open it."""
        self._ask(NewClusterForm(self, self._jobs, self._switcher, self._names(), preset), self._open)

    def ask_attach(self) -> None:
        """Ask the user for a bootstrap address, and connect to the external cluster at that address."""
        self._ask(AttachForm(self, self._jobs, self._switcher, self._names()), self._open)

    def _ask(self, form: FormDialog, then: Callable[[Any], None]) -> None:
        self.banner.dismiss()
        form.succeeded.connect(then)
        form.open()

    def _ask_edit(self) -> None:
        if (row := self.list.current) is not None:
            form = AttachForm if row.entry.address else RenameForm
            self._ask(form(self, self._jobs, self._switcher, self._names(but=row.entry), row.entry), self._edited)

    def _edited(self, entry: SavedCluster) -> None:
        current = self._switcher.current
        if entry.key == current.key:
            if (entry.address, entry.is_read_only) != (current.address, current.is_read_only):
                self._switch(Switch(entry))
                return
            self._switcher.current = replace(current, name=entry.name)
            self._switcher.renamed.emit()
        self._reload(entry)

    def _ask_duplicate(self) -> None:
        if (row := self.list.current) is not None:
            form = DuplicateForm(self, self._jobs, self._switcher, self._names(), row)
            self._ask(form, lambda result: self._switch(result) if isinstance(result, Switch) else self._reload(result))

    def _ask_delete(self) -> None:
        if (row := self.list.current) is not None:
            self._ask(DeleteForm(self, self._jobs, self._switcher, row), partial(self._deleted, row.entry))

    def _deleted(self, entry: SavedCluster, is_folder_left: bool) -> None:
        if is_folder_left:
            self.banner.say(
                tr("{folder} was not deleted because it contains files that the cluster did not create.").format(folder=entry.folder),
                error=False,
            )
        self._reload(self._switcher.current)
