"""The dialog that installs and removes the links to the macOS application's commands."""

from collections.abc import Callable
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.command_links import CommandLinks
from kafkalab.ui.bridge.jobs import Jobs
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import FormDialog

NAMES_SHOWN_MAX: Final = 5


class LinksDialog(FormDialog):
    """Shows how many commands are linked. It stays open after a change, to show the result."""

    def __init__(self, parent: QWidget | None, jobs: Jobs, links: CommandLinks) -> None:
        super().__init__(parent, tr("Shell commands"), width=520)
        self._jobs = jobs
        self._links = links
        purpose = tr(
            "Links in {directory} make kafkalab and Kafka's tools, such as kafka-topics.sh, available in every terminal. "
            "macOS may ask for an administrator's password."
        )
        self.summary = label("", "strong", wrap=True)
        self.warning = label("", "warn", wrap=True)
        for line in (label(purpose.format(directory=links.directory), wrap=True), self.summary, self.warning):
            self.body.addWidget(line)
        self.install_button = self.add_button(tr("Install links"), lambda: self._change(links.create))
        self.remove_button = self.add_button(tr("Remove links"), lambda: self._change(links.remove))
        self._show_state()

    def _change(self, change: Callable[[], None]) -> None:
        self.install_button.setEnabled(False)
        self.remove_button.setEnabled(False)
        self.status.hide()
        self._jobs.start(lambda _: change(), owner=self, on_error=self._show_error, on_end=self._show_state)

    def _show_error(self, error: Exception) -> None:
        self.status.show()
        self.say(f"✕ {tr_message(str(error))}", "error")

    def _show_state(self) -> None:
        links = self._links
        self.summary.setText(tr("Linked commands: {linked} of {total}").format(linked=len(links.linked()), total=len(links.names())))
        self.warning.setText(self._warning())
        self.warning.setVisible(bool(self.warning.text()))
        self.install_button.setEnabled(bool(links.missing()) and not links.is_temporary())
        self.remove_button.setEnabled(bool(links.own()))

    def _warning(self) -> str:
        if self._links.is_temporary():
            return tr("KafkaLab is running from a temporary location. Move it to Applications and open it again.")
        taken = self._links.taken()
        names = ", ".join(taken[:NAMES_SHOWN_MAX]) + (", …" if len(taken) > NAMES_SHOWN_MAX else "")
        return tr("Other files already have these names, and are left unchanged: {names}").format(names=names) if taken else ""
