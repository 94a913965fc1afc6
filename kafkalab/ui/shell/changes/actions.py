"""Registration of actions and tabs. This module is imported before the window's first paint."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt

from kafkalab.ui.bridge.calls import COMMANDS, PYTHON_PREFIX
from kafkalab.ui.language import tr
from kafkalab.ui.model.attachment import why_read_only
from kafkalab.ui.shell.context import WindowContext


def add_change(context: WindowContext, name: str, text: str, command: str, run: Callable[[], object], why_not: Callable[[], str]) -> None:
    """Add the action for a command that changes the cluster."""
    marks = COMMANDS[command].marks
    context.registry.add(
        name,
        text,
        run,
        menu=marks.menu,
        tip=f"{tr(marks.tip)} {PYTHON_PREFIX}lab.{command}(…)",
        why_not=lambda: why_read_only(context.cluster.attachment) or why_not(),
    )


def focus_on_click(context: WindowContext, view: str, tab: str) -> Callable[[], None]:
    """Let a click on a tab put the cursor into the tab's field; arrow keys on the tab bar do not. Returns a function that does the same."""
    shown = context.stage.views[view]

    def show() -> None:
        context.show_view(view, tab)
        context.page(view, tab).setFocus(Qt.FocusReason.ShortcutFocusReason)

    shown.tabs.tabBarClicked.connect(lambda index: show() if shown.tabs.widget(index) is shown.pages[tab] else None)
    return show
