"""Reads and changes the voters of the quorum (KIP-853)."""

from __future__ import annotations

import time
import uuid
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from kafkalab.engine.cluster.admin import AdminClient
from kafkalab.engine.cluster.errors import HostError, RequestRefused
from kafkalab.engine.common.endpoints import CONTROLLER_LISTENER, Address
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import KRAFT_VERSION_FEATURE
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AddRaftVoterRequest,
        Api,
        BodyFor,
        DescribeQuorumRequest,
        RemoveRaftVoterRequest,
        UpdateFeaturesRequest,
    )

RETRY_WAIT_S: Final = 0.1
_UPGRADE: Final = 1


@dataclass(frozen=True, slots=True)
class QuorumMembers:
    """Voters and caught-up observers with their directory ids, as the leader reports them."""

    leader_id: int
    voters: dict[int, uuid.UUID | None]
    observers: dict[int, uuid.UUID | None]


class QuorumAdmin:
    """Sends its requests through any broker."""

    def __init__(self, admin: AdminClient) -> None:
        self._admin = admin

    def members(self, timeout_s: float) -> QuorumMembers:
        """The voters and observers.

        :raises HostError: when no broker answered in time.
        """
        body: DescribeQuorumRequest.Body = {"topics": [{"topic_name": METADATA_TOPIC, "partitions": [{"partition_index": 0}]}]}
        partition = self._admin.ask(
            translatable("Describing the quorum"),
            ApiKey.DESCRIBE_QUORUM,
            body,
            lambda response: response.topics[0].partitions[0],
            timeout_s=timeout_s,
        )
        return QuorumMembers(
            partition.leader_id,
            {one.replica_id: one.replica_directory_id for one in partition.current_voters},
            {one.replica_id: one.replica_directory_id for one in partition.observers if one.last_caught_up_timestamp > 0},
        )

    def let_voters_change(self, timeout_s: float) -> None:
        """Raise kraft.version to 1 if it is 0. This is retried, as voters take some seconds to report that they support it.

        :raises HostError: when that was not possible in time.
        """
        update: UpdateFeaturesRequest.FeatureUpdate.Body = {
            "feature": KRAFT_VERSION_FEATURE,
            "max_version_level": 1,
            "upgrade_type": _UPGRADE,
        }
        body: UpdateFeaturesRequest.Body = {"timeout": int(timeout_s * 1000), "feature_updates": [update], "validate_only": False}
        deadline = time.monotonic() + timeout_s
        while True:
            try:
                self._change(translatable("Raising kraft.version"), ApiKey.UPDATE_FEATURES, body, timeout_s)
            except RequestRefused as refusal:
                if refusal.error is not Errors.INVALID_UPDATE_VERSION or time.monotonic() > deadline:
                    raise
                time.sleep(RETRY_WAIT_S)
            else:
                return

    def add(self, node_id: int, address: Address, timeout_s: float) -> None:
        """Make an observer a voter as soon as it has caught up.

        :raises HostError: when that was not possible in time.
        """
        deadline = time.monotonic() + timeout_s
        while (directory_id := self.members(max(0.1, deadline - time.monotonic())).observers.get(node_id)) is None:
            if time.monotonic() > deadline:
                raise HostError(
                    translatable("Controller {node_id} did not catch up with the quorum within {seconds:g} s.").format(
                        node_id=node_id, seconds=timeout_s
                    )
                )
            time.sleep(RETRY_WAIT_S)
        host, port = address
        body: AddRaftVoterRequest.Body = {
            "cluster_id": None,
            "timeout": int(timeout_s * 1000),
            "voter_id": node_id,
            "voter_directory_id": directory_id,
            "listeners": [{"name": CONTROLLER_LISTENER, "host": host, "port": port}],
            "ack_when_committed": True,
        }
        remaining_s = max(0.1, deadline - time.monotonic())
        self._change(
            translatable("Adding controller {node_id}").format(node_id=node_id),
            ApiKey.ADD_RAFT_VOTER,
            body,
            remaining_s,
            Errors.DUPLICATE_VOTER,
        )

    def remove(self, node_id: int, timeout_s: float) -> None:
        """Remove a voter from the quorum.

        :raises HostError: when the node is no voter, or that was not possible in time.
        """
        members = self.members(timeout_s)
        if node_id not in members.voters:
            raise HostError(
                translatable("Controller {node_id} is not among the voters {ids}.").format(
                    node_id=node_id, ids=", ".join(map(str, sorted(members.voters)))
                )
            )
        body: RemoveRaftVoterRequest.Body = {"cluster_id": None, "voter_id": node_id, "voter_directory_id": members.voters[node_id]}
        self._change(
            translatable("Removing controller {node_id}").format(node_id=node_id),
            ApiKey.REMOVE_RAFT_VOTER,
            body,
            timeout_s,
            Errors.VOTER_NOT_FOUND,
        )

    def _change(self, what: str, api_key: Api[BodyT], body: BodyFor[BodyT], timeout_s: float, done: Errors | None = None) -> None:
        """Send a change. The error ``done`` means that an earlier attempt, whose response was lost, has made it."""
        try:
            self._admin.ask(what, api_key, body, lambda response: response, timeout_s=timeout_s)
        except RequestRefused as refusal:
            if refusal.error is not done:
                raise
