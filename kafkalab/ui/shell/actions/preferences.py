"""The Preferences dialog: language, theme, scale, motion, recording limits and keyboard shortcuts.

Changes are saved immediately, except for the recording limits and the saving of output, which are saved when the dialog closes.
"""

from collections.abc import Mapping

from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QCheckBox, QFormLayout, QKeySequenceEdit, QLineEdit, QPushButton, QSpinBox, QTabWidget, QWidget

from kafkalab.ui.bridge.settings import EDITOR_COMMAND, IDENTIFY_PROCESSES, KEEP_OUTPUT
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import LANGUAGES, SYSTEM, tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.appearance import SCALES
from kafkalab.ui.shell.rewind.past import LENGTH, SIZE, Bound, apply_bounds
from kafkalab.ui.theme.style import CHOICES
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.basic import DOCK_PADDING, Chooser, label, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.form import FormDialog


def _chooser(name: str, choices: Mapping[str, str], chosen: str) -> Chooser:
    chooser = Chooser(name)
    chooser.setFixedWidth(240)
    for value, text in choices.items():
        chooser.addItem(text, value)
    chooser.setCurrentIndex(max(chooser.findData(chosen), 0))
    return chooser


def _is_for_typing(keys: QKeySequence) -> bool:
    """Whether text fields or tables need this key sequence for typing or navigation."""
    *modifiers, key = keys.toString().split("+")
    return not keys.isEmpty() and not {"Ctrl", "Alt", "Meta"} & set(modifiers) and not (key[:1] == "F" and key[1:].isdigit())


