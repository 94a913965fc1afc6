"""Finds the topics that hold connectors or schemas by their records, whatever they are named."""

from collections.abc import Collection
from functools import partial
from typing import Final, NamedTuple

from kafkalab.analysis.connect_records import Store, store_of
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.client.errors import BrokerError, check
from kafkalab.client.fetching import FetchPosition, send_fetch
from kafkalab.client.offsets import log_ranges, partitions_of
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record, iter_records

SAMPLE_BYTES: Final = 16 << 10
_POLICY: Final = "cleanup.policy"
_SCHEMA_KEY_START: Final = b'{"keytype":'
"""How Confluent's registry and Karapace begin their keys."""


class KeptTopics(NamedTuple):
    """The topics whose records are definitions, and not data."""

    of_connectors: frozenset[str] = frozenset()
    of_schemas: frozenset[str] = frozenset()

    @property
    def names(self) -> frozenset[str]:
        return self.of_connectors | self.of_schemas


def find_kept_topics(client: KafkaClient, names: Collection[str]) -> KeptTopics:
    """Look at the first records of each compacted topic. Neither Connect nor a registry starts with any other policy."""
    policies = topic_values(client, names, [_POLICY]) if names else {}
    partitions = [each for name, values in policies.items() if "compact" in values[_POLICY] for each in partitions_of(client, name)]
    of_connectors: set[str] = set()
    of_schemas: set[str] = set()
    for partition, log in log_ranges(client, partitions).items():
        if not log:
            continue
        records = client.retry(partial(_first_records, client, partition, log.start))
        for record in records:
            if store_of(record.key, record.value) in (Store.CONFIGS, Store.STATUSES):
                of_connectors.add(partition.topic)
            elif (record.key or b"").startswith(_SCHEMA_KEY_START):
                of_schemas.add(partition.topic)
    return KeptTopics(frozenset(of_connectors), frozenset(of_schemas))


def _first_records(client: KafkaClient, partition: TopicPartition, offset: int) -> list[Record]:
    positions = {partition: FetchPosition(offset, SAMPLE_BYTES)}
    results = send_fetch(client, client.leader(partition), positions, SAMPLE_BYTES, read_committed=False)
    if partition not in results:
        # A quota has throttled the client, which tries again.
        raise BrokerError(Errors.REQUEST_TIMED_OUT, str(partition))
    check(results[partition].error_code)
    return list(iter_records(results[partition].records or b""))
