"""Messages for the events that exist only in recordings."""

from typing import Final

from kafkalab.analysis.telemetry.recorded import CommandExited, CommandGiven, FailureNoted, ScenarioEnded, ScenarioStepped
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words


def _command_issued(event: CommandGiven, say: Voice) -> Words:
    return Words(say.tr("command: {command}").format(command=say.message(event.text)))


def _command_exited(event: CommandExited, say: Voice) -> Words:
    return Words(say.tr("The command exited with status {status}.").format(status=event.status))


def _failure_reported(event: FailureNoted, say: Voice) -> Words:
    return Words(say.tr("failed: {title}").format(title=say.message(event.title)), say.message(event.detail))


def _scenario_stepped(event: ScenarioStepped, say: Voice) -> Words:
    return Words(say.message(event.text))


def _scenario_ended(event: ScenarioEnded, say: Voice) -> Words:
    return Words(say.tr("scenario {name} finished").format(name=event.scenario_id))


WORDINGS: Final[Wordings] = {
    CommandGiven: Wording(_command_issued),
    CommandExited: Wording(_command_exited),
    FailureNoted: Wording(_failure_reported),
    ScenarioStepped: Wording(_scenario_stepped),
    ScenarioEnded: Wording(_scenario_ended),
}
