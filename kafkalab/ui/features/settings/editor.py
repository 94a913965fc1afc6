"""A reusable config editor. It has a table of configs and an input field for the selected config. A second table appears next to or below
them.
"""

from functools import partial
from typing import ClassVar, Final

from PySide6.QtCore import QModelIndex, QStringListModel, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QPushButton, QSplitter, QWidget

from kafkalab.client import tool_lines
from kafkalab.client.configs import Setting
from kafkalab.engine.common.config.definition import ConfigSource
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.features.settings.questions import alteration, confirm_settings, describe, loss_by, push_undo
from kafkalab.ui.features.settings.values import choices_of, exact_words, read_value, show_value
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.changes.parts import PlainTable, StatusLine, ToolLine, padded_row, stage_column, text_field
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.widgets.basic import completer, label, set_role

ASK_INTERVAL_S: Final = 5.0
STACKED_FROM: Final = 420
"""The minimum height that the editor needs to stack the two tables vertically."""
_SOURCES: Final[dict[int, str]] = {
    ConfigSource.TOPIC_CONFIG: translatable("this topic"),
    ConfigSource.DYNAMIC_BROKER_CONFIG: translatable("one broker"),
    ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG: translatable("all brokers"),
    ConfigSource.STATIC_BROKER_CONFIG: translatable("static config"),
    ConfigSource.DEFAULT_CONFIG: translatable("Kafka's default"),
}
_SETTINGS: Final[tuple[Column[Setting], ...]] = (
    Column(translatable("Config"), lambda row: row.name, name=True, detail=lambda row: tr(row.documentation), width=170),
    Column(translatable("Value"), lambda row: show_value(row.name, row.value), detail=lambda row: row.value or "", term="", width=120),
    Column(translatable("Default"), lambda row: show_value(row.name, row.default), tone=lambda _: Tone.MUTED, width=76),
    Column(
        translatable("Source"),
        lambda row: tr(_SOURCES.get(row.source, "")),
        tone=lambda row: Tone.MUTED if row.own_value is None else Tone.ACCENT,
        detail=lambda row: row.origin,
        width=104,
    ),
    Column(translatable("Description"), lambda row: tr(row.documentation), tone=lambda _: Tone.MUTED, is_optional=True),
)


