"""Sends the simulator's admin requests, and retries each request until it receives a final response.

All calls are non-blocking. A request's result appears in the cluster metadata or is passed to a callback.
"""

import uuid
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from kafkalab.cluster.commands.cluster import setting_text
from kafkalab.common.endpoints import CONTROLLER_LISTENER
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.configs import Operation
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.simulator.world.client import BACKOFF_MS, REQUEST_TIMEOUT_MS, SimClient
from kafkalab.simulator.world.environment import SimEnvironment
from kafkalab.simulator.world.loop import Address

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AddRaftVoterRequest,
        AlterPartitionReassignmentsRequest,
        AlterPartitionReassignmentsResponse,
        Api,
        BodyFor,
        CreateTopicsRequest,
        CreateTopicsResponse,
        DeleteTopicsRequest,
        IncrementalAlterConfigsRequest,
        IncrementalAlterConfigsResponse,
        RemoveRaftVoterRequest,
    )

ANSWER_WITHIN_MS: Final = 60_000.0
VOTERS_WITHIN_MS: Final = 10_000.0


class SimAdmin(SimClient):
    """An admin client that sends requests to any broker and retries until it receives a final response."""

    def __init__(self, world: SimEnvironment, name: str = "admin") -> None:
        super().__init__(world, name)

    def request(
        self,
        api_key: Api[BodyT, DecodedT],
        body: BodyFor[BodyT],
        on_answer: Callable[[DecodedT], bool],
        *,
        version: int | None = None,
        within_ms: float = ANSWER_WITHIN_MS,
        on_given_up: Callable[[], None] | None = None,
    ) -> None:
        """Retry a request until ``on_answer`` returns True for a response, or the timeout expires."""
        due_ms = self.clock.now_ms() + within_ms

        def attempt() -> None:
            if self.clock.now_ms() >= due_ms:
                if on_given_up is not None:
                    on_given_up()
                return
            self.network.send(
                self.rng.choice(list(self._bootstrap)), api_key, body, answered, timeout_ms=REQUEST_TIMEOUT_MS, version=version
            )

        def answered(response: DecodedT | None) -> None:
            if response is None or not on_answer(response):
                self.later(BACKOFF_MS * (0.5 + self.rng.random()), attempt)

        self.loop.run(attempt)

    # --- topics ----------------------------------------------------------------------------------------

    def create_topic(
        self,
        name: str,
        partitions: int,
        replication_factor: int,
        config: Mapping[str, object],
        assignments: Mapping[int, Sequence[int]],
    ) -> None:
        """Create a topic, and fail the simulation if the request returns an unexpected error.

        :param assignments: an explicit list of replicas for each partition. It replaces the partition count and the replication factor.
        """
        placed: list[CreateTopicsRequest.Assignment.Body] = [
            {"partition_index": index, "broker_ids": list(replicas)} for index, replicas in sorted(assignments.items())
        ]
        topic: CreateTopicsRequest.Topic.Body = {
            "name": name,
            "num_partitions": -1 if placed else partitions,
            "replication_factor": -1 if placed else replication_factor,
            "assignments": placed,
            "configs": [{"name": key, "value": setting_text(value)} for key, value in config.items()],
        }

        def answered(response: CreateTopicsResponse) -> bool:
            error = Errors(response.topics[0].error_code)
            if error not in (Errors.NONE, Errors.TOPIC_ALREADY_EXISTS, Errors.NOT_CONTROLLER, Errors.REQUEST_TIMED_OUT):
                self.world.fail("refused", f"topic {name}: {error.name} {response.topics[0].error_message}")
            return error in (Errors.NONE, Errors.TOPIC_ALREADY_EXISTS)

        self.request(ApiKey.CREATE_TOPICS, {"topics": [topic], "timeout": 30_000, "validate_only": False}, answered)

    def delete_topic(self, name: str) -> None:
        """Delete a topic."""
        body: DeleteTopicsRequest.Body = {"topics": [{"name": name, "topic_id": None}], "topic_names": [name], "timeout": 30_000}
        self.request(
            ApiKey.DELETE_TOPICS,
            body,
            lambda response: Errors(response.responses[0].error_code) in (Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION),
        )

    def alter_config(self, resource_type: int, name: str, config: Mapping[str, object], on_done: Callable[[], None] = lambda: None) -> None:
        """Change topic or broker configs; a value of None deletes the config."""
        configs: list[IncrementalAlterConfigsRequest.Config.Body] = [
            {
                "name": key,
                "config_operation": Operation.DELETE if value is None else Operation.SET,
                "value": None if value is None else setting_text(value),
            }
            for key, value in config.items()
        ]

        def answered(response: IncrementalAlterConfigsResponse) -> bool:
            if Errors(response.responses[0].error_code) is not Errors.NONE:
                return False
            on_done()
            return True

        body: IncrementalAlterConfigsRequest.Body = {
            "resources": [{"resource_type": resource_type, "resource_name": name, "configs": configs}],
            "validate_only": False,
        }
        self.request(ApiKey.INCREMENTAL_ALTER_CONFIGS, body, answered)

    def reassign(
        self,
        topic: str,
        partition: int,
        replicas: Sequence[int] | None,
        answered: Callable[[Errors], bool] = lambda error: error is Errors.NONE,
        *,
        within_ms: float = ANSWER_WITHIN_MS,
        on_given_up: Callable[[], None] | None = None,
    ) -> None:
        """Request a partition reassignment, or cancel one if ``replicas`` is None.

        :param answered: called with each response's error. The request is retried until this returns True.
        """
        moved: AlterPartitionReassignmentsRequest.Partition.Body = {
            "partition_index": partition,
            "replicas": None if replicas is None else list(replicas),
        }
        body: AlterPartitionReassignmentsRequest.Body = {
            "timeout": 10_000,
            "allow_replication_factor_change": True,
            "topics": [{"name": topic, "partitions": [moved]}],
        }
        self.request(
            ApiKey.ALTER_PARTITION_REASSIGNMENTS,
            body,
            lambda response: answered(_reassignment_error(response)),
            within_ms=within_ms,
            on_given_up=on_given_up,
        )

    # --- the quorum ------------------------------------------------------------------------------------

    def add_voter(
        self, cluster_id: str, node_id: int, directory_id: uuid.UUID | None, address: Address, on_answer: Callable[[Errors], None]
    ) -> None:
        """Add a controller to the voter set."""
        host, port = address
        body: AddRaftVoterRequest.Body = {
            "cluster_id": cluster_id,
            "timeout": 5_000,
            "voter_id": node_id,
            "voter_directory_id": directory_id,
            "listeners": [{"name": CONTROLLER_LISTENER, "host": host, "port": port}],
            "ack_when_committed": True,
        }
        self.request(ApiKey.ADD_RAFT_VOTER, body, lambda response: _report(on_answer, response), within_ms=VOTERS_WITHIN_MS)

    def remove_voter(self, cluster_id: str, node_id: int, directory_id: uuid.UUID | None, on_answer: Callable[[Errors], None]) -> None:
        """Remove a controller from the voter set."""
        body: RemoveRaftVoterRequest.Body = {"cluster_id": cluster_id, "voter_id": node_id, "voter_directory_id": directory_id}
        self.request(ApiKey.REMOVE_RAFT_VOTER, body, lambda response: _report(on_answer, response), within_ms=VOTERS_WITHIN_MS)


def _reassignment_error(response: AlterPartitionReassignmentsResponse) -> Errors:
    """Extract the error code from the response to a single-partition reassignment."""
    if response.error_code or not response.responses:
        return Errors(response.error_code)
    return Errors(response.responses[0].partitions[0].error_code)


def _report(on_answer: Callable[[Errors], None], response: Any) -> bool:
    """Pass the response's error code to ``on_answer`` and return True. For NOT_CONTROLLER, return False instead, so that the request is
    retried.
    """
    error = Errors(response.error_code)
    if error is Errors.NOT_CONTROLLER:
        return False
    on_answer(error)
    return True
