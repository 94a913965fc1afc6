"""Tests for the Compare keys dialog, with a scripted stream thread."""

from pathlib import Path

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.ui.features.streams.compare_keys_dialog import CompareKeysDialog
from tests.support.clients.raw_client import RawClient
from tests.support.clients.stream_thread import StreamThread
from tests.support.window.live_window import open_window

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

COPARTITIONED = {"source_topics": [0, 1], "source_topic_regex": [], "repartition_source_topics": []}
TOPOLOGY = {"subtopologies": [{"subtopology_id": "0", "source_topics": ["orders", "payments"], "copartition_groups": [COPARTITIONED]}]}


def test_the_action_compares_immediately_and_links_to_the_records(qapp: QApplication, tmp_path: Path) -> None:
    with Lab(brokers=1, controllers=1, port=0) as lab, open_window(lab, tmp_path) as live, RawClient(lab.bootstrap_servers) as client:
        for partition, topic in enumerate(("orders", "payments")):
            lab.create_topic(topic, partitions=2)
            lab.produce(topic, b"v", key=b"1", partition=partition, timestamp_ms=1_000)
        action = live.context.registry["streams.compare_keys"]
        assert not action.isEnabled()
        client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": ["app"]})
        thread = StreamThread(client.ask, "thread", group="app", topology=TOPOLOGY)
        live.wait(lambda: not thread.join().error_code)
        live.wait(action.isEnabled)
        action.trigger()
        dialog = live.window.findChild(CompareKeysDialog)
        live.wait(lambda: dialog.report)
        assert dialog.comparison.is_certain
        assert dialog.headline.text() == lab.compare_keys("app").comparisons[0].headline

        dialog.show_right.click()
        assert live.context.selection.link.name == "payments"

        lab.produce("payments", b"v", key=b"1", partition=0, timestamp_ms=121_000)
        dialog.again.click()
        live.wait(lambda: dialog.report)
        assert dialog.panel.current.status == "partner"
        assert not dialog.panel.current.is_checked
        assert dialog.picture.isVisible()
        assert dialog.picture.scene.gap_ms == 120_000

        for text, window_ms, is_checked in (("10 s", 10_000, False), ("2 min", 120_000, True), ("soon", None, False)):
            dialog.window_field.selectAll()
            QTest.keyClicks(dialog.window_field, text)
            live.wait(lambda window_ms=window_ms: dialog.comparison and dialog.comparison.window_ms == window_ms)
            assert dialog.panel.current.is_checked == is_checked
            assert dialog.picture.scene.window_ms == window_ms
        dialog.close()
