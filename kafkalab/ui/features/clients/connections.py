"""The table of TCP connections."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QCheckBox

from kafkalab.ui.features.clients.roster import Roster, RosterPage
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.clients import is_of_user
from kafkalab.ui.model.entities import Connection
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.model.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.table_panel import TablePanel
from kafkalab.ui.theme.formats import UNKNOWN, format_byte_rate, format_bytes, format_count
from kafkalab.ui.widgets.basic import EmptyState

_APIS_IN_CELL_MAX: Final = 4


def _acks(one: Connection) -> str:
    acks = one.level.acks
    return "" if acks is None else "all" if acks == -1 else str(acks)


def _apis(one: Connection) -> str:
    used = sorted(one.level.apis, key=lambda api: -api[2])
    text = ", ".join(f"{name} v{version}" for name, version, _ in used[:_APIS_IN_CELL_MAX])
    return f"{text}, +{len(used) - _APIS_IN_CELL_MAX}" if len(used) > _APIS_IN_CELL_MAX else text


def _produced(one: Connection) -> str:
    return format_byte_rate(one.produced.rate) if one.level.produced_bytes else ""


def _fetched(one: Connection) -> str:
    return format_byte_rate(one.fetched.rate) if one.level.fetched_bytes else ""


COLUMNS: Final[tuple[Column[Connection], ...]] = (
    Column(translatable("Client"), lambda one: one.level.client_id or UNKNOWN, name=True),
    Column(translatable("Software"), lambda one: one.level.software or UNKNOWN, name=True, tone=lambda _: Tone.MUTED),
    Column(translatable("Address"), lambda one: one.level.address, name=True),
    Column(translatable("Node"), lambda one: str(one.node_id), lambda one: one.node_id, mono=True),
    Column(translatable("Produces"), _produced, lambda one: one.produced.rate, mono=True),
    Column(translatable("Fetches"), _fetched, lambda one: one.fetched.rate, mono=True),
    Column(translatable("Received"), lambda one: format_bytes(one.level.bytes_in), lambda one: one.level.bytes_in, mono=True),
    Column(translatable("Sent"), lambda one: format_bytes(one.level.bytes_out), lambda one: one.level.bytes_out, mono=True),
    Column(translatable("Requests"), lambda one: format_count(one.level.requests), lambda one: one.level.requests, mono=True),
    Column(translatable("In flight"), lambda one: format_count(one.level.in_flight), lambda one: one.level.in_flight, mono=True),
    Column("acks", _acks, mono=True),
    Column(
        translatable("Producer id"),
        lambda one: format_count(one.level.producer_id) if one.level.producer_id >= 0 else "",
        lambda one: one.level.producer_id,
        mono=True,
    ),
    Column(translatable("Group"), lambda one: one.level.group_id, name=True),
    Column(translatable("APIs"), _apis, tone=lambda _: Tone.MUTED, tip=translatable("Most used APIs and their versions")),
    Column(translatable("Last error"), lambda one: one.level.last_error, tone=lambda one: Tone.WARN if one.level.last_error else Tone.TEXT),
)
WIDTHS: Final = (120, 150, 120, 54, 92, 92, 86, 86, 84, 70, 50, 92, 80, 240, 180)
HIDDEN: Final = tuple(place for place, column in enumerate(COLUMNS) if column.header in ("Received", "Sent", "Producer id", "APIs"))
"""Without these, the table fits a screen of 1366 pixels."""


class ConnectionsPage(RosterPage):
    """The open connections of the chosen program, of all programs, or all that nodes have accepted."""

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__(context, roster)
        self.panel = TablePanel(
            context,
            "connections",
            tr("Connections"),
            COLUMNS,
            lambda one: one.key,
            link=lambda one: one.link,
            kind=LinkKind.CONNECTION,
            widths=WIDTHS,
            hidden=HIDDEN,
            sort=0,
            empty=EmptyState(tr("No connection is open.")),
        )
        self.everything = QCheckBox(tr("All, including those of nodes and of this window"))
        self.everything.toggled.connect(self.refresh)
        self.panel.head.addWidget(self.everything)
        self._column.addWidget(self.panel)

    def refresh(self) -> None:
        super().refresh()
        rows = list(self._context.cluster.connections.values())
        if not self.everything.isChecked():
            chosen = self._roster.chosen
            rows = [one for one in rows if is_of_user(one.level)] if chosen is None else chosen.connections
        self.panel.set_rows(rows, trn("{n} connection", "{n} connections", len(rows)))
