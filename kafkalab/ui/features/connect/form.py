"""The connector form and the confirmation dialog for destructive changes. The form is built from the plugin's config definitions and
validation results.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtWidgets import QCheckBox, QFormLayout, QLineEdit, QPushButton, QWidget

from kafkalab.cluster.java.rest import check_connector_name
from kafkalab.lab.connect.connectors import Connector
from kafkalab.lab.connect.masking import PLUGIN_SETTING, PasswordMasker
from kafkalab.lab.connect.rest import ConnectorPlugin, SettingDefinition, ValidatedSetting, WorkerApi
from kafkalab.lab.connect.watcher import ConnectState
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.connect.setting_field import SettingField
from kafkalab.ui.features.connect.watch import ConnectWatch
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.boxes import STRETCH, hbox, scroll_area, vbox
from kafkalab.ui.widgets.form import FormDialog, LatestCheck, reason_of

FILE_SOURCE, FILE_SINK = (f"org.apache.kafka.connect.file.FileStream{kind}Connector" for kind in ("Source", "Sink"))
EXAMPLE_TOPIC: Final = "connect-test"
EXAMPLE_LINES: Final = "Each line of this file becomes a record.\nAppend a line, and the connector sends it.\n"


def _state_of(watch: ConnectWatch, group_id: str) -> ConnectState:
    """Look up the current state of a Connect worker group. The group's workers may change while a dialog is open."""
    return watch.states.get(group_id) or ConnectState(group_id)


class WorkerQuestion(FormDialog):
    """A dialog that asks the user to confirm a destructive change to a connector. It stays open until the Connect worker responds."""

    def __init__(self, context: WindowContext, watch: ConnectWatch, verb: str, note: str, work: Callable[[WorkerApi], object]) -> None:
        super().__init__(context.window, verb, verb, note)
        assert watch.state is not None
        self._jobs, self._work, self._state = context.jobs, work, partial(_state_of, watch, watch.state.group_id)
        self.submit_button.setProperty("role", "danger")
        self.succeeded.connect(watch.hurry)

    def execute(self, asked: None) -> None:
        state = self._state()
        self.start(self._jobs, lambda _: state.call(self._work), tr("Changing the connector…"))


