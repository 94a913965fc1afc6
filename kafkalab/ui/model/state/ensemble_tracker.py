"""Keeps an :class:`Ensemble` up to date. The ZooKeeper leader and the Kafka controller are determined from the state that each node
reports.
"""

from typing import Final

from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.ensemble import CONTROLLER_PATH, Ensemble, OpenSession
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.failover import FailoverHistory
from kafkalab.ui.model.core.faults import Faults
from kafkalab.ui.model.core.feed import EventHandlers
from kafkalab.ui.model.state.nodes import Nodes

_KEY_CLASSES: Final = (zk.EnsembleKey, zk.ZkClientsKey, zk.ZkSessionsKey, zk.ZnodeKey, zk.ZkBrokerKey)


class EnsembleTracker:
    """Tracks ZooKeeper leader changes and Kafka controller changes. Each change is first recorded from an event, which provides the
    timestamp. A state update confirms the change shortly afterward.
    """

    def __init__(self, ensemble: Ensemble, nodes: Nodes, faults: Faults, failover: FailoverHistory) -> None:
        self._ensemble = ensemble
        self._nodes = nodes
        self._faults = faults
        self._failover = failover
        self._expired_epoch = -1  # epoch of the last controller whose session ended, even if that controller has not noticed yet
        self._tree_epoch = -1
        self.had_controller = False  # whether there has been a controller at any time since startup
        self.event_handlers: Final[EventHandlers] = {
            zk.EnsembleStateChanged: self._state_changed,
            zk.ZkSessionEnded: self._session_ended,
            zk.ControllerElectionStepped: self._election_stepped,
        }

    @property
    def is_in_charge(self) -> bool:
        """Whether the brokers elect the controller through ZooKeeper. During a migration, these elections end when a KRaft controller makes
        the ``/controller`` znode persistent.
        """
        nodes, seat = self._nodes.by_id.values(), self._ensemble.znode(CONTROLLER_PATH)
        is_taken_over = seat is not None and not seat.owner and any(node.is_controller for node in nodes)
        if any(node.is_zookeeper for node in nodes):
            return not is_taken_over
        # The ZooKeeper servers of an external cluster are not visible. Use the reported controller type to tell whether the cluster runs on
        # ZooKeeper or KRaft.
        return bool(self._ensemble.beliefs) and not any(node.is_controller for node in nodes)

    def _state_changed(self, event: zk.EnsembleStateChanged, change: ChangeSet) -> None:
        if (member := self._ensemble.members.get(event.node_id)) is not None:
            self._ensemble.members[event.node_id] = member._replace(state=event.new_state, epoch=event.epoch, leader_id=event.leader_id)
            change.parts.add(Part.QUORUM)
            self.refresh(event.at_ms, change)

    def _session_ended(self, event: zk.ZkSessionEnded, change: ChangeSet) -> None:
        self._ensemble.sessions.pop(event.session_id, None)
        for broker_id, belief in self._ensemble.beliefs.items():
            if (belief.session_id, belief.controller_id) == (event.session_id, broker_id):
                self._expired_epoch = max(self._expired_epoch, belief.controller_epoch)
        change.parts.add(Part.QUORUM)
        self.refresh(event.at_ms, change)

    def _election_stepped(self, event: zk.ControllerElectionStepped, change: ChangeSet) -> None:
        beliefs = self._ensemble.beliefs
        if event.step in ("won", "resigned") and event.node_id in beliefs:
            controller_id = event.node_id if event.step == "won" else -1
            beliefs[event.node_id] = beliefs[event.node_id]._replace(controller_id=controller_id, controller_epoch=event.controller_epoch)
            self.refresh(event.at_ms, change)

    def node_changed(self, node: Node, at_ms: float, change: ChangeSet) -> None:
        """Handle a node becoming unavailable or available again."""
        if node.is_down:
            for reports in (self._ensemble.members, self._ensemble.clients, self._ensemble.beliefs):
                reports.pop(node.node_id, None)
        self.refresh(at_ms, change)

    # --- levels ----------------------------------------------------------------------------------

    def apply_levels(self, levels: LevelChanges, now_ms: float, change: ChangeSet) -> None:
        """Apply state updates from ZooKeeper servers and brokers."""
        if not levels.touches(*_KEY_CLASSES):
            return
        ensemble = self._ensemble
        for key, member in levels.of(zk.EnsembleKey):
            self._member(key.node_id, member, now_ms, change)
        for broker_key, belief in levels.of(zk.ZkBrokerKey):
            if belief is None or self._nodes.is_down(broker_key.node_id):
                ensemble.beliefs.pop(broker_key.node_id, None)
            else:
                ensemble.beliefs[broker_key.node_id] = belief
            change.parts.add(Part.QUORUM)
        for clients_key, clients in levels.of(zk.ZkClientsKey):
            before = ensemble.clients.pop(clients_key.node_id, None)
            if clients is not None and not self._nodes.is_down(clients_key.node_id):
                ensemble.clients[clients_key.node_id] = clients
            change.parts.add(Part.ZNODES)
            if before is None or clients is None or before.connected != clients.connected:
                change.parts.add(Part.QUORUM)
        self._update_znodes(levels, change)
        self.refresh(now_ms, change)
        for sessions_key, level in levels.of(zk.ZkSessionsKey):
            # ZooKeeper sessions survive a leader change, so keep the session list even if the leader stops sending telemetry. Ignore stale
            # session lists from a former leader.
            if level is not None and ensemble.leader_id in (sessions_key.node_id, -1):
                sessions = {
                    session.session_id: OpenSession(session.session_id, session.broker_id, session.timeout_ms, now_ms + session.left_ms)
                    for session in level.sessions
                }
                change.parts.add(Part.QUORUM_OFFSETS if sessions.keys() == ensemble.sessions.keys() else Part.QUORUM)
                ensemble.sessions = sessions

    def _member(self, node_id: int, level: zk.EnsembleLevel | None, now_ms: float, change: ChangeSet) -> None:
        before = self._ensemble.members.pop(node_id, None)
        is_same_role = before is not None and level is not None and before._replace(last_zxid=level.last_zxid) == level
        change.parts.add(Part.QUORUM_OFFSETS if is_same_role else Part.QUORUM)
        if level is not None and not self._nodes.is_down(node_id):
            self._ensemble.members[node_id] = level
            node = self._nodes.get_or_add(node_id, now_ms, change)
            node.is_zookeeper = True
            self._nodes.refresh(node, now_ms, change)

    def _update_znodes(self, levels: LevelChanges, change: ChangeSet) -> None:
        znodes = self._ensemble.znodes
        for key, level in levels.of(zk.ZnodeKey):
            if level is None:
                znodes.pop(key, None)
            elif level.epoch >= self._tree_epoch:
                znodes[key] = level
            change.parts.add(Part.ZNODES)
            if key.path == CONTROLLER_PATH or key.path.startswith("/brokers/ids/"):
                change.parts.add(Part.QUORUM)
        root = self._ensemble.znode("/")
        if root is not None and root.epoch > self._tree_epoch:
            self._tree_epoch = root.epoch
            for key in [key for key, level in znodes.items() if level.epoch < root.epoch]:
                del znodes[key]

    # --- who leads ---------------------------------------------------------------------------------

    def refresh(self, at_ms: float, change: ChangeSet) -> None:
        """Determine the current ensemble leader and the current controller."""
        ensemble = self._ensemble
        servers = [node.node_id for node in self._nodes.by_id.values() if node.is_zookeeper]
        if not (servers or ensemble.epoch or ensemble.beliefs or self.had_controller):
            return
        before = ensemble.leader_id, ensemble.controller_id
        leaders = [(member.epoch, node_id) for node_id, member in ensemble.members.items() if member.state == "leading"]
        epoch, leader_id = max(leaders, default=(-1, -1))
        reached = [
            server_id for server_id in servers if not self._nodes.is_away(server_id) and not self._faults.is_cut(server_id, leader_id)
        ]
        is_leading = epoch >= ensemble.epoch and leader_id in reached and 2 * len(reached) > len(servers)
        ensemble.leader_id, ensemble.epoch = leader_id if is_leading else -1, max(epoch, ensemble.epoch)

        claims = [
            (belief.controller_epoch, broker_id) for broker_id, belief in ensemble.beliefs.items() if belief.controller_id == broker_id
        ]
        epoch, broker_id = max(claims, default=(-1, -1))
        is_in_charge = self.is_in_charge
        # Treat the controller as absent if it cannot reach any ZooKeeper server. It still owns /controller until its session expires, but
        # it cannot make changes.
        is_present = not self._nodes.is_away(broker_id) and not (servers and self._faults.cut_off_from(broker_id, servers) == servers)
        is_acting = is_in_charge and epoch >= ensemble.controller_epoch and epoch > self._expired_epoch and is_present
        ensemble.controller_id, ensemble.controller_epoch = broker_id if is_acting else -1, max(epoch, ensemble.controller_epoch)
        self.had_controller |= is_acting

        self._failover.lead_row(self._failover.ensemble, ensemble.leader_id if servers else None, ensemble.epoch, at_ms)
        self._failover.lead_row(
            self._failover.controller, ensemble.controller_id if is_in_charge else None, ensemble.controller_epoch, at_ms
        )
        if (ensemble.leader_id, ensemble.controller_id) != before:
            change.parts.add(Part.QUORUM)
        if not servers:
            ensemble.sessions.clear()
            ensemble.znodes.clear()

    def confirm_registrations(self, at_ms: float, change: ChangeSet) -> None:
        """Check the broker registrations that predate the current controller, and confirm those that are still valid. A registration is
        valid if its znode is owned by the broker's current ZooKeeper session.
        """
        for broker_id, belief in self._ensemble.beliefs.items():
            if (znode := self._ensemble.registration(broker_id)) is not None and znode.owner == belief.session_id:
                self._nodes.confirm_registration(broker_id, znode.created_zxid, at_ms, change)
