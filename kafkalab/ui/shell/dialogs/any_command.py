"""A dialog for any command, with a field for each argument in the command's definition."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from PySide6.QtWidgets import QCheckBox, QComboBox, QLineEdit, QPlainTextEdit, QWidget

from kafkalab.ui.bridge.calls import Call, Command, Kind, Parameter, party
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.faults import CLIENTS
from kafkalab.ui.shell.dialogs.command_dialogs import FIELD_WIDTH, CommandDialog, chooser

SETTINGS_LINES: Final = 4
SETTINGS_HINT: Final = "retention.ms=60000"


class AnyCommandDialog(CommandDialog):
    """Asks for the arguments. An empty field means the command's default.

    :param given: initial values by argument name.
    """

    def __init__(self, parent: QWidget | None, command: Command, parties: Sequence[tuple[int, str]], given: Mapping[str, Any]) -> None:
        title = tr_message(command.title)
        # Only in English is the first word the verb.
        super().__init__(parent, title, title.split()[0] if title == command.title else title, tr(command.marks.tip))
        self._command = command
        self._fields: dict[str, QWidget] = {}
        for one in command.parameters:
            if one.name != "timeout":
                field = self._fields[one.name] = self._make_field(one, parties)
                name = _name_of(one)
                self.form.addRow(name[0].upper() + name[1:], field)
                if one.name in given:
                    self.set_value(one.name, given[one.name])
        if unfilled := [field for name, field in self._fields.items() if name not in given]:
            unfilled[0].setFocus()
        self.check()

    def set_value(self, name: str, value: Any) -> None:
        """Fill a field."""
        field = self._fields[name]
        if isinstance(field, QComboBox):
            field.setCurrentIndex(field.findData(value))
        elif isinstance(field, QCheckBox):
            field.setChecked(bool(value))
        elif isinstance(field, QPlainTextEdit):
            field.setPlainText(str(value))
        elif isinstance(field, QLineEdit):
            field.setText(str(value))

    def fault(self) -> str:
        """The first error in the fields."""
        try:
            self._read()
        except ValueError as error:
            return str(error)
        return ""

    def is_untouched(self) -> bool:
        """Whether the user has typed nothing yet."""
        edits = [field for field in self._fields.values() if isinstance(field, QLineEdit)]
        texts = [field for field in self._fields.values() if isinstance(field, QPlainTextEdit)]
        return not any(field.isModified() for field in edits) and not any(field.document().isModified() for field in texts)

    def asked(self) -> Call:
        """The command with the arguments from the fields."""
        return self._read()

    def _read(self) -> Call:
        named: dict[str, Any] = {}
        for one in self._command.parameters:
            field = self._fields.get(one.name)
            if isinstance(field, QComboBox):
                chosen = field.currentData()
                if chosen is not None:
                    named[one.name] = party(chosen) if one.kind is Kind.PARTY else chosen
            elif isinstance(field, QCheckBox):
                if field.isChecked():
                    named[one.name] = True
            elif isinstance(field, QPlainTextEdit):
                named[one.name] = _settings(field.toPlainText())
            elif isinstance(field, QLineEdit) and field.text().strip():
                try:
                    named[one.name] = one.read(field.text().strip())
                except ValueError:
                    raise ValueError(
                        tr("{text} is not a valid {field}.").format(text=repr(field.text().strip()), field=_name_of(one))
                    ) from None
            if one.is_needed and named.get(one.name) in (None, {}):
                raise ValueError(tr("The {field} is missing.").format(field=_name_of(one)))
        return self._command.call(**named)

    def _make_field(self, one: Parameter, parties: Sequence[tuple[int, str]]) -> QWidget:
        name = _name_of(one)
        if one.kind in (Kind.NODE, Kind.PARTY):
            nodes = chooser(name)
            if not one.is_needed:
                nodes.addItem("–", None)
            for node_id, words in [*parties, *([(CLIENTS, tr("clients"))] if one.kind is Kind.PARTY else [])]:
                nodes.addItem(words, node_id)
            nodes.currentIndexChanged.connect(self.check)
            return nodes
        if one.choices:
            kinds = chooser(name)
            for choice in one.choices:
                kinds.addItem(choice.replace("_", " "), choice)
            kinds.currentIndexChanged.connect(self.check)
            return kinds
        if one.kind is Kind.FLAG:
            flag = QCheckBox()
            flag.toggled.connect(self.check)
            return flag
        if one.kind is Kind.SETTINGS:
            text = QPlainTextEdit()
            text.setTabChangesFocus(True)
            text.setPlaceholderText(f"{SETTINGS_HINT}\n" + tr("One setting per line. Leave the value empty to restore the default."))
            text.setFixedHeight(text.fontMetrics().lineSpacing() * SETTINGS_LINES + 12)
            text.setAccessibleName(name)
            text.textChanged.connect(self.check)
            return text
        line = QLineEdit()
        line.setMinimumWidth(FIELD_WIDTH)
        line.setAccessibleName(name)
        if not one.is_needed and one.default is not None:
            line.setPlaceholderText(str(one.default))
        line.textChanged.connect(self.check)
        return line


def _name_of(one: Parameter) -> str:
    known = {"node_id": tr("node id"), "rack": tr("rack"), "name": tr("name"), "config": tr("config")}
    return known.get(one.name, one.name.replace("_", " "))


def _settings(text: str) -> dict[str, str | None]:
    settings: dict[str, str | None] = {}
    for line in filter(None, map(str.strip, text.splitlines())):
        key, separator, value = line.partition("=")
        if not separator or not key.strip():
            raise ValueError(tr("{text} does not have the form key=value.").format(text=repr(line)))
        settings[key.strip()] = value.strip() or None
    return settings
