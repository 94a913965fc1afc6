"""Admin operations for consumer groups: managing committed offsets, removing members and deleting groups. Supports both the classic and the
consumer group protocol.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.coordinators import ask_coordinator
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.group_descriptions import describe_group
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import HasErrorCode, by_partition, checked
from kafkalab.client.share_offsets import NO_START_OFFSET, alter_start_offsets, describe_start_offsets, is_share_group
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        LeaveGroupRequest,
        LeaveGroupResponse,
        OffsetCommitResponse,
        OffsetDeleteResponse,
        OffsetFetchRequest,
        OffsetFetchResponse,
    )

_HAS_MEMBERS: Final = (Errors.UNKNOWN_MEMBER_ID, Errors.REBALANCE_IN_PROGRESS, Errors.NON_EMPTY_GROUP, Errors.GROUP_SUBSCRIBED_TO_TOPIC)
_LEAVE_MANY_FROM: Final = 3
"""The first LeaveGroup version that accepts a list of members (Kafka 2.4)."""


class Committed(NamedTuple):
    """A committed offset and its metadata string."""

    offset: int
    metadata: str = ""


class MemberNames(NamedTuple):
    """The member id, instance id and client id of a group member."""

    member_id: str
    instance_id: str | None
    client_id: str


def fetch_offsets(client: KafkaClient, group: str) -> dict[TopicPartition, OffsetFetchResponse.TopicPartition]:
    """Return the OffsetFetch response entries for all of a group's offsets. The result is empty if the group does not exist."""
    body: OffsetFetchRequest.Body = {"group_id": group, "topics": None}
    response = ask_coordinator(client, group, ApiKey.OFFSET_FETCH, body, lambda response: [response, *_partitions(response)])
    return {partition: entry for partition, entry in by_partition(response.topics).items() if entry.committed_offset >= 0}


def committed_offsets(client: KafkaClient, group: str) -> dict[TopicPartition, Committed]:
    """Return all of a group's committed offsets. The result is empty if the group does not exist."""
    with _translate_group_errors(group):
        fetched = fetch_offsets(client, group)
    return {partition: Committed(entry.committed_offset, entry.metadata or "") for partition, entry in fetched.items()}


def commit_offsets(client: KafkaClient, group: str, offsets: Mapping[TopicPartition, Committed]) -> None:
    """Commit offsets for a consumer group that has no active members."""
    topics = by_topic(
        (
            partition,
            {"partition_index": partition.partition, "committed_offset": committed.offset, "committed_metadata": committed.metadata},
        )
        for partition, committed in offsets.items()
    )
    if topics:
        ask_coordinator(client, group, ApiKey.OFFSET_COMMIT, {"group_id": group, "topics": topics}, _partitions)


def delete_offsets(
    client: KafkaClient, group: str, partitions: Iterable[TopicPartition]
) -> dict[TopicPartition, OffsetDeleteResponse.Partition]:
    """Delete committed offsets and return the per-partition results, which may contain errors."""
    topics = by_topic((partition, {"partition_index": partition.partition}) for partition in partitions)
    return by_partition(ask_coordinator(client, group, ApiKey.OFFSET_DELETE, {"group_id": group, "topics": topics}).topics)


def set_offsets(client: KafkaClient, group: str, offsets: Mapping[TopicPartition, Committed | None]) -> None:
    """Commit offsets for a consumer group that has no active members. A value of None deletes the partition's offset."""
    # First check that all partitions exist, to avoid a partial commit. The coordinator would reject the unknown partitions but still commit
    # offsets for the others.
    client.retry(lambda: [client.partition(partition) for partition in offsets])
    with _translate_group_errors(group):
        commit_offsets(client, group, {partition: committed for partition, committed in offsets.items() if committed is not None})
        if deleted := [partition for partition, committed in offsets.items() if committed is None]:
            client.retry(lambda: [checked(result) for result in delete_offsets(client, group, deleted).values()])


