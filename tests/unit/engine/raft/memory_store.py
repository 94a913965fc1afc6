"""A quorum member's election state, kept in memory."""

from kafkalab.engine.raft.quorum_state_store import ElectionState


class MemoryQuorumStateStore:
    def __init__(self, state: ElectionState | None = None) -> None:
        self.state = state

    def read(self) -> ElectionState | None:
        return self.state

    def write(self, state: ElectionState) -> None:
        self.state = state
