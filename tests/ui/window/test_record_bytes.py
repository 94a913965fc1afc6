"""Tests for Roll now, Clean now and the record bytes view, with a real cluster."""

import time
from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QLabel

from kafkalab import Lab
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record
from kafkalab.ui.features.topics.cleaning_reasons import cleaning_words
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.log_view.record_bytes import show_record_bytes
from tests.support.clients.administration import client_of, write
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, config={"log.cleaner.backoff.ms": 3_600_000}) as lab:
        lab.create_topic("prices", 1, 1, {"cleanup.policy": "compact", "compression.type": "gzip"})
        with client_of(lab) as client:
            for key in (b"a", b"a", b"b"):
                write(client, TopicPartition("prices", 0), [Record(0, int(time.time() * 1000), key, b"value of " + key)])
        yield lab


def clean(live: LiveWindow) -> None:
    live.trigger("log.clean")
    (dialog,) = (candidate for candidate in live.window.findChildren(ConfirmDialog) if candidate.isVisible())
    assert dialog.effect.text() == "▲ Compaction deletes all but the latest record for each key."
    dialog.submit_button.click()


@pytest.mark.integration
def test_roll_clean_and_look_at_what_is_left(live: LiveWindow) -> None:
    context = live.context
    live.wait(lambda: (found := context.cluster.partition("prices", 0)) and found.replicas)
    replica = context.cluster.topics["prices"].partitions[0].replicas[1]
    context.show_link(Link.of_partition("prices", 0))
    live.wait(lambda: cleaning_words(context.cluster, replica).startswith("The active segment is never cleaned"))
    clean(live)
    refused = live.window.findChild(ConfirmDialog)
    live.wait(lambda: any("Roll the log first." in label.text() for label in refused.findChildren(QLabel)))
    refused.reject()
    live.trigger("log.roll")
    live.wait(lambda: cleaning_words(context.cluster, replica).startswith("Compaction is due"))
    clean(live)
    live.wait(lambda: cleaning_words(context.cluster, replica) == "The log is fully compacted." and replica.outline.holes == ((0, 1),))

    gone, kept = (show_record_bytes(context, 1, "prices", 0, offset) for offset in (0, 2))
    live.wait(lambda: kept.batch and "Compaction has removed" in gone.where.text())
    assert kept.batch is not None and kept.source.text() == "decompressed records"
    records = kept.batch.runs[-1].data
    kept.bytes.position_chosen.emit(records.index(b"of b"))
    assert (kept.tree.currentItem().text(0), records[kept.bytes.lit.start : kept.bytes.lit.stop]) == ("value", b"value of b")
    kept.tree.choose([kept.batch.fields[1], kept.batch.fields[1].children[4]])
    assert (kept.bytes.lit, kept.source.text()) == (range(17, 21), "00000000000000000000.log")
    assert int(kept.bytes.lines()[0][0], 16) == kept.batch.runs[0].origin > 0
    gone.close()
    kept.close()
