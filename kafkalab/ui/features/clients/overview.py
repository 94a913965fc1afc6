"""The table of applications, with their buttons and their output if KafkaLab runs them.

The built-in consumers that were added to a group share a row.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import QModelIndex
from PySide6.QtWidgets import QWidget

from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.ui.features.clients.control_panel import ControlPanel
from kafkalab.ui.features.clients.heading import activity_words
from kafkalab.ui.features.clients.path import rate_words
from kafkalab.ui.features.clients.roster import Roster, RosterPage
from kafkalab.ui.features.clients.row_buttons import BUTTONS_WIDTH, RowButtons
from kafkalab.ui.itemmodels.tables import Column, Order
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.applications import Application, ShownStatus, TopicTraffic
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.lag import Lag
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.rates import TimeSeries
from kafkalab.ui.model.core.states import Sign, Tone
from kafkalab.ui.model.listings.built_in_groups import current_members, row_lag, row_members
from kafkalab.ui.model.listings.curves import recent_lag
from kafkalab.ui.model.listings.findings import labeled_text
from kafkalab.ui.model.listings.lag_trend import trend_per_minute, trend_words
from kafkalab.ui.model.listings.run_controls import has_commands
from kafkalab.ui.model.listings.skips import skipped_words
from kafkalab.ui.model.ranking.application_facts import ApplicationFacts, facts_of
from kafkalab.ui.model.ranking.earlier import earlier_words
from kafkalab.ui.model.ranking.entry import FINDINGS
from kafkalab.ui.model.ranking.of_skips import skips_by_application
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.lag_curve import LagCurve
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.services import CommandPanel
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import EmptyState


class _Row(NamedTuple):
    link: Link
    application: Application
    status: ShownStatus
    facts: ApplicationFacts
    earlier: int
    """The number of problems from its earlier starts."""
    lag: Lag | None
    recent_lag: TimeSeries
    trend: int | None
    controls: CommandPanel


def _combined(name: str, first: Application, members: Sequence[Application]) -> Application:
    """Return a stand-in with the instances and the fetch rates of several consumers."""
    reads: defaultdict[str, TopicTraffic] = defaultdict(TopicTraffic)
    for member in members:
        for topic, traffic in member.reads.items():
            reads[topic].rate += traffic.rate
            reads[topic].is_estimate |= traffic.is_estimate
    instances = tuple(instance for member in members for instance in member.instances)
    return replace(first, name=name, summary=None, reads=dict(reads), instances=instances)


def _total_series(parts: Sequence[TimeSeries]) -> TimeSeries:
    totals: defaultdict[float, float] = defaultdict(float)
    for part in parts:
        for at_ms, value in zip(part.times_ms, part.values, strict=True):
            totals[at_ms] += value
    series = TimeSeries()
    for at_ms, value in sorted(totals.items()):
        series.add(at_ms, value)
    return series


def _total_rate(traffic: Mapping[str, TopicTraffic]) -> float:
    return sum(topic.rate for topic in traffic.values())


def _format_rate(traffic: Mapping[str, TopicTraffic]) -> str:
    words = rate_words(_total_rate(traffic))
    return f"≈ {words}" if words and any(topic.is_estimate for topic in traffic.values()) else words


def _count_column(title: str, count: Callable[[Application], int], width: int) -> Column[_Row]:
    return Column(
        title,
        lambda row: format_count(value) if (value := count(row.application)) else "",
        lambda row: count(row.application),
        mono=True,
        width=width,
    )


def _runs_text(application: Application) -> str:
    count = format_count(application.runs)
    return count if application.is_runs_exact or application.runs == 1 else f"≈ {count}"


def _rate_column(title: str, traffic: Callable[[Application], Mapping[str, TopicTraffic]], width: int) -> Column[_Row]:
    return Column(
        title,
        lambda row: _format_rate(traffic(row.application)),
        lambda row: _total_rate(traffic(row.application)),
        mono=True,
        tip=tr("Records per second"),
        width=width,
    )


def _columns(*, has_controls: bool) -> list[Column[_Row]]:
    """Return the columns. The command and the buttons take the place of the traffic, which the user can show again."""
    traffic: list[Column[_Row]] = [
        Column(tr("Last 2 min"), lambda _: "", width=96, delegate=partial(LagCurve, history=lambda row: row.recent_lag)),
        Column(
            tr("Trend"),
            lambda row: "" if row.trend is None else trend_words(row.trend),
            lambda row: row.trend or 0,
            tone=lambda row: row.status.sign.tone if row.trend and row.trend > 0 and row.status.sign.is_problem else Tone.MUTED,
            width=92,
        ),
        _rate_column(tr("Fetch rate"), lambda application: application.reads, width=84),
        _rate_column(tr("Write rate"), lambda application: application.writes, width=84),
        replace(_count_column(tr("Instances"), lambda application: len(application.instances), width=80), hidden=True),
        Column(tr("Runs"), lambda row: _runs_text(row.application), lambda row: row.application.runs, mono=True, width=60, hidden=True),
        Column(tr("Activity"), lambda row: activity_words(row.application), width=110, grows=True, hidden=True),
    ]
    columns: list[Column[_Row]] = [
        Column(
            tr("Application"),
            lambda row: row.application.name,
            # A tool that comes and goes must not move the buttons of the services.
            lambda row: (has_controls and not row.controls.command, row.application.label),
            name=True,
            detail=lambda row: row.application.software,
            label=lambda row: row.application.label,
            width=130,
            initial_order=Order.ASCENDING,
        ),
        Column(
            tr("Process"),
            lambda row: row.facts.process.text,
            lambda row: (-row.status.urgency, -row.application.seen_ms),
            tone=lambda row: row.facts.process.tone,
            detail=lambda row: row.status.reason,
            width=160,
        ),
        Column(
            tr("Lag"),
            lambda row: row.lag.cell if row.lag else "",
            lambda row: row.lag.records if row.lag else -1,
            mono=True,
            width=64,
            hidden=has_controls,
        ),
    ]
    # These come last, so that the widths and the order that earlier versions have saved still apply.
    added: list[Column[_Row]] = [
        Column(
            "Kafka",
            lambda row: row.facts.kafka.text,
            tone=lambda row: row.facts.kafka.tone,
            detail=lambda row: row.status.reason,
            term="",
            shown_at=2,
        ),
        Column(tr("Errors"), lambda row: row.facts.errors.text, tone=lambda row: row.facts.errors.tone, shown_at=4),
        Column("", lambda row: earlier_words(row.earlier), tone=lambda _: Tone.ACCENT, is_optional=True, hidden=True, shown_at=5),
    ]
    if not has_controls:
        return [*columns, *traffic, *added]
    return [
        *columns,
        *(replace(column, hidden=True) for column in traffic),
        Column(tr("Command"), lambda row: row.controls.command, mono=True, tone=lambda _: Tone.MUTED, stretches=True, yields=True),
        Column(
            "",
            lambda _: "",
            width=BUTTONS_WIDTH,
            detail=lambda row: " ".join(button.text for button in row.controls.buttons),
            delegate=partial(RowButtons, buttons_of=lambda row: row.controls.buttons),
        ),
        *added,
    ]


def _earlier_column(panel: TablePanel[_Row]) -> int:
    return panel.model.columnCount() - 1


def _of_several(facts: ApplicationFacts, members: Sequence[Application]) -> ApplicationFacts:
    """Replace the counts of the most urgent member with the number that all have read."""
    summaries = [member.summary for member in members if member.summary is not None]
    records = sum(reads.records for summary in summaries for reads in summary.reads)
    return facts._replace(kafka=facts.kafka._replace(words=tr("read {count:,}").format(count=records)))


class ApplicationsTable(RosterPage):
    """The table of applications. A double click opens an application's page."""

    PARTS = (*RosterPage.PARTS, Part.RUNS, Part.APPLICATIONS, Part.FINDINGS)

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__(context, roster)
        sentence = tr("Applications appear here when they connect to the bootstrap address.")
        empty = EmptyState(sentence, context.registry["traffic.start"], extra=ActionButton(context.registry["runs.run"]))
        self._traffic = self._make_panel("application-health", _columns(has_controls=False), (10, 11), empty)
        self._control_panel: ControlPanel[_Row] | None = None
        self.panel = self._traffic
        """The table that is shown."""
        self._column.addWidget(self._traffic)

    def refresh(self) -> None:
        super().refresh()
        context = self._context
        unlisted = context.services.unlisted()
        skips = skips_by_application(context.cluster, context.findings.entries)
        has_controls = context.manages_cluster() and has_commands(context.cluster, bool(context.services.launcher.saved))
        listed = [(link, members) for link, members in row_members(context.cluster).items() if link not in unlisted]
        rows = [self._row(link, members, skips, has_controls=has_controls) for link, members in listed]
        if has_controls and self._control_panel is None:
            table = self._make_panel("application-controls", _columns(has_controls=True), (12,), role="panel")
            self._control_panel = ControlPanel(context, table, lambda row: row.application)
            self._column.addWidget(self._control_panel)
        self._traffic.setVisible(not has_controls)
        self.panel = self._traffic
        if self._control_panel is not None:
            self._control_panel.setVisible(has_controls)
            self.panel = self._control_panel.panel if has_controls else self._traffic
        self.panel.table.show_optional_columns(lambda _: any(row.earlier for row in rows))
        self.panel.set_rows(rows, trn("{n} application", "{n} applications", len(rows)))

    def _make_panel(
        self, key: str, columns: Sequence[Column[_Row]], former_counts: Sequence[int], empty: QWidget | None = None, role: str = "stage"
    ) -> TablePanel[_Row]:
        panel = TablePanel(
            self._context,
            key,
            tr("All applications"),
            columns,
            lambda row: row.link.name if row.link.kind is LinkKind.APPLICATION else row.link,
            link=lambda row: row.link,
            kind=LinkKind.APPLICATION,
            empty=empty,
            former_column_counts=former_counts,
            role=role,
        )
        panel.activated.connect(lambda row: self._context.show_link(row.link))
        panel.table.clicked.connect(partial(self._follow_link, panel))
        return panel

    def _follow_link(self, panel: TablePanel[_Row], index: QModelIndex) -> None:
        if index.column() == _earlier_column(panel) and index.data():
            self._context.show_page(FINDINGS)

    def _row(self, link: Link, members: Sequence[Application], skips: Mapping[str, Sequence[Finding]], *, has_controls: bool) -> _Row:
        """Build the row of one application, or of several that are listed as one. These show their most urgent status and their totals."""
        cluster = self._context.cluster
        findings = self._context.findings
        current = current_members(members)
        statuses = {member.name: member.shown_status(is_hidden=self._context.hides_diagnoses) for member in current}
        first = max(current, key=lambda member: statuses[member.name].urgency)
        status = statuses[first.name]
        if (mark := findings.marks.get(first.link)) is not None:
            status = ShownStatus(Sign(mark.sign.glyph, mark.label, mark.sign.tone), mark.headline)
        controls = self._context.services.command_panel(first)
        application = first if first.link == link and len(members) == 1 else _combined(link.name, first, current)
        lag = row_lag(cluster, members)
        lag_words = lag.words if lag is not None and has_controls else ""
        facts = facts_of(cluster, findings, first, lag_words=lag_words, is_starting=controls.is_starting)
        if len(current) > 1:
            facts = _of_several(facts, current)
        skipped = [finding for member in current for finding in skips.get(member.name, ())]
        if skipped and mark is None:
            facts = facts._replace(kafka=facts.kafka._replace(words=f"{facts.kafka.words}, {skipped_words(skipped)}"))
            status = status._replace(reason=f"{status.reason} {labeled_text(cluster, skipped[0])}".strip())
        recent = _total_series([recent_lag(member, cluster.now_ms) for member in current])
        return _Row(
            link=link,
            application=application,
            status=status,
            facts=facts,
            earlier=sum(first.link in entry.marked for entry in findings.earlier),
            lag=lag,
            recent_lag=recent,
            trend=trend_per_minute(recent) if first.is_running else None,
            controls=controls,
        )
