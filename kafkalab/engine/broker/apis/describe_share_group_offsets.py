"""DescribeShareGroupOffsets, versions 0 and 1: returns the start offsets of share groups (KIP-932).

v1 adds the lag, which is the number of records below the high watermark that the group has not finished processing (KIP-1226). Start
offsets come from the share coordinators, and high watermarks come from the partition leaders.
"""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import MESSAGES, Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import why_disabled
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.gather import gather
from kafkalab.engine.coordinator.share.state import UNSET, ShareState, StateAnswer
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DescribeShareGroupOffsetsRequest as Request
    from kafkalab.engine.protocol.messages import DescribeShareGroupOffsetsResponse as Response
    from kafkalab.engine.protocol.messages import ListOffsetsRequest, ListOffsetsResponse


def authorize(access: Access, request: Request) -> None:
    """Require Describe on each group. The handler checks Describe on each topic."""
    access.sift(request, "groups", AclOperation.DESCRIBE, ResourceType.GROUP, lambda group: group.group_id)


def handle(services: BrokerServices, ctx: RequestContext[Response.Body], request: Request) -> None:
    """Return the start offsets. Each group and each partition succeeds or fails independently."""
    if cause := why_disabled(services, ctx, "share"):
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)

    def start(index: int, answer: Callable[[Response.Group.Body], None]) -> None:
        _describe_group(services, ctx, request.groups[index], answer)

    gather(range(len(request.groups)), start, lambda groups: ctx.respond({"groups": list(groups.values())}))


def _describe_group(
    services: BrokerServices, ctx: RequestContext, asked: Request.Group, answer: Callable[[Response.Group.Body], None]
) -> None:
    image, group_id = services.image, asked.group_id
    try:
        group = services.group_coordinator.share_groups(group_id, only_reads=True).by_id.get(group_id)
    except ApiError as error:
        answer({"group_id": group_id, "error_code": error.error, "error_message": error.message})
        return
    topics = {topic.topic_name: topic.partitions for topic in asked.topics or ()}
    for topic_id, partitions in group.initialized.items() if asked.topics is None and group is not None else ():
        if (name := image.topic_name(topic_id)) and (ctx.access is None or ctx.access.sees_topic(name)):
            topics[name] = tuple(sorted(partitions))
    seen = {name for name in topics if ctx.access is None or ctx.access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name)}

    def start(place: tuple[str, int], on_row: Callable[[Response.Partition.Body], None]) -> None:
        name, index = place
        topic_id = image.topic_id(name)
        if name not in seen:
            on_row({"start_offset": UNSET, "error_code": Errors.TOPIC_AUTHORIZATION_FAILED, "error_message": MESSAGES[ResourceType.TOPIC]})
        elif topic_id is None or image.partition(name, index) is None:
            on_row({"start_offset": UNSET})
        else:
            key = SharePartitionKey(group_id, topic_id, index)
            services.share_state.call(ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, key, ShareState(), partial(_add_lag, services, place, on_row))

    def respond(rows: dict[tuple[str, int], Response.Partition.Body]) -> None:
        described: list[Response.Topic.Body] = [
            {
                "topic_name": name,
                "topic_id": image.topic_id(name) if name in seen else None,
                "partitions": [{"partition_index": index, **rows[name, index]} for index in partitions],
            }
            for name, partitions in topics.items()
        ]
        answer({"group_id": group_id, "topics": described})

    gather([(name, index) for name, partitions in topics.items() for index in partitions], start, respond)


def _add_lag(
    services: BrokerServices, place: tuple[str, int], on_row: Callable[[Response.Partition.Body], None], summary: StateAnswer
) -> None:
    state, partition = summary.state, services.image.partition(*place)
    row: Response.Partition.Body = {"start_offset": state.start_offset, "leader_epoch": state.leader_epoch}
    if summary.error or partition is None or UNSET in (state.start_offset, state.delivery_complete_count):
        on_row({**row, "error_code": summary.error, "error_message": summary.message})
        return

    def listed(response: ListOffsetsResponse | None) -> None:
        found = next((partition for topic in getattr(response, "topics", ()) for partition in topic.partitions), None)
        if found is None or found.error_code:
            on_row({**row, "error_code": Errors.LEADER_NOT_AVAILABLE if found is None else found.error_code})
        else:
            on_row({**row, "lag": found.offset - state.start_offset - state.delivery_complete_count})

    latest: ListOffsetsRequest.Partition.Body = {"partition_index": place[1], "current_leader_epoch": -1, "timestamp": -1}
    body: ListOffsetsRequest.Body = {"replica_id": -1, "topics": [{"name": place[0], "partitions": [latest]}]}
    timeout_ms = services.config.get_int("request.timeout.ms")
    services.share_state.network.send(partition.leader, ApiKey.LIST_OFFSETS, body, listed, timeout_ms=timeout_ms)


def error_response(request: Request, error: Errors, message: str | None, version: int) -> Response.Body:
    """Build a response with the error set on each group."""
    return {"groups": [{"group_id": group.group_id, "error_code": error, "error_message": message} for group in request.groups]}
