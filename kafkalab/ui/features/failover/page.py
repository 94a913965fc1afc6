"""The Failover tab: leadership over time, and below it the diagram of an election."""

from typing import Final

from PySide6.QtGui import QHideEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.ui.features.failover.election_view import ElectionView
from kafkalab.ui.features.failover.failover_view import FailoverView
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_clock, format_ms
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, hairline, label
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox

HEAD_HEIGHT: Final = 40
PANEL_STRETCH: Final = 100  # large enough for the election's panel to reach its maximum height


class FailoverPage(QWidget):
    """Shares the tab's height between the chart and the election."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._cluster = context.cluster
        self.chart, self.election = FailoverView(context.cluster), ElectionView(context.cluster)
        internal = context.registry["view.internal"]
        self.chart.set_show_internal(internal.isChecked())
        internal.toggled.connect(self.chart.set_show_internal)
        self.title, self.remark = label("", "strong"), ElidedLabel("", "muted")
        self.previous, self.replay = QPushButton(tr("Previous")), QPushButton()
        self.next, self.now = QPushButton(tr("Next")), QPushButton(tr("Now"))
        self.to_quorum = LinkLabel(tr("Controller election"))
        self.previous.clicked.connect(lambda: self.election.go(-1))
        self.next.clicked.connect(lambda: self.election.go(1))
        self.replay.clicked.connect(self.election.play_or_pause)
        self.now.clicked.connect(self.election.show_now)
        self.to_quorum.clicked.connect(lambda: context.selection.select(Link.quorum()))
        self._stepping = (self.replay, self.previous, self.next, self.now)
        head = QWidget()
        head.setFixedHeight(HEAD_HEIGHT)
        hbox(self.title, (self.remark, 1), self.to_quorum, *self._stepping, on=head, margins=(23, 4, 22, 0), spacing=8)
        self.panel = QWidget()
        set_background(self.panel, "panel")
        vbox(hairline(), head, (self.election, 1), on=self.panel, margins=0, spacing=0)
        vbox((self.chart, 1), (self.panel, PANEL_STRETCH), on=self, margins=0, spacing=0)
        context.adopt(self.chart)
        context.adopt(self.election)
        context.link_shown.connect(lambda link: self.chart.show_latest_incident() if link.kind is LinkKind.FAILOVER else None)
        context.appearance.zoom_changed.connect(self._refresh)
        self.election.moved.connect(self._refresh)
        self.election.show_now()

    def _refresh(self) -> None:
        view, has_quorum = self.election, bool(self._cluster.controllers)
        partition, step = view.partition, view.step
        self.panel.setVisible(partition is not None or has_quorum)
        if partition is not None and partition.election is not None:
            self.title.setText(tr("Leader election of {partition}").format(partition=partition.topic_partition))
            self.remark.set_text(format_clock(partition.election.at_ms))
        else:
            self.title.setText(tr("Controller election"))
            self.remark.set_text(self._position())
        self.to_quorum.setVisible(partition is not None and has_quorum)
        for button in self._stepping:
            button.setVisible(partition is None and bool(view.election))
        self.replay.setText(tr("Pause") if view.is_playing else tr("Replay", "an election"))
        self.previous.setEnabled(view.neighbour(-1) is not None)
        self.next.setEnabled(step is not None)
        self.now.setEnabled(step is not None)
        self._share_height()

    def _position(self) -> str:
        step, steps = self.election.step, self.election.election
        if step is None or not steps:
            return ""
        text = tr("step {number} of {total} · after {span}")
        return text.format(number=step.number - steps[0].number + 1, total=len(steps), span=format_ms(step.at_ms - steps[0].at_ms))

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self.election.is_followed = True
        self.election.refresh()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self.election.is_followed = False
        self.election.show_now()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._share_height()

    def _share_height(self) -> None:
        """Share spare height in proportion. If there is none, the chart gives way first."""
        chart, election = self.chart.natural_height(), HEAD_HEIGHT + self.election.sizeHint().height()
        wanted = max(self.height() * election / (chart + election), election * self.election.zoom_level)
        # A large quorum needs three rows of controllers, so the chart keeps only its summary rows.
        is_large = self.election.partition is None and len(self._cluster.controllers) > 3
        least = (
            self.chart.minimumHeight() if is_large and self.height() - self.chart.least_height() < election else self.chart.least_height()
        )
        self.panel.setMaximumHeight(max(round(min(wanted, self.height() - least)), self.panel.minimumSizeHint().height()))
