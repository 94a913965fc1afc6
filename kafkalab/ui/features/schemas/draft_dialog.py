"""The dialog for testing a draft schema. It checks the draft's compatibility with a subject as the user types."""

from PySide6.QtCore import Qt

from kafkalab.ui.features.schemas.catalog import Report, Subject, check_draft, load_subject
from kafkalab.ui.features.schemas.report_view import ReportView, schema_editor
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import announce
from kafkalab.ui.widgets.cards import splitter
from kafkalab.ui.widgets.form import FormDialog, LatestCheck, reason_of


class DraftDialog(FormDialog):
    def __init__(self, context: WindowContext, subject: Subject, text: str) -> None:
        note = tr(
            "Edit or paste a schema to check its compatibility without registering it. The schema type and references are taken from "
            "the subject's latest version."
        )
        super().__init__(context.window, tr("Check a draft schema for {subject}").format(subject=subject.name), note=note, width=760)
        self._subject = subject
        self._check = LatestCheck(self, context.jobs, self._run)
        self.editor, self.view = schema_editor(tr("Draft schema"), is_read_only=False), ReportView()
        context.adopt(self.view)
        self.body.addWidget(splitter(Qt.Orientation.Horizontal, (self.editor, 2), (self.view, 3)), 1)
        self.editor.textChanged.connect(self._edited)
        self.editor.setPlainText(text)
        self.editor.setFocus()
        self.status.show()
        self.resize(1040, 600)

    def _edited(self) -> None:
        self.say(tr("Checking…"))
        self._check.soon()

    def _run(self) -> None:
        address, name, text = self._subject.address, self._subject.name, self.editor.toPlainText()

        def work(_: object) -> tuple[Subject, Report]:
            subject = load_subject(address, name)
            return subject, check_draft(subject, text)

        self._check.run(work, lambda result: self._show(*result), self._fail)

    def _show(self, subject: Subject, report: Report) -> None:
        self.view.show_report(report)
        if report.problems:
            self.say("✕ " + tr("This schema is not allowed under compatibility level {level}.").format(level=subject.level), "error")
        else:
            self.say("✓ " + tr("This schema is allowed under compatibility level {level}.").format(level=subject.level), "ok")
        announce(self, self.status.text())

    def _fail(self, error: Exception) -> None:
        self.view.show_report(Report([], failure=reason_of(error)))
        self.say("")
        announce(self, self.view.failure.text())
