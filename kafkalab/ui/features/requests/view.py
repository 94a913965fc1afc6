"""A request list with its filter and detail view, for all clients or for a single client."""

import time
from collections.abc import Callable
from functools import cached_property, partial
from typing import Final

from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtGui import QHideEvent, QShowEvent
from PySide6.QtWidgets import QMenu, QWidget

from kafkalab.analysis.requests.follow import record_of
from kafkalab.analysis.requests.query import InvalidRequestFilter, is_denied
from kafkalab.analysis.requests.row import Row
from kafkalab.ui.bridge.request_feed import RequestFeed, Snapshot
from kafkalab.ui.features.requests.detail import RequestDetail
from kafkalab.ui.features.requests.filter_bar import FilterBar
from kafkalab.ui.features.requests.following import traced_subject, trails_of
from kafkalab.ui.features.requests.model import RequestsModel
from kafkalab.ui.features.requests.picking import Picking
from kafkalab.ui.features.requests.table import RequestsTable
from kafkalab.ui.features.requests.wording import RowWording
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.listings.request_listing import ApplicationScope, RequestListing
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.applications import shown_application
from kafkalab.ui.shell.services.requests import DENIED, REQUEST, Picked, term
from kafkalab.ui.shell.services.trace import is_traced, show_trace
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, hairline, set_role
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox
from kafkalab.ui.widgets.cards import GAP, card, splitter
from kafkalab.ui.widgets.form import reason_of
from kafkalab.ui.widgets.saving import PROGRESS_AFTER_MS

FOLLOW_ACTIONS: Final = ("requests.follow_rebalance", "requests.follow_transaction")
LIST_SHARES: Final = ((53, 47), (66, 34))
"""The heights of the request table and the detail view, as percentages of the total height. The first pair of values is used in list mode,
and the second in sequence diagram mode.
"""


