"""Shows the cluster's inbound and outbound traffic next to the tabs of the cluster page."""

from typing import Final

from PySide6.QtWidgets import QSizePolicy, QWidget

from kafkalab.ui.features.map.sparkline import Sparkline
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import format_byte_rate
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import ElidedLabel, label
from kafkalab.ui.widgets.boxes import hbox

RATE_WIDTH: Final = 78


class _Rate(QWidget):
    """Shows the traffic rate in one direction, with a sparkline of the last 15 seconds."""

    def __init__(self, name: str, tip: str) -> None:
        super().__init__()
        self._name = name
        self._tip = tip
        self._value = ElidedLabel("0 B/s", "mono")
        self._value.setFixedWidth(RATE_WIDTH)
        self._value.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Preferred)
        self.curve = Sparkline()
        row = hbox(label(name, "muted"), self._value, on=self, margins=0, spacing=4)
        row.addSpacing(4)
        row.addWidget(self.curve)
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Preferred)

    def show_rate(self, rate: float, history: list[float]) -> None:
        text = format_byte_rate(rate)
        if text != self._value.text():
            self._value.set_text(text)
            self.setAccessibleName(f"{self._name} {text}")
            self.setToolTip(visible_lines(f"{self._tip}: {text}"))
        self.curve.set_values(history)


class Rates(StageView):
    """Shows the cluster's inbound and outbound throughput."""

    PARTS = (Part.RATES,)

    def __init__(self, cluster: ClusterModel) -> None:
        super().__init__()
        self._cluster = cluster
        self._in = _Rate(tr("in", "traffic"), tr("Bytes of record data received from producers"))
        self._out = _Rate(tr("out", "traffic"), tr("Bytes of record data sent to consumers"))
        # In a narrow window, let this widget shrink to leave room for the tabs.
        self.setMinimumWidth(1)
        hbox(self._in, self._out, on=self, margins=(0, 0, 0, 2), spacing=16)

    def refresh(self) -> None:
        """Show the current rates."""
        super().refresh()
        self._in.show_rate(self._cluster.produce_rate, list(self._cluster.produce_history.values))
        self._out.show_rate(self._cluster.fetch_rate, list(self._cluster.fetch_history.values))
