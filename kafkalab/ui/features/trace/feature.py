"""Adds the Trace page and its actions."""

from functools import partial
from typing import TYPE_CHECKING, Final, cast

from kafkalab.analysis.trace.results import VALUE_LENGTH_MAX, TracedRecord, TraceSubject
from kafkalab.ui.features.trace.rows import RESEND, path_of
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import TRACE, Link, LinkKind
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.why import CountOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import FLOW, Page
from kafkalab.ui.shell.services.flow import flow_page, show_flow
from kafkalab.ui.shell.services.trace import TraceMenu, show_trace, why_no_trace
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.features.trace.view import TraceView

SAMPLED_RECORDS: Final = 12
"""The number of records whose values *Trace by* offers."""


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    _Feature(context)


class _Feature:
    def __init__(self, context: WindowContext) -> None:
        self._context = context
        self._subject: TraceSubject | CountOf | None = None
        context.add_page(
            Page(
                TRACE,
                tr("Trace"),
                lambda: Heading(tr("Trace")) if self._built is None else self._built.heading(),
                order=35,
                help_page="trace-a-record.md",
            )
        )
        self._tab = context.add_tab(TRACE, "records", tr("Trace"), self._build, order=10)
        self._tab.why_not = str
        context.registry.add(
            Action(
                "trace.show",
                tr("Trace a record…"),
                self._ask_value,
                menu="Records",
                shortcut="Ctrl+Shift+F",
                tip=tr("Find a value in all topics, with each record's writer and readers"),
                why_not=lambda: why_no_trace(context),
            ),
            Action("trace.by", tr("Trace by") + " ▾", self._trace_by, why_not=self._why_no_records, only_shows=True, in_palette=False),
            Action("trace.flow", tr("Show in Flow"), self._show_in_flow, why_not=self._why_no_records, only_shows=True, in_palette=False),
            Action("trace.close", tr("Close trace"), self._close, menu="Records", on=[TRACE], only_shows=True, in_palette=False),
        )
        context.services.traced_value = lambda: "" if self._built is None else self._built.feed.trace.subject.value
        context.services.traced_scope = self._scope
        context.page_buttons[TRACE] = lambda: ["trace.by", "trace.flow"] if self._scope() is None else []
        context.notice_handlers["ledger.show"] = partial(show_trace, context)
        context.notice_handlers[RESEND] = self._resend
        context.selection.changed.connect(self._follow)
        context.link_shown.connect(self._follow)
        context.link_shown.connect(self._focus)

    def _build(self) -> TraceView:
        from kafkalab.ui.features.trace.view import TraceView

        return TraceView(self._context)

    @property
    def _built(self) -> TraceView | None:
        return cast("TraceView | None", self._tab.built)

    @property
    def _view(self) -> TraceView:
        return cast("TraceView", self._tab.content())

    def _scope(self) -> Scope | None:
        if self._built is None:
            return Scope()
        return None if self._built.count is None else self._built.count.scope

    def _subject_of(self, link: Link | None) -> TraceSubject | CountOf | None:
        if link is None or (link.kind, link.name) != (LinkKind.PLACE, TRACE):
            return None
        if isinstance(link.query, TraceSubject | CountOf):
            return link.query
        return TraceSubject(link.row.strip()) if link.row.strip() and not why_no_trace(self._context) else None

    def _follow(self, link: Link | None) -> None:
        """Trace the subject of a link. It is part of the selection, so that *Back* returns to an earlier trace."""
        subject = self._subject_of(link)
        if isinstance(subject, TraceSubject) and len(subject.value) > VALUE_LENGTH_MAX:
            self._context.tell(tr("Enter a value of 1 to {most:,} characters to trace.").format(most=VALUE_LENGTH_MAX), error=True)
        elif subject is not None and subject != self._subject:
            self._start(subject)

    def _start(self, subject: TraceSubject | CountOf) -> None:
        self._subject = subject
        # The ledger is part of the model, so it rewinds.
        self._tab.asks_cluster = isinstance(subject, TraceSubject)
        flow_page(self._context).show_path(None)
        self._view.trace(subject)

    def _focus(self, link: Link) -> None:
        if (subject := self._subject_of(link)) is not None:
            self._view.take_focus()
        if isinstance(subject, CountOf) and self._view.picture.rows:
            self._view.picture.choose(0)

    def _ask_value(self) -> None:
        self._context.show_page(TRACE)
        self._view.search.setFocus()
        self._view.search.selectAll()

    def _why_no_records(self) -> str:
        return "" if self._built is not None and self._built.feed.trace.records else tr("The trace has no records.")

    def _trace_by(self) -> None:
        context, view = self._context, self._view
        # One record for each topic gives the most variety.
        records = {record.topic: record for record in view.feed.trace.records if not record.is_lost}
        menu = TraceMenu(context, list(records.values())[:SAMPLED_RECORDS], view, without=view.value)
        menu.open_below(context.stage.head.button_of("trace.by") or view)

    def _show_in_flow(self) -> None:
        path = path_of(self._context.cluster, self._view.feed.trace)
        show_flow(self._context).show_path(path)

    def _close(self) -> None:
        if self._built is not None:
            self._start(CountOf("", Scope()))
        self._context.show_page(FLOW)

    def _resend(self, record: TracedRecord) -> None:
        from kafkalab.ui.shell.record_view.reading import read_record

        context = self._context
        read_record(
            context,
            record,
            self._view,
            lambda detail: context.services.resend_dead_letters([detail.record]),
            lambda reason: context.tell(reason, error=True),
        )
