"""Manages the start offsets of share groups (KIP-932). Start offsets are the equivalent of a consumer group's committed offsets."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.coordinators import ask_coordinator
from kafkalab.client.errors import BrokerError, Unsupported
from kafkalab.client.group_descriptions import describe_by
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import HasErrorCode, by_partition
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AlterShareGroupOffsetsRequest,
        AlterShareGroupOffsetsResponse,
        DescribeShareGroupOffsetsRequest,
        DescribeShareGroupOffsetsResponse,
    )

NO_START_OFFSET: Final = -1
"""Indicates that no start offset is set. The group's ``share.auto.offset.reset`` config then determines where consumption starts."""


def is_share_group(client: KafkaClient, group: str) -> bool:
    """Whether a group is a share group. Returns False if the broker responds with an error, for example because the group does not exist or
    the cluster does not support share groups.
    """
    try:
        describe_by(client, ApiKey.SHARE_GROUP_DESCRIBE, group)
    except Unsupported:
        return False
    except BrokerError as e:
        if e.error.retriable:
            raise
        return False
    return True


def describe_start_offsets(client: KafkaClient, group: str) -> dict[TopicPartition, DescribeShareGroupOffsetsResponse.Partition]:
    """Fetch a share group's start offsets. Each per-partition result may contain an error or have no offset."""
    body: DescribeShareGroupOffsetsRequest.Body = {"groups": [{"group_id": group, "topics": None}]}
    response = ask_coordinator(client, group, ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, body, lambda response: response.groups)
    return by_partition(response.groups[0].topics, "topic_name")


def alter_start_offsets(client: KafkaClient, group: str, offsets: Mapping[TopicPartition, int]) -> None:
    """Set the start offsets of an empty group. This clears the record states and delivery counts in these partitions."""

    def results(response: AlterShareGroupOffsetsResponse) -> list[HasErrorCode]:
        return [response, *by_partition(response.responses, "topic_name").values()]

    rows = ((partition, {"partition_index": partition.partition, "start_offset": offset}) for partition, offset in offsets.items())
    body: AlterShareGroupOffsetsRequest.Body = {"group_id": group, "topics": by_topic(rows, "topic_name")}
    ask_coordinator(client, group, ApiKey.ALTER_SHARE_GROUP_OFFSETS, body, results)
