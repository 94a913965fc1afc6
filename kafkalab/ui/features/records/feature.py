"""Adds the Records tab and its actions to the topic page, and the metadata log tab to the cluster page."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtWidgets import QWidget

from kafkalab.records.reading.shown import Detail
from kafkalab.ui.language import tr
from kafkalab.ui.model.freshness import why_no_topics
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.parts.stage import CLUSTER, TOPIC
from kafkalab.ui.shell.services.records import show_records, visible_page
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    def build(*, is_metadata_log: bool = False) -> QWidget:
        from kafkalab.ui.features.records.view import RecordsView

        view = RecordsView(context, is_metadata_log=is_metadata_log)
        context.services.records_pages.append(view)
        return view

    def build_pane(parties: QWidget, buttons: Sequence[QWidget]) -> tuple[QWidget, Callable[[Detail], None]]:
        from kafkalab.ui.features.records.selected import record_pane

        pane = record_pane(context, parties, *buttons)
        return pane, pane.show_record

    def show() -> None:
        link = context.selection.link
        show_records(context, context.topic, link.partition if link and link.name == context.topic and link.partition >= 0 else None)

    def reload() -> None:
        if (page := visible_page(context)) is not None:
            page.reload()

    context.add_tab(TOPIC, "records", tr("Records"), build, order=5, help_page="records.md").asks_cluster = context.has_cluster
    tab = context.add_tab(
        CLUSTER,
        "metadata_log",
        tr("Metadata log"),
        partial(build, is_metadata_log=True),
        order=32,
        help_page="records.md",
        needs="see_logs",
    )
    tab.asks_cluster, tab.is_offered = True, lambda: context.cluster.has_quorum
    context.registry.add(
        Action(
            "records.show",
            tr("Find records"),
            show,
            menu="Records",
            on=TOPIC_KINDS,
            shortcut="Ctrl+R",
            tip=tr("Browse and search the records in the topic"),
            why_not=lambda: "" if context.cluster.topics else why_no_topics(context.cluster),
        ),
        Action(
            "records.reload",
            tr("Reload records"),
            reload,
            menu="Records",
            shortcut="F5",
            only_shows=True,
            why_not=lambda: "" if visible_page(context) else tr("Open a topic's Records tab first."),
        ),
    )
    context.services.record_pane = build_pane
    context.add_inspector_button(TOPIC_KINDS, "records.show")
