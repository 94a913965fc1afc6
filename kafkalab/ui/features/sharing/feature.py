"""Adds the action that exports a web page."""

from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    """Add the feature to a window."""

    def why_not() -> str:
        if context.player.history.is_empty:
            return tr("Nothing has been recorded yet.")
        if not context.cluster.user_topics:
            return tr("The cluster has no topic to draw.")
        return context.why_hidden()

    def export() -> None:
        from kafkalab.ui.features.sharing.dialog import WebPageDialog

        WebPageDialog(context).open()

    context.registry.add(
        Action(
            "export.web_page",
            tr("Export as web page…"),
            export,
            menu="File",
            order=61,
            tip=tr("Saves a failover or another period as one HTML file, with a frame of the Flow diagram for each event"),
            why_not=why_not,
        )
    )
