"""Sends requests to the controller quorum and changes its voter set (KIP-853)."""

import time
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, VoterError
from kafkalab.client.partition_requests import checked
from kafkalab.common.endpoints import CONTROLLER_LISTENER, Address
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import KRAFT_VERSION_FEATURE
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AddRaftVoterRequest,
        Api,
        BodyFor,
        DescribeQuorumRequest,
        DescribeQuorumResponse,
        RemoveRaftVoterRequest,
        UpdateFeaturesRequest,
    )

METADATA_QUORUM: Final[DescribeQuorumRequest.Body] = {"topics": [{"topic_name": METADATA_TOPIC, "partitions": [{"partition_index": 0}]}]}
POLL_S: Final = 0.1
_UPGRADE: Final = 1


def ask_controller(client: KafkaClient, api_key: Api[BodyT, Any], body: BodyFor[BodyT], *, done: Errors | None = None) -> None:
    """Send a controller request whose response has a single error code.

    If the controller returns the error code given in ``done``, the change has already been applied, so no exception is raised.
    """
    try:
        client.retry(lambda: checked(client.send(client.controller(), api_key, body)))
    except BrokerError as e:
        if e.error is not done:
            raise


def describe_quorum(client: KafkaClient) -> tuple[DescribeQuorumResponse.Partition, DescribeQuorumResponse]:
    """Return the leader's view of the voters and observers. Also return the full response, which includes the node addresses."""

    def attempt() -> tuple[DescribeQuorumResponse.Partition, DescribeQuorumResponse]:
        response = checked(client.send(client.controller(), ApiKey.DESCRIBE_QUORUM, METADATA_QUORUM))
        return checked(response.topics[0].partitions[0]), response

    return client.retry(attempt)


def upgrade_body(client: KafkaClient, levels: Mapping[str, int]) -> UpdateFeaturesRequest.Body:
    """Build an UpdateFeatures request that upgrades features to the given levels."""
    return {
        "timeout": client.broker_timeout_ms,
        "feature_updates": [{"feature": name, "max_version_level": level, "upgrade_type": _UPGRADE} for name, level in levels.items()],
    }


def let_voters_change(client: KafkaClient) -> None:
    """Enable voter set changes by upgrading kraft.version from 0 to 1, if necessary.

    The request is retried, because the voters take a few seconds to report that they support kraft.version 1.
    """
    body = upgrade_body(client, {KRAFT_VERSION_FEATURE: 1})
    deadline = time.monotonic() + client.timeout_s
    while True:
        try:
            return ask_controller(client, ApiKey.UPDATE_FEATURES, body)
        except BrokerError as e:
            if e.error is not Errors.INVALID_UPDATE_VERSION or time.monotonic() > deadline:
                raise
        client.pause(POLL_S)


def add_voter(client: KafkaClient, node_id: int, address: Address) -> None:
    """Promote an observer to a voter as soon as it has caught up."""
    deadline = time.monotonic() + client.timeout_s
    while not (
        found := [
            observer
            for observer in describe_quorum(client)[0].observers
            if observer.replica_id == node_id and observer.last_caught_up_timestamp > 0
        ]
    ):
        if time.monotonic() > deadline:
            text = translatable("Controller {node_id} did not catch up with the quorum within {seconds:g} s.")
            raise VoterError(text.format(node_id=node_id, seconds=client.timeout_s))
        client.pause(POLL_S)
    body: AddRaftVoterRequest.Body = {
        "cluster_id": None,
        "timeout": int(client.timeout_s * 1000),
        "voter_id": node_id,
        "voter_directory_id": found[-1].replica_directory_id,
        "listeners": [{"name": CONTROLLER_LISTENER, "host": address[0], "port": address[1]}],
        "ack_when_committed": True,
    }
    ask_controller(client, ApiKey.ADD_RAFT_VOTER, body, done=Errors.DUPLICATE_VOTER)


def remove_voter(client: KafkaClient, node_id: int) -> None:
    """Remove a voter from the quorum."""
    voters = {voter.replica_id: voter.replica_directory_id for voter in describe_quorum(client)[0].current_voters}
    if node_id not in voters:
        text = translatable("Controller {node_id} is not a voter. Current voters: {ids}.")
        raise VoterError(text.format(node_id=node_id, ids=", ".join(map(str, sorted(voters)))))
    if len(voters) == 1:
        # Reject the removal of the last voter on the client side. The leader would respond with VOTER_NOT_FOUND, which wrongly suggests
        # that the voter has already been removed.
        raise VoterError(translatable("This controller is the only voter. Add another controller first."))
    body: RemoveRaftVoterRequest.Body = {"cluster_id": None, "voter_id": node_id, "voter_directory_id": voters[node_id]}
    ask_controller(client, ApiKey.REMOVE_RAFT_VOTER, body, done=Errors.VOTER_NOT_FOUND)


def unregister_controller(client: KafkaClient, node_id: int) -> None:
    """Remove the registration of a stopped controller, if the cluster's metadata.version allows that."""
    try:
        ask_controller(client, ApiKey.UNREGISTER_CONTROLLER, {"controller_id": node_id}, done=Errors.CONTROLLER_ID_NOT_REGISTERED)
    except BrokerError as e:
        if e.error is not Errors.UNSUPPORTED_VERSION:
            raise
