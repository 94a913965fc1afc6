"""Messages for the events of the user's programs. They go into the log, so they quote nothing that a program has printed."""

import logging
from typing import Final

from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, StackSampled
from kafkalab.analysis.telemetry.runs import KILL_NOTICES, OutputPrinted, RunStateChanged
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

_STATES: Final = {
    "running": translatable("{program} is running"),
    "stopping": translatable("{program} is stopping"),
    "stopped": translatable("{program} has stopped"),
    "exited": translatable("{program} has exited"),
}


def _state_changed(event: RunStateChanged, say: Voice) -> Words:
    if event.kill_reason in KILL_NOTICES:
        return Words(say.tr(KILL_NOTICES[event.kill_reason]).format(program=event.name))
    if event.state == "exited" and event.exit_status is not None:
        return Words(say.tr("{program} exited with status {status}").format(program=event.name, status=event.exit_status))
    return Words(say.tr(_STATES[event.state]).format(program=event.name))


def _output_printed(event: OutputPrinted, say: Voice) -> Words:
    return Words(say.tr("A program printed output"))


def _exception_printed(event: ExceptionPrinted, say: Voice) -> Words:
    return Words(say.tr("A program printed {exception}").format(exception=event.exception.short_type))


def _stack_sampled(event: StackSampled, say: Voice) -> Words:
    return Words(say.tr("Process {pid} is waiting at {location}").format(pid=event.pid, location=str(event.sample.location)))


WORDINGS: Final[Wordings] = {
    RunStateChanged: Wording(_state_changed),
    OutputPrinted: Wording(_output_printed, logging.DEBUG),
    ExceptionPrinted: Wording(_exception_printed, logging.DEBUG),
    StackSampled: Wording(_stack_sampled, logging.DEBUG),
}