class ConnectorDialog(FormDialog):
    """The dialog for editing a connector.

    Configs are validated when a field loses focus rather than on each keystroke, because validation may cause the connector plugin to log
    in to the configured host.
    """

    def __init__(self, context: WindowContext, watch: ConnectWatch, edited: Connector | None) -> None:
        title = tr("New connector") if edited is None else tr("Edit {name}").format(name=edited.name)
        super().__init__(context.window, title, tr("Create") if edited is None else tr("Save"), width=760)
        assert watch.state is not None
        self._context, self._watch, self._edited = context, watch, edited
        self._state = partial(_state_of, watch, watch.state.group_id)
        self._masker = PasswordMasker()
        self._validated: Mapping[str, str] = {}
        self._check = LatestCheck(self, context.jobs, self._validate)
        self.fields: dict[str, SettingField] = {}
        self.plugin = Chooser(tr("Plugin"))
        self.form.addRow(tr("Plugin"), self.plugin)
        self.search = QLineEdit(placeholderText=tr("Find a config, or type a name to add one"))
        self.search.setAccessibleName(tr("Find a config"))
        self.add_own, self.show_all = QPushButton(tr("Add config"), autoDefault=False), QCheckBox(tr("All configs"))
        self.search.textChanged.connect(self._arrange)
        self.show_all.toggled.connect(self._arrange)
        self.add_own.clicked.connect(self._add_custom_field)
        self.rows, sheet = QFormLayout(), QWidget()
        self.rows.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        vbox(self.rows, STRETCH, on=sheet, margins=(0, 6, 8, 0))
        self._scroll = scroll_area(sheet)
        self.body.addLayout(hbox((self.search, 1), self.add_own, self.show_all))
        self.body.addWidget(self._scroll, 1)
        self.resize(760, min(560, context.window.height() - 40))
        self.succeeded.connect(self._show_result)
        self._arrange()
        state = self._state()
        if edited is None:
            self._ask(lambda _: state.call(WorkerApi.plugins), self._show_plugins)
        else:
            self._ask(lambda _: state.call(lambda api: api.settings(edited.name)), self._begin_edit)

    def _ask(self, work: Callable[[Job], object], take: Callable[..., object]) -> None:
        self.say(tr("Contacting the worker…"))
        self.submit_button.setEnabled(bool(self.fields))
        self._check.run(work, take, self.say_failure)

    def say_failure(self, error: Exception) -> None:
        self.say(f"✕ {self._masker.text(reason_of(error))}", "error")

    def ended(self, error: Exception | None) -> None:
        if error is not None:
            self.say_failure(error)
        elif isinstance(self._result, list):
            self._apply_validation(self._result, reveal=True)
        else:
            super().ended(None)

    # --- the plug-in -------------------------------------------------------------------------------

    def _show_plugins(self, plugins: Sequence[ConnectorPlugin]) -> None:
        kinds = {"source": tr("source", "a connector"), "sink": tr("sink")}
        names = {plugin.name: kinds[plugin.type] for plugin in plugins if plugin.type in kinds}
        for name in sorted(names, key=lambda name: (name != FILE_SOURCE, name != FILE_SINK, name.rpartition(".")[2])):
            self.plugin.addItem(f"{name.rpartition('.')[2]} · {names[name]}", name)
        self.plugin.currentIndexChanged.connect(self._begin_new)
        if names:
            self._begin_new()
        else:
            self.say(tr("The worker has no connector plugins. Add a plugin to its plugin.path and restart the worker."), "warn")

    def _begin_new(self) -> None:
        plugin, folder = self.plugin.currentData(), self._example_dir()
        settings = {PLUGIN_SETTING: plugin}
        if plugin in (FILE_SOURCE, FILE_SINK):
            stem, topic, file = ("file-source", "topic", "test.txt") if plugin == FILE_SOURCE else ("file-sink", "topics", "test.sink.txt")
            names = (stem if number == 1 else f"{stem}-{number}" for number in range(1, len(self._state().connectors) + 2))
            settings |= {"name": next(name for name in names if name not in self._state().connectors), topic: EXAMPLE_TOPIC}
            settings |= {} if folder is None else {"file": str(folder / file)}
        self._begin(settings)

    def _example_dir(self) -> Path | None:
        """Return the directory for example files if KafkaLab manages the Connect worker. Returns None for an external worker, which may not
        have access to the app's files.
        """
        own = (
            process for process in self._context.cluster.java.by_name.values() if process.url and process.group == self._state().group_id
        )
        return next((Path(process.folder) for process in own if process.folder), None)

    def _begin_edit(self, settings: Mapping[str, str]) -> None:
        self.plugin.addItem(settings.get(PLUGIN_SETTING, ""), settings.get(PLUGIN_SETTING, ""))
        self.plugin.setEnabled(False)
        self._begin({PLUGIN_SETTING: "", **settings})

    def _begin(self, settings: Mapping[str, str]) -> None:
        self.fields = {}
        while self.rows.rowCount():
            self.rows.removeRow(0)
        state, self._validated = self._state(), settings
        self._ask(lambda _: state.call(lambda api: api.validate(settings)), partial(self._build, settings))

    def _build(self, settings: Mapping[str, str], validated: Sequence[ValidatedSetting]) -> None:
        self._add_defined(validated, settings)
        for name in settings.keys() - self.fields.keys() - {PLUGIN_SETTING}:
            self._add(SettingDefinition(name), settings[name])
        if "name" in self.fields:
            self.fields["name"].input.setEnabled(self._edited is None)
        self.submit_button.setEnabled(True)
        # For a new connector, do not show validation errors yet, because its fields are still empty.
        self._apply_validation(validated if self._edited else ())

    # --- the fields --------------------------------------------------------------------------------

    def _add_defined(self, validated: Sequence[ValidatedSetting], settings: Mapping[str, str]) -> None:
        """Add input fields for any configs that are new in the validation response. For example, once a transformation's type is set, the
        response includes that transformation's configs.
        """
        defined = [(config.definition, config.value) for config in validated if config.definition is not None]
        self._masker.typed[self.plugin.currentData()] = {definition.name for definition, _ in defined if definition.type == "PASSWORD"}
        for definition, verdict in sorted(defined, key=lambda pair: (pair[0].name != "name", pair[0].name == "tasks.max")):
            if definition.name not in self.fields and definition.name != PLUGIN_SETTING:
                self._add(definition, settings.get(definition.name), () if verdict is None else verdict.recommended_values)

    def _add(self, definition: SettingDefinition, value: str | None, recommended: Sequence[str | None] = ()) -> SettingField:
        is_password = self._masker.is_password(self.plugin.currentData(), definition.name)
        field = self.fields[definition.name] = SettingField(definition, value, [*filter(None, recommended)], is_password=is_password)
        field.left.connect(self._check.soon)
        self.rows.addRow(field.title, field)
        return field

    def _add_custom_field(self) -> None:
        field = self._add(SettingDefinition(self.search.text().strip(), importance="HIGH"), None)
        self.search.clear()
        field.input.setFocus()

    def _arrange(self) -> None:
        wanted = self.search.text().strip()
        self.add_own.setVisible(bool(wanted and self.fields) and wanted not in (*self.fields, PLUGIN_SETTING))
        for name, field in self.fields.items():
            self.rows.setRowVisible(field, wanted.lower() in name.lower() if wanted else self.show_all.isChecked() or field.matters)

    def read(self) -> dict[str, str]:
        if not self.fields:
            raise ValueError
        values = {name: value for name, field in self.fields.items() if (value := field.value()) is not None}
        if self._edited is None and "name" in values:
            # Trim the name. The Connect worker trims the name of a new connector, and then rejects a config that still contains the
            # untrimmed name.
            values["name"] = values["name"].strip()
            check_connector_name(values["name"])
        return {**values, PLUGIN_SETTING: self.plugin.currentData()}

    def check(self) -> None:
        """Keep the default button enabled, because clicking it runs the validation."""
        self.say(f"✕ {problem}" if (problem := self.problem()) else "", "error")

    def _validate(self) -> None:
        if self.fault():
            self.check()
        elif not self.is_running and (settings := self.read()) != self._validated:
            state, self._validated = self._state(), settings
            self._masker.settings(settings[PLUGIN_SETTING], settings)
            self._ask(lambda _: state.call(lambda api: api.validate(settings)), self._apply_validation)

    def _apply_validation(self, validated: Sequence[ValidatedSetting], *, reveal: bool = False) -> None:
        if validated:
            self._add_defined(validated, {})
        self._masker.settings(self.plugin.currentData(), self._validated)
        errors = {name: self._masker.text(text) for name, text in _errors(validated).items()}
        for name, field in self.fields.items():
            field.show_error(errors.get(name, ""))
        if reveal:
            self.search.clear()
        self._arrange()
        count = trn("{n} config needs your attention.", "{n} configs need your attention.", len(errors))
        elsewhere = [text for name, text in errors.items() if name not in self.fields]
        self.say(" ".join(("✕", count, *elsewhere)) if errors else "", "error")
        if reveal and (first := next((field for name, field in self.fields.items() if name in errors), None)):
            first.input.setFocus()
            self._scroll.ensureWidgetVisible(first)

    # --- saving ------------------------------------------------------------------------------------

    def execute(self, asked: dict[str, str]) -> None:
        self._check.cancel()
        state, edited, folder, self._validated = self._state(), self._edited, self._example_dir(), asked
        self._masker.settings(asked[PLUGIN_SETTING], asked)

        def save(api: WorkerApi) -> list[ValidatedSetting] | str:
            """Validate and save the connector, and return its name. If validation fails, return the validation results instead."""
            if _errors(validated := api.validate(asked)):
                return validated
            if folder is not None and asked.get("file") == str(example := folder / "test.txt") and not example.exists():
                example.write_text(EXAMPLE_LINES, encoding="utf-8")
            if edited is None:
                api.create(asked)
            else:
                api.update(edited.name, asked)
            return asked.get("name", "").strip()

        self.start(self._context.jobs, lambda _: state.call(save), tr("Changing the connector…"))

    def _show_result(self, name: str) -> None:
        self._watch.hurry()
        self._context.show_link(Link.connector(name))


def _errors(validated: Sequence[ValidatedSetting]) -> dict[str, str]:
    verdicts = (config.value for config in validated if config.value is not None and config.value.errors)
    return {config.name: " ".join(dict.fromkeys(text or tr("Invalid value.") for text in config.errors)) for config in verdicts}
