"""The input field for one connector config, with its documentation or error below it."""

import re
from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from kafkalab.common.passwords import MASK
from kafkalab.lab.connect.masking import masked_value, unmasked
from kafkalab.lab.connect.rest import SettingDefinition
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import visible, visible_lines
from kafkalab.ui.widgets.basic import Chooser, ElidedLabel, completer, label, set_role
from kafkalab.ui.widgets.boxes import vbox

TEXT_LENGTH_MAX: Final = 600
VALUE_LENGTH_MAX: Final = 1 << 20
_MARKUP: Final = re.compile(r"</?(?:code|p|b|i|ul|ol|li|br|a|pre)\b[^>]*>")
"""Matches the HTML tags that occur in Kafka's config documentation."""


class SettingField(QWidget):
    """The input field for one connector config. If the user does not edit the value, the original value is sent back to the worker. A
    stored password is never loaded into the widget.
    """

    left = Signal()
    """Emitted when the user finishes editing the field."""

    def __init__(self, definition: SettingDefinition, value: str | None, recommended: Sequence[str], *, is_password: bool) -> None:
        super().__init__()
        self._definition, self._original, self._is_password = definition, value, is_password
        is_needed = definition.required and not definition.default_value
        self._is_prominent = is_needed or definition.importance == "HIGH" or value is not None
        self.title = label(short_name(definition.name, 40) + " *" * is_needed)
        shown = masked_value(value or "", is_password=is_password)
        self.input: Chooser | QLineEdit
        if definition.type == "BOOLEAN":
            self.input = Chooser(definition.name)
            self.input.addItem(tr("default: {value}").format(value=definition.default_value) if definition.default_value else "", "")
            for choice in filter(None, dict.fromkeys(("true", "false", shown))):
                self.input.addItem(choice, choice)
            self.input.setCurrentIndex(self.input.findData(shown))
            self.input.currentIndexChanged.connect(lambda: self.left.emit())
        else:
            self.input = QLineEdit(
                maxLength=VALUE_LENGTH_MAX, placeholderText="" if is_password else visible(definition.default_value or "")
            )
            self.input.setText(shown)
            self.input.setCursorPosition(0)
            self.input.setAccessibleName(definition.name)
            self.input.setEchoMode(QLineEdit.EchoMode.Password if is_password else QLineEdit.EchoMode.Normal)
            self.input.editingFinished.connect(self.left)
            if recommended:
                self.input.setCompleter(completer(recommended, self))
        self._untouched = self._text()
        self.title.setBuddy(self.input)
        documentation = " ".join(_MARKUP.sub("", (definition.documentation or "")[: 2 * TEXT_LENGTH_MAX]).split())
        self.input.setToolTip(visible_lines("\n".join(re.findall(r"\S.{0,100}(?=\s|$)", documentation))))
        self.error, explanation = label("", "error", wrap=True), ElidedLabel(documentation, "muted")
        self.error.setMinimumWidth(1)
        vbox(self.input, self.error, explanation, on=self, margins=0, spacing=2)
        self.error.hide()
        explanation.setVisible(bool(documentation))

    @property
    def matters(self) -> bool:
        """Whether the field is visible when *All configs* is unchecked. Once shown, a field stays visible so that the layout does not
        shift.
        """
        self._is_prominent |= bool(self.error.text()) or self._text() != self._untouched
        return self._is_prominent

    def _text(self) -> str:
        return str(self.input.currentData()) if isinstance(self.input, Chooser) else self.input.text()

    def value(self) -> str | None:
        """Return the entered value, or None to use the default. Raises ValueError if the text still contains part of a masked secret."""
        if (text := self._text()) == self._untouched:
            return self._original
        value = text if self._is_password else unmasked(text, self._original or "")
        if MASK[0] in value and MASK in self._untouched:
            raise ValueError(tr("Re-enter the full password for {name}.").format(name=self._definition.name))
        return value or None

    def show_error(self, text: str) -> None:
        """Show the plugin's validation error. Pass an empty string to clear it."""
        self.error.setText(text and f"✕ {text[:TEXT_LENGTH_MAX]}")
        self.error.setVisible(bool(text))
        set_role(self.input, "invalid" if text else "")
