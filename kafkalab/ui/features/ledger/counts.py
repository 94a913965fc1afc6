"""The line in a page's header that says what became of the records of its topic or application."""

from functools import partial
from typing import Final

from PySide6.QtGui import QFontMetrics, QFontMetricsF
from PySide6.QtWidgets import QSizePolicy

from kafkalab.engine.telemetry.events import OffsetsReset
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.listings.built_in_groups import is_built_in_group
from kafkalab.ui.model.listings.ledger_words import (
    COUNTS,
    GIVEN_UP,
    REJECTED,
    CountSign,
    count_tip,
    count_words,
    given_up_count,
    limit_words,
)
from kafkalab.ui.model.listings.skips import are_skips_counted, skips_in, uncounted_words
from kafkalab.ui.model.state.ledger import Count, Scope
from kafkalab.ui.model.why import CountOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT, GROUP, TOPIC
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.shell.services.requests import show_requests, term
from kafkalab.ui.shell.services.trace import show_trace
from kafkalab.ui.theme.plain_text import caption, visible, visible_lines
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel
from kafkalab.ui.widgets.boxes import hbox

_LINKED: Final = {kind: sign for kind, sign in COUNTS.items() if kind != "acknowledged"} | {"rejected": REJECTED, "archived": GIVEN_UP}
_PROBLEMS: Final = tuple(kind for kind, sign in COUNTS.items() if sign.tone is not Tone.TEXT)


def _words(sign: CountSign, count: Count) -> str:
    return tr("{count} {outcome}").format(count=count_words(count), outcome=tr(sign.name))


class LedgerLine(StageView):
    """Each nonzero count links to its records. On the Trace page, the links switch between the kinds of record."""

    PARTS = (Part.LEDGER, Part.LAG, Part.FINDINGS, Part.APPLICATIONS)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.everything = LinkLabel(tr("Ledger"))
        self.everything.setToolTip(tr("Lists the affected records in Trace"))
        self.everything.clicked.connect(partial(self._open, ""))
        self.links = {kind: LinkLabel("") for kind in _LINKED}
        for kind, link in self.links.items():
            link.setProperty("tone", _LINKED[kind].tone.value)
            link.clicked.connect(partial(self._open, kind))
        self._shorter: list[str] = []
        # The acknowledged count keeps growing, so it comes last, where it moves no link.
        self.verdict = ElidedLabel("", "muted", self._fit_verdict)
        hbox(self.everything, *self.links.values(), (self.verdict, 1), on=self, margins=0, spacing=14)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.hide()
        for signal in (context.selection.changed, context.stage.tab_changed, context.stage.refresh_requested, context.hiding_changed):
            signal.connect(self.refresh)

    def _scope(self) -> Scope | None:
        context = self._context
        if context.stage.current == TRACE:
            return context.services.traced_scope()
        link = context.stage.page.subject if context.stage.current in (TOPIC, CLIENT) else None
        return Scope.of_link(link, context.cluster.applications) if link is not None and context.cluster.exists(link) else None

    def refresh(self) -> None:
        super().refresh()
        scope = self._scope()
        self.setVisible(scope is not None)
        if scope is None:
            return
        counts = {kind: self._context.cluster.ledger.count(scope, kind) for kind in (*COUNTS, "rejected")}
        counts["archived"] = self._archived(scope)
        counts["skipped"] = counts["skipped"]._replace(value=counts["skipped"].value - self._harmless_skips(scope))
        for kind, sign in _LINKED.items():
            link = self.links[kind]
            link.setVisible(counts[kind].value > 0)
            link.setText(caption(f"{MARKS.get(sign.tone, '')} {_words(sign, counts[kind])}".lstrip()))
            link.setToolTip(visible_lines(count_tip(sign, counts[kind])))
        self._show_verdict(scope, counts)

    def _harmless_skips(self, scope: Scope) -> int:
        """Count what built-in consumers such as *Your consumer* have missed in a topic. Their own pages and Trace still list it."""
        if self._context.stage.current != TOPIC:
            return 0
        cluster = self._context.cluster
        return sum(count for (_, group), count in cluster.ledger.troubles(scope, "skipped").items() if is_built_in_group(cluster, group))

    def _show_verdict(self, scope: Scope, counts: dict[str, Count]) -> None:
        acknowledged = counts["acknowledged"]
        limits = limit_words(sorted({limit for kind in ("acknowledged", *_PROBLEMS) for limit in counts[kind].limits}))
        parts = [_words(COUNTS["acknowledged"], acknowledged)] if acknowledged.value else []
        whole, brief = self._conclusion(scope, counts, is_limited=bool(limits))
        self._shorter = [" · ".join((*parts, brief)), brief] if brief else []
        self.verdict.set_text(" · ".join(filter(None, (*parts, whole))), "\n".join(limits))

    def _conclusion(self, scope: Scope, counts: dict[str, Count], *, is_limited: bool) -> tuple[str, str]:
        """Return what the counts do not say, in full and in brief."""
        skips = skips_in(self._context.cluster, scope)
        if skips and not self._context.hides_diagnoses:
            return uncounted_words(skips), tr("skips in Findings")
        if any(counts[kind].value for kind in _PROBLEMS):
            return "", ""
        if is_limited:
            return tr("no problems found, but the counts may be incomplete"), tr("may be incomplete")
        # The ledger cannot see the records that Kafka Streams drops.
        if any(group in self._context.cluster.streams.by_id for group in (scope.group, *scope.application_groups)):
            return tr("no records lost by the cluster"), ""
        # After a reset, the ledger does not count a skipped record that the group had fetched.
        if skips or self._harmless_skips(scope) or self._has_reset_forward(scope) or not are_skips_counted(self._context.cluster, scope):
            return tr("no records lost, duplicated or reordered"), tr("none lost")
        return tr("no records lost, duplicated, reordered or skipped"), tr("none lost")

    def _fit_verdict(self, text: str, metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
        return next((each for each in (visible(text), *self._shorter) if metrics.horizontalAdvance(each) <= width), "…")

    def _has_reset_forward(self, scope: Scope) -> bool:
        cluster = self._context.cluster
        resets = cluster.events.find(OffsetsReset, until_ms=cluster.now_ms, where=lambda reset: scope.has_group(reset.group_id))
        return any(move.new > max(move.old, 0) and scope.topic in ("", move.topic) for reset in resets for move in reset.moves)

    def _archived(self, scope: Scope) -> Count:
        cluster = self._context.cluster
        groups = (cluster.groups[name] for name in (scope.group, *scope.application_groups) if name in cluster.groups)
        # Partition leaders count the abandoned records of a share group only while it has members.
        parts = [given_up_count(cluster, group) for group in groups if group.is_share_type and group.members]
        return Count(sum(part.value for part in parts), max((part.limits for part in parts), default=()))

    def _open(self, kind: str, *_: object) -> None:
        context = self._context
        if (scope := self._scope()) is None:
            return
        if kind == "archived":
            context.show_link(Link.group(scope.group) if scope.group else Link.application(scope.application))
            context.show_page(GROUP, "in_flight")
        elif kind == "rejected":
            subject = term("app", context.cluster.exact_name(scope.application)) if scope.application else term("topic", scope.topic or "*")
            show_requests(context, f"Produce error:any {subject}")
        else:
            show_trace(context, CountOf(kind, scope))
