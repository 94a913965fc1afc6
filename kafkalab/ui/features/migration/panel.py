"""The Migration tab. It shows the migration stages, the migration controls, and where the metadata is currently stored."""

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel

from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.ui.features.migration.stages import MigrationOutline, MigrationStage
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, label, set_role
from kafkalab.ui.widgets.boxes import STRETCH, hbox, set_background, vbox

STAGES: Final = 6


class _StoreCard(QFrame):
    """A widget that represents one of the two metadata stores, ZooKeeper or KRaft."""

    def __init__(self, title: str) -> None:
        super().__init__()
        self.setProperty("role", "card")
        self.mark, self.state, self.brokers = label(), label(wrap=True), label("", "small")
        vbox(hbox(label(title, "heading"), STRETCH, self.mark), self.state, STRETCH, self.brokers, on=self, margins=10, spacing=4)

    def show_store(self, state: str, brokers: str, *, is_source: bool, is_copy: bool = False) -> None:
        self.mark.setText("● " + tr("source of truth") if is_source else "○ " + tr("copy", "of the metadata") if is_copy else "")
        set_role(self.mark, "ok" if is_source else "muted")
        self.state.setText(state)
        self.brokers.setText(brokers)


class MigrationPanel(StageView):
    """The migration panel. All of its data comes from the cluster model, so it can also show past states when the user rewinds."""

    PARTS = (Part.MIGRATION,)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.headline = label(tr("The cluster is starting."), "title", wrap=True)
        self.zookeeper, self.kraft = _StoreCard(tr("ZooKeeper")), _StoreCard("KRaft")
        self.next, self.all, self.back = (
            ActionButton(context.registry[f"migration.{name}"], text=text)
            for name, text in (("next", tr("Run next step")), ("all", tr("Run all steps…")), ("back", tr("Roll back")))
        )
        self.next.setProperty("role", "primary")
        self.status = ElidedLabel("", "muted")
        self.rows: list[tuple[QLabel, QLabel, QLabel, QLabel]] = []
        grid = QGridLayout()
        grid.setHorizontalSpacing(10)
        grid.setVerticalSpacing(1)
        grid.setColumnStretch(2, 1)
        grid.setColumnMinimumWidth(0, 14)
        for number in range(STAGES):
            glyph, title, progress, sentence = row = label(), label("", "strong"), label("", "muted"), label("", "muted", wrap=True)
            sentence.setContentsMargins(0, 0, 0, 7)
            grid.addWidget(glyph, 2 * number, 0, Qt.AlignmentFlag.AlignHCenter)
            grid.addLayout(hbox(title, progress, STRETCH, spacing=10), 2 * number, 1, 1, 2)
            grid.addWidget(sentence, 2 * number + 1, 1, 1, 2)
            self.rows.append(row)
        stores = hbox((self.zookeeper, 1), (self.kraft, 1), spacing=10)
        buttons = hbox(self.next, self.all, self.back, STRETCH, spacing=8)
        vbox(self.headline, stores, buttons, self.status, grid, STRETCH, on=self, margins=DOCK_PADDING, spacing=10)
        set_background(self, "stage")

    def refresh(self) -> None:
        super().refresh()
        cluster = self._context.cluster
        if (level := cluster.migration.level) is None:
            self.headline.setText(tr("The cluster is starting."))
            for widget in self.findChildren(QFrame):
                widget.setVisible(widget is self.headline)
            return
        for widget in self.findChildren(QFrame):
            widget.setVisible(True)
        now = MigrationOutline(cluster, level)
        self.headline.setText(now.headline)
        old_brokers = now.brokers_in(MetadataMode.ZOOKEEPER, MetadataMode.MIGRATING)
        self.zookeeper.show_store(now.of_zookeeper, old_brokers, is_source=not now.is_copied, is_copy=not now.is_final)
        self.kraft.show_store(now.of_kraft, now.brokers_in(MetadataMode.KRAFT), is_source=now.is_copied)
        self.status.set_text(now.status)
        set_role(self.status, "accent" if level.is_busy else "warn" if level.obstacle else "muted")
        stages = now.stages
        undone = now.undone_stage
        current = next((stage for stage in stages if not stage.is_done), None) if undone is None else stages[undone]
        for row, stage in zip(self.rows, stages, strict=True):
            _show_stage(row, stage, is_current=stage is current, goes_back=undone is not None)
        self._context.registry.refresh()


def _show_stage(row: tuple[QLabel, QLabel, QLabel, QLabel], stage: MigrationStage, *, is_current: bool, goes_back: bool) -> None:
    glyph, title, progress, sentence = row
    sign, tone, word = (
        ("✓", "ok", tr("done")) if stage.is_done else ("▶", "accent", tr("next")) if is_current else ("○", "muted", tr("later"))
    )
    if is_current and goes_back:
        sign, tone, word = "◀", "accent", tr("Roll back")
    glyph.setText(sign)
    glyph.setAccessibleName(word)
    set_role(glyph, tone)
    title.setText(stage.title)
    progress.setText(stage.progress)
    sentence.setText(stage.sentence)
    set_role(sentence, "" if is_current else "muted")
