"""The dialog that previews the cluster that KafkaLab would create from a Docker Compose file."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtGui import QFont, QTextBlockFormat, QTextCharFormat, QTextCursor
from PySide6.QtWidgets import QCheckBox, QTextEdit, QWidget

from kafkalab.ui.bridge.jobs import Jobs
from kafkalab.ui.bridge.saved_clusters import SavedCluster, Switcher
from kafkalab.ui.language import tr, tr_message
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
        self.kafka_defaults = QCheckBox(tr("Use the containers' default configs"))
        self.body.addWidget(self.kafka_defaults)

        def read_file() -> None:
            is_checked, self._entry = self.kafka_defaults.isChecked(), None
            self.kafka_defaults.setEnabled(False)
            self.check()
            jobs.start(
                lambda _: switcher.read_compose(path, kafka_defaults=is_checked),
                owner=self,
                on_result=self._show_report,
                on_error=self._show_error,
            )

        self.kafka_defaults.toggled.connect(read_file)
        read_file()

    def read(self) -> SavedCluster:
        if self._entry is None:
            raise ValueError
        return self._entry

    def execute(self, asked: SavedCluster) -> None:
        self.succeed(asked)

    def _show_report(self, result: tuple[SavedCluster, dict[str, list[str]]]) -> None:
        self._entry, sections = result
        self.kafka_defaults.setEnabled(True)
        self.report.clear()
        heading, item, bold = QTextBlockFormat(), QTextBlockFormat(), QTextCharFormat()
        heading.setTopMargin(12)
        item.setTopMargin(4)
        item.setLeftMargin(28)
        item.setTextIndent(-16)
        bold.setFontWeight(QFont.Weight.Bold)
        cursor = QTextCursor(self.report.document())
        for title, lines in sections.items():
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
        self.content.hide()
        self.note.hide()
        self.say_failure(error)
        self.adjustSize()
