"""The tab that shows a topic's configs, and which segments will be deleted next under the retention policy."""

from typing import Final

from kafkalab.records.times import format_time
from kafkalab.ui.features.settings.editor import SettingsEditor
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.forecast import SegmentForecast, forecast, loss_words
from kafkalab.ui.shell.changes.parts import PlainTable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_bytes, format_count, format_offset
from kafkalab.ui.theme.tokens import ROW_HEIGHT

FORECAST_INTERVAL_MS: Final = 1000
ANY_HEIGHT: Final = (1 << 24) - 1
"""Qt's QWIDGETSIZE_MAX."""
_SEGMENTS: Final[tuple[Column[SegmentForecast], ...]] = (
    Column(
        translatable("Segment"),
        lambda row: f"{row.partition} @ {format_offset(row.segment.base_offset)}",
        lambda row: row.partition.partition,
        name=True,
        tip=translatable("The segment's partition and base offset"),
        width=124,
    ),
    Column(
        translatable("Deleted"),
        lambda row: str(row.changed),
        lambda row: row.changed.due_ms,
        tone=lambda row: Tone.WARN if row.changed.due_ms == 0 else Tone.TEXT if row.changed == row.present else Tone.ACCENT,
        detail=lambda row: row.changed.reason(),
        width=200,
    ),
    Column(translatable("Records"), lambda row: format_count(row.records), lambda row: row.records, mono=True, width=70),
    Column(
        translatable("Size"),
        lambda row: format_bytes(row.segment.size_bytes),
        lambda row: row.segment.size_bytes,
        mono=True,
        width=76,
        is_optional=True,
    ),
    Column(
        translatable("Newest record"),
        lambda row: format_time(row.segment.max_timestamp),
        tone=lambda _: Tone.MUTED,
        width=180,
        is_optional=True,
    ),
    Column(
        translatable("Before the change"),
        lambda row: "" if row.changed == row.present else row.present.words,
        tone=lambda _: Tone.MUTED,
        is_optional=True,
    ),
)


class TopicSettings(SettingsEditor):
    """The config editor for the currently selected topic."""

    FIRST = ("retention.ms", "retention.bytes", "cleanup.policy", "min.insync.replicas", "segment.ms", "segment.bytes")

    def __init__(self, context: WindowContext) -> None:
        segments = PlainTable(
            tr("Segments in order of deletion"),
            _SEGMENTS,
            lambda row: (row.partition, row.segment.base_offset),
        )
        super().__init__(context, segments)
        self.segments = segments
        self._shown_at_ms = 0.0
        segments.hide()

    def refresh(self) -> None:
        """Refresh the configs and the estimated segment deletion times."""
        super().refresh()
        if abs(self._context.cluster.now_ms - self._shown_at_ms) >= FORECAST_INTERVAL_MS:
            self._show()

    def _subject(self) -> str:
        return self._context.topic

    def _arrange(self, *, is_stacked: bool) -> None:
        super()._arrange(is_stacked=is_stacked)
        segments = self.segments
        segments.show_optional_columns(lambda _: is_stacked)
        # The configs get the height that the segments do not need.
        frame = 2 * segments.frameWidth() + segments.horizontalHeader().sizeHint().height()
        if segments.horizontalScrollBar().maximum():
            frame += segments.horizontalScrollBar().sizeHint().height()
        segments.setMaximumHeight(frame + segments.source.rowCount() * ROW_HEIGHT if is_stacked else ANY_HEIGHT)

    def _preview(self, value: str | None) -> str:
        cluster = self._context.cluster
        self._shown_at_ms, topic = cluster.now_ms, cluster.topics.get(self._topic or "")
        rows = [] if topic is None else forecast(topic, {} if value is None else {self._name: value}, cluster.now_ms)
        self.segments.source.set_rows(rows)
        # An attached cluster has none either, because the Kafka protocol has no request that lists segments.
        self.segments.setVisible(bool(rows))
        self._lay_out()
        if topic is None or value is None:
            return ""
        return loss_words(topic, rows, cluster.groups.values(), self._name, self._settings[self._name].value or "", value)
