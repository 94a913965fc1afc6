"""The editor for a record key or value. Loaded content is preserved byte for byte unless the user edits it."""

import re
from collections.abc import Callable
from typing import Final, NamedTuple

from PySide6.QtCore import QMimeData, Signal
from PySide6.QtGui import QTextOption
from PySide6.QtWidgets import QCheckBox, QPlainTextEdit, QWidget

from kafkalab.analysis.schema_ids import SchemaHeader
from kafkalab.records.exact_json import json_beginning
from kafkalab.records.formats import Format, FormatChoice, FormatKind, decode_or_guess, open_format
from kafkalab.records.formats.frames import has_schema_id
from kafkalab.records.formats.plain import HEX
from kafkalab.records.writing.conventions import TopicSchema
from kafkalab.records.writing.drafts import Content, Typed
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.widgets.basic import LinkLabel, label, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.form import LatestCheck, reason_of
from kafkalab.ui.widgets.format_chooser import FormatChooser
from kafkalab.ui.widgets.format_store import FormatStore

EDITED_LENGTH_MAX: Final = 200_000
"""The maximum length of editable text. Qt lays out each line as a whole, so longer text would stall the UI."""
PASTED_LENGTH_MAX: Final = 1_100_000
"""The maximum length of pasted text, which is slightly more than the default max.message.bytes."""
_CHANGED_BY_QT: Final = re.compile("[\r\u2029\ufdd0\ufdd1\ufeff]")
_WITHOUT_SCHEMA: Final = {
    "key": translatable("The keys in {topic} have a schema. Its consumers may fail to deserialize a key in this format."),
    "value": translatable("The values in {topic} have a schema. Its consumers may fail to deserialize a value in this format."),
}


def _writes_schema_id(choice: FormatChoice) -> bool:
    """Whether a format writes a schema id. Hex counts too, because the user can type one."""
    return choice.kind in (FormatKind.REGISTRY, FormatKind.HEX) or bool(choice.schema_id or choice.prefix or choice.header_schema_id)


class _Loaded(NamedTuple):
    content: bytes
    shown: Typed
    line_break: str = "\n"
    problem: str = ""


def _for_editing(content: bytes, choice: FormatChoice, header: SchemaHeader | None) -> _Loaded:
    if len(content) <= EDITED_LENGTH_MAX:
        decoded = decode_or_guess(open_format(choice), content, header)
        text, kind = decoded.text, decoded.choice.kind
        # Indent only text that was decoded from a binary format. If the payload itself is JSON, indenting would change it.
        if (kind.needs_file or kind is FormatKind.REGISTRY) and not content.endswith(text.encode()):
            text = json_beginning(decoded.data, EDITED_LENGTH_MAX + 1, indent=2)
        line_break = "\r\n" if 0 < text.count("\r\n") == text.count("\n") else "\n"
        shown = Typed(text.replace(line_break, "\n"), decoded.choice)
        # Show the content as hex if the decoded text would not convert back to the same bytes. One example is Protobuf data without a
        # schema.
        if kind is FormatKind.HEX or decoded.is_lossy or _CHANGED_BY_QT.search(shown.text):
            shown = Typed(HEX.decode(content).text, HEX.choice)
        if len(shown.text) <= EDITED_LENGTH_MAX:
            return _Loaded(content, shown, line_break, decoded.problem)
    return _Loaded(content, Typed(""))


class _TextEdit(QPlainTextEdit):
    paste_refused = Signal()

    def __init__(self) -> None:
        super().__init__(tabChangesFocus=True)
        # Wrap at any character. Wrapping at word boundaries would take seconds per keystroke on a long line without spaces, such as base64
        # data.
        self.setWordWrapMode(QTextOption.WrapMode.WrapAnywhere)

    def insertFromMimeData(self, source: QMimeData) -> None:
        if len(source.text()) > PASTED_LENGTH_MAX:
            self.paste_refused.emit()
        else:
            super().insertFromMimeData(source)


