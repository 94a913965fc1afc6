"""Adds the Flow page."""

from functools import partial
from typing import Final, cast

from kafkalab.analysis.remembered import Arrangement
from kafkalab.ui.bridge.expectations.expectation import ANY_STATE
from kafkalab.ui.features.flow.tab import FlowTab
from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.parts.cluster_heading import cluster_facts, diagram_entries
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import FLOW, Page
from kafkalab.ui.shell.services.flow import FLOW_TAB, TEXTBOOK, TEXTBOOK_FAILOVER, flow_page, show_flow
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.widgets.actions import Action

_CLIENT_KINDS: Final = (LinkKind.APPLICATION, LinkKind.GROUP)


def install(context: WindowContext) -> None:
    """Add the Flow page. It is built at startup, because it is the first view that a user sees."""

    def heading() -> Heading:
        facts = cluster_facts(context.cluster, context.services.unlisted())
        return Heading(tr("Flow"), facts, entries=diagram_entries(context.cluster, context.findings))

    context.add_page(Page(FLOW, tr("Flow"), heading, order=1, other_kinds=[LinkKind.CLUSTER], help_page="flow.md"))
    tab = context.add_tab(FLOW, FLOW_TAB, tr("Flow"), lambda: FlowTab(context), order=10)
    tab.facts = lambda: text_table(*cast("FlowTab", tab.content()).facts())
    tab.has_own_notice = True
    context.installed.connect(tab.content)

    def show_selected() -> None:
        link = context.selection.link
        if link is not None and link.kind in _CLIENT_KINDS:
            context.show_page(FLOW)
            cast("FlowTab", tab.content()).show_neighborhood(link)
        else:
            show_flow(context, context.topic)

    context.registry.add(
        Action(
            "flow.show",
            tr("Show in Flow"),
            show_selected,
            menu="Topic",
            order=10,
            on=[*TOPIC_KINDS, *_CLIENT_KINDS],
            only_shows=True,
            in_palette=False,
        )
    )

    def follow_newest() -> None:
        context.show_page(FLOW)
        if not flow_page(context).follow_newest():
            context.tell(tr("Open a topic that has records in Flow first."))

    def rearrange() -> None:
        show_flow(context)
        view = cast("FlowTab", tab.content()).project_page.view
        afresh = partial(view.rearrange, Arrangement())
        context.undo.push(tr("Rearrange the project graph"), partial(view.rearrange, context.services.arrangement), afresh, ANY_STATE)
        afresh()

    tip = tr("Chooses new places for the applications and topics, which otherwise keep their order")
    context.registry.add(Action("flow.rearrange", tr("Rearrange the project graph"), rearrange, tip=tip))
    context.registry.add(Action("flow.follow_newest", tr("Follow the newest record"), follow_newest, only_shows=True))
    if context.has_cluster:
        tip = tr("Starts a cluster of its own with three topics, three brokers and three consumer groups")
        context.registry.add(
            Action(TEXTBOOK, tr("Textbook figure"), lambda: lessons_of(context).open_figure("textbook"), tip=tip, only_shows=True)
        )
        context.registry.add(
            Action(
                TEXTBOOK_FAILOVER,
                tr("Textbook failover"),
                lambda: lessons_of(context).open_figure("textbook-failover"),
                tip=tr("Starts the textbook figure with the replication factors 2, 2 and 3"),
                only_shows=True,
            )
        )
