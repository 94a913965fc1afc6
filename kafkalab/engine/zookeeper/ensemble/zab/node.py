"""Runs ZAB on one server of an ensemble.

Input is dispatched to the object for the server's current role (looking, following or leading). This module also switches between roles and
reports each switch.
"""

from collections.abc import Callable, Collection
from pathlib import Path
from typing import Any

from kafkalab.common.texts import translatable
from kafkalab.engine.common.time import Alarm, Clock, SampleDelay
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.zookeeper import TREE_INTERVAL_MS, EnsembleKey, EnsembleLevel, EnsembleState, EnsembleStateChanged
from kafkalab.engine.zookeeper.ensemble.zab.election import FastLeaderElection
from kafkalab.engine.zookeeper.ensemble.zab.follower import ZabFollower
from kafkalab.engine.zookeeper.ensemble.zab.history import ZabHistory
from kafkalab.engine.zookeeper.ensemble.zab.interface import PeerTransport, ReplicatedState, ZabConfig, ZabState
from kafkalab.engine.zookeeper.ensemble.zab.leader import ZabLeader
from kafkalab.engine.zookeeper.ensemble.zab.member import BEATS_PER_TICK, ZabMember, ZabRole
from kafkalab.engine.zookeeper.ensemble.zab.packets import decode_packet


