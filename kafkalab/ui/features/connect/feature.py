"""Adds the Kafka Connect page, and shows connectors in the sidebar, the Flow tab and the cluster map."""

from functools import partial
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.connect.actions import START_WORKER, ConnectorActions
from kafkalab.ui.features.connect.watch import ConnectWatch
from kafkalab.ui.features.connect.words import connector_sign, entries_of, heading
from kafkalab.ui.itemmodels.sidebar import Place
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import CONNECT, Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import Page
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.boxes import hbox

HELP_PAGE: Final = "kafka-connect.md#the-connect-page"


def install(context: WindowContext) -> None:
    """Install the Kafka Connect feature. Connect state is not recorded and is always queried live, so connectors and their statuses are
    hidden when the user rewinds.
    """
    watch = ConnectWatch(context)
    groups, corner = Chooser(tr("Worker group")), QWidget()
    groups.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToContents)
    groups.currentTextChanged.connect(watch.choose_group)
    hbox(groups, on=corner, margins=0)
    groups.hide()

    def build(key: str) -> QWidget:
        from kafkalab.ui.features.connect.connectors_tab import ConnectorsTab
        from kafkalab.ui.features.connect.lists import ConnectHistoryTab, WorkersTab

        return {"connectors": ConnectorsTab, "workers": WorkersTab, "history": ConnectHistoryTab}[key](context, watch)

    def rows() -> list[Place]:
        connectors = () if watch.state is None or context.is_past else watch.state.connectors.values()
        return [Place(Link.connector(connector.name), connector.name, glyph="◂" if connector.is_sink else "▸") for connector in connectors]

    def page_heading() -> Heading:
        entries = context.findings.about([Link.place(CONNECT)])
        selected = None if watch.connector is None else Link.connector(watch.connector.name)
        entries.sort(key=lambda entry: selected not in entry.marked)
        return heading(None if context.is_past else watch.state, entries)

    def follow() -> None:
        groups.offer(sorted(watch.states), "" if watch.state is None else watch.state.group_id)
        groups.setVisible(len(watch.states) > 1)
        states = () if context.is_past else watch.states.values()
        context.findings.report(CONNECT, [entry for state in states for entry in entries_of(state)])
        signs = {name: connector_sign(connector, state) for state in states for name, connector in state.connectors.items()}
        if signs != context.services.connectors:
            context.services.connectors = signs
            for notify in context.services.connector_listeners:
                notify()
        if watch.states:
            context.registry.refresh()

    context.add_page(
        Page(
            CONNECT,
            tr("Connect", "Kafka Connect"),
            page_heading,
            order=38,
            buttons=[START_WORKER],
            primary="connect.create",
            corner=corner,
            rows=rows,
            is_listed=lambda: watch.has_groups or context.stage.current == CONNECT,
            help_page=HELP_PAGE,
        )
    )
    for key, title, order in (("connectors", tr("Connectors"), 10), ("workers", tr("Workers"), 20), ("history", tr("History"), 30)):
        context.add_tab(CONNECT, key, title, partial(build, key), order=order).asks_cluster = True
    ConnectorActions(context, watch).register()
    watch.changed.connect(follow)
    context.moment_changed.connect(follow)