class ShortcutEditor(QWidget):
    """A table of all actions, with a field that records a shortcut for the selected action."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._registry = context.registry
        self._shortcuts = context.shortcuts
        columns: list[Column[Action]] = [
            Column(tr("Action"), lambda entry: entry.title, width=330),
            Column(tr("Shortcut", "of the keyboard"), lambda entry: self._registry.keys_of(entry.id), mono=True, width=150),
            Column(tr("Menu"), lambda entry: tr(entry.menu), width=110),
        ]
        self._entries = sorted(
            (action for action in self._registry if action.menu or action.in_palette or action.shortcut),
            key=lambda action: (not self._registry.keys_of(action.id), action.menu),
        )
        self.list = TablePanel(context, "shortcuts", tr("Keyboard shortcuts"), columns, lambda entry: entry.id)
        self.list.current_changed.connect(self._show_current)
        self.keys = QKeySequenceEdit()
        self.keys.setMaximumSequenceLength(1)
        self.keys.setAccessibleName(tr("New shortcut"))
        self.keys.keySequenceChanged.connect(self._check)
        self.list.activated.connect(lambda _: self.keys.setFocus())
        self.assign, self.remove, self.default = (
            QPushButton(text, autoDefault=False) for text in (tr("Assign"), tr("Remove"), tr("Default"))
        )
        self.assign.clicked.connect(lambda: self._assign(self.keys.keySequence()))
        self.remove.clicked.connect(lambda: self._assign(QKeySequence()))
        self.default.clicked.connect(self._propose_default)
        self.note = label("", "muted", wrap=True)
        self.note.setContentsMargins(DOCK_PADDING, 0, DOCK_PADDING, 4)
        row = hbox(margins=(DOCK_PADDING, 0, DOCK_PADDING, 0))
        for widget in (self.keys, self.assign, self.remove, self.default):
            row.addWidget(widget)
        vbox((self.list, 1), row, self.note, on=self, margins=0)
        self.refresh()

    def refresh(self) -> None:
        """Show the current shortcuts."""
        self.list.set_rows(self._entries)
        self._show_current()

    def _show_current(self) -> None:
        entry = self.list.current
        for widget in (self.keys, self.remove, self.default):
            widget.setEnabled(entry is not None)
        self.keys.setKeySequence(QKeySequence() if entry is None else self._registry[entry.id].shortcut())
        self._check()

    def _check(self) -> None:
        entry, keys = self.list.current, self.keys.keySequence()
        is_new = entry is not None and keys != self._registry[entry.id].shortcut()
        text, role = tr("Select an action, press the new shortcut in the field, then click Assign."), "muted"
        if is_new and _is_for_typing(keys):
            text, role = tr("✕ This shortcut would interfere with typing. Add Ctrl or Alt, or use a function key."), "error"
        elif entry is not None and (other := self._shortcuts.holder(keys, entry.id)) is not None:
            text, role = tr("▲ This shortcut is in use and will be removed from “{action}”.").format(action=other.title), "warn"
        self.note.setText(text)
        set_role(self.note, role)
        self.assign.setEnabled(is_new and role != "error")

    def _propose_default(self) -> None:
        if (entry := self.list.current) is not None:
            keys = self._shortcuts.defaults[entry.id]
            self.keys.setKeySequence(keys)
            if self._shortcuts.holder(keys, entry.id) is None:
                self._assign(keys)

    def _assign(self, keys: QKeySequence) -> None:
        if (entry := self.list.current) is not None:
            self._shortcuts.assign(entry.id, keys)
            self.refresh()


class PreferencesDialog(FormDialog):
    """The Preferences dialog, with tabs for appearance, keys and recording. *Restore defaults* affects only the current tab."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context.window, tr("Preferences"))
        self._context = context
        self.resize(650, 480)
        self.shortcuts = ShortcutEditor(context)
        self.tabs = QTabWidget()
        self.tabs.setAccessibleName(tr("Preferences"))
        self.tabs.addTab(self._appearance_page(), tr("Appearance"))
        self.tabs.addTab(self.shortcuts, tr("Keyboard shortcuts"))
        self.recording = self._recording_page()
        self.tabs.addTab(self.recording, tr("Recording"))
        self.body.addWidget(self.tabs)
        self.tabs.setFocus()
        self.restore = self.add_button(tr("Restore defaults"), self._restore_defaults)

    def _appearance_page(self) -> QWidget:
        settings, appearance = self._context.settings, self._context.appearance
        languages = {SYSTEM: tr(CHOICES["system"]), **{code: language.name for code, language in LANGUAGES.items()}}
        self.language = _chooser(tr("Language"), languages, settings.text("language", SYSTEM))
        self.language.currentIndexChanged.connect(lambda: settings.put("language", self.language.currentData()))
        self.scale = _chooser(tr("Scale"), {scale: f"{scale} %" for scale in SCALES}, settings.text("scale", "100", SCALES))
        self.scale.currentIndexChanged.connect(lambda: settings.put("scale", self.scale.currentData()))
        self.theme = _chooser(tr("Theme"), {choice: tr(name) for choice, name in CHOICES.items()}, appearance.choice)
        self.theme.currentIndexChanged.connect(lambda: appearance.choose_theme(self.theme.currentData()))
        self.motion = QCheckBox(tr("Reduce motion"))
        self.motion.setChecked(appearance.reduced_motion)
        self.motion.toggled.connect(appearance.set_reduced_motion)
        self.editor = QLineEdit(settings.text(EDITOR_COMMAND, ""))
        self.editor.setAccessibleName(tr("Editor command"))
        self.editor.setPlaceholderText("code --goto {path}:{line}")
        self.editor.setToolTip(tr("Opens the line of an exception. If it is empty, KafkaLab looks for a known editor."))
        self.editor.textChanged.connect(lambda text: settings.put(EDITOR_COMMAND, text))
        page = QWidget()
        form = QFormLayout(page)
        form.setContentsMargins(DOCK_PADDING, 20, DOCK_PADDING, DOCK_PADDING)
        form.setSpacing(12)
        form.addRow(tr("Theme"), self.theme)
        form.addRow("", self.motion)
        form.addRow(tr("Language"), self.language)
        form.addRow(tr("Scale"), self.scale)
        form.addRow("", label(tr("Language and scale changes take effect after a restart."), "muted", wrap=True))
        form.addRow(tr("Editor command"), self.editor)
        form.addRow(tr("Saved in"), label(settings.path, "muted", selectable=True, wrap=True))
        return page

    def _recording_page(self) -> QWidget:
        page = QWidget()
        form = QFormLayout(page)
        form.setContentsMargins(DOCK_PADDING, 20, DOCK_PADDING, DOCK_PADDING)
        form.setSpacing(12)
        self.bounds: dict[Bound, QSpinBox] = {}
        for bound, title in ((LENGTH, tr("Minutes to keep")), (SIZE, tr("Memory limit (MB)"))):
            field = self.bounds[bound] = QSpinBox(minimum=bound.low, maximum=bound.high, value=bound.read(self._context.settings))
            field.setFixedWidth(120)
            field.setAccessibleName(title)
            form.addRow(title, field)
        # Apply the limits only when the dialog closes. Otherwise, typing "60" would briefly set a limit to 6, which would discard part of
        # the recording.
        self.finished.connect(self._save_limits)
        text = tr(
            "Cluster activity is recorded continuously. When either limit is reached, the oldest data is discarded. Captured requests"
            " have a separate limit."
        )
        form.addRow(label(text, "muted", wrap=True))
        self.identify = QCheckBox(tr("Identify applications by process name"))
        self.identify.setChecked(self._context.settings.flag(IDENTIFY_PROCESSES, True))
        self.identify.toggled.connect(lambda is_on: self._context.settings.put(IDENTIFY_PROCESSES, is_on))
        form.addRow(self.identify)
        text = tr(
            "KafkaLab looks up the local process that opened each connection and stores only its name and PID. If this option is off,"
            " applications are named after their client IDs. Changes take effect the next time you open a cluster."
        )
        form.addRow(label(text, "muted", wrap=True))
        self.keep_output = QCheckBox(tr("Save the output of programs"))
        self.keep_output.setChecked(self._context.settings.flag(KEEP_OUTPUT, True))
        self.finished.connect(self._save_output_choice)
        form.addRow(self.keep_output)
        text = tr(
            "The output of a project's services and of commands that you run here is saved beside the cluster's data, up to 10 MB each. If"
            " you turn this off, the saved output of all clusters is deleted when you close this dialog."
        )
        form.addRow(label(text, "muted", wrap=True))
        return page

    def _save_output_choice(self) -> None:
        if self.keep_output.isChecked() != self._context.settings.flag(KEEP_OUTPUT, True):
            self._context.settings.put(KEEP_OUTPUT, self.keep_output.isChecked())
            self._context.services.launcher.output_preference_changed.emit()

    def _save_limits(self) -> None:
        for bound, field in self.bounds.items():
            # A default that is stored would not follow a later version's.
            if field.value() != bound.read(self._context.settings):
                self._context.settings.put(bound.key, field.value())
        apply_bounds(self._context)

    def _restore_defaults(self) -> None:
        if self.tabs.currentWidget() is self.recording:
            for bound, field in self.bounds.items():
                field.setValue(bound.default)
            self.identify.setChecked(True)
            self.keep_output.setChecked(True)
            return
        if self.tabs.currentWidget() is self.shortcuts:
            self._context.shortcuts.reset()
            self.shortcuts.refresh()
            return
        for chooser, default in ((self.language, SYSTEM), (self.theme, "system"), (self.scale, "100")):
            chooser.setCurrentIndex(chooser.findData(default))
        self.motion.setChecked(False)
        self.editor.clear()
