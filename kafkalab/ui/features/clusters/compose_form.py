"""The dialog that previews the cluster that KafkaLab would create from a Docker Compose file."""

from pathlib import Path

from PySide6.QtGui import QFont, QTextBlockFormat, QTextCharFormat, QTextCursor
from PySide6.QtWidgets import QCheckBox, QTextEdit, QWidget

from kafkalab.ui.bridge.jobs import Jobs
from kafkalab.ui.bridge.saved_clusters import ComposePreview, OtherServices, SavedCluster, Switcher
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.form import FormDialog


class ComposeForm(FormDialog):
    """A dialog that reads a Compose file in the background and summarizes its contents. Its result is the cluster to open."""

    def __init__(self, parent: QWidget, jobs: Jobs, switcher: Switcher, path: Path) -> None:
        note = tr("KafkaLab runs these services itself, without Docker. Stop their containers first, so that their ports are free.")
        super().__init__(parent, tr("Start a cluster from {name}").format(name=path.name), tr("Start the cluster"), note, width=720)
        self._entry: SavedCluster | None = None
        self.report = QTextEdit(readOnly=True, tabChangesFocus=True)
        self.report.setAccessibleName(tr("Report"))
        self.report.setMinimumHeight(340)
        self.body.addWidget(self.report)
        self.others = Chooser(tr("Other services"))
        self.others.addItem(tr("Do not start them"), OtherServices.NONE)
        self.others.addItem(tr("Start them with docker compose up"), OtherServices.UP)
        self.others.addItem(tr("Start them myself, with an override file"), OtherServices.OVERRIDE)
        self.form.addRow(tr("Other services"), self.others)
        self.kafka_defaults = QCheckBox(tr("Use the containers' default configs"))
        self.body.addWidget(self.kafka_defaults)

        def read_file() -> None:
            is_checked = self.kafka_defaults.isChecked()
            others = self.others.currentData()
            self._entry = None
            self._allow_choices(False)
            self.check()
            jobs.start(
                lambda _: switcher.read_compose(path, kafka_defaults=is_checked, others=others),
                owner=self,
                on_result=self._show_report,
                on_error=self._show_error,
            )

        self.kafka_defaults.toggled.connect(read_file)
        self.others.currentIndexChanged.connect(read_file)
        read_file()

    def _allow_choices(self, is_allowed: bool) -> None:
        self.kafka_defaults.setEnabled(is_allowed)
        self.others.setEnabled(is_allowed)

    def read(self) -> SavedCluster:
        if self._entry is None:
            raise ValueError
        return self._entry

    def execute(self, asked: SavedCluster) -> None:
        self.succeed(asked)

    def _show_report(self, preview: ComposePreview) -> None:
        self._entry = preview.entry
        self._allow_choices(True)
        self.submit_button.setText(tr("Delete the data and start") if preview.deletes_data else tr("Start the cluster"))
        self.report.clear()
        heading, item, bold = QTextBlockFormat(), QTextBlockFormat(), QTextCharFormat()
        heading.setTopMargin(12)
        item.setTopMargin(4)
        item.setLeftMargin(28)
        item.setTextIndent(-16)
        bold.setFontWeight(QFont.Weight.Bold)
        cursor = QTextCursor(self.report.document())
        for title, lines in preview.sections.items():
            if not cursor.atStart():
                cursor.insertBlock(heading)
            cursor.insertText(tr_message(title), bold)
            for line in lines:
                cursor.insertBlock(item)
                cursor.insertText(tr_message(line), QTextCharFormat())
        self.report.moveCursor(QTextCursor.MoveOperation.Start)
        self.check()
        self.submit_button.setFocus()

    def _show_error(self, error: Exception) -> None:
        if self.others.currentData() is not OtherServices.NONE:
            # The file itself could be read, so another choice may work.
            self.report.clear()
            self._allow_choices(True)
            self.say_failure(error)
            return
        self.content.hide()
        self.note.hide()
        self.say_failure(error)
        self.adjustSize()
