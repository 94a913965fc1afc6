"""The dialog that checks a schema against a subject as the user types, and can then register it."""

from dataclasses import replace

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLineEdit

from kafkalab.records.formats import RegistryAddress
from kafkalab.registry.schemas import SchemaType
from kafkalab.registry.subjects import SUBJECT_CHARACTERS_MAX
from kafkalab.ui.features.schemas.catalog import Report
from kafkalab.ui.features.schemas.drafts import Draft, DraftCheck, check_draft, register
from kafkalab.ui.features.schemas.report_view import ReportView, schema_editor
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import Chooser, announce
from kafkalab.ui.widgets.cards import splitter
from kafkalab.ui.widgets.form import FormDialog, LatestCheck, reason_of


class DraftDialog(FormDialog):
    """``succeeded`` emits the subject of a schema that was registered."""

    def __init__(self, context: WindowContext, address: RegistryAddress, draft: Draft, *, can_register: bool) -> None:
        title = tr("Register a schema") if can_register else tr("Check a draft schema for {subject}").format(subject=draft.subject)
        note = tr("The preview compares the schema with the subject's versions. Nothing changes until you register it.")
        super().__init__(context.window, title, tr("Register") if can_register else "", note if can_register else "", width=760)
        self._jobs = context.jobs
        self._address = address
        self._first = draft
        self._allowed: Draft | None = None
        self._check = LatestCheck(self, context.jobs, self._run)
        self.subject = self.add_field(tr("Subject"), QLineEdit(draft.subject, maxLength=SUBJECT_CHARACTERS_MAX))
        self.subject.setPlaceholderText("orders-value")
        self.schema_type = Chooser(tr("Schema type"))
        self.schema_type.addItem(tr("Automatic"), "")
        for name in SchemaType:
            self.schema_type.addItem(name.value, name.value)
        self.schema_type.setCurrentIndex(max(self.schema_type.findData(draft.schema_type), 0))
        self.add_field(tr("Schema type"), self.schema_type)
        self.editor, self.view = schema_editor(tr("Draft schema"), is_read_only=False), ReportView()
        context.adopt(self.view)
        self.body.addWidget(splitter(Qt.Orientation.Horizontal, (self.editor, 2), (self.view, 3)), 1)
        self.editor.setPlainText(draft.text)
        self.editor.textChanged.connect(self.check)
        (self.editor if draft.subject else self.subject).setFocus()
        self.status.show()
        self.resize(1040, 600)
        self.check()

    def check(self) -> None:
        self._allowed = None
        self.submit_button.setEnabled(False)
        self.say(tr("Checking…"))
        self._check.soon()

    def submit(self) -> None:
        if (draft := self._allowed) is not None and not self.is_running and self.submit_button.text():
            self.start(self._jobs, lambda _: register(self._address, draft), tr("Registering the schema…"))

    def _run(self) -> None:
        subject, text = self.subject.text().strip(), self.editor.toPlainText()
        draft = replace(self._first, subject=subject, schema_type=self.schema_type.currentData(), text=text)
        if subject:
            self._check.run(lambda _: check_draft(self._address, draft), self._show, self._fail)
        else:
            self.say(tr("Enter a subject. For the values of a topic, it is TOPIC-value."))

    def _show(self, checked: DraftCheck) -> None:
        self.view.show_report(checked.report)
        if checked.report.problems:
            self.say("✕ " + tr("This schema is not allowed under compatibility level {level}.").format(level=checked.level), "error")
        elif checked.existing_version is not None:
            self.say("✓ " + tr("This schema is already registered as version {version}.").format(version=checked.existing_version), "ok")
        else:
            self._allowed = checked.draft
            text = tr("This schema is allowed under compatibility level {level}.").format(level=checked.level)
            if checked.level is None:
                text = tr("This {type} schema is valid, and creates the subject {subject}.")
                text = text.format(type=checked.draft.schema_type, subject=checked.draft.subject)
            self.say(f"✓ {text}", "ok")
        self.submit_button.setEnabled(self._allowed is not None)
        announce(self, self.status.text())

    def _fail(self, error: Exception) -> None:
        self.view.show_report(Report([], failure=reason_of(error)))
        self.say("")
        announce(self, self.view.failure.text())
