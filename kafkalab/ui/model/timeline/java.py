"""Tracks the Java processes that KafkaLab runs, and adds their events to the timeline."""

from typing import Final

from kafkalab.analysis.telemetry.java import JavaProgram, JavaProgramKey, JavaState, JavaStateChanged
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows

JAVA_SIGNS: Final = {
    JavaState.STARTING: ("◌", Tone.ACCENT),
    JavaState.RUNNING: ("●", Tone.OK),
    JavaState.STOPPING: ("◌", Tone.ACCENT),
    JavaState.STOPPED: ("○", Tone.MUTED),
    JavaState.KILLED: ("✕", Tone.ERROR),
    JavaState.FAILED: ("✕", Tone.ERROR),
}


class JavaPrograms:
    """Tracks the state of the Java processes that KafkaLab runs for the cluster."""

    def __init__(self, timeline: TimelineRows) -> None:
        self.by_name: Final[dict[str, JavaProgram]] = {}
        self._timeline = timeline
        self.event_writers: Final[EventWriters] = {JavaStateChanged: self._state_changed}

    def apply_levels(self, kinds: LevelChanges, change: ChangeSet) -> None:
        """Apply Java process state updates."""
        for key, program in kinds.of(JavaProgramKey):
            if program is None:
                self.by_name.pop(key.name, None)
            else:
                self.by_name[key.name] = program
            change.parts.add(Part.JAVA)

    def _state_changed(self, event: JavaStateChanged) -> None:
        if event.state is not JavaState.STOPPING:
            self._timeline.tell(event, *JAVA_SIGNS[event.state], Link.cluster())
