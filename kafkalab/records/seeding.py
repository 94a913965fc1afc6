"""Helpers that produce a test's input records and check whether they were fetched and committed. The app's *Copy as a test* action
generates calls to these helpers.
"""

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, NamedTuple

from kafkalab.analysis.requests.fetches import Fetches
from kafkalab.client.client import KafkaClient
from kafkalab.client.group_descriptions import list_groups
from kafkalab.client.groups import positions
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.client.topics import retry_on_new
from kafkalab.cluster.admin import CLIENT_ID
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.writing.outcome import reporting_outcome
from kafkalab.records.writing.producer import NewRecord, Producer

if TYPE_CHECKING:
    from kafkalab.cluster.local.cluster import BaseCluster


class SeededRecord(NamedTuple):
    """A record that :func:`seed` has written."""

    partition: TopicPartition
    offset: int
    value: bytes


def seed(lab: BaseCluster, topic: str, values: Iterable[str | bytes]) -> list[SeededRecord]:
    """Write the values round-robin to the partitions of an existing topic. Fault injection rules do not affect these writes."""
    producer = Producer(topic, codec=0)
    records = []
    given = list(values)
    with reporting_outcome(producer, len(given)), _client_of(lab) as client:
        metadata = retry_on_new(client, lambda: client.topic(topic))
        for number, value in enumerate(given):
            content = value.encode() if isinstance(value, str) else value
            producer.add([NewRecord(None, content, partition=number % len(metadata.partitions))], metadata)
            retry_on_new(client, lambda: producer.flush(client))
            partition, offset = producer.last_written
            records.append(SeededRecord(TopicPartition(topic, partition), offset, content))
    return records


def unfetched(lab: BaseCluster, records: Sequence[SeededRecord]) -> list[SeededRecord]:
    """Return the records that were never delivered to a consumer, according to the captured requests."""
    fetches = Fetches({record.partition.topic for record in records})
    for row in lab.requests():
        fetches.take(row)
    return [record for record in records if record.offset not in fetches.delivered[record.partition]]


def uncommitted(lab: BaseCluster, records: Sequence[SeededRecord], group: str | None = None) -> list[SeededRecord]:
    """Return the records that the group has not committed or acknowledged. If no group is given, return the records that no group has
    committed or acknowledged.
    """
    with _client_of(lab) as client:
        groups = [listing.group_id for listing in list_groups(client)] if group is None else [group]
        committed = furthest_positions(client, groups)
    return [record for record in records if record.offset >= committed.get(record.partition, 0)]


def furthest_positions(client: KafkaClient, groups: Iterable[str]) -> dict[TopicPartition, int]:
    """Return the highest offset that any of the groups has committed in each partition."""
    committed: dict[TopicPartition, int] = {}
    for group in groups:
        for partition, position in positions(client, group).items():
            committed[partition] = max(position.offset, committed.get(partition, 0))
    return committed


def _client_of(lab: BaseCluster) -> KafkaClient:
    properties = lab.client_environment().get("KAFKA_COMMAND_CONFIG")
    return KafkaClient(lab.bootstrap_servers, CLIENT_ID, security=ClientSecurity.of_file(properties) if properties else PLAINTEXT)