def positions(client: KafkaClient, group: str) -> dict[TopicPartition, Committed]:
    """The committed offsets of a group, or the start offsets of a share group."""
    if not is_share_group(client, group):
        return committed_offsets(client, group)
    described = describe_start_offsets(client, group)
    return {partition: Committed(entry.start_offset) for partition, entry in described.items() if checked(entry).start_offset >= 0}


def set_positions(client: KafkaClient, group: str, offsets: Mapping[TopicPartition, Committed | None]) -> None:
    """Like :func:`set_offsets`, but sets the start offsets if the group is a share group. Start offsets have no metadata."""
    if not is_share_group(client, group):
        set_offsets(client, group, offsets)
        return
    client.retry(lambda: [client.partition(partition) for partition in offsets])
    starts = {partition: NO_START_OFFSET if committed is None else committed.offset for partition, committed in offsets.items()}
    with _translate_group_errors(group):
        alter_start_offsets(client, group, starts)


def members_of(client: KafkaClient, group: str) -> list[MemberNames]:
    """The members of a group."""
    with _translate_group_errors(group):
        return [MemberNames(member.member_id, member.instance_id, member.client_id) for member in describe_group(client, group).members]


def remove_members(client: KafkaClient, group: str, name: str | None) -> list[str]:
    """Remove group members by member id, instance id or client id (all members by default), and return their member ids."""
    if is_share_group(client, group):
        raise ClientError(translatable("Kafka does not support removing members from a share group."))
    members = [member for member in members_of(client, group) if name is None or name in member]
    if name is not None and not members:
        raise ClientError(translatable("Group {group} has no member {member}.").format(group=group, member=name))
    leaving: list[LeaveGroupRequest.Member.Body] = [
        {"member_id": member.member_id, "group_instance_id": member.instance_id, "reason": "removed by an administrator"}
        for member in members
    ]
    takes_many = (client.retry(lambda: client.version(client.coordinator(group), ApiKey.LEAVE_GROUP)) or 0) >= _LEAVE_MANY_FROM
    bodies: list[LeaveGroupRequest.Body] = [{"group_id": group, "members": leaving}]
    if not takes_many or not leaving:
        bodies = [{"group_id": group, "member_id": member.member_id} for member in members]

    def results(response: LeaveGroupResponse) -> list[HasErrorCode]:
        parts: list[HasErrorCode] = [response, *response.members]
        # Ignore unknown member errors, which mean that the member has already left or was removed by an earlier attempt.
        return [result for result in parts if result.error_code != Errors.UNKNOWN_MEMBER_ID]

    with _translate_group_errors(group):
        for body in bodies:
            ask_coordinator(client, group, ApiKey.LEAVE_GROUP, body, results)
    return [member.member_id for member in members]


def delete_group(client: KafkaClient, group: str) -> None:
    """Delete an empty group and its committed offsets."""
    with _translate_group_errors(group):
        request_deletion(client, group)


def request_deletion(client: KafkaClient, group: str) -> None:
    """Delete a group of any type. Broker errors are raised unchanged."""
    ask_coordinator(client, group, ApiKey.DELETE_GROUPS, {"groups_names": [group]}, lambda response: response.results)


def _partitions(response: OffsetFetchResponse | OffsetCommitResponse) -> list[HasErrorCode]:
    return [entry for topic in response.topics for entry in topic.partitions]


@contextmanager
def _translate_group_errors(group: str) -> Iterator[None]:
    try:
        yield
    except BrokerError as e:
        if e.error in _HAS_MEMBERS:
            text = translatable("Group {group} has active members ({error}). Stop its consumers first.")
        elif e.error is Errors.GROUP_ID_NOT_FOUND:
            text = translatable("Group {group} does not exist ({error}).")
        else:
            raise
        raise ClientError(text.format(group=group, error=e.error.name)) from e
