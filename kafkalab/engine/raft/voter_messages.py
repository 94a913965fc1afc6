"""Request and response bodies for AddRaftVoter, RemoveRaftVoter and UpdateRaftVoter (KIP-853)."""

from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.raft.messages import listeners
from kafkalab.engine.raft.voters import Address, Voter, VoterKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AddRaftVoterRequest,
        AddRaftVoterResponse,
        RemoveRaftVoterRequest,
        UpdateRaftVoterRequest,
        UpdateRaftVoterResponse,
    )


def add_request(cluster_id: str | None, voter: Voter, *, timeout_ms: int) -> AddRaftVoterRequest.Body:
    """Build the AddRaftVoter request that a controller sends to add itself.

    The request asks the leader to respond after the append, without waiting for the commit.
    """
    return {
        "cluster_id": cluster_id,
        "timeout": timeout_ms,
        "voter_id": voter.key.id,
        "voter_directory_id": voter.key.directory_id,
        "listeners": listeners(voter.endpoints),
        "ack_when_committed": False,
    }


def remove_request(cluster_id: str | None, key: VoterKey) -> RemoveRaftVoterRequest.Body:
    return {"cluster_id": cluster_id, "voter_id": key.id, "voter_directory_id": key.directory_id}


def update_request(cluster_id: str | None, voter: Voter, *, epoch: int) -> UpdateRaftVoterRequest.Body:
    """Build the UpdateRaftVoter request that a voter sends to update its own entry."""
    return {
        "cluster_id": cluster_id,
        "current_leader_epoch": epoch,
        "voter_id": voter.key.id,
        "voter_directory_id": voter.key.directory_id,
        "listeners": listeners(voter.endpoints),
        "k_raft_version_feature": {"min_supported_version": voter.min_version, "max_supported_version": voter.max_version},
    }


def voter_response(error: Errors, message: str | None = None) -> AddRaftVoterResponse.Body:
    """The response to AddRaftVoter and RemoveRaftVoter."""
    return {"throttle_time": 0, "error_code": error, "error_message": message}


def update_response(error: Errors, leader_id: int, epoch: int, address: Address | None) -> UpdateRaftVoterResponse.Body:
    """Build an UpdateRaftVoter response, which includes the current leader."""
    host, port = ("", 0) if address is None else address
    return {
        "throttle_time": 0,
        "error_code": error,
        "current_leader": {"leader_id": leader_id, "leader_epoch": epoch, "host": host, "port": port},
    }
