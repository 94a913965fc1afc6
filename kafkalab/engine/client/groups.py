"""Administration of consumer groups of both protocols: committed offsets, members, deletion."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Final, NamedTuple

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.errors import BrokerError, ClientError, check
from kafkalab.engine.client.metadata import by_topic
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import Body

_HAS_MEMBERS: Final = (Errors.UNKNOWN_MEMBER_ID, Errors.REBALANCE_IN_PROGRESS, Errors.NON_EMPTY_GROUP, Errors.GROUP_SUBSCRIBED_TO_TOPIC)
_LEAVE_MANY_FROM: Final = 3
"""The first version of LeaveGroup with a list of members (Kafka 2.4)."""


class Committed(NamedTuple):
    """A committed offset, with the text that the consumer stored beside it."""

    offset: int
    metadata: str = ""


class Member(NamedTuple):
    """The names of a group's member."""

    member_id: str
    instance_id: str | None
    client_id: str


def committed_offsets(client: KafkaClient, group: str) -> dict[TopicPartition, Committed]:
    """All offsets of a group; none for a group that does not exist."""
    response = _ask(client, group, ApiKey.OFFSET_FETCH, {"group_id": group, "topics": None}, lambda one: [one, *_partitions(one)])
    return {
        TopicPartition(topic.name, one.partition_index): Committed(one.committed_offset, one.metadata or "")
        for topic in response.topics
        for one in topic.partitions
        if one.committed_offset >= 0
    }


def set_offsets(client: KafkaClient, group: str, offsets: Mapping[TopicPartition, Committed | None]) -> None:
    """Commit offsets for a group without members; None deletes an offset."""
    # The coordinator would refuse only an unknown partition, and commit the others.
    client.retry(lambda: [client.partition(partition) for partition in offsets])
    committed = by_topic(
        (partition, {"partition_index": partition.partition, "committed_offset": one.offset, "committed_metadata": one.metadata})
        for partition, one in offsets.items()
        if one is not None
    )
    if committed:
        _ask(client, group, ApiKey.OFFSET_COMMIT, {"group_id": group, "topics": committed}, _partitions)
    if deleted := by_topic((partition, {"partition_index": partition.partition}) for partition, one in offsets.items() if one is None):
        _ask(client, group, ApiKey.OFFSET_DELETE, {"group_id": group, "topics": deleted}, lambda one: [one, *_partitions(one)])


def members_of(client: KafkaClient, group: str) -> list[Member]:
    """The members of a group."""

    def describe_consumer_group() -> list[Member] | None:
        coordinator = client.coordinator(group)
        if client.version(coordinator, ApiKey.CONSUMER_GROUP_DESCRIBE) is None:
            return None
        described = client.send(coordinator, ApiKey.CONSUMER_GROUP_DESCRIBE, {"group_ids": [group]}).groups[0]
        if described.error_code in (Errors.GROUP_ID_NOT_FOUND, Errors.UNSUPPORTED_VERSION):
            return None
        check(described.error_code, described.error_message)
        return [Member(one.member_id, one.instance_id, one.client_id) for one in described.members]

    if (members := client.retry(describe_consumer_group)) is not None:
        return members
    classic = _ask(client, group, ApiKey.DESCRIBE_GROUPS, {"groups": [group]}, lambda one: one.groups).groups[0]
    return [Member(one.member_id, one.group_instance_id, one.client_id) for one in classic.members]


def remove_members(client: KafkaClient, group: str, name: str | None) -> list[str]:
    """Remove the members with this member id, instance id or client id, or all, and return their member ids."""
    members = [member for member in members_of(client, group) if name is None or name in member]
    if name is not None and not members:
        raise ClientError(translatable("Group {group} has no member {member}.").format(group=group, member=name))
    leaving = [
        {"member_id": one.member_id, "group_instance_id": one.instance_id, "reason": "removed by an administrator"} for one in members
    ]
    takes_many = (client.retry(lambda: client.version(client.coordinator(group), ApiKey.LEAVE_GROUP)) or 0) >= _LEAVE_MANY_FROM
    bodies: Iterable[Body] = [{"members": leaving}] if takes_many and leaving else leaving

    def results(response: Any) -> list[Any]:
        # An unknown member has left meanwhile, or by an earlier attempt.
        return [one for one in (response, *response.members) if one.error_code != Errors.UNKNOWN_MEMBER_ID]

    for body in bodies:
        _ask(client, group, ApiKey.LEAVE_GROUP, {"group_id": group, **body}, results)
    return [member.member_id for member in members]


def delete_group(client: KafkaClient, group: str) -> None:
    """Delete a group without members, with its offsets."""
    _ask(client, group, ApiKey.DELETE_GROUPS, {"groups_names": [group]}, lambda one: one.results)


def _partitions(response: Any) -> list[Any]:
    return [one for topic in response.topics for one in topic.partitions]


def _ask(client: KafkaClient, group: str, api_key: ApiKey, body: Body, results: Callable[[Any], Iterable[Any]]) -> Any:
    """Ask a group's coordinator. ``results`` picks the parts of the response that have error codes."""

    def attempt() -> Any:
        response = client.send(client.coordinator(group), api_key, body)
        for result in results(response):
            check(result.error_code)
        return response

    try:
        return client.retry(attempt)
    except BrokerError as e:
        if e.error in _HAS_MEMBERS:
            text = translatable("Group {group} has members ({error}). Stop its consumers first.")
        elif e.error is Errors.GROUP_ID_NOT_FOUND:
            text = translatable("There is no group {group} ({error}).")
        else:
            raise
        raise ClientError(text.format(group=group, error=e.error.name)) from e
