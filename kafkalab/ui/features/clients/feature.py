"""Adds the application list and a page for each application."""

from functools import cache, partial
from typing import TYPE_CHECKING, Final, cast

from PySide6.QtWidgets import QLineEdit, QWidget

from kafkalab.cluster.project.procfile import RELEASE
from kafkalab.ui.features.clients.group_switch import GroupSwitch
from kafkalab.ui.features.clients.heading import application_heading, oldest_waiting
from kafkalab.ui.features.clients.roster import Roster
from kafkalab.ui.features.clients.run_follower import RunFollower
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.listings.built_in_groups import row_members
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS, Page
from kafkalab.ui.shell.services.applications import shown_application
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.features.clients.output_tab import OutputTab

HELP_PAGE: Final = "applications.md#in-the-app"


def install(context: WindowContext) -> None:
    """Add the pages and the action that copies sample code."""

    roster = Roster(context)
    RunFollower(context)

    def table() -> QWidget:
        from kafkalab.ui.features.clients.overview import ApplicationsTable

        return ApplicationsTable(context, roster)

    def overview() -> QWidget:
        from kafkalab.ui.features.clients.summary import SummaryPage

        return SummaryPage(context, roster)

    def output() -> QWidget:
        from kafkalab.ui.features.clients.output_tab import OutputTab

        return OutputTab(context, roster)

    def show_output(at_ms: float) -> None:
        context.show_page(CLIENT, "output")
        cast("OutputTab", context.content(CLIENT, "output")).show_moment(at_ms)

    def has_output() -> bool:
        application = shown_application(context).application
        return application is not None and bool(application.tracked_runs)

    def connections() -> QWidget:
        from kafkalab.ui.features.clients.connections import ConnectionsPage

        return ConnectionsPage(context, roster)

    @cache
    def details() -> QWidget:
        from kafkalab.ui.features.clients.details import ApplicationDetails

        return context.adopt(ApplicationDetails(context, roster))

    def show_details() -> None:
        context.show_page(CLIENT)
        context.inspector.show_detail(details())

    def show_oldest_waiting(link: Link) -> None:
        if context.cluster.exists(link) and (place := oldest_waiting(context.cluster, context.cluster.applications[link.name])):
            show_records(context, *place)

    def heading_of_all() -> Heading:
        cluster = context.cluster
        groups = trn("{n} group", "{n} groups", len(cluster.groups))
        if not cluster.can("see_clients"):
            return Heading(tr("Applications"), [groups])
        if (procfile := context.services.launcher.procfile) is not None:
            # These include a service that was deleted from the file, until it has stopped.
            listed = (saved.service for saved in context.services.launcher.saved)
            names = {service.name for service in listed if service is not None} - {RELEASE}
            running = len(names & {run.name for run in cluster.runs.by_id.values() if run.is_running})
            count = tr("{running} of {count} running").format(running=format_count(running), count=format_count(len(names)))
            return Heading(tr("Applications"), [count, tr("from {path}").format(path=f"{procfile.directory.name}/{procfile.path.name}")])
        running = sum(any(map(_has_process, members)) for members in row_members(cluster).values())
        clients = tr("1 client") if cluster.client_words == "1" else tr("{count} clients").format(count=cluster.client_words)
        return Heading(tr("Applications"), [tr("{count} running").format(count=format_count(running)), clients, groups])

    def copy_as_program() -> None:
        from kafkalab.ui.features.clients.snippet_dialog import SnippetDialog, sample_for

        SnippetDialog(context, sample_for(context, roster.chosen)).open()

    def show_ways_in() -> None:
        from kafkalab.ui.features.clients.connect_dialog import ConnectDialog

        gateway = context.gateway
        url = "" if (level := context.player.history.live.schema_registry) is None else level.url
        ConnectDialog(context.window, gateway.ways_in(), is_open=gateway.is_open(), access=gateway.access(), registry_url=url).open()

    def show_all(_: Link) -> None:
        context.show_page(CLIENTS, "all")
        for field in context.stage.tab.findChildren(QLineEdit):
            field.clear()

    def show_client(name: str) -> bool:
        applications = context.cluster.applications
        with_client_id = [application for application in applications.values() if name in application.client_ids]
        found = next(iter(context.cluster.listed_as(name)), None) or max(
            with_client_id, key=lambda application: application.seen_ms, default=None
        )
        if found is not None:
            context.stage.choose_tab(CLIENT, "requests")
            context.show_link(found.link)
        return found is not None

    context.notice_handlers["clients"] = show_all
    context.notice_handlers["oldest_waiting"] = show_oldest_waiting
    context.services.show_client = show_client
    context.services.chosen_client = lambda: roster.chosen
    buttons = ["programs.add_producer", "programs.add_consumer"]
    context.add_page(Page(CLIENTS, tr("Applications"), heading_of_all, order=20, buttons=buttons, primary="runs.run", help_page=HELP_PAGE))
    context.add_tab(CLIENTS, "all", tr("All applications"), table, order=10, needs="see_clients").is_about = LinkKind.APPLICATION
    context.add_tab(CLIENTS, "connections", tr("Connections"), connections, order=60, shows=[LinkKind.CONNECTION], needs="see_clients")
    context.add_page(
        Page(
            CLIENT,
            tr("Application"),
            partial(application_heading, context),
            order=35,
            kind=LinkKind.APPLICATION,
            other_kinds=[LinkKind.GROUP],
            place=CLIENTS,
            thing=lambda: shown_application(context).link,
            parts=[LinkKind.CLIENT, LinkKind.CONNECTION, LinkKind.PARTITION],
            corner=GroupSwitch(context),
            buttons=["groups.reset", "rules.break"],
            help_page=HELP_PAGE,
        )
    )
    context.add_tab(CLIENT, "summary", tr("Overview"), overview, order=10, shows=[LinkKind.CLIENT])
    context.add_tab(CLIENT, "output", tr("Output"), output, order=12, help_page=HELP_PAGE).is_offered = has_output
    context.services.show_output = show_output
    context.registry.add(
        Action(
            "application.details",
            tr("Show application details"),
            show_details,
            menu="Clients",
            on=[LinkKind.APPLICATION, LinkKind.GROUP],
            tip=tr("Shows the instances, connections, API versions and group state in the inspector"),
            why_not=lambda: "" if shown_application(context).link else tr("Select an application or a group first."),
            only_shows=True,
        ),
        Action(
            "clients.copy_as",
            tr("Copy client code…"),
            copy_as_program,
            menu="Clients",
            on=[CLIENTS, *TOPIC_KINDS, LinkKind.APPLICATION, LinkKind.CLIENT, LinkKind.GROUP],
            tip=tr("Producer or consumer code for this cluster in Python, Java, Go, JavaScript or shell"),
            why_not=lambda: "" if context.gateway.bootstrap_servers() else tr("The cluster is not running."),
        ),
        Action(
            "clients.connect",
            tr("Connect a client…"),
            show_ways_in,
            menu="Clients",
            order=11,
            on=[CLIENTS],
            shortcut="Ctrl+Shift+B",
            tip=tr("Shows the addresses that clients can use to connect from this machine, a container or another machine"),
            needs="see_listeners",
        ),
    )
    context.add_inspector_button([LinkKind.CLIENT], "clients.copy_as")


def _has_process(application: Application) -> bool:
    """Whether it runs. A container that has not connected, such as a database, has no instance."""
    return application.is_running or any(run.is_running and run.origin != "log" for run in application.tracked_runs)