class SettingsEditor(StageView):
    """The config editor. Pending edits are stored for each topic and config, and take effect only when the user clicks *Apply*."""

    PARTS = (Part.TOPICS, Part.RATES)
    FIRST: ClassVar[tuple[str, ...]]
    """The configs to show at the top of the table."""

    def __init__(self, context: WindowContext, second: QWidget) -> None:
        super().__init__()
        self._context = context
        self._topic: str | None = ""
        """The topic being edited. None means the cluster-wide broker configs, and an empty string means that no topic is selected."""
        self._name = self.FIRST[0]
        self._settings: dict[str, Setting] = {}
        self._drafts: dict[tuple[str | None, str], str] = {}
        self._refusal = self._load_failure = ""
        self._is_applying = False
        self._second = second
        self._query = Query(context, self, self._not_loaded)

        self._title = label("", "strong")
        self.field = text_field(tr("Value"), width=150)
        self._choices = QStringListModel(self)
        self.field.setCompleter(completer(self._choices, self))
        self.setFocusProxy(self.field)
        self.validity, self.note = StatusLine(), StatusLine()
        self.apply_button, self.default_button = QPushButton(tr("Apply")), QPushButton(tr("Use default"))
        self.table = PlainTable(tr("Configs"), _SETTINGS, lambda row: row.name)
        self.tool_line = ToolLine(context)
        self._split = QSplitter()
        self._split.addWidget(self.table)
        self._split.addWidget(second)
        self._split.setSizes([1030, 970])
        search = self.table.make_filter_field()
        search.setFixedWidth(140)
        column = stage_column(self)
        column.addLayout(
            padded_row(self._title, self.field, self.apply_button, self.default_button, self.validity, search, grows=self.validity)
        )
        column.addLayout(padded_row(self.note))
        column.addWidget(self._split, 1)
        column.addLayout(padded_row(self.tool_line))

        self.field.textEdited.connect(self._edited)
        self.field.returnPressed.connect(self.apply_button.click)
        self.apply_button.clicked.connect(lambda: self._apply(self._typed_value()))
        self.default_button.clicked.connect(lambda: self._apply(None))
        self.table.selectionModel().currentRowChanged.connect(self._chosen)
        self.table.clicked.connect(self._edit)
        self.table.activated.connect(self._edit)
        context.selection.changed.connect(self._refresh_when_seen)
        context.gateway.finished.connect(self._reload)

    def _subject(self) -> str | None:
        """The topic whose configs to show, or None for the cluster-wide configs."""
        raise NotImplementedError

    def _preview(self, value: str | None) -> str:
        """Preview a new value for the selected config. If the value would cause data loss, return a description of what would be lost."""
        return "" if value is None else loss_by(self._context, self._topic, self._settings, {self._name: value})

    def _arrange(self, *, is_stacked: bool) -> None:
        self._split.setOrientation(Qt.Orientation.Vertical if is_stacked else Qt.Orientation.Horizontal)
        self.table.show_optional_columns(lambda _: is_stacked)

    def refresh(self) -> None:
        """Switch to the selected topic, and load any changes made by other clients."""
        super().refresh()
        if (topic := self._subject()) != self._topic:
            self._topic, self._refusal = topic, ""
            self._query.cancel()
            self._loaded({})
        if topic != "" and self._query.is_due(ASK_INTERVAL_S):
            self._query.ask(partial(describe, topic=topic), self._loaded)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def _lay_out(self) -> None:
        self._arrange(is_stacked=self.height() >= STACKED_FROM or self._second.isHidden())

    def choose_setting(self, name: str) -> None:
        """Select the row for a config. If the configs are still loading, the row is selected when they arrive."""
        self._name = name
        self.table.setCurrentIndex(QModelIndex())
        self._loaded(self._settings)

    def _reload(self) -> None:
        self._query.cancel()
        self._refresh_when_seen()

    def _loaded(self, settings: dict[str, Setting]) -> None:
        self._settings, self._load_failure = settings, ""
        self.table.source.set_rows(
            sorted(
                settings.values(), key=lambda config: ((*self.FIRST, config.name).index(config.name), config.own_value is None, config.name)
            )
        )
        names = [row.name for row in self.table.shown.rows]
        if not self.table.currentIndex().isValid() and self._name in names:
            self.table.selectRow(names.index(self._name))
        self._fill()

    def _not_loaded(self, reason: str) -> None:
        self._load_failure = reason
        self._show()

    def _chosen(self, index: QModelIndex) -> None:
        if index.isValid():
            self._name, self._refusal = self.table.shown.rows[index.row()].name, ""
            self._choices.setStringList(choices_of(self._name))
            self._fill()

    def _edit(self) -> None:
        self.field.setFocus()
        self.field.selectAll()

    def _edited(self, text: str) -> None:
        self._drafts[self._topic, self._name], self._refusal = text, ""
        self._show()

    def _fill(self) -> None:
        setting = self._settings.get(self._name)
        text = self._drafts.get((self._topic, self._name), "" if setting is None else show_value(setting.name, setting.value or ""))
        if text != self.field.text():
            self.field.setText(text)
            if self.field.hasFocus():
                self.field.selectAll()
        self._title.setText(self._name)
        self.field.setAccessibleName(self._name)
        self._show()

    def _typed_value(self) -> str:
        return read_value(self._name, self.field.text(), on_zookeeper=self._context.cluster.is_zookeeper_mode)

    def _show(self) -> None:
        """Validate the input and preview its effect."""
        setting = self._settings.get(self._name)
        value, problem = None, ""
        if setting is not None and (self._topic, self._name) in self._drafts:
            try:
                value = self._typed_value()
            except ValueError as e:
                problem = tr_message(str(e))
        is_change = setting is not None and value not in (None, setting.own_value)
        loss = self._preview(value)
        locked = self._context.cluster.why_read_only
        can_change = setting is not None and not (locked or setting.is_read_only or self._is_applying)
        self.apply_button.setEnabled(can_change and is_change)
        self.default_button.setEnabled(can_change and setting is not None and setting.own_value is not None)
        set_role(self.field, "invalid" if problem else "")
        if value is None:
            self.validity.say(tr("all brokers") if self._topic is None else self._topic)
        else:
            self.validity.say(exact_words(self._name, value), "ok")
        if error := problem or self._refusal or self._load_failure:
            self.note.say(error, "error")
        elif is_change and (locked or loss):
            self.note.say(locked or tr("If applied: {effect}").format(effect=loss), "warn")
        else:
            waiting = tr("Select a topic first.") if self._topic == "" else tr("Querying the cluster…")
            self.note.say(tr(setting.documentation) if setting else waiting)
        shown = value if value is not None or setting is None or problem else setting.value
        self.tool_line.show_tool(() if shown is None else tool_lines.alter_setting(self._topic, self._name, shown))

    def _apply(self, value: str | None) -> None:
        topic, setting = self._topic, self._settings[self._name]
        settings, changes = self._settings, {setting.name: value}
        draft = self._drafts.get((topic, setting.name))
        asked = alteration(topic, changes)

        def applied() -> None:
            push_undo(self._context, asked, settings)
            if self._drafts.get((topic, setting.name)) == draft:
                self._drafts.pop((topic, setting.name), None)

        def finished(result: CommandResult) -> None:
            self._is_applying = False
            if result.failure is None:
                applied()
            elif self.isVisible() and (topic, setting.name) == (self._topic, self._name):
                self._refusal = tr_message(result.failure.answer)
            else:
                self._context.tell_failure(result)
            self._show()

        if loss := loss_by(self._context, topic, settings, changes):
            confirm_settings(self._context, asked, loss).accepted.connect(applied)
        else:
            self._is_applying, self._refusal = True, ""
            self._context.gateway.do(asked, finished)
            self._show()
