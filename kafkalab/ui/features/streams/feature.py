"""Adds the Topology tab to the page for Kafka Streams applications."""

from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.streams.compare_keys import install_comparison
from kafkalab.ui.language import tr
from kafkalab.ui.model.listings.lags import readers_of, readers_status
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT
from kafkalab.ui.shell.services.applications import shown_group


def install(context: WindowContext) -> None:
    """Add the tab."""
    visited: set[str] = set()

    def chosen() -> str:
        group = shown_group(context)
        return group.group_id if group is not None and group.group_id in context.cluster.streams.by_id else ""

    def build() -> QWidget:
        from kafkalab.ui.features.streams.tab import TopologyTab

        return TopologyTab(context, chosen)

    def is_troubled(name: str) -> bool:
        return (status := readers_status(context.cluster, name)) is not None and status.sign.is_problem

    def has_crashed(name: str) -> bool:
        """A process whose stream threads have died can stay alive, so an exception counts as well as an exit."""
        readers = readers_of(context.cluster, name)
        exceptions = (each for reader in readers if reader.summary is not None for each in reader.summary.exceptions)
        halted = [reader.link for reader in readers if reader.status in ("exited", "stopped")]
        return any(each.may_be_cause for each in exceptions) or any(entry.is_status for entry in context.findings.about(halted))

    def choose_first_tab() -> None:
        """Open a healthy application on its topology the first time, because the page otherwise stays on the last tab used."""
        name = chosen()
        if not name or context.selection.link != context.stage.pages[CLIENT].subject:
            return
        if has_crashed(name):
            if context.stage.chosen_tab(CLIENT) == "topology":
                context.stage.choose_tab(CLIENT, "summary")
        elif name not in visited and not is_troubled(name):
            visited.add(name)
            context.stage.choose_tab(CLIENT, "topology")

    context.selection.changed.connect(choose_first_tab)
    tab = context.add_tab(CLIENT, "topology", tr("Topology"), build, order=15, help_page="kafka-streams.md#view-the-topology")
    tab.is_offered = lambda: bool(chosen())
    install_comparison(context)
