"""Tests for the dialog that deletes all records and offsets."""

from collections.abc import Iterator
from contextlib import closing

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.ui.features.topics.fresh_start import CONFIRMATION, FreshStartDialog
from tests.support.clients.administration import CONFIG, consumer
from tests.support.window.accessibility import obstacles
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window_lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, config=CONFIG) as lab:
        lab.create_topic("prices", 1, 1, {"cleanup.policy": "compact"})
        for key in ("tea", "rice"):
            lab.produce("prices", "9", key=key)
        lab.set_offsets("catalog", {"prices-0": 1})
        yield lab


def open_dialog(live: LiveWindow) -> FreshStartDialog:
    live.trigger("topics.delete_all")
    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, FreshStartDialog)
    return dialog


def test_it_lists_the_losses_and_needs_a_typed_confirmation(live: LiveWindow, snapshot: object) -> None:
    cluster = live.context.cluster
    live.wait(lambda: "catalog" in cluster.groups and cluster.groups["catalog"].lag == 1)
    dialog = open_dialog(live)
    assert dialog.effect.text() == snapshot
    assert not obstacles(dialog)
    assert not dialog.submit_button.isEnabled()
    dialog.confirmation.setText(CONFIRMATION)
    dialog.submit_button.click()
    live.wait(lambda: not cluster.groups and not live.context.gateway.under_way)
    assert live.lab.find_records("prices") == []
    assert not live.context.undo.undo_text


def test_a_running_consumer_blocks_it_until_it_leaves(live: LiveWindow) -> None:
    dialog = open_dialog(live)
    dialog.confirmation.setText(CONFIRMATION)
    with closing(consumer(live.lab, "shop", "prices", "till")) as member:
        live.wait(lambda: member.poll(0) is None and dialog.obstacle.isVisible())
        assert not dialog.submit_button.isEnabled()
    live.wait(dialog.submit_button.isEnabled)
    dialog.reject()


def test_it_stops_the_demo_traffic_first(live: LiveWindow) -> None:
    cluster = live.context.cluster
    live.context.gateway.start_workload()
    live.wait(lambda: sum(group.state == "Stable" for group in cluster.groups.values()) == 2)
    dialog = open_dialog(live)
    dialog.confirmation.setText(CONFIRMATION)
    live.wait(dialog.submit_button.isEnabled)
    dialog.submit_button.click()
    live.wait(lambda: QApplication.activeModalWidget() is None)
    assert not live.context.gateway.workload_running
    assert live.lab.delete_all_records(dry_run=True) == {"records": 0, "topics": 0, "groups": 0, "transactions": 0}
