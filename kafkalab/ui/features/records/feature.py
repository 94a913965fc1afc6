"""Adds the Records tab of a topic, and its actions."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.records_focus import pages_of, show_records, visible_page
from kafkalab.ui.shell.stage import TOPIC
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    def build() -> QWidget:
        from kafkalab.ui.features.records.view import RecordsView

        view = RecordsView(context)
        pages_of(context).append(view)
        return view

    def show() -> None:
        link = context.selection.link
        show_records(context, context.topic, link.partition if link and link.name == context.topic and link.partition >= 0 else None)

    def reload() -> None:
        if (page := visible_page(context)) is not None:
            page.reload()

    context.add_tab(TOPIC, "records", tr("Records"), build, order=20, help_page="records.md")
    context.registry.add(
        Action(
            "records.show",
            tr("Find records"),
            show,
            menu="Records",
            on=TOPIC_KINDS,
            shortcut="Ctrl+R",
            tip=tr("Browse and search the records of the topic"),
            why_not=lambda: "" if context.cluster.topics else tr("There is no topic yet."),
        )
    )
    context.registry.add(
        Action(
            "records.reload",
            tr("Read records again"),
            reload,
            menu="Records",
            shortcut="F5",
            why_not=lambda: "" if visible_page(context) else tr("Open the records of a topic first."),
        )
    )
    context.add_inspector_button(TOPIC_KINDS, "records.show")
