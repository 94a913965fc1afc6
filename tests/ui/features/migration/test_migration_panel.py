"""Tests for the Migration tab with synthetic telemetry."""

from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.telemetry.migration import (
    ClusterModes,
    DriverState,
    MigrationDriverKey,
    MigrationDriverLevel,
    MigrationKey,
    MigrationLevel,
    MigrationStep,
)
from kafkalab.ui.features.migration.panel import MigrationPanel
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.parts.stage import CLUSTER
from tests.support.waiting import WAIT_S, wait_for
from tests.support.window.accessibility import obstacles
from tests.support.window.rewinding import RewindJudge, feed, hand_fed_window
from tests.support.window.telemetry_samples import LOOK_TOPICS, SampleCluster
from tests.support.window.zookeeper_samples import SampleZooKeeperCluster
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

MODES = {"z": MetadataMode.ZOOKEEPER, "m": MetadataMode.MIGRATING, "k": MetadataMode.KRAFT}


class Staged:
    """A window whose cluster reports the node modes that a test specifies. Each node's mode is given as a single letter."""

    def __init__(self, window: MainWindow, host: NotingHost) -> None:
        self.window, self.host = window, host
        self.sample = SampleZooKeeperCluster(topics=LOOK_TOPICS[:1])
        self.report("zzz")
        window.context.show_page(CLUSTER, "migration")
        panel = window.stage.tab.content()
        assert isinstance(panel, MigrationPanel)
        self.panel = panel

    def report(self, brokers: str, controllers: str = "", state: DriverState | None = None, **more: object) -> None:
        modes = ClusterModes(
            {1 + at: MODES[letter] for at, letter in enumerate(brokers)},
            {101 + at: MODES[letter] for at, letter in enumerate(controllers)},
            (201,),
        )
        is_copied = state in (DriverState.DUAL_WRITE, DriverState.HANDED_BACK)
        driver = state and MigrationDriverLevel(state=state, epoch=1, is_copied=is_copied, awaited=(), kraft_offset=9, zookeeper_offset=7)
        levels = {MigrationKey(): MigrationLevel(modes=modes, **more), MigrationDriverKey(101): driver}
        self.window.apply(self.window.history.apply([], levels, 0, self.sample.now_ms))
        feed(self.window, self.sample, 500)
        self.window.refresh()

    @property
    def glyphs(self) -> str:
        return "".join(row[0].text() for row in self.panel.rows)

    @property
    def enabled(self) -> list[bool]:
        return [button.isEnabled() for button in (self.panel.next, self.panel.all, self.panel.back)]


@pytest.fixture
def staged(qapp: QApplication, tmp_path: Path) -> Iterator[Staged]:
    with hand_fed_window(host := NotingHost(), tmp_path) as window:
        yield Staged(window, host)


def test_the_panel_follows_a_migration_and_its_rollback_and_rewinds(staged: Staged) -> None:
    panel, judge = staged.panel, RewindJudge(staged.window)
    assert (staged.glyphs, staged.enabled, panel.headline.text()) == ("▶○○○○○", [True, True, False], "Metadata is stored in ZooKeeper")
    assert not obstacles(panel)
    judge.watch()
    staged.window.context.show_page(CLUSTER, "migration")
    staged.report("mmz", "m", DriverState.WAIT_FOR_BROKERS, is_busy=True, step=MigrationStep.REGISTER_BROKER, node_ids=(2,))
    assert (staged.glyphs, staged.enabled) == ("✓▶○○○○", [False] * 3)
    assert panel.status.text() == "Now: restart broker 2 with migration enabled"
    staged.report("kmm", "m", DriverState.DUAL_WRITE, obstacle="broker 2 is killed")
    assert (staged.glyphs, staged.enabled) == ("✓✓✓✓▶○", [True] * 3) and "broker 2 is killed" in panel.status.text()
    assert panel.zookeeper.state.text() == "Synchronized up to offset 7 (latest: 9)."
    staged.report("kmm", "m")
    assert panel.headline.text() == "Metadata is stored in KRaft, with a copy in ZooKeeper", "also while the quorum elects"
    staged.report("mmm", "z", DriverState.HANDED_BACK)
    assert panel.headline.text() == "Metadata is stored in ZooKeeper"
    staged.report("kkk", "k")
    assert (staged.glyphs, staged.enabled) == ("✓✓✓✓✓▶", [True, True, False])
    assert judge.compare(Random(1)) > 0


def test_a_rollback_marks_the_stage_that_it_undoes(staged: Staged) -> None:
    staged.report("kkk", "m", DriverState.DUAL_WRITE, is_busy=True, step=MigrationStep.REVERT_BROKER, node_ids=(1,))
    assert staged.glyphs == "✓✓✓✓◀○"
    staged.report("zmm", "z", DriverState.HANDED_BACK, is_busy=True, step=MigrationStep.UNREGISTER_BROKER, node_ids=(1,))
    assert staged.glyphs == "✓◀○○○○"


def test_only_the_irreversible_step_asks_for_confirmation(staged: Staged, qtbot: QtBot) -> None:
    with qtbot.waitSignal(staged.window.context.gateway.finished, timeout=round(WAIT_S * 1000)):
        staged.panel.next.click()
    assert staged.host.asked == [("migrate_to_kraft", "end", True)]
    staged.report("kkk", "m", DriverState.DUAL_WRITE)
    staged.panel.next.click()
    (dialog,) = staged.window.findChildren(ConfirmDialog)
    assert len(staged.host.asked) == 1
    dialog.execute(dialog.read())
    wait_for(lambda: len(staged.host.asked) == 2, "the command")
    assert not dialog.isVisible()


def test_a_kraft_cluster_is_offered_no_migration(qapp: QApplication, tmp_path: Path) -> None:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, SampleCluster(topics=LOOK_TOPICS[:1]), 500)
        window.refresh()
        assert not window.stage.tabs[CLUSTER]["migration"].is_offered()
        assert not window.registry["migration.all"].isVisible()
