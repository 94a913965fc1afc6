"""The last requests of the chosen program."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QCheckBox

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.ui.features.clients.roster import Roster, RosterPage
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.client_entries import RequestRow
from kafkalab.ui.model.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.table_panel import TablePanel
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_clock
from kafkalab.ui.widgets.basic import EmptyState

ROWS_MAX: Final = 500


def _answer(row: RequestRow) -> str:
    if row.request.error_code:
        return f"▲ {Errors.name_of(row.request.error_code)}"
    return "✓ " + tr("no error") if row.request.response_bytes else tr("no response")


COLUMNS: Final[tuple[Column[RequestRow], ...]] = (
    Column(translatable("Time"), lambda row: format_clock(row.request.began_ms), mono=True),
    Column(translatable("Broker"), lambda row: str(row.connection.key.node_id), lambda row: row.connection.key.node_id, mono=True),
    Column("API", lambda row: f"{API_SPECS[row.request.api_key].name} v{row.request.version}"),
    Column(
        translatable("Latency"),
        lambda row: f"{row.request.latency_ms:.1f} ms" if row.request.response_bytes else UNKNOWN,
        lambda row: row.request.latency_ms,
        mono=True,
        tip=translatable("The time in the broker, including the wait for replicas, records or other members"),
    ),
    Column(translatable("Request"), lambda row: format_bytes(row.request.request_bytes), lambda row: row.request.request_bytes, mono=True),
    Column(
        translatable("Response"), lambda row: format_bytes(row.request.response_bytes), lambda row: row.request.response_bytes, mono=True
    ),
    Column(translatable("Result"), _answer, tone=lambda row: Tone.WARN if row.request.error_code else Tone.MUTED),
)
WIDTHS: Final = (116, 62, 200, 92, 80, 84, 180)


def _key(row: RequestRow) -> object:
    return row.connection.key, row.request.began_ms, row.place


class RequestsPage(RosterPage):
    """Follows the program until a row is clicked, since a busy program replaces all rows with each refresh."""

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__(context, roster)
        empty = EmptyState(tr("Select a program to see its last requests."))
        self.panel = TablePanel(context, "client-requests", tr("Requests"), COLUMNS, _key, widths=WIDTHS, empty=empty)
        self.panel.table.horizontalHeader().setStretchLastSection(True)
        # New requests belong at the top, also under the pointer. A click stops them.
        self.panel.table.freezes_under_pointer = False
        self.follows = QCheckBox(tr("Follow new requests"))
        self.follows.setChecked(True)
        self.panel.head.addWidget(self.follows)
        self.panel.table.pressed.connect(lambda: self.follows.setChecked(False))
        self._column.addWidget(self.panel)

    def refresh(self) -> None:
        super().refresh()
        chosen = self._roster.chosen
        if chosen is None:
            self.panel.set_rows([])
        elif self.follows.isChecked():
            self.panel.set_rows(chosen.requests()[:ROWS_MAX], chosen.title)

    def _choice_changed(self) -> None:
        self.follows.setChecked(True)
        super()._choice_changed()
