"""Lists a Compose project's services while their images are pulled and their containers start."""

from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QPushButton, QScrollArea, QWidget

from kafkalab.runner.compose.progress import ServiceProgress, Step
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.widgets.basic import ElidedLabel, hairline, label, set_role
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox

WIDTH: Final = 560
STEP_WIDTH: Final = 220


class _Sign(NamedTuple):
    text: str
    role: str = ""


_SIGNS: Final[Mapping[Step, _Sign]] = {
    "waiting": _Sign(translatable("○ not started"), "muted"),
    "pulling": _Sign(translatable("◌ pulling its image")),
    "building": _Sign(translatable("◌ building its image")),
    "ready": _Sign(translatable("○ image ready"), "muted"),
    "created": _Sign(translatable("○ waiting to start"), "muted"),
    "running": _Sign(translatable("● running"), "ok"),
    "finished": _Sign(translatable("✓ finished"), "muted"),
    "failed": _Sign(translatable("✕ failed"), "error"),
}


class ProjectStart(QScrollArea):
    """Takes the place of the Flow diagram until the services have started."""

    def __init__(self, project: str, parent: QWidget) -> None:
        super().__init__(parent)
        self._project = project
        self.title = ElidedLabel("", "heading")
        self.steps: dict[str, QLabel] = {}
        self.leave = QPushButton(tr("Show the diagram"))
        self._latest = ElidedLabel("", "muted")
        self._rows = QGridLayout()
        self._rows.setColumnStretch(0, 1)
        self._rows.setColumnMinimumWidth(1, STEP_WIDTH)
        note = label(tr("Its containers stop when you close this cluster."), "muted", wrap=True)
        column = QWidget()
        column.setFixedWidth(WIDTH)
        heading = hbox((self.title, 1), self.leave)
        vbox(heading, note, hairline(), self._rows, hairline(), self._latest, on=column, spacing=10).addStretch(1)
        page = QWidget()
        set_background(page, "stage")
        hbox(column, on=page, margins=24)
        self.setWidget(page)
        self.setWidgetResizable(True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setAccessibleName(tr("Compose services"))
        self.hide()

    def show_progress(self, services: Sequence[ServiceProgress], latest_line: str, *, has_failed: bool) -> None:
        title = tr("The project {project} did not start") if has_failed else tr("Starting the project {project}…")
        self.title.set_text(title.format(project=self._project))
        self._latest.set_text("" if has_failed else latest_line)
        for each in services:
            if each.service not in self.steps:
                self._add_row(each)
            was_interrupted = has_failed and not each.has_started
            sign = _SIGNS["waiting" if was_interrupted else each.step]
            self.steps[each.service].setText(tr(sign.text))
            set_role(self.steps[each.service], sign.role)

    def _add_row(self, progress: ServiceProgress) -> None:
        row = len(self.steps)
        name = tr("{service} (relay to KafkaLab)").format(service=progress.service) if progress.is_relay else progress.service
        self.steps[progress.service] = label()
        self._rows.addWidget(ElidedLabel(name), row, 0)
        self._rows.addWidget(self.steps[progress.service], row, 1)
