"""WriteTxnMarkers, versions 1 and 2: completes transactions in the partitions that this broker leads.

Sent by the transaction coordinator, or by an admin client to abort a hanging transaction (KIP-664). v1 is flexible; v2 adds the transaction
version, which determines the epoch that a marker must have (KIP-1228).
"""

from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.peers import note_peer
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC
from kafkalab.engine.record.control import end_transaction_batch

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import WriteTxnMarkersRequest, WriteTxnMarkersResponse
    from kafkalab.engine.replica.delayed_produce import ProduceResult
    from kafkalab.engine.replica.hosted import PartitionKey

TRANSACTION_VERSION_FROM: Final = 2

_COORDINATOR_UNAVAILABLE: Final = frozenset({Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.NOT_COORDINATOR})
"""Group coordinator errors that the transaction coordinator does not expect. They are replaced with a retriable error."""

Results = dict[int, dict["PartitionKey", int]]
"""Error codes, keyed by producer id and then by partition."""


def authorize(access: Access, request: WriteTxnMarkersRequest) -> None:
    """Require Alter on the cluster for administrators, or ClusterAction for brokers."""
    if not access.allows(AclOperation.ALTER, ResourceType.CLUSTER, audit=False):
        access.require(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER)


def handle(services: BrokerServices, ctx: RequestContext[WriteTxnMarkersResponse.Body], request: WriteTxnMarkersRequest) -> None:
    """Append the markers, and respond once every marker has been committed or has failed.

    :raises ApiError: UNKNOWN_SERVER_ERROR, as in Kafka, if a marker has a negative producer id or epoch.
    """
    note_peer(ctx)
    manager = services.replica_manager
    timeout_ms = services.config.get_int("request.timeout.ms")
    if any(marker.producer_id < 0 or marker.producer_epoch < 0 for marker in request.markers):
        raise ApiError(Errors.UNKNOWN_SERVER_ERROR)
    results: Results = {marker.producer_id: {} for marker in request.markers}
    due = 1

    def settled() -> None:
        nonlocal due
        due -= 1
        if not due:
            ctx.respond(_body(results))

    def appended(errors: dict[PartitionKey, int], keys: list[PartitionKey], outcomes: list[ProduceResult]) -> None:
        errors.update((key, outcome.error) for key, outcome in zip(keys, outcomes, strict=True))
        settled()

    def completed(errors: dict[PartitionKey, int], key: PartitionKey, error: Errors) -> None:
        errors[key] = Errors.NOT_LEADER_OR_FOLLOWER if error in _COORDINATOR_UNAVAILABLE else error
        settled()

    for marker in request.markers:
        version = marker.transaction_version if ctx.version >= TRANSACTION_VERSION_FROM else 0
        errors = results[marker.producer_id]
        hosted: list[PartitionKey] = []
        for key in dict.fromkeys((topic.name, index) for topic in marker.topics for index in topic.partition_indexes):
            if manager.partition(key) is None:
                errors[key] = Errors.UNKNOWN_TOPIC_OR_PARTITION
            elif key[0] == OFFSETS_TOPIC:
                due += 1
                answer = partial(completed, errors, key)
                try:
                    services.group_coordinator.complete_transaction(
                        key[1],
                        marker.producer_id,
                        marker.producer_epoch,
                        marker.coordinator_epoch,
                        is_commit=marker.transaction_result,
                        version=version,
                        answer=answer,
                    )
                except ApiError as refusal:
                    answer(refusal.error)
            else:
                hosted.append(key)
        if not hosted:
            continue
        due += 1
        batch = end_transaction_batch(
            marker.producer_id,
            marker.producer_epoch,
            is_commit=marker.transaction_result,
            coordinator_epoch=marker.coordinator_epoch,
            timestamp_ms=services.clock.wall_ms(),
        )
        manager.appender.append([(key, batch) for key in hosted], -1, timeout_ms, partial(appended, errors, hosted), None, version)
    settled()


def _body(results: Results) -> WriteTxnMarkersResponse.Body:
    markers: list[WriteTxnMarkersResponse.Marker.Body] = []
    for producer_id, errors in results.items():
        topics: dict[str, list[WriteTxnMarkersResponse.Partition.Body]] = {}
        for (name, index), error in errors.items():
            topics.setdefault(name, []).append({"partition_index": index, "error_code": int(error)})
        markers.append({"producer_id": producer_id, "topics": [{"name": name, "partitions": rows} for name, rows in topics.items()]})
    return {"markers": markers}


def error_response(request: WriteTxnMarkersRequest, error: Errors, message: str | None, version: int) -> WriteTxnMarkersResponse.Body:
    """Build a response with the same error for every partition."""
    return _body(
        {
            marker.producer_id: {(topic.name, index): error for topic in marker.topics for index in topic.partition_indexes}
            for marker in request.markers
        }
    )
