"""The question before jars are fetched for a Java program."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from PySide6.QtWidgets import QFileDialog

from kafkalab.engine.telemetry.java import JavaKind
from kafkalab.ui.bridge.calls import HostError
from kafkalab.ui.bridge.java import JarsNeed, jars_needed
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import FormDialog, reason_of


def with_java(context: WindowContext, kind: JavaKind, then: Callable[[], object], kafka_home: str | None = None) -> None:
    """Go on once there are a Java and the jars. Otherwise the window says what is needed, or asks whether to fetch it."""

    def go_on(need: JarsNeed | None) -> None:
        if need is None:
            then()
            return
        dialog = JarsDialog(context, need)
        dialog.succeeded.connect(lambda _: then())
        dialog.open()

    context.jobs.start(
        lambda job: jars_needed(kind, kafka_home),
        text=tr("Looking for Java"),
        owner=context,
        on_result=go_on,
        on_error=lambda error: context.tell(reason_of(error), error=True),
    )


class JarsDialog(FormDialog):
    """Succeeds when the jars are there."""

    def __init__(self, context: WindowContext, need: JarsNeed) -> None:
        note = tr("They are fetched once from {server}, checked against known checksums, and kept in {folder}.")
        verb = tr("Download {size} MB").format(size=need.megabytes)
        super().__init__(context.window, tr("Apache Kafka's jars"), verb, note.format(server=need.server, folder=need.folder), width=540)
        self._context, self._need = context, need
        worker = tr("Kafka Connect is a Java program, and KafkaLab runs Apache's own. That needs {size} MB of jars.")
        example = tr("Kafka's word count is a Java program, and KafkaLab runs Apache's own. That needs {size} MB of jars.")
        self.body.addWidget(label((worker if need.kind is JavaKind.CONNECT else example).format(size=need.megabytes), wrap=True))
        self.folder_button = self.add_button(tr("Use a Kafka folder…"), self._choose_folder)

    def carry_out(self, asked: None) -> None:
        def work(job: Job) -> None:
            def progress(done: int, total: int) -> None:
                job.check()
                job.report((done, total))

            self._need.fetch(progress)

        self.folder_button.setEnabled(False)
        self.start(self._context.jobs, work, tr("Fetching jars"))

    def progressed(self, done: int, total: int) -> None:
        super().progressed(done, total)
        self.say(tr("{done} of {size} MB").format(done=done >> 20, size=self._need.megabytes))

    def ended(self, error: Exception | None) -> None:
        self.folder_button.setEnabled(True)
        super().ended(error)

    def use_folder(self, folder: Path) -> None:
        """Take the jars from an unpacked Kafka, or say why that is not possible."""
        try:
            self._need.take_from(folder)
        except (HostError, OSError) as error:
            self.say_failure(error)
        else:
            self.succeed(None)

    def _choose_folder(self) -> None:
        if chosen := QFileDialog.getExistingDirectory(self, tr("The folder into which Apache Kafka was unpacked")):
            self.use_folder(Path(chosen))
