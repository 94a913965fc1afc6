"""A client whose only broker keeps the older offsets of one partition in tiered storage. It opens no connection and never waits."""

import math
from collections.abc import Iterable, Sequence
from types import SimpleNamespace as Entry
from typing import Any

from kafkalab.client.client import KafkaClient
from kafkalab.client.metadata import ClusterMetadata, PartitionMetadata, TopicMetadata
from kafkalab.client.offsets import EARLIEST
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import read_header

TOPIC = "audit"
REMOTE_READ_MS = 1_000


class TieredClient(KafkaClient):
    """A fetch below ``local_start`` is empty if it does not allow ``REMOTE_READ_MS``, or is one of the first ``late_reads``."""

    def __init__(self, batches: Sequence[bytes], *, local_start: int = 0, late_reads: float = math.inf) -> None:
        super().__init__("unused:1", "test", timeout_s=0)
        self.batches = batches
        self.local_start = local_start
        self.late_reads = late_reads
        self.high_watermark = read_header(batches[-1]).next_offset
        self.stable_offset: int | None = None
        self.aborted: list[Entry] = []
        self.config: dict[str, str] | None = {"cleanup.policy": "delete"}
        """None if the user may not describe it."""
        self.leader_id = 1

    def pause(self, seconds: float) -> None:
        pass

    def metadata(self, topics: Iterable[str] | None = None) -> ClusterMetadata:
        partition = PartitionMetadata(0, self.leader_id, 0, (1,), (1,), ())
        return ClusterMetadata("tiered", 1, {}, {TOPIC: TopicMetadata(TOPIC, None, False, (partition,), Errors.NONE)})

    def version(self, node_id: int | None, api_key: ApiKey, version_max: int | None = None) -> int:
        return 7

    def send(self, node_id: int | None, api_key: Any, body: Any, **_: Any) -> Any:
        if api_key == ApiKey.DESCRIBE_CONFIGS:
            configs = [Entry(name=name, value=value) for name, value in (self.config or {}).items()]
            error = Errors.TOPIC_AUTHORIZATION_FAILED if self.config is None else Errors.NONE
            return Entry(results=[Entry(resource_name=TOPIC, error_code=error, configs=configs)])
        asked = body["topics"][0]["partitions"][0]
        stable_offset = self.high_watermark if self.stable_offset is None else self.stable_offset
        end = stable_offset if body["isolation_level"] else self.high_watermark
        if api_key == ApiKey.LIST_OFFSETS:
            offset = 0 if asked["timestamp"] == EARLIEST else end
            listed = Entry(partition_index=0, error_code=0, offset=offset, timestamp=-1, leader_epoch=0)
            return Entry(topics=[Entry(name=TOPIC, partitions=[listed])])
        result = Entry(
            partition_index=0,
            error_code=0,
            high_watermark=self.high_watermark,
            last_stable_offset=stable_offset,
            aborted_transactions=self.aborted if body["isolation_level"] else None,
            records=self._records(range(asked["fetch_offset"], end), body["max_wait"]),
        )
        return Entry(error_code=0, responses=[Entry(topic=TOPIC, partitions=[result])])

    def _records(self, offsets: range, max_wait_ms: int) -> bytes:
        if offsets.start < self.local_start:
            self.late_reads -= 1
            if self.late_reads >= 0 or max_wait_ms < REMOTE_READ_MS:
                return b""
        return b"".join(batch for batch in self.batches if read_header(batch).last_offset in offsets)