class RequestsView(QWidget):
    """The request list. It receives newly captured requests only while it is visible."""

    export_action = "requests.export"

    def __init__(self, context: WindowContext, feed: RequestFeed, wording: RowWording, *, of_client: bool) -> None:
        super().__init__()
        self.trails: dict[str, Picked] = {}
        self.picking: Picking | None = None
        self._context = context
        self._feed = feed
        self._of_client = of_client
        self._listing = RequestListing("")
        self._shown: object = None
        """Identifies the source of the table's rows. When the source changes, the list is replaced instead of being updated."""
        self._asked_s = 0.0
        self._had_lanes = False
        self.model = RequestsModel(wording)
        self.table = RequestsTable(self.model)
        self.bar = FilterBar(self.table)
        self.detail = RequestDetail(context, wording)
        self.status = ElidedLabel("", "muted")
        self.trace = LinkLabel(tr("Trace record"))
        self._denial_room = QWidget()
        self._lower = QWidget()
        self.newest = LinkLabel("")
        self.links = {name: LinkLabel(context.registry[name].text()) for name in FOLLOW_ACTIONS}
        self._lay_out()
        self._connect()
        self._show_selected()

    def _lay_out(self) -> None:
        set_background(self, "stage")
        self.picture, foot = QWidget(), QWidget()
        vbox(self.table.lanes, self.table, on=self.picture, margins=0, spacing=0)
        hbox((self.status, 1), self.trace, *self.links.values(), self.newest, on=foot, margins=(8, 0, 8, 0), spacing=16)
        foot.setFixedHeight(24)
        upper, lower = LIST_SHARES[False]
        self._halves = splitter(Qt.Orientation.Vertical, (card(self.picture, hairline(), foot), upper), (self._lower, lower))
        vbox(self._denial_room, (self.detail, 1), on=self._lower, margins=0, spacing=GAP)
        banners = [] if self._of_client else [self._context.adopt(build()) for build in self._context.services.requests.banners]
        vbox(self.bar, *banners, (self._halves, 1), on=self, margins=(DOCK_PADDING, GAP, DOCK_PADDING, GAP), spacing=GAP)

    def _connect(self) -> None:
        self._feed.advanced.connect(self._apply_snapshot)
        self._feed.progressed.connect(self._show_progress)
        self._feed.failed.connect(self._show_failure)
        self._context.changed.connect(self._follow_client)
        self._context.moment_changed.connect(self._reset_rows)
        self._context.selection.changed.connect(self._follow_client)
        self.bar.filter_changed.connect(self._ask)
        self.bar.filter_changed.connect(self._show_selected)
        self.trace.clicked.connect(self._trace_record)
        self.bar.help_requested.connect(partial(self._context.show_help, "requests.md#filters"))
        self.bar.back.clicked.connect(lambda: self.pick(None))
        self.bar.forms.idToggled.connect(self._set_view_mode)
        self.table.chosen.connect(self._show_selected)
        self.detail.record_changed.connect(self._show_selected)
        self.table.moved.connect(self._show_newest_link)
        self.table.menu_opening.connect(self.fill_menu)
        self.newest.clicked.connect(self.table.show_newest)
        for name, link in self.links.items():
            link.clicked.connect(self._context.registry[name].trigger)

    def listed_rows(self) -> list[Row]:
        """Return the listed requests, including each of the folded ones."""
        snapshot = self._feed.snapshot
        return snapshot.rows if self.model.counts and snapshot is not None else self.model.rows

    def show_only(self, where: str, picked: Picked | None) -> None:
        """Choose which requests are listed, using either a filter or a set of related requests."""
        self._clear_rows()
        self.bar.field.setText(where)
        self.pick(picked, as_lanes=picked is not None and picked.as_lanes)

    def pick(self, picked: Picked | None, *, as_lanes: bool = False) -> None:
        """Show a set of related requests. Pass None to return to the filtered list in its previous display mode."""
        if self.picking is None:
            self._had_lanes = self.table.has_lanes
        else:
            self.picking.stop()
            self.picking.deleteLater()
        self.picking = None if picked is None else Picking(self, self._context.jobs, picked, self.table.selected)
        if self.picking is not None:
            self.picking.found.connect(self._show_rows)
        self.bar.show_picked("" if picked is None else picked.title)
        self.bar.forms.button(as_lanes or self._had_lanes).setChecked(True)
        if self.isAncestorOf(self.window().focusWidget()):
            self.table.setFocus()
        self.bar.filter_changed.emit()

    # --- the feed --------------------------------------------------------------------------------

    def _scope(self) -> ApplicationScope | None:
        if not self._of_client:
            return None
        _, application, group = shown_application(self._context)
        if application is None and group is not None:
            return ApplicationScope("", group.group_id)
        if application is not None and application.is_group_part and group is not None:
            return ApplicationScope("", group.group_id)
        if application is not None and application.service:
            services = self._context.cluster.listed_as(application.shared_name)
            others = filter(None, (each.summary for each in services if each is not application))
            instances = frozenset(instance.id for summary in others for instance in summary.instances)
            return ApplicationScope(application.shared_name, other_instances=instances)
        return ApplicationScope("" if application is None else application.name)

    def _ask(self) -> None:
        if self.isVisible():
            self._listing, self._asked_s = RequestListing("" if self.picking else self.bar.field.text(), self._scope()), time.monotonic()
            self._feed.serve(self._listing)

    def _reset_rows(self) -> None:
        """Discard all rows after the user jumps to another point in time. This includes the visible rows, because they may show requests
        that were sent after that time.
        """
        self._shown = None
        if self.picking is None:
            self._ask()
        else:
            self.pick(self.picking.picked, as_lanes=self.table.has_lanes)

    def _follow_client(self) -> None:
        if self.isVisible() and (scope := self._scope()) is not None and scope != self._listing.scope:
            self.show_only(self.bar.field.text(), None)

    def _clear_rows(self) -> None:
        self._shown = None
        self.table.begin([])
        self.table.set_empty_text("")

    @property
    def _is_listing_active(self) -> bool:
        return self._feed.listing is self._listing

    def _apply_snapshot(self, snapshot: Snapshot) -> None:
        if not self._is_listing_active:
            return
        set_role(self.bar.field, "")
        self._asked_s = float("inf")
        if self.picking is None:
            self._show_rows()
        else:
            self.picking.search(snapshot.all_rows)
            self._show_status(snapshot)

    def _show_rows(self) -> None:
        snapshot, scope = self._feed.snapshot, self._listing.scope
        assert snapshot is not None, "rows are only searched in a snapshot"
        rows = snapshot.rows if self.picking is None else self.picking.rows
        self.model.counts = {}
        if snapshot.folded is not None and self.picking is None and not self.table.has_lanes:
            rows, self.model.counts = snapshot.folded
        shown = self.picking or (self._listing.where, scope, snapshot.ring_id)
        had_rows = bool(self.model.rows)
        if shown == self._shown:
            self.table.go_on(rows, snapshot.all_rows)
        else:
            self._shown = shown
            self.table.begin(rows, at_top=self.picking is not None)
        if had_rows != bool(self.model.rows):
            self._context.registry.refresh()
        self._show_status(snapshot)

    def _show_status(self, snapshot: Snapshot) -> None:
        count, total, picking = len(snapshot.rows if self.picking is None else self.picking.rows), len(snapshot.all_rows), self.picking
        facts = [trn("{n} row", "{n} rows", count)]
        if picking is not None:
            facts += [] if picking.is_complete else [tr("searching…")]
            facts += [] if snapshot.has_nodes else [tr("requests between nodes are not captured")]
        elif total and self._listing.where.strip():
            facts = [tr("{shown} of {total} shown").format(shown=format_count(count), total=format_count(total))]
        if snapshot.dropped:
            facts.append(tr("{count} older requests evicted").format(count=format_count(snapshot.dropped)))
        self._say(" · ".join(facts), "muted")
        if not snapshot.capacity_bytes:
            empty = tr("Request capture is off. To turn it on, choose Capture size… from the ⋯ menu on the Requests page.")
        elif picking is not None or (total and self._listing.where.strip()):
            empty = tr("No captured requests match the filter.")
        elif self._context.is_past:
            empty = tr("There are no captured requests before this time.")
        elif self._of_client:
            empty = tr("There are no captured requests from this application.")
        else:
            empty = tr("No requests yet. Connect a client to see its requests and responses here.")
        self.table.set_empty_text(empty)

    def _show_progress(self, share: float) -> None:
        if self._is_listing_active and (time.monotonic() - self._asked_s) * 1000 > PROGRESS_AFTER_MS:
            self._say(tr("Filtering… {percent}%").format(percent=int(share * 100)), "muted")

    def _show_failure(self, error: Exception) -> None:
        if self.isVisible():
            set_role(self.bar.field, "invalid" if isinstance(error, InvalidRequestFilter) else "")
            self._say(f"✕ {reason_of(error)}", "error")

    def _say(self, text: str, role: str) -> None:
        self.status.set_text(text)
        set_role(self.status, role)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._follow_client()
        self._ask()
        self._show_selected()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self._context.services.requests.row = None
        if self._is_listing_active or self._feed.listing is None:
            self._feed.serve(None)
        self._listing = RequestListing(self._listing.where, self._listing.scope)
        if self.picking is None:
            self.table.release_hidden_rows()
        else:
            self.picking.stop()

    # --- the selected row ------------------------------------------------------------------------

    def _set_view_mode(self, form: int, is_checked: bool) -> None:
        if is_checked:
            self._halves.setSizes([share * 1_000 for share in LIST_SHARES[form]])
            self.table.show_lanes(bool(form))

    def _show_newest_link(self) -> None:
        below = 0 if self.picking is not None else self.table.rows_below
        self.newest.setVisible(bool(below))
        self.newest.setText("↓ " + tr("{count} newer").format(count=format_count(below)))

    def _show_selected(self) -> None:
        row = self.table.selected
        if self.isVisible():
            self._context.services.requests.row = row
        self.detail.show_row(row)
        self.detail.setVisible(row is not None)
        self._show_denials(row)
        record = None if row is None else record_of(row, self.detail.record)
        self.trace.setVisible(record is not None and is_traced(self._context, record[0]))
        self.trails = trails_of(row, self.detail.record)
        for name, link in self.links.items():
            link.setVisible(name in self.trails and self.trails[name].title != self.bar.title.whole_text())
        self._show_newest_link()
        self._context.registry.refresh()

    def _trace_record(self) -> None:
        if (row := self.table.selected) is not None and (record := record_of(row, self.detail.record)) is not None:
            show_trace(self._context, traced_subject(self._context.cluster, row, *record))

    def _show_denials(self, row: Row | None) -> None:
        """Explain the selected request's denial. Without a selection, the filter for denied requests also lists the uncaptured ones."""
        lists_all = not self._of_client and self.picking is None and DENIED in self.bar.field.text().lower().split()
        is_shown = lists_all if row is None else is_denied(row)
        if is_shown:
            self._explain_denials(row)
        self._denial_room.setVisible(is_shown)
        self._lower.setVisible(is_shown or row is not None)

    @cached_property
    def _explain_denials(self) -> Callable[[Row | None], None]:
        denials, explain = self._context.services.denial_card()
        vbox(card(denials), on=self._denial_room, margins=0)
        return explain

    def fill_menu(self, menu: QMenu, index: QModelIndex) -> None:
        """Select a row and add its actions to the menu."""
        registry = self._context.registry
        if index.row() != self.table.currentIndex().row() or self.table.selected is None:
            self.table.setCurrentIndex(index)
        registry.refresh()
        offered = sorted((spec for spec in registry if REQUEST in spec.on), key=lambda spec: spec.order)
        for section in dict.fromkeys(spec.menu for spec in offered):
            menu.addActions([registry[spec.id] for spec in offered if spec.menu == section])
            menu.addSeparator()
        if self.picking is None and self.table.selected is not None:
            for title, sign in ((tr("Show only"), ""), (tr("Hide"), "!")):
                terms = menu.addMenu(title)
                for text in _terms_of(self.table.selected, self._context.cluster.exact_name(self.table.selected.application)):
                    terms.addAction(caption(text), partial(self.bar.add_term, sign + text))
        menu.addAction(registry["requests.export"])
        if self.table.has_lanes:
            menu.addAction(registry["requests.export_lanes"])


def _terms_of(row: Row, application: str) -> list[str]:
    names = {
        "app": [application],
        "client": [row.client_id],
        "topic": row.topics[:3],
        "group": row.groups[:3],
        "error": [row.error],
        "broker": [row.node_id],
    }
    terms = [term(key, name) for key, values in names.items() for name in values if name != ""]
    return [row.api or "is:connection", *terms, *(["is:idle"] if row.is_idle else [])]
