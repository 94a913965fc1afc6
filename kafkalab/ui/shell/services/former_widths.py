"""Reads the widths of the Records table's columns that versions up to 1.5 saved in ``window.ini``, once for all topics."""

from typing import Final

from PySide6.QtCore import QByteArray, Qt
from PySide6.QtGui import QStandardItemModel
from PySide6.QtWidgets import QHeaderView

from kafkalab.records.table import columns

SETTING: Final = "layout/columns/records.7"
_INITIAL_WIDTHS: Final = {
    columns.PARTITION: 72,
    columns.OFFSET: 84,
    columns.TIME: 104,
    columns.KEY: 120,
    columns.VALUE: 200,
    columns.HEADERS: 110,
    columns.SIZE: 70,
}
"""In the stored order. A column that the user had not resized was stored with this width."""


def former_widths(state: QByteArray) -> dict[str, int]:
    """Return the widths of the columns that the user had resized."""
    if state.isEmpty():
        return {}
    header = QHeaderView(Qt.Orientation.Horizontal)
    header.setModel(QStandardItemModel(0, len(_INITIAL_WIDTHS), header))
    widths = {}
    if header.restoreState(state):
        for place, (path, initial) in enumerate(_INITIAL_WIDTHS.items()):
            is_stretched = header.sectionResizeMode(place) is QHeaderView.ResizeMode.Stretch
            if not is_stretched and not header.isSectionHidden(place) and header.sectionSize(place) != initial:
                widths[path] = header.sectionSize(place)
    header.deleteLater()
    return widths
