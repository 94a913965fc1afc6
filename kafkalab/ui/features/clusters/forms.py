"""The dialogs of the start page. Each does its work in the background, and stays open with the reason if that fails."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace
from itertools import pairwise
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import QCheckBox, QDialog, QDialogButtonBox, QFormLayout, QLayout, QLineEdit, QSpinBox, QVBoxLayout, QWidget

from kafkalab.ui.bridge.calls import HostError
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.bridge.saved_clusters import (
    DEFAULT_KEY,
    DEFAULT_PORT,
    NODES_MAX,
    PRESETS,
    Listed,
    SavedCluster,
    Switch,
    Switcher,
    bootstrap_address,
    free_name,
    why_not_name,
)
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.theme.plain_text import caption, visible_lines, window_title
from kafkalab.ui.widgets.basic import Chooser, ElidedLabel, label, set_role
from kafkalab.ui.widgets.file_field import FileField

WIDTH: Final = 460
PORT_MAX: Final = 65_535

Work = Callable[[Job], object]


class ClusterForm(QDialog):
    """Fields, a note, a line for errors and progress, and the buttons."""

    succeeded = Signal(object)
    """The result of the work, after the dialog has closed."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, title: str, button: str) -> None:
        super().__init__(parent)
        self.setWindowTitle(window_title(title))
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self._jobs = jobs
        self._library = switcher.library
        self._is_working = False
        self._fields = QWidget()
        self._fields.setFixedWidth(WIDTH)
        self.form = QFormLayout(self._fields)
        self.form.setContentsMargins(0, 0, 0, 0)
        self.note = label("", "muted", wrap=True)
        self.status = label("", "error", selectable=True, wrap=True)
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        self.cancel = buttons.button(QDialogButtonBox.StandardButton.Cancel)
        self.cancel.setIcon(QIcon())
        self.confirm = buttons.addButton(button, QDialogButtonBox.ButtonRole.AcceptRole)
        self.confirm.setDefault(True)
        buttons.accepted.connect(self._submit)
        buttons.rejected.connect(self.reject)
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSizeConstraint(QLayout.SizeConstraint.SetFixedSize)
        for part in (self._fields, self.note, self.status, buttons):
            column.addWidget(part)

    def open(self) -> None:
        """Show it with the focus in the first field. A dialog without one only confirms a deletion, which Return must not do."""
        items = (self.form.itemAt(number) for number in range(self.form.count()))
        fields = [widget for item in items if item and (widget := item.widget()) and widget.focusPolicy() & Qt.FocusPolicy.TabFocus]
        for before, after in pairwise([*fields, self.confirm, self.cancel]):
            self.setTabOrder(before, after)
        super().open()
        (self.findChild(QLineEdit) or self.cancel).setFocus()

    def work(self) -> Work:
        """Read the fields, and return what to do in the background.

        :raises HostError: when a field is wrong.
        """
        raise NotImplementedError

    def _line(self, title: str, text: str) -> QLineEdit:
        field = QLineEdit(text)
        field.selectAll()
        field.textChanged.connect(self._check)
        self.form.addRow(title, field)
        return field

    def _check(self) -> Work | None:
        try:
            work = self.work()
        except HostError as error:
            self._show_error(error)
            return None
        self.status.clear()
        return work

    def _submit(self) -> None:
        if not self._is_working and (work := self._check()) is not None:
            self._set_working(True)
            self._jobs.start(
                work,
                owner=self,
                on_result=self._succeed,
                on_error=self._show_error,
                on_progress=self._show_progress,
                on_end=lambda: self._set_working(False),
            )

    def _set_working(self, is_working: bool) -> None:
        self._is_working = is_working
        # Read-only instead of disabled, so that a field keeps the focus for the correction.
        for field in self.findChildren(QLineEdit):
            field.setReadOnly(is_working)

    def _show_progress(self, text: str) -> None:
        set_role(self.status, "muted")
        self.status.setText(text)

    def _show_error(self, error: Exception) -> None:
        set_role(self.status, "error")
        self.status.setText(f"✕ {tr_message(str(error))}")

    def _succeed(self, result: object) -> None:
        self.accept()
        self.succeeded.emit(result)


