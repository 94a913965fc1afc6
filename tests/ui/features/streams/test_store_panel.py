"""Tests for the store below a topology."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from kafkalab import Lab
from kafkalab.analysis.telemetry.drops import DroppedRecord
from kafkalab.records.streams.results import LateRecord, StoreEntry, StorePartition
from kafkalab.ui.features.streams.store.layout import lay_out
from kafkalab.ui.model.core.links import Link
from tests.support.changelogs import LATE_CLEANING, WindowedCount, at
from tests.support.clients.raw_client import RawClient
from tests.support.window.live_window import open_window
from tests.support.window.topologies import QUICK_GROUPS, topology_tab

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def layout_of(*starts_s, stream_time_s=0):
    entries = tuple(StoreEntry("door", "1", 0, at(start_s), at(start_s + 60)) for start_s in starts_s)
    return lay_out(StorePartition(0, entries, stream_time_ms=at(stream_time_s)), 60_000, 900)


@pytest.mark.parametrize(("starts_s", "lanes"), [((0, 60, 120), 1), ((0, 20, 40, 60), 3)])
def test_only_overlapping_windows_get_more_lanes(starts_s, lanes):
    assert len({placed.top for placed in layout_of(*starts_s).rows[0].items}) == lanes


def test_a_stream_time_years_ahead_fits_beside_the_windows():
    layout = layout_of(0, 60, stream_time_s=10**8)
    assert layout.width == pytest.approx(900)
    assert len(layout.axis.stretches) == 2


def test_a_few_records_of_a_join_fit_without_scrolling():
    entries = tuple(StoreEntry(f"user-{second}", "1", 0, at(second)) for second in (1, 2, 3, 5, 8, 9, 11))
    assert lay_out(StorePartition(0, entries), None, 900).width <= 900


def test_a_key_with_a_late_record_comes_first():
    entries = tuple(StoreEntry(key, "1", 0, at(0), at(60)) for key in "abc")
    late = LateRecord(DroppedRecord("orders", 0, 1, at(5)), "c", "")
    assert [row.key for row in lay_out(StorePartition(0, entries, late_records=(late,)), 60_000, 900).rows] == ["c", "a", "b"]


@pytest.mark.integration
def test_the_panel_follows_a_store(qapp, tmp_path):
    with (
        Lab(brokers=1, controllers=1, port=0, config={**QUICK_GROUPS, **LATE_CLEANING}) as lab,
        open_window(lab, tmp_path) as live,
        RawClient(lab.bootstrap_servers) as client,
    ):
        app = WindowedCount(lab, "app", partitions=2)
        app.hold(b"door", 5, until_closed=False)
        app.hold(b"gate", 5, until_closed=False, partition=1)
        app.commit(5)
        thread = app.stream_thread(client)
        live.wait(lambda: not thread.join().error_code)
        live.wait(lambda: "app" in live.context.cluster.streams.by_id)
        live.context.show_link(Link.group("app"))
        panel = topology_tab(live.context).store

        def shown(field):
            return [getattr(entry, field) for entry in panel.partition.entries]

        live.wait(lambda: shown("state") == ["held"] and panel.feed.request.changelogs == (app.buffer,))
        assert panel.partition.stream_time_ms == at(5)
        assert panel.feed.stores[app.buffer].held == 2
        assert shown("end_ms") == [None]

        QTest.keyClicks(panel.size_field, "1 min")
        live.wait(lambda: shown("end_ms") == [at(60)])
        app.release(b"door", 0)
        live.wait(lambda: shown("state") == ["released"])

        panel.table_button.click()
        assert panel.table.isVisible()
        panel.windows_button.click()

        QTest.keyClicks(panel.search, "GAT")
        live.wait(lambda: shown("key") == ["gate"])
        panel.picture.repaint()
        (region,) = panel.picture.regions
        QTest.mouseClick(panel.picture, Qt.MouseButton.LeftButton, pos=region.rect.center().toPoint())
        assert live.context.selection.link == Link.of_partition(app.buffer, 1)
