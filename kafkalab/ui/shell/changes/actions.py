"""Registers actions that change the cluster. This module is imported at startup, before the window is first painted."""

from collections.abc import Callable
from dataclasses import replace

from kafkalab.ui.bridge.calls import COMMANDS, call, tip_of
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.widgets.actions import Action


def add_change(context: WindowContext, action: Action) -> None:
    """Register an action that modifies the cluster. Its menu and tooltip are taken from the first entry in ``action.commands``."""
    command = next(iter(action.commands))
    marks, tip = COMMANDS[command].marks, tip_of(command, f"lab.{command}(…)")
    context.registry.add(replace(action, menu=marks.menu, tip=tip))


def add_switch(context: WindowContext, name: str, title: str, command: str, is_on: Callable[[], bool]) -> None:
    """Add a switch for how the cluster treats applications. It shows the cluster's state, so it stays off if the command fails."""

    def show_state() -> None:
        context.registry[name].setChecked(is_on())

    def toggle() -> None:
        context.order(call(command, on=not is_on()))
        show_state()

    add_change(context, Action(name, title, toggle, on=[CLIENTS], commands=[command], checkable=True, is_offered=context.manages_cluster))
    context.registry.refreshed.connect(show_state)