def _checked_name(text: str, taken: Collection[str]) -> str:
    name = " ".join(text.split())
    if reason := why_not_name(name, taken):
        raise HostError(reason)
    return name


class NewClusterForm(ClusterForm):
    """Results in the new entry."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], preset: str) -> None:
        super().__init__(parent, jobs, switcher, tr("New cluster"), tr("Create and open"))
        self._taken = taken
        self.name = self._line(tr("Name"), "")
        self.preset = Chooser(tr("Preset"))
        for key, one in PRESETS.items():
            self.preset.addItem(tr(one.title), key)
        self.preset.setCurrentIndex(self.preset.findData(preset))
        self.form.addRow(tr("Preset"), self.preset)
        self.brokers = self._number(tr("Brokers"), 1, NODES_MAX)
        self.controllers = self._number(tr("Controllers"), 1, NODES_MAX)
        self.port = self._number(tr("Port of broker 1"), 0, PORT_MAX)
        self.port.setSpecialValueText(tr("any free port"))
        self.port.setToolTip(tr("The other brokers take the next ports. 0 takes any free ports."))
        self.port.setValue(DEFAULT_PORT)
        self.secure = QCheckBox(tr("Secure: TLS, users and ACLs"))
        self.form.addRow("", self.secure)
        self.preset.currentIndexChanged.connect(self._take_preset)
        self._take_preset()

    def _number(self, title: str, low: int, high: int) -> QSpinBox:
        field = QSpinBox()
        field.setRange(low, high)
        field.setButtonSymbols(QSpinBox.ButtonSymbols.NoButtons)
        self.form.addRow(title, field)
        return field

    def _take_preset(self) -> None:
        preset = PRESETS[self.preset.currentData()]
        self.brokers.setValue(preset.options.brokers)
        self.controllers.setValue(preset.options.controllers)
        self.secure.setChecked(bool(preset.options.secure))
        self.secure.setEnabled(not preset.options.secure)
        self.note.setText(tr(preset.summary))
        self.preset.setToolTip(visible_lines("\n".join(f"{key}={value}" for key, value in preset.options.config.items())))
        if not self.name.isModified():
            self.name.setText(free_name(tr(preset.title), self._taken))
            self.name.selectAll()

    def work(self) -> Work:
        name, preset = _checked_name(self.name.text(), self._taken), self.preset.currentData()
        options = replace(
            PRESETS[preset].options,
            brokers=self.brokers.value(),
            controllers=self.controllers.value(),
            port=self.port.value(),
            secure=self.secure.isChecked() or None,
        )
        return lambda _: self._library.create(name, options, preset)


class AttachForm(ClusterForm):
    """Tries an address, and results in its entry. With ``edited`` it changes that entry."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], edited: SavedCluster | None = None) -> None:
        words = (tr("Edit attached cluster"), tr("Save")) if edited else (tr("Attach to a cluster"), tr("Attach"))
        super().__init__(parent, jobs, switcher, *words)
        self._taken = taken
        self._edited = edited
        self._switcher = switcher
        self.address = self._line(tr("Bootstrap servers"), edited.address if edited else "")
        self.address.setPlaceholderText("localhost:9092")
        self.name = self._line(tr("Name"), edited.name if edited else "")
        self.name.setPlaceholderText(tr("the address"))
        self.properties = FileField(tr("Client properties"), tr("Client properties") + " (*.properties *.conf *.config)")
        self.properties.edit.setText(edited.properties_file if edited else "")
        self.properties.edit.setPlaceholderText(tr("only for TLS or SASL"))
        self.properties.setToolTip(tr("The file that Kafka's tools take with --command-config. KafkaLab keeps only its path."))
        self.properties.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.properties.edit.textChanged.connect(self._check)
        self.form.addRow(tr("Client properties"), self.properties)
        self.read_only = QCheckBox(tr("Read-only: change nothing in this cluster"))
        self.read_only.setChecked(edited is None or edited.is_read_only)
        self.form.addRow("", self.read_only)
        self.note.setText(tr("KafkaLab connects as a client. It creates and writes nothing unless you ask it to."))

    def work(self) -> Work:
        properties_file, is_read_only, edited = str(self.properties.path() or ""), self.read_only.isChecked(), self._edited
        address = bootstrap_address(self.address.text(), has_properties=bool(properties_file))
        name = _checked_name(self.name.text().strip() or free_name(address, self._taken), self._taken)

        def attach(job: Job) -> SavedCluster:
            if edited is None or (edited.address, edited.properties_file) != (address, properties_file):
                job.report(tr("Connecting to {address}…").format(address=address))
                self._switcher.check_address(address, job.cancelled, properties_file)
            if edited is None:
                return self._library.attach(name, address, is_read_only=is_read_only, properties_file=properties_file)
            return self._library.save(
                replace(edited, name=name, address=address, is_read_only=is_read_only, properties_file=properties_file)
            )

        return attach