class ZabNode:
    """Runs the ZAB protocol on one server.

    It implements :class:`~.interface.AtomicBroadcast` for the state machine and :class:`~.interface.PeerReceiver` for the transport.

    :param voters: the ids of the servers in the ensemble. May be empty for a standalone server.
    :param directory: ZooKeeper's ``dataDir``.
    :param on_fatal: called with the reason after a disk failure has stopped the server.
    """

    def __init__(
        self,
        *,
        node_id: int,
        voters: Collection[int],
        directory: Path,
        storage: Storage,
        clock: Clock,
        transport: PeerTransport,
        sink: TelemetrySink,
        config: ZabConfig,
        on_fatal: Callable[[str], None],
    ) -> None:
        self._node_id = node_id
        self._voters = tuple(sorted({node_id, *voters}))
        self._directory = directory
        self._clock = clock
        self._transport = transport
        self._sink = sink
        self._config = config
        self._on_fatal = on_fatal
        self.history = ZabHistory(storage, directory, config, self._handle_stored)
        self._role: ZabRole | None = None
        """The current role, or None while the server is not running."""
        self._beats = Alarm(clock)
        self._sample = Alarm(clock)
        self._reported = EnsembleLevel("looking", -1, -1, 0, self._voters)

    def start(self, machine: ReplicatedState) -> None:
        """Load the stored state and start a leader election.

        :raises StorageError: if the data files are unusable.
        :raises OSError: on a disk error.
        """
        self.history.load(machine)
        self._member = ZabMember(
            node_id=self._node_id,
            voters=self._voters,
            config=self._config,
            history=self.history,
            machine=machine,
            clock=self._clock,
            transport=self._transport,
            sink=self._sink,
            look=self._look,
            settle=self._settle,
            serve=self._serve,
            guard=self._guard,
        )
        self._look(translatable("the server started"))
        self._beats.set(self._config.tick_ms / BEATS_PER_TICK, self._beat)

    def stop(self) -> None:
        """Stop immediately, without notifying the state machine. All acknowledged transactions are already on disk."""
        self._beats.cancel()
        self._sample.cancel()
        self.history.close()
        role, self._role = self._role, None
        if role is not None:
            role.is_serving = False
            role.end()

    # --- for the state machine -------------------------------------------------------------------

    @property
    def state(self) -> ZabState:
        return ZabState.LOOKING if self._role is None else self._role.state

    @property
    def is_serving(self) -> bool:
        return self._role is not None and self._role.is_serving

    @property
    def leader_id(self) -> int | None:
        return None if self._role is None else self._role.leader_id

    @property
    def epoch(self) -> int:
        return self.history.current_epoch

    @property
    def applied_zxid(self) -> int:
        return self.history.applied_zxid

    @property
    def synced_followers(self) -> tuple[int, ...]:
        return self._role.synced_followers if isinstance(self._role, ZabLeader) else ()

    def submit(self, payload: bytes, origin: Any = None) -> None:
        if self._role is not None and self._role.is_serving:
            self._role.submit(payload, origin)

    def sync(self, done: Callable[[], None]) -> None:
        if self._role is not None and self._role.is_serving:
            self._role.syncs.append(done)
            self._role.request_sync()

    # --- inputs ----------------------------------------------------------------------------------

    def handle_connected(self, peer_id: int) -> None:
        if self._role is not None:
            self._member.connected.add(peer_id)
            self._role.handle_connected(peer_id)

    def handle_disconnected(self, peer_id: int) -> None:
        if self._role is not None:
            self._member.connected.discard(peer_id)
            self._role.handle_disconnected(peer_id)

    def handle_frame(self, peer_id: int, frame: bytes) -> None:
        if (role := self._role) is None:
            return
        if (packet := decode_packet(frame)) is None:
            self._member.disconnect(peer_id)
            role.handle_disconnected(peer_id)
        else:
            self._guard(lambda: role.handle(peer_id, packet))

    def _handle_stored(self, error: OSError | None) -> None:
        if error is not None:
            self._fail(error)
        elif self._role is not None:
            self._guard(self._role.handle_stored)

    def _beat(self) -> None:
        assert self._role is not None
        self._beats.set(self._config.tick_ms / BEATS_PER_TICK, self._beat)
        self._role.beat()

    def _guard(self, step: Callable[[], None]) -> None:
        if self._role is None:
            return
        try:
            step()
        except OSError as error:
            self._fail(error)
        if self._reported.last_zxid != self.applied_zxid and self.is_serving and not self._sample.is_set and self._sink.keeps_levels:
            self._sample.set(SampleDelay(TREE_INTERVAL_MS), self._report)

    def _fail(self, error: OSError) -> None:
        if self._role is not None:
            self.stop()
            why = translatable("the transaction log in {path} cannot be used: {reason}")
            self._on_fatal(why.format(path=str(self._directory), reason=error.strerror or str(error)))

    # --- roles -----------------------------------------------------------------------------------

    def _look(self, cause: str) -> None:
        self._member.looked_because = cause
        self._become(FastLeaderElection(self._member))

    def _settle(self, leader_id: int) -> None:
        election = self._role
        assert isinstance(election, FastLeaderElection)
        role = ZabLeader(self._member) if leader_id == self._node_id else ZabFollower(self._member, leader_id)
        self._become(role)
        for peer_id, packet in election.early_followers.items():
            if self._role is role:
                role.handle(peer_id, packet)
            else:
                self._member.disconnect(peer_id)
                self.handle_disconnected(peer_id)

    def _become(self, role: ZabRole) -> None:
        before, self._role = self._role, role
        if before is not None:
            before.end()
            self.history.origins.clear()
            if before.is_serving:
                before.is_serving = False
                self._member.machine.stop_serving()
        self._report()
        role.begin()

    def _serve(self) -> None:
        if self._role is not None and not self._role.is_serving:
            self._role.is_serving = True
            self._report()
            self._member.machine.start_serving(is_leader=self.state is ZabState.LEADING)

    def _report(self) -> None:
        state: EnsembleState = "looking" if self.leader_id is None else "synchronizing"
        if self.is_serving:
            state = "leading" if self.state is ZabState.LEADING else "following"
        leader_id = -1 if self.leader_id is None else self.leader_id
        if state != self._reported.state:
            self._sink.emit(
                EnsembleStateChanged(
                    at_ms=self._clock.wall_ms(),
                    node_id=self._node_id,
                    old_state=self._reported.state,
                    new_state=state,
                    epoch=self.epoch,
                    leader_id=leader_id,
                    cause=self._member.looked_because if state == "looking" else "",
                )
            )
        self._reported = EnsembleLevel(state, self.epoch, leader_id, self.applied_zxid, self._voters)
        self._sink.level(EnsembleKey(self._node_id), self._reported)
