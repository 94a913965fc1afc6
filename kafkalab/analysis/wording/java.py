"""Messages for Java process events."""

from typing import Final

from kafkalab.analysis.telemetry.java import JavaState, JavaStateChanged
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

_TEXTS: Final = {
    JavaState.STARTING: translatable("{program} is starting"),
    JavaState.RUNNING: translatable("{program} is running"),
    JavaState.STOPPING: translatable("{program} is stopping"),
    JavaState.STOPPED: translatable("{program} has stopped"),
    JavaState.KILLED: translatable("{program} was killed"),
    JavaState.FAILED: translatable("{program} has failed"),
}


def _state_changed(event: JavaStateChanged, say: Voice) -> Words:
    return Words(say.tr(_TEXTS[event.state]).format(program=event.name), say.message(event.failure))


WORDINGS: Final[Wordings] = {JavaStateChanged: Wording(_state_changed)}
