"""Dialogs for choosing a schema from a file or from a schema registry."""

from dataclasses import replace
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, RegistryAddress
from kafkalab.records.formats.languages import kind_of_file
from kafkalab.records.formats.opening import FileFormat, RegistryFormat
from kafkalab.records.formats.registry import parse_address, registry_at
from kafkalab.records.formats.schema import Schema
from kafkalab.ui.language import tr, trn
from kafkalab.ui.widgets.basic import Chooser, completer
from kafkalab.ui.widgets.file_field import FileField
from kafkalab.ui.widgets.form import FormDialog, LatestCheck
from kafkalab.ui.widgets.format_store import FormatStore

_Loaded = tuple[FormatChoice, Schema, str]


class _SchemaDialog(FormDialog):
    """The base class for schema dialogs. It previews an example record for the schema.

    The dialog returns a ``FormatChoice``, and can be submitted only after the schema has loaded successfully.
    """

    def __init__(self, parent: QWidget, store: FormatStore, title: str, message: str) -> None:
        super().__init__(parent, title, tr("Use", "a schema"), width=560)
        self._check = LatestCheck(self, store.jobs, self._load)
        self._choice: FormatChoice | None = None
        self.message = Chooser(tr("Message type"))
        self.message.offer([message], message)
        self.message.activated.connect(self._edited)
        self.form.addRow(tr("Message type"), self.message)
        self.form.setRowVisible(self.message, False)
        self.example = QPlainTextEdit(readOnly=True, placeholderText=tr("An example record for the schema appears here."))
        self.example.setAccessibleName(tr("Preview"))
        self.example.setProperty("face", "mono")
        self.body.addWidget(self.example, 1)
        self._set_choice(None)

    def submit(self) -> None:
        if self._choice is not None:
            self.succeed(self._choice)

    def _load(self) -> None:
        raise NotImplementedError

    def _edited(self) -> None:
        self._set_choice(None)
        self._check.soon()

    def _set_choice(self, choice: FormatChoice | None, example: str = "") -> None:
        self._choice = choice
        self.example.setPlainText(example)
        self.submit_button.setEnabled(choice is not None)

    def _show(self, loaded: _Loaded) -> None:
        choice, schema, example = loaded
        self.message.offer(schema.messages, choice.message)
        self.form.setRowVisible(self.message, bool(schema.messages))
        self._set_choice(choice, example)
        self.say(tr("The schema is valid {language}.").format(language=schema.title), "ok")


def _loaded(choice: FormatChoice) -> _Loaded:
    schema, _ = (FileFormat(choice) if choice.kind.needs_file else RegistryFormat(choice)).writing_schema()
    message = choice.message if choice.message in schema.messages else next(iter(schema.messages), "")
    return replace(choice, message=message), schema, schema.example_text(message)


class SchemaFileDialog(_SchemaDialog):
    def __init__(self, parent: QWidget, store: FormatStore, choice: FormatChoice) -> None:
        super().__init__(parent, store, tr("Schema file"), choice.message)
        self.file = FileField(tr("Schema file"), f"{tr('Schemas')} (*.avsc *.proto *.json *.desc *.pb *.binpb *.protoset)")
        self.file.edit.setText(choice.schema_file)
        self.file.edit.textChanged.connect(self._edited)
        self.form.insertRow(0, tr("File"), self.file)
        self.add_button(tr("Reload"), self._edited)
        self._load()

    def _load(self) -> None:
        def load(path: Path) -> _Loaded:
            return _loaded(FormatChoice(kind_of_file(path), str(path), message))

        path, message = self.file.path(), self.message.currentText()
        if path is None:
            self.say(tr("Avro (.avsc), Protobuf (.proto or a descriptor set), or JSON Schema (.json)."))
        else:
            self.say(tr("Reading…"))
            self._check.run(lambda job: load(path), self._show, self.say_failure)


class RegistryDialog(_SchemaDialog):
    """A dialog for selecting a schema from a registry. It connects only when the user asks it to, because a partially typed address could
    point to the wrong host.
    """

    def __init__(self, parent: QWidget, store: FormatStore, choice: FormatChoice, usual_subject: str, needs_subject: bool) -> None:
        super().__init__(parent, store, tr("Schema registry"), choice.message)
        self._store = store
        self._usual_subject = usual_subject
        self._needs_subject = needs_subject
        self._connected: RegistryAddress | None = None
        known = store.registry or RegistryAddress("")
        self.url = QLineEdit(known.url, placeholderText="http://host:8081")
        self.user = QLineEdit(known.user, placeholderText=tr("For basic authentication"))
        self.password = QLineEdit(known.password, placeholderText=tr("Kept until the window closes"), echoMode=QLineEdit.EchoMode.Password)
        subject = "" if choice.kind is FormatKind.AUTO else choice.subject
        self.subject = QLineEdit(subject, placeholderText=tr("Records are written with this subject's latest schema"))
        rows = (
            (tr("Address"), self.url),
            (tr("User"), self.user),
            (tr("Password"), self.password),
            (tr("Subject", "of a registry"), self.subject),
        )
        for row, (title, field) in enumerate(rows):
            self.form.insertRow(row, title, field)
            field.textChanged.connect(self._edited if field is self.subject else self._disconnect)
        self.connect_button = self.add_button(tr("Connect"), self._connect)
        self.forget_button = self.add_button(tr("Remove registry"), self._clear_registry)
        self.forget_button.setEnabled(bool(known.url))
        self.url.setFocus()
        self._disconnect()
        if known.url:
            self._connect()

    def submit(self) -> None:
        self._store.set_registry(self._connected)
        super().submit()

    def _clear_registry(self) -> None:
        self._connected, self._choice = None, FormatChoice()
        self.submit()

    def _disconnect(self) -> None:
        self._connected = None
        self._check.cancel()
        self._set_choice(None)
        self.connect_button.setDefault(True)
        self.say(tr("The registry is used for all topics in this cluster. KafkaLab only reads from it."))

    def _connect(self) -> None:
        self._disconnect()
        try:
            address = parse_address(self.url.text(), self.user.text(), self.password.text())
        except FormatError as error:
            self.say_failure(error)
            return
        # Clear the cache, because a registry that was recreated may use the same ids for different schemas.
        registry_at.cache_clear()
        self.say(tr("Connecting…"))
        self._check.run(lambda job: registry_at(address).subjects(), lambda subjects: self._list(address, subjects), self.say_failure)

    def _list(self, address: RegistryAddress, subjects: list[str]) -> None:
        self._connected = address
        self._subject_count = len(subjects)
        offered = completer(subjects, self)
        offered.setFilterMode(Qt.MatchFlag.MatchContains)
        self.subject.setCompleter(offered)
        in_contexts = [subject for subject in subjects if subject.startswith(":.") and subject.endswith(f":{self._usual_subject}")]
        usual = [self._usual_subject] if self._usual_subject in subjects else in_contexts
        if not self.subject.text() and len(usual) == 1:
            self.subject.setText(usual[0])
        self.submit_button.setDefault(True)
        self._load()

    def _load(self) -> None:
        if self._connected is None:
            return
        choice = FormatChoice(FormatKind.REGISTRY, "", self.message.currentText(), self._connected, self.subject.text().strip())
        if choice.subject:
            self._check.run(lambda job: _loaded(choice), self._show, self.say_failure)
        elif self._needs_subject:
            self.say(tr("Connected. Enter the subject to use when writing records."))
            self.subject.setFocus()
        else:
            self._set_choice(choice)
            self.say(trn("Connected: {n} subject.", "Connected: {n} subjects.", self._subject_count), "ok")
