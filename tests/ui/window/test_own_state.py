"""Tests that what the user sets for one topic, partition or group is not applied to the next. The cluster is a fake."""

import pytest

from kafkalab.records.reading.query import Start
from kafkalab.ui.features.groups.reset_form import ResetForm
from kafkalab.ui.features.records.query_bar import QueryBar
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.widgets.row_table import RowTable
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def bar(window: MainWindow) -> QueryBar:
    show_records(window.context, "orders", 0, 99)
    return window.context.content(TOPIC, "records").findChild(QueryBar)


def fields(bar: QueryBar) -> tuple[int | None, Start, str, str]:
    return bar.partition, bar.start, bar.position.text(), bar.search.text()


def test_each_topic_keeps_its_own_position_and_search(window: MainWindow, bar: QueryBar) -> None:
    bar.search.setText("key = 7")
    window.show_link(Link.topic("payments"))
    assert fields(bar) == (None, Start.NEWEST, "", "")
    bar.start_at(Start.TIME, "-2h")
    window.show_link(Link.of_partition("orders", 0))
    assert fields(bar) == (0, Start.OFFSET, "99", "key = 7")
    window.show_link(Link.of_partition("payments", 1))
    assert fields(bar) == (1, Start.TIME, "-2h", "")


def test_an_offset_follows_only_a_partition_that_is_chosen_beside_it(window: MainWindow, bar: QueryBar) -> None:
    bar.partitions.activated.emit(2)
    assert fields(bar) == (1, Start.OFFSET, "99", "")
    window.show_link(Link.topic("orders"))
    assert fields(bar) == (None, Start.NEWEST, "", "")


def test_a_topic_that_was_created_again_starts_afresh(window: MainWindow, bar: QueryBar) -> None:
    window.cluster.topics["orders"].topic_id = "another"
    bar.refresh()
    assert fields(bar) == (0, Start.NEWEST, "", "")


def test_a_table_filter_lasts_until_the_page_shows_another_topic(window: MainWindow) -> None:
    window.show_link(Link.topic("orders"))
    window.context.show_page(TOPIC, "partitions")
    table = window.context.content(TOPIC, "partitions").findChild(RowTable)
    field = table.make_filter_field()
    field.setText("orders-1")
    window.show_link(Link.of_partition("orders", 1))
    assert field.text() == "orders-1"
    window.show_link(Link.topic("payments"))
    assert field.text() == ""


def test_a_cleared_reset_form_forgets_the_values_of_every_kind() -> None:
    form = ResetForm()
    form.kinds["offset"].click()
    form.field.setText("1500")
    form.clear()
    form.kinds["offset"].click()
    assert form.reset("other", 0) is None
