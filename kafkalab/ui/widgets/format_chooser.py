"""A combo box for selecting the format of record keys or values."""

from pathlib import Path
from typing import Final

from PySide6.QtCore import Signal

from kafkalab.records.formats import FormatChoice, FormatKind, automatic
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.format_store import FormatStore

_PLAIN: Final = {
    FormatKind.AUTO: translatable("Automatic"),
    FormatKind.TEXT: translatable("Text"),
    FormatKind.JSON: "JSON",
    FormatKind.INT16: "int16",
    FormatKind.INT32: "int32",
    FormatKind.INT64: "int64",
    FormatKind.HEX: translatable("Hex"),
    FormatKind.MESSAGE_PACK: "MessagePack",
    FormatKind.PROTOBUF_FIELDS: translatable("Protobuf without schema"),
    FormatKind.AVRO_CONTAINER: translatable("Avro container"),
    FormatKind.WINDOW_KEY: translatable("Streams window key"),
    FormatKind.SESSION_KEY: translatable("Streams session key"),
    FormatKind.WINDOW_STORE_KEY: translatable("Streams window store key"),
    FormatKind.SUPPRESSION_BUFFER: translatable("Streams suppression buffer"),
}
ASK_FILE: Final = "ask-file"
ASK_REGISTRY: Final = "ask-registry"


class FormatChooser(Chooser):
    """A combo box that shows the saved format of a topic's keys or values. It prompts for a schema if the format needs one.

    If ``for_writing`` is set, the combo box ignores format changes made elsewhere, and saves only schema-based formats. This way, writing a
    single record as hex does not switch the whole topic's display to hex.
    """

    chosen = Signal()
    """Emitted when the user selects a format, either in this combo box or in another one for the same topic."""

    def __init__(self, store: FormatStore, part: str, *, for_writing: bool = False) -> None:
        super().__init__(tr("Key format") if part == "key" else tr("Value format"))
        self._store = store
        self._part = part
        self._for_writing = for_writing
        self._topic = ""
        self.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMaxVisibleItems(20)
        self.set_choice(FormatChoice())
        self.activated.connect(self._activate)
        store.changed.connect(self._sync_with_store)

    def choice(self) -> FormatChoice:
        return self._choice

    def set_topic(self, topic: str, *, keep_choice: bool = False) -> None:
        """Switch to a topic without emitting a signal."""
        self._topic = topic
        if not keep_choice:
            self.set_choice(self._store.choice(topic, self._part))

    def set_choice(self, choice: FormatChoice) -> None:
        """Display a format choice without saving it or emitting a signal."""
        if not self._is_available(choice.kind):
            choice = FormatChoice(FormatKind.TEXT if choice.kind is FormatKind.AUTO else FormatKind.HEX)
        self._choice = choice
        self.clear()
        for kind, title in _PLAIN.items():
            if self._is_available(kind):
                self.addItem(tr(title), kind.value)
        if choice.kind not in _PLAIN:
            self.addItem(self._schema_title(choice), choice.kind.value)
        self.insertSeparator(self.count())
        self.addItem(tr("Schema file…"), ASK_FILE)
        self.addItem(tr("Schema registry…"), ASK_REGISTRY)
        self.setCurrentIndex(self.findData(choice.kind.value))
        source = choice.registry.url if choice.registry else choice.schema_file
        self.setToolTip(visible_lines("\n".join(filter(None, (self.accessibleName(), source, choice.subject, choice.message)))))

    def choose(self, choice: FormatChoice) -> None:
        """Apply a choice as if the user had selected it."""
        self.set_choice(choice)
        if not self._for_writing or choice.kind not in _PLAIN:
            self._store.remember(self._topic, self._part, choice)
        self.chosen.emit()

    def showPopup(self) -> None:
        self.view().setMinimumWidth(self.view().sizeHintForColumn(0) + 24)
        super().showPopup()

    def _is_available(self, kind: FormatKind) -> bool:
        if kind.is_streams and (kind is FormatKind.SUPPRESSION_BUFFER) != (self._part == "value"):
            return False
        return not self._for_writing or not (kind is FormatKind.AUTO or kind.is_read_only)

    def _schema_title(self, choice: FormatChoice) -> str:
        if choice.kind.needs_file:
            return choice.message.rpartition(".")[2] or Path(choice.schema_file).name
        if choice.schema_id is not None:
            return tr("Schema #{id}").format(id=choice.schema_id)
        return choice.subject if self._for_writing and choice.subject else tr("Registry")

    def _sync_with_store(self) -> None:
        if not self._for_writing and self._store.choice(self._topic, self._part) != self._choice:
            self.set_topic(self._topic)
            self.chosen.emit()

    def _activate(self, index: int) -> None:
        entry = self.itemData(index)
        if entry in (ASK_FILE, ASK_REGISTRY):
            from kafkalab.ui.widgets.schema_dialogs import RegistryDialog, SchemaFileDialog

            self.setCurrentIndex(self.findData(self._choice.kind.value))
            dialog = (
                SchemaFileDialog(self.window(), self._store, self._choice)
                if entry == ASK_FILE
                else RegistryDialog(self.window(), self._store, self._choice, f"{self._topic}-{self._part}", self._for_writing)
            )
            dialog.succeeded.connect(self.choose)
            dialog.open()
        elif entry != self._choice.kind:
            self.choose(
                automatic(self._store.registry, self._topic, self._part) if entry == FormatKind.AUTO else FormatChoice(FormatKind(entry))
            )
