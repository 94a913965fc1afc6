"""The part of a request's details that gives the reason for a denial, and the ACL change that would allow the request."""

from typing import Final

from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.analysis.requests.row import Row
from kafkalab.ui.features.access.changes import AclChange
from kafkalab.ui.features.access.dialogs import AddAclDialog, ask_to_remove
from kafkalab.ui.features.access.listing import AclListing, no_authorizer_words
from kafkalab.ui.features.access.verdicts import AclVerdict, resource_words, verdicts_about, verdicts_of
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.changes.parts import ToolLine
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import format_clock, format_clock_second, format_count
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, EmptyState, label
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox

COLUMNS: Final[tuple[Column[AclVerdict], ...]] = (
    Column(translatable("Time"), lambda row: format_clock_second(row.refusal.last_ms), mono=True, width=88),
    Column(translatable("Principal"), lambda row: row.refusal.action.principal, name=True, width=140),
    Column(translatable("Operation"), lambda row: row.refusal.action.operation.word, width=124),
    Column(translatable("Resource"), lambda row: resource_words(*row.refusal.action[3:]), name=True, width=160),
    Column(translatable("Count"), lambda row: format_count(row.refusal.times), lambda row: row.refusal.times, mono=True, width=56),
    Column(
        translatable("Rule"),
        lambda row: tr("✓ allowed now") if row.is_allowed_now else row.rule,
        tone=lambda row: Tone.OK if row.is_allowed_now else Tone.WARN,
        width=200,
    ),
)


class DenialCard(StageView):
    """Shows the denials of one request, or all of them. The nodes count them, so they do not depend on request capture.

    A new denial never takes the selection, so that the user cannot allow it by accident.
    """

    PARTS = (Part.RATES,)

    def __init__(self, context: WindowContext, listing: AclListing) -> None:
        super().__init__()
        self._context = context
        self._listing = listing
        self._made_of: object = None
        self._request: Row | None = None
        self._remedy: AclChange | None = None
        self.empty = EmptyState(self._empty_text(), role="panel")
        self.panel = TablePanel(context, "refusals", tr("Denied requests"), COLUMNS, lambda row: row.refusal.action, empty=self.empty)
        self.panel.table.horizontalHeader().setStretchLastSection(True)
        self.panel.current_changed.connect(self._explain)
        self.reason = label("", "strong", selectable=True, wrap=True)
        self.advice = label("", selectable=True, wrap=True)
        self.origin = ElidedLabel("", "muted")
        self.tool_line = ToolLine(context)
        self.allow = QPushButton(tr("Allow"))
        self.allow.setProperty("role", "primary")
        self.allow.clicked.connect(self._apply)
        self.adjust = QPushButton(tr("Adjust…"))
        self.adjust.setToolTip(tr("Add an ACL with a different operation, prefix or host"))
        self.adjust.clicked.connect(self._adjust)
        self._explanation = QWidget()
        for line in (self.reason, self.advice):
            line.setMinimumWidth(1)
        buttons = hbox(self.tool_line, self.adjust, self.allow)
        vbox(self.reason, self.advice, self.origin, buttons, on=self._explanation, margins=(DOCK_PADDING, 8, DOCK_PADDING, 8), spacing=4)
        self.unexplained = ElidedLabel(tr("The nodes have not reported a reason for this denial."), "muted")
        self.unexplained.setContentsMargins(DOCK_PADDING, 8, DOCK_PADDING, 8)
        vbox((self.panel, 1), self.unexplained, self._explanation, on=self, margins=0, spacing=0)
        set_background(self.panel, "panel")
        listing.changed.connect(self._refresh_when_seen)

    def show_request(self, request: Row | None) -> None:
        """Show only the denials of a request, or all denials for None."""
        if request is not self._request:
            self._request = request
            self.panel.filter.clear()
            self.panel.set_rows([])
            self._made_of = None
        self._refresh_when_seen()

    def _empty_text(self) -> str:
        if self._listing.is_disabled:
            return no_authorizer_words()
        return tr("No requests have been denied. Denied requests appear here with the reason and a command that would allow them.")

    def refresh(self) -> None:
        super().refresh()
        self._listing.ask_if_due()
        self.empty.set_sentence(self._empty_text())
        levels = list(self._context.cluster.refusals.values())
        if self._made_of == (made_of := (levels, self._listing.index)):
            return
        self._made_of = made_of
        was_empty = not self.panel.source.rows
        rows, omitted = verdicts_of(*made_of), sum(level.omitted for level in levels)
        if self._request is not None:
            rows = verdicts_about(self._request, rows)
            omitted = 0
        self.panel.setVisible(self._request is None or len(rows) > 1)
        self.unexplained.setVisible(self._request is not None and not rows)
        summary = trn("{n} denied request", "{n} denied requests", omitted + sum(row.refusal.times for row in rows))
        if omitted:
            summary += " · " + trn("{n} older entry not shown", "{n} older entries not shown", omitted)
        self.panel.set_rows(rows, summary)
        if was_empty and rows:
            self.panel.select_key(rows[0].refusal.action)
        self._explain()

    def _explain(self) -> None:
        row = self.panel.current
        self._explanation.setVisible(row is not None)
        remedy = self._remedy = None if row is None else row.remedy
        if row is None:
            return
        refusal, action = row.refusal, row.refusal.action
        text = tr("{principal} was denied {operation} on {resource}: {rule}")
        self.reason.setText(
            text.format(principal=action.principal, operation=action.operation.word, resource=resource_words(*action[3:]), rule=row.rule)
        )
        self.advice.setText(row.advice)
        self.advice.setVisible(bool(row.advice))
        span = " – ".join(map(format_clock, sorted({refusal.first_ms, refusal.last_ms})))
        self.origin.set_text(" · ".join(filter(None, (refusal.client_id, action.host, refusal.api, span))))
        self.tool_line.show_tool(() if remedy is None else remedy.tool)
        self.tool_line.setVisible(remedy is not None)
        self.allow.setVisible(remedy is not None)
        self.allow.setText(tr("Allow") if remedy is None or remedy.adds else tr("Remove ACL…"))
        self.adjust.setVisible(remedy is not None and remedy.adds)

    def _apply(self) -> None:
        if (remedy := self._remedy) is None:
            return
        if remedy.adds:
            self._context.undo.do(remedy.call, remedy.reverse.call)
        else:
            ask_to_remove(self._context, remedy.acl)

    def _adjust(self) -> None:
        if self._remedy is not None:
            AddAclDialog(self._context, self._listing, self._remedy.acl).open()
