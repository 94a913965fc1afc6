"""The table of TCP connections."""

from functools import partial
from typing import Final

from PySide6.QtWidgets import QCheckBox

from kafkalab.ui.features.clients.roster import Roster, RosterPage
from kafkalab.ui.itemmodels.tables import Column, Order
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import full_client_name, instance_words
from kafkalab.ui.model.core.entities import Connection
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.state.clients import is_user_connection, software_words
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.theme.formats import UNKNOWN, format_byte_rate, format_bytes, format_count
from kafkalab.ui.widgets.basic import EmptyState

_APIS_IN_CELL_MAX: Final = 4


def _acks(connection: Connection) -> str:
    acks = connection.level.acks
    return "" if acks is None else "all" if acks == -1 else str(acks)


def _apis(connection: Connection) -> str:
    used = sorted(connection.level.apis, key=lambda api: -api[2])
    text = ", ".join(f"{name} v{version}" for name, version, _ in used[:_APIS_IN_CELL_MAX])
    return f"{text}, +{len(used) - _APIS_IN_CELL_MAX}" if len(used) > _APIS_IN_CELL_MAX else text


def _produced(connection: Connection) -> str:
    return format_byte_rate(connection.produced.rate) if connection.produced.rate else ""


def _fetched(connection: Connection) -> str:
    return format_byte_rate(connection.fetched.rate) if connection.fetched.rate else ""


def _client_name(cluster: ClusterModel, connection: Connection) -> str:
    """Name a connection's client. If its application has several instances, say which one."""
    level = connection.level
    listed = cluster.listed_name(level.application, instance=level.instance)
    application = cluster.applications.get(listed)
    name = full_client_name(level.application, level.client_id, cluster.label_of(listed))
    return f"{name} · {instance_words(level.instance)}" if application is not None and len(application.instances) > 1 else name


_DETAILS: Final[tuple[Column[Connection], ...]] = (
    Column(
        translatable("Software"),
        lambda connection: software_words(connection.level.software) or UNKNOWN,
        name=True,
        tone=lambda _: Tone.MUTED,
        width=130,
    ),
    Column(translatable("Address"), lambda connection: connection.level.address, name=True, width=120),
    Column(translatable("Node"), lambda connection: str(connection.node_id), lambda connection: connection.node_id, mono=True, width=54),
    Column(translatable("Write rate"), _produced, lambda connection: connection.produced.rate, mono=True, width=92),
    Column(translatable("Fetch rate"), _fetched, lambda connection: connection.fetched.rate, mono=True, width=92),
    Column(
        translatable("Received"),
        lambda connection: format_bytes(connection.level.bytes_in),
        lambda connection: connection.level.bytes_in,
        mono=True,
        width=86,
        hidden=True,
    ),
    Column(
        translatable("Sent"),
        lambda connection: format_bytes(connection.level.bytes_out),
        lambda connection: connection.level.bytes_out,
        mono=True,
        width=86,
        hidden=True,
    ),
    Column(
        translatable("Requests"),
        lambda connection: format_count(connection.level.requests),
        lambda connection: connection.level.requests,
        mono=True,
        width=84,
    ),
    Column(
        translatable("In flight"),
        lambda connection: format_count(connection.level.in_flight),
        lambda connection: connection.level.in_flight,
        mono=True,
        width=70,
    ),
    Column("acks", _acks, mono=True, width=50),
    Column(
        translatable("Producer id"),
        lambda connection: format_count(connection.level.producer_id) if connection.level.producer_id >= 0 else "",
        lambda connection: connection.level.producer_id,
        mono=True,
        width=92,
        hidden=True,
    ),
    Column(translatable("Group"), lambda connection: connection.level.group_id, name=True, width=80),
    Column(
        translatable("APIs"),
        _apis,
        tone=lambda _: Tone.MUTED,
        tip=translatable("Most used APIs and their versions"),
        width=240,
        hidden=True,
    ),
)
"""Some columns are hidden so that the table fits a 1366-pixel screen."""


class ConnectionsPage(RosterPage):
    """Lists the open connections of all applications, or every connection that the nodes have accepted."""

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__(context, roster)
        self.panel = TablePanel(
            context,
            "connections",
            tr("Connections"),
            (
                Column(tr("Application"), partial(_client_name, context.cluster), name=True, width=120, initial_order=Order.ASCENDING),
                *_DETAILS,
            ),
            lambda connection: connection.key,
            link=lambda connection: connection.link,
            kind=LinkKind.CONNECTION,
            empty=EmptyState(tr("No open connections.")),
            former_column_counts=(15,),
        )
        self.everything = QCheckBox(tr("Include connections from cluster nodes and KafkaLab"))
        self.everything.toggled.connect(self.refresh)
        self.panel.head.addWidget(self.everything)
        self._column.addWidget(self.panel)

    def refresh(self) -> None:
        super().refresh()
        rows = list(self._context.cluster.connections.values())
        if not self.everything.isChecked():
            rows = [connection for connection in rows if is_user_connection(connection.level)]
        self.panel.set_rows(rows, trn("{n} connection", "{n} connections", len(rows)))
