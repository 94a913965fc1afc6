"""The dialogs that are opened from the start page. Each dialog does its work in the background. If the work fails, the dialog stays open
and shows the error.
"""

from collections.abc import Callable, Collection
from dataclasses import replace
from typing import Final

from PySide6.QtWidgets import QCheckBox, QLineEdit, QSpinBox, QWidget

from kafkalab.engine.protocol.release_table import RELEASES
from kafkalab.ui.bridge.calls import HostError
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.bridge.saved_clusters import (
    DEFAULT_KEY,
    DEFAULT_PORT,
    DEFAULT_ZOOKEEPER_PORT,
    ENSEMBLE_SIZES,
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
from kafkalab.ui.language import tr, trn
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.theme.plain_text import caption, visible_lines
from kafkalab.ui.widgets.basic import Chooser, ElidedLabel, label, set_role
from kafkalab.ui.widgets.file_field import FileField
from kafkalab.ui.widgets.form import FormDialog

WIDTH: Final = 492
PORT_MAX: Final = 65_535

Work = Callable[[Job], object]


class _LibraryForm(FormDialog):
    """Base class for dialogs that modify the saved clusters. Each dialog's :meth:`read` method returns the operation to run."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, title: str, verb: str, note: str = " ") -> None:
        super().__init__(parent, title, verb, note, width=WIDTH)
        self._jobs = jobs
        self._library = switcher.library

    def execute(self, asked: Work) -> None:
        self.start(self._jobs, asked, on_item=self.say)


def _checked_name(text: str, taken: Collection[str]) -> str:
    name = " ".join(text.split())
    if reason := why_not_name(name, taken):
        raise HostError(reason)
    return name


class NewClusterForm(_LibraryForm):
    """The dialog for creating a cluster. Its result is a new entry for the list of saved clusters."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], preset: str) -> None:
        super().__init__(parent, jobs, switcher, tr("New cluster"), tr("Create and open"))
        self._taken = taken
        self.name = self.add_field(tr("Name"), QLineEdit())
        self.preset = Chooser(tr("Preset"))
        for key, definition in PRESETS.items():
            self.preset.addItem(tr(definition.title), key)
        self.preset.setCurrentIndex(self.preset.findData(preset))
        self.form.addRow(tr("Preset"), self.preset)
        self.brokers = self._number(tr("Brokers"), 1, NODES_MAX)
        self.zookeeper = Chooser(tr("Metadata"))
        self.zookeeper.addItem("KRaft", 0)
        for size in ENSEMBLE_SIZES:
            self.zookeeper.addItem(trn("{n} ZooKeeper node", "{n} ZooKeeper nodes", size), size)
        self.form.addRow(tr("Metadata"), self.zookeeper)
        self.controllers = self._number(tr("Controllers"), 1, NODES_MAX)
        self.zookeeper_port = self._port(tr("ZooKeeper port"), DEFAULT_ZOOKEEPER_PORT)
        self.zookeeper_port.setToolTip(tr("Additional ZooKeeper nodes use consecutive ports. Enter 0 to use any free ports."))
        self.port = self._port(tr("First broker port"), DEFAULT_PORT)
        self.port.setToolTip(tr("Additional brokers use consecutive ports. Enter 0 to use any free ports."))
        self.kafka_version = Chooser(tr("Kafka version"))
        self.kafka_version.addItem(tr("unrestricted"), None)
        for release in reversed(RELEASES):
            self.kafka_version.addItem(release, release)
        self.kafka_version.setToolTip(tr("Brokers advertise only the APIs and versions that this Kafka release supports."))
        self.form.addRow(tr("Kafka version"), self.kafka_version)
        self.secure = QCheckBox(tr("Secure: TLS, users and ACLs"))
        self.form.addRow("", self.secure)
        self.preset.currentIndexChanged.connect(self._apply_preset)
        self.zookeeper.currentIndexChanged.connect(self._show_mode)
        self._apply_preset()
        self._show_mode()

    def _number(self, title: str, low: int, high: int) -> QSpinBox:
        field = QSpinBox()
        field.setRange(low, high)
        field.setButtonSymbols(QSpinBox.ButtonSymbols.NoButtons)
        self.form.addRow(title, field)
        return field

    def _port(self, title: str, default: int) -> QSpinBox:
        field = self._number(title, 0, PORT_MAX)
        field.setSpecialValueText(tr("any free port"))
        field.setValue(default)
        return field

    def _show_mode(self) -> None:
        self.form.setRowVisible(self.controllers, not self.zookeeper.currentData())
        self.form.setRowVisible(self.zookeeper_port, bool(self.zookeeper.currentData()))

    def _apply_preset(self) -> None:
        preset = PRESETS[self.preset.currentData()]
        self.brokers.setValue(preset.options.brokers)
        self.controllers.setValue(preset.options.controllers)
        self.zookeeper.setCurrentIndex(self.zookeeper.findData(preset.options.zookeeper))
        self.zookeeper.setEnabled(not preset.options.combined)
        self.secure.setChecked(bool(preset.options.secure))
        self.secure.setEnabled(not preset.options.secure)
        self.note.setText(tr(preset.summary))
        self.preset.setToolTip(visible_lines("\n".join(f"{key}={value}" for key, value in preset.options.config.items())))
        if not self.name.isModified():
            self.name.setText(free_name(tr(preset.title), self._taken))
            self.name.selectAll()

    def read(self) -> Work:
        name, preset = _checked_name(self.name.text(), self._taken), self.preset.currentData()
        servers = self.zookeeper.currentData()
        options = replace(
            PRESETS[preset].options,
            brokers=self.brokers.value(),
            controllers=self.controllers.value(),
            zookeeper=servers,
            zookeeper_port=self.zookeeper_port.value() if servers else 0,
            port=self.port.value(),
            secure=self.secure.isChecked() or None,
            kafka_version=self.kafka_version.currentData(),
        )
        return lambda _: self._library.create(name, options, preset)


class AttachForm(_LibraryForm):
    """The dialog for adding an external cluster by its bootstrap address. The dialog tests the connection and returns the saved cluster
    entry. If ``edited`` is given, that entry is updated and no new entry is added.
    """

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], edited: SavedCluster | None = None) -> None:
        words = (tr("Edit attached cluster"), tr("Save")) if edited else (tr("Attach to a cluster"), tr("Attach"))
        super().__init__(parent, jobs, switcher, *words)
        self._taken = taken
        self._edited = edited
        self._switcher = switcher
        self.address = self.add_field(tr("Bootstrap servers"), QLineEdit(edited.address if edited else ""))
        self.address.setPlaceholderText("localhost:9092")
        self.name = self.add_field(tr("Name"), QLineEdit(edited.name if edited else ""))
        self.name.setPlaceholderText(tr("defaults to the address"))
        self.properties = FileField(tr("Client properties"), tr("Client properties") + " (*.properties *.conf *.config)")
        self.properties.edit.setText(edited.properties_file if edited else "")
        self.properties.edit.setPlaceholderText(tr("only for TLS or SASL"))
        self.properties.setToolTip(tr("The file you pass to Kafka's tools with --command-config. KafkaLab stores only its path."))
        self.add_field(tr("Client properties"), self.properties)
        self.read_only = QCheckBox(tr("Read-only: prevent changes to this cluster"))
        self.read_only.setChecked(edited is None or edited.is_read_only)
        self.form.addRow("", self.read_only)
        self.note.setText(tr("KafkaLab connects as a client and only makes changes that you request."))

    def read(self) -> Work:
        properties_file, is_read_only, edited = str(self.properties.path() or ""), self.read_only.isChecked(), self._edited
        address = bootstrap_address(self.address.text(), has_properties=bool(properties_file))
        name = _checked_name(self.name.text().strip() or free_name(address, self._taken), self._taken)

        def attach(job: Job) -> SavedCluster:
            if edited is None or (edited.address, edited.properties_file) != (address, properties_file):
                job.send(tr("Connecting to {address}…").format(address=address))
                self._switcher.check_address(address, job.cancelled, properties_file)
            if edited is None:
                return self._library.attach(name, address, is_read_only=is_read_only, properties_file=properties_file)
            return self._library.save(
                replace(edited, name=name, address=address, is_read_only=is_read_only, properties_file=properties_file)
            )

        return attach