class ContentEditor(QWidget):
    """An editor for a record's key or value. It validates the text in the background, and shows either the encoded size or a validation
    error.
    """

    changed = Signal()
    preselected = Signal()
    """Emitted when the editor has switched to the topic's format by itself."""

    def __init__(self, store: FormatStore, part: str, *, is_template: bool) -> None:
        super().__init__()
        title = tr("Key") if part == "key" else tr("Value")
        self._is_template = is_template
        self._part, self._topic = part, ""
        self._schema: TopicSchema | None = None
        self._is_format_chosen = False
        self._is_preselected = False
        self._loaded: _Loaded | None = None
        self._loading: bytes | None = None
        self._header: SchemaHeader | None = None
        self._jobs = store.jobs
        self._check = LatestCheck(self, store.jobs, self._run_check)
        self._null_note = (
            tr("No key") if part == "key" else tr("A null value is a tombstone. Compaction deletes the records with this key.")
        )
        self.format = FormatChooser(store, part, for_writing=True)
        self.format.setFixedWidth(160)
        self.format.chosen.connect(self._change_format)
        self.null = QCheckBox("null")
        self.null.setAccessibleName(f"{title}: null")
        self.null.toggled.connect(self._edited)
        self.text = _TextEdit()
        self.text.paste_refused.connect(self._reject_paste)
        self.text.setAccessibleName(title)
        self.text.setProperty("face", "mono")
        self.text.textChanged.connect(self._typed)
        self.example_of: Callable[[Format], str] = lambda chosen: chosen.example()
        self.example_button = LinkLabel(tr("Insert example"))
        self.example_button.setAutoDefault(False)
        self.example_button.clicked.connect(self.insert_example)
        self.note = label("", "muted", wrap=True)
        self.problem = label("", "error", wrap=True)
        head = hbox(spacing=12)
        for widget in (label(title, "strong"), self.note, self.example_button, self.null, self.format):
            head.addWidget(widget, int(widget is self.note))
        vbox(head, (self.text, 1), self.problem, on=self, margins=0, spacing=4)
        self.problem.hide()
        self._edited()

    def content(self) -> Content:
        if self._loading is not None or self.null.isChecked():
            return self._loading
        typed, loaded = self._as_typed(), self._loaded
        if loaded is None:
            return typed
        is_too_large = bool(loaded.content) and not loaded.shown.text
        if typed == loaded.shown or (is_too_large and not typed.text):
            return loaded.content
        return typed._replace(text=typed.text.replace("\n", loaded.line_break))

    def set_topic(self, topic: str) -> None:
        """Switch to the topic's format, unless the editor already has content in another format."""
        has_content = isinstance(self.content(), bytes) or not self.text.document().isEmpty()
        if topic != self._topic:
            # A preselected schema belongs to the previous topic.
            has_content, self._schema, self._is_preselected = has_content and not self._is_preselected, None, False
        self._topic = topic
        self.format.set_topic(topic, keep_choice=has_content or self._is_preselected)
        self._is_format_chosen &= has_content
        self._edited()

    def set_schema(self, schema: TopicSchema | None) -> None:
        """Preselect the topic's schema, and warn about content that does not have it."""
        self._schema = schema
        if schema and schema.choice:
            self.preselect(schema.choice)
        self._check.soon()

    def preselect(self, choice: FormatChoice) -> None:
        """Switch to the topic's format, unless the current one has a schema, was chosen by the user or belongs to a loaded record."""
        is_open = not (self._is_format_chosen or self._loaded or self._loading is not None)
        if is_open and choice != self.format.choice() and not _writes_schema_id(self.format.choice()):
            self.format.set_choice(choice)
            self._is_preselected = True
            self.preselected.emit()
            self._edited()

    def lacks_schema_id(self) -> bool:
        """Whether the content would be written without a schema id."""
        if isinstance(content := self.content(), bytes):
            return self._header is None and not has_schema_id(content, (), self._part)
        return content is not None and not _writes_schema_id(content.choice)

    def load(self, content: bytes | None, choice: FormatChoice, header: SchemaHeader | None = None) -> None:
        self._loading, self._header = content, header
        self.null.setChecked(content is None)
        if content is not None:
            self._allow_editing(False)
            self._jobs.start(lambda job: _for_editing(content, choice, header), owner=self, on_result=self._show)

    def insert_example(self) -> None:
        def insert(example: str) -> None:
            if self._as_typed() == typed:
                # Select the old text and overwrite it, instead of calling setPlainText, so that the user can undo the change.
                self.text.selectAll()
                self.text.insertPlainText(example)

        typed = self._as_typed()
        self._jobs.start(lambda job: self.example_of(open_format(typed.choice)), owner=self, on_result=insert, on_error=self._show_failure)

    def _as_typed(self) -> Typed:
        # Use toRawText, because toPlainText would convert non-breaking spaces to ordinary spaces.
        return Typed(self.text.document().toRawText().replace("\u2029", "\n"), self.format.choice())

    def _allow_editing(self, is_allowed: bool) -> None:
        self.text.setReadOnly(not is_allowed)
        self.null.setEnabled(is_allowed)
        self.format.setEnabled(is_allowed)

    def _show(self, loaded: _Loaded) -> None:
        self.format.set_choice(loaded.shown.choice)
        self.text.setPlainText(loaded.shown.text)
        self._loaded, self._loading = loaded._replace(shown=self._as_typed()), None
        if loaded.content and not loaded.shown.text:
            self.text.setPlaceholderText(tr("The content is too large to edit here. It is sent unchanged unless you type a replacement."))
        self._allow_editing(True)
        self._edited()
        self._run_check()

    def _change_format(self) -> None:
        self._is_format_chosen, self._is_preselected = True, False
        loaded, typed = self._loaded, self._as_typed()
        # Switching to or from hex shows the same bytes in a different form. Switching between other formats keeps the text and re-encodes
        # it.
        if loaded and typed.text == loaded.shown.text and FormatKind.HEX in (typed.choice.kind, loaded.shown.choice.kind):
            self.load(None if self.null.isChecked() else loaded.content, typed.choice, self._header)
        self._edited()

    def _typed(self) -> None:
        self.null.setChecked(False)
        self._edited()

    def _edited(self) -> None:
        self.example_button.setVisible(self.format.choice().may_block)
        self._check.soon()
        self.changed.emit()

    def _run_check(self) -> None:
        def size_of(job: Job) -> int:
            assert isinstance(content, Typed)
            return len(open_format(content.choice).encode(content.text))

        content = self.content()
        warning = tr_message(self._loaded.problem) if self._loaded else ""
        if self._schema is not None and self.lacks_schema_id():
            warning = tr(_WITHOUT_SCHEMA[self._part]).format(topic=self._topic)
        if content is None:
            self._tell(self._null_note)
        elif isinstance(content, bytes):
            self._tell(tr("{size}, unchanged").format(size=format_bytes(len(content))), warning)
        elif self._is_template:
            self._tell("", warning)
        elif not content.text:
            self._tell(tr("Empty (not null)"), warning)
        else:
            self._check.run(size_of, lambda size: self._tell(format_bytes(size), warning), self._show_failure)

    def _reject_paste(self) -> None:
        self._check.cancel()
        self._tell(self.note.text(), tr("The text is too large to paste. Save it to a file and import the file."), "error")

    def _show_failure(self, error: Exception) -> None:
        self._tell("", reason_of(error), "error")

    def _tell(self, note: str, problem: str = "", role: str = "warn") -> None:
        self.note.setText(note)
        self.problem.setText(problem)
        self.problem.setVisible(bool(problem))
        set_role(self.problem, role)
        self.text.setAccessibleDescription(problem or note)
