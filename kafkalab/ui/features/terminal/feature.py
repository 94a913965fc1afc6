"""Adds *Open terminal* and, in the macOS application, *Shell commands…*."""

from functools import partial
from pathlib import Path

from PySide6.QtGui import QAction

from kafkalab.common.processes.own_commands import app_commands_directory, commands_directory
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    """Register the actions."""
    context.registry.add(
        Action(
            "terminal.open",
            tr("Open terminal"),
            partial(_open_terminal, context),
            menu="Cluster",
            bar="Cluster",
            order=12,
            on=[LinkKind.CLUSTER],
            tip=tr("Opens a terminal with Kafka's tools on PATH and this cluster's address in KAFKA_BOOTSTRAP_SERVERS"),
            why_not=lambda: "" if context.gateway.bootstrap_servers() else tr("The cluster is not running."),
            is_offered=lambda: context.has_cluster,
            only_shows=True,
        )
    )
    if (commands := app_commands_directory()) is not None:
        context.registry.add(
            Action(
                "terminal.links",
                tr("Shell commands…"),
                partial(_show_links, context, commands),
                menu="File",
                order=89,
                tip=tr("Installs or removes the links that put kafkalab and Kafka's tools on PATH"),
                role=QAction.MenuRole.ApplicationSpecificRole,
            )
        )


def _open_terminal(context: WindowContext) -> None:
    from kafkalab.ui.bridge.terminals import TerminalSetup, open_terminal

    if (commands := commands_directory()) is None:
        context.tell(tr("KafkaLab's commands were not found. Install KafkaLab with pip or uv, and start it from there."), error=True)
        return
    greeting = tr("kafkalab and Kafka's tools are on PATH in this terminal.")
    setup = TerminalSetup(commands, context.gateway.bootstrap_servers(), greeting, is_own_cluster=context.manages_cluster())
    context.jobs.start(
        lambda _: open_terminal(setup),
        request="terminal.open",
        owner=context.window,
        on_error=lambda error: context.tell(tr_message(str(error)), error=True),
    )


def _show_links(context: WindowContext, commands: Path) -> None:
    from kafkalab.ui.bridge.command_links import CommandLinks
    from kafkalab.ui.features.terminal.links_dialog import LinksDialog

    LinksDialog(context.window, context.jobs, CommandLinks(commands)).open()
