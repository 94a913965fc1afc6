"""Tests for *Copy to…* and *Copy from…* between two real clusters."""

from dataclasses import replace

import pytest

from kafkalab import Lab
from kafkalab.cluster.saved.library import Library
from kafkalab.ui.bridge.saved_clusters import Switcher
from kafkalab.ui.features.copying.dialog import LAST_RECORDS, RECORDS_SINCE, CopyDialog
from kafkalab.ui.model.core.links import Link
from tests.support.clients.copy_samples import contents, read_topic, write_samples
from tests.support.window.live_window import live as live

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.fixture(scope="module")
def window_lab():
    with Lab(1, 1, combined=True) as lab:
        yield lab


def press(live, dialog, text):
    assert dialog.submit_button.text() == text
    dialog.submit_button.click()
    live.wait(lambda: not dialog.is_running)
    return dialog.lines.toPlainText()


@pytest.mark.integration
def test_a_topic_goes_to_another_cluster_and_comes_back(live, tmp_path):
    lab = live.lab
    lab.create_topic("orders", 2, 1, config={"segment.ms": "777000000"})
    write_samples(lab.bootstrap_servers, "orders", 2, 50)
    sent = contents(read_topic(lab.bootstrap_servers, "orders"))
    live.wait(lambda: "orders" in live.context.cluster.topics)
    live.context.selection.select(Link.topic("orders"))
    with Lab(1, 1, combined=True) as other:
        library = Library(tmp_path / "saved", tmp_path / "default")
        saved = library.attach("Production", other.bootstrap_servers, is_read_only=True)
        live.context.services.clusters = Switcher(library, saved)
        live.trigger("copy.to")
        dialog = live.window.findChild(CopyDialog)
        assert dialog.topics.text() == "orders" and not dialog.submit_button.isEnabled()
        dialog.address.setText(lab.bootstrap_servers)
        assert not press(live, dialog, "Show plan") and "the same cluster" in dialog.status.text()
        dialog.address.setText(other.bootstrap_servers)
        assert not press(live, dialog, "Show plan") and "Production is marked read-only" in dialog.status.text()
        library.save(replace(saved, is_read_only=False))
        assert "orders: create" in press(live, dialog, "Show plan") and not other.describe().topics

        dialog.config.setText("retention.ms")
        assert "key=value" in dialog.status.text() and not dialog.submit_button.isEnabled()
        dialog.config.setText("cleanup.policy=compact,delete, retention.ms=-1")
        dialog.drop_config.setText("segment.*")
        press(live, dialog, "Show plan")
        assert dialog.plan.topics[0].settings == {"cleanup.policy": "compact,delete", "retention.ms": "-1"}
        dialog.config.clear()

        dialog.records.setCurrentIndex(LAST_RECORDS)
        dialog.last.setValue(5)
        assert "records: up to 10" in press(live, dialog, "Show plan")
        with other.add_rule("Produce", hold=True, times=1):
            dialog.submit_button.click()
            live.wait(other.held)
            dialog.stop_button.click()
            live.wait(lambda: not dialog.is_running)
        assert "records copied" in dialog.lines.toPlainText() and "Run it again" in dialog.status.text()
        assert "resume the previous copy" in press(live, dialog, "Show plan")
        assert "records verified: 10" in press(live, dialog, "Start copy")

        lab.delete_topic("orders")
        live.trigger("copy.from")
        (back,) = (candidate for candidate in live.window.findChildren(CopyDialog) if candidate is not dialog)
        back.address.setText(other.bootstrap_servers)
        back.records.setCurrentIndex(RECORDS_SINCE)
        back.since.setText("soon")
        assert "is not a valid time" in back.status.text()
        back.since.setText("3 d")
        press(live, back, "Show plan")
        assert press(live, back, "Start copy").endswith("The copy is complete.")
    assert contents(read_topic(lab.bootstrap_servers, "orders")) == [entry[-5:] for entry in sent]
