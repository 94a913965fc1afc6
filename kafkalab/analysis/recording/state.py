"""Builds a snapshot of the cluster state. When the oldest telemetry is dropped from a recording, this snapshot takes its place."""

from collections.abc import Mapping
from typing import Final, cast

from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade, NodeRemoved, NodeSighted
from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.zookeeper import EnsembleLeaderElected

_STATE_EVENTS: Final = frozenset(
    {
        *(ev.NodeStarted, ev.NodeStopped, ev.NodeKilled, ev.NodeCrashed, ev.NodePaused, ev.NodeResumed, NodeSighted, NodeRemoved),
        *(ev.BrokersAbsent, ev.BrokerRegistered, ev.BrokerFenced, ev.BrokerUnfenced, ev.QuorumLeaderElected, ev.LogDirectoryFailed),
        *(ContactMade, ContactLost, StarvationBegan, StarvationEnded, EnsembleLeaderElected),
    }
)
"""The event classes for state changes that cannot be read from any metric, such as a node going down. For each node, the latest event of
each class is kept.
"""


class FoldedState:
    """The cluster state that results from replaying recorded frames. It contains all gauge values and the events that are still
    relevant.
    """

    def __init__(self) -> None:
        self._levels: dict[LevelKey, Level | None] = {}
        self._events: dict[tuple[type, int], ev.Event] = {}
        self._dropped = 0

    @property
    def levels(self) -> Mapping[LevelKey, Level]:
        """The current value of each gauge."""
        return cast("Mapping[LevelKey, Level]", self._levels)

    def fold(self, frame: RecordedFrame) -> None:
        """Update the state with the telemetry in one recorded frame."""
        for event in frame.events:
            if type(event) in _STATE_EVENTS:
                subject = (type(event), getattr(event, "broker_id", event.node_id))
                self._events.pop(subject, None)
                self._events[subject] = event
        self._levels.update(frame.levels)
        for key in [key for key, level in frame.levels.items() if level is None]:
            del self._levels[key]
        self._dropped = frame.dropped

    def frame(self, at_ms: float) -> RecordedFrame:
        """Return the state as a single :class:`RecordedFrame`, with the events in their original order."""
        return RecordedFrame(list(self._events.values()), self._levels, self._dropped, at_ms)
