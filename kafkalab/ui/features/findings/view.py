"""The table of findings, and the full text of the selected finding."""

from __future__ import annotations

from typing import Final

from kafkalab.engine.telemetry.findings import Finding
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.changes.parts import stage_column
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.page_head import Diagnosis, DiagnosisBox
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import format_clock_second
from kafkalab.ui.widgets.basic import EmptyState


def _state(finding: Finding) -> str:
    return "✓ " + tr("resolved") if finding.is_over else "▲ " + tr("warning") if finding.is_warning else "○ " + tr("hint")


def _tone(finding: Finding) -> Tone:
    return Tone.MUTED if finding.is_over else Tone.TEXT


COLUMNS: Final[tuple[Column[Finding], ...]] = (
    Column(translatable("State"), _state, tone=lambda finding: Tone.WARN if finding.is_warning and not finding.is_over else Tone.MUTED),
    Column(translatable("Finding"), lambda finding: tr_message(finding.title), tone=_tone, detail=lambda finding: tr_message(finding.text)),
    Column(
        translatable("Application"), lambda finding: finding.application, name=True, detail=lambda finding: finding.client_id, tone=_tone
    ),
    Column(translatable("Applies to"), lambda finding: " · ".join(filter(None, (finding.group, finding.topic))), tone=_tone),
    Column(translatable("Config"), lambda finding: finding.setting, mono=True, tone=_tone),
    Column(
        translatable("Since"),
        lambda finding: format_clock_second(finding.first_ms),
        lambda finding: finding.first_ms,
        mono=True,
        tone=_tone,
    ),
)
WIDTHS: Final = (100, 280, 160, 180, 230, 90)


class FindingsView(StageView):
    """The Findings page, which lists detected problems. The most urgent problem stays selected until the user selects another."""

    PARTS = (Part.FINDINGS,)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        empty = EmptyState(tr("No findings. KafkaLab analyzes your clients' requests and lists problems and suggested fixes here."))
        self.panel = TablePanel(context, "findings", tr("Findings"), COLUMNS, lambda finding: finding.key, widths=WIDTHS, empty=empty)
        self.panel.current_changed.connect(self._show_selected)
        self.box = DiagnosisBox()
        self.box.action_requested.connect(context.take_notice_action)
        column = stage_column(self)
        column.addWidget(self.panel, 1)
        column.addWidget(self.box)

    def refresh(self) -> None:
        super().refresh()
        self.panel.set_rows(self._context.cluster.findings)
        if self.panel.current is None:
            self.panel.table.setCurrentIndex(self.panel.model.index(0, 0))
        self._show_selected()

    def _show_selected(self) -> None:
        self.box.show_diagnosis(Diagnosis.of_finding(self.panel.current))
        self.box.disable_commands(self._context.gateway.why_not())
