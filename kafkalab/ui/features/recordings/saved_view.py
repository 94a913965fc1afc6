"""Notes the page and the moment that a window shows, and returns to that page when the recording is opened."""

from kafkalab.analysis.recording.about import SavedView
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.frame.successors import successor_of
from kafkalab.ui.shell.services.requests import DENIED, show_requests


def current_view(context: WindowContext) -> SavedView:
    """Describe what the window is showing."""
    stage = context.stage
    subject = stage.page.subject or Link.cluster()
    return SavedView(
        at_ms=context.player.at_ms,
        page=stage.current,
        tab=stage.tab.key,
        name=subject.name,
        node_id=subject.node_id,
        traced_value=context.services.traced_value() if stage.current == TRACE else "",
    )


def show_view(context: WindowContext, view: SavedView) -> None:
    """Open the saved page, or its successor. Nothing happens if this version has no such page, or if the page's item does not exist."""
    page_key, tab_key = successor_of(view.page, view.tab)
    if (page := context.stage.pages.get(page_key)) is None:
        return
    if page.thing is not None:
        if not context.cluster.exists(subject := Link(page.kind, view.name, node_id=view.node_id)):
            return
        context.show_link(subject)
    elif view.traced_value:
        context.show_link(Link.trace(view.traced_value))
    elif view.tab == "refusals":
        show_requests(context, DENIED)
    tab = context.stage.tabs[page.key].get(tab_key)
    context.show_page(page.key, tab_key if tab is not None and not tab.why_not() else "")
