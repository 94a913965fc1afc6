"""Demo traffic controls: start and stop, records per second, and acks."""

import math
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QSignalBlocker, Qt, QTimer, Signal
from PySide6.QtWidgets import QButtonGroup, QGridLayout, QPushButton, QSlider, QSpinBox, QWidget

from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.actions import ActionButton, ActionRegistry
from kafkalab.ui.widgets.basic import label, segment_button
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox

if TYPE_CHECKING:
    from kafkalab.lab.workload.status import WorkloadStatus

RATE_MIN: Final = 1
RATE_MAX: Final = 50_000
STEPS: Final = 200
ACKS: Final = ("0", "1", "all")
SETTLE_MS: Final = 250
"""How long to wait after the slider stops moving before applying the new rate."""


def rate_of(step: int) -> int:
    """Convert a slider position to a rate. The scale is logarithmic, so that 10 records per second is as easy to select as 10,000."""
    rate: float = RATE_MIN * (RATE_MAX / RATE_MIN) ** (step / STEPS)
    if rate < 20:
        return round(rate)
    digits = int(10 ** (int(math.log10(rate)) - 1))
    return min(RATE_MAX, round(rate / digits) * digits)


def step_of(rate: float) -> int:
    """Convert a rate to a slider position."""
    rate = min(max(rate, RATE_MIN), RATE_MAX)
    return round(STEPS * math.log(rate / RATE_MIN) / math.log(RATE_MAX / RATE_MIN))


class TrafficControls(QWidget):
    """The content of the *Demo traffic* dialog."""

    rate_wanted = Signal(float)
    acks_wanted = Signal(str)

    def __init__(self, registry: ActionRegistry, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._slider = QSlider(Qt.Orientation.Horizontal)
        self._slider.setRange(0, STEPS)
        self._slider.setAccessibleName(tr("Records per second"))
        self.setFocusProxy(self._slider)
        self._rate = QSpinBox()
        self._rate.setRange(RATE_MIN, RATE_MAX)
        self._rate.setSuffix(" /s")
        self._rate.setKeyboardTracking(False)
        self._rate.setAlignment(Qt.AlignmentFlag.AlignRight)
        self._rate.setFixedWidth(90)
        self._rate.setAccessibleName(tr("Records per second"))
        self._settle = QTimer(self, singleShot=True, interval=SETTLE_MS)
        self._settle.timeout.connect(lambda: self.rate_wanted.emit(float(self._rate.value())))
        self._slider.valueChanged.connect(self._on_slider_moved)
        self._rate.valueChanged.connect(self._on_rate_typed)
        self._acks: dict[str, QPushButton] = {}
        group = QButtonGroup(self)
        choices = hbox(spacing=4)
        for acks in ACKS:
            button = segment_button(acks)
            button.setAccessibleName(f"acks={acks}")
            button.clicked.connect(lambda _checked, acks=acks: self.acks_wanted.emit(acks))
            group.addButton(button)
            choices.addWidget(button)
            self._acks[acks] = button
        choices.addStretch(1)
        self._counters = label("", "small", wrap=True)
        self._error = label("", "warn", wrap=True, selectable=True)
        self._error.hide()
        grid = QGridLayout()
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setHorizontalSpacing(10)
        grid.setVerticalSpacing(6)
        grid.addWidget(label(tr("rate"), "muted"), 0, 0)
        grid.addWidget(self._slider, 0, 1)
        grid.addWidget(self._rate, 0, 2)
        grid.addWidget(label("acks", "muted"), 1, 0)
        grid.addLayout(choices, 1, 1, 1, 2)
        grid.setColumnStretch(1, 1)
        column = vbox(grid, on=self, margins=0, spacing=8)
        row = hbox(ActionButton(registry["traffic.toggle"]), STRETCH)
        column.addLayout(row)
        column.addWidget(self._counters)
        column.addWidget(self._error)
        self.show_status(None)

    def show_status(self, status: WorkloadStatus | None) -> None:
        """Show the demo traffic status. ``status`` is None if the traffic has never been started."""
        if status is None:
            self._counters.setText(
                tr(
                    "Runs a producer and two consumer groups on a demo topic. They are real clients that send and receive keyed "
                    "records over TCP."
                )
            )
            return
        if not self._settle.isActive() and not self._rate.hasFocus() and not self._slider.isSliderDown():
            with QSignalBlocker(self._rate), QSignalBlocker(self._slider):
                self._rate.setValue(round(status.rate_per_s))
                self._slider.setValue(step_of(status.rate_per_s))
        button = self._acks.get(status.acks)
        if button is not None and not button.isChecked():
            button.setChecked(True)
        done, failed, read = (format_count(count) for count in (status.acknowledged, status.failed, status.consumed))
        self._counters.setText(tr("{done} acknowledged · {failed} failed · {read} read").format(done=done, failed=failed, read=read))
        problem = tr_message(status.stop_reason or status.last_error)
        self._error.setText(problem)
        self._error.setVisible(bool(problem))

    def _on_slider_moved(self, step: int) -> None:
        with QSignalBlocker(self._rate):
            self._rate.setValue(rate_of(step))
        self._settle.start()

    def _on_rate_typed(self, rate: int) -> None:
        with QSignalBlocker(self._slider):
            self._slider.setValue(step_of(rate))
        self._settle.start()
