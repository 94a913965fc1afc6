"""Adds the table of programs and its tabs to the Clients view."""

from __future__ import annotations

from functools import cache, partial
from typing import TYPE_CHECKING, Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.stage import CLIENTS, OVERVIEW

if TYPE_CHECKING:
    from kafkalab.ui.features.clients.roster import Roster

HELP_PAGE: Final = "clients.md"


def install(context: WindowContext) -> None:
    """Add the pages and the action that copies a program."""

    @cache
    def roster() -> Roster:
        from kafkalab.ui.features.clients.roster import Roster

        return Roster(context)

    def build(key: str) -> QWidget:
        from kafkalab.ui.features.clients import connections, errors, overview, requests, summary

        pages = {
            OVERVIEW: overview.ProgramsTable,
            "errors": errors.ErrorsPage,
            "summary": summary.SummaryPage,
            "requests": requests.RequestsPage,
            "connections": connections.ConnectionsPage,
        }
        return pages[key](context, roster())

    def copy_as_program() -> None:
        from kafkalab.ui.features.clients.snippet_dialog import SnippetDialog, sample_for

        SnippetDialog(context, sample_for(context, roster().chosen)).open()

    def show_program(client_id: str) -> None:
        roster().choose(next((entry for key, entry in roster().entries.items() if key.client_id == client_id), None))
        context.show_view(CLIENTS, "requests")

    context.services["clients.show_program"] = show_program
    context.set_overview(CLIENTS, partial(build, OVERVIEW), help_page=HELP_PAGE)
    titles = {"errors": tr("Errors"), "summary": tr("Summary"), "requests": tr("Requests"), "connections": tr("Connections")}
    for place, (key, title) in enumerate(titles.items(), 1):
        shows = [LinkKind.CONNECTION] if key == "connections" else []
        context.add_tab(CLIENTS, key, title, partial(build, key), order=10 * place, help_page=HELP_PAGE, shows=shows)
    context.registry.add(
        "clients.copy_as",
        tr("Copy as a program…"),
        copy_as_program,
        menu="Clients",
        tip=tr("A producer or consumer for this cluster in Python, Java, Go, JavaScript or a shell"),
        why_not=lambda: "" if context.gateway.bootstrap_servers() else tr("The cluster is not running."),
    )
    context.add_menu_entries([*TOPIC_KINDS, LinkKind.CLIENT, LinkKind.GROUP], "clients.copy_as")
    context.add_inspector_button([LinkKind.CLIENT], "clients.copy_as")
