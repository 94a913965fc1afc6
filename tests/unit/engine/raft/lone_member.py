"""Sets up the state of a single quorum member in isolation from the components that use that state."""

from random import Random
from typing import Any

from kafkalab.engine.common.time import Clock
from kafkalab.engine.raft import QuorumStateStore, RaftConfig
from kafkalab.engine.raft.addresses import AddressBook
from kafkalab.engine.raft.election_timeouts import ElectionTimeouts
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import State
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.raft.voters import Voter, VoterKey, VoterSet
from tests.support.fakes.manual_clock import ManualClock
from tests.unit.engine.raft.memory_store import MemoryQuorumStateStore
from tests.unit.engine.raft.simulation import FakeLog

LISTENER = "CONTROLLER"


class LoneMember:
    """Voter 101 in a static quorum of voters 101 to 103. Records the callbacks that it receives."""

    def __init__(
        self, *, log: SnapshottedLog | None = None, store: QuorumStateStore | None = None, clock: Clock | None = None, **changes: Any
    ) -> None:
        self.config = RaftConfig(**changes)
        self.clock = clock or ManualClock()
        self.log = log or SnapshottedLog(FakeLog())
        self.store = store or MemoryQuorumStateStore()
        self.transitions: list[tuple[State, State, str]] = []
        self.high_watermarks: list[int] = []
        self.failures: list[str] = []
        local = Voter(key=VoterKey(101))
        addresses = {node_id: ("127.0.0.1", 9_000 + node_id) for node_id in (101, 102, 103)}
        self.history = VoterHistory(VoterSet.static(addresses, LISTENER))
        self.addresses = AddressBook(local=local, history=self.history, listener_name=LISTENER, bootstrap_servers=())
        self.quorum = QuorumState(
            local.key,
            log=self.log,
            history=self.history,
            addresses=self.addresses,
            store=self.store,
            clock=self.clock,
            timeouts=ElectionTimeouts(self.config, Random(1)),
            on_transition=lambda old, new, cause: self.transitions.append((old, new, cause)),
            on_high_watermark=self.high_watermarks.append,
            on_fatal=self.failures.append,
        )
