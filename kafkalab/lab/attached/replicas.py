"""Asks a broker for the offsets and sizes of its replicas."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, Final

from kafkalab.client.metadata import ClusterMetadata, by_topic
from kafkalab.client.offsets import EARLIEST, LATEST
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import ReplicaKey, ReplicaLevel
from kafkalab.lab.attached.survey import BrokerSurvey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeProducersRequest, ListOffsetsRequest

_CONSUMER: Final = -1
_DEBUGGING_REPLICA_ID: Final = -2
"""Kafka's debugging replica id for ListOffsets requests.

With this id, followers respond to the request as well as the leader. The latest offset in the response is then the log end offset, not the
high watermark.
"""


def survey_replicas(survey: BrokerSurvey, node_id: int, metadata: ClusterMetadata) -> None:
    """Record the state of each replica on the broker. Segments and follower high watermarks are omitted, because no Kafka API
    exposes them.
    """
    hosted = {
        TopicPartition(name, partition.partition): partition
        for name, topic in metadata.topics.items()
        for partition in topic.partitions
        if node_id in partition.replicas
    }
    led = [name for name, partition in hosted.items() if partition.leader == node_id]
    # Query the log start offset, last stable offset, high watermark and log end offset in that order. The results then stay in ascending
    # order even if records are produced between the queries.
    starts = _offsets(survey, hosted, EARLIEST, _DEBUGGING_REPLICA_ID)
    starts |= _offsets(survey, [name for name in led if name not in starts], EARLIEST, _CONSUMER)
    stable = _offsets(survey, led, LATEST, _CONSUMER, read_committed=True)
    watermarks = _offsets(survey, led, LATEST, _CONSUMER)
    ends = _offsets(survey, hosted, LATEST, _DEBUGGING_REPLICA_ID)
    sizes = _sizes(survey)
    producers = _oldest_open_producers(survey, [name for name, offset in stable.items() if offset < watermarks.get(name, -1)])
    for name, partition in hosted.items():
        if name in starts:
            survey.levels[ReplicaKey(node_id, *name)] = ReplicaLevel(
                is_leader=name in watermarks,
                leader_epoch=partition.leader_epoch if name in watermarks else -1,
                log_start_offset=starts[name],
                log_end_offset=ends.get(name, -1),
                high_watermark=watermarks.get(name, -1),
                size_bytes=sizes.get(name, -1),
                segments=-1,
                last_stable_offset=stable.get(name, -1),
                open_producer_id=producers.get(name, -1),
            )


def _offsets(
    survey: BrokerSurvey, partitions: Collection[TopicPartition], timestamp: int, replica_id: int, *, read_committed: bool = False
) -> dict[TopicPartition, int]:
    if not partitions:
        return {}
    topics = by_topic((partition, {"partition_index": partition.partition, "timestamp": timestamp}) for partition in partitions)
    timeout_ms = int(survey.client.request_timeout_s * 1000)
    body: ListOffsetsRequest.Body = {
        "replica_id": replica_id,
        "isolation_level": int(read_committed),
        "topics": topics,
        "timeout": timeout_ms,
    }
    return {
        TopicPartition(topic.name, partition.partition_index): partition.offset
        for topic in survey.ask(ApiKey.LIST_OFFSETS, body, "topics")
        for partition in survey.granted(ApiKey.LIST_OFFSETS, topic.partitions)
    }


def _sizes(survey: BrokerSurvey) -> dict[TopicPartition, int]:
    return {
        TopicPartition(topic.name, partition.partition_index): partition.partition_size
        for directory in survey.ask(ApiKey.DESCRIBE_LOG_DIRS, {"topics": None}, "results")
        for topic in directory.topics
        for partition in topic.partitions
        if not partition.is_future_key
    }


def _oldest_open_producers(survey: BrokerSurvey, partitions: Collection[TopicPartition]) -> dict[TopicPartition, int]:
    if not partitions:
        return {}
    found = {}
    body: DescribeProducersRequest.Body = {
        "topics": by_topic(((partition, partition.partition) for partition in partitions), partitions="partition_indexes")
    }
    for topic in survey.ask(ApiKey.DESCRIBE_PRODUCERS, body, "topics"):
        for partition in survey.granted(ApiKey.DESCRIBE_PRODUCERS, topic.partitions):
            begun = [
                (producer.current_txn_start_offset, producer.producer_id)
                for producer in partition.active_producers
                if producer.current_txn_start_offset >= 0
            ]
            if begun:
                found[TopicPartition(topic.name, partition.partition_index)] = min(begun)[1]
    return found
