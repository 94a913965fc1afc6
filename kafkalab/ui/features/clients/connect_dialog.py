"""The dialog that shows which address a client should connect to, depending on whether it runs on this machine, in a container or on
another machine.
"""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from kafkalab.client.security import PLAINTEXT, ClusterAccess
from kafkalab.ui.features.clients.login_lines import LoginLines
from kafkalab.ui.language import tr
from kafkalab.ui.model.connecting import OPEN_TIP, OWN_SECURITY_TIP, ConnectionInstructions
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox
from kafkalab.ui.widgets.copy_box import CopyBox
from kafkalab.ui.widgets.form import FormDialog

WIDTH: Final = 560
SIZE_WITH_LOGIN: Final = QSize(1080, 440)


class ConnectDialog(FormDialog):
    """Shows which address a client should use, depending on where the client runs. If no suitable address exists, the dialog explains what
    to configure.
    """

    def __init__(
        self,
        parent: QWidget | None,
        ways: Sequence[ConnectionInstructions],
        *,
        is_open: bool,
        access: ClusterAccess | None = None,
        registry_url: str = "",
    ) -> None:
        """Build the dialog.

        :param is_open: whether other machines can connect.
        :param registry_url: the URL of the schema registry, if it is running.
        """
        super().__init__(parent, tr("Connect a client"), width=WIDTH)
        column = vbox(spacing=4)
        sides = hbox((column, 1), spacing=24)
        self.body.addLayout(sides, 1)
        self.boxes: list[CopyBox] = []
        for way in ways:
            head = hbox(label(way.origin, "heading"), STRETCH)
            if not way.address:
                head.addWidget(label(tr("○ not available"), "muted"))
            column.addLayout(head)
            if way.address:
                name = tr("Address for {origin}").format(origin=way.origin)
                column.addWidget(self._box(way.address, name, f"bootstrap.servers={way.address}"))
            column.addWidget(label(way.note, "muted", selectable=True, wrap=True))
            if way.command:
                column.addWidget(self._box(way.command, tr("Example"), way.command))
            column.addSpacing(14)
        if registry_url:
            column.addWidget(label(tr("Schema registry"), "heading"))
            column.addWidget(self._box(registry_url, tr("Schema registry"), f"schema.registry.url={registry_url}"))
            note = tr("Use this as schema.registry.url on this machine.")
            if access is not None and access.login is not None:
                note += " " + tr("Log in with HTTP basic authentication, using the same username and password as for Kafka.")
            column.addWidget(label(note, "muted", selectable=True, wrap=True))
        if is_open:
            column.addWidget(label(tr(OPEN_TIP), "warn", wrap=True))
        if not ways:
            column.addWidget(label(tr("Addresses appear here when the cluster is running."), "muted"))
        if access is not None and access.login is not None:
            sides.addWidget(LoginLines(access.login, access.protocol), 1)
            self.setMinimumSize(SIZE_WITH_LOGIN)
        elif access is not None and access.protocol != PLAINTEXT.protocol:
            column.addWidget(label(tr(OWN_SECURITY_TIP).format(protocol=access.protocol), "warn", wrap=True))
        column.addStretch(1)
        # Set the size explicitly. Qt limits a dialog's default size to two thirds of the screen, which would clip wrapped text.
        self.resize(self.minimumWidth(), self.column.totalHeightForWidth(self.minimumWidth()))

    def _box(self, words: str, name: str, tip: str) -> CopyBox:
        made = CopyBox()
        made.set_words(words, name=tr("Copy {name}: {words}").format(name=name, words=words), tip=f"{tip}\n" + tr("Click to copy"))
        self.boxes.append(made)
        return made
