"""Lists groups of all types, and describes consumer groups that use the classic or consumer protocol."""

from collections.abc import Sequence
from functools import cache
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.coordinators import ask_all_coordinators, ask_coordinator
from kafkalab.client.errors import BrokerError, Unsupported
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import DecodeError
from kafkalab.engine.protocol.compiler import Reader, compile_reader, read_with
from kafkalab.engine.protocol.layout import layout_of_schema

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, ConsumerGroupDescribeResponse, DescribeGroupsResponse, ShareGroupDescribeResponse

CONSUMER_PROTOCOLS: Final = ("consumer", "")
"""The protocol types of consumer groups. The type is empty for a group that only stores offsets."""


class GroupListing(NamedTuple):
    """A group in a ListGroups response. ``state`` is empty before Kafka 2.6."""

    group_id: str
    type: str
    """``Classic``, ``Consumer``, ``Share`` or ``Streams``."""
    protocol: str
    state: str


class MemberDescription(NamedTuple):
    """A group member. The fields after ``assignment`` apply only to the consumer protocol (KIP-848)."""

    member_id: str
    instance_id: str | None
    client_id: str
    host: str
    assignment: list[TopicPartition]
    target: Sequence[TopicPartition] = ()
    epoch: int | None = None
    is_upgraded: bool | None = None


class GroupDescription(NamedTuple):
    """The description of a group. Classic groups have no epochs."""

    group_id: str
    state: str
    protocol: str
    assignor: str
    members: list[MemberDescription]
    epoch: int | None = None
    assignment_epoch: int | None = None


def list_groups(client: KafkaClient) -> list[GroupListing]:
    """List all groups that the client is authorized to describe."""
    listed = {
        group.group_id: group for response in ask_all_coordinators(client, ApiKey.LIST_GROUPS, {}).values() for group in response.groups
    }
    return [
        GroupListing(name, group.group_type.title() or "Classic", group.protocol_type, group.group_state) for name, group in listed.items()
    ]


def describe_by(client: KafkaClient, api_key: Api, group: str) -> Any:
    """Describe a group with DescribeGroups or a newer describe API, and return the group's entry from the response."""
    body = {"groups" if api_key is ApiKey.DESCRIBE_GROUPS else "group_ids": [group]}
    return ask_coordinator(client, group, api_key, body, lambda response: response.groups).groups[0]


def describe_group(client: KafkaClient, group: str) -> GroupDescription:
    """Describe a consumer or classic group. Brokers before Kafka 4.0 report an unknown group as ``Dead``."""
    not_found = None
    try:
        return _consumer_group(describe_by(client, ApiKey.CONSUMER_GROUP_DESCRIBE, group))
    except Unsupported:
        pass
    except BrokerError as e:
        if e.error is Errors.GROUP_ID_NOT_FOUND:
            not_found = e
        elif e.error is not Errors.UNSUPPORTED_VERSION:
            raise
    try:
        return _classic_group(describe_by(client, ApiKey.DESCRIBE_GROUPS, group))
    except BrokerError as e:
        # Prefer the ConsumerGroupDescribe error. For a share group, it says "not a consumer group", whereas DescribeGroups says "not a
        # classic group".
        raise (not_found if not_found and e.error is not_found.error else e) from None


def partitions_in(
    assignment: ConsumerGroupDescribeResponse.Assignment
    | ConsumerGroupDescribeResponse.TargetAssignment
    | ShareGroupDescribeResponse.Assignment,
) -> list[TopicPartition]:
    """Return the assigned partitions from a ConsumerGroupDescribe or ShareGroupDescribe response, in sorted order."""
    return sorted(TopicPartition(topic.topic_name, number) for topic in assignment.topic_partitions for number in topic.partitions)


def _consumer_group(group: ConsumerGroupDescribeResponse.Group) -> GroupDescription:
    members = [
        MemberDescription(
            member.member_id,
            member.instance_id,
            member.client_id,
            member.client_host,
            partitions_in(member.assignment),
            partitions_in(member.target_assignment),
            member.member_epoch,
            None if member.member_type < 0 else member.member_type == 1,
        )
        for member in group.members
    ]
    epochs = group.group_epoch, group.assignment_epoch
    return GroupDescription(group.group_id, group.group_state, "consumer", group.assignor_name, members, *epochs)


@cache
def _assignment_reader() -> Reader:
    from kio.schema.consumer_protocol_assignment.v0.data import ConsumerProtocolAssignment

    return compile_reader(layout_of_schema(ConsumerProtocolAssignment))


def _decode_assignment(data: bytes) -> list[TopicPartition]:
    """Decode a member's assignment. The assignment is empty during a rebalance.

    The format is a 2-byte version followed by fields that are the same in all versions.
    """
    try:
        assignment, _ = read_with(_assignment_reader(), data, 2)
    except DecodeError:
        return []
    return sorted(TopicPartition(entry.topic, number) for entry in assignment.assigned_partitions for number in entry.partitions)


def _classic_group(group: DescribeGroupsResponse.Group) -> GroupDescription:
    members = []
    for member in group.members:
        assignment = _decode_assignment(member.member_assignment) if group.protocol_type in CONSUMER_PROTOCOLS else []
        members.append(MemberDescription(member.member_id, member.group_instance_id, member.client_id, member.client_host, assignment))
    return GroupDescription(group.group_id, group.group_state, group.protocol_type, group.protocol_data, members)
