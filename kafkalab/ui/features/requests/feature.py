"""Adds the Requests page, the Requests tab of a client's page, and their actions."""

from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import CLIENT, Page
from kafkalab.ui.shell.services.requests import REQUEST, REQUESTS, show_requests, term
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.bridge.request_feed import RequestFeed, Snapshot
    from kafkalab.ui.features.requests.view import RequestsView
    from kafkalab.ui.features.requests.wording import RowWording

HELP_PAGE: Final = "requests.md"
_KEYS: Final = {
    **dict.fromkeys(TOPIC_KINDS, "topic"),
    LinkKind.APPLICATION: "app",
    LinkKind.GROUP: "group",
    LinkKind.TRANSACTION: "transaction",
}


def install(context: WindowContext) -> None:
    """Install the feature. It does not read the captured requests or import most of its modules until a request list is first shown."""
    requests = _Requests(context)
    context.add_page(
        Page(REQUESTS, tr("Requests"), requests.heading, order=40, buttons=["requests.export"], primary="rules.add", help_page=HELP_PAGE)
    )
    context.add_tab(REQUESTS, "all", tr("Requests"), partial(requests.build, of_client=False), order=10, needs="see_requests")
    context.add_tab(
        CLIENT, "requests", tr("Requests"), partial(requests.build, of_client=True), order=30, help_page=HELP_PAGE, needs="see_requests"
    )
    requests.add_page_actions()
    requests.add_row_actions()


class _Requests:
    def __init__(self, context: WindowContext) -> None:
        self._context = context
        self._views: list[RequestsView] = []
        self._snapshot: Snapshot | None = None

    @cached_property
    def _wording(self) -> RowWording:
        from kafkalab.ui.features.requests.wording import RowWording

        return RowWording(self._context.cluster.node_name, self._context.cluster.label_of)

    @cached_property
    def _feed(self) -> RequestFeed:
        from kafkalab.ui.bridge.request_feed import RequestFeed

        feed = RequestFeed(self._context, self._context.gateway, self._context.jobs, self._wording.of)
        feed.is_resting = lambda: self._context.attention.is_resting
        feed.until_ms = lambda: self._context.player.at_ms if self._context.is_past else None
        feed.advanced.connect(self._on_snapshot)
        return feed

    @property
    def _view(self) -> RequestsView | None:
        return next((view for view in self._views if view.isVisible()), None)

    def build(self, *, of_client: bool) -> RequestsView:
        from kafkalab.ui.features.requests.view import RequestsView

        self._views.append(RequestsView(self._context, self._feed, self._wording, of_client=of_client))
        return self._views[-1]

    def heading(self) -> Heading:
        if (snapshot := self._snapshot) is None or not snapshot.capacity_bytes or self._context.is_past:
            return Heading(tr("Requests"))
        size = tr("capture buffer: {used} of {size}").format(
            used=format_bytes(snapshot.size_bytes), size=format_bytes(snapshot.capacity_bytes)
        )
        return Heading(tr("Requests"), (size, tr("including inter-node requests") if snapshot.has_nodes else ""))

    def _on_snapshot(self, snapshot: Snapshot) -> None:
        before, self._snapshot, registry = self._snapshot, snapshot, self._context.registry
        registry["requests.nodes"].setChecked(snapshot.has_nodes)
        if before is None:
            registry.refresh()

    def add_page_actions(self) -> None:
        context, action = self._context, partial(Action, menu=REQUESTS, on=[REQUESTS], why_not=self._why_no_list, needs="see_requests")
        context.registry.add(
            Action("go.requests", tr("Requests"), partial(context.show_page, REQUESTS), in_palette=False),
            action(
                "requests.export",
                tr("Export…"),
                self._export,
                only_shows=True,
                tip=tr("Saves the listed requests as JSON Lines or as a Wireshark capture"),
                why_not=lambda: self._why_no_list() or ("" if self._view and self._view.model.rows else tr("The list is empty.")),
            ),
            action(
                "requests.export_lanes",
                tr("Export lanes as image…"),
                self._export_lanes,
                only_shows=True,
                why_not=lambda: "" if self._view and self._view.table.has_lanes else tr("Switch to the Lanes view first."),
            ),
            action(
                "requests.nodes",
                tr("Capture requests between nodes"),
                lambda: self._feed.configure(nodes=context.registry["requests.nodes"].isChecked()),
                tip=tr("Starts capturing the requests that nodes use for replication, the quorum, heartbeats and transaction markers"),
                checkable=True,
            ),
            action("requests.size", tr("Capture size…"), self._ask_size),
            action("requests.clear", tr("Clear captured requests"), lambda: self._feed.clear(), shortcut="Ctrl+L", destroys=True),
            action("requests.show", tr("Show requests"), self._show, menu="Clients", on=list(_KEYS), why_not=str, in_palette=False),
        )

    def add_row_actions(self) -> None:
        for name, title, tip, reason in (
            (
                "requests.follow_record",
                tr("Show this record's requests"),
                tr("Shows the requests that wrote, replicated, fetched and committed the record"),
                tr("Select a request that produced, fetched or committed a record."),
            ),
            (
                "requests.follow_rebalance",
                tr("Follow rebalance"),
                tr("Shows the requests sent by the group's members during the current or most recent rebalance"),
                tr("Select a request from a group member, such as JoinGroup or Heartbeat."),
            ),
            (
                "requests.follow_transaction",
                tr("Follow transaction"),
                tr("Shows all requests in the transaction, up to its commit or abort"),
                tr("Select a request with a transactional id."),
            ),
        ):
            why_not = partial(self._why_no_related, name, reason)
            self._context.registry.add(
                Action(
                    name,
                    title,
                    partial(self._show_related, name),
                    menu=REQUESTS,
                    order=60,
                    on=[REQUEST],
                    tip=tip,
                    why_not=why_not,
                    only_shows=True,
                    needs="see_requests",
                )
            )

    def _why_no_list(self) -> str:
        return "" if self._context.stage.tab.built in self._views and self._snapshot else tr("Open the Requests page first.")

    def _why_no_related(self, name: str, reason: str) -> str:
        return "" if self._view is not None and name in self._view.trails else reason

    def _show_related(self, name: str) -> None:
        if (view := self._view) is not None and name in view.trails:
            view.pick(view.trails[name], as_lanes=True)

    def _show(self) -> None:
        if (link := self._context.selection.link) is not None and link.kind in _KEYS:
            name = self._context.cluster.exact_name(link.name) if link.kind is LinkKind.APPLICATION else link.name
            show_requests(self._context, term(_KEYS[link.kind], name))

    def _export(self) -> None:
        from kafkalab.ui.features.requests.exporting import export_requests

        if (view := self._view) is not None:
            export_requests(self._context, view.listed_rows())

    def _export_lanes(self) -> None:
        from kafkalab.ui.features.requests.exporting import export_picture

        if (view := self._view) is not None:
            export_picture(self._context, view.picture)

    def _ask_size(self) -> None:
        from kafkalab.ui.features.requests.size_dialog import SizeDialog

        assert self._snapshot is not None
        dialog = SizeDialog(self._context.window, round(self._snapshot.capacity_bytes / 1e6))
        dialog.succeeded.connect(lambda size_mb: self._feed.configure(size_mb=size_mb))
        dialog.open()
