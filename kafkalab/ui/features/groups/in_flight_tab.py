"""The table of a share group's in-flight records, with totals per outcome."""

from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.share import RangeInFlight
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.log_view.deliveries import KIND_OF_STATE, counts_words, holder_of, lock_left_s
from kafkalab.ui.model.log_view.lanes import KIND_WORDS, range_words
from kafkalab.ui.shell.changes.parts import stage_column
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.widgets.basic import DOCK_PADDING, EmptyState, label


class InFlightRow(NamedTuple):
    """A table row for a range of consecutive offsets in a partition."""

    partition: TopicPartition
    offsets: RangeInFlight
    lock_left_s: int
    delivery_limit: int
    holder: str


_COLUMNS: Final[tuple[Column[InFlightRow], ...]] = (
    Column(translatable("Partition"), lambda row: str(row.partition), name=True, width=160),
    Column(
        translatable("Offsets"),
        lambda row: range_words(row.offsets.first_offset, row.offsets.last_offset + 1),
        lambda row: row.offsets.first_offset,
        mono=True,
        width=150,
    ),
    Column(
        translatable("State"), lambda row: tr(KIND_WORDS[KIND_OF_STATE[row.offsets.state]]), detail=lambda row: row.offsets.state, width=190
    ),
    Column(translatable("Held by"), lambda row: row.holder, name=True, detail=lambda row: row.offsets.member_id, width=150),
    Column(
        translatable("Lock expires in"),
        lambda row: tr("{seconds} s").format(seconds=row.lock_left_s) if row.offsets.state == "acquired" else "",
        lambda row: row.lock_left_s,
        mono=True,
        width=100,
    ),
    Column(
        translatable("Delivery count"),
        lambda row: f"{row.offsets.delivery_count} / {row.delivery_limit}",
        lambda row: row.offsets.delivery_count,
        mono=True,
        tone=lambda row: Tone.WARN if row.offsets.delivery_count > 1 else Tone.MUTED,
        width=110,
    ),
)


class InFlightTab(StageView):
    """The table of in-flight records. Double-clicking a row opens its records."""

    PARTS = (Part.GROUPS, Part.RATES)

    def __init__(self, context: WindowContext, chosen: Callable[[], Group | None]) -> None:
        super().__init__()
        self._cluster, self._chosen = context.cluster, chosen
        self.panel = TablePanel(
            context,
            "in_flight",
            tr("Records in flight"),
            _COLUMNS,
            lambda row: (row.partition, row.offsets.first_offset),
            empty=EmptyState(tr("No records in flight. Partition leaders report in-flight records only while the group has members.")),
        )
        self.panel.activated.connect(
            lambda row: show_records(context, row.partition.topic, row.partition.partition, row.offsets.first_offset)
        )
        self.counts = label("", "muted", selectable=True, wrap=True)
        self.counts.setContentsMargins(DOCK_PADDING, 8, DOCK_PADDING, 2)
        column = stage_column(self)
        column.addWidget(self.counts)
        column.addWidget(self.panel, 1)
        context.selection.changed.connect(self._refresh_when_seen)

    def refresh(self) -> None:
        """Show the selected group."""
        super().refresh()
        cluster, group = self._cluster, self._chosen()
        partitions = (partition for tp in sorted(group.partitions if group else ()) if (partition := cluster.partition(*tp)) is not None)
        flights = {
            state.topic_partition: flight
            for state in partitions
            if group and (flight := cluster.group_tracker.in_flight_records(group.group_id, state))
        }
        names = group.member_names if group else {}
        rows = [
            InFlightRow(
                tp, offset_range, lock_left_s(flight, offset_range, cluster.now_ms), flight.delivery_limit, holder_of(offset_range, names)
            )
            for tp, flight in flights.items()
            for offset_range in flight.ranges
        ]
        omitted = sum(flight.omitted for flight in flights.values())
        self.panel.set_rows(rows, trn("{n} more range not shown", "{n} more ranges not shown", omitted) if omitted else "")
        counts = counts_words(*(flight.counts for flight in flights.values()))
        self.counts.setText(tr("Totals since the current partition leaders started serving this group: {counts}").format(counts=counts))
        self.counts.setVisible(bool(counts))
