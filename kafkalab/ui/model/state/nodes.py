"""Tracks the cluster's nodes and their states.

The cluster host reports whether a node's process is running. The active controller reports whether a broker is registered and unfenced. A
node's state is derived from both.
"""

from collections.abc import Callable
from functools import partial
from typing import Final

from kafkalab.analysis.telemetry.membership import NodeRemoved, NodeSighted
from kafkalab.analysis.telemetry.starvation import SUSPENSION_MS, StarvationBegan, StarvationEnded
from kafkalab.common.texts import translatable
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.ensemble import Ensemble
from kafkalab.ui.model.core.entities import Node, Quorum, Session
from kafkalab.ui.model.core.feed import EventHandlers
from kafkalab.ui.model.core.states import DOWN_STATES, NodeState

REPORTS_WITHIN_MS: Final = 1.5 * lv.RESTING_INTERVAL_MS
"""The longest expected interval between two counter updates from an online node. The counters change even without client traffic, because
the node's followers send requests twice a second, but a resting window receives them only once a second.
"""
EPOCH_UNKNOWN: Final = -2
"""A placeholder for a broker's previous epoch. It is used when a broker starts before the controller has reported any epoch for it."""
_SHUTTING_DOWN: Final = translatable("controlled shutdown")

StateChanged = Callable[[Node, NodeState, float, ChangeSet], None]
"""A callback for node state changes. It receives the updated node, its previous state, the time of the change and the
:class:`ChangeSet`.
"""


