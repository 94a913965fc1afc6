"""The metadata quorum: Kafka's Raft (KRaft), with static and dynamic voters. Start at node.py."""

from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.listener import CommittedBatch, CommittedSnapshot, RaftListener
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.raft.quorum_state_store import (
    ElectionState,
    FileQuorumStateStore,
    QuorumStateError,
    QuorumStateStore,
)
from kafkalab.engine.raft.states import VALID_NEXT, RaftState

__all__ = [
    "VALID_NEXT",
    "CommittedBatch",
    "CommittedSnapshot",
    "ElectionState",
    "FileQuorumStateStore",
    "QuorumStateError",
    "QuorumStateStore",
    "RaftConfig",
    "RaftListener",
    "RaftNode",
    "RaftState",
]
