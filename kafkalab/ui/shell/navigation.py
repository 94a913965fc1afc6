"""Moving through the window by keyboard: views, tabs, panes, filters and the history of the selection."""

from __future__ import annotations

from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QAbstractItemView, QApplication, QLineEdit, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.docks import EXPLORER, INSPECTOR, TIMELINE, Docks
from kafkalab.ui.shell.stage import CLIENTS, GROUPS, OVERVIEW, TOPIC, TRANSACTIONS


class Navigation:
    """Registers the actions of the Go menu, and *Find*."""

    def __init__(self, context: WindowContext, docks: Docks) -> None:
        self._context = context
        self._docks = docks
        selection, keys = context.selection, QKeySequence.StandardKey
        add = partial(context.registry.add, menu="Go")
        add(
            "go.back",
            tr("Back"),
            selection.back,
            shortcut=keys.Back,
            why_not=lambda: "" if selection.can_go_back else tr("There is no earlier selection."),
        )
        add(
            "go.forward",
            tr("Forward"),
            selection.forward,
            shortcut=keys.Forward,
            why_not=lambda: "" if selection.can_go_forward else tr("There is no later selection."),
        )
        add("go.health", tr("Cluster health"), lambda: context.show_link(context.cluster.health.link), shortcut="Ctrl+H")
        add("go.next_tab", tr("Next tab of the view"), partial(self._step_tab, 1), shortcut="Ctrl+PgDown")
        add("go.previous_tab", tr("Previous tab of the view"), partial(self._step_tab, -1), shortcut="Ctrl+PgUp")
        add("go.next_pane", tr("Next pane"), partial(self._step_pane, 1), shortcut="F6")
        add("go.previous_pane", tr("Previous pane"), partial(self._step_pane, -1), shortcut="Shift+F6")
        add("edit.find", tr("Find"), self._find, menu="Edit", shortcut=keys.Find, tip=tr("Goes to the filter of the current pane"))
        for name, text, view in (
            ("topic.show", tr("Show topic"), TOPIC),
            ("group.show", tr("Show group"), GROUPS),
            ("transactions.show", tr("Show transactions"), TRANSACTIONS),
            ("clients.show", tr("Show clients"), CLIENTS),
        ):
            context.registry.add(name, text, partial(context.show_view, view), in_palette=False)

    def add_view_actions(self) -> None:
        """Register an action for each view and each tab, once all are on the stage."""
        add = self._context.registry.add
        for number, (key, view) in enumerate(self._context.stage.views.items(), 1):
            add(f"go.{key.lower()}", view.title, partial(self._go, key), menu="Go", shortcut=f"Ctrl+{number % 10}")
            for tab, page in view.pages.items():
                if tab != OVERVIEW and view.tabs.count() > 1:
                    add(
                        f"go.{key.lower()}.{tab}",
                        f"{view.title} ▸ {view.tabs.tabText(view.tabs.indexOf(page))}",
                        partial(self._go, key, tab),
                    )

    def _go(self, view: str, tab: str = "") -> None:
        self._context.show_view(view, tab)
        _focus_within(self._pages()[-1 if tab else 0])

    def _step_tab(self, step: int) -> None:
        tabs = self._context.stage.current_view.tabs
        tabs.setCurrentIndex((tabs.currentIndex() + step) % tabs.count())

    def _pages(self) -> list[QWidget]:
        view = self._context.stage.current_view
        return [view.pages[OVERVIEW], view.current] if OVERVIEW in view.pages else [view.current]

    def _panes(self) -> list[QWidget]:
        docks, context = self._docks, self._context
        return [context.top_bar, docks[EXPLORER], context.stage.banner, *self._pages(), docks[INSPECTOR], docks[TIMELINE]]

    def _has_focus(self, pane: QWidget) -> bool:
        focus = QApplication.focusWidget() or self._context.window.focusWidget()
        return focus is not None and pane.isAncestorOf(focus)

    def _step_pane(self, step: int) -> None:
        panes = self._panes()[::step]
        after = next((place + 1 for place, pane in enumerate(panes) if self._has_focus(pane)), 0)
        for pane in [*panes[after:], *panes[:after]]:
            if _focus_within(pane):
                return

    def _find(self) -> None:
        # Not the explorer: a topic is chosen there in order to search in it, and typing on its rows filters them anyway.
        pages, timeline = self._pages()[::-1], self._docks[TIMELINE]
        for pane in (*filter(self._has_focus, (*pages, timeline)), *pages, timeline):
            for field in pane.findChildren(QLineEdit):
                if field.property("find") and field.isVisibleTo(pane):
                    pane.show()
                    field.setFocus(Qt.FocusReason.ShortcutFocusReason)
                    field.selectAll()
                    return


def _focus_within(pane: QWidget) -> bool:
    """Give the focus to the rows of a pane, or else to its first control. False if it has none."""
    controls = [
        one for one in pane.findChildren(QWidget) if one.focusPolicy() & Qt.FocusPolicy.TabFocus and one.isVisible() and one.isEnabled()
    ]
    if controls:
        # A dock may be a window of its own.
        pane.activateWindow()
        next((one for one in controls if isinstance(one, QAbstractItemView)), controls[0]).setFocus(Qt.FocusReason.TabFocusReason)
    return bool(controls)
