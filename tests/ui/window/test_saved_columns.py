"""Tests that the columns that release 1.1 saved in ``window.ini`` are restored."""

import shutil
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab.ui.shell.parts.stage import CLIENTS
from tests.support.window.rewinding import hand_fed_window
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def test_resized_and_hidden_columns_are_restored_and_the_others_are_fitted(qapp: QApplication, tmp_path: Path) -> None:
    shutil.copy(Path(__file__).with_name("window-of-1.1.ini"), tmp_path / "window.ini")
    with hand_fed_window(NotingHost(), tmp_path) as window:
        table = window.context.content(CLIENTS, "all").panel.table
        places = {column.header: place for place, column in enumerate(table.model().columns())}
        assert {header for header, place in places.items() if table.isColumnHidden(place)} == {"Trend", "Runs", ""}
        table.viewport().resize(3_000, 300)
        table.widths.measure(lambda _: 150)
        assert table.columnWidth(places["Process"]) == 333
        assert {table.columnWidth(places[header]) for header in ("Application", "Lag", "Fetch rate", "Instances")} == {150}
        assert table.horizontalHeader().count() == len(places)
