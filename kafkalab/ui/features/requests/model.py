"""The Qt table model for the list of captured requests."""

from collections.abc import Mapping
from typing import Any, Final

from PySide6.QtCore import QAbstractTableModel, Qt

from kafkalab.analysis.requests.row import Row
from kafkalab.ui.features.requests.wording import RowWording
from kafkalab.ui.itemmodels.roles import LEFT, NO_PARENT, RIGHT, Index, MonoRole
from kafkalab.ui.itemmodels.tables import ColumnLayout
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.theme.formats import format_clock, format_count

TIME, CLIENT, BROKER, API, ASKED, ANSWERED, LATENCY = range(7)
COLUMNS: Final = (
    ColumnLayout(translatable("Time"), width=108),
    ColumnLayout(translatable("Application"), width=150),
    ColumnLayout(translatable("Broker"), width=60),
    ColumnLayout("API", width=170),
    ColumnLayout(translatable("Request"), width=200, stretches=True),
    ColumnLayout(translatable("Response"), width=200, stretches=True),
    ColumnLayout("ms", width=68),
)
FIGURES: Final = (TIME, LATENCY)
_LATENCY_TIP: Final = translatable(
    "Time the broker took to handle the request, including time spent waiting for replicas, records or other group members"
)


class RequestsModel(QAbstractTableModel):
    """The table model for captured requests. Rows are not decoded until they are accessed."""

    def __init__(self, wording: RowWording) -> None:
        super().__init__()
        self.wording = wording
        self.rows: list[Row] = []
        self.counts: Mapping[Row, int] = {}
        """How many empty fetches each folded row stands for."""

    def set_rows(self, rows: list[Row]) -> None:
        """Replace the rows. Qt is only told about the change in row count, so the table is responsible for restoring its scroll position
        and selection.
        """
        before, after = len(self.rows), len(rows)
        if after > before:
            self.beginInsertRows(NO_PARENT, before, after - 1)
            self.rows = rows
            self.endInsertRows()
        elif after < before:
            self.beginRemoveRows(NO_PARENT, after, before - 1)
            self.rows = rows
            self.endRemoveRows()
        self.rows = rows

    def texts(self, row: Row) -> tuple[str, ...]:
        """The text of each column."""
        words = self.wording.of(row)
        if row in self.counts:
            words = words._replace(api=f"{words.api} × {format_count(self.counts[row])}")
        return format_clock(row.at_ms), *words[:LATENCY]

    def rowCount(self, parent: Index = NO_PARENT) -> int:
        return 0 if parent.isValid() else len(self.rows)

    def columns(self) -> tuple[ColumnLayout, ...]:
        """The column definitions."""
        return COLUMNS

    def columnCount(self, parent: Index = NO_PARENT) -> int:
        return 0 if parent.isValid() else len(COLUMNS)

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if index.isValid() and role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.ToolTipRole):
            return self.texts(self.rows[index.row()])[index.column()]
        return index.column() in FIGURES if role == MonoRole else None

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if orientation is not Qt.Orientation.Horizontal:
            return None
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return RIGHT if section == LATENCY else LEFT
        if role == Qt.ItemDataRole.ToolTipRole and section == LATENCY:
            return tr(_LATENCY_TIP)
        return tr(COLUMNS[section].header) if role == Qt.ItemDataRole.DisplayRole else None
