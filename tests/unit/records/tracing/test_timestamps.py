"""Reads the timestamps at many positions from a fake client."""

from collections.abc import Collection
from types import SimpleNamespace as Entry
from typing import Any, cast

import pytest

from kafkalab.client.client import KafkaClient
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.records.tracing.timestamps import timestamps_at

pytestmark = pytest.mark.integration

BATCH = bytes(build_batch([Record(offset, 1_000 + offset, None, b"", ()) for offset in range(10)], base_offset=0))


class OneBroker:
    def __init__(self) -> None:
        self.requests = 0

    def by_leader(self, partitions: Collection[TopicPartition], *, partial: bool) -> dict[int, list[TopicPartition]]:
        return {1: list(partitions)}

    def send(self, node_id: int, api_key: Any, body: Any) -> Entry:
        self.requests += 1
        (topic,) = body["topics"]
        results = [
            Entry(partition_index=asked["partition"], error_code=0, records=BATCH, aborted_transactions=()) for asked in topic["partitions"]
        ]
        return Entry(error_code=0, responses=[Entry(topic=topic["topic"], partitions=results)])


def test_each_request_reads_one_offset_of_every_partition() -> None:
    client = OneBroker()
    positions = [(TopicPartition("orders", number), offset) for number in range(50) for offset in (3, 7)]
    assert timestamps_at(cast(KafkaClient, client), positions) == {position: 1_000 + position[1] for position in positions}
    assert client.requests == 2