class RenameForm(_LibraryForm):
    """The dialog for renaming a saved cluster. It returns the cluster's updated entry."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], entry: SavedCluster) -> None:
        super().__init__(parent, jobs, switcher, tr("Rename cluster"), tr("Rename"), tr("The data directory is not renamed or moved."))
        self._taken = taken
        self._entry = entry
        self.name = self.add_field(tr("Name"), QLineEdit(entry.name))

    def read(self) -> Work:
        renamed = replace(self._entry, name=_checked_name(self.name.text(), self._taken))
        return lambda _: self._library.save(renamed)


class DuplicateForm(_LibraryForm):
    """The dialog for duplicating a saved cluster. Its result is the entry for the new cluster.

    If the cluster is running, it must be stopped before it can be copied. The result is then a :class:`Switch` request, and the app makes
    the copy while switching clusters.
    """

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, taken: Collection[str], row: Listed) -> None:
        super().__init__(parent, jobs, switcher, tr("Duplicate cluster"), tr("Duplicate"))
        self._taken = taken
        self._entry = row.entry
        self._is_live = row.is_open and not row.entry.address
        self.name = self.add_field(tr("Name of the copy"), QLineEdit(free_name(row.entry.name, taken)))
        if self._is_live:
            self.note.setText(tr("Stops the cluster, copies it with all its records, and opens the copy."))
        else:
            self.note.setText(
                tr("Only the address is copied.") if row.entry.address else tr("The copy includes all topics, records and groups.")
            )

    def read(self) -> Work:
        name, entry = _checked_name(self.name.text(), self._taken), self._entry

        def copy(job: Job) -> SavedCluster:
            def progress(done: int, total: int) -> None:
                job.check()
                job.report((done, total))

            return self._library.duplicate(entry, name, progress)

        return (lambda _: Switch(entry, copy_name=name)) if self._is_live else copy

    def progressed(self, done: int, total: int) -> None:
        super().progressed(done, total)
        self.say(tr("{done} of {total} copied").format(done=format_bytes(done), total=format_bytes(total)))


class DeleteForm(_LibraryForm):
    """The dialog for deleting a cluster. Its result is True if the cluster's directory contained unrelated files and was therefore kept."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, row: Listed) -> None:
        super().__init__(parent, jobs, switcher, tr("Delete cluster"), tr("Delete"))
        entry = self._entry = row.entry
        set_role(self.submit_button, "danger")
        # Make the close button the default, so that pressing Return does not delete the cluster.
        self.close_button.setDefault(True)
        self.close_button.setFocus()
        self.form.addRow(label(tr("Delete {name}?").format(name=entry.name), "heading", wrap=True))
        self.form.addRow(ElidedLabel(entry.address or str(entry.folder), "mono-muted"))
        self.with_files = QCheckBox(
            caption(tr("Also permanently delete its topics and records ({size})").format(size=format_bytes(max(row.size_bytes, 0))))
        )
        self.form.addRow(self.with_files)
        has_files = row.size_bytes >= 0 and not row.is_of_kafka
        self.with_files.setVisible(has_files)
        self.with_files.setChecked(has_files and self._library.has_made(entry))
        if entry.key == DEFAULT_KEY:
            self.with_files.setEnabled(False)
            self.note.setText(tr("The default cluster stays in the list and will be empty the next time you start it."))
        elif has_files:
            self.note.setText(tr("Only files created by the cluster are deleted. Other files in the directory are kept."))
        else:
            self.note.setText(tr("This only removes the cluster from the list."))

    def read(self) -> Work:
        with_files = self.with_files.isChecked()
        return lambda _: self._library.delete(self._entry, with_files=with_files)
