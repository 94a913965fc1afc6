"""A generic command dialog, which generates an input field for each of the command's arguments."""

from collections.abc import Mapping
from typing import Any, Final

from PySide6.QtWidgets import QCheckBox, QComboBox, QLineEdit, QPlainTextEdit, QWidget

from kafkalab.ui.bridge.calls import Call, Command, Kind, Parameter, party
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.changes.parts import chooser, text_field
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order

SETTINGS_LINES: Final = 4
SETTINGS_EXAMPLES: Final = {
    "alter_topic": "retention.ms=60000",
    "alter_brokers": "log.retention.ms=60000",
    "start_streams_demo": "commit.interval.ms=1000",
}
"""An example line, by the command's name."""


class AnyCommandDialog(ChangeDialog):
    """Prompts for a command's arguments. If a field is left empty, the argument's default value is used.

    :param given: initial values by argument name.
    """

    def __init__(self, context: WindowContext, command: Command, given: Mapping[str, Any]) -> None:
        title = tr_message(command.title)
        super().__init__(context, title, title, tr(command.marks.tip))
        self._command = command
        self._fields: dict[str, QWidget] = {}
        for parameter in command.parameters:
            if parameter.name != "timeout":
                field = self._fields[parameter.name] = self._make_field(parameter)
                name = _name_of(parameter)
                if parameter.name in given:
                    self.set_value(parameter.name, given[parameter.name])
                self.add_field(name[0].upper() + name[1:], field)
        if unfilled := [field for name, field in self._fields.items() if name not in given]:
            unfilled[0].setFocus()

    def set_value(self, name: str, value: Any) -> None:
        """Set the value of the named field."""
        field = self._fields[name]
        if isinstance(field, QComboBox):
            field.setCurrentIndex(field.findData(value))
        elif isinstance(field, QCheckBox):
            field.setChecked(bool(value))
        elif isinstance(field, QPlainTextEdit):
            field.setPlainText(str(value))
        elif isinstance(field, QLineEdit):
            field.setText(str(value))

    def is_untouched(self) -> bool:
        """Whether the form has not been edited yet."""
        edits = [field for field in self._fields.values() if isinstance(field, QLineEdit)]
        texts = [field for field in self._fields.values() if isinstance(field, QPlainTextEdit)]
        return not any(field.isModified() for field in edits) and not any(field.document().isModified() for field in texts)

    def needs_consent(self) -> bool:
        """Leave the question to the command's own confirmation, which follows this dialog."""
        return False

    def send(self, asked: Call) -> None:
        send = super().send
        # The user may close this dialog while the confirmation prompt is still being prepared, so both callbacks check that the dialog is
        # open.
        order = Order(asked, lambda: send(asked) if self._is_open else None, lambda: self.accept() if self._is_open else None)
        self._context.questions.execute(order)

    def read(self) -> Call:
        named: dict[str, Any] = {}
        for parameter in self._command.parameters:
            field = self._fields.get(parameter.name)
            if isinstance(field, QComboBox):
                chosen = field.currentData()
                if chosen is not None:
                    named[parameter.name] = party(chosen) if parameter.kind is Kind.PARTY else chosen
            elif isinstance(field, QCheckBox):
                if field.isChecked():
                    named[parameter.name] = True
            elif isinstance(field, QPlainTextEdit):
                named[parameter.name] = _settings(field.toPlainText())
            elif isinstance(field, QLineEdit) and field.text().strip():
                try:
                    named[parameter.name] = parameter.read(field.text().strip())
                except ValueError:
                    raise ValueError(
                        tr("{text} is not a valid {field}.").format(text=repr(field.text().strip()), field=_name_of(parameter))
                    ) from None
            if parameter.is_needed and named.get(parameter.name) in (None, {}):
                raise ValueError(tr("The {field} is missing.").format(field=_name_of(parameter)))
        return self._command.call(**named)

    def _make_field(self, parameter: Parameter) -> QWidget:
        name = _name_of(parameter)
        if parameter.kind in (Kind.NODE, Kind.PARTY):
            nodes = chooser(name)
            if not parameter.is_needed:
                nodes.addItem("–", None)
            for node in sorted(self._context.cluster.nodes.values(), key=lambda node: (not node.is_controller, node.node_id)):
                nodes.addItem(node.name, node.node_id)
            if parameter.kind is Kind.PARTY:
                nodes.addItem(tr("clients"), CLIENTS)
            return nodes
        if parameter.choices:
            kinds = chooser(name)
            if parameter.default is None:
                kinds.addItem("–", None)
            for choice in parameter.choices:
                kinds.addItem(choice.replace("_", " "), choice)
            return kinds
        if parameter.kind is Kind.FLAG:
            return QCheckBox()
        if parameter.kind is Kind.SETTINGS:
            text = QPlainTextEdit()
            text.setTabChangesFocus(True)
            example = SETTINGS_EXAMPLES.get(self._command.name, "name=value")
            text.setPlaceholderText(f"{example}\n" + tr("One config per line. Leave the value empty to restore the default."))
            text.setFixedHeight(text.fontMetrics().lineSpacing() * SETTINGS_LINES + 12)
            text.setAccessibleName(name)
            return text
        return text_field(name, "" if parameter.is_needed or parameter.default is None else str(parameter.default))


def _name_of(parameter: Parameter) -> str:
    known = {
        "node_id": tr("node id"),
        "rack": tr("rack"),
        "name": tr("name"),
        "config": tr("config"),
        "rule_id": tr("rule id"),
        "request_id": tr("request id"),
        "transactional_id": tr("transactional id"),
        "from_nodes": tr("sent by cluster nodes"),
        "delay_ms": tr("delay in ms"),
        "throttle_ms": tr("throttle time in ms"),
        "after_work": tr("after handling the request"),
        "demo": tr("demo"),
        "program": tr("process name"),
        "kafka_home": tr("Kafka installation"),
        "download": tr("download missing JARs"),
    }
    return known.get(parameter.name, parameter.name.replace("_", " "))


def _settings(text: str) -> dict[str, str | None]:
    settings: dict[str, str | None] = {}
    for line in filter(None, map(str.strip, text.splitlines())):
        key, separator, value = line.partition("=")
        if not separator or not key.strip():
            raise ValueError(tr("{text} is not in key=value format.").format(text=repr(line)))
        settings[key.strip()] = value.strip() or None
    return settings
