"""Timeline rows for the ZooKeeper ensemble, its sessions and controller elections."""

from typing import Final

from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows

_STEP_SIGNS: Final = {"vacant": ("▲", Tone.WARN), "won": ("♛", Tone.ACCENT), "lost": ("○", Tone.MUTED), "resigned": ("■", Tone.TEXT)}


class EnsembleNarrator:
    """Adds timeline rows for ZooKeeper events."""

    def __init__(self, timeline: TimelineRows) -> None:
        self._timeline = timeline
        self.event_writers: Final[EventWriters] = {
            zk.EnsembleStateChanged: self._state_changed,
            zk.EnsembleLeaderElected: self._leader_elected,
            zk.FollowerSynchronized: self._synchronized,
            zk.ZkSessionEnded: self._session_ended,
            zk.ZkSessionChanged: self._session_changed,
            zk.ControllerElectionStepped: self._election_stepped,
        }

    def _state_changed(self, event: zk.EnsembleStateChanged) -> None:
        # Add a timeline row only when a server enters ZooKeeper's LOOKING state. Other transitions are covered by more detailed events.
        if event.new_state == "looking":
            self._timeline.tell(event, "◌", Tone.MUTED, Link.node(event.node_id))

    def _leader_elected(self, event: zk.EnsembleLeaderElected) -> None:
        self._timeline.tell(event, "◆", Tone.ACCENT, Link.node(event.node_id))

    def _synchronized(self, event: zk.FollowerSynchronized) -> None:
        self._timeline.tell(event, "✓", Tone.MUTED, Link.node(event.node_id))

    def _session_ended(self, event: zk.ZkSessionEnded) -> None:
        link = Link.node(event.broker_id) if event.broker_id >= 0 else Link.ensemble()
        if event.is_expired:
            self._timeline.tell(event, "▲", Tone.WARN, link)
        elif event.broker_id >= 0:
            self._timeline.tell(event, "■", Tone.MUTED, link)

    def _session_changed(self, event: zk.ZkSessionChanged) -> None:
        glyph, tone = ("●", Tone.MUTED) if event.state == "connected" else ("▲", Tone.WARN)
        self._timeline.tell(event, glyph, tone, Link.node(event.node_id))

    def _election_stepped(self, event: zk.ControllerElectionStepped) -> None:
        # A single znode deletion triggers a watch on every broker, so merge the events into one row.
        key: tuple[object, ...] = ("vacant", event.controller_epoch)
        if event.step == "vacant" and self._timeline.joinable(key, event) is not None:
            return
        glyph, tone = _STEP_SIGNS.get(event.step, ("✓", Tone.TEXT))
        row = self._timeline.tell(event, glyph, tone, Link.controller() if event.step == "vacant" else Link.node(event.node_id))
        if event.step == "vacant":
            self._timeline.keep_joinable(key, row, "")
