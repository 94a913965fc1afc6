"""Tests that the app offers to upgrade the feature levels of a data directory from an earlier version."""

from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.ui.shell.parts.stage import CLUSTER
from tests.support.archives import unpack_cluster
from tests.support.window.live_window import open_window
from tests.ui.features.administration.test_typed_questions import question
from tests.unit.cluster.test_folder_formats import FOLDERS, SETTINGS

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.expects_warnings]


@pytest.mark.real_timeouts
def test_the_upgrade_offer_lists_new_features_and_disappears_after_the_upgrade(qapp: QApplication, tmp_path: Path) -> None:
    folder = unpack_cluster(FOLDERS[0], tmp_path)
    with Lab(brokers=2, controllers=1, data_dir=folder, config=SETTINGS) as lab, open_window(lab, tmp_path) as live:
        live.context.show_page(CLUSTER, "settings")
        tab: Any = live.context.content(CLUSTER, "settings")
        live.wait(tab.offer.isVisible)
        live.trigger("cluster.upgrade")
        dialog = question(live)
        assert "metadata.version 4.3-IV0 → 4.4-IV2" in dialog.effect.text() and "dead-letter queues" in dialog.effect.text()
        assert "cannot be undone" in dialog.note.text()
        live.wait(lambda: dialog.effect.height() >= dialog.effect.heightForWidth(dialog.effect.width()))
        dialog.submit()
        live.wait(tab.offer.isHidden)
        assert lab.upgrade() == {}
        live.wait(lambda: any("metadata.version=4.4-IV2" in row.detail for row in live.context.cluster.timeline))
