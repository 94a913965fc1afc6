"""The table of all topics."""

from collections import defaultdict
from typing import Final

from PySide6.QtWidgets import QCheckBox

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.client.offsets import MAX_TIMESTAMP, MAX_TIMESTAMP_FROM, list_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import RetentionFacts
from kafkalab.ui.features.topics.rows import COLUMNS, TopicRow, topic_row
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.diagnoses.forecast import RETENTION_SETTINGS, retention_of
from kafkalab.ui.shell.changes.parts import stage_column
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import format_bytes

ASK_INTERVAL_S: Final = 20.0
ROWS_PER_REFRESH_MAX: Final = 250
"""If there are more topics than this, the rows are refreshed in batches so that the UI stays responsive."""
_INTERNAL_KEY: Final = "topics/internal"

Asked = dict[str, tuple[RetentionFacts | None, int]]
"""Maps each topic name to its retention settings and the timestamp of its newest record."""


class TopicsOverview(StageView):
    """The topic overview table. Double-clicking a row opens the topic's page."""

    PARTS = (Part.TOPICS, Part.RATES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._rows: dict[str, TopicRow] = {}
        self._due: list[str] = []
        self._asked: Asked = {}
        self._query = Query(context, self, lambda _: self._asked.clear())
        self.panel = TablePanel(
            context,
            "topics",
            tr("Topics"),
            COLUMNS,
            lambda row: row.topic.name,
            link=lambda row: row.topic.link,
            kind=LinkKind.TOPIC,
        )
        self.internal = QCheckBox(tr("Internal topics"))
        self.internal.setChecked(context.settings.text(_INTERNAL_KEY, "") == "shown")
        self.internal.toggled.connect(self._show_internal)
        self.panel.head.addWidget(self.internal)
        self.panel.activated.connect(lambda row: context.show_link(row.topic.link))
        stage_column(self).addWidget(self.panel)
        context.gateway.finished.connect(self._invalidate)

    def refresh(self) -> None:
        """Update the table with the latest topic metrics."""
        if self._stale:
            self._rows.clear()
        super().refresh()
        cluster, with_internal = self._context.cluster, self.internal.isChecked()
        if not cluster.can("see_logs") and self._query.is_due(ASK_INTERVAL_S):
            self._query.ask(_ask, self._asked.update)
        due = self._due or list(self._rows)
        for name in due[:ROWS_PER_REFRESH_MAX]:
            self._rows.pop(name, None)
        self._due = due[ROWS_PER_REFRESH_MAX:]
        self._rows = {
            name: self._rows.get(name) or topic_row(topic, cluster.now_ms, *self._asked.get(name, (None, -1)))
            for name, topic in cluster.topics.items()
            if with_internal or not topic.internal
        }
        rows = list(self._rows.values())
        summary = (
            trn("{n} topic", "{n} topics", len(rows)),
            trn("{n} partition", "{n} partitions", sum(len(row.topic.partitions) for row in rows)),
            format_bytes(sum(max(0, row.size_bytes) for row in rows)),
        )
        self.panel.set_rows(rows, " · ".join(summary))

    def _invalidate(self) -> None:
        self._query.cancel()

    def _show_internal(self, is_shown: bool) -> None:
        self._context.settings.put(_INTERNAL_KEY, "shown" if is_shown else "hidden")
        self.refresh()


def _ask(client: KafkaClient) -> Asked:
    topics = client.retry(client.metadata).topics
    newest_ms: defaultdict[str, int] = defaultdict(lambda: -1)
    if (client.version(None, ApiKey.LIST_OFFSETS) or 0) >= MAX_TIMESTAMP_FROM:
        wanted = {
            TopicPartition(name, partition.partition): MAX_TIMESTAMP for name, topic in topics.items() for partition in topic.partitions
        }
        for partition, found in list_offsets(client, wanted, partial=True).items():
            newest_ms[partition.topic] = max(newest_ms[partition.topic], found.timestamp_ms)
    values = topic_values(client, topics, RETENTION_SETTINGS)
    return {name: (retention_of(values[name]) if name in values else None, newest_ms[name]) for name in topics}
