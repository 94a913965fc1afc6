"""ElectLeaders, versions 0 to 2: triggers preferred or unclean leader elections (KIP-183, KIP-460).

v0 supports only preferred elections, v1 adds the election type and a top-level error code, and v2 is flexible.

A preferred election moves leadership back to the first replica in the assignment. An unclean election elects any available replica for a
leaderless partition, at the risk of losing records.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.elections import is_election_needed
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, TOO_MANY_RECORDS, Plan
from kafkalab.engine.controller.partition_change import Election
from kafkalab.engine.protocol.metadata_records import PartitionChangeRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ElectLeadersRequest, ElectLeadersResponse

_KINDS: Final[Mapping[int, Election]] = {0: Election.PREFERRED, 1: Election.UNCLEAN}
_NOT_NEEDED: Final = "Leader election not needed for topic partition."
_NO_PREFERRED: Final = "The preferred leader was not available."
_NO_ELIGIBLE: Final = "Eligible topic partition leaders are not available."

authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[ElectLeadersResponse.Body], request: ElectLeadersRequest) -> None:
    """Handle the request. Each partition succeeds or fails independently."""
    # Ignore the timeout if the partition list is empty, because there is nothing to wait for.
    wants_none = request.topic_partitions is not None and not request.topic_partitions
    services.submit(ctx, request, _plan, error_response, timeout_ms=None if wants_none else request.timeout)


def _plan(controller: QuorumController, request: ElectLeadersRequest) -> Plan[ElectLeadersResponse.Body]:
    """Plan the leader elections.

    A null partition list selects all partitions. In that case, the response omits the partitions that need no election.
    """
    kind = getattr(request, "election_type", 0)  # version 0 supports only preferred elections
    election = _KINDS.get(kind)
    if election is None:
        raise ApiError(Errors.INVALID_REQUEST, f"Unknown election type {kind}")
    everything = request.topic_partitions is None
    if everything:
        asked = [(topic.name, sorted(topic.partitions)) for topic in controller.image.topics_by_name.values()]
    else:
        asked = [(topic.topic, list(topic.partitions)) for topic in request.topic_partitions or ()]
    records: list[PartitionChangeRecord] = []
    topics: list[ElectLeadersResponse.ReplicaElectionResult.Body] = []
    for name, partition_ids in asked:
        rows: list[ElectLeadersResponse.PartitionResult.Body] = []
        for partition_id in partition_ids:
            error, message = Errors.NONE, None
            try:
                records.append(_elect_one(controller, name, partition_id, election))
            except ApiError as refusal:
                error, message = refusal.error, refusal.message
            if not everything or error is not Errors.ELECTION_NOT_NEEDED:
                rows.append({"partition_id": partition_id, "error_code": int(error), "error_message": message})
        topics.append({"topic": name, "partition_result": rows})
    if len(records) > RECORDS_PER_REQUEST_MAX:
        raise ApiError(Errors.POLICY_VIOLATION, TOO_MANY_RECORDS)
    return Plan(
        response={"throttle_time": 0, "error_code": 0, "replica_election_results": topics},
        records=records,
        cause=translatable("a preferred leader election was requested")
        if election is Election.PREFERRED
        else translatable("an unclean leader election was requested"),
    )


def _elect_one(controller: QuorumController, name: str, partition_id: int, election: Election) -> PartitionChangeRecord:
    topic = controller.image.topic(name)
    if topic is None:
        raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, f"No such topic as {name}")
    partition = topic.partitions.get(partition_id)
    if partition is None:
        raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, f"No such partition as {name}-{partition_id}")
    if not is_election_needed(election, partition):
        raise ApiError(Errors.ELECTION_NOT_NEEDED, _NOT_NEEDED)
    record = controller.elections.change(topic, partition_id, election=election)
    if record is None:
        if election is Election.PREFERRED:
            raise ApiError(Errors.PREFERRED_LEADER_NOT_AVAILABLE, _NO_PREFERRED)
        raise ApiError(Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE, _NO_ELIGIBLE)
    return record


def error_response(request: ElectLeadersRequest, error: Errors, message: str | None, version: int) -> ElectLeadersResponse.Body:
    """Build a response with the error set at the top level and on each requested partition."""
    topics: list[ElectLeadersResponse.ReplicaElectionResult.Body] = [
        {
            "topic": topic.topic,
            "partition_result": [
                {"partition_id": partition_id, "error_code": int(error), "error_message": message} for partition_id in topic.partitions
            ],
        }
        for topic in request.topic_partitions or ()
    ]
    return {"throttle_time": 0, "error_code": int(error), "replica_election_results": topics}
