"""The words for the events that only recordings have."""

from __future__ import annotations

from typing import Final

from kafkalab.engine.telemetry.recorded import CommandGiven, FailureNoted
from kafkalab.engine.telemetry.wording.voice import Voice, Wording, Wordings, Words


def _command_given(event: CommandGiven, say: Voice) -> Words:
    return Words(say.tr("command: {command}").format(command=say.message(event.text)))


def _failure_noted(event: FailureNoted, say: Voice) -> Words:
    return Words(say.tr("failed: {title}").format(title=say.message(event.title)), say.message(event.detail))


WORDINGS: Final[Wordings] = {CommandGiven: Wording(_command_given), FailureNoted: Wording(_failure_noted)}
