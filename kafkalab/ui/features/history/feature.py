"""Adds the History tab to the Learn page."""

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.lessons import LEARN


def install(context: WindowContext) -> None:
    """Add the tab. It is omitted when viewing a recording, because the Learn page is not available then."""

    def build() -> QWidget:
        from kafkalab.ui.features.history.shelf import ScenarioShelf

        return ScenarioShelf(context)

    if context.has_cluster:
        context.add_tab(LEARN, "history", tr("History", "of Kafka"), build, order=30, help_page="scenarios.md#in-the-app")
