"""Names the states of a built-in client."""

from typing import Final

from kafkalab.lab.workload.programs.program import ProgramState, ProgramStatus
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.states import Tone

_STATES: Final = {
    ProgramState.STOPPED: ("○", translatable("stopped"), Tone.MUTED),
    ProgramState.STARTING: ("○", translatable("starting"), Tone.ACCENT),
    ProgramState.RUNNING: ("●", translatable("running"), Tone.OK),
    ProgramState.STOPPING: ("○", translatable("stopping"), Tone.ACCENT),
    ProgramState.CRASHED: ("✕", translatable("crashed"), Tone.ERROR),
    ProgramState.FAILED: ("✕", translatable("failed"), Tone.ERROR),
}


def plain_state_words(state: ProgramState) -> tuple[str, Tone]:
    """Name a state."""
    glyph, word, tone = _STATES[state]
    return f"{glyph} {tr(word)}", tone


def state_words(program: ProgramStatus) -> tuple[str, Tone]:
    """Describe the client's state. If a running client is blocked, include the reason."""
    report = program.report
    if program.state is ProgramState.RUNNING:
        if report.hung_at_ms:
            return "▲ " + tr("not polling"), Tone.WARN
        if report.is_blocked:
            return "▲ " + tr("buffer full"), Tone.WARN
        if program.spec.kind == "consumer" and not report.partitions:
            return ("▲ " + tr("idle"), Tone.WARN) if report.is_joined else ("○ " + tr("joining"), Tone.ACCENT)
    return plain_state_words(program.state)
