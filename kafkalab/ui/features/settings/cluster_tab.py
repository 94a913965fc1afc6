"""The settings of all brokers, with the levels of the cluster's features."""

from __future__ import annotations

from typing import Final

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.features import API_VERSIONS_BODY, Feature, features_of
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.ui.features.settings.editor import ASK_INTERVAL_S, SettingsEditor
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.states import Tone
from kafkalab.ui.shell.changes.parts import PlainTable
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext

_FEATURES: Final[tuple[Column[Feature], ...]] = (
    Column(translatable("Feature"), lambda row: row.name, name=True),
    Column(translatable("Level"), lambda row: row.text(row.level), tip=translatable("kafka-features.sh changes it")),
    Column(
        translatable("Supported levels"), lambda row: f"{row.text(row.min_level)} – {row.text(row.max_level)}", tone=lambda _: Tone.MUTED
    ),
)


class ClusterSettings(SettingsEditor):
    """A setting of one broker, or of a topic, wins over these."""

    FIRST = (
        "log.retention.ms",
        "log.retention.bytes",
        "log.cleanup.policy",
        "min.insync.replicas",
        "unclean.leader.election.enable",
        "message.max.bytes",
    )

    def __init__(self, context: WindowContext) -> None:
        features = PlainTable(context, tr("Features"), _FEATURES, lambda row: row.name, (260, 120))
        super().__init__(context, features)
        self.features = features
        self._features_query = Query(context, self, self._not_loaded)

    def refresh(self) -> None:
        """Also follow upgrades of features."""
        super().refresh()
        if self._features_query.is_due(ASK_INTERVAL_S):
            self._features_query.ask(_ask_features, self.features.source.set_rows)

    def _subject(self) -> None:
        return None


def _ask_features(client: KafkaClient) -> list[Feature]:
    return client.retry(lambda: features_of(client.send(None, ApiKey.API_VERSIONS, API_VERSIONS_BODY)))
