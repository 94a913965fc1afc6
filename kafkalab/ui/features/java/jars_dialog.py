"""Dialogs that help the user install Java and download the required jars. They are shown before a Java process starts."""

from collections.abc import Callable
from pathlib import Path
from typing import Final

from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QFileDialog

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.errors import JavaMissing
from kafkalab.ui.bridge.calls import HostError
from kafkalab.ui.bridge.java import JarsNeed, jars_needed
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import FormDialog, reason_of

JAVA_PAGE: Final = "https://adoptium.net/"
"""The download page for Eclipse Temurin, a free OpenJDK build with installers for Linux, macOS and Windows."""


def with_java(context: WindowContext, kind: JavaKind, then: Callable[[], object], kafka_home: str | None = None) -> None:
    """Call ``then`` once Java and the jars are available. If anything is missing, show an explanation or offer a download."""

    def go_on(need: JarsNeed | None) -> None:
        if need is None:
            then()
            return
        dialog = JarsDialog(context, need)
        dialog.succeeded.connect(lambda _: then())
        dialog.open()

    def failed(error: Exception) -> None:
        if not isinstance(error, JavaMissing):
            context.tell(reason_of(error), error=True)
            return
        dialog = NoJavaDialog(context, error, look)
        dialog.succeeded.connect(go_on)
        dialog.open()

    def look(job: Job) -> JarsNeed | None:
        return jars_needed(kind, kafka_home)

    context.jobs.start(look, text=tr("Looking for Java"), only_reads=True, owner=context, on_result=go_on, on_error=failed)


class NoJavaDialog(FormDialog):
    """Reports that Java is missing, and lets the user check again. Once Java is found, the dialog closes with the result of that check."""

    only_reads = True

    def __init__(self, context: WindowContext, error: JavaMissing, look: Callable[[Job], JarsNeed | None]) -> None:
        note = tr("If an installer has changed PATH or JAVA_HOME, restart KafkaLab.")
        super().__init__(context.window, tr("Java is required"), tr("Check again"), note, width=540)
        self._jobs, self._look = context.jobs, look
        self.reason = label(reason_of(error), wrap=True, selectable=True)
        self.body.addWidget(self.reason)
        self.add_button(tr("Get Java at adoptium.net"), lambda: QDesktopServices.openUrl(QUrl(JAVA_PAGE)))

    def execute(self, asked: None) -> None:
        self.start(self._jobs, self._look, tr("Looking for Java"))


class JarsDialog(FormDialog):
    """Offers to download the jars. The dialog closes with ``accept()`` once the jars are available."""

    only_reads = True

    def __init__(self, context: WindowContext, need: JarsNeed) -> None:
        note = tr("The JARs are downloaded once from {server}, verified against known checksums, and stored in {folder}.")
        verb = tr("Download {size} MB").format(size=need.megabytes)
        super().__init__(context.window, tr("Apache Kafka JARs"), verb, note.format(server=need.server, folder=need.folder), width=540)
        self._context, self._need = context, need
        worker = tr("KafkaLab runs the official Kafka Connect, a Java application that requires {size} MB of JARs.")
        example = tr("KafkaLab runs the official Kafka Streams, a Java library that requires {size} MB of JARs.")
        client = tr("Your program needs Kafka's Java client and its libraries. Up to {size} MB of their JARs are missing.")
        reason = {JavaKind.CONNECT: worker, None: client}.get(need.kind, example)
        self.body.addWidget(label(reason.format(size=need.megabytes), wrap=True))
        self.folder_button = self.add_button(tr("Use a Kafka installation…"), self._choose_directory)
        if need.kind is None:
            self.folder_button.hide()

    def execute(self, asked: None) -> None:
        def work(job: Job) -> None:
            def progress(done: int, total: int) -> None:
                job.check()
                job.report((done, total))

            self._need.fetch(progress)

        self.folder_button.setEnabled(False)
        self.start(self._context.jobs, work, tr("Downloading JARs"))

    def progressed(self, done: int, total: int) -> None:
        super().progressed(done, total)
        self.say(tr("{done} of {size} MB").format(done=done >> 20, size=self._need.megabytes))

    def ended(self, error: Exception | None) -> None:
        self.folder_button.setEnabled(True)
        super().ended(error)

    def use_folder(self, folder: Path) -> None:
        """Use the jars from an unpacked Kafka distribution, or show an error if that fails."""
        try:
            self._need.take_from(folder)
        except (HostError, OSError) as error:
            self.say_failure(error)
        else:
            self.succeed(None)

    def _choose_directory(self) -> None:
        if chosen := QFileDialog.getExistingDirectory(self, tr("Choose the Apache Kafka installation directory")):
            self.use_folder(Path(chosen))
