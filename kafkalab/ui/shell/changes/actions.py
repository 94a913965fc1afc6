"""Registers actions that change the cluster. This module is imported at startup, before the window is first painted."""

from __future__ import annotations

from dataclasses import replace

from kafkalab.ui.bridge.calls import COMMANDS, tip_of
from kafkalab.ui.model.core.attachment import why_read_only
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action


def add_change(context: WindowContext, action: Action) -> None:
    """Register an action that modifies the cluster. Its menu and tooltip are taken from the first entry in ``action.commands``."""
    command = next(iter(action.commands))
    marks, tip = COMMANDS[command].marks, tip_of(command, f"lab.{command}(…)")
    context.registry.add(
        replace(action, menu=marks.menu, tip=tip, why_not=lambda: why_read_only(context.cluster.attachment) or action.why_not())
    )
