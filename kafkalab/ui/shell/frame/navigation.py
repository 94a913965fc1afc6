"""Keyboard navigation: moving between pages, tabs, panes and filters, and stepping through the selection history."""

import sys
from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QAbstractItemView, QApplication, QLineEdit, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.frame.docks import INSPECTOR, SIDEBAR, TIMELINE, Docks
from kafkalab.ui.shell.parts.stage import CLIENTS, CLUSTER, FLOW, TOPIC, TOPICS
from kafkalab.ui.widgets.actions import Action

_KEYS: Final = (
    ("go.flow", FLOW, "flow"),
    ("go.topic", TOPICS, "all"),
    ("go.records", TOPIC, "records"),
    ("go.groups", CLIENTS, "groups"),
    ("go.failover", CLUSTER, "failover"),
    ("go.clients", CLIENTS, "all"),
    ("go.programs", CLIENTS, "programs"),
    ("go.transactions", CLIENTS, "transactions"),
)
"""The pages and tabs that Ctrl+1 to Ctrl+8 switch to."""


class Navigation:
    """Registers the navigation actions and the *Find* action."""

    def __init__(self, context: WindowContext, docks: Docks, strip: QWidget) -> None:
        self._strip = strip
        self._context = context
        self._docks = docks
        selection, keys = context.selection, QKeySequence.StandardKey
        add = context.registry.add
        add(
            Action(
                "go.back",
                tr("Back"),
                selection.back,
                menu="View",
                order=20,
                shortcut=keys.Back,
                why_not=lambda: "" if selection.can_go_back else tr("There is no previous page in the history."),
            ),
            Action(
                "go.forward",
                tr("Forward"),
                selection.forward,
                menu="View",
                order=20,
                shortcut=keys.Forward,
                why_not=lambda: "" if selection.can_go_forward else tr("There is no next page in the history."),
            ),
            Action(
                "go.health",
                tr("Go to the worst problem"),
                context.top_bar.pill.click,
                # On macOS, Qt maps Ctrl to ⌘ and Meta to Control, and ⌘H hides the app.
                shortcut="Meta+Ctrl+H" if sys.platform == "darwin" else "Ctrl+H",
            ),
        )
        add(Action("go.next_tab", tr("Next tab"), partial(context.stage.step_tab, 1), shortcut="Ctrl+PgDown"))
        add(Action("go.previous_tab", tr("Previous tab"), partial(context.stage.step_tab, -1), shortcut="Ctrl+PgUp"))
        add(Action("go.next_pane", tr("Next pane"), partial(self._step_pane, 1), shortcut="F6"))
        add(Action("go.previous_pane", tr("Previous pane"), partial(self._step_pane, -1), shortcut="Shift+F6"))
        add(
            Action(
                "edit.find",
                tr("Find"),
                self._find,
                menu="Edit",
                order=22,
                shortcut=keys.Find,
                only_shows=True,
                tip=tr("Focuses the filter in the current pane"),
            )
        )
        for name, text, on in (
            ("node.show", tr("Show node"), []),
            ("topic.show", tr("Show topic"), list(TOPIC_KINDS)),
            ("group.show", tr("Show group"), [LinkKind.GROUP]),
            ("transactions.show", tr("Show transactions"), [LinkKind.TRANSACTION]),
            ("clients.show", tr("Show client"), [LinkKind.CONNECTION]),
            ("application.show", tr("Show application"), [LinkKind.APPLICATION, LinkKind.CLIENT]),
        ):
            add(Action(name, text, self._open_selected, on=on, in_palette=False))
        context.add_inspector_button([LinkKind.NODE], "node.show", tr("Open"))

    def add_page_actions(self) -> None:
        """Register a navigation action for each tab. Call this after all tabs have been added."""
        add, stage = self._context.registry.add, self._context.stage
        for number, (name, key, tab) in enumerate(_KEYS, 1):
            is_first = not stage.pages[key].place and tab == next(iter(stage.tabs[key]))
            title = stage.pages[key].title if is_first else stage.tabs[key][tab].title
            go = partial(self._go_to_first, key) if is_first else partial(self._go, key, tab)
            add(Action(name, title, go, shortcut=f"Ctrl+{number}", in_palette=False))
        for key, page in stage.pages.items():
            for tab, shown in stage.tabs[key].items():
                title = f"{page.title} ▸ {shown.title}" if len(stage.tabs[key]) > 1 else page.title
                add(Action(f"go.{key.lower()}.{tab}", title, partial(self._go, key, tab), is_offered=shown.is_offered))

    def _open_selected(self) -> None:
        if (link := self._context.selection.link) is not None:
            self._context.show_link(link)

    def _go(self, page: str, tab: str) -> None:
        self._context.show_page(page, tab)
        _focus_within(self._context.stage.tab)

    def _go_to_first(self, page: str) -> None:
        """Go to a page's first available tab. Some tabs are unavailable for an external cluster."""
        self._go(page, next((key for key, tab in self._context.stage.tabs[page].items() if not tab.why_not()), ""))

    def _panes(self) -> list[QWidget]:
        docks, context, stage = self._docks, self._context, self._context.stage
        right = [docks[INSPECTOR], *filter(None, [docks.guide])]
        return [context.top_bar, docks[SIDEBAR], stage.head, stage.diagnosis, stage.tab, stage.banner, *right, docks[TIMELINE], self._strip]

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
        # The *Find* action never focuses the sidebar filter, because a user who has just selected a topic most likely wants to search
        # within it. The user can filter the sidebar by simply typing in it.
        stage, timeline = self._context.stage, self._docks[TIMELINE]
        if (self._has_focus(timeline) and _focus_filter(timeline)) or _focus_filter(stage.tab):
            return
        if stage.current == TOPIC:
            stage.show_page(TOPIC, "records")
        if not _focus_filter(stage.tab):
            _focus_filter(timeline)


def _focus_filter(pane: QWidget) -> bool:
    """Focus a pane's filter or search field. Returns False if the pane has no such field."""
    for field in pane.findChildren(QLineEdit):
        if field.property("find") and field.isVisibleTo(pane):
            pane.show()
            field.setFocus(Qt.FocusReason.ShortcutFocusReason)
            field.selectAll()
            return True
    return False


def _focus_within(pane: QWidget) -> bool:
    """Move the focus to a pane's table or list, or to its first control if it has neither. Returns False if there is nothing to focus."""
    controls = [
        child
        for child in pane.findChildren(QWidget)
        if child.focusPolicy() & Qt.FocusPolicy.TabFocus and child.isVisible() and child.isEnabled()
    ]
    if controls:
        # Activate the pane's window, because a floating dock is a separate window.
        pane.activateWindow()
        views = [control for control in controls if isinstance(control, QAbstractItemView)]
        with_current_row = [view for view in views if view.currentIndex().isValid()]
        (with_current_row or views or controls)[0].setFocus(Qt.FocusReason.TabFocusReason)
    return bool(controls)
