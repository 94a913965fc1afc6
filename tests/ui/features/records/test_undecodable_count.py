"""A search says how many records it could not decode."""

import gzip

import pytest

from kafkalab import Lab
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.services.records import show_records
from tests.support.clients.sample_records import produce
from tests.support.window.live_window import live

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab():
    with Lab(brokers=1, controllers=1, port=0) as lab:
        yield lab


def test_a_search_counts_what_it_cannot_decode(live):
    values = [gzip.compress(b'{"total": 7}'), b"\0\0\0\0\x2a\xff\xfe", b"\x1f\x8b\x08 corrupt \xff", b'{"total": 1}']
    live.lab.create_topic("mixed", 1)
    produce(live.lab, "mixed", [{"value": value} for value in values])
    live.wait(lambda: "mixed" in live.context.cluster.topics)
    show_records(live.context, "mixed")
    view = live.context.content(TOPIC, "records")
    view.bar.search.setText("value.total > 5")
    view.bar.changed.emit()
    live.wait(lambda: not view.records.is_busy and "decoded: 2." in view.message.text())
    assert view.records.rowCount() == 1