class Nodes:
    """Tracks all nodes, keyed by node id."""

    def __init__(self, quorum: Quorum, ensemble: Ensemble, state_changed: StateChanged) -> None:
        self.by_id: dict[int, Node] = {}
        self.are_starved = False  # the nodes are starved of CPU time by other processes
        self._quorum = quorum
        self._ensemble = ensemble
        self._state_changed = state_changed
        self._away: dict[int, NodeState] = {}  # the states of nodes that are down or paused
        self._earlier_epochs: dict[int, int] = {}  # previous epochs of stopped or restarted brokers, kept until those brokers re-register
        self._polled_states: dict[int, NodeState] = {}  # the state of each node in an external cluster, as seen by a Kafka client
        self._removed: set[int] = set()  # removed nodes, which delayed telemetry may still mention
        self.event_handlers: Final[EventHandlers] = {
            NodeSighted: self._node_observed,
            NodeRemoved: self._node_removed,
            StarvationBegan: self._starvation_changed,
            StarvationEnded: self._starvation_changed,
            ev.NodeStarted: self._started,
            ev.LogRecovered: self._log_recovered,
            ev.NodeStopped: partial(self._ended, NodeState.STOPPED),
            ev.NodeKilled: partial(self._ended, NodeState.KILLED),
            ev.NodeCrashed: partial(self._ended, NodeState.CRASHED),
            ev.NodePaused: self._paused,
            ev.NodeResumed: self._resumed,
            ev.BrokerRegistered: self._broker_registered,
            ev.BrokerFenced: self._broker_fenced,
            ev.BrokerUnfenced: self._broker_unfenced,
        }

    @property
    def are_polled(self) -> bool:
        """Whether the app learns about the nodes by polling them as a Kafka client. If so, changes between two polls are not observed."""
        return bool(self._polled_states)

    def is_away(self, node_id: int) -> bool:
        """Whether a node is down or paused."""
        return node_id in self._away

    def is_down(self, node_id: int) -> bool:
        """Whether a node's process is not running."""
        return self._away.get(node_id) in DOWN_STATES

    def is_offline(self, node_id: int) -> bool:
        """Whether a node's replicas are unreachable because the node is down, is paused, or has not registered since it started."""
        return node_id in self._away or node_id in self._earlier_epochs or self._polled_states.get(node_id) is NodeState.FENCED

    def get_or_add(self, node_id: int, at_ms: float, change: ChangeSet) -> Node:
        """Return the node with this id, adding it if it is unknown."""
        node = self.by_id.get(node_id)
        if node is None:
            node = self.by_id[node_id] = Node(node_id, since_ms=at_ms)
            change.touch_node(node_id)
        return node

    # --- before anything is heard of a node --------------------------------------------------------

    def expect(self, node_id: int, *, is_broker: bool, is_controller: bool, is_zookeeper: bool, address: str, now_ms: float) -> None:
        """Add a node that is about to start."""
        node = self.by_id.get(node_id)
        if node is None:
            node = self.by_id[node_id] = Node(node_id, since_ms=now_ms)
        node.is_broker, node.is_controller = node.is_broker or is_broker, node.is_controller or is_controller
        node.is_zookeeper, node.address = node.is_zookeeper or is_zookeeper, node.address or address
        if is_broker and node.broker_epoch < 0:
            self._earlier_epochs[node_id] = EPOCH_UNKNOWN

    def start_clock(self, now_ms: float) -> None:
        """Set the start time for nodes that were added by ``expect`` before the first call to ``apply``."""
        for node in self.by_id.values():
            node.since_ms = node.since_ms or now_ms

    def none_started(self, now_ms: float, change: ChangeSet) -> None:
        """Handle a startup that failed before any process ran."""
        for node in self.by_id.values():
            self._away[node.node_id] = NodeState.STOPPED
            node.cause = translatable("not started")
            self.refresh(node, now_ms, change)

    # --- state -----------------------------------------------------------------------------------

    def refresh(self, node: Node, at_ms: float, change: ChangeSet) -> None:
        """Recompute a node's state."""
        state = self._state_of(node)
        if state is node.state:
            return
        old_state, node.state, node.since_ms = node.state, state, at_ms
        if state is NodeState.IN_SERVICE:
            node.fenced_at_ms = -1.0
        change.touch_node(node.node_id)
        self._state_changed(node, old_state, at_ms, change)

    def _state_of(self, node: Node) -> NodeState:
        known = self._away.get(node.node_id) or self._polled_states.get(node.node_id)
        if known is not None:
            return known
        if node.is_broker:
            if node.node_id in self._earlier_epochs or node.broker_epoch < 0:
                return NodeState.STARTING
            if node.fenced:
                # A newly registered broker is fenced. It is considered to be starting until it is first unfenced.
                return NodeState.STARTING if node.state is NodeState.STARTING else NodeState.FENCED
            return NodeState.STOPPING if node.cause == _SHUTTING_DOWN else NodeState.IN_SERVICE
        members = self._ensemble.members if node.is_zookeeper else self._quorum.members
        return NodeState.IN_SERVICE if node.node_id in members else NodeState.STARTING

    # --- processes, as the cluster host reports them -------------------------------------------------

    def _started(self, event: ev.NodeStarted, change: ChangeSet) -> None:
        node = self.get_or_add(event.node_id, event.at_ms, change)
        node.is_broker = node.is_broker or "broker" in event.role
        node.is_controller = node.is_controller or "controller" in event.role
        node.is_zookeeper = event.role == ZOOKEEPER
        self._removed.discard(event.node_id)
        node.address, node.pid, node.cause = event.address, event.pid, ""
        self._away.pop(event.node_id, None)
        change.touch_node(event.node_id)
        self.refresh(node, event.at_ms, change)

    def _log_recovered(self, event: ev.LogRecovered, change: ChangeSet) -> None:
        self._mark_running(event.node_id, event.at_ms, change)

    def _mark_running(self, node_id: int, at_ms: float, change: ChangeSet) -> None:
        """Mark a node as running. A node reports its log loading progress long before it binds its ports, so those reports are an early
        sign that the process is up.
        """
        if self._away.pop(node_id, None) is not None:
            node = self.get_or_add(node_id, at_ms, change)
            node.cause = ""
            self.refresh(node, at_ms, change)

    def _ended(self, state: NodeState, event: ev.NodeStopped | ev.NodeKilled | ev.NodeCrashed, change: ChangeSet) -> None:
        node = self.get_or_add(event.node_id, event.at_ms, change)
        node.cause, node.pid = event.cause, -1
        self._away[event.node_id] = state
        if node.is_broker:
            self._earlier_epochs[event.node_id] = node.broker_epoch
        for meter in node.meters:
            meter.rebase()
        self.refresh(node, event.at_ms, change)

    def _paused(self, event: ev.NodePaused, change: ChangeSet) -> None:
        node = self.get_or_add(event.node_id, event.at_ms, change)
        node.cause = event.cause
        self._away[event.node_id] = NodeState.PAUSED
        self.refresh(node, event.at_ms, change)

    def _resumed(self, event: ev.NodeResumed, change: ChangeSet) -> None:
        node = self.get_or_add(event.node_id, event.at_ms, change)
        node.cause = event.cause
        self._away.pop(event.node_id, None)
        self.refresh(node, event.at_ms, change)

    def _starvation_changed(self, event: StarvationBegan | StarvationEnded, change: ChangeSet) -> None:
        self.are_starved = isinstance(event, StarvationBegan) and event.wait_ms < SUSPENSION_MS
        change.parts.add(Part.NODES)

    # --- membership --------------------------------------------------------------------------------

    def _node_observed(self, event: NodeSighted, change: ChangeSet) -> None:
        node = self.get_or_add(event.node_id, event.at_ms, change)
        node.is_broker, node.is_controller, node.address, node.rack = event.is_broker, event.is_controller, event.address, event.rack
        node.cause, node.fenced = event.cause, event.presence == "fenced"
        self._polled_states[event.node_id] = NodeState(event.presence)
        self._removed.discard(event.node_id)
        change.touch_node(event.node_id)
        self.refresh(node, event.at_ms, change)

    def _node_removed(self, event: NodeRemoved, change: ChangeSet) -> None:
        self._removed.add(event.node_id)
        self.forget_removed(change)

    def forget_removed(self, change: ChangeSet) -> None:
        """Drop the nodes that have left the cluster, once no partition refers to them."""
        for node_id in self._removed & self.by_id.keys():
            if not self.by_id[node_id].has_replicas:
                del self.by_id[node_id]
                change.touch_node(node_id)

    # --- registrations, as the active controller reports them -----------------------------------------

    def _broker_registered(self, event: ev.BrokerRegistered, change: ChangeSet) -> None:
        node = self.get_or_add(event.broker_id, event.at_ms, change)
        node.is_broker = True
        self._set_broker_epoch(node, event.broker_epoch)
        if not self.is_down(event.broker_id):
            # The new broker epoch may have arrived in a state update before this event. If so, it was mistaken for the epoch from before
            # the restart, so remove it from the stored epochs.
            self._earlier_epochs.pop(event.broker_id, None)
        node.fenced = True
        self.refresh(node, event.at_ms, change)

    def _broker_fenced(self, event: ev.BrokerFenced, change: ChangeSet) -> None:
        node = self.get_or_add(event.broker_id, event.at_ms, change)
        node.is_broker, node.fenced, node.fenced_at_ms = True, True, event.at_ms
        change.touch_node(event.broker_id)
        self.refresh(node, event.at_ms, change)

    def _broker_unfenced(self, event: ev.BrokerUnfenced, change: ChangeSet) -> None:
        node = self.get_or_add(event.broker_id, event.at_ms, change)
        node.is_broker, node.fenced = True, False
        self.refresh(node, event.at_ms, change)

    def confirm_registration(self, broker_id: int, broker_epoch: int, at_ms: float, change: ChangeSet) -> None:
        """Record that the registration with this epoch belongs to the broker's current process."""
        if self._earlier_epochs.get(broker_id) == broker_epoch:
            del self._earlier_epochs[broker_id]
            self.refresh(self.by_id[broker_id], at_ms, change)

    def _set_broker_epoch(self, node: Node, broker_epoch: int) -> None:
        node.broker_epoch = broker_epoch
        if self._earlier_epochs.get(node.node_id, broker_epoch) != broker_epoch:
            del self._earlier_epochs[node.node_id]

    # --- levels ----------------------------------------------------------------------------------

    def apply_levels(self, levels: LevelChanges, now_ms: float, change: ChangeSet) -> None:
        """Apply updates to the nodes' registrations, clocks and counters, and to their progress in loading logs."""
        for key, broker in levels.of(lv.BrokerKey):
            if broker is not None:
                self._update_registration(key.broker_id, broker, now_ms, change)
        for logs_key, logs in levels.of(lv.LogsKey):
            self._logs(logs_key.node_id, logs, now_ms, change)
        for clock_key, clock in levels.of(lv.ClockKey):
            node = self.get_or_add(clock_key.node_id, now_ms, change)
            node.clock_offset_s = 0.0 if clock is None else clock.offset_seconds
            change.parts.add(Part.FAULTS)
        for session_key, session in levels.of(lv.BrokerSessionKey):
            self._update_session(session_key, session)
        for node_key, counters in levels.of(lv.NodeKey):
            if counters is not None:
                self._update_counters(self.get_or_add(node_key.node_id, now_ms, change), counters, now_ms)
        for disk_key, disk in levels.of(lv.DiskFaultsKey):
            if disk_key.node_id in self.by_id:
                self.by_id[disk_key.node_id].disk_faults = () if disk is None else disk.kinds
                change.parts.add(Part.FAULTS)

    def _update_registration(self, broker_id: int, level: lv.BrokerLevel, now_ms: float, change: ChangeSet) -> None:
        node = self.get_or_add(broker_id, now_ms, change)
        if not node.is_broker or (level.address and level.address != node.address):
            node.is_broker, node.address = True, level.address or node.address
            change.touch_node(broker_id)
        node.rack = level.rack
        if level.broker_epoch != node.broker_epoch:
            # In ZooKeeper mode, the znode that confirms this registration may have been reported before the new epoch was. Mark the node as
            # changed, so that its registration is checked again.
            change.touch_node(broker_id)
        if self._earlier_epochs.get(broker_id) == EPOCH_UNKNOWN:
            # The controllers loaded this registration from the metadata log, so it predates the broker's restart. The old session may not
            # have expired yet.
            self._earlier_epochs[broker_id] = level.broker_epoch
        self._set_broker_epoch(node, level.broker_epoch)
        node.fenced = level.fenced
        if level.in_controlled_shutdown and not level.fenced:
            node.cause = _SHUTTING_DOWN
        elif node.cause == _SHUTTING_DOWN:
            node.cause = ""
        self.refresh(node, now_ms, change)

    def _update_session(self, key: lv.BrokerSessionKey, level: lv.BrokerSessionLevel | None) -> None:
        if (controller := self.by_id.get(key.node_id)) is None:
            return
        if level is None:
            controller.sessions.pop(key.broker_id, None)
        else:
            renewed_at_ms = level.renewed_at_ms - controller.clock_offset_s * 1000
            controller.sessions[key.broker_id] = Session(renewed_at_ms + level.timeout_ms, level.timeout_ms)

    def _logs(self, node_id: int, level: lv.LogsLevel | None, now_ms: float, change: ChangeSet) -> None:
        self.get_or_add(node_id, now_ms, change).logs = level
        change.touch_node(node_id)
        if level is not None:
            self._mark_running(node_id, now_ms, change)

    def _update_counters(self, node: Node, level: lv.NodeLevel, now_ms: float) -> None:
        node.produced.update(level.produced_bytes)
        node.fetched.update(level.fetched_bytes)
        node.client_in.update(level.client_bytes_in)
        node.client_out.update(level.client_bytes_out)
        node.peer_in.update(level.peer_bytes_in)
        node.peer_out.update(level.peer_bytes_out)
        node.requests.update(level.requests)
        node.connections, node.bad_input = level.connections, level.bad_input
        if now_ms - node.reported_at_ms > REPORTS_WITHIN_MS:
            node.reports_since_ms = now_ms
        node.reported_at_ms = now_ms

    def sample(self, span_ms: float) -> None:
        """Take a sample of each node's rate metrics."""
        for node in self.by_id.values():
            for meter in node.meters:
                meter.sample(span_ms)

    def forget_retired_controllers(self, voters: tuple[int, ...], change: ChangeSet) -> None:
        """Remove controllers that left the quorum and were stopped: they are no longer part of the cluster."""
        for node in list(self.by_id.values()):
            if node.is_controller and not node.is_broker and node.state is NodeState.STOPPED and node.node_id not in voters:
                del self.by_id[node.node_id]
                change.touch_node(node.node_id)
