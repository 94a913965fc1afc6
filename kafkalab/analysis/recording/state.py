"""Summarizes the cluster state in one snapshot frame. When old frames are dropped from a recording, the snapshot takes their place."""

from __future__ import annotations

from typing import Final

from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.levels import Level, LevelKey
from kafkalab.engine.telemetry.membership import ContactLost, ContactMade, NodeRemoved, NodeSighted
from kafkalab.engine.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.engine.telemetry.zookeeper import EnsembleLeaderElected

_STATE_EVENTS: Final = frozenset(
    {
        *(ev.NodeStarted, ev.NodeStopped, ev.NodeKilled, ev.NodeCrashed, ev.NodePaused, ev.NodeResumed, NodeSighted, NodeRemoved),
        *(ev.BrokersAbsent, ev.BrokerRegistered, ev.BrokerFenced, ev.BrokerUnfenced, ev.QuorumLeaderElected, ev.LogDirectoryFailed),
        *(ContactMade, ContactLost, StarvationBegan, StarvationEnded, EnsembleLeaderElected),
    }
)
"""Events that report state changes that no gauge tracks, such as a node going down. For each node, the latest event of each class is
kept.
"""


class FoldedState:
    """The accumulated cluster state: all gauge values, and the events that are still relevant."""

    def __init__(self) -> None:
        self._levels: dict[LevelKey, Level | None] = {}
        self._events: dict[tuple[type, int], ev.Event] = {}
        self._dropped = 0

    def fold(self, frame: RecordedFrame) -> None:
        """Apply a frame to the state."""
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
        """Return the state as one frame, preserving event order."""
        return RecordedFrame(list(self._events.values()), self._levels, self._dropped, at_ms)