class RenameForm(ClusterForm):
    """Results in the changed entry."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], entry: SavedCluster) -> None:
        super().__init__(parent, jobs, switcher, tr("Rename cluster"), tr("Rename"))
        self._taken = taken
        self._entry = entry
        self.name = self._line(tr("Name"), entry.name)
        self.note.setText(tr("Its folder stays where it is."))

    def work(self) -> Work:
        renamed = replace(self._entry, name=_checked_name(self.name.text(), self._taken))
        return lambda _: self._library.save(renamed)


class DuplicateForm(ClusterForm):
    """Results in the copy's entry; for the cluster that runs, in the :class:`Switch` that copies it."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], row: Listed) -> None:
        super().__init__(parent, jobs, switcher, tr("Duplicate cluster"), tr("Duplicate"))
        self._taken = taken
        self._entry = row.entry
        self._is_running = row.is_open and not row.entry.address
        self.name = self._line(tr("Name of the copy"), free_name(row.entry.name, taken))
        if self._is_running:
            self.note.setText(tr("The cluster is stopped and copied with all its records. Then the copy opens."))
        else:
            self.note.setText(
                tr("Only the address is copied.") if row.entry.address else tr("The copy has all topics, records and groups.")
            )

    def work(self) -> Work:
        name, entry = _checked_name(self.name.text(), self._taken), self._entry

        def copy(job: Job) -> SavedCluster:
            def progress(done: int, total: int) -> None:
                job.check()
                job.report(tr("{done} of {total} copied").format(done=format_bytes(done), total=format_bytes(total)))

            return self._library.duplicate(entry, name, progress)

        return (lambda _: Switch(entry, copy_name=name)) if self._is_running else copy


class DeleteForm(ClusterForm):
    """Results in whether the folder had to stay because of other files."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, row: Listed) -> None:
        super().__init__(parent, jobs, switcher, tr("Delete cluster"), tr("Delete"))
        entry = self._entry = row.entry
        set_role(self.confirm, "danger")
        self.cancel.setDefault(True)
        self.form.addRow(label(tr("Delete {name}?").format(name=entry.name), "heading", wrap=True))
        self.form.addRow(ElidedLabel(entry.address or str(entry.folder), "mono-muted"))
        self.with_files = QCheckBox(
            caption(tr("Also delete its topics and records ({size}) permanently").format(size=format_bytes(max(row.size_bytes, 0))))
        )
        self.form.addRow(self.with_files)
        has_files = row.size_bytes >= 0 and not row.is_of_kafka
        self.with_files.setVisible(has_files)
        self.with_files.setChecked(has_files and self._library.has_made(entry))
        if entry.key == DEFAULT_KEY:
            self.with_files.setEnabled(False)
            self.note.setText(tr("The default cluster stays in the list, and starts empty next time."))
        elif has_files:
            self.note.setText(tr("Files in the folder that the cluster did not write are kept."))
        else:
            self.note.setText(tr("Only its entry in this list is deleted."))

    def work(self) -> Work:
        with_files = self.with_files.isChecked()
        return lambda _: self._library.delete(self._entry, with_files=with_files)
