"""Keeps the current page, the sidebar and the inspector in sync with the selection.

The selection is either the entity that the page is about, such as a topic, or an item on that page, such as a partition. Selecting an item
on the page opens the inspector.
"""

from dataclasses import replace

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QDockWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.frame.dismissals import Dismissals
from kafkalab.ui.shell.frame.sidebar import Sidebar
from kafkalab.ui.shell.parts.page_head import Diagnosis
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.row_table import RowTable


class Showing(QObject):
    """Updates the page, sidebar and inspector when the selection or the current page changes."""

    def __init__(self, context: WindowContext, sidebar: Sidebar, inspector: QDockWidget) -> None:
        super().__init__(context)
        self._context = context
        self._sidebar = sidebar
        self._inspector = inspector
        self._page_left = ""
        self._subject: Link | None = None
        self._last_subjects: dict[str, Link | None] = {}  # keyed by page
        self._is_returning = False
        self._awaited: Link | None = None
        """The entity whose page was closed because the entity does not exist at the displayed time. The page reopens when the user moves to
        a time at which the entity exists.
        """
        self._dismissals = Dismissals(context)
        context.stage.diagnosis.dismissed.connect(self._dismiss)
        context.selection.changed.connect(self._selected)
        context.selection.returned.connect(self._return_to_page)
        context.stage.page_changed.connect(self._page_changed)
        context.stage.tab_changed.connect(self._arrange)
        context.stage.refresh_requested.connect(self.refresh)
        context.inspector.detail_changed.connect(self.place_inspector)
        context.registry.add(
            Action(
                "view.inspector",
                tr("Inspector"),
                self._toggle_inspector,
                menu="View",
                order=31,
                tip=tr("Selection details"),
                checkable=True,
            )
        )
        inspector.visibilityChanged.connect(context.registry["view.inspector"].setChecked)

    def refresh(self) -> None:
        """Update the page header. If the page's entity was deleted, go to the corresponding list page."""
        context, page = self._context, self._context.stage.page
        context.stage.update_available_tabs()
        was, subject = self._subject, page.subject
        if was is not None and was.kind in page.kinds and not context.cluster.exists(was):
            self._subject = None
            context.show_page(page.place)
            self._awaited = was if context.is_past else None
            return
        if self._awaited is not None and context.cluster.exists(self._awaited):
            context.show_link(self._awaited)
            return
        if page.place and subject is not None and context.selection.link is None:
            # The page was empty when it was opened, and now shows the first entity in the list. Select that entity explicitly, so that the
            # page keeps showing it if another one is inserted before it.
            context.selection.select(subject)
            return
        self._subject = subject
        self._clear_filters(page.key, subject)
        heading, stage = page.heading(), context.stage
        stage.head.show_heading(heading)
        is_hidden = stage.shows_own_notice or context.hides_banner
        found = self._dismissals.remaining(None if is_hidden else context.banner_of(page, heading))
        stage.show_diagnosis(None if found is None else self._without_links_here(found))
        stage.diagnosis.disable_commands(context.gateway.why_not())
        buttons = context.page_buttons[page.key]() if page.key in context.page_buttons else page.buttons
        offered = [name for name in (*buttons, page.primary) if name and not context.registry.restriction(name)]
        stage.head.show_buttons([context.registry[name] for name in offered if context.registry[name].isVisible()], page.primary)
        link = context.selection.link
        is_own = link is not None and context.home_of(link)[0] == page.key
        self._sidebar.model.leave_out(context.services.unlisted() - {subject})
        self._sidebar.show_first_of(
            link if is_own and (page.place or page.rows) else None, subject, stage.pages[page.place or page.key].subject
        )

    def _without_links_here(self, found: Diagnosis) -> Diagnosis:
        actions = tuple(action for action in found.actions if action.action != "show" or not self._is_shown(action.link))
        if (self._context.stage.current, self._context.stage.tab.key) == (TOPIC, "records"):
            # The records are already shown, so their remedy comes first.
            actions = tuple(sorted(actions, key=lambda action: action.action not in ("skip", "dead_letters.resend")))
        return replace(found, actions=actions, others=tuple(map(self._without_links_here, found.others)))

    def _is_shown(self, link: Link) -> bool:
        context = self._context
        page, tab = context.home_of(link)
        if page != context.stage.current or tab:
            return (page, tab) == (context.stage.current, context.stage.tab.key)
        return link in (context.stage.page.subject, context.selection.latest(link.kind))

    def _clear_filters(self, page: str, subject: Link | None) -> None:
        """Clear a page's table filters when it turns to another topic, node or application, whose rows they would hide."""
        if self._last_subjects.get(page) not in (None, subject):
            for tab in self._context.stage.tabs[page].values():
                for table in tab.findChildren(RowTable):
                    table.clear_filter()
        self._last_subjects[page] = subject

    def place_inspector(self) -> None:
        """Open the inspector if the page has a selected item. Otherwise, close the inspector."""
        context, link = self._context, self._context.selection.link
        is_part = link is not None and link.kind not in (*context.stage.page.kinds, context.stage.tab.is_about, LinkKind.PLACE)
        self._inspector.setVisible(is_part or context.inspector.has_detail)

    def close_inspector(self) -> None:
        """Close the inspector, and select the entity that the current page is about. If the inspector was showing a custom widget, such as
        a record's details, the selection is left unchanged.
        """
        context = self._context
        if context.inspector.has_detail:
            context.inspector.show_detail(None)
        else:
            context.selection.select(context.stage.page.subject)
        self._inspector.hide()

    def _dismiss(self) -> None:
        if (displayed := self._context.stage.diagnosis.displayed) is not None:
            self._dismissals.add(displayed)
            self.refresh()

    def _toggle_inspector(self) -> None:
        self._inspector.setVisible(self._inspector.isHidden())

    def _selected(self, link: Link | None) -> None:
        context, page = self._context, self._context.stage.page
        context.inspector.show_detail(None)
        is_foreign = link is not None and link.kind not in page.kinds and link.kind not in page.parts and link != page.subject
        if link is not None and (link.kind is LinkKind.PLACE or (page.place and is_foreign)):
            context.show_page(*context.home_of(link))
        self._arrange()

    def _return_to_page(self, page: str) -> None:
        self._is_returning = True
        self._context.show_page(page)
        self._is_returning = False

    def _page_changed(self) -> None:
        context, link = self._context, self._context.selection.link
        left, self._page_left = self._page_left, context.stage.current
        if not self._is_returning and (link is None or context.home_of(link)[0] != context.stage.current):
            context.selection.select(context.stage.page.subject, left)

    def _arrange(self) -> None:
        self._subject = self._awaited = None
        self._context.registry.refresh()
        self.refresh()
        self.place_inspector()
