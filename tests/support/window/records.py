"""Types into the Records view, and reads its table."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit

from kafkalab.records.table.columns import KEY
from kafkalab.ui.features.records.view import RecordsView
from tests.support.window.live_window import LiveWindow


def enter(field: QLineEdit, text: str) -> None:
    field.selectAll()
    QTest.keyClicks(field, text)
    QTest.keyClick(field, Qt.Key.Key_Return)


def wait_until_shown(live: LiveWindow, view: RecordsView) -> None:
    """Wait until the visible rows have all their cells, and each column has its summary."""
    records = view.records

    def has_cells(row: int) -> bool:
        line = records.line(row)
        return line is not None and all(path in line.row.fields for path in records.paths if "." in path)

    def is_shown() -> bool:
        is_summarized = not records.status.coverage.is_busy and all(path in records.status.summaries for path in records.paths)
        has_ended = records.listing is None or bool(records.status.error)
        return not records.is_busy and (is_summarized or has_ended) and all(map(has_cells, view.table.visible_rows()))

    live.wait(is_shown)


def texts(live: LiveWindow, view: RecordsView, path: str = KEY) -> list[str]:
    """Return a column's text for the visible rows, once loading has finished."""
    wait_until_shown(live, view)
    return [view.records.index(row, view.records.paths.index(path)).data() for row in view.table.visible_rows()]
