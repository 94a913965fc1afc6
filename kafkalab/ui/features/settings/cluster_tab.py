"""The tab for cluster-wide broker configs and feature levels."""

from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.client.features import Feature, describe_features, upgrade_of
from kafkalab.ui.features.settings.editor import ASK_INTERVAL_S, SettingsEditor
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.changes.parts import PlainTable, padded_row
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import vbox

_FEATURES: Final[tuple[Column[Feature], ...]] = (
    Column(translatable("Feature"), lambda row: row.name, name=True, width=260),
    Column(
        translatable("Level"), lambda row: row.text(row.level), tip=translatable("Use kafka-features.sh to change the level"), width=120
    ),
    Column(
        translatable("Supported levels"), lambda row: f"{row.text(row.min_level)} – {row.text(row.max_level)}", tone=lambda _: Tone.MUTED
    ),
)


class ClusterSettings(SettingsEditor):
    """Edits cluster-wide configs. Per-broker and topic configs override them."""

    FIRST = (
        "log.retention.ms",
        "log.retention.bytes",
        "log.cleanup.policy",
        "min.insync.replicas",
        "unclean.leader.election.enable",
        "message.max.bytes",
    )

    def __init__(self, context: WindowContext) -> None:
        features = PlainTable(tr("Features"), _FEATURES, lambda row: row.name)
        offer, second = QWidget(), QWidget()
        lower = label(tr("This cluster's feature levels can be upgraded."), wrap=True)
        offer.setLayout(padded_row(lower, ActionButton(context.registry["cluster.upgrade"]), grows=lower))
        vbox(offer, (features, 1), on=second, margins=0, spacing=0)
        offer.hide()
        super().__init__(context, second)
        self.offer = offer
        self.features = features
        self._features_query = Query(context, self, self._not_loaded)

    def refresh(self) -> None:
        """Refresh the configs and the feature levels."""
        super().refresh()
        if self._features_query.is_due(ASK_INTERVAL_S):
            self._features_query.ask(describe_features, self._show_features)

    def _show_features(self, features: list[Feature]) -> None:
        self.features.source.set_rows(features)
        self.offer.setVisible(bool(upgrade_of(features)) and self._context.registry["cluster.upgrade"].isVisible())

    def _subject(self) -> None:
        return None
